"""Measures how late a live run is.

On a busy computer, messages, timers and faults come later than the scenario says, and the results then describe the
computer rather than the offices. The allowed lateness is the longest link delay of the scenario, which the offices must
tolerate anyway, but at least 100 ms. `ipchain.checkers.judge` decides what remains untested if a run exceeds it.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final

from ipchain.names import MILLISECOND, Micros
from ipchain.scenario_driver.network import DirectedLink
from ipchain.trace.lateness import Lateness

MIN_ALLOWED_LATENESS_US: Final = 100 * MILLISECOND
"""The allowed lateness if all links are fast. Timeouts for a silent peer are at least ten times as long."""


@dataclass(slots=True)
class LatenessMeter:
    """Tracks the worst lateness, in the time of the run."""

    allowed_us: Micros
    worst_us: Micros = 0
    worst_at: Micros = 0

    def note(self, due: Micros, now: Micros) -> None:
        """Note that something due at `due` happens at `now`."""
        if now - due > self.worst_us:
            self.worst_us = now - due
            self.worst_at = now

    @property
    def lateness(self) -> Lateness:
        """The worst lateness so far."""
        return Lateness(self.worst_us, self.worst_at, self.allowed_us)


def compute_allowed_lateness_us(links: Iterable[DirectedLink]) -> Micros:
    """Return the delay of the slowest open link, but at least `MIN_ALLOWED_LATENESS_US`."""
    return max(MIN_ALLOWED_LATENESS_US, *(link.delay_us for link in links if link.is_open), 0)
