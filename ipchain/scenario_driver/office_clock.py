"""What an office takes for the time when its clock is wrong.

Every host gives its offices the moment of the run; a fault puts one of these clocks in between. Like any clock that
programs rely on, it is never set back: one that is ahead goes at half its speed until it is right (as `adjtime` of BSD
does, and the daemons that keep a computer's time). One that is behind is set at once. An office that starts reads it
anew.

Not here: legal dates, which follow the calendar (`clients`), and the moments in the trace, which are the run's.
"""

from collections.abc import Sequence
from typing import NamedTuple

from ipchain.names import Micros

_MILLION = 1_000_000


class ClockError(NamedTuple):
    """Since this moment of the run a clock is so much ahead, and goes so many millionths too fast.

    A frozen one stands still; a coarse one shows only whole steps of `coarse_us`.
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
    """The clock of one office in one of its lives. `now` of every method is the run's, and never less than before."""

    __slots__ = ("_from", "_is_frozen", "_since", "_step_us", "errors")

    def __init__(self, now: Micros, errors: Sequence[ClockError] = ()) -> None:
        self._set_errors(errors)
        # From here on it goes at half its speed, where it does.
        self._since = now
        self._from = self._wanted(now)

    def set(self, now: Micros, errors: Sequence[ClockError]) -> None:
        """From now on it has these errors."""
        shown = self.reads(now)
        self._from, self._since = max(shown, self._from), now
        self._set_errors(errors)

    def reads(self, now: Micros) -> Micros:
        """What the office takes for this moment; at least 0, and never less than before."""
        if self._is_frozen:
            # It goes on from here, and not from what it would show by now.
            self._since = now
            return self._shown(self._from)
        wanted, slow = self._wanted(now), self._from + (now - self._since) // 2
        if wanted < slow:
            return self._shown(slow)
        self._from, self._since = wanted, now
        return self._shown(wanted)

    def _set_errors(self, errors: Sequence[ClockError]) -> None:
        self.errors = tuple(errors)
        self._is_frozen = any(error.is_frozen for error in errors)
        self._step_us = max((error.coarse_us for error in errors), default=0)

    def _shown(self, reading: Micros) -> Micros:
        step = self._step_us
        return reading // step * step if step else reading

    def _wanted(self, now: Micros) -> Micros:
        return max(0, now + sum(error.at(now) for error in self.errors))
