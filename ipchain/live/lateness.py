"""Was the computer in time? What was due in a live run, and how much later it was done.

A simulated run has all the time it needs; a live one shares a computer with whatever else goes on there. When that
is busy, messages, timers and faults come later than the scenario says, and what is found then is found about the
computer, not about the offices. So a live run measures how late it is, and says so when it was too late.

The bound is relative to the scenario: nothing may come later than by the longest time that a message takes between two
of its offices, or by a tenth of a second where all lines are short. Whoever waits for a colleague in this scenario has
to put up with such a delay anyway.

Not here: what a run that was too late leaves untested (`ipchain.checkers.judge`).
"""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final

from ipchain.names import MILLISECOND, Micros
from ipchain.scenario_driver.network import DirectedLink
from ipchain.trace.lateness import Lateness

LEAST_ALLOWED_US: Final = 100 * MILLISECOND
"""Where lines are short: an office waits ten times as long, and longer, before it gives a silent colleague up."""


@dataclass(slots=True)
class LatenessMeter:
    """Watches how late a live run is, in its own time."""

    allowed_us: Micros
    worst_us: Micros = 0
    worst_at: Micros = 0

    def note(self, due: Micros, now: Micros) -> None:
        """What was due then is done now."""
        if now - due > self.worst_us:
            self.worst_us, self.worst_at = now - due, now

    @property
    def lateness(self) -> Lateness:
        """What came latest so far."""
        return Lateness(self.worst_us, self.worst_at, self.allowed_us)


def allowed_us(links: Iterable[DirectedLink]) -> Micros:
    """How late things may be on these lines: as late as the slowest of them is slow."""
    return max(LEAST_ALLOWED_US, *(link.delay_us for link in links if link.is_open), 0)
