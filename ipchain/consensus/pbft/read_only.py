"""Linearizable reads without a ledger entry.

The office asks all members for the highest sequence that may be final. The read completes once its ledger has reached
the answers of a quorum. Every block that was final at the start had COMMITs of a quorum; the two quorums share an
honest member, which reports that sequence or a later one. An answer that is too high is not needed for the quorum.

Source: PBFT paper, section 5.1.3. The paper needs a quorum of equal answers, and orders the request if concurrent
writes prevent that. Here the office waits for those writes.
Bounded: one answer per member for each open read.

Not here: the data that is read (`ipchain.office`).
"""

from typing import Final

from ipchain.consensus.core import Broadcast, CoreContext, Effect, Observe, SetTimer
from ipchain.consensus.pbft.messages import ReadReply, ReadRequest
from ipchain.consensus.quorum import byzantine_quorum
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import CopyConfirmed

READ: Final = "read"


class OpenRead:
    """An open read, with the sequence that each member reported."""

    __slots__ = ("places", "reference")

    def __init__(self, reference: str) -> None:
        self.reference = reference
        self.places: dict[OfficeId, Height] = {}


class ReadOnlyRequests:
    """The open reads of one office, across epochs."""

    __slots__ = ("_again_us", "_newest", "_seat", "questions")

    def __init__(self, seat: CoreContext, again_us: Micros) -> None:
        self._seat = seat
        self._again_us = again_us
        self._newest = -1
        self.questions: dict[int, OpenRead] = {}

    def ask(self, now: Micros, reference: str, own: Height | None, out: list[Effect]) -> None:
        """Start a read, once per reference. `own` is this office's answer; None if it is not a member."""
        if any(question.reference == reference for question in self.questions.values()):
            return
        # Number reads by the time, so that a reply from before a restart cannot match.
        self._newest = max(now, self._newest + 1)
        question = self.questions[self._newest] = OpenRead(reference)
        if own is not None:
            question.places[self._seat.me] = own
        out.extend((Broadcast(ReadRequest(self._newest)), SetTimer(READ, self._again_us)))

    def ask_again(self, own: Height | None, out: list[Effect]) -> None:
        """Repeat the requests: messages get lost, and a sequence of a failed view may never be reached."""
        if not self.questions:
            return
        for number, question in self.questions.items():
            if own is not None:
                question.places[self._seat.me] = own
            out.append(Broadcast(ReadRequest(number)))
        out.append(SetTimer(READ, self._again_us))

    def begin_epoch(self, own: Height | None, out: list[Effect]) -> None:
        """Discard the answers of the previous epoch's members."""
        for question in self.questions.values():
            question.places.clear()
        self.ask_again(own, out)

    def on_reply(self, sender: OfficeId, message: ReadReply) -> None:
        """Record a member's answer."""
        question = self.questions.get(message.number)
        if question is not None:
            question.places[sender] = message.sequence

    def settle(self, reached: Height, out: list[Effect]) -> None:
        """Complete the reads that a ledger of this height satisfies."""
        members = self._seat.roster.at(self._seat.history.height)
        quorum = byzantine_quorum(len(members))
        for number, question in list(self.questions.items()):
            if sum(place <= reached and office in members for office, place in question.places.items()) >= quorum:
                del self.questions[number]
                out.append(Observe(CopyConfirmed(self._seat.me, question.reference, reached)))
