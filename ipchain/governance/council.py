"""The consortium's decisions as a state over the ledger: motions, ballots, what was adopted and what is in force.

A pure function of the entries in their order, each with its height and the ledger time of its block. Entries never
raise: what cannot be done gets a ruling with a reason. A block ends in two steps: votes whose time is over are
closed, oldest first (so a `close` in the block itself comes before), and decisions that are due are enacted.

**In force.** A motion adopted in block h is enacted when that block ends, `ENACT_AFTER` = 1 block before the first
one it governs: all entries of one block are judged under one law, and an idle ledger does not put a decision off.
An amendment that other decisions have made impossible meanwhile is enacted without effect, and says so.

The root is a running digest over the entries and all that came of them, so equal roots mean equal histories, and
what was worked out once on an equal history may be looked up (`memory`), as for rights.

Not here: who signed an entry and whether it was executed before (the office), entries on rights (`rights`), and
from which block on new members take part in consensus (`ipchain.office.epochs`).
"""

from typing import Final, Literal, assert_never

from msgspec import Struct
from msgspec.structs import replace

from ipchain.encoding import digest_of
from ipchain.governance.amendment import amended, refounded
from ipchain.governance.constitution import Constitution
from ipchain.governance.errors import GovernanceError
from ipchain.governance.motions import (
    Act,
    AdmitOffice,
    Ballot,
    Close,
    Content,
    ExpelOffice,
    Motion,
    ReadmitOffice,
    SuspendOffice,
    motion_of,
)
from ipchain.governance.voting_record import Cast, Poll, Ruling, VotingRecord, cast, close, close_due, propose
from ipchain.names import Digest, Height, Micros, OfficeId
from ipchain.structs import replaceable

ENACT_AFTER: Final = 1
"""Decided in block h, in force from block h + ENACT_AFTER on."""

UNREADABLE: Final = Ruling("unreadable")


class Opened(Struct, frozen=True):
    """A motion was accepted for a vote."""

    poll: Poll


class Taken(Struct, frozen=True):
    """A ballot was accepted."""

    motion: str
    ballot: Cast


class MotionClosed(Struct, frozen=True):
    """A motion's status became final: by its ballots, or because its time was over."""

    poll: Poll
    ended: Literal["ballots", "time"]
    in_force_from: Height


@replaceable
class Enacted(Struct, frozen=True):
    """A decision is in force from this height on. `obstacle` is the reason code for which it has no effect.

    `is_followed`: another ledger has decided it.
    """

    motion: str
    content: Content
    from_height: Height
    obstacle: str = ""
    is_followed: bool = False


Happening = Opened | Taken | MotionClosed | Enacted
"""An effect of an entry or of the end of a block."""


@replaceable
class Standing(Struct, frozen=True):
    """Everything about governance after some entries: one immutable value.

    `suspended` are the offices that may not write now, in the order of their codes. `adopted` waits to be enacted.
    """

    record: VotingRecord
    root: Digest
    suspended: tuple[OfficeId, ...] = ()
    adopted: tuple[Enacted, ...] = ()


Question = tuple[Digest, Height, int, Micros, Digest]
"""(root before, height, index, ledger time, entry): everything that an execution depends on."""

Outcome = tuple[Standing, Ruling, tuple[Happening, ...]]
"""The state after an entry, its ruling, and its effects."""

CouncilMemory = dict[Question, Outcome]
"""Shared by offices of one process whose ledgers may be equal; empty at its start."""


class Council:
    """One office's replica of the consortium's decisions."""

    __slots__ = ("_memory", "_now", "_polls", "is_idle")

    def __init__(self, constitution: Constitution, memory: CouncilMemory | None = None) -> None:
        self._now = Standing(
            VotingRecord(constitution), digest_of(("ipchain", "governance")), tuple(sorted(constitution.observers))
        )
        self._memory = memory
        self._polls: dict[str, Poll] = {}
        """All motions. `_now` keeps only those that are not closed, so that an entry costs no more with each."""
        self.is_idle = True
        """True when no vote is open and no decision waits, so the end of a block has no effect. Read-only."""

    @property
    def root(self) -> Digest:
        """Digest over all entries so far and what came of them."""
        return self._now.root

    @property
    def constitution(self) -> Constitution:
        """The constitution in force."""
        return self._now.record.constitution

    @property
    def suspended(self) -> tuple[OfficeId, ...]:
        """The offices that may not write now, observers among them, in the order of their codes."""
        return self._now.suspended

    @property
    def polls(self) -> tuple[Poll, ...]:
        """All motions, in the order in which they were proposed."""
        return tuple(self._polls.values())

    def poll(self, name: str) -> Poll | None:
        """The motion of this name; None when there is none."""
        return self._polls.get(name)

    def enter(
        self, height: Height, index: int, at: Micros, entry: Digest, office: OfficeId, act: Act | None
    ) -> tuple[Ruling, tuple[Happening, ...]]:
        """Execute one entry of this office in a block of this height and ledger time. None: its bytes are no act."""
        question = (self._now.root, height, index, at, entry)
        known = None if self._memory is None else self._memory.get(question)
        if known is None:
            known = entered(self._with_poll_of(act), height, index, at, entry, office, act)
            if self._memory is not None:
                self._memory[question] = known
        standing, ruling, happened = known
        self._become(standing)
        return ruling, happened

    def follow(self, motion: str, content: Content, height: Height) -> None:
        """Adopt a decision of another ledger in the block at this height, without a vote."""
        now, decision = self._now, Enacted(motion, content, height + ENACT_AFTER, is_followed=True)
        root = digest_of((now.root, "followed", height, motion, content))
        self._become(replace(now, root=root, adopted=(*now.adopted, decision)))

    def refound(self, members: tuple[OfficeId, ...]) -> None:
        """Make these the members at once, without a vote. Suspended members stay suspended."""
        now, after = self._now, refounded(self.constitution, members)
        suspended = {*now.suspended}.difference(self.constitution.observers).union(after.observers)
        root = digest_of((now.root, "refounded", members))
        self._become(Standing(replace(now.record, constitution=after), root, tuple(sorted(suspended)), now.adopted))

    def end_block(self, height: Height, at: Micros) -> tuple[Happening, ...]:
        """All entries of the block are executed: close what is due, enact what is due."""
        standing, happened = ended(self._now, height, at)
        if standing is not self._now:
            self._become(standing)
        return happened

    def _with_poll_of(self, act: Act | None) -> Standing:
        """The state with the motion that this act names, also if that is closed."""
        now, poll = self._now, None if act is None else self._polls.get(motion_of(act))
        if poll is None or not poll.closed:
            return now
        return replace(now, record=replace(now.record, polls=(*now.record.polls, poll)))

    def _become(self, standing: Standing) -> None:
        record = standing.record
        self._polls.update([(poll.motion.name, poll) for poll in record.polls])
        running = tuple([poll for poll in record.polls if not poll.closed])
        is_same = len(running) == len(record.polls)
        self._now = standing if is_same else replace(standing, record=replace(record, polls=running))
        self.is_idle = not standing.adopted and not running


def entered(
    standing: Standing, height: Height, index: int, at: Micros, entry: Digest, office: OfficeId, act: Act | None
) -> Outcome:
    """Apply one entry to the state."""
    before = standing.record
    record, ruling = (before, UNREADABLE) if act is None else _ruled(before, office, act, at)
    happened = _told(act, before, record, height, office) if act is not None and ruling.taken else ()
    root = digest_of((standing.root, height, index, at, entry, ruling.reason))
    return _after(replace(standing, record=record, root=root), happened), ruling, happened


def ended(standing: Standing, height: Height, at: Micros) -> tuple[Standing, tuple[Happening, ...]]:
    """Apply the end of a block to the state."""
    before = standing.record
    happened: tuple[Happening, ...] = ()
    if any(not poll.closed and at >= poll.closes_at for poll in before.polls):
        record, polls = close_due(before, at)
        happened = tuple(decided for poll in polls for decided in _decided(before, poll, height, "time"))
        standing = _after(replace(standing, record=record), happened)
    for decision in standing.adopted:
        if decision.from_height == height + 1:
            standing, enacted = _enacted(standing, decision)
            happened = (*happened, enacted)
    return standing, happened


def _ruled(record: VotingRecord, office: OfficeId, act: Act, at: Micros) -> tuple[VotingRecord, Ruling]:
    match act:
        case Motion():
            return propose(record, office, act, at)
        case Ballot():
            return cast(record, office, act, at)
        case Close(motion):
            return close(record, motion, at)
        case _:
            assert_never(act)


def _told(
    act: Act, before: VotingRecord, after: VotingRecord, height: Height, office: OfficeId
) -> tuple[Happening, ...]:
    """The effects of an accepted act."""
    poll = after.poll(motion_of(act))
    assert poll is not None, act
    match act:
        case Motion():
            return (Opened(poll),)
        case Ballot():
            assert poll.ballots[-1].office == office, poll
            return Taken(act.motion, poll.ballots[-1]), *_decided(before, poll, height, "ballots")
        case Close():
            return _decided(before, poll, height, "time")
        case _:
            assert_never(act)


def _decided(
    before: VotingRecord, poll: Poll, height: Height, ended: Literal["ballots", "time"]
) -> tuple[MotionClosed, ...]:
    """The decision, if this act decided an open motion."""
    held = before.poll(poll.motion.name)
    if poll.status == "open" or (held is not None and held.status != "open"):
        return ()
    return (MotionClosed(poll, ended, height + ENACT_AFTER),)


def _after(standing: Standing, happened: tuple[Happening, ...]) -> Standing:
    """Add the effects to the root, and queue adopted motions for their height."""
    adopted = standing.adopted
    root = standing.root
    for one in happened:
        root = digest_of((root, *_plain(one)))
        if isinstance(one, MotionClosed) and one.poll.status == "adopted":
            motion = one.poll.motion
            adopted = (*adopted, Enacted(motion.name, motion.content, one.in_force_from))
    return replace(standing, root=root, adopted=adopted)


def _enacted(standing: Standing, decision: Enacted) -> tuple[Standing, Enacted]:
    """The decision takes effect, as far as it still can."""
    record, content = standing.record, decision.content
    before = record.constitution
    try:
        record = replace(record, constitution=amended(record.constitution, content))
    except GovernanceError:
        # The motion was valid when proposed, but other decisions came first.
        decision = replace(decision, obstacle="amendment-impossible")
    suspended = _suspended(standing.suspended, content, before, record.constitution)
    rest = tuple(other for other in standing.adopted if other.motion != decision.motion)
    root = digest_of((standing.root, *_plain(decision)))
    return Standing(record, root, suspended, rest), decision


def _suspended(
    suspended: tuple[OfficeId, ...], content: Content, before: Constitution, after: Constitution
) -> tuple[OfficeId, ...]:
    """The offices that may not write once this decision is in force: suspended members and non-members."""
    match content:
        case SuspendOffice(office):
            return tuple(sorted({*suspended, office}))
        case ExpelOffice(office) if office not in after.members:
            return tuple(sorted({*suspended, office}))
        case AdmitOffice(office) if office in before.observers:
            return tuple(one for one in suspended if one != office)
        case ReadmitOffice(office) if office in after.members:
            return tuple(one for one in suspended if one != office)
        case _:
            return suspended


def _plain(one: Happening) -> tuple[str | int, ...]:
    """The values that enter the root. Motions and ballots are already in it through their entries."""
    match one:
        case Opened(poll):
            return "opened", poll.motion.name, poll.opened_at, poll.closes_at
        case Taken(motion, ballot):
            return "taken", motion, ballot.office, ballot.choice
        case MotionClosed(poll, ended, in_force_from):
            return "decided", poll.motion.name, poll.status, poll.decided_at or 0, ended, in_force_from
        case Enacted(motion, _content, from_height, obstacle):
            return "enacted", motion, from_height, obstacle
        case _:
            assert_never(one)
