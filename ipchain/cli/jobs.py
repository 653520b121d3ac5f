"""Run several scenarios in worker processes. Results come in the order of the plan."""

import multiprocessing
import signal
from collections.abc import Iterator
from concurrent.futures import FIRST_COMPLETED, Future, ProcessPoolExecutor, wait
from concurrent.futures.process import BrokenProcessPool
from contextlib import contextmanager
from multiprocessing.synchronize import Event
from typing import Final

from ipchain.cli.deadline import Deadline
from ipchain.cli.play import Done, RunSettings, ShouldStop, play
from ipchain.errors import ComputerError
from ipchain.experiment.forking import WORKER_DIED, can_fork, picklable, reset_signals
from ipchain.experiment.plan import Plan, PlannedRun
from ipchain.experiment.runner import Progress
from ipchain.names import Micros
from ipchain.report.folder_names import first_name


def in_processes(
    plan: Plan, settings: RunSettings, deadline: Deadline, should_stop: ShouldStop, jobs: int
) -> Iterator[Done]:
    """Play the runs in `jobs` processes. An interruption lets the runs under way end early and keep what they have."""
    context = multiprocessing.get_context("fork" if can_fork() else "spawn")
    stop = context.Event()
    waiting = [
        (place, first_name(scenario.name, planned.seed), planned) for place, (planned, scenario) in enumerate(plan)
    ]
    folders: dict[int, str] = {}
    under_way: dict[Future[Done], int] = {}
    finished: dict[int, Done] = {}
    told = 0
    with ProcessPoolExecutor(jobs, mp_context=context, initializer=_begin_work, initargs=(stop,)) as pool:
        try:
            while True:
                # Submit one run per worker at most: queued runs could not be cancelled.
                while len(under_way) < jobs and not deadline.is_over:
                    # Runs of one name and seed compete for folders, so each waits for the one before it in the plan.
                    taken = set(folders.values())
                    free = next((at for at, (_, name, _) in enumerate(waiting) if name not in taken), None)
                    if free is None:
                        break
                    place, name, planned = waiting.pop(free)
                    folders[place] = name
                    with _interrupts_ignored():
                        under_way[pool.submit(_work, planned, settings, deadline.left_us())] = place
                if not under_way:
                    return
                try:
                    over, _ = wait(under_way, return_when=FIRST_COMPLETED)
                except KeyboardInterrupt:
                    waiting.clear()
                    stop.set()
                    continue
                for future in over:
                    done = _result_of(future)
                    place = under_way.pop(future)
                    del folders[place]
                    finished[place] = done
                    if should_stop(done):
                        waiting.clear()
                while told in finished:
                    yield finished.pop(told)
                    told += 1
        except BaseException:
            stop.set()
            raise


def _result_of(future: Future[Done]) -> Done:
    try:
        return future.result()
    except BrokenProcessPool as error:
        raise ComputerError(WORKER_DIED) from error


@contextmanager
def _interrupts_ignored() -> Iterator[None]:
    """A worker that is started meanwhile ignores Ctrl-C from its first moment: only the parent decides to stop."""
    before = signal.signal(signal.SIGINT, signal.SIG_IGN)
    try:
        yield
    finally:
        signal.signal(signal.SIGINT, before)


_STOP: Final[list[Event]] = []
"""In a worker: the parent's stop event, which can be passed only through the initializer."""


def _begin_work(stop: Event) -> None:
    reset_signals()
    _STOP.append(stop)


def _work(planned: PlannedRun, settings: RunSettings, left_us: Micros | None) -> Done:
    try:
        return play(planned, settings, progress=_look, wall_time_us=left_us)
    except Exception as error:  # noqa: BLE001 - not every error can be pickled
        raise picklable(error) from None


def _look(_progress: Progress) -> None:
    if any(stop.is_set() for stop in _STOP):
        raise KeyboardInterrupt
