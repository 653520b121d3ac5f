"""Whether a register was offered more requests than it could finish.

No guarantee sees this: an overloaded register stays whole, and goes on deciding. The queue is the requests that are due
and that no office has executed. It is read just after each block, when it is shortest.

Not here: a register that no longer decides (`stalls`).
"""

from bisect import bisect_left, bisect_right
from collections.abc import Iterator
from math import isqrt
from typing import Final

from msgspec import Struct

from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.metrics.metric import Window
from ipchain.metrics.requests import Requests
from ipchain.names import SECOND, Micros
from ipchain.scenario.checking.limits import at_most_a_second

SHORTEST_US: Final[Micros] = 5 * SECOND
"""A queue that stops growing after less time shows only a burst."""

LATER_US: Final[Micros] = 2 * SECOND
"""By so much the wait must have grown. A rising rate alone lengthens the queue, but not the wait."""


class Overload(Struct, frozen=True):
    """From `since_us` until `until_us` so many requests came, and so many were finished.

    `queued` waited then, and `left` at the end of the run.
    """

    since_us: Micros
    until_us: Micros
    offered: int
    finished: int
    queued: int
    left: int

    def per_second(self, count: int) -> float:
        """The rate of `offered` or `finished`."""
        return count * SECOND / (self.until_us - self.since_us)


def overload_of(run: RunFacts, requests: Requests) -> Overload | None:
    """The time in which the queue grew most, if neither chance nor a fault explains that, and it did not drain."""
    if not run.scenario.load or all(one.outcome for one in requests):
        return None
    queue = _Queue(run, requests)
    found = [*filter(None, map(queue.overload_in, _without_faults(run)))]
    # No fault explains the queue of a load for which even full blocks have no room.
    room = at_most_a_second(run.scenario) if run.faults else None
    if room and (whole := queue.overload_in((0, run.end_us))):
        fits = int(room * (whole.until_us - whole.since_us) / SECOND)
        found += [whole] if _is_clearly_more(whole.offered, fits) else []
    return max(found, key=lambda one: one.offered - one.finished, default=None)


def _without_faults(run: RunFacts) -> Iterator[Window]:
    """The parts of the run in which no fault is in force."""
    since = 0
    for fault in run.faults:
        if since < fault.from_us:
            yield since, fault.from_us
        since = max(since, fault.until_us)
    if since < run.end_us:
        yield since, run.end_us


def _is_clearly_more(offered: int, other: int) -> bool:
    """By more than three standard deviations of independent arrivals."""
    return offered - other > 3 * isqrt(offered)


class _Queue:
    """When the requests of a run were due, and when they were finished."""

    def __init__(self, run: RunFacts, requests: Requests) -> None:
        self._end_us = run.end_us
        self._due = sorted(one.due for one in requests)
        done = sorted((one.executed, one.executed - one.due) for one in requests if one.executed is not None)
        self._done = [at for at, _ in done]
        self._waits = [waited for _, waited in done]
        self._usual_us = run.scenario.consensus.settings.block_interval_us + min(self._waits, default=0)
        """About the longest wait of a request that finds room in the next block."""
        self._long_us = self._usual_us + LATER_US

    def _length(self, moment: Micros) -> int:
        return bisect_right(self._due, moment) - bisect_right(self._done, moment)

    def _is_short(self, moment: Micros) -> bool:
        return bisect_right(self._due, moment - self._usual_us) <= bisect_right(self._done, moment)

    def overload_in(self, window: Window) -> Overload | None:
        """From the last block that left a short queue until the queue was longest."""
        first, last = (bisect_left(self._done, edge) for edge in window)
        blocks = list(dict.fromkeys(self._done[first:last]))
        if not blocks:
            return None
        # Blocks that grow with the queue come ever more rarely, so the last one may lie far back.
        last_due = self._due[bisect_left(self._due, window[1]) - 1]
        until = max([*blocks, last_due] if last_due > blocks[-1] + self._long_us else blocks, key=self._length)
        since = max((at for at in blocks if at <= until and self._is_short(at)), default=blocks[0])
        offered, finished = (bisect_right(all_, until) - bisect_right(all_, since) for all_ in (self._due, self._done))
        queued, left = self._length(until), len(self._due) - len(self._done)
        longest_wait = max(self._waits[max(first, bisect_left(self._done, blocks[-1] - self._usual_us)) : last])
        is_growing = bool(left) and until >= blocks[-1] and last_due >= self._end_us - self._usual_us
        if is_growing:  # the longest wait is then that of a request which is not finished
            longest_wait = max(longest_wait, self._end_us - self._due[-left])
        is_overloaded = (
            (is_growing or until - since >= SHORTEST_US)
            and _is_clearly_more(offered, finished)
            and longest_wait >= self._long_us
            and min(self._length(blocks[-1]), left) > queued // 10
        )
        return Overload(since, until, offered, finished, queued, left) if is_overloaded else None
