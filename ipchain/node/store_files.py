"""Notices that the files of an open store were deleted, moved, replaced or overwritten.

The system lets a process go on writing to a deleted file, and every sync succeeds. The records are lost when it ends.

A file that is overwritten keeps its inode, so it shows only by its size. Times would not do: `touch` changes them.
"""

import os
from collections.abc import Sequence
from pathlib import Path

from ipchain.consensus.core import Record
from ipchain.node.record_writer import OnWritten, RecordWriter
from ipchain.node.storage.quarantine_marks import DATABASE_FILE, WAL_FILE
from ipchain.node.storage.witness import WITNESS_FILE


class StoreFiles:
    """Remembers which files the store's paths name now. Create it while the store is open.

    A store that may not vote relies on no witness, and a repair may enlarge its files at any time.
    """

    def __init__(self, folder: Path, *, may_vote: bool) -> None:
        names = (DATABASE_FILE, WAL_FILE, WITNESS_FILE) if may_vote else (DATABASE_FILE, WAL_FILE)
        paths = (folder.absolute() / name for name in names)
        self._known_files = {path: metadata for path in paths if (metadata := read_metadata(path))}
        self._growing_paths = set() if may_vote else set(self._known_files)

    def list_missing(self) -> tuple[str, ...]:
        """List the names that no longer lead to the files as the store left them."""
        return tuple(path.name for path in self._known_files if self._inspect(path) is None)

    def begin_write(self) -> None:
        """Let the files grow."""
        self._growing_paths = set(self._known_files)

    def end_write(self) -> None:
        """Remember the new sizes. That of a file which was moved meanwhile stays open, because it may return."""
        for path in self._known_files:
            if metadata := self._inspect(path):
                self._known_files[path] = metadata
                self._growing_paths.discard(path)

    def _inspect(self, path: Path) -> os.stat_result | None:
        """Return the metadata of an intact file, otherwise None. No other file gets the inode of an open one."""
        known, current = self._known_files[path], read_metadata(path)
        if current is None or not os.path.samestat(known, current):
            return None
        has_grown = path in self._growing_paths and current.st_size > known.st_size
        return current if has_grown or current.st_size == known.st_size else None


class WatchedWriter:
    """Tells `StoreFiles` which changes are the store's own."""

    def __init__(self, writer: RecordWriter, files: StoreFiles) -> None:
        self._writer = writer
        self._files = files

    def write(self, records: Sequence[Record], written: OnWritten) -> None:
        """Write the records."""

        def finish(error: BaseException | None) -> None:
            self._files.end_write()
            written(error)

        self._files.begin_write()
        self._writer.write(records, finish)


def describe_missing_files(names: tuple[str, ...]) -> str:
    """Say why an office whose store lacks these files takes no part, and what to do."""
    return (
        f"its store was deleted or replaced while it ran ({', '.join(names)}), so it neither votes nor files; do not "
        "stop it before 'ipchain node backup' has saved its records, then see docs/operate/backup-and-recovery.md"
    )


def read_metadata(path: Path) -> os.stat_result | None:
    """Return the metadata of a file or link; None if the path leads nowhere."""
    try:
        return os.lstat(path)
    except OSError:
        return None
