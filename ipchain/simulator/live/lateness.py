"""Measures how late a live run is.

On a busy computer, messages, timers and faults come later than the scenario says, and the results then describe the
computer rather than the offices. Unless `budget.lateness` sets the allowance, it is the longest link delay of the
scenario, which the offices must tolerate anyway, but at least 100 ms. `ipchain.analysis.checkers.lateness` decides what
remains untested if a run exceeds it.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable
from dataclasses import dataclass, field
from operator import attrgetter
from typing import Final

from ipchain.foundation.names import MILLISECOND, Micros
from ipchain.foundation.trace.lateness import Lateness, Stall
from ipchain.scenario.driver.network import DirectedLink

MIN_ALLOWED_LATENESS_US: Final = 100 * MILLISECOND
"""The allowed lateness if all links are fast. Timeouts for a silent peer are at least ten times as long."""


@dataclass(slots=True)
class LatenessMeter:
    """Tracks the worst lateness and the lags, in the time of the run."""

    allowed_us: Micros
    worst_us: Micros = 0
    worst_at: Micros = 0
    stalls: list[Stall] = field(default_factory=list)

    def note(self, due: Micros, now: Micros, unobserved_us: Micros = 0) -> None:
        """Note that something due at `due` happens at `now`. The cause may have begun `unobserved_us` before `due`."""
        late_us = now - due
        if late_us > self.worst_us:
            self.worst_us = late_us
            self.worst_at = now
        if late_us > self.allowed_us:
            self._add_stall(Stall(due - unobserved_us, now, late_us, now))

    def _add_stall(self, new_stall: Stall) -> None:
        """Merge the lag with those that it overlaps. Other processes report theirs out of order."""
        first = bisect_left(self.stalls, new_stall.start, key=attrgetter("end"))
        last = bisect_right(self.stalls, new_stall.end, key=attrgetter("start"))
        overlapping = (new_stall, *self.stalls[first:last])
        worst = max(overlapping, key=attrgetter("worst_us"))
        start = min(stall.start for stall in overlapping)
        end = max(stall.end for stall in overlapping)
        self.stalls[first:last] = [Stall(start, end, worst.worst_us, worst.worst_at)]

    @property
    def lateness(self) -> Lateness:
        """The lateness so far."""
        return Lateness(self.worst_us, self.worst_at, self.allowed_us, tuple(self.stalls))


def compute_allowed_lateness_us(links: Iterable[DirectedLink]) -> Micros:
    """Return the delay of the slowest open link, but at least `MIN_ALLOWED_LATENESS_US`."""
    return max(MIN_ALLOWED_LATENESS_US, *(link.delay_us for link in links if link.is_open), 0)
