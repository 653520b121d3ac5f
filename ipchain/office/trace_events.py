"""Builds the trace events for executed entries, governance and key changes."""

from collections.abc import Callable
from typing import assert_never

from ipchain.governance.council import CouncilEvent, Enacted, MotionClosed, Opened, Taken
from ipchain.governance.electorate import Electorate
from ipchain.governance.motions import (
    KIND_OF,
    AdmitOffice,
    ChangeRules,
    ChangeWeight,
    Content,
    ExpelOffice,
    ReadmitOffice,
    RevokeEntry,
    SuspendOffice,
    Upgrade,
)
from ipchain.identity.key_changes import VERBS as KEY_VERBS
from ipchain.identity.key_changes import RevokeKey
from ipchain.identity.purposes import KeyRole
from ipchain.ledger.chain import Chain
from ipchain.ledger.key_registry import KeyRegistry
from ipchain.ledger.transaction import SignedTransaction
from ipchain.names import Height, OfficeId
from ipchain.office.state import KeyChangeApplied, try_decode_content
from ipchain.rights.receipt import Receipt
from ipchain.trace import BallotTaken, DecisionEnacted, EntryExecuted, Event, KeyChanged, MotionDecided, MotionOpened


def build_entry_event(
    office: OfficeId, height: Height, index: int, entry: SignedTransaction, receipt: Receipt
) -> EntryExecuted:
    """Return the event for an executed entry. Positional arguments are faster."""
    return EntryExecuted(
        office,
        height,
        index,
        entry.name,
        entry.body,
        entry.signature,
        receipt.signer,
        receipt.reference,
        receipt.verb,
        receipt.right,
        receipt.kind,
        receipt.outcome,
        receipt.reason,
        receipt.status_before,
        receipt.status_after,
        receipt.owners,
        receipt.changed_registers,
    )


def build_governance_event(me: OfficeId, height: Height, outcome: CouncilEvent) -> Event:
    """Return the event for a governance outcome of the block at `height`."""
    match outcome:
        case Opened(poll):
            motion = poll.motion
            return MotionOpened(
                me,
                height,
                motion.name,
                motion.kind,
                poll.proposer,
                get_motion_subject(motion.content),
                poll.opened_at,
                poll.closes_at,
                sum_votes_by_office(poll.electorate),
            )
        case Taken(motion, ballot):
            return BallotTaken(me, height, motion, ballot.office, ballot.choice)
        case MotionClosed(poll, ended, in_force_from):
            assert poll.decided_at is not None, poll
            return MotionDecided(
                me,
                height,
                poll.motion.name,
                poll.status,
                poll.decided_at,
                poll.was_decided_early,
                ended,
                in_force_from,
            )
        case Enacted(motion, content, from_height, obstacle):
            return DecisionEnacted(
                me, from_height, motion, KIND_OF[type(content)], get_motion_subject(content), obstacle
            )
        case _:
            assert_never(outcome)


def build_key_change_event(
    me: OfficeId,
    applied: KeyChangeApplied,
    keys: KeyRegistry,
    chain: Chain,
    is_executed_at: Callable[[Height, int], bool],
) -> KeyChanged:
    """Return the event for a key change. `chain` includes the block with the change."""
    change = applied.change
    last_height = applied.from_height - 1
    if isinstance(change, RevokeKey):
        is_revoked = True
        new_key = b""
        contested = _list_contested_entries(change, last_height, keys, chain, is_executed_at)
    else:
        is_revoked = False
        new_key = change.new
        contested = ()
    return KeyChanged(
        me, last_height, change.office, change.role.value, change.old.hex(), new_key.hex(), is_revoked, contested
    )


def _list_contested_entries(
    revocation: RevokeKey,
    last_height: Height,
    keys: KeyRegistry,
    chain: Chain,
    is_executed_at: Callable[[Height, int], bool],
) -> tuple[str, ...]:
    """List the entries, other than key changes, that the office's valid keys signed since this theft."""
    if revocation.role is not KeyRole.EVENT or revocation.contested_after is None:
        return ()

    names = []
    for height in range(revocation.contested_after + 1, last_height + 1):
        for index, entry in enumerate(chain.get_block(height).batch.entries):
            content = try_decode_content(entry)
            if content is None or content.office != revocation.office or content.kind in KEY_VERBS:
                continue
            is_contestable = keys.history.is_contestable_at(content.office, height)
            if is_contestable and is_executed_at(height, index) and not keys.find_key_fault(content, height):
                names.append(entry.name)
    return tuple(names)


def get_motion_subject(content: Content) -> str:
    """Return the subject of a motion: an office, a kind of decision, a version or an entry."""
    match content:
        case (
            AdmitOffice(office)
            | ExpelOffice(office)
            | SuspendOffice(office)
            | ReadmitOffice(office)
            | ChangeWeight(office)
        ):
            return office
        case ChangeRules(decision):
            return decision
        case Upgrade(version):
            return version
        case RevokeEntry(entry):
            return entry
        case _:
            assert_never(content)


def sum_votes_by_office(electorate: Electorate) -> tuple[tuple[OfficeId, int], ...]:
    """Sum the votes of each office that is entitled to vote over all chambers, in the order of the office codes."""
    totals = dict.fromkeys(electorate.eligible_voters, 0)
    for chamber in electorate.chambers:
        for office, votes in chamber.weights:
            if votes:
                totals[office] += votes
    return tuple(totals.items())
