"""Atomic creation of files and databases, and backups.

A new file is written under a temporary name, synced and renamed. Backups use SQLite's backup interface and carry a
flag. A backup is therefore recognised even if it is restored by hand; its node may have voted since, and must not vote
again under its old key.
"""

from collections.abc import Callable
from contextlib import ExitStack, closing, suppress

from ipchain.errors import ComputerError, UsageError
from ipchain.node.storage import tables, vault
from ipchain.node.storage.database import Database, DatabaseFault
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


def copy_database(source: Database, folder: NodeFolder, name: str, beside: NodeFolder | None = None) -> None:
    """Write a backup as one file, with the deposits of the folder `beside`.

    Raises UsageError when the name is taken, ComputerError when the copy failed.
    """
    try:
        if name in folder.list_files():
            raise UsageError(f"{name} is there already; name a new file for the backup")
        put_database(folder, name, lambda target: _fill_backup(source, target, beside))
    except (DatabaseFault, OSError) as error:
        raise ComputerError(f"the backup {name} could not be made: {error}") from error


def _fill_backup(source: Database, target: Database, beside: NodeFolder | None) -> None:
    source.copy_into(target)
    tables.disable_wal(target)
    tables.mark_as_copy(target)
    if beside is not None:
        vault.pack_deposits(beside, target)


def _discard(folder: NodeFolder, temporary_name: str) -> None:
    """Remove an incomplete copy. It may hold the contents of deposits, and no erasure would reach it."""
    with suppress(OSError):
        _remove_all(folder, temporary_name)


def _remove_all(folder: NodeFolder, prefix: str) -> None:
    for name in folder.list_files():
        if name.startswith(prefix):
            folder.remove(name)
