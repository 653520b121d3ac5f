"""A member that has forgotten what it said, where decisions prove themselves: it follows and serves them, never votes.

It asks one member after the other, and believes whoever shows a proof. Which messages a protocol has for that is said
by its `Words`. No paper has such a replica: one that lost its state counts as faulty there until it is recovered.

Not here: why a replica listens only (`ipchain.node.quarantine`); protocols without proofs.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any, Final

from ipchain.consensus.anti_entropy import PAGE, page
from ipchain.consensus.core import NOTHING, Commit, CoreStatus, Effect, Message, Seat, Send, SetTimer
from ipchain.identity.keys import Verifier
from ipchain.identity.roster import Membership
from ipchain.ledger.block import Batch
from ipchain.names import SECOND, Digest, Height, Micros, OfficeId

ASK: Final = "listener:ask"
GO_ON: Final = "listener:go-on"
ASK_AGAIN_US: Final[Micros] = SECOND

LATEST: Final[Micros] = 2**53
"""No batch of a run was made later; a larger number might not even be encoded."""

Decision = tuple[Height, Batch, Any]
"""Height, batch, and what proves it."""


@dataclass(frozen=True, slots=True)
class LearnerMessages:
    """How a protocol asks for decisions and gives them; at most `PAGE` of them answer one question.

    `question` asks for decisions from a height on, `first_of` reads that height from a question, None from any other
    message. `answer` and `decision_of` do the same for one decision. `holds` is the check of its proof
    (`consensus.model.Certificate`).
    """

    question: Callable[[Height], Message]
    first_of: Callable[[Message], Height | None]
    answer: Callable[[Height, Batch, Any], Message]
    decision_of: Callable[[Message], Decision | None]
    holds: Callable[[Any, Height, Digest, Membership, Verifier], bool]


class ProofLearner:
    """Asks for decisions, and believes those that are proven by the members who sat at their height."""

    __slots__ = ("_asked_from", "_early", "_seat", "_turn", "_words")

    def __init__(self, seat: Seat, words: LearnerMessages) -> None:
        self._seat = seat
        self._words = words
        self._turn = 0
        self._asked_from: Height = 0
        self._early: dict[Height, Decision] = {}

    def start(self, _now: Micros) -> Sequence[Effect]:
        """Begin to ask."""
        return self._ask()

    def request(self, _now: Micros) -> Sequence[Effect]:
        """It proposes nothing."""
        return NOTHING

    def receive(self, _now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """Decisions, and questions for them."""
        decision = self._words.decision_of(message)
        if decision is not None:
            return self._take(decision)
        first = self._words.first_of(message)
        return NOTHING if first is None else self._serve(sender, first)

    def timeout(self, _now: Micros, timer: str) -> Sequence[Effect]:
        """Go on with what is here, or ask the next member."""
        return (self._commit_next() if timer == GO_ON else NOTHING) or self._ask()

    @property
    def status(self) -> CoreStatus:
        """It follows decisions, nobody."""
        return CoreStatus("quarantined", 0, None, self._seat.history.height)

    def _ask(self) -> Sequence[Effect]:
        seat = self._seat
        peers = seat.roster.at(seat.history.height).peers_of(seat.me)
        peer = peers[self._turn % len(peers)]
        self._turn += 1
        self._asked_from = seat.history.height + 1
        return (Send(peer, self._words.question(self._asked_from)), SetTimer(ASK, ASK_AGAIN_US))

    def _take(self, decision: Decision) -> Sequence[Effect]:
        height = self._seat.history.height
        if height < decision[0] <= height + PAGE:
            self._early[decision[0]] = decision
        return self._commit_next()

    def _commit_next(self) -> Sequence[Effect]:
        """One decision at a time: the office has to execute it before anybody knows who agreed on the next."""
        seat = self._seat
        height = seat.history.height + 1
        decision = self._early.pop(height, None)
        if decision is None or not self._is_proven(decision):
            return NOTHING
        _, batch, proof = decision
        committed = Commit(height, batch, proof)
        if height + 1 in self._early or height >= self._asked_from + PAGE - 1:
            # There is more, here or with whom it asked: go on when the office has carried out this one.
            return (committed, SetTimer(GO_ON, 0))
        return (committed,)

    def _is_proven(self, decision: Decision) -> bool:
        height, batch, proof = decision
        seat = self._seat
        members = seat.roster.at(height - 1)
        return (
            batch.proposer in members
            and 0 <= batch.proposed_at <= LATEST
            and self._words.holds(proof, height, batch.digest, members, seat.verifier)
            and seat.pending.acceptable(batch, height)
        )

    def _serve(self, sender: OfficeId, first: Height) -> Sequence[Effect]:
        answer = self._words.answer
        return [Send(sender, answer(*decision)) for decision in page(self._seat.history, first)]
