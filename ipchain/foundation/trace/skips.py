"""Tells the entries that a block executed from those that it only contains (see `ipchain.ledger.entry_order`)."""

from typing import Final

from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace.events import BlockCommitted, EntrySkipped, Event


class SkippedPositions:
    """The skipped positions of each block. One block can skip an entry, and execute it at a later position."""

    watches: Final[tuple[type[Event], ...]] = (BlockCommitted, EntrySkipped)

    def __init__(self) -> None:
        self._heads: dict[OfficeId, str] = {}
        self._indexes_by_block: dict[str, set[int]] = {}

    def observe(self, _now: Micros, event: Event) -> None:
        """Assign a skip to the block that its office reported last: after a fork, a height names several blocks."""
        if type(event) is BlockCommitted:
            self._heads[event.office] = event.block
        elif type(event) is EntrySkipped and event.office in self._heads:
            self._indexes_by_block.setdefault(self._heads[event.office], set()).add(event.index)

    def list_executed_entries(self, block: BlockCommitted) -> tuple[str, ...]:
        """List the block's entries without the skipped ones."""
        skipped_indexes = self._indexes_by_block.get(block.block)
        if skipped_indexes is None:
            return block.entries
        return tuple(entry for index, entry in enumerate(block.entries) if index not in skipped_indexes)
