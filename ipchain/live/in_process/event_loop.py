"""An event loop whose time is the time that it had: sleeping as long as it asked to, working as long as it worked.

A live run in one process shares its computer. While another program has the processor, everything of the run stands
still at once: its offices, its lines, its clients. Nobody in it could notice, and so the run's clock stands still too.
What the offices themselves cost does count, and that is what a live run is to show.

A `skipping` loop does not sleep at all: where it would, its time jumps. The run is then over as soon as the computer
can; with `free_work` its work takes no time either, and the same run is the same twice.

Not here: several processes, which do notice one another (`ipchain.node.clock`).
"""

import asyncio
import selectors
import time
from math import ceil
from typing import Final

from ipchain.errors import invariant

_NS: Final = 1_000_000_000


class _TimedSelector(selectors.SelectSelector):
    """Sleeps for the loop and keeps its time. `select` wakes to the microsecond, `epoll` only to the millisecond."""

    def __init__(self, *, skipping: bool, free_work: bool) -> None:
        super().__init__()
        self._skipping = skipping
        self._free_work = free_work
        self._woke_at_ns = 0
        self._worked_before_ns = self._worked_ns()

    def now_ns(self) -> int:
        return self._woke_at_ns + self._worked_ns() - self._worked_before_ns

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        slept_at_ns = self.now_ns()
        if self._skipping:
            invariant(timeout is not None, "own-time.nothing-to-wait-for")
            ready = super().select(0)
            slept_ns = 0 if ready or timeout is None else ceil(timeout * _NS)
        else:
            from_ns = time.monotonic_ns()
            ready = super().select(timeout)
            slept_ns = time.monotonic_ns() - from_ns
            if timeout is not None:
                # Woken too late: somebody else had the processor.
                slept_ns = min(slept_ns, ceil(max(0.0, timeout) * _NS))
        self._woke_at_ns = slept_at_ns + slept_ns
        self._worked_before_ns = self._worked_ns()
        return ready

    def _worked_ns(self) -> int:
        return 0 if self._free_work else time.thread_time_ns()


class RunTimeLoop(asyncio.SelectorEventLoop):
    """The loop. Make it in the thread that runs it."""

    def __init__(self, *, skipping: bool = False, free_work: bool = False) -> None:
        self._timed = _TimedSelector(skipping=skipping, free_work=free_work)
        super().__init__(self._timed)

    def now_ns(self) -> int:
        """Its time in nanoseconds; never less than before."""
        return self._timed.now_ns()

    def time(self) -> float:
        """The same in seconds, as asyncio wants it."""
        return self._timed.now_ns() / _NS
