"""The SQL: two tables that store every hash twice, and a third that names the store's owner.

`records` has a record's bytes, digest and preceding chain value. `seals`, in other pages, has its kind, digest and
following chain value. If a page of one is damaged, the other can verify a peer's copy.

Not here: the chain itself (`recovery.record_chain`).
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from ipchain.node.storage.database import Database, DatabaseFault, SqlValue, Trouble
from ipchain.office import footprint
from ipchain.recovery.record_chain import Entry, RecordLink, SecondCopy, Written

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


class Extent(NamedTuple):
    """How many places there are, and whether one of the tables has rows where none belong."""

    last: int
    has_strays: bool


def lay_out(database: Database, genesis: bytes) -> None:
    """Make an empty file into an empty store."""
    database.run(f"PRAGMA page_size={PAGE_BYTES}")
    enter_log(database)
    database.run("PRAGMA synchronous=FULL")
    database.run("BEGIN IMMEDIATE")
    database.run(f"PRAGMA application_id={APPLICATION_ID}")
    database.run(f"PRAGMA user_version={FORMAT}")
    for sql in TABLES.values():
        database.run(sql)
    database.run("INSERT INTO facts (name, value) VALUES (?, ?)", (_GENESIS, genesis))
    database.run("COMMIT")
    checkpoint(database, "TRUNCATE")


def mark_as_copy(database: Database) -> None:
    """Say in the file itself that it is a backup."""
    database.run(_PUT_FACT, (_COPY, b"\1"))


def put_facts(database: Database, facts: Iterable[tuple[str, bytes]]) -> None:
    """Store values by name, in one transaction."""
    database.run("BEGIN IMMEDIATE")
    for fact in facts:
        database.run(_PUT_FACT, fact)
    database.run("COMMIT")


def count_facts(database: Database, prefix: str) -> int:
    """How many names begin like this."""
    ((count,),) = database.run("SELECT count(*) FROM facts WHERE name GLOB ?", (f"{prefix}*",))
    return _number(count)


def facts_under(database: Database, prefix: str) -> Iterator[bytes]:
    """The values whose names continue this prefix. A few are in memory at a time."""
    last: SqlValue = prefix
    while rows := database.run(_SELECT_FACTS, (last, f"{prefix}*", ROWS_AT_ONCE)):
        yield from (_bytes(value) for _, value in rows)
        last = rows[-1][0]


def purge_facts(database: Database, prefix: str) -> None:
    """Delete those values, also from unused space and from the log. An empty one stays until that is done.

    VACUUM would need the size of the whole ledger again. Stale copies can lie only in free pages and in the pages of
    this table, so the free pages are taken into the table, and then all its pages are freed, which zeroes them.
    """
    kept = database.run("SELECT name, value FROM facts WHERE name NOT GLOB ?", (f"{prefix}*",))
    database.run("PRAGMA secure_delete=ON")
    database.run("BEGIN IMMEDIATE")
    while free := _number(database.run("PRAGMA freelist_count")[0][0]):
        database.run(_PUT_FACT, (f"{prefix}free-{free}", bytes(min(free, ROWS_AT_ONCE) * PAGE_BYTES)))
    database.run("DELETE FROM facts")
    for fact in (*kept, (prefix, b"")):
        database.run(_PUT_FACT, fact)
    database.run("COMMIT")
    checkpoint(database, "TRUNCATE")
    database.run("DELETE FROM facts WHERE name = ?", (prefix,))


def enter_log(database: Database) -> None:
    """Switch to write-ahead logging."""
    database.run("PRAGMA locking_mode=EXCLUSIVE")
    database.run("PRAGMA journal_mode=WAL")


def leave_log(database: Database) -> None:
    """Switch write-ahead logging off, so that the database is one file."""
    database.run("PRAGMA locking_mode=EXCLUSIVE")
    database.run("PRAGMA journal_mode=DELETE")


def checkpoint(database: Database, how: str) -> int:
    """Move the write-ahead log into the database; how many pages it had. Raises DatabaseFault when not all moved."""
    rows = database.run(f"PRAGMA wal_checkpoint({how})")
    busy, pages, moved = rows[0] if rows else (1, -1, -1)
    if busy != 0 or pages != moved or not isinstance(pages, int):
        raise DatabaseFault(Trouble.FAILED, f"checkpoint moved {moved!r} of {pages!r} pages, busy {busy!r}")
    return pages


def application(database: Database) -> tuple[SqlValue, SqlValue]:
    """Whose kind of file it is, and the version of its tables."""
    (identity,), (version,) = *database.run("PRAGMA application_id"), *database.run("PRAGMA user_version")
    return identity, version


def has_these_tables(database: Database) -> bool:
    """True when the file has exactly our tables: nothing planted, such as a trigger, and nothing gone."""
    rows = database.run("SELECT CAST(name AS BLOB), CAST(sql AS BLOB) FROM sqlite_master")
    return {row[0]: row[1] for row in rows} == {name.encode(): sql.encode() for name, sql in TABLES.items()}


def genesis_of(database: Database) -> SqlValue:
    """The chain value before the first record, which stands for the owner."""
    return _fact(database, _GENESIS)


def is_copy(database: Database) -> bool:
    """True when the file was once a backup."""
    return _fact(database, _COPY) is not None


def structure(database: Database) -> str:
    """'ok', or the first thing that SQLite finds wrong with the pages."""
    rows = database.run("PRAGMA quick_check(1)")
    return str(rows[0][0]) if rows else "no answer"


def extent(database: Database) -> Extent:
    """How many places there are. Raises DatabaseFault when neither table can say.

    A table is believed when its places are 1 to n without a gap. A damaged row number breaks that in one of them.
    """
    sizes = [_size(database, table) for table in ("records", "seals")]
    believed = [count for count, dense in sizes if dense]
    if not believed:
        raise DatabaseFault(Trouble.MALFORMED, "both tables have gaps in their places")
    return Extent(max(believed), has_strays=len(believed) < len(sizes))


def entries(database: Database, first: int, last: int) -> Iterator[Entry]:
    """What both tables have, place by place; both ends included.

    Everything is read as bytes, so that a damaged type cannot raise an error where text is decoded.
    """
    for start in range(first, last + 1, _CHUNK):
        span = (start, min(start + _CHUNK - 1, last))
        written = {row.place: row for row in map(_written, database.run(_SELECT_RECORDS, span))}
        kept = {row.place: row for row in map(_kept, database.run(_SELECT_SEALS, span))}
        for place in range(span[0], span[1] + 1):
            yield Entry(place, written.get(place), kept.get(place))


def bodies(database: Database, first: int, last: int) -> list[tuple[bytes, bytes]]:
    """The digest and the bytes of each record that is there, in order; both ends included."""
    return [(row.digest, row.body) for row in map(_written, database.run(_SELECT_RECORDS + _IN_ORDER, (first, last)))]


def body_under(database: Database, digest: bytes) -> bytes:
    """What lies at the first place that is said to have this hash; nothing when there is none."""
    rows = database.run(
        "SELECT CAST(body AS BLOB) FROM records WHERE place = (SELECT min(place) FROM seals WHERE digest = ?)",
        (digest,),
    )
    return _bytes(rows[0][0]) if rows else b""


def insert(database: Database, sealed: Sequence[tuple[RecordLink, bytes]]) -> None:
    """Add rows at the end."""
    for start in range(0, len(sealed), ROWS_AT_ONCE):
        some = sealed[start : start + ROWS_AT_ONCE]
        records = [value for one, body in some for value in (one.place, one.kind, one.digest, one.before, body)]
        seals = [value for one, _ in some for value in (one.place, one.kind, one.digest, one.chain)]
        database.run(_INSERT_RECORDS + ", (?, ?, ?, ?, ?)" * (len(some) - 1), records)
        database.run(_INSERT_SEALS + ", (?, ?, ?, ?)" * (len(some) - 1), seals)


def replace(database: Database, sealed: Sequence[tuple[RecordLink, bytes]], last: int) -> None:
    """Put proven rows where damaged ones are, or none; rows outside of 1 to `last` go."""
    for table in ("records", "seals"):
        database.run(f"DELETE FROM {table} WHERE place < 1 OR place > ?", (last,))  # noqa: S608 - a literal above
    for one, _ in sealed:
        database.run("DELETE FROM records WHERE place = ?", (one.place,))
        database.run("DELETE FROM seals WHERE place = ?", (one.place,))
    insert(database, sealed)


def cut(database: Database, first: int) -> None:
    """Take away this place and all after it."""
    database.run("DELETE FROM records WHERE place >= ?", (first,))
    database.run("DELETE FROM seals WHERE place >= ?", (first,))


def _fact(database: Database, name: str) -> SqlValue:
    rows = database.run("SELECT CAST(value AS BLOB) FROM facts WHERE name = ?", (name,))
    return rows[0][0] if rows else None


def _size(database: Database, table: str) -> tuple[int, bool]:
    ((count, first, last),) = database.run(f"SELECT count(*), min(place), max(place) FROM {table}")  # noqa: S608
    assert isinstance(count, int)
    return count, count == 0 or (first == 1 and last == count)


def _written(row: tuple[SqlValue, ...]) -> Written:
    place, kind, digest, before, body = row
    return Written(_number(place), _number(kind), _bytes(body), _bytes(digest), _bytes(before))


def _kept(row: tuple[SqlValue, ...]) -> SecondCopy:
    place, kind, digest, chain = row
    return SecondCopy(_number(place), _number(kind), _bytes(digest), _bytes(chain))


def _number(value: SqlValue) -> int:
    return value if isinstance(value, int) else -1


def _bytes(value: SqlValue) -> bytes:
    return value if isinstance(value, bytes) else b""
