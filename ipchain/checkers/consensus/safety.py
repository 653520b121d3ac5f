"""Checks the invariants that all protocols share: one vote, one leader, no decision without a quorum.

`VotesOnce`: an office never changes a vote, even after a crash (R-I2, P-I1, P-I2).
`OneLeader`: at most one office leads a round (R-I1; in PBFT the view determines the primary), and terms only grow.
`NoFinalWithoutQuorum`: enough distinct members acknowledge a block before it is committed (R-I8, R-I10, P-I4). Under
Raft the counted entry is of the leader's term (R-I9). A membership decision applies from the next epoch. A Raft office
reports its own voters, but they must be admitted members (R-I12, R-I19).
The counted members must have voted so (`counted_votes`).

A quorum of liars is not detected: Raft trusts its members, and PBFT bounds the number of liars.
"""

from collections.abc import Callable, Mapping
from typing import Final

from ipchain.checkers.consensus.counted_votes import Votes
from ipchain.checkers.consensus.voters import Groups, Voters, in_force
from ipchain.checkers.verdict import CheckCount, Handlers
from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.quorum import byzantine_quorum, majority
from ipchain.consensus.tendermint.validators import quorum_power
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import (
    BlockCommitted,
    DecisionEnacted,
    Event,
    LeaderChosen,
    OfficeStarted,
    QuorumReached,
    RoundEntered,
    SteppedDown,
    StoreOpened,
    VoteCast,
    VotersChanged,
)
from ipchain.trace.events import NEW_STORE, ROUNDS_RESTART

QUORUM: Final[Mapping[str, Callable[[int], int]]] = {
    "raft": majority,
    "pbft": byzantine_quorum,
    "hub": lambda _members: 1,
    "hotstuff": byzantine_quorum,
    "tendermint": quorum_power,
    "authority": majority,
}
"""The voting power that a quorum needs, by model. A hub decides alone.

Under authority rotation more than half must have built on a block (rolling finality of Aura).
Sources: Raft paper, section 5.2; PBFT and HotStuff papers, section 3; Tendermint paper, section 2.1.
"""

NO_SUCH_RULE: Final = -1
"""The counted round of models that do not care in which round an entry was proposed."""

REPORT_THEIR_VOTERS: Final = frozenset(("raft",))
"""Models whose members change step by step, in an office's own log, and not at one height for all."""

CERTIFIES: Final = frozenset(("pbft", "hub", "hotstuff", "tendermint", "authority"))
"""Models whose decisions carry the names of a quorum."""

_REMEMBERED: Final = 1024
"""Many offices show the same quorum for one decision. So many valid ones are kept, to check each of them once."""


class VotesOnce:
    """One choice per office, phase, round and sequence. With a new store an office has a new key, and votes anew."""

    __slots__ = ("_cast", "tally")
    name: Final = "votes-once"
    watches: Final[tuple[type[Event], ...]] = (VoteCast, StoreOpened)

    def __init__(self) -> None:
        self.tally = CheckCount()
        self._cast: dict[tuple[str, int, int], dict[OfficeId, tuple[Micros, VoteCast]]] = {}
        """By phase, round and sequence, then by office, so that all voters share one key."""

    def observe(self, now: Micros, event: Event) -> None:
        """Check a vote, or forget those of a replaced key."""
        if type(event) is StoreOpened:
            for earlier in self._cast.values() if event.row == NEW_STORE else ():
                earlier.pop(event.office, None)
            return
        assert isinstance(event, VoteCast)
        self.tally.checks += 1
        question = (event.phase, event.round, event.sequence)
        answers = self._cast.get(question)
        if answers is None:
            answers = self._cast[question] = {}
        at, first = answers.setdefault(event.office, (now, event))
        if first.choice != event.choice:
            self.tally.break_(
                now,
                "votes-once.twice",
                (event.office,),
                ((at, first), (now, event)),
                office=event.office,
                phase=event.phase,
                round=event.round,
                sequence=event.sequence,
                first=first.choice[:12],
                second=event.choice[:12],
                at=now,
            )

    def close(self, end: Micros) -> None:
        """No final check is needed."""


class OneLeader:
    """At most one office leads a round.

    With `terms` (Raft) an office's terms only grow, through crashes too, and a leader resigns before it enters another
    one (R-I3, R-I17). In other protocols an office may enter a round again after a crash.
    """

    __slots__ = ("_entered", "_leaders", "_leading", "_terms", "tally")
    name: Final = "one-leader"
    watches: Final[tuple[type[Event], ...]] = (LeaderChosen, RoundEntered, SteppedDown, OfficeStarted, StoreOpened)

    def __init__(self, *, terms: bool = False) -> None:
        self.tally = CheckCount()
        self._terms = terms
        self._leaders: dict[int, tuple[Micros, LeaderChosen]] = {}
        self._entered: dict[OfficeId, tuple[Micros, RoundEntered]] = {}
        self._leading: dict[OfficeId, tuple[Micros, LeaderChosen]] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """An office begins to lead, stops, or enters a round."""
        match event:
            case LeaderChosen():
                self.tally.checks += 1
                at, first = self._leaders.setdefault(event.round, (now, event))
                if first.office != event.office:
                    self._violation(now, event, "one-leader.two", at, first)
                self._leading[event.office] = (now, event)
            case RoundEntered() if self._terms:
                self.tally.checks += 1
                at, last = self._entered.get(event.office, (now, None))
                if last is not None and last.round >= event.round:
                    self._violation(now, event, "one-leader.term-fell", at, last)
                elif event.office in self._leading:
                    self._violation(now, event, "one-leader.still-leading", *self._leading[event.office])
                self._entered[event.office] = (now, event)
            case StoreOpened() if event.row == NEW_STORE:
                self._entered.pop(event.office, None)
            case SteppedDown() | OfficeStarted():
                self._leading.pop(event.office, None)
            case _:
                pass

    def close(self, end: Micros) -> None:
        """No final check is needed."""

    def _violation(
        self, now: Micros, event: LeaderChosen | RoundEntered, key: str, at: Micros, first: LeaderChosen | RoundEntered
    ) -> None:
        self.tally.break_(
            now,
            key,
            tuple(dict.fromkeys((first.office, event.office))),
            ((at, first), (now, event)),
            round=event.round,
            before=first.round,
            first=first.office,
            office=event.office,
            at=now,
        )


class OneLeaderOfPlugin:
    """`OneLeader` for a user's protocol. Once its rounds are seen to restart, each height has rounds of its own."""

    name: Final = "one-leader"
    watches: Final[tuple[type[Event], ...]] = (LeaderChosen, RoundEntered, BlockCommitted, OfficeStarted)

    def __init__(self) -> None:
        self.tally = CheckCount()
        self._rounds_restart = False
        self._heights: dict[OfficeId, Height] = {}
        self._by_height: dict[Height, OneLeader] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """An office begins to lead, enters a round, or reaches a height."""
        if isinstance(event, BlockCommitted | OfficeStarted):
            self._heights[event.office] = event.height
        elif isinstance(event, RoundEntered) and event.why == ROUNDS_RESTART and not self._rounds_restart:
            self._rounds_restart = True
            self._by_height.clear()
        elif isinstance(event, LeaderChosen):
            height = self._heights.get(event.office, 0) if self._rounds_restart else 0
            leaders = self._by_height.setdefault(height, OneLeader())
            leaders.tally = self.tally
            leaders.observe(now, event)

    def close(self, end: Micros) -> None:
        """No final check is needed."""


class NoFinalWithoutQuorum:
    """Every committed batch was acknowledged for its height by a quorum of the members before.

    `model` and `seats` decide how many that is. Where the model's decisions carry names (PBFT), those names are a
    quorum too. With `votes`, every counted member except the `liars` must have voted for the decision.
    """

    __slots__ = (
        "_certifies", "_compared", "_liars", "_proven", "_quorum", "_quorums", "_reached", "_said", "_say", "_seats",
        "_votes", "handlers", "tally", "watches",
    )  # fmt: skip
    name: Final = "no-final-without-quorum"

    def __init__(
        self, model: str, seats: Voters, votes: Votes | None = None, liars: frozenset[OfficeId] = frozenset()
    ) -> None:
        self.tally = CheckCount()
        self.handlers: Handlers = {
            **({} if votes is None else dict.fromkeys(votes.watches, votes.observe)),
            QuorumReached: self._on_quorum,
            BlockCommitted: self._on_block,
            VotersChanged: self._changed,
            DecisionEnacted: lambda _now, event: seats.enact(event),
            OfficeStarted: self._on_start,
        }
        self.watches: tuple[type[Event], ...] = tuple(self.handlers)
        self._votes = votes
        self._liars = liars
        self._compared: set[tuple[Height, str, tuple[OfficeId, ...], int]] = set()
        """Height, batch, counted members and round of the latest quorums whose votes were found."""
        self._quorum = QUORUM.get(model) or MODELS[model].quorum
        self._seats = seats
        self._say = model in REPORT_THEIR_VOTERS
        self._said: dict[OfficeId, list[tuple[Height, Groups]]] = {}
        """The voters that each office reports, with their first height; newest last."""
        self._quorums: dict[frozenset[OfficeId], int] = {}
        self._certifies = model in CERTIFIES
        self._reached: dict[tuple[Height, str], int] = {}
        """The round in which each decision was first counted."""
        self._proven: dict[tuple[OfficeId, ...], Groups] = {}
        """The latest valid quorums, with the groups that they are a quorum of."""

    def observe(self, now: Micros, event: Event) -> None:
        """A quorum was counted, an office committed, or others vote from now on."""
        self.handlers[type(event)](now, event)

    def close(self, end: Micros) -> None:
        """No final check is needed."""

    def _on_quorum(self, now: Micros, event: QuorumReached) -> None:
        if event.counted_round not in (NO_SUCH_RULE, event.round):
            self._violation(now, event, "quorum.old-round", event.members)
        elif self._is_quorum(event.members, event):
            self._reached.setdefault((event.height, event.batch), event.round)
            if (event.height, event.batch, event.members, event.round) not in self._compared:
                self._compare(now, event, event.members, event.round)
        else:
            self._violation(now, event, "quorum.not-one", event.members)

    def _on_block(self, now: Micros, event: BlockCommitted) -> None:
        self.tally.checks += 1
        round_ = self._reached.get((event.height, event.batch))
        if round_ is None:
            self._violation(now, event, "quorum.missing", ())
        elif self._certifies:
            if not self._is_quorum(event.certified_by, event):
                self._violation(now, event, "quorum.not-certified", event.certified_by)
            elif (event.height, event.batch, event.certified_by, round_) not in self._compared:
                self._compare(now, event, event.certified_by, round_)

    def _on_start(self, now: Micros, event: OfficeStarted) -> None:
        if self._votes is not None and OfficeStarted in self._votes.watches:
            self._votes.observe(now, event)
        # After a restart the office reports its voters again, from durable state.
        self._said.pop(event.office, None)

    def _compare(
        self, now: Micros, event: QuorumReached | BlockCommitted, counted: tuple[OfficeId, ...], round_: int
    ) -> None:
        """Check that the counted members voted for this decision. A block's proof may be of any round."""
        if self._votes is None or self.tally.breach is not None:
            return
        honest = [office for office in counted if office not in self._liars] if self._liars else counted
        exactly = type(event) is QuorumReached
        if missing := self._votes.missing(honest, event.height, event.batch, round_, exactly=exactly):
            self._violation(now, event, "quorum.not-voted", counted, wrong=tuple(sorted(missing)))
        elif exactly:
            if len(self._compared) >= _REMEMBERED:
                self._compared.clear()
            self._compared.add((event.height, event.batch, counted, round_))

    def _changed(self, now: Micros, event: VotersChanged) -> None:
        groups = tuple(frozenset(group) for group in (event.voters, event.outgoing) if group)
        self._said.setdefault(event.office, []).append((event.from_height, groups))
        strangers = tuple(office for office in event.voters if office not in self._seats.admitted)
        if strangers:
            self.tally.break_(
                now,
                "quorum.strangers",
                (event.office,),
                ((now, event),),
                office=event.office,
                height=event.from_height,
                counted=strangers,
                at=now,
            )

    def _needed(self, event: QuorumReached | BlockCommitted) -> Groups:
        """The groups of which this office needs a quorum each at this height."""
        if self._say:
            # Until it reports a change, it counts the initial members.
            return in_force(self._said.get(event.office) or self._seats.by_height[:1], event.height)
        return in_force(self._seats.by_height, event.height)

    def _is_quorum(self, offices: tuple[OfficeId, ...], event: QuorumReached | BlockCommitted) -> bool:
        """True for enough distinct members of each group, with no outsider."""
        since, groups = self._seats.by_height[-1]
        if self._say or event.height < since:
            groups = self._needed(event)
        if self._proven.get(offices) is groups:
            return True
        different = frozenset(offices)
        if len(different) != len(offices):
            return False
        if len(groups) == 1:  # fast path: the usual case, checked for every quorum
            (group,) = groups
            is_one = different <= group and self._seats.power_of(different) >= self._enough(group)
        else:
            is_one = different <= frozenset().union(*groups) and all(
                self._seats.power_of(different & group) >= self._enough(group) for group in groups
            )
        if is_one:
            if len(self._proven) >= _REMEMBERED:
                self._proven.clear()
            self._proven[offices] = groups
        return is_one

    def _enough(self, group: frozenset[OfficeId]) -> int:
        enough = self._quorums.get(group)
        if enough is None:
            enough = self._quorums[group] = self._quorum(self._seats.power_of(group))
        return enough

    def _violation(
        self,
        now: Micros,
        event: QuorumReached | BlockCommitted,
        key: str,
        counted: tuple[OfficeId, ...],
        wrong: tuple[OfficeId, ...] = (),
    ) -> None:
        groups = self._needed(event)
        needed = max(map(self._enough, groups))
        if key in {"quorum.not-one", "quorum.not-certified"}:
            key, wrong, needed = self._cause(counted, groups) or (key, wrong, needed)
        self.tally.break_(
            now,
            key,
            (event.office,),
            ((now, event),),
            office=event.office,
            height=event.height,
            counted=counted,
            wrong=wrong,
            needed=needed,
            at=now,
        )

    def _cause(self, counted: tuple[OfficeId, ...], groups: Groups) -> tuple[str, tuple[OfficeId, ...], int] | None:
        """Why these are no quorum, if not by their number alone: a sentence, the offices it names, the votes needed."""
        needed = max(map(self._enough, groups))
        if outsiders := set(counted).difference(*groups):
            return "quorum.no-voter", tuple(sorted(outsiders)), needed
        if twice := {office for office in counted if counted.count(office) > 1}:
            return "quorum.twice", tuple(sorted(twice)), needed
        if len(groups) == 1:
            return None
        short = next(group for group in groups if self._seats.power_of(group & set(counted)) < self._enough(group))
        return "quorum.one-group", tuple(sorted(short)), self._enough(short)
