"""The governance state machine of the ledger: motions, ballots, adopted decisions and the constitution in force.

The state is a pure function of the entries in order, each with its height and the ledger time of its block. Entries
never raise: an impossible act gets a ruling with a reason. A block ends in two steps. First, polls whose time is over
are closed, oldest first; before the edition 2027-05, an explicit `close` in the same block comes earlier. Then
decisions that are due are enacted.

A motion adopted in block h is enacted when that block ends, and governs from block h + `ENACT_AFTER` on. All entries of
one block are therefore judged under the same rules, and an idle ledger does not delay a decision. An amendment that
other decisions have meanwhile made impossible is enacted without effect, and the reason is recorded.

A motion with a later date of entry into force, and a member's notice, wait in a queue. They are enacted at the end of
the first block that reaches their time, and `ipchain.office.state` defers that block's entries to the next one. A block
that passes several deadlines settles them in the order of time. When an office leaves, the undecided motions are
recounted without it. From the edition 2027-06, it also drops out of the amendments that are not yet in force.

The root is a running digest over the entries and their results, so equal roots mean equal histories. Replicas can
therefore share results through a cache (`memory`), as they do for rights.

The office checks who signed an entry and whether it was executed before. Entries on rights are executed in `rights`,
and `ipchain.office.epochs` decides from which block new members take part in consensus.
"""

from collections.abc import Iterable
from heapq import heappop, heappush
from operator import attrgetter
from typing import Final, Literal, assert_never

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.encoding import digest_of
from ipchain.foundation.names import Digest, Height, Micros, OfficeId
from ipchain.foundation.structs import replaceable
from ipchain.governance.amendment import (
    amend_constitution,
    keep_turn,
    list_named_offices,
    omit_from,
    refound_constitution,
)
from ipchain.governance.constitution import Constitution
from ipchain.governance.errors import GovernanceError
from ipchain.governance.motions import (
    AdmitNewOffice,
    AdmitOffice,
    Ballot,
    ChangeWeight,
    CloseVote,
    Content,
    ExpelOffice,
    GovernanceAct,
    Motion,
    Notice,
    ReadmitOffice,
    SuspendOffice,
    get_motion_name,
    needs_named_changes,
)
from ipchain.governance.periods import NO_DATES, LedgerCalendar
from ipchain.governance.tally import decide_outcome
from ipchain.governance.voting_record import (
    GovernanceRuling,
    Poll,
    RecordedBallot,
    VotingRecord,
    cast,
    check_motion_content,
    close,
    close_due,
    decide_oldest_certain,
    propose,
    remove_leavers,
)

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
    """A motion's status became final, either by its ballots or because its time was over.

    `in_force_from` is 0 if the motion waits for its date of entry into force.
    """

    poll: Poll
    closed_by: Literal["ballots", "time"]
    in_force_from: Height


@replaceable
class Enacted(Struct, frozen=True):
    """A decision that is in force from `from_height` on.

    `obstacle` is a reason code if it has no effect. `is_followed` means that it was adopted from another ledger.
    `omitted` are the offices and the attributes of a rule that `content` names, but that do not apply.
    """

    motion: str
    content: Content
    from_height: Height
    obstacle: str = ""
    is_followed: bool = False
    omitted: tuple[str, ...] = ()


class Scheduled(Struct, frozen=True):
    """A decision that waits for the ledger time `due_at`: an adopted motion of `proposer`, or its notice."""

    motion: str
    content: Content
    proposer: OfficeId
    due_at: Micros
    is_notice: bool = False


class Recounted(Struct, frozen=True):
    """The event that offices which have left were removed from an undecided motion."""

    motion: str
    leavers: tuple[OfficeId, ...]


class Amended(Struct, frozen=True):
    """The event that the constitution changes from `from_height` on. `motion` is empty for a refounding."""

    motion: str
    from_height: Height
    before: Constitution
    after: Constitution


_RootEvent = Opened | Taken | MotionClosed | Enacted | Scheduled | Recounted
"""The events that enter the root. `Amended` follows from them."""

CouncilEvent = _RootEvent | Amended
"""An effect of an entry or of the end of a block."""


@replaceable
class GovernanceState(Struct, frozen=True):
    """The immutable governance state after some entries.

    `suspended_offices` may not write, and are sorted by code. `pending_decisions` are adopted, and wait to be enacted.
    `scheduled_decisions` wait for their time, the earliest first. `notices` are the names of all accepted notices.
    `named_leavers` pairs a motion with each office that it names, and that left before the motion took effect.
    """

    voting_record: VotingRecord
    root: Digest
    suspended_offices: tuple[OfficeId, ...] = ()
    pending_decisions: tuple[Enacted, ...] = ()
    scheduled_decisions: tuple[Scheduled, ...] = ()
    notices: frozenset[str] = frozenset()
    named_leavers: frozenset[tuple[str, OfficeId]] = frozenset()

    def get_scheduled(self, name: str) -> Scheduled | None:
        """Return the waiting decision of this name, or None if there is none."""
        return next((decision for decision in self.scheduled_decisions if decision.motion == name), None)


MemoKey = tuple[Digest, Height, int, Micros, Digest]
"""The cache key of an execution, with all that it depends on: (previous root, height, index, ledger time, entry)."""

Outcome = tuple[GovernanceState, GovernanceRuling, tuple[CouncilEvent, ...]]
"""The state after an entry, its ruling, and its effects."""

Progress = tuple[GovernanceState, tuple[CouncilEvent, ...]]
"""The state after some effects, and those effects."""

CouncilCache = dict[MemoKey, Outcome]
"""A cache of executions, shared by the offices of one process whose ledgers may be equal. It starts empty."""


class Council:
    """One office's replica of the consortium's decisions."""

    __slots__ = ("_cache", "_closings", "_polls", "_state", "is_idle")

    def __init__(
        self, constitution: Constitution, memory: CouncilCache | None = None, calendar: LedgerCalendar = NO_DATES
    ) -> None:
        record = VotingRecord(constitution, calendar=calendar)
        self._state = GovernanceState(
            record, digest_of(("ipchain", "governance")), tuple(sorted(constitution.observers))
        )
        """The current state."""
        self._cache = memory
        self._polls: dict[str, Poll] = {}
        """All polls. `_state` keeps only the undecided ones, so that old polls do not slow down new entries."""
        self._closings: list[tuple[Micros, str]] = []
        """A heap of the decided polls that still take ballots, by their end. Its first one is never closed."""
        self.is_idle = True
        """True if all polls are closed and no decision waits, so that the end of a block has no effect. Read-only."""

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

    @property
    def scheduled_decisions(self) -> tuple[Scheduled, ...]:
        """The decisions that wait for their time, the earliest first."""
        return self._state.scheduled_decisions

    @property
    def voting_record(self) -> VotingRecord:
        """The constitution, the law and the calendar, with the undecided polls."""
        return self._state.voting_record

    def find_next_closing(self) -> Micros | None:
        """Find the earliest end of a poll that is not closed, decided or not. None if there is none."""
        ends = [poll.closes_at for poll in self.voting_record.polls]
        ends += (closes_at for closes_at, _ in self._closings[:1])
        return min(ends, default=None)

    def set_law(
        self, *, has_named_changes: bool, has_severability: bool = False, has_new_offices: bool = False
    ) -> None:
        """Say which of these clauses the ledger's law has. Call this between blocks."""
        record = replace(
            self.voting_record,
            has_named_changes=has_named_changes,
            has_severability=has_severability,
            has_new_offices=has_new_offices,
        )
        self._state = replace(self._state, voting_record=record)

    def get_poll(self, name: str) -> Poll | None:
        """Return the poll of the motion with this name; None if there is none."""
        return self._polls.get(name)

    def has_scheduled_decision_due(self, at: Micros) -> bool:
        """Return whether the time of a waiting motion or notice has come."""
        queue = self._state.scheduled_decisions
        return bool(queue) and queue[0].due_at <= at

    def has_decision_due(self, at: Micros) -> bool:
        """Return whether a decision applies from a time up to `at`, but has not been enacted.

        On a ledger with dates, that includes a motion that the end of its vote adopts.
        """
        if self.has_scheduled_decision_due(at):
            return True

        record = self._state.voting_record
        if not record.has_named_changes or not record.calendar.has_dates(at):
            return False
        expired_polls = (poll for poll in record.polls if poll.status == "open" and poll.closes_at <= at)
        return any(decide_outcome(poll.electorate, poll.choices) == "adopted" for poll in expired_polls)

    def execute_entry(
        self, height: Height, index: int, at: Micros, entry: Digest, office: OfficeId, act: GovernanceAct | None
    ) -> tuple[GovernanceRuling, tuple[CouncilEvent, ...]]:
        """Execute an office's entry in a block of this height and ledger time. `act` is None if it is unreadable."""
        key = (self._state.root, height, index, at, entry)
        outcome = None if self._cache is None else self._cache.get(key)
        if outcome is None:
            outcome = apply_entry(self._restore_decided_poll(act), height, index, at, entry, office, act)
            if self._cache is not None:
                self._cache[key] = outcome

        state, ruling, events = outcome
        self._set_state(state)
        return ruling, events

    def adopt_followed_decision(
        self, motion: str, content: Content, height: Height, omitted: tuple[str, ...] = ()
    ) -> None:
        """Adopt a decision of another ledger, less its `omitted` parts, in the block at this height without a vote."""
        state = self._state
        decision = Enacted(motion, content, height + ENACT_AFTER, is_followed=True, omitted=omitted)
        root = digest_of((state.root, "followed", height, motion, content))
        self._set_state(replace(state, root=root, pending_decisions=(*state.pending_decisions, decision)))

    def refound(self, members: tuple[OfficeId, ...], at: Micros = 0) -> None:
        """Make these offices the members at this ledger time, without a vote. Suspended members stay suspended."""
        state = self._state
        new_constitution = refound_constitution(self.constitution, members)
        suspended = (
            set(state.suspended_offices).difference(self.constitution.observers).union(new_constitution.observers)
        )
        root = digest_of((state.root, "refounded", members))
        state = _set_constitution(state, new_constitution, at)
        self._set_state(replace(state, root=root, suspended_offices=tuple(sorted(suspended))))

    def end_block(self, height: Height, at: Micros) -> tuple[CouncilEvent, ...]:
        """Close the polls and enact the decisions that are due. Call this after the last entry of a block."""
        state, events = apply_block_end(self._state, height, at)
        if state is not self._state:
            self._set_state(state)
        while self._closings and self._closings[0][0] <= at:
            _, name = self._closings[0]
            state = self._restore_decided_poll(CloseVote(name))
            record, _ = close(state.voting_record, name, at)
            self._set_state(replace(state, voting_record=record))
        return events

    def _restore_decided_poll(self, act: GovernanceAct | None) -> GovernanceState:
        """Return the current state, including the poll that this act names even if it is decided."""
        state = self._state
        if act is None:
            return state
        poll = self._polls.get(get_motion_name(act))
        if poll is None or poll.status == "open":
            return state
        return replace(state, voting_record=replace(state.voting_record, polls=(*state.voting_record.polls, poll)))

    def _set_state(self, state: GovernanceState) -> None:
        """Make this the current state, keeping its decided polls only in `_polls`."""
        record = state.voting_record
        self._polls.update([(poll.motion.name, poll) for poll in record.polls])
        decided_polls = [poll for poll in record.polls if poll.status != "open"]
        for poll in decided_polls:
            heappush(self._closings, (poll.closes_at, poll.motion.name))
        while self._closings and self._polls[self._closings[0][1]].closed:
            heappop(self._closings)

        open_polls = tuple([poll for poll in record.polls if poll.status == "open"])
        self._state = replace(state, voting_record=replace(record, polls=open_polls)) if decided_polls else state
        self.is_idle = not (state.pending_decisions or state.scheduled_decisions or open_polls or self._closings)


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
    events: tuple[_RootEvent, ...] = ()
    if act is None or _needs_later_edition(record, act):
        ruling = UNREADABLE  # as for the versions that know only older editions
    elif isinstance(act, Notice):
        ruling = GovernanceRuling(_check_notice(standing, office, act.name))
        if ruling.is_accepted:
            due_at = record.find_period_end(at, record.constitution.default.notice_us)
            events = (Scheduled(act.name, ExpelOffice(office), office, due_at, is_notice=True),)
    elif ruling_from_queue := _rule_by_queue(standing, act, at):
        ruling = ruling_from_queue
    else:
        record, ruling = _apply_act(record, office, act, at)
        if ruling.is_accepted:
            events = _list_events(act, standing.voting_record, record, height, office, at)

    root = digest_of((standing.root, height, index, at, entry, ruling.reason))
    return _record_events(replace(standing, voting_record=record, root=root), events), ruling, events


def _needs_later_edition(record: VotingRecord, act: GovernanceAct) -> bool:
    if needs_named_changes(act) and not record.has_named_changes:
        return True
    return isinstance(act, Motion) and isinstance(act.content, AdmitNewOffice) and not record.has_new_offices


def apply_block_end(standing: GovernanceState, height: Height, at: Micros) -> Progress:
    """Apply the end of a block to the state: first each deadline that it has passed, then its own decisions."""
    events: list[CouncilEvent] = []
    if standing.voting_record.has_named_changes:
        own_decisions = standing.pending_decisions
        deadline = _find_next_deadline(standing, after=-1)
        while deadline is not None and deadline <= at:
            standing, effects = _settle(replace(standing, pending_decisions=()), height, at, until=deadline)
            standing = replace(standing, pending_decisions=own_decisions)
            events += effects
            deadline = _find_next_deadline(standing, after=deadline)

    standing, effects = _settle(standing, height, at, until=at)
    return standing, (*events, *effects)


def _find_next_deadline(standing: GovernanceState, after: Micros) -> Micros | None:
    """Find the next time at which an undecided vote ends or a waiting decision is due. None if there is none."""
    deadlines = [poll.closes_at for poll in standing.voting_record.polls if poll.status == "open"]
    deadlines += [decision.due_at for decision in standing.scheduled_decisions[:1]]
    return min((deadline for deadline in deadlines if deadline > after), default=None)


def _settle(standing: GovernanceState, height: Height, at: Micros, until: Micros) -> Progress:
    """In a block with the time `at`, close the votes and enact the decisions that are due by `until`."""
    before = standing.voting_record
    events: list[CouncilEvent] = []
    if any(not poll.closed and until >= poll.closes_at for poll in before.polls):
        record, closed_polls = close_due(before, at, until)
        closures = [event for poll in closed_polls for event in _list_closures(before, poll, height, "time", until)]
        standing = _record_events(replace(standing, voting_record=record), closures)
        events += closures

    standing = _release_due_decisions(standing, height, until)
    # A decision can remove a voter, and so decide a motion that removes another.
    has_lost_voters = False
    while True:
        standing, recounts = _remove_leavers(standing, height, at)
        standing = _void_notices_of_leavers(standing, height)
        events += recounts
        has_lost_voters = has_lost_voters or bool(recounts)

        if standing.pending_decisions:
            decision, *later_decisions = standing.pending_decisions
            standing, effects = _enact(replace(standing, pending_decisions=tuple(later_decisions)), decision, until)
        elif has_lost_voters and (decided := decide_oldest_certain(standing.voting_record, at)):
            record, poll = decided
            effects = outcome = _list_closures(standing.voting_record, poll, height, "ballots", until)
            standing = _record_events(replace(standing, voting_record=record), outcome)
        else:
            return standing, tuple(events)
        events += effects


def _check_notice(standing: GovernanceState, office: OfficeId, name: str) -> str:
    """Return the reason why the office cannot give notice under this name, or an empty string if it can."""
    record = standing.voting_record
    if office not in record.constitution.members:
        return "not-a-member"
    if not name:
        return "name-missing"
    if name in standing.notices or record.get_poll(name):
        return "motion-exists"
    if any(decision.is_notice and decision.proposer == office for decision in standing.scheduled_decisions):
        return "notice-given"
    return "withdrawal-impossible" if check_motion_content(record.constitution, ExpelOffice(office)) else ""


def _rule_by_queue(standing: GovernanceState, act: Motion | Ballot | CloseVote, at: Micros) -> GovernanceRuling | None:
    """Rule on an act that names a notice, or that only wakes the ledger. None for any other act."""
    if isinstance(act, CloseVote):
        if decision := standing.get_scheduled(act.motion):
            return GovernanceRuling("" if at >= decision.due_at else "still-open")
        if act.motion in standing.notices:
            return GovernanceRuling("closed-before")
        # Many votes end at one midnight. The end of the block closes them oldest first, whichever entry came first.
        poll = standing.voting_record.get_poll(act.motion)
        if standing.voting_record.has_named_changes and poll and not poll.closed and at >= poll.closes_at:
            return GovernanceRuling()
    if isinstance(act, Motion) and act.name in standing.notices:
        return GovernanceRuling("motion-exists")
    return None


def _apply_act(
    record: VotingRecord, office: OfficeId, act: Motion | Ballot | CloseVote, at: Micros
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
    act: Motion | Ballot | CloseVote,
    before: VotingRecord,
    after: VotingRecord,
    height: Height,
    office: OfficeId,
    at: Micros,
) -> tuple[_RootEvent, ...]:
    """List the events of an accepted act."""
    poll = after.get_poll(get_motion_name(act))
    assert poll is not None, act
    match act:
        case Motion():
            return (Opened(poll),)
        case Ballot():
            assert poll.ballots[-1].office == office, poll
            return Taken(act.motion, poll.ballots[-1]), *_list_closures(before, poll, height, "ballots", at)
        case CloseVote():
            return _list_closures(before, poll, height, "time", at)
        case _:
            assert_never(act)


def _list_closures(
    before: VotingRecord, poll: Poll, height: Height, closed_by: Literal["ballots", "time"], at: Micros
) -> tuple[MotionClosed | Scheduled, ...]:
    """Return the events of a poll that has just been decided, and otherwise nothing."""
    if poll.status == "open":
        return ()
    motion = poll.motion
    previous_poll = before.get_poll(motion.name)
    if previous_poll is not None and previous_poll.status != "open":
        return ()
    if poll.status == "adopted" and at < poll.in_force_at:
        return MotionClosed(poll, closed_by, 0), Scheduled(motion.name, motion.content, poll.proposer, poll.in_force_at)
    return (MotionClosed(poll, closed_by, height + ENACT_AFTER),)


def _record_events(standing: GovernanceState, events: Iterable[_RootEvent]) -> GovernanceState:
    """Add the events to the root, and queue decisions for enactment."""
    for event in events:
        standing = replace(standing, root=digest_of((standing.root, *_list_root_values(event))))
        if isinstance(event, Scheduled):
            queue = sorted((*standing.scheduled_decisions, event), key=attrgetter("due_at"))
            notices = standing.notices | {event.motion} if event.is_notice else standing.notices
            standing = replace(standing, scheduled_decisions=tuple(queue), notices=notices)
        elif isinstance(event, MotionClosed) and event.poll.status == "adopted" and event.in_force_from:
            motion = event.poll.motion
            decision = Enacted(motion.name, motion.content, event.in_force_from)
            standing = replace(standing, pending_decisions=(*standing.pending_decisions, decision))
    return standing


def _release_due_decisions(standing: GovernanceState, height: Height, at: Micros) -> GovernanceState:
    """Put the scheduled decisions that are due by `at` before the other pending ones."""
    queue = standing.scheduled_decisions
    due = [Enacted(waiting.motion, waiting.content, height + ENACT_AFTER) for waiting in queue if waiting.due_at <= at]
    if not due:
        return standing
    return replace(
        standing, pending_decisions=(*due, *standing.pending_decisions), scheduled_decisions=queue[len(due) :]
    )


def _void_notices_of_leavers(standing: GovernanceState, height: Height) -> GovernanceState:
    """End the notices of offices that have left otherwise, so that none removes an office that returns."""
    members = standing.voting_record.constitution.members
    queue = standing.scheduled_decisions
    notices = [waiting for waiting in queue if waiting.is_notice and waiting.proposer not in members]
    if not notices:
        return standing
    void = (Enacted(notice.motion, notice.content, height + ENACT_AFTER, "not-a-member") for notice in notices)
    return replace(
        standing,
        pending_decisions=(*void, *standing.pending_decisions),
        scheduled_decisions=tuple(waiting for waiting in queue if waiting not in notices),
    )


def _remove_leavers(standing: GovernanceState, height: Height, at: Micros) -> Progress:
    """Remove former members from the undecided motions, oldest first. Older editions keep counting them."""
    before = record = standing.voting_record
    if not record.has_named_changes:
        return standing, ()

    events: list[_RootEvent] = []
    for open_poll in before.polls:
        if open_poll.status != "open":
            continue
        record, poll, leavers = remove_leavers(record, open_poll, at)
        if leavers:
            events += (Recounted(poll.motion.name, leavers), *_list_closures(before, poll, height, "ballots", at))
    if not events:
        return standing, ()
    return _record_events(replace(standing, voting_record=record), events), tuple(events)


def _enact(standing: GovernanceState, decision: Enacted, at: Micros) -> Progress:
    """Put a decision into effect as of this ledger time. It gets an obstacle if it is impossible."""
    old_constitution = standing.voting_record.constitution
    leavers = _list_named_leavers(standing, decision)
    decision = replace(decision, omitted=tuple(sorted({*decision.omitted, *leavers})))
    if new_constitution := _try_to_amend(old_constitution, decision):
        standing = _set_constitution(standing, new_constitution, at)
    else:
        decision = replace(decision, obstacle="amendment-impossible")

    constitution = standing.voting_record.constitution
    suspended = _update_suspended(standing.suspended_offices, decision.content, old_constitution, constitution)
    root = digest_of((standing.root, *_list_root_values(decision)))
    standing = replace(standing, root=root, suspended_offices=suspended)
    if constitution == old_constitution:
        return standing, (decision,)
    return standing, (decision, Amended(decision.motion, decision.from_height, old_constitution, constitution))


def _list_named_leavers(standing: GovernanceState, decision: Enacted) -> list[OfficeId]:
    """List the offices that drop out of an amendment because they have left, even if they have returned since."""
    record = standing.voting_record
    if not record.has_severability:
        return []
    return [
        office
        for office in list_named_offices(decision.content)
        if office in record.constitution.observers or (decision.motion, office) in standing.named_leavers
    ]


def _try_to_amend(constitution: Constitution, decision: Enacted) -> Constitution | None:
    """Return the amended constitution, or None if other decisions have made the decision impossible."""
    if isinstance(decision.content, ChangeWeight) and decision.omitted:
        return None
    try:
        return amend_constitution(constitution, omit_from(decision.content, decision.omitted))
    except GovernanceError:
        return None


def _set_constitution(standing: GovernanceState, constitution: Constitution, at: Micros) -> GovernanceState:
    """Put a constitution in force as of this ledger time, and note which of the waiting motions name a leaver."""
    record = standing.voting_record
    if record.has_severability:
        constitution = keep_turn(record.constitution, constitution, at)

    contents = {poll.motion.name: poll.motion.content for poll in record.polls if poll.status == "open"}
    contents |= {waiting.motion: waiting.content for waiting in standing.scheduled_decisions}
    contents |= {pending.motion: pending.content for pending in standing.pending_decisions}
    named_leavers = standing.named_leavers.union(
        (motion, office)
        for motion, content in contents.items()
        for office in list_named_offices(content)
        if office not in constitution.members
    )
    return replace(standing, voting_record=replace(record, constitution=constitution), named_leavers=named_leavers)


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


def _list_root_values(event: _RootEvent) -> tuple[str | int, ...]:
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
        case Scheduled():
            return "scheduled", event.motion, event.due_at
        case Recounted(motion, leavers):
            return "recounted", motion, *leavers
        case _:
            assert_never(event)
