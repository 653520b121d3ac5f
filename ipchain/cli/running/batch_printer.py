"""The terminal output of `ipchain run` for several runs or comparisons, and under `--quiet`."""

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from typing import Final

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import OutputOptions
from ipchain.cli.running.printer import RunPrinter, describe_transport
from ipchain.cli.running.run_outcomes import CleanPass, FinishedComparison, FinishedRun, RunOutcome, RunSettings
from ipchain.report.document.blocks import Block, Paragraph
from ipchain.report.document.terminal import BLANK, PIPE_WIDTH, TerminalRenderer
from ipchain.report.github import list_annotations
from ipchain.report.terminal import batch
from ipchain.report.terminal.common_lines import format_reproduce_line
from ipchain.report.verdict_names import RunVerdictName
from ipchain.sentences.catalogue import ENGLISH, language_or_english
from ipchain.simulator.plan import Plan, PlannedComparison
from ipchain.version import VERSION

_VERDICT_BY_EXIT_CODE: Final[dict[Exit, RunVerdictName]] = {Exit.SUCCESS: "holds", Exit.FAILURE: "does-not-hold"}


class _Recorder(TerminalRenderer):
    """Keeps blocks instead of printing them."""

    def __init__(self, terminal: TerminalRenderer) -> None:
        super().__init__(terminal.stream, colour=terminal.colour, width=terminal.width)
        self.blocks: list[Block] = []

    def print_blocks(self, document: Iterable[Block]) -> None:
        self.blocks += document


class BatchPrinter(RunPrinter):
    """Prints a row as each run or comparison finishes. What needs attention follows below the table, then a tally.

    `--quiet` omits the heading and everything that passed. The output of a lone comparison is left as it is.
    """

    def __init__(
        self, output: OutputOptions, plan: Plan, comparisons: Sequence[PlannedComparison], settings: RunSettings
    ) -> None:
        super().__init__(output, alone=len(plan) == 1 and not comparisons)
        scenarios = [*(scenario for _, scenario in plan), *(comparison.scenario for comparison in comparisons)]
        languages = {language_or_english(scenario.language) for scenario in scenarios}
        self._table_language = settings.language or (languages.pop() if len(languages) == 1 else ENGLISH)

        planned_rows = [
            batch.PlannedRow(
                scenario.name,
                (run.seed,),
                len(scenario.expect),
                has_checks=bool(scenario.expect or scenario.built_in),
            )
            for run, scenario in plan
        ]
        planned_rows += (
            batch.PlannedRow(comparison.scenario.name, comparison.seeds, len(comparison.cells))
            for comparison in comparisons
        )
        self._table = batch.BatchTable(planned_rows, self._table_language, self.terminal.width or PIPE_WIDTH)
        self._run_counts = Counter(scenario.name for _, scenario in plan)
        self._transport = "" if settings.transport == "simulated" else describe_transport(settings)
        self._rows: list[batch.BatchRow] = []
        self._details: list[tuple[batch.BatchRow, Sequence[Block]]] = []

    def print_run(self, finished_run: RunOutcome) -> None:
        """Print the row of a finished run, and keep its details for the conclusion."""
        if isinstance(finished_run, CleanPass):
            self._add_row(finished_run.row, [])
            return
        from ipchain.report.terminal.batch_details import build_run_row, format_held_limits  # noqa: PLC0415 - loads the summary

        run = finished_run.printable
        row = build_run_row(run)
        if self._is_single_run:  # what `--quiet` prints of it depends on the exit code
            self._rows.append(row)
        else:
            details = self._format_details(finished_run)
            self._add_row(row, [*details, format_reproduce_line(run.reproduce)] if details else [])
            # Among several scenarios, a pass takes one line.
            is_over_seeds = self._run_counts[row.name] > 1 and len(self._run_counts) == 1
            if is_over_seeds and not self.output.quiet:
                self.terminal.print_blocks(format_held_limits(run, self._table.indent))
        self.print_annotations(list_annotations(run.summary, finished_run.planned_run.scenario))

    def print_comparison(self, run_comparison: Callable[[], FinishedComparison]) -> FinishedComparison:
        """Run a comparison and print its row. What it prints is kept for the conclusion, if that needs attention."""
        from ipchain.report.comparison.batch_row import build_comparison_row  # noqa: PLC0415 - runs do not need it

        terminal = self.terminal
        self.terminal = recorder = _Recorder(terminal)
        try:
            comparison = run_comparison()
        finally:
            self.terminal = terminal

        verdict = _VERDICT_BY_EXIT_CODE.get(comparison.exit_code, "not-tested")
        row = build_comparison_row(comparison.summary, verdict, comparison.folder)
        needs_attention = comparison.exit_code is not Exit.SUCCESS
        is_detailed = needs_attention or (not self.output.quiet and (self.output.verbose or row.register != "whole"))
        self._add_row(row, [*recorder.blocks, *comparison.closing_lines] if is_detailed else [])
        return comparison

    def print_conclusion(self, finished: Sequence[RunOutcome], planned_count: int, exit_code: Exit) -> None:
        """Print the details of all runs and comparisons, the worst last, and the tally."""
        draw = self.terminal.print_blocks
        is_quiet_success = self.output.quiet and exit_code is Exit.SUCCESS
        if self._is_single_run:
            self._conclude_quiet_run(finished, planned_count, exit_code)
            return

        for _, details in sorted(self._details, key=lambda entry: batch.rank_by_verdict(entry[0])):
            draw((BLANK, *details))
        notes = list(batch.format_assumed_law(self._rows, self._table_language))
        if not self.output.quiet:
            notes += batch.format_untested_invariants(self._rows, self._table_language)
        if len(finished) < planned_count:
            notes.append(Paragraph(f"not started: {planned_count - len(finished)} of {planned_count} runs"))
        if self._transport and not self.output.quiet:
            notes.append(Paragraph(f"ipchain {VERSION} · {self._transport}", "faint"))
        draw((BLANK, *notes) if notes and not is_quiet_success else notes)
        if self._rows and not is_quiet_success:
            draw(batch.conclude_batch(self._rows, exit_code.value, self._table_language))

    def _conclude_quiet_run(self, finished: Sequence[RunOutcome], planned_count: int, exit_code: Exit) -> None:
        """Print what needs attention in a lone run. Its row stands in for a conclusion that the exit code omits."""
        for finished_run, row in zip(finished, self._rows, strict=True):
            if isinstance(finished_run, CleanPass):
                continue
            details = self._format_details(finished_run, has_conclusion=exit_code is not Exit.SUCCESS)
            if details and exit_code is Exit.SUCCESS:
                details = [
                    self._table.format_row(row),
                    *details,
                    format_reproduce_line(finished_run.printable.reproduce),
                ]
            self.terminal.print_blocks(details)
        if exit_code is Exit.SUCCESS:
            self.terminal.print_blocks(batch.format_assumed_law(self._rows, self._table_language))
        super().print_conclusion(finished, planned_count, exit_code)

    def _format_details(self, finished_run: FinishedRun, *, has_conclusion: bool = False) -> list[Block]:
        from ipchain.report.terminal.batch_details import format_run_details  # noqa: PLC0415 - loads the summary

        run = finished_run.printable
        if self.output.quiet and finished_run.exit_code is Exit.SUCCESS:
            return []
        names_seed = self._run_counts[run.summary.made_from.scenario] > 1
        verbose = 0 if self.output.quiet else self.output.verbose
        return format_run_details(run, verbose=verbose, names_seed=names_seed, has_conclusion=has_conclusion)

    def _add_row(self, row: batch.BatchRow, details: Sequence[Block]) -> None:
        if not self._rows and not self.output.quiet:
            self.terminal.print_blocks((self._table.format_heading(),))
        if details or not self.output.quiet:
            self.terminal.print_blocks((self._table.format_row(row),))
        self._rows.append(row)
        if details:
            self._details.append((row, details))
