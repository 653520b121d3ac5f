"""A simulated disk with faults: ignored syncs, lost and torn writes, bit rot.

A sync moves records from the cache into sectors and updates the witness, a separate note of how long the log is. A
crash keeps, drops or tears each unsynced write. At a start the disk is verified and diagnosed by the code that real
stores use (`ipchain.office.recovery`).

Hashing a record costs time, so synced records reach their sectors only when something reads or damages the disk.
Scenarios without such faults use the plain `Disk`.
"""

from collections import Counter
from itertools import chain
from typing import Final, assert_never

from ipchain.consensus.core import Record
from ipchain.foundation.names import Micros
from ipchain.foundation.random_streams import RandomStream
from ipchain.office.recovery.diagnosis import (
    Diagnosis,
    RecoveryAction,
    StoreFindings,
    StoreState,
    WitnessState,
    diagnose,
    gather_store_findings,
)
from ipchain.office.recovery.record_chain import (
    KIND_CODES,
    DamagedRecord,
    RecordLink,
    StoreIdentity,
    check_chain,
    digest_of_body,
    seal_record,
)
from ipchain.office.recovery.record_kinds import RECORD_KINDS, encode_for_store
from ipchain.scenario.sections.faults import DiskFaultMode
from ipchain.simulator.virtual.disk import Disk
from ipchain.simulator.virtual.sectors import Sectors

SLOW_FACTOR: Final = 100
"""How many times as long a sync takes on a slow disk."""

MIN_SLOW_SYNC_US: Final[Micros] = 1_000
"""A slow disk multiplies at least this sync time, even if the scenario's disks take no time."""


class FaultyDisk(Disk):
    """The disk of one office. `durable_records` holds the records that the running office relies on."""

    __slots__ = (
        "_active_faults",
        "_damaged_records",
        "_genesis",
        "_head",
        "_normal_sync_us",
        "_quarantine_reasons",
        "_records_by_hash",
        "_sectors",
        "_snapshots",
        "_stream",
        "_syncs",
        "has_lost_synced_records",
        "hit_counts",
    )  # fmt: skip

    def __init__(self, identity: StoreIdentity, stream: RandomStream, sync_us: Micros) -> None:
        # The host skips `sync` on a disk that takes no time, but records reach the sectors only after a `sync`.
        super().__init__(max(1, sync_us))
        self._normal_sync_us = self.sync_us
        self._genesis = identity.genesis
        self._head = self._genesis
        self._stream = stream
        self._sectors = Sectors()
        self._sectors.witness = (0, self._genesis)
        self._syncs: list[list[Record]] = []
        """The records of each sync that `_sectors`, `_head` and `_records_by_hash` lack until `_write_out`."""
        self._records_by_hash: dict[bytes, Record] = {}
        """Every record ever written, by hash, so that verified bytes need no decoding."""
        self._active_faults: dict[DiskFaultMode, list[int]] = {}
        """The active faults, each with the hit count at its beginning."""
        self.hit_counts: Counter[DiskFaultMode] = Counter()
        self._snapshots: dict[DiskFaultMode, Sectors] = {}
        """The true contents while the disk ignores syncs, or the snapshot that it will be rolled back to."""
        self._quarantine_reasons: tuple[str, ...] = ()
        self._damaged_records: dict[int, DamagedRecord] = {}
        self.has_lost_synced_records = False
        """Set when the disk loses synced records. Recovery clears it."""

    # ---- writing and reading ---------------------------------------------------------------------

    def begin_sync(self) -> Micros:
        """Return how long a sync takes that begins now, and count it if it is slow."""
        self.hit_counts["slow"] += "slow" in self._active_faults
        return self.sync_us

    def sync(self) -> None:
        """Make the cached records durable and update the witness."""
        self._syncs.append(self._cache.copy())
        super().sync()

    def crash(self) -> int:
        """Cut the power and return the number of records that were lost or torn."""
        self._write_out()
        unsynced, self._cache = self._cache, []
        lost = len(unsynced)
        broken_promises: list[DiskFaultMode] = [how for how in self._snapshots if how != "rolled-back"]
        for how in broken_promises:
            self._revert_to_snapshot(how)
        if unsynced and not broken_promises and ("failing" in self._active_faults or not self.write_faults):
            lost = self._tear_writes(unsynced)
        for how in self._active_faults.keys() & self.write_faults:
            self.hit_counts[how] += 1
        return lost

    def find_record(self, digest: bytes) -> Record | None:
        """Return the record with this hash, for a peer that lost it; None if this disk does not have it."""
        self._write_out()
        record = self._records_by_hash.get(digest)
        if record is None:
            return None
        return record if any(record is durable for durable in self.durable_records) else None

    # ---- opening the store -----------------------------------------------------------------------

    def open(self) -> Diagnosis:
        """Verify the contents and act on the diagnosis. `durable_records` then holds the verified records."""
        self._write_out()
        self.hit_counts["unreadable"] += "unreadable" in self._active_faults
        if "lost" in self.write_faults:
            self.durable_records = []
            return diagnose(StoreFindings(obstacle=StoreState.ABSENT))
        if "unreadable" in self._active_faults:
            return diagnose(StoreFindings(obstacle=StoreState.MALFORMED))
        sectors = self._sectors
        chain_check = check_chain(sectors.iter_rows(), self._genesis, witness=sectors.witness)
        state: WitnessState = "valid" if sectors.witness is not None else "missing"
        diagnosis = diagnose(
            gather_store_findings(chain_check, sectors.witness, witness=state, marks=self._quarantine_reasons)
        )
        match diagnosis.rule.action:
            case RecoveryAction.START:
                pass
            case RecoveryAction.TRUNCATE:
                first = chain_check.faults[0].position
                sectors.truncate(first - 1)
                chain_check.truncate_from(first)
            case RecoveryAction.REWRITE_HASHES:
                for mend in chain_check.hash_repairs:
                    sectors.put(mend.correct_link, mend.body)
            case RecoveryAction.REPAIR:
                pass
            case RecoveryAction.QUARANTINE:
                if diagnosis.state is not StoreState.QUARANTINED:
                    self.quarantine(diagnosis.state)
            case RecoveryAction.HALT | RecoveryAction.REFUSE:
                pass
            case _:
                assert_never(diagnosis.rule.action)
        self._damaged_records = {fault.position: fault for fault in chain_check.faults}
        self.durable_records = [self._records_by_hash[digest_of_body(body)] for body in chain_check.valid_prefix]
        self._head = chain_check.head
        if diagnosis.may_vote:
            sectors.witness = (chain_check.last_position, chain_check.head)
        return diagnosis

    def erase(self) -> None:
        """Replace the contents with an empty store."""
        self._write_out()
        self._sectors = Sectors()
        self._sectors.witness = (0, self._genesis)
        self._snapshots = {how: self._sectors.copy() for how in self._snapshots}
        self.durable_records, self._quarantine_reasons = [], ()
        self.write_faults.clear()
        self.has_lost_synced_records = False

    def quarantine(self, row: str) -> None:
        """Put the store in quarantine from the next start on."""
        self._quarantine_reasons = (*self._quarantine_reasons, row)

    @property
    def quarantine_reasons(self) -> tuple[str, ...]:
        """The reasons for the quarantine."""
        return self._quarantine_reasons

    # ---- repair ----------------------------------------------------------------------------------

    def list_damaged_records(self) -> tuple[DamagedRecord, ...]:
        """List the damaged records, in order."""
        return tuple(self._damaged_records[place] for place in sorted(self._damaged_records))

    def repair(self, place: int, record: Record) -> None:
        """Restore a damaged record. `record` must have the original hash."""
        self._write_out()
        fault = self._damaged_records.pop(place)
        assert fault.digest is not None
        assert fault.kind is not None
        self._records_by_hash[fault.digest] = record
        self._sectors.put(
            RecordLink(place, fault.kind, fault.digest, fault.before, fault.chain), encode_for_store(record).body
        )

    # ---- faults ----------------------------------------------------------------------------------

    def begin_fault(self, how: DiskFaultMode) -> None:
        """Begin a fault. Faults of the same kind may overlap."""
        self._write_out()
        self._active_faults.setdefault(how, []).append(self.hit_counts[how])
        match how:
            case "slow":
                self.sync_us = max(self._normal_sync_us, MIN_SLOW_SYNC_US) * SLOW_FACTOR
            case "failing" | "lost":
                self.write_faults.add(how)
            case "lying" | "lose-last-writes" | "rolled-back":
                self._snapshots.setdefault(how, self._sectors.copy())
            case "corrupt" | "zeroed" | "stale" | "misdirected" | "unwitnessed":
                self.hit_counts[how] += self._sectors.damage(how, self._stream)
            case "unreadable":
                pass
            case _:
                assert_never(how)

    def end_fault(self, how: DiskFaultMode) -> int:
        """End a fault and return its hit count. Lost records stay lost."""
        self._write_out()
        if how == "rolled-back":
            self._revert_to_snapshot(how)
        hits = self.count_hits(how)
        del self._active_faults[how][0]
        if self._active_faults[how]:
            return hits
        del self._active_faults[how]
        self._snapshots.pop(how, None)
        if how == "slow":
            self.sync_us = self._normal_sync_us
        elif how == "failing":
            self.write_faults.discard(how)
        return hits

    def count_hits(self, how: DiskFaultMode) -> int:
        """Count how often the fault has had an effect since it began."""
        return self.hit_counts[how] - self._active_faults[how][0]

    def _revert_to_snapshot(self, how: DiskFaultMode) -> None:
        """Discard the writes since the fault began. `lose-last-writes` keeps the newer witness."""
        older, newer = self._snapshots[how], self._sectors
        if len(older) < len(newer):
            self.hit_counts[how] += len(newer) - len(older)
            self._sectors = older.copy()
            self.has_lost_synced_records = True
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
                last_written = link.position
                continue
            lost += 1
            if fate < 8:
                self._sectors.put_unwritten(link)
            else:
                self._sectors.put_torn(link, body, self._stream)
                last_written = link.position
        self._sectors.truncate(last_written)
        return lost
