"""Withdraws what would change if a state took the EPO's recordal as its own (EPC Art. 74; Rules 22, 23, 85).

Some states do, and no office file says which. A state's law therefore judges such a dealing as unrecorded, and only a
result that a recordal could not change is kept.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, RightId
from ipchain.rights.actions import Assign, License, Pledge, Record
from ipchain.rights.family import RightLookup, list_family
from ipchain.rights.legal_effect import FLAWS, LegalEffect, RecordalRoute
from ipchain.rights.legal_profile import Kind
from ipchain.rights.recorded_act import RecordedAct
from ipchain.rights.recorded_dealings import EffectView
from ipchain.rights.right import Right
from ipchain.rights.scope import EUROPEAN_RECORDAL, withdraw_owners
from ipchain.rights.treaty_states import EPO
from ipchain.rights.view import Owners, RightView

_UNKNOWN_EFFECT: Final = LegalEffect(None, "unknown", None, EUROPEAN_RECORDAL)


def limit_effects(
    views: Sequence[EffectView], find_right: RightLookup, list_dealings: Callable[[RightId], Sequence[RecordedAct]]
) -> Iterator[EffectView]:
    """Yield one office's views. `list_dealings` lists those of a right's whole family.

    Once a patent is validated, the EPO states no effect of a dealing: it has no territory.
    """
    own_recordals = {view.reference for view in views if view.route is RecordalRoute.OWN and view.entered_on}
    references_by_right: dict[RightId, set[str]] = {}
    for view in views:
        right = find_right(view.right)
        if right is None or right.kind is not Kind.PATENT or view.verb == "extend":
            yield view
            continue
        family = list_family(right, find_right)
        if view.office == EPO and any(member.is_validated for member in family):
            continue
        if not any(member.find_validated_part(view.office) for member in family):
            yield view
            continue

        if right.id not in references_by_right:
            references_by_right[right.id] = _collect_european_recordals(list_dealings(right.id)) - own_recordals
        is_in_doubt = _depends_on_recordal(view, references_by_right[right.id])
        yield replace(view, effect=_UNKNOWN_EFFECT) if is_in_doubt else view


def _depends_on_recordal(view: EffectView, references: Collection[str]) -> bool:
    """Return whether a recordal of one of these dealings could give it effect, or let it outrank this one."""
    effect = view.effect
    rival = dict(effect.placeholder_values).get("rival")
    if effect.has_effect == "yes":
        return rival in references
    lacks_recordal = bool(effect.validity or rival) and effect.reason not in FLAWS
    return effect.has_effect == "no" and lacks_recordal and view.reference in references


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
    """Return whether the buyer in one of these sales is neither an owner nor a predecessor of one."""
    parties = {party for party, _, _ in owners}
    for act in reversed(acts):
        sale = act.action
        if act.is_award:
            return False
        if not isinstance(sale, Assign) or act.refusal or state not in (sale.territory or (state,)):
            continue
        if sale.assignee in parties:
            parties.add(sale.assignor)
        elif act.reference in references:
            return True
    return False


def _collect_european_recordals(acts: Sequence[RecordedAct]) -> set[str]:
    """Collect the references of all requests about the contracts that the EPO has recorded."""
    contract_keys = set()
    whole_sales: list[RecordedAct] = []
    for act in acts:
        if act.refusal or act.pending_on:
            continue
        if isinstance(act.action, Assign) and not act.action.territory:
            whole_sales.append(act)
        if act.register == EPO and isinstance(act.action, Assign | License | Pledge):
            contract_keys.add(act.contract_key)
        elif act.register == EPO and isinstance(act.action, Record):
            contract_keys.update(sale.contract_key for sale in whole_sales if act.covers(sale.entry))
    return {act.reference for act in acts if act.contract_key in contract_keys}
