"""Examines a store without changing it: pages, owner, records, witness and quarantine marks.

Checking everything at each start costs little extra, because the office reads every record anyway.

Not here: what the findings mean (`recovery.diagnosis`), and acting on them (`opening`).
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from ipchain.node.storage import quarantine_marks as evidence
from ipchain.node.storage import tables, witness
from ipchain.node.storage.database import Database, apply_settings
from ipchain.node.storage.folder import NodeFolder
from ipchain.node.storage.witness import Statement
from ipchain.recovery.diagnosis import Diagnosis, StoreFacts, StoreState, diagnose, facts_of
from ipchain.recovery.record_chain import ChainCheck, check_chain

Audit = Callable[[Sequence[bytes]], str | None]
"""Whether the records, up to the first faulty one, replay to what was certified: None, or how they differ."""


class Obstacle(Exception):
    """A state that stops the opening before the records are checked."""

    def __init__(self, case: StoreState, words: str) -> None:
        super().__init__(words)
        self.case = case


@dataclass(frozen=True, slots=True)
class Examined:
    """The findings."""

    facts: StoreFacts
    walked: ChainCheck
    statement: Statement
    has_strays: bool

    @property
    def judged(self) -> Diagnosis:
        """The diagnosis."""
        return diagnose(self.facts, str(self.facts))


def check_database(database: Database, genesis: bytes) -> None:
    """The settings, and whose file it is. Raises Obstacle and DatabaseFault."""
    application, version = tables.application(database)
    if application != tables.APPLICATION_ID:
        raise Obstacle(StoreState.FOREIGN, f"application id {application!r}")
    if version != tables.FORMAT:
        case = StoreState.NEWER if isinstance(version, int) and version > tables.FORMAT else StoreState.FOREIGN
        raise Obstacle(case, f"format {version!r}, known is {tables.FORMAT}")
    if not tables.has_these_tables(database):
        raise Obstacle(StoreState.FOREIGN, "its tables are not ours")
    if tables.genesis_of(database) != genesis:
        raise Obstacle(StoreState.FOREIGN, "it belongs to another office, network or consensus key")


def check_settings(database: Database) -> None:
    """Every setting in force, read back. Raises Obstacle and DatabaseFault."""
    words = apply_settings(database)
    if words is not None:
        raise Obstacle(StoreState.UNSAFE, words)


def examine(
    folder: NodeFolder,
    database: Database,
    genesis: bytes,
    audit: Audit | None = None,
    *,
    with_records: bool = False,
) -> Examined:
    """Look at pages, records, witness and marks. Raises Obstacle for malformed pages, DatabaseFault and OSError."""
    structure = tables.structure(database)
    if structure != "ok":
        raise Obstacle(StoreState.MALFORMED, structure)
    is_there = witness.NAME in folder.names()
    said = witness.statement(genesis, folder.read(witness.NAME) if is_there else b"")
    extent = tables.extent(database)
    walked = check_chain(
        tables.entries(database, 1, extent.last),
        genesis,
        witness=said.newest,
        with_bodies=with_records or audit is not None,
    )
    facts = facts_of(
        walked,
        said.newest,
        witness="valid" if said.newest else "damaged" if is_there else "missing",
        marks=evidence.marks(folder),
        is_copy=tables.is_copy(database),
        has_strays=extent.has_strays,
        root=None if audit is None else audit(walked.sound_prefix),
    )
    return Examined(facts, walked, said, extent.has_strays)
