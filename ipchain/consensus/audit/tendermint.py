"""Audits one office's Tendermint core: each step that it takes must be allowed, and each required step taken.

Source: arXiv 1807.04938, Algorithm 1. Comments such as "line 36" refer to that algorithm. A polka is a quorum of
prevotes for one value in one round. A violation raises `BrokenRule`; `Auditor` describes the order of the calls.
"""

from collections import defaultdict
from collections.abc import Iterable
from typing import Any, Final

from ipchain.consensus.audit.auditor import Auditor, BrokenRule, GroundTruth, require
from ipchain.consensus.block_timing import AHEAD_US
from ipchain.consensus.core import Commit, CoreContext, CoreStatus, Message, Record
from ipchain.consensus.tendermint import statements
from ipchain.consensus.tendermint.messages import (
    NIL,
    BlockRequest,
    CommitCertificate,
    Polka,
    Precommit,
    Prevote,
    Proposal,
    Status,
)
from ipchain.consensus.tendermint.proposer_rotation import ProposerRotation
from ipchain.consensus.tendermint.records import LockRecord, NilPrecommitRecord, PrevoteRecord, ProposalRecord
from ipchain.consensus.tendermint.settings import TendermintSettings
from ipchain.consensus.tendermint.timeouts import BODY, NEXT, PRECOMMIT, PREVOTE, PROPOSE
from ipchain.consensus.tendermint.votes import ROUNDS_KEPT
from ipchain.foundation.names import Digest, Height, Micros, OfficeId
from ipchain.foundation.trace import Event, RoundEntered

VotersByValue = defaultdict[tuple[type, int, Digest | None], set[OfficeId]]
"""The voters by vote type, round and value. The value None collects all voters of that type and round."""

_COUNTED_MESSAGES: Final = frozenset((Prevote, Precommit, Proposal, Polka))


class HeightMessages:
    """The proposals and votes for one height, valid or not."""

    __slots__ = ("highest_round_by_sender", "proposals", "votes")

    def __init__(self) -> None:
        self.votes: VotersByValue = defaultdict(set)
        self.proposals: defaultdict[tuple[int, OfficeId], list[Proposal]] = defaultdict(list)
        self.highest_round_by_sender: dict[OfficeId, int] = {}


class TendermintAuditor(Auditor):
    """Tracks the round, step and lock that the office should have, and compares its core's effects with them.

    `_received` has every message that the core may have used, and justifies what it did. `_retained` has the messages
    of the current height that it was obliged to keep, and determines what it must do. `_step` counts the office's votes
    in the current round: 0 before its prevote, 1 after it, and 2 after its precommit.
    """

    signature_domain = statements.PURPOSE

    def __init__(self, context: CoreContext, circumstances: GroundTruth, settings: TendermintSettings) -> None:
        super().__init__(context, circumstances)
        self._settings = settings
        self._clocks_are_right = circumstances.has_accurate_clocks
        self._rotation = ProposerRotation(context.roster, settings.first_leader)
        self._received: defaultdict[Height, HeightMessages] = defaultdict(HeightMessages)
        self._durable_signatures: set[bytes] = set()
        """The signatures of the proposals and votes that the office has persisted."""
        self._previous_time = context.history.decision(self.height)[0].proposed_at if self.height else -1
        self._begin_height()

    def _begin_height(self) -> None:
        self._received.pop(self.height, None)
        self._rotation.go_to(self.height + 1)
        self._members = self.context.roster.at(self.height)
        self._power = {member.office: member.weight for member in self._members.members}
        self._total_power = sum(self._power.values())
        self._retained = HeightMessages()
        self._polkas: dict[int, Digest] = {}
        self._requested_bodies: set[Digest] = set()
        self._lock: Polka | None = None
        self._valid_round = -1
        self._has_rejected_message = self.has_rejected_input
        self._round = self._step = 0
        self._began_at = self.now

    def encode_statement(self, kind: str, *fields: Any) -> bytes:
        """Return the bytes that the protocol signs for a statement of this kind."""
        if kind == "proposal":
            return statements.proposal_statement(*fields)
        return statements.vote_statement(statements.PREVOTE if kind == "prevote" else statements.PRECOMMIT, *fields)

    def apply_record(self, record: Record) -> None:
        """Apply a persisted proposal or vote of this office."""
        if not isinstance(record, ProposalRecord | PrevoteRecord | NilPrecommitRecord | LockRecord):
            return
        message = record.proposal if isinstance(record, ProposalRecord) else record.vote
        self._durable_signatures.add(message.signature)
        if message.height != self.height + 1:
            return
        if message.round > self._round:
            self._round = message.round
            self._step = 0
            self._began_at = self.now

        self._record_message(self._received[message.height], self.me, message)
        self._step = max(self._step, (Proposal, Prevote, Precommit).index(type(message)))
        if isinstance(record, LockRecord):
            self._lock = record.polka
            self._valid_round = message.round

    def _record_message(
        self, messages: HeightMessages, office: OfficeId, message: Proposal | Prevote | Precommit
    ) -> None:
        round_ = message.round
        if type(message) is Proposal:
            messages.proposals[round_, office].append(message)
        else:
            messages.votes[type(message), round_, message.digest].add(office)
            messages.votes[type(message), round_, None].add(office)
        if round_ > messages.highest_round_by_sender.get(office, 0):
            messages.highest_round_by_sender[office] = round_

    def begin_input(self) -> None:
        """Record the incoming message, and retain it if the core is obliged to."""
        if self.effects and self.has_rejected_input:
            self._has_rejected_message = True
        message: Any = self.message
        if type(message) is Status and message.height == self.height + 1:
            latest = self._received[message.height].highest_round_by_sender
            latest[self.sender] = max(message.round, latest.get(self.sender, 0))
        if type(message) not in _COUNTED_MESSAGES or message.height <= self.height:
            return

        is_in_window = message.height == self.height + 1 and abs(message.round - self._round) <= ROUNDS_KEPT
        must_retain = (
            is_in_window
            and self.sender in self._power
            and (self.sender not in self.byzantine_offices or self._is_first_signed_prevote(message))
        )
        if type(message) is not Polka:
            self._record_message(self._received[message.height], self.sender, message)
        if must_retain:
            self._retain(self.sender, message)

    def _is_first_signed_prevote(self, vote: Proposal | Prevote | Precommit | Polka) -> bool:
        """Return whether this is the sender's first prevote in a round, and validly signed.

        Such a prevote counts even if the sender is Byzantine.
        """
        return (
            type(vote) is Prevote
            and self.sender not in self._received[vote.height].votes[Prevote, vote.round, None]
            and self.is_signed(self.sender, ("prevote", vote.height, vote.round, vote.digest), vote.signature)
        )

    def _retain(self, office: OfficeId, message: Any) -> None:
        if type(message) is Polka:
            self._polkas[message.round] = message.digest
            return
        self._record_message(self._retained, office, message)
        if type(message) is Prevote and self._is_quorum(self._retained.votes[Prevote, message.round, message.digest]):
            self._polkas[message.round] = message.digest

    # ---- effects ---------------------------------------------------------------------------------

    def check_record(self, record: Record) -> None:
        """Check that a rule of the algorithm allowed the proposal or vote that the core persists."""
        if not isinstance(record, ProposalRecord | PrevoteRecord | NilPrecommitRecord | LockRecord):
            return
        message = record.proposal if isinstance(record, ProposalRecord) else record.vote
        self._enter_round(message.round)

        expected_step = int(type(message) is Precommit)
        is_next_step = (message.height, message.round, self._step) == (self.height + 1, self._round, expected_step)
        require(is_next_step and self.me in self._power, "tendermint.steps-in-order")

        match record:
            case ProposalRecord(proposal):
                is_proposer = self._rotation.proposer(message.round) == self.me
                is_valid = is_proposer and self._is_valid_proposal(proposal, self.me)
                require(is_valid and proposal.valid_round >= self._valid_round, "tendermint.proposes-the-valid-value")
            case PrevoteRecord(vote):
                self._check_prevote(vote)
            case LockRecord(vote, polka, batch):
                has_polka = (polka.round, polka.digest) == (vote.round, vote.digest) and self._is_valid_proof(polka)
                is_sound = self.is_valid_batch(batch, vote.digest, self._settings.block_size)
                require(has_polka and is_sound, "tendermint.lock-needs-a-polka")  # line 36
            case _:  # a precommit for nil
                has_timed_out = self._has_vote_timer_expired(PREVOTE, Prevote)  # lines 34, 61
                nil_voters = self._received[message.height].votes[Prevote, message.round, NIL]
                has_nil_polka = self._is_quorum(nil_voters)  # line 44
                require(
                    has_timed_out or has_nil_polka or self._is_leaving_round, "tendermint.nil-precommit-needs-a-reason"
                )
        self._retain(self.me, message)

    def _check_prevote(self, vote: Prevote) -> None:
        """Check that a prevote is for a valid proposal that the lock permits, or is nil for a reason."""
        proposer = self._rotation.proposer(vote.round)
        lock = self._lock
        proposals = self._received[vote.height].proposals[vote.round, proposer]
        permitted_proposals = [
            proposal
            for proposal in proposals
            if lock is None or lock.digest == proposal.digest or lock.round <= proposal.valid_round
        ]

        if vote.digest != NIL:
            is_valid = any(
                proposal.digest == vote.digest and self._is_valid_proposal(proposal, proposer)
                for proposal in permitted_proposals
            )
            require(is_valid, "tendermint.prevote-needs-a-valid-proposal")  # lines 22, 28
            return

        may_reject = not permitted_proposals or proposer in self.byzantine_offices or self._has_rejected_message
        has_rejected_proposal = bool(proposals) and may_reject
        has_timed_out = self.expired_timer == PROPOSE and self._has_waited(self._settings.propose_timeout_us)  # line 57
        require(
            has_rejected_proposal or has_timed_out or self._is_leaving_round, "tendermint.nil-prevote-needs-a-reason"
        )

    def _enter_round(self, round_: int) -> None:
        """Advance to this round if it is later than the current one, and check that the office had reason to."""
        if round_ <= self._round:
            return
        has_timed_out = round_ == self._round + 1 and self._has_vote_timer_expired(PRECOMMIT, Precommit)  # lines 47, 65
        require(
            has_timed_out or self._has_third_reached(self._received[self.height + 1], round_),
            "tendermint.round-needs-a-reason",
        )
        self._round = round_
        self._step = 0
        self._began_at = self.now

    def check_message(self, to: OfficeId | None, message: Message) -> None:
        """Check that a proposal or vote was persisted before it is sent, and that a forwarded polka is valid."""
        if type(message) is Prevote or type(message) is Precommit or type(message) is Proposal:
            require(message.signature in self._durable_signatures, "tendermint.vote-is-durable")
        elif type(message) is Polka and message.height == self.height + 1:
            require(self._is_valid_proof(message), "tendermint.passes-on-what-holds")
        elif type(message) is BlockRequest:
            self._requested_bodies.add(message.digest)

    def check_commit(self, commit: Commit) -> None:
        """Check the commit certificate of a decision (line 49), and begin the next height."""
        proof = commit.proof
        require(
            isinstance(proof, CommitCertificate)
            and self._is_valid_proof(proof, commit.height)
            and self.is_valid_batch(commit.batch, proof.digest, self._settings.block_size),
            "tendermint.decision-is-proven",
        )
        self._previous_time = commit.batch.proposed_at
        self._begin_height()

    def check_event(self, event: Event) -> None:
        """Check the start of a round."""
        if type(event) is RoundEntered:
            self._enter_round(event.round - self._rotation.turn(0))

    # ---- duties ----------------------------------------------------------------------------------

    def _awaits_body(self, digest: Digest) -> bool:
        """Return whether the core has requested this body, or waits for a proposal that the votes have overtaken."""
        return digest in self._requested_bodies or (digest != NIL and BODY in self.running_timers)

    def check_obligations(self, status: CoreStatus) -> None:
        """Check that no rule of the algorithm is left that could fire."""
        message = self.message
        retained = self._retained
        round_ = self._round
        if status.round != self._rotation.turn(round_):
            raise BrokenRule("tendermint.state-is-the-durable-one")
        if type(message) is Precommit and message.height == self.height + 1 and message.digest != NIL:
            is_decided = self._is_quorum(retained.votes[Precommit, message.round, message.digest])
            require(
                not is_decided or self._awaits_body(message.digest) or NEXT in self.running_timers,
                "tendermint.quorum-decides",
            )
        if retained.highest_round_by_sender and self._has_third_reached(retained, round_ + 1):
            raise BrokenRule("tendermint.joins-a-later-round")  # line 55

        if self.me not in self._power:  # the remaining duties are those of a validator
            return
        if PRECOMMIT not in self.running_timers and self._is_quorum(retained.votes[Precommit, round_, None]):
            raise BrokenRule("tendermint.precommit-timer-runs")  # line 47

        polka_digest = self._polkas.get(round_)
        if self._step == 0:
            proposer = self._rotation.proposer(round_)
            require(not retained.proposals[round_, proposer], "tendermint.proposal-gets-a-prevote")
            require(
                PROPOSE in self.running_timers or message is not None or not self.has_pending_entries,
                "tendermint.propose-timer-runs",
            )
        elif polka_digest is not None and not self._awaits_body(polka_digest):
            require(self._step == 2, "tendermint.polka-gets-a-precommit")  # lines 36, 44
            if polka_digest != NIL:
                self._valid_round = round_  # line 43
        elif self._step == 1 and PREVOTE not in self.running_timers:
            has_prevote_quorum = self._is_quorum(retained.votes[Prevote, round_, None])
            require(not has_prevote_quorum, "tendermint.prevote-timer-runs")  # line 34

    # ---- quorums, times and proofs ---------------------------------------------------------------

    def _is_quorum(self, offices: Iterable[OfficeId]) -> bool:
        power = 0
        for office in offices:
            power += self._power.get(office, 0)
        return 3 * power > 2 * self._total_power

    def _has_third_reached(self, messages: HeightMessages, round_: int) -> bool:
        """Return whether more than a third of the voting power has sent a message in this round or a later one."""
        power = 0
        for office, latest_round in messages.highest_round_by_sender.items():
            if latest_round >= round_:
                power += self._power.get(office, 0)
        return 3 * power > self._total_power

    @property
    def _is_leaving_round(self) -> bool:
        """Whether the office has reason to leave the round. It then votes nil in the steps that it has not taken."""
        return self.expired_timer == PRECOMMIT or self._has_third_reached(
            self._received[self.height + 1], self._round + 1
        )

    def _has_vote_timer_expired(self, timer: str, vote_type: type) -> bool:
        """Return whether this timer has just fired, in due time and after a quorum of such votes for any values."""
        has_quorum = self._is_quorum(self._received[self.height + 1].votes[vote_type, self._round, None])
        return self.expired_timer == timer and has_quorum and self._has_waited(self._settings.vote_timeout_us)

    def _has_waited(self, base_timeout_us: Micros) -> bool:
        """Return whether the current round's timeout has elapsed. With faulty clocks, assume that it has."""
        wait_us = base_timeout_us + self._round * self._settings.timeout_step_us
        return not self._clocks_are_right or self.now - self._began_at >= wait_us

    def _is_valid_proof(self, proof: Polka | CommitCertificate, height: Height = 0) -> bool:
        """Return whether a quorum signed the proof for this height, which by default is the one being decided."""
        kind = "prevote" if isinstance(proof, Polka) else "precommit"
        statement = (kind, proof.height, proof.round, proof.digest)
        return (
            proof.height == (height or self.height + 1)
            and self._is_quorum(proof.signers)
            and self.are_signed(self._members, statement, proof.signers, proof.signatures)
        )

    def _is_valid_proposal(self, proposal: Proposal, proposer: OfficeId) -> bool:
        batch, polka = proposal.batch, proposal.polka
        statement = ("proposal", proposal.height, proposal.round, proposal.valid_round, proposal.digest)
        if not self.is_signed(proposer, statement, proposal.signature):
            return False
        if polka is not None:
            return polka.round < proposal.round and polka.digest == proposal.digest and self._is_valid_proof(polka)

        # Any proposal may have brought the body; the digest does not cover the signatures of entries.
        proposal_lists = self._received[proposal.height].proposals.values()
        bodies = (received.batch for proposals in proposal_lists for received in proposals)
        # An office whose clock is wrong allows for that, by the dates that a quorum has accepted.
        is_in_future = batch.proposed_at > max(self.wall_time + AHEAD_US, self._previous_time + 1)
        return (
            any(self.is_valid_batch(body, proposal.digest, self._settings.block_size) for body in (batch, *bodies))
            and (batch.digest, batch.proposer) == (proposal.digest, proposer)
            and self._previous_time < batch.proposed_at
            and not (is_in_future and self._clocks_are_right)
        )
