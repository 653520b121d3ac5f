"""Format the terminal output of a run: title, answer, timeline, failed checks, metrics, and how to reproduce it.

The functions return blocks of text and print nothing. `terminal_answer` formats the questions and their answers.
"""

from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import Final

from msgspec import Struct

from ipchain.answers.model import Answer, join_sentences, list_headline_sentences, list_reported_answers
from ipchain.diagram.model import Diagram
from ipchain.names import Micros
from ipchain.report.alerts import find_run_alerts
from ipchain.report.document.blocks import Block, HangingLine, Paragraph, StyledText
from ipchain.report.document.terminal import BLANK, Tone, build_labelled_line
from ipchain.report.folder import PAGE, WriteOutcome
from ipchain.report.markdown import (
    EARLY_END_MESSAGES,
    VERDICT_LABELS,
    describe_differences,
    describe_expectations,
    describe_failed_checks,
    describe_failed_registers,
    describe_lateness,
    describe_run_mode,
    describe_unmet_check,
    format_verdict,
    list_failed_checks,
)
from ipchain.report.measures import MeasureLine, get_topic_label
from ipchain.report.summary import ASSUMED_LAW_NOTE, Judged, RunVerdictName, Summary, shows_violation
from ipchain.report.terminal_answer import (
    compute_id_width,
    format_answers,
    format_labelled_text,
    format_remarks,
    format_steps,
)
from ipchain.report.timeline.condense import condense_timeline
from ipchain.report.timeline.footnotes import drop_repeated_footnotes
from ipchain.report.timeline.layout import STEP_TONES, format_for_terminal, list_footnotes
from ipchain.report.timeline.model import Timeline
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.translation import respell_override
from ipchain.scenario.sections.questions import LEGAL_QUESTION_KINDS
from ipchain.sentences.amounts import format_count
from ipchain.sentences.catalogue import ENGLISH, Language
from ipchain.sentences.clauses import question_clause
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.moments import describe_run_length, format_run_time, format_wall_time
from ipchain.sentences.sentence import Section
from ipchain.sentences.translation import translate_text
from ipchain.sentences.visible_text import escape_controls

english: Final = Section("terminal")
remark: Final = Section("run-summary")

VERDICT_TONES: Final[dict[RunVerdictName, Tone]] = {
    "holds": "good",
    "does-not-hold": "bad",
    "not-tested": "doubt",
    "nothing-to-judge": "doubt",
}

_DIAGRAM_TONES: Final[dict[str, Tone]] = {"": "", "fault": "doubt", "lie": "doubt", "violation": "bad"}
_TOPIC_WIDTH: Final = len("Interoperability")
_MAX_TIMELINE_ROWS: Final = 20


class PrintableRun(Struct, frozen=True):
    """A finished run, with all that the terminal prints about it.

    `outcome` tells how its folder was written, and `reproduce` is the command that repeats it. `language` is that of
    the HTML report, and the answer is printed in it too. `diagram` has the messages that led to a violation.
    """

    summary: Summary
    folder: Path
    outcome: WriteOutcome
    reproduce: str
    took_us: Micros
    language: Language = ENGLISH
    diagram: Diagram | None = None


def format_run_header(
    scenario: Scenario, version: str, run_mode: str = "simulated", signatures: str = "ideal"
) -> Paragraph:
    """Describe what is run: version, transport, seed, offices, models, real signatures if any, and overrides."""
    fields = [f"ipchain {version}", run_mode, f"seed {scenario.seed}", format_count(len(scenario.offices), "office")]
    if scenario.ledgers:
        fields += [f"{ledger.name}: {ledger.consensus.name}" for ledger in scenario.ledgers]
    else:
        fields += [scenario.consensus.name, scenario.governance.model]
    if signatures == "ed25519":
        fields.append("Ed25519 keys")
    fields += map(respell_override, scenario.overrides)
    return Paragraph(" · ".join(fields), "strong")


def format_single_run(run: PrintableRun, *, verbose: int, head: Paragraph | None = None) -> Iterator[Block]:
    """Format a single run: title, answer, timeline, the checks that need attention (all if `verbose`), and metrics.

    `head` is the run's header line, which is printed after the metrics.
    """
    summary = run.summary
    yield HangingLine("", StyledText(" ".join(translate_text(summary.title, run.language).split()), "strong"))
    if failure := describe_failed_checks(summary, run.language):
        yield Paragraph(failure, "bad")
        yield from (
            HangingLine("  ", describe_unmet_check(check, run.language)) for check in list_failed_checks(summary)
        )
        yield BLANK
    yield from _end_section(list(format_answers(summary.answer, run.language, verbose=verbose)))
    yield from _format_timeline(summary, run.language, verbose=verbose)
    if summary.answer and verbose:
        yield from _end_section(list(format_steps(summary.answer.steps, run.language)))

    checks = _select_checks(summary, verbose=verbose)
    yield from _format_checks(checks, run.language, verbose=verbose, explain_failures=True)
    if checks:
        yield BLANK
    if run.diagram and (verbose or not run.diagram.is_expected):
        yield from format_diagram(run.diagram, run.language)
        yield BLANK

    yield from _format_measures([line for line in summary.measures if verbose or line.is_relevant], run.language)
    if head:
        yield HangingLine("  ", StyledText(head.text, "faint"))
    yield _format_duration_and_cautions(run, verbose=verbose)
    yield from _format_closing_notes(run)


def format_run_in_batch(run: PrintableRun, *, verbose: int, before: PrintableRun | None = None) -> Iterator[Block]:
    """Format one run of a batch briefly: its failed checks, its answer, its verdict, and other checks to look at.

    `before` is the previous run. If it had the same scenario, grounds and refusals, they are not repeated.
    Remarks always are, because a run without them would seem to have none.
    """
    summary = run.summary
    title = f"{escape_controls(summary.made_from.scenario)} · seed {summary.made_from.seed}"
    leading_checks: list[Judged] = []
    if failure := describe_failed_checks(summary, run.language):
        leading_checks = list_failed_checks(summary)
        yield build_labelled_line(f"{title}: ", "faint", Paragraph(failure, "bad"))
        yield from _format_checks(leading_checks, run.language, verbose=verbose)
    if summary.answer is not None:
        yield build_labelled_line(f"{title}: ", "faint", _format_headline(summary.answer, run.language))
        if verbose or before is None or _build_details_key(before.summary) != _build_details_key(summary):
            yield from _format_answer_details(run, summary.answer, verbose=verbose)
        yield from _format_notes(summary.answer.remarks, summary.answer, run.language, verbose=verbose)

    expectations = describe_expectations(summary, run.language)
    yield build_labelled_line(
        f"{format_verdict(summary):<16}", _choose_tone(summary), f"{title:<40} {expectations} · {run.folder}"
    )

    checks = _select_checks(summary, verbose=verbose)
    other_checks = [check for check in checks if check not in leading_checks]
    yield from _format_checks(other_checks, run.language, verbose=verbose)
    if run.diagram and verbose:
        yield from format_diagram(run.diagram, run.language)
    yield from _format_notices(summary)
    if checks:
        yield Paragraph(f"  Reproduce: {run.reproduce}", "faint")


def format_diagram(diagram: Diagram, language: Language = ENGLISH) -> Iterator[Paragraph]:
    """Format the messages that led to a violation."""
    for line, tone in diagram.lines(language):
        yield Paragraph(f"  {line}", _DIAGRAM_TONES[tone])


def format_quiet_run(run: PrintableRun) -> Iterator[Block]:
    """Format a run for `--quiet`: nothing if it completed and holds, unless its register failed unexpectedly.

    A run under assumed law says so in any case, so that its success is not taken for one under the law in force.
    """
    summary = run.summary
    warnings = [alert for alert in find_run_alerts(summary) if not alert.is_error]
    has_passed = summary.verdict in ("holds", "nothing-to-judge") and summary.ended == "completed"
    if has_passed and not warnings:
        if ASSUMED_LAW_NOTE in summary.note:
            mark = Section("assumed")("quiet").text(run.language)
            yield Paragraph(f"{escape_controls(summary.made_from.scenario)} · seed {summary.made_from.seed}: {mark}")
        return

    yield from format_run_in_batch(run, verbose=0)
    for warning in warnings:
        yield Paragraph(f"  {warning.message}", "bad")


def format_conclusion(runs: Sequence[PrintableRun], verdict: RunVerdictName, exit_code: int) -> Iterator[Block]:
    """Format the last lines of the output: the verdict and the exit code, then any failure of a register."""
    if len(runs) == 1:
        yield from _conclude_single_run(runs[0], exit_code)
    else:
        yield from _conclude_batch(runs, verdict, exit_code)


def _conclude_single_run(run: PrintableRun, exit_code: int) -> Iterator[Block]:
    summary = run.summary
    expectations = describe_expectations(summary, run.language)
    yield build_labelled_line(
        f"  {format_verdict(summary):<14}", _choose_tone(summary), f"  {expectations} · {run.folder / PAGE}"
    )
    yield Paragraph(f"  Reproduce: {run.reproduce}        exit {exit_code}")
    if summary.answer is not None and summary.answer.register != "whole":
        # The exit code may be 0, so a reader who sees only the end of a log must learn of the failure here.
        failure = remark("repeated-failure", failure=summary.answer.sentences[0])
        yield Paragraph(failure.text(run.language), "bad")


def _conclude_batch(runs: Sequence[PrintableRun], verdict: RunVerdictName, exit_code: int) -> Iterator[Block]:
    summaries = [run.summary for run in runs]
    passed_count = sum(summary.verdict == "holds" for summary in summaries)
    register_failures = describe_failed_registers(summaries, runs[0].language)
    label = _choose_batch_label(summaries, verdict)

    yield BLANK
    if register_failures:
        tally = f"the checks hold in {passed_count} of {len(runs)} runs"
        yield build_labelled_line(f"{label:<16}", "bad", f"{tally}        exit {exit_code}")
        yield Paragraph(register_failures, "bad")
    else:
        tally = f"{passed_count} of {len(runs)} runs hold"
        yield build_labelled_line(f"{label:<16}", VERDICT_TONES[verdict], f"{tally}        exit {exit_code}")


def _choose_batch_label(summaries: Sequence[Summary], verdict: RunVerdictName) -> str:
    """Choose the label of the overall verdict. Unless a check failed, the first failed register gives it."""
    if verdict == "does-not-hold":
        return VERDICT_LABELS[verdict]
    failure_labels = (format_verdict(summary) for summary in summaries if summary.has_failed)
    return next(failure_labels, "") or VERDICT_LABELS[verdict]


def _choose_tone(summary: Summary) -> Tone:
    """Choose the verdict's colour. A failed register never looks like success, even if the scenario expected it."""
    return "bad" if summary.has_failed else VERDICT_TONES[summary.verdict]


def _end_section(blocks: Sequence[Block]) -> Sequence[Block]:
    """Append a blank line, unless the section is empty."""
    return (*blocks, BLANK) if blocks else ()


def _format_timeline(summary: Summary, language: Language, *, verbose: int) -> Iterator[Block]:
    timeline = summary.timeline
    if timeline is None:
        return
    if not verbose:
        timeline = drop_repeated_footnotes(condense_timeline(timeline, _MAX_TIMELINE_ROWS), summary.answer)
    yield from format_for_terminal(timeline, language, more="" if verbose else english("more-rows"))
    footnotes = list_footnotes(timeline.rows, language)
    yield from (format_labelled_text(mark, text) for mark, text in footnotes)
    if verbose or len(footnotes) != 1:  # a single footnote sets the table off as a blank line would
        yield BLANK


def _format_headline(answer: Answer, language: Language) -> Paragraph:
    is_register_intact = answer.register == "whole"
    headline = join_sentences(list_headline_sentences(answer), language)
    return Paragraph(headline, "strong" if is_register_intact else "bad")


def _format_answer_details(run: PrintableRun, answer: Answer, *, verbose: int) -> Iterator[Block]:
    """Format the lines below the headline: the legal ground, the failed steps (all if `verbose`) and the omissions."""
    language = run.language
    grounds = [ground for answered in list_reported_answers(answer) for ground in answered.because]
    if grounds or not answer.questions:
        first_ground = grounds[0] if grounds else answer.law
        yield format_labelled_text(question_clause("label-because").text(language), first_ground.in_language(language))
    if verbose:
        yield from format_steps(answer.steps, language)
    else:
        yield from _format_failed_steps(run.summary.timeline, language)
    yield from _format_notes(answer.left_out, answer, language, verbose=verbose)


def _format_notes(
    notes: Iterable[LocalizedText], answer: Answer, language: Language, *, verbose: int
) -> Iterator[Block]:
    """Format these notes of the answer, the minor ones only if `verbose`."""
    yield from format_remarks((note for note in notes if verbose or note not in answer.minor_notes), language)


def _build_details_key(summary: Summary) -> object:
    """Build a value that is equal for two runs if the lines below their headlines differ at most in their times."""
    answer = summary.answer
    if answer is None:
        return None
    failed_steps = [(step.step, step.became) for step in answer.steps if step.tone in ("refused", "open")]
    return summary.made_from.scenario, answer.left_out, answer.law, failed_steps


def _format_failed_steps(timeline: Timeline | None, language: Language) -> Iterator[Block]:
    """List the steps that were refused or never decided, in the wording of the timeline."""
    if not timeline:
        return
    for row in timeline.rows:
        if row.kind == "step" and row.tone in ("refused", "open"):
            time = format_run_time(row.at_us, timeline.clock)
            yield format_labelled_text(time, StyledText(row.text.in_language(language), STEP_TONES[row.tone]))


def _select_checks(summary: Summary, *, verbose: int) -> list[Judged]:
    """Select the checks that need attention or saw a violation, or all if `verbose`."""
    if verbose:
        return list(summary.checks)
    return [check for check in summary.checks if check.needs_attention or shows_violation(check.kind, check.verdict)]


def _format_checks(
    checks: Sequence[Judged], language: Language, *, verbose: int, explain_failures: bool = False
) -> Iterator[Block]:
    """Format one line per check. With `explain_failures`, a failed check is followed by its requirement."""
    id_width = compute_id_width(check.printed_name for check in checks)
    for check in checks:
        yield _format_check(check, id_width, language)
        if verbose or (explain_failures and check.verdict == "does-not-hold"):
            yield HangingLine(StyledText("              required: ", "faint"), StyledText(check.required, "faint"))
        if verbose > 1 and check.why:
            yield HangingLine(StyledText("              why: ", "faint"), StyledText(check.why, "faint"))


def _format_check(check: Judged, id_width: int, language: Language) -> HangingLine:
    is_expected_violation = check.verdict == "holds" and shows_violation(check.kind, check.verdict)
    verdict_label = "VIOLATED" if is_expected_violation else VERDICT_LABELS[check.verdict]
    tone = "bad" if is_expected_violation else VERDICT_TONES[check.verdict]
    label = (StyledText(f"  {verdict_label:<10}  ", tone), f"{escape_controls(check.printed_name):<{id_width}}  ")

    suffix = ""
    if check.verdict != "holds":
        if check.severity == "should":
            suffix += "  (should)"
        if check.line:
            suffix += f"  line {check.line}"
    return HangingLine(label, (check.describe_observation(language), StyledText(suffix, "faint")))


def _format_measures(lines: Sequence[MeasureLine], language: Language) -> Iterator[Block]:
    """Format the main metrics. Only the first line of each topic is labelled."""
    previous_topic = ""
    for line in lines:
        label = "" if line.topic == previous_topic else get_topic_label(line.topic).text(language)
        previous_topic = line.topic
        yield format_labelled_text(label, line.text.in_language(language), _TOPIC_WIDTH)


def _format_duration_and_cautions(run: PrintableRun, *, verbose: int) -> HangingLine:
    summary = run.summary
    extent = describe_run_length(summary.ended_at_us, summary.duration_us, summary.clock)
    wall_time = format_wall_time(run.took_us)

    sentences: list[str]
    if summary.live is None:
        sentences = [english("ran", extent=extent, took=wall_time)]
    else:
        sentences = [english("ran-live", extent=extent, mode=describe_run_mode(summary.live), took=wall_time)]
    if run.outcome == "identical":
        sentences.append(english("identical-run"))
    elif not verbose:
        sentences.append(english("more-detail"))
    sentences += (*summary.cautions, summary.note)
    if _states_law(summary):
        sentences.append(remark("law-unchecked"))
    return HangingLine("  ", StyledText(" ".join(sentences), "faint"))


def _states_law(summary: Summary) -> bool:
    """Return whether an answer, or a footnote of the timeline, rests on the law in the office files."""
    questions = list_reported_answers(summary.answer) if summary.answer else ()
    rows = summary.timeline.rows if summary.timeline else ()
    return any(question.kind in LEGAL_QUESTION_KINDS for question in questions) or any(row.notes for row in rows)


def _format_notices(summary: Summary) -> Iterator[Block]:
    for notice in summary.notices:
        yield HangingLine("  ", StyledText(notice, "doubt"))


def _format_closing_notes(run: PrintableRun) -> Iterator[Block]:
    """Format the notices, the lag of a live run, an early end, and how the folder relates to an earlier one."""
    summary = run.summary
    yield from _format_notices(summary)
    if summary.live is not None:
        yield Paragraph(f"  {describe_lateness(summary.live)}", "doubt" if summary.live.was_late else "faint")
    if summary.ended in EARLY_END_MESSAGES:
        yield Paragraph(f"  {EARLY_END_MESSAGES[summary.ended]}", "doubt")

    match run.outcome:
        case "replaced" | "edited":
            yield Paragraph("  " + english("replaced-run", folder=run.folder), "faint")
        case "beside" if summary.differs is not None:
            difference = describe_differences(summary.differs.what)
            yield Paragraph("  " + english("beside-run", folder=summary.differs.folder, what=difference), "faint")
        case "new" | "identical" | "beside":
            pass
