"""Examines a store without changing it: pages, owner, records, witness and quarantine marks.

Checking everything at each start costs little extra, because the office reads every record anyway.

Not here: what the findings mean (`recovery.diagnosis`), and acting on them (`opening`).
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Literal

from ipchain.node.storage import quarantine_marks as evidence
from ipchain.node.storage import tables, witness
from ipchain.node.storage.database import Database, apply_settings
from ipchain.node.storage.folder import NodeFolder
from ipchain.node.storage.witness import WitnessState
from ipchain.office.recovery.diagnosis import Diagnosis, StoreFindings, StoreState, diagnose, gather_store_findings
from ipchain.office.recovery.record_chain import ChainCheck, StoreIdentity, check_chain

Audit = Callable[[Sequence[bytes]], str | None]
"""Replays the records up to the first faulty one. Returns how they differ from what was certified, or None."""


class Obstacle(Exception):
    """The store is in a `state` that stops the opening before the records are checked."""

    def __init__(self, state: StoreState, words: str) -> None:
        super().__init__(words)
        self.state = state


@dataclass(frozen=True, slots=True)
class StoreExamination:
    """The findings of examining a store.

    `chain_check` is the result of checking the record chain, and `witness_state` the content of the witness file.
    `has_stray_rows` is true if a table has rows outside the valid positions.
    """

    facts: StoreFindings
    chain_check: ChainCheck
    witness_state: WitnessState
    has_stray_rows: bool

    @property
    def diagnosis(self) -> Diagnosis:
        """The diagnosis."""
        return diagnose(self.facts, str(self.facts))


def choose_genesis(database: Database, identity: StoreIdentity) -> bytes:
    """Return the genesis that the store must have to be that of this identity. Raises DatabaseFault."""
    if identity.former_keys and tables.has_expected_tables(database):
        genesis = tables.read_genesis(database)
        if genesis in identity.former_geneses and tables.has_record_with(database, identity.consensus_key):
            return genesis
    return identity.genesis


def check_database(database: Database, genesis: bytes) -> None:
    """Check the file's format, tables and owner. Raises Obstacle and DatabaseFault."""
    check_format(database)
    if tables.read_genesis(database) != genesis:
        raise Obstacle(StoreState.FOREIGN, "it belongs to another office, network or consensus key")


def check_format(database: Database) -> None:
    """Check the file's format and tables. Raises Obstacle and DatabaseFault."""
    application, version = tables.read_file_identity(database)
    if application != tables.APPLICATION_ID:
        raise Obstacle(StoreState.FOREIGN, f"application id {application!r}")
    if version != tables.FORMAT:
        case = StoreState.NEWER if isinstance(version, int) and version > tables.FORMAT else StoreState.FOREIGN
        raise Obstacle(case, f"format {version!r}, known is {tables.FORMAT}")
    if not tables.has_expected_tables(database):
        raise Obstacle(StoreState.FOREIGN, "its tables are not ours")


def check_settings(database: Database) -> None:
    """Apply every setting and read it back. Raises Obstacle and DatabaseFault."""
    problem = apply_settings(database)
    if problem is not None:
        raise Obstacle(StoreState.UNSAFE, problem)


def examine(
    folder: NodeFolder,
    database: Database,
    genesis: bytes,
    audit: Audit | None = None,
    *,
    with_records: bool = False,
) -> StoreExamination:
    """Check pages, records, witness and marks. Raises Obstacle for malformed pages, DatabaseFault and OSError."""
    structure = tables.check_pages(database)
    if structure != "ok":
        raise Obstacle(StoreState.MALFORMED, structure)
    has_witness = witness.WITNESS_FILE in folder.list_files()
    statement = witness.parse_witness(genesis, folder.read(witness.WITNESS_FILE) if has_witness else b"")
    extent = tables.find_extent(database)
    chain_check = check_chain(
        tables.read_entries(database, 1, extent.last_position),
        genesis,
        witness=statement.newest,
        with_bodies=with_records or audit is not None,
    )
    unusable_witness: Literal["damaged", "missing"] = "damaged" if has_witness else "missing"
    facts = gather_store_findings(
        chain_check,
        statement.newest,
        witness="valid" if statement.newest else unusable_witness,
        marks=evidence.list_marks(folder),
        is_copy=tables.is_copy(database),
        has_strays=extent.has_stray_rows,
        root=None if audit is None else audit(chain_check.valid_prefix),
    )
    return StoreExamination(facts, chain_check, statement, extent.has_stray_rows)
