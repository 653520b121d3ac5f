"""`ipchain run` for a scenario with a `compare` section: run every cell (combination of settings) with every seed.

The result is one table, one folder and one exit code. Runs are cached in `.finished` as they finish, so the same
command resumes after an interruption, and after an edit it runs only what is new or changed.

`ipchain.simulator.comparisons.comparison` does the running, and `ipchain.report.comparison.folder` the saving.
"""

import shlex
import sys
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Final

from ipchain.cli.exit_codes import Exit
from ipchain.cli.running.printer import RunPrinter, print_kept_edits
from ipchain.cli.running.run_outcomes import FinishedComparison, KeepTrace, RunSettings, locate_scenario_file
from ipchain.cli.tool_inputs import ADVICE_FOLDERS
from ipchain.foundation.names import Micros
from ipchain.report.comparison import progress
from ipchain.report.comparison.conclusion import Conclude, Conclusion, StoredConclusion
from ipchain.report.comparison.folder import SavedComparison, build_comparison_junit, save_comparison
from ipchain.report.comparison.github import format_annotations
from ipchain.report.comparison.kept_runs import plan_rerun_jobs, remove_staging_folder, rerun_and_store
from ipchain.report.comparison.markdown import format_comparison_markdown
from ipchain.report.comparison.questions import build_short_reply
from ipchain.report.comparison.summary import ComparisonSummary
from ipchain.report.comparison.terminal.checks import format_unmet_checks
from ipchain.report.comparison.terminal.details import format_details
from ipchain.report.comparison.terminal.output import (
    format_commands,
    format_comparison,
    format_disclaimer,
    format_omissions,
    format_register_warning,
    format_tolerated_failure,
    format_verdict,
)
from ipchain.report.comparison.terminal.view import ComparisonView
from ipchain.report.document.blocks import Block, HangingLine, StyledText
from ipchain.report.folder_names import MAX_NAME_LENGTH, slugify
from ipchain.report.junit import add_wall_time
from ipchain.report.markdown import describe_differences
from ipchain.report.provenance import Stopwatch
from ipchain.sentences.amounts import format_count
from ipchain.sentences.catalogue import Language, language_or_english
from ipchain.sentences.moments import format_wall_time
from ipchain.sentences.sentence import Section
from ipchain.simulator.comparisons.comparison import Comparison, Standing, compare
from ipchain.simulator.comparisons.finished_runs import RunCache
from ipchain.simulator.comparisons.workers import WorkerPool, map_in_parallel
from ipchain.simulator.plan import PlannedComparison, format_seeds
from ipchain.version import code_sha256

CACHE_FOLDER: Final = ".finished"
"""The cache of finished runs, below the runs folder."""

MAX_SAVED_FAILURES: Final = 3
"""How many failing runs per cell get a full folder by default."""

_say: Final = Section("terminal")


@dataclass(frozen=True, slots=True)
class ExecutionOptions:
    """Workers, time budget and cache use for the comparisons of a command."""

    jobs: int | None
    scheduler: str
    budget_us: Micros | None
    fail_fast: bool
    ignores_cache: bool


def run_comparison(
    planned: PlannedComparison,
    settings: RunSettings,
    options: ExecutionOptions,
    printer: RunPrinter,
    stored_conclusion: StoredConclusion | None = None,
) -> FinishedComparison:
    """Run, save and print one comparison."""
    conclude = _choose_conclude(planned, stored_conclusion)
    quiet = printer.output.quiet
    draw = printer.terminal.print_blocks
    printer.announce_duration(settings, [planned.scenario] * planned.run_count)
    rerun_command = planned.command or format_comparison_command(planned, settings)
    language = settings.language or language_or_english(planned.scenario.language)
    with open_progress_display(printer, "comparing", language) as on_progress:
        comparison, saved, elapsed_us = _run_and_save(planned, settings, options, rerun_command, on_progress, conclude)

    summary = saved.summary
    exit_code = find_comparison_exit_code(summary)
    junit = build_comparison_junit(summary, saved.conclusion, planned.name_or_path, rerun_command)
    junit = add_wall_time(junit, elapsed_us)
    assert saved.page_data is not None
    markdown = format_comparison_markdown(saved.page_data, language)
    if saved.conclusion is not None:
        exit_code = print_tool_conclusion(saved.conclusion, saved.folder, settings.language, printer)
        return FinishedComparison(saved.folder, saved.outcome, exit_code, summary, junit, markdown)

    scenario_file = locate_scenario_file(planned.name_or_path, planned.scenario)
    view = ComparisonView(saved.page_data, language, printer.terminal.width)
    verbose = printer.output.verbose
    draw(HangingLine("  damaged: ", str(damaged)) for damaged in comparison.damaged_records)
    if quiet:
        draw(format_unmet_checks(view, scenario_file, is_quiet=True))
    else:
        draw(format_comparison(view, scenario_file, verbose=verbose))
        if verbose:
            draw(format_details(view))
        draw(_format_storage_notes(comparison, saved, elapsed_us, verbose=verbose))
        draw((*format_disclaimer(view), *format_tolerated_failure(view)))
    if not quiet or exit_code is not Exit.SUCCESS:
        draw((*format_omissions(view), format_verdict(view, saved.folder), *format_commands(view, exit_code.value)))
    printer.print_annotations(format_annotations(summary, planned.name_or_path))

    if quiet and summary.is_under_assumed_law:
        draw([HangingLine("  ", summary.note)])
    closing_lines = format_register_warning(summary, language, is_quiet=quiet)
    return FinishedComparison(saved.folder, saved.outcome, exit_code, summary, junit, markdown, closing_lines)


def _choose_conclude(planned: PlannedComparison, stored_conclusion: StoredConclusion | None) -> Conclude | None:
    """Choose the function that draws a tool's conclusion. None for an ordinary comparison, which loads no tool."""
    if stored_conclusion is not None:
        return stored_conclusion.conclude
    return ADVICE_FOLDERS.load().conclude if planned.plan.needs else None


def _format_storage_notes(
    comparison: Comparison, saved: SavedComparison, elapsed_us: Micros, *, verbose: int
) -> Iterator[Block]:
    """Say how many runs came from the cache, and how the folder relates to an earlier one."""
    notes = []
    timing = f"Executed {format_count(comparison.new_run_count, 'run')} in {format_wall_time(elapsed_us)}"
    if cached_count := len(comparison.runs) - comparison.new_run_count:
        notes.append(f"{timing}, {cached_count} from the cache.")
    elif verbose:
        notes.append(f"{timing}.")

    if saved.outcome == "identical":
        notes.append(f"Identical to the comparison that was in {saved.folder}.")
    elif saved.outcome == "beside":
        difference = describe_differences(saved.differences)
        notes.append(_say("beside-comparison", folder=saved.summary.earlier_folder, what=difference))
    return (HangingLine("  ", StyledText(note, "faint")) for note in notes)


def open_progress_display(
    printer: RunPrinter, key: str, language: Language
) -> AbstractContextManager[progress.OnProgress]:
    """Open a progress bar on a terminal, or else plain lines on standard error. Show nothing under `--quiet`."""
    if printer.output.quiet:
        return nullcontext(progress.ignore_progress)
    name = Section("progress")(key).text(language)
    if printer.is_terminal:
        return progress.show_progress_bar(printer.terminal.stream, name, language)
    return progress.show_progress_lines(sys.stderr, name, language)


def print_tool_conclusion(conclusion: Conclusion, folder: Path, language: Language | None, printer: RunPrinter) -> Exit:
    """Print the conclusion of the comparison that is saved in `folder`, and return its exit code."""
    printer.terminal.print_blocks(conclusion.format_output(folder, language, quiet=printer.output.quiet))
    return Exit.SUCCESS if conclusion.holds else Exit.FAILURE


def _run_and_save(
    planned: PlannedComparison,
    settings: RunSettings,
    options: ExecutionOptions,
    rerun_command: str,
    on_progress: Callable[[Standing], None],
    conclude: Conclude | None,
) -> tuple[Comparison, SavedComparison, Micros]:
    """Run what is not cached, evaluate all runs, and write the folder. Ctrl-C and SIGTERM keep the results so far.

    Return the comparison, what was saved, and the elapsed time. Raises ComputerError and InvariantViolation.
    """
    stopwatch = Stopwatch()
    cache = RunCache(build_cache_path(planned.scenario.name, settings.runs_folder))
    # Concurrent live runs would delay one another.
    default_jobs = None if settings.transport == "simulated" else 1
    comparison = compare(
        planned.scenario,
        cells=[cell.choice for cell in planned.cells],
        seeds=planned.seeds,
        where=WorkerPool(options.jobs or default_jobs, options.scheduler or None),
        signatures=settings.signatures,
        transport=settings.transport,
        speed=settings.speed,
        strict=settings.strict,
        cache=cache,
        fresh=options.ignores_cache,
        budget_us=options.budget_us,
        fail_fast=options.fail_fast,
        allow_large=planned.selection.allow_large,
        progress=on_progress,
        reader=build_short_reply,
    )
    cache.prune()

    staging_folder = settings.runs_folder / f".{slugify(planned.scenario.name, MAX_NAME_LENGTH)}.kept"
    try:
        try:
            _save_full_runs(comparison, settings, options, staging_folder)
        except KeyboardInterrupt:
            remove_staging_folder(staging_folder)
            comparison = replace(comparison, ended="interrupted")
        invocation = stopwatch.build_invocation(*settings.command)
        full_runs_folder = staging_folder if staging_folder.is_dir() else None
        saved = save_comparison(
            comparison,
            settings.runs_folder,
            invocation,
            rerun_command,
            full_runs_folder,
            settings.language,
            conclude,
        )
    finally:
        remove_staging_folder(staging_folder)
    print_kept_edits(saved.folder, saved.outcome)
    return comparison, saved, invocation.wall_time_us


def find_comparison_exit_code(summary: ComparisonSummary) -> Exit:
    """Return the exit code for the result of one comparison."""
    if summary.ended == "interrupted":
        return Exit.INTERRUPTED
    if summary.verdict == "does-not-hold":
        return Exit.FAILURE
    if summary.verdict == "not-tested" or summary.left_over:
        return Exit.NOT_TESTED
    return Exit.SUCCESS


def format_comparison_command(planned: PlannedComparison, settings: RunSettings) -> str:
    """Format the command that reproduces this comparison."""
    selection = planned.selection
    arguments = ["ipchain", "run", planned.name_or_path]
    for choice in selection.cell_filters:
        arguments += ["--where", choice]
    if selection.seeds:
        arguments += ["--seeds", format_seeds(selection.seeds)]
    for override in planned.scenario.overrides:
        arguments += ["--set", override]
    if settings.signatures != "ideal":
        arguments += ["--signatures", settings.signatures]
    if settings.transport != "simulated":
        arguments += ["--transport", settings.transport]
    if settings.speed != 1:
        arguments += ["--speed", str(settings.speed)]
    if settings.strict:
        arguments.append("--strict")
    if selection.allow_large:
        arguments.append("--allow-large")
    if planned.scenario.has_code:
        arguments.append("--allow-code")
    return shlex.join(arguments)


def build_cache_path(name: str, runs: Path) -> Path:
    """Return the path of the cache file. There is one per scenario name and code version."""
    return runs / CACHE_FOLDER / f"{slugify(name, MAX_NAME_LENGTH - 13)}-{code_sha256()[:12]}.jsonl"


def _save_full_runs(
    comparison: Comparison, settings: RunSettings, options: ExecutionOptions, staging_folder: Path
) -> None:
    """Save the selected runs in full by running them again. Live runs cannot be repeated, and are skipped."""
    remove_staging_folder(staging_folder)
    keep_trace = settings.keep_trace or ("none" if comparison.plan.needs else "failures")
    selected_runs = tuple(_select_runs_to_save(comparison, keep_trace))
    if not selected_runs or comparison.ended == "interrupted" or comparison.transport != "simulated":
        return

    pool = WorkerPool(options.jobs)
    tasks = plan_rerun_jobs(comparison, selected_runs, staging_folder, settings.command, settings.language)
    tuple(map_in_parallel(rerun_and_store, tasks, pool))


def _select_runs_to_save(comparison: Comparison, keep_trace: KeepTrace) -> Iterator[tuple[str, int]]:
    """Yield the cell and seed of each run that gets a full folder."""
    for cell in comparison.cells:
        complete_runs = [run for run in comparison.list_runs(cell) if run.is_whole]
        if keep_trace == "all":
            yield from ((cell, run.seed) for run in complete_runs)
        elif keep_trace == "failures":
            failed_runs = [run for run in complete_runs if comparison.get_run_verdict(run) == "does-not-hold"]
            yield from ((cell, run.seed) for run in failed_runs[:MAX_SAVED_FAILURES])
