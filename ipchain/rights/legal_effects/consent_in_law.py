"""Judges under one office's law the consents that a dealing lacks, from the edition 2027-03 on.

A register accepts a dealing where the rule on a consent is unknown, and it asks only its own law whether co-owners must
consent to an assignment (`interests`). Each office's law still decides whether the dealing is valid there.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date

from ipchain.foundation.names import PartyId
from ipchain.rights.actions import Assign, License, Pledge
from ipchain.rights.legal_effects.dealing_law import Rule, find_rule
from ipchain.rights.legal_effects.legal_effect import NO_LIMIT, LegalEffect, Validity, cite_rule, limit_effect
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.legal_profile import LegalProfile
from ipchain.rights.records.licences import goods_overlap
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right

_VALID_WITHOUT_CO_OWNERS = "registers.KIND.consent.exclusive_license.valid_without_co_owners"

_REFUSALS_AFTER_TITLE = frozenset({"", "consent-missing", "licence-not-recordable"})
"""The outcomes at which the register has found the grantor to be an owner or a licensee."""


def judge_consents(right: Right, acts: Sequence[RecordedAct], profile: LegalProfile) -> dict[str, LegalEffect]:
    """Map the reference of each dealing that lacks a consent to the most effect that it can have at this office."""
    if not profile.has(clauses.EFFECT_WITHOUT_CONSENT):
        return {}
    noted_roles = defaultdict(list)
    for note in right.items.missing_facts:
        if note.office == profile.office and ".consent." in note.path:
            noted_roles[note.reference].append(note.path.rpartition(".")[2])

    limits = {}
    references = {act.reference for act in acts}
    later_references = set(references)
    for act in sorted(acts, key=_get_place_in_ledger):
        later_references.discard(act.reference)
        action = act.action
        if not isinstance(action, Assign | License | Pledge) or act.refusal not in _REFUSALS_AFTER_TITLE:
            continue
        if isinstance(action, Assign) and action.inherited:
            continue

        later_pledges = _list_later_pledges_set_aside(act, right, references)
        silent_roles = _list_silent_roles(act, action, right, profile, later_references, later_pledges)
        roles = (*silent_roles, *noted_roles[act.reference])
        limit = NO_LIMIT
        for role in dict.fromkeys(roles):
            rule = _find_consent_rule(action, role, right, profile)
            limit = limit_effect(limit, _judge_consent(rule, right, profile))
        if roles:
            limits[act.reference] = limit
    return limits


def _get_place_in_ledger(act: RecordedAct) -> int:
    """Return the key that moves an unrecorded contract before the pledges that came later. Other acts stay in order."""
    if act.ledger_order is None:
        return 0
    contract_place, entry_place = act.ledger_order
    return contract_place if act.pending_on else entry_place


def _list_later_pledges_set_aside(act: RecordedAct, right: Right, references: set[str]) -> set[str]:
    """List the pledges that a wrongly recorded owner gave after this act. A correction drops them from the dealings."""
    if not right.corrections:
        return set()
    owners = {party for party, _, _ in act.owners}
    return {
        interest.reference
        for interest in right.items.interests
        if interest.reference not in references
        and interest.debtor not in owners
        and (interest.entered_on or date.min) >= act.executed_on
    }


def _list_silent_roles(
    act: RecordedAct,
    action: Assign | License | Pledge,
    right: Right,
    profile: LegalProfile,
    later_references: set[str],
    later_pledges: set[str],
) -> Iterator[str]:
    """Yield `co_owners` and `pledgees` if one of these neither takes part in the dealing nor has consented."""
    grantor, grantee = _get_parties(action)
    owners = {party for party, _, _ in act.owners}
    if action.ordered or grantor not in owners:
        return
    consenting_parties = {grantor, grantee, *action.consent}
    if owners - consenting_parties:
        yield "co_owners"

    for interest in right.items.interests:
        if interest.sort != "pledge" or interest.office != profile.office or interest.holder in consenting_parties:
            continue
        if interest.reference in later_pledges:
            continue
        is_earlier = interest.reference != act.reference and interest.reference not in later_references
        was_standing = is_earlier and (interest.ended_on is None or interest.ended_on > act.executed_on)
        concerns_share = interest.debtor == grantor or interest.debtor not in owners
        if was_standing and concerns_share and goods_overlap(interest.goods, action.part_of):
            yield "pledgees"
            return


def _get_parties(action: Assign | License | Pledge) -> tuple[PartyId, PartyId]:
    if isinstance(action, Assign):
        return action.assignor, action.assignee
    if isinstance(action, License):
        return action.licensor, action.licensee
    return action.by, action.to


def _find_consent_rule(action: Assign | License | Pledge, role: str, right: Right, profile: LegalProfile) -> Rule:
    """Find the rule on this group's consent. One that every licence needs is needed for an exclusive licence too."""

    def find(key: str) -> Rule:
        return find_rule(profile, right.kind, f"registers.KIND.consent.{key}.{role}")

    if not isinstance(action, License):
        return find("assign" if isinstance(action, Assign) else "pledge")
    general_rule = find("license")
    return find("exclusive_license") if action.exclusive and not general_rule.value else general_rule


def _judge_consent(rule: Rule, right: Right, profile: LegalProfile) -> LegalEffect:
    if rule.value is None:
        return LegalEffect(None, "unknown", None, "consent-not-stated", missing_facts=rule.missing_facts)
    if rule.value and rule.path.endswith(".exclusive_license.co_owners"):
        return _judge_exclusivity_without_consent(rule, right, profile)
    if rule.value:
        return LegalEffect(None, "no", None, "consent-not-given", grounds=cite_rule(rule), validity="not-passed")
    return LegalEffect(None, "yes", None, "", grounds=cite_rule(rule))


def _judge_exclusivity_without_consent(rule: Rule, right: Right, profile: LegalProfile) -> LegalEffect:
    """Judge a licence that needs the co-owners' consent only because it is exclusive. It may be valid otherwise."""
    remainder = find_rule(profile, right.kind, _VALID_WITHOUT_CO_OWNERS)
    grounds = (*cite_rule(remainder), *cite_rule(rule))
    if remainder.value is False:
        return LegalEffect(None, "no", None, "consent-not-given", grounds=grounds, validity="not-passed")
    validity: Validity = "between-parties" if remainder.value else ""
    return LegalEffect(None, "no", None, "exclusivity-without-consent", grounds=grounds, validity=validity)
