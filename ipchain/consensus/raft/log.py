"""The Raft log: entries numbered from 1 without gaps, with terms that never decrease.

An entry's index is the height of its block, so the log can drop old entries and read them from the ledger when a
follower needs them (docs/project/decisions.md, 15). It does so in two steps: `evict` keeps only an entry's size,
and `compact` drops that too. Terms, stored run by run, and membership changes always stay in memory.
Source: Raft paper, sections 5.3 and 7; bisection over terms for the back-off: dissertation, section 3.5.

Not here: when to compact (`state`), and the meaning of a membership change (`voters`).
"""

from array import array
from bisect import bisect_right
from collections.abc import Callable, Sequence
from typing import cast

from ipchain.consensus.raft.messages import ChangeEntry, Entry, LogEntry
from ipchain.errors import InvariantViolation, invariant
from ipchain.foundation.names import Height
from ipchain.ledger.block import Batch

ENVELOPE_BYTES = 16
"""Estimated encoding overhead of a batch, and of each transaction in it."""


def _no_ledger(height: Height) -> Batch:
    raise InvariantViolation("raft.log-forgot-without-ledger", height=height)


class Log:
    """Entries 1 to `last`. Index 0 stands for the empty log and has term 0.

    `first` is the oldest entry that is not compacted, `evicted` the newest evicted one. `on_ledger` reads a batch from
    the ledger. `changes` are the membership changes with their indices, oldest first.
    """

    __slots__ = ("_entries", "_on_ledger", "_runs", "_sizes", "_terms", "changes", "evicted", "first", "last")

    def __init__(self, on_ledger: Callable[[Height], Batch] = _no_ledger) -> None:
        self.first = 1
        self.last = 0
        self.evicted = 0
        self.changes: list[tuple[int, ChangeEntry]] = []
        self._on_ledger = on_ledger
        self._entries: list[LogEntry | None] = []
        """The entries from `first` on; None for evicted ones."""
        # The index at which each term begins, and those terms.
        self._runs: list[int] = [0]
        self._terms: list[int] = [0]
        # Cumulative sizes, starting before `first`. They are computed on demand.
        self._sizes = array("Q", [0])

    @property
    def last_term(self) -> int:
        """Term of the last entry, 0 when empty."""
        return self._terms[-1]

    def term_at(self, index: int) -> int:
        """Term of the entry at this index; 0 <= index <= last."""
        if index >= self._runs[-1]:
            return self._terms[-1]
        return self._terms[bisect_right(self._runs, index) - 1]

    def batch_at(self, index: int) -> Batch:
        """The batch of the entry at this index; 1 <= index <= last."""
        return self.entry_at(index).batch

    def entry_at(self, index: int) -> LogEntry:
        """The entry at this index, rebuilt from the ledger if necessary; 1 <= index <= last."""
        in_memory = self._entries[index - self.first] if index >= self.first else None
        if in_memory is not None:
            return in_memory
        change = next((entry for change_index, entry in self.changes if change_index == index), None)
        return change or Entry(self.term_at(index), self._on_ledger(index))

    def holds(self, index: int, term: int) -> bool:
        """True when the log has an entry of this term there (the consistency check of section 5.3); index >= 0."""
        if index >= self._runs[-1]:
            return index <= self.last and self._terms[-1] == term
        return self.term_at(index) == term

    def extend(self, previous_index: int, entries: Sequence[LogEntry], floor: int) -> None:
        """Replace everything after `previous_index` with these entries.

        `floor` is the commit index. Raises InvariantViolation for a gap, a truncation of committed entries, or a
        decreasing term.
        """
        if not floor <= previous_index <= self.last:
            raise InvariantViolation("raft.log-no-gap-no-loss", at=previous_index, floor=floor, last=self.last)
        if previous_index < self.last:
            self._truncate(previous_index)
        last_term, index = self._terms[-1], previous_index
        for entry in entries:
            index += 1
            if entry.term != last_term:
                if entry.term < last_term:
                    raise InvariantViolation("raft.log-terms-rise", term=entry.term, last=last_term)
                last_term = entry.term
                self._runs.append(index)
                self._terms.append(last_term)
            if type(entry) is ChangeEntry:
                self.changes.append((index, entry))
        self._entries.extend(entries)
        self.last = index

    def evict(self, up_to: int) -> None:
        """Keep only the sizes of the entries up to this index. They must be on the ledger; up_to <= last."""
        already_evicted = max(self.evicted, self.first - 1)
        if up_to > already_evicted:
            self._measure()
            self._entries[already_evicted + 1 - self.first : up_to + 1 - self.first] = [None] * (
                up_to - already_evicted
            )
            self.evicted = up_to

    def compact(self, up_to: int) -> None:
        """Drop the entries up to this index. They must be on the ledger; first <= up_to <= last."""
        count = up_to + 1 - self.first
        del self._entries[:count]
        # Totals that were never computed can restart at 0, because only differences are used.
        self._sizes = self._sizes[count:] or array("Q", [0])
        self.first = up_to + 1

    def entries_from(self, first: int, limit_bytes: int) -> tuple[LogEntry, ...]:
        """Entries from `first` on, as many as fit, but always one; 1 <= first <= last, limit >= 1."""
        if first < self.first:
            return self._page(first, limit_bytes)
        self._measure()
        start = first - self.first
        end = bisect_right(self._sizes, self._sizes[start] + limit_bytes, start + 1) - 1
        end = max(end, start + 1)
        if first > self.evicted:
            return tuple(cast("list[LogEntry]", self._entries[start:end]))
        return tuple(self.entry_at(index) for index in range(first, end + self.first))

    def size_between(self, after: int, up_to: int) -> int:
        """Bytes of the uncompacted entries with after < index <= up_to; up_to <= last."""
        if len(self._sizes) <= len(self._entries):
            self._measure()
        last_compacted = self.first - 1
        if after >= last_compacted:
            return self._sizes[up_to - last_compacted] - self._sizes[after - last_compacted]
        return self._sizes[max(up_to - last_compacted, 0)]

    def latest_not_above(self, term: int, index: int) -> int:
        """The largest index up to `index` whose term is at most `term`; 0 if there is none."""
        next_run = bisect_right(self._terms, term)
        end = self.last if next_run == len(self._terms) else self._runs[next_run] - 1
        return min(index, end)

    def _truncate(self, last: int) -> None:
        """Truncate the log after this index."""
        invariant(last >= self.first - 1, "raft.log-cuts-what-it-holds", last=last, first=self.first)
        remaining_count = last - self.first + 1
        del self._entries[remaining_count:]
        del self._sizes[remaining_count + 1 :]
        self.evicted = min(self.evicted, last)
        while self._runs[-1] > last:
            self._runs.pop()
            self._terms.pop()
        while self.changes and self.changes[-1][0] > last:
            self.changes.pop()

    def _page(self, first: int, limit_bytes: int) -> tuple[LogEntry, ...]:
        """Read entries from the ledger, up to the size limit or the first uncompacted entry."""
        page: list[LogEntry] = []
        size = 0
        for index in range(first, self.first):
            entry = self.entry_at(index)
            size += size_of(entry.batch)
            if page and size > limit_bytes:
                break
            page.append(entry)
        return tuple(page)

    def _measure(self) -> None:
        """Bring the running totals up to the end of the log."""
        sizes = self._sizes
        while len(sizes) <= len(self._entries):
            sizes.append(sizes[-1] + size_of(self.batch_at(self.first + len(sizes) - 1)))


def size_of(batch: Batch) -> int:
    """Estimate a batch's size in a message without encoding it: bodies, signatures and an overhead."""
    return batch.entries_bytes + ENVELOPE_BYTES * (1 + len(batch.entries))
