"""Due dates and prices of the duties that keep a right in force: fees, and declarations of use.

The checkers compute them here from the office's legal profile, counting instalments by their number, and call no rule
of `ipchain.rights`. `due_dates` and `payments` use the results to judge entries. Days are date ordinals.
"""

from calendar import monthrange
from collections.abc import Iterator
from datetime import date
from fractions import Fraction
from itertools import count
from typing import Any, NamedTuple, TypeVar

from msgspec import Struct

from ipchain.checkers.second_reading.legal_days import NEVER, add_term, find_day_after_period
from ipchain.checkers.second_reading.office_facts import OfficeFacts
from ipchain.rights.actions import Action, Pay, Renew
from ipchain.rights.legal_profile import Term

_Act = TypeVar("_Act", bound=Action | None)


class PartTimeline(NamedTuple):
    """The days on which the fees of a right in one register depend.

    `opened` is the day on which the office took the right in, and `longest` the end of its maximum duration. `granted`
    is `NEVER` while no grant is in sight.
    """

    filed: int
    opened: int
    granted: int
    longest: int


class Instalment(NamedTuple):
    """One instalment of a duty, which is due on `day` and payable from the day `opens`.

    `late` has each day from which a further surcharge is owed. `over` is the first day on which payment is too late.
    """

    number: int
    day: int
    opens: int
    late: tuple[int, ...]
    over: int
    anniversary: int
    """The due date before the office's law moved it, for example to the end of the month."""
    grace_end: int
    """The last day of the grace period, before any extension for closing days."""

    def named(self, day_name: str | None) -> int | None:
        """Return the day that a legal profile refers to by this name, or None for an unknown name."""
        if day_name == "last-day":
            return self.over - 1
        days_by_name = {"due": self.day, "anniversary": self.anniversary, "grace-end": self.grace_end}
        return days_by_name.get(day_name or "")


class Fee(Struct):
    """One duty of a right in one register, whose facts are under `path` in the office's legal profile.

    It is tracked from the day `since`. `paid` is the due date of the last instalment that was paid.
    """

    law: OfficeFacts
    path: str
    since: int = NEVER
    paid: int = 0

    def fact(self, key: str) -> Any:
        """Return a legal fact about this duty, or None if it is unknown."""
        return self.law.value(f"{self.path}.{key}")

    @property
    def is_known(self) -> bool:
        """Whether the legal profile gives enough facts to compute the due dates."""
        return all(self.fact(key) is not None for key in ("due", "runs_from", "grace"))

    def next(self, timeline: PartTimeline) -> Instalment | None:
        """Find the first instalment that is tracked and unpaid."""
        earliest_day = max(self.since, timeline.opened, self.paid + 1)
        if earliest_day >= NEVER:
            return None
        for instalment in self._list_instalments(timeline):
            if instalment.day >= earliest_day:
                return instalment
        return None

    def find_payable_instalment(self, timeline: PartTimeline, today: int) -> Instalment | None:
        """Find the instalment that a payment made today is for.

        The first payment of a duty that is not yet tracked prefers an instalment without a surcharge.
        """
        if self.since < NEVER:
            return self.next(timeline)

        overdue: Instalment | None = None
        for instalment in self._list_instalments(timeline):
            if overdue is not None:
                return instalment if instalment.opens <= today else overdue
            if today < instalment.over:
                if today < instalment.late[0]:
                    return instalment
                overdue = instalment
        return overdue

    def _list_instalments(self, timeline: PartTimeline) -> Iterator[Instalment]:
        """Yield the instalments in order: those that the profile lists, then one more after each interval."""
        listed_terms = self.fact("due")
        interval = self.fact("every")
        owed_while = self.fact("while")
        start = timeline.granted if self.fact("runs_from") == "registration" else timeline.filed
        if not self.is_known or not listed_terms or start >= NEVER:
            return
        if owed_while == "protected" and timeline.granted >= NEVER:
            return

        numbers = count() if interval else range(len(listed_terms))
        for number in numbers:
            intervals = max(number - len(listed_terms) + 1, 0)
            listed_term = listed_terms[number - intervals]
            months = _count_months(listed_term) + intervals * _count_months(interval)
            days = listed_term.days + intervals * (interval.days if interval else 0)
            term = Term(months=months, days=days)
            instalment = self.due(number, start, term)

            if owed_while == "pending" and instalment.day >= timeline.granted:
                return
            if add_term(start, term) + 1 >= min(timeline.longest, NEVER - 1):
                return
            if owed_while != "protected" or instalment.day >= timeline.granted:
                yield instalment

    def due(self, number: int, start: int, term: Term) -> Instalment:
        """Build the instalment that falls due `term` after the day `start`."""

        def shift_due_day(offset: Term | None, sign: int = 1, extra_months: int = 0) -> int:
            """Return the due date moved by an offset, then adjusted as the law's `falls_on` says."""
            months = max(_count_months(term) + sign * _count_months(offset) + extra_months, 0)
            days = max(term.days + sign * (offset.days if offset else 0), 0)
            day = add_term(start, Term(months=months, days=days))
            calendar_date = date.fromordinal(day)

            falls_on = self.fact("falls_on")
            if falls_on == "month-end":
                return day + monthrange(calendar_date.year, calendar_date.month)[1] - calendar_date.day
            if falls_on == "day-before" and calendar_date.day == date.fromordinal(start).day:
                return day - 1
            return day

        def find_first_late_day(last_day: int) -> int:
            return find_day_after_period(last_day, Term(), self.law.closing)

        lead_times = self.fact("opens")
        opens = shift_due_day(lead_times[min(number, len(lead_times) - 1)], sign=-1) if lead_times else 0

        surcharge_steps = _count_months(self.fact("grace")) if self.fact("surcharge_monthly") else 1
        surcharge_days = tuple(
            find_first_late_day(shift_due_day(self.fact("plain_for"), extra_months=months))
            for months in range(max(surcharge_steps, 1))
        )
        grace_end = shift_due_day(self.fact("grace"))
        return Instalment(
            number=number,
            day=shift_due_day(None),
            opens=opens,
            late=surcharge_days,
            over=find_first_late_day(grace_end),
            anniversary=add_term(start, term),
            grace_end=grace_end,
        )

    def compute_price(self, instalment: Instalment, class_count: int, today: int) -> tuple[int, bool]:
        """Return the least amount that must be paid today, and whether that is the exact price."""
        amounts = self.fact("amount")
        surcharge = self.fact("surcharge")
        if not amounts or 1 < len(amounts) <= instalment.number:
            return 0, False

        base_amount = amounts[instalment.number] if len(amounts) > 1 else amounts[0]
        amount = base_amount + _sum_class_fees(self.fact("per_class"), class_count)
        surcharge_count = sum(day <= today for day in instalment.late)
        if surcharge is None:
            # A late payment costs more, but the profile does not say how much.
            return (amount + 1, False) if surcharge_count else (amount, True)

        extra = amount * surcharge.numerator // surcharge.denominator if isinstance(surcharge, Fraction) else surcharge
        extra += _sum_class_fees(self.fact("surcharge_per_class"), class_count)
        capped_extra = min(extra, self.fact("surcharge_limit") or extra)
        return amount + surcharge_count * capped_extra, True


def as_renewal(act: _Act) -> _Act | Renew:
    """Treat a payment of the renewal fee as a renewal. Return any other act unchanged."""
    return Renew(act.right) if isinstance(act, Pay) and act.duty == "renewal-fee" else act


def _count_months(term: Term | None) -> int:
    return 12 * term.years + term.months if term else 0


def _sum_class_fees(amounts: tuple[int, ...] | None, class_count: int) -> int:
    """Sum the fees for the first, second, ... Nice class. The last amount also applies to every further class."""
    if not amounts:
        return 0
    class_count = class_count or 1
    further_classes = max(class_count - len(amounts), 0)
    return sum(amounts[:class_count]) + amounts[-1] * further_classes
