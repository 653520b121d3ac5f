"""From durable records back to a replica: what it voted for, what it gave up, where its ledger ends.

A restarted replica must never say anything else than before about the same view, and must be able to give every node it
voted for.
Whence: the records of `records`; the paper assumes memory that survives.

Not here: votes of others, which are asked for again, and nodes it did not vote for, which are fetched.
"""

from collections.abc import Sequence

from ipchain.consensus.core import Record
from ipchain.consensus.hotstuff.chaining import Chaining
from ipchain.consensus.hotstuff.messages import CommitProof, Proposal
from ipchain.consensus.hotstuff.records import Accepted, GaveUp
from ipchain.consensus.hotstuff.replica import Replica
from ipchain.consensus.hotstuff.tree import Branch
from ipchain.errors import InvariantViolation


def recover(replica: Replica, chaining: Chaining, records: Sequence[Record]) -> None:
    """Bring a new replica to where its ledger, and these records in the order of writing, say it was."""
    _stand_on_ledger(replica, chaining)
    for record in records:
        if not isinstance(record, Accepted | GaveUp):
            raise InvariantViolation("hotstuff.record-is-known", record=record)
        replica.safety.replay(record)
        if isinstance(record, GaveUp):
            _recall_way_in(replica, record)
        elif record.proposal.node.epoch == replica.committee.epoch:
            _recall(replica, chaining, record.proposal)


def _stand_on_ledger(replica: Replica, chaining: Chaining) -> None:
    """The last decided node is the root, and what proved it the highest certificate so far."""
    if replica.executed == 0:
        return
    _batch, proof = replica.seat.history.decision(replica.executed)
    if not isinstance(proof, CommitProof):
        raise InvariantViolation("hotstuff.ledger-is-proven", height=replica.executed, proof=proof)
    node = proof.nodes[0]
    roster = replica.seat.roster
    if roster.epoch_at(replica.executed) != roster.epoch_at(replica.executed - 1):
        chaining.begin_epoch(node.height, node.view, node.name)
    else:
        replica.beginning = None
        replica.high = proof.certificate
        replica.tree.begin(Branch(node.name, node.height, node.view, None, None))
    replica.stand_in(replica.high.view + 1, None)


def _recall_way_in(replica: Replica, record: GaveUp) -> None:
    """Be again where a quorum had led this office before it gave up: others may need to be shown the way."""
    timeout = record.timeout
    if timeout.epoch != replica.committee.epoch:
        return
    for way_in in record.timeouts:
        if way_in.view >= replica.view:
            if timeout.high.view > replica.high.view:
                replica.high = timeout.high
            replica.stand_in(way_in.view + 1, way_in)


def _recall(replica: Replica, chaining: Chaining, proposal: Proposal) -> None:
    """Its certificates were checked before the vote."""
    if proposal.justify.view > replica.high.view:
        replica.high = proposal.justify
    if proposal.node.view > replica.view:
        replica.stand_in(proposal.node.view, proposal.way_in)
    parent = replica.tree.find(proposal.node.parent)
    if parent is not None:
        chaining.grow(proposal, parent)
    elif proposal.node.height > replica.executed:
        replica.tree.wait(proposal)
