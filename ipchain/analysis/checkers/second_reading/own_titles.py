"""Keeps a title for each register, under `registers: separate` and `cross-checked` (docs/concepts/registers.md).

Before an entry is judged, its register's title is loaded into the right's record, so that the other rules read it as
they read the one title. Afterwards it is stored for that register and its *followers*: the registers that show the same
owners, and whose title the entry changes too.
"""

from fractions import Fraction
from typing import Final

from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading import designations, owner_changes
from ipchain.analysis.checkers.second_reading.contract_history import list_descendants
from ipchain.analysis.checkers.second_reading.dealing_refusals import is_register_closed
from ipchain.analysis.checkers.second_reading.office_facts import get_fact_value
from ipchain.analysis.checkers.second_reading.record import (
    UNSEEN,
    VALIDATION_ROUTE,
    WIPO,
    EntryContext,
    OwnerEntry,
    RegisterTitle,
    RightState,
)
from ipchain.analysis.checkers.second_reading.shares import are_same_owners
from ipchain.foundation.names import OfficeId
from ipchain.rights import actions as acts

_ROUTES_KEPT_BY_WIPO: Final = frozenset(("madrid", "hague"))
"""WIPO keeps the title of these designations (Madrid Protocol Art. 9; Hague Geneva Act Art. 16)."""


def is_order(act: acts.Action | None) -> bool:
    """Return whether an act is an order if a court signs it. A dealing states that itself.

    A court files, deposits and passes on contents in its own name, and not for the register that it binds.
    """
    is_own_act = isinstance(act, acts.Register | acts.Deposit | acts.HandOut | acts.Publish)
    return not is_own_act and getattr(act, "ordered", True)


def find_judging_office(case: EntryContext) -> OfficeId:
    """Find the register by which the entry is judged. The event of a refused order names only the court."""
    if case.has_passed_formalities and is_order(case.act):
        return case.book.courts.get(case.office, case.office)
    return case.office


def load_title(case: EntryContext) -> None:
    """Load the title of the entry's register. An office without the right may show any register's."""
    record = case.record
    shown_owners = case.event.owners
    if shown_owners and not record.owners and case.original_record.has_untracked_divisions:
        _open_untracked_division(case)
    if not record.titles:
        return

    office = find_judging_office(case)
    is_state_hidden = office != case.office  # the event of a refused order has the state at the court
    may_have_part = case.event.status_before or is_state_hidden or (office == WIPO and case.is_accepted)
    if may_have_part and case.original_record.has_untracked_divisions:  # it may have joined this division unseen
        record.titles.setdefault(office, RegisterTitle(shown_owners, is_known=False))
    if office not in record.titles:
        shown_at = (code for code, title in record.titles.items() if are_same_owners(title.owners, shown_owners))
        unknown_at = (code for code, title in record.titles.items() if not title.is_known)
        office = next(shown_at, None) or next(unknown_at, None) or next(iter(record.titles))
    record.load_title(office)
    case.is_title_known = record.titles[office].is_known
    if not case.is_title_known:
        record.owners = shown_owners or record.owners


def store_shown_title(case: EntryContext) -> None:
    """Keep the owners that the event shows for its register."""
    office = find_judging_office(case)
    titles = case.record.titles
    if office not in titles or not case.event.owners:
        return
    # A register whose part has gone to a division shows the first register's owners.
    has_part = case.event.status_after or (office == WIPO and case.is_accepted)
    if titles[office].is_known or has_part:
        titles[office] = replace(titles[office], owners=case.event.owners, is_known=True)


def _open_untracked_division(case: EntryContext) -> None:
    original = case.original_record
    division = case.record
    division.owners = case.event.owners
    division.parent_name = division.name.rpartition("/")[0]
    division.titles = dict.fromkeys(original.titles, RegisterTitle(division.owners, is_known=False))
    division.treaty_offices = original.treaty_offices
    division.assigned_territories = frozenset(original.titles)
    division.stop_tracking("basis", contents=original.contents_untracked_reason != UNSEEN)


def forget_titles(offices: frozenset[OfficeId], case: EntryContext) -> None:
    """Note that these registers may have divided a right of which too little is tracked to say how."""
    family = list_descendants(case.original_record, case.book)
    gaps = (member.contents_untracked_reason for member in family)
    gap = next(filter(None, gaps), "life-unknown")
    case.original_record.has_untracked_divisions = True
    for member in family:
        member.stop_tracking(gap)
        member.assigned_territories |= offices
        member.titles |= {
            office: replace(member.titles[office], is_known=False) for office in offices & member.titles.keys()
        }


# ---- followers ----------------------------------------------------------------------------------


def find_kept_offices(act: acts.Action | None, case: EntryContext) -> frozenset[OfficeId]:
    """Find the entry's register and its followers."""
    record = case.record
    followers = (
        office
        for office, title in record.titles.items()
        if _may_follow(office, act, case) and (are_same_owners(title.owners, record.owners) or not title.is_known)
    )
    return frozenset((case.office, *followers))


def list_possible_followers(case: EntryContext) -> frozenset[OfficeId]:
    """List the entry's register and all that would follow it in some division, if they showed the same owners."""
    offices = {case.office}
    for member in list_descendants(case.original_record, case.book):
        member_case = replace(case, record=member)
        offices.update(office for office in member.titles if _may_follow(office, case.act, member_case))
    return frozenset(offices)


def _may_follow(office: OfficeId, act: acts.Action | None, case: EntryContext) -> bool:
    if case.office == WIPO and office in case.record.treaty_offices:
        return True
    if case.book.registers != "cross-checked":
        return False
    if isinstance(act, acts.Correct):
        return True
    law = case.book.profiles.get(office)
    if not isinstance(act, acts.Assign) or law is None or not get_fact_value(law.fact("ledger.counts_as_recordal")):
        return False
    state = case.book.infer_state(case.record, office, case.day)
    return not state or not is_register_closed("assign", replace(case, office=office, state_before=state))


# ---- new registers ------------------------------------------------------------------------------


def open_titles(act: acts.Extend, case: EntryContext) -> None:
    """Give each new filing the owners of the extending office, and each designation WIPO's holder.

    A validated patent begins with the owners to whom it was granted.
    """
    record = case.record
    if not record.titles:
        record.store_title((case.office,))
    own_title = _build_first_title(record.titles.get(case.office) or record.copy_title(), case)
    holder_title = _build_first_title(record.titles.get(WIPO, own_title), case)

    act = designations.resolve_route(act, case)
    routes = {office: designations.find_route_to(office, act, case) for office in act.to}
    designated = {office for office, route in routes.items() if route in _ROUTES_KEPT_BY_WIPO} - {WIPO}
    record.treaty_offices = record.treaty_offices.difference(act.to) | designated
    for office in act.to:
        if routes[office] == VALIDATION_ROUTE and record.european_grant:
            record.titles[office] = _build_first_title(record.european_grant.title, case)
        elif office != WIPO:
            record.titles[office] = holder_title if office in designated else own_title
    if WIPO in act.to or (designated and _can_wipo_keep(record, case)):
        record.titles.setdefault(WIPO, holder_title)

    for change in owner_changes.list_changes(case):
        change.closed_at.update(set(act.to) - {WIPO} if change.entries else ())


def _build_first_title(source: RegisterTitle, case: EntryContext) -> RegisterTitle:
    """Build the title of a new register. It has entered none of the earlier changes, so these owners are its first."""
    entries = tuple(
        OwnerEntry(entry, office, party, Fraction(numerator, denominator))
        for entry, office in case.record.entries[:1]
        for party, numerator, denominator in source.owners
    )
    return RegisterTitle(
        source.owners, entries, opening_day=case.day, opening_entry=case.event.entry, is_known=source.is_known
    )


def open_imported_title(holding: acts.Holding, particulars: acts.Particulars, case: EntryContext) -> None:
    """Give the registers of an imported right the owners of its first import."""
    record = case.book.get_or_create_record(holding.right)
    title = next(iter(record.titles.values()), None) or record.copy_title()
    for office in (case.office, *holding.territory):
        record.titles.setdefault(office, title)
    if particulars.basic_mark:
        record.treaty_offices |= {case.office} - {WIPO}
        if WIPO in case.book.profiles:
            record.titles.setdefault(WIPO, title)


def _can_wipo_keep(record: RightState, case: EntryContext) -> bool:
    wipo = case.book.profiles.get(WIPO)
    return wipo is not None and case.kind in wipo.kinds and bool(record.treaty_offices)
