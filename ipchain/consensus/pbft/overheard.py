"""Learns decisions from the proposals and COMMITs of a view in which this office does not vote.

A quorum of COMMITs is the certificate that the office would otherwise fetch. An observer uses it, and so does a member
that has left a view which the others continue.
Bounded: one proposal and one vote per member for each sequence of the window.

Not here: verifying the certificate; the caller treats it as a fetched decision.
"""

from ipchain.consensus.core import CoreContext
from ipchain.consensus.pbft.messages import LARGEST, Commit, CommitCertificate, Decided, PrePrepare
from ipchain.consensus.quorum import byzantine_quorum
from ipchain.foundation.names import Height, OfficeId
from ipchain.ledger.block import Batch


class OverheardVotes:
    """The proposals and COMMITs for the `window` sequences above the ledger."""

    __slots__ = ("_bodies", "_context", "_votes", "_window")

    def __init__(self, context: CoreContext, window: int) -> None:
        self._context = context
        self._window = window
        self._bodies: dict[Height, dict[OfficeId, Batch]] = {}
        self._votes: dict[Height, dict[OfficeId, Commit]] = {}

    def add(self, sender: OfficeId, message: PrePrepare | Commit) -> tuple[OfficeId, ...]:
        """Store a message. Return the senders of matching COMMITs if they are a quorum, and otherwise nothing."""
        height = self._context.history.height
        members = self._context.roster.at(height)
        sequence = message.sequence
        if sender not in members or not height < sequence <= height + self._window:
            return ()
        if sequence not in self._bodies and sequence not in self._votes:
            self._drop_up_to(height)

        if isinstance(message, PrePrepare):
            self._bodies.setdefault(sequence, {})[sender] = message.batch
        else:
            self._votes.setdefault(sequence, {})[sender] = message

        votes = self._votes.get(sequence, {})
        signers = tuple(
            member
            for member in members.offices
            if member in votes and (votes[member].view, votes[member].digest) == (message.view, message.digest)
        )
        return signers if len(signers) >= byzantine_quorum(len(members)) else ()

    def build_decision(self, message: PrePrepare | Commit, signers: tuple[OfficeId, ...]) -> Decided | None:
        """Build the decision for which `add` has returned these signers. Return None if its body has not arrived."""
        members = self._context.roster.at(self._context.history.height)
        sequence = message.sequence
        for batch in self._bodies.get(sequence, {}).values():
            # Only a batch with a valid proposer and time can be hashed.
            if batch.proposer in members and 0 <= batch.proposed_at <= LARGEST and batch.digest == message.digest:
                signatures = tuple(self._votes[sequence][signer].signature for signer in signers)
                certificate = CommitCertificate(message.view, sequence, message.digest, signers, signatures)
                return Decided(sequence, batch, certificate)
        return None

    def _drop_up_to(self, height: Height) -> None:
        self._bodies = {sequence: batches for sequence, batches in self._bodies.items() if sequence > height}
        self._votes = {sequence: votes for sequence, votes in self._votes.items() if sequence > height}
