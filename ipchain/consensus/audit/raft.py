"""Audits one office against the rules of Raft.

For each input, `begin_input` works out what the rules permit and require. The effects are then checked against the
permissions, and `check_obligations` checks the requirements. A log index is also a ledger height, so `height` is the
commit index.
Source: Raft paper, figure 2 and section 6; dissertation 3.10 (transfer), 4.2.3 and 9.6 (pre-votes), 6.2 and 6.4.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, Final

from ipchain.consensus.audit.auditor import Auditor, BrokenRule, GroundTruth, require
from ipchain.consensus.core import Commit, CoreContext, CoreStatus, Message, Record
from ipchain.consensus.raft.election_timer import ELECTION
from ipchain.consensus.raft.messages import (
    LARGEST_NUMBER,
    MESSAGE_KINDS,
    AppendAccepted,
    AppendEntries,
    AppendRefused,
    ChangeEntry,
    EntriesRequest,
    HardState,
    Heartbeat,
    HeartbeatReply,
    LogEntry,
    LogRecord,
    NewStoreVote,
    PreVote,
    PreVoteReply,
    ReadIndex,
    ReadIndexReply,
    RequestVote,
    RequestVoteReply,
    TimeoutNow,
    TransferRequestVote,
)
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.consensus.raft.state import HANDOVER, HEARTBEAT, QUORUM
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import CopyConfirmed, Event, LeaderChosen, SteppedDown, VotersChanged

VoterGroups = tuple[tuple[OfficeId, ...], ...]
"""The voters of a configuration: one group or, during joint consensus, the new group and the outgoing one."""


@dataclass(slots=True)
class TermState:
    """What an office has learnt in its current term."""

    # As a candidate:
    voters: set[OfficeId] = field(default_factory=set)
    marked_voters: set[OfficeId] = field(default_factory=set)  # those of them with a new store

    # As a follower:
    leader_entries: dict[int, LogEntry] = field(default_factory=dict)  # the leader's entries, by index
    leader_log_terms: dict[int, int] = field(default_factory=dict)  # the terms in the leader's log, by index
    verified_index: int = 0  # the highest index that is known to match the leader's log
    leader_commit_index: int = 0  # the highest commit index that the leader has announced

    # As the leader:
    first_index: int = 0  # the index of its first entry of this term
    heartbeat_number: int = 0  # the number of its latest heartbeat
    match_indexes: dict[OfficeId, int] = field(default_factory=dict)  # each follower's match index
    acknowledged_heartbeats: dict[OfficeId, int] = field(
        default_factory=dict
    )  # the latest heartbeat that each follower answered
    responsive_followers: set[OfficeId] = field(default_factory=set)  # who has replied since the last quorum check
    # For each follower's read, by sender and number: the heartbeat and the lowest valid read index when it arrived.
    follower_reads: dict[tuple[OfficeId, int], tuple[int, int]] = field(default_factory=dict)
    idle_us: Micros = 0  # how long it has had pending entries without proposing them


def _remove_mark(vote: NewStoreVote) -> PreVoteReply | RequestVoteReply:
    reply_type = PreVoteReply if vote.is_pre_vote else RequestVoteReply
    return reply_type(vote.term, granted=True)


class RaftAuditor(Auditor):
    """Rebuilds the office's term, vote, log and role, and checks its records, messages and commits against them."""

    __slots__ = (
        "_configurations", "_election_reset_at", "_grants_vote", "_has_lost_votes", "_is_candidate", "_is_leader",
        "_is_quorum_alone", "_leader", "_leader_heard_at", "_log", "_marked_pre_votes", "_max_election_us",
        "_min_election_us", "_must_answer", "_must_campaign", "_must_step_down", "_peers", "_pre_votes",
        "_read_indexes", "_reads", "_reported_voters", "_required_commit", "_required_term", "_settings", "_term",
        "_term_before", "_term_state", "_voted_for",
    )  # fmt: skip

    def __init__(self, context: CoreContext, circumstances: GroundTruth, settings: RaftSettings) -> None:
        super().__init__(context, circumstances)
        self._settings = settings
        self._min_election_us, self._max_election_us = settings.election_timeout_us

        members = context.roster.at(0)
        self._peers = {office for office in members.everyone if office != self.me}
        self._configurations: list[tuple[int, VoterGroups]] = [(0, (members.offices,))]
        """Each configuration in the log, with the index of its entry. The last one is in force."""
        self._reported_voters: VoterGroups = (members.offices,)
        """The groups whose votes the core says that it counts."""
        self._is_quorum_alone = self._is_quorum({self.me})

        self._term = 0
        self._term_state = TermState()
        self._voted_for: OfficeId | None = None
        self._log: list[LogEntry] = []
        self._leader: OfficeId | None = None
        self._is_leader = False
        self._is_candidate = False
        self._pre_votes: set[OfficeId] | None = None
        """Who has granted a pre-vote; None unless a pre-vote round is open."""
        self._marked_pre_votes: set[OfficeId] = set()
        self._has_lost_votes = context.has_lost_votes
        self._election_reset_at = 0
        """When the election timer last had to restart."""
        self._leader_heard_at = 0
        self._reads: dict[str, tuple[int, int]] = {}
        """The term and the heartbeat at the start of each of the office's own reads."""
        self._read_indexes: dict[str, int] = {}

        # What the current input permits and requires; `begin_input` resets these.
        self._term_before = 0
        self._grants_vote = self._must_answer = self._must_step_down = self._must_campaign = False
        self._required_term = self._required_commit = 0

    def apply_record(self, record: Record) -> None:
        """Apply a stored term and vote, or stored log entries."""
        if type(record) is HardState:
            if record.term > self._term:
                self._term_state = TermState()
                self._pre_votes = None
                self._is_candidate = False
                self._leader = None
                message = self.message
                if isinstance(message, Heartbeat | AppendEntries) and message.term == record.term:
                    self._record_leader_message(message)  # the message of a new leader counts once its term is durable
            self._term = record.term
            self._voted_for = record.voted_for
        elif type(record) is LogRecord:
            self._log[record.previous_index :] = record.entries
            if not record.entries:  # it ends the records of a backup
                self._has_lost_votes = self.context.has_lost_votes
            elif record.entries[-1].term == self._term:
                self._has_lost_votes = False
            while self._configurations[-1][0] > record.previous_index:
                self._configurations.pop()
                self._is_quorum_alone = self._is_quorum({self.me})
            for index, entry in enumerate(record.entries, record.previous_index + 1):
                if type(entry) is ChangeEntry:
                    groups = tuple(group for group in (entry.voters, entry.outgoing) if group)
                    self._configurations.append((index, groups))
                    self._is_quorum_alone = self._is_quorum({self.me})

    # ---- what the input permits and requires -----------------------------------------------------

    def begin_input(self) -> None:
        """Work out the response that figure 2 of the paper prescribes for this input."""
        self._term_before = self._term
        self._grants_vote = self._must_answer = self._must_step_down = self._must_campaign = False
        self._required_term = self._required_commit = 0

        if self.message is not None:
            if handler := self._HANDLERS.get(type(self.message)):
                handler(self, self.message)
        elif self.read_reference:
            self._reads.setdefault(self.read_reference, (self._term, self._term_state.heartbeat_number))
        elif self.expired_timer == QUORUM and self._is_leader:
            self._must_step_down = not self._is_quorum({self.me, *self._term_state.responsive_followers})
            self._term_state.responsive_followers.clear()
        elif self.is_start:
            self._election_reset_at = self.now

    def _on_leader_message(self, message: AppendEntries | Heartbeat) -> None:
        if message.term < self._term:
            self._must_answer = True
            return
        self._required_term = message.term
        self._election_reset_at = self._leader_heard_at = self.now
        self._pre_votes = None
        self._is_candidate = False

        if not isinstance(message, AppendEntries):
            self._must_answer = True
            self._required_commit = message.commit
        elif self._has_entry(message.previous_index, message.previous_term):
            self._must_answer = True
            self._required_commit = min(message.commit, message.previous_index + len(message.entries))
        if message.term == self._term:
            self._record_leader_message(message)

    def _record_leader_message(self, message: AppendEntries | Heartbeat) -> None:
        self._leader = self.sender
        state = self._term_state
        state.leader_commit_index = max(state.leader_commit_index, message.commit)
        if not isinstance(message, AppendEntries):
            state.verified_index = max(state.verified_index, message.commit)
            return

        state.leader_log_terms[message.previous_index] = message.previous_term
        for index, entry in enumerate(message.entries, message.previous_index + 1):
            state.leader_entries[index] = entry
            state.leader_log_terms[index] = entry.term

    def _on_acknowledgement(self, message: AppendAccepted | HeartbeatReply) -> None:
        self._required_term = message.term
        if not self._is_leader or message.term != self._term:
            return

        state = self._term_state
        sender = self.sender
        state.responsive_followers.add(sender)
        match_index = message.match if isinstance(message, AppendAccepted) else message.verified
        if match_index > state.match_indexes.get(sender, 0):
            state.match_indexes[sender] = match_index
            if match_index > self.height:
                self._required_commit = self._find_quorum_index()
        if type(message) is HeartbeatReply:
            if message.beat > state.acknowledged_heartbeats.get(sender, 0):
                state.acknowledged_heartbeats[sender] = message.beat
            self._confirm_own_reads()

    def _on_refusal(self, message: AppendRefused | EntriesRequest) -> None:
        self._required_term = message.term
        if not self._is_leader or message.term != self._term:
            return
        if type(message) is EntriesRequest:
            self._term_state.match_indexes[self.sender] = 0
        else:
            self._term_state.responsive_followers.add(self.sender)

    def _confirm_own_reads(self) -> None:
        """Give a read index to each of the leader's own reads whose leadership a quorum has confirmed since."""
        for reference, (term, beat) in self._reads.items():
            if self._has_quorum_after(beat if term == self._term else 0):
                first_index = self._term_state.first_index
                self._read_indexes[reference] = min(first_index, self._read_indexes.get(reference, first_index))

    def _on_vote_request(self, message: PreVote | RequestVote | TransferRequestVote) -> None:
        """Work out whether the office must grant this vote or pre-vote, refuse it, or may ignore it."""
        if message.term < self._term:
            self._must_answer = True
            return

        is_newer = message.term > self._term
        has_live_leader = self._is_leader or (
            self._leader is not None and self.now - self._leader_heard_at < self._min_election_us
        )
        is_ignored_under_live_leader = type(message) is PreVote or (
            type(message) is RequestVote and is_newer and self._settings.check_quorum
        )
        if has_live_leader and is_ignored_under_live_leader:
            self._must_answer = False
            return

        if type(message) is not PreVote:
            self._required_term = message.term
        can_vote = is_newer or self._voted_for == self.sender or (self._voted_for is None and self._leader is None)
        self._must_answer = self._grants_vote = (
            can_vote and (message.last_term, message.last_index) >= self._last_log_position
        )

    def _on_vote_reply(self, message: PreVoteReply | RequestVoteReply) -> None:
        if not message.granted:
            self._required_term = message.term
        elif type(message) is RequestVoteReply:
            if message.term == self._term:
                self._term_state.voters.add(self.sender)
        elif self._pre_votes is not None and message.term == self._term + 1:
            self._pre_votes.add(self.sender)
            self._must_campaign = self._has_won(self._pre_votes, self._marked_pre_votes)

    def _on_new_store_vote(self, message: NewStoreVote) -> None:
        if message.term == self._term + message.is_pre_vote:
            marked_voters = self._marked_pre_votes if message.is_pre_vote else self._term_state.marked_voters
            marked_voters.add(self.sender)
        self._on_vote_reply(_remove_mark(message))

    def _on_timeout_now(self, message: TimeoutNow) -> None:
        self._must_campaign = (message.term, self.sender) == (self._term, self._leader) and self._is_eligible

    def _on_read_request(self, message: ReadIndex) -> None:
        if self._is_leader and message.term == self._term:
            state = self._term_state
            state.follower_reads.setdefault(
                (self.sender, message.number), (state.heartbeat_number, max(self.height, state.first_index))
            )

    def _on_read_reply(self, message: ReadIndexReply) -> None:
        for reference in self._reads:
            self._read_indexes[reference] = min(message.index, self._read_indexes.get(reference, message.index))

    _HANDLERS: Final[Mapping[type, Callable[[Any, Any], None]]] = {
        **dict.fromkeys((AppendEntries, Heartbeat), _on_leader_message),
        **dict.fromkeys((AppendAccepted, HeartbeatReply), _on_acknowledgement),
        **dict.fromkeys((AppendRefused, EntriesRequest), _on_refusal),
        **dict.fromkeys((PreVote, RequestVote, TransferRequestVote), _on_vote_request),
        **dict.fromkeys((PreVoteReply, RequestVoteReply), _on_vote_reply),
        TimeoutNow: _on_timeout_now,
        NewStoreVote: _on_new_store_vote,
        ReadIndex: _on_read_request,
        ReadIndexReply: _on_read_reply,
    }

    # ---- effects ---------------------------------------------------------------------------------

    def check_record(self, record: Record) -> None:
        """Check a new term, a vote, or entries."""
        if type(record) is LogRecord:
            still_leads = self._is_leader and self._term == self._term_before  # a newer term may precede `SteppedDown`
            if still_leads or self._is_elected:
                self._check_leader_entries(record)
            else:
                self._check_follower_entries(record)
        elif type(record) is HardState:
            self._check_term_and_vote(record)

    def _check_term_and_vote(self, record: HardState) -> None:
        if record.term > self._term and record.voted_for == self.me:
            is_invited = type(self.message) is TimeoutNow and self._may_campaign
            has_timed_out = self._is_overdue and (not self._settings.pre_vote or self._is_quorum_alone)
            is_initial_leader = self.is_start and (
                not self._peers or (self._term, self._settings.first_leader) == (0, self.me)
            )
            has_reason = (
                self._must_campaign
                or has_timed_out
                or is_initial_leader
                or (is_invited and self.sender == self._leader)
            )
            may_stand = has_reason and not self._has_lost_votes
            require(may_stand and record.term == self._term + 1, "raft.campaign-needs-a-reason")
            self._election_reset_at = self.now
            return

        is_justified_term = record.term in {self._term, self._required_term}
        require(is_justified_term and record.term >= self._term, "raft.term-needs-a-reason")
        existing_vote = self._voted_for if record.term == self._term else None
        require(record.voted_for == (self.sender if self._grants_vote else existing_vote), "raft.vote-needs-a-reason")

    def _check_leader_entries(self, record: LogRecord) -> None:
        are_of_own_term = all(entry.term == self._term for entry in record.entries)
        require(record.previous_index == len(self._log) and are_of_own_term, "raft.leader-only-appends")
        require(HANDOVER not in self.running_timers, "raft.transfer-holds-proposals-back")
        self._term_state.idle_us = 0

        configuration_index, groups = self._configurations[-1]
        for entry in record.entries:
            if type(entry) is ChangeEntry:
                is_last_change_committed = configuration_index <= self.height
                has_committed_in_term = self._has_entry(self.height, self._term)
                require(is_last_change_committed and has_committed_in_term, "raft.one-change-at-a-time")

                begins_joint_consensus = (entry.outgoing,) == groups
                ends_joint_consensus = (entry.voters, entry.outgoing) == (groups[0], ())
                require(begins_joint_consensus or ends_joint_consensus, "raft.change-is-joint")

    def _check_follower_entries(self, record: LogRecord) -> None:
        previous_index = record.previous_index
        indexes = range(previous_index + 1, previous_index + 1 + len(record.entries))
        leader_entries = map(self._term_state.leader_entries.get, indexes)
        if list(leader_entries) != list(record.entries) or not self._matches_leader_log(previous_index):
            raise BrokenRule("raft.log-follows-the-leader")
        if previous_index != len(self._log):
            require(
                previous_index >= self.height and not self._matches_leader_log(previous_index + 1),
                "raft.truncation-needs-a-conflict",
            )

    def check_message(self, to: OfficeId | None, message: Message) -> None:
        """Check a message against the durable state. A leader may send entries before they are durable."""
        if type(message) is Heartbeat or type(message) is AppendEntries:
            if not self._term_before <= message.term <= self._term:
                raise BrokenRule("raft.message-has-the-durable-term")
        elif type(message) is AppendAccepted or type(message) is HeartbeatReply:
            if not self._term_before <= message.term <= self._term:
                raise BrokenRule("raft.message-has-the-durable-term")
            match_index = message.match if isinstance(message, AppendAccepted) else message.verified
            if not self._matches_leader_log(match_index):
                raise BrokenRule("raft.acknowledges-what-matches")
            self._term_state.verified_index = max(self._term_state.verified_index, match_index)
        elif type(message) in MESSAGE_KINDS:  # not a plugin's own
            self._check_other_message(to, message)

    def _check_other_message(self, to: OfficeId | None, message: Message) -> None:
        if type(message) is NewStoreVote:
            require(self._has_lost_votes, "raft.new-store-marks-its-vote")
            message = _remove_mark(message)
        elif getattr(message, "granted", False):
            require(not self._has_lost_votes, "raft.new-store-marks-its-vote")

        term = getattr(message, "term", 0)
        if type(message) is PreVote:
            is_repeat = any(type(earlier) is PreVote for _, earlier in self.outbox[:-1])
            require((is_repeat or self._is_overdue) and term == self._term + 1, "raft.pre-vote-needs-a-timeout")
            self._pre_votes = {self.me}
            self._marked_pre_votes = set()
            self._leader = None
            self._is_candidate = False
            self._election_reset_at = self.now
        elif type(message) is PreVoteReply and message.granted:
            require(self._grants_vote and term == getattr(self.message, "term", 0), "raft.pre-vote-needs-a-reason")
        else:
            require(self._term_before <= term <= self._term, "raft.message-has-the-durable-term")

        if type(message) is PreVote or type(message) is RequestVote or type(message) is TransferRequestVote:
            require((message.last_term, message.last_index) == self._last_log_position, "raft.candidate-shows-its-log")
            self._is_candidate = type(message) is not PreVote
        elif type(message) is RequestVoteReply and message.granted:
            require(self._grants_vote and self._voted_for == to, "raft.vote-is-durable")
            self._election_reset_at = self.now
            self._leader = None
            self._pre_votes = None
        elif type(message) is ReadIndexReply and to is not None:
            beat, min_index = self._term_state.follower_reads.get(
                (to, message.number), (self._term_state.heartbeat_number, 0)
            )
            require(message.index >= min_index and self._has_quorum_after(beat), "raft.read-needs-a-quorum")

    def check_commit(self, commit: Commit) -> None:
        """Check a commit against the followers' acknowledgements or, on a follower, the leader's commit index."""
        if self._leader == self.me or self._is_quorum_alone:
            require(commit.height <= self._find_quorum_index(), "raft.commit-needs-a-quorum")
        elif commit.height > min(self._term_state.leader_commit_index, self._term_state.verified_index):
            raise BrokenRule("raft.follower-commits-what-is-verified")

    def check_event(self, event: Event) -> None:
        """Check the start of a leadership and the end of a read, and record a step-down or a change of voters."""
        if type(event) is LeaderChosen:
            require(self._is_elected, "raft.leader-needs-a-quorum")
            self._is_leader = True
            self._is_candidate = False
            self._leader = self.me
            self._term_state.first_index = 1 + sum(entry.term < self._term for entry in self._log)
        elif type(event) is SteppedDown:
            self._is_leader = False
            self._election_reset_at = self.now
            if self._leader == self.me:
                self._leader = None
            self._term_state.voters.clear()
        elif type(event) is VotersChanged:
            self._reported_voters = tuple(group for group in (event.voters, event.outgoing) if group)
        elif type(event) is CopyConfirmed and not any(map(self._is_sole_voter, range(len(self._configurations)))):
            if type(self.message) is HeartbeatReply:
                self._confirm_own_reads()
            self._reads.pop(event.reference, None)
            require(self._read_indexes.pop(event.reference, self.height + 1) <= self.height, "raft.read-needs-an-index")

    # ---- obligations -----------------------------------------------------------------------------

    def check_obligations(self, status: CoreStatus) -> None:
        """Check the responses that were required, the timers, and the messages of a leader."""
        if self._term < self._required_term:
            raise BrokenRule("raft.newer-term-is-entered")
        if self.height < self._required_commit:
            raise BrokenRule("raft.commits-what-is-due")
        if status.round != self._term or (status.role == "leader") != self._is_leader:
            raise BrokenRule("raft.state-is-the-durable-one")
        if self._reported_voters != self._configurations[-1][1]:
            raise BrokenRule("raft.voters-follow-the-log")
        if self._must_campaign and self._term <= self._term_before:
            raise BrokenRule("raft.campaigns-when-due")
        if self._must_answer:
            self._check_answer(self.message)

        if self._is_leader:
            self._check_leader()
        elif ELECTION not in self.running_timers:
            raise BrokenRule("raft.election-timer-runs")
        elif self._is_candidate and self._is_elected:
            raise BrokenRule("raft.quorum-makes-a-leader")
        elif (
            self.expired_timer == ELECTION
            and self.now - self._election_reset_at >= self._max_election_us
            and self._is_eligible
        ):
            raise BrokenRule("raft.campaigns-after-its-timeout")

        for to, message in self.outbox:
            if type(message) is Heartbeat:
                self._check_heartbeat(to, message)
            elif type(message) is AppendEntries:
                self._check_append(to, message)
            elif type(message) is TimeoutNow and self._is_leader and to is not None:
                require(self._term_state.match_indexes.get(to, 0) >= len(self._log), "raft.transferee-is-up-to-date")

    def _check_answer(self, message: Any) -> None:
        if message.term < self._term_before:
            require(self.outbox, "raft.old-term-is-answered")
        elif type(message) is AppendEntries:
            is_answered = not message.entries or self.has_sent(AppendAccepted)
            if not is_answered or not self._matches_leader_log(message.previous_index + len(message.entries)):
                raise BrokenRule("raft.matching-entries-are-accepted")
        elif type(message) is Heartbeat:
            require(self.has_sent(HeartbeatReply), "raft.heartbeat-is-answered")
        else:
            is_granted = any(getattr(reply, "granted", False) for _, reply in self.outbox)
            require(is_granted or self.has_sent(NewStoreVote), "raft.vote-is-granted")

    def _check_leader(self) -> None:
        state = self._term_state
        settings = self._settings
        if self._reads and self.effects and type(self.message) is HeartbeatReply:
            self._confirm_own_reads()  # the reply may have changed the voters
        if self._must_step_down:
            raise BrokenRule("raft.leader-without-quorum-steps-down")
        if not self._log or self._log[-1].term != self._term:
            raise BrokenRule("raft.leader-begins-with-an-entry")

        timers = self.running_timers
        has_heartbeat_timer = HEARTBEAT in timers and timers[HEARTBEAT] <= settings.heartbeat_interval_us
        lacks_quorum_timer = settings.check_quorum and QUORUM not in timers
        if self._peers and (lacks_quorum_timer or not has_heartbeat_timer):
            raise BrokenRule("raft.leader-timers-run")
        if self.expired_timer != HEARTBEAT:
            return

        recipients = {to for to, message in self.outbox if type(message) is Heartbeat}
        require(None in recipients or recipients == self._peers, "raft.heartbeat-reaches-all")
        require(self._is_voter(-1) or self._configurations[-1][0] > self.height, "raft.removed-leader-steps-down")

        could_propose = self.height == len(self._log) and self.has_pending_entries and HANDOVER not in timers
        if could_propose and self.wall_time - self._log[-1].batch.proposed_at >= settings.block_interval_us:
            state.idle_us += self.expired_timer_us
            require(
                state.idle_us <= settings.block_interval_us + 2 * settings.heartbeat_interval_us, "raft.leader-proposes"
            )
        else:
            state.idle_us = 0

    def _check_heartbeat(self, to: OfficeId | None, message: Heartbeat) -> None:
        state = self._term_state
        if not state.first_index or message.commit > self.height:
            raise BrokenRule("raft.leader-tells-what-is-committed")
        state.heartbeat_number = max(state.heartbeat_number, message.beat)
        for peer in self._peers if to is None else (to,):
            if message.commit > state.match_indexes.get(peer, 0):
                raise BrokenRule("raft.heartbeat-commits-what-matches")

    def _check_append(self, to: OfficeId | None, message: AppendEntries) -> None:
        state = self._term_state
        previous_index = message.previous_index
        require(state.first_index and message.commit <= self.height, "raft.leader-tells-what-is-committed")
        is_from_own_log = self._log[previous_index : previous_index + len(message.entries)] == list(message.entries)
        require(is_from_own_log and self._has_entry(previous_index, message.previous_term), "raft.leader-sends-its-log")
        for peer in self._peers if to is None else (to,):
            if previous_index < state.match_indexes.get(peer, 0) and type(self.message) is not EntriesRequest:
                raise BrokenRule("raft.match-index-only-grows")

    # ---- derived state ---------------------------------------------------------------------------

    @property
    def _last_log_position(self) -> tuple[int, int]:
        """The term and the index of the last log entry."""
        return (self._log[-1].term if self._log else 0), len(self._log)

    def _has_entry(self, index: int, term: int) -> bool:
        return index == 0 or (index <= len(self._log) and self._log[index - 1].term == term)

    def _matches_leader_log(self, index: int) -> bool:
        """Return whether the durable log is known to equal the leader's up to this index."""
        return index <= self.height or (
            index <= len(self._log) and self._log[index - 1].term == self._term_state.leader_log_terms.get(index)
        )

    def _is_quorum(self, offices: set[OfficeId]) -> bool:
        return all(2 * len(offices.intersection(group)) > len(group) for group in self._configurations[-1][1])

    @property
    def _is_elected(self) -> bool:
        is_unopposed = self._voted_for == self.me and self._leader in (None, self.me)
        return is_unopposed and self._has_won({self.me, *self._term_state.voters}, self._term_state.marked_voters)

    def _has_won(self, voters: set[OfficeId], marked_voters: set[OfficeId]) -> bool:
        """Return whether these are a quorum, and either all offices, or no majority lies outside the unmarked ones."""
        if not self._is_quorum(voters):
            return False
        if voters >= self._peers:
            return True
        groups = self._configurations[-1][1]
        unmarked_voters = voters - marked_voters
        return all(2 * len(unmarked_voters.intersection(group)) >= len(group) for group in groups)

    @property
    def _is_eligible(self) -> bool:
        """True for a voter that has not lost its votes."""
        return self._is_voter(-1) and not self._has_lost_votes

    def _is_voter(self, position: int) -> bool:
        """Return whether the office votes in the configuration at this position; -1 is the one in force."""
        return any(self.me in group for group in self._configurations[position][1])

    def _is_sole_voter(self, position: int) -> bool:
        return self._configurations[position][1] == ((self.me,),)

    @property
    def _may_campaign(self) -> bool:
        """True for a voter, and for a former one whose removal is not committed (dissertation 4.2.2)."""
        if self._has_lost_votes:
            return False
        return self._is_voter(-1) or (self._configurations[-1][0] > self.height and self._is_voter(-2))

    @property
    def _is_overdue(self) -> bool:
        return (
            self.expired_timer == ELECTION
            and self.has_waited(self._election_reset_at, self._min_election_us)
            and self._may_campaign
        )

    def _find_quorum_index(self) -> Height:
        """Find the highest index that a majority of every group holds. Return 0 unless its entry is of this term."""
        matches = self._term_state.match_indexes | {self.me: len(self._log)}
        quorum_index = LARGEST_NUMBER
        for group in self._configurations[-1][1]:
            match_indexes = sorted([matches.get(office, 0) for office in group])
            quorum_index = min(quorum_index, match_indexes[(len(group) - 1) // 2])
        return quorum_index if self._has_entry(quorum_index, self._term) else 0

    def _has_quorum_after(self, beat: int) -> bool:
        """Return whether a quorum has answered a heartbeat later than this one."""
        followers = [
            office for office, answered_beat in self._term_state.acknowledged_heartbeats.items() if answered_beat > beat
        ]
        return self._is_quorum({self.me, *followers})
