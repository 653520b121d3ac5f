"""The governance state machine of the ledger: motions, ballots, adopted decisions and the constitution in force.

The state is a pure function of the entries in order, each with its height and the ledger time of its block. Entries
never raise: an impossible act gets a ruling with a reason. A block ends in two steps. First, polls whose time is over
are closed, oldest first, so an explicit `close` in the same block comes earlier. Then decisions that are due are
enacted.

A motion adopted in block h is enacted when that block ends, and governs from block h + `ENACT_AFTER` on. All entries of
one block are therefore judged under the same rules, and an idle ledger does not delay a decision. An amendment that
other decisions have meanwhile made impossible is enacted without effect, and the reason is recorded.

The root is a running digest over the entries and their results, so equal roots mean equal histories. Replicas can
therefore share results through a cache (`memory`), as they do for rights.

The office checks who signed an entry and whether it was executed before. Entries on rights are executed in `rights`,
and `ipchain.office.epochs` decides from which block new members take part in consensus.
"""

from typing import Final, Literal, assert_never

from msgspec import Struct
from msgspec.structs import replace

from ipchain.encoding import digest_of
from ipchain.governance.amendment import amend_constitution, refound_constitution
from ipchain.governance.constitution import Constitution
from ipchain.governance.errors import GovernanceError
from ipchain.governance.motions import (
    AdmitOffice,
    Ballot,
    CloseVote,
    Content,
    ExpelOffice,
    GovernanceAct,
    Motion,
    ReadmitOffice,
    SuspendOffice,
    get_motion_name,
)
from ipchain.governance.voting_record import (
    GovernanceRuling,
    Poll,
    RecordedBallot,
    VotingRecord,
    cast,
    close,
    close_due,
    propose,
)
from ipchain.names import Digest, Height, Micros, OfficeId
from ipchain.structs import replaceable

ENACT_AFTER: Final = 1
"""A decision made in block h is in force from block h + ENACT_AFTER on."""

UNREADABLE: Final = GovernanceRuling("unreadable")


class Opened(Struct, frozen=True):
    """The event that a motion was accepted for a vote."""

    poll: Poll


class Taken(Struct, frozen=True):
    """The event that a ballot was accepted."""

    motion: str
    ballot: RecordedBallot


class MotionClosed(Struct, frozen=True):
    """A motion's status became final, either by its ballots or because its time was over."""

    poll: Poll
    closed_by: Literal["ballots", "time"]
    in_force_from: Height


@replaceable
class Enacted(Struct, frozen=True):
    """A decision that is in force from `from_height` on.

    `obstacle` is a reason code if it has no effect. `is_followed` means that it was adopted from another ledger.
    """

    motion: str
    content: Content
    from_height: Height
    obstacle: str = ""
    is_followed: bool = False


CouncilEvent = Opened | Taken | MotionClosed | Enacted
"""An effect of an entry or of the end of a block."""


@replaceable
class GovernanceState(Struct, frozen=True):
    """The immutable governance state after some entries.

    `suspended_offices` may not write, and are sorted by code. `pending_decisions` are adopted, and wait to be enacted.
    """

    voting_record: VotingRecord
    root: Digest
    suspended_offices: tuple[OfficeId, ...] = ()
    pending_decisions: tuple[Enacted, ...] = ()


MemoKey = tuple[Digest, Height, int, Micros, Digest]
"""The cache key of an execution, with all that it depends on: (previous root, height, index, ledger time, entry)."""

Outcome = tuple[GovernanceState, GovernanceRuling, tuple[CouncilEvent, ...]]
"""The state after an entry, its ruling, and its effects."""

CouncilCache = dict[MemoKey, Outcome]
"""A cache of executions, shared by the offices of one process whose ledgers may be equal. It starts empty."""


class Council:
    """One office's replica of the consortium's decisions."""

    __slots__ = ("_cache", "_polls", "_state", "is_idle")

    def __init__(self, constitution: Constitution, memory: CouncilCache | None = None) -> None:
        self._state = GovernanceState(
            VotingRecord(constitution), digest_of(("ipchain", "governance")), tuple(sorted(constitution.observers))
        )
        """The current state."""
        self._cache = memory
        self._polls: dict[str, Poll] = {}
        """All polls. `_state` keeps only those that are not closed, so that old polls do not slow down new entries."""
        self.is_idle = True
        """True if no poll is open and no decision is waiting, so that the end of a block has no effect. Read-only."""

    @property
    def root(self) -> Digest:
        """The digest over all entries so far and their results."""
        return self._state.root

    @property
    def constitution(self) -> Constitution:
        """The constitution in force."""
        return self._state.voting_record.constitution

    @property
    def suspended_offices(self) -> tuple[OfficeId, ...]:
        """The offices that may not write, including observers, sorted by code."""
        return self._state.suspended_offices

    @property
    def polls(self) -> tuple[Poll, ...]:
        """The polls of all motions, in the order in which they were proposed."""
        return tuple(self._polls.values())

    def get_poll(self, name: str) -> Poll | None:
        """Return the poll of the motion with this name; None if there is none."""
        return self._polls.get(name)

    def execute_entry(
        self, height: Height, index: int, at: Micros, entry: Digest, office: OfficeId, act: GovernanceAct | None
    ) -> tuple[GovernanceRuling, tuple[CouncilEvent, ...]]:
        """Execute an office's entry in a block of this height and ledger time. `act` is None if it is unreadable."""
        key = (self._state.root, height, index, at, entry)
        outcome = None if self._cache is None else self._cache.get(key)
        if outcome is None:
            outcome = apply_entry(self._restore_closed_poll(act), height, index, at, entry, office, act)
            if self._cache is not None:
                self._cache[key] = outcome

        state, ruling, events = outcome
        self._set_state(state)
        return ruling, events

    def adopt_followed_decision(self, motion: str, content: Content, height: Height) -> None:
        """Adopt a decision of another ledger in the block at this height, without a vote."""
        state = self._state
        decision = Enacted(motion, content, height + ENACT_AFTER, is_followed=True)
        root = digest_of((state.root, "followed", height, motion, content))
        self._set_state(replace(state, root=root, pending_decisions=(*state.pending_decisions, decision)))

    def refound(self, members: tuple[OfficeId, ...]) -> None:
        """Make these offices the members at once, without a vote. Suspended members stay suspended."""
        state = self._state
        new_constitution = refound_constitution(self.constitution, members)
        suspended = (
            set(state.suspended_offices).difference(self.constitution.observers).union(new_constitution.observers)
        )
        root = digest_of((state.root, "refounded", members))
        record = replace(state.voting_record, constitution=new_constitution)
        self._set_state(GovernanceState(record, root, tuple(sorted(suspended)), state.pending_decisions))

    def end_block(self, height: Height, at: Micros) -> tuple[CouncilEvent, ...]:
        """Close the polls and enact the decisions that are due. Call this after the last entry of a block."""
        state, events = apply_block_end(self._state, height, at)
        if state is not self._state:
            self._set_state(state)
        return events

    def _restore_closed_poll(self, act: GovernanceAct | None) -> GovernanceState:
        """Return the current state, including the poll that this act names even if it is closed."""
        state = self._state
        if act is None:
            return state
        poll = self._polls.get(get_motion_name(act))
        if poll is None or not poll.closed:
            return state
        return replace(state, voting_record=replace(state.voting_record, polls=(*state.voting_record.polls, poll)))

    def _set_state(self, state: GovernanceState) -> None:
        """Make this the current state, keeping its closed polls only in `_polls`."""
        record = state.voting_record
        self._polls.update([(poll.motion.name, poll) for poll in record.polls])
        open_polls = tuple([poll for poll in record.polls if not poll.closed])
        has_closed_polls = len(open_polls) != len(record.polls)
        self._state = replace(state, voting_record=replace(record, polls=open_polls)) if has_closed_polls else state
        self.is_idle = not state.pending_decisions and not open_polls


def apply_entry(
    standing: GovernanceState,
    height: Height,
    index: int,
    at: Micros,
    entry: Digest,
    office: OfficeId,
    act: GovernanceAct | None,
) -> Outcome:
    """Apply one entry to the state."""
    record = standing.voting_record
    ruling = UNREADABLE
    events: tuple[CouncilEvent, ...] = ()
    if act is not None:
        record, ruling = _apply_act(standing.voting_record, office, act, at)
        if ruling.is_accepted:
            events = _list_events(act, standing.voting_record, record, height, office)

    root = digest_of((standing.root, height, index, at, entry, ruling.reason))
    return _record_events(replace(standing, voting_record=record, root=root), events), ruling, events


def apply_block_end(
    standing: GovernanceState, height: Height, at: Micros
) -> tuple[GovernanceState, tuple[CouncilEvent, ...]]:
    """Apply the end of a block to the state."""
    before = standing.voting_record
    events: tuple[CouncilEvent, ...] = ()
    if any(not poll.closed and at >= poll.closes_at for poll in before.polls):
        record, closed_polls = close_due(before, at)
        events = tuple(closure for poll in closed_polls for closure in _list_closures(before, poll, height, "time"))
        standing = _record_events(replace(standing, voting_record=record), events)

    for decision in standing.pending_decisions:
        if decision.from_height == height + 1:
            standing, enacted = _enact(standing, decision)
            events = (*events, enacted)
    return standing, events


def _apply_act(
    record: VotingRecord, office: OfficeId, act: GovernanceAct, at: Micros
) -> tuple[VotingRecord, GovernanceRuling]:
    match act:
        case Motion():
            return propose(record, office, act, at)
        case Ballot():
            return cast(record, office, act, at)
        case CloseVote(motion):
            return close(record, motion, at)
        case _:
            assert_never(act)


def _list_events(
    act: GovernanceAct, before: VotingRecord, after: VotingRecord, height: Height, office: OfficeId
) -> tuple[CouncilEvent, ...]:
    """List the events of an accepted act."""
    poll = after.get_poll(get_motion_name(act))
    assert poll is not None, act
    match act:
        case Motion():
            return (Opened(poll),)
        case Ballot():
            assert poll.ballots[-1].office == office, poll
            return Taken(act.motion, poll.ballots[-1]), *_list_closures(before, poll, height, "ballots")
        case CloseVote():
            return _list_closures(before, poll, height, "time")
        case _:
            assert_never(act)


def _list_closures(
    before: VotingRecord, poll: Poll, height: Height, closed_by: Literal["ballots", "time"]
) -> tuple[MotionClosed, ...]:
    """Return a `MotionClosed` event if the poll has just been decided, and otherwise nothing."""
    if poll.status == "open":
        return ()
    previous_poll = before.get_poll(poll.motion.name)
    if previous_poll is not None and previous_poll.status != "open":
        return ()
    return (MotionClosed(poll, closed_by, height + ENACT_AFTER),)


def _record_events(standing: GovernanceState, events: tuple[CouncilEvent, ...]) -> GovernanceState:
    """Add the events to the root, and queue adopted motions for enactment."""
    adopted = standing.pending_decisions
    root = standing.root
    for event in events:
        root = digest_of((root, *_list_root_values(event)))
        if isinstance(event, MotionClosed) and event.poll.status == "adopted":
            motion = event.poll.motion
            adopted = (*adopted, Enacted(motion.name, motion.content, event.in_force_from))
    return replace(standing, root=root, pending_decisions=adopted)


def _enact(standing: GovernanceState, decision: Enacted) -> tuple[GovernanceState, Enacted]:
    """Put a decision into effect. Return the new state and the decision, with an obstacle if it is impossible."""
    record = standing.voting_record
    old_constitution = record.constitution
    try:
        record = replace(record, constitution=amend_constitution(old_constitution, decision.content))
    except GovernanceError:
        # The motion was valid when proposed, but other decisions came first.
        decision = replace(decision, obstacle="amendment-impossible")

    suspended = _update_suspended(standing.suspended_offices, decision.content, old_constitution, record.constitution)
    still_waiting = tuple(waiting for waiting in standing.pending_decisions if waiting.motion != decision.motion)
    root = digest_of((standing.root, *_list_root_values(decision)))
    return GovernanceState(record, root, suspended, still_waiting), decision


def _update_suspended(
    suspended: tuple[OfficeId, ...], content: Content, before: Constitution, after: Constitution
) -> tuple[OfficeId, ...]:
    """Return the offices that may not write once this decision is in force: suspended members and non-members."""
    match content:
        case SuspendOffice(office):
            return tuple(sorted({*suspended, office}))
        case ExpelOffice(office) if office not in after.members:
            return tuple(sorted({*suspended, office}))
        case AdmitOffice(office) if office in before.observers:
            return tuple(code for code in suspended if code != office)
        case ReadmitOffice(office) if office in after.members:
            return tuple(code for code in suspended if code != office)
        case _:
            return suspended


def _list_root_values(event: CouncilEvent) -> tuple[str | int, ...]:
    """List the values of an event that enter the root. Motions and ballots are already in it through their entries."""
    match event:
        case Opened(poll):
            return "opened", poll.motion.name, poll.opened_at, poll.closes_at
        case Taken(motion, ballot):
            return "taken", motion, ballot.office, ballot.choice
        case MotionClosed(poll, closed_by, in_force_from):
            return "decided", poll.motion.name, poll.status, poll.decided_at or 0, closed_by, in_force_from
        case Enacted(motion, _content, from_height, obstacle):
            return "enacted", motion, from_height, obstacle
        case _:
            assert_never(event)
