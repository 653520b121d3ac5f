"""Finds where an assignment that a register refused leaves the owner in law in doubt, from the edition 2027-03 on.

A refusal can concern only the register: another one is competent, it is closed, or it shows the wrong owner. The
contract may then have passed the title. Where its effect is not known, neither is the owner.

Not here: a refused assignment that competes with a recorded one (`ranking`).
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from fractions import Fraction
from typing import Final

from ipchain.foundation.names import Digest, PartyId
from ipchain.rights.actions import Assign
from ipchain.rights.legal_effects.corrected_dealings import list_title_claimants
from ipchain.rights.legal_effects.deal_history import build_shares, can_cover
from ipchain.rights.legal_effects.legal_effect import Dealing, LegalEffect, RecordalRoute, find_legal_effect
from ipchain.rights.legal_effects.title_awards import find_foreign_awards
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.legal_profile import LegalProfile
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right

REFUSALS_OF_RECORDAL_ONLY: Final = frozenset(
    {"only-at-wipo", "no-part-here", "recordal-too-late", "partial-not-allowed", "not-owner"}
)


def list_doubtful_sales(
    right: Right,
    acts: Sequence[RecordedAct],
    profile: LegalProfile,
    on: date,
    limits: Mapping[str, Sequence[LegalEffect]],
    ranked_references: Collection[str],
) -> Iterator[LegalEffect]:
    """Yield the unknown effect of each refused assignment that may have passed the title at this office."""
    if not profile.has(clauses.EFFECT_OF_REFUSED_ASSIGNMENT):
        return
    for act, sale in _list_open_refusals(right, acts, profile):
        if act.reference in ranked_references:
            continue
        dealing = Dealing(
            verb="assign",
            kind=right.kind,
            contract_on=act.contract_on,
            entered_on=None,
            refusal=act.refusal,
            is_succession=sale.inherited,
            limits=tuple(limits.get(act.reference, ())),
        )
        effect = find_legal_effect(dealing, profile, RecordalRoute.ELSEWHERE, on)
        if effect.has_effect == "unknown":
            yield effect


def _list_open_refusals(
    right: Right, acts: Sequence[RecordedAct], profile: LegalProfile
) -> Iterator[tuple[RecordedAct, Assign]]:
    """Yield the refused assignments by an owner that no later entry has made good or settled, the newest first."""
    office = profile.office
    foreign_awards = find_foreign_awards(right, acts, profile)
    claimants = list_title_claimants(right, foreign_awards)
    displaced_abroad = _find_owners_displaced_abroad(acts, foreign_awards)
    current_owners = {party for party, _, _ in right.title.list_owners()}
    entered_later: set[tuple[PartyId, PartyId]] = set()
    for act in reversed(acts):
        sale = act.action
        if not isinstance(sale, Assign) or (sale.territory and office not in sale.territory):
            continue
        if not act.refusal:
            if sale.ordered:
                return
            entered_later.add((sale.assignor, sale.assignee))
            continue
        if act.refusal not in REFUSALS_OF_RECORDAL_ONLY or (sale.assignor, sale.assignee) in entered_later:
            continue
        if profile.has(clauses.SCOPE_OF_REFUSED_DEALING) and not can_cover(sale, right, office):
            continue
        if not 0 < sale.share_numerator <= sale.share_denominator or sale.assignor == sale.assignee:
            continue

        # After a decision on the title, only the claimant and those who are still on the record were true owners.
        sold_share = Fraction(sale.share_numerator, sale.share_denominator)
        had_share = build_shares(act.owners)[sale.assignor] >= sold_share
        is_displaced = bool(claimants) and sale.assignor not in current_owners
        if sale.assignor in claimants | displaced_abroad or (had_share and not is_displaced):
            yield act, sale


def _find_owners_displaced_abroad(acts: Sequence[RecordedAct], foreign_awards: Collection[Digest]) -> set[str]:
    """Find who lost the title of record by a decision that does not count here, and so may still sell."""
    first_award = None
    for act in acts:
        if act.entry in foreign_awards:
            first_award = first_award or act
        elif act.is_award and not act.divided_right:
            first_award = None
    return {party for party, _, _ in first_award.owners} if first_award else set()
