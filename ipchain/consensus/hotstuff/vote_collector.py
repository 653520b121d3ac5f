"""The votes for one's own proposal, counted once and checked at the quorum.

Source: HotStuff paper, algorithm 4 (`onReceiveVote`).
Counting is the hottest path of a leader: all but one of the votes for a proposal change nothing. So a vote is stored by
seat, and signatures are looked at when the counter reaches the quorum, all over one statement.
Bounded: one vote of each member for one proposal.

Not here: what a certificate leads to (`chaining`).
"""

from collections.abc import Sequence
from itertools import compress
from typing import Final

from ipchain.consensus.core import NOTHING, Effect, Message, Receive
from ipchain.consensus.hotstuff.committee import Committee
from ipchain.consensus.hotstuff.messages import QuorumCertificate, Vote
from ipchain.consensus.hotstuff.statements import PURPOSE
from ipchain.identity.keys import Verifier
from ipchain.names import Digest, Micros, OfficeId, Signature

INVALID_NODE: Final = Digest(b"")
"""Marks a vote with an invalid signature. It matches no node, and blocks a second vote of that member."""


class VoteCollector:
    """The votes for `node` in `view`. The proposer's own is the signature of its proposal."""

    __slots__ = ("_committee", "count", "node", "quorum", "view", "votes")

    def __init__(self) -> None:
        self.view = -1
        self.node = INVALID_NODE
        self.count = 0
        self.quorum = 0
        self.votes: list[Vote | None] = []

    def open(self, committee: Committee, own_seat: int, own: Vote) -> None:
        """Begin to collect votes for a proposal that just left."""
        self._committee = committee
        self.view, self.node = own.view, own.node
        self.quorum = committee.quorum
        self.votes = [None] * committee.size
        self.votes[own_seat] = own
        self.count = 1

    def close(self) -> None:
        """The certificate is made, or the view is over: later votes change nothing."""
        self.quorum = 0

    @property
    def is_open(self) -> bool:
        """True while votes are missing."""
        return self.quorum > 0

    def certificate(
        self, statement: bytes, verifier: Verifier
    ) -> tuple[QuorumCertificate | None, tuple[OfficeId, ...]]:
        """Return the certificate if enough votes are valid, and the members whose invalid votes were discarded."""
        committee = self._committee
        places = [vote is not None and vote.node == self.node for vote in self.votes]
        signers = tuple(compress(committee.offices, places))
        signatures = tuple(vote.signature for vote in compress(self.votes, places) if vote)
        wrong = verifier.forged(PURPOSE, statement, signers, signatures)
        if not wrong:
            return QuorumCertificate(committee.epoch, self.view, self.node, signers, signatures), ()
        liars = tuple(signers[place] for place in wrong)
        for office in liars:
            self.votes[committee.seat_of[office]] = Vote(committee.epoch, self.view, INVALID_NODE, Signature(b""))
        self.count -= len(liars)
        return None, liars

    def fast_path(self, fallback: Receive) -> Receive:
        """Return a handler that counts votes below the quorum and passes all other messages to `fallback`."""

        def receive(now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
            if type(message) is Vote and message.node == self.node and message.view == self.view:
                if not self.quorum:
                    return NOTHING
                seat = self._committee.seat_of.get(sender)
                count = self.count + 1
                if count != self.quorum and seat is not None and self.votes[seat] is None:
                    self.count = count
                    self.votes[seat] = message
                    return NOTHING
            return fallback(now, sender, message)

        return receive
