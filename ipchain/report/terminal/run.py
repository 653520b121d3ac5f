"""Formats a single run for the terminal: facts, answer, failures, verdict."""

from collections.abc import Iterator, Sequence
from typing import Final

from ipchain.answers.model import list_reported_answers
from ipchain.report.document.blocks import Block, HangingLine, Paragraph, StyledText
from ipchain.report.document.terminal import BLANK, build_labelled_line
from ipchain.report.folder import PAGE
from ipchain.report.markdown import (
    EARLY_END_MESSAGES,
    describe_differences,
    describe_expectations,
    describe_lateness,
    describe_run_mode,
    format_verdict,
)
from ipchain.report.measures import MeasureLine, get_topic_label
from ipchain.report.summary import Summary
from ipchain.report.terminal.answer import (
    format_answers,
    format_labelled_text,
    format_steps,
)
from ipchain.report.terminal.checks import (
    choose_verdict_tone,
    format_checks_section,
    format_notices,
)
from ipchain.report.terminal.printable import PrintableRun
from ipchain.report.timeline.condense import condense_timeline
from ipchain.report.timeline.footnotes import drop_repeated_footnotes
from ipchain.report.timeline.layout import format_for_terminal, list_footnotes
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.translation import respell_override
from ipchain.scenario.sections.questions import LEGAL_QUESTION_KINDS
from ipchain.sentences.amounts import format_count
from ipchain.sentences.catalogue import Language
from ipchain.sentences.moments import describe_run_length, format_wall_time
from ipchain.sentences.sentence import Section
from ipchain.sentences.translation import translate_text

english: Final = Section("terminal")
remark: Final = Section("run-summary")

_TOPIC_WIDTH: Final = len("Interoperability")
_MAX_TIMELINE_ROWS: Final = 20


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
    yield from _end_section(list(format_answers(summary.answer, run.language, verbose=verbose)))
    yield from _format_timeline(summary, run.language, verbose=verbose)
    if summary.answer and verbose:
        yield from _end_section(list(format_steps(summary.answer.steps, run.language)))

    yield from _end_section(list(format_checks_section(run, verbose=verbose)))

    yield from _format_measures([line for line in summary.measures if verbose or line.is_relevant], run.language)
    if head:
        yield HangingLine("  ", StyledText(head.text, "faint"))
    yield _format_duration_and_cautions(run, verbose=verbose)
    yield from _format_closing_notes(run)


def format_conclusion(run: PrintableRun, exit_code: int) -> Iterator[Block]:
    """Format the last lines of the output: the verdict and the exit code, then any failure of a register."""
    summary = run.summary
    expectations = describe_expectations(summary, run.language)
    yield build_labelled_line(
        f"  {format_verdict(summary):<14}", choose_verdict_tone(summary), f"  {expectations} · {run.folder / PAGE}"
    )
    yield Paragraph(f"  Reproduce: {run.reproduce}        exit {exit_code}")
    if summary.answer is not None and summary.answer.register != "whole":
        # The exit code may be 0, so a reader who sees only the end of a log must learn of the failure here.
        failure = remark("repeated-failure", failure=summary.answer.sentences[0])
        yield Paragraph(failure.text(run.language), "bad")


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


def _format_closing_notes(run: PrintableRun) -> Iterator[Block]:
    """Format the notices, the lag of a live run, an early end, and how the folder relates to an earlier one."""
    summary = run.summary
    yield from format_notices(summary)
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
