"""An observer or expelled member under PBFT: it receives all broadcasts and never votes.

It learns a decision from a quorum of COMMITs, as a member does. It fetches missed decisions through
`consensus.learner`: soon after it sees a quorum that it cannot execute, and otherwise periodically. The paper has no
such replica.
Bounded: one proposal and one vote per member for each of `AHEAD` sequences.

Not here: how an observer becomes a member (`core`).
"""

from collections.abc import Sequence
from typing import Final

from ipchain.consensus.core import NOTHING, Commit, CoreContext, CoreStatus, Effect, Message, Observe, SetTimer
from ipchain.consensus.learner import ASK, ASK_AGAIN_US, GO_ON
from ipchain.consensus.pbft.learner import PbftLearner
from ipchain.consensus.pbft.messages import (
    CheckpointCertificate,
    CommitCertificate,
    CommitVote,
    Decided,
    PrePrepare,
    ReadReply,
)
from ipchain.consensus.pbft.read_only import READ, ReadOnlyRequests
from ipchain.consensus.quorum import byzantine_quorum
from ipchain.ledger.block import Batch
from ipchain.names import Digest, Height, Micros, OfficeId
from ipchain.trace import QuorumReached

AHEAD: Final = 64
"""How many sequences above its ledger it buffers."""


class PbftFollower:
    """Counts COMMITs and passes the decisions to a learner, which verifies them."""

    __slots__ = (
        "_answer_wait_us",
        "_began",
        "_bodies",
        "_epoch",
        "_fetch_soon",
        "_heard_of",
        "_learner",
        "_reads",
        "_seat",
        "_votes",
    )  # fmt: skip
    timers: Final = (ASK, GO_ON, READ)
    base: Final[CheckpointCertificate | None] = None
    is_behind: Final = False
    ends: Final = True

    def __init__(self, seat: CoreContext, reads: ReadOnlyRequests, answer_wait_us: Micros) -> None:
        self._seat = seat
        self._reads = reads
        self._answer_wait_us = answer_wait_us
        self._heard_of: Height = 0
        """The highest sequence for which it has seen a quorum."""
        self._fetch_soon = False
        self._epoch = seat.roster.epoch_at(seat.history.height)
        self._began = seat.roster.since(seat.history.height)
        self._learner = PbftLearner(seat)
        self._bodies: dict[Height, dict[OfficeId, Batch]] = {}
        self._votes: dict[Height, dict[OfficeId, CommitVote]] = {}

    @property
    def is_over(self) -> bool:
        """True if the next block belongs to a new epoch."""
        return self._seat.roster.epoch_at(self._seat.history.height) != self._epoch

    def start(self, now: Micros) -> Sequence[Effect]:
        """Request the first decisions."""
        return self._learner.start(now)

    def take_over(self, now: Micros, *, is_behind: bool) -> Sequence[Effect]:
        """Start after a change of epoch."""
        out = list(self._learner.start(now))
        self._reads.begin_epoch(None, out)
        return out

    def confirm(self, now: Micros, reference: str) -> Sequence[Effect]:
        """Start a linearizable read."""
        out: list[Effect] = []
        self._reads.ask(now, reference, None, out)
        return out

    def give_up(self) -> Sequence[tuple[OfficeId, Message]]:
        """End this epoch. A follower has no messages to pass on."""
        return ()

    def request(self, now: Micros) -> Sequence[Effect]:
        """Do nothing: a follower never proposes."""
        return NOTHING

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """Handle a message."""
        if isinstance(message, ReadReply):
            self._reads.on_reply(sender, message)
            return self._shown(())
        if not isinstance(message, PrePrepare | CommitVote):
            return self._shown(self._learner.receive(now, sender, message))
        height = self._seat.history.height
        members = self._seat.roster.at(height)
        if sender not in members or not height < message.sequence <= height + AHEAD:
            return NOTHING
        if isinstance(message, PrePrepare):
            self._bodies.setdefault(message.sequence, {})[sender] = message.batch
        else:
            self._votes.setdefault(message.sequence, {})[sender] = message
        signers = self._signers(message.sequence, message.view, message.digest, members.offices)
        if len(signers) < byzantine_quorum(len(members)):
            return NOTHING
        self._heard_of = max(self._heard_of, message.sequence)
        decided = self._decided(message.sequence, message.view, message.digest, signers)
        effects = () if decided is None else self._learner.receive(now, sender, decided)
        if effects:
            self._bodies = {sequence: batches for sequence, batches in self._bodies.items() if sequence > height}
            self._votes = {sequence: votes for sequence, votes in self._votes.items() if sequence > height}
            return self._shown(effects)
        if self._fetch_soon:
            return NOTHING
        # An earlier decision or the body is missing. Request it soon, unless it still arrives.
        self._fetch_soon = True
        return (SetTimer(ASK, self._answer_wait_us),)

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        """Commit the next buffered decision, or ask the next member."""
        if timer == READ:
            out: list[Effect] = []
            self._reads.ask_again(None, out)
            return out
        lacks_decisions = self._heard_of > self._seat.history.height
        if timer == ASK and self._fetch_soon and not lacks_decisions:
            self._fetch_soon = False
            return (SetTimer(ASK, ASK_AGAIN_US),)
        effects = self._shown(self._learner.timeout(now, timer))
        return [*effects, SetTimer(ASK, self._answer_wait_us)] if lacks_decisions else effects

    @property
    def status(self) -> CoreStatus:
        """The status of a follower, which has no leader."""
        return CoreStatus("observer", 0, None, self._seat.history.height)

    def _shown(self, effects: Sequence[Effect]) -> Sequence[Effect]:
        """Add a quorum event to each decision, since this office may see it first, and complete waiting reads."""
        all_effects: list[Effect] = []
        reached_height = self._seat.history.height
        for effect in effects:
            if isinstance(effect, Commit) and isinstance(effect.proof, CommitCertificate):
                proof = effect.proof
                quorum = QuorumReached(self._seat.me, proof.view, effect.height, proof.digest.hex(), proof.signers)
                all_effects.append(Observe(quorum))
                reached_height = effect.height
            all_effects.append(effect)
        if self._reads.open_reads and reached_height != self._seat.roster.until(self._began):
            self._reads.settle(reached_height, all_effects)
        return all_effects

    def _signers(
        self, sequence: Height, view: int, digest: Digest, members: Sequence[OfficeId]
    ) -> tuple[OfficeId, ...]:
        """Return the senders of matching COMMITs, not yet verified."""
        votes = self._votes.get(sequence, {})
        return tuple(
            member
            for member in members
            if member in votes and (votes[member].view, votes[member].digest) == (view, digest)
        )

    def _decided(self, sequence: Height, view: int, digest: Digest, signers: tuple[OfficeId, ...]) -> Decided | None:
        """Build the decision of these signers. Return None if its body has not arrived."""
        members = self._seat.roster.at(self._seat.history.height)
        for batch in self._bodies.get(sequence, {}).values():
            # Only a batch with a valid proposer and time can be hashed.
            if batch.proposer in members and 0 <= batch.proposed_at <= 2**53 and batch.digest == digest:
                signatures = tuple(self._votes[sequence][signer].signature for signer in signers)
                return Decided(sequence, batch, CommitCertificate(view, sequence, digest, signers, signatures))
        return None
