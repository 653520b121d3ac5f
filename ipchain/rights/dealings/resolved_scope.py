"""Resolves a disposal to pairs of office and class, and cuts it into one *slice* for each division.

A slice is an ordinary action on one division, so the ordinary rules can judge it (`slices`). A *scope* is a list of
holdings. It is empty if the request cannot be resolved, because its grantor lacks some of what it states.
All this holds under the clause `resolved-scope`.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from datetime import date

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.rights.actions import Assign, License, Pledge, Surrender
from ipchain.rights.dealings.divisions import get_grantor
from ipchain.rights.dealings.interests import OwnersAct
from ipchain.rights.office_law.clauses import NATIONAL_PART_FIRST
from ipchain.rights.records.holdings import (
    Holding,
    collect_classes,
    collect_offices,
    limit_holdings,
    list_holdings,
    list_kept_holdings,
)
from ipchain.rights.records.licences import goods_overlap
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import RuleContext

# ---- what a request covers ----------------------------------------------------------------------


def resolve_scope(
    act: OwnersAct, holdings: Sequence[Holding], offices: Collection[OfficeId], case: RuleContext
) -> list[Holding]:
    """Find what a disposal covers at these offices. Unstated offices or classes are all that the grantor has."""
    named = limit_holdings(holdings, offices, act.part_of)
    scope = list_grantors_holdings(act, named, case)
    lacks_office = not collect_offices(scope).issuperset(offices)
    lacks_class = not collect_classes(scope).issuperset(act.part_of)
    lacks_pair = bool(act.part_of and offices) and len(scope) < len(named)
    return [] if lacks_office or lacks_class or lacks_pair else scope


def list_grantors_holdings(act: OwnersAct, holdings: Iterable[Holding], case: RuleContext) -> list[Holding]:
    """List the holdings in which the grantor has a share, or for a sub-licence a licence. Without a grantor, all."""
    grantor = get_grantor(act)
    if isinstance(act, Surrender) and not grantor:
        return list(holdings)
    return [holding for holding in holdings if holding.title.share_of(grantor) or is_licensee(act, holding, case)]


def is_licensee(act: OwnersAct, holding: Holding, case: RuleContext) -> bool:
    """Return whether the act is a licence whose licensor has a head licence in this holding."""
    if not isinstance(act, License):
        return False
    offices = {holding.office}
    is_own_holding = not case.has_one_title and list_kept_holdings((holding,), case.office)
    if is_own_holding and is_filed_outside_territory(act, (holding,), case):
        # This register keeps the head licence for that territory on its own part too.
        regions = (office for office, states in case.ledger.regions.items() if set(act.territory).intersection(states))
        offices = {*act.territory, *regions}
    return any(
        not offices.isdisjoint(licence.territory) and goods_overlap(licence.goods, tuple(holding.classes))
        for licence in holding.right.list_running_licences(case.today)
        if licence.licensee == act.licensor and case.has_recorded_head(licence, holding.right)
    )


def has_any_licence(party: PartyId, rights: Iterable[Right], on: date) -> bool:
    """Return whether a party is a licensee of any of these rights, for whatever territory."""
    return any(licence.licensee == party for right in rights for licence in right.list_running_licences(on))


def resolve_licence(act: License, holdings: Sequence[Holding], case: RuleContext) -> list[Holding]:
    """Find what a licence covers. A code without any live holding is left to the rule, which may excuse it as lost."""
    grantors_holdings = list_grantors_holdings(act, limit_holdings(holdings, (), act.part_of), case)
    offices_by_code = map_territory(act, grantors_holdings, case)
    if any(offices and not offices_by_code[code] for code, offices in map_territory(act, holdings, case).items()):
        return []

    offices = {office for offices in offices_by_code.values() for office in offices}
    scope = resolve_scope(act, holdings, offices, case) if offices else []
    pair_count = sum(len(holding.classes) for holding in scope)
    return scope if pair_count >= len(offices) * len(set(act.part_of)) else []


def map_territory(act: License, holdings: Sequence[Holding], case: RuleContext) -> dict[OfficeId, set[OfficeId]]:
    """Map each code of a licence's territory to the offices of these holdings that it means (`regional_territory`)."""
    offices = collect_offices(holdings)
    offices_by_code = {}
    for code in act.territory:
        regional_offices = {holding.office for holding in holdings if _stands_for_state(holding, code, case)}
        if not case.has_one_title and case.law.has(NATIONAL_PART_FIRST):
            # This register does not keep the national part, but one division that has it decides for all.
            regional_offices -= {holding.office for holding in holdings if not _stands_for_state(holding, code, case)}
        offices_by_code[code] = {code} | (regional_offices & {case.office}) if code in offices else regional_offices
    return offices_by_code


def is_filed_outside_territory(act: License, holdings: Sequence[Holding], case: RuleContext) -> bool:
    """Return whether a licence is filed in a register that keeps none of its territory. It may record it anyway."""
    own_offices = map_territory(act, list_kept_holdings(holdings, case.office), case)
    return case.office not in act.territory and not any(own_offices.values())


def _stands_for_state(holding: Holding, state: OfficeId, case: RuleContext) -> bool:
    """Return whether a state's code means this regional holding, and not only the national part of its division."""
    if state not in case.ledger.regions.get(holding.office, ()):
        return False
    national_part = holding.right.find_part(state, case.today)
    return holding.office == case.office or national_part is None or not national_part.is_live


def list_named_holdings(act: OwnersAct, holdings: Sequence[Holding], case: RuleContext) -> list[Holding]:
    """List the holdings within a disposal's territory and classes, whoever owns them."""
    holdings = limit_holdings(holdings, (), act.part_of)
    if isinstance(act, Assign):
        return limit_holdings(holdings, act.territory)
    if isinstance(act, License):
        offices = {office for offices in map_territory(act, holdings, case).values() for office in offices}
        return [holding for holding in holdings if holding.office in offices]
    return list_kept_holdings(holdings, case.office)


def resolve_surrender(
    act: Surrender, holdings: Sequence[Holding], default_right: RightId, case: RuleContext
) -> list[Holding]:
    """Find what a surrender covers. If it names neither party nor class, it is by the owners of `default_right`."""
    own_holdings = list_kept_holdings(holdings, case.office)
    right = case.ledger.right(default_right)
    if act.by or act.part_of or right is None:
        return resolve_scope(act, own_holdings, (), case)
    owners = {token.owner for token in right.title.tokens}
    return [holding for holding in own_holdings if {token.owner for token in holding.title.tokens} == owners]


# ---- slices -------------------------------------------------------------------------------------


def group_by_division(scope: Sequence[Holding], office: OfficeId) -> list[list[Holding]]:
    """Group a scope by division. Those with a holding in this office's register come first."""
    groups: dict[RightId, list[Holding]] = {}
    for holding in scope:
        groups.setdefault(holding.right.id, []).append(holding)
    return sorted(groups.values(), key=lambda group: not list_kept_holdings(group, office))


def cut_sale(act: Assign, scope: Sequence[Holding], case: RuleContext) -> list[Assign]:
    """Cut a sale into slices, with those in this register first. A slice names only what it leaves something of."""
    own_slices: list[Assign] = []
    other_slices: list[Assign] = []
    for group in group_by_division(scope, case.office):
        for goods, territory, holdings in _cut_division(group, case):
            slices = own_slices if list_kept_holdings(holdings, case.office) else other_slices
            slices.append(replace(act, right=group[0].right.id, part_of=goods, territory=territory))
    return own_slices + other_slices


def _cut_division(
    group: Sequence[Holding], case: RuleContext
) -> Iterator[tuple[tuple[int, ...], tuple[OfficeId, ...], Sequence[Holding]]]:
    """Yield the classes, territory and holdings of each slice of one division: one for each set of classes."""
    all_classes = _map_classes(group[0], case.today)
    sold_classes = collect_classes(group)
    # An unanswered designation has no classes of its own. They can leave it only if they leave the whole division.
    unanswered = (holding for holding in group if holding.part is None)
    if case.has_one_title and any(holding.classes != all_classes[holding.office] for holding in unanswered):
        unsold_offices = all_classes.keys() - collect_offices(group)
        if all(sold_classes.isdisjoint(all_classes[office]) for office in unsold_offices):
            yield tuple(sorted(sold_classes)), (), group
            return

    groups_by_goods: dict[tuple[int, ...], list[Holding]] = {}
    for holding in group:
        goods = () if holding.classes == all_classes[holding.office] else tuple(sorted(holding.classes))
        groups_by_goods.setdefault(goods, []).append(holding)
    for goods, holdings in groups_by_goods.items():
        territory = () if len(holdings) == len(all_classes) else tuple(holding.office for holding in holdings)
        yield goods, territory, holdings


def cut_by_classes[ActT: License | Pledge | Surrender](
    act: ActT, scope: Sequence[Holding], case: RuleContext
) -> list[ActT]:
    """Cut a disposal that splits nothing off into a slice for each division, with that division's classes."""
    slices = []
    for group in group_by_division(scope, case.office):
        all_classes = _map_classes(group[0], case.today)
        is_partial = any(holding.classes != all_classes[holding.office] for holding in group)
        goods = tuple(sorted(collect_classes(group))) if act.part_of or is_partial else ()
        slices.append(replace(act, right=group[0].right.id, part_of=goods))
    return slices


def map_licensed_codes(
    act: License, scope: Sequence[Holding], case: RuleContext, *, includes_lost: bool
) -> Mapping[RightId, tuple[OfficeId, ...]]:
    """Map each division to the codes of the territory that it covers.

    With `includes_lost`, a code that none covers goes to the division that has lost it, or else to the first.
    """
    groups = group_by_division(scope, case.office)
    codes: dict[RightId, list[OfficeId]] = {group[0].right.id: [] for group in groups}
    for code, offices in map_territory(act, scope, case).items():
        rights = [group[0].right for group in groups if not offices.isdisjoint(collect_offices(group))]
        if not rights and includes_lost:
            rights = [group[0].right for group in groups if group[0].right.find_part(code, case.today)]
            rights = rights or [groups[0][0].right]
        for right in rights:
            codes[right.id].append(code)
    return {name: tuple(sorted(own_codes)) for name, own_codes in codes.items()}


def _map_classes(holding: Holding, on: date) -> dict[OfficeId, frozenset[int]]:
    """Map each office of a holding's division to all classes that the division has there."""
    return {other.office: other.classes for other in list_holdings((holding.right,), on)}
