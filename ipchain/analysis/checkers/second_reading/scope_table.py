"""The table of a divided right by office and class, and the cells of it that a request covers.

The table is read off the checkers' own records. The rules are those of docs/reference/dealings.md:
a stated territory or class limits the scope, and an unstated one means all in which the grantor has a share.
"""

from collections.abc import Callable, Collection, Iterable, Sequence
from typing import Final, NamedTuple

from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading.contract_history import list_descendants
from ipchain.analysis.checkers.second_reading.designations import accept_tacitly
from ipchain.analysis.checkers.second_reading.licences import classes_overlap, list_licences_in_force
from ipchain.analysis.checkers.second_reading.owner_changes import apply_changes, list_changes, list_unrecorded_changes
from ipchain.analysis.checkers.second_reading.periods import TREATY_TERMS
from ipchain.analysis.checkers.second_reading.record import WIPO, EntryContext, RightState
from ipchain.analysis.checkers.second_reading.shares import Owners
from ipchain.foundation.names import OfficeId
from ipchain.rights import actions as acts

NO_CLASS: Final = 0
"""Stands for the whole of a right that has no classes."""

Disposal = acts.Assign | acts.License | acts.Pledge | acts.Surrender


class Cell(NamedTuple):
    """One class at one office, with the division that has it. It is not `is_certain` if it may have ended."""

    record: RightState
    office: OfficeId
    nice_class: int
    is_certain: bool = True

    @property
    def key(self) -> tuple[str, OfficeId, int]:
        """The division's name, the office and the class."""
        return self.record.name, self.office, self.nice_class


class Scope(NamedTuple):
    """The cells that a request covers. `is_held`: whether its grantor has all that it states; None if unknown."""

    cells: Sequence[Cell]
    is_held: bool | None = True


def is_table_known(case: EntryContext) -> bool:
    """Return whether the entry's right is divided, its scope is resolved, and all its divisions are tracked."""
    if not case.resolves_scope or not case.original_record.is_divided:
        return False
    return not any(member.contents_untracked_reason for member in list_descendants(case.original_record, case.book))


def build_table(family: Iterable[RightState], case: EntryContext, *, includes_wipo: bool = False) -> list[Cell]:
    """List the cells of these divisions that are live on the entry's day, or await their office's answer.

    WIPO's own part protects in no territory, and has cells only with `includes_wipo`.
    """
    book = case.book
    omitted_offices = set() if includes_wipo else {WIPO}
    table: list[Cell] = []
    for record in family:
        accept_tacitly(record, book)
        for office in {**record.parts, **record.pending_designations}.keys() - omitted_offices:
            is_live = book.is_live_on(record, office, case.day)
            if office in record.pending_designations and is_live is not True:
                classes = record.nice_classes
                is_certain = office not in record.parts
            elif is_live is not False:
                classes = record.find_remaining_classes(office)
                is_certain = is_live is True
            else:
                continue
            numbers = sorted(classes) if record.nice_classes else [NO_CLASS]
            table += (Cell(record, office, number, is_certain) for number in numbers)
    return sorted(table, key=lambda cell: cell.key)


def select_cells(cells: Iterable[Cell], offices: Collection[OfficeId], classes: Collection[int]) -> list[Cell]:
    """Select the cells at these offices and in these classes. None of either stands for all."""
    return [
        cell
        for cell in cells
        if (not offices or cell.office in offices) and (not classes or cell.nice_class in classes)
    ]


def select_own_cells(cells: Iterable[Cell], office: OfficeId) -> list[Cell]:
    """Select the cells for which this office records dealings: its own, or at WIPO those of the designations."""
    if office != WIPO:
        return [cell for cell in cells if cell.office == office]

    own_cells = []
    for cell in cells:
        record = cell.record
        designation = record.pending_designations.get(cell.office)
        if designation and designation.is_inherited and record.treaty_route:
            own_cells.append(cell._replace(is_certain=False))  # its route is that of the parent's part
        elif (designation or record.parts[cell.office]).route in TREATY_TERMS:
            own_cells.append(cell)
    return own_cells


def keep_cells(cells: Iterable[Cell], is_kept: Callable[[Cell], bool | None]) -> list[Cell]:
    """Keep the cells that pass a test. One for which it returns None is no longer certain."""
    results = ((cell, is_kept(cell)) for cell in cells)
    return [cell if result else cell._replace(is_certain=False) for cell, result in results if result is not False]


def get_grantor(act: acts.Action) -> str:
    """Return the party that disposes of the right. Empty if the act names none."""
    if isinstance(act, acts.Pledge | acts.Surrender):
        return act.by
    return getattr(act, "assignor", "") or getattr(act, "licensor", "")


def build_named_table(name: str, case: EntryContext) -> list[Cell]:
    """Build the table of what a right stands for in all registers, whether or not each has split it off yet."""
    named_record = case.book.records.get(name, case.record)
    table = build_table(list_descendants(case.original_record, case.book), case)
    if not named_record.parent_name:
        return table
    offices = {*named_record.sold_territory, *named_record.titles} if named_record.sold_territory else ()
    return select_cells(table, offices, named_record.nice_classes)


def resolve_scope(act: Disposal, table: Sequence[Cell], case: EntryContext) -> Scope:
    """Find the cells that a new dealing covers. An office with its own title resolves only its own."""
    has_one_title = case.book.has_one_title
    territory = getattr(act, "territory", ())
    own_cells = select_own_cells(table, case.office)
    filed_classes = {number for cell in table for number in cell.record.nice_classes}
    if isinstance(act, acts.Pledge | acts.Surrender) or not has_one_title:
        table = own_cells
    offices = find_offices_of_licence(act, table, case) if isinstance(act, acts.License) else set(territory)
    if isinstance(act, acts.License) or not has_one_title:  # the rule for one division judges a lost office
        offices &= {cell.office for cell in table}
    if territory and not offices and (has_one_title or not is_filed_elsewhere(act, table, case)):
        return Scope((), is_held=False)

    named_cells = select_cells(table, offices, act.part_of)
    if isinstance(act, acts.Assign) and not has_one_title:  # it records the classes that it still protects
        ended_classes = filed_classes - {cell.nice_class for cell in named_cells}
        act = replace(act, part_of=tuple(number for number in act.part_of if number not in ended_classes))
    cells = keep_cells(named_cells, lambda cell: has_share(act, cell, case))
    is_held = _has_all_stated(act, offices, named_cells, cells)
    if isinstance(act, acts.Assign) and not territory:
        # A seller who has nothing left at this office is selling a second time.
        is_held &= any(has_share(act, cell, case) for cell in own_cells)
    is_known = all(cell.is_certain for cell in (*table, *own_cells, *cells))
    return Scope(cells, is_held if is_known else None)


def find_licensed_offices(territory: Collection[OfficeId], table: Sequence[Cell], case: EntryContext) -> set[OfficeId]:
    """Find the offices of a licence's territory, in which a member state may stand for its regional office."""
    live_offices = {cell.office for cell in table}
    offices = set()
    for code in territory:
        regions = {cell.office for cell in table if _stands_for_state(cell, code, case)}
        if not case.book.has_one_title:  # a national part in any division comes first
            regions -= {cell.office for cell in table if not _stands_for_state(cell, code, case)}
        offices |= {code, *(regions & {case.office})} if code in live_offices else regions or {code}
    return offices


def is_filed_elsewhere(act: acts.Action | None, table: Sequence[Cell], case: EntryContext) -> bool:
    """Return whether this is a licence whose territory has no cell of the register in which it is filed."""
    if not isinstance(act, acts.License) or case.office in act.territory:
        return False
    own_cells = select_own_cells(table, case.office)
    return find_licensed_offices(act.territory, own_cells, case).isdisjoint(cell.office for cell in own_cells)


def _stands_for_state(cell: Cell, state: OfficeId, case: EntryContext) -> bool:
    """Return whether a state's code means this regional cell. Elsewhere, it means its division's national part."""
    if state not in case.book.member_states.get(cell.office, ()):
        return False
    return cell.office == case.office or not case.book.is_live_on(cell.record, state, case.day)


def find_offices_of_licence(act: acts.License, table: Sequence[Cell], case: EntryContext) -> set[OfficeId]:
    """Find the offices that a licence means. In a state with two parts, it means those that the licensor has."""
    cells = keep_cells(select_cells(table, (), act.part_of), lambda cell: has_share(act, cell, case))
    licensors_offices = {cell.office for cell in cells}
    offices = set()
    for code in act.territory:
        meant_offices = find_licensed_offices((code,), cells, case) & licensors_offices
        offices |= meant_offices or find_licensed_offices((code,), table, case)
    return offices


def has_share(act: Disposal, cell: Cell, case: EntryContext) -> bool | None:
    """Return whether the grantor can deal in this cell: as an owner or, for a sub-licence, as a licensee."""
    grantor = get_grantor(act)
    if isinstance(act, acts.Surrender) and not grantor:
        return True if act.part_of else None
    if grantor in cell.record.get_owner_names_at(case.office):
        return True
    return isinstance(act, acts.License) and has_head_licence(act, cell, case)


def has_head_licence(act: acts.License, cell: Cell, case: EntryContext) -> bool | None:
    """Return whether the licensor is a licensee of this cell."""
    offices = {cell.office}
    if not case.book.has_one_title and is_filed_elsewhere(act, (cell,), case):  # the cell stands for the territory
        regions = (code for code, states in case.book.member_states.items() if set(act.territory).intersection(states))
        offices = {*act.territory, *regions}
    licences = list_licences_in_force(cell.record.licences, case.day)
    heads = [head for head in licences if head.act.licensee == act.licensor and not offices.isdisjoint(head.offices)]
    recorded_heads = filter(replace(case, record=cell.record).has_recorded_head, heads)
    if any(classes_overlap(head.act.part_of, (cell.nice_class,)) for head in recorded_heads):
        return True
    return None if heads else False  # a sub-licence that names no classes has only those of its head licence


def _has_all_stated(act: Disposal, offices: set[OfficeId], named_cells: list[Cell], cells: list[Cell]) -> bool:
    if not cells or offices - {cell.office for cell in cells} or set(act.part_of) - {cell.nice_class for cell in cells}:
        return False
    if not offices or not act.part_of:
        return True
    if isinstance(act, acts.License):
        pairs = {(cell.office, cell.nice_class) for cell in cells}  # a part that was sold may have been filed anew
        if len(pairs) < len(offices) * len(set(act.part_of)):
            return False
    return len(cells) == len(named_cells)


def find_owners_on_ledger(cell: Cell, case: EntryContext) -> Owners:
    """Find the owners of a cell after the changes that its own register has yet to record."""
    changes = list_unrecorded_changes(list_changes(case), cell.office)
    own_changes = (
        change for change in changes if classes_overlap(change.find_act_for(cell.office).part_of, (cell.nice_class,))
    )
    return apply_changes(cell.record.get_owners_at(cell.office), own_changes)
