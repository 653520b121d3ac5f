"""Atomic creation of files and databases: each is written under a temporary name, synced and renamed."""

from collections.abc import Callable
from contextlib import ExitStack, closing, suppress

from ipchain.node.storage.database import Database
from ipchain.node.storage.folder import NodeFolder


def put_file(folder: NodeFolder, name: str, content: bytes) -> None:
    """Create or replace the file `name` durably. Raises OSError, which leaves the old file, if any."""
    temporary_name = f"{name}.making"
    _remove_all(folder, temporary_name)
    folder.create(temporary_name, content)
    folder.rename(temporary_name, name)
    folder.sync()


def put_database(folder: NodeFolder, name: str, fill: Callable[[Database], None]) -> None:
    """Create the database `name` durably. Raises DatabaseFault and OSError, which leave none of that name."""
    temporary_name = f"{name}.making"
    _remove_all(folder, temporary_name)
    folder.create(temporary_name, b"")
    with ExitStack() as undo:
        undo.callback(_discard, folder, temporary_name)
        with closing(folder.connect(temporary_name)) as database:
            fill(database)
        undo.pop_all()
    # `fill` has moved its data from the log into the file; some builds of SQLite leave the empty log behind.
    _remove_all(folder, f"{temporary_name}-")
    file = folder.open(temporary_name)
    try:
        file.sync()
    finally:
        file.close()
    folder.rename(temporary_name, name)
    folder.sync()


def _discard(folder: NodeFolder, temporary_name: str) -> None:
    """Remove an incomplete copy. It may hold the contents of deposits, and no erasure would reach it."""
    with suppress(OSError):
        _remove_all(folder, temporary_name)


def _remove_all(folder: NodeFolder, prefix: str) -> None:
    for name in folder.list_files():
        if name.startswith(prefix):
            folder.remove(name)
