"""Decides which of an office's timers wait while large messages travel over a slow link.

A protocol without heartbeats judges its leader by the arrival of blocks. If a block takes longer than the timeout, it
would replace every leader before that block is through. So timeouts wait while a block is visibly in transit.

The timer of the block interval waits while earlier blocks are still queued. That bounds the bytes in flight: entries
stay in the mempool until the links can carry them.
"""

from typing import Final, Protocol

from ipchain.consensus.anti_entropy import STATUS
from ipchain.consensus.block_timing import BATCH
from ipchain.consensus.tendermint.timeouts import BLOCK
from ipchain.names import MILLISECOND, SECOND, Micros

RECHECK_US: Final[Micros] = 200 * MILLISECOND
"""How often a held timer is checked again. Shorter timers drive a protocol rather than detect failures."""

MAX_HOLD_US: Final[Micros] = 30 * SECOND
"""A peer that trickles a message must not stop a timer for good."""

HOLD_AFTER_TRANSFER_US: Final[Micros] = 2 * SECOND
"""Time for the votes on a large block to arrive."""

_OFFICE_TIMER_PREFIX: Final = "office:"


class Transfers(Protocol):
    """What an office can see of its links."""

    def has_backlog(self, now: Micros) -> bool:
        """Return whether consensus messages wait in the queues for most peers."""
        ...

    def is_transferring(self, now: Micros) -> bool:
        """Return whether a large protocol message is arriving, or leaving for most peers, or was a moment ago."""
        ...


def should_hold(timer: str, length_us: Micros, now: Micros, transfers: Transfers, *, has_heartbeats: bool) -> bool:
    """Return whether a timer that is due should wait. The caller limits the wait to `MAX_HOLD_US`."""
    if timer.rpartition(":")[2] in {BATCH, BLOCK}:  # the bridge prefixes its timers
        return transfers.has_backlog(now)
    if has_heartbeats or length_us < RECHECK_US:
        return False
    if timer == STATUS or timer.startswith(_OFFICE_TIMER_PREFIX):
        return False
    return transfers.is_transferring(now)
