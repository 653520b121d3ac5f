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

from msgspec import DecodeError

from ipchain.errors import UsageError
from ipchain.ledger.block import Header
from ipchain.node.storage import quarantine_marks as evidence
from ipchain.node.storage import reserve as room
from ipchain.node.storage import tables, vault, witness
from ipchain.node.storage.atomic_files import put_database, put_file
from ipchain.node.storage.backup_file import check_backup, find_last_block, report_damage, write_backup
from ipchain.node.storage.database import Database, DatabaseFault, DatabaseFaultKind
from ipchain.node.storage.disk import LOCK_FILE, FolderOnDisk
from ipchain.node.storage.examination import (
    Audit,
    Obstacle,
    StoreExamination,
    check_database,
    check_format,
    check_settings,
    choose_genesis,
    examine,
)
from ipchain.node.storage.folder import FolderFactory, FolderLocked, NodeFolder
from ipchain.node.storage.quarantine_marks import DATABASE_FILE, WAL_FILE
from ipchain.node.storage.reserve import ReserveLimits
from ipchain.node.storage.store import Store, StoreComponents
from ipchain.node.storage.witness import WitnessFile, WitnessSlot
from ipchain.office.recovery.diagnosis import (
    Diagnosis,
    RecoveryAction,
    StoreFindings,
    StoreRefused,
    StoreState,
    diagnose,
)
from ipchain.office.recovery.record_chain import StoreIdentity

PRIVATE_FILES = (DATABASE_FILE, WAL_FILE, witness.WITNESS_FILE, room.RESERVE_FILE, LOCK_FILE)
"""The files whose owner and mode are checked."""

SQLITE_MAGIC = b"SQLite format 3\0"
"""The first bytes of every database (sqlite.org/fileformat2.html, 1.3.1)."""


@dataclass(frozen=True, slots=True)
class OpenedStore:
    """An open store, the diagnosis of its state, and its records.

    `intact_count` is the number of intact records at its beginning: all, or those before the first faulty one.
    `records` are their canonical bytes in the order of writing, unless the store was opened without them.
    """

    store: Store
    diagnosis: Diagnosis
    intact_count: int
    records: tuple[bytes, ...]


def create_store(
    folder: Path, identity: StoreIdentity, *, limits: ReserveLimits | None = None, home: FolderFactory = FolderOnDisk
) -> None:
    """Create the empty store of a new member, and its folder if necessary.

    Raises UsageError where there is, or was, a store; StoreRefused when the folder is locked, open to others or full.
    A power cut in between leaves no store; call it again.
    """
    node_folder = home(folder)
    genesis = identity.genesis
    with _convert_to_refusals(), ExitStack() as cleanup:
        node_folder.create_folder()
        _lock_folder(node_folder, cleanup)
        _check_nothing_was_here(node_folder, genesis)
        room.ensure_reserve(node_folder, limits or ReserveLimits())
        if witness.WITNESS_FILE not in node_folder.list_files():
            put_file(node_folder, witness.WITNESS_FILE, witness.encode_witness(genesis, WitnessSlot(0, genesis)))
        put_database(node_folder, DATABASE_FILE, lambda database: tables.create_schema(database, identity))


def open_store(
    folder: Path,
    identity: StoreIdentity,
    *,
    audit: Audit | None = None,
    limits: ReserveLimits | None = None,
    home: FolderFactory = FolderOnDisk,
    with_records: bool = True,
) -> OpenedStore:
    """Open an existing store. Depending on the diagnosis, it either opens or raises StoreRefused.

    `audit` replays the records and says how the outcome differs from what was certified, if it does. All further calls
    must come from the same thread. With `with_records=False`, the records are not loaded; they can be read later.
    """
    node_folder = home(folder)
    reserve_limits = limits or ReserveLimits()
    with _convert_to_refusals(), ExitStack() as undo:
        if DATABASE_FILE not in node_folder.list_files():
            raise Obstacle(StoreState.ABSENT, str(folder))
        _lock_folder(node_folder, undo)
        room.ensure_reserve(node_folder, reserve_limits)
        with _keep_evidence_on_failure(node_folder):
            _check_is_database(node_folder)
        node_folder.sync()
        for name in (WAL_FILE, witness.WITNESS_FILE):  # in this order: a witness must not get ahead of the log
            if name in node_folder.list_files():
                node_folder.rewrite(name)
        database = node_folder.connect(DATABASE_FILE)
        undo.callback(database.close)
        with _keep_evidence_on_failure(node_folder):
            check_settings(database)
            genesis = choose_genesis(database, identity)
            check_database(database, genesis)
            examined = examine(node_folder, database, genesis, audit, with_records=with_records)
            diagnosis = examined.diagnosis
            _apply_recovery_rule(node_folder, database, examined, diagnosis)
        # If this fails, the log may have the contents of deposits, so it is not copied as evidence.
        if tables.is_copy(database):
            vault.unpack_deposits(database, node_folder)
        opened = _build_opened_store(home, node_folder, database, genesis, reserve_limits, examined, diagnosis)
        undo.pop_all()
        return opened


def copy_store(
    folder: Path, to: Path, check_owner: Callable[[str, bytes], None], *, home: FolderFactory = FolderOnDisk
) -> int:
    """Back up a closed store into a new file, and return how many records it has lost, according to its witness.

    `check_owner` gets the store's `tables.read_office` and its genesis, and raises to refuse it. Raises UsageError if
    the file exists, BackupDamaged, and StoreRefused or ComputerError if there is nothing to copy.
    `Store.backup` copies an open store.
    """
    node_folder = home(folder)
    with _convert_to_refusals(), ExitStack() as cleanup:
        if DATABASE_FILE not in node_folder.list_files():
            raise Obstacle(StoreState.ABSENT, str(folder))
        _lock_folder(node_folder, cleanup)
        with report_damage():
            _check_is_database(node_folder)
            source = node_folder.connect(DATABASE_FILE, read_only=True)
            cleanup.callback(source.close)
            check_format(source)
            genesis = tables.read_genesis(source)
            try:
                check_owner(tables.read_office(source), genesis)
            except UsageError:
                check_backup(source, genesis)  # a damaged genesis looks like that of another store
                raise
            lost_count = _count_lost_records(node_folder, source, genesis)
        write_backup(source, genesis, node_folder, home(to.absolute().parent), to.name)
        return lost_count


def inspect_store(folder: Path) -> tuple[bytes, Header | None]:
    """Return the genesis and the last block of a closed store, without checking it. Raises StoreRefused."""
    node_folder = FolderOnDisk(folder)
    with _convert_to_refusals(), ExitStack() as cleanup:
        _lock_folder(node_folder, cleanup)
        _check_is_database(node_folder)
        database = node_folder.connect(DATABASE_FILE, read_only=True)
        cleanup.callback(database.close)
        try:
            return tables.read_genesis(database), find_last_block(database)
        except DecodeError as error:
            raise Obstacle(StoreState.MALFORMED, "one of its last records is damaged") from error


def restore_store(
    backup: Path,
    folder: Path,
    identity: StoreIdentity,
    *,
    limits: ReserveLimits | None = None,
    home: FolderFactory = FolderOnDisk,
) -> None:
    """Restore a backup in place of a lost store. The restored store is in quarantine permanently.

    Raises UsageError where there is a store, StoreRefused when the backup is damaged or another office's.
    """
    node_folder, backup_folder = home(folder), home(backup.parent)
    with _convert_to_refusals(), ExitStack() as cleanup:
        node_folder.create_folder()
        _lock_folder(node_folder, cleanup)
        if DATABASE_FILE in node_folder.list_files():
            raise UsageError(f"there is a store in {folder}; move it away first")
        if WAL_FILE in node_folder.list_files():
            # A log without its database would be replayed into the restored one.
            evidence.save_evidence_copies(node_folder)
            node_folder.remove(WAL_FILE)
            node_folder.sync()
        room.ensure_reserve(node_folder, limits or ReserveLimits())
        source = backup_folder.connect(backup.name, read_only=True)
        cleanup.callback(source.close)
        genesis = choose_genesis(source, identity)
        check_database(source, genesis)
        put_database(node_folder, DATABASE_FILE, lambda target: _restore(source, target, genesis))


# ---- how it is opened ---------------------------------------------------------------------------


def _apply_recovery_rule(
    node_folder: NodeFolder, database: Database, examined: StoreExamination, diagnosis: Diagnosis
) -> None:
    """Cut, repair, quarantine or refuse the store, as the diagnosis demands."""
    chain_check = examined.chain_check
    match diagnosis.rule.action:
        case RecoveryAction.START:
            pass
        case RecoveryAction.TRUNCATE:
            first_faulty = chain_check.faults[0].position
            _in_one_transaction(database, lambda: tables.truncate_from(database, first_faulty))
            chain_check.truncate_from(first_faulty)
            _rewrite_repaired_rows(database, examined)
        case RecoveryAction.REWRITE_HASHES:
            _rewrite_repaired_rows(database, examined)
        case RecoveryAction.REPAIR:
            evidence.save_evidence_copies(node_folder)
        case RecoveryAction.QUARANTINE:
            if diagnosis.state is StoreState.QUARANTINED:
                evidence.rewrite_marks(node_folder)
                return
            evidence.save_evidence_copies(node_folder)
            if diagnosis.state is not StoreState.WITNESS_DAMAGED:  # which the peers' confirmation can clear
                evidence.write_mark(node_folder, diagnosis.state, f"{diagnosis}\n")
        case RecoveryAction.HALT | RecoveryAction.REFUSE:
            evidence.save_evidence_copies(node_folder)
            raise StoreRefused(diagnosis)
        case _:
            assert_never(diagnosis.rule.action)


def _build_opened_store(
    home: FolderFactory,
    node_folder: NodeFolder,
    database: Database,
    genesis: bytes,
    limits: ReserveLimits,
    examined: StoreExamination,
    diagnosis: Diagnosis,
) -> OpenedStore:
    chain_check = examined.chain_check
    records = () if chain_check.bodies is None else chain_check.valid_prefix
    intact_count, chain_check.bodies = chain_check.valid_prefix_length, None
    witness_writer = None
    if diagnosis.rule.action is not RecoveryAction.QUARANTINE:
        witness_writer = WitnessFile(node_folder, genesis, examined.witness_state.next_slot)
    if witness_writer is not None and diagnosis.may_vote:
        witness_writer.write(WitnessSlot(chain_check.last_position, chain_check.head))
        room.preallocate_log(node_folder, WAL_FILE, limits)
    parts = StoreComponents(home, node_folder, database, witness_writer, genesis, limits, diagnosis, chain_check)
    return OpenedStore(Store(parts), diagnosis, intact_count, records)


def _rewrite_repaired_rows(database: Database, examined: StoreExamination) -> None:
    rows = [(mend.correct_link, mend.body) for mend in examined.chain_check.hash_repairs]
    if rows or examined.has_stray_rows:
        _in_one_transaction(database, lambda: tables.replace(database, rows, examined.chain_check.last_position))


def _restore(source: Database, target: Database, genesis: bytes) -> None:
    source.copy_into(target)
    tables.enable_wal(target)
    tables.mark_as_copy(target)
    check_backup(target, genesis)
    tables.checkpoint(target, "TRUNCATE")


def _count_lost_records(node_folder: NodeFolder, database: Database, genesis: bytes) -> int:
    """Count the records that the witness knows and the store lacks. In quarantine, the witness is not kept current."""
    is_in_quarantine = tables.is_copy(database) or bool(evidence.list_marks(node_folder))
    if is_in_quarantine or witness.WITNESS_FILE not in node_folder.list_files():
        return 0
    newest_slot = witness.parse_witness(genesis, node_folder.read(witness.WITNESS_FILE)).newest
    if newest_slot is None:
        return 0
    return max(0, newest_slot.position - tables.find_extent(database).last_position)


def _in_one_transaction(database: Database, change: Callable[[], None]) -> None:
    database.run("BEGIN IMMEDIATE")
    change()
    database.run("COMMIT")


# ---- what stops it ------------------------------------------------------------------------------


def _lock_folder(node_folder: NodeFolder, cleanup: ExitStack) -> None:
    """Check owner and mode, then lock the folder until `cleanup` closes."""
    problem = node_folder.describe_exposure(PRIVATE_FILES)
    if problem is not None:
        raise Obstacle(StoreState.EXPOSED, problem)
    node_folder.lock()
    cleanup.callback(node_folder.unlock)


def _check_is_database(node_folder: NodeFolder) -> None:
    """Reject a file that is no database. SQLite takes an empty file for a new one, and deletes the log beside it."""
    if node_folder.read_prefix(DATABASE_FILE, len(SQLITE_MAGIC)) != SQLITE_MAGIC:
        raise Obstacle(StoreState.MALFORMED, f"{DATABASE_FILE} does not begin like a database")


def _check_nothing_was_here(node_folder: NodeFolder, genesis: bytes) -> None:
    """Raise UsageError unless the folder holds at most the leftovers of an interrupted `create_store`."""
    names = node_folder.list_files()
    if DATABASE_FILE in names:
        raise UsageError("there is a store already; leave out --new, and it is opened")
    untouched = witness.WITNESS_FILE not in names or node_folder.read(witness.WITNESS_FILE) == witness.encode_witness(
        genesis, WitnessSlot(0, genesis)
    )
    if WAL_FILE in names or evidence.list_marks(node_folder) or not untouched:
        raise UsageError("there are remains of a store; an office that lost its disk needs a new consensus key")


@contextmanager
def _keep_evidence_on_failure(node_folder: NodeFolder) -> Iterator[None]:
    """Keep copies before the connection is closed, which may move the log."""
    try:
        yield
    except (Obstacle, DatabaseFault, OSError) as error:
        try:
            evidence.save_evidence_copies(node_folder)
        except OSError as copy_error:
            error.add_note(f"no evidence could be kept: {copy_error}")
        raise


@contextmanager
def _convert_to_refusals() -> Iterator[None]:
    """Convert an error into StoreRefused with the matching state."""
    try:
        yield
    except Obstacle as error:
        raise _build_refusal(error.state, error) from error
    except FolderLocked as error:
        raise _build_refusal(StoreState.LOCKED, error) from error
    except DatabaseFault as error:
        cases = {DatabaseFaultKind.FULL: StoreState.NO_ROOM, DatabaseFaultKind.BUSY: StoreState.LOCKED}
        raise _build_refusal(cases.get(error.kind, StoreState.MALFORMED), error) from error
    except OSError as error:
        raise _build_refusal(
            StoreState.NO_ROOM if error.errno in room.DISK_FULL_ERRNOS else StoreState.MALFORMED, error
        ) from error


def _build_refusal(case: StoreState, error: Exception) -> StoreRefused:
    message = "; ".join([str(error), *getattr(error, "__notes__", ())])
    return StoreRefused(diagnose(StoreFindings(obstacle=case), message))
