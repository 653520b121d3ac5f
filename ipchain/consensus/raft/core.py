"""The Raft replica of one office behind the one interface (Ongaro & Ousterhout 2014; Ongaro's dissertation).

Here inputs are checked and passed to the handler of their kind. What is decided stands in `rules`, what
follows from it in `election`, `following`, `leading`, `replication` and `roles`.

Not here: what happens above the log, such as clients and their numbers (`ipchain.office`).
"""

from collections.abc import Callable, Sequence
from typing import Any, Final

from ipchain.consensus.block_timing import BATCH
from ipchain.consensus.core import NOTHING, CoreStatus, Effect, Message, Seat
from ipchain.consensus.raft import election, following, leading, messages, reasons, replication
from ipchain.consensus.raft import leadership_transfer as handover
from ipchain.consensus.raft import membership_change as changing
from ipchain.consensus.raft import read_index as reading
from ipchain.consensus.raft import validation as form
from ipchain.consensus.raft.election_timer import ELECTION
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.consensus.raft.state import HANDOVER, HEARTBEAT, QUORUM, READ, Replica
from ipchain.errors import invariant
from ipchain.names import Micros, OfficeId

_Check = Callable[[Any], str | None]
_Handler = Callable[[Replica, Micros, OfficeId, Any], Sequence[Effect]]

_HANDLERS: Final[dict[type[Message], tuple[_Check, _Handler]]] = {
    messages.PreVote: (form.check_candidacy, election.on_pre_vote),
    messages.PreVoteReply: (form.ballot, election.on_pre_vote_reply),
    messages.RequestVote: (form.check_candidacy, election.on_request_vote),
    messages.RequestVoteReply: (form.ballot, election.on_request_vote_reply),
    messages.AppendEntries: (form.append_entries, following.on_append_entries),
    messages.AppendAccepted: (form.append_accepted, leading.on_append_accepted),
    messages.AppendRefused: (form.append_refused, leading.on_append_refused),
    messages.Heartbeat: (form.heartbeat, following.on_heartbeat),
    messages.HeartbeatReply: (form.heartbeat_reply, leading.on_heartbeat_reply),
    messages.StandNow: (form.invitation, handover.on_stand_now),
    messages.ClaimLead: (form.check_candidacy, election.on_request_vote),
    messages.ReadIndex: (form.read_index, reading.on_read_index),
    messages.ReadIndexReply: (form.read_index_reply, reading.on_read_index_reply),
    messages.LedgerWanted: (form.ledger_wanted, leading.on_ledger_wanted),
}


class RaftCore:
    """One replica. Implements `ipchain.consensus.core.Core`.

    Raises InvariantViolation when the recovered records contradict each other or the ledger.
    """

    __slots__ = ("_replica",)

    def __init__(self, seat: Seat, settings: RaftSettings) -> None:
        self._replica = Replica(seat, settings)

    @property
    def status(self) -> CoreStatus:
        """Role, term, known leader and commit index. A follower that only reads is an observer."""
        r = self._replica
        role = r.role if r.votes or r.leads is not None else "observer"
        return CoreStatus(role, r.term, r.leader, r.commit)

    def start(self, now: Micros) -> Sequence[Effect]:
        """Wait for a leader. A lone office, or the first leader of a fresh system, campaigns at once."""
        r = self._replica
        effects: list[Effect] = []
        if r.log.changes:
            effects.append(r.voters_told())
        fresh = r.term == 0 and r.log.last == 0
        if not r.peers or (fresh and r.votes and r.me == r.settings.first_leader):
            election.campaign(r, now, effects)
        else:
            r.patience.restart(now, effects)
        return effects

    def request(self, now: Micros) -> Sequence[Effect]:
        """The leader proposes what waits, and lets those vote who are to; everyone else leaves it to the leader."""
        r = self._replica
        if r.leads is None:
            return NOTHING
        effects: list[Effect] = []
        replication.gather(r, r.leads, now, effects)
        changing.advance_membership_change(r, r.leads, now, effects)
        return effects or NOTHING

    def confirm(self, now: Micros, reference: str) -> Sequence[Effect]:
        """As `ipchain.consensus.core.Confirms` says; by a round of heartbeats."""
        return reading.confirm(self._replica, now, reference)

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """Check the message's form, then let its handler answer."""
        r = self._replica
        known = _HANDLERS.get(type(message))
        if known is None:
            return (r.rejected(sender, message, reasons.UNKNOWN_KIND),)
        if sender == r.me or sender not in r.seat_of:
            return (r.rejected(sender, message, reasons.STRANGER),)
        check, handle = known
        reason = check(message)
        if reason is not None:
            return (r.rejected(sender, message, reason),)
        return handle(r, now, sender, message)

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        """A timer of ours ran out. One that belongs to a role no longer held does nothing."""
        r = self._replica
        effects: list[Effect] = []
        leads = r.leads
        match timer:
            case "election" if leads is None:
                election.no_leader_heard(r, now, effects)
            case "heartbeat" if leads is not None:
                leading.send_heartbeats(r, leads, now, effects)
            case "batch" if leads is not None:
                leads.batch_timer = False
                replication.propose(r, leads, now, effects)
            case "quorum" if leads is not None:
                leading.check_quorum(r, leads, now, effects)
            case "handover" if leads is not None:
                handover.give_up(r, leads, now, effects)
            case "read":
                reading.ask_again(r, effects)
            case _:
                invariant(
                    timer in {ELECTION, HEARTBEAT, BATCH, QUORUM, HANDOVER, READ}, "raft.known-timer", timer=timer
                )
        return effects
