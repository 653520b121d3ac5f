"""Positions in the ledger that survive a restore of the network: event ids, `from` and `offset`.

A restore gives up the blocks above a height, and other blocks then take their heights. So a position also counts the
restores that came before it. It stays one integer, which before the first restore is the plain height or offset.
"""

from collections.abc import Sequence
from typing import Final

from msgspec import Struct

from ipchain.foundation.names import Height

POSITIONS_PER_RESTORE: Final = 10**12

_RESTORE_HEADER: Final = "Ipchain-Restored-To"
RESTORE_HEADERS: Final = {_RESTORE_HEADER: "The `height` of `restore`, if the page has that field."}


class Restore(Struct, frozen=True):
    """The network was restored to the block `height`. Discard all that was read of later blocks, and read it again."""

    height: Height


def encode_position(index: int, restored_heights: Sequence[Height]) -> int:
    """Return the position of a height or offset in the ledger that has had these restores."""
    return len(restored_heights) * POSITIONS_PER_RESTORE + index


def decode_position(position: int, restored_heights: Sequence[Height]) -> tuple[int, Restore | None]:
    """Return the height or offset of a position, and the deepest restore since; None if there was none.

    A position after a restore that the office does not know yet lies far beyond the end of its ledger.
    """
    restore_count = min(position // POSITIONS_PER_RESTORE, len(restored_heights))
    later_heights = restored_heights[restore_count:]
    index = position - restore_count * POSITIONS_PER_RESTORE
    return index, Restore(min(later_heights)) if later_heights else None


def locate_block(position: int, restored_heights: Sequence[Height]) -> tuple[Height, Restore | None]:
    """Return the height of the block at a position, and the restore that gave up a block before it, if any."""
    height, restore = decode_position(position, restored_heights)
    if restore is not None and height > restore.height + 1:
        return height, restore
    return max(1, height), None


def build_restore_headers(restore: Restore | None) -> dict[str, str]:
    """Build the headers that report a restore, whatever the media type."""
    return {} if restore is None else {_RESTORE_HEADER: str(restore.height)}
