"""Calendar arithmetic for the checkers, written independently of the registers' own. Days are date ordinals.

The end of a period or term is given as the first day on which it is over. Both include their last day, and a
deadline is extended while the office is closed.
"""

from calendar import monthrange
from datetime import date
from typing import Final

from ipchain.rights.actions import RECEIVED_PREFIX, Received, decode_envelope
from ipchain.rights.office_law.calendar import ClosingDays
from ipchain.rights.office_law.legal_profile import Term

NEVER: Final = date.max.toordinal() + 1
"""The end of a period that never ends."""

_PRIORITY_MONTHS: Final = {"trade-mark": 6, "design": 6, "patent": 12, "utility-model": 12, "variety": 12}


def add_term(day: int, term: Term | None) -> int:
    """Add a term to a day, or return `NEVER` without a term. A day that the month lacks becomes the month's last."""
    if term is None or day >= NEVER:
        return NEVER
    start = date.fromordinal(day)
    year, month_index = divmod((start.year + term.years) * 12 + start.month + term.months - 1, 12)
    if year > date.max.year:
        return NEVER - 1

    month = month_index + 1
    days_in_month = monthrange(year, month)[1]
    end = date(year, month, min(start.day, days_in_month))
    return min(end.toordinal() + term.days, NEVER - 1)


def find_day_after_period(day: int, length: Term | None, closing: ClosingDays) -> int:
    """Return the first day that is too late for an act with a time limit."""
    last_day = add_term(day, length)
    if last_day >= NEVER - 1:
        return last_day

    while last_day < NEVER - 2:
        weekday = (last_day - 1) % 7
        is_closed = weekday in closing.weekend or date.fromordinal(last_day) in closing.days
        if not is_closed:
            break
        last_day += 1
    return last_day + 1


def get_priority_period(kind: str) -> Term:
    """Return the length of the priority period (Paris Convention Art. 4C(1); UPOV Convention of 1991 Art. 11(1))."""
    return Term(months=_PRIORITY_MONTHS.get(kind, 0))


def find_day_after_priority_period(first_filed: int, kind: str, closing: ClosingDays) -> int:
    """Return the first day after the priority period."""
    return find_day_after_period(first_filed, get_priority_period(kind), closing)


def find_day_after_term(day: int, length: Term | None, *, ends: str = "anniversary") -> int:
    """Return the first day after a term of protection.

    `ends` names the term's last day: the `anniversary`, the `day-before` it, or its `month-end` or `year-end`.
    """
    anniversary = add_term(day, length)
    if length is None or anniversary >= NEVER - 1:
        return anniversary
    if ends == "year-end":
        return date(date.fromordinal(anniversary).year, 12, 31).toordinal() + 1
    if ends == "month-end":
        anniversary_date = date.fromordinal(anniversary)
        days_in_month = monthrange(anniversary_date.year, anniversary_date.month)[1]
        return anniversary + days_in_month - anniversary_date.day + 1

    # A term that was already shortened to the last day of a shorter month does not lose another day.
    is_exact_anniversary = bool(length.days) or date.fromordinal(anniversary).day == date.fromordinal(day).day
    return anniversary if ends == "day-before" and is_exact_anniversary else anniversary + 1


def find_stated_receipt_day(payload: bytes) -> int | None:
    """Return the earlier day of receipt that a decodable action states, or None if it states none."""
    envelope = decode_envelope(payload) if payload.startswith(RECEIVED_PREFIX) else None
    return envelope.day if isinstance(envelope, Received) else None
