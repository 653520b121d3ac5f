"""Gives every request about a contract the legal effect that the contract has at an office."""

from datetime import date

from msgspec.structs import replace

from ipchain.rights.actions import License, Pledge
from ipchain.rights.legal_effects.contract_requests import RequestsByContract
from ipchain.rights.legal_effects.legal_effect import RecordalRoute
from ipchain.rights.legal_effects.recorded_dealings import EffectView
from ipchain.rights.records.recorded_act import RecordedAct


def merge_slices(views: tuple[EffectView, ...]) -> tuple[EffectView, ...]:
    """Keep one view of a request that was judged on several divisions at this office: that of the weakest effect."""
    kept: dict[tuple[str, str | int], EffectView] = {}
    for index, view in enumerate(views):
        key = (view.right.partition("/")[0], view.reference or index)
        kept[key] = max(kept.get(key, view), view, key=_rank_view)
    return tuple(kept.values())


def share_effects(views: tuple[EffectView, ...], contracts: RequestsByContract) -> tuple[EffectView, ...]:
    """Return one office's views, with that of the decisive recordal for each request.

    A refused request keeps its own view, unless its refusal says nothing about this office.
    """
    if not contracts:
        return views

    positions = {(view.right.partition("/")[0], view.reference): index for index, view in enumerate(views)}
    shared_views = list(views)
    for (family, _), requests in contracts.items():
        stated_requests = [act for act in requests if (family, act.reference) in positions]
        accepted_requests = [act for act in stated_requests if not act.refusal]
        candidates = [views[positions[family, act.reference]] for act in accepted_requests or stated_requests]
        if not candidates:
            continue
        decisive_view = min(candidates, key=_rank_view)

        for act in stated_requests:
            if not act.refusal or act.is_unrecordable_elsewhere(decisive_view.office):
                shared_views[positions[family, act.reference]] = replace(decisive_view, reference=act.reference)
        concerned_requests = [act for act in requests if _concerns(act, decisive_view)]
        if accepted_requests and isinstance(accepted_requests[0].action, Pledge):
            # The entry of a pledge concerns only its own register, but the first stands for the contract.
            concerned_requests.append(next(act for act in requests if not act.refusal))
        further_references = dict.fromkeys(act.reference for act in concerned_requests if act not in stated_requests)
        shared_views += (replace(decisive_view, reference=reference) for reference in further_references)
    return tuple(shared_views)


def _rank_view(view: EffectView) -> tuple[bool, int, date, bool]:
    """Prefer an end in the office's own register, and then the best and earliest effect."""
    effect = view.effect
    is_own = view.route is RecordalRoute.OWN
    has_ended_here = is_own and effect.reason == "licence-ended"
    return not has_ended_here, ("yes", "unknown", "no").index(effect.has_effect), effect.since or date.max, not is_own


def _concerns(act: RecordedAct, view: EffectView) -> bool:
    if isinstance(act.action, License):
        return act.is_licence_for(view.office)
    return not isinstance(act.action, Pledge) or act.register == view.office
