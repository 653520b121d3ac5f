"""Turns the executed entries of a right into the deals that one office's law has to rank.

A deal is a sale, a licence or a pledge. One that was refused because its grantor had sold the right is kept as a claim
if its contract is older than that sale's recordal. A court's order, or a decision on the title, settles all earlier
claims, so the history falls into segments that are ranked separately.

Not here: which of two deals prevails (`ranking`).
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from fractions import Fraction
from functools import lru_cache
from typing import Literal

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import Digest, OfficeId, PartyId
from ipchain.rights.actions import Assign, Challenge, Extend, License, Pledge, Record
from ipchain.rights.legal_effects.dealing_law import (
    find_effect_rule,
    find_non_exclusive_fallback,
    find_recordal_exemption,
    find_rule,
)
from ipchain.rights.legal_effects.legal_effect import IB_LICENCE_EFFECT, INTERNATIONAL_BUREAU
from ipchain.rights.legal_effects.title_awards import find_foreign_awards
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.legal_profile import Effect, Kind, LegalProfile
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.view import Owners

Shares = dict[PartyId, Fraction]
"""Each party's share of the title."""

_LICENCE_REFUSALS = ("exclusive-conflict", "licence-not-recordable")


class Deal(Struct, frozen=True):
    """A sale, licence or pledge as one office sees it.

    `position` is its index in ledger order. `share` is 0 unless it is a sale. `recorded_on` is the day from which its
    recordal counts here, if any. `has_stated_date` is True if the contract date was stated. `is_entered` is
    False for a claim. `notice_of` is the reference of an earlier deal of which the grantee had notice.
    `is_international` is True if it was submitted to the International Bureau, and it is not known whether that counts
    here. `counts_from_request` is True if its recordal counts from a request that preceded the entry.
    `follows_foreign_award` is True if its grantor is an owner of record after a decision that does not count here.
    `published_on` is the day of its first entry, if this law treats that as notice. `ledger_order` is as in
    `RecordedAct`.
    """

    reference: str
    position: int
    verb: Literal["assign", "license", "pledge"]
    grantor: PartyId
    grantee: PartyId
    contract_on: date
    has_stated_date: bool
    recorded_on: date | None
    notice_of: str = ""
    share: Fraction = Fraction(0)
    is_entered: bool = True
    is_for_all_goods: bool = True
    is_international: bool = False
    is_exclusive: bool = False
    is_succession: bool = False
    counts_from_request: bool = False
    follows_foreign_award: bool = False
    published_on: date | None = None
    ledger_order: tuple[int, int] | None = None

    @property
    def contract_order(self) -> tuple[date, int]:
        """The key that sorts deals by contract date, and within a day in ledger order."""
        return self.contract_on, self.ledger_order[0] if self.ledger_order else self.position

    @property
    def recordal_order(self) -> tuple[date, int]:
        """The same key for its recordal at this office. An unrecorded deal comes last."""
        return self.recorded_on or date.max, self.ledger_order[1] if self.ledger_order else self.position

    @property
    def was_requested_abroad(self) -> bool:
        """Whether another register dates it, because it reached this one later or never."""
        return self.ledger_order is not None and self.ledger_order[0] < self.ledger_order[1]

    def has_assumed_notice_of(self, earlier: Deal) -> bool:
        """Return whether the grantee counts as knowing that deal, because it was on the ledger on an earlier day."""
        return earlier.published_on is not None and earlier.published_on < self.contract_on


class HistorySegment(Struct, frozen=True):
    """The deals between two corrections of the title, with the ownership of record before and after them.

    `refused_licences` were refused only for a collision, or because the register does not record their type.
    """

    owners_before: Owners
    deals: list[Deal]
    shares_after: Shares
    refused_licences: list[Deal]


def split_history(right: Right, acts: Sequence[RecordedAct], profile: LegalProfile) -> Iterator[HistorySegment]:
    """Yield the deals in a right, in segments. `acts` are the right's, in ledger order.

    A segment ends where a court orders an assignment, or where the owners of record have changed without a sale.
    A decision that does not count at this office changes only the owners of record, and ends no segment.
    """
    recordal_days = _list_recordal_days(right, acts, profile)
    owners_before: Owners = ()
    deals: list[Deal] = []
    refused_licences: list[Deal] = []
    shares = build_shares(owners_before)
    foreign_awards = find_foreign_awards(right, acts, profile)
    has_foreign_award = False
    for index, act in enumerate(acts):
        if act.refusal not in {"", "not-owner", *_LICENCE_REFUSALS} or act.splits_off_other_than(right.id):
            continue
        if act.is_award and foreign_awards and act.entry not in foreign_awards:
            # Even if it confirms the owner of record, this decision settles the title here.
            shares = build_shares(())
            has_foreign_award = False
        deal = _build_deal(act, index, right, profile, recordal_days[index])
        if act.entry not in foreign_awards and (deal is None or _will_divide_right(act, deal, profile.office)):
            continue

        is_court_order = isinstance(act.action, Assign) and act.action.ordered and not (act.refusal or act.pending_on)
        owners = right.title.list_owners() if act.pending_on else act.owners
        if has_foreign_award:
            begins_segment = is_court_order and act.register == profile.office
        else:
            settles_title = is_court_order and not _needs_own_recordal(act, right, profile)
            begins_segment = settles_title or build_shares(owners) != _drop_empty_shares(shares)
        if begins_segment:
            if deals or refused_licences:
                yield HistorySegment(owners_before, deals, _drop_empty_shares(shares), refused_licences)
            owners_before = owners
            deals = []
            refused_licences = []
            shares = build_shares(owners)
            has_foreign_award = False

        if deal is None:
            assert isinstance(act.action, Challenge), act
            shares = build_shares(((act.action.by, 1, 1),))
            has_foreign_award = True
            continue
        if has_foreign_award and shares[deal.grantor]:
            deal = replace(deal, follows_foreign_award=True)
        if deal.is_entered and deal.share and not act.pending_on:
            shares[deal.grantor] -= deal.share
            shares[deal.grantee] += deal.share
        if act.refusal in _LICENCE_REFUSALS:
            refused_licences.append(deal)
        elif deal.is_entered or _is_claim(deal, deals):
            deals.append(deal)
    if deals or refused_licences or has_foreign_award:
        yield HistorySegment(owners_before, deals, _drop_empty_shares(shares), refused_licences)


def drop_unrecorded_exclusivity(deal: Deal, profile: LegalProfile, kind: Kind) -> Deal:
    """Let an unrecorded exclusive licence rank as a non-exclusive one, where it binds third parties as such."""
    may_be_recorded = deal.is_entered and (deal.recorded_on is not None or deal.is_international)
    if not deal.is_exclusive or may_be_recorded or find_non_exclusive_fallback(profile, kind) is None:
        return deal
    if find_recordal_exemption(profile, kind, "license", is_exclusive=False) is None:
        return deal
    return replace(deal, is_exclusive=False)


def build_shares(owners: Owners) -> Shares:
    """Map each owner to its share. Any other party has the share 0."""
    shares = {PartyId(party): _build_share(numerator, denominator) for party, numerator, denominator in owners}
    return defaultdict(_build_share, shares)


@lru_cache(maxsize=256)
def _build_share(numerator: int = 0, denominator: int = 1) -> Fraction:
    """Build a share. Few different ones occur, and a `Fraction` is slow to construct."""
    return Fraction(numerator, denominator)


def _drop_empty_shares(shares: Shares) -> Shares:
    return {party: share for party, share in shares.items() if share}


def _needs_own_recordal(order: RecordedAct, right: Right, profile: LegalProfile) -> bool:
    """Return whether a court's order is foreign, and only this office's recordal passes the title here.

    Such an order settles nothing here: it must not make an owner of an assignor whom this office never recorded.
    """
    if order.register == profile.office or not profile.has(clauses.FOREIGN_ORDER):
        return False
    return find_effect_rule(profile, right.kind, "assign").value is Effect.CONSTITUTIVE


def _will_divide_right(act: RecordedAct, deal: Deal, office: OfficeId) -> bool:
    """Return whether the act is a pending sale of some goods, or for other offices. It leaves the rest here alone."""
    if not act.pending_on or not isinstance(act.action, Assign):
        return False
    return not deal.is_for_all_goods or office not in (act.action.territory or (office,))


def has_pending_sale_of_goods(right: Right, acts: Sequence[RecordedAct], profile: LegalProfile) -> bool:
    """Return whether a pending sale of some goods may have passed their title, so that the owners differ by class."""
    if not any(act.pending_on for act in acts):
        return False
    for act, recorded_on in zip(acts, _list_recordal_days(right, acts, profile), strict=True):
        sale = act.action
        if not act.pending_on or act.refusal or not isinstance(sale, Assign):
            continue
        is_partial = bool(sale.part_of) and not set(right.nice_classes) <= set(sale.part_of)
        if not is_partial or profile.office not in (sale.territory or (profile.office,)):
            continue
        rule = find_effect_rule(profile, right.kind, "assign", is_succession=sale.inherited)
        if recorded_on is not None or rule.value is not Effect.CONSTITUTIVE:
            return True
    return False


def find_claimed_purchase(resale: Deal, deals: Sequence[Deal]) -> Deal | None:
    """Find the earlier claim by which the seller bought, if any."""
    claims = (deal for deal in deals if deal.share and not deal.is_entered and deal.position < resale.position)
    return next((claim for claim in claims if claim.grantee == resale.grantor), None)


def _is_claim(deal: Deal, earlier_deals: Sequence[Deal]) -> bool:
    """Return whether a refused deal was concluded before a sale by its grantor was recorded at this office.

    A resale by the buyer of such a claim is one too: it passes whatever that buyer had in law.
    """
    if deal.share and find_claimed_purchase(deal, earlier_deals):
        return True
    sales = (sale for sale in earlier_deals if sale.is_entered and sale.share and sale.grantor == deal.grantor)
    if not deal.has_stated_date and deal.was_requested_abroad:
        return any(deal.contract_order < sale.recordal_order for sale in sales)
    if not deal.has_stated_date:
        return any(deal.contract_on < sale.contract_on for sale in sales)
    return any(sale.recorded_on is None or deal.contract_on <= sale.recorded_on for sale in sales)


def _list_recordal_days(right: Right, acts: Sequence[RecordedAct], profile: LegalProfile) -> list[date | None]:
    """List for each act the day from which its recordal counts at this office, or None if there is none.

    A sale that was entered elsewhere is received with this office's next `record` entry. For the ownership of a
    designation, an entry at WIPO counts as the office's own, and so does that of a licence if the office's law says so.
    """
    office = profile.office
    has_wipo_clause = profile.has(clauses.EFFECT_OF_WIPO_RECORDAL)
    is_designation = not right.is_national_at(office) if has_wipo_clause else right.is_madrid_at(office)
    counted_at_wipo: tuple[type, ...] = (Assign, Record) if is_designation else ()
    if has_wipo_clause and is_designation and find_rule(profile, right.kind, IB_LICENCE_EFFECT).value:
        counted_at_wipo += (License,)
    arrival_index = _find_arrival_index(right, acts, office)

    days: list[date | None] = []
    general_recordal_on: date | None = None
    days_by_sale: dict[Digest, date | None] = {}
    for index, act in reversed(list(enumerate(acts))):
        next_recordal_on = days_by_sale.get(act.entry, general_recordal_on)
        is_sale = isinstance(act.action, Assign) and not act.refusal
        needs_no_recordal = (
            next_recordal_on is None and office not in right.unrecorded_at and act.action.right == right.id
        )
        if act.register == office or (act.register == INTERNATIONAL_BUREAU and isinstance(act.action, counted_at_wipo)):
            days.append(act.recorded_on)
            if isinstance(act.action, Record) and not act.refusal:
                if act.recorded_sales:
                    days_by_sale |= dict.fromkeys(act.recorded_sales, act.recorded_on)
                else:
                    general_recordal_on = act.recorded_on
                    days_by_sale = {}
        elif is_sale and not act.pending_on and (index < arrival_index or needs_no_recordal):
            days.append(act.executed_on)  # the right came to this office after the sale
        else:
            days.append(next_recordal_on if is_sale else None)
    return days[::-1]


def _find_arrival_index(right: Right, acts: Sequence[RecordedAct], office: OfficeId) -> int:
    """Find the index of the first extension to this office. Return 0 if the right did not come there by one.

    A European patent is in a state since its grant, however late it is validated.
    """
    if office == right.origin:
        return 0
    if part := right.find_validated_part(office):
        return sum(act.executed_on < part.registered_on for act in acts)
    for index, act in enumerate(acts):
        if isinstance(act.action, Extend) and not act.refusal and office in act.action.to:
            return index
    return 0


def _is_international_entry_in_doubt(act: RecordedAct, right: Right, profile: LegalProfile) -> bool:
    """Return whether it is unknown what an entry at WIPO that does not count as a recordal does at this office."""
    if act.register != INTERNATIONAL_BUREAU:
        return False
    if not profile.has(clauses.EFFECT_OF_WIPO_RECORDAL):
        return True
    return not right.is_national_at(profile.office) and find_rule(profile, right.kind, IB_LICENCE_EFFECT).value is None


def can_cover(action: Assign | License | Pledge, right: Right, office: OfficeId) -> bool:
    """Return whether a dealing names any of the right's classes and, if it is a sale for some offices, this office."""
    if action.part_of and right.nice_classes and set(action.part_of).isdisjoint(right.nice_classes):
        return False
    return not isinstance(action, Assign) or not action.territory or office in action.territory


def _build_deal(
    act: RecordedAct, index: int, right: Right, profile: LegalProfile, recorded_on: date | None
) -> Deal | None:
    """Build the deal of an act. Return None if it is no sale, licence or pledge, or does not concern this office."""
    office = profile.office
    action = act.action
    if not isinstance(action, Assign | License | Pledge) or not act.owners:
        return None
    if act.refusal and profile.has(clauses.SCOPE_OF_REFUSED_DEALING) and not can_cover(action, right, office):
        return None

    counts_from_request = act.days is not None and act.days.counts_from == "request"
    deal = Deal(
        reference=act.reference,
        position=index,
        verb="assign",
        grantor=PartyId(""),
        grantee=PartyId(""),
        contract_on=act.contract_on,
        has_stated_date=bool(action.signed_on),
        recorded_on=recorded_on,
        notice_of=action.notice_of,
        published_on=act.published_on,
        ledger_order=act.ledger_order,
        is_entered=not act.refusal,
        is_for_all_goods=not action.part_of or set(right.nice_classes) <= set(action.part_of),
        is_international=recorded_on is None and _is_international_entry_in_doubt(act, right, profile),
        counts_from_request=counts_from_request and profile.has(clauses.RECORDAL_DAY),
    )
    match action:
        case Assign():
            share = _build_share(action.share_numerator, action.share_denominator)
            is_succession = action.inherited and profile.has(clauses.EFFECT_OF_SUCCESSION)
            return replace(
                deal, grantor=action.assignor, grantee=action.assignee, share=share, is_succession=is_succession
            )
        case License() if act.is_licence_for(office):
            licence = replace(
                deal, verb="license", grantor=action.licensor, grantee=action.licensee, is_exclusive=action.exclusive
            )
            return drop_unrecorded_exclusivity(licence, profile, right.kind)
        case Pledge() if office == act.register:
            return replace(deal, verb="pledge", grantor=action.by, grantee=action.to)
        case _:
            return None
