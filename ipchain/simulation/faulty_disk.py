"""A simulated disk that may lie, lose, tear and rot; and what its office finds on it when it starts.

What was written goes into a cache, and with a sync into sectors, beside a witness that says how far the office has
spoken. A crash keeps, drops or tears every write that was under way, in any order. What is found at a start is proven
and judged by the rules of the real store (`ipchain.recovery`): the same walk over the same hashes, the same table.

Only scenarios in which a disk is ill have such disks: sealing every record costs time (`disk` has the others).

Not here: what sectors can suffer (`sectors`), who may vote after that (`reopening`).
"""

from collections import Counter
from typing import Final, assert_never

from ipchain.consensus.core import Record
from ipchain.names import Micros
from ipchain.random_streams import RandomStream
from ipchain.recovery.diagnosis import Action, Diagnosis, StoreFacts, StoreState, WitnessState, diagnose, facts_of
from ipchain.recovery.record_chain import (
    KIND_CODES,
    Fault,
    RecordLink,
    StoreIdentity,
    check_chain,
    digest_of_body,
    seal,
)
from ipchain.recovery.record_kinds import KINDS, stored
from ipchain.scenario.faults import DiskTrouble
from ipchain.simulation.disk import Disk
from ipchain.simulation.sectors import Sectors

GRAY: Final = 100
"""How many times as long a sync takes on a slow disk."""

LEAST_SYNC_US: Final[Micros] = 1_000
"""What a sync of a slow disk takes, divided by `GRAY`, in a network whose disks take no time."""


class FaultyDisk(Disk):
    """The disk of one office, which may be ill. `durable` is what the running office relies on."""

    __slots__ = (
        "_beneath", "_chance", "_faults", "_genesis", "_head", "_hits", "_ill", "_is_lost", "_known", "_marks",
        "_sectors", "_usual_sync_us", "has_fallen_back",
    )  # fmt: skip

    def __init__(self, identity: StoreIdentity, chance: RandomStream, sync_us: Micros) -> None:
        # A record must never become durable without its seal, which is made at the sync: it takes a moment at least.
        super().__init__(max(1, sync_us))
        self._usual_sync_us = self.sync_us
        self._genesis = identity.genesis
        self._head = self._genesis
        self._chance = chance
        self._sectors = Sectors()
        self._sectors.witness = (0, self._genesis)
        self._known: dict[bytes, Record] = {}
        """Every record that was ever written, by its hash: proven bytes are this very record."""
        self._ill: dict[DiskTrouble, list[int]] = {}
        """What it suffers from, and how often that had struck when it began."""
        self._hits: Counter[DiskTrouble] = Counter()
        self._beneath: dict[DiskTrouble, Sectors] = {}
        """What really lies there while the disk lies about its syncs, or what it will be set back to."""
        self._marks: tuple[str, ...] = ()
        self._faults: dict[int, Fault] = {}
        self._is_lost = False
        self.has_fallen_back = False
        """True when it lost what it had said was durable, until somebody has taken note."""

    # ---- what an office asks ---------------------------------------------------------------------

    def sync(self) -> None:
        """What was written is durable now, and witnessed: from here on the office may speak of it."""
        for record in self._cache:
            one, body = self._seal(record)
            self._sectors.put(one, body)
        if self._sectors.witness is not None:
            # A witness that was deleted is written on by whoever has it open, and still gone after a start.
            self._sectors.witness = (len(self._sectors), self._head)
        self._hits["slow"] += "slow" in self._ill
        super().sync()

    def crash(self) -> int:
        """Power is gone. Returns how many records did not reach the disk whole."""
        under_way, self._cache = self._cache, []
        lost = len(under_way)
        lies: list[DiskTrouble] = [how for how in self._beneath if how != "rolled-back"]
        for how in lies:
            self._fall_back(how)
        if under_way and not lies and ("failing" in self._ill or not self.is_full):
            lost = self._tear(under_way)
        for how in self._ill.keys() & {"failing", "lost"}:
            self._hits[how] += 1
        return lost

    def find(self, digest: bytes) -> Record | None:
        """The record with this hash, for a colleague who lost it; None when this disk has none."""
        record = self._known.get(digest)
        return record if record is not None and any(record is held for held in self.durable) else None

    # ---- what a start finds ----------------------------------------------------------------------

    def open(self) -> Diagnosis:
        """Prove what is there, find its row in the table and act on it. `durable` is then what can be believed."""
        if self._is_lost or "unreadable" in self._ill:
            self._hits["unreadable"] += 1
            if self._is_lost:
                self.durable = []
            return diagnose(StoreFacts(obstacle=StoreState.ABSENT if self._is_lost else StoreState.MALFORMED))
        sectors = self._sectors
        walked = check_chain(sectors.entries(), self._genesis, witness=sectors.witness)
        state: WitnessState = "valid" if sectors.witness is not None else "missing"
        found = diagnose(facts_of(walked, sectors.witness, witness=state, marks=self._marks))
        match found.row.action:
            case Action.START:
                pass
            case Action.CUT:
                first = walked.faults[0].place
                sectors.cut(first - 1)
                walked.cut(first)
            case Action.MEND:
                for mend in walked.mends:
                    sectors.put(mend.seal, mend.body)
            case Action.REPAIR:
                pass
            case Action.QUARANTINE:
                if found.case is not StoreState.QUARANTINED:
                    self.mark(found.case)
            case Action.HALT | Action.REFUSE:
                pass
            case _:
                assert_never(found.row.action)
        self._faults = {fault.place: fault for fault in walked.faults}
        self.durable = [self._known[digest_of_body(body)] for body in walked.sound_prefix]
        self._head = walked.head
        if found.may_promise:
            sectors.witness = (walked.last, walked.head)
        return found

    def erase(self) -> None:
        """Replace the contents with an empty store."""
        self._sectors = Sectors()
        self._sectors.witness = (0, self._genesis)
        self._beneath = {how: self._sectors.copy() for how in self._beneath}
        self.durable, self._marks = [], ()
        self.is_full = self._is_lost = self.has_fallen_back = False

    def mark(self, row: str) -> None:
        """In quarantine from the next start on, for ever."""
        self._marks = (*self._marks, row)

    @property
    def marks(self) -> tuple[str, ...]:
        """Why it is in quarantine."""
        return self._marks

    # ---- repair ----------------------------------------------------------------------------------

    def missing(self) -> tuple[Fault, ...]:
        """The faulty places, in order."""
        return tuple(self._faults[place] for place in sorted(self._faults))

    def repair(self, place: int, record: Record) -> None:
        """Put back what was written there; `record` has its exact hash."""
        fault = self._faults.pop(place)
        assert fault.digest is not None
        assert fault.kind is not None
        self._known[fault.digest] = record
        self._sectors.put(RecordLink(place, fault.kind, fault.digest, fault.before, fault.chain), stored(record).body)

    # ---- illness ---------------------------------------------------------------------------------

    def fall_ill(self, how: DiskTrouble) -> None:
        """From now on it is ill in this way; twice over, when it was already."""
        self._ill.setdefault(how, []).append(self._hits[how])
        match how:
            case "slow":
                self.sync_us = max(self._usual_sync_us, LEAST_SYNC_US) * GRAY
            case "failing":
                self.is_full = True
            case "lost":
                self.is_full = self._is_lost = True
            case "lying" | "lose-last-writes" | "rolled-back":
                self._beneath.setdefault(how, self._sectors.copy())
            case "corrupt" | "zeroed" | "stale" | "misdirected" | "unwitnessed":
                self._hits[how] += self._sectors.damage(how, self._chance)
            case "unreadable":
                pass
            case _:
                assert_never(how)

    def get_well(self, how: DiskTrouble) -> int:
        """One illness less; what is lost stays lost. Returns how often the disk was struck by it."""
        if how == "rolled-back":
            self._fall_back(how)
        hits = self.struck(how)
        del self._ill[how][0]
        if self._ill[how]:
            return hits
        del self._ill[how]
        self._beneath.pop(how, None)
        if how == "slow":
            self.sync_us = self._usual_sync_us
        elif how == "failing":
            self.is_full = self._is_lost
        return hits

    def struck(self, how: DiskTrouble) -> int:
        """How often it was struck by this illness since that began."""
        return self._hits[how] - self._ill[how][0]

    def _fall_back(self, how: DiskTrouble) -> None:
        """What was written since the illness began is gone; where only the records are, their witness remains."""
        older, newer = self._beneath[how], self._sectors
        if len(older) < len(newer):
            self._hits[how] += len(newer) - len(older)
            self._sectors = older.copy()
            self.has_fallen_back = True
            if how == "lose-last-writes":
                self._sectors.witness = newer.witness

    # ---- inside ----------------------------------------------------------------------------------

    def _seal(self, record: Record) -> tuple[RecordLink, bytes]:
        body = stored(record).body
        one = seal(self._head, len(self._sectors) + 1, KIND_CODES[KINDS[type(record)]], body)
        self._known[one.digest] = record
        self._head = one.chain
        return one, body

    def _tear(self, under_way: list[Record]) -> int:
        """Of ten writes four are kept, four are lost and two are torn, whichever came first."""
        lost, whole = 0, len(self._sectors)
        for record in under_way:
            one, body = self._seal(record)
            fate = self._chance.below(10)
            if fate < 4:
                self._sectors.put(one, body)
                whole = one.place
                continue
            lost += 1
            if fate < 8:
                self._sectors.put_nothing(one)
            else:
                self._sectors.put_torn(one, body, self._chance)
                whole = one.place
        self._sectors.cut(whole)
        return lost
