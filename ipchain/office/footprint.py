"""The bytes that a message takes on a deployed office's network link, and a record in its SQLite store.

`node` builds its frames and its store from these values, and simulations use them to estimate traffic and storage.

Source of the page layout: SQLite's "Database File Format", on b-tree pages. A test compares it with a real store.
"""

from collections.abc import Sequence
from struct import Struct as Layout
from typing import Final

from ipchain.consensus.core import Record
from ipchain.foundation.encoding import size_bytes
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace.meter import ByteMeter
from ipchain.identity.keys import SIGNATURE_BYTES
from ipchain.office.messages import BlockRecord

FRAME_HEADER: Final = Layout(">4sBBB8sIHHQQQI")
"""The fields of `node.wire.frame.Header`."""

FRAME_BYTES: Final = FRAME_HEADER.size + SIGNATURE_BYTES
"""The bytes that framing adds to a message."""

PACKET_BYTES: Final = FRAME_BYTES + 5 + len("run/from/EM/all")
"""The bytes that framing and the MQTT packet add together. The packet has a type, two lengths and a topic."""

ECHO_EVERY_S: Final = 10
"""The interval at which an office sends itself an empty frame, to check its message broker."""

PAGE_BYTES: Final = 4096

_LEAF_BYTES: Final = PAGE_BYTES - 8
_OVERFLOW_BYTES: Final = PAGE_BYTES - 4
_MAX_BYTES_IN_LEAF: Final = PAGE_BYTES - 35
_MIN_BYTES_IN_LEAF: Final = (PAGE_BYTES - 12) * 32 // 255 - 23

_ROW_BYTES: Final = 2 * 32 + 8
"""Two hashes, the record's kind and the types of the columns."""

_CELL_BYTES: Final = 6
"""A row's length, its number and its pointer."""


class RecordSizeCache:
    """Caches the encoded size of the last record of each type.

    Offices that agree store equal records at about the same time, so only the first of these needs encoding.
    """

    __slots__ = ("_last_by_type",)

    def __init__(self) -> None:
        self._last_by_type: dict[type[Record], tuple[Record, int]] = {}

    def measure(self, record: Record) -> int:
        """Return the size of the record's encoding, in bytes."""
        cached = self._last_by_type.get(type(record))
        if cached is None or cached[0] != record:
            cached = (record, size_bytes(record))
            self._last_by_type[type(record)] = cached
        return cached[1]


class StoreGrowthTracker:
    """Records the growth of one office's store on a meter. Each record has a row in `records` and one in `seals`."""

    __slots__ = ("_free_bytes", "_meter", "_office")

    def __init__(self, meter: ByteMeter, office: OfficeId) -> None:
        self._meter = meter
        self._office = office
        self._free_bytes = _LEAF_BYTES

    def add(self, now: Micros, record: Record) -> None:
        """Count one record."""
        self.add_all((now,), (size_bytes(record),))

    def add_all(self, moments: Sequence[Micros], sizes_bytes: Sequence[int]) -> None:
        """Count records of these sizes, written at these times.

        A row that does not fit into the last page begins a new one, and is charged for the space that stays empty.
        """
        free_bytes = self._free_bytes
        growth_bytes = []
        for size in sizes_bytes:
            row_bytes = _ROW_BYTES + size
            bytes_in_leaf = row_bytes
            if row_bytes > _MAX_BYTES_IN_LEAF:
                bytes_in_leaf = _MIN_BYTES_IN_LEAF + (row_bytes - _MIN_BYTES_IN_LEAF) % _OVERFLOW_BYTES
                if bytes_in_leaf > _MAX_BYTES_IN_LEAF:
                    bytes_in_leaf = _MIN_BYTES_IN_LEAF
            overflow_pages = -((bytes_in_leaf - row_bytes) // _OVERFLOW_BYTES)  # rounds up

            cell_bytes = bytes_in_leaf + _CELL_BYTES
            wasted_bytes = 0
            if cell_bytes > free_bytes:
                wasted_bytes = free_bytes + PAGE_BYTES - _LEAF_BYTES
                free_bytes = _LEAF_BYTES
            free_bytes -= cell_bytes
            growth_bytes.append(wasted_bytes + cell_bytes + overflow_pages * PAGE_BYTES + _ROW_BYTES + _CELL_BYTES)

        self._free_bytes = free_bytes
        self._meter.add_all(moments, self._office, growth_bytes)


def measure_store_growth(meter: ByteMeter | None, office: OfficeId, records: Sequence[Record], end: Micros) -> None:
    """Record on the meter how the store grew during a live run that is over.

    Each record is counted at the time of the next block, and those after the last block at the time of that block.
    """
    if meter is None:
        return

    store_size = StoreGrowthTracker(meter, office)
    block_times = (record.header.time for record in records if type(record) is BlockRecord)
    now = next(block_times, 0)
    for record in records:
        store_size.add(min(now, end), record)
        if type(record) is BlockRecord:
            now = next(block_times, now)
