"""A second reading of the fees and declarations that keep a right alive. Days are ordinals.

It counts instalments by their number, and calls no rule of `ipchain.rights`.

Not here: when an entry is wrong (`due_dates`, `register_rules.payments`).
"""

from calendar import monthrange
from collections.abc import Iterator
from datetime import date
from fractions import Fraction
from itertools import count
from typing import Any, NamedTuple, TypeVar

from msgspec import Struct

from ipchain.checkers.second_reading.legal_days import NEVER, add_term, after_period
from ipchain.checkers.second_reading.office_facts import OfficeFacts
from ipchain.rights.actions import Action, Pay, Renew
from ipchain.rights.legal_profile import Term

_Act = TypeVar("_Act", bound=Action | None)


class Life(NamedTuple):
    """The days of a part that its fees depend on. `granted` is `NEVER` while no grant is in sight."""

    filed: int
    opened: int
    granted: int
    longest: int


class Due(NamedTuple):
    """One instalment. `late` has each day from which a further surcharge is owed, and `over` is the first too late."""

    number: int
    day: int
    opens: int
    late: tuple[int, ...]
    over: int
    anniversary: int
    """Its day before the office's law moved that."""
    grace_end: int
    """The end of its grace, before closing days moved that."""

    def named(self, word: str | None) -> int | None:
        """The day that an office's file names by this word."""
        days = {"due": self.day, "anniversary": self.anniversary, "grace-end": self.grace_end}
        return self.over - 1 if word == "last-day" else days.get(word or "")


class Fee(Struct):
    """One duty in one register. It is followed from the day `since`; `paid` is the day of its last paid instalment."""

    law: OfficeFacts
    path: str
    since: int = NEVER
    paid: int = 0

    def fact(self, key: str) -> Any:
        """A fact of this duty; None if it is unknown."""
        return self.law.value(f"{self.path}.{key}")

    @property
    def is_known(self) -> bool:
        """True if the file gives its days."""
        return all(self.fact(key) is not None for key in ("due", "runs_from", "grace"))

    def next(self, life: Life) -> Due | None:
        """The first instalment that is followed and not paid."""
        first = max(self.since, life.opened, self.paid + 1)
        return next((one for one in self._all(life) if one.day >= first), None) if first < NEVER else None

    def payable(self, life: Life, today: int) -> Due | None:
        """The instalment that a payment of today is for. A first payment prefers one without a surcharge."""
        if self.since < NEVER:
            return self.next(life)
        found: Due | None = None
        for one in self._all(life):
            if found is not None:
                return one if one.opens <= today else found
            if today < one.over:
                if today < one.late[0]:
                    return one
                found = one
        return found

    def _all(self, life: Life) -> Iterator[Due]:
        listed, every, owed_while = self.fact("due"), self.fact("every"), self.fact("while")
        start = life.granted if self.fact("runs_from") == "registration" else life.filed
        if not (self.is_known and listed) or start >= NEVER or (owed_while == "protected" and life.granted >= NEVER):
            return
        for number in count() if every else range(len(listed)):
            further = max(number - len(listed) + 1, 0)
            months = _months(listed[number - further]) + further * _months(every)
            days = listed[number - further].days + further * (every.days if every else 0)
            due = self.due(number, start, Term(months=months, days=days))
            is_over = owed_while == "pending" and due.day >= life.granted
            if is_over or add_term(start, Term(months=months, days=days)) + 1 >= min(life.longest, NEVER - 1):
                return
            if owed_while != "protected" or due.day >= life.granted:
                yield due

    def due(self, number: int, start: int, term: Term) -> Due:
        """The instalment that falls due a term after a start."""

        def day(more: Term | None, times: int = 1, further: int = 0) -> int:
            months = max(_months(term) + times * _months(more) + further, 0)
            found = add_term(start, Term(months=months, days=max(term.days + times * (more.days if more else 0), 0)))
            reached, falls_on = date.fromordinal(found), self.fact("falls_on")
            if falls_on == "month-end":
                return found + monthrange(reached.year, reached.month)[1] - reached.day
            return found - (falls_on == "day-before" and reached.day == date.fromordinal(start).day)

        def over(last: int) -> int:
            return after_period(last, Term(), self.law.closing)

        ahead, rises = self.fact("opens"), _months(self.fact("grace")) if self.fact("surcharge_monthly") else 1
        opens = day(ahead[min(number, len(ahead) - 1)], -1) if ahead else 0
        late = tuple(over(day(self.fact("plain_for"), further=months)) for months in range(max(rises, 1)))
        grace_end = day(self.fact("grace"))
        return Due(number, day(None), opens, late, over(grace_end), add_term(start, term), grace_end)

    def price(self, due: Due, classes: int, today: int) -> tuple[int, bool]:
        """The least that has to be paid today, and whether the file states it exactly."""
        amounts, surcharge = self.fact("amount"), self.fact("surcharge")
        if not amounts or 1 < len(amounts) <= due.number:
            return 0, False
        amount = amounts[due.number if amounts[1:] else 0] + _by_class(self.fact("per_class"), classes)
        times = sum(day <= today for day in due.late)
        if surcharge is None:
            return amount + (times > 0), not times
        extra = amount * surcharge.numerator // surcharge.denominator if isinstance(surcharge, Fraction) else surcharge
        extra += _by_class(self.fact("surcharge_per_class"), classes)
        return amount + times * min(extra, self.fact("surcharge_limit") or extra), True


def as_renewal(act: _Act) -> _Act | Renew:
    """To pay the renewal fee is to renew."""
    return Renew(act.right) if isinstance(act, Pay) and act.duty == "renewal-fee" else act


def _months(term: Term | None) -> int:
    return 12 * term.years + term.months if term else 0


def _by_class(amounts: tuple[int, ...] | None, classes: int) -> int:
    classes = classes or 1
    return sum(amounts[:classes]) + amounts[-1] * max(classes - len(amounts), 0) if amounts else 0
