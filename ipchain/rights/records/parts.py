"""A part: one right's entry in one office's register, with its state and dates.

A part changes state only as its life-cycle table allows, through actions (`apply_event`) or dates (`advance_part`). The
end of a period or term is stored as the first day on which it is over. The opposition period runs from publication or
from the grant. The term runs from filing, from registration or from a later event, as the office's law says.

The functions take the current law, and select its transitional terms by the part's dates.
"""

from collections.abc import Collection, Iterable
from datetime import date
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.errors import invariant
from ipchain.foundation.names import Digest, OfficeId
from ipchain.rights.life_cycles.lifecycle import PHASE, Event, LifeCycle, Phase, State
from ipchain.rights.office_law.calendar import LAST_DAY, add_term, day_after, day_before, find_earliest_start
from ipchain.rights.office_law.law import KindLaw, get_import_table
from ipchain.rights.office_law.legal_profile import OppositionMode, Term, TermStart

ADVERTISE: Final = "advertise"
GRANT: Final = "grant"
REFUSE: Final = "refuse"
"""Among the steps that a designation awaits, this says that only a refusal holds back its publication."""

_HAGUE_MINIMUM_YEARS: Final = 15
_BEFORE_REGISTRATION: Final = frozenset({State.FILED, State.PUBLISHED})
_ENDS_OF_APPLICATIONS: Final = frozenset({State.REFUSED, State.REJECTED, State.WITHDRAWN, State.DISCONTINUED})


class StatusChange(Struct, frozen=True, array_like=True):
    """One element of a part's status history: a state, and the legal date on which the part entered it."""

    state: State
    since: date


class Lapse(Struct, frozen=True, array_like=True):
    """The day on which a part lapses unless a duty is fulfilled, and the day the lapse takes legal effect, if known."""

    day: date
    effective_from: date | None
    duty: str


class FreezingOrder(Struct, frozen=True, array_like=True):
    """A freezing order. Its `entry` identifies it in the divisions that inherit it, and is empty before 2027-05."""

    authority: str
    entry: Digest


class MissingDates(Struct, frozen=True, array_like=True, gc=False):
    """What an import did not date: the filing, the end of the term, or `stays` of the status history.

    The part has a stand-in for each, which is not before the true day of an event. No output may show it as a fact.
    """

    imported_on: date = date.min
    filing: bool = False
    term: bool = False
    stays: tuple[StatusChange, ...] = ()

    def __bool__(self) -> bool:
        return self.filing or self.term or bool(self.stays)


NO_MISSING_DATES: Final = MissingDates()


class RegisterPart(Struct, frozen=True):
    """A right's entry in one register.

    `opposable_until`: the end of the opposition period. None if there is none, or if it has no stated end.
    `expires_on`: the end of the paid term.
    `grace_until`: the end of the grace period after the paid term. None if there is none.
    `ends_on`: the end of the longest possible protection. None if it is unlimited.
    `frozen_by`: the authority that has frozen dealings; of several, the first. Empty if none has.
    `status_history`: ends with the present state. It follows from entries and dates, so the state root omits it.
    `term_from`: the day from which all terms count. It and the following fields are used since the edition 2027-01.
    `route`: the route by which a designation came.
    `priority_date`: an earlier priority date that a designation inherits.
    `has_international_term`: whether the international registration sets the term.
    `struck_classes`: the Nice classes that the part has lost, each with the day on which the proceedings began.
    `lapse`: None while the part's duties count as fulfilled.
    `is_revoked`: whether a decision on a challenge has taken all that was left of the part, before its end or after.
    `awaits`: the steps `advertise` and `grant`, while the office has yet to enter what is otherwise automatic.
    `international_filing`: the international filing date of a national phase (since the edition 2027-02).
    `entered_stays`: if an entry made a status change that a date would have made on the same day, the length of
    `status_history` up to and including it; else 0 (since the edition 2027-02). A revocation after the end
    counts as such an entry (since 2027-06).
    `opposable_from`: the first day of an opposition period that does not open at once (since the edition 2027-03).
    `freezing_orders`: the standing orders, oldest first (since the edition 2027-05). Read them with `list_orders`.
    `published_on`: the date of publication that an import states (since the edition 2027-06), or that of a publication
    that did not change the state, such as a patent's (since 2027-07).
    `provisionally_refused_on`: the day of its first provisional refusal (since the edition 2027-07).
    `is_void`: whether it is part of a European patent that has been revoked centrally (since the edition 2027-07).
    `tacit_grant_on`: the end of the refusal period of a designation that awaits its office, until the office grants it.
    `objected_classes`: the classes that its provisional refusals name. Both are used since the edition 2027-08.
    `missing_dates`: what its import did not date (since 2027-08). That follows from the entry, so the root omits it.
    """

    office: OfficeId
    cycle: LifeCycle
    state: State
    number: str
    filed_on: date
    opposable_until: date | None = None
    expires_on: date | None = None
    grace_until: date | None = None
    ends_on: date | None = None
    frozen_by: str = ""
    status_history: tuple[StatusChange, ...] = ()
    term_from: date | None = None
    route: str = ""
    priority_date: date | None = None
    has_international_term: bool = False
    struck_classes: tuple[tuple[int, date], ...] = ()
    lapse: Lapse | None = None
    is_revoked: bool = False
    awaits: tuple[str, ...] = ()
    international_filing: date | None = None
    entered_stays: int = 0
    opposable_from: date | None = None
    freezing_orders: tuple[FreezingOrder, ...] = ()
    published_on: date | None = None
    provisionally_refused_on: date | None = None
    is_void: bool = False
    tacit_grant_on: date | None = None
    objected_classes: tuple[int, ...] = ()
    missing_dates: MissingDates = NO_MISSING_DATES

    @property
    def known_filing_date(self) -> date | None:
        """`filed_on`, unless that is a stand-in."""
        return None if self.missing_dates.filing else self.filed_on

    @property
    def is_undated(self) -> bool:
        """Whether its filing or a stay has a stand-in, so that no time can be measured from them."""
        return self.missing_dates.filing or bool(self.missing_dates.stays)

    def get_known_day(self, stay: StatusChange) -> date | None:
        """Return the day of a stay in the status history, unless that is a stand-in."""
        return None if stay in self.missing_dates.stays else stay.since

    @property
    def filing_date(self) -> date:
        """The filing date that decides which transitional law applies (PCT Art. 11(3))."""
        return self.international_filing or self.filed_on

    @property
    def phase(self) -> Phase:
        """Pending, protected or ended."""
        return PHASE[self.state]

    @property
    def is_live(self) -> bool:
        """Whether the part is pending or protected."""
        return PHASE[self.state] is not Phase.ENDED

    @property
    def awaits_decision(self) -> bool:
        """Whether the part is an application that no opposition period will register."""
        return self.phase is Phase.PENDING and (self.opposable_until is None or GRANT in self.awaits)

    @property
    def is_granted_tacitly(self) -> bool:
        """Whether the end of the refusal period has protected it, and its office has yet to confirm that."""
        return self.tacit_grant_on is not None and self.phase is Phase.PROTECTED

    def was_live_on(self, day: date) -> bool:
        """Return whether the part was pending or protected at the end of a past day."""
        states = [stay.state for stay in self.status_history if stay.since <= day]
        return bool(states) and PHASE[states[-1]] is not Phase.ENDED

    @property
    def has_ended_as_application(self) -> bool:
        """Whether the part has ended without ever being in force.

        An imported part may have no history before its end. Then only its state can tell.
        """
        phases = {PHASE[stay.state] for stay in self.status_history}
        if self.is_live or Phase.PROTECTED in phases:
            return False
        return Phase.PENDING in phases or self.state in _ENDS_OF_APPLICATIONS

    @property
    def has_lapsed(self) -> bool:
        """Whether the part has ended because a duty was missed."""
        if self.is_void:
            return False
        return self.lapse is not None and not self.is_live and self.status_history[-1].since == self.lapse.day

    @property
    def is_surrendered_or_expired(self) -> bool:
        """Whether the register shows the part as surrendered or expired. A revoked patent shows the same state."""
        return self.state in {State.SURRENDERED, State.EXPIRED, State.CEASED}

    def is_challengeable_on(self, ground: str) -> bool:
        """Return whether it is live, or else surrendered or expired and this ground could end it earlier."""
        return self.is_live or (
            self.is_surrendered_or_expired and not self.is_revoked and ground in {"invalidity", "non-use"}
        )

    @property
    def registered_on(self) -> date:
        """The first day of protection. Until then, the end of the opposition period, or else the latest change."""
        protected_days = (stay.since for stay in self.status_history if PHASE[stay.state] is Phase.PROTECTED)
        return next(protected_days, self.opposable_until or self.status_history[-1].since)

    @property
    def opposition_opened_on(self) -> date:
        """The day of the publication or registration that opened it to opposition. `date.max` if that is to come."""
        stays = (stay for stay in self.status_history if stay.state is not State.FILED)
        return next((stay.since for stay in stays if stay.state is not State.EXAMINATION), date.max)

    @property
    def was_opposed_as_application(self) -> bool:
        """Whether it was opposed before its registration."""
        return any(stay.state is State.OPPOSED for stay in self.status_history)

    @property
    def counts_last_day(self) -> bool:
        """Whether the part was opened under the edition 2027-01 or later. Only such a part stores `term_from`."""
        return self.term_from is not None

    def to_stated_expiry(self, over_on: date | None) -> date | None:
        """Convert a stored end to the day that an office states: since the edition 2027-01, the last day before it."""
        return day_before(over_on) if over_on and self.counts_last_day else over_on

    def list_orders(self) -> tuple[FreezingOrder, ...]:
        """List the standing freezing orders, including one that was entered under an earlier edition."""
        if self.frozen_by and not self.freezing_orders:
            return (FreezingOrder(self.frozen_by, Digest(b"")),)
        return self.freezing_orders

    def with_orders(self, orders: Iterable[FreezingOrder]) -> RegisterPart:
        """Return the part with exactly these freezing orders."""
        orders = tuple(orders)
        return replace(self, frozen_by=orders[0].authority if orders else "", freezing_orders=orders)

    def allows(self, event: Event) -> bool:
        """Return whether the life-cycle table permits this event in the present state."""
        return self.cycle.find_row(self.state, event) is not None


def open_part(office: OfficeId, law: KindLaw, number: str, filed_on: date, today: date) -> RegisterPart:
    """Open the part of a right that the office enters in its register today."""
    cycle = law.life_cycle
    state = cycle.initial_state
    is_published = law.opposition_mode is OppositionMode.PRE or PHASE[state] is Phase.PROTECTED
    opposable_until = _compute_opposition_end(law, today) if is_published else None
    # An unopposed application is registered when its opposition period ends. A grant by decision resets the dates.
    registered_on = (opposable_until or today) if PHASE[state] is Phase.PENDING else today

    law = law.apply_transitional_law(filed_on, registered_on)
    starts_on = registered_on if law.term_from is TermStart.REGISTRATION else filed_on
    if law.term_from in {TermStart.DEATH, TermStart.PUBLICATION} or not law.is_known:
        expires_on = grace_until = ends_on = None
    else:
        expires_on, grace_until, ends_on = _compute_first_term(law, starts_on, registered_on)
    return RegisterPart(
        office=office,
        cycle=cycle,
        state=state,
        number=number,
        filed_on=filed_on,
        opposable_until=opposable_until,
        expires_on=expires_on,
        grace_until=grace_until,
        ends_on=ends_on,
        status_history=(StatusChange(state, today),),
        term_from=starts_on if law.counts_last_day else None,
        opposable_from=law.compute_first_day_to_oppose(today) if opposable_until else None,
    )


def defer_office_steps(part: RegisterPart, law: KindLaw, verbs: Collection[str]) -> RegisterPart:
    """Make a new part wait for the office's own entries for these verbs: `advertise`, `grant`, or both."""
    is_grant_automatic = part.state in {State.PUBLISHED, State.REGISTERED}
    deferrable_verbs = (ADVERTISE, GRANT) if is_grant_automatic else (ADVERTISE,)
    awaits = tuple(verb for verb in deferrable_verbs if verb in verbs)
    if not awaits or not law.is_known:
        return part

    is_published_too_early = part.state is State.PUBLISHED and ADVERTISE in awaits
    is_registered_too_early = part.state is State.REGISTERED and GRANT in awaits
    if is_published_too_early or is_registered_too_early:
        stays = (StatusChange(State.FILED, part.status_history[0].since),)
        part = replace(part, cycle=get_import_table(part.cycle), state=State.FILED, status_history=stays)
    if part.state is State.FILED or ADVERTISE in awaits:
        part = replace(part, opposable_until=None, opposable_from=None)

    term_from = law.apply_transitional_law(part.filing_date, part.registered_on).term_from
    awaits_term = term_from is TermStart.REGISTRATION and part.state in _BEFORE_REGISTRATION
    if awaits_term and not has_international_start(part, law):
        part = replace(part, expires_on=None, grace_until=None, ends_on=None)
    return replace(part, awaits=awaits)


def apply_publication(part: RegisterPart, law: KindLaw, today: date) -> RegisterPart:
    """Apply the publication that the part awaited. It opens the opposition period, unless that awaits the grant."""
    if part.allows(Event.PUBLISH) and law.opposition_mode is OppositionMode.PRE:
        part = apply_event(part, law, Event.PUBLISH, today)
    elif law.keeps_publication_day:
        part = replace(part, published_on=today)
    part = replace(part, awaits=tuple(verb for verb in part.awaits if verb != ADVERTISE))

    follows_grant = part.phase is Phase.PROTECTED and law.opposition_mode is OppositionMode.POST
    is_opposable = follows_grant or law.opposition_mode is OppositionMode.PRE
    return open_opposition_period(part, law, today) if is_opposable else part


def has_international_start(part: RegisterPart, law: KindLaw) -> bool:
    """Return whether a designation's longest term runs from the international registration (Geneva Act Art. 17(3)(a)).

    A single national term of more than 15 years from registration applies as it is (Art. 17(3)(b)).
    """
    if not part.has_international_term or not law.keeps_international_start:
        return part.has_international_term
    law = law.apply_transitional_law(part.filing_date, part.registered_on)
    return law.renewable or law.term_from is not TermStart.REGISTRATION or law.term.years <= _HAGUE_MINIMUM_YEARS


def start_first_term(part: RegisterPart, law: KindLaw, starts_on: date) -> RegisterPart:
    """Return the part with a first term that begins on this day."""
    applicable_law = law.apply_transitional_law(part.filing_date, part.registered_on)
    expires_on, grace_until, ends_on = _compute_first_term(applicable_law, starts_on, part.registered_on)
    term_from = starts_on if law.counts_last_day else None
    return replace(part, expires_on=expires_on, grace_until=grace_until, ends_on=ends_on, term_from=term_from)


def complete_imported_part(
    part: RegisterPart,
    law: KindLaw,
    today: date,
    *,
    published_on: date | None,
    registered_on: date | None,
    expires_on: date | None,
) -> RegisterPart:
    """Add the periods and terms to the part of an imported right. `part` has only its state, number and filing date.

    A live right without an expiry date is taken to have been renewed until today. An application that is still
    published after its opposition period waits for a decision.
    """
    if part.phase is Phase.ENDED:
        protected_stays = (StatusChange(get_protected_state(part.cycle), registered_on),) if registered_on else ()
        final_stay = StatusChange(part.state, min(expires_on or today, today))
        return replace(
            part, expires_on=law.from_stated_expiry(expires_on), status_history=(*protected_stays, final_stay)
        )

    if part.phase is Phase.PENDING:
        since = published_on or part.filed_on
        is_opposable = law.opposition_mode is OppositionMode.PRE and part.state is State.PUBLISHED
        opposition_end = _compute_opposition_end(law, since) if is_opposable else None
        opposable_until = opposition_end if opposition_end and opposition_end > today else None
        granted_on = opposable_until or today
    else:
        since = granted_on = registered_on or part.filed_on
        opposable_until = (
            _compute_opposition_end(law, granted_on) if law.opposition_mode is OppositionMode.POST else None
        )
    stays = (StatusChange(part.state, since),)

    # In these two cases no term can be computed, so only the expiry date that the office states counts.
    if not law.is_known:
        term_from = since if law.counts_last_day else None
        return replace(part, expires_on=law.from_stated_expiry(expires_on), status_history=stays, term_from=term_from)
    if law.term_from in {TermStart.DEATH, TermStart.PUBLICATION}:
        term_end = expires_on and day_after(expires_on)
        return replace(part, expires_on=term_end, ends_on=term_end, status_history=stays, term_from=since)

    applicable_law = law.apply_transitional_law(part.filing_date, granted_on)
    starts_on = granted_on if applicable_law.term_from is TermStart.REGISTRATION else part.filed_on
    paid_until, _, ends_on = _compute_first_term(applicable_law, starts_on, granted_on)
    expires_on = law.from_stated_expiry(expires_on)
    if expires_on is None and part.state is State.IN_GRACE:
        expires_on = today
    elif expires_on is None:
        latest_end = ends_on or LAST_DAY
        while law.renewable and paid_until <= today and paid_until < latest_end:
            renewal_law = _select_renewal_law(law, applicable_law, paid_until)
            paid_until = min(compute_next_expiry(renewal_law, paid_until, starts_on), latest_end)
        expires_on = paid_until

    ends_on = ends_on and max(ends_on, expires_on)
    grace_until = compute_grace_end(law, expires_on, ends_on)
    return replace(
        part,
        opposable_until=opposable_until,
        expires_on=expires_on,
        grace_until=grace_until or (expires_on if part.state is State.IN_GRACE else None),
        ends_on=ends_on,
        status_history=stays,
        term_from=starts_on if law.counts_last_day else None,
    )


def get_protected_state(cycle: LifeCycle) -> State:
    """Return the state that this table uses for a protected right that nobody has opposed."""
    return State.IN_FORCE if cycle.find_row(State.IN_FORCE, Event.RENEW) else State.REGISTERED


def build_declined_part(office: OfficeId, cycle: LifeCycle, today: date) -> RegisterPart:
    """Build the part of a right that the office refused to accept."""
    row = cycle.find_row(State.NONE, Event.DECLINE)
    invariant(row is not None, "parts.every-table-can-decline", table=cycle.name)
    assert row is not None
    return RegisterPart(office, cycle, row.next_state, "", today, status_history=(StatusChange(row.next_state, today),))


def apply_event(part: RegisterPart, law: KindLaw, event: Event, today: date) -> RegisterPart:
    """Apply an event that the part's table allows. A grant opens the period for post-grant opposition, if any."""
    row = part.cycle.find_row(part.state, event)
    invariant(row is not None, "parts.moves-by-rows", state=part.state, event=event)
    assert row is not None
    if row.next_state is part.state:
        return part
    updated_part = enter_state(part, row.next_state, today)

    is_grant = part.phase is Phase.PENDING and updated_part.phase is Phase.PROTECTED
    if is_grant:
        updated_part = confirm_grant(updated_part)
        # The term was computed for the expected day of registration. The actual day may change it.
        expected_law = law.apply_transitional_law(part.filing_date, part.registered_on)
        applicable_law = law.apply_transitional_law(part.filing_date, today)
        keeps_start = law.keeps_international_start and has_international_start(part, law) and part.ends_on is not None
        if applicable_law.term_from is TermStart.REGISTRATION and not keeps_start:
            is_backdated = law.registers_from_opposition_end and part.was_opposed_as_application
            starts_on = min(part.opposable_until or today, today) if is_backdated else today
            updated_part = start_first_term(updated_part, law, starts_on)
        elif applicable_law.at_least or applicable_law != expected_law:
            updated_part = start_first_term(updated_part, law, part.term_from or part.filed_on)
        if updated_part.allows(Event.OPPOSE) and ADVERTISE not in updated_part.awaits:
            updated_part = open_opposition_period(updated_part, law, today)

    looks_date_driven = law.preserves_entered_changes and rewind_part(updated_part) is not updated_part
    if looks_date_driven:
        return replace(updated_part, entered_stays=len(updated_part.status_history))
    return updated_part


def confirm_grant(part: RegisterPart) -> RegisterPart:
    """Return a protected part as its office's grant leaves it: with no objection or grant outstanding."""
    return replace(part, awaits=tuple(verb for verb in part.awaits if verb != GRANT), tacit_grant_on=None)


def enter_state(part: RegisterPart, state: State, day: date) -> RegisterPart:
    """Put the part into a new state. An act that was received before the last change is dated to that change."""
    if part.counts_last_day:
        day = max(day, part.status_history[-1].since)
    return replace(part, state=state, status_history=(*part.status_history, StatusChange(state, day)))


def strike_classes(part: RegisterPart, classes: Iterable[int], began_on: date) -> RegisterPart:
    """Strike these Nice classes from the part. `began_on` is the day on which the proceedings began."""
    return replace(
        part, struck_classes=(*part.struck_classes, *((number, began_on) for number in sorted(set(classes))))
    )


def advance_part(part: RegisterPart, on: date) -> RegisterPart:
    """Return the part as of a legal date, with all date-driven changes until then applied."""
    while True:
        due = _find_due_event(part, on)
        if due is None:
            return part
        event, day = due
        row = part.cycle.find_row(part.state, event)
        assert row is not None, (part.state, event)
        if event is Event.GRANT:  # a tacit grant opens no opposition period
            part = replace(part, opposable_until=day)
        part = replace(
            part, state=row.next_state, status_history=(*part.status_history, StatusChange(row.next_state, day))
        )


def rewind_part(part: RegisterPart, day: date = date.min) -> RegisterPart:
    """Undo the part's latest date-driven changes after this day. `advance_part` applies them again."""
    while len(part.status_history) > (part.entered_stays or 1) and part.status_history[-1].since > day:
        previous_part = replace(part, state=part.status_history[-2].state, status_history=part.status_history[:-1])
        due = _find_due_event(previous_part, LAST_DAY)
        if due is None:
            break
        event, due_on = due
        row = previous_part.cycle.find_row(previous_part.state, event)
        if row is None or StatusChange(row.next_state, due_on) != part.status_history[-1]:
            break
        part = previous_part
    return part


def renew_term(part: RegisterPart, law: KindLaw) -> RegisterPart:
    """Extend the paid term by one term, at most to the longest protection. The part must be in force or in grace."""
    assert part.expires_on is not None, part
    law = _select_renewal_law(law, law.apply_transitional_law(part.filing_date, part.registered_on), part.expires_on)
    expires_on = compute_next_expiry(law, part.expires_on, part.term_from)
    if part.ends_on is not None:
        expires_on = min(expires_on, part.ends_on)
    return replace(part, expires_on=expires_on, grace_until=compute_grace_end(law, expires_on, part.ends_on))


def _select_renewal_law(law: KindLaw, applicable_law: KindLaw, begins_on: date) -> KindLaw:
    """Keep the right's own law, but with the term that a new right would get on the day when the renewal begins."""
    return replace(applicable_law, term=law.apply_transitional_law(begins_on, begins_on).term)


def compute_next_expiry(law: KindLaw, expires_on: date, term_from: date | None) -> date:
    """Compute the end of the term that follows the one that is over on `expires_on`."""
    term = law.term
    if not law.counts_last_day:
        return add_term(expires_on, term)
    # Terms count from the start of the first, so 29 February returns even if an intermediate term ended on the 28th.
    if term_from is not None and term == Term(years=term.years):
        years = day_before(expires_on).year - term_from.year
        for paid_years in (years, years + 1):
            if law.compute_day_after_term(term_from, Term(years=max(paid_years, 0))) == expires_on:
                return law.compute_day_after_term(term_from, Term(years=paid_years + term.years))
    return day_after(add_term(day_before(expires_on), term))


def compute_first_renewal_day(law: KindLaw, expires_on: date) -> date:
    """Compute the first day on which renewal can be requested. If the law is silent, the whole current term is open."""
    return find_earliest_start(law.to_stated_expiry(expires_on), law.renewal_opens or law.term)


def open_opposition_period(part: RegisterPart, law: KindLaw, published_on: date) -> RegisterPart:
    """Open the opposition period that a publication or grant on this day starts."""
    law = law.for_route(part.route)
    opposable_until = _compute_opposition_end(law, published_on)
    opposable_from = law.compute_first_day_to_oppose(published_on) if opposable_until else None
    return replace(part, opposable_until=opposable_until, opposable_from=opposable_from)


def _compute_opposition_end(law: KindLaw, published_on: date) -> date | None:
    """Compute the first day after the opposition period. None if there is no opposition, or no stated end to it."""
    length = law.find_opposition_length(published_on)
    if length is None or law.opposition_mode is OppositionMode.NONE:
        return None
    first_day = law.compute_first_day_to_oppose(published_on)
    if first_day is None:
        return law.compute_day_after_period(published_on, length)
    return law.compute_day_after_period(law.compute_nominal_opposition_end(first_day, length), Term())


def compute_grace_end(law: KindLaw, expires_on: date, ends_on: date | None) -> date | None:
    """Compute the end of the grace period after a paid term. None if there is none, as after the last possible term."""
    if law.grace is None or not law.renewable or (ends_on is not None and expires_on >= ends_on):
        return None
    nominal_end = law.compute_nominal_grace_end(law.to_stated_expiry(expires_on), law.grace)
    return law.compute_day_after_period(nominal_end, Term())


def _compute_first_term(law: KindLaw, starts_on: date, registered_on: date) -> tuple[date, date | None, date | None]:
    """Return the ends of the first term, of its grace period and of the longest protection."""
    expires_on = law.compute_day_after_term(starts_on, law.term)
    if law.at_least is not None and not law.renewable:
        expires_on = max(expires_on, law.compute_day_after_term(registered_on, law.at_least))
        return expires_on, None, expires_on
    ends_on = None if law.renewable else expires_on
    if law.most is not None:
        ends_on = law.compute_day_after_term(starts_on, law.most)
    return expires_on, compute_grace_end(law, expires_on, ends_on), ends_on


def _find_due_event(part: RegisterPart, on: date) -> tuple[Event, date] | None:
    """Find the part's next date-driven event, with its day. Return None if none is due by the date `on`."""
    expiry_event = Event.TERM_PASSED if part.grace_until is None else Event.RENEWAL_MISSED
    lapses_on = None if part.lapse is None or not part.allows(Event.DUTY_MISSED) else part.lapse.day
    tacit_grant_on = part.tacit_grant_on
    if tacit_grant_on is not None:  # an opposition, or the time for one, can outlast the refusal period
        tacit_grant_on = max(tacit_grant_on, part.opposable_until or date.min, part.status_history[-1].since)
    for event, due_on in (
        (Event.GRANT, tacit_grant_on),
        (Event.OPPOSITION_PERIOD_PASSED, tacit_grant_on if GRANT in part.awaits else part.opposable_until),
        (expiry_event, part.expires_on),
        (Event.GRACE_PASSED, part.grace_until),
    ):
        if due_on is not None and due_on <= on and part.cycle.find_row(part.state, event) is not None:
            if lapses_on is not None and lapses_on <= due_on:
                return Event.DUTY_MISSED, lapses_on
            return event, due_on
    if lapses_on is not None and lapses_on <= on:
        return Event.DUTY_MISSED, lapses_on
    return None
