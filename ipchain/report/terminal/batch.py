"""Formats several runs for the terminal, and runs under `--quiet`."""

from collections.abc import Iterable, Iterator, Sequence

from ipchain.answers.model import Answer, join_sentences, list_headline_sentences, list_reported_answers
from ipchain.report.alerts import find_run_alerts
from ipchain.report.document.blocks import Block, Paragraph, StyledText
from ipchain.report.document.terminal import BLANK, build_labelled_line
from ipchain.report.markdown import (
    VERDICT_LABELS,
    describe_expectations,
    describe_failed_checks,
    describe_failed_registers,
    format_verdict,
    list_failed_checks,
)
from ipchain.report.summary import ASSUMED_LAW_NOTE, Judged, RunVerdictName, Summary
from ipchain.report.terminal.answer import (
    format_labelled_text,
    format_remarks,
    format_steps,
)
from ipchain.report.terminal.checks import (
    VERDICT_TONES,
    choose_verdict_tone,
    format_checks,
    format_diagram,
    format_notices,
    select_checks,
)
from ipchain.report.terminal.printable import PrintableRun
from ipchain.report.timeline.layout import STEP_TONES
from ipchain.report.timeline.model import Timeline
from ipchain.sentences.catalogue import Language
from ipchain.sentences.clauses import question_clause
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.moments import format_run_time
from ipchain.sentences.sentence import Section
from ipchain.sentences.visible_text import escape_controls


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
        yield from format_checks(leading_checks, run.language, verbose=verbose)
    if summary.answer is not None:
        yield build_labelled_line(f"{title}: ", "faint", _format_headline(summary.answer, run.language))
        if verbose or before is None or _build_details_key(before.summary) != _build_details_key(summary):
            yield from _format_answer_details(run, summary.answer, verbose=verbose)
        yield from _format_notes(summary.answer.remarks, summary.answer, run.language, verbose=verbose)

    expectations = describe_expectations(summary, run.language)
    yield build_labelled_line(
        f"{format_verdict(summary):<16}", choose_verdict_tone(summary), f"{title:<40} {expectations} · {run.folder}"
    )

    checks = select_checks(summary, verbose=verbose)
    other_checks = [check for check in checks if check not in leading_checks]
    yield from format_checks(other_checks, run.language, verbose=verbose)
    if run.diagram and verbose:
        yield from format_diagram(run.diagram, run.language)
    yield from format_notices(summary)
    if checks:
        yield Paragraph(f"  Reproduce: {run.reproduce}", "faint")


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


def conclude_batch(runs: Sequence[PrintableRun], verdict: RunVerdictName, exit_code: int) -> Iterator[Block]:
    """Format the overall verdict of several runs."""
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
