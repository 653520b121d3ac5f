"""Run several scenarios in worker processes. Results come in the order of the plan."""

from collections.abc import Iterator
from functools import partial

from ipchain.cli.deadline import Deadline
from ipchain.cli.running.play import run_and_save
from ipchain.cli.running.run_outcomes import RunOutcome, RunSettings, ShouldStop
from ipchain.foundation.names import Micros
from ipchain.report.folder_names import format_folder_name
from ipchain.simulator.plan import Plan, PlannedRun
from ipchain.simulator.processes import ProcessPool, check_interrupt


def run_in_processes(
    plan: Plan, settings: RunSettings, deadline: Deadline, should_stop: ShouldStop, jobs: int
) -> Iterator[RunOutcome]:
    """Run the plan in `jobs` processes. After an interruption, the active runs end early and keep partial results."""
    # The keys are indices into the plan. The values of `waiting` and `running` are the names of the runs' folders.
    waiting = {index: format_folder_name(scenario.name, planned.seed) for index, (planned, scenario) in enumerate(plan)}
    running: dict[int, str] = {}
    finished: dict[int, RunOutcome] = {}
    next_to_yield = 0

    with ProcessPool(partial(_run_in_worker, settings), jobs) as workers:
        try:
            while True:
                while len(running) < workers.max_workers and not deadline.has_passed:
                    # Runs of one name and seed compete for folders, so each waits for the one before it in the plan.
                    index = next((index for index, name in waiting.items() if name not in running.values()), None)
                    if index is None:
                        break
                    running[index] = waiting.pop(index)
                    planned, _ = plan[index]
                    workers.submit(index, (planned, deadline.compute_remaining_us()))
                if not running:
                    break

                try:
                    workers.wait()
                except KeyboardInterrupt:
                    waiting.clear()
                    workers.interrupt()
                    continue

                index, result = workers.take_result()
                del running[index]
                finished[index] = result
                if should_stop(result):
                    waiting.clear()
                while next_to_yield in finished:
                    yield finished.pop(next_to_yield)
                    next_to_yield += 1
        finally:
            workers.interrupt()
            workers.wait_for_all()

    yield from (finished[index] for index in sorted(finished))  # those that follow a run that never started


def _run_in_worker(settings: RunSettings, task: tuple[PlannedRun, Micros | None]) -> RunOutcome:
    planned, remaining_us = task
    return run_and_save(planned, settings, progress=lambda _progress: check_interrupt(), wall_time_us=remaining_us)
