"""Finds the owners in law in one country, if each register has its own title (docs/concepts/registers.md).

A contract that covers the country counts, although it was requested only elsewhere. Only simple histories of an
undivided right are covered: a chain of assignments, and two rival assignments of the whole right.
"""

from collections.abc import Sequence

from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading import rival_deals
from ipchain.analysis.checkers.second_reading.contract_records import OwnerChange
from ipchain.analysis.checkers.second_reading.legal_days import NEVER
from ipchain.analysis.checkers.second_reading.office_facts import get_fact_value
from ipchain.analysis.checkers.second_reading.record import WIPO, Deal, RecordBook, RightState
from ipchain.analysis.checkers.second_reading.shares import Owners, find_owners_after_sale
from ipchain.foundation.names import OfficeId
from ipchain.rights.office_law.legal_profile import Effect, LegalProfile


def find_owners_in_law(record: RightState, office: OfficeId, book: RecordBook, final_day: int | None) -> Owners | None:
    """Find the owners under this office's law on the run's last day. Return None for a history not covered."""
    law = book.profiles[office]
    title = record.titles[office]
    if record.parent_name or record.is_divided or record.corrected_owners or title.is_title_settled:
        return None
    if office == WIPO or any(refiled_at == office for refiled_at, _, _ in record.refilings):
        return None

    # A foreign decision on the title does not count until it is recorded.
    sales = [change for change in book.owner_changes.get(record.name, ()) if not change.is_award]
    sales = [sale for sale in sales if _may_cover(sale, office)]
    if not all(_is_simple(sale, office) for sale in sales):
        return None
    parties = [(sale.act.assignor, sale.act.assignee) for sale in sales]
    if len(set(parties)) < len(parties) and record.refused_sellers:
        return None  # a further request may be for either of two equal sales
    deals = [_find_deal(sale, record, office) for sale in sales]
    view = replace(record, owners=title.owners, deals=deals, pending_recordals={}, has_unrecorded_sale=False)
    if all(office in sale.recorded_at for sale in sales):
        return (
            rival_deals.find_owners_in_law(replace(view, refused_sellers=frozenset()), law)
            if not deals or _are_in_order(deals)
            else None
        )

    effects = {rival_deals.read_effect(deal, record.kind, law) for deal in deals}
    is_assignable = get_fact_value(law.fact("registers.KIND.application.assign", record.kind)) in {None, "allowed"}
    if len(effects) > 1 or None in effects or not is_assignable or rival_deals.may_be_outside_scope(view, law):
        return None
    if any(rival_deals.may_lack_consent(deal, record.kind, law) for deal in deals):
        return None
    (effect,) = effects
    if effect is Effect.CONSTITUTIVE:
        return title.owners
    return _follow_chain(sales, deals, title.owners, office) or _rank_rivals(
        deals, effect, record, law, book, final_day
    )


def _may_cover(sale: OwnerChange, office: OfficeId) -> bool:
    is_requested = any(office in request.covered_offices for _, request in sale.all_requests)
    return is_requested or office in (sale.act.territory or (office,))


def _is_simple(sale: OwnerChange, office: OfficeId) -> bool:
    """Return whether a sale is for all classes here, and was refused for no other reason than a register's title."""
    return not sale.is_uncertain and all(
        not request.classes
        and office in request.covered_offices - request.barred_offices
        and request.reason in {"", "not-owner"}
        for request in sale.requests.values()
    )


def _find_deal(sale: OwnerChange, record: RightState, office: OfficeId) -> Deal:
    """Merge a sale's requests into one deal, as this office's law sees it. An unrecorded one is never entered."""
    requests = [deal for deal in record.deals if deal.contract_key == sale.key]
    own_requests = [deal for deal in requests if deal.office == office]
    own_entries = [deal for deal in own_requests if deal.is_recorded]
    # An undated contract existed when this office received it, which may be before the ledger's first request.
    dating_request = (own_entries or own_requests or requests)[0]
    is_recorded = office in sale.recorded_at
    return requests[0]._replace(
        office=office if own_entries else requests[0].office,
        contract_day=min(requests[0].contract_day, dating_request.contract_day),
        entry_day=own_entries[0].entry_day if own_entries else NEVER,
        is_recorded=is_recorded,
        known_rival_reference=max(deal.known_rival_reference for deal in requests),
        lacks_co_owners=office in sale.lacks_co_owners_at or any(deal.lacks_co_owners for deal in requests),
        silent_pledgees_at=frozenset().union(*(deal.silent_pledgees_at for deal in requests)),
        was_processed=any(deal.was_processed for deal in requests),
        first_shown_day=min(deal.first_shown_day for deal in requests),
    )


def _are_in_order(deals: Sequence[Deal]) -> bool:
    """Return whether the contracts were requested in the order of their signing, and the recorded ones first."""
    ranks = [(not deal.is_recorded, deal.contract_day) for deal in deals]
    days = [deal.contract_day for deal in deals]
    return ranks == sorted(ranks) and days == sorted(days)


def _follow_chain(
    sales: Sequence[OwnerChange], deals: Sequence[Deal], owners: Owners, office: OfficeId
) -> Owners | None:
    """Pass the title through the unrecorded sales (for Germany, MarkenG s. 27(1)). None unless they form a chain."""
    if not _are_in_order(deals):
        return None
    for sale in sales:
        if office in sale.recorded_at:
            continue
        act = sale.act
        new_owners = find_owners_after_sale(owners, act)
        if new_owners is None or not {party for party, _, _ in owners} <= {act.assignor, act.assignee, *act.consent}:
            return None
        owners = new_owners
    return owners


def _rank_rivals(
    deals: Sequence[Deal],
    effect: Effect | None,
    record: RightState,
    law: LegalProfile,
    book: RecordBook,
    final_day: int | None,
) -> Owners | None:
    """Rank two sales of the whole right by one seller, of which this office has itself entered one.

    Return no owners, for unknown ones, while a request within the time limit could still change them (35 USC 261).
    """
    if len(deals) != 2 or deals[0].grantor != deals[1].grantor:
        return None
    if any(not deal.covers_entire_right or deal.is_succession or deal.was_processed for deal in deals):
        return None
    recorded, unrecorded = sorted(deals, key=lambda deal: not deal.is_recorded)
    if recorded.entry_day == NEVER:
        return None
    if recorded.known_rival_reference:
        rival_key = unrecorded.contract_key
        references = {deal.reference for deal in record.deals if deal.contract_key == rival_key}
        if recorded.known_rival_reference in references:
            recorded = recorded._replace(known_rival_reference=unrecorded.reference)
    if unrecorded.contract_day > recorded.contract_day and unrecorded.contract_day <= recorded.entry_day:
        return None  # neither was on this register when the second was signed
    if effect is Effect.RACE_NOTICE:  # a request that this office refused for the rival's entry is still in time
        own_requests = (
            deal for deal in record.deals if (deal.contract_key, deal.office) == (unrecorded.contract_key, law.office)
        )
        unrecorded = unrecorded._replace(entry_day=min((deal.entry_day for deal in own_requests), default=NEVER))
    winner = rival_deals.find_prevailing_deal(recorded, unrecorded, effect, record.kind, law)
    if winner is None:
        return None

    owners = ((winner.grantee, 1, 1),)
    has_one_buyer = recorded.grantee == unrecorded.grantee
    if winner is unrecorded or has_one_buyer:
        return owners

    last_request = unrecorded._replace(entry_day=min(unrecorded.entry_day, final_day or book.ledger_day))
    if rival_deals.find_prevailing_deal(recorded, last_request, effect, record.kind, law) is not last_request:
        return owners
    return None if final_day is None else ()
