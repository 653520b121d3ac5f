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
from ipchain.names import Height
from ipchain.node.storage.record_codec import restored
from ipchain.node.storage.store import Store
from ipchain.office.messages import BlockRecord

PAGE: Final = 16
"""Blocks that are read at once."""

PAGES: Final = 4
"""So many pages are kept."""

RECORDS_PAGE: Final = 512
"""Records that are read at once by an office that starts."""


class StoredLedger:
    """The blocks in a store, by height. Implements `Archive`."""

    __slots__ = ("_pages", "_places", "_store", "_thread")

    def __init__(self, store: Store, thread: ThreadPoolExecutor) -> None:
        self._store = store
        self._thread = thread
        self._places = array("Q")
        self._pages: dict[int, tuple[BlockRecord, ...]] = {}
        """Those that were read last, the oldest first, by their number."""

    def entered(self, after: int, records: Sequence[Record]) -> None:
        """These records are durable, in the places that follow `after`."""
        for place, record in enumerate(records, after + 1):
            if type(record) is BlockRecord:
                invariant(
                    record.header.height == len(self._places) + 1,
                    "stored-ledger.no-gap",
                    height=record.header.height,
                    held=len(self._places),
                )
                self._places.append(place)

    @property
    def height(self) -> Height:
        """So many blocks are durable."""
        return len(self._places)

    def read(self, height: Height) -> BlockRecord:
        """The block at this height; 1 <= height <= self.height. Raises RecordDamaged and StorageStopped."""
        number, at = divmod(height - 1, PAGE)
        page = self._pages.get(number, ())
        if at >= len(page):  # not read yet, or when the ledger was shorter
            self._pages.pop(number, None)
            if len(self._pages) >= PAGES:
                del self._pages[next(iter(self._pages))]
            places = self._places[number * PAGE : (number + 1) * PAGE]
            page = self._pages[number] = self._thread.submit(self._read, places).result()
        return page[at]

    def _read(self, places: Sequence[int]) -> tuple[BlockRecord, ...]:
        """In the store's thread."""
        first = places[0]
        bodies = self._store.read(first, places[-1])
        found: list[BlockRecord] = []
        for place in places:
            record = restored(bodies[place - first])
            assert isinstance(record, BlockRecord), place
            found.append(record)
        return tuple(found)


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
        """Those from `_first` on that were read last."""

    def __len__(self) -> int:
        return self._count

    @overload
    def __getitem__(self, index: int) -> Record: ...

    @overload
    def __getitem__(self, index: slice) -> Sequence[Record]: ...

    def __getitem__(self, index: int | slice) -> Record | Sequence[Record]:
        if isinstance(index, slice):
            return [self[at] for at in range(*index.indices(self._count))]
        if not -self._count <= index < self._count:
            raise IndexError(index)
        index %= self._count
        at = index - self._first
        if not 0 <= at < len(self._bodies):
            self._first, at = index - index % RECORDS_PAGE, index % RECORDS_PAGE
            last = min(self._first + RECORDS_PAGE, self._count)
            self._bodies = self._thread.submit(self._store.read_again, self._first + 1, last).result()
        record = restored(self._bodies[at])
        if type(record) is BlockRecord and record.header.height > self._ledger.height:
            self._ledger.entered(index, (record,))
        return record
