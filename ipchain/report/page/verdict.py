"""The words of the first screen: the answers with their grounds, what went wrong first, who could block.

A run can hold although a liar broke a guarantee that the model does not promise. The page then shows the alarm.
A folder without a stored answer gets the verdict in its place.

The first failure is the earliest violation of a required check, or the first in file order if none has a time. Without
a failure, the section names an untested check, if there is one.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final

from markupsafe import Markup
from msgspec import Struct

from ipchain.answers.layout import Explained, layout_of
from ipchain.answers.model import Answer
from ipchain.report.data.first_sheet import FirstSheet
from ipchain.report.data.must_hold import MustHold, Shown
from ipchain.report.data.run import RunData
from ipchain.report.data.tracks import AT_ONCE
from ipchain.report.page.frame import AskedShown, Top, rendered
from ipchain.report.page.power import who_blocks
from ipchain.report.page.words import Localizer
from ipchain.report.page.writer import SectionLocalizer
from ipchain.report.summary import TERRITORIAL, CheckWord, shows_a_break
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.translation import translated

_MOST_NUMBERS: Final = 5


class FirstTrouble(Struct, frozen=True):
    """The first thing that went wrong or was not tested. `during` are the faults in force at that moment."""

    lead: str
    required: LocalizedText
    observed: LocalizedText
    why: str
    during: tuple[LocalizedText, ...]
    anchor: str


class Troubles(Struct, frozen=True):
    """What went wrong, and who could block. `first` None: nothing went wrong, and `calm` says so."""

    remarks: tuple[str, ...]
    first: FirstTrouble | None
    calm: tuple[str, ...]
    blocks: tuple[str, ...]
    cautions: tuple[LocalizedText, ...]


def top(run: RunData, say: SectionLocalizer) -> Top:
    """The title, the answers with their grounds, and whether the file expected this."""
    head, held, answer = run.head, run.must_hold, run.answer
    broken = _broken(held)
    question, banner = head.title, say("page.live") if head.live else ""
    notes = (*_remarks(run, say), *territorial(run.note, say))
    if answer is None:
        word = say("holds-but" if broken and held.verdict == "holds" else held.verdict)
        is_alarm = bool(broken) or held.verdict == "does-not-hold"
        tab = say("page.tab", verdict=word, title=translated(head.title, say.language))
        lines, beside = [(say("note"), note) for note in notes], [(say("expected"), counted(held, say))]
        return Top(tab, question, (word,), lines, is_alarm, banner, beside=beside)
    return answered(answer, run.first_sheet, question, head.scenario, say, notes, banner)


def answered(
    answer: Answer,
    sheet: FirstSheet | None,
    title: str,
    scenario: str,
    say: SectionLocalizer,
    notes: Iterable[str],
    banner: str = "",
) -> Top:
    """The top of the page of a run, on one ledger or on several."""
    layout = layout_of(answer)
    law, remarks = tuple(filter(None, (layout.law,))), layout.remarks
    if not layout.questions:
        law, remarks = (*law, *remarks), ()

    def lines(told: Mapping[str, Sequence[LocalizedText]]) -> list[tuple[str, str]]:
        return [(say(label), say.sentences(*map(say.said, texts))) for label, texts in told.items() if texts]

    return Top(
        tab=f"{answer.tab(say.language)} · {scenario}",
        question=title,
        answer=tuple(map(say.said, layout.opening)),
        lines=[*lines({"verdict.note": answer.left_out}), *((say("verdict.note"), note) for note in notes)],
        is_alarm=answer.register != "whole",
        banner=banner,
        asked=[_asked(one, place, answer, sheet, say) for place, one in enumerate(layout.questions)],
        beside=lines({"verdict.law": law, "verdict.remarks": remarks, "verdict.expected": (answer.expected,)}),
    )


def _asked(one: Explained, place: int, answer: Answer, sheet: FirstSheet | None, say: SectionLocalizer) -> AskedShown:
    if sheet is None:
        return AskedShown(one, "", ())
    rows, steps = {row.id: row for row in (*sheet.rows, *sheet.others) if row.number}, answer.questions[place].steps
    short, whole = say.said(sheet.shorts[place]), say.said(one.answer[0])
    short = whole[: len(short) + 1].rstrip() if whole.startswith(short) else whole
    has_room = len(steps) <= _MOST_NUMBERS and all(step in rows for step in steps)
    return AskedShown(one, short, [rows[step] for step in steps] if has_room else ())


def story(top: Top, sheet: FirstSheet | None, say: SectionLocalizer, authors_language: str) -> Markup:
    """The story as rows, and below them the lines that stand beside the answer."""
    return rendered("story.html.j2", say, authors_language, sheet=sheet, lines=top.beside)


def troubles(run: RunData, say: SectionLocalizer) -> Troubles:
    """What went wrong first, and who could have blocked."""
    first = _first(run, say)
    return Troubles(
        remarks=tuple(_breaks(run, _broken(run.must_hold), say)),
        first=first,
        calm=() if first is not None else tuple(_no_failure(run, say)),
        blocks=tuple(_who_could_block(run, say)),
        cautions=run.head.cautions,
    )


def anchor(held: MustHold, check: Shown) -> str:
    """The HTML id of a check. It uses the index, because the name is the author's text."""
    return f"check-{held.checks.index(check) + 1}"


def counted(held: MustHold, say: SectionLocalizer) -> str:
    """Count the expectations and the built-in guarantees that hold."""
    return say.sentences(_of_expectations(held, say), _of_guarantees(held, say))


def _of_expectations(held: MustHold, say: SectionLocalizer) -> str:
    written = held.expectations
    if not written:
        return say("verdict.no-expectations")
    counts = {word: _count(written, word) for word in ("holds", "does-not-hold", "not-tested")}
    if counts["holds"] == len(written):
        return say("verdict.all-hold", total=len(written))
    said = [say("verdict.some-hold", count=counts["holds"], total=len(written))]
    if counts["does-not-hold"]:
        said.append(say("verdict.some-fail", count=counts["does-not-hold"]))
    if counts["not-tested"]:
        said.append(say("verdict.some-untested", count=counts["not-tested"]))
    wishes = sum(check.verdict != "holds" and not check.needed for check in written)
    if wishes:
        said.append(say("verdict.wishes", count=wishes))
    return say.sentences(*said)


def _of_guarantees(held: MustHold, say: SectionLocalizer) -> str:
    tested = tuple(check for check in held.guarantees if not check.idle)
    if not tested:
        return ""
    holding = _count(tested, "holds")
    if holding == len(tested):
        return say("verdict.guarantees-hold", total=len(tested))
    return say("verdict.guarantees-fail", count=len(tested) - holding, total=len(tested))


def _count(checks: Sequence[Shown], word: CheckWord | str) -> int:
    return sum(check.verdict == word for check in checks)


def territorial(note: str, words: Localizer) -> tuple[str, ...]:
    """The sentence on titles that move, in the page's language, if the note of the summary has it."""
    return (words.say("ledgers.territorial"),) if TERRITORIAL in note else ()


def _remarks(run: RunData, say: SectionLocalizer) -> Iterator[str]:
    head = run.head
    yield from map(say.said, head.notices)
    if head.ended != "completed":
        times = {"time": say.time(head.ended_at_us), "planned": say.time(head.duration_us)}
        yield say(head.ended, **times)
    if run.must_hold.strict:
        yield say("strict")


def _broken(held: MustHold) -> tuple[Shown, ...]:
    """Guarantees that broke without deciding the verdict, the earliest first."""
    if held.verdict == "does-not-hold":
        return ()
    seen = [check for check in held.checks if shows_a_break(check.kind, check.verdict)]
    return tuple(sorted(seen, key=lambda one: (one.first_bad_us is None, one.first_bad_us or 0)))


def _breaks(run: RunData, broken: Sequence[Shown], say: SectionLocalizer) -> Iterator[str]:
    """The guarantees that broke, and why the model did not promise them. The first is described in full elsewhere."""
    for check in broken:
        if check.id == "same-ledger":
            lead = "" if check is broken[0] else _lead(run, check, say)
            yield say.sentences(lead, say("split"))
        elif check.kind == "violates" and check is not broken[0]:
            yield say.sentences(_lead(run, check, say), say.said(check.observed))
    if broken[1:]:
        yield say("broke-too", count=len(broken[1:]))
    if broken and any(fault.kind == "byzantine" and fault.began_us is not None for fault in run.story.faults):
        bears_some = run.measured.assumed.trust == "may lie"
        yield say("too-many-lie" if bears_some else "unprotected")


def _first(run: RunData, say: SectionLocalizer) -> FirstTrouble | None:
    held = run.must_hold
    failed = [check for check in held.checks if check.verdict == "does-not-hold" and check.needed]
    if failed:
        check = min(failed, key=lambda one: (one.first_bad_us is None, one.first_bad_us or 0))
        return _describe(run, check, _lead(run, check, say))
    broken = _broken(held)
    if broken:
        return _describe(run, broken[0], _lead(run, broken[0], say))
    untested = [check for check in held.checks if check.verdict == "not-tested" and check.needed and not check.idle]
    if untested and held.verdict == "not-tested":
        return _describe(run, untested[0], say("first-untested"))
    return None


def _lead(run: RunData, check: Shown, say: SectionLocalizer) -> str:
    if check.first_bad_us is None:
        return say("first-no-moment")
    time = say.moment(check.first_bad_us)
    offices = check.offices or tuple(_where(run, check))
    if not offices:
        return say("first-at", time=time)
    return say("first-at-office", time=time, offices=say.offices(offices))


def _where(run: RunData, check: Shown) -> Iterator[str]:
    """The offices of the steps that show a finding about no office in particular."""
    shown = {proof.event.get("step") for proof in check.evidence}
    yield from dict.fromkeys(step.office for step in run.story.steps if step.id in shown and step.office)


def _describe(run: RunData, check: Shown, lead: str) -> FirstTrouble:
    at = check.first_bad_us
    during = tuple(
        fault.say
        for fault in run.story.faults
        if at is not None
        and fault.began_us is not None
        and fault.began_us <= at
        and (fault.ended_us is None or at <= fault.ended_us)
    )
    return FirstTrouble(lead, check.required, check.observed, check.why, during, anchor(run.must_hold, check))


def _no_failure(run: RunData, say: SectionLocalizer) -> Iterator[str]:
    if run.must_hold.verdict == "nothing-to-judge":
        yield say("calm-nothing")
        return
    yield say("calm")
    struck = [fault.began_us for fault in run.story.faults if fault.began_us is not None]
    if struck:
        yield say("calm-faults", count=len(struck), time=say.time(min(struck)))
        worst = None if run.lag is None else max(run.lag.offices, key=lambda one: one.oldest_us)
        if worst is not None and worst.oldest_us > AT_ONCE:
            office, length = say.office(worst.office), say.length(worst.oldest_us)
            yield say("stayed-behind" if worst.at_end else "caught-up", office=office, length=length)
    refused = sum(step.outcome == "refused" for step in run.story.steps)
    if refused:
        yield say("calm-refused", count=refused)
    wishes = sum(check.verdict == "does-not-hold" and not check.needed for check in run.must_hold.checks)
    if wishes:
        yield say("calm-wishes", count=wishes)


def _who_could_block(run: RunData, say: SectionLocalizer) -> Iterator[str]:
    """Who could have stopped a decision, and who the ledger."""
    power = run.power
    if power is None:
        return
    yield who_blocks(power, say)
    may_lie = run.measured.assumed.trust == "may lie"
    facts = {"count": power.enough.halt, "members": power.enough.members}
    yield say("halts-validators" if power.enough.others else "halts-lying" if may_lie else "halts", **facts)
