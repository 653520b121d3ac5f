"""What a leader does with the answers of its followers, and its heartbeats (Raft paper, 5.2 and 5.3).

Not here: what the answers to heartbeats say to those who read (`reading`).
"""

from collections.abc import Sequence

from ipchain.consensus.core import NOTHING, Broadcast, Effect, Send, SetTimer
from ipchain.consensus.raft import leadership_transfer as handover
from ipchain.consensus.raft import membership_change as changing
from ipchain.consensus.raft import read_index as reading
from ipchain.consensus.raft import reasons, replication, roles, rules
from ipchain.consensus.raft.messages import (
    AppendAccepted,
    AppendEntries,
    AppendRefused,
    Heartbeat,
    HeartbeatReply,
    LedgerWanted,
)
from ipchain.consensus.raft.progress import Leadership, Progress
from ipchain.consensus.raft.state import HEARTBEAT, QUORUM, Replica
from ipchain.names import Micros, OfficeId

Answer = AppendAccepted | AppendRefused | HeartbeatReply | LedgerWanted


def on_append_accepted(r: Replica, now: Micros, sender: OfficeId, message: AppendAccepted) -> Sequence[Effect]:
    """A follower holds more: count, and send it what the window had no room for."""
    leads = r.leads
    if leads is None or message.term != r.term:
        return _not_for_this_leadership(r, now, sender, message)
    if message.match > r.log.last:
        return (r.rejected(sender, message, reasons.MATCH_BEYOND_LOG),)
    follower = leads.progress[sender]
    leads.active |= follower.bit
    return _acknowledged(r, leads, now, follower, message.match)


def on_append_refused(r: Replica, now: Micros, sender: OfficeId, message: AppendRefused) -> Sequence[Effect]:
    """The follower's log does not fit: probe further back. Neither match nor commit moves (R-26)."""
    leads = r.leads
    if leads is None or message.term != r.term:
        return _not_for_this_leadership(r, now, sender, message)
    follower = leads.progress[sender]
    leads.active |= follower.bit
    match, refused = leads.matches[follower.seat], message.previous_index
    late = refused >= follower.next if follower.replicating else refused != follower.next - 1
    if late or refused <= match:
        return (r.rejected(sender, message, reasons.STALE_REFUSAL),)
    follower.replicating = False
    follower.waiting = False
    follower.due = 0
    follower.next = rules.next_after_refusal(r.log, match, refused, message.hint_index, message.hint_term)
    effects: list[Effect] = []
    replication.replicate(r, leads, follower, effects)
    return effects


def on_heartbeat_reply(r: Replica, now: Micros, sender: OfficeId, message: HeartbeatReply) -> Sequence[Effect]:
    """The follower lives. What it has verified counts like an acceptance; what it should have and lacks is resent."""
    leads = r.leads
    if leads is None or message.term != r.term:
        return _not_for_this_leadership(r, now, sender, message)
    if message.verified > r.log.last:
        return (r.rejected(sender, message, reasons.MATCH_BEYOND_LOG),)
    follower = leads.progress[sender]
    leads.active |= follower.bit
    if message.beat > leads.old_beat:
        leads.prompt |= follower.bit
    effects = _acknowledged(r, leads, now, follower, message.verified)
    if leads.rounds and r.leads is leads:
        effects = list(effects)
        reading.heard(r, leads, message.beat, follower.bit, effects)
    lost = rules.append_was_lost(message.expected, message.verified, leads.matches[follower.seat])
    if r.leads is not leads or not lost or message.beat <= follower.resent_at:
        return effects
    repeated: list[Effect] = list(effects)
    replication.repeat(r, leads, follower, repeated)
    return repeated


def on_ledger_wanted(r: Replica, now: Micros, sender: OfficeId, message: LedgerWanted) -> Sequence[Effect]:
    """The follower has forgotten what it said. It counts for nothing, not even as heard, and is sent what is final.

    It may have forgotten that it follows a newer leader: an answer to who reads must not rest on it.
    """
    leads = r.leads
    if leads is None or message.term != r.term:
        return _not_for_this_leadership(r, now, sender, message)
    follower = leads.progress[sender]
    leads.matches[follower.seat] = 0
    follower.replicating = False
    height = message.height
    if height >= r.commit:
        return NOTHING
    final = r.log.stretch(height + 1, r.settings.max_append_bytes)[: r.commit - height]
    return (Send(sender, AppendEntries(r.term, height, r.log.term_at(height), final, r.commit)),)


def send_heartbeats(r: Replica, leads: Leadership, now: Micros, effects: list[Effect]) -> None:
    """One heartbeat to each follower; one object for all when all stand alike (paper, 5.2).

    What waits for offices to catch up is looked at again now and then, that is here.
    """
    leads.beat += 1
    reading.begin_round(r, leads)
    beats: list[tuple[Progress, int, int]] = []
    for follower in leads.progress.values():
        commit = rules.heartbeat_commit(leads.matches[follower.seat], r.commit)
        beats.append((follower, commit, follower.due))
        follower.due = follower.sent
    _, commit, due = beats[0]
    if all(beat[1:] == (commit, due) for beat in beats):
        effects.append(Broadcast(Heartbeat(r.term, leads.beat, commit, due)))
    else:
        effects.extend(Send(f.office, Heartbeat(r.term, leads.beat, commit, due)) for f, commit, due in beats)
    effects.append(SetTimer(HEARTBEAT, r.settings.heartbeat_us))
    for follower in leads.progress.values():
        if follower.next < r.log.first and not follower.waiting:
            replication.replicate(r, leads, follower, effects)
    handover.transfer_to_first_leader(r, leads, now, effects)
    changing.advance_membership_change(r, leads, now, effects)
    leads.ends.append(r.log.last)


def check_quorum(r: Replica, leads: Leadership, now: Micros, effects: list[Effect]) -> None:
    """The leader asks itself whether a majority answered since the last time, and in time; if not, it stops leading.

    Source: dissertation 6.2: a leader steps down when an election timeout passes without a round of heartbeats that a
    majority answered; one that is cut off must not keep its clients waiting. Rounds overlap here, so answers that are
    seconds late still come as often as heartbeats leave. They count only when they answer a heartbeat that left after
    the look before the last; before there was one, nothing can be late.
    A leader that is heard, but late, can still hand over the lead: its last heartbeats keep the others waiting for as
    long as they are under way, and an invitation arrives right behind them.
    """
    if not rules.is_quorum(leads.active, r.voters):
        roles.resign(r, now, effects, reasons.NO_QUORUM)
    elif leads.old_beat and not rules.is_quorum(leads.prompt, r.voters):
        handover.transfer_leadership(r, leads, now, effects, reasons.LATE_QUORUM)
    else:
        leads.look_again()
        effects.append(SetTimer(QUORUM, r.settings.election_timeout_us[0]))


def _acknowledged(r: Replica, leads: Leadership, now: Micros, follower: Progress, match: int) -> Sequence[Effect]:
    """Note the match; a new one may commit something, and makes room for what waits to be sent."""
    was_behind, before = follower.next <= r.log.last, r.commit
    if not replication.acknowledge(r, leads, follower, match):
        return NOTHING
    effects: list[Effect] = []
    if match > r.commit:
        replication.count(r, leads, now, effects)
        if r.commit > before:
            changing.advance_membership_change(r, leads, now, effects)
            if r.leads is not leads:
                return effects
    if leads.heir is not None:
        handover.go_on(r, leads, effects)
    if follower.next <= r.log.last:
        replication.replicate(r, leads, follower, effects)
    elif was_behind and r.commit == before >= leads.first:
        # The follower has just caught up, and got no commit notice while it was behind.
        replication.announce_commit(r, r.commit, (follower,), effects)
    return effects or NOTHING


def _not_for_this_leadership(r: Replica, now: Micros, sender: OfficeId, message: Answer) -> Sequence[Effect]:
    """An answer from a later term ends ours; one from an earlier term, or to a leader no more, is late."""
    if message.term > r.term:
        effects: list[Effect] = []
        roles.enter_newer_term(r, now, effects, message.term, None, reasons.NEWER_TERM_SEEN)
        return effects
    reason = reasons.STALE_TERM if message.term < r.term else reasons.NOT_LEADING
    return (r.rejected(sender, message, reason),)
