"""The scorecard as a table for each stream: indicator, value, target, word, and where the evidence stands."""

from collections import Counter
from collections.abc import Iterator
from typing import Final, get_args

from ipchain.report.data.run import RunData
from ipchain.report.data.scorecard import Indicator, Stream
from ipchain.report.document.blocks import Block, Finding, Heading, Paragraph, SectionLink, Strong
from ipchain.report.page.writer import SectionLocalizer

STREAMS: Final[tuple[Stream, ...]] = get_args(Stream)


def blocks(run: RunData, say: SectionLocalizer) -> Iterator[Block]:
    """No total and no ranking. Nothing for a run of a version that had no scorecard."""
    if not run.scorecard:
        return
    counts = Counter(one.word for one in run.scorecard)
    met, partly, missed, unmeasured = counts["met"], counts["partly"], counts["not-met"], counts["not-measured"]
    yield Finding(say("finding", met=met, partly=partly, missed=missed, unmeasured=unmeasured, all=counts.total()))
    yield Paragraph(say("says"), "note")
    for number, stream in enumerate(STREAMS, 1):
        yield Heading(say(stream))
        yield say.table(
            f"stream-{number}",
            say(stream),
            [one for one in run.scorecard if one.stream == stream],
            attributes=lambda one: {"class": f"is-{one.word}"},
            indicator=lambda one: name_of(one, say),
            value=lambda one: value_of(one, say),
            target=lambda one: say(f"{one.id}-target"),
            word=lambda one: Strong(say(one.word)),
            evidence=lambda one: SectionLink(one.evidence),
        )


def name_of(indicator: Indicator, say: SectionLocalizer) -> str:
    """What the indicator asks."""
    return say(indicator.id, verb=say.word("verb", indicator.of)) if indicator.of else say(indicator.id)


def value_of(indicator: Indicator, say: SectionLocalizer) -> str:
    """What the run shows."""
    value = indicator.value
    if value is None:
        return say("no-value")
    match value.kind:
        case "of":
            return say("of", count=value.first, all=value.second)
        case "count":
            return say.number(value.first)
        case "share":
            return say.share(value.first / value.second)
        case "length":
            return say.length(value.first)
        case "verdict":
            return say("checks", count=value.first)
