"""A faulty clock for one office: offset, drift, frozen or coarse.

Like a computer, an office has two clocks on one oscillator. The monotonic clock drives its timers and never goes back:
it runs fast or slow, stands still, or ticks coarsely. The wall clock dates its blocks. It also has the offset, and is
set right at once when a fault ends. Legal dates and the times in the trace use neither.
"""

from collections.abc import Sequence
from typing import Final, NamedTuple

from ipchain.foundation.names import Micros

TRUE_RATE_PPM: Final = 1_000_000
"""The rate of a clock without drift: the microseconds that it counts in a second."""


class ClockError(NamedTuple):
    """From `since` on, a clock is `offset_us` ahead and drifts by `drift_ppm`.

    A frozen clock stands still; a coarse one advances in steps of `resolution_us`.
    """

    since: Micros
    offset_us: Micros
    drift_ppm: int
    is_frozen: bool = False
    resolution_us: Micros = 0

    def compute_offset_us(self, now: Micros) -> Micros:
        """Return how far ahead the clock is at this time. A negative value means behind."""
        drift_ppm = -TRUE_RATE_PPM if self.is_frozen else self.drift_ppm
        return self.offset_us + drift_ppm * (now - self.since) // TRUE_RATE_PPM


def to_true_duration(clock_us: Micros, rate_ppm: int) -> Micros | None:
    """Return how long a clock at this rate takes to advance by `clock_us`; None if it never does."""
    if clock_us <= 0:
        return 0
    return -(-clock_us * TRUE_RATE_PPM // rate_ppm) if rate_ppm else None


class OfficeClock:
    """The clocks of one office until its next restart. `now` is the time of the run and must not decrease.

    The wall clock is `wall_offset_us` ahead of the monotonic one. The attributes are read-only.
    """

    __slots__ = ("_base_reading", "_base_time", "_min_reading", "_step_us", "errors", "rate_ppm", "wall_offset_us")

    def __init__(self, now: Micros, errors: Sequence[ClockError] = ()) -> None:
        self._base_time = now
        self._base_reading = now
        self._min_reading = now
        self._step_us = 0
        self.rate_ppm = TRUE_RATE_PPM
        self.set(now, errors)

    def set(self, now: Micros, errors: Sequence[ClockError]) -> None:
        """Replace the errors."""
        self._min_reading = self.read(now)
        self._base_reading = self._read_exactly(now)
        self._base_time = now
        if not errors:
            # A plugin may compare a block's date with this clock, and would refuse every block if it stayed behind.
            self._base_reading = max(self._base_reading, now)

        self.errors = tuple(errors)
        self._step_us = max((error.resolution_us for error in errors), default=0)
        if any(error.is_frozen for error in errors):
            self.rate_ppm = 0
        else:
            self.rate_ppm = max(0, TRUE_RATE_PPM + sum(error.drift_ppm for error in errors))
        wall_time = now + sum(error.compute_offset_us(now) for error in errors)
        self.wall_offset_us = wall_time - self._base_reading

    def read(self, now: Micros) -> Micros:
        """Return the time of the monotonic clock."""
        reading = self._read_exactly(now)
        return max(self._min_reading, reading - reading % self._step_us) if self._step_us else reading

    def measure_error_us(self, now: Micros) -> Micros:
        """Return how far the wall clock is ahead of the true time, regardless of its resolution."""
        return self._read_exactly(now) + self.wall_offset_us - now

    def is_correct_from(self, now: Micros) -> bool:
        """Return whether both clocks show the true time from now on."""
        return not self.errors and self.read(now) == now

    def _read_exactly(self, now: Micros) -> Micros:
        return self._base_reading + (now - self._base_time) * self.rate_ppm // TRUE_RATE_PPM
