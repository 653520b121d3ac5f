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
from ipchain.office.mempool import BATCH_BYTES, Mempool
from ipchain.office.messages import Relay
from ipchain.office.relay import MAX_RELAYED_ENTRIES

MAX_WINDOW_ENTRIES: Final = 1000
MAX_WINDOW_BYTES: Final = 2 * BATCH_BYTES
"""How much of a backlog may be sent and uncommitted: two full blocks."""


class Backlog:
    """Sends own entries that the peers probably lack, two for each that is committed. `unsent_count` is read-only."""

    __slots__ = ("_in_flight", "_in_flight_bytes", "_mempool", "_unsent", "unsent_count")

    def __init__(self, mempool: Mempool) -> None:
        self._mempool = mempool
        self._in_flight: deque[SignedTransaction] = deque()
        self._in_flight_bytes = 0
        self._unsent: deque[SignedTransaction] = deque()
        """Only the next entry until the first commit, so that a timeout in a long partition does not copy them all."""
        self.unsent_count = 0

    def begin(self) -> Sequence[Effect]:
        """Take all local entries for lost, and send the smallest window."""
        local_entries = self._mempool.local_entries
        self._in_flight.clear()
        self._in_flight_bytes = 0
        self._unsent = deque(islice(local_entries, MAX_RELAYED_ENTRIES + 1))
        self.unsent_count = len(local_entries)
        return self._send(MAX_RELAYED_ENTRIES)

    def resend(self, overdue_entries: Sequence[SignedTransaction], *, is_stalled: bool) -> Sequence[Effect]:
        """Retransmit after a timeout, unless commits are still clocking out the backlog."""
        if not overdue_entries or (self.unsent_count and not is_stalled):
            return NOTHING
        is_oldest_lost = is_stalled and overdue_entries[0] is self._mempool.get_oldest_local_entry()
        if is_oldest_lost and len(overdue_entries) == MAX_RELAYED_ENTRIES:
            return self.begin()
        return (Broadcast(Relay(tuple(overdue_entries))),)

    def advance(self) -> Sequence[Effect]:
        """After a commit, send as many of the `unsent_count` entries as the window allows."""
        is_waiting = self._mempool.is_waiting
        if not is_waiting(self._unsent[0]):  # the peers had it, so the rest is probably not lost either (RFC 5682)
            self._unsent.clear()
            self.unsent_count = 0
            return NOTHING

        committed_count = 0
        while self._in_flight and not is_waiting(self._in_flight[0]):
            self._in_flight_bytes -= len(self._in_flight.popleft().body)
            committed_count += 1
        if committed_count and len(self._unsent) < self.unsent_count:
            first_index = sum(map(is_waiting, self._in_flight))
            self._unsent = deque(islice(self._mempool.local_entries, first_index, first_index + self.unsent_count))
            self.unsent_count = len(self._unsent)
        return self._send(min(2 * committed_count, MAX_WINDOW_ENTRIES - len(self._in_flight)))

    def _send(self, max_entries: int) -> Sequence[Effect]:
        entries: list[SignedTransaction] = []
        while self._unsent and len(entries) < max_entries and self._in_flight_bytes < MAX_WINDOW_BYTES:
            entry = self._unsent.popleft()
            entries.append(entry)
            self._in_flight_bytes += len(entry.body)
        self._in_flight += entries
        self.unsent_count -= len(entries)

        starts = range(0, len(entries), MAX_RELAYED_ENTRIES)
        return [Broadcast(Relay(tuple(entries[start : start + MAX_RELAYED_ENTRIES]))) for start in starts]
