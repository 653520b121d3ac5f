"""Summarise a run of `ipchain run` that has ended, and save its folder."""

from ipchain.cli.exit_codes import Exit
from ipchain.cli.running.run_outcomes import FinishedRun, RunSettings, find_run_exit_code, is_ci, locate_scenario_file
from ipchain.report.answers.causes import find_all_causes
from ipchain.report.folder import prepare_runs_folder
from ipchain.report.provenance import Invocation, Stopwatch, format_command_for_summary
from ipchain.report.run_files import UnsavedRun, WrittenRun, summarise_unsaved_run, write_run_folder
from ipchain.report.terminal.printable import PrintableRun
from ipchain.scenario.completing.questions import list_questions
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.plan import PlannedRun
from ipchain.simulator.runner import Result


def finish_run(
    planned: PlannedRun, settings: RunSettings, result: Result, invocation: Invocation, stopwatch: Stopwatch
) -> FinishedRun:
    """Answer the run's questions and summarise it. Save it, unless it passes under `--save failures`."""
    exit_code = find_run_exit_code(result)
    try:
        causes = find_all_causes(RunFacts(result), searches=settings.searches_causes)
    except KeyboardInterrupt:  # the run itself is complete, and is still saved
        causes = ((),) * len(list_questions(result.scenario))
        exit_code = Exit.INTERRUPTED

    report: WrittenRun | UnsavedRun
    if settings.save == "failures" and exit_code is Exit.SUCCESS:
        report = summarise_unsaved_run(result, settings.language, causes)
    else:
        if settings.save == "failures":  # the first failure creates it
            prepare_runs_folder(settings.runs_folder)
        keep_trace = settings.keep_trace or ("failures" if is_ci() else "all")
        report = write_run_folder(
            result,
            settings.runs_folder,
            invocation,
            keep_trace=keep_trace == "all" or (keep_trace == "failures" and not result.ok),
            language=settings.language,
            causes=causes,
        )

    rerun_command = format_command_for_summary(report.summary, planned.scenario)
    if planned.allow_large:
        rerun_command += " --allow-large"
    if settings.searches_causes:
        rerun_command += " --why"
    printable = PrintableRun(
        report.summary,
        report.folder if isinstance(report, WrittenRun) else None,
        report.outcome if isinstance(report, WrittenRun) else "new",
        rerun_command,
        stopwatch.build_invocation().wall_time_us,
        report.language,
        report.diagram,
        report.data,
        report.ledger_data,
        locate_scenario_file(planned.scenario, result.scenario),
    )
    return FinishedRun(planned, printable, exit_code)
