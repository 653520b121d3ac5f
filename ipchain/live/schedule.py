"""What is still to happen in a live run, in order: steps, faults, and messages under way.

An event loop keeps no order among things that are due at the same moment, and after a halt of the computer it would do
everything overdue at once. So there is one list, in the order of moments and then of planning, and the loop only rings
for its head. Between two moments of the list the offices have their turn, however late it is: a slow computer changes
when things happen, not what comes before what.

Not here: the timers of offices, which are theirs (`ipchain.node.host`).
"""

import asyncio
from collections.abc import Callable
from heapq import heapify, heappop, heappush
from typing import Final

from ipchain.consensus.core import Message
from ipchain.live.lateness import LatenessMeter
from ipchain.names import Micros, OfficeId
from ipchain.node.clock import RunClock
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.host import Action

InFlight = tuple[OfficeId, OfficeId, Message]
"""A message under way: from whom, to whom, what."""

Deliver = Callable[[Micros, InFlight], None]
"""Told that a message has arrived."""

_LONGEST_SLEEP_S: Final = 3600.0
"""Longer than that no loop needs to sleep in one go."""


class RunSchedule:
    """One run's list. `deliver` takes the messages that arrive; `lateness` is told how late everything is.

    It can be written on before the run begins; nothing of it happens before `begin`.
    """

    __slots__ = ("_clock", "_deliver", "_fires_at", "_lateness", "_timer", "_waiting", "serial")

    def __init__(self, deliver: Deliver, lateness: LatenessMeter) -> None:
        self._clock: RunClock | None = None
        self._deliver = deliver
        self._lateness = lateness
        self._waiting: list[tuple[Micros, int, Action | InFlight]] = []
        self._timer: asyncio.TimerHandle | None = None
        self._fires_at: Micros = 0
        self.serial = 0

    def begin(self, clock: RunClock) -> None:
        """The run has begun, at moment 0 of this clock."""
        self._clock = clock
        self._wait(clock)

    def put(self, moment: Micros, what: Action | InFlight) -> None:
        """Do or deliver this then. What is past already comes after everything that was due before now."""
        self.serial += 1
        clock = self._clock
        if clock is None:
            heappush(self._waiting, (moment, self.serial, what))
            return
        moment = max(moment, clock.now())
        heappush(self._waiting, (moment, self.serial, what))
        if self._timer is None or moment < self._fires_at:
            self._wait(clock)

    def remove(self, is_lost: Callable[[InFlight], bool]) -> list[InFlight]:
        """Messages under way that will never arrive, in the order in which they would have."""
        lost = sorted(entry for entry in self._waiting if isinstance(entry[2], tuple) and is_lost(entry[2]))
        if lost:
            gone = {entry[1] for entry in lost}
            self._waiting = [entry for entry in self._waiting if entry[1] not in gone]
            heapify(self._waiting)
        return [entry[2] for entry in lost if isinstance(entry[2], tuple)]

    def close(self) -> None:
        """Nothing happens any more."""
        self._waiting.clear()
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None

    def _wait(self, clock: RunClock) -> None:
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        if self._waiting:
            self._fires_at = self._waiting[0][0]
            wait_s = clock.real_s(self._fires_at - clock.now())
            self._timer = asyncio.get_running_loop().call_later(min(wait_s, _LONGEST_SLEEP_S), self._fire, clock)

    def _fire(self, clock: RunClock) -> None:
        """Everything of the first moment that is due; then the loop, and with it the offices, before the next one."""
        self._timer = None
        now = clock.now()
        if self._waiting and self._waiting[0][0] <= now:
            moment = self._waiting[0][0]
            self._lateness.note(moment, now)
            while self._waiting and self._waiting[0][0] == moment:
                what = heappop(self._waiting)[2]
                if isinstance(what, tuple):
                    self._deliver(clock.now(), what)
                else:
                    what(clock.now())
        self._wait(clock)


def schedule_end(
    scenario: Scenario, schedule: RunSchedule, lateness: LatenessMeter, end: Callable[[str], None]
) -> None:
    """Plan the end. A run goes on for as long as it was late: so what began late has all of its time, too."""

    def extend(_now: Micros) -> None:
        schedule.put(scenario.duration_us + lateness.worst_us, lambda _now: end("completed"))

    schedule.put(scenario.duration_us, extend)
