"""The recovery table: the states in which an office can find its store at a start, and the action for each.

The first matching row applies. Records that may have been acknowledged are never truncated, and a damaged record counts
as unknown, not as absent (Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018).

The *witness* is a separate file with the position and chain value of the last record that sent messages may depend on.
A *promise* is a safety record, such as a vote: one that peers rely on and cannot restore.

Not here: reading records and carrying out the action (`node.storage.opening`, `simulation.faulty_disk`).
"""

from collections.abc import Callable
from enum import Enum, StrEnum
from typing import Final, Literal, NamedTuple

from msgspec import Struct

from ipchain.errors import ComputerError
from ipchain.recovery.record_chain import ChainCheck, Fault
from ipchain.structs import replaceable


class StoreState(StrEnum):
    """The states of a store. Each has one row in `RECOVERY`."""

    NORMAL = "normal"
    TORN_TAIL = "torn-tail"
    COPY_DAMAGED = "copy-damaged"
    TAIL_DAMAGED = "tail-damaged"
    RECORD_DAMAGED = "record-damaged"
    SAFETY_DAMAGED = "safety-damaged"
    LOST_TAIL = "lost-tail"
    OTHER_HISTORY = "other-history"
    WITNESS_DAMAGED = "witness-damaged"
    WITNESS_MISSING = "witness-missing"
    RESTORED = "restored"
    QUARANTINED = "quarantined"
    ROOT_DIFFERS = "root-differs"
    MALFORMED = "malformed"
    UNSAFE = "unsafe"
    FOREIGN = "foreign"
    NEWER = "newer"
    NO_ROOM = "no-room"
    LOCKED = "locked"
    EXPOSED = "exposed"
    ABSENT = "absent"


class Action(Enum):
    """The action for a state. Only the first three allow voting."""

    START = "start"
    CUT = "truncate from that record on, start"
    MEND = "write the proven hashes again, start"
    REPAIR = "no promise until every faulty record is repaired by hash"
    QUARANTINE = "quarantine: receive, apply and serve, but never vote under this key"
    HALT = "halt and keep the evidence"
    REFUSE = "refuse to start"


ACTIONS_THAT_ALLOW_VOTING: Final = (Action.START, Action.CUT, Action.MEND)


WitnessState = Literal["valid", "damaged", "missing"]


@replaceable
class StoreFacts(Struct, frozen=True):
    """What was found on opening a store: the input of the recovery table. Record positions are 0 in an empty store.

    - `obstacle`: a state that prevented opening.
    - `marks`: the quarantine marks of earlier starts. `is_copy`: the store was restored from a backup.
    - `witnessed`: the position that the witness names. `witness_agrees`: the records do not contradict its chain value.
    - `last`: the position of the last record. `bad_tail`: the first position of a damaged suffix.
    - `damaged_copies`: some stored hashes are wrong, although their records are intact or absent.
    - `root`: how the replayed state differs from the certified one; None if it does not.
    """

    obstacle: StoreState | None = None
    marks: tuple[str, ...] = ()
    is_copy: bool = False
    witness: WitnessState = "valid"
    witnessed: int = 0
    witness_agrees: bool = True
    last: int = 0
    faults: tuple[Fault, ...] = ()
    bad_tail: int | None = None
    damaged_copies: bool = False
    root: str | None = None

    @property
    def only_the_tail_is_bad(self) -> bool:
        """Whether all faulty records are at the end, with no valid record after them."""
        return self.bad_tail is not None and self.faults[0].place == self.bad_tail

    def __str__(self) -> str:
        parts = [f"{self.last} records, the witness at {self.witnessed}"]
        if self.marks:
            parts.append("marked " + ", ".join(self.marks))
        if self.faults:
            parts.append("faulty: " + ", ".join(str(fault.place) for fault in self.faults[:10]))
        if self.root is not None:
            parts.append(self.root)
        return "; ".join(parts)


def gather_store_facts(
    chain_check: ChainCheck,
    witness_slot: tuple[int, bytes] | None,
    *,
    witness: WitnessState = "valid",
    marks: tuple[str, ...] = (),
    is_copy: bool = False,
    has_strays: bool = False,
    root: str | None = None,
) -> StoreFacts:
    """Combine a chain check with the newest valid witness slot: a position and its chain value.

    `check_chain` must have been given that slot. `has_strays` says that the store has hashes of absent records.
    """
    return StoreFacts(
        marks=marks,
        is_copy=is_copy,
        witness=witness,
        witnessed=witness_slot[0] if witness_slot else 0,
        witness_agrees=witness_slot is None or chain_check.at_witness in {None, witness_slot[1]},
        last=chain_check.last,
        faults=tuple(chain_check.faults),
        bad_tail=chain_check.bad_tail,
        damaged_copies=bool(chain_check.mends) or has_strays,
        root=root,
    )


class RecoveryRule(NamedTuple):
    """One row of the recovery table. `found` describes the symptom for the operator, and `meaning` its likely cause."""

    case: StoreState
    applies: Callable[[StoreFacts], bool]
    found: str
    meaning: str
    action: Action
    remedy: str


_READMIT: Final = "have the office readmitted with a new consensus key and a new store (docs/operating.md, 'Lost disk')"
_REPAIR: Final = "ask peers for the records listed as missing, then open again; else readmit with a new key"


def _match_obstacle(state: StoreState) -> Callable[[StoreFacts], bool]:
    return lambda facts: facts.obstacle is state


RECOVERY: Final = (
    RecoveryRule(
        StoreState.EXPOSED,
        _match_obstacle(StoreState.EXPOSED),
        "wrong owner or mode of the folder or a file in it",
        "others may read or change what this node has promised",
        Action.REFUSE,
        "set owner and mode as told",
    ),
    RecoveryRule(
        StoreState.ABSENT,
        _match_obstacle(StoreState.ABSENT),
        "no store in the folder",
        "a new office, or one that lost its disk",
        Action.REFUSE,
        "start a new office with --new; after a lost disk " + _READMIT,
    ),
    RecoveryRule(
        StoreState.LOCKED,
        _match_obstacle(StoreState.LOCKED),
        "data directory locked",
        "second instance",
        Action.REFUSE,
        "stop the other process",
    ),
    RecoveryRule(
        StoreState.NO_ROOM,
        _match_obstacle(StoreState.NO_ROOM),
        "no room for the reserve",
        "the next write could fail",
        Action.REFUSE,
        "make room and start again",
    ),
    RecoveryRule(
        StoreState.FOREIGN,
        _match_obstacle(StoreState.FOREIGN),
        "not a store of ours, or of another office, network or key",
        "a wrong folder, or a changed file",
        Action.REFUSE,
        "name the right folder",
    ),
    RecoveryRule(
        StoreState.NEWER,
        _match_obstacle(StoreState.NEWER),
        "written by a newer version",
        "this version cannot know what it means",
        Action.REFUSE,
        "use that version again",
    ),
    RecoveryRule(
        StoreState.UNSAFE,
        _match_obstacle(StoreState.UNSAFE),
        "a setting does not read back as set",
        "a commit would not be durable",
        Action.REFUSE,
        "use a build of SQLite that takes the setting",
    ),
    RecoveryRule(
        StoreState.MALFORMED,
        _match_obstacle(StoreState.MALFORMED),
        "database refuses to open, or is malformed",
        "storage failure",
        Action.HALT,
        "check the disk; " + _READMIT,
    ),
    RecoveryRule(
        StoreState.ROOT_DIFFERS,
        lambda facts: facts.root is not None,
        "chain verifies but root differs from certified root",
        "execution bug or tampering",
        Action.HALT,
        "keep the folder and report it; no automatic repair",
    ),
    RecoveryRule(
        StoreState.QUARANTINED,
        lambda facts: bool(facts.marks),
        "a mark of quarantine",
        "found at an earlier start",
        Action.QUARANTINE,
        _READMIT,
    ),
    RecoveryRule(
        StoreState.RESTORED,
        lambda facts: facts.is_copy,
        "restored from a backup",
        "this node may have sent messages since",
        Action.QUARANTINE,
        _READMIT,
    ),
    RecoveryRule(
        StoreState.WITNESS_MISSING,
        lambda facts: facts.witness == "missing",
        "witness file missing but ledger present",
        "deleted or restored backup",
        Action.QUARANTINE,
        _READMIT,
    ),
    RecoveryRule(
        StoreState.WITNESS_DAMAGED,
        lambda facts: facts.witness == "damaged",
        "both witness slots invalid",
        "witness damaged",
        Action.QUARANTINE,
        "let the other offices run: it votes again once they have confirmed its store. Offices that restarted "
        "meanwhile cannot; then " + _READMIT,
    ),
    RecoveryRule(
        StoreState.LOST_TAIL,
        lambda facts: facts.witnessed > facts.last,
        "last record before the witness",
        "lost tail: damage to the write-ahead log, rollback, or a sync that lied",
        Action.QUARANTINE,
        _READMIT,
    ),
    RecoveryRule(
        StoreState.OTHER_HISTORY,
        lambda facts: not facts.witness_agrees,
        "the witness is not on the chain of the records",
        "rollback, and written on from there",
        Action.QUARANTINE,
        _READMIT,
    ),
    RecoveryRule(
        StoreState.TORN_TAIL,
        lambda facts: bool(facts.faults) and facts.faults[0].place > facts.witnessed,
        "first bad record after the witness",
        "torn write of a record that no message depends on",
        Action.CUT,
        "",
    ),
    RecoveryRule(
        StoreState.TAIL_DAMAGED,
        lambda facts: facts.only_the_tail_is_bad,
        "last record bad, witness at or after it",
        "damaged after messages depended on it",
        Action.REPAIR,
        _REPAIR,
    ),
    RecoveryRule(
        StoreState.SAFETY_DAMAGED,
        lambda facts: any(fault.may_be_promise for fault in facts.faults),
        "safety record bad",
        "unknown vote state",
        Action.REPAIR,
        _REPAIR,
    ),
    RecoveryRule(
        StoreState.RECORD_DAMAGED,
        lambda facts: bool(facts.faults),
        "bad record with valid records after it",
        "corruption, not a torn tail",
        Action.REPAIR,
        _REPAIR,
    ),
    RecoveryRule(
        StoreState.COPY_DAMAGED,
        lambda facts: facts.damaged_copies,
        "a copy of a hash bad, every record proven by the others",
        "damage without loss",
        Action.MEND,
        "check the disk",
    ),
    RecoveryRule(
        StoreState.NORMAL,
        lambda _facts: True,
        "all records valid, witness at or before the last",
        "normal",
        Action.START,
        "",
    ),
)
"""The rows, in the order in which they are tried."""


@replaceable
class Diagnosis(Struct, frozen=True):
    """The matching row and the facts that selected it. `words` adds details to the message."""

    row: RecoveryRule
    facts: StoreFacts
    words: str = ""

    @property
    def case(self) -> StoreState:
        """The state of the store."""
        return self.row.case

    @property
    def may_promise(self) -> bool:
        """Whether the office may vote, propose, acknowledge and count towards a quorum."""
        return self.row.action in ACTIONS_THAT_ALLOW_VOTING

    def __str__(self) -> str:
        details = f" ({self.words})" if self.words else ""
        remedy = f" Remedy: {self.row.remedy}." if self.row.remedy else ""
        return f"{self.case}: {self.row.found}{details}: {self.row.meaning}; {self.row.action.value}.{remedy}"


class StoreRefused(ComputerError):
    """The store was not opened. Exit code 4. `found` is the diagnosis, with the cause and the remedy."""

    def __init__(self, found: Diagnosis) -> None:
        super().__init__(str(found))
        self.found = found


def diagnose(facts: StoreFacts, details: str = "") -> Diagnosis:
    """Diagnose a store by the first row that applies. The last row always does."""
    return next(Diagnosis(row, facts, details) for row in RECOVERY if row.applies(facts))
