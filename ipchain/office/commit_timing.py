"""When an office can expect its entries to be committed on a healthy network.

Not here: deriving it from a scenario (`ipchain.scenario.commit_times`).
"""

from msgspec import Struct

from ipchain.foundation.names import Micros
from ipchain.ledger.block import Batch
from ipchain.office.mempool import BATCH_BYTES, ENTRY_OVERHEAD_BYTES, MAX_BODY_BYTES


class CommitTiming(Struct, frozen=True, kw_only=True):
    """The pace of a ledger. The times are generous, and the defaults describe a network without delays.

    - `transit_us`: a message that has not arrived after this time is lost, rather than overtaken.
    - `latency_us`: from a submission to its commit at the same office, if a block is due at once.
    - `per_entry_us`: what each entry of a block adds to that, on slow links or processors.
    - `first_election_us`: how long a new network may be without a leader.
    """

    block_interval_us: Micros = 0
    block_size: int = 500
    transit_us: Micros = 0
    latency_us: Micros = 0
    per_entry_us: Micros = 0
    first_election_us: Micros = 0

    @property
    def commit_us(self) -> Micros:
        """The time to the commit of an entry that has just missed a block."""
        return self.block_interval_us + self.latency_us

    def has_room(self, batch: Batch) -> bool:
        """Return whether any further entry would have fitted into this batch."""
        entry_count = len(batch.entries)
        size_bytes = batch.entries_bytes + (entry_count + 1) * ENTRY_OVERHEAD_BYTES
        return entry_count < self.block_size and size_bytes + MAX_BODY_BYTES <= BATCH_BYTES
