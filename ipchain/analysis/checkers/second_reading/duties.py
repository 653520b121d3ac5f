"""Due dates and prices of the duties that keep a right in force: fees, and declarations of use.

The checkers compute them here from the office's legal profile, counting instalments by their number, and call no rule
of `ipchain.rights`. `due_dates` and `payments` use the results to judge entries. Days are date ordinals.
"""

from calendar import monthrange
from collections.abc import Iterator
from datetime import date
from fractions import Fraction
from itertools import chain, count
from typing import Any, NamedTuple

from msgspec import Struct

from ipchain.analysis.checkers.second_reading.legal_days import NEVER, add_term, find_day_after_period
from ipchain.analysis.checkers.second_reading.office_facts import OfficeFacts
from ipchain.rights.actions import Action, Pay, Renew
from ipchain.rights.office_law.legal_profile import NO_LIMIT, Term


class PartTimeline(NamedTuple):
    """The days on which the fees of a right in one register depend.

    `opening_day` is the day on which the office took the right in, and `max_expiry_day` the end of its maximum
    duration. `grant_day` is `NEVER` while no grant is in sight.
    """

    filing_day: int
    opening_day: int
    grant_day: int
    max_expiry_day: int
    has_international_term: bool
    is_validated: bool = False
    """True for a European patent in a state, which charges nothing for the year of the grant (EPC Art. 86(2), 141)."""
    pct_priority_day: int = 0
    """The day from which the time limit of a national phase runs, or 0 for any other part."""


class Instalment(NamedTuple):
    """One instalment of a duty.

    `surcharge_days` has each day from which a further surcharge is owed. `too_late_day` is the first day on which
    payment is too late.
    """

    number: int
    due_day: int
    payable_from_day: int
    surcharge_days: tuple[int, ...]
    too_late_day: int
    anniversary_day: int
    """The due date before the office's law moved it, for example to the end of the month."""
    last_grace_day: int
    """The last day of the grace period, before any extension for closing days."""
    merged_count: int = 1
    """How many instalments, from `number` on, have been deferred into this one."""
    may_be_later: bool = False
    """True if the profile does not say how long it is deferred."""

    def get_named_day(self, day_name: str | None) -> int | None:
        """Return the day that a legal profile refers to by this name, or None for an unknown name."""
        if day_name == "last-day":
            return self.too_late_day - 1
        days_by_name = {"due": self.due_day, "anniversary": self.anniversary_day, "grace-end": self.last_grace_day}
        return days_by_name.get(day_name or "")


class Fee(Struct):
    """One duty of a right in one register, whose facts are under `fact_path` in the office's legal profile.

    `last_paid_due_day` is the due date of the last instalment that was paid.
    """

    office_law: OfficeFacts
    fact_path: str
    tracked_since_day: int = NEVER
    last_paid_due_day: int = 0

    def get_fact(self, key: str) -> Any:
        """Return a legal fact about this duty, or None if it is unknown."""
        return self.office_law.value(f"{self.fact_path}.{key}")

    @property
    def has_known_due_dates(self) -> bool:
        """Whether the legal profile gives enough facts to compute the due dates."""
        return all(self.get_fact(key) is not None for key in ("due", "runs_from", "grace"))

    def find_next_instalment(self, timeline: PartTimeline) -> Instalment | None:
        """Find the first instalment that is tracked and unpaid."""
        earliest_day = max(self.tracked_since_day, timeline.opening_day, self.last_paid_due_day + 1)
        if earliest_day >= NEVER:
            return None
        for instalment in self._list_instalments(timeline):
            if instalment.due_day >= earliest_day:
                return instalment
        return None

    def find_payable_instalment(
        self, payment: Pay, timeline: PartTimeline, class_count: int, today: int
    ) -> Instalment | None:
        """Find the instalment that a payment made today is for.

        For a duty that is not tracked, it prefers an overdue instalment, unless the amount is too small for that.
        """
        if self.is_paid_for_grant(timeline, today):
            return None
        if self.tracked_since_day < NEVER:
            return self.find_next_instalment(timeline)

        overdue: Instalment | None = None
        for instalment in self._list_instalments(timeline):
            if overdue is not None:
                return instalment if instalment.payable_from_day <= today else overdue
            if instalment.due_day > self.last_paid_due_day and today < instalment.too_late_day:
                is_short = 0 < payment.amount < self.compute_price(instalment, class_count, today)[0]
                if today < instalment.surcharge_days[0] or not is_short:
                    return instalment
                overdue = instalment
        return overdue

    def is_paid_for_grant(self, timeline: PartTimeline, day: int) -> bool:
        """Return whether what is paid or falls due on this day belongs to the fee that obtains the grant."""
        is_granted_here = not timeline.is_validated and not timeline.has_international_term
        return is_granted_here and day <= timeline.grant_day and self.get_fact("with_grant") is True

    def _list_instalments(self, timeline: PartTimeline) -> Iterator[Instalment]:
        """Yield the instalments in order. The first absorbs all that are due by the day to which it is deferred."""
        instalments = self._list_usual_instalments(timeline)
        first = next(instalments, None)
        if first is None:
            return
        first = self._defer(first, timeline)
        if self.get_fact("while") == "pending" and first.due_day >= timeline.grant_day:
            return
        following = next(instalments, None)
        while following and following.due_day <= first.due_day:
            first = first._replace(merged_count=first.merged_count + 1)
            following = next(instalments, None)
        yield from filter(None, chain((first, following), instalments))

    def _defer(self, first: Instalment, timeline: PartTimeline) -> Instalment:
        """Return the first instalment with the dates that a late grant or a national phase gives it."""
        if self.get_fact("while") == "protected":
            start = timeline.grant_day
            rule = self.get_fact("after_grant")
            deferred = self.build_instalment(first.number, start, rule or Term())._replace(payable_from_day=start)
            is_early = first.due_day < start if rule is None else first.anniversary_day < deferred.anniversary_day
        elif timeline.pct_priority_day:
            start = timeline.opening_day
            rule = self.get_fact("on_entry")
            if rule:
                period = self.office_law.value("pct.national_phase") or Term(months=30)
                too_late_day = find_day_after_period(timeline.pct_priority_day, period, self.office_law.closing_days)
                start = max(start, too_late_day - 1)
            deferred = self.build_instalment(first.number, start, Term(), is_exact_day=rule is not None)
            deferred = deferred._replace(payable_from_day=0 if rule is None else first.payable_from_day)
            is_early = first.due_day < start
        else:
            return first
        return deferred._replace(may_be_later=rule is None) if is_early else first

    def _list_usual_instalments(self, timeline: PartTimeline) -> Iterator[Instalment]:
        """Yield the instalments in order: those that the profile lists, then one more after each interval."""
        listed_terms = self.get_fact("due")
        interval = self.get_fact("every")
        owed_while = self.get_fact("while")
        start = timeline.grant_day if self.get_fact("runs_from") == "registration" else timeline.filing_day
        if not self.has_known_due_dates or not listed_terms or start >= NEVER:
            return
        if owed_while == "protected" and timeline.grant_day >= NEVER:
            return
        if timeline.has_international_term and self.fact_path.endswith(".annual-fee"):
            return  # its renewal keeps it in force

        numbers = count() if interval else range(len(listed_terms))
        for number in numbers:
            intervals = max(number - len(listed_terms) + 1, 0)
            listed_term = listed_terms[number - intervals]
            months = _count_months(listed_term) + intervals * _count_months(interval)
            days = listed_term.days + intervals * (interval.days if interval else 0)
            term = Term(months=months, days=days)
            instalment = self.build_instalment(number, start, term)

            if owed_while == "pending" and instalment.due_day >= timeline.grant_day:
                return
            if add_term(start, term) + 1 >= min(timeline.max_expiry_day, NEVER - 1):
                return
            if not timeline.is_validated:
                if not self.is_paid_for_grant(timeline, instalment.anniversary_day):
                    yield instalment
            elif instalment.anniversary_day >= timeline.grant_day:
                # No surcharge for two months after the grant (EPC Art. 141(2)).
                free_end = find_day_after_period(timeline.grant_day, Term(months=2), self.office_law.closing_days)
                first_surcharge_day, *rise_days = instalment.surcharge_days
                yield instalment._replace(surcharge_days=(max(first_surcharge_day, free_end), *rise_days))

    def build_instalment(self, number: int, start: int, term: Term, *, is_exact_day: bool = False) -> Instalment:
        """Build the instalment that falls due `term` after the day `start`. `is_exact_day` overrides `falls_on`."""

        def shift_due_day(offset: Term | None, sign: int = 1, extra_months: int = 0) -> int:
            """Return the due date moved by an offset, then adjusted as the law's `falls_on` says."""
            months = max(_count_months(term) + sign * _count_months(offset) + extra_months, 0)
            days = max(term.days + sign * (offset.days if offset else 0), 0)
            day = add_term(start, Term(months=months, days=days))
            calendar_date = date.fromordinal(day)

            falls_on = None if is_exact_day else self.get_fact("falls_on")
            if falls_on == "month-end":
                return day + monthrange(calendar_date.year, calendar_date.month)[1] - calendar_date.day
            if falls_on == "day-before" and calendar_date.day == date.fromordinal(start).day:
                return day - 1
            return day

        def find_first_late_day(last_day: int) -> int:
            return find_day_after_period(last_day, Term(), self.office_law.closing_days)

        lead_times = self.get_fact("opens")
        opens = 0
        if lead_times and lead_times != NO_LIMIT:
            opens = shift_due_day(lead_times[min(number, len(lead_times) - 1)], sign=-1)

        surcharge_steps = _count_months(self.get_fact("grace")) if self.get_fact("surcharge_monthly") else 1
        surcharge_days = tuple(
            find_first_late_day(shift_due_day(self.get_fact("plain_for"), extra_months=months))
            for months in range(max(surcharge_steps, 1))
        )
        grace_end = shift_due_day(self.get_fact("grace"))
        return Instalment(
            number=number,
            due_day=shift_due_day(None),
            payable_from_day=opens,
            surcharge_days=surcharge_days,
            too_late_day=find_first_late_day(grace_end),
            anniversary_day=add_term(start, term),
            last_grace_day=grace_end,
        )

    def compute_price(self, instalment: Instalment, class_count: int, today: int) -> tuple[int, bool]:
        """Return the least amount that must be paid today, and whether that is the exact price."""
        amounts = self.get_fact("amount")
        surcharge = self.get_fact("surcharge")
        numbers = range(instalment.number, instalment.number + instalment.merged_count)
        if not amounts or 1 < len(amounts) <= numbers[-1]:
            return 0, False

        class_fees = _sum_class_fees(self.get_fact("per_class"), class_count)
        amount = sum(amounts[number if len(amounts) > 1 else 0] + class_fees for number in numbers)
        surcharge_count = sum(day <= today for day in instalment.surcharge_days)
        if surcharge is None:
            # A late payment costs more, but the profile does not say how much.
            return (amount + 1, False) if surcharge_count else (amount, True)

        extra = amount * surcharge.numerator // surcharge.denominator if isinstance(surcharge, Fraction) else surcharge
        extra += _sum_class_fees(self.get_fact("surcharge_per_class"), class_count)
        capped_extra = min(extra, self.get_fact("surcharge_limit") or extra)
        return amount + surcharge_count * capped_extra, True


def as_renewal[Act: Action | None](act: Act) -> Act | Renew:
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
