"""Ranks competing sales, licences and pledges under one office's law, and finds the owners in law.

Ledger order decides who is the owner of record, but a refused deal may still prevail in law: it is kept as a claim
(`deal_history`). Which of two deals prevails depends on the legal effect that the office's law gives to a recordal:

| Effect | Prevails |
| --- | --- |
| declaratory | the earlier contract |
| constitutive | the deal that is recorded |
| third_party | the later, unless its grantee knew of the earlier, or that was recorded before the later contract |
| race_notice | as for third_party; the earlier also if it was handed in within the time limit (35 USC 261) |

Nothing here is stored: ranks are computed when they are read.

Not here: claims to goods that were split off, deals that other ledgers do not publish, and the deals that a decision on
the title undoes (`overturned_deals`).
"""

import dataclasses
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from fractions import Fraction
from typing import Literal

from msgspec import Struct

from ipchain.names import Digest, OfficeId
from ipchain.rights import clauses
from ipchain.rights.actions import Assign
from ipchain.rights.calendar import compute_last_day
from ipchain.rights.deal_history import Deal, Shares, build_shares, split_history
from ipchain.rights.items import Interest
from ipchain.rights.law import build_closing_days
from ipchain.rights.legal_effect import (
    INTERNATIONAL_BUREAU,
    PLEDGE_EFFECT,
    UNRECORDABLE_BINDS,
    LegalEffect,
    build_ground,
    find_effect_class,
)
from ipchain.rights.legal_profile import Effect, Fact, Kind, LegalProfile, resolve_fact_path
from ipchain.rights.recorded_dealings import RecordedAct
from ipchain.rights.right import Right
from ipchain.rights.view import Owners, RankedDeal, RightView

_KNOWLEDGE_COUNTS = "registers.KIND.rank.knowledge_counts"


class OfficeRanking(Struct, frozen=True):
    """A right under one office's law: its owners in law (None if unknown), and the deals that have a rival."""

    owners: Owners | None
    deals: tuple[RankedDeal, ...] = ()


def add_ranks_to_view(
    view: RightView, right: Right, acts: Sequence[RecordedAct], profiles: Mapping[OfficeId, LegalProfile], on: date
) -> RightView:
    """Add to the view each register's Nice classes, owners in law, rival deals and ranked interests."""
    offices = [office for office, _ in view.statuses]
    # The International Bureau has no territory, and so no law on who owns a right.
    rankings = {
        office: rank_deals(right, acts, profiles[office], on) for office in offices if office != INTERNATIONAL_BUREAU
    }

    ranked_interests: list[tuple[Interest, int | None]] = []
    if interests := right.list_active_interests(on):
        for office in offices:
            office_interests = [interest for interest in interests if interest.office == office]
            encumbrances = [interest for interest in office_interests if interest.sort != "insolvency"]
            ranked_interests += rank_interests(encumbrances, right.kind, profiles[office], on)
            ranked_interests += [(interest, None) for interest in office_interests if interest.sort == "insolvency"]

    return dataclasses.replace(
        view,
        classes=tuple(
            (part.office, right.list_remaining_classes(part) if part.is_live else ())
            for part in right.list_parts_on(on)
        ),
        interests=tuple(ranked_interests),
        owners_in_law=tuple((office, ranking.owners) for office, ranking in rankings.items()),
        rival_deals=tuple(deal for ranking in rankings.values() for deal in ranking.deals),
    )


def derive_effect_from_rank(deal: RankedDeal) -> LegalEffect:
    """Derive the legal effect of a deal from its rank against a rival."""
    if deal.result == "ranks-first":
        return LegalEffect(None, "yes", deal.contract_on, deal.result, (("rival", deal.rival),), deal.grounds)
    if deal.result == "rank-unknown":
        return LegalEffect(None, "unknown", None, deal.result, (), deal.grounds)
    facts = (("rival", deal.rival),) if deal.result == "outranked" else ()
    return LegalEffect(None, "no", None, deal.result, facts, deal.grounds)


def rank_deals(right: Right, acts: Sequence[RecordedAct], profile: LegalProfile, on: date) -> OfficeRanking:
    """Rank the deals in a right under the law of the profile's office. `acts` are the right's, in ledger order."""
    law = _RankingLaw(profile, right.kind, on)
    owners_of_record = right.title.list_owners()
    owners_in_law: Owners | None = owners_of_record
    ranked_deals: list[RankedDeal] = []
    for segment in split_history(right, acts, profile.office):
        contest = _TitleTracer(segment.owners_before, segment.deals, law)
        ranked_deals += contest.ranked_deals.values()
        matches_record = build_shares(owners_of_record) == segment.shares_after
        owners_in_law = contest.owners if matches_record else owners_of_record
    if _is_title_decided_after_last_sale(right, acts, profile):
        owners_in_law = owners_of_record

    is_known = profile.is_known and (right.title_place == "here" or right.is_shared)
    return OfficeRanking(owners_in_law if is_known else None, tuple(ranked_deals))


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
        lost_classes = set(challenge.lost)
        if scope <= lost_classes or (is_any_class_enough and scope & lost_classes):
            decisions.add(challenge.decision)
    if not decisions:
        return False

    sales = {act.entry for act in acts if isinstance(act.action, Assign)}
    for position in reversed(right.history):
        if position.entry in decisions:
            return True
        if position.entry in sales:
            return False
    return False


def rank_interests(
    interests: Sequence[Interest], kind: Kind, profile: LegalProfile, on: date
) -> list[tuple[Interest, int | None]]:
    """Sort one register's pledges and seizures, each with its rank from 1, or None where the law does not decide it."""
    law = _RankingLaw(profile, kind, on)
    deals = [_build_pledge(interest, index) for index, interest in enumerate(interests)]
    defeat_counts = []
    is_undecided = []
    for deal in deals:
        winners = [law.find_winner(deal, rival) for rival in deals if rival is not deal]
        defeat_counts.append(sum(winner not in {None, deal} for winner in winners))
        is_undecided.append(None in winners)

    ranked_interests: list[tuple[Interest, int | None]] = []
    for index in sorted(range(len(deals)), key=defeat_counts.__getitem__):
        defeats = defeat_counts[index]
        # Priority can be circular: if each of three prevails over the next, none has a rank.
        has_no_rank = is_undecided[index] or defeat_counts.count(defeats) > 1
        ranked_interests.append((interests[index], None if has_no_rank else defeats + 1))
    return ranked_interests


def _build_pledge(interest: Interest, index: int) -> Deal:
    """Express an interest as a deal. A seizure ranks like a pledge."""
    return Deal(
        reference=interest.reference,
        position=index,
        verb="pledge",
        grantor=interest.debtor,
        grantee=interest.holder,
        contract_on=interest.signed_on or interest.entered_on,
        has_stated_date=interest.signed_on is not None,
        recorded_on=interest.entered_on,
        knew_of=interest.knew_of,
    )


def _get_contract_order(deal: Deal) -> tuple[date, int]:
    """Return the key that sorts deals by contract date, and within a day in ledger order."""
    return deal.contract_on, deal.position


class _RankingLaw(Struct, frozen=True):
    """One office's law on rival deals in one kind of right, as of the day `on`."""

    profile: LegalProfile
    kind: Kind
    on: date

    def find_winner(self, deal: Deal, rival: Deal) -> Deal | None:
        """Return the deal that prevails, or None if that is unknown."""
        if not self.profile.is_known:
            return None
        earlier, later = sorted((deal, rival), key=_get_contract_order)
        winner = self._decide(earlier, later)

        # An undated contract counts as concluded when it is handed in. Of two contracts dated the same day either may
        # be the earlier, so the winner is known only if their order does not matter.
        is_tie = (
            earlier.contract_on == later.contract_on and later.has_stated_date and later.knew_of != earlier.reference
        )
        if is_tie and winner is not self._decide(earlier=later, later=earlier):
            return None
        return winner

    def list_facts(self, deal: Deal) -> Iterator[tuple[str, Fact[object]]]:
        """Yield the facts on which the rank of a deal rests, with their paths. The effect of a recordal comes first."""
        if exemption := self._find_recordal_exemption(deal):
            yield resolve_fact_path(UNRECORDABLE_BINDS, self.kind), exemption
        elif deal.verb != "pledge" and self.profile.is_known:
            yield find_effect_class(deal.verb, self.kind, self.profile)

        paths = (PLEDGE_EFFECT, _KNOWLEDGE_COUNTS) if deal.verb == "pledge" else (_KNOWLEDGE_COUNTS,)
        for path in paths:
            fact = self.profile.fact(path, self.kind)
            if fact is not None:
                yield resolve_fact_path(path, self.kind), fact

    def find_effect(self, verb: Literal["assign", "license", "pledge"]) -> Effect | None:
        """Return the legal effect of recording such a deal, or None if the law does not state it."""
        if verb == "pledge":
            pledge_fact = self.profile.fact(PLEDGE_EFFECT, self.kind)
            return None if pledge_fact is None else pledge_fact.value
        _, fact = find_effect_class(verb, self.kind, self.profile)
        return fact.value

    def _find_recordal_exemption(self, deal: Deal) -> Fact[object] | None:
        """Find the fact by which a licence that the register does not record still binds third parties, if any."""
        if deal.verb != "license":
            return None
        rules = self.profile.licence
        unrecordable_sorts = {(sort.value.kind, sort.value.exclusive) for sort in rules.unrecordable}
        recordable = self.profile.fact("licence.recordable", self.kind) or rules.recordable
        if recordable.value and (self.kind, deal.is_exclusive) not in unrecordable_sorts:
            return None
        exemption = self.profile.fact(UNRECORDABLE_BINDS, self.kind)
        return exemption if exemption and exemption.value else None

    def _decide(self, earlier: Deal, later: Deal) -> Deal | None:
        """Decide between two deals whose contracts were concluded in this order. None means unknown."""
        effect = self.find_effect(earlier.verb)
        if effect is Effect.DECLARATORY or self._find_recordal_exemption(earlier):
            return earlier
        if earlier.is_international or later.is_international or effect is Effect.NONE:
            return None
        recorded_on = earlier.recorded_on
        was_on_record = recorded_on is not None and (recorded_on, earlier.position) < (
            later.contract_on,
            later.position,
        )
        if was_on_record and earlier.is_entered:
            return earlier

        recorded_deals = [deal for deal in (earlier, later) if deal.is_entered and deal.recorded_on]
        first_recorded = min(recorded_deals, key=lambda deal: (deal.recorded_on, deal.position), default=None)
        had_notice = later.knew_of == earlier.reference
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
                notice_counts = self.profile.fact(_KNOWLEDGE_COUNTS, self.kind)
                if notice_counts is None:  # the winner is known only if both possible rules agree
                    return first_recorded if first_recorded is winner_by_notice else None
                return winner_by_notice if notice_counts.value else first_recorded
            case _:
                return None

    def _decide_by_time_limit(self, earlier: Deal, later: Deal) -> Deal | None:
        """Let the earlier deal prevail if it was recorded in time. None: the limit is unknown, or still running."""
        time_limit = self.profile.fact("transfer.record_within", self.kind)
        if time_limit is None:
            return None
        deadline = compute_last_day(earlier.contract_on, time_limit.value, build_closing_days(self.profile))
        if earlier.recorded_on is not None:
            return earlier if earlier.recorded_on <= deadline else later
        return None if self.on <= deadline else later


class _TitleTracer:
    """Traces the chain of title through one segment of a right's history, from the owners of record before it.

    The results are `owners` and `ranked_deals`, which has the deals with a rival by their reference.
    """

    def __init__(self, owners_before: Owners, deals: Sequence[Deal], law: _RankingLaw) -> None:
        self._law = law
        self._sales = [deal for deal in deals if deal.verb == "assign"]
        self._claims = [sale for sale in self._sales if not sale.is_entered]
        self._shares = build_shares(owners_before)
        self._effective_sales: list[Deal] = []
        """The sales that passed the title in law."""
        self._are_owners_known = True
        self.ranked_deals: dict[str, RankedDeal] = {}

        self._rank_sales()
        self._rank_encumbrances(deals, owners_before)
        if law.find_effect("assign") is Effect.CONSTITUTIVE:
            self._apply_recorded_sales_only(owners_before)

    @property
    def owners(self) -> Owners | None:
        """The owners in law; None if a rank is unknown, or if they differ by Nice class."""
        if not self._are_owners_known:
            return None
        return tuple((party, *share.as_integer_ratio()) for party, share in self._shares.items() if share)

    def _rank_sales(self) -> None:
        """Pass the title in the order of the contracts. Without a claim no sale has a rival, and ledger order holds."""
        sales = sorted(self._sales, key=_get_contract_order) if self._claims else self._sales
        uncovered_sales: list[Deal] = []
        for sale in sales:
            if not self._rank_against_later_sales(sale):
                # A party may sell what it acquires only later, so the sales that failed so far are tried again.
                candidates = (sale, *uncovered_sales)
                uncovered_sales = [candidate for candidate in candidates if not self._try_transfer(candidate)]

        for sale in uncovered_sales:
            rivals = [rival for rival in self._effective_sales if rival.grantor == sale.grantor]
            if rivals:
                self._set_result(sale, "outranked", rivals[-1])
            else:
                self._set_result(sale, "grantor-not-owner", None)

        for sale in self._effective_sales:
            if not sale.is_entered:
                rivals = self._list_rivals(sale)
                self._set_result(sale, "ranks-first", rivals[0] if rivals else None)
                self._are_owners_known &= sale.is_for_all_goods

    def _rank_against_later_sales(self, sale: Deal) -> bool:
        """Return whether later sales by the same grantor prevail over this one and leave too little for it.

        If that depends on a rank that is unknown, mark the sales concerned and return False.
        """
        remaining_share = self._shares[sale.grantor] - sale.share
        prevailing_rivals = []
        doubtful_rivals = []
        for rival in self._list_rivals(sale):
            if _get_contract_order(rival) <= _get_contract_order(sale):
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
            self._are_owners_known = False
            for rival in doubtful_rivals:
                self._set_result(sale, "rank-unknown", rival)
                self._set_result(rival, "rank-unknown", sale)
        return False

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
        if not any(deal.has_stated_date or not deal.is_entered for deal in deals):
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
            sales = [sale for sale in sales if sale.contract_on < deal.contract_on]
        if not sales or sum(sale.share for sale in sales) < owned_share:
            return

        winners = {sale: self._law.find_winner(deal, sale) for sale in sales}
        outranked_sales = [sale for sale in sales if winners[sale] is deal]
        if not outranked_sales:
            self._set_result(deal, "rank-unknown" if None in winners.values() else "outranked", sales[0])
        elif not deal.is_entered:
            self._set_result(deal, "ranks-first", outranked_sales[0])

    def _apply_recorded_sales_only(self, owners_before: Owners) -> None:
        """Trace the title again for a constitutive register, where only a recorded sale passes it."""
        self._shares = build_shares(owners_before)
        for sale in self._sales:
            self._are_owners_known &= not sale.is_international
            if sale.is_entered and sale.recorded_on:
                self._try_transfer(sale)

    def _set_result(self, deal: Deal, result: str, rival: Deal | None) -> None:
        """Set the result of a deal unless it has one, so that an unknown rank is never overwritten."""
        if not self._are_owners_known and result == "grantor-not-owner":
            result = "rank-unknown"
        earlier_deal = rival if rival and rival.contract_on < deal.contract_on else deal
        ranked_deal = RankedDeal(
            office=self._law.profile.office,
            reference=deal.reference,
            verb=deal.verb,
            grantor=deal.grantor,
            grantee=deal.grantee,
            contract_on=deal.contract_on,
            is_claim=not deal.is_entered,
            result=result,
            rival=rival.reference if rival else "",
            grounds=tuple(build_ground(path, fact) for path, fact in self._law.list_facts(earlier_deal)),
        )
        self.ranked_deals.setdefault(deal.reference, ranked_deal)
