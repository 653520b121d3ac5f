"""The page of a run with several ledgers: its first sheet, a lane for each ledger, and its sections."""

from collections.abc import Iterator, Sequence
from fractions import Fraction
from typing import Final
from urllib.parse import quote

from ipchain.answers.model import StepLine
from ipchain.report.charts.lanes import Captions, lay_out
from ipchain.report.data.ledgers import FOLDER, LedgersData
from ipchain.report.document.blocks import (
    Block,
    Code,
    Content,
    Facts,
    Finding,
    Link,
    Marked,
    Paragraph,
    Span,
    add_notes,
    badge,
)
from ipchain.report.folder import PAGE
from ipchain.report.link_summary import LinkMeasured
from ipchain.report.page import diagram, follows, must_hold, picture, registry, reproduce
from ipchain.report.page.frame import PageSection, framed, rendered
from ipchain.report.page.scenes import Told
from ipchain.report.page.sections import Reader
from ipchain.report.page.verdict import answered, story, territorial
from ipchain.report.page.writer import SectionLocalizer
from ipchain.sentences.catalogue import Language

_TONES: Final = {"done": "good", "doubt": "wait", "refused": "stop", "open": "wait"}


def ledgers_page(data: LedgersData, language: Language, reader: Reader = "member", beside: str | None = PAGE) -> bytes:
    """The page in UTF-8. `beside` is the file name of each ledger's own page; None where there are no such files."""
    say, summary = SectionLocalizer(language, "ledgers"), data.summary
    answer, origin = summary.answer, summary.made_from
    assert answer is not None
    top = answered(answer, data.first_sheet, summary.title, origin.scenario, say, territorial(summary.note, say))
    captions = Captions(
        said=say.said,
        answer=say("answer"),
        faults=say("faults"),
        title_of=lambda right: say("title-of", right=right),
        listed=say.list,
    )
    lanes = {"drawing": lay_out(data, captions), "is_whole": data.is_drawn_whole, "is_open": data.picture is None}
    first = story(top, data.first_sheet, say, data.authors_language)
    if data.picture and data.named and data.story:
        first = picture.drawn(Told(data.picture, data.named, data.story, answer), language) + first
    fits = follows.blocks(summary.fits, SectionLocalizer(language, "follows"))
    identities = registry.blocks(
        summary.registry, [lane.name for lane in data.lanes], SectionLocalizer(language, "registry")
    )
    checks = must_hold.blocks(data.must_hold, SectionLocalizer(language, "must-hold"))
    sections = (
        diagram.section(data.diagram, language),
        PageSection("steps", say("steps"), _steps(data, answer.steps, say), is_open=reader == "member"),
        PageSection("fit", say("follows.title"), fits, is_open=True),
        PageSection("registry", say("registry.title"), identities, is_open=True),
        PageSection("links", say("links"), _links(summary.links, say), is_open=reader == "researcher"),
        PageSection("ledgers", say("each"), _each(data, beside, say)),
        PageSection("must-hold", say("must-hold.title"), checks, reader == "engineer" or summary.verdict != "holds"),
        PageSection("reproduce", say("reproduce.title"), _again(data, say), on_paper=False),
    )
    return framed(
        say,
        data.authors_language,
        top,
        first=first + rendered("lanes.html.j2", say, data.authors_language, it=lanes),
        sections=sections,
        sheet_head=f"{origin.scenario} · {origin.seed} · {summary.trace_sha256[:16]}",
        made_by=say("page.made-by", version=origin.ipchain),
        version=origin.ipchain,
        styles=(*picture.STYLES, "page/assets/ledgers.css"),
        scripts=() if data.picture is None else picture.SCRIPTS,
        with_glossary=reader != "engineer",
    )


def _steps(data: LedgersData, lines: Sequence[StepLine], say: SectionLocalizer) -> Iterator[Block]:
    if not lines:
        return
    yield Finding(say("steps-finding", count=len(lines), refused=sum(line.tone == "refused" for line in lines)))
    yield say.table(
        "steps",
        say("steps"),
        range(len(lines)),
        head_number=lambda at: str(at + 1),
        head_when=lambda at: Span(say.said(lines[at].when), "time"),
        head_what=lambda at: data.steps[at].say,
        head_where=lambda at: _direction(say, *data.steps[at].ledgers),
        head_result=lambda at: badge(_TONES[lines[at].tone], Marked(say.said(data.steps[at].became))),
    )


def _direction(say: SectionLocalizer, sender: str, *receivers: str) -> str:
    return say("from-to", sender=sender, receiver=say.list(receivers)) if receivers else sender


def _links(links: Sequence[LinkMeasured], say: SectionLocalizer) -> Iterator[Block]:
    if not links:
        return
    unmeasured = say("not-measured")
    yield Finding(
        say("links-finding", count=sum(one.recognised for one in links), total=sum(one.sent for one in links))
    )
    yield say.table(
        "links",
        say("links"),
        links,
        head_direction=lambda one: _direction(say, one.sender, one.receiver),
        head_recognised=lambda one: _recognised(one, say) if one.answered else unmeasured,
        head_weakest=lambda one: _layers(one, say) if any(at.reached for at in one.layers) else unmeasured,
        head_time=lambda one: _crossing(one, say) if one.crossing_us else unmeasured,
        head_trust=lambda one: add_notes(
            say("to-lie-notaries" if one.proof == "notaries" else "to-lie", count=one.fewest_to_lie),
            say("by-lock") if one.proof == "hash-lock" else "",
            say("to-stop", count=one.fewest_to_stop),
        ),
        head_gap=lambda one: say("licences", count=one.legal_gap) if one.answered else unmeasured,
    )
    yield Paragraph(say("links-note"), "note")


def _recognised(one: LinkMeasured, say: SectionLocalizer) -> Content:
    return add_notes(
        say("of", count=one.recognised, total=one.answered), say.share(Fraction(one.recognised, one.answered))
    )


def _layers(one: LinkMeasured, say: SectionLocalizer) -> Content:
    weakest = say("none-weak" if one.recognised == one.sent else "no-score")
    reached = (at for at in one.layers if at.reached)
    return add_notes(
        weakest if one.weakest_layer is None else say(f"interop.{one.weakest_layer}"),
        *(say("layer", layer=say(f"interop.{at.layer}"), count=at.passed, total=at.reached) for at in reached),
    )


def _crossing(one: LinkMeasured, say: SectionLocalizer) -> Content:
    stages = (
        say("part", part=say(name.replace(" ", "-")), time=say.length(us)) for name, us in one.crossing_us.items()
    )
    return add_notes(say.length(sum(one.crossing_us.values())), *stages)


def _each(data: LedgersData, beside: str | None, say: SectionLocalizer) -> Iterator[Block]:
    verdicts = {lane.name: one.verdict for lane, one in zip(data.lanes, data.summary.ledgers, strict=True)}
    yield Finding(say.list(f"{one.name} ({one.model})" for one in data.summary.ledgers))
    yield say.table(
        "ledgers",
        say("each"),
        data.lanes,
        head_ledger=lambda lane: Link(lane.name, f"{FOLDER}/{quote(lane.name)}/{beside}") if beside else lane.name,
        head_offices=lambda lane: say.list(map(say.said, lane.offices)),
        head_promise=lambda lane: lane.promise,
        head_own_checks=lambda lane: badge(verdicts[lane.name], say(f"verdict.{verdicts[lane.name]}")),
    )
    if beside:
        yield Paragraph(say("own-pages"), "note")


def _again(data: LedgersData, say: SectionLocalizer) -> Iterator[Block]:
    yield Finding(say("again-finding", seed=str(data.summary.made_from.seed)))
    yield from reproduce.command(data.command, say)
    yield Facts([(say("reproduce.trace"), Code(data.summary.trace_sha256, "hash"))], "rows")
