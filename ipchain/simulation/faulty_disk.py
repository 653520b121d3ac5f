"""A simulated disk with faults: ignored syncs, lost and torn writes, bit rot.

A sync moves records from the cache into sectors and updates the witness, a separate note of how long the log is. A
crash keeps, drops or tears each unsynced write. At a start the disk is verified and diagnosed by the code that real
stores use (`ipchain.recovery`).

Hashing a record costs time, so synced records reach their sectors only when something reads or damages the disk.
Scenarios without such faults use the plain `Disk`.
"""

from collections import Counter
from itertools import chain
from typing import Final, assert_never

from ipchain.consensus.core import Record
from ipchain.names import Micros
from ipchain.random_streams import RandomStream
from ipchain.recovery.diagnosis import (
    Action,
    Diagnosis,
    StoreFacts,
    StoreState,
    WitnessState,
    diagnose,
    gather_store_facts,
)
from ipchain.recovery.record_chain import (
    KIND_CODES,
    Fault,
    RecordLink,
    StoreIdentity,
    check_chain,
    digest_of_body,
    seal_record,
)
from ipchain.recovery.record_kinds import RECORD_KINDS, encode_for_store
from ipchain.scenario.sections.faults import DiskTrouble
from ipchain.simulation.disk import Disk
from ipchain.simulation.sectors import Sectors

SLOW_FACTOR: Final = 100
"""How many times as long a sync takes on a slow disk."""

MIN_SLOW_SYNC_US: Final[Micros] = 1_000
"""A slow disk multiplies at least this sync time, even if the scenario's disks take no time."""


class FaultyDisk(Disk):
    """The disk of one office. `durable` holds the records that the running office relies on."""

    __slots__ = (
        "_active",
        "_faults",
        "_genesis",
        "_head",
        "_is_lost",
        "_marks",
        "_records_by_hash",
        "_sectors",
        "_snapshots",
        "_stream",
        "_syncs",
        "_usual_sync_us",
        "has_fallen_back",
        "hits",
    )  # fmt: skip

    def __init__(self, identity: StoreIdentity, stream: RandomStream, sync_us: Micros) -> None:
        # The host skips `sync` on a disk that takes no time, but records reach the sectors only after a `sync`.
        super().__init__(max(1, sync_us))
        self._usual_sync_us = self.sync_us
        self._genesis = identity.genesis
        self._head = self._genesis
        self._stream = stream
        self._sectors = Sectors()
        self._sectors.witness = (0, self._genesis)
        self._syncs: list[list[Record]] = []
        """The records of each sync that `_sectors`, `_head` and `_records_by_hash` lack until `_write_out`."""
        self._records_by_hash: dict[bytes, Record] = {}
        """Every record ever written, by hash, so that verified bytes need no decoding."""
        self._active: dict[DiskTrouble, list[int]] = {}
        """The active faults, each with the hit count at its beginning."""
        self.hits: Counter[DiskTrouble] = Counter()
        self._snapshots: dict[DiskTrouble, Sectors] = {}
        """The true contents while the disk ignores syncs, or the snapshot that it will be rolled back to."""
        self._marks: tuple[str, ...] = ()
        self._faults: dict[int, Fault] = {}
        self._is_lost = False
        self.has_fallen_back = False
        """Set when the disk loses synced records. Recovery clears it."""

    # ---- writing and reading ---------------------------------------------------------------------

    def sync(self) -> None:
        """Make the cached records durable and update the witness."""
        self._syncs.append(self._cache.copy())
        self.hits["slow"] += "slow" in self._active
        super().sync()

    def crash(self) -> int:
        """Cut the power and return the number of records that were lost or torn."""
        self._write_out()
        unsynced, self._cache = self._cache, []
        lost = len(unsynced)
        broken_promises: list[DiskTrouble] = [how for how in self._snapshots if how != "rolled-back"]
        for how in broken_promises:
            self._revert_to_snapshot(how)
        if unsynced and not broken_promises and ("failing" in self._active or not self.is_full):
            lost = self._tear_writes(unsynced)
        for how in self._active.keys() & {"failing", "lost"}:
            self.hits[how] += 1
        return lost

    def find(self, digest: bytes) -> Record | None:
        """The record with this hash, for a peer that lost it; None if this disk does not have it."""
        self._write_out()
        record = self._records_by_hash.get(digest)
        if record is None:
            return None
        return record if any(record is durable for durable in self.durable) else None

    # ---- opening the store -----------------------------------------------------------------------

    def open(self) -> Diagnosis:
        """Verify the contents and act on the diagnosis. `durable` then holds the verified records."""
        self._write_out()
        if self._is_lost or "unreadable" in self._active:
            self.hits["unreadable"] += 1
            if self._is_lost:
                self.durable = []
            return diagnose(StoreFacts(obstacle=StoreState.ABSENT if self._is_lost else StoreState.MALFORMED))
        sectors = self._sectors
        chain_check = check_chain(sectors.entries(), self._genesis, witness=sectors.witness)
        state: WitnessState = "valid" if sectors.witness is not None else "missing"
        diagnosis = diagnose(gather_store_facts(chain_check, sectors.witness, witness=state, marks=self._marks))
        match diagnosis.row.action:
            case Action.START:
                pass
            case Action.CUT:
                first = chain_check.faults[0].place
                sectors.cut(first - 1)
                chain_check.cut(first)
            case Action.MEND:
                for mend in chain_check.mends:
                    sectors.put(mend.seal, mend.body)
            case Action.REPAIR:
                pass
            case Action.QUARANTINE:
                if diagnosis.case is not StoreState.QUARANTINED:
                    self.mark(diagnosis.case)
            case Action.HALT | Action.REFUSE:
                pass
            case _:
                assert_never(diagnosis.row.action)
        self._faults = {fault.place: fault for fault in chain_check.faults}
        self.durable = [self._records_by_hash[digest_of_body(body)] for body in chain_check.sound_prefix]
        self._head = chain_check.head
        if diagnosis.may_promise:
            sectors.witness = (chain_check.last, chain_check.head)
        return diagnosis

    def erase(self) -> None:
        """Replace the contents with an empty store."""
        self._write_out()
        self._sectors = Sectors()
        self._sectors.witness = (0, self._genesis)
        self._snapshots = {how: self._sectors.copy() for how in self._snapshots}
        self.durable, self._marks = [], ()
        self.is_full = self._is_lost = self.has_fallen_back = False

    def mark(self, row: str) -> None:
        """Put the store in quarantine from the next start on."""
        self._marks = (*self._marks, row)

    @property
    def marks(self) -> tuple[str, ...]:
        """The reasons for the quarantine."""
        return self._marks

    # ---- repair ----------------------------------------------------------------------------------

    def missing(self) -> tuple[Fault, ...]:
        """The damaged records, in order."""
        return tuple(self._faults[place] for place in sorted(self._faults))

    def repair(self, place: int, record: Record) -> None:
        """Restore a damaged record. `record` must have the original hash."""
        self._write_out()
        fault = self._faults.pop(place)
        assert fault.digest is not None
        assert fault.kind is not None
        self._records_by_hash[fault.digest] = record
        self._sectors.put(
            RecordLink(place, fault.kind, fault.digest, fault.before, fault.chain), encode_for_store(record).body
        )

    # ---- faults ----------------------------------------------------------------------------------

    def begin_fault(self, how: DiskTrouble) -> None:
        """Begin a fault. Faults of the same kind may overlap."""
        self._write_out()
        self._active.setdefault(how, []).append(self.hits[how])
        match how:
            case "slow":
                self.sync_us = max(self._usual_sync_us, MIN_SLOW_SYNC_US) * SLOW_FACTOR
            case "failing":
                self.is_full = True
            case "lost":
                self.is_full = self._is_lost = True
            case "lying" | "lose-last-writes" | "rolled-back":
                self._snapshots.setdefault(how, self._sectors.copy())
            case "corrupt" | "zeroed" | "stale" | "misdirected" | "unwitnessed":
                self.hits[how] += self._sectors.damage(how, self._stream)
            case "unreadable":
                pass
            case _:
                assert_never(how)

    def end_fault(self, how: DiskTrouble) -> int:
        """End a fault and return its hit count. Lost records stay lost."""
        self._write_out()
        if how == "rolled-back":
            self._revert_to_snapshot(how)
        hits = self.struck(how)
        del self._active[how][0]
        if self._active[how]:
            return hits
        del self._active[how]
        self._snapshots.pop(how, None)
        if how == "slow":
            self.sync_us = self._usual_sync_us
        elif how == "failing":
            self.is_full = self._is_lost
        return hits

    def struck(self, how: DiskTrouble) -> int:
        """How often the fault has had an effect since it began."""
        return self.hits[how] - self._active[how][0]

    def _revert_to_snapshot(self, how: DiskTrouble) -> None:
        """Discard the writes since the fault began. `lose-last-writes` keeps the newer witness."""
        older, newer = self._snapshots[how], self._sectors
        if len(older) < len(newer):
            self.hits[how] += len(newer) - len(older)
            self._sectors = older.copy()
            self.has_fallen_back = True
            if how == "lose-last-writes":
                self._sectors.witness = newer.witness

    # ---- sectors ---------------------------------------------------------------------------------

    def _write_out(self) -> None:
        """Bring the sectors and the witness up to the last sync."""
        for record in chain.from_iterable(self._syncs):
            self._sectors.put(*self._seal(record))
        # As with a deleted file that is still open, writing does not bring a deleted witness back.
        if self._syncs and self._sectors.witness is not None:
            self._sectors.witness = (len(self._sectors), self._head)
        self._syncs.clear()

    def _seal(self, record: Record) -> tuple[RecordLink, bytes]:
        body = encode_for_store(record).body
        link = seal_record(self._head, len(self._sectors) + 1, KIND_CODES[RECORD_KINDS[type(record)]], body)
        self._records_by_hash[link.digest] = record
        self._head = link.chain
        return link, body

    def _tear_writes(self, unsynced: list[Record]) -> int:
        """Keep 40 % of the writes, lose 40 % and tear 20 %, regardless of their order."""
        lost = 0
        last_written = len(self._sectors)
        for record in unsynced:
            link, body = self._seal(record)
            fate = self._stream.below(10)
            if fate < 4:
                self._sectors.put(link, body)
                last_written = link.place
                continue
            lost += 1
            if fate < 8:
                self._sectors.put_nothing(link)
            else:
                self._sectors.put_torn(link, body, self._stream)
                last_written = link.place
        self._sectors.cut(last_written)
        return lost
