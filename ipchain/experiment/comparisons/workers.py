"""Distribute work over this computer's processors, or over an existing Dask cluster.

Local workers are those of `processes`; joblib talks to the cluster. Tasks and results are plain values.
"""

import warnings
from collections.abc import Callable, Generator, Iterable, Iterator, Sequence
from contextlib import closing, contextmanager
from importlib import import_module
from threading import Event
from time import monotonic_ns
from typing import Final, TypeVar, cast

from msgspec import Struct

from ipchain.errors import ComputerError, IpchainError
from ipchain.experiment.comparisons.comparison_run import RunTask, run_task
from ipchain.experiment.comparisons.finished_runs import FinishedRun
from ipchain.experiment.cpu_count import count_usable_cpus
from ipchain.experiment.processes import ProcessPool, make_picklable
from ipchain.structs import replaceable

CONNECT_WITHIN_S: Final = 15
"""The timeout for connecting to a Dask scheduler."""

Input = TypeVar("Input")
Output = TypeVar("Output")


@replaceable
class WorkerPool(Struct, frozen=True):
    """Where runs are performed: in `jobs` local processes (None: one per processor), or on a scheduler's cluster."""

    jobs: int | None = None
    scheduler: str | None = None

    @property
    def process_count(self) -> int:
        """The number of concurrent runs on this machine."""
        return self.jobs or count_usable_cpus()

    # The released name.
    processes = process_count


TaskResult = tuple[RunTask, FinishedRun | IpchainError]
"""A task with its run, or with the error that prevented it."""


class StartGate:
    """Stops new runs from starting once it is closed or its time is over. Running ones continue."""

    def __init__(self, open_until_ns: int | None = None) -> None:
        self._until_ns = open_until_ns
        self._closed = Event()

    def close(self) -> None:
        """Prevent further runs from starting."""
        self._closed.set()

    @property
    def is_late(self) -> bool:
        """True once the deadline has passed."""
        return self._until_ns is not None and monotonic_ns() >= self._until_ns

    def admit(self, tasks: Iterable[RunTask]) -> Iterator[RunTask]:
        """Yield the tasks one by one, as long as the gate is open."""
        for task in tasks:
            if self._closed.is_set() or self.is_late:
                return
            yield task


def run_tasks(
    tasks: Iterable[RunTask], pool: WorkerPool, gate: StartGate
) -> Generator[tuple[RunTask, FinishedRun], None, None]:
    """Yield each task with its run as soon as that is ready. Closing the generator cancels the running tasks.

    Raises ComputerError and BugInWorker.
    """
    admitted_tasks = gate.admit(tasks)
    if pool.scheduler is None:
        results = _run_locally(admitted_tasks, pool.process_count)
    else:
        results = _run_on_cluster(admitted_tasks, pool.scheduler)

    with closing(results):
        for task, run in results:
            if isinstance(run, IpchainError):
                raise run
            yield task, run


def map_in_parallel(function: Callable[[Input], Output], inputs: Sequence[Input], pool: WorkerPool) -> Iterator[Output]:
    """Map a function over the inputs on local processes, lazily and in order. Raises ComputerError if a worker dies."""
    with ProcessPool(function, pool.process_count) as workers:
        yield from workers.map(inputs)


def _run_locally(tasks: Iterator[RunTask], processes: int) -> Generator[TaskResult, None, None]:
    if processes == 1:
        yield from map(_try_task, tasks)
        return
    with ProcessPool(_try_task, processes) as workers:
        yield from (result for _, result in workers.map_unordered(tasks))


def _run_on_cluster(tasks: Iterator[RunTask], scheduler: str) -> Generator[TaskResult, None, None]:
    try:
        distributed = import_module("dask.distributed")
    except ImportError as error:
        message = "a cluster needs Dask: pip install 'dask[distributed]'"
        raise ComputerError(f"--scheduler {scheduler}: {message}") from error
    from joblib import Parallel, delayed, parallel_config  # noqa: PLC0415 - costs 0.15 s

    try:
        client = distributed.Client(scheduler, timeout=CONNECT_WITHIN_S, set_as_default=True)
    except (OSError, ValueError, TimeoutError) as error:
        message = "no scheduler answers there; start one with 'dask scheduler', and workers with 'dask worker ADDRESS'"
        raise ComputerError(f"--scheduler {scheduler}: {message}") from error
    with client:
        thread_count = sum(client.nthreads().values())
        if not thread_count:
            message = f"the scheduler has no workers; start some with 'dask worker {scheduler} --nthreads 1'"
            raise ComputerError(f"--scheduler {scheduler}: {message}")
        if thread_count == 1:  # joblib would run the tasks in this process
            yield from (client.submit(_try_task, task, pure=False).result() for task in tasks)
            return
        with parallel_config(backend="dask", n_jobs=-1):
            # One task at a time for each worker: queued tasks could not be cancelled at the deadline.
            parallel = Parallel(return_as="generator_unordered", batch_size=1, pre_dispatch=thread_count)
            with _cancel_on_exit(parallel(delayed(_try_task)(task) for task in tasks)) as results:
                for result in results:  # noqa: UP028 - `yield from` would close `results` before `_cancel_on_exit` can
                    yield result


@contextmanager
def _cancel_on_exit(parallel_output: object) -> Iterator[Generator[TaskResult, None, None]]:
    """Yield the generator that `Parallel` returns, although it is typed as a list. Cancel its tasks on exit."""
    results = cast("Generator[TaskResult, None, None]", parallel_output)
    try:
        yield results
    finally:
        with warnings.catch_warnings():
            # joblib warns about cancelled tasks, which are intended here.
            warnings.filterwarnings("ignore", message=r"\d+ tasks (which were|have been)", category=UserWarning)
            results.close()


def _try_task(task: RunTask) -> TaskResult:
    """Run a task in a worker. An error is returned in a picklable form, because not every error can be pickled."""
    try:
        return task, run_task(task)
    except Exception as error:  # noqa: BLE001 - the parent raises it
        return task, make_picklable(error)
