"""Rules for recording dealings with a right: assignments (whole, by share, by goods or by office) and licences.

These rules change the title of record. The legal effect of an entry (`legal_effect`) never changes the record. A
recorded licence follows the right to its new owner.

A right has one `RegisterPart` in each register that holds it, and `goods` are Nice classes. A request that covers
several divisions of a right is judged on each, as a slice. `judge.apply_rule` calls a rule through `acts.ACTS`, with
the part in the office's own register. The rule returns `Entered` with the updated right, or `Refused` with a reason.
The first failed check gives the reason and the state root covers it, so reordering the checks changes the law.
"""

from collections.abc import Collection, Iterable, Sequence
from datetime import date
from fractions import Fraction
from typing import NamedTuple

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.rights.actions import Assign, EndLicence, License
from ipchain.rights.dealings.competent_register import (
    check_change_of_holder,
    check_register_open,
    needs_recordal_at_wipo,
)
from ipchain.rights.dealings.contract_matching import find_recordals_to_end, is_recorded_on_division
from ipchain.rights.dealings.interests import Disposal, check_consent, check_contract_date, is_frozen
from ipchain.rights.dealings.late_licences import find_lost_offices
from ipchain.rights.dealings.regional_territory import (
    check_partial_territory,
    check_unitary_right,
    find_licensed_offices,
)
from ipchain.rights.dealings.royalties import add_royalty
from ipchain.rights.dealings.split_by_offices import pass_designations, split_off_offices
from ipchain.rights.legal_effects.dealing_law import SUBLICENCE_SURVIVES, UNRECORDABLE_BINDS
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import add_term, is_term
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.office_law.legal_profile import Term, resolve_fact_path
from ipchain.rights.prosecution.filing import check_division
from ipchain.rights.prosecution.routes import check_entitlement
from ipchain.rights.records.family import find_encumbered_classes
from ipchain.rights.records.items import MissingFact
from ipchain.rights.records.licences import (
    Licence,
    drop_related_licences,
    find_conflicting_licences,
    lies_within,
    narrow_territory,
    sort_head_licences,
)
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.periods import cite_longest_term
from ipchain.rights.records.right import Designation, Right
from ipchain.rights.records.ruling import Entered, Refused, RuleContext, Ruling
from ipchain.rights.records.title import Title, give_whole_title, transfer_share

MAX_SHARE_DENOMINATOR = 10**12
"""The largest denominator of a share on record. It keeps numerators and denominators small."""

MOVE_TOGETHER = "registers.trade-mark.rank.move_together"
"""The legal fact that identical marks for the same goods may only be assigned together."""

_NO_TERM = Term()


# ---- assignments --------------------------------------------------------------------------------


class _Transfer(NamedTuple):
    """What passes to a new title: these goods, or all, of these parts. `is_territorial` if other offices stay."""

    parts: Sequence[RegisterPart]
    goods: tuple[int, ...]
    title: Title
    is_territorial: bool


def assign(act: Assign, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Record the assignment of a share in the right, for all or some of its goods and offices."""
    if refusal := _check_assignment_request(act, case):
        return refusal

    assigned_parts = _find_assigned_parts(act, case, right)
    if isinstance(assigned_parts, Refused):
        return assigned_parts
    if is_frozen(act, case, assigned_parts):
        return Refused("frozen")
    transfer = _derive_transfer(act, assigned_parts, case, right)
    if isinstance(transfer, Refused):
        return transfer
    if refusal := _check_assignee_entitlement(act, case, right, assigned_parts):
        return refusal

    disposal = Disposal("assign", (act.assignor, act.assignee), [assigned.office for assigned in assigned_parts])
    updated_right = check_consent(act, disposal, case, right)
    if isinstance(updated_right, Refused):
        return updated_right
    # The register's own rules come after the title, so that a rival buyer gets `not-owner` and is ranked (`ranking`).
    if refusal := _check_recordal_of_transfer(act, transfer, case, right, part):
        return refusal

    if not case.has_one_title:
        return _enter_own_title(transfer, case, updated_right)
    if transfer.is_territorial or _splits_each_part(transfer.goods, case, right, part):
        return _assign_parts(transfer, case, updated_right)
    return _enter_title(case, updated_right, part, transfer.goods, transfer.title)


def _check_assignment_request(act: Assign, case: RuleContext) -> Refused | None:
    if not act.assignor or not act.assignee:
        return Refused("name-missing")
    if act.assignor == act.assignee:
        return Refused("same-party")
    if not 0 < act.share_numerator <= act.share_denominator:
        return Refused("share-impossible")
    reason = check_contract_date(act.signed_on, case)
    return Refused(reason) if reason else None


def _find_assigned_parts(act: Assign, case: RuleContext, right: Right) -> list[RegisterPart] | Refused:
    """Find the live parts that the sale covers. With one title, each named office must have one."""
    parts = [live for live in right.list_live_parts(case.today) if not act.territory or live.office in act.territory]
    offices = {part.office for part in parts}
    if INTERNATIONAL_BUREAU in act.territory or (case.has_one_title and not offices.issuperset(act.territory)):
        return check_unitary_right(act.territory, case, right) or Refused("territory-outside-right")
    if act.territory and not any(map(case.keeps, offices)):
        refusal = check_change_of_holder(case, right, act.territory) or check_unitary_right(act.territory, case, right)
        return refusal or Refused("office-not-concerned")
    return [part for part in parts if case.checks(part.office)]


def _derive_transfer(act: Assign, parts: list[RegisterPart], case: RuleContext, right: Right) -> _Transfer | Refused:
    share = Fraction(act.share_numerator, act.share_denominator)
    new_title = transfer_share(right.title, act.assignor, act.assignee, share)
    if new_title is None:
        return Refused("not-owner")
    if _exceeds_max_denominator(new_title):
        return Refused("share-too-fine")
    goods = tuple(sorted(set(act.part_of)))
    if not _has_goods(goods, case, right, parts):
        return Refused("goods-outside-right")

    other_offices = {live.office for live in right.list_live_parts(case.today)} - {*act.territory, INTERNATIONAL_BUREAU}
    is_territorial = bool(act.territory and (other_offices or right.pending_designations or right.remote_offices))
    return _Transfer(parts, goods, new_title, is_territorial)


def _check_recordal_of_transfer(
    act: Assign, transfer: _Transfer, case: RuleContext, right: Right, part: RegisterPart
) -> Refused | None:
    """Refuse a sale that only WIPO can record, that comes too late, or that separates the seller's identical marks."""
    # A court's order is no recordal by the office: it moves the title, and WIPO then records it.
    if not act.ordered and (refusal := check_change_of_holder(case, right, _find_changed_offices(act, case, right))):
        return refusal
    if refusal := check_register_open("assign", case, right, part):
        return refusal
    if act.ordered or part not in transfer.parts:
        return None
    for mark in _find_associated_marks(right, transfer.goods, case, part):
        if mark.title.share_of(act.assignor) and mark.id not in act.together:
            return Refused("must-move-together", case.law.build_grounds(clauses.ASSIGNMENT, right.kind, MOVE_TOGETHER))
    return None


def _splits_each_part(goods: tuple[int, ...], case: RuleContext, right: Right, part: RegisterPart) -> bool:
    """Return whether a slice of some goods splits all parts at once, and does not wait for their offices' answers.

    `_divide_right` needs a part here, and can divide no class that another office has split off already.
    """
    if case.slice is None or not goods:
        return False
    live_parts = right.list_live_parts(case.today)
    if not case.slice.is_first or part not in live_parts:
        return True
    return bool(right.pending_designations) and any(_has_sold_any(goods, live, case, right) for live in live_parts)


def _has_sold_any(goods: tuple[int, ...], part: RegisterPart, case: RuleContext, right: Right) -> bool:
    return any(right.has_assigned_goods((nice_class,), part.office, case.today) for nice_class in goods)


def _find_changed_offices(act: Assign, case: RuleContext, right: Right) -> Collection[OfficeId]:
    """Find the territory by which the competence for a sale is judged. This office may be in another slice."""
    if case.slice is None:
        return act.territory
    offices = set(act.territory or (part.office for part in right.list_live_parts(case.today)))
    covers_office = not case.slice.territory or case.office in case.slice.territory
    return offices | {case.office} if covers_office else offices


def _has_goods(goods: tuple[int, ...], case: RuleContext, right: Right, parts: Sequence[RegisterPart]) -> bool:
    """Return whether these goods can be assigned. An office with its own title records those that it still protects."""
    if case.has_one_title or not goods:
        return set(goods) <= _collect_live_goods(case, right, parts)
    return set(goods) <= set(right.nice_classes) and bool(_list_own_parts(parts, case, right, goods))


def _list_own_parts(
    parts: Iterable[RegisterPart], case: RuleContext, right: Right, goods: tuple[int, ...]
) -> list[RegisterPart]:
    """List the parts whose title this office keeps, and that have some of these goods and have sold none of them."""
    own_parts = []
    for part in parts:
        if part.office == INTERNATIONAL_BUREAU or not case.keeps(part.office):
            continue
        has_some_goods = not set(goods).isdisjoint(right.list_remaining_classes(part))
        if not goods or (has_some_goods and not _has_sold_any(goods, part, case, right)):
            own_parts.append(part)
    return own_parts


def _enter_own_title(transfer: _Transfer, case: RuleContext, right: Right) -> Ruling:
    """Enter a new title in this office's register alone. For some goods or offices, split off only its own parts."""
    parts, goods, title, is_territorial = transfer
    own_parts = _list_own_parts(parts, case, right, goods)
    is_partial = bool(goods) and any(set(right.list_remaining_classes(part)) - set(goods) for part in own_parts)
    if not is_partial and not is_territorial:
        return Entered(replace(right, title=title))

    offices = [part.office for part in own_parts]
    dividing_offices = offices if is_territorial else [case.office]
    for office in dividing_offices if is_partial else ():
        if refusal := _check_partial_assignment(case.laws[office], right):
            return refusal
    name = _choose_divisional_id(case, right.id)
    ruling = split_off_offices(right, offices, goods, name, title, case)
    assert ruling.divided_right is not None, right.id
    return replace(ruling, divided_right=replace(ruling.divided_right, unrecorded_at=()))


def award_title(party: PartyId, goods: tuple[int, ...], case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Transfer the right to the party that won a dispute over the title: for these goods, or all if none are named."""
    if right.title_place != "here" and not right.is_shared:
        return Refused("title-elsewhere" if right.title_place == "elsewhere" else "title-in-transit")
    live_parts = right.list_live_parts(case.today)
    if any(live.frozen_by and live.office != case.office and case.checks(live.office) for live in live_parts):
        return Refused("frozen")

    title = give_whole_title(right.title, party)
    if not case.has_one_title:
        is_partial = goods and set(right.list_remaining_classes(part)).difference(goods)
        if is_partial and not _list_own_parts(live_parts, case, right, goods):
            return Refused("goods-outside-right")
        return _enter_own_title(_Transfer(live_parts, goods, title, is_territorial=False), case, right)
    return _enter_title(case, right, part, goods, title)


def record_change_of_owner(case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Record in this register the changes of owner that other registers entered. The title stays the same."""
    if refusal := check_recordal_of_owner(case, right, part):
        return refusal
    if case.office not in right.unrecorded_at:
        return Refused("nothing-to-record")

    owners = {token.owner for token in right.title.tokens}
    for mark in _find_associated_marks(right, (), case, part):
        if {token.owner for token in mark.title.tokens} != owners:
            return Refused("must-move-together", case.law.build_grounds(clauses.ASSIGNMENT, right.kind, MOVE_TOGETHER))

    return enter_recordal(case, right)


def check_recordal_of_owner(case: RuleContext, right: Right, part: RegisterPart) -> Refused | None:
    """Refuse a `record` if this register cannot enter any change of owner at present."""
    if part.frozen_by:
        return Refused("frozen")
    return check_change_of_holder(case, right, (case.office,)) or check_register_open("assign", case, right, part)


def enter_recordal(case: RuleContext, right: Right) -> Entered:
    """Note that this office has recorded all changes of owner."""
    unrecorded_at = tuple(office for office in right.unrecorded_at if office != case.office)
    return Entered(replace(right, unrecorded_at=unrecorded_at))


def _exceeds_max_denominator(title: Title) -> bool:
    """Return whether a single share, or the sum of one owner's shares, has too large a denominator."""
    if max(token.fraction.denominator for token in title.tokens) > MAX_SHARE_DENOMINATOR:
        return True
    return max(denominator for _, _, denominator in title.list_owners()) > MAX_SHARE_DENOMINATOR


def _collect_live_goods(case: RuleContext, right: Right, live_parts: Iterable[RegisterPart]) -> set[int]:
    """Collect the classes that are live in these parts or in an unanswered designation, or may be on another ledger."""
    if right.remote_offices or (right.pending_designations and not case.law.has(clauses.UNANSWERED_DESIGNATION)):
        return set(right.nice_classes)
    designated = (right.list_classes_by_route(designation.route) for designation in right.pending_designations)
    return set[int]().union(*designated, *map(right.list_remaining_classes, live_parts))


def _check_assignee_entitlement(
    act: Assign, case: RuleContext, right: Right, assigned_parts: Iterable[RegisterPart]
) -> Refused | None:
    """Refuse an assignee who may not hold the right under a treaty by which it was extended."""
    if not act.homes:
        return None
    routes = {part.route for part in assigned_parts}
    if not act.territory:
        routes.update(designation.route for designation in right.pending_designations)

    for route in sorted(routes):
        if refusal := check_entitlement(route, right.kind, (act.assignee,), act.homes, case.law):
            return refusal
    return None


def _find_associated_marks(
    right: Right, goods: tuple[int, ...], case: RuleContext, part: RegisterPart
) -> Iterable[Right]:
    """Find the marks that, under this office's law, may only be assigned together with these goods of the right."""
    if case.law.value(MOVE_TOGETHER) is not True:
        return ()
    goods = goods or right.nice_classes
    assigned_classes = tuple(nice_class for nice_class in right.list_remaining_classes(part) if nice_class in goods)
    return case.ledger.list_identical_marks(replace(right, nice_classes=assigned_classes), case.office)


def _assign_parts(transfer: _Transfer, case: RuleContext, right: Right) -> Ruling:
    """Split off these parts, or these goods of them, as a separate right with the new title.

    A sale without a territory also passes these goods of the unanswered designations, and what each part has of them.
    """
    parts, goods, title, is_territorial = transfer
    unanswered_offices = {pending.office for pending in right.pending_designations} - {part.office for part in parts}
    passes_designations = bool(unanswered_offices) and not is_territorial
    parts = [part for part in parts if part.office != INTERNATIONAL_BUREAU]  # both halves keep WIPO's
    if right.cross_ledger is not None and (right.remote_offices or not right.is_shared):
        return Refused("parts-abroad")

    names_all_goods = all(set(goods) >= set(right.list_remaining_classes(part)) for part in parts)
    if passes_designations:
        parts = [part for part in parts if not set(goods).isdisjoint(right.list_remaining_classes(part))]
    elif names_all_goods:
        goods = ()
    if goods:
        for part in parts:
            if not passes_designations and not set(goods) <= set(right.list_remaining_classes(part)):
                return Refused("goods-outside-right")
            if refusal := _check_partial_assignment(case.laws[part.office], right):
                return refusal

    offices = [part.office for part in parts]
    ruling = split_off_offices(right, offices, goods, _choose_divisional_id(case, right.id), title, case)
    if passes_designations:
        ruling = pass_designations(ruling, right)
    assert ruling.divided_right is not None, right.id
    return replace(ruling, divided_right=_await_recordal_at_wipo(case, ruling.divided_right))


def _await_recordal_at_wipo(case: RuleContext, right: Right) -> Right:
    """Note that WIPO has yet to record the new holder of the right's designations, if another register enters it."""
    if not needs_recordal_at_wipo(case, right):
        return right
    return replace(right, unrecorded_at=tuple(sorted({*right.unrecorded_at, INTERNATIONAL_BUREAU})))


def _enter_title(case: RuleContext, right: Right, part: RegisterPart, goods: tuple[int, ...], title: Title) -> Ruling:
    """Enter a new title to the right, or to these goods of it. The other registers have yet to record the change."""
    other_offices = {live.office for live in right.list_live_parts(case.today)} - {case.office}
    sold_right = replace(right, unrecorded_at=tuple(sorted({*right.unrecorded_at, *other_offices})))
    sold_right = _await_recordal_at_wipo(case, sold_right)

    covers_whole_right = not goods or set(goods) >= _collect_live_goods(case, right, right.list_live_parts(case.today))
    if covers_whole_right:
        return Entered(replace(sold_right, title=title))

    if refusal := _check_partial_assignment(case.law, right):
        return refusal
    if right.cross_ledger is not None and (right.cross_ledger.remote_offices or right.cross_ledger.awaited_offices):
        return Refused("parts-abroad")
    records_on_division = is_recorded_on_division(case, right)
    ruling = _divide_right(case, right if records_on_division else sold_right, part, goods, title)
    division = ruling.divided_right
    assert division is not None, right.id
    if refusal := _check_divided_parts(case, right, division):
        return refusal
    if not records_on_division:
        return ruling
    return replace(ruling, divided_right=replace(division, unrecorded_at=sold_right.unrecorded_at))


def _check_divided_parts(case: RuleContext, right: Right, division: Right) -> Refused | None:
    """Refuse a division that an office with some of its classes cannot follow, since nobody would hold them there."""
    if not case.law.has(clauses.RESOLVED_SCOPE):
        return None
    for part in right.list_live_parts(case.today):
        has_some_classes = not set(division.nice_classes).isdisjoint(right.list_remaining_classes(part))
        if has_some_classes and (refusal := check_division(case.laws[part.office], division)):
            return refusal
    return None


def _check_partial_assignment(law: OfficeLaw, right: Right) -> Refused | None:
    """Refuse an assignment of only some goods, unless the office's law allows it."""
    grounds = law.build_grounds(clauses.ASSIGNMENT, right.kind, "transfer.partial_goods")
    if law.value("transfer.partial_goods", right.kind):
        return None
    return Refused("partial-not-allowed", grounds)


def _divide_right(case: RuleContext, right: Right, part: RegisterPart, goods: tuple[int, ...], title: Title) -> Entered:
    """Split the goods off as a divisional right with the new title. The original right keeps the other goods.

    This office divides its own part at once. Every other office with a live part gets a designation, which asks it to
    divide its own.
    """
    remaining_goods = tuple(nice_class for nice_class in right.nice_classes if nice_class not in goods)
    designations = tuple(
        Designation(live.office, case.today, inherits=True)
        for live in right.list_live_parts(case.today)
        if live.office != case.office
    )
    international = right.international
    if international is not None and case.law.has(clauses.BACKDATED_ACT):
        # The basic mark may have ended since the day of a backdated act, and then no entry would tell the division.
        cessation = right.find_cessation(case.ledger.today) or international.cessation
        international = replace(international, cessation=cessation)
    divisional_right = replace(
        right,
        international=international,
        id=_choose_divisional_id(case, right.id),
        origin=case.office,
        nice_classes=goods,
        title=title,
        unrecorded_at=(INTERNATIONAL_BUREAU,) if needs_recordal_at_wipo(case, right) else (),
        parts=(replace(part, number=""),),
        pending_designations=(*designations, *right.pending_designations),
        history=(*right.history, case.at),
        divided_from=right.id,
    )
    return Entered(replace(right, nice_classes=remaining_goods), divided_right=divisional_right)


def _choose_divisional_id(case: RuleContext, parent_id: RightId) -> RightId:
    """Choose the first unused id among `PARENT/2`, `PARENT/3` and so on."""
    number = 2
    while case.ledger.right(RightId(f"{parent_id}/{number}")) is not None:
        number += 1
    return RightId(f"{parent_id}/{number}")


# ---- licences -----------------------------------------------------------------------------------


def record_licence(act: License, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Record a licence by an owner, or a sub-licence by a licensee who has the power to grant one."""
    if refusal := _check_licence_request(act, case, right):
        return refusal

    request = _build_licence(act, case, right)
    lost_offices = find_lost_offices(act, request.territory, request.begins_on, case, right)
    # The other registers may have the licensed parts in other divisions (`own_scope`).
    checked_offices = tuple(filter(case.keeps if case.is_slice else case.checks, request.territory))
    licensed_parts = _find_licensed_parts(checked_offices, lost_offices, request.begins_on, case, right)
    if isinstance(licensed_parts, Refused):
        return licensed_parts
    updated_right = check_partial_territory(act, checked_offices, case, right)
    if isinstance(updated_right, Refused):
        return updated_right
    if is_frozen(act, case, (part, *licensed_parts)):
        return Refused("frozen")
    intact_parts = (licensed for licensed in licensed_parts if licensed.office not in lost_offices)
    # The classes of a slice are resolved, and its division may have different ones at each office.
    if not case.is_slice and any(_lacks_goods(intact, act.part_of, right) for intact in intact_parts):
        return Refused("goods-outside-right")

    is_from_owner = right.title.share_of(act.licensor) > 0
    licence = request if is_from_owner else _derive_sublicence(request, case, updated_right)
    if isinstance(licence, Refused):
        return licence
    return _check_and_enter_licence(act, licence, licensed_parts, case, updated_right, part)


def _check_licence_request(act: License, case: RuleContext, right: Right) -> Refused | None:
    if not act.licensor or not act.licensee:
        return Refused("name-missing")
    if act.licensor == act.licensee:
        return Refused("same-party")
    # A royalty is owed even under a licence that cannot be recorded (`refused_licences`).
    may_bind_unrecorded = case.law.has(clauses.ROYALTY_BY_CONTRACT) or case.law.value(UNRECORDABLE_BINDS, right.kind)
    if not may_bind_unrecorded and (refusal := _check_recordable(act, case, right)):
        return refusal
    if not act.territory:
        return Refused("nothing-asked")
    if not is_term(act.term_years, act.term_months, act.term_days):
        return Refused("term-impossible")
    if reason := check_contract_date(act.signed_on, case):
        return Refused(reason)
    return _check_licensed_goods(act, case, right)


def _build_licence(act: License, case: RuleContext, right: Right) -> Licence:
    """Build the licence as it is requested, as if its licensor were an owner."""
    named_territory = tuple(sorted(set(act.territory)))
    territory = find_licensed_offices(act, case, right)
    runs_from_contract = case.law.has(clauses.LICENCE_TERM)
    begins_on = date.fromordinal(act.signed_on) if act.signed_on and runs_from_contract else case.today
    term = Term(act.term_years, act.term_months, act.term_days)
    return Licence(
        number=len(right.licences) + 1,
        office=case.office,
        licensor=act.licensor,
        licensee=act.licensee,
        territory=territory,
        exclusive=act.exclusive,
        begins_on=begins_on,
        until=None if term == _NO_TERM else add_term(begins_on, term),
        may_sublicense=act.sublicence,
        parent_number=0,
        goods=tuple(sorted(set(act.part_of))),
        entry=case.at.entry,
        contract_territory=() if named_territory == territory else named_territory,
        entered_on=case.today if runs_from_contract else None,
    )


def _find_licensed_parts(
    offices: Sequence[OfficeId], lost_offices: set[OfficeId], begins_on: date, case: RuleContext, right: Right
) -> list[RegisterPart] | Refused:
    """Find the live parts at these offices. Refuse an office without one, unless it was lost since the contract."""
    live_parts = {live.office: live for live in right.list_live_parts(case.today)}
    for office in offices:
        is_refiled = right.find_former_part(office, case.at.entry, begins_on, case.today)
        if is_refiled or (office not in live_parts and office not in right.remote_offices):
            if office not in lost_offices:
                return Refused("territory-outside-right")
            live_parts.pop(office, None)
    return [live_parts[office] for office in offices if office in live_parts]


def _lacks_goods(part: RegisterPart, goods: tuple[int, ...], right: Right) -> bool:
    classes = right.list_remaining_classes(part)
    return not set(goods) <= set(classes) or bool(right.nice_classes and not classes)


def _check_and_enter_licence(
    act: License, licence: Licence, parts: list[RegisterPart], case: RuleContext, right: Right, part: RegisterPart
) -> Ruling:
    """Enter a licence for these parts, and its royalty, if their terms, the consents and the register allow it."""
    for licensed in parts:
        if _outlasts(licence, licensed):
            return Refused("term-beyond-right", cite_longest_term(right.kind, licensed, case.laws[licensed.office]))

    # The International Bureau has no territory, so consent is judged under the laws of the licensed territory.
    offices = [licensed.office for licensed in parts]
    disposal = Disposal("exclusive_license" if act.exclusive else "license", (act.licensor, act.licensee), offices)
    # Only an owner's disposal needs consent; a sub-licence stays within its head licence.
    updated_right = right if licence.parent_number else check_consent(act, disposal, case, right)
    if isinstance(updated_right, Refused):
        return updated_right
    # A licence that may bind unrecorded is refused only now, so that this reason implies that it passed all the above.
    if refusal := check_register_open("license", case, right, part) or _check_recordable(act, case, right):
        return refusal

    if case.is_slice and not case.has_one_title:
        licence = _drop_sold_goods(licence, offices, case, right)
    ruling = _enter_licence(licence, case, updated_right)
    if act.royalty and isinstance(ruling, Entered):
        further_offices = case.slice.territory if case.slice else ()
        owners = ruling.right.title.list_owners()
        return add_royalty(act.royalty, ruling.right, case.reference, owners, case.laws, further_offices)
    return ruling


def end_licence(act: EndLicence, case: RuleContext, right: Right, _part: RegisterPart) -> Ruling:
    """End a licensee's licences in this register as of today.

    Their sub-licences end with them (`clip_sublicences`), except at the offices whose law lets them survive.
    """
    held_licences = case.list_running_licences(right, "licensee", act.licensee)
    ending_licences = [licence for licence in held_licences if licence.office == case.office]
    if (recordals := find_recordals_to_end(case, right)) is not None:
        entries = {recordal.entry for recordal in recordals}
        ending_licences = [licence for licence in ending_licences if licence.entry in entries]
    ending_numbers = {licence.number for licence in ending_licences}
    for licence in ending_licences if act.part_of else ():
        classes = find_encumbered_classes(licence.goods, licence.territory, right, case.today)
        if classes.isdisjoint(act.part_of):
            ending_numbers.discard(licence.number)
        elif not classes.issubset(act.part_of):
            return Refused("partial-release")
    if not ending_numbers:
        return Refused("no-such-licence")

    index = case.ledger.index_recordals(right).licences
    licences = list(right.licences)
    for number in ending_numbers:
        for place in index.find_places("number", number):
            licences[place] = _end_early(licences[place], case, right)
    return Entered(_note_unknown_survival(ending_numbers, case, right, tuple(licences)))


def _end_early(licence: Licence, case: RuleContext, right: Right) -> Licence:
    """End a licence today, and note the offices of its territory at which its sub-licences survive."""
    if not case.law.has(clauses.SUBLICENCE_SURVIVAL):
        return replace(licence, until=case.today)
    laws = (case.laws[office] for office in licence.territory if office in case.laws)
    surviving_offices = tuple(law.office for law in laws if law.value(SUBLICENCE_SURVIVES, right.kind))
    return replace(licence, until=case.today, sublicences_survive_at=surviving_offices)


def _note_unknown_survival(
    ended_numbers: set[int], case: RuleContext, right: Right, licences: tuple[Licence, ...]
) -> Right:
    """Return the right with these licences, noting each office whose law does not say if a sub-licence survives."""
    updated_right = replace(right, licences=licences)
    if not case.law.has(clauses.SUBLICENCE_SURVIVAL):
        return updated_right

    offices: set[OfficeId] = set()
    for number in ended_numbers:
        for sublicence in case.list_running_licences(right, "parent_number", number):
            offices.update(sublicence.territory)
    offices.discard(INTERNATIONAL_BUREAU)
    path = resolve_fact_path(SUBLICENCE_SURVIVES, right.kind)
    notes = [
        MissingFact(office, case.reference, path)
        for office in sorted(offices)
        if office in case.laws and case.laws[office].value(path) is None
    ]
    return updated_right.with_items(missing_facts=(*right.items.missing_facts, *notes)) if notes else updated_right


def _check_recordable(act: License, case: RuleContext, right: Right) -> Refused | None:
    """Refuse a licence if the office records none for this kind of right, or none of this exclusivity."""
    unrecordable_types = case.law.profile.licence.unrecordable
    if not case.law.value("licence.recordable", right.kind):
        return _refuse_under_licence_law("licence-not-recordable", "recordable", case, right)
    if any(fact.value.kind is right.kind and fact.value.exclusive is act.exclusive for fact in unrecordable_types):
        return _refuse_under_licence_law("licence-not-recordable", "unrecordable.KIND", case, right)
    return None


def _check_licensed_goods(act: License, case: RuleContext, right: Right) -> Refused | None:
    """Refuse goods outside the right. A licence for only some goods is allowed unless the office's law forbids it."""
    if not set(act.part_of) <= set(right.nice_classes):
        return Refused("goods-outside-right")
    is_partial = bool(act.part_of) and tuple(sorted(set(act.part_of))) != right.nice_classes
    if is_partial and case.law.value("licence.partial_goods", right.kind) is False:
        return _refuse_under_licence_law("partial-not-allowed", "partial_goods", case, right)
    return None


def _derive_sublicence(request: Licence, case: RuleContext, right: Right) -> Licence | Refused:
    """Derive a sub-licence from the best of the licensor's own running licences that cover the request.

    Before the edition 2027-05 that is the first.
    """
    held_licences = case.list_running_licences(right, "licensee", request.licensor)
    licensors_licences = [licence for licence in held_licences if case.has_recorded_head(licence, right)]
    if not licensors_licences:
        return Refused("not-owner")
    if case.law.value("licence.sublicence", right.kind) is False:
        return _refuse_under_licence_law("sublicence-not-recordable", "sublicence", case, right)
    parents = [licence for licence in licensors_licences if licence.may_sublicense]
    if not parents:
        return Refused("no-power-to-sublicense")
    if case.law.has(clauses.RESOLVED_SCOPE):  # a head licence need not cover the classes that were split off
        offices = _narrow_to_kept_offices(request, case).territory
        parents = sort_head_licences(parents, _drop_sold_goods(request, offices, case, right))
    elif case.law.has(clauses.RELATED_LICENCES):
        parents = sort_head_licences(parents, request)

    for parent in parents:
        # A sub-licence that states no term or no goods inherits those of its parent.
        sublicence = replace(
            request,
            parent_number=parent.number,
            until=parent.until if request.until is None else request.until,
            goods=request.goods or parent.goods,
        )
        if lies_within(_narrow_to_kept_offices(sublicence, case), parent, case.ledger.regions):
            return sublicence
    return Refused("beyond-parent-licence")


def _drop_sold_goods(licence: Licence, offices: Sequence[OfficeId], case: RuleContext, right: Right) -> Licence:
    """Leave out the classes that this register has split off. Others may split them off later, with their licences."""
    unsold_classes = find_encumbered_classes(licence.goods, offices, right, case.today)
    return replace(licence, goods=tuple(sorted(unsold_classes))) if unsold_classes else licence


def _narrow_to_kept_offices(licence: Licence, case: RuleContext) -> Licence:
    """Return the licence as far as this office judges it: its register may have only an extract of the head licence."""
    offices = tuple(filter(case.keeps, licence.territory)) or licence.territory
    own_licence = narrow_territory(licence, offices)
    if offices == licence.territory or not case.law.has(clauses.STATES_IN_REGIONAL_REGISTER):
        return own_licence
    # A state stays with the regional part, although its national part is another register's.
    own_codes = {code for office in offices for code in (office, *case.ledger.regions.get(office, ()))}
    return replace(own_licence, contract_territory=tuple(code for code in licence.named_territory if code in own_codes))


def _outlasts(licence: Licence, part: RegisterPart) -> bool:
    """Return whether the licence would run beyond the longest possible term of the part."""
    return licence.until is not None and part.ends_on is not None and licence.until > part.ends_on


def _enter_licence(licence: Licence, case: RuleContext, right: Right) -> Ruling:
    """Enter the licence, noting the earlier licences that conflict with it over exclusivity.

    Refuse it instead if one of those is in this register, and the office's law makes that a bar to recordal.
    """
    # A licence that names all goods covers the whole right, like one that names none.
    licence = replace(licence, goods=() if licence.goods == right.nice_classes else licence.goods)

    # A licence conflicts only with unexpired ones, and a non-exclusive one only with those that are exclusive.
    index = case.ledger.index_recordals(right).licences
    places = index.find_places("exclusive", True, licence.on_record_from)
    if licence.exclusive:
        places += index.find_places("exclusive", False, licence.on_record_from)
    places += index.find_places("number", licence.parent_number)
    earlier_licences = right.clip_licences(index.list_with_heads(places), case.today)

    candidates = [earlier for earlier in earlier_licences if earlier.has_run_on_record]
    if case.has_one_title:
        conflicts = find_conflicting_licences(licence, candidates, case.ledger.regions)
    else:
        candidates = [earlier for earlier in candidates if case.has_recorded(earlier, right)]
        conflicts = find_conflicting_licences(_narrow_to_kept_offices(licence, case), candidates, case.ledger.regions)
    if conflicts and case.law.has(clauses.RELATED_LICENCES):
        by_number = {earlier.number: earlier for earlier in earlier_licences}
        conflicts = drop_related_licences(licence, conflicts, by_number) if licence.has_run_on_record else ()
    numbers_here = {earlier.number for earlier in earlier_licences if earlier.office == case.office}
    if case.law.value("licence.exclusivity_blocks", right.kind) and not numbers_here.isdisjoint(conflicts):
        return _refuse_under_licence_law("exclusive-conflict", "exclusivity_blocks", case, right)
    return Entered(replace(right, licences=(*right.licences, replace(licence, conflicting_numbers=conflicts))))


def _refuse_under_licence_law(reason: str, fact_key: str, case: RuleContext, right: Right) -> Refused:
    """Build a refusal that cites one fact of the office's law on licences."""
    return Refused(reason, case.law.build_grounds(clauses.LICENCE, right.kind, f"licence.{fact_key}"))
