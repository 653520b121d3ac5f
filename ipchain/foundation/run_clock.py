"""Maps the time of a run to dates, for a scenario whose steps and faults have dates.

Such a run simulates only a window around each date and omits the time between the windows. All dates are in UTC.

Not here: choosing the windows (`ipchain.scenario.windows`).
"""

from bisect import bisect_right
from collections.abc import Iterator
from datetime import date, datetime, time, timedelta
from operator import attrgetter
from typing import Annotated, Final

from msgspec import Meta, Struct

from ipchain.foundation.names import DAY, Micros

MICROSECOND: Final = timedelta(microseconds=1)

UNIX_EPOCH: Final = date(1970, 1, 1)
MAX_SCENARIO_TIME_US: Final[Micros] = 10_000 * DAY
"""A greater ledger time is that of a deployed ledger, and counts from `UNIX_EPOCH`."""


class SimulatedWindow(Struct, frozen=True):
    """A period that is simulated at its true length. It ends where the next one begins in the run."""

    from_us: Annotated[Micros, Meta(description="its start in the run")]
    begins: Annotated[datetime, Meta(description="its start in the calendar, UTC", tz=False)]


class RunClock(Struct, frozen=True):
    """The windows of a run, in order. Without any, the scenario has no dates and no time is omitted."""

    windows: tuple[SimulatedWindow, ...] = ()

    @property
    def is_dated(self) -> bool:
        """Whether the steps and faults have dates."""
        return bool(self.windows)

    def to_datetime(self, time_us: Micros) -> datetime:
        """Convert a time of a dated run to its date and time of day."""
        index = bisect_right(self.windows, time_us, key=attrgetter("from_us"))
        window = self.windows[max(0, index - 1)]
        return window.begins + (time_us - window.from_us) * MICROSECOND

    def to_run_time(self, moment: datetime) -> Micros:
        """Convert a date to a time of a dated run. An omitted moment becomes the last one simulated before it."""
        next_index = max(1, bisect_right(self.windows, moment, key=attrgetter("begins")))
        window = self.windows[next_index - 1]
        time_us = window.from_us + (moment - window.begins) // MICROSECOND
        if next_index == len(self.windows):
            return time_us
        return min(time_us, self.windows[next_index].from_us - 1)

    def measure(self, from_us: Micros, until_us: Micros) -> Micros:
        """Measure the time between two moments of the run, including what is omitted."""
        if not self.is_dated:
            return until_us - from_us
        return (self.to_datetime(until_us) - self.to_datetime(from_us)) // MICROSECOND

    def to_ledger_time(self, time_us: Micros) -> Micros:
        """Convert a time of the run to ledger time, which counts from the first midnight and omits nothing."""
        if not self.is_dated:
            return time_us
        return (self.to_datetime(time_us) - self._first_midnight) // MICROSECOND

    def from_ledger_time(self, ledger_us: Micros) -> Micros:
        """Return the first time of the run at which this ledger time has been reached."""
        if not self.is_dated:
            return ledger_us
        time_us = self.to_run_time(self.ledger_time_to_datetime(ledger_us))
        is_omitted = self.to_ledger_time(time_us) < ledger_us
        return time_us + 1 if is_omitted else time_us

    def ledger_time_to_datetime(self, ledger_us: Micros) -> datetime:
        """Convert a ledger time of a dated run to its date and time of day, even if that moment is omitted."""
        return self._first_midnight + ledger_us * MICROSECOND

    @property
    def _first_midnight(self) -> datetime:
        return datetime.combine(self.windows[0].begins.date(), time())

    def iter_new_days(self, duration_us: Micros) -> Iterator[tuple[Micros, date]]:
        """Yield each time at which the date changes, with the new date: between two windows, or at midnight in one."""
        if not self.is_dated:
            return
        today = self.windows[0].begins.date()
        ends_us = [*(window.from_us for window in self.windows[1:]), duration_us]
        for window, end_us in zip(self.windows, ends_us, strict=True):
            if window.begins.date() > today:
                today = window.begins.date()
                yield window.from_us, today

            midnight = datetime.combine(today + timedelta(days=1), time())
            midnight_us = window.from_us + (midnight - window.begins) // MICROSECOND
            if midnight_us < min(end_us, duration_us):
                today = midnight.date()
                yield midnight_us, today


CONTINUOUS: Final = RunClock()
"""The clock of a scenario without dates."""
