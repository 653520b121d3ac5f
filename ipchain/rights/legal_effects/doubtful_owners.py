"""Finds why the owners that the ranking gives may not be the owners in law. Views and answers take it from here.

Not here: a refusal that concerns only the register (`refused_sales`), and the treaties (`scope`).
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Final

from ipchain.foundation.names import OfficeId
from ipchain.rights.actions import Assign, Challenge
from ipchain.rights.legal_effects.recorded_dealings import EffectView
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.view import RightView

TITLE_CONTESTED: Final = "title-contested"
SALE_BARRED: Final = "sale-barred"
SOLD_IN_CIRCLE: Final = "sold-in-circle"
BARS_TO_RECORDAL: Final = frozenset(
    {"frozen", "seized", "insolvent", "must-move-together", "office-not-concerned", "share-too-fine", "parts-abroad"}
)
"""The refusals by which an order, a proceeding or a rule of the model stops a sale whose contract may be valid."""


def find_doubt_on_owners(
    view: RightView,
    right: Right,
    office: OfficeId,
    acts: Sequence[RecordedAct],
    flaws: Mapping[str, str],
    list_effects: Callable[[], Sequence[EffectView]],
) -> str:
    """Return the reason, or "". `acts` are the family's; the office's effects are listed only if they can matter."""
    lineage = f"{right.id}/"
    sales = {
        act.reference: (act, act.action)
        for act in acts
        if isinstance(act.action, Assign) and lineage.startswith(f"{act.action.right}/")
    }
    owners = {party for party, _, _ in dict(view.owners_in_law).get(office) or ()}
    parties = owners | {party for party, _, _ in right.get_title_at(office).list_owners()}
    named_owners = {change.reference: change.owner for change in view.owner_corrections}
    named_owners |= {act.reference: act.action.by for act in acts if isinstance(act.action, Challenge)}
    if any(reference in flaws and owner in parties for reference, owner in named_owners.items()):
        return TITLE_CONTESTED
    if view.owners_by_register and is_sold_in_circle(acts):
        return SOLD_IN_CIRCLE
    flawed = {
        reference
        for reference, (act, sale) in sales.items()
        if reference in flaws and not act.refusal and not act.pending_on and sale.assignee in parties
    }
    # Under separate titles an order can bar a sale here that another register has accepted.
    refusals = (refusal for act, _ in sales.values() for refusal in (act.refusal, dict(act.coverage).get(office)))
    if not flawed and BARS_TO_RECORDAL.isdisjoint(refusals):
        return ""

    effects = [effect for effect in list_effects() if effect.reference in sales]
    if flawed - {effect.reference for effect in effects if effect.effect.reason in {"sale-undone", "sale-struck-out"}}:
        return TITLE_CONTESTED

    # Where the contract alone passes the title, a barred sale may have done so, unless it was validly made again.
    valid_sales = set()
    for effect in reversed([effect for effect in effects if lineage.startswith(f"{effect.right}/")]):
        _, sale = sales[effect.reference]
        refusal = dict(effect.effect.placeholder_values).get("refusal")
        is_barred = effect.effect.reason == "refused-yet-by-contract" and refusal in BARS_TO_RECORDAL
        if is_barred and sale.assignor in owners and (sale.assignor, sale.assignee) not in valid_sales:
            return SALE_BARRED
        if effect.effect.has_effect == "yes" and sale.assignee in owners:
            if sale.ordered:
                break
            owners.add(sale.assignor)  # going back in time, a predecessor's sale counts too
            valid_sales.add((sale.assignor, sale.assignee))
    return ""


def is_sold_in_circle(acts: Sequence[RecordedAct]) -> bool:
    """Return whether a seller got the right back and sold it to the same buyer, while a register lagged behind.

    If each register has its own title, a further request could then be for either sale.
    """
    sales: dict[str, tuple[str, str]] = {}
    holders: set[str] = set()
    for act in acts:
        holders.update(party for party, _, _ in act.owners)
        # Whoever sells before it has bought cannot get the right back.
        if isinstance(act.action, Assign) and act.action.assignor in holders:
            sales[act.contract] = (act.action.assignor, act.action.assignee)
            holders.add(act.action.assignee)

    undone_sales: set[tuple[str, str]] = set()
    sales_by_seller: dict[str, set[tuple[str, str]]] = {}
    for seller, buyer in sales.values():
        if (seller, buyer) in undone_sales:
            return any(act.refusal == "not-owner" for act in acts)
        sales_by_seller.setdefault(seller, set()).add((seller, buyer))
        undone_sales |= sales_by_seller.get(buyer, set())
    return False
