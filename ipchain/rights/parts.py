"""A part: one right in one office's register, with its state and dates.

A part changes state only as its life-cycle table allows, through actions (`moved`) or dates (`as_of`). Each end is
stored as the first day on which the window or term is over. An opposition window runs from publication, or from the
grant. The term runs from filing, from registration or from a later event, as the office's law says.
The functions take today's law, and choose its transitional terms by the days of the part.
"""

from collections.abc import Collection, Iterable
from datetime import date
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.errors import invariant
from ipchain.names import OfficeId
from ipchain.rights.calendar import LAST_DAY, add_term, day_after, day_before, first_day
from ipchain.rights.law import KindLaw, table_for_imports
from ipchain.rights.legal_profile import OppositionMode, Term, TermStart
from ipchain.rights.lifecycle import PHASE, Event, LifeCycle, Phase, State

ADVERTISE: Final = "advertise"
GRANT: Final = "grant"

_BEFORE_REGISTRATION: Final = frozenset({State.FILED, State.PUBLISHED})


class Stay(Struct, frozen=True, array_like=True):
    """A state and the legal date on which the part entered it."""

    state: State
    since: date


class Lapse(Struct, frozen=True, array_like=True):
    """The day on which a part ends unless a duty is done, and the day from which that counts in law, if known."""

    day: date
    counts_from: date | None
    duty: str


class RegisterPart(Struct, frozen=True):
    """A right's entry in one register.

    `opposable_until` None: no window, or one without a stated end. `expires_on` is the end of the paid term,
    `ends_on` that of the longest one (None: without limit), `grace_until` the end of the grace after the paid
    term (None: no grace). `frozen_by` is empty while dealings are free. `stays` end with the present state; they
    follow from entries and dates, so the state root omits them.

    Since the edition 2027-01: `term_from` is the day from which all terms count. `route` is the one
    by which a designation came, `ranks_from` an earlier day that it inherits, and `shares_term` is true if the
    international registration sets its term. `struck` are the classes that the part has lost, each with the day on
    which the proceedings for that began. `lapse` is None while its duties count as done. `is_revoked` is true once a
    decision on a challenge has taken all that was left of it, before its end or after.
    `awaits` are the verbs `advertise` and `grant`, while the office has still to enter what it otherwise does at once.
    Since the edition 2027-02, a national phase keeps the day of its `international_filing`. `entered_stays` counts
    the stays up to one that an entry began, if the calendar was to begin the same one on that day; else it is 0.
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
    term_from: date | None = None
    route: str = ""
    ranks_from: date | None = None
    shares_term: bool = False
    struck: tuple[tuple[int, date], ...] = ()
    lapse: Lapse | None = None
    is_revoked: bool = False
    awaits: tuple[str, ...] = ()
    international_filing: date | None = None
    entered_stays: int = 0

    @property
    def filing_date(self) -> date:
        """The day of filing by which transitional law goes (PCT Art. 11(3))."""
        return self.international_filing or self.filed_on

    @property
    def phase(self) -> Phase:
        """Pending, protected or ended."""
        return PHASE[self.state]

    @property
    def is_live(self) -> bool:
        """True while the part is pending or protected."""
        return PHASE[self.state] is not Phase.ENDED

    @property
    def has_lapsed(self) -> bool:
        """True if a missed duty has ended it."""
        return self.lapse is not None and not self.is_live and self.stays[-1].since == self.lapse.day

    @property
    def has_run_out(self) -> bool:
        """True if its register shows it as given up or over. For a patent, it shows a revocation in the same way."""
        return self.state in {State.SURRENDERED, State.EXPIRED, State.CEASED}

    def is_open_to(self, ground: str) -> bool:
        """True if it lives, or has run out and a decision on this ground could date its loss earlier."""
        return self.is_live or (self.has_run_out and not self.is_revoked and ground in {"invalidity", "non-use"})

    @property
    def registered_on(self) -> date:
        """The first day of protection. Before it, the end of the opposition window, or the day of the latest change."""
        protected = (stay.since for stay in self.stays if PHASE[stay.state] is Phase.PROTECTED)
        return next(protected, self.opposable_until or self.stays[-1].since)

    @property
    def counts_last_day(self) -> bool:
        """True if it was opened under the edition 2027-01 or later. Only such a part keeps the start of its terms."""
        return self.term_from is not None

    def stated(self, over_on: date | None) -> date | None:
        """The day that an office states for one of the ends: since the edition 2027-01 the last day, not the next."""
        return day_before(over_on) if over_on and self.counts_last_day else over_on

    def allows(self, event: Event) -> bool:
        """True when the table has a row for this event in this state."""
        return self.cycle.row(self.state, event) is not None


def new_office_record(office: OfficeId, law: KindLaw, number: str, filed_on: date, today: date) -> RegisterPart:
    """The part of a right that its office takes into the register today."""
    cycle = law.cycle
    state = cycle.opened
    published = law.mode is OppositionMode.PRE or PHASE[state] is Phase.PROTECTED
    opposable_until = _window_end(law, today) if published else None
    # An unopposed application is registered when its window ends. A grant by decision sets the dates again.
    registered_on = (opposable_until or today) if PHASE[state] is Phase.PENDING else today
    law = law.for_right(filed_on, registered_on)
    starts_on = registered_on if law.term_from is TermStart.REGISTRATION else filed_on
    is_open = law.term_from in {TermStart.DEATH, TermStart.PUBLICATION} or not law.is_known
    expires_on, grace_until, ends_on = (None, None, None) if is_open else _first_term(law, starts_on, registered_on)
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
        stays=(Stay(state, today),),
        term_from=starts_on if law.counts_last_day else None,
    )


def awaiting(part: RegisterPart, law: KindLaw, verbs: Collection[str]) -> RegisterPart:
    """A new part whose office advertises or grants it by an entry of its own."""
    is_granted_unasked = part.state in {State.PUBLISHED, State.REGISTERED}
    awaits = tuple(verb for verb in (ADVERTISE, GRANT) if verb in verbs and (verb != GRANT or is_granted_unasked))
    if not awaits or not law.is_known:
        return part
    if (part.state is State.PUBLISHED and ADVERTISE in awaits) or (part.state is State.REGISTERED and GRANT in awaits):
        stays = (Stay(State.FILED, part.stays[0].since),)
        part = replace(part, cycle=table_for_imports(part.cycle), state=State.FILED, stays=stays)
    if part.state is State.FILED or ADVERTISE in awaits:
        part = replace(part, opposable_until=None)
    term_from = law.for_right(part.filing_date, part.registered_on).term_from
    if term_from is TermStart.REGISTRATION and part.state in _BEFORE_REGISTRATION and not part.shares_term:
        part = replace(part, expires_on=None, grace_until=None, ends_on=None)
    return replace(part, awaits=awaits)


def advertised(part: RegisterPart, law: KindLaw, today: date) -> RegisterPart:
    """The part after the publication that it waited for. Its window opens, unless it does so only with the grant."""
    if part.allows(Event.PUBLISH) and law.mode is OppositionMode.PRE:
        part = moved(part, law, Event.PUBLISH, today)
    part = replace(part, awaits=tuple(verb for verb in part.awaits if verb != ADVERTISE))
    if part.phase is Phase.PROTECTED and law.mode is OppositionMode.POST:
        return replace(part, opposable_until=_window_end(law, today))
    return replace(part, opposable_until=_window_end(law, today)) if law.mode is OppositionMode.PRE else part


def with_term_from(part: RegisterPart, law: KindLaw, starts_on: date) -> RegisterPart:
    """The part with a first term that begins on this day."""
    own = law.for_right(part.filing_date, part.registered_on)
    expires_on, grace_until, ends_on = _first_term(own, starts_on, part.registered_on)
    term_from = starts_on if law.counts_last_day else None
    return replace(part, expires_on=expires_on, grace_until=grace_until, ends_on=ends_on, term_from=term_from)


def existing_part(
    part: RegisterPart,
    law: KindLaw,
    today: date,
    *,
    published_on: date | None,
    registered_on: date | None,
    expires_on: date | None,
) -> RegisterPart:
    """The part of an imported right with its windows and terms. `part` has its state, number and filing date.

    A live right without an expiry date has been renewed until today. An application that is still published after its
    window waits for a decision.
    """
    granted_on = registered_on or part.filed_on
    if part.phase is Phase.ENDED:
        lived = (Stay(protected_state(part.cycle), registered_on),) if registered_on else ()
        ended = Stay(part.state, min(expires_on or today, today))
        return replace(part, expires_on=law.over_after(expires_on), stays=(*lived, ended))
    if part.phase is Phase.PENDING:
        since = published_on or part.filed_on
        window = _window_end(law, since) if law.mode is OppositionMode.PRE and part.state is State.PUBLISHED else None
        opposable_until = window if window and window > today else None
        granted_on = opposable_until or today
    else:
        since = granted_on
        opposable_until = _window_end(law, granted_on) if law.mode is OppositionMode.POST else None
    if not law.is_known:  # only what the office states
        over = law.over_after(expires_on)
        term_from = since if law.counts_last_day else None
        return replace(part, expires_on=over, stays=(Stay(part.state, since),), term_from=term_from)
    if law.term_from in {TermStart.DEATH, TermStart.PUBLICATION}:
        over = expires_on and day_after(expires_on)
        return replace(part, expires_on=over, ends_on=over, stays=(Stay(part.state, since),), term_from=since)
    own = law.for_right(part.filing_date, granted_on)
    starts_on = granted_on if own.term_from is TermStart.REGISTRATION else part.filed_on
    paid_until, _, ends_on = _first_term(own, starts_on, granted_on)
    expires_on = law.over_after(expires_on)
    if expires_on is None and part.state is State.IN_GRACE:
        expires_on = today
    while expires_on is None and law.renewable and paid_until <= today and paid_until < (ends_on or LAST_DAY):
        paid_until = min(next_expiry(_for_renewal(law, own, paid_until), paid_until, starts_on), ends_on or LAST_DAY)
    expires_on = expires_on or paid_until
    ends_on = ends_on and max(ends_on, expires_on)
    grace_until = grace_end(law, expires_on, ends_on)
    return replace(
        part,
        opposable_until=opposable_until,
        expires_on=expires_on,
        grace_until=grace_until or (expires_on if part.state is State.IN_GRACE else None),
        ends_on=ends_on,
        stays=(Stay(part.state, since),),
        term_from=starts_on if law.counts_last_day else None,
    )


def protected_state(cycle: LifeCycle) -> State:
    """The state of a protected right that nobody challenges."""
    return State.IN_FORCE if cycle.row(State.IN_FORCE, Event.RENEW) else State.REGISTERED


def declined_part(office: OfficeId, cycle: LifeCycle, today: date) -> RegisterPart:
    """The part of a right that its office refused to take in."""
    row = cycle.row(State.NONE, Event.DECLINE)
    invariant(row is not None, "parts.every-table-can-decline", table=cycle.name)
    assert row is not None
    return RegisterPart(office, cycle, row.to, "", today, stays=(Stay(row.to, today),))


def moved(part: RegisterPart, law: KindLaw, event: Event, today: date) -> RegisterPart:
    """The part after an act that its table allows. A grant opens the window where opposition comes after it."""
    row = part.cycle.row(part.state, event)
    invariant(row is not None, "parts.moves-by-rows", state=part.state, event=event)
    assert row is not None
    if row.to is part.state:
        return part
    after = entering(part, row.to, today)
    granted = part.phase is Phase.PENDING and after.phase is Phase.PROTECTED
    if granted:
        after = replace(after, awaits=tuple(verb for verb in part.awaits if verb != GRANT))
        expected, own = (law.for_right(part.filing_date, day) for day in (part.registered_on, today))
        if own.term_from is TermStart.REGISTRATION:
            after = with_term_from(after, law, today)
        elif own.at_least or own != expected:
            after = with_term_from(after, law, part.term_from or part.filed_on)
    if granted and after.allows(Event.OPPOSE) and ADVERTISE not in after.awaits:
        after = replace(after, opposable_until=_window_end(law, today))
    is_like_calendar = law.keeps_entered and rewound(after) is not after
    return replace(after, entered_stays=len(after.stays)) if is_like_calendar else after


def entering(part: RegisterPart, state: State, day: date) -> RegisterPart:
    """The part in a new state. An act that was received before the last change follows that change."""
    if part.counts_last_day:
        day = max(day, part.stays[-1].since)
    return replace(part, state=state, stays=(*part.stays, Stay(state, day)))


def without_classes(part: RegisterPart, classes: Iterable[int], began_on: date) -> RegisterPart:
    """The part after it has lost some of its classes."""
    return replace(part, struck=(*part.struck, *((number, began_on) for number in sorted(set(classes)))))


def as_of(part: RegisterPart, on: date) -> RegisterPart:
    """The part on a legal date, after everything that the calendar brought about until then."""
    while True:
        due = _due(part, on)
        if due is None:
            return part
        event, day = due
        row = part.cycle.row(part.state, event)
        assert row is not None, (part.state, event)
        part = replace(part, state=row.to, stays=(*part.stays, Stay(row.to, day)))


def rewound(part: RegisterPart, day: date = date.min) -> RegisterPart:
    """The part without the latest changes that the calendar made after this day. `as_of` makes them again."""
    while len(part.stays) > (part.entered_stays or 1) and part.stays[-1].since > day:
        before = replace(part, state=part.stays[-2].state, stays=part.stays[:-1])
        due = _due(before, LAST_DAY)
        row = before.cycle.row(before.state, due[0]) if due else None
        if due is None or row is None or Stay(row.to, due[1]) != part.stays[-1]:
            break
        part = before
    return part


def renewed(part: RegisterPart, law: KindLaw) -> RegisterPart:
    """The part with its paid term moved on by one term, at most to the longest one. It is in force or in grace."""
    assert part.expires_on is not None, part
    law = _for_renewal(law, law.for_right(part.filing_date, part.registered_on), part.expires_on)
    expires_on = next_expiry(law, part.expires_on, part.term_from)
    if part.ends_on is not None:
        expires_on = min(expires_on, part.ends_on)
    return replace(part, expires_on=expires_on, grace_until=grace_end(law, expires_on, part.ends_on))


def _for_renewal(law: KindLaw, own: KindLaw, begins_on: date) -> KindLaw:
    """A right keeps its own law, but a renewal is for the term that a new right gets on the day when it begins."""
    return replace(own, term=law.for_right(begins_on, begins_on).term)


def next_expiry(law: KindLaw, expires_on: date, term_from: date | None) -> date:
    """The end of the term after the one that is over on `expires_on`."""
    term = law.term
    if not law.counts_last_day:
        return add_term(expires_on, term)
    # Terms count from their first start: 29 February comes back, although a term between ended on the 28th.
    if term_from is not None and term == Term(years=term.years):
        years = day_before(expires_on).year - term_from.year
        for paid in (years, years + 1):
            if law.term_over(term_from, Term(years=max(paid, 0))) == expires_on:
                return law.term_over(term_from, Term(years=paid + term.years))
    return day_after(add_term(day_before(expires_on), term))


def first_day_to_renew(law: KindLaw, expires_on: date) -> date:
    """The first day of the office's window for renewal. Where that is unknown, the whole running term counts."""
    return first_day(law.last_day_of(expires_on), law.renewal_opens or law.term)


def _window_end(law: KindLaw, opens_on: date) -> date | None:
    """The day on which opposition is over; None where there is none, or none with a stated end."""
    if law.window is None or law.mode is OppositionMode.NONE:
        return None
    return law.period_over(opens_on, law.window)


def grace_end(law: KindLaw, expires_on: date, ends_on: date | None) -> date | None:
    """The end of the grace after a paid term. The last possible term has none: nothing can be renewed any more."""
    if law.grace is None or not law.renewable or (ends_on is not None and expires_on >= ends_on):
        return None
    return law.period_over(law.last_day_of(expires_on), law.grace)


def _first_term(law: KindLaw, starts_on: date, registered_on: date) -> tuple[date, date | None, date | None]:
    """Return the ends of the first term, of its grace period and of the longest protection."""
    expires_on = law.term_over(starts_on, law.term)
    if law.at_least is not None and not law.renewable:
        expires_on = max(expires_on, law.term_over(registered_on, law.at_least))
        return expires_on, None, expires_on
    ends_on = None if law.renewable else expires_on
    if law.most is not None:
        ends_on = law.term_over(starts_on, law.most)
    return expires_on, grace_end(law, expires_on, ends_on), ends_on


def _due(part: RegisterPart, on: date) -> tuple[Event, date] | None:
    """What the calendar has brought about by this date and the part has not gone through yet, and on which day."""
    missed = Event.TERM_PASSED if part.grace_until is None else Event.RENEWAL_MISSED
    lapses_on = None if part.lapse is None or not part.allows(Event.DUTY_MISSED) else part.lapse.day
    for event, due in (
        (Event.WINDOW_PASSED, None if GRANT in part.awaits else part.opposable_until),
        (missed, part.expires_on),
        (Event.GRACE_PASSED, part.grace_until),
    ):
        if due is not None and due <= on and part.cycle.row(part.state, event) is not None:
            return (Event.DUTY_MISSED, lapses_on) if lapses_on is not None and lapses_on <= due else (event, due)
    return (Event.DUTY_MISSED, lapses_on) if lapses_on is not None and lapses_on <= on else None
