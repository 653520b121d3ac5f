"""The leader's side of log replication: proposing, sending, repeating, counting (Raft paper, 5.3 and 5.4.2).

Messages leave before the leader's own record is durable, and the leader counts itself only afterwards: the
answers are later inputs, which the host holds back until the record is kept (dissertation 10.2.1). That saves
one disk delay per decision. If the leader crashes in between, followers hold an entry it forgot; that is safe,
because a restarted leader never leads the same term again, and a new one decides by its own log.

A follower so far behind that the log has forgotten what it lacks is sent the blocks of the ledger, which are the same
entries: a page at a time, and so many followers at once as the settings allow (in place of the paper's section 7).

Not here: the answers to messages (`leading`); reads by a quorum round; changes of members (`changing`).
"""

from collections.abc import Iterable
from typing import Final

from ipchain.consensus.block_timing import BATCH, pause_us
from ipchain.consensus.core import Broadcast, Effect, Observe, Persist, Send, SetTimer
from ipchain.consensus.raft import read_index as reading
from ipchain.consensus.raft import rules
from ipchain.consensus.raft.log import size_of
from ipchain.consensus.raft.messages import AppendEntries, Entry, LogEntry, LogRecord
from ipchain.consensus.raft.progress import Leadership, Progress
from ipchain.consensus.raft.state import Replica
from ipchain.errors import invariant
from ipchain.ledger.block import Batch
from ipchain.names import Micros
from ipchain.trace import QuorumReached

LARGE_BYTES: Final = 120 * 1024
"""A batch of this size may have ended because the next entry found no room in it."""


def begin(r: Replica, leads: Leadership, now: Micros, effects: list[Effect]) -> None:
    """The first deed of a leadership: an empty batch of the own term, and whatever work waits.

    Entries of earlier terms commit only together with one of the own term; the no-op is that one, at once.
    Source: Raft paper, section 8; dissertation 6.4. A no-op is never held back by the limit on uncommitted bytes.
    """
    invariant(r.log.last == leads.matches[leads.my_seat], "raft.leader-begins-with-whole-log", last=r.log.last)
    before = r.log.last
    r.log.extend(before, (Entry(r.term, Batch(proposer=r.me, proposed_at=now, entries=())),), r.commit)
    _draw_batches(r, leads, now, effects)
    # Nothing is known of any follower yet: one message with all of it, as the first probe.
    _publish_to_each(r, leads, before, now, effects)


def gather(r: Replica, leads: Leadership, now: Micros, effects: list[Effect]) -> None:
    """Work has come: order it. Where no interval gathers entries, those that come at one moment go together.

    A block costs as much as dozens of entries, and a window full of requests arrives at once.
    """
    settings = r.settings
    if settings.block_interval_us or settings.block_size == 1:
        propose(r, leads, now, effects)
    elif not leads.batch_timer:
        leads.batch_timer = True
        effects.append(SetTimer(BATCH, 0))


def propose(r: Replica, leads: Leadership, now: Micros, effects: list[Effect]) -> None:
    """Order what waits in the mempool, as the block interval allows; otherwise leave it to the batch timer."""
    if leads.heir is not None:
        return
    wait = pause_us(now, leads.proposed_at, r.settings.block_interval_us)
    if wait:
        if not leads.batch_timer:
            leads.batch_timer = True
            effects.append(SetTimer(BATCH, wait))
        return
    before = r.log.last
    _draw_batches(r, leads, now, effects)
    if r.log.last > before:
        _publish(r, leads, before, now, effects)


def append(r: Replica, leads: Leadership, now: Micros, entry: LogEntry, effects: list[Effect]) -> None:
    """Order an entry that is no work from the mempool: at once, whatever the block interval."""
    before = r.log.last
    r.log.extend(before, (entry,), r.commit)
    r.count_by_log(effects)
    _publish(r, leads, before, now, effects)


def replicate(r: Replica, leads: Leadership, follower: Progress, effects: list[Effect]) -> None:
    """Send the follower what it lacks: one message while probing, as many as the window holds otherwise."""
    settings = r.settings
    while follower.next <= r.log.last:
        reads_ledger = follower.next < r.log.first
        if not follower.replicating or reads_ledger:
            if follower.waiting or (reads_ledger and not _may_read_ledger(r, leads, follower)):
                return
            follower.waiting = True
        elif not _window_open(r, leads.matches[follower.seat], follower.next):
            return
        entries = r.log.stretch(follower.next, settings.max_append_bytes)
        effects.append(Send(follower.office, _append_entries(r, follower.next - 1, entries)))
        follower.sent = follower.next - 1 + len(entries)
        if follower.waiting:
            return
        follower.next = follower.sent + 1


def repeat(r: Replica, leads: Leadership, follower: Progress, effects: list[Effect]) -> None:
    """What was sent is lost: go back to what the follower is known to hold and send from there.

    While the place where the logs agree is still looked for, the search goes on where it stood. Once found, that place
    may be 0: then the follower holds nothing, and all that was sent to it is lost.
    """
    match = leads.matches[follower.seat]
    invariant(match <= r.log.last, "raft.match-within-log", match=match, last=r.log.last)
    follower.resent_at = leads.beat
    follower.due = 0
    follower.waiting = False
    if match > 0 or follower.replicating:
        follower.replicating = True
        follower.next = match + 1
    else:
        # A probe needs an entry, and a former learner may have been sent the whole log before.
        follower.next = min(follower.next, r.log.last)
    replicate(r, leads, follower, effects)


def acknowledge(r: Replica, leads: Leadership, follower: Progress, match: int) -> bool:
    """The follower durably holds the leader's log up to `match`. Returns whether that changes anything.

    A match never decreases (checklist R-26), unless the follower says that it forgot: late and repeated answers change
    nothing.
    """
    invariant(0 <= match <= r.log.last, "raft.match-within-log", match=match, last=r.log.last)
    found = not follower.replicating and match >= follower.next - 1
    if found:
        follower.replicating = True
    if follower.waiting and (found or match >= follower.sent):
        follower.waiting = False
    if match <= leads.matches[follower.seat]:
        return found
    leads.matches[follower.seat] = match
    if match >= follower.next:
        follower.next = match + 1
    return True


def count(r: Replica, leads: Leadership, now: Micros, effects: list[Effect]) -> None:
    """Commit what a majority holds, if the rule of the own term allows, and go on with work held back for it."""
    index = rules.commit_by_counting(leads.matches, r.voters, r.commit, r.term, r.log)
    if index == r.commit:
        return
    was_full = _uncommitted_bytes(r) >= r.settings.max_uncommitted_bytes
    counted = r.log.term_at(index)
    for height in range(r.commit + 1, index + 1):
        members = tuple([office for office, seat in r.voters.seats if leads.matches[seat] >= height])
        batch = r.log.batch_at(height)
        effects.append(Observe(QuorumReached(r.me, r.term, height, batch.digest.hex(), members, counted)))
    # The notice leaves first: the followers need not wait until the leader has written the block.
    announce_commit(r, index, leads.progress.values(), effects)
    r.commit_up_to(effects, index)
    if r.awaited:
        reading.confirm_reached(r, effects)
    if was_full:
        propose(r, leads, now, effects)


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


def _draw_batches(r: Replica, leads: Leadership, now: Micros, effects: list[Effect]) -> None:
    """Take batches from the mempool into the log: one per block interval, or all there are when it is 0."""
    settings = r.settings
    while _uncommitted_bytes(r) < settings.max_uncommitted_bytes:
        batch = r.seat.pending.next_batch(now, settings.block_size)
        if batch is None:
            return
        r.log.extend(r.log.last, (Entry(r.term, batch),), r.commit)
        leads.proposed_at = now
        if settings.block_interval_us:
            is_full = len(batch.entries) >= settings.block_size or size_of(batch) > LARGE_BYTES
            if is_full and not leads.batch_timer:
                # A full batch: more may wait, and no new request need come for it.
                leads.batch_timer = True
                effects.append(SetTimer(BATCH, settings.block_interval_us))
            return


def _publish(r: Replica, leads: Leadership, before: int, now: Micros, effects: list[Effect]) -> None:
    """Send what stands behind `before` to everyone, and keep it."""
    if r.peers and _all_in_step(r, leads, before):
        _publish_to_all(r, leads, before, now, effects)
    else:
        _publish_to_each(r, leads, before, now, effects)


def _publish_to_all(r: Replica, leads: Leadership, before: int, now: Micros, effects: list[Effect]) -> None:
    """Every follower is in step: one message per new entry, the same object for all."""
    fresh = range(before + 1, r.log.last + 1)
    effects.extend(Broadcast(_append_entries(r, index - 1, (r.log.entry_at(index),))) for index in fresh)
    for follower in leads.progress.values():
        follower.sent = r.log.last
        follower.next = r.log.last + 1
    _keep_own(r, leads, before, now, effects)


def _publish_to_each(r: Replica, leads: Leadership, before: int, now: Micros, effects: list[Effect]) -> None:
    """Followers stand at different places: to each what it lacks."""
    for follower in leads.progress.values():
        replicate(r, leads, follower, effects)
    _keep_own(r, leads, before, now, effects)


def _keep_own(r: Replica, leads: Leadership, before: int, now: Micros, effects: list[Effect]) -> None:
    """Make the new entries durable here, and only then count oneself (a lone office commits at once)."""
    entries = tuple(r.log.entry_at(index) for index in range(before + 1, r.log.last + 1))
    effects.append(Persist(LogRecord(before, entries)))
    leads.matches[leads.my_seat] = r.log.last
    if rules.is_quorum(r.my_bit, r.voters):
        count(r, leads, now, effects)


def _append_entries(r: Replica, previous_index: int, entries: tuple[LogEntry, ...]) -> AppendEntries:
    return AppendEntries(r.term, previous_index, r.log.term_at(previous_index), entries, r.commit)


def _all_in_step(r: Replica, leads: Leadership, before: int) -> bool:
    """True when every follower was sent everything up to `before` and has room for more."""
    for follower in leads.progress.values():
        if not follower.replicating or follower.next != before + 1:
            return False
    # Whoever confirmed least has the fullest window.
    return _window_open(r, min(leads.matches), r.log.last)


def _may_read_ledger(r: Replica, leads: Leadership, follower: Progress) -> bool:
    """True for one that answered lately, while fewer such than allowed are being sent blocks (checklist R-42)."""
    lively = [other for other in leads.progress.values() if other.bit & leads.active]
    under_way = sum(other.waiting and other.next < r.log.first for other in lively)
    return follower in lively and under_way < r.settings.max_ledger_readers


def _window_open(r: Replica, match: int, next_index: int) -> bool:
    """True when a message may leave although `match` to `next_index` are under way (checklist R-27).

    Entries are counted, not messages: a message has at least one, so this limit is the stricter one.
    """
    settings = r.settings
    if next_index - 1 - match >= settings.max_in_flight_entries:
        return False
    return r.log.size_between(match, next_index - 1) < settings.max_in_flight_bytes


def _uncommitted_bytes(r: Replica) -> int:
    return r.log.size_between(r.commit, r.log.last)
