"""A faulty clock for one office: offset, drift, frozen or coarse.

The clock is monotonic. If it is ahead, it runs at half speed until it is right (it slews, like BSD's `adjtime`). If it
is behind, it steps forward at once. A restart resets it. Legal dates and the times in the trace do not use it.
"""

from collections.abc import Sequence
from typing import NamedTuple

from ipchain.names import Micros

_MILLION = 1_000_000


class ClockError(NamedTuple):
    """From `since` on, a clock is `offset_us` ahead and drifts by `drift_ppm`.

    A frozen clock stands still; a coarse one shows only multiples of `resolution_us`.
    """

    since: Micros
    offset_us: Micros
    drift_ppm: int
    is_frozen: bool = False
    resolution_us: Micros = 0

    def compute_offset_us(self, now: Micros) -> Micros:
        """Return how far ahead the clock is at this time. A negative value means behind."""
        return self.offset_us + self.drift_ppm * (now - self.since) // _MILLION


class OfficeClock:
    """The clock of one office until its next restart. `now` is the time of the run and must not decrease."""

    __slots__ = ("_base_reading", "_base_time", "_is_frozen", "_step_us", "errors")

    def __init__(self, now: Micros, errors: Sequence[ClockError] = ()) -> None:
        self._set_errors(errors)
        # The point from which the clock slews.
        self._base_time = now
        self._base_reading = self._compute_target(now)

    def set(self, now: Micros, errors: Sequence[ClockError]) -> None:
        """Replace the errors."""
        self._base_reading = max(self.read(now), self._base_reading)
        self._base_time = now
        self._set_errors(errors)

    def read(self, now: Micros) -> Micros:
        """Return the time that the clock shows. It is at least 0 and never decreases."""
        if self._is_frozen:
            # Slewing must not count the time spent frozen.
            self._base_time = now
            reading = self._base_reading
        else:
            target = self._compute_target(now)
            reading = self._base_reading + (now - self._base_time) // 2
            if target >= reading:
                self._base_reading = reading = target
                self._base_time = now
        return reading - reading % self._step_us if self._step_us else reading

    def is_correct_from(self, now: Micros) -> bool:
        """Return whether the clock has no errors and has finished slewing."""
        return not self.errors and self.read(now) == now

    def _set_errors(self, errors: Sequence[ClockError]) -> None:
        self.errors = tuple(errors)
        self._is_frozen = any(error.is_frozen for error in errors)
        self._step_us = max((error.resolution_us for error in errors), default=0)

    def _compute_target(self, now: Micros) -> Micros:
        """Return the time that the clock would show with its errors if it could go backwards."""
        target = now
        for error in self.errors:
            target += error.compute_offset_us(now)
        return max(0, target)
