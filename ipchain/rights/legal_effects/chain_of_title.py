"""Follows the title through the assignments that pass it under one office's law. Nobody grants more than they have.

An assignment passes no title while it lacks a recordal that is constitutive, or a consent that is required. Whatever
its assignee grants is then not effective either. Where such a rule is missing, both are not known.

Not here: which of two rival assignments prevails (`ranking`).
"""

from collections.abc import Mapping, Sequence
from fractions import Fraction

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import PartyId
from ipchain.rights.legal_effects.deal_history import Deal, Shares, build_shares
from ipchain.rights.legal_effects.dealing_law import MissingFacts, find_effect_rule, merge_missing_facts
from ipchain.rights.legal_effects.legal_effect import NO_LIMIT, LegalEffect, cite_rule, limit_effect
from ipchain.rights.office_law.legal_profile import Effect, Kind, LegalProfile
from ipchain.rights.view import Owners


class ChainOfTitle(Struct, frozen=True):
    """The owners' shares, or None if they are not known. `limits` are what a grantor's title leaves of each deal."""

    shares: Shares | None
    missing_facts: MissingFacts
    limits: Mapping[str, LegalEffect]


def follow_title(
    owners_before: Owners, deals: Sequence[Deal], consents: Mapping[str, LegalEffect], profile: LegalProfile, kind: Kind
) -> ChainOfTitle:
    """Follow the title through these deals in order. `consents` are the limits by a missing consent or a bar."""
    # Two ledgers of shares: without the assignments that may or may not have passed the title, and with them.
    certain_shares = build_shares(owners_before)
    possible_shares = build_shares(owners_before)
    first_owners = {party for party, _, _ in owners_before}
    acquisitions: dict[PartyId, LegalEffect] = {}
    doubts: list[MissingFacts] = []
    limits = {}
    for deal in deals:
        acquisition = acquisitions.get(deal.grantor, NO_LIMIT)
        title = _judge_title(deal, acquisition, certain_shares[deal.grantor], possible_shares[deal.grantor])
        if title != NO_LIMIT:
            limits[deal.reference] = title
        if deal.verb != "assign":
            continue

        passing = limit_effect(_judge_recordal(deal, profile, kind), consents.get(deal.reference, NO_LIMIT))
        passing = limit_effect(passing, title)
        if passing.has_effect == "yes" and deal.grantee not in acquisitions and deal.grantee not in first_owners:
            # What the assignee signed before it acquired the right takes effect no earlier than that.
            passing = limit_effect(passing, replace(NO_LIMIT, since=deal.contract_on))
        earlier_acquisition = acquisitions.get(deal.grantee, NO_LIMIT)
        if possible_shares[deal.grantee] > certain_shares[deal.grantee] and passing.has_effect != "no":
            acquisitions[deal.grantee] = limit_effect(passing, earlier_acquisition)
        elif passing.has_effect != "no" or not possible_shares[deal.grantee]:
            acquisitions[deal.grantee] = passing

        if passing.has_effect == "unknown":
            doubts.append(passing.missing_facts)
        if passing.has_effect != "no":
            _move_share(possible_shares, deal)
        if passing.has_effect == "yes":
            _move_share(certain_shares, deal)

    # Doubtful assignments can cancel out, but only if the same facts decide them all.
    are_equal = all(certain_shares[party] == share for party, share in possible_shares.items())
    if are_equal and len(set(doubts)) <= 1:
        return ChainOfTitle(certain_shares, (), limits)
    return ChainOfTitle(None, merge_missing_facts(*doubts), limits)


def _judge_title(
    deal: Deal, acquisition: LegalEffect, certain_share: Fraction, possible_share: Fraction
) -> LegalEffect:
    """Judge whether the grantor has the title that the deal needs. `acquisition` says whether it passed to them."""
    if certain_share and certain_share >= deal.share:
        is_relevant = acquisition.has_effect == "yes"
        return replace(NO_LIMIT, since=acquisition.since, grounds=acquisition.grounds) if is_relevant else NO_LIMIT
    if deal.verb != "assign" and acquisition.has_effect == "yes" and not deal.follows_foreign_award:
        return NO_LIMIT  # a sub-licensor, or a former owner, whose deal is a matter of rank

    grantor = (("grantor", deal.grantor),)
    may_have_title = possible_share >= deal.share if deal.share else acquisition.has_effect == "unknown"
    if may_have_title:
        return LegalEffect(
            None, "unknown", None, "grantor-title-unknown", grantor, acquisition.grounds, "", acquisition.missing_facts
        )
    return LegalEffect(None, "no", None, "grantor-without-title", grantor, acquisition.grounds, "not-passed")


def _judge_recordal(sale: Deal, profile: LegalProfile, kind: Kind) -> LegalEffect:
    """Judge whether and from when the title has passed, as far as that depends on a recordal at this office."""
    rule = find_effect_rule(profile, kind, "assign", is_succession=sale.is_succession)
    if rule.value is not Effect.CONSTITUTIVE and sale.recorded_on is not None:
        return NO_LIMIT
    if rule.value is None:
        return LegalEffect(None, "unknown", None, "", missing_facts=rule.missing_facts)
    if rule.value is not Effect.CONSTITUTIVE or sale.recorded_on is not None:
        return LegalEffect(None, "yes", sale.recorded_on, "", grounds=cite_rule(rule))
    return LegalEffect(None, "unknown" if sale.is_international else "no", None, "", grounds=cite_rule(rule))


def _move_share(shares: Shares, sale: Deal) -> None:
    shares[sale.grantor] -= sale.share
    shares[sale.grantee] += sale.share
