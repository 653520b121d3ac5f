"""Finds the refused sales that a court's order or a decision on the title has since set aside, from 2027-06 on.

Either settles all earlier claims (`deal_history`). A claim that prevailed until then keeps its effect only if the title
is settled for its buyer, or for somebody who bought from that buyer.

Not here: the recorded deals that a decision undoes (`overturned_deals`).
"""

from collections.abc import Iterator, Sequence
from typing import Final

from ipchain.foundation.names import PartyId
from ipchain.rights.actions import Assign, Challenge
from ipchain.rights.legal_effects.deal_history import Deal, HistorySegment
from ipchain.rights.legal_effects.legal_effect import LegalEffect
from ipchain.rights.legal_effects.title_awards import find_foreign_awards
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.legal_profile import LegalProfile
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right

_SETTLED: Final = LegalEffect(None, "no", None, "claim-settled")


def limit_settled_claims(
    right: Right, acts: Sequence[RecordedAct], segments: Sequence[HistorySegment], profile: LegalProfile
) -> Iterator[tuple[str, LegalEffect]]:
    """Yield, by reference, the limit of each claim to the title that was settled for another party."""
    sales = [deal for segment in segments for deal in segment.deals if deal.verb == "assign"]
    claims = [sale for sale in sales if not sale.is_entered]
    if not claims or not profile.has(clauses.SETTLED_CLAIM):
        return

    settlements = list(_list_settlements(right, acts, segments, profile))
    for claim in claims:
        for position, parties in settlements:
            if position > claim.position and parties.isdisjoint(_find_buyers(claim, sales, position)):
                yield claim.reference, _SETTLED
                break


def _list_settlements(
    right: Right, acts: Sequence[RecordedAct], segments: Sequence[HistorySegment], profile: LegalProfile
) -> Iterator[tuple[int, set[str]]]:
    """Yield the position of each order or award that counts at this office, and the parties whose title it accepts."""
    foreign_awards = find_foreign_awards(right, acts, profile)
    segment_starts = {segment.deals[0].position for segment in segments if segment.deals}
    for position, act in enumerate(acts):
        action = act.action
        if act.refusal or act.pending_on:
            continue
        if isinstance(action, Challenge):
            if act.entry not in foreign_awards and not act.splits_off_other_than(right.id):
                yield position, {action.by}
        elif isinstance(action, Assign) and action.ordered:
            takes_whole_part = profile.office in action.territory and not action.part_of
            if position in segment_starts or takes_whole_part:
                yield position, {action.assignee, *(party for party, _, _ in act.owners)}


def _find_buyers(claim: Deal, sales: Sequence[Deal], before_position: int) -> set[PartyId]:
    """Find the claim's buyer, and all who have bought from that buyer, directly or not, before this position."""
    buyers = {claim.grantee}
    for sale in sales:
        if claim.position < sale.position < before_position and sale.grantor in buyers:
            buyers.add(sale.grantee)
    return buyers
