"""Predicts what a change of owner does to one register and its followers, if each has its own title.

An office splits off only its own part, and WIPO the designations. The parts that are split off for one contract form
one division. A `record` is judged as a series of requests, one for each change that the register lacks.
"""

from collections.abc import Collection, Iterable, Sequence
from copy import deepcopy
from typing import Final

from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading import (
    contract_history,
    effects,
    holders,
    own_titles,
    owner_changes,
    periods,
    refusals,
    scope_table,
)
from ipchain.analysis.checkers.second_reading.contract_records import (
    REASONS_WITHOUT_CONTRACT,
    ChangeRequest,
    ContractReading,
    OwnerChange,
    list_terms,
)
from ipchain.analysis.checkers.second_reading.dealing_refusals import is_territorial_assignment, list_own_parts
from ipchain.analysis.checkers.second_reading.office_facts import get_fact_value
from ipchain.analysis.checkers.second_reading.record import (
    LIVE_STATES,
    WIPO,
    EntryContext,
    Reasons,
    RightState,
    normalise_words,
)
from ipchain.analysis.checkers.second_reading.shares import Owners, are_same_owners
from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.rights import actions as acts

_PASSED_OVER: Final = frozenset(("not-owner", "no-part-here", "goods-outside-right", "office-not-concerned"))
"""The reasons of a change that does not continue the register's chain of title."""


# ---- requests -----------------------------------------------------------------------------------


def note_request(act: acts.Assign, case: EntryContext) -> None:
    """Note a request for an assignment, whether or not it was accepted."""
    change = case.reading.change
    if change is None or case.event.reason in REASONS_WITHOUT_CONTRACT:
        return
    case = case.variants[0] if case.variants else replace(case, office=own_titles.find_judging_office(case))
    is_followed = case.record.titles or case.identity != acts.NO_IDENTITY or case.stated_signing_day
    if not case.record.contents_untracked_reason and case.office not in change.recorded_at:
        effects.note_deal(act, case)
    if is_followed and not case.first_slice:
        _note_change(change, _state_contract(act, change, case), case)


def _state_contract(act: acts.Assign, change: OwnerChange, case: EntryContext) -> acts.Assign:
    """State a request's scope for the other registers. In a divided right, its first entry fixes the offices."""
    request = case.reading.request
    if case.slice is None or not isinstance(request, acts.Assign):
        return owner_changes.state_scope(act, case)

    table = scope_table.build_named_table(request.right, case)
    cells = scope_table.select_cells(table, (), request.part_of)
    own_cells = [
        cell for cell in scope_table.select_own_cells(cells, case.office) if scope_table.has_share(request, cell, case)
    ]
    named_record = case.book.get_or_create_record(request.right)
    if not request.part_of and named_record.nice_classes != case.original_record.nice_classes:
        request = replace(request, part_of=tuple(sorted({cell.nice_class for cell in own_cells})))
    if request.territory or (change.entries and not change.act.territory):
        return request

    offices = {cell.office for cell in own_cells}
    if change.entries:
        offices.update(change.act.territory)
    else:
        for cell in cells:
            if any(party == request.assignor for party, _, _ in scope_table.find_owners_on_ledger(cell, case)):
                offices.add(cell.office)
    all_offices = {cell.office for cell in scope_table.build_named_table(case.original_record.name, case)}
    return request if offices == all_offices else replace(request, territory=tuple(sorted(offices)))


def _note_change(change: OwnerChange, scoped_act: acts.Assign, case: EntryContext) -> None:
    changes = case.book.owner_changes.setdefault(case.original_record.name, [])
    if not change.requests:
        changes.append(change)
    covered_offices = owner_changes.find_covered_registers(scoped_act.territory, case)
    record = case.record
    barred_offices = {office for office, part in record.parts.items() if part.frozen_by}
    barred_offices.update(interest.office for interest in record.interests if interest.kind != "pledge")
    request = ChangeRequest(
        scoped_act.assignee,
        scoped_act.part_of,
        covered_offices,
        frozenset(barred_offices),
        case.event.reason,
        scoped_act.territory,
        scoped_act.signed_on,
        scoped_act.inherited,
    )
    if case.office not in change.recorded_at:
        change.requests[case.office] = request
        change.all_requests.append((case.office, request))
    change.first_references.add(case.identity.first_reference)
    if not case.is_accepted:
        return

    scoped_act = replace(scoped_act, right=RightId(record.name))
    if not change.entries:
        change.number = sum(bool(other.entries) for other in changes)
        change.act = scoped_act
        change.contract_day = scoped_act.signed_on or case.request_day or case.day
    change.entries.append(case.event.entry)
    change.covering_acts = dict.fromkeys(covered_offices, scoped_act) | change.covering_acts
    if case.reading.request and not case.stated_signing_day:
        change.undated_terms.add(list_terms(case.reading.request))
    change.is_coverage_known &= all(
        case.book.is_live_on(record, office, case.day) is not None for office in record.parts
    )


def note_award(claimant: str, classes: Collection[int], case: EntryContext) -> OwnerChange:
    """Note a decision that gives the title, or these classes of it, to a claimant."""
    record = case.record
    if not classes and record.parent_name and case.office in record.parts and not record.contents_untracked_reason:
        classes = case.remaining_classes  # another office may still have more in this division
    sale = acts.Assign(
        RightId(case.record.name), PartyId(""), PartyId(claimant), 1, 1, documents=(), part_of=tuple(sorted(classes))
    )
    change = OwnerChange(case.event.entry, sale, is_award=True)
    _note_change(change, owner_changes.state_scope(sale, case), case)
    return change


def apply_correction(act: acts.Correct, case: EntryContext) -> str:
    """Correct an owner in this register and its followers, and in the contract for the registers that lack it."""
    record = case.record
    entries_before = list(record.owner_entries)
    if record.contents_untracked_reason:
        record.owners = case.event.owners
    else:
        record.owners = holders.apply_owner_correction(act, case) or record.owners

    corrected_entries = [old for old, new in zip(entries_before, record.owner_entries, strict=True) if old != new]
    for change in owner_changes.list_changes(case):
        change.is_uncertain |= bool(record.contents_untracked_reason)
        if any(entry.contract == change.key for entry in corrected_entries):
            change.act = replace(change.act, assignee=PartyId(act.value))
    record.entry_count_at_owner_change = len(record.entries)
    followers = {office: title for office, title in record.titles.items() if office in (case.kept_offices or ())}
    _store_title(record, case)
    for office, title in followers.items() if corrected_entries else ():
        if office != case.office:
            record.titles[office] = holders.follow_correction(
                title, corrected_entries[-1], act.value, record.titles[office]
            )
    return "" if are_same_owners(case.event.owners, record.owners) else "register-rules.not-corrected"


# ---- one change in one register -----------------------------------------------------------------


def enter_change(change: OwnerChange, act: acts.Assign, case: EntryContext) -> bool:
    """Enter a change as `act` states it. Return whether it divided the right."""
    record = case.record
    new_owners = owner_changes.find_new_owners(record.owners, replace(change, act=act)) or ()
    own_parts = list_own_parts(act.part_of, act.territory or case.live_offices, case)
    keeps_classes = bool(act.part_of) and any(
        record.find_remaining_classes(office).difference(act.part_of) for office in own_parts
    )
    if keeps_classes or is_territorial_assignment(act, case):
        _split_own_parts(change, act, own_parts, new_owners, case)
        return True
    _pass_title(change, new_owners, case)
    return False


def enter_untracked_change(change: OwnerChange, act: acts.Assign, case: EntryContext) -> None:
    """Enter a change in a right whose contents are not tracked. Only the event shows whether it divided the right."""
    new_owners = owner_changes.find_new_owners(case.record.owners, replace(change, act=act))
    # A register whose part has gone to a division shows the owners of another, which may happen to be the new ones.
    other_titles = (title for office, title in case.record.titles.items() if office != case.office)
    may_show_others = not case.event.status_after and any(
        not title.is_known or are_same_owners(title.owners, case.event.owners) for title in other_titles
    )
    shows_new_owners = are_same_owners(case.event.owners, new_owners or ()) and not may_show_others
    is_whole = not (act.part_of or act.territory) or shows_new_owners
    if new_owners and is_whole and case.is_title_known:
        _pass_title(change, new_owners, case)
        return

    if not case.record.titles:
        case.record.store_title((case.office,))
    change.recorded_at.add(case.office)
    offices = own_titles.list_possible_followers(case)
    change.is_uncertain |= len(offices) > 1
    own_titles.forget_titles(offices, case)


def _pass_title(change: OwnerChange, new_owners: Owners, case: EntryContext) -> None:
    record = case.record
    offices = case.kept_offices or frozenset()
    record.is_settlement_uncertain |= change.is_award and are_same_owners(new_owners, record.owners)
    record.owners = new_owners
    record.entry_count_at_owner_change = len(record.entries)
    _note_owner_entry(change, record, case)
    _store_title(record, case)
    change.recorded_at |= offices

    # The register's own decision or order leaves earlier changes no claim in it.
    is_decided_here = isinstance(case.act, acts.Decide) or getattr(case.act, "ordered", False)
    if is_decided_here and case.event.verb != "record":
        for earlier_change in owner_changes.list_entered_changes(case):
            earlier_change.closed_at |= offices


def _store_title(record: RightState, case: EntryContext) -> None:
    """Store the loaded title for the kept offices. One that was unknown may not have followed."""
    offices = (case.kept_offices or frozenset()) & record.titles.keys()
    known_offices = {office for office in offices if record.titles[office].is_known and case.is_title_known}
    record.store_title(known_offices)
    record.titles |= {office: replace(record.titles[office], is_known=False) for office in offices - known_offices}


def _note_owner_entry(change: OwnerChange, record: RightState, case: EntryContext) -> None:
    if not case.record.contents_untracked_reason:
        holders.note_change_of_owner(record, replace(case, act=None if change.is_award else case.act), change.key)
        if case.event.verb == "record":
            change.entries.append(case.event.entry)


def _split_own_parts(
    change: OwnerChange, act: acts.Assign, offices: Collection[OfficeId], new_owners: Owners, case: EntryContext
) -> None:
    record = case.record
    book = case.book
    kept_offices = (case.kept_offices or frozenset()) & {*offices, WIPO}
    split = effects.split_by_offices(case, frozenset(act.part_of) or record.nice_classes, new_owners, offices)
    # Two requests for one contract may name different offices. The division is for those of the one that made it.
    request = change.requests.get(case.office) if case.event.verb == "assign" else None
    split.sold_territory = request.territory if request else change.act.territory
    split.titles = {office: title for office, title in split.titles.items() if office in {*offices, WIPO}}
    _note_owner_entry(change, split, case)
    split.store_title(kept_offices & split.titles.keys())
    for office, title in split.titles.items():
        has_left = office != WIPO and office not in record.parts
        split.titles[office] = replace(title, former_rights=(*title.former_rights, record.name) if has_left else ())

    for office in kept_offices & record.titles.keys():
        title = record.titles[office]
        is_uncertain = title.is_settlement_uncertain or change.is_award
        record.titles[office] = replace(
            title, entry_count_at_owner_change=len(record.entries), is_settlement_uncertain=is_uncertain
        )
    record.titles = {
        office: title for office, title in record.titles.items() if office in record.parts or office not in offices
    }
    record.assigned_territories |= set(offices)
    change.recorded_at |= kept_offices

    for name in change.divisions:
        division = book.records[name]
        has_same_scope = (division.parent_name, division.nice_classes) == (record.name, split.nice_classes)
        if has_same_scope and division.titles.keys().isdisjoint(offices):
            del book.records[split.name]
            book.rights_by_words.get(normalise_words(split.words), {}).pop(split.name, None)
            _join_division(division, split, kept_offices)
            if record.assigned_basic_part is not None and record.basis_office in offices:
                periods.relink_international_registration(record)
            break
    else:
        name = split.name
        change.divisions.append(name)
    if WIPO in kept_offices:
        change.divisions_at_wipo.add(name)


def _join_division(division: RightState, split: RightState, offices: frozenset[OfficeId]) -> None:
    """Move all that these registers have from a new split into the division that another made for the contract."""
    division.parts |= {office: part for office, part in split.parts.items() if office in offices}
    division.titles |= {office: title for office, title in split.titles.items() if office in offices}
    division.treaty_offices = (division.treaty_offices - offices) | (split.treaty_offices & offices)
    division.entries += [entry for entry in split.entries if entry not in division.entries]
    division.interests = [
        *(interest for interest in division.interests if interest.office not in offices),
        *(interest for interest in split.interests if interest.office in offices),
    ]
    division.challenges = [
        *(challenge for challenge in division.challenges if challenge.office not in offices),
        *(challenge for challenge in split.challenges if challenge.office in offices),
    ]
    division.uses = [
        *(use for use in division.uses if use[0] not in offices),
        *(use for use in split.uses if use[0] in offices),
    ]
    division.fees |= {key: fee for key, fee in split.fees.items() if key[0] in offices}
    division.refilings += [refiling for refiling in split.refilings if refiling not in division.refilings]
    for party, names in split.holder_names.items():
        own_names = {office: holders.find_name(split, party, office) for office in offices}
        division.holder_names[party] = division.holder_names.get(party, dict.fromkeys(names, "")) | own_names
    _join_licences(division, split, offices)
    if division.contracts and split.contracts:
        division.contracts.keys |= split.contracts.keys
        division.contracts.recordals |= split.contracts.recordals
        division.contracts.ended_recordals |= split.contracts.ended_recordals

    if not split.treaty_offices.isdisjoint(offices):
        division.treaty_route = split.treaty_route
        division.basis_office = split.basis_office
        division.is_governed_by_wipo = split.is_governed_by_wipo
        division.independence_day = split.independence_day
        division.international_registration = split.international_registration
        division.assigned_basic_part = split.assigned_basic_part
    if division.basis_office in division.parts:
        division.assigned_basic_part = None
    if split.periods_untracked_reason:
        division.stop_tracking(split.periods_untracked_reason, contents=False)
    periods.relink_international_registration(division)


def _join_licences(division: RightState, split: RightState, offices: frozenset[OfficeId]) -> None:
    """Take these registers' licences as they stand now, and those that others have recorded for their territory."""
    indexes = {(licence.entry, licence.act): index for index, licence in enumerate(division.licences)}
    new_indexes: dict[int | None, int] = {}
    for old_index, licence in enumerate(split.licences):
        index = indexes.get((licence.entry, licence.act))
        moved_licence = deepcopy(licence)._replace(parent_index=new_indexes.get(licence.parent_index))
        if index is None and not offices.isdisjoint((licence.office, *licence.offices)):
            index = len(division.licences)
            division.licences.append(moved_licence)
        elif index is not None and licence.office in offices:
            division.licences[index] = moved_licence
        if index is not None:
            new_indexes[old_index] = index


# ---- `record` -----------------------------------------------------------------------------------


def check_recordal(case: EntryContext) -> Reasons:
    """Check that a `record` finds a change to enter. Otherwise it is refused as the first that it could not enter."""
    family = contract_history.list_descendants(case.original_record, case.book)
    nothing_to_record = "already-recorded" if case.identity.first_reference else "nothing-to-record"
    possible_reasons = {nothing_to_record}
    is_obstructed = False
    may_enter = False
    for change in _list_recordable_changes(case):
        requests = _build_requests(change, family, case)
        if requests is None:
            yield from ((reason, None) for reason in refusals.JUDGED_REASONS)
            return
        certain_reasons, doubtful_reasons = _list_obstacles(change, requests)
        if not certain_reasons and not doubtful_reasons:
            return
        may_enter |= not certain_reasons
        is_obstructed |= bool(certain_reasons) and _PASSED_OVER.isdisjoint(certain_reasons)
        possible_reasons |= certain_reasons | doubtful_reasons

    possible_reasons -= {*_PASSED_OVER, nothing_to_record} if is_obstructed else _PASSED_OVER
    yield from ((reason, None if may_enter else True) for reason in sorted(possible_reasons))


def apply_recordal(case: EntryContext) -> None:
    """Enter the changes that an accepted `record` reaches, and note the owners that its event must show."""
    record = case.record
    changes = _list_recordable_changes(case)
    for number, change in enumerate(changes):
        family = contract_history.list_descendants(case.original_record, case.book)
        requests = _build_requests(change, family, case)
        certain_reasons, doubtful_reasons = (set(), set()) if requests is None else _list_obstacles(change, requests)
        if certain_reasons:
            continue
        if requests is None or doubtful_reasons:
            _follow_untracked_recordal(changes[number:], case)
            return
        for request in requests:
            _enter_request(change, request)

    if case.office in record.titles:
        record.load_title(case.office)
        case.recorded_owners = record.owners


def _enter_request(change: OwnerChange, request: EntryContext) -> None:
    record = request.record
    event = request.event
    if (event.entry, event.signer) not in record.entries:
        record.entries.append((event.entry, event.signer))
    if request.office in record.titles:
        record.load_title(request.office)
    act = request.act
    assert isinstance(act, acts.Assign), act
    if not record.owner_names <= {act.assignor, act.assignee, *act.consent}:
        change.lacks_co_owners_at.add(request.office)
    # An earlier slice may have taken parts out of this division.
    enter_change(change, act, replace(request, live_offices=request.live_offices & {*record.parts, WIPO}))


def _follow_untracked_recordal(changes: list[OwnerChange], case: EntryContext) -> None:
    """Enter the chain of changes up to the owners that the event shows. An obstacle may have stopped it there."""
    record = case.record
    if case.office in record.titles:
        record.load_title(case.office)
    is_simple = case.is_title_known and not (
        case.original_record.is_divided or case.original_record.has_untracked_divisions
    )
    if not is_simple or any(change.act.part_of or change.act.territory or change.is_uncertain for change in changes):
        for change in changes:
            change.is_uncertain = True
        own_titles.forget_titles(own_titles.list_possible_followers(case), case)
        return

    if not record.contents_untracked_reason:
        record.stop_tracking("life-unknown", periods=False)
    chain_lengths = range(len(changes), 0, -1)
    shown_lengths = (
        length
        for length in chain_lengths
        if are_same_owners(owner_changes.apply_changes(record.owners, changes[:length]), case.event.owners)
    )
    for change in changes[: next(shown_lengths, len(changes))]:
        if new_owners := owner_changes.find_new_owners(record.owners, change):
            _pass_title(change, new_owners, case)
    case.recorded_owners = record.owners


def _list_recordable_changes(case: EntryContext) -> list[OwnerChange]:
    return owner_changes.list_unrecorded_changes(owner_changes.list_changes(case), case.office)


def _build_requests(change: OwnerChange, family: list[RightState], case: EntryContext) -> list[EntryContext] | None:
    """Build the contexts in which this office judges a change, one for each slice. None if too little is tracked."""
    if change.is_uncertain or any(member.contents_untracked_reason for member in family):
        return None

    act = replace(change.find_act_for(case.office), ordered=False)
    sales = []
    if scope_table.is_table_known(case) and not change.is_award:
        table = scope_table.build_table(family, case)
        scope = scope_table.resolve_scope(act, table, case)
        if scope.is_held is None:
            return None
        sales = _cut_sale(act, scope.cells, table, case) if scope.is_held else []
        sales.sort(key=lambda sale: sale.right not in change.divisions)  # before the other parts join them
    elif change.is_award and case.resolves_scope and case.office == WIPO:
        name = _find_awarded_division(change, family, case)
        if not name:
            return []
        sales = [replace(act, right=RightId(name), territory=())]
    if not sales:
        territory = () if change.is_award else act.territory  # an award splits off classes, but never an office
        sales = [replace(act, right=RightId(_find_division(change, family, case).name), territory=territory)]

    requests = [_build_request(sale, case) for sale in sales]
    return None if None in requests else list(filter(None, requests))


def _find_awarded_division(award: OwnerChange, family: list[RightState], case: EntryContext) -> str:
    """Find the division in which WIPO follows an award. Empty unless just one has designations that it covers."""
    own_cells = scope_table.select_own_cells(scope_table.build_table(family, case), WIPO)
    cells = scope_table.select_cells(own_cells, award.covering_acts.keys(), award.act.part_of)
    names = {cell.record.name for cell in cells}
    nearest_name = _find_division(award, family, case).name
    if nearest_name in names:
        return nearest_name
    return names.pop() if len(names) == 1 else ""


def _cut_sale(
    act: acts.Assign, cells: Sequence[scope_table.Cell], table: Sequence[scope_table.Cell], case: EntryContext
) -> list[acts.Assign]:
    """State what a sale of this register's cells amounts to in each division, for each set of classes."""
    sold_classes = _group_classes(cells)
    all_classes = _group_classes(table)
    own_parts = _group_classes(scope_table.select_own_cells(table, case.office))
    offices_by_slice: dict[tuple[str, tuple[int, ...]], set[OfficeId]] = {}
    for (name, office), classes in sold_classes.items():
        goods = () if classes == all_classes[name, office] else classes
        offices_by_slice.setdefault((name, goods), set()).add(office)

    sales = []
    for (name, goods), offices in offices_by_slice.items():
        # A division is split only if some of it lies outside the contract.
        all_offices = {office for division, office in all_classes if division == name}
        other_offices = {office for office in all_offices if (name, office) not in own_parts}
        covered_offices = offices | other_offices.intersection(act.territory or other_offices)
        territory = () if covered_offices == all_offices else tuple(sorted(covered_offices))
        sales.append(replace(act, right=RightId(name), part_of=goods, territory=territory))
    return sales


def _group_classes(cells: Iterable[scope_table.Cell]) -> dict[tuple[str, OfficeId], tuple[int, ...]]:
    classes: dict[tuple[str, OfficeId], tuple[int, ...]] = {}
    for name, office, nice_class in (cell.key for cell in cells):
        classes[name, office] = (*classes.get((name, office), ()), nice_class)
    return classes


def _build_request(act: acts.Assign, case: EntryContext) -> EntryContext | None:
    book = case.book
    record = book.records[act.right]
    if record is case.record:
        state = case.state_before
        # An earlier change may have split parts off, or added some.
        live_parts = (office for office in record.parts.keys() - {WIPO} if book.is_live_on(record, office, case.day))
        live_offices = case.live_offices.union(live_parts) & {*record.parts, WIPO}
    else:
        liveness = {office: book.is_live_on(record, office, case.day) for office in record.parts}
        inferred_state = book.infer_state(record, case.office, case.day)
        if inferred_state is None or None in liveness.values():
            return None
        state = inferred_state
        live_offices = frozenset(office for office, is_live in liveness.items() if is_live)
    if case.office in record.titles:
        record.load_title(case.office)

    request = replace(
        case, record=record, act=act, state_before=state, live_offices=live_offices, reading=ContractReading()
    )
    return replace(request, kept_offices=own_titles.find_kept_offices(None, request), looks_abroad=False)


def _find_division(change: OwnerChange, family: list[RightState], case: EntryContext) -> RightState:
    """Find the right that has a change's classes in this register, nearest to the one in which it was entered."""
    act = change.find_act_for(case.office)
    named_family = [member for member in family if owner_changes.is_within(member.name, act.right)]
    if not any(_list_parts_in_scope((), (), member, case) for member in named_family):
        named_family = family  # this register has not split that division off

    # As in a request, an unstated scope means the office's own part. WIPO's remains when all designations are sold.
    if not (act.part_of or act.territory) and case.office in named_family[0].parts:
        return named_family[0]

    holders_of_scope = [
        member for member in named_family if _list_parts_in_scope(act.part_of, act.territory, member, case)
    ]
    if not holders_of_scope or holders_of_scope[0] is named_family[0]:
        return named_family[0]
    names = {member.name for member in holders_of_scope}
    holders_of_scope = [member for member in holders_of_scope if member.parent_name not in names]
    if len(holders_of_scope) > 1:
        holders_of_scope = [
            member for member in holders_of_scope if act.assignor in member.get_owner_names_at(case.office)
        ]
    return holders_of_scope[0] if len(holders_of_scope) == 1 else named_family[0]


def _list_parts_in_scope(
    classes: tuple[int, ...], territory: tuple[OfficeId, ...], record: RightState, case: EntryContext
) -> list[OfficeId]:
    offices = (
        record.treaty_offices.intersection(territory or record.treaty_offices) if case.office == WIPO else {case.office}
    )
    return [
        office
        for office in offices & record.titles.keys()
        if set(classes) <= record.nice_classes - record.find_sold_classes(office)
    ]


def _list_obstacles(change: OwnerChange, requests: Sequence[EntryContext]) -> tuple[set[str], set[str]]:
    """List the reasons for which a change must be refused here, and those for which it may be."""
    check = _check_award if change.is_award else refusals.list_refusal_reasons
    reasons: list[tuple[str, bool | None]] = [("office-not-concerned", not requests)]
    for request in requests:
        act = request.act
        assert isinstance(act, acts.Assign), act
        reasons += (*check(act, request), ("contract-later", act.signed_on > request.day))
    certain_reasons = {reason for reason, applies in reasons if applies}
    # No realistic chain of assignments reaches the limit on denominators.
    return certain_reasons, {reason for reason, applies in reasons if applies is None} - {"share-too-fine"}


def _check_award(act: acts.Assign, case: EntryContext) -> Reasons:
    record = case.record
    yield "no-part-here", case.office not in record.titles
    yield "life-cycle", bool(case.state_before) and case.state_before not in LIVE_STATES
    own_parts = list_own_parts(act.part_of, case.live_offices, case)
    yield "frozen", any(record.parts[office].frozen_by for office in case.checked_offices - {case.office})
    has_part = case.office in record.parts or case.office == WIPO
    keeps_classes = not has_part or bool(case.remaining_classes.difference(act.part_of))
    yield "goods-outside-right", bool(act.part_of) and keeps_classes and not own_parts
    is_partial = act.part_of and any(
        record.find_remaining_classes(office).difference(act.part_of) for office in own_parts
    )
    yield (
        "partial-not-allowed",
        bool(is_partial) and not get_fact_value(case.law.fact("transfer.partial_goods", record.kind)),
    )
