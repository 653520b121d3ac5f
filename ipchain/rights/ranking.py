"""Ranks rival deals under one office's law, and finds the owners in law.

The ledger's order decides the record. A deal that is refused because its grantor has sold the right is kept as a claim
if its contract is older than that sale's entry. Which of two deals prevails depends on the class of legal effect:

| Class | Prevails |
| --- | --- |
| declaratory | the earlier contract |
| constitutive | the one that is entered |
| third_party | the later, unless it knew of the earlier, or that was entered before the later contract |
| race_notice | as before; the earlier also if it was handed in within the office's time (35 USC 261) |

Everything here is computed when it is read. A court's order, or a decision on the title, settles all earlier claims.
Such a decision also undoes the sales that took the right from its winner, such as a forged one (`overturned`).

Not here: claims to goods that were split off, and deals that other ledgers do not publish.
"""

import dataclasses
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from fractions import Fraction
from typing import Literal

from msgspec import Struct
from msgspec.structs import replace

from ipchain.names import OfficeId, PartyId, RightId
from ipchain.rights import clauses
from ipchain.rights.actions import Assign, License, Pledge, Record
from ipchain.rights.calendar import is_ordinal, last_day
from ipchain.rights.items import Interest
from ipchain.rights.law import closing_days
from ipchain.rights.legal_effect import (
    INTERNATIONAL_BUREAU,
    PLEDGE_EFFECT,
    UNRECORDABLE_BINDS,
    Has,
    LegalEffect,
    class_of,
    ground,
)
from ipchain.rights.legal_profile import Effect, Fact, Kind, LegalProfile, path_for
from ipchain.rights.recorded_dealings import Act
from ipchain.rights.right import Right
from ipchain.rights.view import Owners, RankedDeal, RightView

_KNOWLEDGE = "registers.KIND.rank.knowledge_counts"


class Deal(Struct, frozen=True):
    """A sale, licence or pledge as one office sees it. `place` is its order on the ledger.

    `share` is 0 unless it is a sale. `recorded_on` is the day on which this office got it, None if it did not.
    `is_entered` is False for a claim. `is_dated`: the day of the contract was stated.
    """

    reference: str
    place: int
    verb: Literal["assign", "license", "pledge"]
    grantor: PartyId
    grantee: PartyId
    contract_on: date
    is_dated: bool
    recorded_on: date | None
    knew_of: str = ""
    share: Fraction = Fraction(0)
    is_entered: bool = True
    is_for_all_goods: bool = True
    is_international: bool = False
    is_exclusive: bool = False


class Standing(Struct, frozen=True):
    """One right under one office's law: its owners in law, None if unknown, and the deals that have a rival."""

    owners: Owners | None
    deals: tuple[RankedDeal, ...] = ()


def with_ranks(
    view: RightView, right: Right, acts: Sequence[Act], profiles: Mapping[OfficeId, LegalProfile], on: date
) -> RightView:
    """The view with the classes, the owners in law, the rival deals and the ranked interests of each register."""
    offices = [office for office, _ in view.statuses]
    # The International Bureau has no territory, and so no law on who owns a right.
    standings = {
        office: standing(right, acts, profiles[office], on) for office in offices if office != INTERNATIONAL_BUREAU
    }
    standing_interests, interests = right.standing_interests(on), list[tuple[Interest, int | None]]()
    for office in offices if standing_interests else ():
        here = [one for one in standing_interests if one.office == office]
        interests += in_order_of_rank(
            [one for one in here if one.sort != "insolvency"], right.kind, profiles[office], on
        )
        interests += [(one, None) for one in here if one.sort == "insolvency"]
    return dataclasses.replace(
        view,
        classes=tuple((part.office, right.classes_in(part) if part.is_live else ()) for part in right.parts_on(on)),
        interests=tuple(interests),
        owners_in_law=tuple((office, one.owners) for office, one in standings.items()),
        rival_deals=tuple(deal for one in standings.values() for deal in one.deals),
    )


def ranked_effect(deal: RankedDeal) -> LegalEffect:
    """The effect of a dealing, in the light of its rank against a rival."""
    has: Has = "yes" if deal.result == "ranks-first" else "unknown" if deal.result == "rank-unknown" else "no"
    since = deal.contract_on if has == "yes" else None
    facts = (("rival", deal.rival),) if deal.result in {"ranks-first", "outranked"} else ()
    return LegalEffect(None, has, since, deal.result, facts, deal.grounds)


def standing(right: Right, acts: Sequence[Act], profile: LegalProfile, on: date) -> Standing:
    """Rank the deals in a right under the law of the profile's office. `acts` are the right's, in ledger order."""
    law, ranked = _Law(profile, right.kind, on), list[RankedDeal]()
    owners: Owners | None = right.title.owners()
    for before, deals, after in _stretches(right, acts, profile.office):
        contest = _Contest(before, deals, law)
        ranked += contest.ranked.values()
        owners = contest.owners if _shares(right.title.owners()) == after else right.title.owners()
    if _is_decided_last(right, acts, profile):
        owners = right.title.owners()
    is_known = profile.is_known and (right.title_place == "here" or right.is_shared)
    return Standing(owners if is_known else None, tuple(ranked))


def _is_decided_last(right: Right, acts: Sequence[Act], profile: LegalProfile) -> bool:
    """True if a decision on the whole title follows the last sale. It may have named that sale's buyer again.

    A decision on some classes splits them off. Before 2027-02, one did not count if a class had been lost before.
    """
    scope, is_any_enough = set(right.scope), profile.has(clauses.FORGED_SALE)
    upheld = (one for one in right.items.challenges if one.ground == "title" and one.is_upheld)
    decisions = {one.decision for one in upheld if scope <= set(one.lost) or (is_any_enough and scope & set(one.lost))}
    sales = {act.entry for act in acts if isinstance(act.action, Assign)} if decisions else set()
    changes = [at.entry for at in right.history if at.entry in decisions or at.entry in sales] if decisions else []
    return bool(changes) and changes[-1] in decisions


def overturned(
    right: Right, acts: Sequence[Act], office: OfficeId, rights: Mapping[RightId, Right]
) -> Iterator[tuple[str, str]]:
    """The dealings that an upheld challenge to the title has overturned, by reference, each with its flaw.

    Nobody gives more than they have, so the losers' sales have no effect. Whether good faith saves their licences and
    pledges is unknown.
    """
    winners, earlier, lost = _winners(right), list[Deal](), list[tuple[str, str]]()
    stretches = list(_stretches(right, acts, office)) if winners else []
    then = [*(before for before, _, _ in stretches[1:]), right.title.owners()]
    first: Owners = ()
    for (before, deals, after), owners in zip(stretches, then, strict=False):
        first, earlier = first or before, [*earlier, *(one for one in deals if one.is_entered)]
        if len(owners) == 1 and owners[0][0] in winners and _shares(owners) != after:
            lost += ((one.reference, one.verb) for one in _against(PartyId(owners[0][0]), first, earlier, acts))
            first, earlier = (), []
    for act in acts:
        part = rights.get(RightId(act.divided)) if act.divided else None
        if part is not None and isinstance(act.action, Assign) and act.action.assignor in _winners(part):
            lost.append((act.reference, "assign"))
    for reference, verb in lost:
        yield reference, "sale-undone" if verb == "assign" else "title-lost"


def _winners(right: Right) -> set[PartyId]:
    return {one.by for one in right.items.challenges if one.ground == "title" and one.result == "upheld"}


def _against(winner: PartyId, before: Owners, deals: Sequence[Deal], acts: Sequence[Act]) -> Iterator[Deal]:
    """The deals that passed the winner by, or one who wanted to sell to the winner, and all that rest on them."""
    refused = (act.action for act in acts if act.refusal and isinstance(act.action, Assign))
    rightful = {winner, *(sale.assignor for sale in refused if sale.assignee == winner)}
    bought = max((place for place, one in enumerate(deals, 1) if one.share and one.grantee in rightful), default=0)
    losers = {party for party, _, _ in before} - rightful
    for deal in deals[bought:]:
        if deal.grantor in losers or (deal.share and deal.grantor in rightful):
            losers.add(deal.grantee)
            yield deal


def in_order_of_rank(
    interests: Sequence[Interest], kind: Kind, profile: LegalProfile, on: date
) -> list[tuple[Interest, int | None]]:
    """One register's pledges and seizures, each with its rank from 1; None where the law does not say."""
    law = _Law(profile, kind, on)
    deals = [
        Deal(
            one.reference,
            place,
            "pledge",
            one.debtor,
            one.holder,
            one.signed_on or one.entered_on,
            one.signed_on is not None,
            one.entered_on,
            one.knew_of,
        )
        for place, one in enumerate(interests)
    ]
    winners = [[law.winner(deal, other) for other in deals if other is not deal] for deal in deals]
    behind = [
        sum(winner not in {None, deal} for winner in against) for deal, against in zip(deals, winners, strict=True)
    ]
    # Three can each prevail over the next; then none has a rank.
    return [
        (interests[place], None if None in winners[place] or behind.count(behind[place]) > 1 else behind[place] + 1)
        for place in sorted(range(len(deals)), key=behind.__getitem__)
    ]


class _Law(Struct, frozen=True):
    """One office's law on rival deals in one kind of right, on one day."""

    profile: LegalProfile
    kind: Kind
    on: date

    def winner(self, one: Deal, other: Deal) -> Deal | None:
        """The deal that prevails; None if that is unknown."""
        if not self.profile.is_known:
            return None
        first, second = sorted((one, other), key=lambda deal: (deal.contract_on, deal.place))
        winner = self._of(first, second)
        # A contract without a date is made when it is handed in. Of two dated ones of one day, either may be the first.
        is_tie = first.contract_on == second.contract_on and second.is_dated and second.knew_of != first.reference
        return None if is_tie and winner is not self._of(second, first) else winner

    def facts(self, deal: Deal) -> Iterator[tuple[str, Fact[object]]]:
        """The facts on which the rank of a deal rests, with their paths. The class of effect comes first."""
        if binds := self._binds_without_entry(deal):
            yield path_for(UNRECORDABLE_BINDS, self.kind), binds
        elif deal.verb != "pledge" and self.profile.is_known:
            yield class_of(deal.verb, self.kind, self.profile)
        for path in (PLEDGE_EFFECT, _KNOWLEDGE) if deal.verb == "pledge" else (_KNOWLEDGE,):
            if (fact := self.profile.fact(path, self.kind)) is not None:
                yield path_for(path, self.kind), fact

    def effect(self, verb: Literal["assign", "license", "pledge"]) -> Effect | None:
        """The class of effect of an entry with this verb."""
        fact = (
            self.profile.fact(PLEDGE_EFFECT, self.kind)
            if verb == "pledge"
            else class_of(verb, self.kind, self.profile)[1]
        )
        return None if fact is None else fact.value

    def _binds_without_entry(self, deal: Deal) -> Fact[object] | None:
        """The fact that says so, for a licence of a sort that the register does not take."""
        rules, binds = self.profile.licence, self.profile.fact(UNRECORDABLE_BINDS, self.kind)
        sorts = {(sort.value.kind, sort.value.exclusive) for sort in rules.unrecordable}
        recordable = self.profile.fact("licence.recordable", self.kind) or rules.recordable
        is_taken = recordable.value and (self.kind, deal.is_exclusive) not in sorts
        return binds if deal.verb == "license" and not is_taken and binds and binds.value else None

    def _of(self, first: Deal, second: Deal) -> Deal | None:
        effect, recorded_on = self.effect(first.verb), first.recorded_on
        if effect is Effect.DECLARATORY or self._binds_without_entry(first):
            return first
        if first.is_international or second.is_international or effect is Effect.NONE:
            return None
        was_on_record = recorded_on is not None and (recorded_on, first.place) < (second.contract_on, second.place)
        if was_on_record and first.is_entered:
            return first
        entered = [deal for deal in (first, second) if deal.is_entered and deal.recorded_on]
        first_entered = min(entered, key=lambda deal: (deal.recorded_on, deal.place), default=None)
        knew = second.knew_of == first.reference
        match effect:
            case Effect.CONSTITUTIVE:
                return first_entered or (first if first.is_entered else second)
            case Effect.RACE_NOTICE:
                return first if knew or was_on_record else self._by_time_to_record(first, second)
            case Effect.THIRD_PARTY if (counts := self.profile.fact(_KNOWLEDGE, self.kind)) is not None:
                return (first if knew else second) if counts.value else first_entered
            case Effect.THIRD_PARTY:
                by_knowledge = first if knew else second
                return first_entered if first_entered is by_knowledge else None
            case _:
                return None

    def _by_time_to_record(self, first: Deal, second: Deal) -> Deal | None:
        within = self.profile.fact("transfer.record_within", self.kind)
        if within is None:
            return None
        limit = last_day(first.contract_on, within.value, closing_days(self.profile))
        if first.recorded_on is not None:
            return first if first.recorded_on <= limit else second
        return None if self.on <= limit else second


class _Contest:
    """Follows the deals in the order of their contracts, from the owners of record before them."""

    def __init__(self, before: Owners, deals: Sequence[Deal], law: _Law) -> None:
        self._law = law
        self._sales = [deal for deal in deals if deal.verb == "assign"]
        self._held = _shares(before)
        self._passed: list[Deal] = []
        """The sales that passed the title in law."""
        self._is_known = True
        self.ranked: dict[str, RankedDeal] = {}
        self._claims = [sale for sale in self._sales if not sale.is_entered]
        self._sell()
        owned = {party for party, _, _ in before} | {sale.grantee for sale in self._sales}
        # Without a claim or a stated day, contracts are in the order of the ledger and none has a rival.
        for deal in deals if any(one.is_dated or not one.is_entered for one in deals) else ():
            if deal.verb != "assign" and deal.grantor in owned:
                self._encumber(deal, _shares(before))
        if law.effect("assign") is Effect.CONSTITUTIVE:
            self._held = _shares(before)
            for sale in self._sales:
                self._is_known &= not sale.is_international
                if sale.is_entered and sale.recorded_on:
                    self._pass(sale)

    @property
    def owners(self) -> Owners | None:
        """The owners in law; None if a rank is unknown, or if they differ by class."""
        shares = ((party, *share.as_integer_ratio()) for party, share in self._held.items() if share)
        return tuple(shares) if self._is_known else None

    def _sell(self) -> None:
        """Pass the title. Without a claim no sale has a rival, and each passes in the order of the ledger."""
        waiting: list[Deal] = []
        by_contract = sorted(self._sales, key=lambda deal: (deal.contract_on, deal.place))
        for sale in by_contract if self._claims else self._sales:
            if not self._yields(sale):
                # A party may sell what it acquires only later.
                waiting = [one for one in (sale, *waiting) if not self._pass(one)]
        for sale in waiting:
            rival = next((one for one in reversed(self._passed) if one.grantor == sale.grantor), None)
            self._rank(sale, "outranked" if rival else "grantor-not-owner", rival)
        for sale in self._passed:
            if not sale.is_entered:
                self._rank(sale, "ranks-first", next(iter(self._rivals(sale)), None))
                self._is_known &= sale.is_for_all_goods

    def _yields(self, sale: Deal) -> bool:
        """True if later sales of the same grantor prevail, or may, and leave too little for this one."""
        later = [one for one in self._rivals(sale) if (one.contract_on, one.place) > (sale.contract_on, sale.place)]
        left, results = self._held[sale.grantor] - sale.share, {one: self._prevails(one, sale) for one in later}
        ahead = [one for one in later if results[one]]
        if ahead and left < sum(one.share for one in ahead):
            self._rank(sale, "outranked", ahead[0])
            return True
        doubtful = [one for one in later if results[one] is None]
        if doubtful and left < sum(one.share for one in (*ahead, *doubtful)):
            self._is_known = False
            for one in doubtful:
                self._rank(sale, "rank-unknown", one)
                self._rank(one, "rank-unknown", sale)
        return False

    def _rivals(self, sale: Deal) -> list[Deal]:
        """The other sales of its grantor. Sales that were both entered left enough for each other."""
        others = self._claims if sale.is_entered else self._sales
        return [one for one in others if one.grantor == sale.grantor and one is not sale]

    def _prevails(self, sale: Deal, earlier: Deal) -> bool | None:
        """True if this sale, or a resale by its buyer, prevails over an earlier deal. None: unknown."""
        chain, buyers = [sale], {sale.grantee}
        for one in self._sales:
            if one.is_entered and one.place > sale.place and one.grantor in buyers:
                chain.append(one)
                buyers.add(one.grantee)
        winners = [self._law.winner(earlier, one) for one in chain]
        return True if any(winner in chain for winner in winners) else None if None in winners else False

    def _pass(self, sale: Deal) -> bool:
        if self._held[sale.grantor] < sale.share:
            return False
        self._held[sale.grantor] -= sale.share
        self._held[sale.grantee] += sale.share
        self._passed.append(sale)
        return True

    def _encumber(self, deal: Deal, before: dict[PartyId, Fraction]) -> None:
        """Rank a licence or a pledge against the sales of its grantor that it did not precede in every way."""
        bought = sum(sale.share for sale in self._passed if sale.grantee == deal.grantor)
        owned = before.get(deal.grantor, Fraction(0)) + bought
        if not owned:
            self._rank(deal, "grantor-not-owner" if self._is_known else "rank-unknown", None)
            return
        sales = [sale for sale in self._passed if sale.grantor == deal.grantor]
        if deal.is_entered:
            sales = [sale for sale in sales if sale.contract_on < deal.contract_on]
        if not sales or sum(sale.share for sale in sales) < owned:
            return
        winners = {sale: self._law.winner(deal, sale) for sale in sales}
        if any(winner is deal for winner in winners.values()):
            if not deal.is_entered:
                self._rank(deal, "ranks-first", next(sale for sale in sales if winners[sale] is deal))
        else:
            self._rank(deal, "rank-unknown" if None in winners.values() else "outranked", sales[0])

    def _rank(self, deal: Deal, result: str, rival: Deal | None) -> None:
        """Note the result of a deal. A doubt, once noted, stays."""
        if not self._is_known and result == "grantor-not-owner":
            result = "rank-unknown"
        earlier = rival if rival and rival.contract_on < deal.contract_on else deal
        self.ranked.setdefault(
            deal.reference,
            RankedDeal(
                office=self._law.profile.office,
                reference=deal.reference,
                verb=deal.verb,
                grantor=deal.grantor,
                grantee=deal.grantee,
                contract_on=deal.contract_on,
                is_claim=not deal.is_entered,
                result=result,
                rival=rival.reference if rival else "",
                grounds=tuple(ground(path, fact) for path, fact in self._law.facts(earlier)),
            ),
        )


# ---- from entries to deals ----------------------------------------------------------------------


def _stretches(
    right: Right, acts: Sequence[Act], office: OfficeId
) -> Iterator[tuple[Owners, list[Deal], dict[PartyId, Fraction]]]:
    """The deals between corrections of the record, each run of them with the owners of record before and after it."""
    recorded_on = _recorded_here(right, acts, office)
    before: Owners = ()
    deals: list[Deal] = []
    record = _shares(before)
    for place, act in enumerate(acts):
        deal = _deal_of(act, place, right, office, recorded_on[place])
        if deal is None:
            continue
        is_order = isinstance(act.action, Assign) and act.action.ordered and deal.is_entered
        if is_order or _shares(act.owners) != _held(record):
            if deals:
                yield before, deals, _held(record)
            before, deals, record = act.owners, [], _shares(act.owners)
        if deal.is_entered and deal.share:
            record[deal.grantor] -= deal.share
            record[deal.grantee] += deal.share
        if deal.is_entered or _is_claim(deal, deals):
            deals.append(deal)
    if deals:
        yield before, deals, _held(record)


def _is_claim(deal: Deal, earlier: Sequence[Deal]) -> bool:
    """True if the deal was made before a sale by its grantor was on this office's record."""
    sales = (one for one in earlier if one.is_entered and one.share and one.grantor == deal.grantor)
    if not deal.is_dated:
        return any(deal.contract_on < sale.contract_on for sale in sales)
    return any(sale.recorded_on is None or deal.contract_on <= sale.recorded_on for sale in sales)


def _recorded_here(right: Right, acts: Sequence[Act], office: OfficeId) -> list[date | None]:
    """For each entry, the day on which this office got it: by the entry itself, or for a sale by a later `record`.

    For the owner of a Madrid designation, an entry at WIPO counts as the office's own.
    """
    central = INTERNATIONAL_BUREAU if right.is_madrid_at(office) else office
    days: list[date | None] = []
    taken_over: date | None = None
    for act in reversed(acts):
        is_sale = isinstance(act.action, Assign) and not act.refusal
        if act.register == office or (act.register == central and isinstance(act.action, Assign | Record)):
            days.append(act.executed_on)
            taken_over = act.executed_on if isinstance(act.action, Record) and not act.refusal else taken_over
        elif is_sale and taken_over is None and office not in right.unrecorded_at:
            days.append(act.executed_on)  # the right came to this office after the sale
        else:
            days.append(taken_over if is_sale else None)
    return days[::-1]


def _deal_of(act: Act, place: int, right: Right, office: OfficeId, recorded_on: date | None) -> Deal | None:
    """The deal that an entry brings, if it concerns this office and was entered or refused only for its grantor."""
    action = act.action
    if (
        act.refusal not in {"", "not-owner"}
        or act.divided
        or not act.owners
        or not isinstance(action, Assign | License | Pledge)
    ):
        return None
    deal = Deal(
        reference=act.reference,
        place=place,
        verb="assign",
        grantor=PartyId(""),
        grantee=PartyId(""),
        contract_on=date.fromordinal(action.signed_on)
        if is_ordinal(action.signed_on)
        else min(act.asked_on, act.executed_on),
        is_dated=bool(action.signed_on),
        recorded_on=recorded_on,
        knew_of=action.knew_of,
        is_entered=not act.refusal,
        is_for_all_goods=not action.part_of or set(right.scope) <= set(action.part_of),
        is_international=recorded_on is None and act.register == INTERNATIONAL_BUREAU,
    )
    match action:
        case Assign():
            share = Fraction(action.share_numerator, action.share_denominator)
            return replace(deal, grantor=action.assignor, grantee=action.assignee, share=share)
        case License() if office in action.territory:
            return replace(
                deal, verb="license", grantor=action.licensor, grantee=action.licensee, is_exclusive=action.exclusive
            )
        case Pledge() if office == act.register:
            return replace(deal, verb="pledge", grantor=action.by, grantee=action.to)
        case _:
            return None


def _shares(owners: Owners) -> dict[PartyId, Fraction]:
    return defaultdict(Fraction, {PartyId(party): Fraction(part, whole) for party, part, whole in owners})


def _held(shares: dict[PartyId, Fraction]) -> dict[PartyId, Fraction]:
    return {party: share for party, share in shares.items() if share}
