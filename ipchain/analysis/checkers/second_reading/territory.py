"""Reads which parts of a right a licence covers, where its territory names member states of a regional office.

Sources: EUTMR Art. 1(2), 19 and 25(1). A *part* is a right as it stands in one register.
"""

from collections.abc import Collection

from ipchain.analysis.checkers.second_reading.contract_history import list_descendants
from ipchain.analysis.checkers.second_reading.licences import LicenceScope
from ipchain.analysis.checkers.second_reading.record import EntryContext
from ipchain.foundation.names import OfficeId
from ipchain.rights.actions import License


def list_regional_offices(state: OfficeId, case: EntryContext, live_offices: Collection[OfficeId]) -> set[OfficeId]:
    """List the regional offices through which the right is live in this state."""
    return {office for office in live_offices if state in case.book.member_states.get(office, ())}


def find_covered_offices(act: License, case: EntryContext, live_offices: Collection[OfficeId]) -> frozenset[OfficeId]:
    """Find the offices whose parts the licence covers. A code at which the right is not live stands for itself."""
    is_sublicence = act.licensor not in case.owner_names
    licences = case.licences_in_force if is_sublicence else ()
    head_licences = [licence for licence in licences if licence.act.licensee == act.licensor]
    held_offices = {office for licence in head_licences for office in licence.offices}

    covered_offices: set[OfficeId] = set()
    for code in act.territory:
        regional_offices = list_regional_offices(code, case, live_offices)
        if code not in live_offices:
            covered_offices |= regional_offices or _find_regions_of_other_divisions(code, case) or {code}
            continue

        # The right has a national part too. The regional register adds its own part, and a licensee is confined to
        # the parts that it holds.
        offices = {code, case.office} if case.office in regional_offices else {code}
        if is_sublicence and not held_offices.isdisjoint(offices):
            offices &= held_offices
        elif is_sublicence and not held_offices.isdisjoint(regional_offices):
            offices = regional_offices & held_offices
        covered_offices |= offices
    return frozenset(covered_offices)


def find_imported_offices(codes: Collection[OfficeId], case: EntryContext, parts: set[OfficeId]) -> frozenset[OfficeId]:
    """Find the parts that an imported licence covers. If its codes reach none, that is the importing office's."""
    offices = parts.intersection(codes)
    for code in codes:
        offices |= list_regional_offices(code, case, {case.office} if code in parts else parts)
    return frozenset(offices or {case.office})


def _find_regions_of_other_divisions(state: OfficeId, case: EntryContext) -> set[OfficeId]:
    """Find the regional offices that a state means in a slice of an own register, which has the whole territory."""
    book = case.book
    if case.slice is None or book.has_one_title:
        return set()
    family = list_descendants(case.original_record, book)
    offices = {
        code for member in family for code in member.parts if book.is_live_on(member, code, case.day) is not False
    }
    return set() if state in offices else list_regional_offices(state, case, offices)


def find_unsold_classes(goods: tuple[int, ...], offices: Collection[OfficeId], case: EntryContext) -> set[int]:
    """Find which of these classes, or of all, this division still has at some of these offices."""
    record = case.record
    classes: set[int] = set()
    for office in offices:
        if part := record.parts.get(office):
            classes |= record.nice_classes - part.sold_classes
        elif office in record.pending_designations:
            classes |= record.nice_classes
    return classes.intersection(goods or classes)


def build_licence_scope(covered_offices: frozenset[OfficeId], case: EntryContext) -> LicenceScope:
    """Build the scope by which this register judges a licence for these offices."""
    kept_offices = covered_offices.intersection(case.kept_offices or ())
    classes = find_unsold_classes((), kept_offices or covered_offices, case)
    return LicenceScope(
        covered_offices, case.book.member_states, kept_offices, case.has_recorded_head, frozenset(classes)
    )


def guess_covered_offices(act: License, case: EntryContext) -> frozenset[OfficeId]:
    """Find the covered offices on the assumption that the right is live wherever it may be."""
    book = case.book
    if not book.member_states:
        return frozenset(act.territory)
    if case.variants:
        return find_covered_offices(act, case, case.variants[0].live_offices)

    record = case.record
    live_offices = {office for office in record.parts if book.is_live_on(record, office, case.day) is not False}
    # The record has no parts for offices of other ledgers, nor for those whose part began there.
    untracked_offices = (record.reported_states.keys() | book.foreign_profiles.keys()) - record.parts.keys()
    live_offices |= {office for office in untracked_offices if record.foreign_record or book.has_links}
    return find_covered_offices(act, case, live_offices)
