"""Terminal output of a run: answer, timeline, what does not hold, measures, and the command to reproduce it."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain
from pathlib import Path
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.answers.layout import GROUNDS_SHOWN, Explained, explained, layout_of
from ipchain.answers.model import Answer, Asked, StepLine, as_text
from ipchain.diagram.model import Diagram
from ipchain.names import Micros
from ipchain.report.alerts import find_run_alerts
from ipchain.report.document.blocks import Block, Content, Hanging, Paragraph, Span
from ipchain.report.document.terminal import BLANK, Tone, count_columns, labelled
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
from ipchain.report.measures import MeasureLine, name_topic
from ipchain.report.summary import Judged, Summary, VerdictWord, shows_a_break
from ipchain.report.timeline.condense import condense
from ipchain.report.timeline.layout import STEP_TONES, format_for_terminal, list_footnotes
from ipchain.report.timeline.model import Timeline
from ipchain.scenario.model import Scenario
from ipchain.sentences.amounts import format_count
from ipchain.sentences.catalogue import ENGLISH, Language
from ipchain.sentences.clauses import answer_clause, question_clause
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.moments import format_run_time, wall
from ipchain.sentences.sentence import Section
from ipchain.sentences.visible_text import escape_controls

english: Final = Section("terminal")

TONES: Final[dict[VerdictWord, Tone]] = {
    "holds": "good",
    "does-not-hold": "bad",
    "not-tested": "doubt",
    "nothing-to-judge": "doubt",
}

_SHORT: Final[dict[VerdictWord, str]] = {**VERDICTS, "does-not-hold": "NOT HELD"}
_ROW_TONES: Final[dict[str, Tone]] = {"": "", "fault": "doubt", "lie": "doubt", "violation": "bad"}
_WIDEST_NAME: Final = 36
_LABEL_WIDTH: Final = 8
_TOPIC_WIDTH: Final = len("Interoperability")
_MAX_TIMELINE_ROWS: Final = 20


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


def header(scenario: Scenario, version: str, played: str = "simulated", signatures: str = "ideal") -> Paragraph:
    """Say what is run: version, transport, seed, offices, models, real signatures if any, and overrides."""
    parts = [
        f"ipchain {version}",
        played,
        f"seed {scenario.seed}",
        format_count(len(scenario.offices), "office"),
        *(
            [f"{one.name}: {one.consensus.name}" for one in scenario.ledgers]
            or (scenario.consensus.name, scenario.governance.model)
        ),
        *(["Ed25519 keys"] if signatures == "ed25519" else []),
        *scenario.overrides,
    ]
    return Paragraph(" · ".join(parts), "strong")


def one_run(shown: ShownRun, *, verbose: int, head: Paragraph | None = None) -> Iterator[Block]:
    """Format one run: answer, timeline, grounds, the checks that need attention (all if `verbose`), measures.

    `head` is its header. A failed check is followed by its requirement.
    """
    summary, language = shown.summary, shown.language
    timeline = summary.timeline
    if timeline is not None and not verbose:
        timeline = condense(timeline, _MAX_TIMELINE_ROWS)

    parts = (
        _format_answers(summary.answer, language),
        chain(
            format_for_terminal(timeline, language, more="" if verbose else english("more-rows")) if timeline else (),
            _format_grounds(summary.answer, timeline, language, verbose=verbose),
        ),
        _format_steps(summary.answer.steps, language) if summary.answer and verbose else (),
    )
    for part in parts:
        if blocks := list(part):
            yield from (*blocks, BLANK)

    checks = [check for check in summary.checks if verbose or _is_remarkable(check)]
    yield from _checks(checks, verbose=verbose, whole=True)
    if checks:
        yield BLANK
    if shown.diagram and (verbose or not shown.diagram.is_expected):
        yield from diagram_lines(shown.diagram, shown.language)
        yield BLANK
    yield from _format_measures(summary.measures, language)
    if head:
        yield Hanging("  ", Span(head.text, "faint"))
    extent = (
        f"{format_run_time(summary.ended_at_us)} of {format_run_time(summary.duration_us)} {how_played(summary.live)}"
    )
    took = wall(shown.took_us)
    ran = english("ran", extent=extent, took=took) if verbose else english("ran-more", extent=extent, took=took)
    yield Hanging("  ", Span(" ".join((ran, *summary.cautions, summary.note)), "faint"))
    yield from _remarks(shown)


def one_of_several(shown: ShownRun, *, verbose: int, before: ShownRun | None = None) -> Iterator[Block]:
    """A run among others: its answer, its verdict, and what does not hold.

    The ground, refusals and remarks are left out if the run `before` was of the same scenario and had the same.
    """
    summary, answer = shown.summary, shown.summary.answer
    origin = summary.made_from
    name = f"{escape_controls(origin.scenario)} · seed {origin.seed}"
    if answer is not None:
        yield labelled(f"{name}: ", "faint", _first_line(answer, shown.language))
        if verbose or before is None or _details(before.summary) != _details(summary):
            yield _labelled(
                question_clause("label-because").text(shown.language), answer.law.in_language(shown.language)
            )
            yield from _format_steps(answer.steps, shown.language) if verbose else _format_failed_steps(shown)
            yield from _format_remarks(answer.left_out + answer.remarks, shown.language)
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


def question_lines(asked: Asked, language: Language = ENGLISH, *, verbose: int = 0) -> Iterator[Block]:
    """Format a question, its answer, its grounds (all if `verbose`) and its causes."""
    question = explained(asked)
    yield from _format_question(question, language)
    yield from _format_explanation(_unfold(question) if verbose else question, language)


def _format_question(question: Explained, language: Language) -> Iterator[Block]:
    yield Hanging("", question.question.in_language(language))
    yield Hanging("", Span(as_text(question.answer, language), "strong"))


def _format_explanation(question: Explained, language: Language) -> Iterator[Block]:
    for label, texts in question.lines():
        for index, text in enumerate(texts):
            yield _labelled("" if index else label.in_language(language).lower(), text.in_language(language))


def _unfold(question: Explained) -> Explained:
    """Show all grounds, and then the ids of the steps on which the answer rests."""
    first, step_ids = question.because[:GROUNDS_SHOWN], question.because[GROUNDS_SHOWN:]
    return replace(question, because=(*first, *question.further, *step_ids))


def _labelled(label: str, text: Content, width: int = _LABEL_WIDTH) -> Hanging:
    padding = " " * (width - count_columns(label))
    return Hanging(Span(f"  {label}{padding}  ", "faint"), text)


def _format_answers(answer: Answer | None, language: Language) -> Iterator[Block]:
    """Format a failure of the register, then each question with its answer."""
    if answer is None:
        return
    layout = layout_of(answer)
    for sentence in layout.opening:
        yield Hanging("", Span(sentence.in_language(language), "bad"))
    for question in layout.questions:
        yield from _format_question(question, language)


def _format_grounds(
    answer: Answer | None, timeline: Timeline | None, language: Language, *, verbose: int
) -> Iterator[Block]:
    """Format the footnotes of the timeline, the grounds and causes of each answer, and the remarks."""
    for mark, text in list_footnotes(timeline.rows if timeline else (), language):
        yield _labelled(mark, text)
    if answer is None:
        return

    layout = layout_of(answer)
    for asked, question in zip(answer.questions, layout.questions, strict=True):
        grounds = _unfold(question) if verbose else replace(question, because=asked.because[:GROUNDS_SHOWN])
        if len(layout.questions) > 1 and grounds.lines():
            yield Hanging("  ", question.question.in_language(language))
        yield from _format_explanation(grounds, language)
    yield from _format_remarks(answer.left_out + layout.remarks, language)


def _format_remarks(remarks: Iterable[LocalizedText], language: Language) -> Iterator[Block]:
    for remark in remarks:
        yield _labelled(answer_clause("label-note").text(language), Span(remark.in_language(language), "doubt"))


def _format_measures(lines: Sequence[MeasureLine], language: Language) -> Iterator[Block]:
    previous_topic = ""
    for line in lines:
        label = "" if line.topic == previous_topic else name_topic(line.topic).text(language)
        previous_topic = line.topic
        yield _labelled(label, line.text.in_language(language), _TOPIC_WIDTH)


def _details(summary: Summary) -> object:
    """The lines below the answer of a run, without their times, so that two runs can be compared."""
    answer = summary.answer
    if answer is None:
        return None
    steps = [(step.step, step.became) for step in answer.steps if step.tone in ("refused", "open")]
    return summary.made_from.scenario, answer.left_out, answer.law, answer.remarks, steps


def _format_steps(steps: Sequence[StepLine], language: Language) -> Iterator[Block]:
    """List the steps by id, with their outcomes and reason codes."""
    time_width = max((len(step.when.en) for step in steps), default=0)
    id_width = min(_WIDEST_NAME, max((len(escape_controls(step.step)) for step in steps), default=0))
    for step in steps:
        time = Span(f"  {step.when.in_language(language):>{time_width}}  ", "faint")
        outcome = Span(step.became.in_language(language), STEP_TONES[step.tone])
        yield Hanging((time, f"{escape_controls(step.step):<{id_width}}  "), outcome)


def _format_failed_steps(shown: ShownRun) -> Iterator[Block]:
    """List the steps that were refused or never decided, as the timeline words them."""
    timeline = shown.summary.timeline
    for row in timeline.rows if timeline else ():
        if row.kind == "step" and row.tone in ("refused", "open"):
            yield _labelled(
                format_run_time(row.at_us), Span(row.text.in_language(shown.language), STEP_TONES[row.tone])
            )


def _checks(checks: Sequence[Judged], *, verbose: int, whole: bool = False) -> Iterator[Block]:
    width = min(_WIDEST_NAME, max((len(escape_controls(check.id)) for check in checks), default=0))
    for check in checks:
        is_expected_break = check.verdict == "holds" and shows_a_break(check.kind, check.verdict)
        word = f"  {'BROKE' if is_expected_break else _SHORT[check.verdict]:<10}  "
        tone = "bad" if is_expected_break else TONES[check.verdict]
        mark = "  (should)" if check.severity == "should" and check.verdict != "holds" else ""
        line = f"  line {check.line}" if check.line and check.verdict != "holds" else ""
        label = (Span(word, tone), f"{escape_controls(check.id):<{width}}  ")
        yield Hanging(label, (check.observed, Span(f"{mark}{line}", "faint")))
        if verbose or (whole and check.verdict == "does-not-hold"):
            yield Hanging(Span("              required: ", "faint"), Span(check.required, "faint"))
        if verbose > 1 and check.why:
            yield Hanging(Span("              why: ", "faint"), Span(check.why, "faint"))


def _notices(summary: Summary) -> Iterator[Block]:
    for notice in summary.notices:
        yield Hanging("  ", Span(notice, "doubt"))


def _remarks(shown: ShownRun) -> Iterator[Block]:
    summary = shown.summary
    yield from _notices(summary)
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
