"""Linearizable reads without a log entry ("ReadIndex", dissertation 6.4).

The reading office asks the leader. The leader notes its commit index and confirms that it still leads: a majority must
answer a heartbeat sent after the request. The office answers the read once its ledger reaches that index. A deposed
leader gets no such majority, so no read is stale.

A read waits for the next heartbeat, so it costs only a request and a reply. A leader that steps down drops its reads;
the reader retries.

Not here: leases (dissertation 6.4.1). They rely on clocks, and a paused office would serve stale reads.
"""

from collections.abc import Sequence

from ipchain.consensus.core import NOTHING, Effect, Observe, Send, SetTimer
from ipchain.consensus.raft import reasons, rules
from ipchain.consensus.raft.messages import ReadIndex, ReadIndexReply
from ipchain.consensus.raft.progress import Leadership, Round
from ipchain.consensus.raft.state import READ, Replica
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import CopyConfirmed


def confirm(r: Replica, now: Micros, reference: str) -> Sequence[Effect]:
    """Start a read. A `CopyConfirmed` event follows once the ledger has every block that is final now."""
    if reference in r.pending_reads.values():
        return NOTHING
    # Number reads by the time, so that a reply from before a restart cannot match.
    r.last_read_number = max(now, r.last_read_number + 1)
    r.pending_reads[r.last_read_number] = reference
    effects: list[Effect] = []
    request_indices(r, effects)
    return effects


def request_indices(r: Replica, effects: list[Effect]) -> None:
    """Request a read index for every read without one; the timer repeats this."""
    if not r.pending_reads:
        return
    effects.append(SetTimer(READ, r.settings.election_timeout_us[0]))
    # An index beyond the log may be that of an entry which was lost with its leader; an idle ledger never reaches it.
    waiting = {number for index, number in r.reads_awaiting_commit if index <= r.log.last}
    for number in [number for number in r.pending_reads if number not in waiting]:
        if r.leadership is not None:
            _queue_read(r, r.leadership, r.me, number, effects)
        elif r.leader is not None:
            effects.append(Send(r.leader, ReadIndex(r.term, number)))


def on_read_index(r: Replica, _now: Micros, sender: OfficeId, message: ReadIndex) -> Sequence[Effect]:
    """Queue a follower's read for the next heartbeat, if this office leads that term."""
    if r.leadership is None or message.term != r.term:
        reason = reasons.NOT_LEADING if message.term >= r.term else reasons.STALE_TERM
        return (r.rejected(sender, message, reason),)
    effects: list[Effect] = []
    _queue_read(r, r.leadership, sender, message.number, effects)
    return effects or NOTHING


def on_read_index_reply(r: Replica, _now: Micros, sender: OfficeId, message: ReadIndexReply) -> Sequence[Effect]:
    """Handle a read index. It stays valid in later terms."""
    if message.number not in r.pending_reads:
        return (r.rejected(sender, message, reasons.READ_SETTLED),)
    effects: list[Effect] = []
    _complete_at(r, message.number, message.index, effects)
    return effects or NOTHING


def begin_round(r: Replica, leadership: Leadership) -> None:
    """Attach the queued reads to the heartbeat that is about to be sent."""
    if leadership.queued_reads:
        leadership.rounds.append(
            Round(
                leadership.beat,
                rules.read_index(r.commit, leadership.first_index_of_term),
                tuple(leadership.queued_reads),
                r.my_bit,
            )
        )
        leadership.queued_reads.clear()


def on_heartbeat_reply(r: Replica, leadership: Leadership, beat: int, bit: int, effects: list[Effect]) -> None:
    """Count a heartbeat reply for its round and all earlier ones; answer the rounds that have a quorum."""
    for read_round in [read_round for read_round in leadership.rounds if rules.answers_round(read_round.beat, beat)]:
        read_round.heard |= bit
        if rules.is_quorum(read_round.heard, r.voters):
            leadership.rounds.remove(read_round)
            for office, number in read_round.readers:
                _send_index(r, office, number, read_round.index, effects)


def complete_reads(r: Replica, effects: list[Effect]) -> None:
    """Complete the reads whose index the ledger has reached."""
    waiting, r.reads_awaiting_commit = r.reads_awaiting_commit, []
    for index, number in waiting:
        _complete_at(r, number, index, effects)


def _queue_read(r: Replica, leadership: Leadership, office: OfficeId, number: int, effects: list[Effect]) -> None:
    """Queue a read for the next heartbeat. A sole voter answers at once."""
    if rules.is_quorum(r.my_bit, r.voters):
        _send_index(r, office, number, rules.read_index(r.commit, leadership.first_index_of_term), effects)
    elif (office, number) not in leadership.queued_reads:
        leadership.queued_reads.append((office, number))


def _send_index(r: Replica, office: OfficeId, number: int, index: int, effects: list[Effect]) -> None:
    if office == r.me:
        _complete_at(r, number, index, effects)
    else:
        effects.append(Send(office, ReadIndexReply(r.term, number, index)))


def _complete_at(r: Replica, number: int, index: int, effects: list[Effect]) -> None:
    """Complete a read now, or when the ledger reaches its index."""
    if number not in r.pending_reads:
        return
    if r.commit >= index:
        effects.append(Observe(CopyConfirmed(r.me, r.pending_reads.pop(number), r.commit)))
    elif (index, number) not in r.reads_awaiting_commit:
        r.reads_awaiting_commit.append((index, number))
