"""The periods of a right in one register, and of an international registration. Days are ordinals.

A field that ends a period is the first day on which that is over.

Not here: how entries move them (`periods`), and when an entry misses one (`due_dates`).
"""

from msgspec import Struct

from ipchain.checkers.second_reading.duties import Due, Fee
from ipchain.checkers.second_reading.legal_days import NEVER, add_term, after_period, after_term
from ipchain.checkers.second_reading.office_facts import OfficeFacts, Periods
from ipchain.names import OfficeId
from ipchain.rights.legal_profile import Term


class Dates(Struct):
    """The periods of one right in one register. `stage` is a value of `STAGES`, or empty if no date changes it."""

    law: Periods
    stage: str = ""
    held: str = ""
    """The state in which it waits for an entry of its office, if it does."""
    window_limit: int = NEVER
    """No window for opposition outlasts the time to refuse a designation."""
    window_ends: int = NEVER
    expires: int = NEVER
    longest: int = NEVER
    began: int = NEVER
    terms: int = 1
    paid: Term = Term()
    """The length of all its terms so far."""
    facts: OfficeFacts | None = None
    """The law of its office for a right of its days; None for an international term."""
    changed: int = 0
    """The day of the last entry that changed its state. One that was received before that day follows it."""
    protected: int = NEVER
    """The day of registration or grant. For a published mark, the day on which it comes if nobody opposes."""
    contested: int = NEVER
    """The day since which an opposition is pending, or was when it ended."""
    ended: int = NEVER
    """The day on which an entry ended it."""
    follows: "Registration | None" = None
    shares_term: bool = False
    may_lack_classes: bool = False
    """A decision or surrender may have taken single classes, which then fell before the whole."""
    filed: int = 0
    opened: int = 0
    lapses: int = NEVER
    """The day on which it ends for the instalment `missed`. In law that counts from `lapse_counts`, if known."""
    missed: Due | None = None
    lapse_counts: int | None = NEVER

    def renewal(self, fee: Fee) -> Due | None:
        """The instalment that renews the present term."""
        if not self.law.renewable or self.shares_term or self.expires >= min(self.longest, NEVER - 1):
            return None
        due = fee.due(self.terms - 1, self.expires - 1, Term())
        return due._replace(day=self.expires - 1, late=(min(due.late[0], self.grace_ends),), over=self.grace_ends)

    def ran_out(self) -> int | None:
        """The first day without it in law, once the calendar has ended it. None for a designation."""
        if self.follows is not None:
            return None
        if self.stage and self.grace_ends < self.lapses:
            return self.expires
        return (self.lapse_counts or self.lapses) if self.lapses <= self.expires else None

    def ended_unprotected(self, day: int) -> bool:
        """True for a designation that ended with its international registration before it was protected."""
        return self.fell(day) < self.protected

    @property
    def renewal_day(self) -> int:
        """The day on which the renewal is due: the last of the term, and before 2027-01 the first after it."""
        return self.expires - 1 if self.law.counts_last_day else self.expires

    @property
    def grace_ends(self) -> int:
        """The last possible term has no grace."""
        has_grace = self.law.grace is not None and self.law.renewable and self.expires < self.longest
        return after_period(self.renewal_day, self.law.grace, self.law.closing) if has_grace else self.expires

    def begin_term(self, day: int, registered: int = 0) -> None:
        """Start the first term. Some laws let the last one end no sooner than a time after the registration."""
        law = self.law
        at_least = self._after(registered, law.at_least) if law.at_least and registered else 0
        self.began, self.paid, self.expires = day, law.term, self._after(day, law.term)
        if not law.renewable:
            self.expires = max(self.expires, at_least)
        may_run_on = law.renewable or (law.most and not law.at_least)
        self.longest = max(self._after(day, law.most), at_least) if may_run_on else self.expires

    def renew(self, term: Term) -> None:
        """Add a term. It follows the last one without a gap, whenever it was paid."""
        paid = self.paid = Term(
            self.paid.years + term.years, self.paid.months + term.months, self.paid.days + term.days
        )
        whole = self._after(self.began, paid) if self.law.counts_last_day else add_term(self.expires, term)
        self.expires, self.terms = min(whole, self.longest), self.terms + 1

    def is_due(self, day: int) -> bool:
        """True once the window for renewal has opened."""
        return add_term(day, self.law.renewal_opens or self.law.term) >= self.renewal_day

    def takes_renewal(self, day: int) -> bool:
        """True if the term can be renewed on this day."""
        return self.law.renewable and self.is_due(day) and day < self.grace_ends and self.expires < self.longest

    def _after(self, day: int, term: Term | None) -> int:
        law = self.law
        return after_term(day, term, ends=law.ends) if law.counts_last_day else add_term(day, term)

    def fell(self, day: int) -> int:
        """The day on which it ends with its international registration, as far as is known on this day."""
        return self.follows.fell(day) if self.follows else NEVER

    def lives(self, day: int) -> bool:
        """True unless its term is over on this day, it has lapsed, or it has fallen with its basis."""
        return self._by_term(day) != "over" and day < min(self.lapses, self.fell(day))

    def stage_on(self, day: int) -> str:
        """Where the calendar has taken the right by this day."""
        fell = self.fell(day)
        if self.stage and fell <= day and self._by_term(fell) != "over":
            return "fallen"
        return self._by_term(day)

    def _by_term(self, day: int) -> str:
        if not self.stage or (self.stage == "published" and day < self.window_ends):
            return self.stage
        if self.follows is None or not self.shares_term:
            expires, grace_ends = self.expires, self.grace_ends
        elif self.longest <= self.follows.term.expires:
            expires = grace_ends = self.longest
        else:
            expires, grace_ends = self.follows.term.expires, self.follows.term.grace_ends
        return "protected" if day < expires else "grace" if day < grace_ends else "over"


class Registration(Struct):
    """An international registration: its term, the office that renews it, and the part on which it rests."""

    term: Dates
    keeper: OfficeId
    basis: Dates
    is_at_wipo: bool
    independent: int
    renounced: int = NEVER

    def renew(self) -> None:
        """Add the term of its treaty."""
        self.term.renew(self.term.law.term)

    def fell(self, day: int) -> int:
        """The day on which it ends with its basis, as far as is known on this day."""
        basis = self.basis
        if self.renounced < NEVER:
            return self.renounced
        if self.is_at_wipo:
            return basis.ended
        # An application does not run out. Once it is registered, a term that was over by then has ended it.
        is_pending = basis.stage == "published" and day < basis.window_ends
        runs_out = max(basis.grace_ends, basis.window_ends) if is_pending else basis.grace_ends
        ends = min(runs_out if basis.stage else basis.ended, basis.lapses)
        unrenewed = basis.expires if basis.protected <= min(basis.ended, basis.lapses) else NEVER
        return ends if min(ends, basis.contested, unrenewed) < self.independent else NEVER
