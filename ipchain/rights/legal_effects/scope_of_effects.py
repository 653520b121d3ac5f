"""Applies the scope of the simulated law (`scope`) to the legal effects that one office states.

An effect outside the scope becomes unknown. A dealing also gets an unknown effect in a state that it concerns only
through a European patent or an international application, although the ledger has no part of the right there.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, RightId
from ipchain.rights.actions import VERB_OF, Answer, Assign, Extend, License, Pledge
from ipchain.rights.legal_effects import scope
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU, LegalEffect, RecordalRoute
from ipchain.rights.legal_effects.recorded_dealings import ActsByOffice, EffectContext, EffectView, walk_divisions
from ipchain.rights.office_law.legal_profile import Confidence, Kind, LegalProfile
from ipchain.rights.office_law.treaty_states import EPO
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right


def limit_effects_to_scope(
    views: tuple[EffectView, ...], acts: ActsByOffice, profile: LegalProfile, context: EffectContext
) -> tuple[EffectView, ...]:
    """Limit the views of the profile's office to the scope, and add those of the dealings outside it."""
    if context.uses_rules_before_2027 or profile.office == INTERNATIONAL_BUREAU:
        return views
    office = profile.office
    office_acts = [act for _, act in acts.list_for(office)]
    limited_views = list(_limit_views(views, office_acts, profile, context))
    if Kind.PATENT not in profile.kinds:
        return tuple(limited_views)

    listed_references = {view.reference for view in views}
    extension_positions = _find_extension_positions(office_acts)
    for position, act in enumerate(office_acts):
        if act.reference in listed_references or not isinstance(act.action, Assign | License | Pledge):
            continue
        right = context.rights.get(act.action.right)
        if right is None:
            continue
        precedes_extension = position < extension_positions.get(right.id, 0)
        local_right = _find_right_at_office(right, office, context.rights)
        if local_right.find_validated_part(office):
            continue  # see `european_recordal`
        if scope.is_european_patent_for(local_right, office, context.on) and covers_offices(act, EPO, office):
            limited_views.append(build_unknown_view(act, act.action, office, scope.EUROPEAN_PATENT))
        elif precedes_extension and _is_change_of_applicant(act, right, office, context.on):
            limited_views.append(build_unknown_view(act, act.action, office, scope.INTERNATIONAL_PHASE))

    if len(limited_views) > len(views):
        positions = {act.reference: position for position, act in enumerate(office_acts)}
        limited_views.sort(key=lambda view: positions[view.reference])
    return tuple(limited_views)


def _find_extension_positions(acts: Sequence[RecordedAct]) -> dict[str, int]:
    """Map each right to the position of its last extension. One that moved here has only the office's answer."""
    positions: dict[str, int] = {}
    for position, act in enumerate(acts):
        if act.refusal:
            continue
        if isinstance(act.action, Extend):
            positions[act.action.right] = position
        elif isinstance(act.action, Answer):
            positions.setdefault(act.action.right, position)
    return positions


def _limit_views(
    views: Sequence[EffectView], acts: Sequence[RecordedAct], profile: LegalProfile, context: EffectContext
) -> Iterator[EffectView]:
    rights = context.rights
    actions = {act.reference: act.action for act in acts if not act.refusal}
    doubts_by_family: dict[str, str] = {}
    for view in views:
        right = _find_right_at_office(rights[view.right], view.office, rights)
        family = view.right.partition("/")[0]
        is_sale_at_wipo = view.verb == "assign" and view.entered_on and view.route is RecordalRoute.INTERNATIONAL
        if is_sale_at_wipo and scope.needs_documents_for_new_holder(right, view.office):
            doubts_by_family[family] = scope.HAGUE_DECLARATION
        if view.reference in actions and scope.may_lack_entitlement(actions[view.reference], right, view.office):
            doubts_by_family[family] = scope.HOME_NOT_LISTED

        # Whatever the new holder grants is as uncertain as its title.
        if family in doubts_by_family and view.verb != "extend" and view.effect.has_effect == "yes":
            reason = doubts_by_family[family]
        else:
            reason = _find_reason_for_patent(view, right, profile, context)
        yield replace(view, effect=LegalEffect(None, "unknown", None, reason)) if reason else view


def _find_right_at_office(right: Right, office: OfficeId, rights: Mapping[RightId, Right]) -> Right:
    return scope.select_division_for(office, list(walk_divisions(right, rights)))


def _find_reason_for_patent(view: EffectView, right: Right, profile: LegalProfile, context: EffectContext) -> str:
    """Return the reason for which an act's effect on a patent or utility model is outside the scope, or ""."""
    if view.verb == "extend":
        return scope.EUROPEAN_PATENT if scope.is_validation(right, view.office, view.contract_on) else ""
    if context.ended_at_entry is not None and (part := right.find_part(view.office, context.on)):
        reason = scope.EUROPEAN_PATENT if scope.is_validation(right, view.office, part.filed_on) else ""
    else:
        reason = scope.find_treaty_limit(right, view.office, profile, context.on)
    if reason:
        return reason

    # Each state's law decides the effect of a dealing at the EPO (EPC Art. 74), unless a scenario assumes one rule.
    is_assumed = any(ground.confidence is Confidence.ASSUMED for ground in view.effect.grounds)
    is_national_matter = view.office == EPO and view.effect.has_effect == "yes" and not is_assumed
    return "national-law-decides" if is_national_matter else ""


def _is_change_of_applicant(act: RecordedAct, right: Right, office: OfficeId, on: date) -> bool:
    """Return whether an act before the extension assigns what is now a national phase at this office.

    An international application is a national one from its filing, not from the national phase (PCT Art. 11(3)).
    """
    part = right.find_part(office, on)
    is_national_phase = part is not None and part.route == "pct" and part.is_live
    return is_national_phase and isinstance(act.action, Assign) and not act.refusal and not act.action.territory


def covers_offices(act: RecordedAct, *offices: OfficeId) -> bool:
    """Return whether a dealing is made for any of these offices."""
    if isinstance(act.action, Assign):
        return not act.action.territory or not set(offices).isdisjoint(act.action.territory)
    if isinstance(act.action, License):
        return any(map(act.is_licence_for, offices))
    return act.register in offices


def limit_effect_by_absences(
    view: EffectView, right: Right, on: date, absences: Collection[scope.Absence], *, keeps_achieved: bool
) -> EffectView:
    """Make an effect unknown if an absence hides its register. With `keeps_achieved`, an earlier effect stays."""
    limit = scope.find_register_limit(right, view.office, on, absences)
    if limit is None:
        return view
    since = view.entered_on if view.verb == "extend" else view.effect.since
    is_achieved = view.effect.has_effect == "yes" or view.effect.reason == "not-registered-yet"
    if keeps_achieved and is_achieved and since and limit.begins_after(since):
        return view
    return replace(view, effect=LegalEffect(None, "unknown", None, limit.reason))


def build_unknown_view(
    act: RecordedAct, action: Assign | License | Pledge, office: OfficeId, reason: str
) -> EffectView:
    """Build the view of a dealing whose effect at this office is outside the scope."""
    return EffectView(
        office=office,
        right=action.right,
        reference=act.reference,
        verb=VERB_OF[type(action)],
        recorded_at=act.register,
        route=RecordalRoute.OWN if act.register == office else RecordalRoute.ELSEWHERE,
        contract_on=act.contract_on,
        entered_on=None if act.refusal else act.recorded_on,
        effect=LegalEffect(None, "unknown", None, reason),
    )
