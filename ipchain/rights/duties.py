"""The duties that keep a right alive in one register: what falls due when, and the day on which default ends the part.

An office's file states each duty under `registers.KIND.duties.NAME`. A duty counts as done unless the register follows
it (`items.Duty`): since the filing that names it, or since its first payment. So a right that was imported, or filed
under an older law, neither lapses nor owes past fees.

The renewal fee takes its days from the term of protection, and the part ends with that term.

Not here: royalties (`royalties`), the act of paying (`payments`), and what is owed on a day (`accounts`).
"""

from collections.abc import Iterator
from datetime import date
from fractions import Fraction
from itertools import chain, count
from typing import Any, Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.names import OfficeId
from ipchain.rights import clauses
from ipchain.rights.calendar import LAST_DAY, add_term, day_after, day_before, end_of_month, sum_of_terms
from ipchain.rights.grounds import Grounds
from ipchain.rights.items import ANNUAL_FEE, DECLARATION, RENEWAL_FEE, ROYALTY, Duty
from ipchain.rights.law import OfficeLaw
from ipchain.rights.legal_profile import Kind, Term
from ipchain.rights.parts import Lapse, RegisterPart, as_of
from ipchain.rights.right import Right
from ipchain.rights.ruling import RuleContext
from ipchain.rights.settling import protected_on

CURRENCY: Final = "fees.currency"


class Instalment(Struct, frozen=True):
    """One payment of a duty. It is taken from `opens` until `last_day`, and without a surcharge until `plain_until`.

    The surcharge is added again after each day of `rises`. None means that the office's file does not say.
    `anniversary` is the day from which the office's law finds `due_on`, and `grace_end` is `last_day` before closing
    days moved it.
    """

    anniversary: date
    due_on: date
    opens: date | None
    plain_until: date
    last_day: date
    amount: int | None
    surcharge: int | None
    rises: tuple[date, ...] = ()
    grace_end: date | None = None

    def price(self, on: date) -> int | None:
        """What has to be paid on this day."""
        if on <= self.plain_until:
            return self.amount
        times = 1 + sum(day < on for day in self.rises)
        return None if self.amount is None or self.surcharge is None else self.amount + times * self.surcharge


class Schedule(Struct, frozen=True):
    """One duty of one part under its office's law."""

    name: str
    right: Right
    part: RegisterPart
    law: OfficeLaw

    def path(self, key: str) -> str:
        """Where the office's file states a fact of this duty."""
        return f"registers.{self.right.kind.value}.duties.{self.name}.{key}"

    def fact(self, key: str) -> Any:
        """A fact of this duty; None if it is unknown."""
        profile, part = self.law.profile, self.part
        if not profile.transitions:
            return self.law.value(self.path(key))
        fact = profile.for_right(self.right.kind, part.filing_date, part.registered_on).facts.get(self.path(key))
        return fact and fact.value

    def grounds(self, *keys: str, first_day: date | None = None, last_day: date | None = None) -> Grounds:
        """The clause on duties with these facts of this one."""
        paths = map(self.path, keys)
        return self.law.grounds(clauses.DUTIES, self.right.kind, *paths, first_day=first_day, last_day=last_day)

    @property
    def is_known(self) -> bool:
        """True if the office's file says when the duty falls due, or that it never does."""
        due = self.fact("due")
        return self.name == RENEWAL_FEE or due == () or None not in (due, self.fact("runs_from"), self.fact("grace"))

    @property
    def exists(self) -> bool:
        """False if the law has no such duty. Where the file is silent, a right has those that fit its kind."""
        kind, due = self.right.kind, self.fact("due")
        if not self.law.is_known:
            return True
        is_renewed = self.law.kinds[kind].renewable
        if due is not None and self.name != RENEWAL_FEE:
            return bool(due)
        fits = {RENEWAL_FEE: is_renewed, ANNUAL_FEE: not is_renewed, DECLARATION: kind is Kind.TRADE_MARK}
        return fits.get(self.name, kind is Kind.DESIGN)

    def unpaid(self, since: date) -> Iterator[Instalment]:
        """The instalments that fall due from this day on and are not paid, in order."""
        payments = self.right.items.payments
        paid = {one.due_on for one in payments if (one.office, one.duty) == (self.part.office, self.name)}
        for one in self._renewal() if self.name == RENEWAL_FEE else self._by_calendar():
            if one.due_on >= since and one.due_on not in paid:
                yield one

    def _renewal(self) -> Iterator[Instalment]:
        part, law = self.part, self.law.kinds[self.right.kind]
        expires_on = part.expires_on
        if law.renewable and expires_on and not part.shares_term and expires_on < (part.ends_on or LAST_DAY):
            due_on = day_before(expires_on)
            last_day = day_before(part.grace_until or expires_on)
            plain_until = min(self._day(due_on, self.fact("plain_for") or Term(), is_period=True), last_day)
            number = (due_on.year - (part.term_from or part.filed_on).year) // max(law.term.years, 1) - 1
            yield Instalment(due_on, due_on, None, plain_until, last_day, *self._amounts(max(number, 0)))

    def _by_calendar(self) -> Iterator[Instalment]:
        part, granted = self.part, protected_on(as_of(self.part, LAST_DAY))
        filed = self.right.filed_on if part.route == "pct" else part.filed_on
        start = granted if self.fact("runs_from") == "registration" else filed
        owed_while = self.fact("while")
        if not self.is_known or start is None or (owed_while == "protected" and granted is None):
            return
        for number, term in enumerate(self._terms()):
            due_on = self._day(start, term)
            if day_after(add_term(start, term)) >= (part.ends_on or LAST_DAY):
                return
            if granted is not None and owed_while == "pending" and due_on >= granted:
                return
            if granted is not None and owed_while == "protected" and due_on < granted:
                continue
            yield self._instalment(start, term, number)

    def _terms(self) -> Iterator[Term]:
        """How long after its start each instalment falls due."""
        listed, every = self.fact("due"), self.fact("every")
        return chain(listed, (sum_of_terms(listed[-1], every, times) for times in count(1)) if listed and every else ())

    def _instalment(self, start: date, term: Term, number: int) -> Instalment:
        """All days count from the start, so that a short month does not move the later ones."""
        ahead = self.fact("opens")
        opens = self._day(start, sum_of_terms(term, ahead[min(number, len(ahead) - 1)], -1)) if ahead else None
        plain, last = (sum_of_terms(term, self.fact(key) or Term()) for key in ("plain_for", "grace"))
        months = range(1, last.months - plain.months) if self.fact("surcharge_monthly") else ()
        terms = (plain, last, *(sum_of_terms(plain, Term(months=number)) for number in months))
        plain_until, last_day, *rises = (self._day(start, one, is_period=True) for one in terms)
        days = add_term(start, term), self._day(start, term), opens, plain_until, last_day
        return Instalment(*days, *self._amounts(number), tuple(rises), self._day(start, last))

    def _day(self, start: date, term: Term, *, is_period: bool = False) -> date:
        day, falls_on = add_term(start, term), self.fact("falls_on")
        if falls_on == "month-end":
            day = end_of_month(day)
        elif falls_on == "day-before" and day.day == start.day:
            day = day_before(day)
        return self.law.closing.working_day(day) if is_period else day

    def _amounts(self, number: int) -> tuple[int | None, int | None]:
        """The fee and the surcharge of an instalment. A single amount holds for every instalment."""
        amounts, surcharge = self.fact("amount") or (), self.fact("surcharge")
        place = number if len(amounts) > 1 else 0
        amount = amounts[place] + self._for_classes("per_class") if place < len(amounts) else None
        if isinstance(surcharge, Fraction):
            surcharge = None if amount is None else int(amount * surcharge)
        if surcharge is None:
            return amount, None
        surcharge += self._for_classes("surcharge_per_class")
        return amount, min(surcharge, self.fact("surcharge_limit") or surcharge)

    def _for_classes(self, key: str) -> int:
        """The last of the listed amounts holds for all further classes."""
        amounts, classes = self.fact(key) or (0,), max(len(self.right.classes_in(self.part)), 1)
        return sum(amounts[min(place, len(amounts) - 1)] for place in range(classes))


def followed(right: Right, office: OfficeId, name: str) -> Duty | None:
    """The duty of this name, if this register follows it."""
    return next((one for one in right.items.duties if (one.office, one.name) == (office, name)), None)


def next_due(duty: Duty, schedule: Schedule) -> Instalment | None:
    """The first instalment that is not paid. What fell due before the register took the right in counts as paid."""
    return next(schedule.unpaid(max(duty.since, schedule.part.stays[0].since)), None)


def begun(right: Right, name: str, case: RuleContext, office: OfficeId | None = None) -> Right:
    """The right, for which a register follows a duty from today on: that of the entry, unless `office` is another."""
    if followed(right, office or case.office, name):
        return right
    duty = Duty(office or case.office, case.reference, name, case.today)
    return with_lapses(right.with_items(duties=(*right.items.duties, duty)), case)


def with_lapses(right: Right, case: RuleContext) -> Right:
    """The right, whose part in this register ends when a followed duty is missed. So do parts that silence opens."""

    def dated(part: RegisterPart) -> RegisterPart:
        law = case.laws[part.office]
        if right.kind not in law.kinds or not as_of(part, case.today).is_live:
            return part
        duties = (one for one in right.items.duties if one.office == part.office)
        lapses = (
            _lapse(one, Schedule(one.name, right, replace(part, lapse=None), law))
            for one in duties
            if one.name not in {RENEWAL_FEE, ROYALTY}
        )
        return replace(part, lapse=min(filter(None, lapses), key=lambda one: one.day, default=None))

    parts = tuple(dated(part) if part.office == case.office else part for part in right.parts)
    return replace(right, parts=parts, tacit=tuple(map(dated, right.tacit)))


def _lapse(duty: Duty, schedule: Schedule) -> Lapse | None:
    missed = next_due(duty, schedule)
    if missed is None:
        return None
    days = {
        "anniversary": missed.anniversary,
        "due": missed.due_on,
        "grace-end": missed.grace_end,
        "last-day": missed.last_day,
    }
    last = days.get(schedule.fact("counts_from"), None if schedule.law.has(clauses.LAPSE_DAY) else missed.last_day)
    return Lapse(day_after(missed.last_day), last and day_after(last), duty.name)
