"""Checks an entry against the table by office and class (`scope_table`), from the edition 2027-06.

Before the entry, its slices must cover exactly the cells of its scope. Afterwards, each division that it wrote must
show the table's classes and owners. Functions that return a string return the sentence key of a violation, or "".
"""

from typing import Final

from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading import contracts
from ipchain.analysis.checkers.second_reading.contract_history import get_history, list_descendants, list_named_family
from ipchain.analysis.checkers.second_reading.holders import is_name_change
from ipchain.analysis.checkers.second_reading.record import EntryContext, Reasons
from ipchain.analysis.checkers.second_reading.scope_table import (
    NO_CLASS,
    Cell,
    Disposal,
    Scope,
    build_table,
    find_stated_offices,
    has_share,
    keep_cells,
    resolve_scope,
    select_cells,
    select_own_cells,
)
from ipchain.analysis.checkers.second_reading.shares import are_same_owners
from ipchain.rights import actions as acts

_REASONS_OF_SCOPE: Final = frozenset(
    (
        "not-owner", "no-part-here", "goods-outside-right", "territory-outside-right", "several-divisions",
        "nothing-to-record",
    )
)  # fmt: skip
"""The refusals of a request whose scope the register could not find."""


def find_scope(case: EntryContext) -> Scope | None:
    """Find the cells that the entry must cover. None unless it is a dealing or recordal in a tracked, divided right."""
    act = case.submitted_act
    is_recordal = isinstance(act, acts.Record) and not is_name_change(act) and case.book.has_one_title
    if not case.resolves_scope or not (is_recordal or isinstance(act, Disposal)) or not case.original_record.is_divided:
        return None
    assert act is not None, case.event
    if any(member.contents_untracked_reason for member in list_descendants(case.original_record, case.book)):
        return None

    table = build_table(list_named_family(act.right, case), case)
    own_cells = select_own_cells(table, case.office)
    if not isinstance(act, Disposal) or isinstance(case.act, acts.Record):
        return Scope(keep_cells(own_cells, lambda cell: _awaits_recordal(cell, case)))
    if not case.book.has_one_title and not own_cells:
        # The request may name a division that only other offices have split off.
        return Scope(keep_cells(build_table(list_descendants(case.original_record, case.book), case), _doubt), None)
    contract = case.reading.contract
    if contract is None or not case.book.has_one_title:
        return resolve_scope(act, table, case)

    # The first recordal has fixed the scope, whoever owns it now. A pledge is of each office's own part.
    def is_covered(cell: Cell) -> bool | None:
        is_granted = contract.key in get_history(cell.record).keys
        if isinstance(act, acts.Pledge):
            return is_granted or has_share(act, cell, case)
        licences = (licence for licence in cell.record.licences if licence.contract == contract.key)
        if any(cell.office in licence.offices and not licence.is_extract for licence in licences):
            return True
        return None if is_granted or has_share(act, cell, case) is not False else False

    cells = keep_cells(select_cells(own_cells, find_stated_offices(act, table, case), act.part_of), is_covered)
    return Scope(cells, None)


def _doubt(_cell: Cell) -> None:
    return None


def _awaits_recordal(cell: Cell, case: EntryContext) -> bool | None:
    """Return whether this cell's division has a change of owner that the entry is to record in its register."""
    record = cell.record
    is_pending = record.pending_recordals.get(case.office, False)
    if contract := case.reading.contract:
        sales = (sale for sale in get_history(record).sales if sale.entry == contract.key)
        return is_pending if any(case.office not in sale.recorded_at for sale in sales) else False
    reasons = contracts.read_forwarded_recordal(replace(case, record=record)).reasons
    return False if any(applies for _, applies in reasons) else is_pending


def check_scope(scope: Scope, case: EntryContext) -> str:
    """Check that an accepted entry covers its scope and no more, and that a refusal is not for want of finding it."""
    event = case.event
    required_keys = {cell.key for cell in scope.cells if cell.is_certain}
    if not case.is_accepted:
        if event.slices:
            is_concerned = any(cell.record is case.record for cell in scope.cells)
            is_excused = is_concerned or event.reason == "already-recorded" or not case.book.has_one_title
            return "" if is_excused else "register-rules.other-division"
        is_overlooked = required_keys and scope.is_held and event.reason in _REASONS_OF_SCOPE
        return "register-rules.scope-refused" if is_overlooked else ""

    covered_cells = _list_covered_cells(case)
    if required_keys - {cell.key for cell in covered_cells}:
        return "register-rules.scope-missed"
    if not event.slices:
        return ""  # the other rules have judged it on its one right
    extra_keys = {cell.key for cell in covered_cells if cell.is_certain} - {cell.key for cell in scope.cells}
    return "register-rules.scope-exceeded" if extra_keys else ""


def _list_covered_cells(case: EntryContext) -> list[Cell]:
    """List the cells that the entry's slices state, as far as this register enters it for them."""
    act = case.act
    extents = [(judged.right, judged.offices, judged.classes) for judged in case.event.slices]
    extents = extents or [(case.record.name, getattr(act, "territory", ()), getattr(act, "part_of", ()))]

    cells = []
    for name, territory, classes in extents:
        table = build_table((case.book.get_or_create_record(name),), case)
        if isinstance(act, acts.License):
            territory = tuple(find_stated_offices(replace(act, territory=territory), table, case))
        cells += select_cells(table, territory, classes)
    is_for_all_offices = isinstance(act, acts.Assign | acts.License) and not case.reading.contract
    return cells if is_for_all_offices and case.book.has_one_title else select_own_cells(cells, case.office)


def list_scope_reasons(scope: Scope, case: EntryContext) -> Reasons:
    """Yield the reasons for refusal that lie outside the division on which the entry was judged."""
    if scope.is_held is not True:
        yield "not-owner", True if scope.is_held is False and case.event.slices else None


def compare_holdings(case: EntryContext) -> str:
    """Check the classes and owners that the written divisions show after an entry. Call it after the last slice."""
    event = case.event
    if not case.resolves_scope or not event.holdings:
        return ""
    family = {member.name: member for member in list_descendants(case.original_record, case.book)}
    if any(member.contents_untracked_reason for member in family.values()):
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
