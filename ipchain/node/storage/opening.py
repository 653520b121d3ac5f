"""Creates, opens and restores a node's store.

Opening has this order: lock; reserve; sync what may be only in the page cache; connect and check the settings; examine;
diagnose; act; write the witness, because messages may now depend on every record.

The folder is synced, and log and witness are rewritten, before they are read. After a failed sync or a kill, the kernel
may mark names and pages as clean that are not on the disk. A later sync would skip them, and the next power cut would
lose records that messages depend on (Rebello et al. 2020), or tear both witness slots.

A missing store is never created implicitly: an office that lost its disk must not vote under its old key.

Not here: the recovery rules (`recovery.diagnosis`).
"""

from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import assert_never

from ipchain.errors import UsageError
from ipchain.node.storage import quarantine_marks as evidence
from ipchain.node.storage import reserve as room
from ipchain.node.storage import tables, vault, witness
from ipchain.node.storage.atomic_files import copy_database, put_database, put_file
from ipchain.node.storage.database import Database, DatabaseFault, Trouble
from ipchain.node.storage.disk import LOCK, FolderOnDisk
from ipchain.node.storage.examination import Audit, Examined, Obstacle, check_database, check_settings, examine
from ipchain.node.storage.folder import FolderLocked, Home, NodeFolder
from ipchain.node.storage.quarantine_marks import DATABASE, LOG
from ipchain.node.storage.reserve import ReserveLimits
from ipchain.node.storage.store import Parts, Store
from ipchain.node.storage.witness import Slot, Witness
from ipchain.recovery.diagnosis import Action, Diagnosis, StoreFacts, StoreRefused, StoreState, diagnose
from ipchain.recovery.record_chain import StoreIdentity, check_chain

OWN = (DATABASE, LOG, witness.NAME, room.NAME, LOCK)
"""The files whose owner and mode are looked at."""

_BEGINNING = b"SQLite format 3\0"
"""Of every database (sqlite.org/fileformat2.html, 1.3.1)."""


@dataclass(frozen=True, slots=True)
class OpenedStore:
    """A store, the row it was found in, and its records.

    `sound` is how many it begins with that are sound: all, or those before the first faulty one. `records` are their
    canonical bytes in the order of writing, unless it was opened without them.
    """

    store: Store
    found: Diagnosis
    sound: int
    records: tuple[bytes, ...]


def create_store(
    folder: Path, identity: StoreIdentity, *, limits: ReserveLimits | None = None, home: Home = FolderOnDisk
) -> None:
    """The empty store of an office that takes its seat. Makes the folder when there is none.

    Raises UsageError where there is, or was, a store; StoreRefused when the folder is locked, open to others or full.
    A power cut in between leaves no store; call it again.
    """
    place = home(folder)
    genesis = identity.genesis
    with _refusals(), ExitStack() as ends:
        place.make()
        _take(place, ends)
        _check_nothing_was_here(place, genesis)
        room.take(place, limits or ReserveLimits())
        if witness.NAME not in place.names():
            put_file(place, witness.NAME, witness.fresh(genesis, Slot(0, genesis)))
        put_database(place, DATABASE, lambda database: tables.lay_out(database, genesis))


def open_store(
    folder: Path,
    identity: StoreIdentity,
    *,
    audit: Audit | None = None,
    limits: ReserveLimits | None = None,
    home: Home = FolderOnDisk,
    with_records: bool = True,
) -> OpenedStore:
    """Open what `create_store` made. Every row of the table either opens or raises StoreRefused.

    `audit` replays the records and says how the outcome differs from what was certified, if it does. All further calls
    must come from the thread that opened. Without `with_records` memory needs no room for them; they can be read later.
    """
    place = home(folder)
    genesis, sizes = identity.genesis, limits or ReserveLimits()
    with _refusals(), ExitStack() as undo:
        if DATABASE not in place.names():
            raise Obstacle(StoreState.ABSENT, str(folder))
        _take(place, undo)
        room.take(place, sizes)
        with _evidence_of_failure(place):
            _check_is_database(place)
        place.sync()
        for name in (LOG, witness.NAME):  # in this order: a witness must not get ahead of the log
            if name in place.names():
                place.rewrite(name)
        database = place.connect(DATABASE)
        undo.callback(database.close)
        with _evidence_of_failure(place):
            check_settings(database)
            check_database(database, genesis)
            examined = examine(place, database, genesis, audit, with_records=with_records)
            found = examined.judged
            _act(place, database, examined, found)
        # If this fails, the log may have the contents of deposits, so it is not copied as evidence.
        if tables.is_copy(database):
            vault.unpack(database, place)
        opened = _hand_out(home, place, database, genesis, sizes, examined, found)
        undo.pop_all()
        return opened


def copy_store(folder: Path, to: Path, *, home: Home = FolderOnDisk) -> None:
    """Back up a closed store into a new file; `Store.backup` does it for an open one.

    Raises UsageError if the file exists, StoreRefused or ComputerError if there is nothing to copy.
    """
    place = home(folder)
    with _refusals(), ExitStack() as ends:
        if DATABASE not in place.names():
            raise Obstacle(StoreState.ABSENT, str(folder))
        _take(place, ends)
        source = place.connect(DATABASE, read_only=True)
        ends.callback(source.close)
        copy_database(source, home(to.absolute().parent), to.name, place)


def restore_store(
    backup: Path,
    folder: Path,
    identity: StoreIdentity,
    *,
    limits: ReserveLimits | None = None,
    home: Home = FolderOnDisk,
) -> None:
    """Put a backup in the place of a store that is gone. What is opened there afterwards is in quarantine for good.

    Raises UsageError where there is a store, StoreRefused when the backup is damaged or another office's.
    """
    place, shelf = home(folder), home(backup.parent)
    genesis = identity.genesis
    with _refusals(), ExitStack() as ends:
        place.make()
        _take(place, ends)
        if DATABASE in place.names():
            raise UsageError(f"there is a store in {folder}; move it away first")
        if LOG in place.names():
            # A log without its database would be played into the restored one.
            evidence.keep(place)
            place.remove(LOG)
            place.sync()
        room.take(place, limits or ReserveLimits())
        source = shelf.connect(backup.name, read_only=True)
        ends.callback(source.close)
        check_database(source, genesis)
        put_database(place, DATABASE, lambda target: _restore(source, target, genesis))


# ---- how it is opened ---------------------------------------------------------------------------


def _act(place: NodeFolder, database: Database, examined: Examined, found: Diagnosis) -> None:
    """Apply the recovery rule."""
    walked = examined.walked
    match found.row.action:
        case Action.START:
            pass
        case Action.CUT:
            first = walked.faults[0].place
            _in_one_transaction(database, lambda: tables.cut(database, first))
            walked.cut(first)
            _mend(database, examined)
        case Action.MEND:
            _mend(database, examined)
        case Action.REPAIR:
            evidence.keep(place)
        case Action.QUARANTINE:
            if found.case is StoreState.QUARANTINED:
                evidence.renew(place)
                return
            evidence.keep(place)
            if found.case is not StoreState.WITNESS_DAMAGED:  # which the peers' confirmation can clear
                evidence.mark(place, found.case, f"{found}\n")
        case Action.HALT | Action.REFUSE:
            evidence.keep(place)
            raise StoreRefused(found)
        case _:
            assert_never(found.row.action)


def _hand_out(
    home: Home,
    place: NodeFolder,
    database: Database,
    genesis: bytes,
    limits: ReserveLimits,
    examined: Examined,
    found: Diagnosis,
) -> OpenedStore:
    walked = examined.walked
    records = () if walked.bodies is None else walked.sound_prefix
    sound, walked.bodies = walked.sound, None
    speaker = None
    if found.row.action is not Action.QUARANTINE:
        speaker = Witness(place, genesis, examined.statement.next_slot)
    if speaker is not None and found.may_promise:
        speaker.write(Slot(walked.last, walked.head))
        room.lengthen(place, LOG, limits)
    parts = Parts(home, place, database, speaker, genesis, limits, found, walked)
    return OpenedStore(Store(parts), found, sound, records)


def _mend(database: Database, examined: Examined) -> None:
    rows = [(mend.seal, mend.body) for mend in examined.walked.mends]
    if rows or examined.has_strays:
        _in_one_transaction(database, lambda: tables.replace(database, rows, examined.walked.last))


def _restore(source: Database, target: Database, genesis: bytes) -> None:
    source.copy_into(target)
    tables.enter_log(target)
    tables.mark_as_copy(target)
    structure = tables.structure(target)
    walked = check_chain(tables.entries(target, 1, tables.extent(target).last), genesis, with_bodies=False)
    if structure != "ok" or walked.faults:
        places = ", ".join(str(fault.place) for fault in walked.faults[:10])
        raise Obstacle(StoreState.MALFORMED, f"the backup is damaged: {structure}; faulty: {places or 'none'}")
    tables.checkpoint(target, "TRUNCATE")


def _in_one_transaction(database: Database, change: Callable[[], None]) -> None:
    database.run("BEGIN IMMEDIATE")
    change()
    database.run("COMMIT")


# ---- what stops it ------------------------------------------------------------------------------


def _take(place: NodeFolder, ends: ExitStack) -> None:
    """Look at owner and mode, and lock; the lock ends with `ends`."""
    words = place.exposure(OWN)
    if words is not None:
        raise Obstacle(StoreState.EXPOSED, words)
    place.lock()
    ends.callback(place.unlock)


def _check_is_database(place: NodeFolder) -> None:
    """SQLite takes an empty file for a new database, and a log beside it for a leftover, which it deletes."""
    if place.head(DATABASE, len(_BEGINNING)) != _BEGINNING:
        raise Obstacle(StoreState.MALFORMED, f"{DATABASE} does not begin like a database")


def _check_nothing_was_here(place: NodeFolder, genesis: bytes) -> None:
    """Only what an earlier attempt at creating has left may be there."""
    names = place.names()
    if DATABASE in names:
        raise UsageError("there is a store already; leave out --new, and it is opened")
    untouched = witness.NAME not in names or place.read(witness.NAME) == witness.fresh(genesis, Slot(0, genesis))
    if LOG in names or evidence.marks(place) or not untouched:
        raise UsageError("there are remains of a store; an office that lost its disk needs a new consensus key")


@contextmanager
def _evidence_of_failure(place: NodeFolder) -> Iterator[None]:
    """Keep copies before the connection is closed, which may move the log."""
    try:
        yield
    except (Obstacle, DatabaseFault, OSError) as error:
        try:
            evidence.keep(place)
        except OSError as second:
            error.add_note(f"no evidence could be kept: {second}")
        raise


@contextmanager
def _refusals() -> Iterator[None]:
    """Convert an error into StoreRefused with the matching state."""
    try:
        yield
    except Obstacle as error:
        raise _refused(error.case, error) from error
    except FolderLocked as error:
        raise _refused(StoreState.LOCKED, error) from error
    except DatabaseFault as error:
        cases = {Trouble.FULL: StoreState.NO_ROOM, Trouble.BUSY: StoreState.LOCKED}
        raise _refused(cases.get(error.trouble, StoreState.MALFORMED), error) from error
    except OSError as error:
        raise _refused(StoreState.NO_ROOM if error.errno in room.ERRNOS else StoreState.MALFORMED, error) from error


def _refused(case: StoreState, error: Exception) -> StoreRefused:
    words = "; ".join([str(error), *getattr(error, "__notes__", ())])
    return StoreRefused(diagnose(StoreFacts(obstacle=case), words))
