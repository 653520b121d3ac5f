"""When an office can expect its entries to be committed on a healthy network.

Not here: deriving it from a scenario (`ipchain.scenario.commit_times`).
"""

from msgspec import Struct

from ipchain.foundation.names import Micros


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
