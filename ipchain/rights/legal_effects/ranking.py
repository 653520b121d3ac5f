"""Ranks competing sales, licences and pledges under one office's law, and finds the owners in law.

Ledger order decides who is the owner of record, but a refused deal may still prevail in law: it is kept as a claim
(`deal_history`). Which of two deals prevails depends on the legal effect that the office's law gives to a recordal:

| Effect | Prevails |
| --- | --- |
| declaratory | the earlier contract |
| constitutive | the deal that is recorded |
| third_party | the later, unless its grantee knew of the earlier, or that was recorded before the later contract |
| race_notice | as for third_party; the earlier also if it was handed in within the time limit (35 USC 261) |

From the edition 2027-03 on, licences that collide over exclusivity rank by the same table, and an heir takes subject
to every earlier deal that is valid between its parties. From 2027-04 on, a recorded licence or pledge yields to a sale
that was concluded before its recordal, whichever of the two reached the ledger first.

Nothing here is stored: ranks are computed when they are read.

Not here: which assignments are claims to a division (`overtaken_sales`), deals that other ledgers do not publish, and
the deals that a decision on the title undoes (`overturned_deals`).
"""

import dataclasses
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date
from fractions import Fraction
from operator import attrgetter

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import Digest, OfficeId
from ipchain.rights.actions import Assign, Pledge
from ipchain.rights.dealings.barred_dealings import is_barred_pledge, judge_bars
from ipchain.rights.dealings.refused_licences import RefusedRequests
from ipchain.rights.legal_effects.chain_of_title import follow_title
from ipchain.rights.legal_effects.consent_in_law import judge_consents
from ipchain.rights.legal_effects.deal_history import (
    Deal,
    HistorySegment,
    Shares,
    build_shares,
    find_claimed_purchase,
    has_pending_sale_of_goods,
    split_history,
)
from ipchain.rights.legal_effects.dealing_law import (
    KNOWLEDGE_COUNTS,
    LICENSEE_PROTECTED,
    RECORD_WITHIN,
    MissingFacts,
    Rule,
    find_effect_rule,
    find_rank_rule,
    find_recordal_exemption,
    find_rule,
    merge_missing_facts,
)
from ipchain.rights.legal_effects.legal_effect import (
    COUNTS_AS_NOTICE,
    IB_LICENCE_EFFECT,
    INTERNATIONAL_BUREAU,
    NO_LIMIT,
    CitedFact,
    LegalEffect,
    Validity,
    cite_rule,
    limit_effect,
)
from ipchain.rights.legal_effects.refused_sales import list_doubtful_sales
from ipchain.rights.legal_effects.rival_licences import LicenceDeal, Scope, list_rival_licences, select_ranking_deals
from ipchain.rights.legal_effects.settled_claims import limit_settled_claims
from ipchain.rights.legal_effects.title_awards import find_foreign_awards
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import compute_last_day
from ipchain.rights.office_law.law import build_closing_days
from ipchain.rights.office_law.legal_profile import Effect, Kind, LegalProfile
from ipchain.rights.records.items import Interest
from ipchain.rights.records.recordal_days import find_missing_day_rule
from ipchain.rights.records.recorded_act import RecordedAct, count_from_requests
from ipchain.rights.records.right import Right
from ipchain.rights.view import Owners, RankedDeal, RightView

_CONTRACT_ORDER = attrgetter("contract_order")


class OfficeRanking(Struct, frozen=True):
    """A right under one office's law: its owners in law (None if unknown), and the deals that have a rival.

    `missing_facts` would decide unknown owners. `limits` are those of `legal_effect.Dealing`, by reference.
    """

    owners: Owners | None
    deals: tuple[RankedDeal, ...] = ()
    missing_facts: MissingFacts = ()
    limits: Mapping[str, Sequence[LegalEffect]] = {}


def add_ranks_to_view(
    view: RightView,
    right: Right,
    list_acts: Callable[[LegalProfile], Sequence[RecordedAct]],
    profiles: Mapping[OfficeId, LegalProfile],
    on: date,
    list_interest_acts: Callable[[LegalProfile], Sequence[RecordedAct]] | None = None,
) -> RightView:
    """Add to the view each register's Nice classes, owners in law, rival deals and ranked interests.

    `list_acts` gives the right's dealings as one office's law sees them. `list_interest_acts` does so for the ranks of
    interests, if those need more.
    """
    offices = [office for office, _ in view.statuses]
    # The International Bureau has no territory, and so no law on who owns a right.
    rankings = {
        office: _rank_under_both_days(right, list_acts(profiles[office]), profiles[office], on)
        for office in offices
        if office != INTERNATIONAL_BUREAU
    }

    ranked_interests: list[tuple[Interest, int | None]] = []
    if interests := right.list_active_interests(on):
        for office in offices:
            office_interests = [interest for interest in interests if interest.office == office]
            acts = (list_interest_acts or list_acts)(profiles[office])
            unranked = [
                interest
                for interest in office_interests
                if interest.sort == "insolvency" or is_barred_pledge(interest, right, profiles[office], on, acts)
            ]
            encumbrances = [interest for interest in office_interests if interest not in unranked]
            ranked_interests += rank_interests(encumbrances, acts, right.kind, profiles[office], on)
            ranked_interests += [(interest, None) for interest in unranked]

    return dataclasses.replace(
        view,
        classes=tuple(
            (part.office, right.list_shown_classes(part) if part.is_live else ()) for part in right.list_parts_on(on)
        ),
        interests=tuple(ranked_interests),
        owners_in_law=tuple((office, ranking.owners) for office, ranking in rankings.items()),
        rival_deals=tuple(deal for ranking in rankings.values() for deal in ranking.deals),
        missing_for_owners=tuple(
            (office, *fact) for office, ranking in rankings.items() for fact in ranking.missing_facts
        ),
    )


def _rank_under_both_days(right: Right, acts: Sequence[RecordedAct], profile: LegalProfile, on: date) -> OfficeRanking:
    """Rank the deals. An owner or rank is unknown if it depends on a missing rule on the day of a processed request."""
    ranking = rank_deals(right, acts, profile, on)
    if not any(act.was_processed for act in acts):
        return ranking
    missing_facts = find_missing_day_rule(profile, right.kind)
    if not missing_facts:
        return ranking

    from_requests = rank_deals(right, count_from_requests(acts), profile, on)
    other_results = {deal.reference: deal.result for deal in from_requests.deals}
    deals = []
    for deal in ranking.deals:
        # A deal that is not ranked has no rival, or is a claim that came too late to be one.
        other_result = other_results.get(deal.reference, "outranked" if deal.is_claim else "ranks-first")
        if other_result == deal.result:
            deals.append(deal)
        else:
            deals.append(dataclasses.replace(deal, result="rank-unknown", missing_facts=missing_facts))
    if from_requests.owners == ranking.owners:
        return replace(ranking, deals=tuple(deals))
    missing_facts = merge_missing_facts(missing_facts, ranking.missing_facts, from_requests.missing_facts)
    return OfficeRanking(None, tuple(deals), missing_facts, ranking.limits)


def derive_effect_from_rank(deal: RankedDeal) -> LegalEffect:
    """Derive the legal effect of a deal from its rank against a rival."""
    if deal.result == "ranks-first":
        return LegalEffect(None, "yes", deal.contract_on, deal.result, (("rival", deal.rival),), deal.grounds)
    if deal.result == "rank-unknown":
        return LegalEffect(None, "unknown", None, deal.result, (), deal.grounds, "", deal.missing_facts)
    if deal.result == "outranked":
        validity = _classify_outranked(deal.grounds)
        return LegalEffect(None, "no", None, deal.result, (("rival", deal.rival),), deal.grounds, validity)
    return LegalEffect(None, "no", None, deal.result, (), deal.grounds, "not-passed")


def _classify_outranked(grounds: Sequence[CitedFact]) -> Validity:
    """Say what is left of an outranked deal. Only a rule on third parties leaves it valid between its parties."""
    third_party_rules = {Effect.THIRD_PARTY.value, Effect.RACE_NOTICE.value}
    return "between-parties" if grounds and grounds[0].value in third_party_rules else "not-passed"


def rank_deals(
    right: Right,
    acts: Sequence[RecordedAct],
    profile: LegalProfile,
    on: date,
    *,
    includes_ended: bool = False,
    refused_requests: RefusedRequests | None = None,
) -> OfficeRanking:
    """Rank the deals in a right under the law of the profile's office.

    `acts` are the right's in ledger order. Those of a division begin with the sales and recordals of its parent.
    With `includes_ended`, a licence that has ended has the rank that it had last. `refused_requests` show the ends
    of licences that no register has.
    """
    law = RankingLaw(profile, right.kind, on)
    consents = judge_consents(right, acts, profile)
    limits = defaultdict(list, {reference: [limit] for reference, limit in consents.items()})
    bars = judge_bars(right, acts, profile, on)
    permissions = dict(consents)
    for reference, bar in bars.items():
        limits[reference].append(bar)
        permissions[reference] = limit_effect(consents.get(reference, NO_LIMIT), bar)
    owners_of_record = right.title.list_owners()
    owners_in_law: Owners | None = owners_of_record
    missing_facts: MissingFacts = ()
    ranked_deals: list[RankedDeal] = []
    possible_rivals: list[Deal] = []
    late_encumbrances: list[RankedDeal] = []
    segments = list(split_history(right, acts, profile))
    for segment in segments:
        contest = _TitleTracer(segment, permissions, law)
        ranked_deals += contest.ranked_deals.values()
        possible_rivals += (deal for deal in segment.deals if deal.is_entered)
        possible_rivals += segment.refused_licences
        for reference, limit in contest.limits.items():
            limits[reference].append(limit)
        matches_record = build_shares(owners_of_record) == segment.shares_after
        owners_in_law = contest.owners if matches_record else owners_of_record
        missing_facts = contest.missing_facts if owners_in_law is None else ()
        late_encumbrances = list(_rank_late_encumbrances(segment, contest, acts, law)) if matches_record else []
    for reference, limit in limit_settled_claims(right, acts, segments, profile):
        limits[reference].append(limit)

    if _is_title_decided_after_last_sale(right, acts, profile) and not any(map(_is_pending_sale, acts)):
        owners_in_law = owners_of_record
        missing_facts = ()
    ranked_deals += late_encumbrances
    ranked_references = {deal.reference for deal in ranked_deals}
    for doubt in list_doubtful_sales(right, acts, profile, on, limits, ranked_references):
        owners_in_law = None
        missing_facts = merge_missing_facts(missing_facts, doubt.missing_facts)
    if not profile.is_known and (unknown_rule := find_effect_rule(profile, right.kind, "assign").missing_facts):
        owners_in_law = None
        missing_facts = merge_missing_facts(unknown_rule, missing_facts)
    if (right.title_place != "here" and not right.is_shared) or has_pending_sale_of_goods(right, acts, profile):
        owners_in_law = None

    may_have_licences = right.licences or any(act.pending_on for act in acts)
    if may_have_licences and profile.has(clauses.LICENCE_RANK):
        licences = _LicenceRanker(law, ranked_deals, limits)
        deals = filter(licences.can_compete, possible_rivals)
        rivals = list_rival_licences(
            right, acts, deals, profile, on, includes_ended=includes_ended, refused_requests=refused_requests
        )
        for licence, rival in rivals:
            licences.rank(licence, rival)
        for reference, limit in licences.limits:
            limits[reference].append(limit)
        ranked_deals += licences.list_prevailing_claims()

    # A dealing's own bar is judged with its effect, under the law of its time.
    for reference, bar in bars.items():
        limits[reference].remove(bar)

    # The parent's own ranking has the results of the sales that a division has inherited.
    inherited = {act.reference for act in acts if right.id not in (act.action.right, act.divided_right)}
    own_limits = {reference: limit for reference, limit in limits.items() if reference not in inherited}
    own_deals = tuple(deal for deal in ranked_deals if deal.reference not in inherited)
    return OfficeRanking(owners_in_law, own_deals, missing_facts, own_limits)


def _rank_late_encumbrances(
    segment: HistorySegment, contest: _TitleTracer, acts: Sequence[RecordedAct], law: RankingLaw
) -> Iterator[RankedDeal]:
    """Yield the recorded licences and pledges that bind none of the owners in law, who all bought before the recordal.

    One that binds some owner, or may, keeps its effect.
    """
    owners = {party for party, _, _ in contest.owners or ()}
    purchases = [deal for deal in segment.deals if deal.verb == "assign" and deal.grantee in owners]
    if not purchases or not law.profile.has(clauses.LATE_ENCUMBRANCES):
        return
    buyers = {sale.grantee for sale in purchases}.difference(party for party, _, _ in segment.owners_before)
    if buyers != owners:
        return

    known_references = {deal.notice_of for deal in segment.deals if deal.grantee in owners}
    for deal in segment.deals:
        if deal.verb == "assign" or not deal.is_entered or deal.recorded_on is None or deal.grantee in owners:
            continue
        if deal.reference in contest.ranked_deals or deal.reference in known_references:
            continue
        is_court_order = getattr(acts[deal.position].action, "ordered", False)
        if not is_court_order and all(_takes_free(sale, deal, law) for sale in purchases):
            yield _build_ranked_deal(deal, "outranked", purchases[0], law)


def _takes_free(sale: Deal, encumbrance: Deal, law: RankingLaw) -> bool:
    """Return whether the buyer is known to take the whole right free of an encumbrance that the seller had granted."""
    if sale.grantor != encumbrance.grantor or not sale.is_for_all_goods:
        return False
    if law.find_effect(sale) is Effect.CONSTITUTIVE:
        return False  # the title passed only after the encumbrance was on record
    return law.find_winner(encumbrance, sale) is sale


def _is_pending_sale(act: RecordedAct) -> bool:
    return act.pending_on is not None and isinstance(act.action, Assign)


def _is_title_decided_after_last_sale(right: Right, acts: Sequence[RecordedAct], profile: LegalProfile) -> bool:
    """Return whether a decision on the whole title follows the last sale. It may have confirmed that sale's buyer.

    A decision on only some classes splits them off. Before the edition 2027-02, a decision did not count if a class had
    been lost earlier.
    """
    scope = set(right.nice_classes)
    is_any_class_enough = profile.has(clauses.FORGED_SALE)
    decisions: set[Digest | None] = set()
    for challenge in right.items.challenges:
        if challenge.ground != "title" or not challenge.is_upheld:
            continue
        lost_scope = set(challenge.lost)
        if scope <= lost_scope or (is_any_class_enough and scope & lost_scope):
            decisions.add(challenge.decision)
    if not decisions:
        return False

    sales = {act.entry for act in acts if isinstance(act.action, Assign)}
    foreign_awards = find_foreign_awards(right, acts, profile)
    for position in reversed(right.history):
        if position.entry in foreign_awards:
            return False
        if position.entry in decisions:
            return True
        if position.entry in sales:
            return False
    return False


def rank_interests(
    interests: Sequence[Interest], acts: Sequence[RecordedAct], kind: Kind, profile: LegalProfile, on: date
) -> list[tuple[Interest, int | None]]:
    """Sort one register's pledges and seizures, each with its rank from 1, or None where the law does not decide it."""
    law = RankingLaw(profile, kind, on)
    acts_by_request = {(act.register, act.reference): act for act in acts}
    deals = [
        _build_pledge(interest, index, acts_by_request.get((interest.office, interest.reference)))
        for index, interest in enumerate(interests)
    ]

    def is_order_known(*pair: Deal) -> bool:
        """An undated pledge precedes all that was entered since its import, but perhaps no other imported one."""
        are_dated = all(interests[deal.position].entered_on for deal in pair)
        return are_dated or any(deal.reference == act.reference for deal in pair for act in acts)

    defeat_counts = []
    is_undecided = []
    for deal in deals:
        rivals = (rival for rival in deals if rival is not deal)
        winners = [law.find_winner(deal, rival) if is_order_known(deal, rival) else None for rival in rivals]
        defeat_counts.append(sum(winner not in {None, deal} for winner in winners))
        is_undecided.append(None in winners)

    ranked_interests: list[tuple[Interest, int | None]] = []
    for index in sorted(range(len(deals)), key=defeat_counts.__getitem__):
        defeats = defeat_counts[index]
        # Priority can be circular: if each of three prevails over the next, none has a rank.
        has_no_rank = is_undecided[index] or defeat_counts.count(defeats) > 1
        ranked_interests.append((interests[index], None if has_no_rank else defeats + 1))
    return ranked_interests


def _build_pledge(interest: Interest, index: int, act: RecordedAct | None) -> Deal:
    """Express an interest as a deal. A seizure ranks like a pledge. Only a pledge that was entered here has an act."""
    entered_on = interest.entered_on or date.min
    return Deal(
        reference=interest.reference,
        position=index,
        verb="pledge",
        grantor=interest.debtor,
        grantee=interest.holder,
        contract_on=act.contract_on if act else interest.signed_on or entered_on,
        has_stated_date=interest.signed_on is not None,
        recorded_on=act.recorded_on if act else entered_on,
        published_on=act.published_on if act else None,
        notice_of=act.action.notice_of if act and isinstance(act.action, Pledge) else interest.notice_of,
    )


def _is_known_to_precede(sale: Deal, deal: Deal) -> bool:
    """Return whether a sale was concluded before an entered deal. Within a day, only another register can show that."""
    if sale.was_requested_abroad:
        return sale.contract_order < deal.contract_order
    return sale.contract_on < deal.contract_on


def _counts_as_recorded(deal: Deal, effect: Effect | None) -> bool:
    """Return whether a deal is recorded. A request protects against third parties even if a rival's entry overtook it.

    Source: the UK's Trade Marks Act 1994 s. 25(3) and Patents Act 1977 s. 33(4).
    """
    is_request_enough = deal.counts_from_request and effect is Effect.THIRD_PARTY
    return deal.recorded_on is not None and (deal.is_entered or is_request_enough)


class RankingLaw(Struct, frozen=True):
    """One office's law on rival deals in one kind of right, as of the day `on`."""

    profile: LegalProfile
    kind: Kind
    on: date

    def find_winner(self, deal: Deal, rival: Deal) -> Deal | None:
        """Return the deal that prevails, or None if that is unknown."""
        earlier, later = sorted((deal, rival), key=_CONTRACT_ORDER)
        if not self.profile.is_known and self.find_effect(earlier) is None:
            return None
        winner = self._decide(earlier, later)

        # An undated contract counts as concluded when it is handed in. Of two contracts dated the same day either may
        # be the earlier, so the winner is known only if their order does not matter.
        is_tie = (
            earlier.contract_on == later.contract_on and later.has_stated_date and later.notice_of != earlier.reference
        )
        if is_tie and winner is not self._decide(earlier=later, later=earlier):
            return None
        return winner

    def cite_facts(self, deal: Deal) -> tuple[CitedFact, ...]:
        """Cite the facts on which the rank of a deal against later ones rests. The effect of a recordal comes first."""
        rules = [self._find_recordal_exemption(deal) or self._find_effect_rule(deal), self._find_notice_rule(deal)]
        if rules[0].value is Effect.RACE_NOTICE:
            rules.append(self._find(RECORD_WITHIN))
        return tuple(ground for rule in rules for ground in cite_rule(rule))

    def cite_assumed_notice(self, deal: Deal, rival: Deal) -> tuple[CitedFact, ...]:
        """Cite the fact that an entry is notice, if the two deals would rank otherwise without it."""
        earlier, later = sorted((deal, rival), key=_CONTRACT_ORDER)
        if not later.has_assumed_notice_of(earlier) or self.find_winner(earlier, later) is not earlier:
            return ()
        unpublished = replace(earlier, published_on=None)
        return () if self.find_winner(unpublished, later) is unpublished else cite_rule(self._find(COUNTS_AS_NOTICE))

    def cite_unprotected_licensee(self, deal: Deal) -> tuple[CitedFact, ...]:
        """Cite the fact that denies a later purchaser's protection to this deal, a non-exclusive licence, if any."""
        rule = self._find(LICENSEE_PROTECTED)
        return cite_rule(rule) if deal.verb == "license" and not deal.is_exclusive and rule.value is False else ()

    def list_missing_facts(self, deal: Deal, rival: Deal) -> MissingFacts:
        """List the missing facts that would decide between two deals whose rank is unknown."""
        earlier = min(deal, rival, key=_CONTRACT_ORDER)
        rules = [self._find_effect_rule(earlier)]
        if rules[0].value is Effect.THIRD_PARTY:
            rules.append(self._find_notice_rule(earlier))
        if rules[0].value is Effect.RACE_NOTICE:
            rules.append(self._find(RECORD_WITHIN))
        if any(candidate.is_international and candidate.verb == "license" for candidate in (deal, rival)):
            rules.append(self._find(IB_LICENCE_EFFECT))
        return merge_missing_facts(*(rule.missing_facts for rule in rules))

    def find_effect(self, deal: Deal) -> Effect | None:
        """Return the legal effect of recording the deal, or None if that is not known."""
        effect: Effect | None = self._find_effect_rule(deal).value
        return effect

    def binds_without_recordal(self, deal: Deal) -> bool:
        """Return whether the deal is a licence that the register does not record, and that binds third parties."""
        return self._find_recordal_exemption(deal) is not None

    def _find(self, path: str) -> Rule:
        return find_rule(self.profile, self.kind, path)

    def _find_notice_rule(self, deal: Deal) -> Rule:
        return find_rank_rule(self.profile, self.kind, KNOWLEDGE_COUNTS, is_licence=deal.verb == "license")

    def _find_effect_rule(self, deal: Deal) -> Rule:
        return find_effect_rule(
            self.profile, self.kind, deal.verb, is_exclusive=deal.is_exclusive, is_succession=deal.is_succession
        )

    def _find_recordal_exemption(self, deal: Deal) -> Rule | None:
        return find_recordal_exemption(self.profile, self.kind, deal.verb, is_exclusive=deal.is_exclusive)

    def _decide(self, earlier: Deal, later: Deal) -> Deal | None:
        """Decide between two deals whose contracts were concluded in this order. None means unknown."""
        effect = self.find_effect(earlier)
        if effect is Effect.DECLARATORY or self.binds_without_recordal(earlier):
            return earlier
        is_unprotected = later.is_succession or self.cite_unprotected_licensee(later)
        if is_unprotected and effect in {Effect.THIRD_PARTY, Effect.RACE_NOTICE}:
            return earlier  # neither an heir nor such a licensee is a purchaser whom the register protects
        if earlier.is_international or later.is_international or effect is Effect.NONE:
            return None
        was_on_record = earlier.recordal_order < later.contract_order
        recorded_deals = [deal for deal in (earlier, later) if _counts_as_recorded(deal, effect)]
        if was_on_record and earlier in recorded_deals:
            return earlier

        first_recorded = min(recorded_deals, key=lambda deal: deal.recordal_order, default=None)
        had_notice = later.notice_of == earlier.reference or later.has_assumed_notice_of(earlier)
        match effect:
            case Effect.CONSTITUTIVE:
                if first_recorded is not None:
                    return first_recorded
                return earlier if earlier.is_entered else later
            case Effect.RACE_NOTICE:
                if had_notice or was_on_record:
                    return earlier
                return self._decide_by_time_limit(earlier, later)
            case Effect.THIRD_PARTY:
                winner_by_notice = earlier if had_notice else later
                notice_counts = self._find_notice_rule(earlier)
                if notice_counts.value is None:  # the winner is known only if both possible rules agree
                    return first_recorded if first_recorded is winner_by_notice else None
                return winner_by_notice if notice_counts.value else first_recorded
            case _:
                return None

    def _decide_by_time_limit(self, earlier: Deal, later: Deal) -> Deal | None:
        """Let the earlier deal prevail if it was recorded in time. None: the limit is unknown, or still running."""
        time_limit = self._find(RECORD_WITHIN)
        if time_limit.value is None:
            return None
        deadline = compute_last_day(earlier.contract_on, time_limit.value, build_closing_days(self.profile))
        if earlier.recorded_on is not None:
            return earlier if earlier.recorded_on <= deadline else later
        return None if self.on <= deadline else later


class _LicenceRanker:
    """Ranks pairs of colliding licences. `limits` has what each pair leaves of a licence, with its reference."""

    def __init__(
        self, law: RankingLaw, ranked_deals: Sequence[RankedDeal], limits: Mapping[str, Sequence[LegalEffect]]
    ) -> None:
        self._law = law
        self._other_limits = defaultdict(list, {reference: list(known) for reference, known in limits.items()})
        for deal in ranked_deals:
            self._other_limits[deal.reference].append(derive_effect_from_rank(deal))
        self._prevailing_claims: dict[str, RankedDeal] = {}
        self._lost_scopes: dict[str, Scope] = {}
        self.limits: list[tuple[str, LegalEffect]] = []

    def can_compete(self, deal: Deal) -> bool:
        """Return whether the deal is a licence that has come into being, or may have."""
        if deal.verb != "license" or any(limit.has_effect == "no" for limit in self._other_limits[deal.reference]):
            return False
        if self._law.binds_without_recordal(deal) or self._law.find_effect(deal) is not Effect.CONSTITUTIVE:
            return True
        return deal.is_entered and (deal.recorded_on is not None or deal.is_international)

    def rank(self, licence: LicenceDeal, rival: LicenceDeal) -> None:
        """Decide between two licences, and add the limits of both."""
        if not licence.deal.is_exclusive and not rival.deal.is_exclusive:
            return  # for lack of recordal, neither excludes the other
        if self._is_lost(licence) and self._is_lost(rival):
            return
        deals = select_ranking_deals(licence, rival, self._law.profile)
        if deals is None:
            return
        grounds = self._law.cite_facts(min(deals, key=_CONTRACT_ORDER)) + self._law.cite_assumed_notice(*deals)
        winning_deal = self._law.find_winner(*deals)
        if winning_deal is None:
            missing_facts = self._law.list_missing_facts(*deals)
            unknown_rank = LegalEffect(None, "unknown", None, "rank-unknown", (), grounds, "", missing_facts)
            for candidate, other in ((licence, rival), (rival, licence)):
                if other.deal.is_exclusive and other.ended_on >= candidate.ended_on:
                    self.limits.append((candidate.deal.reference, unknown_rank))
            return

        winner, loser = (licence, rival) if winning_deal is deals[0] else (rival, licence)
        if winner.ended_on < loser.ended_on:
            return
        victory = LegalEffect(None, "yes", None, "licence-prevails", (("rival", loser.deal.reference),), grounds)
        self.limits.append((winner.deal.reference, victory))
        self.limits.append((loser.deal.reference, self._judge_loser(loser, winner, grounds)))
        if not winner.deal.is_entered and not self._law.binds_without_recordal(winner.deal):
            claim = _build_ranked_deal(winner.deal, "ranks-first", loser.deal, self._law)
            self._prevailing_claims.setdefault(claim.reference, claim)

    def list_prevailing_claims(self) -> list[RankedDeal]:
        """List the refused licences that prevail over all their rivals on record."""
        limited = {reference for reference, limit in self.limits if limit.has_effect != "yes"}
        return [claim for claim in self._prevailing_claims.values() if claim.reference not in limited]

    def _is_lost(self, licence: LicenceDeal) -> bool:
        """Return whether rivals have already prevailed in its whole scope, so that no further rank matters to it."""
        return licence.scope <= self._lost_scopes.get(licence.deal.reference, frozenset())

    def _judge_loser(self, loser: LicenceDeal, winner: LicenceDeal, grounds: tuple[CitedFact, ...]) -> LegalEffect:
        """Judge what is left of a licence. It is lost once exclusive licences prevail in its whole scope."""
        rival = (("rival", winner.deal.reference),)
        if not winner.deal.is_exclusive:
            return LegalEffect(None, "yes", None, "licence-subject-to-rival", rival, grounds)

        doubts = [limit for limit in self._other_limits[winner.deal.reference] if limit.has_effect == "unknown"]
        is_winner_certain = not doubts and not winner.missing_for_survival
        lost_scope = winner.scope | self._lost_scopes.get(loser.deal.reference, frozenset())
        if is_winner_certain:
            self._lost_scopes[loser.deal.reference] = lost_scope
        if not loser.scope <= lost_scope:
            return LegalEffect(None, "yes", None, "licence-outranked-in-part", rival, grounds)
        if not is_winner_certain:
            missing_facts = merge_missing_facts(winner.missing_for_survival, *(doubt.missing_facts for doubt in doubts))
            return LegalEffect(None, "unknown", None, "rank-unknown", (), grounds, "", missing_facts)
        return LegalEffect(None, "no", None, "licence-outranked", rival, grounds)


def _build_ranked_deal(deal: Deal, result: str, rival: Deal | None, law: RankingLaw) -> RankedDeal:
    earlier_deal = rival if rival and rival.contract_on < deal.contract_on else deal
    assumed_notice = law.cite_assumed_notice(deal, rival) if rival else ()
    lack_of_protection = law.cite_unprotected_licensee(deal) if deal.is_entered and earlier_deal is rival else ()
    return RankedDeal(
        office=law.profile.office,
        reference=deal.reference,
        verb=deal.verb,
        grantor=deal.grantor,
        grantee=deal.grantee,
        contract_on=deal.contract_on,
        is_claim=not deal.is_entered,
        result=result,
        rival=rival.reference if rival else "",
        grounds=law.cite_facts(earlier_deal) + lack_of_protection + assumed_notice,
        missing_facts=law.list_missing_facts(deal, rival) if rival and result == "rank-unknown" else (),
    )


class _TitleTracer:
    """Traces the chain of title through one segment of a right's history, from the owners of record before it.

    The results are `owners`, and by reference the `ranked_deals` that have a rival and the `limits` by title.
    """

    def __init__(self, segment: HistorySegment, consents: Mapping[str, LegalEffect], law: RankingLaw) -> None:
        owners_before = segment.owners_before
        deals = segment.deals
        self._law = law
        self._consents = consents
        self._sales = [deal for deal in deals if deal.verb == "assign"]
        self._claims = [sale for sale in self._sales if not sale.is_entered]
        self._shares = build_shares(owners_before)
        self._effective_sales: list[Deal] = []
        """The sales that passed the title in law."""
        self._are_owners_known = True
        self._missing_for_rank: MissingFacts = ()
        self._partial_losses: dict[Deal, RankedDeal] = {}
        """The recorded sales that pass only what a prevailing claim leaves of them."""
        self.ranked_deals: dict[str, RankedDeal] = {}

        self._rank_sales()
        self._rank_encumbrances(deals, owners_before)
        all_deals = sorted((*deals, *segment.refused_licences), key=lambda deal: deal.position)
        self._chain = follow_title(owners_before, self._order_for_title(all_deals), consents, law.profile, law.kind)
        self.limits = {**self._chain.limits, **self._limit_by_outranked_title(segment.refused_licences)}
        for loss in self._partial_losses.values():
            limit = LegalEffect(None, "yes", None, loss.result, (("rival", loss.rival),), loss.grounds)
            self.limits[loss.reference] = limit_effect(self.limits.get(loss.reference, NO_LIMIT), limit)

    @property
    def owners(self) -> Owners | None:
        """The owners in law; None if a rank or a deciding fact is unknown, or if they differ by Nice class."""
        if not self._are_owners_known or self._chain.shares is None:
            return None
        return tuple((party, *share.as_integer_ratio()) for party, share in self._chain.shares.items() if share)

    @property
    def missing_facts(self) -> MissingFacts:
        """The missing facts that would decide unknown owners."""
        return merge_missing_facts(self._missing_for_rank, self._chain.missing_facts)

    def _limit_by_outranked_title(self, refused_licences: Sequence[Deal]) -> dict[str, LegalEffect]:
        """Limit the unrecorded licences of a buyer whose own purchase is outranked, or may be."""
        doubtful_purchases = {
            deal.grantee: deal
            for deal in self.ranked_deals.values()
            if deal.verb == "assign" and not deal.is_claim and deal.result != "ranks-first"
        }
        limits = {}
        for licence in refused_licences:
            if purchase := doubtful_purchases.get(licence.grantor):
                result = "rank-unknown" if purchase.result == "rank-unknown" else "grantor-not-owner"
                limits[licence.reference] = derive_effect_from_rank(dataclasses.replace(purchase, result=result))
        return limits

    def _order_for_title(self, deals: Sequence[Deal]) -> Sequence[Deal]:
        """Select and order the deals through which the title passes. At a constitutive register, no claim passes it."""
        law = self._law
        if not self._claims or find_effect_rule(law.profile, law.kind, "assign").value is Effect.CONSTITUTIVE:
            return [deal for deal in deals if deal.is_entered or deal.verb != "assign"]
        return [*self._effective_sales, *(deal for deal in deals if deal.verb != "assign")]

    def _rank_sales(self) -> None:
        """Pass the title in the order of the contracts. Without a claim no sale has a rival, and ledger order holds."""
        sales = sorted(self._sales, key=_CONTRACT_ORDER) if self._claims else self._sales
        uncovered_sales: list[Deal] = []
        for sale in sales:
            if not self._rank_against_later_sales(sale):
                # A party may sell what it acquires only later, so the sales that failed so far are tried again.
                candidates = (sale, *uncovered_sales)
                uncovered_sales = [candidate for candidate in candidates if not self._try_transfer(candidate)]

        if self._claims and self._law.profile.has(clauses.REMAINDER_OF_ASSIGNMENT):
            uncovered_sales = self._pass_remainders(sales, uncovered_sales)
        for sale in uncovered_sales:
            rivals = [rival for rival in self._effective_sales if rival.grantor == sale.grantor]
            if rivals:
                self._set_result(sale, "outranked", rivals[-1])
            else:
                self._set_result(sale, "grantor-not-owner", None)

        for sale in self._effective_sales:
            if not sale.is_entered:
                self._set_result(sale, "ranks-first", self._find_defeated_rival(sale))
                self._are_owners_known &= sale.is_for_all_goods

    def _find_defeated_rival(self, claim: Deal) -> Deal | None:
        """Find the sale over which a claim prevails. A resale has the rival of its seller's purchase."""
        if rivals := self._list_rivals(claim):
            return rivals[0]
        purchase = find_claimed_purchase(claim, self._claims)
        return purchase and self._find_defeated_rival(purchase)

    def _pass_remainders(self, sales: Sequence[Deal], uncovered_sales: Sequence[Deal]) -> list[Deal]:
        """Let each recorded sale pass the share or the classes that prevailing claims leave of it.

        Return the uncovered sales that pass nothing.
        """
        settled_sales = []
        for sale in sales:
            result = self.ranked_deals.get(sale.reference)
            has_failed = sale in uncovered_sales if result is None else result.result == "outranked"
            if not sale.is_entered or not has_failed:
                continue
            claim = self._find_prevailing_claim(sale)
            if claim is None:
                continue

            remainder = self._shares[sale.grantor]
            if remainder >= sale.share and result is None:  # a resale of no more than its seller has received
                self._try_transfer(sale)
            elif 0 < remainder < sale.share or not claim.is_for_all_goods:
                if remainder:
                    self._try_transfer(replace(sale, share=min(remainder, sale.share)))
                self.ranked_deals.pop(sale.reference, None)
                self._partial_losses[sale] = _build_ranked_deal(sale, "outranked-in-part", claim, self._law)
            else:
                continue
            settled_sales.append(sale)
        return [sale for sale in uncovered_sales if sale not in settled_sales]

    def _find_prevailing_claim(self, sale: Deal) -> Deal | None:
        """Find the last claim that took from this sale's seller, or from the purchase by which the seller acquired."""
        claims = [claim for claim in self._effective_sales if not claim.is_entered]
        lost_to = {loss.rival for purchase, loss in self._partial_losses.items() if purchase.grantee == sale.grantor}
        rivals = [claim for claim in claims if claim.grantor == sale.grantor or claim.reference in lost_to]
        return rivals[-1] if rivals else None

    def _rank_against_later_sales(self, sale: Deal) -> bool:
        """Return whether later sales by the same grantor prevail over this one and leave too little for it.

        If that depends on a rank that is unknown, mark the sales concerned and return False.
        """
        remaining_share = self._shares[sale.grantor] - sale.share
        prevailing_rivals = []
        doubtful_rivals = []
        for rival in self._list_rivals(sale):
            if rival.contract_order <= sale.contract_order:
                continue
            prevails = self._prevails(rival, sale)
            if prevails:
                prevailing_rivals.append(rival)
            elif prevails is None:
                doubtful_rivals.append(rival)

        prevailing_share = sum(rival.share for rival in prevailing_rivals)
        if prevailing_rivals and remaining_share < prevailing_share:
            self._set_result(sale, "outranked", prevailing_rivals[0])
            return True

        doubtful_share = sum(rival.share for rival in doubtful_rivals)
        if doubtful_rivals and remaining_share < prevailing_share + doubtful_share:
            if remaining_share or not all(self._is_same_purchase(sale, rival) for rival in doubtful_rivals):
                self._are_owners_known = False
            for rival in doubtful_rivals:
                missing_facts = self._law.list_missing_facts(sale, rival)
                self._missing_for_rank = merge_missing_facts(self._missing_for_rank, missing_facts)
                self._set_result(sale, "rank-unknown", rival)
                self._set_result(rival, "rank-unknown", sale)
        return False

    def _is_same_purchase(self, sale: Deal, rival: Deal) -> bool:
        """Return whether two rival sales give one buyer the same, so that its title does not depend on their rank."""
        is_unlimited = all(
            deal.is_for_all_goods and self._consents.get(deal.reference, NO_LIMIT).has_effect == "yes"
            for deal in (sale, rival)
        )
        is_equal = (sale.grantee, sale.share) == (rival.grantee, rival.share)
        return is_equal and is_unlimited and self._law.profile.has(clauses.SAME_BUYER)

    def _list_rivals(self, sale: Deal) -> list[Deal]:
        """List the competing sales by the same grantor. Two entered sales never compete: the register allowed both."""
        candidates = self._claims if sale.is_entered else self._sales
        return [rival for rival in candidates if rival.grantor == sale.grantor and rival is not sale]

    def _prevails(self, sale: Deal, earlier_deal: Deal) -> bool | None:
        """Return whether this sale, or a resale by its buyer, prevails over an earlier deal. None means unknown."""
        chain = [sale]
        buyers = {sale.grantee}
        for resale in self._sales:
            if resale.is_entered and resale.position > sale.position and resale.grantor in buyers:
                chain.append(resale)
                buyers.add(resale.grantee)

        winners = [self._law.find_winner(earlier_deal, later_sale) for later_sale in chain]
        if any(winner in chain for winner in winners):
            return True
        return None if None in winners else False

    def _try_transfer(self, sale: Deal) -> bool:
        """Move the sold share to the buyer. Return False if the seller does not own that much."""
        if self._shares[sale.grantor] < sale.share:
            return False
        self._shares[sale.grantor] -= sale.share
        self._shares[sale.grantee] += sale.share
        self._effective_sales.append(sale)
        return True

    def _rank_encumbrances(self, deals: Sequence[Deal], owners_before: Owners) -> None:
        """Rank the licences and pledges that an original owner or a buyer has granted."""
        # Without a claim or a stated contract date, the contracts are in ledger order and none has a rival.
        if not any(deal.has_stated_date or deal.was_requested_abroad or not deal.is_entered for deal in deals):
            return
        shares_before = build_shares(owners_before)
        possible_owners = shares_before.keys() | {sale.grantee for sale in self._sales}
        for deal in deals:
            if deal.verb != "assign" and deal.grantor in possible_owners:
                self._rank_encumbrance(deal, shares_before)

    def _rank_encumbrance(self, deal: Deal, shares_before: Shares) -> None:
        """Rank a licence or a pledge against its grantor's sales, if these disposed of the grantor's whole share.

        One that was entered competes only with the sales whose contracts are older.
        """
        bought_share = sum(sale.share for sale in self._effective_sales if sale.grantee == deal.grantor)
        owned_share = shares_before.get(deal.grantor, Fraction(0)) + bought_share
        if not owned_share:
            self._set_result(deal, "grantor-not-owner" if self._are_owners_known else "rank-unknown", None)
            return

        sales = [sale for sale in self._effective_sales if sale.grantor == deal.grantor]
        if deal.is_entered:
            sales = [sale for sale in sales if _is_known_to_precede(sale, deal)]
        if not sales or sum(sale.share for sale in sales) < owned_share:
            return

        winners = {sale: self._law.find_winner(deal, sale) for sale in sales}
        outranked_sales = [sale for sale in sales if winners[sale] is deal]
        if not outranked_sales:
            self._set_result(deal, "rank-unknown" if None in winners.values() else "outranked", sales[0])
        elif not deal.is_entered:
            self._set_result(deal, "ranks-first", outranked_sales[0])

    def _set_result(self, deal: Deal, result: str, rival: Deal | None) -> None:
        """Set the result of a deal unless it has one, so that an unknown rank is never overwritten."""
        if not self._are_owners_known and result == "grantor-not-owner":
            result = "rank-unknown"
        ranked_deal = _build_ranked_deal(deal, result, rival, self._law)
        if result == "rank-unknown" and rival is None:
            ranked_deal = dataclasses.replace(ranked_deal, missing_facts=self._missing_for_rank)
        self.ranked_deals.setdefault(deal.reference, ranked_deal)
