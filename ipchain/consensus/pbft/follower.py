"""An office without a vote under PBFT: an observer, or a member that was expelled. It hears all and says nothing.

Observers hear what members say to all. So a follower knows a decision as soon as a quorum has signed its COMMIT, like a
member. What it did not hear it asks for, and believes what is proven (`consensus.listening`): at once when a quorum has
signed something that it cannot carry out, else from time to time.
The paper has no such replica.
Bounded: of every member one proposal and one vote for each of `AHEAD` sequences.

Not here: how an observer becomes a member (`core`).
"""

from collections.abc import Sequence
from typing import Final

from ipchain.consensus.core import NOTHING, Commit, CoreStatus, Effect, Message, Observe, Seat, SetTimer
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
"""How far above its ledger it listens."""


class PbftFollower:
    """Counts COMMITs, and gives what they decide to a listener, which looks at the proof."""

    __slots__ = (
        "_answer_wait_us", "_began", "_bodies", "_epoch", "_heard_of", "_hurries", "_listener", "_reading", "_seat",
        "_votes",
    )  # fmt: skip
    timers: Final = (ASK, GO_ON, READ)
    base: Final[CheckpointCertificate | None] = None
    is_behind: Final = False
    ends: Final = True

    def __init__(self, seat: Seat, reading: ReadOnlyRequests, answer_wait_us: Micros) -> None:
        self._seat = seat
        self._reading = reading
        self._answer_wait_us = answer_wait_us
        self._heard_of: Height = 0
        """The latest decision that a quorum signed in its hearing."""
        self._hurries = False
        self._epoch = seat.roster.epoch_at(seat.history.height)
        self._began = seat.roster.since(seat.history.height)
        self._listener = PbftLearner(seat)
        self._bodies: dict[Height, dict[OfficeId, Batch]] = {}
        self._votes: dict[Height, dict[OfficeId, CommitVote]] = {}

    @property
    def is_over(self) -> bool:
        """True when others agree on the next block than before, itself perhaps among them."""
        return self._seat.roster.epoch_at(self._seat.history.height) != self._epoch

    def start(self, now: Micros) -> Sequence[Effect]:
        """Begin to ask."""
        return self._listener.start(now)

    def take_over(self, now: Micros, *, is_behind: bool) -> Sequence[Effect]:
        """The same, after an epoch in which it was a member, or others were."""
        out = list(self._listener.start(now))
        self._reading.begin_epoch(None, out)
        return out

    def confirm(self, now: Micros, reference: str) -> Sequence[Effect]:
        """Find out whether the own copy has everything final."""
        out: list[Effect] = []
        self._reading.ask(now, reference, None, out)
        return out

    def give_up(self) -> Sequence[tuple[OfficeId, Message]]:
        """Nothing is left to do."""
        return ()

    def request(self, now: Micros) -> Sequence[Effect]:
        """It proposes nothing."""
        return NOTHING

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """What members say to one another, and to it."""
        if isinstance(message, ReadReply):
            self._reading.on_reply(sender, message)
            return self._shown(())
        if not isinstance(message, PrePrepare | CommitVote):
            return self._shown(self._listener.receive(now, sender, message))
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
        effects = () if decided is None else self._listener.receive(now, sender, decided)
        if effects:
            self._bodies = {sequence: held for sequence, held in self._bodies.items() if sequence > height}
            self._votes = {sequence: held for sequence, held in self._votes.items() if sequence > height}
            return self._shown(effects)
        if self._hurries:
            return NOTHING
        # Something before it was missed, or its body. It may still come; if not, do not wait for the next question.
        self._hurries = True
        return (SetTimer(ASK, self._answer_wait_us),)

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        """Go on, or ask the next member."""
        if timer == READ:
            out: list[Effect] = []
            self._reading.ask_again(None, out)
            return out
        lacks = self._heard_of > self._seat.history.height
        if timer == ASK and self._hurries and not lacks:
            self._hurries = False
            return (SetTimer(ASK, ASK_AGAIN_US),)
        effects = self._shown(self._listener.timeout(now, timer))
        return [*effects, SetTimer(ASK, self._answer_wait_us)] if lacks else effects

    @property
    def status(self) -> CoreStatus:
        """It follows decisions, nobody."""
        return CoreStatus("observer", 0, None, self._seat.history.height)

    def _shown(self, effects: Sequence[Effect]) -> Sequence[Effect]:
        """The same effects, with the quorum that each decision rests on: this office may be the first to see it.

        And the answers to what was asked here, which the ledger may have reached.
        """
        shown: list[Effect] = []
        reached = self._seat.history.height
        for effect in effects:
            if isinstance(effect, Commit) and isinstance(effect.proof, CommitCertificate):
                proof = effect.proof
                quorum = QuorumReached(self._seat.me, proof.view, effect.height, proof.digest.hex(), proof.signers)
                shown.append(Observe(quorum))
                reached = effect.height
            shown.append(effect)
        if self._reading.questions and reached != self._seat.roster.until(self._began):
            self._reading.settle(reached, shown)
        return shown

    def _signers(
        self, sequence: Height, view: int, digest: Digest, members: Sequence[OfficeId]
    ) -> tuple[OfficeId, ...]:
        """Who says COMMIT to this. Nothing is checked yet."""
        votes = self._votes.get(sequence, {})
        return tuple(one for one in members if one in votes and (votes[one].view, votes[one].digest) == (view, digest))

    def _decided(self, sequence: Height, view: int, digest: Digest, signers: tuple[OfficeId, ...]) -> Decided | None:
        """The decision of these signers, when its body was heard."""
        members = self._seat.roster.at(self._seat.history.height)
        for batch in self._bodies.get(sequence, {}).values():
            # Whose digest it is can be asked only of a batch that names a member and a moment.
            if batch.proposer in members and 0 <= batch.proposed_at <= 2**53 and batch.digest == digest:
                signatures = tuple(self._votes[sequence][one].signature for one in signers)
                return Decided(sequence, batch, CommitCertificate(view, sequence, digest, signers, signatures))
        return None
