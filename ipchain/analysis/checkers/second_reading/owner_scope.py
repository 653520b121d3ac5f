"""Checks that an insolvency or a change of name reaches all the owner's divisions in its register, from 2027-06."""

from ipchain.analysis.checkers.second_reading.contract_history import list_named_family
from ipchain.analysis.checkers.second_reading.holders import find_name, is_name_change
from ipchain.analysis.checkers.second_reading.record import WIPO, EntryContext, RightState
from ipchain.analysis.checkers.second_reading.scope_table import Cell, build_table, is_table_known, select_own_cells
from ipchain.rights import actions as acts


def misses_division(case: EntryContext) -> bool:
    """Return whether an accepted insolvency or change of name has passed over a division of its owner."""
    act = case.submitted_act
    if not isinstance(act, acts.Insolvency | acts.Record) or not case.is_accepted or case.first_slice:
        return False
    is_about_owner = is_name_change(act) or (isinstance(act, acts.Insolvency) and case.office != WIPO)
    if not is_about_owner or not is_table_known(case):
        return False

    cells = _list_own_cells(act, case)
    owners = {cell.record.name: set(cell.record.get_owner_names_at(case.office)) for cell in cells}
    party: str = act.of if isinstance(act, acts.Insolvency) else act.holder
    if not party:  # it is the first division's sole owner, and only where it has no co-owners
        owners_of_first = next(iter(owners.values()), set())
        party = min(owners_of_first, default="")
        owners = {name: parties for name, parties in owners.items() if parties == owners_of_first == {party}}

    judged_names = {judged.right for judged in case.event.slices} or {case.record.name}
    missed_names = {name for name, parties in owners.items() if party in parties} - judged_names
    missed_records = (cell.record for cell in cells if cell.is_certain and cell.record.name in missed_names)
    return not all(_may_have_entry(act, party, record, case) for record in missed_records)


def _list_own_cells(act: acts.Action, case: EntryContext) -> list[Cell]:
    """List the cells of this register's parts, with the named right first."""
    tables = (build_table((member,), case) for member in list_named_family(act.right, case))
    cells = (cell for table in tables for cell in select_own_cells(table, case.office))
    return [cell for cell in cells if cell.office in cell.record.parts]


def _may_have_entry(act: acts.Insolvency | acts.Record, party: str, record: RightState, case: EntryContext) -> bool:
    if isinstance(act, acts.Record):
        return find_name(record, party, case.office) in {None, act.new_name}
    terms = ("insolvency", case.office, act.administrator, party)
    return any((entry.kind, entry.office, entry.holder, entry.debtor) == terms for entry in record.interests)
