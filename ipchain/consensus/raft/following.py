"""The follower: handles the leader's entries and heartbeats (Raft paper, 5.3, figure 2).

Links may reorder messages. The follower buffers an append that arrives early, and handles it when the gap closes. It
also reports the gap with a refusal, so that the leader repeats a lost append after one round trip, as in etcd. If the
append then arrives twice, it was only late, and the follower waits for twice as many early ones before the next report
(TCP's duplicate-acknowledgement threshold, RFC 3708). Heartbeats reveal the remaining losses, and reset that threshold.

Until its log has matched the leader's once, the follower refuses every mismatch, so that the leader can probe.
"""

from collections.abc import Sequence

from ipchain.consensus.core import Effect, Send, SetTimer
from ipchain.consensus.raft import read_index, reasons, roles, rules
from ipchain.consensus.raft.messages import (
    AppendAccepted,
    AppendEntries,
    AppendRefused,
    ChangeEntry,
    Heartbeat,
    HeartbeatReply,
)
from ipchain.consensus.raft.state import GAP, Replica
from ipchain.foundation.names import Micros, OfficeId


def on_append_entries(r: Replica, now: Micros, sender: OfficeId, message: AppendEntries) -> Sequence[Effect]:
    """Accept entries that match the log, buffer early ones, and refuse the rest with a hint."""
    if message.term < r.term:
        # Reply with our term, so that the outdated leader steps down.
        refused = AppendRefused(r.term, message.previous_index, 0, 0)
        return (Send(sender, refused), r.rejected(sender, message, reasons.STALE_TERM))
    if _is_second_leader(r, sender, message.term):
        return (r.rejected(sender, message, reasons.SECOND_LEADER),)
    if rules.contradicts_committed(r.log, r.commit, message):
        return (r.rejected(sender, message, reasons.CONTRADICTS_COMMITTED),)
    for entry in message.entries:
        if type(entry) is ChangeEntry and not r.index_of.keys() >= {*entry.voters, *entry.outgoing}:
            return (r.rejected(sender, message, reasons.MALFORMED_ENTRIES),)
    effects: list[Effect] = []
    _follow_leader(r, now, effects, sender, message.term)
    if r.log.holds(message.previous_index, message.previous_term):
        if r.reported_gap and message.entries and message.previous_index < r.leader_match_index:
            r.reported_gap = 0
            r.gap_threshold = min(2 * r.gap_threshold, r.settings.max_early_appends)
        _accept(r, effects, sender, message)
        if r.out_of_order_appends:
            _accept_early(r, effects, sender)
    elif (
        0 < r.leader_match_index < message.previous_index and len(r.out_of_order_appends) < r.settings.max_early_appends
    ):
        _buffer_early(r, effects, sender, message)
    else:
        _refuse(r, effects, sender, message)
        effects.append(r.rejected(sender, message, reasons.LOG_MISMATCH))
    return effects


def on_heartbeat(r: Replica, now: Micros, sender: OfficeId, message: Heartbeat) -> Sequence[Effect]:
    """Reply with the verified index, and commit up to the heartbeat's commit index."""
    if message.term < r.term:
        reply = HeartbeatReply(r.term, message.beat, message.expected, 0)
        return (Send(sender, reply), r.rejected(sender, message, reasons.STALE_TERM))
    if _is_second_leader(r, sender, message.term):
        return (r.rejected(sender, message, reasons.SECOND_LEADER),)
    if message.commit > r.log.last:
        return (r.rejected(sender, message, reasons.COMMIT_BEYOND_LOG),)
    effects: list[Effect] = []
    _follow_leader(r, now, effects, sender, message.term)
    if r.leader_match_index < message.expected:
        r.gap_threshold = 1  # a gap has outlasted a heartbeat interval, so it was a loss
    effects.append(Send(sender, HeartbeatReply(r.term, message.beat, message.expected, r.leader_match_index)))
    r.commit_up_to(effects, message.commit)
    if r.reads_awaiting_commit:
        read_index.complete_reads(r, effects)
    return effects


def _is_second_leader(r: Replica, sender: OfficeId, term: int) -> bool:
    """True if another office already leads this term; a term has at most one leader (paper, 5.2)."""
    return term == r.term and r.leader is not None and r.leader != sender


def _follow_leader(r: Replica, now: Micros, effects: list[Effect], leader: OfficeId, term: int) -> None:
    """Follow the leader of this or a newer term, and restart the election timer (paper, 5.2)."""
    if term > r.term:
        roles.enter_newer_term(r, now, effects, term, leader, reasons.LEADER_HEARD)
    elif r.leader is None:
        roles.become_follower(r, now, effects, leader, reasons.LEADER_HEARD)
    r.heard_at = now
    r.election_timer.restart(now, effects)


def _accept(r: Replica, effects: list[Effect], leader: OfficeId, message: AppendEntries) -> None:
    """Persist the new entries, acknowledge them, and advance the commit index."""
    previous, entries = message.previous_index, message.entries
    if entries and (already_stored := rules.missing_from(r.log, previous, entries)) < len(entries):
        r.persist_entries(effects, previous + already_stored, entries[already_stored:])
    verified_index = previous + len(entries)
    match = rules.acknowledged_index(previous, len(entries), r.commit)
    # A commit notice needs no reply unless it verifies more of the log.
    if entries or match > r.leader_match_index:
        r.leader_match_index = max(r.leader_match_index, match)
        # The reply follows the Persist above, so it acknowledges durable entries only.
        effects.append(Send(leader, AppendAccepted(r.term, match)))
    r.commit_up_to(effects, rules.follower_commit(r.commit, message.commit, verified_index))
    if r.reads_awaiting_commit:
        read_index.complete_reads(r, effects)


def _refuse(r: Replica, effects: list[Effect], leader: OfficeId, message: AppendEntries) -> None:
    """Refuse an append, with a hint at where the logs may match."""
    index, term = rules.refusal_hint(r.log, message.previous_index, message.previous_term)
    effects.append(Send(leader, AppendRefused(r.term, message.previous_index, index, term)))


def _buffer_early(r: Replica, effects: list[Effect], leader: OfficeId, message: AppendEntries) -> None:
    """Keep an append until the gap before it closes. Report each gap once."""
    buffered = r.out_of_order_appends.get(message.previous_index)
    # A late commit notice must not replace a newer message with the same previous index.
    if buffered is None or message.entries or message.commit > buffered.commit:
        r.out_of_order_appends[message.previous_index] = message

    if r.reported_gap != r.leader_match_index and len(r.out_of_order_appends) >= r.gap_threshold:
        r.reported_gap = r.leader_match_index
        if r.context.reordering_us:
            effects.append(SetTimer(GAP, r.context.reordering_us))  # the missing append may have been overtaken
        else:
            _refuse(r, effects, leader, message)


def report_gap(r: Replica, effects: list[Effect]) -> None:
    """Tell the leader of a gap that has stayed open for longer than jitter explains."""
    if r.leader is not None and r.out_of_order_appends and r.reported_gap == r.leader_match_index:
        _refuse(r, effects, r.leader, r.out_of_order_appends[min(r.out_of_order_appends)])


def _accept_early(r: Replica, effects: list[Effect], leader: OfficeId) -> None:
    """Accept, in order, the buffered appends that now match the log."""
    for previous in sorted(r.out_of_order_appends):
        if previous > r.leader_match_index:
            return
        message = r.out_of_order_appends.pop(previous)
        if r.log.holds(previous, message.previous_term) and not rules.contradicts_committed(r.log, r.commit, message):
            _accept(r, effects, leader, message)
