"""How an accepted entry moves the periods of a right. Days are ordinals."""

from typing import Final

from msgspec.structs import replace

from ipchain.checkers.entries import fingerprint_in
from ipchain.checkers.second_reading.dates import Dates, Registration
from ipchain.checkers.second_reading.duties import Fee, as_renewal
from ipchain.checkers.second_reading.legal_days import NEVER, add_term, after_period, after_term
from ipchain.checkers.second_reading.office_facts import OfficeFacts
from ipchain.checkers.second_reading.record import (
    ENDED,
    OVER,
    PENDING,
    STAGES,
    WIPO,
    Asked,
    Book,
    EntryContext,
    Part,
    RightState,
)
from ipchain.names import OfficeId
from ipchain.rights import actions as acts
from ipchain.rights import clauses
from ipchain.rights.legal_profile import Kind, OppositionMode, Term, TermStart

TREATY_TERMS: Final = {"madrid": Term(years=10), "hague": Term(years=5)}
"""Madrid Protocol Art. 6(1) and 7(1); Hague Geneva Act Art. 17."""

_LONGEST_TO_REFUSE: Final = {"madrid": 18, "hague": 12}
"""In months. Madrid Protocol Art. 5(2); Hague Geneva Act Art. 12."""


def follow(act: acts.Action, case: EntryContext) -> None:
    """Apply an accepted entry, before its part has the new state."""
    record, event, dates = case.record, case.event, case.dates
    if dates is not None and event.status_after != case.state:
        dates.changed = max(dates.changed, case.day)
    if dates is not None and event.verb in {"decide", "refuse", "surrender"} and event.status_after not in ENDED:
        dates.may_lack_classes = True
    if record.kind is Kind.SECRET and event.verb not in {"register", "deposit"}:
        record.beside_secret |= {(event.signer, event.reference)}
    match as_renewal(act):
        case acts.Register():
            begin(case.book, record, case.office, Asked(case.day), case.day)
        case acts.Renew():
            _renew(case)
        case acts.Death(day=day):
            _begin_term(dates, TermStart.DEATH, day or case.day)
        case acts.Publish(office=office, reference=reference) if (office, reference) not in record.beside_secret:
            _begin_term(dates, TermStart.PUBLICATION, case.day)
        case acts.Advertise() if dates is not None:
            _advertise(dates, case)
        case acts.Extend() | acts.Answer() | acts.Assign() | acts.License() | acts.Restore():
            pass
        case _ if dates is not None:
            _move(dates, act, case)
        case _:
            pass


def begin(book: Book, record: RightState, office: OfficeId, asked: Asked, today: int) -> Dates:
    """Start the periods of a part that its office takes in today."""
    facts, part = book.laws[office], record.parts[office]
    law = facts.kinds[record.kind]
    dates = part.dates = Dates(law, changed=today, opened=today)
    dates.filed = record.filed if asked.route == "pct" else asked.day  # PCT Art. 11(3)
    if asked.route in TREATY_TERMS:
        dates.follows, dates.shares_term = record.international, law.renewable
        if law.mode is not OppositionMode.NONE and not facts.value(f"{asked.route}.opposition_after_18"):
            dates.window_limit = asked.refusal_over
    if law.mode is OppositionMode.PRE:
        _publish(dates, part, today)
    elif law.is_examined or ("grant" in part.awaits and record.kind not in {Kind.WORK, Kind.SECRET}):
        dates.held = "" if law.is_examined else "filed"
    else:
        _register(dates, part, today)
    _first_term(dates, facts, record.kind, today)
    return dates


def _publish(dates: Dates, part: Part, today: int) -> None:
    """Opposition before registration: its window runs from the publication, and then it is registered."""
    if "advertise" in part.awaits:
        dates.held = "examination" if dates.law.is_examined else "filed"
        return
    _open_window(dates, part, today)
    dates.held = ""
    _await_registration(dates, part)


def _await_registration(dates: Dates, part: Part) -> None:
    """A published right is registered when its window ends, unless it is examined or waits for its grant."""
    if "grant" in part.awaits:
        dates.held = "published"
    elif not dates.law.is_examined:
        dates.stage, dates.protected = "published", dates.window_ends


def _register(dates: Dates, part: Part, today: int) -> None:
    """Protection begins, and with it the window of an opposition after registration."""
    dates.stage, dates.held, dates.protected = "protected", "", dates.changed
    if dates.law.mode is OppositionMode.POST:
        _open_window(dates, part, today)


def _open_window(dates: Dates, part: Part, today: int) -> None:
    ends = NEVER if "advertise" in part.awaits else after_period(today, dates.law.window, dates.law.closing)
    dates.window_ends = min(ends, max(dates.window_limit, today))


def _first_term(dates: Dates, facts: OfficeFacts, kind: Kind, today: int) -> None:
    """Count the first term by the law for a right of its days. From registration, it has no end while that waits."""
    registered = dates.protected if dates.stage and dates.protected < NEVER else today
    dates.facts = facts.for_right(kind, dates.filed, registered)
    law = dates.law = dates.facts.kinds[kind]
    if dates.follows is not None and dates.shares_term:
        dates.begin_term(dates.follows.term.began, registered)
    elif law.term_from is TermStart.FILING:
        dates.begin_term(dates.filed, registered)
    elif law.term_from is TermStart.REGISTRATION and not dates.held:
        dates.begin_term(registered if dates.stage == "published" else today, registered)


def _advertise(dates: Dates, case: EntryContext) -> None:
    """Before the grant, an office with opposition after registration publishes only the application."""
    if dates.law.mode is OppositionMode.PRE:
        _publish(dates, case.part, case.day)
        _first_term(dates, case.book.laws[case.office], case.record.kind, case.day)
    elif dates.law.mode is OppositionMode.POST and case.state not in PENDING:
        _open_window(dates, case.part, case.day)


def _begin_term(dates: Dates | None, start: TermStart, day: int) -> None:
    if dates is not None and dates.law.term_from is start and dates.began == NEVER:
        dates.begin_term(day)


def _move(dates: Dates, act: acts.Action, case: EntryContext) -> None:
    """Follow an entry that may change the state of a part."""
    after, decided = case.event.status_after, case.decided
    goes_on = isinstance(act, acts.Grant) or (isinstance(act, acts.Decide) and not act.upheld)
    if decided is not None and decided.first.ground == "opposition":
        keeps_classes = decided.may_be_partial and after in STAGES and after != "ceased"
        goes_on = (goes_on or keeps_classes) and not decided.is_still_opposed
    elif decided is not None:
        goes_on, dates.contested = False, decided.first.day if after != case.state else dates.contested
    if goes_on:
        _go_on(dates, case)
    elif after != case.state:
        _stop(dates, case)


def _go_on(dates: Dates, case: EntryContext) -> None:
    """It is granted, or no longer opposed. A window that is still open runs on, and a stated grant is waited for."""
    is_open = dates.law.counts_last_day and case.state == "opposed" and case.day < dates.window_ends < NEVER
    dates.contested = NEVER
    if case.state not in PENDING:
        dates.stage = "protected"
    elif is_open or "grant" in case.part.awaits:
        _await_registration(dates, case.part)
    else:
        _register(dates, case.part, case.day)
        _first_term(dates, case.book.laws[case.office], case.record.kind, case.day)


def end_opposition(dates: Dates, case: EntryContext) -> None:
    """An opposition that has lapsed with a part does not come back when that is restored."""
    dates.contested = NEVER
    if case.part.state not in PENDING:
        dates.stage = "protected"
    elif case.part.state == "opposed":
        _await_registration(dates, case.part)


def _stop(dates: Dates, case: EntryContext) -> None:
    """It is opposed or has ended, so that dates no longer move it."""
    after, dates.stage, dates.held = case.event.status_after, "", ""
    if case.state in PENDING:
        dates.protected = NEVER
    if after in {"opposed", "challenged"}:
        dates.contested = dates.changed
    elif after in OVER - {"expired"}:
        dates.ended = dates.changed
    if after == "surrendered":  # Madrid Protocol Art. 6(3): the holder cannot escape a challenge by giving up
        dates.contested = min((dates.contested, *(one.day for one in case.pending if one.ground != "title")))
        if case.office == WIPO and dates.follows is not None:
            dates.follows.renounced = dates.changed


def _renew(case: EntryContext) -> None:
    """Its keeper renews the international term and its own part, each if it is due."""
    dates, international = case.dates, case.record.international
    if international is not None and international.keeper == case.office:
        if international.term.takes_renewal(case.day) and case.day < international.fell(case.day):
            international.renew()
        is_renewable = case.state not in PENDING | ENDED
        if dates is not None and is_renewable and not dates.shares_term and dates.takes_renewal(case.day):
            renew(dates, case)
    elif dates is not None:
        renew(dates, case)


def renew(dates: Dates, case: EntryContext) -> None:
    """A renewal is for the term that a new right gets on the day when the renewal begins."""
    kind = case.record.kind
    dates.renew(case.book.laws[case.office].for_right(kind, dates.expires, dates.expires).kinds[kind].term)


# ---- international registrations ----------------------------------------------------------------


def refusal_over(book: Book, office: OfficeId, kind: Kind, route: str, day: int) -> int:
    """The first day on which an office can no longer refuse a designation of this day."""
    law = book.laws[office]
    if route not in TREATY_TERMS or kind not in law.kinds or office in book.abroad or office in book.courts:
        return NEVER
    months = law.value(f"{route}.refusal_months") or _LONGEST_TO_REFUSE[route]
    return after_period(day, Term(months=months), law.closing)


def independent_from(route: str, case: EntryContext) -> int:
    """The day from which an international registration that is made today no longer falls with its basis."""
    if route == "madrid":
        return after_term(case.day, Term(years=5))  # Madrid Protocol Art. 6(2)
    return 0 if case.law.has(clauses.NO_BASIC_DESIGN) else case.day


def registration(case: EntryContext, origin: OfficeId, route: str) -> Registration:
    """The international registration, made today if there is none. Without WIPO, the first filing stands for it."""
    record, laws, today = case.record, case.book.laws, case.day
    if record.international is not None:
        return record.international
    basis, treaty = record.dates(origin), TREATY_TERMS[route]
    assert basis is not None, record.name
    keeper = WIPO if WIPO in laws and record.kind in laws[WIPO].kinds else origin
    own = laws[keeper].kinds[record.kind]
    term = Dates(replace(own, term=treaty, renewable=True, grace=Term(months=6), most=None, ends="anniversary"))
    term.begin_term(record.filed if keeper == origin else today)
    paid = basis.expires if basis.law.term == treaty and basis.expires < NEVER else None
    while keeper == origin and (
        (term.expires <= today and (paid is None or today < paid))
        or (paid is not None and 2 * paid >= term.expires + add_term(term.expires, treaty) and term.expires < paid)
    ):
        term.renew(treaty)
    record.international = Registration(term, keeper, basis, origin == WIPO, independent_from(route, case))
    return record.international


def rest_on_own_parts(record: RightState) -> None:
    """After a division each right has an international registration of its own (Madrid Protocol Art. 9)."""
    if (international := record.international) is not None:
        basis = record.basic_part
        international.basis = (basis and basis.dates) or international.basis
        for part in record.parts.values():
            if part.dates is not None and part.dates.follows is not None:
                part.dates.follows = international


# ---- duties -------------------------------------------------------------------------------------


def follow_fees(act: acts.Action, case: EntryContext) -> None:
    """Apply an accepted entry to the duties, after its part has the new state."""
    book, record = case.book, case.record
    if isinstance(act, acts.Register):
        for office, name in (*act.duties, *[(case.office, "extension-fee")] * _owes_for_deferment(case)):
            if office in book.laws:
                book.fee(record, office, name).since = case.day
    elif isinstance(act, acts.Pay) and case.dates is not None:
        fee = book.fee(record, case.office, act.duty)
        if due := fee.payable(case.part.life, case.day):
            fee.since, fee.paid = min(fee.since, due.day), due.day
    date_lapse(book, record, case.office)


def _owes_for_deferment(case: EntryContext) -> bool:
    fingerprint = fingerprint_in(case.event.body) if case.record.kind is Kind.DESIGN else None
    is_deferred = fingerprint is not None and fingerprint.terms.release is not None
    return is_deferred and bool(case.fact("duties.extension-fee.due"))


def date_lapse(book: Book, record: RightState, office: OfficeId) -> None:
    """A part that lives lapses with the first instalment that is missed, from the day that its office's law names."""
    dates = record.dates(office)
    if dates is None or (part := record.parts[office]).state in OVER:
        return
    dues = [(due, fee) for fee in fees_at(book, record, office) if (due := fee.next(part.life))]
    dates.lapses, dates.missed, dates.lapse_counts = NEVER, None, NEVER
    if dues:
        due, fee = min(dues, key=lambda one: (one[0].over, one[0].day))
        last = due.named(fee.fact("counts_from"))
        dates.lapses, dates.missed, dates.lapse_counts = due.over, due, last and last + 1


def fees_at(book: Book, record: RightState, office: OfficeId) -> list[Fee]:
    """The duties of a right in one register that an entry has named."""
    return [book.fee(record, office, name) for at, name in record.fees if at == office]
