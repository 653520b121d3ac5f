"""Distribute work over this computer's processors, or over an existing Dask cluster.

Local workers are those of `processes`; joblib talks to the cluster. Tasks and results are plain values.
"""

import os
import warnings
from collections.abc import Callable, Generator, Iterable, Iterator, Sequence
from contextlib import closing, contextmanager
from importlib import import_module
from threading import Event
from time import monotonic_ns
from typing import Final, TypeVar, cast

from msgspec import Struct

from ipchain.errors import ComputerError, IpchainError
from ipchain.experiment.comparisons.comparison_run import Task, do
from ipchain.experiment.comparisons.finished_runs import FinishedRun
from ipchain.experiment.processes import Processes, picklable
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


Answer = tuple[Task, FinishedRun | IpchainError]
"""A task with its run, or with the error that prevented it."""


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


def answers(
    tasks: Iterable[Task], where: WorkerPool, gate: StartGate
) -> Generator[tuple[Task, FinishedRun], None, None]:
    """Yield each task with its run as soon as that is ready. Closing the generator cancels the running tasks.

    Raises ComputerError and BugInWorker.
    """
    through = gate.through(tasks)
    found = _here(through, where.processes) if where.scheduler is None else _on_cluster(through, where.scheduler)
    with closing(found):
        for task, run in found:
            if isinstance(run, IpchainError):
                raise run
            yield task, run


def each(work: Callable[[Given], Made], given: Sequence[Given], where: WorkerPool) -> Iterator[Made]:
    """A lazy, ordered `map` over this computer's processors. Raises ComputerError if a worker dies."""
    with Processes(work, where.processes) as workers:
        yield from workers.map(given)


def _here(tasks: Iterator[Task], processes: int) -> Generator[Answer, None, None]:
    if processes == 1:
        yield from map(_answer, tasks)
        return
    with Processes(_answer, processes) as workers:
        yield from (answer for _, answer in workers.unordered(tasks))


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
            # One task at a time for each worker: queued tasks could not be cancelled at the deadline.
            parallel = Parallel(return_as="generator_unordered", batch_size=1, pre_dispatch=workers)
            with _cancelling(parallel(delayed(_answer)(task) for task in tasks)) as found:
                for answer in found:  # noqa: UP028 - `yield from` would close `found` before `_cancelling` can
                    yield answer


@contextmanager
def _cancelling(answers_of: object) -> Iterator[Generator[Answer, None, None]]:
    """What a `Parallel` gives back, which is a generator although its type says a list."""
    found = cast("Generator[Answer, None, None]", answers_of)
    try:
        yield found
    finally:
        with warnings.catch_warnings():
            # joblib warns about cancelled tasks, which are intended here.
            warnings.filterwarnings("ignore", message=r"\d+ tasks (which were|have been)", category=UserWarning)
            found.close()


def _answer(task: Task) -> Answer:
    """Do a task in a worker. Errors are returned, because not all of them can be pickled."""
    try:
        return task, do(task)
    except Exception as error:  # noqa: BLE001 - the parent raises it
        return task, picklable(error)
