"""Resolves a disposal in one office's own register (`own_register`), under the clause `resolved-scope`.

The office cuts only its own holdings into slices, by its own titles. The other registers read the contract as it was
written, with its territory fixed by the first entry.
"""

from collections.abc import Sequence
from datetime import date

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.rights.actions import Action, Assign, License, Pledge
from ipchain.rights.dealings.across_divisions import list_divided_family
from ipchain.rights.dealings.divisions import get_grantor
from ipchain.rights.dealings.interests import Disposal, check_consent
from ipchain.rights.dealings.late_licences import has_ended_since
from ipchain.rights.dealings.resolved_scope import (
    cut_sale,
    has_any_licence,
    is_filed_outside_territory,
    is_licensee,
    list_grantors_holdings,
    list_named_holdings,
    map_territory,
    resolve_licence,
    resolve_scope,
)
from ipchain.rights.dealings.slices import collect_parties
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.records.family import RightLookup, is_at, list_family
from ipchain.rights.records.holdings import (
    Holding,
    collect_classes,
    collect_offices,
    collect_owners,
    limit_holdings,
    list_holdings,
    list_kept_holdings,
)
from ipchain.rights.records.recorded_act import RecordedAct, Transfer
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import JudgedRequest, Refused, RuleContext, Ruling, SliceContext
from ipchain.rights.records.title import Title
from ipchain.rights.separate_registers.own_divisions import Dealing
from ipchain.rights.separate_registers.unrecorded_changes import (
    apply_changes,
    find_bar,
    find_sold_territory,
    get_changed_goods,
    list_unrecorded_changes,
)


def resolve_own_scope(act: Dealing, holdings: Sequence[Holding], case: RuleContext) -> list[Holding]:
    """Find what a dealing covers in this register. An office records the assigned classes that it still protects."""
    own_holdings = list_kept_holdings(holdings, case.office)
    if isinstance(act, License) and not is_filed_outside_territory(act, holdings, case):
        return resolve_licence(act, own_holdings, case)
    if isinstance(act, License | Pledge):
        return resolve_scope(act, own_holdings, (), case)

    named = list_named_holdings(act, own_holdings, case)
    known_classes = {nice_class for holding in holdings for nice_class in holding.right.nice_classes}
    if not named or not known_classes.issuperset(act.part_of):
        return []
    protected_act = replace(act, part_of=tuple(collect_classes(named).intersection(act.part_of)))
    return resolve_scope(protected_act, named, collect_offices(own_holdings).intersection(act.territory), case)


def lacks_title_here(act: Action, case: RuleContext) -> bool:
    """Return whether a divided right has all of a licence's territory, but its licensor nothing in this register."""
    family = list_divided_family(act.right, case)
    if not isinstance(act, License) or has_any_licence(act.licensor, family, case.today):
        return False
    holdings = list_holdings(family, case.today)
    own_holdings = list_kept_holdings(holdings, case.office)
    has_territory = all(map_territory(act, holdings, case).values())
    return bool(own_holdings) and has_territory and not list_grantors_holdings(act, own_holdings, case)


def cut_own_sale(act: Assign, scope: Sequence[Holding], case: RuleContext) -> list[Assign]:
    """Cut a sale into slices that name its other offices too, so that a division is split only if some of it stays."""
    rights = {holding.right.id: holding.right for holding in scope}
    slices = []
    for action in cut_sale(act, scope, case):
        holdings = list_holdings((rights[action.right],), case.today)
        offices = collect_offices(holdings)
        other_offices = offices - collect_offices(list_kept_holdings(holdings, case.office))
        named_offices = {*(action.territory or offices), *other_offices.intersection(act.territory or offices)}
        slices.append(replace(action, territory=() if named_offices == offices else tuple(sorted(named_offices))))
    return slices


def state_classes[DealingT: Dealing](
    act: DealingT, scope: Sequence[Holding], named_right: Right, filed_right: Right
) -> DealingT:
    """State the classes that a dealing leaves implicit by naming a division, for other registers to read."""
    if act.part_of or named_right.nice_classes == filed_right.nice_classes:
        return act
    return replace(act, part_of=tuple(sorted(collect_classes(scope))))


def find_territory(
    act: Assign, contract: str, scope: Sequence[Holding], holdings: Sequence[Holding], case: RuleContext
) -> tuple[OfficeId, ...]:
    """Find the offices of an assignment that states none, as its first entry fixes them. Empty if it is for all."""
    dealings = case.ledger.list_family_dealings(act.right)
    entered_acts = (dealing.action for dealing in dealings if dealing.contract == contract and not dealing.refusal)
    first = next((action for action in entered_acts if isinstance(action, Assign)), None)
    if first is None:
        named = limit_holdings(holdings, (), act.part_of)
        offices = collect_offices(holding for holding in named if holding.title.share_of(act.assignor))
    elif first.territory:
        offices = set(first.territory)
    else:
        return ()

    offices |= collect_offices(scope)  # by this register, the seller has them in any case
    all_holdings = list_holdings(list_family(scope[0].right, case.ledger.right), case.today)
    return () if offices == collect_offices(all_holdings) else tuple(sorted(offices))


def find_awarded_right(award: RecordedAct, right: Right, case: RuleContext) -> Right | None:
    """Find the right on which this office follows an award: the given one, if it has an office that the award covers.

    WIPO may have split those designations off for another contract. None if no single division has them.
    """
    own_holdings = list_kept_holdings(list_holdings(list_family(right, case.ledger.right), case.today), case.office)
    covered_holdings = limit_holdings(own_holdings, dict(award.coverage), get_changed_goods(award))
    rights = {holding.right.id: holding.right for holding in covered_holdings}
    if case.office != INTERNATIONAL_BUREAU or right.id in rights:
        return right
    return next(iter(rights.values())) if len(rights) == 1 else None


def keep_as_written(ruling: Ruling, act: Dealing, contract: str, transfers: Sequence[Transfer]) -> Ruling:
    """Keep one dealing on record in place of its slices, for other registers to read. This one reads its transfers."""
    first_slice = ruling.judged_as.action if ruling.judged_as else act
    assert isinstance(first_slice, Dealing), first_slice
    act = replace(act, right=first_slice.right, signed_on=first_slice.signed_on)
    if isinstance(ruling, Refused):
        return replace(ruling, judged_as=JudgedRequest(act, contract))
    if isinstance(act, License) and isinstance(first_slice, License):
        act = replace(act, royalty=first_slice.royalty)  # a further recordal has none
    return replace(ruling, judged_as=JudgedRequest(act, contract, transfers=tuple(transfers)))


# ---- other offices' registers -------------------------------------------------------------------


def list_holdings_on_ledger(
    right: Right, find_right: RightLookup, dealings: Sequence[RecordedAct], on: date
) -> list[Holding]:
    """List what a right stands for in all registers, whether or not they have split it off.

    Each holding has the title that its register would have if it followed the changes that it lacks.
    """
    recorded_holdings = list_holdings(list_family(right, find_right), on)
    if right.divided_from:
        sold_offices = find_sold_territory(right.id, dealings)
        # A division may have been extended since it was sold.
        offices = (*sold_offices, *right.list_registers()) if sold_offices else ()
        recorded_holdings = limit_holdings(recorded_holdings, offices, right.nice_classes)

    changes = {office: list_unrecorded_changes(dealings, office) for office in collect_offices(recorded_holdings)}
    holdings = []
    for holding in recorded_holdings:
        classes_by_title: dict[Title, set[int]] = {}
        for nice_class in sorted(holding.classes):
            own_changes = (change for change in changes[holding.office] if _concerns_class(change, nice_class))
            classes_by_title.setdefault(apply_changes(holding.title, own_changes), set()).add(nice_class)
        for title, classes in classes_by_title.items():
            holdings.append(holding._replace(classes=frozenset(classes), title=title))
    return holdings


def _concerns_class(change: RecordedAct, nice_class: int) -> bool:
    goods = get_changed_goods(change)
    return not goods or nice_class in goods


def lacks_territory_abroad(
    act: License, holdings: Sequence[Holding], family: Sequence[Right], case: RuleContext
) -> bool:
    """Return whether an owner licenses another office's part in which it has no share, by any entry on the ledger."""
    named = list_named_holdings(act, holdings, case)
    own_holdings = [holding for holding in named if holding.title.share_of(act.licensor)]
    is_outside = is_filed_outside_territory(act, holdings, case)
    candidates = list_kept_holdings(limit_holdings(holdings, (), act.part_of) if is_outside else named, case.office)
    has_head_licence = is_outside and any(is_licensee(act, holding, case) for holding in candidates)
    if has_head_licence or act.licensor not in collect_owners(candidates):
        return False  # a sub-licence is judged by its head licence in this register
    lacking_codes = (code for code, offices in map_territory(act, own_holdings, case).items() if not offices)
    return not all(has_ended_since(act, code, family, case) for code in lacking_codes)


def check_other_registers(
    act: Assign | License, holdings: Sequence[Holding], case: RuleContext, *, checks_consent: bool
) -> Refused | None:
    """Refuse a dealing that an order or a missing consent forbids in another office's register, in any division."""
    family = {holding.right.id: holding.right for holding in holdings}.values()
    owners_of_record = {token.owner for right in family for token in right.get_title_at(case.office).tokens}
    parties = collect_parties(act, case, family) | collect_owners(holdings) | owners_of_record
    local_rights = frozenset(right.id for right in family if is_at(case.office, right, case.today))
    case = replace(case, slice=SliceContext(None, (), parties, local_rights))
    if isinstance(act, Assign):
        disposal = Disposal("assign", (act.assignor, act.assignee), ())
    else:
        disposal = Disposal("exclusive_license" if act.exclusive else "license", (act.licensor, act.licensee), ())

    for holding in list_named_holdings(act, holdings, case):
        if list_kept_holdings((holding,), case.office) or not holding.title.share_of(get_grantor(act)):
            continue
        if bar := find_bar(act, holding.right.seen_from(holding.office), holding.office, case.today):
            return Refused(bar)
        if checks_consent:
            action = replace(act, part_of=tuple(sorted(collect_classes((holding,)))))
            right = replace(holding.right, title=holding.title)
            consent = check_consent(action, replace(disposal, offices=(holding.office,)), case, right)
            if isinstance(consent, Refused):
                return consent
    return None
