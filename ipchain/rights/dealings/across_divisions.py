"""Judges a request on every division that has some of its scope, as one contract (clause `resolved-scope`).

The functions return None if the scope cannot be resolved. The request then goes to one division (`divisions`), where
it finds its reason for refusal. So does any request about a right that has crossed to another ledger.

Not here: how an office with its own title resolves a request (`own_scope`).
"""

from collections.abc import Iterable, Sequence
from typing import TypeGuard

from msgspec.structs import replace

from ipchain.foundation.names import Digest, OfficeId, PartyId, RightId
from ipchain.rights.actions import (
    NO_IDENTITY,
    Action,
    Assign,
    EndLicence,
    Freeze,
    Insolvency,
    License,
    Pledge,
    Record,
    Seize,
    Surrender,
)
from ipchain.rights.dealings.contract_matching import (
    ContractRequest,
    drop_released_holdings,
    identify_contract,
    read_request,
)
from ipchain.rights.dealings.contracts import (
    RightRule,
    add_recordal,
    has_other_terms,
    judge_forwarded_recordal,
    record_assignment_on,
    record_grant,
    with_former_pledgor,
)
from ipchain.rights.dealings.divisions import find_division, get_grantor
from ipchain.rights.dealings.interests import OwnersAct
from ipchain.rights.dealings.resolved_scope import (
    cut_by_classes,
    cut_sale,
    has_any_licence,
    is_filed_outside_territory,
    list_grantors_holdings,
    list_named_holdings,
    map_licensed_codes,
    map_territory,
    resolve_licence,
    resolve_scope,
    resolve_surrender,
)
from ipchain.rights.dealings.slices import judge_slices
from ipchain.rights.judge import apply_rule, judge_under_one_title
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law import clauses
from ipchain.rights.records.contract_terms import Recordal
from ipchain.rights.records.family import walk_family
from ipchain.rights.records.holdings import (
    Holding,
    collect_offices,
    collect_owners,
    limit_holdings,
    list_holdings,
    list_kept_holdings,
)
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import Entered, JudgedRequest, Refused, RuleContext, Ruling


def list_divided_family(name: RightId, case: RuleContext) -> list[Right]:
    """List a right and its divisions. Empty if it was never divided, or the law sends each request to one division."""
    if not case.law.has(clauses.RESOLVED_SCOPE):
        return []
    family = list(walk_family(name, case.ledger.right))
    return family if len(family) > 1 or any(right.divided_from for right in family) else []


def judge_across_divisions(act: Action, case: RuleContext) -> Ruling | None:
    """Judge a disposal, an act about an owner or a `record` under one title."""
    family = list_divided_family(act.right, case)
    if not family or _has_crossed(family):
        return None
    if is_about_owner(act):
        return judge_act_about_owner(act, case, judge_under_one_title)

    holdings = list_holdings(family, case.today)
    if isinstance(act, Assign):
        return _judge_sale(act, case, family, holdings)
    if isinstance(act, License | Pledge):
        return _judge_grant(act, case, family, holdings)
    if isinstance(act, Surrender):
        scope = resolve_surrender(act, holdings, _find_default_right(act, case), case)
        return judge_slices(cut_by_classes(act, scope, case), case, family, apply_rule)

    return _judge_record(case, family, holdings)


def complete_ruling(ruling: Ruling, act: Action, division: RightId, case: RuleContext) -> Ruling:
    """Review the ruling of one division on a request that was not resolved. `act` is the request as it was made."""
    family = list_divided_family(act.right, case)
    if not family:
        return ruling
    if isinstance(ruling, Entered):
        reason = _check_whole_scope(act, ruling, division, case, family) if isinstance(act, OwnersAct) else ""
        return Refused(reason, judged_as=ruling.judged_as) if reason else ruling
    if _has_crossed(family):
        return ruling
    if isinstance(act, License) and ruling.reason in {"no-part-here", "territory-outside-right"}:
        return _refuse_former_owners_licence(act, case, family) or ruling
    if isinstance(act, Assign | License | Pledge) and ruling.reason == "not-owner":
        judged_as = ruling.judged_as or JudgedRequest(replace(act, right=division), "")
        return replace(ruling, judged_as=_extend_claim(judged_as, act, case, family))
    if not isinstance(act, EndLicence) or ruling.reason != "no-such-licence":
        return ruling

    # This office may have recorded a licence of divisions that have no part here.
    ends = [replace(act, right=right.id) for right in family if not right.find_part(case.office, case.today)]
    ruling_abroad = judge_slices(ends, case, family, apply_rule)
    return ruling_abroad if isinstance(ruling_abroad, Entered) else ruling


def _has_crossed(family: Sequence[Right]) -> bool:
    return any(right.cross_ledger is not None for right in family)


def _find_default_right(act: Surrender, case: RuleContext) -> RightId:
    return find_division(act, case.law.profile, case.ledger.right, case.today)


def _check_whole_scope(
    act: OwnersAct, ruling: Entered, division: RightId, case: RuleContext, family: Sequence[Right]
) -> str:
    """Return a reason code if one division has accepted a new disposal that reaches beyond it, else ""."""
    contract = ruling.judged_as.contract if ruling.judged_as else ""
    if any(recordal.contract == contract for right in family for recordal in right.recordals):
        return ""

    named = list_named_holdings(act, list_holdings(family, case.today), case)
    scope = list_grantors_holdings(act, named, case)
    if isinstance(act, Surrender):
        scope = resolve_surrender(act, named, ruling.right.id, case)
    if any(holding.right.id != division for holding in scope):
        return "several-divisions"
    states_pairs = isinstance(act, Assign) and act.territory and act.part_of
    return "not-owner" if states_pairs and len(scope) < len(named) else ""


# ---- acts about an owner ------------------------------------------------------------------------

_ActAboutOwner = Insolvency | Freeze | Seize | Record


def is_about_owner(act: Action) -> TypeGuard[_ActAboutOwner]:
    """Return whether an act binds or renames an owner, and thus concerns all its divisions."""
    return isinstance(act, Insolvency | Freeze | Seize) or (isinstance(act, Record) and act.is_change_of_name)


def judge_act_about_owner(act: _ActAboutOwner, case: RuleContext, rule: RightRule) -> Ruling | None:
    """Enter the act on each of the owner's divisions in this register. None if that is at most the named right."""
    if case.office == INTERNATIONAL_BUREAU and not isinstance(act, Record):
        return None  # WIPO records no such restriction for the designations
    family = list_divided_family(act.right, case)
    own_holdings = list_kept_holdings(list_holdings(family, case.today), case.office)
    if case.office == INTERNATIONAL_BUREAU:  # a registration has a holder even if its designations were all sold
        own_holdings += limit_holdings(list_holdings(family, case.today, as_on_record=True), (case.office,))
    live_holdings = [holding for holding in own_holdings if holding.part and holding.part.is_live]
    holdings = _select_owners_holdings(act, live_holdings, family[:1], case)
    names = dict.fromkeys(holding.right.id for holding in holdings)
    if names.keys() <= {act.right}:
        return None
    slices = [replace(act, right=name) for name in names]
    nothing_to_do = ("already-entered", "already-frozen", "name-unchanged")
    return judge_slices(slices, case, family, rule, nothing_to_do=nothing_to_do)


def _select_owners_holdings(
    act: _ActAboutOwner, holdings: Sequence[Holding], named_rights: Sequence[Right], case: RuleContext
) -> list[Holding]:
    """Select the holdings of the party that the act names.

    Without one, it means the owners of the named right's part here, even if that has ended, or else the first's.
    """
    party = act.of if isinstance(act, Insolvency) else getattr(act, "holder", PartyId(""))
    if party:
        return [holding for holding in holdings if holding.title.share_of(party)]
    named_holdings = limit_holdings(list_holdings(named_rights, case.today, as_on_record=True), (case.office,))
    owners = collect_owners([*named_holdings, *holdings][:1])
    if isinstance(act, Insolvency | Record) and len(owners) > 1:
        return []  # it does not say which of them it means
    return [holding for holding in holdings if collect_owners((holding,)) == owners]


# ---- assignments --------------------------------------------------------------------------------


def _judge_sale(act: Assign, case: RuleContext, family: Sequence[Right], holdings: Sequence[Holding]) -> Ruling | None:
    request = read_request(act, case, family[0])
    is_identifiable = bool(act.signed_on) or case.identity != NO_IDENTITY
    contract = identify_contract(request) if is_identifiable else ""
    if recordals := request.list_recordals(contract):
        return _record_sale(request, recordals)

    if not act.territory and not list_grantors_holdings(act, list_kept_holdings(holdings, case.office), case):
        return None  # the seller has nothing here, so it is dealing again in what it has sold

    def sell(action: Action, slice_case: RuleContext, right: Right) -> Ruling:
        ruling = apply_rule(action, slice_case, right)
        if isinstance(ruling, Entered) and is_identifiable:
            ruling = add_recordal(ruling, replace(request, case=slice_case, right=right), contract, ())
        assert isinstance(action, Assign), action
        stated_action = _restore_limits(action, act, right)
        sold_offices = collect_offices(holding for holding in scope if holding.right.id == right.id)
        if not action.territory and sold_offices < collect_offices(list_holdings((right,), case.today)):
            stated_action = replace(stated_action, territory=tuple(sorted(sold_offices)))
        return replace(ruling, judged_as=JudgedRequest(stated_action, contract))

    scope = resolve_scope(act, holdings, act.territory, case)
    return judge_slices(cut_sale(act, scope, case), case, family, sell, territory=collect_offices(scope))


def _restore_limits(action: Assign, sale: Assign, right: Right) -> Assign:
    """State in a slice what the sale states. Else it would read as a claim to all that was split off the division."""
    registers = right.list_registers()
    territory = action.territory or tuple(office for office in sale.territory if office in registers)
    goods = action.part_of or tuple(nice_class for nice_class in sale.part_of if nice_class in right.nice_classes)
    return replace(action, territory=territory, part_of=goods)


def _extend_claim(
    judged_as: JudgedRequest, act: Assign | License | Pledge, case: RuleContext, family: Sequence[Right]
) -> JudgedRequest:
    """Let a dealing by a former owner compete in each division that its last sale has passed, and not only in one."""
    sales = _list_sales_by(get_grantor(act), case.ledger.list_family_dealings(act.right))
    last_sale = next((sale for sale in reversed(sales) if sale.action.right == judged_as.action.right), None)
    if last_sale is None:
        return judged_as

    other_slices = (sale for sale in sales if sale.entry == last_sale.entry and sale is not last_sale)
    names = {sale.divided_right or sale.action.right for sale in other_slices} - {judged_as.action.right}
    rights = {right.id: right for right in family if right.id in names}
    holdings = list_named_holdings(act, list_holdings(rights.values(), case.today), case)
    claims: list[Action] = []
    if isinstance(act, Assign):
        claims += (_restore_limits(action, act, rights[action.right]) for action in cut_sale(act, holdings, case))
    else:
        claims += _cut_grant(act, holdings, case, includes_lost=False)
    further_slices = tuple(JudgedRequest(claim, judged_as.contract) for claim in claims)
    return replace(judged_as, further_slices=further_slices)


def _list_sales_by(seller: PartyId, dealings: Iterable[RecordedAct]) -> list[RecordedAct]:
    accepted = (dealing for dealing in dealings if not dealing.refusal)
    return [act for act in accepted if isinstance(act.action, Assign) and act.action.assignor == seller]


def _record_sale(request: ContractRequest, recordals: Sequence[Recordal]) -> Ruling | None:
    """Record a sale on all that it passed at this office, wherever that is now."""
    case = request.case
    sale = recordals[0]
    if has_other_terms(request, recordals):
        return Refused("contract-differs")
    sold_names = _find_sold_rights(sale.entry, case.ledger.list_family_dealings(request.right.id))
    if request.names_scope and sale.right not in sold_names:
        return None  # an older edition has left this sale of classes to be recorded on the parent

    def record(_: Action, slice_case: RuleContext, right: Right) -> Ruling:
        slice_request = replace(request, case=slice_case, right=right)
        ruling = record_assignment_on(right, slice_request, recordals, apply_rule)
        return ruling if isinstance(ruling, Refused) else add_recordal(ruling, slice_request, sale.contract, recordals)

    holdings = list_holdings((right for right in request.family if right.id in sold_names), case.today)
    names = dict.fromkeys(holding.right.id for holding in list_kept_holdings(holdings, case.office))
    return judge_slices([Record(name) for name in names], case, request.family, record)


def _find_sold_rights(sale: Digest, dealings: Sequence[RecordedAct]) -> set[str]:
    """Find the rights that the sale of this entry passed, and those that were split off them since."""
    names: set[str] = set()
    for act in dealings:
        if act.entry == sale:
            names.add(act.divided_right or act.action.right)
        elif act.divided_right and act.action.right in names:
            names.add(act.divided_right)
    return names


def _judge_record(case: RuleContext, family: Sequence[Right], holdings: Sequence[Holding]) -> Ruling | None:
    """Record the changes of owner in all divisions. A forwarded request concerns only those that its sale passed."""
    names = [right.id for right in family if case.office in right.unrecorded_at]
    identity = case.identity
    if not identity.first_reference:
        return judge_slices(list(map(Record, names)), case, family, apply_rule)

    def record(action: Action, slice_case: RuleContext, right: Right) -> Ruling:
        return judge_forwarded_recordal(Record(action.right), slice_case, right, apply_rule)

    dealings = case.ledger.list_family_dealings(family[0].id)
    for act in dealings:
        is_first_request = (act.register, act.reference) == (identity.first_office, identity.first_reference)
        if is_first_request and isinstance(act.action, Assign) and not act.refusal:
            sold_names = _find_sold_rights(act.entry, dealings)
            own_names = (holding.right.id for holding in list_kept_holdings(holdings, case.office))
            names = [name for name in dict.fromkeys(own_names) if name in sold_names]
            break
    return judge_slices(list(map(Record, names)), case, family, record)


# ---- licences and pledges -----------------------------------------------------------------------


def _judge_grant(
    act: License | Pledge, case: RuleContext, family: Sequence[Right], holdings: Sequence[Holding]
) -> Ruling | None:
    request = read_request(act, case, family[0])
    contract = identify_contract(request)
    recordals = request.list_recordals(contract)
    if recordals and has_other_terms(request, recordals):
        return Refused("contract-differs")

    own_holdings = list_kept_holdings(holdings, case.office)
    if isinstance(act, Pledge):
        scope = _find_pledged_holdings(act, own_holdings, recordals, case)
        scope, rule = limit_to_running_scope(scope, request, recordals, apply_rule)
        return judge_grant_slices(cut_by_classes(act, scope, case), request, contract, rule)

    is_fixed = bool(recordals) and not recordals[0].is_extract
    if is_fixed:  # the licensor may have sold or bought since
        candidates = holdings if is_filed_outside_territory(act, holdings, case) else own_holdings
        licensed_holdings = [holding for holding in candidates if recordals[0] in holding.right.recordals]
        scope = list_named_holdings(act, licensed_holdings, case)
    else:
        scope = resolve_licence(act, holdings, case)
    scope, rule = limit_to_running_scope(scope, request, recordals, apply_rule)
    slices = _cut_grant(act, scope, case, includes_lost=not is_fixed)
    return judge_grant_slices(slices, request, contract, rule, territory=collect_offices(scope))


def limit_to_running_scope(
    scope: Sequence[Holding], request: ContractRequest, recordals: Sequence[Recordal], rule: RightRule
) -> tuple[list[Holding], RightRule]:
    """Leave out of a scope what was released, and return it with its rule. If all was, the rule refuses the request."""
    if running_scope := drop_released_holdings(scope, request, recordals):
        return running_scope, rule
    return list(scope), lambda *_: Refused("contract-ended")


def _refuse_former_owners_licence(act: License, case: RuleContext, family: Sequence[Right]) -> Refused | None:
    """Refuse as `not-owner` a licence of several divisions that its licensor has sold, so that it competes in each.

    At each office it concerns what the last sale there has passed. None if the licensor has kept or never had some.
    """
    if has_any_licence(act.licensor, family, case.today):
        return None  # it is judged as a sub-licence
    request = read_request(act, case, family[0])
    contract = identify_contract(request)
    holdings = list_holdings(family, case.today)
    named = list_named_holdings(act, holdings, case)
    if request.list_recordals(contract) or list_grantors_holdings(act, named, case):
        return None

    dealings = case.ledger.list_family_dealings(act.right)
    sold_by_office: dict[OfficeId, list[Holding]] = {}
    for entry in dict.fromkeys(sale.entry for sale in _list_sales_by(act.licensor, dealings)):
        names = _find_sold_rights(entry, dealings)
        sold = [holding for holding in named if holding.right.id in names]
        sold_by_office |= {office: limit_holdings(sold, (office,)) for office in sorted(collect_offices(sold))}
    scope = [holding for sold in sold_by_office.values() for holding in sold]
    if not scope or not all(map_territory(act, scope, case).values()) or not list_kept_holdings(holdings, case.office):
        return None
    first, *others = (JudgedRequest(claim, contract) for claim in _cut_grant(act, scope, case, includes_lost=False))
    return Refused("not-owner", judged_as=replace(first, further_slices=tuple(others))) if others else None


def _cut_grant(
    act: License | Pledge, scope: Sequence[Holding], case: RuleContext, *, includes_lost: bool
) -> Sequence[License | Pledge]:
    if isinstance(act, Pledge) or not scope:
        return cut_by_classes(act, scope, case)
    codes = map_licensed_codes(act, scope, case, includes_lost=includes_lost)
    return [replace(action, territory=codes[action.right]) for action in cut_by_classes(act, scope, case)]


def _find_pledged_holdings(
    act: Pledge, holdings: Sequence[Holding], recordals: Sequence[Recordal], case: RuleContext
) -> list[Holding]:
    """Find what a pledge covers in this register. A further recordal follows the divisions that were sold since."""
    if not recordals:
        return resolve_scope(act, holdings, (), case)
    return [
        holding
        for holding in limit_holdings(holdings, (), act.part_of)
        if recordals[0] in holding.right.recordals
        or with_former_pledgor(act, holding.right, recordals[0], case).title.share_of(act.by)
    ]


def judge_grant_slices(
    slices: Sequence[OwnersAct],
    request: ContractRequest,
    contract: str,
    rule: RightRule,
    *,
    territory: Iterable[OfficeId] = (),
    parties: Iterable[PartyId] = (),
) -> Ruling | None:
    """Judge the slices of a licence or pledge. A royalty arises once, with the first slice of its first recordal."""
    recordals = request.list_recordals(contract)

    def grant(action: Action, slice_case: RuleContext, right: Right) -> Ruling:
        assert isinstance(action, License | Pledge), action
        slice_request = replace(request, case=slice_case, right=right)
        if recordals:
            ruling = record_grant(action, slice_request, recordals, rule)
        else:
            ruling = replace(rule(action, slice_case, right), judged_as=JudgedRequest(action, contract))
        return ruling if isinstance(ruling, Refused) else add_recordal(ruling, slice_request, contract, recordals)

    actions = [
        replace(action, royalty=None) if index and isinstance(action, License) else action
        for index, action in enumerate(slices)
    ]
    family = list(walk_family(request.right.id, request.case.ledger.right))
    ruling = judge_slices(actions, request.case, family, grant, territory=territory, parties=parties)
    return _notify_account(ruling, request, recordals) if isinstance(ruling, Entered) else ruling


def _notify_account(ruling: Entered, request: ContractRequest, earlier: Sequence[Recordal]) -> Entered:
    """Add a licence's further recordal to the division that keeps its royalty, so that this office takes payments."""
    entries = {recordal.entry for recordal in earlier}
    written_names = {right.id for right in (ruling.right, *ruling.released_rights)}
    accounts = (
        replace(right, recordals=(*right.recordals, ruling.right.recordals[-1]))
        for right in request.family
        if right.id not in written_names
        and any(duty.royalty and duty.royalty.licence in entries for duty in right.items.duties)
    )
    return replace(ruling, released_rights=(*ruling.released_rights, *accounts))
