"""Checks an entry against the table by office and class (`scope_table`).

Before the entry, its slices must cover exactly the cells of its scope. Afterwards, each division that it wrote must
show the table's classes and owners. Functions that return a string return the sentence key of a violation, or "".
"""

from collections.abc import Collection
from typing import Final

from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading.contract_history import get_history, list_descendants, list_named_family
from ipchain.analysis.checkers.second_reading.contract_records import Contract, ContractReading
from ipchain.analysis.checkers.second_reading.contracts import find_former_owners
from ipchain.analysis.checkers.second_reading.dealing_refusals import check_orders_and_consents
from ipchain.analysis.checkers.second_reading.holders import is_name_change
from ipchain.analysis.checkers.second_reading.owner_changes import list_changes
from ipchain.analysis.checkers.second_reading.payments import find_end_of_protection
from ipchain.analysis.checkers.second_reading.record import WIPO, EntryContext, Reasons, RightState
from ipchain.analysis.checkers.second_reading.scope_table import (
    NO_CLASS,
    Cell,
    Disposal,
    Scope,
    build_named_table,
    build_table,
    find_licensed_offices,
    find_offices_of_licence,
    find_owners_on_ledger,
    get_grantor,
    has_head_licence,
    has_share,
    is_filed_elsewhere,
    is_table_known,
    keep_cells,
    resolve_scope,
    select_cells,
    select_own_cells,
)
from ipchain.analysis.checkers.second_reading.shares import are_same_owners
from ipchain.analysis.checkers.second_reading.territory import find_unsold_classes
from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace.events import JudgedSlice
from ipchain.rights import actions as acts

_REASONS_OF_SCOPE: Final = frozenset(
    (
        "not-owner", "no-part-here", "goods-outside-right", "territory-outside-right", "several-divisions",
        "nothing-to-record",
    )
)  # fmt: skip
"""The refusals of a request whose scope the register could not find."""


def has_scope(case: EntryContext) -> bool:
    """Return whether the table decides which divisions this entry concerns."""
    act = case.submitted_act
    is_recordal = isinstance(act, acts.Record) and not is_name_change(act) and case.book.has_one_title
    return (is_recordal or isinstance(act, Disposal)) and is_table_known(case)


def check_entry(case: EntryContext) -> tuple[str, list[tuple[str, bool | None]]]:
    """Check an entry that `has_scope`. Also list the reasons for refusal that lie outside its first division."""
    act = case.submitted_act
    assert act is not None, case.event
    table = _build_requested_table(act.right, case)
    scope = _find_scope(act, table, case)
    reasons: list[tuple[str, bool | None]] = []
    running_cells = [cell for cell in scope.cells if not _is_released(cell, case)]
    if len(running_cells) < len(scope.cells) and not any(cell.is_certain for cell in running_cells):
        reasons.append(("contract-ended", None if running_cells else True))
    if case.is_accepted:
        scope = scope._replace(cells=running_cells)
    if scope.is_held is not True:
        reasons.append(("not-owner", True if scope.is_held is False and case.event.slices else None))
    if isinstance(act, acts.Assign | acts.License) and case.book.registers == "cross-checked" and scope.cells:
        is_certain = bool(case.event.slices)
        for reason, applies in _check_other_registers(act, case):
            reasons.append((reason, applies if is_certain or not applies else None))

    if case.is_accepted:
        return _check_covered_cells(scope, case, is_elsewhere=is_filed_elsewhere(act, table, case)), reasons
    is_excused = any(reason == case.event.reason and applies is not False for reason, applies in reasons)
    return "" if is_excused else _check_refusal(scope, table, case), reasons


def _build_requested_table(name: str, case: EntryContext) -> list[Cell]:
    """Build the table of the named right, or of what it stands for if this office has yet to split it off."""
    family = list_named_family(name, case)
    table = build_table(family, case)
    if case.book.has_one_title or select_own_cells(table, case.office):
        return table
    named_table = build_named_table(name, case)
    has_ended_here = case.office == WIPO or any(case.office in member.parts for member in family)
    return keep_cells(named_table, lambda _: None) if has_ended_here else named_table


def _find_scope(act: acts.Action, table: list[Cell], case: EntryContext) -> Scope:
    """Find the cells that the entry must cover."""
    own_cells = select_own_cells(table, case.office)
    if not isinstance(act, Disposal) or isinstance(case.act, acts.Record):
        return Scope(keep_cells(own_cells, lambda cell: _awaits_recordal(cell, case)))
    contract = case.reading.contract
    if contract is None or not case.book.has_one_title:
        return resolve_scope(act, table, case)

    # The first recordal has fixed the scope, whoever owns it now. A pledge is of each office's own part.
    def is_covered(cell: Cell) -> bool | None:
        if isinstance(act, acts.Pledge):
            return _is_pledged(act, contract, cell, case)
        is_granted = contract.key in get_history(cell.record).keys
        licences = cell.record.index_licences().by_contract.get(contract.key, ())
        if any(cell.office in licence.offices and not licence.is_extract for licence in licences):
            return True
        return None if is_granted or has_share(act, cell, case) is not False else False

    # A state means the regional part of a licensed division, even if another division has the national part.
    territory = getattr(act, "territory", ())
    granted_cells = [cell for cell in table if contract.key in get_history(cell.record).keys]
    offices = find_licensed_offices(territory, table, case) | find_licensed_offices(territory, granted_cells, case)
    candidates = table if is_filed_elsewhere(act, table, case) else own_cells
    return Scope(keep_cells(select_cells(candidates, offices, act.part_of), is_covered), None)


def _is_pledged(act: acts.Pledge, contract: Contract, cell: Cell, case: EntryContext) -> bool | None:
    """Return whether a further recordal of a pledge covers this cell, which its pledgor may have sold since."""
    history = get_history(cell.record)
    if contract.key in history.recordals or has_share(act, cell, case):
        return True
    if contract.key not in history.owners_at_grant:
        return False
    if not find_former_owners(act, contract, replace(case, record=cell.record)):
        return False
    return cell.record.pending_recordals[case.office]


def _is_released(cell: Cell, case: EntryContext) -> bool:
    """Return whether the entry's licence or pledge has ended for this cell, at an office that recorded all of it."""
    contract = case.reading.contract
    if contract is None or not isinstance(case.act, acts.License | acts.Pledge):
        return False
    if isinstance(case.act, acts.License) and case.book.has_one_title:
        return bool(_list_ended_grants(cell.record, contract.key, case))

    # That office may have the class in another division.
    return any(
        cell.nice_class in find_unsold_classes(goods, (office,), replace(case, record=record))
        for record in list_descendants(case.original_record, case.book)
        for office, goods in _list_ended_grants(record, contract.key, case)
    )


def _list_ended_grants(record: RightState, contract: str, case: EntryContext) -> list[tuple[OfficeId, tuple[int, ...]]]:
    """List the office and classes of each whole recordal of a contract that has ended in this division."""
    licences = (licence for licence in record.index_licences().by_contract.get(contract, ()) if not licence.is_extract)
    grants = [(licence.office, licence.act.part_of) for licence in licences if licence.end_day <= case.book.ledger_day]
    grants += ((pledge.office, pledge.goods) for pledge in record.discharged_interests if pledge.contract == contract)
    return grants


def _awaits_recordal(cell: Cell, case: EntryContext) -> bool | None:
    """Return whether this cell's division has a change of owner that the entry is to record in its register."""
    record = cell.record
    is_pending = record.pending_recordals.get(case.office, False)
    if contract := case.reading.contract:
        sales = (sale for sale in get_history(record).sales if sale.entry == contract.key)
        return is_pending if any(case.office not in sale.recorded_at for sale in sales) else False
    if not case.identity.first_reference:
        return is_pending

    # A forwarded recordal follows its own assignment. It may record earlier ones with it.
    sales = (sale for sale in get_history(record).sales if sale.request == case.first_request)
    if any(case.office not in sale.recorded_at for sale in sales):
        return is_pending
    return False if is_pending is False else None


def _check_refusal(scope: Scope, table: list[Cell], case: EntryContext) -> str:
    """Check that an entry was refused on a division that it concerns, and not for want of finding them."""
    event = case.event
    if event.slices:
        is_concerned = any(cell.record is case.record for cell in scope.cells)
        is_recordal = isinstance(case.act, acts.Record)  # which also reaches a part that has ended
        return "" if is_concerned or is_recordal else "register-rules.other-division"

    own_cells = select_own_cells(table, case.office)
    has_live_part = any(cell.is_certain and cell.office in cell.record.parts for cell in own_cells)
    if case.office == WIPO and isinstance(case.act, acts.Pledge | acts.Surrender):
        has_live_part = False  # for these it needs a part of its own
    is_found = scope.is_held and has_live_part and any(cell.is_certain for cell in scope.cells)
    return "register-rules.scope-refused" if is_found and event.reason in _REASONS_OF_SCOPE else ""


def _check_covered_cells(scope: Scope, case: EntryContext, *, is_elsewhere: bool) -> str:
    """Check that an accepted entry covers its scope, and no more."""
    event = case.event
    if is_elsewhere and scope.is_held is False and not (case.book.has_one_title or event.slices):
        return ""  # its classes here cannot stand for its territory, so the other rules have judged it on one right
    required_keys = {cell.key for cell in scope.cells if cell.is_certain}
    covered_cells = _list_covered_cells(case, is_elsewhere=is_elsewhere)
    if required_keys - {cell.key for cell in covered_cells}:
        return "register-rules.scope-missed"
    if not event.slices:
        return ""  # the other rules have judged it on its one right
    if is_elsewhere and not case.book.has_one_title:  # it covers none of this register's offices, only their classes
        scope_classes = {(cell.record.name, cell.nice_class) for cell in scope.cells}
        covered_cells = [cell for cell in covered_cells if (cell.record.name, cell.nice_class) not in scope_classes]
    extra_keys = {cell.key for cell in covered_cells if cell.is_certain} - {cell.key for cell in scope.cells}
    return "register-rules.scope-exceeded" if extra_keys else ""


def _list_covered_cells(case: EntryContext, *, is_elsewhere: bool) -> list[Cell]:
    """List the cells that the entry's slices state, as far as this register enters it for them.

    A licence that `is_elsewhere` is entered for its whole territory, or in an own register on the licensor's classes.
    """
    act = case.act
    extents = [(judged.right, judged.offices, judged.classes) for judged in case.event.slices]
    extents = extents or [(case.record.name, getattr(act, "territory", ()), getattr(act, "part_of", ()))]

    cells = []
    for name, territory, classes in extents:
        table = build_table((case.book.get_or_create_record(name),), case)
        offices: Collection[OfficeId] = territory
        if isinstance(act, acts.License):
            offices = find_offices_of_licence(replace(act, territory=territory, part_of=classes), table, case)
        cells += select_cells(table, () if is_elsewhere and not case.book.has_one_title else offices, classes)
    is_for_all_offices = isinstance(act, acts.Assign | acts.License) and (is_elsewhere or not case.reading.contract)
    return cells if is_for_all_offices and case.book.has_one_title else select_own_cells(cells, case.office)


def _check_other_registers(act: acts.Assign | acts.License, case: EntryContext) -> Reasons:
    """Cross-check the grantor's cells at the contract's other offices, in whichever division they are."""
    contract = case.reading.contract
    if not case.looks_abroad or (contract and any(recordal.office == case.office for recordal in contract.recordals)):
        return

    table = select_cells(build_named_table(act.right, case), (), act.part_of)
    is_licence = isinstance(act, acts.License)
    offices = find_licensed_offices(act.territory, table, case) if is_licence else act.territory
    owners = {cell.key: find_owners_on_ledger(cell, case) for cell in select_cells(table, offices, ())}
    grantor = get_grantor(act)
    cells = [cell for cell in table if any(party == grantor for party, _, _ in owners.get(cell.key, ()))]
    is_certain = all(cell.is_certain for cell in table) and not any(
        change.is_uncertain for change in list_changes(case)
    )

    own_keys = {cell.key for cell in select_own_cells(cells, case.office)}
    is_owner = bool(own_keys)
    if isinstance(act, acts.License) and is_filed_elsewhere(act, table, case):
        own_cells = select_own_cells(table, case.office)
        own_owners = (find_owners_on_ledger(cell, case) for cell in own_cells)
        is_owner = any(party == grantor for cell_owners in own_owners for party, _, _ in cell_owners)
        is_owner &= not any(has_head_licence(act, cell, case) for cell in own_cells)
    if is_licence and contract is None and (is_owner or not is_certain):
        grantors_offices = {cell.office for cell in cells}
        for code in act.territory:
            lacks_office = grantors_offices.isdisjoint(find_licensed_offices((code,), cells, case))
            is_known = is_certain and not (lacks_office and _may_have_ended_since(act, code, case))
            yield "territory-outside-right", lacks_office if is_known else None

    verb, grantee = ("license", act.licensee) if isinstance(act, acts.License) else ("assign", act.assignee)
    for cell in cells:
        if cell.key in own_keys:
            continue
        live_offices = frozenset(cell.record.parts.keys() & {cell.office})
        reading = ContractReading(former_owners=owners[cell.key])
        cell_act = replace(act, part_of=(cell.nice_class,) if cell.nice_class else ())
        judged = JudgedSlice(cell.record.name, (cell.office,), cell_act.part_of, "", "", owners[cell.key])
        cell_case = replace(case, record=cell.record, live_offices=live_offices, reading=reading, slice=judged)
        for reason, applies in check_orders_and_consents(cell_act, cell_case, verb, (grantor, grantee), live_offices):
            if reason == "consent-by-stranger":
                yield reason, None if applies is not False else False
            elif applies and not (contract and reason == "consent-missing"):
                yield reason, True if is_certain else None


def _may_have_ended_since(act: acts.Assign | acts.License, office: OfficeId, case: EntryContext) -> bool:
    """Return whether the grantor may have had a part at this office when it signed, which has ended since."""
    for record in list_descendants(case.original_record, case.book) if act.signed_on else ():
        has_ended = office in record.parts and not case.book.is_live_on(record, office, case.day)
        if has_ended and get_grantor(act) in record.get_owner_names_at(office):
            ended_on = find_end_of_protection(record, office, case.day)
            if ended_on is None or act.signed_on < ended_on:
                return True
    return False


def compare_holdings(case: EntryContext) -> str:
    """Check the classes and owners that the written divisions show after an entry. Call it after the last slice."""
    event = case.event
    if not event.holdings or case.record.contents_untracked_reason:
        return ""
    family = {member.name: member for member in list_descendants(case.original_record, case.book)}
    if len(family) > 1 and not is_table_known(case):
        return ""

    names = event.rights or (event.right,)
    if not family.keys() >= set(names):
        return "register-rules.holdings"
    table = build_table((family[name] for name in names), case)
    shown_owners = {
        (holding.right, holding.office, number): holding.owners
        for holding in event.holdings
        for number in holding.classes or (NO_CLASS,)
    }
    for cell in table:
        owners = shown_owners.pop(cell.key, None)
        is_wrong = owners is None or not are_same_owners(owners, cell.record.get_owners_at(cell.office))
        if is_wrong and cell.is_certain:
            return "register-rules.holdings"
    return "register-rules.holdings" if shown_owners else ""
