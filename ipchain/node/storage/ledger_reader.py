"""Reads old blocks and records of a running office from its store.

Memory holds eight bytes per block: its position. A block is read and verified on demand. Peers that catch up ask for
ranges, so blocks are read in pages, and the last few pages are cached. A starting office also reads its records in
pages, because a ledger may not fit in memory.

The office waits for the store's thread: at most for the current write and one page.

Not here: which blocks leave memory (`ipchain.office.history`).
"""

from array import array
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Final, overload

from ipchain.consensus.core import Record
from ipchain.errors import invariant
from ipchain.foundation.names import Height
from ipchain.node.storage.record_codec import decode_stored_record
from ipchain.node.storage.store import Store
from ipchain.office.messages import BlockRecord

BLOCKS_PER_PAGE: Final = 16
"""Blocks that are read at once."""

MAX_CACHED_PAGES: Final = 4
"""The number of cached pages."""

RECORDS_PER_PAGE: Final = 512
"""Records that are read at once by an office that starts."""


class StoredLedger:
    """The blocks in a store, by height. Implements `Archive`."""

    __slots__ = ("_block_positions", "_cached_pages", "_store", "_thread")

    def __init__(self, store: Store, thread: ThreadPoolExecutor) -> None:
        self._store = store
        self._thread = thread
        self._block_positions = array("Q")
        self._cached_pages: dict[int, tuple[BlockRecord, ...]] = {}
        """The cached pages by number, oldest first."""

    def index_blocks(self, after: int, records: Sequence[Record]) -> None:
        """Index the blocks among these durable records, which follow the position `after`."""
        for position, record in enumerate(records, after + 1):
            if type(record) is BlockRecord:
                invariant(
                    record.header.height == len(self._block_positions) + 1,
                    "stored-ledger.no-gap",
                    height=record.header.height,
                    held=len(self._block_positions),
                )
                self._block_positions.append(position)

    @property
    def height(self) -> Height:
        """The number of durable blocks."""
        return len(self._block_positions)

    def read(self, height: Height) -> BlockRecord:
        """Read the block at this height; 1 <= height <= self.height. Raises RecordDamaged and StorageStopped."""
        page_number, offset = divmod(height - 1, BLOCKS_PER_PAGE)
        page = self._cached_pages.get(page_number, ())
        if offset >= len(page):  # not read yet, or when the ledger was shorter
            self._cached_pages.pop(page_number, None)
            if len(self._cached_pages) >= MAX_CACHED_PAGES:
                del self._cached_pages[next(iter(self._cached_pages))]
            positions = self._block_positions[page_number * BLOCKS_PER_PAGE : (page_number + 1) * BLOCKS_PER_PAGE]
            page = self._cached_pages[page_number] = self._thread.submit(self._read, positions).result()
        return page[offset]

    def _read(self, positions: Sequence[int]) -> tuple[BlockRecord, ...]:
        """Read the blocks at these positions. Runs in the store's thread."""
        first = positions[0]
        bodies = self._store.read(first, positions[-1])
        blocks: list[BlockRecord] = []
        for position in positions:
            record = decode_stored_record(bodies[position - first])
            assert isinstance(record, BlockRecord), position
            blocks.append(record)
        return tuple(blocks)


class StoredRecords(Sequence[Record]):
    """The first `count` records of a store that was opened a moment ago, for an office that starts.

    `ledger` learns where the blocks lie when they are first read, in their order.
    """

    __slots__ = ("_bodies", "_count", "_first", "_ledger", "_store", "_thread")

    def __init__(self, store: Store, thread: ThreadPoolExecutor, count: int, ledger: StoredLedger) -> None:
        self._store = store
        self._thread = thread
        self._count = count
        self._ledger = ledger
        self._first = 0
        self._bodies: Sequence[bytes] = ()
        """The page that was read last; it begins at the index `_first`."""

    def __len__(self) -> int:
        return self._count

    @overload
    def __getitem__(self, index: int) -> Record: ...

    @overload
    def __getitem__(self, index: slice) -> Sequence[Record]: ...

    def __getitem__(self, index: int | slice) -> Record | Sequence[Record]:
        if isinstance(index, slice):
            return [self[element_index] for element_index in range(*index.indices(self._count))]
        if not -self._count <= index < self._count:
            raise IndexError(index)
        index %= self._count
        offset = index - self._first
        if not 0 <= offset < len(self._bodies):
            self._first, offset = index - index % RECORDS_PER_PAGE, index % RECORDS_PER_PAGE
            last = min(self._first + RECORDS_PER_PAGE, self._count)
            self._bodies = self._thread.submit(self._store.read_without_chain_check, self._first + 1, last).result()
        record = decode_stored_record(self._bodies[offset])
        if type(record) is BlockRecord and record.header.height > self._ledger.height:
            self._ledger.index_blocks(index, (record,))
        return record
