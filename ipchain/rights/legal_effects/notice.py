"""Finds where an acquirer's notice of an earlier dealing (`notice_of`), or the lack of it, decides their rank.

No law is restated here: the deals are ranked again with the notice removed or added, and the results are compared.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from datetime import date
from itertools import islice
from operator import attrgetter
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, PartyId
from ipchain.rights.actions import Assign, License, Pledge
from ipchain.rights.legal_effects.deal_history import Deal, split_history
from ipchain.rights.legal_effects.ranking import rank_deals, rank_interests
from ipchain.rights.office_law.legal_profile import LegalProfile
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right

MAX_PAIRS: Final = 8
"""At most this many pairs of rival deals are tried at one office, since each costs a ranking of all deals."""


class Notice(Struct, frozen=True):
    """Whether `acquirer`, the grantee of the deal `later`, knew of the deal `earlier`. Deals are named by reference.

    `is_decisive` says that the law of `office` would rank the two otherwise if the opposite were true.
    `is_assumed` says that the notice rests only on an entry on the ledger (`shared_notice`).
    """

    office: OfficeId
    acquirer: PartyId
    later: str
    earlier: str
    had_notice: bool
    is_decisive: bool
    is_assumed: bool = False


def list_notices(
    right: Right, acts: Sequence[RecordedAct], profile: LegalProfile, on: date, references: Collection[str]
) -> Iterator[Notice]:
    """Yield the notice in each pair of rival deals that includes one of these references."""
    for earlier, later in islice(_find_rival_pairs(right, acts, profile, references), MAX_PAIRS):
        knew = later.notice_of == earlier.reference
        had_notice = knew or later.has_assumed_notice_of(earlier)
        unpublished_acts = [
            replace(act, published_on=None) if act.reference == earlier.reference else act for act in acts
        ]
        opposite = "" if had_notice else earlier.reference
        actual_ranks = _rank_pair(right, acts, profile, on, (earlier, later), later.notice_of)
        opposite_ranks = _rank_pair(
            right, unpublished_acts if had_notice else acts, profile, on, (earlier, later), opposite
        )
        is_decisive = actual_ranks is not None and actual_ranks != opposite_ranks
        is_assumed = had_notice and not knew
        yield Notice(
            profile.office, later.grantee, later.reference, earlier.reference, had_notice, is_decisive, is_assumed
        )


def _find_rival_pairs(
    right: Right, acts: Sequence[RecordedAct], profile: LegalProfile, references: Collection[str]
) -> Iterator[tuple[Deal, Deal]]:
    """Yield two deals of one grantor, in the order of their contracts, if the later grantee could have been unaware."""
    for segment in split_history(right, acts, profile):
        deals_by_grantor: dict[PartyId, list[Deal]] = defaultdict(list)
        for deal in segment.deals:
            deals_by_grantor[deal.grantor].append(deal)

        subjects = [deal for deal in segment.deals if deal.reference in references]
        for deal in subjects:
            for rival in deals_by_grantor[deal.grantor]:
                if rival.reference in references and rival.position <= deal.position:
                    continue
                earlier, later = sorted((deal, rival), key=attrgetter("contract_order"))
                if _can_notice_matter(earlier, later):
                    yield earlier, later


def _can_notice_matter(earlier: Deal, later: Deal) -> bool:
    if later.notice_of and not later.has_assumed_notice_of(earlier):
        return later.notice_of == earlier.reference
    if all(deal.verb == "license" and not deal.is_exclusive for deal in (earlier, later)):
        return False
    if all(deal.is_entered and not deal.has_stated_date and not deal.was_requested_abroad for deal in (earlier, later)):
        return False
    return earlier.recordal_order > later.contract_order


def _rank_pair(
    right: Right, acts: Sequence[RecordedAct], profile: LegalProfile, on: date, pair: tuple[Deal, Deal], notice_of: str
) -> list[tuple[str, object]] | None:
    """Rank the pair as if its later deal stated `notice_of`. Return None if a rank is unknown."""
    later = pair[1].reference
    references = {deal.reference for deal in pair}
    changed_acts = [
        replace(act, action=replace(act.action, notice_of=notice_of))
        if act.reference == later and isinstance(act.action, Assign | License | Pledge)
        else act
        for act in acts
    ]

    if all(deal.verb == "pledge" and deal.is_entered for deal in pair):
        pledges = [
            interest
            for interest in right.list_active_interests(on)
            if interest.reference in references and interest.office == profile.office
        ]
        ranked_pledges = rank_interests(pledges, changed_acts, right.kind, profile, on)
        if any(rank is None for _, rank in ranked_pledges):
            return None
        return [(pledge.reference, rank) for pledge, rank in ranked_pledges]

    deals = [deal for deal in rank_deals(right, changed_acts, profile, on).deals if deal.reference in references]
    if any(deal.result == "rank-unknown" for deal in deals):
        return None
    return sorted((deal.reference, deal.result) for deal in deals)
