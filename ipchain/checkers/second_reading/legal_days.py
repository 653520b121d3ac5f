"""Calendar arithmetic for the checkers, written apart from that of the registers. Days are ordinals.

Each function returns the first day on which a period or term is over. Since the edition 2027-01 both include their last
day, and a period for an act runs on while the office is closed.
"""

from calendar import monthrange
from datetime import date
from typing import Final

from ipchain.rights.actions import RECEIVED_PREFIX, Received, decode_envelope
from ipchain.rights.calendar import ClosingDays
from ipchain.rights.legal_profile import Term

NEVER: Final = date.max.toordinal() + 1
"""The end of a period that has none."""


def add_term(day: int, term: Term | None) -> int:
    """The day a term later; a day that the month lacks becomes its last."""
    if term is None or day >= NEVER:
        return NEVER
    start = date.fromordinal(day)
    year, month = divmod((start.year + term.years) * 12 + start.month + term.months - 1, 12)
    if year > date.max.year:
        return NEVER - 1
    moved = date(year, month + 1, min(start.day, monthrange(year, month + 1)[1]))
    return min(moved.toordinal() + term.days, NEVER - 1)


def after_period(day: int, length: Term | None, closing: ClosingDays | None) -> int:
    """The end of a period for an act. `closing` is None under the older editions."""
    last = add_term(day, length)
    if closing is None or last >= NEVER - 1:
        return last
    while last < NEVER - 2 and ((last - 1) % 7 in closing.weekend or date.fromordinal(last) in closing.days):
        last += 1
    return last + 1


def priority_period(kind: str) -> Term:
    """Paris Convention Art. 4C(1); UPOV Convention of 1991 Art. 11(1)."""
    return Term(months={"trade-mark": 6, "design": 6, "patent": 12, "utility-model": 12, "variety": 12}.get(kind, 0))


def priority_over(first_filed: int, kind: str, closing: ClosingDays | None) -> int:
    """The end of the priority period. It includes its last day under every edition."""
    return after_period(first_filed, priority_period(kind), closing or ClosingDays())


def after_term(day: int, length: Term | None, *, ends: str = "anniversary") -> int:
    """The end of a term of protection, since the edition 2027-01."""
    last = add_term(day, length)
    if length is None or last >= NEVER - 1:
        return last
    if ends == "year-end":
        return date(date.fromordinal(last).year, 12, 31).toordinal() + 1
    if ends == "month-end":
        final = date.fromordinal(last)
        return last + monthrange(final.year, final.month)[1] - final.day + 1
    has_that_day = bool(length.days) or date.fromordinal(last).day == date.fromordinal(day).day
    return last if ends == "day-before" and has_that_day else last + 1


def stated_receipt(payload: bytes) -> int | None:
    """The earlier day of receipt that a readable action states, if it states one."""
    envelope = decode_envelope(payload) if payload.startswith(RECEIVED_PREFIX) else None
    return envelope.day if isinstance(envelope, Received) else None
