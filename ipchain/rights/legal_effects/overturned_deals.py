"""Finds the deals that fall when a challenge to the title of a right is upheld.

The decision undoes the sales that took the right from the successful claimant, such as a forged one. Nobody can grant
more than they have, so the losing parties' own sales, licences and pledges fall too. Before the edition 2027-03, their
licences and pledges count as contested.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence

from ipchain.foundation.names import Digest, PartyId, RightId
from ipchain.rights.actions import Assign
from ipchain.rights.legal_effects.deal_history import Deal, build_shares, split_history
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.legal_profile import LegalProfile
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.view import Owners


def find_overturned_deals(
    right: Right,
    acts: Sequence[RecordedAct],
    profile: LegalProfile,
    rights: Mapping[RightId, Right],
    foreign_awards: Mapping[RightId, Collection[Digest]],
) -> Iterator[tuple[str, str]]:
    """Yield the reference of each overturned deal, with its flaw: a key of `legal_effect.OVERTURNED`.

    `foreign_awards` are the decisions that do not count at this office, and so overturn nothing here.
    """
    claimants = _find_successful_claimants(right, foreign_awards[right.id])
    segments = list(split_history(right, acts, profile)) if claimants else []
    # The owners of record after the correction, if any, that ends each segment.
    corrected_owners = [segment.owners_before for segment in segments[1:]]
    corrected_owners.append(right.title.list_owners())

    undoes_encumbrances = profile.has(clauses.UNDONE_ENCUMBRANCES)
    encumbrance_flaw = "grantor-undone" if undoes_encumbrances else "title-lost"
    original_owners: Owners = ()
    entered_deals: list[Deal] = []
    for segment, owners in zip(segments, corrected_owners, strict=False):
        original_owners = original_owners or segment.owners_before
        entered_deals += (deal for deal in segment.deals if deal.is_entered)
        if undoes_encumbrances:
            entered_deals = sorted((*entered_deals, *segment.refused_licences), key=lambda deal: deal.position)
        is_claimant_sole_owner = len(owners) == 1 and owners[0][0] in claimants
        if is_claimant_sole_owner and build_shares(owners) != segment.shares_after:
            claimant = PartyId(owners[0][0])
            for deal in _find_adverse_deals(claimant, original_owners, entered_deals, acts):
                yield deal.reference, "sale-undone" if deal.verb == "assign" else encumbrance_flaw
            original_owners = ()
            entered_deals = []

    # A partial assignment is undone if its assignor has won back the right that it split off.
    for act in acts:
        division = rights.get(RightId(act.divided_right)) if act.divided_right else None
        if division is None or not isinstance(act.action, Assign):
            continue
        ignored_awards = set(foreign_awards.get(division.id, ()))
        if profile.has(clauses.RESOLVED_SCOPE):
            ignored_awards.update(_list_entries_before(act.entry, division))
        if act.action.assignor in _find_successful_claimants(division, ignored_awards):
            yield act.reference, "sale-undone"


def _list_entries_before(entry: Digest, right: Right) -> list[Digest]:
    """List the entries that precede this one in the right's history. Empty if it is not there."""
    entries = [position.entry for position in right.history]
    return entries[: entries.index(entry)] if entry in entries else []


def _find_successful_claimants(right: Right, foreign_awards: Collection[Digest]) -> set[PartyId]:
    challenges = (challenge for challenge in right.items.challenges if challenge.decision not in foreign_awards)
    return {challenge.by for challenge in challenges if challenge.ground == "title" and challenge.result == "upheld"}


def _find_adverse_deals(
    claimant: PartyId, original_owners: Owners, deals: Sequence[Deal], acts: Sequence[RecordedAct]
) -> Iterator[Deal]:
    """Yield the deals that bypassed a rightful party, and all that derive from them.

    The rightful parties are the claimant, and anybody whose sale to the claimant was refused. Only the deals after the
    last purchase by one of them count.
    """
    refused_sales = (act.action for act in acts if act.refusal and isinstance(act.action, Assign))
    rightful_parties = {claimant, *(sale.assignor for sale in refused_sales if sale.assignee == claimant)}
    after_last_purchase = 0
    for index, deal in enumerate(deals):
        if deal.share and deal.grantee in rightful_parties:
            after_last_purchase = index + 1

    losing_parties = {party for party, _, _ in original_owners} - rightful_parties
    for deal in deals[after_last_purchase:]:
        if deal.grantor in losing_parties or (deal.share and deal.grantor in rightful_parties):
            losing_parties.add(deal.grantee)
            yield deal
