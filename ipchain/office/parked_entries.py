"""Entries that arrived before their predecessor, like the queued transactions of go-ethereum's pool."""

from collections import OrderedDict
from collections.abc import Iterator
from typing import Final

from ipchain.foundation.names import OfficeId
from ipchain.ledger.transaction import SequenceId, SignedTransaction

MAX_PARKED_ENTRIES: Final = 4096
"""Per office, and apart from the mempool's capacity, so that they keep out neither a predecessor nor another office."""


class ParkedEntries:
    """The parked entries of all offices, at most one for each number of a sequence. `count` is read-only."""

    __slots__ = ("_by_office", "count")

    def __init__(self) -> None:
        self._by_office: dict[OfficeId, OrderedDict[tuple[SequenceId, int], SignedTransaction]] = {}
        self.count = 0

    def __iter__(self) -> Iterator[SignedTransaction]:
        for entries in self._by_office.values():
            yield from entries.values()

    def has(self, sequence: SequenceId, number: int) -> bool:
        """Return whether an entry with this number is parked."""
        return (sequence, number) in self._by_office.get(sequence[1], ())

    def add(self, sequence: SequenceId, entry: SignedTransaction) -> None:
        """Park an entry whose number is free. Beyond the limit, drop the office's oldest, which it will resend."""
        entries = self._by_office.setdefault(entry.content.office, OrderedDict())
        entries[sequence, entry.content.number] = entry
        if len(entries) > MAX_PARKED_ENTRIES:
            entries.popitem(last=False)
        else:
            self.count += 1

    def pop(self, sequence: SequenceId, number: int) -> SignedTransaction | None:
        """Remove and return the entry with this number; None if there is none."""
        if not self.has(sequence, number):
            return None
        self.count -= 1
        return self._by_office[sequence[1]].pop((sequence, number))

    def find_first(self, sequence: SequenceId) -> SignedTransaction:
        """Find the entry with the lowest number in a sequence that has parked entries."""
        entries = self._by_office[sequence[1]]
        return entries[sequence, min(number for other_sequence, number in entries if other_sequence == sequence)]
