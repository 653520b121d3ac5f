"""The recovery table: the states in which an office can find its store at a start, and the action for each.

The first matching row applies. Records that may have been acknowledged are never truncated, and a damaged record counts
as unknown, not as absent (Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018).

The *witness* is a separate file with the position and chain value of the last record that sent messages may depend on.
A *promise* is a safety record, such as a vote: one that peers rely on and cannot restore.

Not here: reading records and carrying out the action (`node.storage.opening`, `simulator.virtual.faulty_disk`).
"""

from collections.abc import Callable
from enum import Enum, StrEnum
from typing import Final, Literal, NamedTuple

from msgspec import Struct

from ipchain.errors import ComputerError
from ipchain.foundation.structs import replaceable
from ipchain.office.recovery.record_chain import ChainCheck, DamagedRecord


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


class RecoveryAction(Enum):
    """What an office does about the state of its store. Only the first three actions allow voting."""

    START = "start"
    TRUNCATE = "truncate from that record on, start"
    REWRITE_HASHES = "write the proven hashes again, start"
    REPAIR = "no promise until every faulty record is repaired by hash"
    QUARANTINE = "quarantine: receive, apply and serve, but never vote under this key"
    HALT = "halt and keep the evidence"
    REFUSE = "refuse to start"


ACTIONS_THAT_ALLOW_VOTING: Final = (RecoveryAction.START, RecoveryAction.TRUNCATE, RecoveryAction.REWRITE_HASHES)


WitnessState = Literal["valid", "damaged", "missing"]


@replaceable
class StoreFindings(Struct, frozen=True):
    """What was found on opening a store: the input of the recovery table. Record positions are 0 in an empty store.

    `obstacle` is a state that prevented opening. `quarantine_marks` were left by earlier starts.
    `witness_position` is the position that the witness names, and `witness_agrees` says that the records do not
    contradict its chain value. `damaged_tail_start` is the first position of a damaged suffix.
    `has_damaged_hashes`: some stored hashes are wrong, although their records are intact or absent. `root_mismatch`
    says how the replayed state differs from the certified one; it is None if it does not.
    """

    obstacle: StoreState | None = None
    quarantine_marks: tuple[str, ...] = ()
    is_restored_backup: bool = False
    witness_state: WitnessState = "valid"
    witness_position: int = 0
    witness_agrees: bool = True
    last_position: int = 0
    faults: tuple[DamagedRecord, ...] = ()
    damaged_tail_start: int | None = None
    has_damaged_hashes: bool = False
    root_mismatch: str | None = None

    @property
    def is_only_tail_damaged(self) -> bool:
        """Whether all faulty records are at the end, with no valid record after them."""
        return self.damaged_tail_start is not None and self.faults[0].position == self.damaged_tail_start

    def __str__(self) -> str:
        parts = [f"{self.last_position} records, the witness at {self.witness_position}"]
        if self.quarantine_marks:
            parts.append("marked " + ", ".join(self.quarantine_marks))
        if self.faults:
            parts.append("faulty: " + ", ".join(str(fault.position) for fault in self.faults[:10]))
        if self.root_mismatch is not None:
            parts.append(self.root_mismatch)
        return "; ".join(parts)


def gather_store_findings(
    chain_check: ChainCheck,
    witness_slot: tuple[int, bytes] | None,
    *,
    witness: WitnessState = "valid",
    marks: tuple[str, ...] = (),
    is_copy: bool = False,
    has_strays: bool = False,
    root: str | None = None,
) -> StoreFindings:
    """Combine a chain check with the newest valid witness slot: a position and its chain value.

    `check_chain` must have been given that slot. `has_strays` says that the store has hashes of absent records.
    """
    return StoreFindings(
        quarantine_marks=marks,
        is_restored_backup=is_copy,
        witness_state=witness,
        witness_position=witness_slot[0] if witness_slot else 0,
        witness_agrees=witness_slot is None or chain_check.chain_at_witness in {None, witness_slot[1]},
        last_position=chain_check.last_position,
        faults=tuple(chain_check.faults),
        damaged_tail_start=chain_check.damaged_tail_start,
        has_damaged_hashes=bool(chain_check.hash_repairs) or has_strays,
        root_mismatch=root,
    )


class RecoveryRule(NamedTuple):
    """One row of the recovery table. `symptom`, `likely_cause` and `remedy` are texts for the operator."""

    state: StoreState
    applies: Callable[[StoreFindings], bool]
    symptom: str
    likely_cause: str
    action: RecoveryAction
    remedy: str


_READMIT: Final = (
    "have the office readmitted with a new consensus key and a new store "
    "(docs/operate/backup-and-recovery.md, 'Lost disk')"
)
_REPAIR: Final = "ask peers for the records listed as missing, then open again; else readmit with a new key"


def _match_obstacle(state: StoreState) -> Callable[[StoreFindings], bool]:
    return lambda facts: facts.obstacle is state


RECOVERY: Final = (
    RecoveryRule(
        StoreState.EXPOSED,
        _match_obstacle(StoreState.EXPOSED),
        "wrong owner or mode of the folder or a file in it",
        "others may read or change what this node has promised",
        RecoveryAction.REFUSE,
        "set owner and mode as told",
    ),
    RecoveryRule(
        StoreState.ABSENT,
        _match_obstacle(StoreState.ABSENT),
        "no store in the folder",
        "a new office, or one that lost its disk",
        RecoveryAction.REFUSE,
        "start a new office with --new; after a lost disk " + _READMIT,
    ),
    RecoveryRule(
        StoreState.LOCKED,
        _match_obstacle(StoreState.LOCKED),
        "data directory locked",
        "second instance",
        RecoveryAction.REFUSE,
        "stop the other process",
    ),
    RecoveryRule(
        StoreState.NO_ROOM,
        _match_obstacle(StoreState.NO_ROOM),
        "no room for the reserve",
        "the next write could fail",
        RecoveryAction.REFUSE,
        "make room and start again",
    ),
    RecoveryRule(
        StoreState.FOREIGN,
        _match_obstacle(StoreState.FOREIGN),
        "not a store of ours, or of another office, network or key",
        "a wrong folder, or a changed file",
        RecoveryAction.REFUSE,
        "name the right folder",
    ),
    RecoveryRule(
        StoreState.NEWER,
        _match_obstacle(StoreState.NEWER),
        "written by a newer version",
        "this version cannot know what it means",
        RecoveryAction.REFUSE,
        "use that version again",
    ),
    RecoveryRule(
        StoreState.UNSAFE,
        _match_obstacle(StoreState.UNSAFE),
        "a setting does not read back as set",
        "a commit would not be durable",
        RecoveryAction.REFUSE,
        "use a build of SQLite that takes the setting",
    ),
    RecoveryRule(
        StoreState.MALFORMED,
        _match_obstacle(StoreState.MALFORMED),
        "database refuses to open, or is malformed",
        "storage failure",
        RecoveryAction.HALT,
        "check the disk; " + _READMIT,
    ),
    RecoveryRule(
        StoreState.ROOT_DIFFERS,
        lambda facts: facts.root_mismatch is not None,
        "chain verifies but root differs from certified root",
        "execution bug or tampering",
        RecoveryAction.HALT,
        "keep the folder and report it; no automatic repair",
    ),
    RecoveryRule(
        StoreState.QUARANTINED,
        lambda facts: bool(facts.quarantine_marks),
        "a mark of quarantine",
        "found at an earlier start",
        RecoveryAction.QUARANTINE,
        _READMIT,
    ),
    RecoveryRule(
        StoreState.RESTORED,
        lambda facts: facts.is_restored_backup,
        "restored from a backup",
        "this node may have sent messages since",
        RecoveryAction.QUARANTINE,
        _READMIT,
    ),
    RecoveryRule(
        StoreState.WITNESS_MISSING,
        lambda facts: facts.witness_state == "missing",
        "witness file missing but ledger present",
        "deleted or restored backup",
        RecoveryAction.QUARANTINE,
        _READMIT,
    ),
    RecoveryRule(
        StoreState.WITNESS_DAMAGED,
        lambda facts: facts.witness_state == "damaged",
        "both witness slots invalid",
        "witness damaged",
        RecoveryAction.QUARANTINE,
        "let the other offices run: it votes again once they have confirmed its store. Offices that restarted "
        "meanwhile cannot; then " + _READMIT,
    ),
    RecoveryRule(
        StoreState.LOST_TAIL,
        lambda facts: facts.witness_position > facts.last_position,
        "last record before the witness",
        "lost tail: damage to the write-ahead log, rollback, or a sync that lied",
        RecoveryAction.QUARANTINE,
        _READMIT,
    ),
    RecoveryRule(
        StoreState.OTHER_HISTORY,
        lambda facts: not facts.witness_agrees,
        "the witness is not on the chain of the records",
        "rollback, and written on from there",
        RecoveryAction.QUARANTINE,
        _READMIT,
    ),
    RecoveryRule(
        StoreState.TORN_TAIL,
        lambda facts: bool(facts.faults) and facts.faults[0].position > facts.witness_position,
        "first bad record after the witness",
        "torn write of a record that no message depends on",
        RecoveryAction.TRUNCATE,
        "",
    ),
    RecoveryRule(
        StoreState.TAIL_DAMAGED,
        lambda facts: facts.is_only_tail_damaged,
        "last record bad, witness at or after it",
        "damaged after messages depended on it",
        RecoveryAction.REPAIR,
        _REPAIR,
    ),
    RecoveryRule(
        StoreState.SAFETY_DAMAGED,
        lambda facts: any(fault.may_be_safety_record for fault in facts.faults),
        "safety record bad",
        "unknown vote state",
        RecoveryAction.REPAIR,
        _REPAIR,
    ),
    RecoveryRule(
        StoreState.RECORD_DAMAGED,
        lambda facts: bool(facts.faults),
        "bad record with valid records after it",
        "corruption, not a torn tail",
        RecoveryAction.REPAIR,
        _REPAIR,
    ),
    RecoveryRule(
        StoreState.COPY_DAMAGED,
        lambda facts: facts.has_damaged_hashes,
        "a copy of a hash bad, every record proven by the others",
        "damage without loss",
        RecoveryAction.REWRITE_HASHES,
        "check the disk",
    ),
    RecoveryRule(
        StoreState.NORMAL,
        lambda _facts: True,
        "all records valid, witness at or before the last",
        "normal",
        RecoveryAction.START,
        "",
    ),
)
"""The rows, in the order in which they are tried."""


@replaceable
class Diagnosis(Struct, frozen=True):
    """The matching recovery rule and the findings that selected it. `details` are added to the message."""

    rule: RecoveryRule
    findings: StoreFindings
    details: str = ""

    @property
    def state(self) -> StoreState:
        """The state of the store."""
        return self.rule.state

    @property
    def may_vote(self) -> bool:
        """Whether the office may vote, propose, acknowledge and count towards a quorum."""
        return self.rule.action in ACTIONS_THAT_ALLOW_VOTING

    def __str__(self) -> str:
        details = f" ({self.details})" if self.details else ""
        remedy = f" Remedy: {self.rule.remedy}." if self.rule.remedy else ""
        return (
            f"{self.state}: {self.rule.symptom}{details}: {self.rule.likely_cause}; {self.rule.action.value}.{remedy}"
        )


class StoreRefused(ComputerError):
    """The store was not opened. Exit code 4. `diagnosis` has the cause and the remedy."""

    def __init__(self, diagnosis: Diagnosis) -> None:
        super().__init__(str(diagnosis))
        self.diagnosis = diagnosis


def diagnose(facts: StoreFindings, details: str = "") -> Diagnosis:
    """Diagnose a store by the first recovery rule that applies. The last rule always does."""
    return next(Diagnosis(row, facts, details) for row in RECOVERY if row.applies(facts))
