"""Reserved space for a full disk.

When a write finds no space, the store deletes a file of 16 MiB, completes the write and halts. Below 64 MiB of free
space the node already refuses requests. Both figures are our own choice.
"""

import errno
from dataclasses import dataclass
from typing import Final

from ipchain.node.storage.folder import NodeFolder

RESERVE_FILE: Final = "reserve"

DISK_FULL_ERRNOS: Final = (errno.ENOSPC, errno.EDQUOT)
"""Error numbers for a full disk."""

_TEMPORARY_NAME: Final = "reserve.making"


@dataclass(frozen=True, slots=True)
class ReserveLimits:
    """The disk-space limits of a store."""

    reserve_bytes: int = 16 << 20
    """Space reserved for completing the last write."""

    min_free_bytes: int = 64 << 20
    """Below this much free space the node refuses requests."""

    checkpoint_pages: int = 1000
    """About how many pages of 4 KiB the write-ahead log may have before it is moved into the database."""

    @property
    def max_wal_bytes(self) -> int:
        """The expected maximum size of the write-ahead log, with a margin of 50% because its pages are estimated."""
        return self.checkpoint_pages * 4096 * 3 // 2


def ensure_reserve(folder: NodeFolder, limits: ReserveLimits) -> None:
    """Create the reserve file unless a complete one exists. Raises OSError if there is no space for it."""
    names = folder.list_files()
    if RESERVE_FILE in names:
        return
    if _TEMPORARY_NAME in names:
        folder.remove(_TEMPORARY_NAME)
    folder.reserve(_TEMPORARY_NAME, limits.reserve_bytes)
    folder.rename(_TEMPORARY_NAME, RESERVE_FILE)
    folder.sync()


def preallocate_log(folder: NodeFolder, log: str, limits: ReserveLimits) -> None:
    """Extend the write-ahead log to its full size now, if the disk has enough space.

    While a file grows, every sync writes its length too, and the file system makes that wait for whatever else changes
    on it. SQLite reads no further than the last page that it wrote.
    """
    if folder.measure_free_bytes() >= limits.min_free_bytes + limits.max_wal_bytes:
        folder.extend_file(log, limits.max_wal_bytes)


def release_reserve(folder: NodeFolder) -> bool:
    """Free the reserve; False when it was used already."""
    if RESERVE_FILE not in folder.list_files():
        return False
    folder.remove(RESERVE_FILE)
    folder.sync()
    return True
