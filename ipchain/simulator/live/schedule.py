"""The ordered schedule of a live run: steps, faults and messages in flight.

asyncio does not order callbacks with equal times, and after a lag it runs all overdue ones at once. This schedule
orders entries by time, then by insertion, and yields to the offices between two times. So a slow computer changes when
things happen, but not their order. Offices keep their own timers (`ipchain.node.host`).
"""

import asyncio
from collections.abc import Callable
from heapq import heapify, heappop, heappush
from typing import Final

from ipchain.consensus.core import Message
from ipchain.foundation.names import Micros, OfficeId
from ipchain.node.clock import RunClock
from ipchain.scenario.driver.host import Action
from ipchain.scenario.model import Scenario
from ipchain.simulator.live.lateness import LatenessMeter

Deliver = Callable[[Micros, OfficeId, OfficeId, Message], None]
"""Called when a message arrives, with its sender and receiver."""

InFlight = tuple[Deliver, OfficeId, OfficeId, Message]
"""A message in flight, with the callback that delivers it, its sender and its receiver."""

_LONGEST_SLEEP_S: Final = 3600.0


class RunSchedule:
    """The schedule of one run. `lateness` gets the delay of each entry.

    Entries can be added at any time, but none runs before `begin`. `added_count` counts the entries added so far.
    """

    __slots__ = ("_clock", "_fires_at", "_heap", "_lateness", "_timer", "added_count")

    def __init__(self, lateness: LatenessMeter) -> None:
        self._clock: RunClock | None = None
        self._lateness = lateness
        self._heap: list[tuple[Micros, int, Action | InFlight]] = []
        """Entries of moment, serial number and task."""
        self._timer: asyncio.TimerHandle | None = None
        self._fires_at: Micros = 0
        self.added_count = 0

    def begin(self, clock: RunClock) -> None:
        """Start running entries by this clock."""
        self._clock = clock
        self._set_timer(clock)

    def add(self, moment: Micros, task: Action | InFlight) -> None:
        """Schedule an action or a message. A moment in the past counts as now."""
        self.added_count += 1
        clock = self._clock
        if clock is None:
            heappush(self._heap, (moment, self.added_count, task))
            return
        moment = max(moment, clock.now())
        heappush(self._heap, (moment, self.added_count, task))
        if self._timer is None or moment < self._fires_at:
            self._set_timer(clock)

    def remove(self, is_lost: Callable[[InFlight], bool]) -> list[InFlight]:
        """Remove the lost messages and return them in order of arrival."""
        lost_entries = sorted(entry for entry in self._heap if isinstance(entry[2], tuple) and is_lost(entry[2]))
        if lost_entries:
            lost_serials = {entry[1] for entry in lost_entries}
            self._heap = [entry for entry in self._heap if entry[1] not in lost_serials]
            heapify(self._heap)
        return [entry[2] for entry in lost_entries if isinstance(entry[2], tuple)]

    def close(self) -> None:
        """Cancel all entries. Later ones never run."""
        self._clock = None
        self._heap.clear()
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None

    def _set_timer(self, clock: RunClock) -> None:
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        if self._heap:
            self._fires_at = self._heap[0][0]
            wait_s = clock.real_s(self._fires_at - clock.now())
            self._timer = asyncio.get_running_loop().call_later(min(wait_s, _LONGEST_SLEEP_S), self._fire, clock)

    def _fire(self, clock: RunClock) -> None:
        """Run the entries of the earliest due moment, then yield to the event loop."""
        self._timer = None
        now = clock.now()
        if self._heap and self._heap[0][0] <= now:
            moment = self._heap[0][0]
            self._lateness.note(moment, now)
            while self._heap and self._heap[0][0] == moment:
                task = heappop(self._heap)[2]
                if isinstance(task, tuple):
                    deliver, sender, receiver, message = task
                    deliver(clock.now(), sender, receiver, message)
                else:
                    task(clock.now())
        self._set_timer(clock)


def schedule_end(
    scenario: Scenario, schedule: RunSchedule, lateness: LatenessMeter, end: Callable[[str], None]
) -> None:
    """Schedule the end. The run is extended by its worst lateness, so that late steps get their full time."""

    def extend(_now: Micros) -> None:
        schedule.add(scenario.duration_us + lateness.worst_us, lambda _now: end("completed"))

    schedule.add(scenario.duration_us, extend)
