"""A part: one right in one office's register, with its state and dates.

A part changes state only as its life-cycle table allows, through actions (`moved`) or dates (`as_of`). Windows and
terms exclude their end date. An opposition window runs from publication, or from the grant. The term runs from filing
or from registration, as the office's law says.
"""

from datetime import date

from msgspec import Struct
from msgspec.structs import replace

from ipchain.errors import invariant
from ipchain.names import OfficeId
from ipchain.rights.calendar import LAST_DAY, add_term
from ipchain.rights.law import KindLaw
from ipchain.rights.legal_profile import OppositionMode, TermStart
from ipchain.rights.lifecycle import PHASE, Event, LifeCycle, Phase, State


class Stay(Struct, frozen=True, array_like=True):
    """A state and the legal date on which the part entered it."""

    state: State
    since: date


class Part(Struct, frozen=True):
    """A right's entry in one register.

    `opposable_until` None: no window, or one without a stated end. `expires_on` is the end of the paid term,
    `ends_on` that of the longest one (None: without limit), `grace_until` the end of the grace after the paid
    term (None: no grace). `frozen_by` is empty while dealings are free. `stays` end with the present state; they
    follow from entries and dates, so the state root omits them.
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
    stays: tuple[Stay, ...] = ()

    @property
    def phase(self) -> Phase:
        """Pending, protected or ended."""
        return PHASE[self.state]

    @property
    def is_live(self) -> bool:
        """True while the part is pending or protected."""
        return PHASE[self.state] is not Phase.ENDED

    def allows(self, event: Event) -> bool:
        """True when the table has a row for this event in this state."""
        return self.cycle.row(self.state, event) is not None


def new_office_record(office: OfficeId, law: KindLaw, number: str, filed_on: date, today: date) -> Part:
    """The part of a right that its office takes into the register today."""
    cycle = law.cycle
    state = cycle.opened
    published = law.mode is OppositionMode.PRE or PHASE[state] is Phase.PROTECTED
    opposable_until = _window_end(law, today) if published else None
    starts_on = filed_on
    if law.term_from is TermStart.REGISTRATION:
        # An unopposed application is registered when its window ends. A grant by decision sets the dates again.
        starts_on = (opposable_until or today) if PHASE[state] is Phase.PENDING else today
    expires_on, grace_until, ends_on = _first_term(law, starts_on)
    return Part(
        office=office,
        cycle=cycle,
        state=state,
        number=number,
        filed_on=filed_on,
        opposable_until=opposable_until,
        expires_on=expires_on,
        grace_until=grace_until,
        ends_on=ends_on,
        stays=(Stay(state, today),),
    )


def existing_part(
    part: Part,
    law: KindLaw,
    today: date,
    *,
    published_on: date | None,
    registered_on: date | None,
    expires_on: date | None,
) -> Part:
    """The part of an imported right with its windows and terms. `part` has its state, number and filing date.

    A live right without an expiry date has been renewed until today. An application that is still published after its
    window waits for a decision.
    """
    granted_on = registered_on or part.filed_on
    if part.phase is Phase.ENDED:
        lived = (Stay(_protected_state(part.cycle), registered_on),) if registered_on else ()
        ended = Stay(part.state, min(expires_on or today, today))
        return replace(part, expires_on=expires_on, stays=(*lived, ended))
    if part.phase is Phase.PENDING:
        since = published_on or part.filed_on
        window = _window_end(law, since) if law.mode is OppositionMode.PRE and part.state is State.PUBLISHED else None
        opposable_until = window if window and window > today else None
        granted_on = opposable_until or today
    else:
        since = granted_on
        opposable_until = _window_end(law, granted_on) if law.mode is OppositionMode.POST else None
    paid_until, _, ends_on = _first_term(law, granted_on if law.term_from is TermStart.REGISTRATION else part.filed_on)
    if expires_on is None and part.state is State.IN_GRACE:
        expires_on = today
    while expires_on is None and law.renewable and paid_until <= today and paid_until < (ends_on or LAST_DAY):
        paid_until = min(add_term(paid_until, law.term), ends_on or LAST_DAY)
    expires_on = expires_on or paid_until
    ends_on = ends_on and max(ends_on, expires_on)
    grace_until = _grace_end(law, expires_on, ends_on)
    return replace(
        part,
        opposable_until=opposable_until,
        expires_on=expires_on,
        grace_until=grace_until or (expires_on if part.state is State.IN_GRACE else None),
        ends_on=ends_on,
        stays=(Stay(part.state, since),),
    )


def _protected_state(cycle: LifeCycle) -> State:
    return State.IN_FORCE if State.IN_FORCE in cycle.imported else State.REGISTERED


def declined_part(office: OfficeId, cycle: LifeCycle, today: date) -> Part:
    """The part of a right that its office refused to take in."""
    row = cycle.row(State.NONE, Event.DECLINE)
    invariant(row is not None, "parts.every-table-can-decline", table=cycle.name)
    assert row is not None
    return Part(office, cycle, row.to, "", today, stays=(Stay(row.to, today),))


def moved(part: Part, law: KindLaw, event: Event, today: date) -> Part:
    """The part after an act that its table allows. A grant opens the window where opposition comes after it."""
    row = part.cycle.row(part.state, event)
    invariant(row is not None, "parts.moves-by-rows", state=part.state, event=event)
    assert row is not None
    if row.to is part.state:
        return part
    after = replace(part, state=row.to, stays=(*part.stays, Stay(row.to, today)))
    granted = part.phase is Phase.PENDING and after.phase is Phase.PROTECTED
    if granted and law.term_from is TermStart.REGISTRATION:
        expires_on, grace_until, ends_on = _first_term(law, today)
        after = replace(after, expires_on=expires_on, grace_until=grace_until, ends_on=ends_on)
    if granted and after.allows(Event.OPPOSE):
        after = replace(after, opposable_until=_window_end(law, today))
    return after


def as_of(part: Part, on: date) -> Part:
    """The part on a legal date, after everything that the calendar brought about until then."""
    while True:
        due = _due(part, on)
        if due is None:
            return part
        event, day = due
        row = part.cycle.row(part.state, event)
        assert row is not None, (part.state, event)
        part = replace(part, state=row.to, stays=(*part.stays, Stay(row.to, day)))


def renewed(part: Part, law: KindLaw) -> Part:
    """The part with its paid term moved on by one term, at most to the longest one. It is in force or in grace."""
    assert part.expires_on is not None, part
    expires_on = add_term(part.expires_on, law.term)
    if part.ends_on is not None:
        expires_on = min(expires_on, part.ends_on)
    return replace(part, expires_on=expires_on, grace_until=_grace_end(law, expires_on, part.ends_on))


def _window_end(law: KindLaw, opens_on: date) -> date | None:
    """The day on which opposition is over; None where there is none, or none with a stated end."""
    if law.window is None or law.mode is OppositionMode.NONE:
        return None
    return add_term(opens_on, law.window)


def _grace_end(law: KindLaw, expires_on: date, ends_on: date | None) -> date | None:
    """The end of the grace after a paid term. The last possible term has none: nothing can be renewed any more."""
    can_go_on = law.renewable and (ends_on is None or expires_on < ends_on)
    return add_term(expires_on, law.grace) if can_go_on and law.grace is not None else None


def _first_term(law: KindLaw, starts_on: date) -> tuple[date, date | None, date | None]:
    """Return the ends of the first term, of its grace period and of the longest protection."""
    expires_on = add_term(starts_on, law.term)
    ends_on = None if law.renewable else expires_on
    if law.most is not None:
        ends_on = add_term(starts_on, law.most)
    return expires_on, _grace_end(law, expires_on, ends_on), ends_on


def _due(part: Part, on: date) -> tuple[Event, date] | None:
    """What the calendar has brought about by this date and the part has not gone through yet, and on which day."""
    missed = Event.TERM_PASSED if part.grace_until is None else Event.RENEWAL_MISSED
    for event, due in (
        (Event.WINDOW_PASSED, part.opposable_until),
        (missed, part.expires_on),
        (Event.GRACE_PASSED, part.grace_until),
    ):
        if due is not None and due <= on and part.cycle.row(part.state, event) is not None:
            return event, due
    return None
