"""Compares the members counted for a decision with the votes that they cast.

Offices that share a mistake of counting accept each other's certificates, so only the voters can contradict them.

| model | every counted member |
| PBFT, Tendermint | committed to this batch at this height, all in the same round |
| HotStuff | voted for the same node, which lies far enough above the block and descends from it |
| authority | signed in the block's turn or a later one, all within one lap |
| Raft | has been in the leader's term; the trace has no acknowledgements |
| hub | is the hub |

A liar may have voted for anything, so only honest members are compared.

Not here: whether the counted members are enough (`safety`).
"""

from bisect import bisect_left, insort
from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Final

from ipchain.consensus.authority.rotation import lap_of
from ipchain.consensus.hotstuff.rules import RULES
from ipchain.consensus.hotstuff.settings import HotStuffSettings
from ipchain.names import Height, Micros, OfficeId
from ipchain.scenario.sections.consensus import Consensus
from ipchain.trace import Event, LeaderChosen, NodeProposed, OfficeStarted, RoundEntered, VoteCast

_NOBODY: Final[frozenset[OfficeId]] = frozenset()


class Votes:
    """The votes of one run. A subclass knows which of them support a decision."""

    __slots__ = ()
    watches: tuple[type[Event], ...] = (VoteCast,)

    def observe(self, now: Micros, event: Event) -> None:
        """Remember an event of `watches`."""
        raise NotImplementedError

    def supporters(self, height: Height, batch: str, round_: int, *, exactly: bool) -> Iterable[set[OfficeId]]:
        """The groups that may be counted together for this decision; unless `exactly`, in any round."""
        raise NotImplementedError

    def missing(
        self, counted: Iterable[OfficeId], height: Height, batch: str, round_: int, *, exactly: bool
    ) -> frozenset[OfficeId]:
        """The counted offices that cast no such vote, for the group that explains most of them."""
        fewest = wanted = frozenset(counted)
        for group in self.supporters(height, batch, round_, exactly=exactly):
            if wanted <= group:
                return _NOBODY
            fewest = min(fewest, wanted - group, key=len)
        return fewest


class CommitVotes(Votes):
    """PBFT and Tendermint: the votes of the last phase."""

    __slots__ = ("_cast", "_phase")

    def __init__(self, phase: str) -> None:
        self._phase = phase
        self._cast: defaultdict[tuple[Height, str], defaultdict[int, set[OfficeId]]] = defaultdict(
            lambda: defaultdict(set)
        )

    def observe(self, now: Micros, event: Event) -> None:
        """Remember a vote."""
        if type(event) is VoteCast and event.phase == self._phase:
            self._cast[event.sequence, event.choice][event.round].add(event.office)

    def supporters(self, height: Height, batch: str, round_: int, *, exactly: bool) -> Iterable[set[OfficeId]]:
        """The voters of this round, or of each round."""
        rounds = self._cast[height, batch]
        return (rounds[round_],) if exactly else rounds.values()


class ChainVotes(Votes):
    """HotStuff: a block is final by the votes for the last of `chain` nodes in a row."""

    __slots__ = ("_cast", "_chain", "_nodes", "_views")
    watches = (VoteCast, NodeProposed)

    def __init__(self, chain: int) -> None:
        self._chain = chain
        self._views: list[int] = []
        self._cast: dict[int, defaultdict[str, set[OfficeId]]] = {}
        self._nodes: dict[str, NodeProposed] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Remember a vote or a proposal."""
        if type(event) is NodeProposed:
            self._nodes[event.node] = event
        elif type(event) is VoteCast and event.phase == "vote":
            if event.round not in self._cast:
                insort(self._views, event.round)
                self._cast[event.round] = defaultdict(set)
            self._cast[event.round][event.choice].add(event.office)

    def supporters(self, height: Height, batch: str, round_: int, *, exactly: bool) -> Iterator[set[OfficeId]]:
        """The voters of each node that can make this block final, earliest first."""
        for place in range(bisect_left(self._views, round_ + self._chain - 1), len(self._views)):
            for node, voters in self._cast[self._views[place]].items():
                if self._may_descend(node, height, batch):
                    yield voters

    def _may_descend(self, name: str, height: Height, batch: str) -> bool:
        """The trace lacks a liar's proposals, so an unknown ancestor may be the block."""
        node = self._nodes.get(name)
        while node is not None and node.height > height:
            node = self._nodes.get(node.parent)
        return node is None or (node.height, node.batch) == (height, batch)


class LapSignatures(Votes):
    """Authority rotation: each office's last signed turn in each lap."""

    __slots__ = ("_laps", "_led", "_signed")
    watches = (VoteCast, LeaderChosen, OfficeStarted)

    def __init__(self) -> None:
        self._laps: list[int] = []
        self._signed: dict[int, dict[OfficeId, int]] = {}
        self._led: dict[OfficeId, int] = {}
        """Each office's last turn. A crash may come between the record of its signature and the event."""

    def observe(self, now: Micros, event: Event) -> None:
        """Remember a signature, a turn or a restart."""
        if type(event) is VoteCast and event.phase == "sign":
            self._add(event.office, event.round)
        elif type(event) is LeaderChosen:
            self._led[event.office] = event.round
        elif type(event) is OfficeStarted and event.office in self._led:
            self._add(event.office, self._led.pop(event.office))

    def _add(self, office: OfficeId, turn: int) -> None:
        lap = lap_of(turn)
        if lap not in self._signed:
            insort(self._laps, lap)
        turns = self._signed.setdefault(lap, {})
        turns[office] = max(turn, turns.get(office, 0))

    def supporters(self, height: Height, batch: str, round_: int, *, exactly: bool) -> Iterator[set[OfficeId]]:
        """The signers of each lap, from the block's turn on."""
        for place in range(bisect_left(self._laps, lap_of(round_)), len(self._laps)):
            yield {office for office, turn in self._signed[self._laps[place]].items() if turn >= round_}


class Terms(Votes):
    """Raft: an office acknowledges entries only in the term of their leader."""

    __slots__ = ("_entered", "_last", "_restarted", "_untraced")
    watches = (RoundEntered, OfficeStarted)

    def __init__(self) -> None:
        self._entered: dict[int, set[OfficeId]] = {}
        self._last: dict[OfficeId, int] = {}
        self._restarted: set[OfficeId] = set()
        """A crash may come between the record of a term and its event, so these may be in any later term."""
        self._untraced: list[tuple[OfficeId, range]] = []
        """The terms that such an office may have been in until its next event."""

    def observe(self, now: Micros, event: Event) -> None:
        """Remember a term or a restart."""
        if type(event) is OfficeStarted and event.again:
            self._restarted.add(event.office)
        elif type(event) is RoundEntered:
            if event.office in self._restarted:
                self._restarted.remove(event.office)
                self._untraced.append((event.office, range(self._last.get(event.office, 0), event.round)))
            self._last[event.office] = event.round
            self._entered.setdefault(event.round, set()).add(event.office)

    def supporters(self, height: Height, batch: str, round_: int, *, exactly: bool) -> Iterator[set[OfficeId]]:
        """The offices that entered this term, then also those that may have."""
        entered = self._entered.get(round_, set())
        yield entered
        unsure = {office for office in self._restarted if self._last.get(office, 0) < round_}
        yield entered | unsure | {office for office, terms in self._untraced if round_ in terms}


class Hub(Votes):
    """The hub decides alone."""

    __slots__ = ("_hub",)
    watches = (LeaderChosen,)

    def __init__(self) -> None:
        self._hub: set[OfficeId] = set()

    def observe(self, now: Micros, event: Event) -> None:
        """Remember the hub."""
        if type(event) is LeaderChosen and not self._hub:
            self._hub.add(event.office)

    def supporters(self, height: Height, batch: str, round_: int, *, exactly: bool) -> Iterable[set[OfficeId]]:
        """The hub."""
        return (self._hub,)


def votes_under(consensus: Consensus) -> Votes | None:
    """An empty record of the votes of this model; None for a plugin."""
    if isinstance(consensus.settings, HotStuffSettings):
        return ChainVotes(RULES[consensus.settings.variant].chain)
    return {
        "pbft": CommitVotes("commit"),
        "tendermint": CommitVotes("precommit"),
        "authority": LapSignatures(),
        "raft": Terms(),
        "hub": Hub(),
    }.get(consensus.model)
