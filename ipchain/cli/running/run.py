"""`ipchain run`: run scenarios, save the results, and exit with the verdict."""

import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import AbstractContextManager, ExitStack, redirect_stdout
from dataclasses import replace
from fractions import Fraction
from functools import partial
from importlib import import_module
from pathlib import Path
from typing import Final

from ipchain.cli.deadline import Deadline, parse_time_budget, treat_termination_as_interrupt
from ipchain.cli.diagnostics import print_problems
from ipchain.cli.exit_codes import Exit, apply_exit_zero, pick_most_severe
from ipchain.cli.json_output import print_json
from ipchain.cli.messages import print_message
from ipchain.cli.options import OutputOptions, check_jobs, check_seed
from ipchain.cli.running.batch_printer import BatchPrinter
from ipchain.cli.running.ci_reports import CiReports
from ipchain.cli.running.play import run_sequentially
from ipchain.cli.running.printer import RunPrinter, print_kept_edits
from ipchain.cli.running.run_modes import check_flags, check_live_runs
from ipchain.cli.running.run_options import FileFlags, RunFlags, SelectionFlags
from ipchain.cli.running.run_outcomes import FinishedComparison, FinishedRun, RunBatch, RunOutcome, RunSettings
from ipchain.cli.skipped_scenarios import print_skipped_scenarios
from ipchain.cli.tool_inputs import ARCHIVES, Reproduction
from ipchain.errors import UsageError
from ipchain.foundation.folder_search import is_archive, is_stored_run
from ipchain.report.folder import PAGE, prepare_runs_folder, update_latest_link
from ipchain.report.run_lookup import resolve_run_name
from ipchain.rights.office_law.clauses import OLDER_EDITIONS
from ipchain.scenario.driver.gc_pause import gc_paused
from ipchain.scenario.files import find_scenario
from ipchain.scenario.reading.editions import find_editions
from ipchain.sentences.amounts import format_count
from ipchain.sentences.catalogue import parse_language
from ipchain.sentences.visible_text import encode_json_file
from ipchain.simulator.cpu_count import count_usable_cpus
from ipchain.simulator.plan import Plan, RunSelection, parse_seeds, plan_runs
from ipchain.simulator.transports import PROCESS_TRANSPORTS, Speed, Transport

SLOWEST: Final = Fraction(1, 100)
FASTEST: Final = Fraction(1000)


def parse_transport_and_speed(transport: Transport, speed: str) -> tuple[Transport, Speed]:
    """Return the transport and the speed of a live run relative to real time. Raises UsageError."""
    if transport == "simulated":
        if speed:
            raise UsageError(f"--speed {speed} is for live runs; a simulated one is as fast as this computer")
        return transport, Fraction(1)
    if transport in PROCESS_TRANSPORTS and speed == "max":
        raise UsageError(f"--speed max is for one process; with --transport {transport} write a number, as 10 or 0.5")
    return transport, _parse_speed(speed) if speed else Fraction(1)


def _parse_speed(text: str) -> Speed:
    if text == "max":
        return "max"
    try:
        speed = Fraction(text.strip().removesuffix("x"))
    except ValueError, ZeroDivisionError:
        raise UsageError(f"--speed {text}: write a number, as 10 or 0.5, or max") from None
    if not SLOWEST <= speed <= FASTEST:
        raise UsageError(f"--speed {text}: from {float(SLOWEST)} to {FASTEST}")
    return speed


def run_scenarios(
    scenarios: Sequence[str],
    *,
    choice: SelectionFlags,
    flags: RunFlags,
    output: OutputOptions,
    files: FileFlags,
    reports: CiReports | None = None,
    before_runs: Callable[[], None] = lambda: None,
) -> Exit:
    """Run scenarios, check their expectations and save the results.

    `reports` collects the results. `before_runs` is called once the scenarios and flags have passed all checks.
    """
    reports = reports or CiReports(files.junit, files.summary_md)
    try:
        with ExitStack() as unpacked:
            return _run(scenarios, choice, flags, files, output, unpacked, reports, before_runs)
    except BaseException as error:
        if not flags.dry_run:
            reports.write_after_error(error)
        raise


def _run(
    scenarios: Sequence[str],
    choice: SelectionFlags,
    flags: RunFlags,
    files: FileFlags,
    output: OutputOptions,
    exit_stack: ExitStack,
    reports: CiReports,
    before_runs: Callable[[], None],
) -> Exit:
    transport, speed = parse_transport_and_speed(flags.transport, flags.speed)
    check_jobs(flags.jobs, flags.scheduler)
    budget_us = parse_time_budget(flags.time_budget) if flags.time_budget else None
    language = parse_language(files.lang) if files.lang else None

    shows_summary = output.json or output.verbose > 0 or flags.searches_causes or reports.is_wanted
    command = ("ipchain", *sys.argv[1:])
    settings = RunSettings(
        files.runs_folder,
        flags.signatures,
        files.trace,
        flags.strict,
        command,
        language,
        transport,
        speed,
        flags.searches_causes,
        files.save,
        needs_summary=files.save == "all" or shows_summary,
    )

    names = [resolve_run_name(name, files.runs_folder) for name in scenarios]
    archives = {name: _open_archive(name, choice, settings, exit_stack) for name in names if is_archive(Path(name))}
    other_names = [name for name in names if name not in archives]
    with _only_json_on_stdout(output):
        batches = list(_plan_batches(other_names, choice, settings)) if other_names or not archives else []
    batches += [batch for archive in archives.values() for batch in archive.batches]
    planned = tuple(planned_run for batch in batches for planned_run in batch.runs)
    comparisons = [comparison for batch in batches for comparison in batch.comparisons]
    print_problems(check_flags(batches, flags, files), "text")
    check_live_runs(batches)
    if flags.dry_run:
        from ipchain.cli.running.run_plan import print_plan  # noqa: PLC0415 - only for --dry-run

        return print_plan(batches, as_json=output.json)

    reports.check_files(force=files.force)
    before_runs()
    if comparisons or any(batch.settings.save == "all" for batch in batches):
        prepare_runs_folder(files.runs_folder)
        _import_reports()
    is_batch = len(planned) + len(comparisons) > 1
    if is_batch or (output.quiet and planned):
        printer: RunPrinter = BatchPrinter(output, planned, comparisons, batches[0].settings)
    else:
        printer = RunPrinter(output, alone=bool(planned))
    printer.prepare(planned, batches[0].settings)
    finished = reports.runs
    compared = reports.comparisons
    try:
        with treat_termination_as_interrupt(), _only_json_on_stdout(output):
            for result in _run_batches(batches, flags, Deadline.from_budget(budget_us), printer):
                if isinstance(result, FinishedComparison):
                    compared.append(result)
                else:
                    finished.append(result)
                if isinstance(result, FinishedRun):
                    print_kept_edits(result.folder, result.printable.outcome)
    finally:
        _update_latest_link([*finished, *compared], files.runs_folder)

    reports.write(list(_find_problems(reports, len(planned), len(comparisons), archives.values())))
    archive_codes = [archive.exit_code for archive in archives.values()]
    code = _decide_exit_code(finished, compared, len(planned), len(comparisons), flags, archive_codes)
    if planned or is_batch:
        printer.print_conclusion(finished, len(planned), code)
    else:
        printer.terminal.print_blocks(line for done in compared for line in done.closing_lines)
    printer.print_lines(line for archive in archives.values() for line in archive.format_conclusion())
    if output.json:
        _print_summaries(finished, compared, len(planned))
    if files.open_page and code is not Exit.INTERRUPTED:
        open_report([*finished, *compared])
    return code


@gc_paused()
def _import_reports() -> None:
    """Import the code that saves and prints a run once, instead of in each worker. A clean pass needs none of it."""
    for module in ("cli.running.finishing", "report.page.render", "report.terminal.run"):
        import_module(f"ipchain.{module}")


def _print_summaries(finished: Sequence[RunOutcome], compared: Sequence[FinishedComparison], run_count: int) -> None:
    from ipchain.report.summary import combine_summaries  # noqa: PLC0415 - a clean pass has no summary

    summaries = [run_result.printable.summary for run_result in finished if isinstance(run_result, FinishedRun)]
    if summaries:
        print_json(encode_json_file(summaries[0] if run_count == 1 else combine_summaries(summaries)))
    for comparison in compared:
        print_json(encode_json_file(comparison.summary))


def _only_json_on_stdout(output: OutputOptions) -> AbstractContextManager[object]:
    """Redirect stdout to stderr under `--json`, so that what a plugin prints cannot corrupt the JSON."""
    return redirect_stdout(sys.stderr if output.json else sys.stdout)


def open_report(results: Sequence[RunOutcome | FinishedComparison], open_folder: Path | None = None) -> Path | None:
    """Open the report of the first run that did not pass, else that of the last run. Return the folder now on show.

    The browser already shows the report in `open_folder`, so that one is not opened again.
    """
    from ipchain.cli.results.report import try_open_in_browser  # noqa: PLC0415 - loads the code of comparisons

    saved = [(result.folder, result.exit_code) for result in results if result.folder]
    if not saved:
        if results:
            print_message("note: no report to open: every run passed, and --save failures saved none")
        return open_folder
    folder = next((folder for folder, code in saved if code is not Exit.SUCCESS), saved[-1][0])
    if folder != open_folder:
        try_open_in_browser(folder / PAGE)
    return folder


def _plan_batches(names: Sequence[str], choice: SelectionFlags, settings: RunSettings) -> Iterator[RunBatch]:
    """Yield one batch for all scenario files, and one for each stored run."""
    if replace(choice, allow_large=False) == SelectionFlags():
        names = list(map(_find_run_to_repeat, names))
    stored_runs = {Path(name).resolve(): name for name in names if is_stored_run(Path(name))}
    scenario_names = [name for name in names if not is_stored_run(Path(name))]
    if scenario_names or not stored_runs:
        print_skipped_scenarios(scenario_names)
        planned_runs, comparisons = plan_runs(
            scenario_names,
            _build_selection(choice),
            strict=settings.strict,
            is_live=settings.transport != "simulated",
            has_processes=settings.transport in PROCESS_TRANSPORTS,
            on_corrections=partial(print_problems, form="text"),
        )
        yield RunBatch(planned_runs, comparisons, settings)
    for name in stored_runs.values():
        from ipchain.cli.running.repeat import StoredRun  # noqa: PLC0415 - loads the code of comparisons

        _refuse_changes(name, choice)
        yield StoredRun(Path(name)).plan_repetition(settings)


def _find_run_to_repeat(name: str) -> str:
    """Return the folder of a run whose resolved scenario names an older edition, so that its outcomes are compared."""
    file = Path(name)
    if file.name != "scenario.resolved.yaml" or not is_stored_run(file.parent):
        return name
    return name if find_editions(find_scenario(file).raw).isdisjoint(OLDER_EDITIONS) else str(file.parent)


def _open_archive(name: str, choice: SelectionFlags, settings: RunSettings, exit_stack: ExitStack) -> Reproduction:
    _refuse_changes(name, choice)
    return exit_stack.enter_context(ARCHIVES.load().open_reproduction(name, settings, allow_large=choice.allow_large))


def _refuse_changes(name: str, choice: SelectionFlags) -> None:
    if replace(choice, allow_large=False) != SelectionFlags():
        raise UsageError(
            f"{name} is repeated with its own settings; for other seeds, cells or settings, run its scenario file"
        )


def _run_batches(
    batches: Sequence[RunBatch], flags: RunFlags, deadline: Deadline, printer: RunPrinter
) -> Iterator[RunOutcome | FinishedComparison]:
    """Run and print the batches in order, until an interruption, the deadline or `--fail-fast` stops them."""
    is_stopped = False
    for batch in batches:
        if is_stopped:
            return
        for result in _start_runs(batch.runs, batch.settings, flags, deadline, printer):
            yield result
            printer.print_run(result)
            printer.print_repetition(batch, result.folder)
            is_stopped |= flags.should_stop_after(result)
        for planned in batch.comparisons:
            from ipchain.cli.running.comparisons import ExecutionOptions, run_comparison  # noqa: PLC0415 - single runs do not need it

            if is_stopped or deadline.has_passed:
                return
            fresh = flags.fresh or batch.compare_with_stored is not None
            work = ExecutionOptions(
                flags.jobs, flags.scheduler, deadline.compute_remaining_us(), flags.fail_fast, fresh
            )
            compared = printer.print_comparison(
                partial(run_comparison, planned, batch.settings, work, printer, batch.stored_conclusion)
            )
            yield compared
            printer.print_repetition(batch, compared.folder)
            is_stopped = flags.should_stop_after(compared)


def _build_selection(choice: SelectionFlags) -> RunSelection:
    if choice.seeds and choice.seed is not None:
        raise UsageError("--seed and --seeds exclude each other; write --seeds 1-30 for several")
    check_seed(choice.seed)
    seeds: tuple[int, ...] = ()
    if choice.seeds:
        seeds = parse_seeds(choice.seeds)
    elif choice.seed is not None:
        seeds = (choice.seed,)
    return RunSelection(
        seeds, choice.overrides, choice.scenario_names, choice.tags, choice.allow_large, choice.cell_filters
    )


def _start_runs(
    planned: Plan, settings: RunSettings, flags: RunFlags, deadline: Deadline, printer: RunPrinter
) -> Iterator[RunOutcome]:
    # Concurrent live runs would delay one another.
    default_jobs = 1 if settings.transport != "simulated" else count_usable_cpus()
    jobs = min(len(planned), flags.jobs or default_jobs)
    if jobs <= 1:
        return run_sequentially(planned, settings, deadline, flags.should_stop_after, printer.open_progress_display)
    from ipchain.cli.running.jobs import run_in_processes  # noqa: PLC0415 - a single run needs no multiprocessing

    return run_in_processes(planned, settings, deadline, flags.should_stop_after, jobs)


def _decide_exit_code(
    finished: Sequence[RunOutcome],
    compared: Sequence[FinishedComparison],
    run_count: int,
    comparison_count: int,
    flags: RunFlags,
    archive_codes: Sequence[Exit],
) -> Exit:
    codes = [run_result.exit_code for run_result in finished]
    codes += [comparison.exit_code for comparison in compared]
    codes += archive_codes
    if len(finished) < run_count or len(compared) < comparison_count:
        # Runs that never started count as not tested.
        codes.append(Exit.NOT_TESTED)
    code = pick_most_severe(codes)
    return apply_exit_zero(code) if flags.exit_zero else code


def _find_problems(
    reports: CiReports, run_count: int, comparison_count: int, archives: Iterable[Reproduction]
) -> Iterator[str]:
    """Yield the reasons for a non-zero exit code that the checks of the finished runs may not show."""
    if len(reports.runs) < run_count:
        yield f"Not started: {run_count - len(reports.runs)} of {format_count(run_count, 'run')}."
    if len(reports.comparisons) < comparison_count:
        not_started = comparison_count - len(reports.comparisons)
        yield f"Not started: {not_started} of {format_count(comparison_count, 'comparison')}."
    exit_codes = [run_result.exit_code for run_result in reports.runs]
    exit_codes += [comparison.exit_code for comparison in reports.comparisons]
    if Exit.INTERRUPTED in exit_codes:
        yield "The command was interrupted."
    for archive in archives:
        if archive.exit_code is not Exit.SUCCESS:
            yield " ".join(archive.format_conclusion())


def _update_latest_link(results: Sequence[RunOutcome | FinishedComparison], runs: Path) -> None:
    if folders := [result.folder for result in results if result.folder]:
        update_latest_link(runs, folders[-1].name)
