"""Linearizable reads without a ledger entry.

The office asks all members for the highest sequence that may be final. The read completes once its own ledger is at
least as high as the answers of a quorum.

Every block that was final at the start had COMMITs of a quorum; the two quorums share an honest member, which reports
that sequence or a later one. A Byzantine answer that is too high does no harm, since the quorum can do without it.

Source: PBFT paper, section 5.1.3. The paper needs a quorum of equal answers, and orders the request if concurrent
writes prevent that. Here the office waits for those writes.
Bounded: one answer per member for each open read.

Not here: the data that is read (`ipchain.office`).
"""

from typing import Final

from ipchain.consensus.core import Broadcast, CoreContext, Effect, Observe, SetTimer
from ipchain.consensus.pbft.messages import ReadReply, ReadRequest
from ipchain.consensus.quorum import byzantine_quorum
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import CopyConfirmed

READ: Final = "read"
"""The name of the timer that repeats the requests of open reads."""


class OpenRead:
    """A read that awaits its quorum, with the highest possibly final sequence number that each member has reported."""

    __slots__ = ("reference", "sequence_by_member")

    def __init__(self, reference: str) -> None:
        self.reference = reference
        self.sequence_by_member: dict[OfficeId, Height] = {}


class ReadOnlyRequests:
    """The open reads of one office, across epochs. `open_reads` maps each read's number to its state."""

    __slots__ = ("_context", "_last_number", "_retry_us", "open_reads")

    def __init__(self, context: CoreContext, retry_us: Micros) -> None:
        self._context = context
        self._retry_us = retry_us
        self._last_number = -1
        self.open_reads: dict[int, OpenRead] = {}

    def ask(self, now: Micros, reference: str, own_sequence: Height | None, out: list[Effect]) -> None:
        """Start a read, once per reference. `own_sequence` is this office's answer; None if it is not a member."""
        if any(read.reference == reference for read in self.open_reads.values()):
            return
        # Number reads by the time, so that a reply from before a restart cannot match.
        self._last_number = max(now, self._last_number + 1)
        read = self.open_reads[self._last_number] = OpenRead(reference)
        if own_sequence is not None:
            read.sequence_by_member[self._context.me] = own_sequence
        out.extend((Broadcast(ReadRequest(self._last_number)), SetTimer(READ, self._retry_us)))

    def ask_again(self, own_sequence: Height | None, out: list[Effect]) -> None:
        """Repeat the requests: messages get lost, and a sequence of a failed view may never be reached."""
        if not self.open_reads:
            return
        for number, read in self.open_reads.items():
            if own_sequence is not None:
                read.sequence_by_member[self._context.me] = own_sequence
            out.append(Broadcast(ReadRequest(number)))
        out.append(SetTimer(READ, self._retry_us))

    def begin_epoch(self, own_sequence: Height | None, out: list[Effect]) -> None:
        """Discard the answers of the previous epoch's members."""
        for read in self.open_reads.values():
            read.sequence_by_member.clear()
        self.ask_again(own_sequence, out)

    def on_reply(self, sender: OfficeId, message: ReadReply) -> None:
        """Record a member's answer."""
        read = self.open_reads.get(message.number)
        if read is not None:
            read.sequence_by_member[sender] = message.sequence

    def settle(self, reached: Height, out: list[Effect]) -> None:
        """Complete each read for which a quorum has reported sequences up to `reached`, the height of the ledger."""
        members = self._context.roster.at(self._context.history.height)
        quorum = byzantine_quorum(len(members))
        for number, read in list(self.open_reads.items()):
            answers = read.sequence_by_member.items()
            if sum(sequence <= reached and office in members for office, sequence in answers) >= quorum:
                del self.open_reads[number]
                out.append(Observe(CopyConfirmed(self._context.me, read.reference, reached)))
