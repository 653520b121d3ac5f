"""An event loop whose clock counts only its own processor time and requested sleep.

While another program has the processor, all offices, links and clients of the run stop together, so the clock stops
too. The processor time of the offices does count.

A `skipping` loop advances its clock instead of sleeping. With `free_work` as well, work takes no time and the run is
deterministic. Runs with several processes use the system clock (`ipchain.node.clock`).
"""

import asyncio
import selectors
import time
from math import ceil
from typing import Final

from ipchain.errors import invariant

_NS_PER_SECOND: Final = 1_000_000_000


class _TimedSelector(selectors.SelectSelector):
    """Sleeps for the loop and keeps its time. `select` wakes to the microsecond, `epoll` only to the millisecond."""

    def __init__(self, *, skipping: bool, free_work: bool) -> None:
        super().__init__()
        self._skipping = skipping
        self._free_work = free_work
        self._woke_at_ns = 0
        self._cpu_time_at_wake_ns = self._read_cpu_time_ns()

    def now_ns(self) -> int:
        return self._woke_at_ns + self._read_cpu_time_ns() - self._cpu_time_at_wake_ns

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        slept_at_ns = self.now_ns()
        if self._skipping:
            invariant(timeout is not None, "own-time.nothing-to-wait-for")
            ready = super().select(0)
            slept_ns = 0 if ready or timeout is None else ceil(timeout * _NS_PER_SECOND)
        else:
            started_ns = time.monotonic_ns()
            ready = super().select(timeout)
            slept_ns = time.monotonic_ns() - started_ns
            if timeout is not None:
                # Do not count a late wake-up: another program had the processor.
                slept_ns = min(slept_ns, ceil(max(0.0, timeout) * _NS_PER_SECOND))

        self._woke_at_ns = slept_at_ns + slept_ns
        self._cpu_time_at_wake_ns = self._read_cpu_time_ns()
        return ready

    def _read_cpu_time_ns(self) -> int:
        return 0 if self._free_work else time.thread_time_ns()


class RunTimeLoop(asyncio.SelectorEventLoop):
    """An event loop with the clock described above. Create it in the thread that runs it."""

    def __init__(self, *, skipping: bool = False, free_work: bool = False) -> None:
        self._timed_selector = _TimedSelector(skipping=skipping, free_work=free_work)
        super().__init__(self._timed_selector)

    def now_ns(self) -> int:
        """Return the loop's monotonic time in nanoseconds."""
        return self._timed_selector.now_ns()

    def time(self) -> float:
        """Return the loop's time in seconds."""
        return self._timed_selector.now_ns() / _NS_PER_SECOND
