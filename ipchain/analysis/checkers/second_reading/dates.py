"""The legal dates of a right in one register (a *part*), and those of an international registration.

Days are date ordinals. A field that ends a period holds the first day on which the period is over. An international
registration *falls* when it ends together with its basis, the basic application or registration.

`periods` updates these dates for each entry, and `due_dates` checks entries against them.
"""

from msgspec import Struct

from ipchain.analysis.checkers.second_reading.duties import Fee, Instalment
from ipchain.analysis.checkers.second_reading.legal_days import (
    NEVER,
    add_term,
    find_day_after_period,
    find_day_after_term,
)
from ipchain.analysis.checkers.second_reading.office_facts import OfficeFacts, PeriodRules
from ipchain.foundation.names import OfficeId
from ipchain.rights.office_law.legal_profile import Term


class PartDates(Struct):
    """The legal dates of one right in one register.

    `stage` is `published` or `protected`, from where time alone moves the part on. It is empty if only an entry can.
    `term_start_day` is the start of the first term, `expiry_day` the end of the current one, and `max_expiry_day` the
    end of the maximum duration of protection. `opening_day` is the day on which the office opened the part.
    A designation has an `international_registration`. With `has_international_term`, it is renewed only through that.
    """

    rules: PeriodRules
    stage: str = ""
    waiting_state: str = ""
    """The state in which the part waits for an entry of its office. Empty if it is not waiting."""
    opposition_cutoff_day: int = NEVER
    """The end of a designation's refusal period, which no opposition period outlasts."""
    tacit_grant_day: int = NEVER
    """The end of the refusal period, if that would protect a designation that waits for its office."""
    state_before_tacit_grant: str = ""
    """The `waiting_state` that a tacit grant has ended, until the office confirms that grant."""
    opposition_end_day: int = NEVER
    opposition_start_day: int = 0
    opposition_opening: Term | str | None = None
    """For a Madrid designation, the office's rule on when its opposition period opens. None if it does at once."""
    opposition_length: Term | None = None
    """For a Madrid designation, the length of its opposition period, if the office has one for designations."""
    expiry_day: int = NEVER
    max_expiry_day: int = NEVER
    term_start_day: int = NEVER
    term_count: int = 1
    total_term: Term = Term()
    """The total length of all its terms so far."""
    office_law: OfficeFacts | None = None
    """The office's law for this right, including transitional law. None for an international term."""
    last_change_day: int = 0
    """The day of the last entry that changed its state. An entry received earlier takes effect after that one."""
    registration_day: int = NEVER
    """The day of registration or grant. For a published mark, the day on which that comes if nobody opposes."""
    contested_since_day: int = NEVER
    """The day since which an opposition has been pending, or had been pending when the part ended."""
    was_opposed: bool = False
    termination_day: int = NEVER
    """The day on which an entry ended the part."""
    international_registration: InternationalRegistration | None = None
    has_international_term: bool = False
    last_class_fall_day: int = NEVER
    """The day on which it lost its last class, if no single entry in its register took all that it had."""
    may_lack_classes: bool = False
    """True if a decision or surrender may have removed single classes, which then fell before the rest."""
    filing_day: int = 0
    opening_day: int = 0
    lapse_day: int = NEVER
    """The day on which it lapses for the unpaid instalment `missed_instalment`.

    The lapse is effective from `lapse_effective_day`.
    """
    missed_instalment: Instalment | None = None
    lapse_effective_day: int | None = NEVER
    """None if the law does not say."""

    def find_renewal_instalment(self, fee: Fee) -> Instalment | None:
        """Return the instalment that renews the current term, or None if this part has no renewal of its own left."""
        if (
            not self.rules.renewable
            or self.has_international_term
            or self.expiry_day >= min(self.max_expiry_day, NEVER - 1)
        ):
            return None
        last_day = self.expiry_day - 1
        instalment = fee.build_instalment(self.term_count - 1, last_day, Term())
        surcharge_from = min(instalment.surcharge_days[0], self.grace_end_day)
        return instalment._replace(due_day=last_day, surcharge_days=(surcharge_from,), too_late_day=self.grace_end_day)

    def find_effective_end(self) -> int | None:
        """Return the first day without protection in law, for a part that has expired or lapsed.

        None for a designation, and where the lapse came after the end of the term.
        """
        if self.international_registration is not None:
            return None
        if self.stage and self.grace_end_day < self.lapse_day:
            return self.expiry_day
        if self.lapse_day <= self.expiry_day:
            return self.lapse_effective_day or self.lapse_day
        return None

    def has_ended_unprotected(self, day: int) -> bool:
        """Return whether this designation fell with its international registration before it was protected."""
        return self.find_dependent_end_day(day) < self.registration_day

    @property
    def renewal_day(self) -> int:
        """The due date of the renewal: the last day of the term."""
        return self.expiry_day - 1

    @property
    def grace_end_day(self) -> int:
        """The end of the grace period for renewal. The last possible term has none."""
        has_grace = self.rules.grace is not None and self.rules.renewable and self.expiry_day < self.max_expiry_day
        if not has_grace:
            return self.expiry_day
        return find_day_after_period(self.last_grace_day, Term(), self.rules.closing_days)

    @property
    def last_grace_day(self) -> int:
        """The last day of the grace period, whether or not the office is open on it."""
        if self.rules.renewal_falls_on == "month-end":
            return find_day_after_term(self.renewal_day, self.rules.grace, ends="month-end") - 1
        return add_term(self.renewal_day, self.rules.grace)

    def begin_term(self, day: int, registered: int = 0) -> None:
        """Start the first term on `day`. Some laws guarantee a minimum duration after the day `registered`."""
        law = self.rules
        earliest_end = self._find_term_end(registered, law.at_least) if law.at_least and registered else 0
        self.term_start_day = day
        self.total_term = law.term
        self.expiry_day = self._find_term_end(day, law.term)
        if not law.renewable:
            self.expiry_day = max(self.expiry_day, earliest_end)

        may_be_extended = law.renewable or (law.most and not law.at_least)
        self.max_expiry_day = (
            max(self._find_term_end(day, law.most), earliest_end) if may_be_extended else self.expiry_day
        )

    def renew(self, term: Term) -> None:
        """Add a term. It follows the previous one without a gap, whenever it was paid."""
        self.total_term = Term(
            self.total_term.years + term.years, self.total_term.months + term.months, self.total_term.days + term.days
        )
        self.expiry_day = min(self._find_term_end(self.term_start_day, self.total_term), self.max_expiry_day)
        self.term_count += 1

    def is_renewal_open(self, day: int) -> bool:
        """Return whether a renewal may be requested by this day."""
        return add_term(day, self.rules.renewal_opens or self.rules.term) >= self.renewal_day

    def accepts_renewal(self, day: int) -> bool:
        """Return whether the term can be renewed on this day."""
        return (
            self.rules.renewable
            and self.is_renewal_open(day)
            and day < self.grace_end_day
            and self.expiry_day < self.max_expiry_day
        )

    def _find_term_end(self, start: int, term: Term | None) -> int:
        law = self.rules
        return find_day_after_term(start, term, ends=law.ends)

    def find_dependent_end_day(self, day: int) -> int:
        """Return when it ends with its international registration or its last class, as known on `day`, or `NEVER`."""
        if self.international_registration is None:
            return self.last_class_fall_day
        return min(self.international_registration.find_dependent_end_day(day), self.last_class_fall_day)

    def is_live_on(self, day: int) -> bool:
        """Return whether, on this day, the part has not expired, lapsed or fallen with its basis."""
        return self._find_stage_by_term(day) != "over" and day < min(self.lapse_day, self.find_dependent_end_day(day))

    def find_stage(self, day: int) -> str:
        """Return the stage that time alone has led to by this day.

        It is `published`, `protected`, `grace`, `over` or `fallen`, and empty if only an entry can move the part.
        """
        fell_on = self.find_dependent_end_day(day)
        if self.stage and fell_on <= day and self._find_stage_by_term(fell_on) != "over":
            return "fallen"
        return self._find_stage_by_term(day)

    def _find_stage_by_term(self, day: int) -> str:
        """Return the stage on this day, disregarding a fall with the basis."""
        if not self.stage or (self.stage == "published" and day < self.opposition_end_day):
            return self.stage

        if self.international_registration is None or not self.has_international_term:
            expires, grace_ends = self.expiry_day, self.grace_end_day
        elif self.max_expiry_day <= self.international_registration.term_dates.expiry_day:
            expires = grace_ends = self.max_expiry_day
        else:
            expires, grace_ends = (
                self.international_registration.term_dates.expiry_day,
                self.international_registration.term_dates.grace_end_day,
            )

        if day < expires:
            return "protected"
        if day < grace_ends:
            return "grace"
        return "over"


class InternationalRegistration(Struct):
    """An international registration under the Madrid or Hague system.

    Until `independence_day` it depends on its basis, the part with `basis_dates`. If it was filed directly at WIPO,
    WIPO's own part serves as the basis.
    """

    term_dates: PartDates
    renewing_office: OfficeId
    basis_dates: PartDates
    is_filed_at_wipo: bool
    independence_day: int
    renunciation_day: int = NEVER
    divided_classes: frozenset[int] = frozenset()
    """Its classes, if another right holds the basis. It falls once the basis has lost them all."""
    basis_losses: dict[int, tuple[int, int]] = {}
    """The same object as that basis's `TrackedPart.lost_classes`, so that later losses show here."""

    def renew(self) -> None:
        """Add one term, of the length that its treaty gives."""
        self.term_dates.renew(self.term_dates.rules.term)

    def find_dependent_end_day(self, day: int) -> int:
        """Return the day on which it ends with its basis or is renounced, as known on `day`, or `NEVER`."""
        basis = self.basis_dates
        if self.renunciation_day < NEVER:
            return self.renunciation_day
        if self.is_filed_at_wipo:
            return basis.termination_day

        # An application does not expire. Once it is registered, a term that was over by then has ended it.
        is_pending = basis.stage == "published" and day < basis.opposition_end_day
        runs_out = max(basis.grace_end_day, basis.opposition_end_day) if is_pending else basis.grace_end_day
        basis_ends = min(runs_out if basis.stage else basis.termination_day, basis.lapse_day)

        # A later end also counts if the challenge began, or the term expired, within the dependency period.
        was_protected = basis.registration_day <= min(basis.termination_day, basis.lapse_day)
        expires = basis.expiry_day if was_protected else NEVER
        is_dependent = min(basis_ends, basis.contested_since_day, expires) < self.independence_day
        return min(basis_ends if is_dependent else NEVER, self._find_last_class_loss_day())

    def _find_last_class_loss_day(self) -> int:
        """Return the day on which the last of `divided_classes` fell (Madrid Protocol Art. 6(3), (4)), or `NEVER`."""
        losses = (self.basis_losses.get(nice_class, (NEVER, NEVER)) for nice_class in self.divided_classes)
        return max((ended if began < self.independence_day else NEVER for began, ended in losses), default=NEVER)
