"""The legal dates of a right in one register (a *part*), and those of an international registration.

Days are date ordinals. A field that ends a period holds the first day on which the period is over. An international
registration *falls* when it ends together with its basis, the basic application or registration.

`periods` updates these dates for each entry, and `due_dates` checks entries against them.
"""

from msgspec import Struct

from ipchain.checkers.second_reading.duties import Fee, Instalment
from ipchain.checkers.second_reading.legal_days import NEVER, add_term, find_day_after_period, find_day_after_term
from ipchain.checkers.second_reading.office_facts import OfficeFacts, PeriodRules
from ipchain.names import OfficeId
from ipchain.rights.legal_profile import Term


class PartDates(Struct):
    """The legal dates of one right in one register.

    - `stage`: `published` or `protected`, from where time alone moves the part on. Empty if only an entry can.
    - `window_ends`: the end of the opposition period.
    - `began`, `expires`: the start of the first term and the end of the current one. `terms` counts the terms.
    - `longest`: the end of the maximum duration of protection.
    - `follows`: the international registration of a designation. With `shares_term`, it is renewed only through that.
    - `opened`: the day on which the office opened the part.
    """

    law: PeriodRules
    stage: str = ""
    held: str = ""
    """The state in which the part waits for an entry of its office. Empty if it is not waiting."""
    window_limit: int = NEVER
    """The end of a designation's refusal period, which no opposition period outlasts."""
    window_ends: int = NEVER
    expires: int = NEVER
    longest: int = NEVER
    began: int = NEVER
    terms: int = 1
    paid: Term = Term()
    """The total length of all its terms so far."""
    facts: OfficeFacts | None = None
    """The office's law for this right, including transitional law. None for an international term."""
    changed: int = 0
    """The day of the last entry that changed its state. An entry received earlier takes effect after that one."""
    protected: int = NEVER
    """The day of registration or grant. For a published mark, the day on which that comes if nobody opposes."""
    contested: int = NEVER
    """The day since which an opposition has been pending, or had been pending when the part ended."""
    ended: int = NEVER
    """The day on which an entry ended the part."""
    follows: "InternationalRegistration | None" = None
    shares_term: bool = False
    may_lack_classes: bool = False
    """True if a decision or surrender may have removed single classes, which then fell before the rest."""
    filed: int = 0
    opened: int = 0
    lapses: int = NEVER
    """The day on which it lapses for the unpaid instalment `missed`. The lapse is effective from `lapse_counts`."""
    missed: Instalment | None = None
    lapse_counts: int | None = NEVER
    """None if the law does not say."""

    def renewal(self, fee: Fee) -> Instalment | None:
        """Return the instalment that renews the current term, or None if this part has no renewal of its own left."""
        if not self.law.renewable or self.shares_term or self.expires >= min(self.longest, NEVER - 1):
            return None
        last_day = self.expires - 1
        instalment = fee.due(self.terms - 1, last_day, Term())
        surcharge_from = min(instalment.late[0], self.grace_ends)
        return instalment._replace(day=last_day, late=(surcharge_from,), over=self.grace_ends)

    def find_effective_end(self) -> int | None:
        """Return the first day without protection in law, for a part that has expired or lapsed.

        None for a designation, and where the lapse came after the end of the term.
        """
        if self.follows is not None:
            return None
        if self.stage and self.grace_ends < self.lapses:
            return self.expires
        if self.lapses <= self.expires:
            return self.lapse_counts or self.lapses
        return None

    def has_ended_unprotected(self, day: int) -> bool:
        """Return whether this designation fell with its international registration before it was protected."""
        return self.find_fall_day(day) < self.protected

    @property
    def renewal_day(self) -> int:
        """The due date of the renewal: the last day of the term, or before the edition 2027-01 the day after it."""
        return self.expires - 1 if self.law.counts_last_day else self.expires

    @property
    def grace_ends(self) -> int:
        """The end of the grace period for renewal. The last possible term has none."""
        has_grace = self.law.grace is not None and self.law.renewable and self.expires < self.longest
        return find_day_after_period(self.renewal_day, self.law.grace, self.law.closing) if has_grace else self.expires

    def begin_term(self, day: int, registered: int = 0) -> None:
        """Start the first term on `day`. Some laws guarantee a minimum duration after the day `registered`."""
        law = self.law
        earliest_end = self._find_term_end(registered, law.at_least) if law.at_least and registered else 0
        self.began = day
        self.paid = law.term
        self.expires = self._find_term_end(day, law.term)
        if not law.renewable:
            self.expires = max(self.expires, earliest_end)

        may_be_extended = law.renewable or (law.most and not law.at_least)
        self.longest = max(self._find_term_end(day, law.most), earliest_end) if may_be_extended else self.expires

    def renew(self, term: Term) -> None:
        """Add a term. It follows the previous one without a gap, whenever it was paid."""
        self.paid = Term(self.paid.years + term.years, self.paid.months + term.months, self.paid.days + term.days)
        if self.law.counts_last_day:
            new_expiry = self._find_term_end(self.began, self.paid)
        else:
            new_expiry = add_term(self.expires, term)
        self.expires = min(new_expiry, self.longest)
        self.terms += 1

    def is_due(self, day: int) -> bool:
        """Return whether the window for renewal has opened by this day."""
        return add_term(day, self.law.renewal_opens or self.law.term) >= self.renewal_day

    def accepts_renewal(self, day: int) -> bool:
        """Return whether the term can be renewed on this day."""
        return self.law.renewable and self.is_due(day) and day < self.grace_ends and self.expires < self.longest

    def _find_term_end(self, start: int, term: Term | None) -> int:
        law = self.law
        return find_day_after_term(start, term, ends=law.ends) if law.counts_last_day else add_term(start, term)

    def find_fall_day(self, day: int) -> int:
        """Return the day on which the part falls with its international registration, as known on `day`, or `NEVER`."""
        return self.follows.find_fall_day(day) if self.follows else NEVER

    def lives(self, day: int) -> bool:
        """Return whether, on this day, the part has not expired, lapsed or fallen with its basis."""
        return self._find_stage_by_term(day) != "over" and day < min(self.lapses, self.find_fall_day(day))

    def find_stage(self, day: int) -> str:
        """Return the stage that time alone has led to by this day.

        It is `published`, `protected`, `grace`, `over` or `fallen`, and empty if only an entry can move the part.
        """
        fell_on = self.find_fall_day(day)
        if self.stage and fell_on <= day and self._find_stage_by_term(fell_on) != "over":
            return "fallen"
        return self._find_stage_by_term(day)

    def _find_stage_by_term(self, day: int) -> str:
        """Return the stage on this day, disregarding a fall with the basis."""
        if not self.stage or (self.stage == "published" and day < self.window_ends):
            return self.stage

        if self.follows is None or not self.shares_term:
            expires, grace_ends = self.expires, self.grace_ends
        elif self.longest <= self.follows.term.expires:
            expires = grace_ends = self.longest
        else:
            expires, grace_ends = self.follows.term.expires, self.follows.term.grace_ends

        if day < expires:
            return "protected"
        if day < grace_ends:
            return "grace"
        return "over"


class InternationalRegistration(Struct):
    """An international registration under the Madrid or Hague system.

    `keeper` is the office that renews it. It depends on the part with the dates `basis` until the day `independent`.
    `is_at_wipo` means that it was filed directly at WIPO, whose own part then serves as the basis.
    """

    term: PartDates
    keeper: OfficeId
    basis: PartDates
    is_at_wipo: bool
    independent: int
    renounced: int = NEVER

    def renew(self) -> None:
        """Add one term, of the length that its treaty gives."""
        self.term.renew(self.term.law.term)

    def find_fall_day(self, day: int) -> int:
        """Return the day on which it falls with its basis or is renounced, as known on `day`, or `NEVER`."""
        basis = self.basis
        if self.renounced < NEVER:
            return self.renounced
        if self.is_at_wipo:
            return basis.ended

        # An application does not expire. Once it is registered, a term that was over by then has ended it.
        is_pending = basis.stage == "published" and day < basis.window_ends
        runs_out = max(basis.grace_ends, basis.window_ends) if is_pending else basis.grace_ends
        basis_ends = min(runs_out if basis.stage else basis.ended, basis.lapses)

        # A later end also counts if the challenge began, or the term expired, within the dependency period.
        was_protected = basis.protected <= min(basis.ended, basis.lapses)
        expires = basis.expires if was_protected else NEVER
        return basis_ends if min(basis_ends, basis.contested, expires) < self.independent else NEVER
