"""The record types that `RunFacts` derives from a trace: step results, requests, faults, ballots and motions."""

from datetime import date

from msgspec import Struct, field

from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import DecisionEnacted, EntryExecuted, MotionDecided, MotionOpened
from ipchain.governance.settings import parse_settings_change
from ipchain.scenario.sections.faults import Fault, Partition

Executed = tuple[Micros, EntryExecuted]
"""The execution of an entry at one office, with its time."""


class StepResult(Struct, frozen=True):
    """The result of a step. `due_us` is None if it never came due; `outcome` is empty while it is undecided.

    `received_us` is when the office received a step that `recordal_time` delays or `recordal` adds.
    """

    due_us: Micros | None
    decided_us: Micros | None = None
    decided_on: date | None = None
    outcome: str = ""
    reason: str = ""
    by_office: tuple[tuple[OfficeId, str], ...] = ()
    received_us: Micros | None = None


class Request(Struct, frozen=True):
    """A request made by a step or by the generated load.

    `decided_us` is None while it is pending. `entry` is None if it produced no ledger entry.
    """

    id: str
    office: OfficeId
    is_step: bool
    due_us: Micros
    decided_us: Micros | None
    entry: EntryExecuted | None


class StepHeights(Struct, frozen=True):
    """The ledger heights that show whether a step was answered from a stale copy.

    `office_height` is the height of the answering office when it decided the step. `max_height_at_request` is the
    greatest height of any honest office when the step was requested.
    """

    office_height: Height
    max_height_at_request: Height


class FaultSpan(Struct):
    """The period in which a fault was active.

    If the fault lasted to the end of the run, `ended_us` is None and `until_us` is the end of the run.
    """

    fault: Fault
    targets: tuple[OfficeId, ...]
    from_us: Micros
    until_us: Micros
    ended_us: Micros | None = None

    @property
    def affected_offices(self) -> tuple[OfficeId, ...]:
        """The affected offices: the targets, or for a partition into groups, those outside the largest group."""
        failure = self.fault.what
        if not isinstance(failure, Partition) or not failure.groups:
            return self.targets
        largest_group = max(failure.groups, key=len)
        return tuple(office for group in failure.groups if group is not largest_group for office in group)

    def is_active_at(self, moment: Micros) -> bool:
        """Return whether the fault is active at this moment."""
        return self.from_us <= moment and (self.ended_us is None or moment < self.ended_us)


class Ballot(Struct, frozen=True):
    """A ballot on the ledger. A refused ballot has a `reason` and no `choice`."""

    motion: str
    voter: OfficeId
    choice: str
    reason: str
    height: Height
    at_us: Micros


class Motion(Struct):
    """An opened motion with its ballots, and its decision and enactment if they happened."""

    opened: MotionOpened
    ballots: list[Ballot] = field(default_factory=list)
    decided: MotionDecided | None = None
    decided_us: Micros | None = None
    enacted: DecisionEnacted | None = None
    enacted_us: Micros | None = None
    leavers: tuple[OfficeId, ...] = ()
    """The offices that left while the motion was undecided."""

    @property
    def choices(self) -> dict[OfficeId, str]:
        """The choice of each voter whose ballot was accepted, and still counts."""
        ballots = (ballot for ballot in self.ballots if ballot.voter not in self.leavers)
        return {ballot.voter: ballot.choice for ballot in ballots if ballot.choice}

    @property
    def is_scheduled(self) -> bool:
        """Whether the motion was adopted before its date of entry into force."""
        return self.decided is not None and self.decided.outcome == "adopted" and not self.decided.in_force_from

    @property
    def requested_height(self) -> Height:
        """The block from which the motion asks a change of settings to apply; 0 if it names none."""
        change = parse_settings_change(self.opened.concerns)
        return change.from_block if change else 0

    @property
    def in_force_from(self) -> Height | None:
        """The first block to which the decision applies; None unless the motion was adopted and its date has come."""
        if self.decided is None or self.decided.outcome != "adopted":
            return None
        if self.is_scheduled:
            return None if self.enacted is None else max(self.enacted.height, self.requested_height)
        return max(self.decided.in_force_from, self.requested_height)
