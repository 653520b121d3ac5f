"""The SQL: two tables that store every hash twice, and a third that names the store's owner.

`records` has a record's bytes, digest and preceding chain value. `seals`, in other pages, has its kind, digest and
following chain value. If a page of one is damaged, the other can verify a peer's copy.

A record's position, counted from 1, is the column `place`.

Not here: the chain itself (`recovery.record_chain`).
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from ipchain.node.storage.database import Database, DatabaseFault, DatabaseFaultKind, SqlValue
from ipchain.office import footprint
from ipchain.office.recovery.record_chain import HashCopyRow, RecordLink, RecordRow, RowPair, StoreIdentity

APPLICATION_ID: Final = 0x69704348
"""'ipCH' in the header of the file."""

FORMAT: Final = 1
"""Version of these tables, `user_version` of the file."""

PAGE_BYTES: Final = footprint.PAGE_BYTES

TABLES: Final = {
    "facts": "CREATE TABLE facts (name TEXT PRIMARY KEY, value BLOB NOT NULL) WITHOUT ROWID",
    "records": (
        "CREATE TABLE records (place INTEGER PRIMARY KEY, kind INTEGER NOT NULL, digest BLOB NOT NULL,"
        " before BLOB NOT NULL, body BLOB NOT NULL)"
    ),
    "seals": (
        "CREATE TABLE seals (place INTEGER PRIMARY KEY, kind INTEGER NOT NULL, digest BLOB NOT NULL,"
        " chain BLOB NOT NULL)"
    ),
}

_GENESIS: Final = "genesis"
_OFFICE: Final = "office"
_COPY: Final = "copy"
_CHUNK: Final = 1024

_SELECT_RECORDS: Final = (
    "SELECT place, kind, CAST(digest AS BLOB), CAST(before AS BLOB), CAST(body AS BLOB)"
    " FROM records WHERE place BETWEEN ? AND ?"
)
_SELECT_SEALS: Final = (
    "SELECT place, kind, CAST(digest AS BLOB), CAST(chain AS BLOB) FROM seals WHERE place BETWEEN ? AND ?"
)
_SELECT_FACTS: Final = (
    "SELECT name, CAST(value AS BLOB) FROM facts WHERE name > ? AND +name GLOB ? ORDER BY name LIMIT ?"
)
_PUT_FACT: Final = "INSERT OR REPLACE INTO facts (name, value) VALUES (?, ?)"
_IN_ORDER: Final = " ORDER BY place"
_INSERT_RECORDS: Final = "INSERT INTO records (place, kind, digest, before, body) VALUES (?, ?, ?, ?, ?)"
_INSERT_SEALS: Final = "INSERT INTO seals (place, kind, digest, chain) VALUES (?, ?, ?, ?)"

ROWS_AT_ONCE: Final = 64
"""Per statement: sqlite3 releases the GIL at every step, and waits long for it beside a busy office."""


class TableExtent(NamedTuple):
    """The last position, and whether one of the tables has rows outside the valid positions."""

    last_position: int
    has_stray_rows: bool


def create_schema(database: Database, identity: StoreIdentity) -> None:
    """Turn an empty file into an empty store."""
    database.run(f"PRAGMA page_size={PAGE_BYTES}")
    enable_wal(database)
    database.run("PRAGMA synchronous=FULL")
    database.run("BEGIN IMMEDIATE")
    database.run(f"PRAGMA application_id={APPLICATION_ID}")
    database.run(f"PRAGMA user_version={FORMAT}")
    for sql in TABLES.values():
        database.run(sql)
    database.run(_PUT_FACT, (_GENESIS, identity.genesis))
    database.run(_PUT_FACT, (_OFFICE, identity.office.encode()))
    database.run("COMMIT")
    checkpoint(database, "TRUNCATE")


def mark_as_copy(database: Database) -> None:
    """Flag the database as a backup, inside the file itself."""
    database.run(_PUT_FACT, (_COPY, b"\1"))


def put_named_values(database: Database, facts: Iterable[tuple[str, bytes]]) -> None:
    """Store values by name, in one transaction."""
    database.run("BEGIN IMMEDIATE")
    for fact in facts:
        database.run(_PUT_FACT, fact)
    database.run("COMMIT")


def count_named_values(database: Database, prefix: str) -> int:
    """Count the values whose names begin with this prefix."""
    ((count,),) = database.run("SELECT count(*) FROM facts WHERE name GLOB ?", (f"{prefix}*",))
    return _coerce_int(count)


def read_named_values(database: Database, prefix: str) -> Iterator[bytes]:
    """Yield the values whose names extend this prefix. Only a few are in memory at a time."""
    last: SqlValue = prefix
    while rows := database.run(_SELECT_FACTS, (last, f"{prefix}*", ROWS_AT_ONCE)):
        yield from (_coerce_bytes(value) for _, value in rows)
        last = rows[-1][0]


def purge_named_values(database: Database, prefix: str) -> None:
    """Delete the values with this prefix, also from unused space and the log. An empty marker stays until then.

    VACUUM would need the size of the whole ledger again. Stale copies can lie only in free pages and in the pages of
    this table, so the free pages are taken into the table, and then all its pages are freed, which zeroes them.
    """
    other_facts = database.run("SELECT name, value FROM facts WHERE name NOT GLOB ?", (f"{prefix}*",))
    database.run("PRAGMA secure_delete=ON")
    database.run("BEGIN IMMEDIATE")
    while free_pages := _coerce_int(database.run("PRAGMA freelist_count")[0][0]):
        database.run(_PUT_FACT, (f"{prefix}free-{free_pages}", bytes(min(free_pages, ROWS_AT_ONCE) * PAGE_BYTES)))
    database.run("DELETE FROM facts")
    for fact in (*other_facts, (prefix, b"")):
        database.run(_PUT_FACT, fact)
    database.run("COMMIT")
    checkpoint(database, "TRUNCATE")
    database.run("DELETE FROM facts WHERE name = ?", (prefix,))


def enable_wal(database: Database) -> None:
    """Switch to write-ahead logging."""
    database.run("PRAGMA locking_mode=EXCLUSIVE")
    database.run("PRAGMA journal_mode=WAL")


def disable_wal(database: Database) -> None:
    """Switch write-ahead logging off, so that the database is one file."""
    database.run("PRAGMA locking_mode=EXCLUSIVE")
    database.run("PRAGMA journal_mode=DELETE")


def checkpoint(database: Database, mode: str) -> int:
    """Move the write-ahead log into the database and return its page count. Raises DatabaseFault unless all moved."""
    rows = database.run(f"PRAGMA wal_checkpoint({mode})")
    busy, pages, moved = rows[0] if rows else (1, -1, -1)
    if busy != 0 or pages != moved or not isinstance(pages, int):
        raise DatabaseFault(DatabaseFaultKind.FAILED, f"checkpoint moved {moved!r} of {pages!r} pages, busy {busy!r}")
    return pages


def read_file_identity(database: Database) -> tuple[SqlValue, SqlValue]:
    """Return the file's application id and the version of its tables."""
    (identity,), (version,) = *database.run("PRAGMA application_id"), *database.run("PRAGMA user_version")
    return identity, version


def has_expected_tables(database: Database) -> bool:
    """Return whether the file has exactly the expected tables, and no added object such as a trigger."""
    rows = database.run("SELECT CAST(name AS BLOB), CAST(sql AS BLOB) FROM sqlite_master")
    return {row[0]: row[1] for row in rows} == {name.encode(): sql.encode() for name, sql in TABLES.items()}


def read_genesis(database: Database) -> bytes:
    """Return the chain value before the first record, which identifies the owner; empty if it is missing."""
    return _coerce_bytes(_read_fact(database, _GENESIS))


def read_office(database: Database) -> str:
    """Return the code of the owner; empty for a store that was created by version 0.5.0 or earlier."""
    return _coerce_bytes(_read_fact(database, _OFFICE)).decode(errors="replace")


def is_copy(database: Database) -> bool:
    """True when the file was once a backup."""
    return _read_fact(database, _COPY) is not None


def check_pages(database: Database) -> str:
    """Return 'ok', or the first problem that SQLite finds with the pages."""
    rows = database.run("PRAGMA quick_check(1)")
    return str(rows[0][0]) if rows else "no answer"


def find_extent(database: Database) -> TableExtent:
    """Find the last position. Raises DatabaseFault if both tables are damaged.

    A table is trusted if its positions are 1 to n without a gap. A damaged row number breaks that in one of them.
    """
    sizes = [_count_rows(database, table) for table in ("records", "seals")]
    trusted_counts = [count for count, is_gapless in sizes if is_gapless]
    if not trusted_counts:
        raise DatabaseFault(DatabaseFaultKind.MALFORMED, "both tables have gaps in their places")
    return TableExtent(max(trusted_counts), has_stray_rows=len(trusted_counts) < len(sizes))


def read_entries(database: Database, first: int, last: int) -> Iterator[RowPair]:
    """Yield the rows of both tables for each position from `first` to `last`, inclusive.

    Everything is read as bytes, so that a damaged type cannot raise an error where text is decoded.
    """
    for start in range(first, last + 1, _CHUNK):
        span = (start, min(start + _CHUNK - 1, last))
        records = {row.position: row for row in map(_parse_record_row, database.run(_SELECT_RECORDS, span))}
        seals = {row.position: row for row in map(_parse_seal_row, database.run(_SELECT_SEALS, span))}
        for position in range(span[0], span[1] + 1):
            yield RowPair(position, records.get(position), seals.get(position))


def read_bodies(database: Database, first: int, last: int) -> list[tuple[bytes, bytes]]:
    """Return the digest and the bytes of each existing record from `first` to `last`, inclusive and in order."""
    return [
        (row.digest, row.body)
        for row in map(_parse_record_row, database.run(_SELECT_RECORDS + _IN_ORDER, (first, last)))
    ]


def find_body(database: Database, digest: bytes) -> bytes:
    """Return the bytes of the first record whose seal has this digest, unverified; empty if there is none."""
    rows = database.run(
        "SELECT CAST(body AS BLOB) FROM records WHERE place = (SELECT min(place) FROM seals WHERE digest = ?)",
        (digest,),
    )
    return _coerce_bytes(rows[0][0]) if rows else b""


def has_record_with(database: Database, content: bytes) -> bool:
    """Return whether the bytes of any record contain these."""
    return bool(database.run("SELECT 1 FROM records WHERE instr(CAST(body AS BLOB), ?) LIMIT 1", (content,)))


def insert(database: Database, sealed: Sequence[tuple[RecordLink, bytes]]) -> None:
    """Add rows at the end."""
    for start in range(0, len(sealed), ROWS_AT_ONCE):
        chunk = sealed[start : start + ROWS_AT_ONCE]
        records = [
            value for link, body in chunk for value in (link.position, link.kind, link.digest, link.before, body)
        ]
        seals = [value for link, _ in chunk for value in (link.position, link.kind, link.digest, link.chain)]
        database.run(_INSERT_RECORDS + ", (?, ?, ?, ?, ?)" * (len(chunk) - 1), records)
        database.run(_INSERT_SEALS + ", (?, ?, ?, ?)" * (len(chunk) - 1), seals)


def replace(database: Database, sealed: Sequence[tuple[RecordLink, bytes]], last: int) -> None:
    """Replace damaged or missing rows with verified ones, and delete the rows outside 1 to `last`."""
    for table in ("records", "seals"):
        database.run(f"DELETE FROM {table} WHERE place < 1 OR place > ?", (last,))  # noqa: S608 - a literal above
    for link, _ in sealed:
        database.run("DELETE FROM records WHERE place = ?", (link.position,))
        database.run("DELETE FROM seals WHERE place = ?", (link.position,))
    insert(database, sealed)


def truncate_from(database: Database, first: int) -> None:
    """Delete the record at this position and all later ones."""
    database.run("DELETE FROM records WHERE place >= ?", (first,))
    database.run("DELETE FROM seals WHERE place >= ?", (first,))


def _read_fact(database: Database, name: str) -> SqlValue:
    rows = database.run("SELECT CAST(value AS BLOB) FROM facts WHERE name = ?", (name,))
    return rows[0][0] if rows else None


def _count_rows(database: Database, table: str) -> tuple[int, bool]:
    """Return the number of rows, and whether their positions are 1 to n without a gap."""
    ((count, first, last),) = database.run(f"SELECT count(*), min(place), max(place) FROM {table}")  # noqa: S608
    assert isinstance(count, int)
    return count, count == 0 or (first == 1 and last == count)


def _parse_record_row(row: tuple[SqlValue, ...]) -> RecordRow:
    position, kind, digest, before, body = row
    return RecordRow(
        _coerce_int(position), _coerce_int(kind), _coerce_bytes(body), _coerce_bytes(digest), _coerce_bytes(before)
    )


def _parse_seal_row(row: tuple[SqlValue, ...]) -> HashCopyRow:
    position, kind, digest, chain = row
    return HashCopyRow(_coerce_int(position), _coerce_int(kind), _coerce_bytes(digest), _coerce_bytes(chain))


def _coerce_int(value: SqlValue) -> int:
    return value if isinstance(value, int) else -1


def _coerce_bytes(value: SqlValue) -> bytes:
    return value if isinstance(value, bytes) else b""
