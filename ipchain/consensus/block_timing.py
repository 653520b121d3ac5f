"""The timing of blocks: the minimum interval between them, and the valid range of their timestamps.

Entries accumulate during the interval, because a block costs as much as dozens of entries (PBFT paper, section 5.1.3).

The register trusts the timestamp of a block: it ends votes by it and limits the date of entries
(`rights.office_law.calendar.compute_latest_legal_date`). A voter therefore compares the timestamp with its own clock.

Not here: the block size, and Tendermint's narrower rule for timestamps (`tendermint.values`).
"""

from typing import Final

from ipchain.consensus.core import CoreContext, Effect, SetTimer
from ipchain.foundation.names import HOUR, SECOND, Micros

AHEAD_US: Final[Micros] = 10 * SECOND
"""How far a leader's clock may run ahead of ours."""

BEHIND_US: Final[Micros] = 8 * HOUR
"""Maximum age of a batch at the first vote.

Together with the largest time zone offset, 14 hours, this is less than a day, so an honest entry keeps its date.
"""


def has_begun(proposed_at: Micros, now: Micros) -> bool:
    """False for a negative timestamp, or one too far in the future."""
    return 0 <= proposed_at <= now + AHEAD_US


def is_recent(proposed_at: Micros, now: Micros) -> bool:
    """False for a timestamp older than `BEHIND_US`."""
    return proposed_at >= now - BEHIND_US


BATCH: Final = "batch"
"""Name of the timer for the block interval."""


def pause_us(now: Micros, last_block_at: Micros | None, interval_us: Micros) -> Micros:
    """Return the rest of the interval since the last block with entries; 0 if it is over."""
    return 0 if last_block_at is None or last_block_at + interval_us <= now else last_block_at + interval_us - now


def find_last_block_time(context: CoreContext, now: Micros, interval_us: Micros) -> Micros | None:
    """Return when the ledger's last block with entries was proposed, at most `now`; None if its interval is over.

    A restarted office has forgotten when that block arrived, but its leader may still be pausing.
    """
    for height in range(context.history.height, 0, -1):
        batch, _ = context.history.decision(height)
        proposed_at = context.wall_clock.to_past(batch.proposed_at, now)
        if proposed_at + interval_us <= now:
            return None
        if batch.entries:
            return proposed_at
    return None


class BlockPacer:
    """Enforces the block interval with a single timer."""

    __slots__ = ("_timer_runs",)

    def __init__(self) -> None:
        self._timer_runs = False

    def is_over(self, now: Micros, last_block_at: Micros | None, interval_us: Micros, out: list[Effect]) -> bool:
        """True if the next block with entries may be made now; otherwise set the timer."""
        wait_us = pause_us(now, last_block_at, interval_us)
        if wait_us and not self._timer_runs:
            self._timer_runs = True
            out.append(SetTimer(BATCH, wait_us))
        return not wait_us

    def on_timer(self) -> None:
        """Note that the timer has fired."""
        self._timer_runs = False
