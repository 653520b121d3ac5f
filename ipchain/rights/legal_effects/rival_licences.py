"""Finds the licences that compete at one office: they collide over exclusivity, and both are still running.

Not here: when two licences collide (`licences`), and which of them prevails (`ranking`).
"""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from itertools import product
from typing import NamedTuple

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.rights.actions import License
from ipchain.rights.dealings.refused_licences import RefusedRequests, apply_refused_ends
from ipchain.rights.legal_effects.deal_history import Deal
from ipchain.rights.legal_effects.dealing_law import MissingFacts
from ipchain.rights.legal_effects.recorded_dealings import build_requested_licence, find_missing_for_survival
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.legal_profile import LegalProfile, collect_regions
from ipchain.rights.records.licences import (
    Licence,
    drop_related_licences,
    find_ancestor_licences,
    find_conflicting_licences,
)
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right

Scope = frozenset[tuple[int, OfficeId]]
"""Pairs of a Nice class and a state. The class 0 stands for a right without classes."""


class LicenceDeal(NamedTuple):
    """A licence as a deal to be ranked, with what it covers at one office.

    `heads` are the licences above it, the owner's first. `missing_for_survival` would decide whether it still runs.
    `ended_on` is `date.max` while it runs.
    """

    deal: Deal
    scope: Scope
    heads: tuple[Deal, ...]
    missing_for_survival: MissingFacts
    ended_on: date = date.max


def select_ranking_deals(licence: LicenceDeal, rival: LicenceDeal, profile: LegalProfile) -> tuple[Deal, Deal] | None:
    """Select the deals by which two licences rank: the first in which their chains of head licences differ.

    Since the edition 2027-05, all licences of one licensee count as the same head.
    Return None if one was granted under the other.
    """
    chain = (*licence.heads, licence.deal)
    rival_chain = (*rival.heads, rival.deal)
    for deal, rival_deal in zip(chain, rival_chain, strict=False):
        has_same_licensee = deal.grantee == rival_deal.grantee and profile.has(clauses.RELATED_LICENCES)
        if deal is not rival_deal and not has_same_licensee:
            return _extend_notice(deal, rival, rival_deal), _extend_notice(rival_deal, licence, deal)
    return None


def _extend_notice(deal: Deal, rival: LicenceDeal, ranking_deal: Deal) -> Deal:
    """Count notice of a sub-licence as notice of the head licence by which it ranks."""
    return replace(deal, notice_of=ranking_deal.reference) if deal.notice_of == rival.deal.reference else deal


def list_rival_licences(
    right: Right,
    acts: Sequence[RecordedAct],
    deals: Iterable[Deal],
    profile: LegalProfile,
    on: date,
    *,
    includes_ended: bool = False,
    refused_requests: RefusedRequests | None = None,
) -> Iterator[tuple[LicenceDeal, LicenceDeal]]:
    """Yield each pair of competing licences among these deals. Those that have ended compete if `includes_ended`.

    A licence that the register refused competes if it binds without recordal, or if it was refused for the collision
    and signed no later than its rival was recorded.
    """
    recorded_licences = {licence.entry: licence for licence in right.licences}
    licences: list[tuple[Licence, Deal]] = []
    for deal in deals:
        act = acts[deal.position]
        if not isinstance(act.action, License):
            continue
        licence = recorded_licences.get(act.entry)
        if licence is None:
            licence = build_requested_licence(act, act.action, right, profile)
            licence = apply_refused_ends(licence, right, refused_requests)
        if act.pending_on and deal.is_entered and not licence.number:
            licence = _number_pending_licence(licence, right, profile, on)
            right = replace(right, licences=(*right.licences, licence))
        licences.append((licence, deal))
    may_collide = (
        licence.conflicting_numbers or not deal.is_entered or (licence.exclusive and licence.parent_number)
        for licence, deal in licences
    )
    if not any(may_collide):
        return

    regions = collect_regions((profile,))
    running = list(_list_running(right, licences, profile, on, includes_ended=includes_ended))
    entered = {licence.number: candidate for licence, candidate in running if candidate.deal.is_entered}
    by_number = {licence.number: licence for licence in right.licences}
    for licence, candidate in running:
        deal = candidate.deal
        numbers = licence.conflicting_numbers
        if not deal.is_entered or candidate.missing_for_survival:
            # The register notes no conflicts of a refused licence, nor of a sub-licence that has left the record.
            numbers = find_conflicting_licences(licence, right.licences, regions)
        if profile.has(clauses.RELATED_LICENCES):
            numbers = drop_related_licences(licence, numbers, by_number)
        for rival in (entered[number] for number in numbers if number in entered):
            if candidate.scope.isdisjoint(rival.scope):
                continue  # they collide only at another office
            if acts[deal.position].refusal != "exclusive-conflict" or _was_signed_before(deal, rival.deal):
                yield candidate, rival


def _number_pending_licence(licence: Licence, right: Right, profile: LegalProfile, on: date) -> Licence:
    """Give a licence that is signed, but entered only after this day, the number and conflicts of an entered one."""
    earlier_licences = right.clip_licences(right.licences, on)
    conflicts = find_conflicting_licences(licence, earlier_licences, collect_regions((profile,)))
    return replace(licence, number=len(right.licences) + 1, conflicting_numbers=conflicts)


def _list_running(
    right: Right, licences: Sequence[tuple[Licence, Deal]], profile: LegalProfile, on: date, *, includes_ended: bool
) -> Iterator[tuple[Licence, LicenceDeal]]:
    """Yield the licences that still run at this office, and the exclusive sub-licences that may have survived."""
    office = profile.office
    by_number = {licence.number: licence for licence in right.licences}
    # The parties may record one head licence in several registers. Its recordal at this office counts.
    recordals = {(deal.grantor, deal.grantee): deal for _, deal in licences[::-1] if deal.recorded_on}
    heads_by_number = {
        licence.number: deal if deal.recorded_on else recordals.get((deal.grantor, deal.grantee), deal)
        for licence, deal in licences
        if licence.may_sublicense
    }
    for licence, deal in licences:
        end = right.find_licence_end(licence, office, on)
        missing_facts = find_missing_for_survival(licence, end, right, office, on) if licence.exclusive else ()
        ended_on = date.max if end is None or missing_facts else end.day
        if ended_on == date.max or includes_ended:
            numbers = sorted(find_ancestor_licences(licence, by_number))
            heads = tuple(heads_by_number[number] for number in numbers if number in heads_by_number)
            yield licence, LicenceDeal(deal, _build_scope(licence, right, profile), heads, missing_facts, ended_on)


def _build_scope(licence: Licence, right: Right, profile: LegalProfile) -> Scope:
    states = profile.member_states or frozenset((profile.office,))
    if profile.office not in licence.named_territory:
        states = states.intersection(licence.named_territory)
    return frozenset(product(licence.goods or right.nice_classes or (0,), states))


def _was_signed_before(claim: Deal, rival: Deal) -> bool:
    return claim.has_stated_date and (rival.recorded_on is None or claim.contract_on <= rival.recorded_on)
