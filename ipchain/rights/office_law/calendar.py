"""Date arithmetic as statutes define it: terms of years, months and days, time limits, and half-open spans.

A term is added to a date by years, then months, then days. If the resulting month lacks the day, its last day is used
(for example EPC Rule 131(3) and (4)). A span includes its first day and excludes its last, so that adjacent spans never
overlap. Dates are capped at the end of the year 9999, because executing a ledger entry must never raise.

A time limit for an act excludes its first day and includes its last. If the office is closed on that day, it runs to
the next working day (Paris Convention Art. 4C(2), (3); Madrid Regulations Rule 4).
"""

from bisect import bisect_left
from datetime import date, timedelta
from functools import lru_cache
from typing import Final

from msgspec import Struct

from ipchain.foundation.names import DAY, Micros
from ipchain.foundation.run_clock import MAX_SCENARIO_TIME_US, UNIX_EPOCH
from ipchain.rights.office_law.legal_profile import Term

LAST_DAY: Final = date.max
"""The calendar's end, where terms that are too long stop."""

_ONE_DAY: Final = timedelta(days=1)

LONGEST_TERM: Final = Term(years=1_000, months=12_000, days=400_000)
"""The upper limit for each component of a term that a ledger entry states."""


class ClosingDays(Struct, frozen=True):
    """When an office is closed: its weekend as `date.weekday` numbers (never all seven), and single closing days."""

    weekend: frozenset[int] = frozenset()
    days: frozenset[date] = frozenset()

    def find_working_day(self, day: date) -> date:
        """Return this day if the office is open on it, or else the next on which it is."""
        while day < LAST_DAY and (day.weekday() in self.weekend or day in self.days):
            day = day_after(day)
        return day


def compute_last_day(start: date, length: Term, closing: ClosingDays) -> date:
    """Return the last day of a time limit of this length, which is triggered by an event on `start`."""
    return closing.find_working_day(add_term(start, length))


@lru_cache(maxsize=1024)
def find_earliest_start(end: date, length: Term) -> date:
    """Find the earliest day from which a term of this length reaches `end`."""
    ordinals = range(1, end.toordinal() + 1)
    index = bisect_left(ordinals, end, key=lambda ordinal: add_term(date.fromordinal(ordinal), length))
    return date.fromordinal(ordinals[index])


def day_after(day: date) -> date:
    """Return the next day; `LAST_DAY` at the latest."""
    return day if day == LAST_DAY else day + _ONE_DAY


def day_before(day: date) -> date:
    """Return the previous day; the calendar's first at the earliest."""
    return day if day == date.min else day - _ONE_DAY


def find_last_day(first_day: date, ended_on: date) -> date | None:
    """Return the last day of what began on `first_day` and has no effect from `ended_on`. None if it lasted no day."""
    return day_before(ended_on) if first_day < ended_on else None


def to_last_day(over_on: date | None) -> date | None:
    """Convert the stored end of a period, the first day on which it is over, to its last day. None stays None."""
    return None if over_on is None else day_before(over_on)


def end_of_month(day: date) -> date:
    """Return the last day of this day's month."""
    return day.replace(day=_count_days_in_month(day.year, day.month - 1))


def compute_latest_legal_date(start: date, ledger_time_us: Micros) -> int:
    """Return the latest legal date, as an ordinal, that the entries of a block with this ledger time may state.

    It is the day after the block's, to allow for time zones and clock errors, and may exceed `LAST_DAY`. A scenario run
    counts time from `start`, a deployed office from 1970. The size of the time tells which, so all replicas agree.
    """
    epoch = start if ledger_time_us < MAX_SCENARIO_TIME_US else UNIX_EPOCH
    return epoch.toordinal() + ledger_time_us // DAY + 1


_FEBRUARY = 1  # months are counted from 0
_MONTH_DAYS = (31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31)


def add_term(day: date, term: Term) -> date:
    """Add a term, whose components must not be negative. The result is `LAST_DAY` at the latest."""
    return _add_months_and_days(day, term.years * 12 + term.months, term.days)


def combine_terms(term: Term, other: Term, times: int = 1) -> Term:
    """Return `term + times * other`. `times` may be negative, but months and days never fall below 0."""
    months = (term.years + other.years * times) * 12 + term.months + other.months * times
    return Term(months=max(months, 0), days=max(term.days + other.days * times, 0))


@lru_cache(maxsize=1024)  # the entries of one day add the same few terms
def _add_months_and_days(day: date, months: int, days: int) -> date:
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    if year > LAST_DAY.year:
        return LAST_DAY
    shifted_day = date(year, month + 1, min(day.day, _count_days_in_month(year, month)))
    if days > (LAST_DAY - shifted_day).days:
        return LAST_DAY
    return shifted_day + timedelta(days=days)


def _count_days_in_month(year: int, month: int) -> int:
    """Count the days of a month. January is month 0."""
    if month == _FEBRUARY and year % 4 == 0 and (year % 100 != 0 or year % 400 == 0):
        return 29
    return _MONTH_DAYS[month]


def is_term(years: int, months: int, days: int) -> bool:
    """Return whether an entry may state these numbers as a term. All three may be 0."""
    return 0 <= years <= LONGEST_TERM.years and 0 <= months <= LONGEST_TERM.months and 0 <= days <= LONGEST_TERM.days


def is_ordinal(number: int) -> bool:
    """Return whether the number is the ordinal of a calendar date."""
    return 1 <= number <= LAST_DAY.toordinal()


def ends_by(end: date | None, limit: date | None) -> bool:
    """Return whether a span that ends at `end` ends no later than `limit`. None means no end."""
    return limit is None or (end is not None and end <= limit)


def spans_overlap(begin: date, end: date | None, other_begin: date, other_end: date | None) -> bool:
    """Return whether two half-open spans share a day. None means no end."""
    return (other_end is None or begin < other_end) and (end is None or other_begin < end)
