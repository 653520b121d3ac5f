"""The table of checks: requirement, observation, verdict, evidence, reason and line in the file."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from markupsafe import Markup

from ipchain.report.data.localized import authors_text
from ipchain.report.data.must_hold import MustHold, Shown
from ipchain.report.document.blocks import (
    AuthorText,
    Block,
    Bullets,
    Code,
    Content,
    Details,
    Finding,
    Paragraph,
    Span,
    Table,
    add_notes,
    badge,
)
from ipchain.report.page.verdict import anchor, counted
from ipchain.report.page.writer import SectionLocalizer

_MOST_EVIDENCE: Final = 6
_LONGEST_FACT: Final = 64
_FILTER: Final = Markup(
    '<p class="tools" hidden>\n<button type="button" data-filter="all" aria-pressed="true">{}</button>\n'
    '<button type="button" data-filter="attention" aria-pressed="false">{}</button>\n</p>'
)


def blocks(held: MustHold, say: SectionLocalizer) -> Iterator[Block]:
    """The expectations in the order of the file. The guarantees follow, closed unless one needs attention."""
    yield Finding(counted(held, say))
    yield Paragraph(say("lead"), "note")
    yield _FILTER.format(say("show-all"), say("show-attention"))
    if held.expectations:
        yield _checks("expectations", say("caption"), held.expectations, held, say)
    else:
        yield Paragraph(say("none"))
    if guarantees := held.guarantees:
        verdicts, idle = [check.verdict for check in guarantees], sum(check.idle for check in guarantees)
        summary = say.sentences(
            say("guarantees", total=len(verdicts), holding=verdicts.count("holds")),
            say("guarantees-broken", count=verdicts.count("does-not-hold")) if "does-not-hold" in verdicts else "",
            say("guarantees-idle", count=idle) if idle else "",
        )
        table = _checks("guarantees", say("caption-guarantees"), guarantees, held, say)
        is_open = any(check.verdict != "holds" and not check.idle for check in guarantees)
        yield Details(summary, (table,), "inner on-paper", is_open)


def _checks(name: str, caption: str, checks: Sequence[Shown], held: MustHold, say: SectionLocalizer) -> Table:
    return say.table(
        name,
        caption,
        checks,
        attributes=lambda check: {"id": anchor(held, check), "data-tone": check.verdict},
        head_check=lambda check: add_notes(Code(check.id), check.workstream and say(check.workstream)),
        head_verdict=lambda check: add_notes(
            badge(check.verdict, say(check.verdict)), "" if check.needed else say("wish")
        ),
        head_required=lambda check: add_notes(check.required, check.why and (say("why"), " ", authors_text(check.why))),
        head_observed=lambda check: check.observed,
        head_evidence=lambda check: tuple(_evidence(check, say)),
    )


def _evidence(check: Shown, say: SectionLocalizer) -> Iterator[Content]:
    if check.line:
        yield Span(say("line", line=check.line), "time"), Span(f" {say('line-of')}", "hidden-words")
    events = [
        (
            Span(say.moment(one.at_us), "time"),
            (" ", Code(str(one.event.get("event", ""))), " "),
            Span(AuthorText(" · ".join(_facts(one.event))), "hash"),
        )
        for one in check.evidence[:_MOST_EVIDENCE]
    ]
    if events:
        yield Details(say("proofs", count=len(events)), (Bullets(events),), "proofs")
    elif not check.line:
        yield Span(say("no-proof"), "note")


def _facts(event: Mapping[str, Any]) -> Iterator[str]:
    """The facts of an event as the trace names them, so that a reader finds them there again."""
    for name, value in event.items():
        if isinstance(value, Mapping):  # the event of one of several ledgers
            yield from (value["event"], *_facts(value))
            continue
        if name in ("event", "body", "signature") or value in ("", None, [], ()):
            continue
        text = ", ".join(map(str, value)) if isinstance(value, list | tuple) else str(value)
        yield f"{name} {text if len(text) <= _LONGEST_FACT else text[: _LONGEST_FACT - 1] + '…'}"
