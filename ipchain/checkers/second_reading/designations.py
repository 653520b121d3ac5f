"""Follows the designations of a right: by which route they go, and how an answer or silence opens their part."""

from collections.abc import Container, Iterable
from copy import deepcopy
from typing import Final

from msgspec.structs import replace

from ipchain.checkers.second_reading import periods, priority, proceedings
from ipchain.checkers.second_reading.office_facts import get_fact_value
from ipchain.checkers.second_reading.record import (
    PENDING,
    STAGES,
    WIPO,
    Asked,
    Book,
    EntryContext,
    Part,
    RightState,
    awaited_at,
)
from ipchain.names import OfficeId
from ipchain.rights import actions as acts
from ipchain.rights import clauses

_USUAL_ROUTE: Final = {"trade-mark": "madrid", "patent": "pct", "design": "hague"}


def route_of(act: acts.Extend, case: EntryContext) -> str:
    """The route that an extension names, or the usual one of its kind."""
    return act.route or _USUAL_ROUTE.get(case.event.kind, "")


def route_to(office: OfficeId, act: acts.Extend, case: EntryContext) -> str:
    """The route by which an extension reaches an office; empty for a direct one."""
    route, law = route_of(act, case), case.book.laws[office]
    is_outside = not law.profile.is_known or (route != "pct" and law.value(f"{route}.member") is False)
    return "" if not law.profile.has(clauses.ROUTES) or route == "direct" or is_outside else route


def shuts_out(route: str, homes: Iterable[tuple[str, str]], parties: Container[str], case: EntryContext) -> bool:
    """True if one of these parties has no link to a member (Madrid Protocol Art. 2(1); Hague Geneva Act Art. 3)."""
    outside = get_fact_value(case.law.fact(f"{route}.non_members")) or ()
    return any(party in parties and home in outside for party, home in homes)


def as_meant(act: acts.Extend, case: EntryContext) -> acts.Extend:
    """An extension that names no route is direct if its office's law is unknown, or the treaty is closed to it."""
    is_closed = shuts_out(route_of(act, case), act.homes, case.record.parties, case) and WIPO not in act.to
    is_direct = not act.route and (is_closed or not case.book.laws[case.event.signer].profile.is_known)
    return replace(act, route="direct") if is_direct else act


def designate(act: acts.Extend, case: EntryContext) -> None:
    """Follow an accepted extension."""
    book, record = case.book, case.record
    if book.has(clauses.ROUTES) and act.route != "direct" and case.event.kind in {"trade-mark", "design"}:
        case.family.designated |= set(act.to)
    if not record.has_parts:
        record.asked |= dict.fromkeys(act.to, Asked(case.day))
        return
    for office in act.to:
        route = route_to(office, act, case)
        over = periods.refusal_over(book, office, record.kind, route, case.day)
        asked = Asked(case.day, route, refusal_over=over, awaits=awaited_at(office, act.awaits))
        record.asked[office] = priority.of_designation(act, asked, case)
        if route in periods.TREATY_TERMS and not record.treaty:
            record.treaty, record.basis = route, case.office
            if case.office != WIPO:
                record.independent = periods.independent_from(route, case)
            if case.dates is None:
                record.leave("periods-unknown", contents=False)
            else:
                periods.registration(case, case.office, route)


def accept_tacitly(record: RightState, book: Book) -> None:
    """Protect the right wherever the time to refuse it is over (Madrid Protocol Art. 4(1)(a), 5(5))."""
    for office, asked in record.asked.items():
        over = asked.refusal_over
        if over <= book.today and not record.is_protected_by_silence(office):
            record.parts[office] = replace(asked.part("registered"), protected_by_silence=over, awaits=frozenset())
            if not record.periods_gap:
                dates = periods.begin(book, record, office, asked, over)
                dates.stage, dates.window_ends, dates.protected = "protected", over, over
                periods.date_lapse(book, record, office)


def answer(act: acts.Answer, case: EntryContext) -> Asked | None:
    """Follow an accepted answer. Returns the designation for which it opens a part; nothing passes to that."""
    record, office, after = case.record, case.office, case.event.status_after
    is_silent, asked = record.is_protected_by_silence(office), record.asked.pop(office, None)
    opens = record.has_parts and not is_silent
    is_fresh = opens and asked is not None and not asked.inherits and case.law.has(clauses.FRESH_PART)
    if is_fresh or (case.state and (opens or case.state != after)):
        proceedings.lapse(case)
    if asked is None or not opens:
        return None
    if case.state or is_fresh:
        record.interests = [one for one in record.interests if one.office != office]
        if case.state and office in record.unrecorded:
            record.unrecorded[office] = None
    record.parts[office] = asked.part() if act.accept else Part("", case.day)
    if act.accept and asked.inherits:
        _inherit(record, office, case.book)
    elif not record.periods_gap and after in {*STAGES, *PENDING}:
        periods.begin(case.book, record, office, asked, case.day)
    return asked


def _inherit(record: RightState, office: OfficeId, book: Book) -> None:
    """The office divides the part that it has of the parent."""
    parent = book.known(record.parent)
    if parent is None or office not in parent.parts:
        record.leave("basis")
        return
    record.parts[office] = deepcopy(parent.parts[office])
    periods.rest_on_own_parts(record)
    if parent.periods_gap:
        record.leave("basis", contents=False)
