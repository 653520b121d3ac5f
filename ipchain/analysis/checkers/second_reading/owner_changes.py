"""Follows each assignment and award of the title through the registers, if each has its own title.

It decides which contract a request is for, which changes of owner a register lacks, and whether they bar a grantor
under `registers: cross-checked` (docs/concepts/registers.md). `own_transfers` applies a change to a register.
"""

from collections.abc import Iterable, Sequence
from fractions import Fraction

from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading.contract_history import list_contracts, list_descendants
from ipchain.analysis.checkers.second_reading.contract_records import Contract, ContractReading, OwnerChange, list_terms
from ipchain.analysis.checkers.second_reading.licences import classes_overlap
from ipchain.analysis.checkers.second_reading.record import LIVE_STATES, WIPO, EntryContext, RightState
from ipchain.analysis.checkers.second_reading.shares import Owners, find_owners_after_sale, sum_shares_by_party
from ipchain.foundation.names import OfficeId
from ipchain.rights.actions import Assign, Decide, License, Pledge

Grant = Assign | License | Pledge


def list_changes(case: EntryContext) -> Sequence[OwnerChange]:
    """List the changes of owner that were requested in the entry's right and its relatives, oldest request first."""
    return case.book.owner_changes.get(case.record.name.partition("/")[0], ())


def list_entered_changes(case: EntryContext) -> list[OwnerChange]:
    """List those that some office has entered, in ledger order."""
    return sorted((change for change in list_changes(case) if change.entries), key=lambda change: change.number)


def list_unrecorded_changes(changes: Iterable[OwnerChange], office: OfficeId) -> list[OwnerChange]:
    """List the entered changes that cover this office, and that its register can still record, in ledger order."""
    unrecorded_changes = (
        change
        for change in changes
        if change.entries and office in change.covering_acts.keys() - change.recorded_at - change.closed_at
    )
    return sorted(unrecorded_changes, key=lambda change: change.number)


# ---- matching -----------------------------------------------------------------------------------


def find_requested_change(act: Assign, contract: Contract | None, case: EntryContext) -> OwnerChange | None:
    """Find the earlier request for the same assignment. `contract` is the match under one title."""
    changes = [change for change in list_changes(case) if not change.is_award]
    identity = case.identity
    if identity.contract:
        return next((change for change in changes if change.name == identity.contract), None)

    equal_changes = [change for change in changes if _has_same_parties_and_share(change, act)]
    for change in equal_changes if identity.first_reference else ():
        if identity.first_reference in change.first_references:
            return change
    if case.stated_signing_day:
        for change in sorted(equal_changes, key=lambda change: change.number):
            if _repeats_refiled_change(act, change, case):
                return change
    if case.stated_signing_day and contract:
        return next((change for change in changes if contract.key in change.entries), None)
    if case.stated_signing_day:
        if dated_change := _find_change_dated_elsewhere(act, equal_changes, case):
            return dated_change
        refused_changes = (change for change in changes if not change.entries and not change.name)
        terms = (list_terms(act), act.signed_on)
        return next(
            (change for change in refused_changes if (list_terms(change.act), change.act.signed_on) == terms), None
        )

    classes = _find_requested_classes(act, case)
    for change in sorted(equal_changes, key=lambda change: (not change.entries, change.number)):
        # A copy is for no contract of which this office has had another copy.
        has_request = identity.first_reference and case.office in change.requests
        is_open = case.office not in change.recorded_at and not has_request
        has_bought_since = any(later.act.assignee == act.assignor for later in changes[changes.index(change) + 1 :])
        if not is_open or (has_bought_since and not change.entries):
            continue
        for office, request in change.all_requests:
            is_entered_here = office == case.office and not request.reason
            if not is_entered_here and case.office in request.covered_offices and set(request.classes) == classes:
                return change
    return None


def _find_change_dated_elsewhere(act: Assign, changes: Sequence[OwnerChange], case: EntryContext) -> OwnerChange | None:
    """Find the change that one register has entered with this request's terms, and another with its day."""
    day = case.stated_signing_day
    terms = list_terms(act)
    dated_entries = {contract.key for contract in list_contracts(case) if contract.stated_day == day}
    for change in reversed(changes):
        is_equal = terms in change.undated_terms and not dated_entries.isdisjoint(change.entries)
        if is_equal and not was_sold_back(act, change.entries[0], day, case):
            return change
    return None


def _find_requested_classes(act: Assign, case: EntryContext) -> set[int]:
    named_case = replace(case, record=case.book.records.get(act.right, case.record))
    is_resolved = case.slice or not case.is_accepted
    return set(state_scope(act, named_case if is_resolved else case).part_of)


def _repeats_refiled_change(act: Assign, change: OwnerChange, case: EntryContext) -> bool:
    """Return whether a dated request repeats the refused first one for a change that was entered without a date."""
    _, first = change.all_requests[0]
    if not change.entries or change.act.signed_on or first.signed_on != act.signed_on:
        return False
    if (first.assignee, first.inherited) != (act.assignee, act.inherited):
        return False
    if set(first.classes) != _find_requested_classes(act, case):
        return False
    covers_office = not act.territory and case.office in first.covered_offices
    has_territory = covers_office or set(first.territory) == set(act.territory)
    return has_territory and not was_sold_back(act, change.entries[0], act.signed_on, case)


def was_sold_back(act: Assign, entry: str, day: int, case: EntryContext) -> bool:
    """Return whether later assignments lead from this entry's buyer to its seller, the last being signed on this day.

    The contracts are read as they were written, since each register divides by itself.
    """
    acquirers: set[str] = set()
    for change in list_entered_changes(case):
        sale = change.act
        is_elsewhere = act.territory and sale.territory and set(act.territory).isdisjoint(sale.territory)
        if entry in change.entries:
            acquirers.add(act.assignee)
        elif sale.assignor in acquirers and not is_elsewhere and classes_overlap(act.part_of, sale.part_of):
            if sale.assignee != act.assignor:
                acquirers.add(sale.assignee)
            elif change.contract_day == day:
                return True
    return False


def _has_same_parties_and_share(change: OwnerChange, act: Assign) -> bool:
    """Compare a request with a change. Its assignee may be the one first requested, or the corrected one."""
    sale = change.act
    assignees = {sale.assignee, *(request.assignee for _, request in change.all_requests)}
    has_same_share = sale.share_numerator * act.share_denominator == act.share_numerator * sale.share_denominator
    return has_same_share and act.assignor == sale.assignor and act.assignee in assignees


def state_scope(act: Assign, case: EntryContext) -> Assign:
    """State the classes and offices that an assignment of a division leaves implicit."""
    record = case.record if is_within(case.record.name, act.right) else case.book.records.get(act.right)
    if record is None or not record.parent_name:
        return act
    classes = act.part_of or list_division_classes(record, case)
    return replace(act, part_of=classes, territory=act.territory or record.sold_territory)


def list_division_classes(division: RightState, case: EntryContext) -> tuple[int, ...]:
    """List the classes that a division has not sold on at this office. Empty if it has all those of the filing."""
    if division.nice_classes == case.original_record.nice_classes:
        return ()
    return tuple(sorted(division.nice_classes - division.find_sold_classes(case.office)))


def is_within(name: str, ancestor: str) -> bool:
    """Return whether a right is the other one, or was split off it."""
    return f"{name}/".startswith(f"{ancestor}/")


def find_covered_registers(territory: Sequence[OfficeId], case: EntryContext) -> frozenset[OfficeId]:
    """Find the registers in a territory that had the right or its application on the day of the request."""
    book = case.book
    is_award = isinstance(case.act, Decide)  # which has no request, and counts from the day of the decision
    requested_on = case.day if is_award else min(case.request_day or case.day, case.day)
    is_designated = case.office != WIPO and case.office in case.record.treaty_offices
    stays_at_office = is_award and is_designated
    offices = set()
    for member in list_descendants(case.original_record, book):
        for office in member.titles.keys() - {WIPO}:
            if office not in (territory or (office,)) or not _has_right(member, office, requested_on, case):
                continue
            offices.add(office)
            if office in member.treaty_offices and not stays_at_office:
                offices.add(WIPO)
    return frozenset(offices)


def _has_right(record: RightState, office: OfficeId, requested_on: int, case: EntryContext) -> bool:
    if record.contents_untracked_reason:
        return max(record.titles[office].opening_day, record.filing_day) <= requested_on
    if designation := record.pending_designations.get(office):
        return designation.designation_day <= requested_on
    is_live = case.book.is_live_on(record, office, case.day)
    if is_live is None:
        is_live = record.parts[office].state in LIVE_STATES
    return is_live and record.parts[office].filing_day <= requested_on


# ---- the cross-check ----------------------------------------------------------------------------


def find_barring_owners(act: Grant, reading: ContractReading, case: EntryContext) -> Owners:
    """Find the owners after the other offices' assignments, if these have left the grantor nothing to grant.

    Only the changes before the first entry of its own contract count. Empty if there is no bar.
    """
    owners = case.record.owners
    if not _may_grant(act, owners):
        return ()
    earlier_changes = list_entered_changes(case)
    if reading.change is not None and reading.change.entries:
        del earlier_changes[reading.change.number :]
    elif reading.change is None and reading.contract is not None:
        del earlier_changes[reading.contract.change_count :]
    changes = [
        change
        for change in list_unrecorded_changes(earlier_changes, case.office)
        if _overlaps(change.find_act_for(case.office), act, case)
    ]
    after_sales = apply_changes(owners, (change for change in changes if not change.is_award))
    is_restored_by_award = _may_grant(act, apply_changes(owners, changes))
    return () if _may_grant(act, after_sales) or is_restored_by_award else after_sales


def apply_changes(owners: Owners, changes: Iterable[OwnerChange]) -> Owners:
    """Return the owners after those of the changes that continue their chain of title."""
    for change in changes:
        owners = find_new_owners(owners, change) or owners
    return owners


def find_new_owners(owners: Owners, change: OwnerChange) -> Owners | None:
    """Find the owners after one change. None if it does not continue their chain of title."""
    if change.is_award:
        return ((change.act.assignee, 1, 1),)
    return find_owners_after_sale(owners, change.act)


def _may_grant(act: Grant, owners: Owners) -> bool:
    if isinstance(act, Assign):
        return find_owners_after_sale(owners, act) is not None
    grantor = act.by if isinstance(act, Pledge) else act.licensor
    return sum_shares_by_party(owners).get(grantor, Fraction(0)) > 0


def _overlaps(sale: Assign, act: Grant, case: EntryContext) -> bool:
    territory = () if isinstance(act, Pledge) else act.territory
    if territory and sale.territory and set(territory).isdisjoint(sale.territory):
        return False
    record = case.record
    own_offices = record.treaty_offices if case.office == WIPO else {case.office}
    offices = record.titles.keys() & (territory or own_offices)
    unsold_classes = {number for office in offices for number in record.nice_classes - record.find_sold_classes(office)}
    return classes_overlap(sale.part_of, act.part_of or tuple(unsold_classes))
