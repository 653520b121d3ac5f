"""A faulty clock for one office: offset, drift, frozen or coarse.

The clock is monotonic. If it is ahead, it runs at half speed until it is right (it slews, like BSD's `adjtime`). If it
is behind, it steps forward at once. A restart resets it. Legal dates and the times in the trace do not use it.
"""

from collections.abc import Sequence
from typing import NamedTuple

from ipchain.names import Micros

_MILLION = 1_000_000


class ClockError(NamedTuple):
    """From `since` on, a clock is `by_us` ahead and drifts by `drift_ppm`.

    A frozen clock stands still; a coarse one shows only multiples of `coarse_us`.
    """

    since: Micros
    by_us: Micros
    drift_ppm: int
    is_frozen: bool = False
    coarse_us: Micros = 0

    def at(self, now: Micros) -> Micros:
        """How far ahead it is; negative for behind."""
        return self.by_us + self.drift_ppm * (now - self.since) // _MILLION


class OfficeClock:
    """The clock of one office until its next restart. `now` is the time of the run and must not decrease."""

    __slots__ = ("_from", "_is_frozen", "_since", "_step_us", "errors")

    def __init__(self, now: Micros, errors: Sequence[ClockError] = ()) -> None:
        self._set_errors(errors)
        # The point from which the clock slews.
        self._since = now
        self._from = self._wanted(now)

    def set(self, now: Micros, errors: Sequence[ClockError]) -> None:
        """Replace the errors."""
        shown = self.reads(now)
        self._from, self._since = max(shown, self._from), now
        self._set_errors(errors)

    def reads(self, now: Micros) -> Micros:
        """The time that the clock shows. It is at least 0 and never decreases."""
        if self._is_frozen:
            # Slewing must not count the time spent frozen.
            self._since, reading = now, self._from
        else:
            wanted, reading = self._wanted(now), self._from + (now - self._since) // 2
            if wanted >= reading:
                self._from = reading = wanted
                self._since = now
        return reading - reading % self._step_us if self._step_us else reading

    def is_right_from(self, now: Micros) -> bool:
        """True if it has no errors and has finished slewing."""
        return not self.errors and self.reads(now) == now

    def _set_errors(self, errors: Sequence[ClockError]) -> None:
        self.errors = tuple(errors)
        self._is_frozen = any(error.is_frozen for error in errors)
        self._step_us = max((error.coarse_us for error in errors), default=0)

    def _wanted(self, now: Micros) -> Micros:
        wanted = now
        for error in self.errors:
            wanted += error.at(now)
        return max(0, wanted)
