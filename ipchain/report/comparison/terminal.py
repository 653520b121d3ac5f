"""Formats a comparison for the terminal: its answer with a table, cells, checks and caveats, and statistics on request.

A cell is one combination of the variants that are compared.
"""

from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import Final

from ipchain.answers.model import RegisterState, join_sentences
from ipchain.experiment.plan import PlannedComparison
from ipchain.names import Micros
from ipchain.report.comparison.answer import build_comparison_answer, find_register_states
from ipchain.report.comparison.interval_methods import find_interval_methods
from ipchain.report.comparison.leading import get_second_estimator
from ipchain.report.comparison.outliers import describe_cell_outliers
from ipchain.report.comparison.qualifications import describe_cell_requests
from ipchain.report.comparison.summary import (
    CellTold,
    CheckInCell,
    CheckTold,
    ComparisonSummary,
    FigureTold,
)
from ipchain.report.comparison.terminal_table import format_answer_table
from ipchain.report.comparison.wording import (
    describe_check_result,
    describe_holm_families,
    describe_passing_cells,
    format_difference_row,
    format_estimate_row,
    format_verdict_label,
    list_assumptions,
    name_switches,
)
from ipchain.report.document.blocks import Block, Paragraph, Table
from ipchain.report.document.terminal import BLANK, Tone, build_labelled_line
from ipchain.report.markdown import VERDICT_LABELS
from ipchain.report.page.words import Localizer
from ipchain.report.summary import RunVerdictName
from ipchain.report.terminal.checks import VERDICT_TONES
from ipchain.scenario.reading.translation import respell_override
from ipchain.sentences.amounts import format_count, format_measured_rate
from ipchain.sentences.catalogue import ENGLISH, Language
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.moments import format_wall_time
from ipchain.sentences.sentence import Section
from ipchain.sentences.visible_text import escape_controls

say: Final = Section("terminal")

_EARLY_END_MESSAGES = {
    "interrupted": say("comparison-interrupted"),
    "budget": say("comparison-budget"),
    "failed": say("comparison-failed"),
}


def format_comparison_header(planned: PlannedComparison, version: str, mode: str) -> Paragraph:
    """Format the opening line, which says what is compared. `mode` says whether the runs are simulated or live."""
    parts = [
        f"ipchain {version}",
        mode,
        planned.scenario.name,
        format_count(len(planned.cells), "cell"),
        format_count(len(planned.seeds), "seed"),
        format_count(planned.run_count, "run"),
        *map(respell_override, planned.selection.overrides),
    ]
    return Paragraph(" · ".join(parts), "strong")


def format_comparison_answer(summary: ComparisonSummary, language: Language = ENGLISH) -> Iterator[Block]:
    """Yield the answer, with a line for each sentence, and then its table."""
    answer = build_comparison_answer(summary)
    question_texts = {question.question.en for question in summary.questions}
    for index, sentence in enumerate(answer.sentences):
        line = sentence.in_language(language)
        if sentence.en in question_texts:
            yield Paragraph(line, "")
        elif index == 0 and answer.register != "whole":
            yield Paragraph(line, "bad")
        else:
            yield Paragraph(line, "strong")

    if answer.table:
        yield BLANK
        yield from format_answer_table(answer.table, language)
    if notes := answer.list_table_notes():
        yield Paragraph(f"  {join_sentences(tuple(notes), language)}", "doubt" if answer.caveat else "faint")
    yield BLANK


def format_comparison_results(
    summary: ComparisonSummary,
    *,
    made: int,
    took_us: Micros,
    verbose: int,
    tables: bool = False,
    language: Language = ENGLISH,
) -> Iterator[Block]:
    """Yield the cells, checks and differences. `made` counts the runs executed now; the others were cached."""
    cached_count = summary.runs - made
    timing = f"  executed  {format_count(made, 'run')} in {format_wall_time(took_us)}"
    yield Paragraph(f"{timing}, {cached_count} from the cache" if cached_count else timing, "faint")
    yield BLANK
    yield from _format_cells(summary)
    yield BLANK
    yield from _format_checks(summary, verbose=verbose)

    shows_tables = tables or verbose
    if shows_tables:
        yield from _format_requests(summary)
        yield from format_metric_tables(summary.figures, summary.name_baseline(), summary.confidence)
    notes = list_assumptions(summary) if shows_tables else dict.fromkeys(cell.caution for cell in summary.cells)
    for note in notes:
        yield Paragraph(f"  {note}", "faint")
    yield Paragraph(f"  {summary.note}", "faint")
    if summary.ended in _EARLY_END_MESSAGES:
        yield Paragraph(f"  {_EARLY_END_MESSAGES[summary.ended]}", "doubt")
    yield BLANK

    yield from _format_differences_and_caveats(summary, language, shows_differences=bool(shows_tables))
    if summary.figures and not shows_tables:
        hint = say("more-tables") if find_interval_methods(summary.figures) else say("more-tables-without-intervals")
        yield Paragraph(f"  {hint}", "faint")
    yield BLANK


def _format_requests(summary: ComparisonSummary) -> Iterator[Block]:
    """Yield a table with each cell's account of requests, and its offered load."""
    words = Localizer(ENGLISH)
    rows = []
    for cell in summary.cells:
        if cell.requests is not None:
            offered = "" if cell.offered_load is None else format_measured_rate(cell.offered_load)
            rows.append((cell.name, describe_cell_requests(cell, words), offered))
    if rows:
        yield Table(("cell", "requests of all runs", "offered per second"), rows)
        yield BLANK


def _format_differences_and_caveats(
    summary: ComparisonSummary, language: Language, *, shows_differences: bool
) -> Iterator[Block]:
    answer = build_comparison_answer(summary)
    if shows_differences:
        # A tentative difference is listed even if the answer states it, because only this heading marks it as such.
        further_differences = [text for text in answer.list_firm_differences() if text not in answer.sentences]
        yield from _format_titled_list(f"{say('differences')}:", "", further_differences, language)
        yield from _format_titled_list(f"{say('tentative-differences')}:", "doubt", answer.tentative, language)
        if families_note := describe_holm_families(summary, Localizer(ENGLISH)):
            yield Paragraph(f"  {families_note}", "faint")
    yield from _format_titled_list(say("not-known"), "doubt", answer.list_further_caveats(), language)


def _format_titled_list(
    title: str, tone: Tone, sentences: Sequence[LocalizedText], language: Language
) -> Iterator[Block]:
    if sentences:
        yield Paragraph(f"  {title}", tone)
    for sentence in sentences:
        yield Paragraph(f"    {sentence.in_language(language)}")


def format_metric_tables(metrics: Iterable[FigureTold], baseline: str, confidence: float) -> Iterator[Block]:
    """Yield a table for each metric with a row for each cell, and below it the differences from the baseline."""
    interval_heading = f"{100 * confidence:g} % interval"
    for metric in metrics:
        yield build_labelled_line(f"  {metric.printed_name}", "strong", "", f"  {metric.definition}")
        headings = ("cell", "runs", metric.leading, interval_heading, get_second_estimator(metric), "range")
        yield Table(headings, [format_estimate_row(metric, estimate) for estimate in metric.cells])
        for sentence in describe_cell_outliers(metric, Localizer(ENGLISH)):
            yield Paragraph(f"    {sentence}", "doubt")
        if metric.differences:
            difference_headings = (f"minus {baseline}", "pairs", "mean difference", interval_heading, "p, adjusted")
            yield Table(
                difference_headings, [format_difference_row(metric, difference) for difference in metric.differences]
            )
        yield BLANK


def format_comparison_conclusion(
    summary: ComparisonSummary, folder: Path, reproduce: str, exit_code: int
) -> Iterator[Block]:
    """Yield the closing lines: the overall verdict, the path of the report, and the command that reproduces it."""
    planned_count = summary.left_over + summary.runs
    unfinished_note = f"; {summary.left_over} of {planned_count} runs missing" if summary.left_over else ""
    text = f"  {describe_passing_cells(summary)}{unfinished_note} · {folder / 'report.html'}"
    label, tone = _choose_label_and_tone(summary.verdict, build_comparison_answer(summary).register)
    yield build_labelled_line(f"  {label:<14}", tone, text)
    yield Paragraph(f"  Reproduce: {reproduce}        exit {exit_code}")


def format_unmet_checks(summary: ComparisonSummary) -> Iterator[Block]:
    """Yield the required checks that failed or were not tested, with the reasons. This is all that `--quiet` lists."""
    for check in summary.checks:
        results = [result for result in check.cells if _needs_attention(check, result)]
        if check.needed and results and not _only_lacks_runs(check):
            yield from _format_check(check, results)


def format_register_warning(summary: ComparisonSummary, language: Language = ENGLISH) -> tuple[Block, ...]:
    """Return a last warning line if the register failed in some run, because the exit code may still be 0."""
    answer = build_comparison_answer(summary)
    if answer.register == "whole":
        return ()
    text = f"  {summary.made_from.scenario}: {answer.sentences[0].in_language(language)}"
    return (build_labelled_line(f"  {answer.register.upper():<14}", "bad", text),)


def _choose_label_and_tone(verdict: RunVerdictName, register: RegisterState) -> tuple[str, Tone]:
    """Choose how to show a verdict. A failed register never looks like success, even if the scenario expected it."""
    tone: Tone = VERDICT_TONES[verdict] if register == "whole" else "bad"
    return format_verdict_label(verdict, register), tone


def _format_cells(summary: ComparisonSummary) -> Iterator[Block]:
    registers = find_register_states(summary)
    width = max(len(cell.name) for cell in summary.cells)
    for cell in summary.cells:
        register = registers[cell.name]
        label, tone = _choose_label_and_tone(cell.verdict, register)
        text = f"  {escape_controls(cell.name):<{width}}  {_describe_cell_runs(summary, cell, register)}"
        baseline_mark = "  baseline" if summary.is_baseline(cell.name) else ""
        yield build_labelled_line(f"  {label:<14}", tone, text, baseline_mark)


def _describe_cell_runs(summary: ComparisonSummary, cell: CellTold, register: RegisterState) -> str:
    """Say how many runs of a cell passed, and mention missing runs, violated guarantees, stalls and overload."""
    total = cell.runs + cell.left_over
    if register != "whole":
        outcome: str = say("runs-meet", total=total)
    elif total == 1:
        outcome = "run holds"
    else:
        outcome = "runs hold"

    text = f"{cell.holding} of {total} {outcome}"
    if cell.left_over:
        text += f", {cell.left_over} not run"
    if violated_names := summary.list_violated_guarantees(cell):
        text += "; " + say("broke", checks=", ".join(violated_names))
    if cell.stalled:
        text += "; " + say("runs-stalled", count=cell.stalled)
    if cell.overload:
        text += "; " + say("runs-overloaded", count=cell.overload.runs)
    if cell.suspended_by:
        text += "; " + say("runs-suspended", switches=name_switches(cell))
    return text


def _format_checks(summary: ComparisonSummary, *, verbose: int) -> Iterator[Block]:
    """Yield the checks that failed or were not tested, cell by cell. The others are only counted, unless `verbose`."""
    listed_ids = set()
    unfinished_count = 0
    for check in summary.checks:
        if not verbose and _only_lacks_runs(check):
            unfinished_count += 1
            listed_ids.add(check.id)
            continue
        results = [result for result in check.cells if verbose or _needs_attention(check, result)]
        if results:
            yield from _format_check(check, results)
            listed_ids.add(check.id)

    if unfinished_count:
        text = f"  {format_count(unfinished_count, 'check')}: nothing failed, but runs are missing"
        yield build_labelled_line("  NOT TESTED    ", "doubt", "", text)
    yield from _format_check_counts(summary, [check for check in summary.checks if check.id not in listed_ids])
    yield BLANK


def _format_check_counts(summary: ComparisonSummary, checks: Sequence[CheckTold]) -> Iterator[Block]:
    """Count these checks by where they hold, and name the built-in invariants that no run tested.

    An invariant that is required in some cells and optional in others is two checks with one name, and counts once.
    """
    passing_cells: dict[str, set[str]] = {check.printed_name: set() for check in checks}
    for check in checks:
        passing_cells[check.printed_name].update(result.cell for result in check.cells if result.verdict == "holds")
    names_with_run_quota = {check.printed_name for check in checks if check.runs != "all"}

    untested_names = []
    everywhere_count = partial_count = quota_count = 0
    for name, cells in passing_cells.items():
        if not cells:
            untested_names.append(name)
        elif name in names_with_run_quota:
            quota_count += 1
        elif len(cells) < len(summary.cells):
            partial_count += 1
        else:
            everywhere_count += 1

    noun = "other check" if any(map(summary.list_violated_guarantees, summary.cells)) else "check"
    clauses = []
    if everywhere_count:
        clauses.append(say("checks-everywhere", checks=format_count(everywhere_count, noun)))
    if partial_count:
        clauses.append(say("checks-where-tested", checks=format_count(partial_count, noun), count=partial_count))
    if quota_count:
        clauses.append(say("checks-often-enough", checks=format_count(quota_count, noun)))
    if clauses:
        yield build_labelled_line("  HOLDS         ", "good", "", "  " + "; ".join(clauses))
    if untested_names:
        text = say("checks-idle", count=len(untested_names), checks=", ".join(untested_names))
        yield build_labelled_line("  NOT TESTED    ", "faint", "", f"  {text}")


def _only_lacks_runs(check: CheckTold) -> bool:
    """Return whether the check's only problem is that some runs never started."""
    lacks_runs = any(result.left_over for result in check.cells)
    return lacks_runs and not any(result.broke or result.untested for result in check.cells)


def _needs_attention(check: CheckTold, result: CheckInCell) -> bool:
    """Return whether a check did not hold in a cell, other than a built-in guarantee that had nothing to check."""
    if result.verdict == "holds":
        return False
    if not check.built_in:
        return True
    return result.verdict == "does-not-hold" or bool(result.left_over or result.untested)


def _format_check(check: CheckTold, results: list[CheckInCell]) -> Iterator[Block]:
    """Yield what a check requires, and then its results in these cells."""
    severity_note = " (should)" if not check.needed else ""
    runs_note = f", in {check.runs} of its runs" if check.runs != "all" else ""
    line_note = f"  line {check.line}" if check.line else ""
    lists_every_cell = len(results) == len(check.cells)
    tone = VERDICT_TONES[check.verdict] if lists_every_cell else ""
    yield build_labelled_line(
        f"  {check.printed_name}{severity_note}", tone, f"  {check.required}{runs_note}", line_note
    )

    for result in results:
        label = f"    {VERDICT_LABELS[result.verdict]:<14}"
        yield build_labelled_line(
            label, VERDICT_TONES[result.verdict], f"  {result.cell}: {describe_check_result(check, result)}"
        )
        if result.example:
            yield Paragraph(f"                    {result.example}", "faint")
