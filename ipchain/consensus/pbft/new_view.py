"""Adopts the proposals that a NEW-VIEW carries over, and fetches their bodies (PBFT paper, section 4.4).

A NEW-VIEW lists proposals by digest. A replica votes for one only if it has the body, so a prepared certificate implies
that f + 1 honest members can supply it. It requests a missing body from f + 1 members at a time.

Not here: which proposals are carried (`view_change`).
"""

from ipchain.consensus.core import Broadcast, Effect, Message, Send
from ipchain.consensus.pbft import refusals
from ipchain.consensus.pbft.acceptance import is_body_of
from ipchain.consensus.pbft.messages import LARGEST, BatchRequest, BatchResponse, PrePrepare
from ipchain.consensus.pbft.records import BatchRecord
from ipchain.consensus.pbft.replica import Replica
from ipchain.consensus.pbft.slots import Slot
from ipchain.consensus.pbft.statements import PRE_PREPARE
from ipchain.consensus.pbft.voting import Voting
from ipchain.foundation.names import Digest, Micros, OfficeId, Signature
from ipchain.ledger.block import Batch


class NewViewContents:
    """Adopts carried proposals, fetches their missing bodies, and retransmits votes."""

    __slots__ = ("_asked", "_replica", "_voting")

    def __init__(self, replica: Replica, voting: Voting) -> None:
        self._replica = replica
        self._voting = voting
        self._asked = 0

    def adopt(self, now: Micros, sequence: int, digest: Digest, signature: Signature, out: list[Effect]) -> None:
        """Process one carried proposal as a PRE-PREPARE. The record of the entered view makes it durable."""
        replica = self._replica
        slot = replica.slots.ensure(sequence)
        slot.accept(now, digest, signature)
        replica.highest_accepted = max(replica.highest_accepted, sequence)
        slot.batch = replica.bodies.find(sequence, digest)
        if slot.batch is None:
            self._ask(sequence, digest, out)
            return
        self._go_on(slot, slot.batch, out)

    def _go_on(self, slot: Slot, batch: Batch, out: list[Effect]) -> None:
        replica = self._replica
        if slot.sequence > replica.executed:
            replica.context.pending.hand_out(batch)
        self._voting.send_prepare(slot, out)
        self._voting.advance(slot, out)

    # ---- bodies ---------------------------------------------------------------------------------

    def ask_again(self, out: list[Effect]) -> None:
        """Ask for every body still missing."""
        for slot in self._replica.slots.by_sequence.values():
            if slot.digest is not None and slot.batch is None:
                self._ask(slot.sequence, slot.digest, out)

    def _ask(self, sequence: int, digest: Digest, out: list[Effect]) -> None:
        """Ask the next f + 1 members in turn: one of them is honest."""
        replica = self._replica
        peers = replica.context.roster.at(replica.executed).peers_of(replica.me)
        for _ in range(min(replica.committee.weak, len(peers))):
            out.append(Send(peers[self._asked % len(peers)], BatchRequest(sequence, digest)))
            self._asked += 1

    def on_batch_request(self, now: Micros, sender: OfficeId, message: BatchRequest, out: list[Effect]) -> None:
        """Send the requested body, if this office has it."""
        if not 1 <= message.sequence <= LARGEST or len(message.digest) != 32:
            self._replica.refuse(sender, message, refusals.MALFORMED, out)
            return
        batch = self._replica.bodies.find(message.sequence, message.digest)
        if batch is not None:
            out.append(Send(sender, BatchResponse(message.sequence, batch)))

    def on_batch_response(self, now: Micros, sender: OfficeId, message: BatchResponse, out: list[Effect]) -> None:
        """Accept a missing body if it matches the digest."""
        slot = self._replica.slots.by_sequence.get(message.sequence)
        if not self._replica.active or slot is None or slot.digest is None:
            self._replica.refuse(sender, message, refusals.NOT_WANTED, out)
        elif slot.batch is None:
            self.take_body(slot, sender, message, message.batch, out)

    def take_body(self, slot: Slot, sender: OfficeId, message: Message, batch: Batch, out: list[Effect]) -> None:
        """Attach the body to a carried proposal. The digest omits the entries' signatures, so check those too."""
        replica = self._replica
        if slot.digest is None or not is_body_of(batch, slot.digest, replica.committee):
            replica.refuse(sender, message, refusals.WRONG_DIGEST, out)
            return
        if not replica.context.pending.acceptable(batch, slot.sequence):
            replica.refuse(sender, message, refusals.UNACCEPTABLE, out)
            return
        slot.batch = batch
        self._voting.keep_body(slot.sequence, batch)
        # Our PREPARE tells others that we can give the body, also after a crash.
        replica.safety.persist(BatchRecord(slot.sequence, batch), out)
        self._go_on(slot, batch, out)

    # ---- sending again --------------------------------------------------------------------------

    def resend_to(self, member: OfficeId, above: int, out: list[Effect]) -> None:
        """Retransmit this office's own messages for the unexecuted slots above a sequence."""
        replica = self._replica
        lowest = max(above, replica.executed)
        slots = replica.slots.by_sequence
        for sequence in sorted(sequence for sequence in slots if sequence > lowest):
            out.extend(Send(member, message) for message in self._own_messages(slots[sequence]))

    def _own_messages(self, slot: Slot) -> list[Message]:
        replica = self._replica
        if slot.digest is None:
            return []
        messages: list[Message] = []
        if replica.leads and slot.batch is not None:
            messages.append(PrePrepare(replica.view, slot.sequence, slot.digest, slot.pre_prepare, slot.batch))
        messages.extend(vote for vote in (slot.prepares[replica.my_index], slot.commits[replica.my_index]) if vote)
        return messages

    def vote_again(self, out: list[Effect]) -> None:
        """After a restart, resend all messages for unexecuted slots: the crash may have preceded their sending."""
        replica = self._replica
        for sequence in sorted(replica.slots.by_sequence):
            slot = replica.slots.by_sequence[sequence]
            if slot.digest is None or sequence <= replica.executed:
                continue
            if slot.batch is None:
                self._ask(sequence, slot.digest, out)
                continue
            replica.context.pending.hand_out(slot.batch)
            if replica.leads:
                replica.bind(PRE_PREPARE, replica.view, sequence, slot.name, out)
                proposal = PrePrepare(replica.view, sequence, slot.digest, slot.pre_prepare, slot.batch)
                out.append(Broadcast(proposal))
            self._voting.send_prepare(slot, out)
            if slot.prepared is not None:
                self._voting.send_commit(slot, out)
            self._voting.advance(slot, out)
