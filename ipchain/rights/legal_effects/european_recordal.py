"""Withdraws what would change if a state took the EPO's recordal as its own (EPC Art. 74; Rules 22, 23, 85).

Some states do, and no office file says which. A state's law therefore judges such a dealing as unrecorded, and only a
result that a recordal could not change is kept.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, RightId
from ipchain.rights.actions import Assign, License, Pledge, Record
from ipchain.rights.legal_effects.legal_effect import FLAWS, LegalEffect, RecordalRoute
from ipchain.rights.legal_effects.recorded_dealings import EffectView
from ipchain.rights.legal_effects.scope import (
    EUROPEAN_PATENT,
    EUROPEAN_RECORDAL,
    EUROPEAN_TERRITORY,
    is_european_patent_for,
    select_division_for,
    withdraw_owners,
)
from ipchain.rights.legal_effects.scope_of_effects import build_unknown_view, covers_offices
from ipchain.rights.office_law.treaty_states import EPO, EUROPEAN_PATENT_STATES
from ipchain.rights.records.family import RightLookup, is_validated, walk_family
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.view import Owners, RightView

_UNKNOWN_EFFECT: Final = LegalEffect(None, "unknown", None, EUROPEAN_RECORDAL)


def limit_effects(
    views: tuple[EffectView, ...], office: OfficeId, acts: Sequence[RecordedAct], find_right: RightLookup
) -> tuple[EffectView, ...]:
    """Limit one office's views. `acts` are all that can concern the office, in ledger order.

    Once a patent is validated, the EPO states no effect of a dealing: it has no territory.
    """
    if office == EPO:
        return tuple(view for view in views if view.verb == "extend" or not is_validated(view.right, find_right))
    if office in EUROPEAN_PATENT_STATES:
        views = tuple(_limit_in_unvalidated_state(view, find_right) for view in views)
    european_roots = {_get_root(act.action.right) for act in acts if act.register == EPO or act.is_licence_for(EPO)}
    validated_roots = {
        root
        for root in european_roots
        if any(right.find_validated_part(office) for right in walk_family(root, find_right))
    }
    acts = [act for act in acts if _get_root(act.action.right) in validated_roots]
    own_recordals = {view.reference for view in views if view.route is RecordalRoute.OWN and view.entered_on}
    references = _collect_european_recordals(acts) - own_recordals

    doubtful_references = set()
    for view in views:
        if _depends_on_recordal(view, references) or _follows_exclusive_licence(view, find_right):
            doubtful_references.add(view.reference)
            if view.effect.has_effect == "no":
                doubtful_references.add(_get_rival(view))  # it prevails only for lack of that recordal
    limited_views = [
        replace(view, effect=_UNKNOWN_EFFECT) if view.reference in doubtful_references else view for view in views
    ]
    return (*_list_unjudged_dealings(acts, views, office, find_right), *limited_views)


def _get_root(name: RightId) -> RightId:
    return RightId(name.partition("/")[0])


def _limit_in_unvalidated_state(view: EffectView, find_right: RightLookup) -> EffectView:
    """Withdraw "no right here" where a state's own register overlooks the division that has the EPO's part."""
    if view.effect.reason != "no-right-here" or not is_validated(view.right, find_right):
        return view
    family = list(walk_family(_get_root(view.right), find_right))
    if not is_european_patent_for(select_division_for(view.office, family), view.office, view.contract_on):
        return view
    return replace(view, effect=LegalEffect(None, "unknown", None, EUROPEAN_PATENT))


def _depends_on_recordal(view: EffectView, references: Collection[str]) -> bool:
    """Return whether a recordal of one of these dealings could give it effect, or let it outrank this one."""
    effect = view.effect
    if effect.has_effect == "yes":
        return _get_rival(view) in references
    lacks_recordal = bool(effect.validity or _get_rival(view)) and effect.reason not in FLAWS
    return effect.has_effect == "no" and lacks_recordal and view.reference in references


def _follows_exclusive_licence(view: EffectView, find_right: RightLookup) -> bool:
    """Return whether a licence in a state has effect only if an exclusive one at the EPO does not count there."""
    right = find_right(view.right) if view.verb == "license" and view.effect.has_effect == "yes" else None
    if right is None or not right.find_validated_part(view.office):
        return False
    licences = right.list_running_licences(view.contract_on)
    return any(licence.exclusive and licence.office == EPO and EPO in licence.territory for licence in licences)


def _get_rival(view: EffectView) -> str:
    return dict(view.effect.placeholder_values).get("rival", "")


def _list_unjudged_dealings(
    acts: Sequence[RecordedAct], views: Sequence[EffectView], state: OfficeId, find_right: RightLookup
) -> Iterator[EffectView]:
    """Yield an unknown effect for each dealing in the European patent that the state's law has not judged."""
    judged_references = {view.reference for view in views}
    for act in acts:
        action = act.action
        if act.reference in judged_references or not isinstance(action, Assign | License | Pledge):
            continue
        for right in walk_family(action.right, find_right):
            part = right.find_validated_part(state)
            if part is not None and not part.is_void and (reason := _find_unjudged_reason(act, part)):
                yield replace(build_unknown_view(act, action, state, reason), right=right.id)


def _find_unjudged_reason(act: RecordedAct, part: RegisterPart) -> str:
    """Return why the dealing may count in this part, or "": it concerns the application, or it names only the EPO."""
    is_in_application = act.register == EPO and not act.refusal and act.all_days.received_on <= part.registered_on
    if is_in_application:
        return EUROPEAN_RECORDAL if covers_offices(act, EPO, part.office) else ""
    if isinstance(act.action, Assign) or act.refusal not in {"", "recordal-too-late"}:
        return ""
    return EUROPEAN_TERRITORY if covers_offices(act, EPO) else ""


def limit_owners(view: RightView, right: Right, acts: Sequence[RecordedAct]) -> RightView:
    """Withdraw the owners in each state whose law has not passed the title to a buyer that the EPO recorded."""
    references = _collect_european_recordals(acts)
    states = [
        office
        for office, owners in view.owners_in_law
        if owners and right.find_validated_part(office) and _lacks_buyer(owners, office, acts, references)
    ]
    return withdraw_owners(view, dict.fromkeys(states, EUROPEAN_RECORDAL))


def _lacks_buyer(owners: Owners, state: OfficeId, acts: Sequence[RecordedAct], references: Collection[str]) -> bool:
    """Return whether the buyer in one of these sales is neither an owner nor a predecessor of one.

    A sale that a register refused may still pass the title by contract.
    """
    parties = {party for party, _, _ in owners}
    for act in reversed(acts):
        sale = act.action
        if act.is_award:
            return False
        if not isinstance(sale, Assign) or state not in (sale.territory or (state,)):
            continue
        if sale.assignee in parties:
            parties.add(sale.assignor)
        elif act.reference in references:
            return True
    return False


def _collect_european_recordals(acts: Sequence[RecordedAct]) -> set[str]:
    """Collect the references of all requests about the contracts that the EPO has recorded."""
    contract_keys = set()
    whole_sales: defaultdict[RightId, list[RecordedAct]] = defaultdict(list)
    for act in acts:
        if act.refusal or act.pending_on:
            continue
        if isinstance(act.action, Assign) and not act.action.territory:
            whole_sales[act.action.right].append(act)
        if act.register == EPO and isinstance(act.action, Assign | License | Pledge):
            contract_keys.add(act.contract_key)
        elif act.register == EPO and isinstance(act.action, Record):
            sales = whole_sales[act.action.right]
            contract_keys.update(sale.contract_key for sale in sales if act.covers(sale.entry))
    return {act.reference for act in acts if act.contract_key in contract_keys}
