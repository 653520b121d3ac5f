"""What a message takes on a real office's line, and a record in its store.

`node` builds its frames and its store from these values, and simulations count with them.

Source of the pages: "Database File Format" of SQLite, on b-tree pages. A test compares them with a real store.
"""

from collections.abc import Sequence
from struct import Struct as Layout
from typing import Final

from ipchain.consensus.core import Record
from ipchain.encoding import size_bytes
from ipchain.identity.keys import SIGNATURE_BYTES
from ipchain.names import Micros, OfficeId
from ipchain.office.messages import BlockRecord
from ipchain.trace.meter import Meter

FRAME_HEADER: Final = Layout(">4sBBB8sIHHQQQI")
"""The fields of `node.wire.frame.Header`."""

FRAME_BYTES: Final = FRAME_HEADER.size + SIGNATURE_BYTES
"""What the frame adds to a message."""

PACKET_BYTES: Final = FRAME_BYTES + 5 + len("run/from/EM/all")
"""The frame in its MQTT packet, which has a type, two lengths and a topic."""

ECHO_EVERY_S: Final = 10
"""An office sends itself an empty frame so often, to check its broker."""

PAGE_BYTES: Final = 4096

_LEAF_BYTES: Final = PAGE_BYTES - 8
_OVERFLOW_BYTES: Final = PAGE_BYTES - 4
_MOST_IN_LEAF: Final = PAGE_BYTES - 35
_LEAST_IN_LEAF: Final = (PAGE_BYTES - 12) * 32 // 255 - 23

_ROW_BYTES: Final = 2 * 32 + 8
"""Two hashes, the record's kind and the types of the columns."""

_CELL_BYTES: Final = 6
"""A row's length, its number and its pointer."""


class RecordSizes:
    """Offices that agree store equal records at about the same time. Only the first of these is encoded."""

    __slots__ = ("_last",)

    def __init__(self) -> None:
        self._last: dict[type[Record], tuple[Record, int]] = {}

    def of(self, record: Record) -> int:
        """The bytes of the record's encoding."""
        last = self._last.get(type(record))
        if last is None or last[0] != record:
            last = self._last[type(record)] = record, size_bytes(record)
        return last[1]


class StoreSize:
    """Counts on a meter how one office's store grows. Each record has a row in `records` and one in `seals`."""

    __slots__ = ("_meter", "_office", "_room")

    def __init__(self, meter: Meter, office: OfficeId) -> None:
        self._meter = meter
        self._office = office
        self._room = _LEAF_BYTES

    def add(self, now: Micros, record: Record) -> None:
        """Count one record."""
        self.add_all((now,), (size_bytes(record),))

    def add_all(self, moments: Sequence[Micros], sizes_bytes: Sequence[int]) -> None:
        """A row that does not fit into the last page begins a new one, and pays for the room that stays empty."""
        room, sizes = self._room, []
        for size in sizes_bytes:
            row = in_leaf = _ROW_BYTES + size
            if row > _MOST_IN_LEAF:
                in_leaf = _LEAST_IN_LEAF + (row - _LEAST_IN_LEAF) % _OVERFLOW_BYTES
                if in_leaf > _MOST_IN_LEAF:
                    in_leaf = _LEAST_IN_LEAF
            overflow_pages = -((in_leaf - row) // _OVERFLOW_BYTES)
            cell, unused = in_leaf + _CELL_BYTES, 0
            if cell > room:
                unused, room = room + PAGE_BYTES - _LEAF_BYTES, _LEAF_BYTES
            room -= cell
            sizes.append(unused + cell + overflow_pages * PAGE_BYTES + _ROW_BYTES + _CELL_BYTES)
        self._room = room
        self._meter.add_all(moments, self._office, sizes)


def count_store(meter: Meter | None, office: OfficeId, records: Sequence[Record], end: Micros) -> None:
    """Count the records of a live run that is over. Each is dated by the next block, and the rest by the last."""
    if meter is None:
        return
    size, times = StoreSize(meter, office), (one.header.time for one in records if type(one) is BlockRecord)
    now = next(times, 0)
    for record in records:
        size.add(min(now, end), record)
        if type(record) is BlockRecord:
            now = next(times, now)
