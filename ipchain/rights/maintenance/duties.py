"""The fees and declarations that maintain a right in one register: what is due when, and when a default ends it.

An office's file states each duty under `registers.KIND.duties.NAME`. A duty counts as performed unless the register
tracks it (`items.Duty`), which it does from the filing that names the duty, or from its first payment without
`others_paid`. So a right that was imported, or filed under an older edition of the law, owes no past fees.

The instalments that fall due before the office can take them, at a late grant or in a national phase, become one.

The dates of the renewal fee follow from the term of protection, and the right's part ends with that term.

See `royalties` for royalties, `payments` for the act of paying, and `accounts` for what is owed on a given day.
"""

from collections.abc import Iterator
from datetime import date
from fractions import Fraction
from functools import partial
from itertools import count, dropwhile, takewhile, tee
from typing import Any, Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import LAST_DAY, add_term, combine_terms, day_after, day_before, end_of_month
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.office_law.legal_profile import NO_LIMIT, Kind, Term
from ipchain.rights.office_law.treaty_states import VALIDATION
from ipchain.rights.prosecution.routes import find_entry_period
from ipchain.rights.records.items import ANNUAL_FEE, DECLARATION, RENEWAL_FEE, ROYALTY, Duty
from ipchain.rights.records.parts import Lapse, RegisterPart, advance_part
from ipchain.rights.records.right import Designation, Right
from ipchain.rights.records.ruling import RuleContext
from ipchain.rights.records.settling import find_first_protected_day

CURRENCY: Final = "fees.currency"
_EUROPEAN_SURCHARGE_FREE: Final = Term(months=2)
"""How long after a European grant no state may charge a surcharge (EPC Art. 141(2))."""


class Instalment(Struct, frozen=True):
    """One payment of a duty. It is accepted from `opens_on` until `last_day`.

    The surcharge applies after `surcharge_free_until`, and is added once more after each of `surcharge_rise_dates`.
    None means that the office's file does not say. `anniversary` is the date from which the office's law derives
    `due_on`. `grace_end` is `last_day` before any extension for the office's closing days.
    `missing_fact` is the key of the fact that would defer it further: without that, its dates are only the earliest.
    """

    anniversary: date
    due_on: date
    opens_on: date | None
    surcharge_free_until: date
    last_day: date
    amount: int | None
    surcharge: int | None
    surcharge_rise_dates: tuple[date, ...] = ()
    grace_end: date | None = None
    missing_fact: str = ""

    def compute_price(self, on: date) -> int | None:
        """Compute what must be paid on this day, including surcharges. Return None if that is unknown."""
        if on <= self.surcharge_free_until:
            return self.amount
        if self.amount is None or self.surcharge is None:
            return None
        surcharge_count = 1 + sum(day < on for day in self.surcharge_rise_dates)
        return self.amount + surcharge_count * self.surcharge

    def is_covered_by(self, amount: int, on: date) -> bool:
        """Return whether this amount can suffice on this day. An amount of 0 pays whatever is due."""
        is_late = on > self.surcharge_free_until
        least_surcharge = 1 if is_late else 0  # a surcharge of unknown size is still more than nothing
        minimum = self.compute_price(on) or (self.amount or 0) + least_surcharge
        return not 0 < amount < minimum


class DutySchedule(Struct, frozen=True):
    """The instalments of the duty `name` for a right's part in one register, under that office's law."""

    name: str
    right: Right
    part: RegisterPart
    law: OfficeLaw

    def get_fact_path(self, key: str) -> str:
        """Return the path at which the office's file states a fact of this duty."""
        return f"registers.{self.right.kind.value}.duties.{self.name}.{key}"

    def find_fact(self, key: str) -> Any:
        """Look up a fact of this duty, under any transitional law for this part. Return None if it is unknown."""
        profile = self.law.profile
        part = self.part
        if not profile.transitions:
            return self.law.value(self.get_fact_path(key))
        fact = profile.for_right(self.right.kind, part.filing_date, part.registered_on).facts.get(
            self.get_fact_path(key)
        )
        return fact and fact.value

    def build_grounds(self, *keys: str, first_day: date | None = None, last_day: date | None = None) -> Grounds:
        """Cite the clause on duties, with these facts of this duty."""
        paths = map(self.get_fact_path, keys)
        return self.law.build_grounds(clauses.DUTIES, self.right.kind, *paths, first_day=first_day, last_day=last_day)

    @property
    def is_known(self) -> bool:
        """Whether the office's file says when the duty falls due, or that it never does, and the right is dated."""
        if self.part.missing_dates.term and self.name != RENEWAL_FEE:
            return False
        due = self.find_fact("due")
        return (
            self.name == RENEWAL_FEE
            or due == ()
            or None not in (due, self.find_fact("runs_from"), self.find_fact("grace"))
        )

    @property
    def is_imposed(self) -> bool:
        """Whether the law imposes this duty. Where the office's file is silent, the kind of right decides."""
        kind = self.right.kind
        due = self.find_fact("due")
        if not self.law.knows(kind):
            return True
        is_renewable = self.law.kinds[kind].renewable
        if due is not None and self.name != RENEWAL_FEE:
            return bool(due)
        defaults = {RENEWAL_FEE: is_renewable, ANNUAL_FEE: not is_renewable, DECLARATION: kind is Kind.TRADE_MARK}
        return defaults.get(self.name, kind is Kind.DESIGN)

    def is_fee_of_grant(self, on: date) -> bool:
        """Return whether a payment on this day obtains the grant, and so settles no later instalment."""
        if not self.find_fact("with_grant") or self.part.route == VALIDATION or self.part.has_international_term:
            return False
        return on <= (self.granted_on or LAST_DAY)

    def list_unpaid(self, since: date) -> Iterator[Instalment]:
        """Yield the unpaid instalments that fall due from this day on, in order."""
        paid_due_dates = self._collect_paid_due_dates(date.max)
        if self.name == RENEWAL_FEE:
            instalments = self._list_next_renewal()
        elif self.law.has(clauses.FIRST_FEE):
            instalments = self.list_after_payments(date.max)
        else:
            instalments = self._list_by_calendar(date.min)
        return (fee for fee in instalments if fee.due_on >= since and fee.due_on not in paid_due_dates)

    def list_after_payments(self, on: date) -> Iterator[Instalment]:
        """Yield the instalments after the last one that was paid by this day, in order."""
        return self._list_by_calendar(max(self._collect_paid_due_dates(on), default=date.min))

    def _collect_paid_due_dates(self, on: date) -> set[date]:
        return {
            payment.due_on
            for payment in self.right.items.payments
            if payment.office == self.part.office and payment.duty == self.name and payment.day <= on and payment.due_on
        }

    @property
    def granted_on(self) -> date | None:
        """The day of the grant, even if it is yet to come."""
        return find_first_protected_day(advance_part(self.part, LAST_DAY))

    def _list_next_renewal(self) -> Iterator[Instalment]:
        """Yield the fee for the next renewal, or nothing if the part has no term of its own that can be renewed."""
        part = self.part
        law = self.law.kinds[self.right.kind]
        expires_on = part.expires_on
        if (
            not law.renewable
            or not expires_on
            or part.has_international_term
            or expires_on >= (part.ends_on or LAST_DAY)
        ):
            return

        due_on = day_before(expires_on)
        last_day = day_before(part.grace_until or expires_on)
        plain_until = min(self._compute_day(due_on, self.find_fact("plain_for") or Term(), is_period=True), last_day)

        elapsed_years = due_on.year - (part.term_from or part.filed_on).year
        earlier_renewals = elapsed_years // max(law.term.years, 1) - 1
        amount = self._compute_amount(max(earlier_renewals, 0))
        yield Instalment(due_on, due_on, None, plain_until, last_day, amount, self._compute_surcharge(amount))

    def _list_by_calendar(self, paid_until: date) -> Iterator[Instalment]:
        """Yield the instalments due after this day, of a duty with fixed times after the filing or the registration."""
        part = self.part
        if self.name == ANNUAL_FEE and part.has_international_term and self.law.has(clauses.FEES_OF_DESIGNATION):
            return  # the international registration is renewed instead (for Japan, Design Act Art. 60-21(3))

        granted_on = self.granted_on
        filed_on = self.right.filed_on if part.route == "pct" else part.filed_on
        start = granted_on if self.find_fact("runs_from") == "registration" else filed_on
        owed_while = self.find_fact("while")
        if not self.is_known or start is None or (owed_while == "protected" and granted_on is None):
            return

        instalments = self._list_owed(start, granted_on, paid_until)
        for instalment in self._defer_arrears(instalments) if self.law.has(clauses.FIRST_FEE) else instalments:
            if granted_on is not None and owed_while == "pending" and instalment.due_on >= granted_on:
                return
            yield instalment

    def _list_owed(self, start: date, granted_on: date | None, paid_until: date) -> Iterator[Instalment]:
        """Yield the instalments with their usual dates, except those that the grant or the EPO accounts for."""
        part = self.part
        is_deferred = self.law.has(clauses.FIRST_FEE)
        for index, term in enumerate(self._list_due_terms()):
            anniversary = add_term(start, term)
            due_on = self._compute_day(start, term)
            if day_after(anniversary) >= (part.ends_on or LAST_DAY):
                return
            if due_on <= paid_until or self.is_fee_of_grant(anniversary):
                continue
            if not is_deferred and self.find_fact("while") == "protected" and due_on < (granted_on or LAST_DAY):
                continue
            # The year of the grant is the EPO's (EPC Art. 86(2), 141(1)). The next begins after the anniversary.
            first_national_day = anniversary if is_deferred else day_before(anniversary)
            if part.route != VALIDATION or part.registered_on <= first_national_day:
                yield self._build_instalment(start, term, index)

    def _defer_arrears(self, instalments: Iterator[Instalment]) -> Iterator[Instalment]:
        """Replace the instalments that fall due before the office can take them by one that it can."""
        head, arrears, later = tee(instalments, 3)
        first = next(head, None)
        deferred = first and (self._defer_to_grant(first) or self._defer_to_entry(first))
        if deferred is None:
            yield from later
            return

        def is_in_arrears(instalment: Instalment) -> bool:
            return instalment.due_on <= deferred.due_on

        amounts = [instalment.amount for instalment in takewhile(is_in_arrears, arrears)]
        amount = None if None in amounts else sum(filter(None, amounts))
        yield replace(deferred, amount=amount, surcharge=self._compute_surcharge(amount))
        yield from dropwhile(is_in_arrears, later)

    def _defer_to_grant(self, first: Instalment) -> Instalment | None:
        """Find the dates that replace those of the first instalment because the grant came too late for them."""
        granted_on = self.granted_on
        if granted_on is None or self.find_fact("while") != "protected":
            return None
        delay = self.find_fact("after_grant")
        if delay is None:
            return self._defer_without_fact(first, granted_on, "after_grant")
        deferred = replace(self._build_instalment(granted_on, delay, 0), opens_on=granted_on)
        return deferred if first.anniversary < deferred.anniversary else None

    def _defer_to_entry(self, first: Instalment) -> Instalment | None:
        """Find the dates that replace those of the first instalment because it falls in the international phase."""
        if self.part.route != "pct" or self.find_fact("while") == "protected":
            return None
        entered_on = self.part.status_history[0].since
        can_wait = self.find_fact("on_entry")
        if can_wait is None:
            return self._defer_without_fact(first, entered_on, "on_entry")
        period = find_entry_period(self.right, Designation(self.part.office, entered_on, route="pct"), self.law)
        time_limit = period.last_day if period and can_wait else None
        due_on = max(entered_on, time_limit or entered_on)
        # The time limit is no anniversary, so `falls_on` does not move it (Euro-PCT Guide 5.11.1).
        deferred = self._build_instalment(due_on, Term(), 0, is_exact=True)
        return replace(deferred, opens_on=first.opens_on or entered_on) if first.due_on < due_on else None

    def _defer_without_fact(self, first: Instalment, payable_from: date, key: str) -> Instalment | None:
        """Give arrears the earliest dates that any law could: due as soon as the office can take them."""
        if first.due_on >= payable_from:
            return None
        deferred = self._build_instalment(payable_from, Term(), 0)
        return replace(deferred, opens_on=payable_from, missing_fact=key)

    def _list_due_terms(self) -> Iterator[Term]:
        """Yield how long after the start each instalment falls due. For a recurring duty this never ends."""
        stated_terms = self.find_fact("due")
        interval = self.find_fact("every")
        yield from stated_terms
        if stated_terms and interval:
            for times in count(1):
                yield combine_terms(stated_terms[-1], interval, times)

    def _build_instalment(self, start: date, term: Term, index: int, *, is_exact: bool = False) -> Instalment:
        """Build the instalment that falls due a term after `start`.

        Every date is counted from `start`, so that a short month does not shift the later ones.
        """
        compute_day = partial(self._compute_day, start, is_exact=is_exact)
        opens = None
        advance_periods = self.find_fact("opens")
        if advance_periods == NO_LIMIT:
            opens = date.min
        elif advance_periods:
            advance_period = advance_periods[min(index, len(advance_periods) - 1)]
            opens = compute_day(combine_terms(term, advance_period, -1))

        surcharge_free_term = combine_terms(term, self.find_fact("plain_for") or Term())
        grace_term = combine_terms(term, self.find_fact("grace") or Term())
        rises = []
        if self.find_fact("surcharge_monthly"):
            for months in range(1, grace_term.months - surcharge_free_term.months):
                rise_term = combine_terms(surcharge_free_term, Term(months=months))
                rises.append(compute_day(rise_term, is_period=True))

        surcharge_free_until = compute_day(surcharge_free_term, is_period=True)
        if self.part.route == VALIDATION and self.law.has(clauses.FIRST_FEE):
            european_limit = add_term(self.part.registered_on, _EUROPEAN_SURCHARGE_FREE)
            surcharge_free_until = max(surcharge_free_until, self.law.closing_days.find_working_day(european_limit))

        amount = self._compute_amount(index)
        return Instalment(
            anniversary=add_term(start, term),
            due_on=compute_day(term),
            opens_on=opens,
            surcharge_free_until=surcharge_free_until,
            last_day=compute_day(grace_term, is_period=True),
            amount=amount,
            surcharge=self._compute_surcharge(amount),
            surcharge_rise_dates=tuple(rises),
            grace_end=compute_day(grace_term),
        )

    def _compute_day(self, start: date, term: Term, *, is_period: bool = False, is_exact: bool = False) -> date:
        """Compute the day a term after `start`, as the office counts. The end of a period moves to a working day."""
        day = add_term(start, term)
        falls_on = None if is_exact else self.find_fact("falls_on")
        if falls_on == "month-end":
            day = end_of_month(day)
        elif falls_on == "day-before" and day.day == start.day:
            day = day_before(day)
        return self.law.closing_days.find_working_day(day) if is_period else day

    def _compute_amount(self, index: int) -> int | None:
        """Compute the fee of an instalment. A single stated amount applies to every instalment."""
        amounts = self.find_fact("amount") or ()
        amount_index = index if len(amounts) > 1 else 0
        return amounts[amount_index] + self._sum_class_fees("per_class") if amount_index < len(amounts) else None

    def _compute_surcharge(self, amount: int | None) -> int | None:
        surcharge = self.find_fact("surcharge")
        if isinstance(surcharge, Fraction):
            surcharge = None if amount is None else int(amount * surcharge)
        if surcharge is None:
            return None
        surcharge += self._sum_class_fees("surcharge_per_class")
        return int(min(surcharge, self.find_fact("surcharge_limit") or surcharge))

    def _sum_class_fees(self, key: str) -> int:
        """Sum the fees for the part's classes. The last stated amount applies to all further classes."""
        amounts = self.find_fact(key) or (0,)
        class_count = max(len(self.right.list_remaining_classes(self.part)), 1)
        return sum(amounts[min(index, len(amounts) - 1)] for index in range(class_count))


def find_tracked_duty(right: Right, office: OfficeId, name: str) -> Duty | None:
    """Find the duty of this name, or None if the office's register does not track it."""
    return next((duty for duty in right.items.duties if (duty.office, duty.name) == (office, name)), None)


def find_next_instalment(duty: Duty, schedule: DutySchedule) -> Instalment | None:
    """Find the first unpaid instalment, if any. What fell due before the right entered the register counts as paid."""
    since = max(duty.since, schedule.part.status_history[0].since)
    return next(schedule.list_unpaid(since), None)


def start_tracking_duty(right: Right, name: str, case: RuleContext, office: OfficeId | None = None) -> Right:
    """Return the right with this duty tracked from today on, in the register of `office` or else that of the entry."""
    office = office or case.office
    if find_tracked_duty(right, office, name):
        return right
    duty = Duty(office, case.reference, name, case.today)
    return update_lapse_dates(right.with_items(duties=(*right.items.duties, duty)), case)


def update_lapse_dates(right: Right, case: RuleContext) -> Right:
    """Return the right with the day on which its part in this register lapses if no further duty is performed.

    The same is done for the parts that an office's silence will open (`Right.tacit`).
    """

    def set_lapse(part: RegisterPart) -> RegisterPart:
        law = case.laws[part.office]
        if right.kind not in law.kinds or not advance_part(part, case.today).is_live:
            return part
        lapses = (
            _find_lapse(duty, DutySchedule(duty.name, right, replace(part, lapse=None), law))
            for duty in right.items.duties
            if duty.office == part.office and duty.name not in {RENEWAL_FEE, ROYALTY}
        )
        first_lapse = min(filter(None, lapses), key=lambda lapse: lapse.day, default=None)
        return replace(part, lapse=first_lapse)

    parts = tuple(set_lapse(part) if part.office == case.office else part for part in right.parts)
    return replace(right, parts=parts, tacit=tuple(map(set_lapse, right.tacit)))


def _find_lapse(duty: Duty, schedule: DutySchedule) -> Lapse | None:
    """Find the lapse that follows if the next instalment is missed. None if there is none, or its day is unknown."""
    missed = find_next_instalment(duty, schedule)
    if missed is None or missed.missing_fact:
        return None
    # The EPO publishes a grant only once the fees are paid (National Law relating to the EPC, VI.A).
    granted_on = schedule.granted_on if schedule.law.has(clauses.FIRST_FEE) else None
    if granted_on and granted_on <= missed.last_day and schedule.find_fact("while") == "pending":
        return None

    date_by_rule = {
        "anniversary": missed.anniversary,
        "due": missed.due_on,
        "grace-end": missed.grace_end,
        "last-day": missed.last_day,
    }
    default_date = None if schedule.law.has(clauses.LAPSE_DAY) else missed.last_day
    last_day_in_force = date_by_rule.get(schedule.find_fact("counts_from"), default_date)
    effective_from = day_after(last_day_in_force) if last_day_in_force else None
    return Lapse(day_after(missed.last_day), effective_from, duty.name)
