"""Writes and checks backups. A backup and a restore make the same check, `check_backup`.

Backups use SQLite's backup interface and carry a flag. A backup is therefore recognised even if it is restored by hand;
its node may have voted since, and must not vote again under its old key.

Not here: restoring (`opening`).
"""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Final

from ipchain.consensus.core import Record
from ipchain.errors import ComputerError, UsageError
from ipchain.ledger.block import Header
from ipchain.node.storage import tables, vault
from ipchain.node.storage.atomic_files import put_database
from ipchain.node.storage.database import Database, DatabaseFault, DatabaseFaultKind
from ipchain.node.storage.examination import Obstacle, check_database
from ipchain.node.storage.folder import NodeFolder
from ipchain.node.storage.record_codec import decode_stored_record
from ipchain.node.storage.sqlite import SqliteDatabase
from ipchain.office.messages import BlockRecord
from ipchain.office.recovery.diagnosis import StoreState
from ipchain.office.recovery.record_chain import check_chain


class BackupDamaged(ComputerError):
    """A restore would refuse this copy of a store."""

    REASON: Final = "damaged"
    """The code with which a running office refuses the backup."""


def check_backup(backup: Database, genesis: bytes) -> None:
    """Check format, owner, pages and every record. Raises Obstacle and DatabaseFault."""
    check_database(backup, genesis)
    structure = tables.check_pages(backup)
    if structure != "ok":
        raise Obstacle(StoreState.MALFORMED, f"the backup is damaged: {structure}")

    entries = tables.read_entries(backup, 1, tables.find_extent(backup).last_position)
    faults = check_chain(entries, genesis, with_bodies=False).faults
    if faults:
        positions = ", ".join(str(fault.position) for fault in faults[:10])
        raise Obstacle(StoreState.MALFORMED, f"the backup is damaged; faulty records: {positions}")


def write_backup(source: Database, genesis: bytes, deposits: NodeFolder, folder: NodeFolder, name: str) -> None:
    """Write a store and the deposits in its folder as one file, which gets its name only after `check_backup`.

    Raises UsageError if the name is taken, BackupDamaged, or ComputerError if the copy fails.
    """

    def fill(target: Database) -> None:
        source.copy_into(target)
        tables.disable_wal(target)
        check_backup(target, genesis)
        tables.mark_as_copy(target)
        vault.pack_deposits(deposits, target)

    try:
        if name in folder.list_files():
            raise UsageError(f"{name} is there already; name a new file for the backup")
        with report_damage():
            put_database(folder, name, fill)
    except (DatabaseFault, OSError) as error:
        raise ComputerError(f"the backup {name} could not be made: {error}") from error


def inspect_backup(path: Path) -> Header | None:
    """Check a backup file, whoever owns it, and return its last block; None if the ledger is empty.

    Raises BackupDamaged and ComputerError.
    """
    with open_backup(path) as backup:
        check_backup(backup, tables.read_genesis(backup))
        return find_last_block(backup)


@contextmanager
def open_backup(path: Path) -> Iterator[Database]:
    """Open a backup file for reading. Its faults raise BackupDamaged or ComputerError."""
    try:
        with report_damage(), closing(SqliteDatabase(path, read_only=True)) as backup:
            yield backup
    except DatabaseFault as error:
        raise ComputerError(f"the backup {path} cannot be read: {error}") from error


def read_records(backup: Database) -> Iterator[Record]:
    """Yield the records of a backup that has passed `check_backup`, oldest first."""
    for entry in tables.read_entries(backup, 1, tables.find_extent(backup).last_position):
        assert entry.written is not None, entry.position
        yield decode_stored_record(entry.written.body)


@contextmanager
def report_damage() -> Iterator[None]:
    """Raise BackupDamaged for faults of the data. Other faults, such as a full disk, pass through."""
    try:
        yield
    except Obstacle as error:
        raise BackupDamaged(str(error)) from error
    except DatabaseFault as error:
        if error.kind is DatabaseFaultKind.MALFORMED:
            raise BackupDamaged(str(error)) from error
        raise


def find_last_block(backup: Database) -> Header | None:
    """Find the last block of a backup or store; None if the ledger is empty."""
    for position in range(tables.find_extent(backup).last_position, 0, -1):
        for _, body in tables.read_bodies(backup, position, position):
            record = decode_stored_record(body)
            if isinstance(record, BlockRecord):
                return record.header
    return None
