"""Checks that an act that binds or renames an owner reaches all its divisions in the register."""

from ipchain.analysis.checkers.second_reading.contract_history import list_named_family
from ipchain.analysis.checkers.second_reading.holders import find_name, is_name_change
from ipchain.analysis.checkers.second_reading.record import WIPO, EntryContext, RightState
from ipchain.analysis.checkers.second_reading.scope_table import Cell, build_table, is_table_known, select_own_cells
from ipchain.rights import actions as acts

_ActAboutOwner = acts.Insolvency | acts.Freeze | acts.Seize | acts.Record


def misses_division(case: EntryContext) -> bool:
    """Return whether an accepted insolvency, freeze, seizure or new name has passed over a division of its owner."""
    act = case.submitted_act
    if not isinstance(act, _ActAboutOwner) or not case.is_accepted or case.first_slice:
        return False
    is_about_owner = is_name_change(act) if isinstance(act, acts.Record) else case.office != WIPO
    if not is_about_owner or not is_table_known(case):
        return False

    cells = _list_own_cells(act, case)
    owners = {cell.record.name: set(cell.record.get_owner_names_at(case.office)) for cell in cells}
    party: str = act.of if isinstance(act, acts.Insolvency) else getattr(act, "holder", "")
    if not party:  # it means the first division's owners, and a new name only a sole owner
        named_record = list_named_family(act.right, case)[0]
        owners_of_first = next(iter(owners.values()), set())
        has_part = case.office in named_record.parts  # even one that has ended, unless no class was left in it
        if has_part and (not named_record.nice_classes or named_record.find_remaining_classes(case.office)):
            owners_of_first = set(named_record.get_owner_names_at(case.office))
        party = min(owners_of_first, default="")
        meant_owners = {party} if isinstance(act, acts.Record) else owners_of_first
        owners = {name: parties for name, parties in owners.items() if parties == owners_of_first == meant_owners}

    judged_names = {judged.right for judged in case.event.slices} or {case.record.name}
    missed_names = {name for name, parties in owners.items() if party in parties} - judged_names
    missed_records = (cell.record for cell in cells if cell.is_certain and cell.record.name in missed_names)
    return not all(_may_have_entry(act, party, record, case) for record in missed_records)


def _list_own_cells(act: acts.Action, case: EntryContext) -> list[Cell]:
    """List the cells of this register's parts, with the named right first."""
    tables = (build_table((member,), case) for member in list_named_family(act.right, case))
    cells = (cell for table in tables for cell in select_own_cells(table, case.office))
    return [cell for cell in cells if cell.office in cell.record.parts]


def _may_have_entry(act: _ActAboutOwner, party: str, record: RightState, case: EntryContext) -> bool:
    if isinstance(act, acts.Record):
        return find_name(record, party, case.office) in {None, act.new_name}
    if isinstance(act, acts.Freeze):
        authority = case.event.signer if case.is_signed_by_court else act.by or case.office
        authorities = record.parts[case.office].frozen_by.keys()
        return authority in authorities or (authority == case.office and not authorities.isdisjoint(case.book.courts))
    if isinstance(act, acts.Seize):
        seizures = (entry for entry in record.interests if entry.kind == "seizure")
        return any((entry.office, entry.holder) == (case.office, act.by) for entry in seizures)
    terms = ("insolvency", case.office, act.administrator, party)
    return any((entry.kind, entry.office, entry.holder, entry.debtor) == terms for entry in record.interests)
