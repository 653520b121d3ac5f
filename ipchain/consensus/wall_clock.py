"""An office's time of day, which dates blocks.

Every input carries `now` from the office's monotonic clock, on which timeouts are measured. The wall clock differs
from it only during and after a clock fault of a scenario, and may then jump in either direction.

With two clocks, such a fault can end at once without any protocol seeing time run backwards.
"""

from dataclasses import dataclass

from ipchain.foundation.names import Micros


@dataclass(slots=True)
class WallClock:
    """The wall clock of one office. Its host sets `offset_us`, by which it is ahead of the monotonic clock."""

    offset_us: Micros = 0

    def read(self, now: Micros) -> Micros:
        """Return the time to write into a block, or to compare a block's time with. It is at least 0."""
        return max(0, now + self.offset_us)

    def to_monotonic(self, wall_time: Micros) -> Micros:
        """Convert a block's time to the clock of `now`."""
        return wall_time - self.offset_us

    def to_past(self, wall_time: Micros, now: Micros) -> Micros:
        """Convert the time of a block that has arrived to the clock of `now`. The result is at most `now`."""
        return min(self.to_monotonic(wall_time), now)
