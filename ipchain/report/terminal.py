"""Terminal output of a run: the answer, the steps, what does not hold, and the command to reproduce it."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import product
from pathlib import Path
from typing import Final
from unicodedata import east_asian_width

from msgspec import Struct
from msgspec.structs import replace

from ipchain.diagram.model import Diagram
from ipchain.names import Micros
from ipchain.report.alerts import find_run_alerts
from ipchain.report.answer.layout import GROUNDS_SHOWN, Explained, explained, layout_of
from ipchain.report.answer.model import Answer, Asked, StepLine, as_text
from ipchain.report.document.blocks import Block, Content, Paragraph, Span
from ipchain.report.document.terminal import BLANK, Tone, labelled, text_of
from ipchain.report.folder import PAGE, Outcome
from ipchain.report.markdown import (
    ENDED,
    VERDICTS,
    differences,
    expected,
    failed_registers,
    headword,
    how_played,
    lateness,
)
from ipchain.report.moments import clock, wall
from ipchain.report.summary import Judged, Summary, VerdictWord, shows_a_break
from ipchain.report.visible_text import visible_text
from ipchain.scenario.model import Scenario
from ipchain.sentences.amounts import counted
from ipchain.sentences.catalogue import ENGLISH, Language
from ipchain.sentences.clauses import ask, say
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Section, translate

english: Final = Section("terminal")

TONES: Final[dict[VerdictWord, Tone]] = {
    "holds": "good",
    "does-not-hold": "bad",
    "not-tested": "doubt",
    "nothing-to-judge": "doubt",
}

_SHORT: Final[dict[VerdictWord, str]] = {**VERDICTS, "does-not-hold": "NOT HELD"}
_STEP_TONES: Final[dict[str, Tone]] = {"done": "", "doubt": "doubt", "refused": "bad", "open": "doubt"}
_ROW_TONES: Final[dict[str, Tone]] = {"": "", "fault": "doubt", "lie": "doubt", "violation": "bad"}
_WIDEST_NAME: Final = 36
_LABEL_WIDTH: Final = 8
_MOST_WORDS: Final = 120
"""Before the steps."""
_MOST_STEPS: Final = 8
"""Of more steps, those that simply went through share one line."""


class ShownRun(Struct, frozen=True):
    """One finished run as the terminal shows it. `reproduce` is the command that makes it again.

    `language` is that of the page; the answer follows it.
    """

    summary: Summary
    folder: Path
    outcome: Outcome
    reproduce: str
    took_us: Micros
    language: Language = ENGLISH
    diagram: Diagram | None = None


def header(scenario: Scenario, version: str, played: str = "simulated") -> Paragraph:
    """What is going to be run: version, how it is played, seed, offices, models, overrides."""
    parts = [
        f"ipchain {version}",
        played,
        f"seed {scenario.seed}",
        counted(len(scenario.offices), "office"),
        *(
            [f"{one.name}: {one.consensus.name}" for one in scenario.ledgers]
            or (scenario.consensus.name, scenario.governance.model)
        ),
        *scenario.overrides,
    ]
    return Paragraph(" · ".join(parts), "strong")


def one_run(shown: ShownRun, *, verbose: int, head: Paragraph | None = None) -> Iterator[Block]:
    """The answer of one run, then the checks that need attention; all of them if `verbose`. `head` is its header.

    A failed check is followed by its requirement.
    """
    summary, answer = shown.summary, shown.summary.answer
    if answer is not None:
        first, rest = _first_screen(answer, shown.language, verbose=verbose)
        yield from (*first, BLANK)
        yield from _below(answer, shown.language, _steps_to_show(answer, verbose=verbose), with_count=True)
        yield from rest
        yield BLANK
    checks = [check for check in summary.checks if verbose or _is_remarkable(check)]
    yield from _checks(checks, verbose=verbose, whole=True)
    if checks:
        yield BLANK
    if shown.diagram and (verbose or not shown.diagram.is_expected):
        yield from diagram_lines(shown.diagram, shown.language)
        yield BLANK
    if head:
        yield Paragraph(("  ", head.text), "faint")
    played = f"{clock(summary.ended_at_us)} of {clock(summary.duration_us)} {how_played(summary.live)}"
    more = "" if verbose else "; -v shows every check"
    yield Paragraph(f"  played {played} in {wall(shown.took_us)}{more}", "faint")
    yield from _remarks(shown)


def one_of_several(shown: ShownRun, *, verbose: int, before: ShownRun | None = None) -> Iterator[Block]:
    """A run among others: its answer, its verdict, and what does not hold.

    The ground, refusals and remarks are left out if the run `before` was of the same scenario and had the same.
    """
    summary, answer = shown.summary, shown.summary.answer
    origin = summary.made_from
    name = f"{visible_text(origin.scenario)} · seed {origin.seed}"
    if answer is not None:
        yield labelled(f"{name}: ", "faint", _first_line(answer, shown.language))
        if verbose or before is None or _details(before.summary) != _details(summary):
            steps = [step for step in answer.steps if verbose or step.tone in ("refused", "open")]
            yield _labelled(ask("label-because"), answer.law, shown.language)
            yield from _below(answer, shown.language, steps, with_count=False)
    counts = expected(summary, shown.language)
    yield labelled(f"{headword(summary):<16}", _tone(summary), f"{name:<40} {counts} · {shown.folder}")
    wanted = [check for check in summary.checks if verbose or _is_remarkable(check)]
    yield from _checks(wanted, verbose=verbose)
    if shown.diagram and verbose:
        yield from diagram_lines(shown.diagram, shown.language)
    yield from _notices(summary)
    if wanted:
        yield Paragraph(f"  Reproduce: {shown.reproduce}", "faint")


def diagram_lines(diagram: Diagram, language: Language = ENGLISH) -> Iterator[Paragraph]:
    """The messages that led to a violation."""
    for line, tone in diagram.lines(language):
        yield Paragraph(f"  {line}", _ROW_TONES[tone])


def failures(shown: ShownRun) -> Iterator[Block]:
    """What `--quiet` leaves: nothing for a run that holds, unless its register failed unexpectedly."""
    summary = shown.summary
    warnings = [alert for alert in find_run_alerts(summary) if not alert.is_error]
    if summary.verdict in ("holds", "nothing-to-judge") and summary.ended == "completed" and not warnings:
        return
    yield from one_of_several(shown, verbose=0)
    yield from (Paragraph(f"  {warning.message}", "bad") for warning in warnings)


def conclusion(runs: Sequence[ShownRun], verdict: VerdictWord, code: int) -> Iterator[Block]:
    """The last lines: the verdict, where to read on, the command, the exit code. A failed register comes last."""
    if len(runs) == 1:
        shown, summary = runs[0], runs[0].summary
        place = shown.folder / PAGE
        yield labelled(f"  {headword(summary):<14}", _tone(summary), f"  {expected(summary, shown.language)} · {place}")
        yield Paragraph(f"  Reproduce: {shown.reproduce}        exit {code}")
        if summary.answer is not None and summary.answer.register != "whole":
            yield Paragraph(summary.answer.sentences[0].in_language(shown.language), "bad")
        return
    summaries = [shown.summary for shown in runs]
    holding = sum(summary.verdict == "holds" for summary in summaries)
    failed = failed_registers(summaries, runs[0].language)
    word = next((headword(one) for one in summaries if one.has_failed), "") if verdict != "does-not-hold" else ""
    holds = f"the checks hold in {holding} of {len(runs)} runs" if failed else f"{holding} of {len(runs)} runs hold"
    yield BLANK
    yield labelled(
        f"{word or VERDICTS[verdict]:<16}", "bad" if failed else TONES[verdict], f"{holds}        exit {code}"
    )
    if failed:
        yield Paragraph(failed, "bad")


def _tone(summary: Summary) -> Tone:
    """A failed register is never shown as success, even if the file expected it."""
    return "bad" if summary.has_failed else TONES[summary.verdict]


def _is_remarkable(check: Judged) -> bool:
    return check.needs_attention or shows_a_break(check.kind, check.verdict)


def _first_line(answer: Answer, language: Language) -> Paragraph:
    return Paragraph(answer.text(language), "strong" if answer.register == "whole" else "bad")


def question_lines(asked: Asked, language: Language = ENGLISH, *, verbose: int = 0) -> Iterator[Paragraph]:
    """A question, its answer, its grounds, all of them if `verbose`, and its causes."""
    return _question(_unfolded(explained(asked)) if verbose else explained(asked), language)


def _question(one: Explained, language: Language) -> Iterator[Paragraph]:
    yield Paragraph(one.question.in_language(language))
    yield Paragraph(as_text(one.answer, language), "strong")
    yield from _explanation(one, language)


def _explanation(one: Explained, language: Language) -> Iterator[Paragraph]:
    for label, texts in one.lines():
        word = label.in_language(language).lower()
        yield from (_labelled("" if place else word, text, language) for place, text in enumerate(texts))


def _unfolded(one: Explained) -> Explained:
    return replace(one, because=(*one.because[:GROUNDS_SHOWN], *one.further, *one.because[GROUNDS_SHOWN:]))


def _labelled(label: str, text: LocalizedText, language: Language) -> Paragraph:
    return _line(translate(label, language), text.in_language(language), _LABEL_WIDTH)


def _line(label: str, text: Content, width: int) -> Paragraph:
    columns = sum(2 if east_asian_width(sign) == "W" else 1 for sign in label)
    return labelled(f"  {label}{' ' * (width - columns)}  ", "faint", text)


def _first_screen(answer: Answer, language: Language, *, verbose: int) -> tuple[list[Paragraph], list[Paragraph]]:
    """What stands before the steps, and the causes that find no room there. Further grounds give way first."""
    layout = layout_of(answer)

    def screen(questions: Iterable[Explained], language: Language) -> list[Paragraph]:
        opening = [Paragraph(one.in_language(language), "bad") for one in layout.opening]
        return [*opening, *(line for one in questions for line in _question(one, language))]

    if verbose:
        return screen(map(_unfolded, layout.questions), language), []

    def cut(size: tuple[bool, int]) -> list[Explained]:
        has_causes, most = size
        shown = [replace(one, because=one.because[:most]) for one in layout.questions]
        return shown if has_causes else [replace(one, but_for=(), same=()) for one in shown]

    sizes = product((True, False), range(GROUNDS_SHOWN + 1, 0, -1))
    size = next((one for one in sizes if _words(screen(cut(one), ENGLISH)) <= _MOST_WORDS), (False, 0))
    rest = () if size[0] else (replace(one, because=()) for one in layout.questions if one.but_for or one.same)
    return screen(cut(size), language), [line for one in rest for line in (BLANK, *_question(one, language))]


def _words(lines: Sequence[Paragraph]) -> int:
    return sum(len(text_of(line.text).split()) for line in lines)


def _details(summary: Summary) -> object:
    """The lines below the answer of a run, without their times, so that two runs can be compared."""
    answer = summary.answer
    if answer is None:
        return None
    steps = [(step.step, step.became) for step in answer.steps if step.tone in ("refused", "open")]
    return summary.made_from.scenario, answer.left_out, answer.law, answer.remarks, steps


def _steps_to_show(answer: Answer, *, verbose: int) -> Sequence[StepLine]:
    if verbose or len(answer.steps) <= _MOST_STEPS:
        return answer.steps
    return [step for step in answer.steps if step.tone != "done" or step.step == answer.step]


def _below(answer: Answer, language: Language, steps: Sequence[StepLine], *, with_count: bool) -> Iterator[Block]:
    """These steps, and the remarks. If `with_count`, a line says how many other steps there are."""
    left = max([len("note"), *(len(step.when.en) for step in steps)])
    width = min(_WIDEST_NAME, max((len(visible_text(step.step)) for step in steps), default=0))
    for step in steps:
        became = Span(step.became.in_language(language), _STEP_TONES[step.tone])
        name = f"{visible_text(step.step):<{width}}  "
        yield labelled(f"  {step.when.in_language(language):>{left}}  ", "faint", (name, became))
    if with_count and (others := len(answer.steps) - len(steps)):
        yield Paragraph(f"  {'':{left}}  {say('other-steps', count=others).text(language)}", "faint")
    for remark in (*answer.left_out, *answer.remarks):
        yield _line(say("label-note").text(language), Span(remark.in_language(language), "doubt"), left)


def _checks(checks: Sequence[Judged], *, verbose: int, whole: bool = False) -> Iterator[Block]:
    width = min(_WIDEST_NAME, max((len(visible_text(check.id)) for check in checks), default=0))
    for check in checks:
        is_expected_break = check.verdict == "holds" and shows_a_break(check.kind, check.verdict)
        word = f"  {'BROKE' if is_expected_break else _SHORT[check.verdict]:<10}  "
        tone = "bad" if is_expected_break else TONES[check.verdict]
        mark = "  (should)" if check.severity == "should" and check.verdict != "holds" else ""
        line = f"  line {check.line}" if check.line and check.verdict != "holds" else ""
        yield labelled(word, tone, f"{visible_text(check.id):<{width}}  {check.observed}", f"{mark}{line}")
        if verbose or (whole and check.verdict == "does-not-hold"):
            yield Paragraph(f"              required: {check.required}", "faint")
        if verbose > 1 and check.why:
            yield Paragraph(f"              why: {check.why}", "faint")


def _notices(summary: Summary) -> Iterator[Block]:
    for notice in summary.notices:
        yield Paragraph(f"  {notice}", "doubt")


def _remarks(shown: ShownRun) -> Iterator[Block]:
    summary = shown.summary
    yield from _notices(summary)
    for caution in (*summary.cautions, summary.note):
        yield Paragraph(f"  {caution}", "faint")
    if summary.live is not None:
        yield Paragraph(f"  {lateness(summary.live)}", "doubt" if summary.live.was_late else "faint")
    if summary.ended in ENDED:
        yield Paragraph(f"  {ENDED[summary.ended]}", "doubt")
    match shown.outcome:
        case "identical":
            yield Paragraph("  " + english("identical-run", folder=shown.folder), "faint")
        case "replaced":
            yield Paragraph("  " + english("replaced-run", folder=shown.folder), "faint")
        case "new" | "beside":
            pass
    if summary.differs is not None:
        what = differences(summary.differs.what)
        yield Paragraph("  " + english("beside-run", folder=summary.differs.folder, what=what), "faint")
    yield BLANK
