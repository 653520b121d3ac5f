"""Distribute work over this computer's processors, or over an existing Dask cluster.

Workers are forked where that is safe (`forking`). Elsewhere joblib starts them, and it also talks to the cluster.
Tasks and results are plain values.
"""

import os
import warnings
from collections.abc import Callable, Generator, Iterable, Iterator, Sequence
from contextlib import closing, contextmanager
from importlib import import_module
from threading import Event
from time import monotonic_ns
from typing import Any, Final, TypeVar, cast

from msgspec import Struct

from ipchain.errors import ComputerError
from ipchain.experiment.comparison_run import Task, do
from ipchain.experiment.finished_runs import FinishedRun
from ipchain.experiment.forking import WORKER_DIED, can_fork, forked_map, picklable, reset_signals
from ipchain.names import Micros
from ipchain.structs import replaceable

CONNECT_WITHIN_S: Final = 15
"""How long a scheduler may take to answer."""

Given = TypeVar("Given")
Made = TypeVar("Made")


@replaceable
class WorkerPool(Struct, frozen=True):
    """The workers: `jobs` processes here (None: one for each processor), or the cluster of this scheduler."""

    jobs: int | None = None
    scheduler: str | None = None

    @property
    def processes(self) -> int:
        """How many runs at the same time on this machine."""
        return self.jobs or os.cpu_count() or 1


@replaceable
class Answer(Struct, frozen=True):
    """A finished run and its wall time, or the error that prevented it."""

    task: Task
    run: FinishedRun | None
    took_us: Micros
    error: Exception | None = None


class StartGate:
    """Stops new runs from starting once it is closed or its time is over. Running ones continue."""

    def __init__(self, open_until_ns: int | None = None) -> None:
        self._until_ns = open_until_ns
        self._closed = Event()

    def close(self) -> None:
        """No more runs."""
        self._closed.set()

    @property
    def is_late(self) -> bool:
        """True when the time is over."""
        return self._until_ns is not None and monotonic_ns() >= self._until_ns

    def through(self, tasks: Iterable[Task]) -> Iterator[Task]:
        """The tasks, one by one, as long as the gate is open."""
        for task in tasks:
            if self._closed.is_set() or self.is_late:
                return
            yield task


def answers(tasks: Iterable[Task], where: WorkerPool, gate: StartGate) -> Generator[Answer, None, None]:
    """Yield each answer as soon as it is ready. Closing the generator cancels the running tasks.

    Raises ComputerError and BugInWorker.
    """
    through = gate.through(tasks)
    if where.scheduler is not None:
        found = _on_cluster(through, where.scheduler)
    elif where.processes == 1:
        found = (_answer(task) for task in through)
    else:
        found = _in_processes(through, where.processes)
    try:
        for answer in found:
            if answer.error is not None:
                raise answer.error
            yield answer
    finally:
        found.close()


def each(
    work: Callable[[Given], Made], given: Sequence[Given], where: WorkerPool, *, reuse: bool = False
) -> Iterator[Made]:
    """A lazy, ordered `map` over this computer's processors. Raises ComputerError if a worker dies.

    `reuse` keeps the workers for the next call, which is faster than forking for many short calls.
    """
    processes = min(where.processes, len(given))
    if processes <= 1:
        yield from map(work, given)
        return
    if can_fork() and not reuse:
        early: dict[int, Made] = {}
        with closing(forked_map(work, given, processes)) as results:
            for index in range(len(given)):
                while index not in early:
                    early.update([next(results)])
                yield early.pop(index)
        return
    yield from _by_joblib(work, given, n_jobs=processes, return_as="generator")


def _in_processes(tasks: Iterator[Task], processes: int) -> Generator[Answer, None, None]:
    if can_fork():
        with closing(forked_map(_answer, tasks, processes)) as results:
            yield from (answer for _, answer in results)
        return
    # One task at a time for each worker: queued tasks could not be cancelled at the deadline.
    yield from _by_joblib(
        _answer, tasks, n_jobs=processes, return_as="generator_unordered", batch_size=1, pre_dispatch=processes
    )


def _by_joblib(work: Callable[[Given], Made], given: Iterable[Given], **options: Any) -> Iterator[Made]:
    """Map over workers that joblib starts. `options` are those of its `Parallel`."""
    from concurrent.futures.process import BrokenProcessPool  # noqa: PLC0415 - forked workers need none of this

    from joblib import Parallel, delayed  # noqa: PLC0415 - the same; it costs 0.15 s

    parallel = Parallel(backend="loky", initializer=reset_signals, **options)
    try:
        with _cancelling(parallel(delayed(work)(one) for one in given)) as made:
            for one in made:  # noqa: UP028 - `yield from` would close `made` before `_cancelling` can
                yield one
    except BrokenProcessPool as error:
        raise ComputerError(WORKER_DIED) from error


def _on_cluster(tasks: Iterator[Task], scheduler: str) -> Generator[Answer, None, None]:
    try:
        distributed = import_module("dask.distributed")
    except ImportError as error:
        said = "a cluster needs Dask: pip install 'dask[distributed]'"
        raise ComputerError(f"--scheduler {scheduler}: {said}") from error
    from joblib import Parallel, delayed, parallel_config  # noqa: PLC0415 - costs 0.15 s

    try:
        client = distributed.Client(scheduler, timeout=CONNECT_WITHIN_S, set_as_default=True)
    except (OSError, ValueError, TimeoutError) as error:
        said = "no scheduler answers there; start one with 'dask scheduler', and workers with 'dask worker ADDRESS'"
        raise ComputerError(f"--scheduler {scheduler}: {said}") from error
    with client:
        workers = sum(client.nthreads().values())
        if not workers:
            said = f"the scheduler has no workers; start some with 'dask worker {scheduler} --nthreads 1'"
            raise ComputerError(f"--scheduler {scheduler}: {said}")
        with parallel_config(backend="dask", n_jobs=-1):
            parallel = Parallel(return_as="generator_unordered", batch_size=1, pre_dispatch=workers)
            with _cancelling(parallel(delayed(_answer)(task) for task in tasks)) as found:
                for answer in found:  # noqa: UP028 - as above
                    yield answer


@contextmanager
def _cancelling(answers_of: object) -> Iterator[Generator[Any, None, None]]:
    """What a `Parallel` gives back, which is a generator although its type says a list."""
    found = cast("Generator[Any, None, None]", answers_of)
    try:
        yield found
    finally:
        with warnings.catch_warnings():
            # joblib warns about cancelled tasks, which are intended here.
            warnings.filterwarnings("ignore", message=r"\d+ tasks (which were|have been)", category=UserWarning)
            found.close()


def _answer(task: Task) -> Answer:
    """Do a task in a worker. Errors are returned, because not all of them can be pickled."""
    began_ns = monotonic_ns()
    try:
        return Answer(task, do(task), (monotonic_ns() - began_ns) // 1000)
    except Exception as error:  # noqa: BLE001 - the parent raises it
        return Answer(task, None, 0, picklable(error))
