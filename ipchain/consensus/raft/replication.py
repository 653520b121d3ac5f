"""Log replication at the leader: propose, send, retransmit, commit (Raft paper, 5.3 and 5.4.2).

The leader sends entries before its own write is durable, which saves one disk delay per decision (dissertation 10.2.1).
It counts itself only afterwards, because the host holds back replies until the write is done. If the leader crashes in
between, followers have an entry that it lost. That is safe: it never leads the same term again.

A follower that needs compacted entries gets them from the ledger, one page at a time. This replaces the snapshots of
section 7.

Not here: the handlers for replies (`leading`), `read_index`, `membership_change`.
"""

from collections.abc import Iterable
from typing import Final

from ipchain.consensus.block_timing import BATCH, pause_us
from ipchain.consensus.core import Broadcast, Effect, Observe, Persist, Send, SetTimer
from ipchain.consensus.raft import read_index, rules
from ipchain.consensus.raft.log import size_of
from ipchain.consensus.raft.messages import AppendEntries, Entry, LogEntry, LogRecord
from ipchain.consensus.raft.progress import Leadership, Progress
from ipchain.consensus.raft.state import Replica
from ipchain.errors import InvariantViolation, invariant
from ipchain.foundation.encoding import hexadecimal
from ipchain.foundation.names import Micros
from ipchain.foundation.trace import QuorumReached
from ipchain.ledger.block import Batch
from ipchain.ledger.interned import interned

LARGE_BYTES: Final = 120 * 1024
"""A batch of this size may have been cut off because the next entry did not fit."""


def append_no_op(r: Replica, leadership: Leadership, now: Micros, effects: list[Effect]) -> None:
    """Start a term as leader: append an empty batch, followed by the waiting entries.

    Entries of earlier terms commit only together with one of the current term (Raft paper, section 8; dissertation
    6.4). The limit on uncommitted bytes does not apply to the no-op.
    """
    invariant(
        r.log.last == leadership.matches[leadership.my_index], "raft.leader-begins-with-whole-log", last=r.log.last
    )
    previous_last = r.log.last
    no_op = Batch(proposer=r.me, proposed_at=r.context.wall_clock.read(now), entries=())
    r.log.extend(previous_last, (Entry(r.term, no_op),), r.commit)
    _take_batches(r, leadership, now, effects)
    # The followers' logs are unknown, so this message is the first probe.
    _publish_to_each(r, leadership, previous_last, now, effects)


def schedule_proposal(r: Replica, leadership: Leadership, now: Micros, effects: list[Effect]) -> None:
    """Propose new entries of the mempool. Without a block interval, first collect those that arrive together.

    A block costs as much as dozens of entries, and requests arrive in bursts.
    """
    settings = r.settings
    if settings.block_interval_us or settings.block_size == 1:
        propose(r, leadership, now, effects)
    elif not leadership.batch_timer:
        leadership.batch_timer = True
        effects.append(SetTimer(BATCH, 0))


def propose(r: Replica, leadership: Leadership, now: Micros, effects: list[Effect]) -> None:
    """Append the mempool's entries to the log and send them; during the block interval, set the timer instead."""
    if leadership.transferee is not None:
        return
    wait_us = pause_us(now, leadership.proposed_at, r.settings.block_interval_us)
    if wait_us:
        if not leadership.batch_timer:
            leadership.batch_timer = True
            effects.append(SetTimer(BATCH, wait_us))
        return
    previous_last = r.log.last
    _take_batches(r, leadership, now, effects)
    if r.log.last > previous_last:
        _publish(r, leadership, previous_last, now, effects)


def append(r: Replica, leadership: Leadership, now: Micros, entry: LogEntry, effects: list[Effect]) -> None:
    """Append and send a membership change at once, ignoring the block interval."""
    previous_last = r.log.last
    r.log.extend(previous_last, (entry,), r.commit)
    r.update_voters(effects)
    _publish(r, leadership, previous_last, now, effects)


def replicate(r: Replica, leadership: Leadership, follower: Progress, effects: list[Effect]) -> None:
    """Send the follower what it lacks: one message while probing, as many as the window holds otherwise."""
    settings = r.settings
    while follower.next <= r.log.last:
        reads_ledger = follower.next < r.log.first
        if not follower.replicating or reads_ledger:
            if follower.waiting or (reads_ledger and not _may_read_ledger(r, leadership, follower)):
                return
            follower.waiting = True
        elif not _window_open(r, leadership.matches[follower.office_index], follower.next):
            return
        entries = r.log.entries_from(follower.next, settings.max_append_bytes)
        effects.append(Send(follower.office, _append_entries(r, follower.next - 1, entries)))
        follower.sent = follower.next - 1 + len(entries)
        if follower.waiting:
            return
        follower.next = follower.sent + 1


def retransmit(r: Replica, leadership: Leadership, follower: Progress, effects: list[Effect]) -> None:
    """Retransmit after a loss, starting at the follower's match index, which may be 0.

    If no match is known yet, repeat the probe.
    """
    match = leadership.matches[follower.office_index]
    invariant(match <= r.log.last, "raft.match-within-log", match=match, last=r.log.last)
    follower.resent_at = leadership.beat
    follower.sent_at_last_heartbeat = 0
    follower.waiting = False
    if match > 0 or follower.replicating:
        follower.replicating = True
        follower.next = match + 1
    else:
        # A probe needs an entry, and a former learner may have been sent the whole log before.
        follower.next = min(follower.next, r.log.last)
    replicate(r, leadership, follower, effects)


def acknowledge(r: Replica, leadership: Leadership, follower: Progress, match: int) -> bool:
    """Record that the follower durably holds the log up to `match`. Returns True if that is new.

    Late and duplicate replies never lower a match index.
    """
    if not 0 <= match <= r.log.last:
        raise InvariantViolation("raft.match-within-log", match=match, last=r.log.last)
    probe_succeeded = not follower.replicating and match >= follower.next - 1
    if probe_succeeded:
        follower.replicating = True
    if follower.waiting and (probe_succeeded or match >= follower.sent):
        follower.waiting = False
    if match <= leadership.matches[follower.office_index]:
        return probe_succeeded
    leadership.matches[follower.office_index] = match
    if match >= follower.next:
        follower.next = match + 1
    return True


def advance_commit(r: Replica, leadership: Leadership, now: Micros, effects: list[Effect]) -> None:
    """Commit the entries that a majority holds, tell the followers, and resume proposing if the log was full."""
    index = rules.commit_by_counting(leadership.matches, r.voters, r.commit, r.term, r.log)
    if index == r.commit:
        return
    was_full = _uncommitted_bytes(r) >= r.settings.max_uncommitted_bytes
    counted_term = r.log.term_at(index)
    for height in range(r.commit + 1, index + 1):
        members = tuple([office for office in r.voters.everyone if leadership.matches[r.index_of[office]] >= height])
        batch = r.log.batch_at(height)
        effects.append(
            Observe(QuorumReached(r.me, r.term, height, hexadecimal(batch.digest), interned(members), counted_term))
        )
    # The notice leaves first: the followers need not wait until the leader has written the block.
    announce_commit(r, index, leadership.progress.values(), effects)
    r.commit_up_to(effects, index)
    if r.reads_awaiting_commit:
        read_index.complete_reads(r, effects)
    if was_full:
        propose(r, leadership, now, effects)


def announce_commit(r: Replica, commit: int, followers: Iterable[Progress], effects: list[Effect]) -> None:
    """Send a commit notice, an AppendEntries without entries, to those followers that were sent the whole log.

    The others get the commit index with their next entries. The next heartbeat makes up for a lost notice.
    """
    if not r.settings.commit_notice:
        return
    last = r.log.last
    notice = AppendEntries(r.term, last, r.log.last_term, (), commit)
    offices = [follower.office for follower in followers if follower.replicating and follower.next > last]
    if offices and len(offices) == len(r.peers):
        effects.append(Broadcast(notice))
    else:
        effects.extend(Send(office, notice) for office in offices)


def _take_batches(r: Replica, leadership: Leadership, now: Micros, effects: list[Effect]) -> None:
    """Take batches from the mempool into the log: one per block interval, or all there are when it is 0."""
    settings = r.settings
    while _uncommitted_bytes(r) < settings.max_uncommitted_bytes:
        batch = r.context.pending.next_batch(now, settings.block_size)
        if batch is None:
            return
        r.log.extend(r.log.last, (Entry(r.term, batch),), r.commit)
        leadership.proposed_at = now
        if settings.block_interval_us:
            is_full = len(batch.entries) >= settings.block_size or size_of(batch) > LARGE_BYTES
            if is_full and not leadership.batch_timer:
                # More entries may wait behind a full batch, and no new request will trigger them.
                leadership.batch_timer = True
                effects.append(SetTimer(BATCH, settings.block_interval_us))
            return


def _publish(r: Replica, leadership: Leadership, previous_last: int, now: Micros, effects: list[Effect]) -> None:
    """Send the entries after index `previous_last` to all followers, and persist them."""
    if r.peers and _all_up_to_date(r, leadership, previous_last):
        _publish_to_all(r, leadership, previous_last, now, effects)
    else:
        _publish_to_each(r, leadership, previous_last, now, effects)


def _publish_to_all(r: Replica, leadership: Leadership, previous_last: int, now: Micros, effects: list[Effect]) -> None:
    """Broadcast each new entry and persist them. All followers must be up to date."""
    new_indexes = range(previous_last + 1, r.log.last + 1)
    effects.extend(Broadcast(_append_entries(r, index - 1, (r.log.entry_at(index),))) for index in new_indexes)
    for follower in leadership.progress.values():
        follower.sent = r.log.last
        follower.next = r.log.last + 1
    _persist_own_copy(r, leadership, previous_last, now, effects)


def _publish_to_each(
    r: Replica, leadership: Leadership, previous_last: int, now: Micros, effects: list[Effect]
) -> None:
    """Send each follower the entries it lacks, and persist the new ones."""
    for follower in leadership.progress.values():
        if follower.replicating or not follower.waiting:
            replicate(r, leadership, follower, effects)
    _persist_own_copy(r, leadership, previous_last, now, effects)


def _persist_own_copy(
    r: Replica, leadership: Leadership, previous_last: int, now: Micros, effects: list[Effect]
) -> None:
    """Persist the new entries, then update the leader's own match index. A sole voter commits at once."""
    entries = tuple(r.log.entry_at(index) for index in range(previous_last + 1, r.log.last + 1))
    effects.append(Persist(LogRecord(interned(previous_last), entries)))
    leadership.matches[leadership.my_index] = r.log.last
    if rules.is_quorum(r.my_bit, r.voters):
        advance_commit(r, leadership, now, effects)


def _append_entries(r: Replica, previous_index: int, entries: tuple[LogEntry, ...]) -> AppendEntries:
    return AppendEntries(r.term, previous_index, r.log.term_at(previous_index), entries, r.commit)


def _all_up_to_date(r: Replica, leadership: Leadership, previous_last: int) -> bool:
    """True when every follower was sent everything up to `previous_last` and has room for more."""
    for follower in leadership.progress.values():
        if not follower.replicating or follower.next != previous_last + 1:
            return False
    # The follower with the lowest match index has the fullest window.
    return _window_open(r, min(leadership.matches), r.log.last)


def _may_read_ledger(r: Replica, leadership: Leadership, follower: Progress) -> bool:
    """True if the follower replied recently and fewer than `max_ledger_readers` are being sent old blocks."""
    active = [peer for peer in leadership.progress.values() if peer.bit & leadership.active]
    ledger_readers = sum(peer.waiting and peer.next < r.log.first for peer in active)
    return follower in active and ledger_readers < r.settings.max_ledger_readers


def _window_open(r: Replica, match: int, next_index: int) -> bool:
    """True if the entries in flight, between `match` and `next_index`, leave room for another message.

    The window counts entries, which is stricter than counting messages.
    """
    settings = r.settings
    if next_index - 1 - match >= settings.max_in_flight_entries:
        return False
    return r.log.size_between(match, next_index - 1) < settings.max_in_flight_bytes


def _uncommitted_bytes(r: Replica) -> int:
    return r.log.size_between(r.commit, r.log.last)
