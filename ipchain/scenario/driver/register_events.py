"""Build the trace events that show an office's registers: rights, deposits and accounts.

Events hold only plain values: a date becomes ISO text, and a missing date an empty string.
"""

from collections.abc import Iterator, Sequence
from datetime import date

from msgspec.structs import asdict

from ipchain.foundation.names import OfficeId, RightId
from ipchain.foundation.trace import (
    DepositShown,
    DutyShown,
    Event,
    HoldingsShown,
    ItemsShown,
    LastDayShown,
    LifeShown,
    NamesShown,
    OwnersShown,
    RankShown,
    RegisterShown,
)
from ipchain.rights.legal_effects.standing import find_known_rank_date
from ipchain.rights.maintenance.accounts import DutyAccount
from ipchain.rights.prosecution.priority import find_missing_priority_fact
from ipchain.rights.records.family import walk_family
from ipchain.rights.records.holdings import NO_CLASS, list_holdings
from ipchain.rights.records.items import Deposited
from ipchain.rights.records.settling import LifeCycleView
from ipchain.rights.records.status import find_status
from ipchain.rights.register import Registers
from ipchain.rights.view import RightView


def build_right_events(office: OfficeId, view: RightView) -> Iterator[Event]:
    """Yield the events that show one right according to this office's copy of the ledger."""
    yield RegisterShown(office, view.right, view.kind.value, view.owners, view.licensees, view.statuses)
    if view.owners_by_register:
        yield OwnersShown(office, view.right, view.owners_by_register, view.owners_on_ledger)
    if view.changed_names:
        yield NamesShown(office, view.right, view.changed_names)
    if view.classes:
        yield build_items_event(office, view)


def build_holdings_event(office: OfficeId, registers: Registers, right: RightId, today: date) -> HoldingsShown | None:
    """Build the event that says which division has which office and class. None if undivided."""
    family = list(walk_family(right, registers.right))
    if len(family) < 2:
        return None
    rows = tuple(
        (holding.office, holding.right.id, tuple(sorted(holding.classes - {NO_CLASS})))
        for holding in list_holdings(family, max(today, registers.today))
    )
    return HoldingsShown(office, right, rows)


def build_own_register_events(
    office: OfficeId, registers: Registers, rights: Sequence[RightId], today: date
) -> Iterator[Event]:
    """Yield the states, ranks, last days and accounts of these rights in the office's own register."""
    for right_id in rights:
        right = registers.right(right_id)
        part = right.find_part(office, max(today, registers.today)) if right else None
        if right is None or part is None:
            continue
        if life := registers.build_status_history(right_id, office, today):
            if not part.is_undated:
                yield build_life_cycle_event(life)
            if life.priority_date is not None and find_known_rank_date(right, part, registers.right):
                missing_fact = find_missing_priority_fact(right, part)
                yield RankShown(
                    life.office,
                    right_id,
                    _format_date(life.priority_date),
                    life.route,
                    life.basis,
                    life.claim_failure_reason,
                    missing_fact.path if missing_fact else "",
                    registers.find_curing_assignment(right_id, office, today),
                )
        yield LastDayShown(office, right_id, _format_date(find_status(right, part).last_day))

    accounts = (account for right_id in rights for account in registers.list_accounts(right_id, office, today))
    unique_accounts = dict.fromkeys(accounts)
    yield from map(build_duty_event, unique_accounts)


def build_deposit_event(office: OfficeId, deposit: Deposited) -> DepositShown:
    """Build the event for a deposit in this office's copy of the ledger."""
    dates = map(_format_date, (deposit.day, deposit.release_on, deposit.published_on, deposit.erased_on))
    return DepositShown(office, deposit.office, deposit.reference, deposit.right, deposit.holders, *dates)


def build_items_event(office: OfficeId, view: RightView) -> ItemsShown:
    """Build the event that lists a right's classes, legal owners, challenges, interests, uses and rival deals."""
    owners_in_law = tuple((register, owners or ()) for register, owners in view.owners_in_law)
    challenges = tuple(
        (
            challenge.office,
            challenge.reference,
            challenge.ground,
            challenge.by,
            challenge.goods,
            _format_date(challenge.asked_on),
            challenge.result,
            challenge.lost,
            _format_date(challenge.counts_from),
        )
        for challenge in view.challenges
    )
    interests = tuple(
        (interest.office, interest.reference, interest.sort, interest.holder, rank or 0)
        for interest, rank in view.interests
    )
    uses = tuple((use.office, use.reference, use.goods, _format_date(use.day)) for use in view.uses)
    rival_deals = tuple(
        (
            deal.office,
            deal.reference,
            deal.verb,
            deal.grantee,
            _format_date(deal.contract_on),
            deal.is_claim,
            deal.result,
            deal.rival,
        )
        for deal in view.rival_deals
    )
    missing_facts = tuple((fact.office, fact.reference, fact.path) for fact in view.missing_facts)

    return ItemsShown(
        office=office,
        right=view.right,
        classes=view.classes,
        owners_in_law=owners_in_law,
        challenges=challenges,
        interests=interests,
        uses=uses,
        rival_deals=rival_deals,
        missing_facts=missing_facts,
        missing_for_owners=view.missing_for_owners,
    )


def build_duty_event(account: DutyAccount) -> DutyShown:
    """Build the event for the account of one duty."""
    fields = asdict(account)
    for name in ("due_on", "plain_until", "last_day", "ended_on", "right_ended_on"):
        fields[name] = _format_date(fields[name])
    return DutyShown(**fields)


def build_life_cycle_event(life: LifeCycleView) -> LifeShown:
    """Build the event for the life cycle of a right in one office's register."""
    return LifeShown(
        office=life.office,
        right=life.right,
        kind=life.kind.value,
        mode=life.opposition_mode.value,
        window=life.opposition_period,
        source=life.source,
        confidence=life.confidence.value,
        filed_on=life.filed_on.isoformat(),
        opposable_until=_format_date(life.opposable_until),
        stays=tuple((state.value, since.isoformat()) for state, since in life.stays),
        protected_on=_format_date(life.protected_on),
        settled_on=_format_date(life.settled_on),
        opposed_while=life.opposition_phase,
    )


def _format_date(day: date | None) -> str:
    return "" if day is None else day.isoformat()
