"""Reads the store of a killed office without changing it.

A live run recovers from it the events that the office had no time to report.
"""

import shutil
from pathlib import Path
from tempfile import TemporaryDirectory

from ipchain.consensus.core import Record
from ipchain.node.storage import tables
from ipchain.node.storage.quarantine_marks import DATABASE_FILE, WAL_FILE
from ipchain.node.storage.record_codec import decode_stored_record
from ipchain.node.storage.sqlite import SqliteDatabase


def read_stored_records(data: Path) -> tuple[Record, ...]:
    """Read all durable records of a stopped office, oldest first.

    It reads a copy, because opening a store also repairs it.
    """
    with TemporaryDirectory(dir=data.parent) as scratch_folder:
        for name in (DATABASE_FILE, WAL_FILE):
            if (data / name).exists():
                shutil.copyfile(data / name, Path(scratch_folder, name))
        database = SqliteDatabase(Path(scratch_folder, DATABASE_FILE))
        try:
            last = tables.find_extent(database).last_position
            return tuple(
                decode_stored_record(entry.written.body)
                for entry in tables.read_entries(database, 1, last)
                if entry.written
            )
        finally:
            database.close()
