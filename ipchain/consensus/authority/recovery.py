"""From durable records back to an office at its desk: what it signed, what it gave up, where its ledger ends.

A restarted office must never say anything else than before about the same turn, and must be able to give every block
that it built on.
Whence: ours.

Not here: words of others, which are asked for again.
"""

from collections.abc import Sequence

from ipchain.consensus.authority.deciding import Finalizer
from ipchain.consensus.authority.messages import Built, Kept
from ipchain.consensus.authority.replica import Replica
from ipchain.consensus.authority.rotation import lap_of
from ipchain.consensus.authority.safety import SafetyRecord
from ipchain.consensus.core import Record
from ipchain.errors import InvariantViolation


def recover(replica: Replica, pen: SafetyRecord, deciding: Finalizer, records: Sequence[Record]) -> None:
    """Bring a new desk to where its ledger, and these records in the order of writing, say it was."""
    _stand_on_ledger(replica, deciding)
    chain = replica.chain
    for record in records:
        if not isinstance(record, Kept):
            raise InvariantViolation("authority.record-is-known", record=record)
        pen.replay(record)
        for block in record.blocks:
            header = block.header
            if (
                header.epoch == replica.committee.epoch
                and header.height > replica.executed
                and not chain.holds(header.name)
            ):
                chain.add(block)
    branch = chain.better()
    if branch is not None:
        chain.follow(branch)
    # What it said among earlier members was about lower turns.
    replica.lap = max(replica.lap, *map(lap_of, (chain.turn, pen.signed, pen.gave_up)))


def _stand_on_ledger(replica: Replica, deciding: Finalizer) -> None:
    """The last decided block is the root."""
    if replica.executed == 0:
        return
    _batch, proof = replica.seat.history.decision(replica.executed)
    if not isinstance(proof, Built):
        raise InvariantViolation("authority.ledger-is-proven", height=replica.executed, proof=proof)
    header = proof.headers[0]
    roster = replica.seat.roster
    if roster.epoch_at(replica.executed) != roster.epoch_at(replica.executed - 1):
        deciding.begin_epoch(header.name, header.turn)
    else:
        replica.chain.begin(header.name, header.height, header.turn)
        replica.last, replica.lap = header, lap_of(header.turn)
