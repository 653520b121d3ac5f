"""Records the state of every office at the end of a run, for the checkers.

For an office that is down, only the ledger on its disk is recorded. Each running office also reports rights and legal
effects under its own law.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from datetime import date

from msgspec import Struct
from msgspec.structs import asdict

from ipchain.consensus.core import Record
from ipchain.identity.confidential import Fingerprint, Opening, TextCipher
from ipchain.ledger.transaction import SignedTransaction
from ipchain.names import Digest, Micros, OfficeId, RightId
from ipchain.office.disclosure import entries_with_contents, erase_due
from ipchain.office.history import blocks_of
from ipchain.office.office import Office
from ipchain.rights import clauses
from ipchain.rights.accounts import Account
from ipchain.rights.actions import decode_action
from ipchain.rights.confidential_action import confidential_contents_of
from ipchain.rights.items import Deposited
from ipchain.rights.recorded_dealings import EffectView
from ipchain.rights.register import Registers
from ipchain.rights.settling import LifeView
from ipchain.rights.view import RightView
from ipchain.scenario.sections.steps import Register, Step
from ipchain.trace import (
    ContentsTried,
    DepositShown,
    DutyShown,
    EffectShown,
    Event,
    ItemsShown,
    LastDayShown,
    LedgerShown,
    LifeShown,
    RankShown,
    RegisterShown,
)


class OfficeAtEnd(Struct, frozen=True):
    """One office at the end of a run, with its durable records. `office` is None if it is down.

    `cipher` decrypts confidential contents, and is needed only for a running office.
    """

    office_id: OfficeId
    office: Office | None
    durable: Sequence[Record]
    cipher: TextCipher | None = None


def record_end_state(
    now: Micros,
    today: date,
    hosts: Collection[OfficeAtEnd],
    steps: Iterable[Step],
    record: Callable[[Micros, Event], None],
    held: Iterable[RightId] = (),
) -> None:
    """Record every ledger, then each running office's view of the rights that steps registered, and of `held`.

    `hosts` must be sorted by office code.
    """
    for host in hosts:
        record(now, _ledger_shown(host))
    rights = sorted({step.act.right for step in steps if isinstance(step.act, Register)}.union(held))
    for right in rights:
        for host in hosts:
            view = host.office.view(right, today) if host.office is not None else None
            for event in () if view is None else right_shown(host.office_id, view):
                record(now, event)

    alike: dict[Digest, Registers] = {}  # equal copies sort their acts by office only once
    for host in hosts:
        if host.office is None:
            continue
        registers = host.office.registers
        for event in own_register_shown(host.office_id, registers, rights, today):
            record(now, event)
        for one in alike.setdefault(registers.root, registers).effects(host.office_id, today):
            record(now, effect_shown(one))
        for event in _contents_shown(host.office, host.cipher, today):
            record(now, event)


def right_shown(office: OfficeId, view: RightView) -> Iterator[Event]:
    """What this office's copy of the ledger says of one right."""
    yield RegisterShown(office, view.right, view.kind.value, view.owners, view.licensees, view.statuses)
    if view.classes:
        yield items_shown(office, view)


def own_register_shown(
    office: OfficeId, registers: Registers, rights: Sequence[RightId], today: date
) -> Iterator[Event]:
    """The states, ranks, last days and accounts of these rights in the office's own register."""
    for right in rights:
        life = registers.life(right, office, today)
        if life is not None:
            yield life_shown(life)
        if life is not None and life.ranks_from is not None:
            yield RankShown(life.office, right, _iso(life.ranks_from), life.route, life.basis, life.lost)
        held = registers.right(right) if registers.has(clauses.LAPSE_DAY) else None
        if held is not None and (part := held.part(office, max(today, registers.today))):
            yield LastDayShown(office, right, _iso(held.last_day(part)))
    owing = (account for right in rights for account in registers.accounts(right, office, today))
    yield from map(duty_shown, dict.fromkeys(owing))


def _contents_shown(office: Office, cipher: TextCipher | None, today: date) -> Iterator[Event]:
    """What the office can read of each confidential text that it knows of, then its copy of each deposit."""
    registers = office.registers
    if not (registers.confidential_entries or registers.deposits):
        return
    assert cipher is not None
    erase_due(office, cipher, today)
    yield from (_tried(cipher, entry) for entry in entries_with_contents(office))
    for key, one in registers.deposits.items():
        if key not in registers.confidential_entries:
            found = "read" if key in cipher.vault else "not-held"
            yield ContentsTried(
                cipher.office, one.right, one.reference, one.office, one.readers, one.commitment.hex(), found
            )
    yield from (deposit_shown(cipher.office, one) for one in registers.deposits.values())


def _tried(cipher: TextCipher, entry: SignedTransaction) -> ContentsTried:
    """Try to decrypt the contents, named reader or not. The text never reaches the trace."""
    confidential, content = confidential_contents_of(entry), entry.content
    assert confidential is not None, entry.name
    if isinstance(confidential.contents, Fingerprint):
        held = cipher.vault.get((content.office, content.reference))
        said: Opening | str = "not-held" if held is None else held.opening
    else:
        said = cipher.open(confidential.about, confidential.contents)
    return ContentsTried(
        office=cipher.office,
        right=decode_action(content.kind, content.payload).right,
        act=content.reference,
        entered_by=content.office,
        readers=confidential.contents.readers,
        commitment=confidential.contents.commitment.hex(),
        came_of_it="read" if isinstance(said, Opening) else said,
    )


def deposit_shown(office: OfficeId, one: Deposited) -> DepositShown:
    """The event for a deposit in this office's copy."""
    days = map(_iso, (one.day, one.release_on, one.published_on, one.erased_on))
    return DepositShown(office, one.office, one.reference, one.right, one.holders, *days)


def items_shown(office: OfficeId, view: RightView) -> ItemsShown:
    """The event for a view of this office's copy."""
    return ItemsShown(
        office=office,
        right=view.right,
        classes=view.classes,
        owners_in_law=tuple((register, owners or ()) for register, owners in view.owners_in_law),
        challenges=tuple(
            (
                one.office,
                one.reference,
                one.ground,
                one.by,
                one.goods,
                _iso(one.asked_on),
                one.result,
                one.lost,
                _iso(one.counts_from),
            )
            for one in view.challenges
        ),
        interests=tuple((one.office, one.reference, one.sort, one.holder, rank or 0) for one, rank in view.interests),
        uses=tuple((one.office, one.reference, one.goods, _iso(one.day)) for one in view.uses),
        rival_deals=tuple(
            (
                one.office,
                one.reference,
                one.verb,
                one.grantee,
                _iso(one.contract_on),
                one.is_claim,
                one.result,
                one.rival,
            )
            for one in view.rival_deals
        ),
        missing_facts=tuple((one.office, one.reference, one.path) for one in view.missing_facts),
    )


def duty_shown(account: Account) -> DutyShown:
    """The event for an account."""
    fields = asdict(account)
    for name in ("due_on", "plain_until", "last_day", "ended_on", "right_ended_on"):
        fields[name] = _iso(fields[name])
    return DutyShown(**fields)


def effect_shown(one: EffectView) -> EffectShown:
    """The event for an effect."""
    effect = one.effect
    return EffectShown(
        office=one.office,
        right=one.right,
        act=one.reference,
        verb=one.verb,
        recorded_at=one.recorded_at,
        route=one.route.value,
        effect=effect.effect.value if effect.effect is not None else "",
        has_effect=effect.has_effect,
        contract_on=one.contract_on.isoformat(),
        entered_on=_iso(one.entered_on),
        since=_iso(effect.since),
        reason=effect.reason,
        facts=effect.facts,
        grounds=tuple(
            (by.leaf, by.value, by.source, by.as_of.isoformat(), by.confidence.value, by.note) for by in effect.grounds
        ),
        conflicts=one.conflicts,
    )


def life_shown(life: LifeView) -> LifeShown:
    """The event for the states of a right."""
    return LifeShown(
        office=life.office,
        right=life.right,
        kind=life.kind.value,
        mode=life.mode.value,
        window=life.window,
        source=life.source,
        confidence=life.confidence.value,
        filed_on=life.filed_on.isoformat(),
        opposable_until=_iso(life.opposable_until),
        stays=tuple((state.value, since.isoformat()) for state, since in life.stays),
        protected_on=_iso(life.protected_on),
        settled_on=_iso(life.settled_on),
        opposed_while=life.opposed_while,
    )


def _iso(day: date | None) -> str:
    return "" if day is None else day.isoformat()


def _ledger_shown(host: OfficeAtEnd) -> LedgerShown:
    if host.office is not None:
        office = host.office
        return LedgerShown(host.office_id, True, office.height, office.head.hex(), office.state_root.hex())
    blocks = blocks_of(host.durable)
    if not blocks:
        return LedgerShown(host.office_id, False, 0, "", "")
    header = blocks[-1].header
    return LedgerShown(host.office_id, False, header.height, header.digest.hex(), header.state_root.hex())
