"""The rule by which an office corrects the party that one of its entries names as the owner.

The entry is a filing, an import or an assignment. A correction is no assignment: it needs no consent, no entitlement
under a treaty and no recordal at other offices. Whether the error is obvious enough to be corrected is not judged.

Not here: what becomes of the dealings since the error (`corrected_dealings`), and other corrections (`maintenance`).
"""

from collections.abc import Sequence

from msgspec.structs import replace

from ipchain.foundation.names import PartyId, RightId
from ipchain.rights.actions import Assign, Correct
from ipchain.rights.dealings.dealing import MAX_SHARE_DENOMINATOR
from ipchain.rights.legal_effects.corrected_dealings import (
    Acquisition,
    RecordedChain,
    build_chains,
    list_title_claimants,
)
from ipchain.rights.legal_effects.deal_history import Shares
from ipchain.rights.office_law import clauses
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Correction, Right
from ipchain.rights.records.ruling import Entered, Refused, RuleContext, Ruling
from ipchain.rights.records.title import Title, transfer_share


def correct_owner(act: Correct, case: RuleContext, right: Right) -> Ruling:
    """Enter the right owner as from the corrected entry. Both entries stay in the right's history."""
    owner = PartyId(act.value)
    if not owner:
        return Refused("name-missing")
    if right.title_place != "here":
        return Refused("title-elsewhere" if right.title_place == "elsewhere" else "title-in-transit")
    if _is_frozen(case, right):
        return Refused("frozen")

    chain = _build_present_chain(case, right)
    acquisition = _find_acquisition(act, case, right, chain)
    if isinstance(acquisition, Refused):
        return acquisition
    if _is_settled_by_decision(acquisition, case, right):
        return Refused("title-settled")
    if acquisition.party == owner:
        return Refused("owner-unchanged")
    if any(_repeats_error(division, acquisition, case, right) for division in chain.list_divisions_since(acquisition)):
        return Refused("division-not-corrected")

    chain.correct(acquisition, owner)
    title = _redistribute(right.title, chain.shares)
    fractions = (*chain.shares.values(), *(token.fraction for token in title.tokens))
    if any(fraction.denominator > MAX_SHARE_DENOMINATOR for fraction in fractions):
        return Refused("share-too-fine")
    correction = Correction(case.at, acquisition.entry, act.field, owner, act.grounds)
    unrecorded_at = tuple(office for office in right.unrecorded_at if chain.may_await_recordal(office))
    return Entered(
        replace(right, title=title, unrecorded_at=unrecorded_at, corrections=(*right.corrections, correction))
    )


def find_corrected_contract(act: Correct, case: RuleContext, right: Right) -> str:
    """Find the contract whose assignee a correction replaces. Empty if it concerns a filing or an import."""
    acquisition = _find_acquisition(act, case, right, _build_present_chain(case, right))
    return "" if isinstance(acquisition, Refused) else acquisition.contract


def _is_frozen(case: RuleContext, right: Right) -> bool:
    """Return whether a freezing order protects the title. A court overrides one in the register that it binds."""
    is_ordered = case.at.office in case.courts
    frozen_offices = (part.office for part in right.list_live_parts(case.today) if part.frozen_by)
    return any(office != case.office or not is_ordered for office in frozen_offices if case.checks(office))


def _build_present_chain(case: RuleContext, right: Right) -> RecordedChain:
    acts = case.ledger.list_lineage_dealings(right.id)
    chain = build_chains(right, acts)[-1]
    if _changed_hands_before(acts, right, has_one_title=case.has_one_title):
        chain.filing = None
    return chain


def _changed_hands_before(acts: Sequence[RecordedAct], right: Right, *, has_one_title: bool) -> bool:
    """Return whether the owners before the first of these dealings are not those of the filing.

    The title may have been awarded, or assigned under an edition before 2027-01, which lists no dealings. Each listed
    change raises the version of a token by at most one, so a higher version shows an unlisted change. A register
    with its own title has its versions from other registers too, and lists all its changes.
    """
    first_owners = acts[0].owners if acts else right.title.list_owners()
    was_awarded = len(first_owners) == 1 and first_owners[0][0] in list_title_claimants(right)
    change_count = sum(isinstance(act.action, Assign | Correct) and not act.refusal for act in acts)
    return was_awarded or (has_one_title and any(token.version > change_count + 1 for token in right.title.tokens))


def _find_acquisition(act: Correct, case: RuleContext, right: Right, chain: RecordedChain) -> Acquisition | Refused:
    """Find this office's newest entry of an owner that fits the request."""
    candidates = chain.list_acquisitions(act)
    own_acquisitions = [candidate for candidate in candidates if candidate.office == case.office]
    if own_acquisitions:
        newest, *earlier = own_acquisitions
        names_co_owners = any(other.entry == newest.entry and other.party != newest.party for other in earlier)
        is_filing = newest.position is None  # a `record` may have entered a chain of assignees
        return Refused("owner-not-named") if names_co_owners and is_filing else newest

    if candidates:
        return Refused("entry-of-another-office")
    if act.entry and all(position.entry.hex() != act.entry for position in right.history):
        return Refused("entry-unknown")
    return Refused("owner-not-entered" if chain.filing else "title-settled")


def _is_settled_by_decision(acquisition: Acquisition, case: RuleContext, right: Right) -> bool:
    """Return whether a decision on the whole title follows the entry, even one that awards it to the same party."""
    if not case.law.has(clauses.TITLE_SETTLED_BY_DECISION):
        return False
    decisions = {
        challenge.decision
        for challenge in right.items.challenges
        if challenge.ground == "title" and challenge.is_upheld and set(right.nice_classes) <= set(challenge.lost)
    }
    for position in reversed(right.history):
        if position.entry == acquisition.entry:
            return False
        if position.entry in decisions:
            return True
    return False


def _repeats_error(division_id: RightId, acquisition: Acquisition, case: RuleContext, right: Right) -> bool:
    """Return whether a right that was split off still rests on the wrong entry, and can be corrected."""
    division = case.ledger.right(division_id)
    if division is None or _is_settled_by_decision(acquisition, case, division):
        return False
    if division.divided_from != right.id and case.law.has(clauses.SEPARATE_CORRECTION_OF_DIVISIONS):
        return False  # it was split off this right's parent, and is corrected by itself
    request = Correct(division_id, acquisition.entry.hex(), "", "", "", acquisition.party)
    return bool(_build_present_chain(case, division).list_acquisitions(request))


def _redistribute(title: Title, shares: Shares) -> Title:
    """Move tokens from the parties that hold more than these shares to those that hold less."""
    recorded_owners = [PartyId(party) for party, _, _ in title.list_owners()]
    next_versions = {token.number: token.version + 1 for token in title.tokens}
    for receiver in sorted(shares):
        for giver in recorded_owners:
            shortfall = shares[receiver] - title.share_of(receiver)
            surplus = title.share_of(giver) - shares.get(giver, 0)
            if shortfall > 0 and surplus > 0:
                title = transfer_share(title, giver, receiver, min(shortfall, surplus)) or title

    # One entry spends a token once, even if it goes to several parties. `_changed_hands_before` relies on that.
    tokens = (replace(token, version=min(token.version, next_versions.get(token.number, 1))) for token in title.tokens)
    return replace(title, tokens=tuple(tokens))
