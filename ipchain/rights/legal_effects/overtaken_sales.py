"""Treats an assignment as a claim to the part that a rival's assignment split off between its contract and its entry.

The register enters such an assignment for the remainder only. For the division it is what a refused assignment is for
a whole right: no recordal, but a claim that may prevail in law (`ranking`). This holds from the edition 2027-04 on.
"""

from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from ipchain.rights.actions import Assign, License, Pledge
from ipchain.rights.dealings.divisions import get_grantor
from ipchain.rights.legal_effects.legal_effect import LegalEffect
from ipchain.rights.legal_effects.ranking import derive_effect_from_rank
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.view import RankedDeal


def list_claims_to_division(
    division: Right, dividing_act: RecordedAct, later_acts: Iterable[RecordedAct]
) -> Iterator[RecordedAct]:
    """Yield as claims the seller's assignments that were concluded before the division, and entered after it."""
    dividing_sale = dividing_act.action
    if not isinstance(dividing_sale, Assign):
        return
    for act in later_acts:
        sale = act.action
        if not isinstance(sale, Assign) or act.refusal or sale.assignor != dividing_sale.assignor:
            continue
        territory = sale.territory or dividing_sale.territory
        if dividing_sale.territory:
            territory = tuple(office for office in territory if office in dividing_sale.territory)
            if not territory:
                continue
        if act.contract_on < dividing_act.executed_on:
            claim = replace(sale, right=division.id, territory=territory)
            yield replace(act, action=claim, refusal="not-owner", owners=division.title.list_owners(), divided_right="")


def list_claims_to_sold_parts(
    division: Right, dividing_act: RecordedAct, later_acts: Iterable[RecordedAct]
) -> Iterator[RecordedAct]:
    """Yield as claims the seller's dealings that an office has refused because its part had gone to the division."""
    dividing_sale = dividing_act.action
    if not isinstance(dividing_sale, Assign):
        return
    for act in later_acts:
        dealing = act.action
        if act.refusal != "no-part-here" or act.register not in dividing_sale.territory:
            continue
        if not isinstance(dealing, Assign | License | Pledge) or get_grantor(dealing) != dividing_sale.assignor:
            continue
        claim = replace(dealing, right=division.id)
        yield replace(act, action=claim, refusal="not-owner", owners=division.title.list_owners())


def drop_resolved_sales(
    later_acts: Iterable[RecordedAct], dividing_act: RecordedAct, own_acts: Iterable[RecordedAct]
) -> list[RecordedAct]:
    """Drop the parent's dealings whose resolved scope shows that they do not compete for the division.

    Such a sale has passed its share of the division too, or another register has resolved it after the dividing sale.
    """
    own_entries = {act.entry for act in own_acts if not act.refusal}
    return [act for act in later_acts if act.entry not in own_entries and not _was_resolved_after(act, dividing_act)]


def _was_resolved_after(act: RecordedAct, dividing_act: RecordedAct) -> bool:
    classes: tuple[int, ...] = getattr(act.action, "part_of", ())
    if act.ledger_order is None or dividing_act.ledger_order is None or classes:
        return False
    first_place, own_place = act.ledger_order
    return dividing_act.ledger_order[0] < first_place < own_place and dividing_act.contract_on <= act.contract_on


def limit_by_lost_classes(
    division: Right, acts: Sequence[RecordedAct], deals: Iterable[RankedDeal]
) -> Iterator[tuple[str, LegalEffect]]:
    """Yield, by reference, what the ranks in a division of classes leave of the assignments in its parent.

    `acts` are those of the division, with the claims to it, and `deals` their ranks at one office.
    """
    dividing_act = next((act for act in acts if act.divided_right == division.id), None)
    if dividing_act is None or not isinstance(dividing_act.action, Assign) or not dividing_act.action.part_of:
        return
    for deal in deals:
        is_claim = deal.is_claim and deal.verb == "assign" and deal.grantor == dividing_act.action.assignor
        if deal.result == "ranks-first" or not (is_claim or deal.reference == dividing_act.reference):
            continue
        if is_claim and deal.result == "outranked":
            limit = LegalEffect(None, "yes", None, "outranked-in-part", (("rival", deal.rival),), deal.grounds)
        else:
            limit = derive_effect_from_rank(deal)
        yield deal.reference, limit
