"""Sends a backlog of the office's own entries as fast as the ledger commits them.

A timeout sends one message at most. Commits clock out the rest, as acknowledgements do in TCP's slow start (RFC 5681),
so a slow link or ledger is never offered much more than it has just taken.
"""

from collections import deque
from collections.abc import Sequence
from itertools import islice
from typing import Final

from ipchain.consensus.core import NOTHING, Broadcast, Effect
from ipchain.ledger.transaction import SignedTransaction
from ipchain.office.commit_timing import CommitTiming
from ipchain.office.mempool import BATCH_BYTES, Mempool
from ipchain.office.messages import Relay
from ipchain.office.parked_entries import MAX_PARKED_ENTRIES
from ipchain.office.relay import MAX_RELAYED_ENTRIES

_MIN_WINDOW_ENTRIES: Final = 1000
_MIN_WINDOW_BLOCKS: Final = 2
_MAX_WINDOW_BLOCKS: Final = 16
"""The bounds of what may be sent and uncommitted. Between them, it is what the ledger takes during one commit."""


class Backlog:
    """Sends own entries that the peers probably lack, two for each that is committed. `unsent_count` is read-only."""

    __slots__ = (
        "_in_flight",
        "_in_flight_bytes",
        "_mempool",
        "_resent_up_to",
        "_unsent",
        "_window_bytes",
        "_window_entries",
        "unsent_count",
    )

    def __init__(self, timing: CommitTiming, mempool: Mempool) -> None:
        self._mempool = mempool
        block_count = -(-timing.commit_us // max(1, timing.block_interval_us))
        block_count = min(max(_MIN_WINDOW_BLOCKS, block_count), _MAX_WINDOW_BLOCKS)
        self._window_bytes = block_count * BATCH_BYTES
        # After a loss, a peer must be able to park the rest of the window.
        self._window_entries = min(max(_MIN_WINDOW_ENTRIES, block_count * timing.block_size), MAX_PARKED_ENTRIES)
        self._in_flight: deque[SignedTransaction] = deque()
        self._in_flight_bytes = 0
        self._unsent: deque[SignedTransaction] = deque()
        """Filled at the first commit, so that a timeout in a long partition does not copy the backlog."""
        self.unsent_count = 0
        self._resent_up_to = -1
        """The number of the last entry that the latest timeout resent."""

    def begin(self) -> Sequence[Effect]:
        """Take all local entries for lost, and send the smallest window."""
        local_entries = self._mempool.local_entries
        self._in_flight.clear()
        self._in_flight_bytes = 0
        self._unsent = deque(islice(local_entries, MAX_RELAYED_ENTRIES))
        self.unsent_count = len(local_entries)
        return self._send(MAX_RELAYED_ENTRIES)

    def resend(self, overdue_entries: Sequence[SignedTransaction], *, is_stalled: bool) -> Sequence[Effect]:
        """Retransmit after a timeout, unless commits are still clocking out the backlog."""
        if not overdue_entries or (self.unsent_count and not is_stalled):
            return NOTHING

        first_entry = overdue_entries[0]
        # If the ledger took exactly what was resent last time, the peers lack the rest too.
        is_lost = is_stalled or first_entry.content.number == self._resent_up_to + 1
        self._resent_up_to = overdue_entries[-1].content.number
        is_full_message = len(overdue_entries) == MAX_RELAYED_ENTRIES
        if is_lost and is_full_message and first_entry is self._mempool.get_oldest_local_entry():
            return self.begin()
        return (Broadcast(Relay(tuple(overdue_entries))),)

    def advance(self) -> Sequence[Effect]:
        """After a commit, send as many further entries as the window allows."""
        is_waiting = self._mempool.is_waiting
        committed_count = 0
        while self._in_flight and not is_waiting(self._in_flight[0]):
            self._in_flight_bytes -= len(self._in_flight.popleft().body)
            committed_count += 1
        if not committed_count:
            return NOTHING

        if len(self._unsent) < self.unsent_count:
            first_index = sum(map(is_waiting, self._in_flight))
            self._unsent = deque(islice(self._mempool.local_entries, first_index, first_index + self.unsent_count))
        while self._unsent and not is_waiting(self._unsent[0]):  # the peers had it from an earlier attempt
            self._unsent.popleft()
        committed_count += self.unsent_count - len(self._unsent)
        self.unsent_count = len(self._unsent)
        return self._send(min(2 * committed_count, self._window_entries - len(self._in_flight)))

    def _send(self, max_entries: int) -> Sequence[Effect]:
        entries: list[SignedTransaction] = []
        while self._unsent and len(entries) < max_entries and self._in_flight_bytes < self._window_bytes:
            entry = self._unsent.popleft()
            entries.append(entry)
            self._in_flight_bytes += len(entry.body)
        self._in_flight += entries
        self.unsent_count -= len(entries)

        starts = range(0, len(entries), MAX_RELAYED_ENTRIES)
        return [Broadcast(Relay(tuple(entries[start : start + MAX_RELAYED_ENTRIES]))) for start in starts]
