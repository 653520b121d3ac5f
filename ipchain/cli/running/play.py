"""Execute the planned runs of `ipchain run` in this process, and save their folders."""

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from dataclasses import replace
from functools import partial

from ipchain.cli.deadline import Deadline
from ipchain.cli.exit_codes import Exit
from ipchain.cli.running.run_outcomes import CleanPass, RunOutcome, RunSettings, ShouldStop, find_run_exit_code
from ipchain.foundation.names import Micros
from ipchain.report.clean_pass import build_clean_row, has_findings
from ipchain.report.progress import RunDisplay
from ipchain.report.provenance import Stopwatch
from ipchain.scenario.driver.gc_pause import gc_paused
from ipchain.scenario.loader import load, load_for_real_time
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.expectations import Limit
from ipchain.scenario.sections.metric_words import ALL_METRICS
from ipchain.simulator.plan import Plan, PlannedRun
from ipchain.simulator.result import add_measurements
from ipchain.simulator.runner import Progress, RunObserver, run
from ipchain.simulator.transports import compute_budget_us

ProgressDisplay = Callable[[PlannedRun], AbstractContextManager[RunDisplay]]


def run_sequentially(
    plan: Plan, settings: RunSettings, deadline: Deadline, should_stop: ShouldStop, progress_display: ProgressDisplay
) -> Iterator[RunOutcome]:
    """Execute the runs one after another, showing progress, until `should_stop` says so or the deadline passes."""
    for planned, scenario in plan:
        if deadline.has_passed:
            return
        with progress_display(planned) as display:
            finished_run = run_and_save(
                planned,
                settings,
                scenario=scenario,
                progress=display.on_progress,
                writes=display.on_progress,
                observer=display.observer,
                wall_time_us=deadline.compute_remaining_us(),
            )
        yield finished_run
        if should_stop(finished_run):
            return


def run_and_save(
    planned: PlannedRun,
    settings: RunSettings,
    *,
    scenario: Scenario | None = None,
    progress: Callable[[Progress], None] | None = None,
    writes: Callable[[Progress], None] | None = None,
    observer: RunObserver | None = None,
    wall_time_us: Micros | None = None,
) -> RunOutcome:
    """Run one scenario, evaluate it and save it as `settings.save` says. The scenario is loaded unless it is passed in.

    `wall_time_us` is the time left for the run; the scenario's own budget applies as well. `writes` is called when the
    run is over and its report is about to be written. The elapsed time in the result covers both.
    """
    if scenario is None:
        scenario = load(planned.scenario, overrides=planned.overrides, allow_large=planned.allow_large)
    if settings.transport != "simulated" and settings.speed != "max":
        scenario = load_for_real_time(scenario)
    scenario = replace(scenario, seed=planned.seed)

    if wall_time_us is not None:  # otherwise the run chooses its budget, once it knows its length
        wall_time_us = _pick_tighter_limit(
            wall_time_us, compute_budget_us(scenario, settings.transport, settings.speed)
        )

    stopwatch = Stopwatch()
    simulate = partial(
        run,
        scenario,
        signatures=settings.signatures,
        strict=settings.strict,
        progress=progress,
        wall_time_us=wall_time_us,
        transport=settings.transport,
        speed=settings.speed,
        observer=observer,
    )

    # Most runs pass, and a run without metrics is faster. Any other is then repeated with them, unless it would not
    # repeat exactly, would run a plugin's code twice, or might not fit into the time budget again.
    may_repeat = settings.transport == "simulated" and not scenario.plugins and wall_time_us is None
    if settings.needs_summary or not may_repeat:
        result = simulate()
    else:
        result = simulate(measured=False, keep_messages=_may_limit_messages(scenario))
        if find_run_exit_code(result) is Exit.SUCCESS and not has_findings(result):
            return CleanPass(build_clean_row(result))
        if result.is_interrupted:
            result = add_measurements(result)
        else:
            del result  # frees its trace
            result = simulate()

    invocation = stopwatch.build_invocation(*settings.command)
    if writes is not None:
        writes(Progress(result.ended_at_us, result.scenario.duration_us, 0, 0, is_over=True))

    with gc_paused():
        from ipchain.cli.running.finishing import finish_run  # noqa: PLC0415 - a clean pass needs no reports

    return finish_run(planned, settings, result, invocation, stopwatch)


def _may_limit_messages(scenario: Scenario) -> bool:
    """Return whether a `limit` may need the single messages of the trace. One on a time never does."""
    limits = (expectation.check for expectation in scenario.expect if isinstance(expectation.check, Limit))
    return any(ALL_METRICS[limit.metric].unit != "time" for limit in limits)


def _pick_tighter_limit(first: Micros | None, second: Micros | None) -> Micros | None:
    return min((bound for bound in (first, second) if bound is not None), default=None)
