"""Raft's settings.

Sources: Raft paper, sections 5.2 and 9.3 (timeouts); dissertation 6.2 (check quorum), 9.6 (pre-vote), 10.2.2 (batching
and pipelining). The defaults suit offices on several continents, with round trips up to half a second.
"""

from dataclasses import dataclass

from ipchain.errors import invariant
from ipchain.foundation.names import MILLISECOND, SECOND, Micros, OfficeId

KIB = 1024
MIB = 1024 * KIB


@dataclass(frozen=True, slots=True)
class RaftSettings:
    """Times are microseconds. Sizes are bytes of entries: bodies, signatures and a small overhead.

    - `election_timeout_us`: (lowest, highest), inclusive. The lowest is also the period of the quorum check, and how
      long a follower considers a silent leader alive.
    - `block_interval_us`: the minimum time between proposals. With 0, entries that arrive together still share a block
      of at most `block_size`.
    - `first_leader` campaigns at once in a new system. With `leader_returns` it gets the leadership back when possible.
    - `kept_entries`: the minimum of committed entries that stay in the log. Older ones are sent from the ledger, to at
      most `max_ledger_readers` followers at a time.
    - `commit_notice`: the leader announces a commit at once, instead of with the next append or heartbeat.
    """

    heartbeat_interval_us: Micros = 250 * MILLISECOND
    election_timeout_us: tuple[Micros, Micros] = (1 * SECOND, 2 * SECOND)
    pre_vote: bool = True
    check_quorum: bool = True
    block_interval_us: Micros = 1 * SECOND
    block_size: int = 500
    first_leader: OfficeId | None = None
    leader_returns: bool = False
    max_append_bytes: int = 192 * KIB
    max_in_flight_entries: int = 256
    max_in_flight_bytes: int = 8 * MIB
    max_uncommitted_bytes: int = 16 * MIB
    max_early_appends: int = 256
    kept_entries: int = 1000
    max_ledger_readers: int = 64
    commit_notice: bool = True

    def __post_init__(self) -> None:
        lowest, highest = self.election_timeout_us
        invariant(
            0 < self.heartbeat_interval_us < lowest <= highest,
            "raft.heartbeat-below-election-timeout",
            heartbeat_interval_us=self.heartbeat_interval_us,
            election_timeout_us=self.election_timeout_us,
        )
        invariant(self.block_interval_us >= 0, "raft.block-interval", block_interval_us=self.block_interval_us)
        invariant(self.block_size >= 1, "raft.block-size", block_size=self.block_size)
        limits = (
            self.max_append_bytes,
            self.max_in_flight_entries,
            self.max_in_flight_bytes,
            self.max_uncommitted_bytes,
        )
        invariant(min(limits) >= 1 and self.max_early_appends >= 0 <= self.kept_entries, "raft.limits", limits=limits)
