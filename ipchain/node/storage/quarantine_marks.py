"""Quarantine marks, and evidence copies of a damaged store.

A mark is a file named after the store's state, such as `quarantine.lost-tail`. It is durable before the store is used,
and ipchain never removes it: only a new consensus key ends quarantine.

The write-ahead log and the witness are copied as found, because any further use would overwrite them. Later starts keep
the first copy.
"""

from typing import Final

from ipchain.node.storage import witness
from ipchain.node.storage.atomic_files import put_file
from ipchain.node.storage.folder import NodeFolder

DATABASE_FILE: Final = "ledger.db"
WAL_FILE: Final = "ledger.db-wal"

ROLLED_BACK_MARK: Final = "set-back"
"""The only mark that comes from peers' answers rather than from examining the store."""

_MARK: Final = "quarantine."
_COPY: Final = "evidence."


def list_marks(folder: NodeFolder) -> tuple[str, ...]:
    """List the states that this folder is marked with, sorted."""
    return tuple(
        name.removeprefix(_MARK)
        for name in folder.list_files()
        if name.startswith(_MARK) and not name.endswith(".making")
    )


def write_mark(folder: NodeFolder, state: str, words: str) -> None:
    """Write the mark for this state durably."""
    put_file(folder, f"{_MARK}{state}", words.encode())


def rewrite_marks(folder: NodeFolder) -> None:
    """Write every mark again, because it may exist only in the page cache."""
    for state in list_marks(folder):
        put_file(folder, f"{_MARK}{state}", folder.read(f"{_MARK}{state}"))


def save_evidence_copies(folder: NodeFolder) -> None:
    """Copy the log and the witness, unless there is a copy, or nothing to copy."""
    names = folder.list_files()
    for name in (WAL_FILE, witness.WITNESS_FILE):
        if name in names and f"{_COPY}{name}" not in names:
            content = folder.read(name)
            if content:
                put_file(folder, f"{_COPY}{name}", content)
