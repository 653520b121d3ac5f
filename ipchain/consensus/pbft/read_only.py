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
    """An open read. `places` maps each member to the sequence that it reported."""

    __slots__ = ("places", "reference")

    def __init__(self, reference: str) -> None:
        self.reference = reference
        self.places: dict[OfficeId, Height] = {}


class ReadOnlyRequests:
    """The open reads of one office, across epochs. `questions` maps each read's number to its state."""

    __slots__ = ("_again_us", "_newest", "_seat", "questions")

    def __init__(self, seat: CoreContext, retry_us: Micros) -> None:
        self._seat = seat
        self._again_us = retry_us
        self._newest = -1
        self.questions: dict[int, OpenRead] = {}

    def ask(self, now: Micros, reference: str, own_sequence: Height | None, out: list[Effect]) -> None:
        """Start a read, once per reference. `own_sequence` is this office's answer; None if it is not a member."""
        if any(read.reference == reference for read in self.questions.values()):
            return
        # Number reads by the time, so that a reply from before a restart cannot match.
        self._newest = max(now, self._newest + 1)
        read = self.questions[self._newest] = OpenRead(reference)
        if own_sequence is not None:
            read.places[self._seat.me] = own_sequence
        out.extend((Broadcast(ReadRequest(self._newest)), SetTimer(READ, self._again_us)))

    def ask_again(self, own_sequence: Height | None, out: list[Effect]) -> None:
        """Repeat the requests: messages get lost, and a sequence of a failed view may never be reached."""
        if not self.questions:
            return
        for number, read in self.questions.items():
            if own_sequence is not None:
                read.places[self._seat.me] = own_sequence
            out.append(Broadcast(ReadRequest(number)))
        out.append(SetTimer(READ, self._again_us))

    def begin_epoch(self, own_sequence: Height | None, out: list[Effect]) -> None:
        """Discard the answers of the previous epoch's members."""
        for read in self.questions.values():
            read.places.clear()
        self.ask_again(own_sequence, out)

    def on_reply(self, sender: OfficeId, message: ReadReply) -> None:
        """Record a member's answer."""
        read = self.questions.get(message.number)
        if read is not None:
            read.places[sender] = message.sequence

    def settle(self, reached: Height, out: list[Effect]) -> None:
        """Complete the reads that a ledger of this height satisfies."""
        members = self._seat.roster.at(self._seat.history.height)
        quorum = byzantine_quorum(len(members))
        for number, read in list(self.questions.items()):
            if sum(sequence <= reached and office in members for office, sequence in read.places.items()) >= quorum:
                del self.questions[number]
                out.append(Observe(CopyConfirmed(self._seat.me, read.reference, reached)))
