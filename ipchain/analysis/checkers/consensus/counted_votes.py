"""Records the votes of a run, to check that the members counted in a quorum really voted for its decision.

Offices that share a counting bug accept each other's certificates, so only the voters' own events can expose it.

| model | every counted member |
| PBFT, Tendermint | committed to this batch at this height, all in the same round |
| HotStuff | voted for the same node, which lies far enough above the block and descends from it |
| authority | signed in the block's turn or a later one, all within one lap of the rotation |
| Raft | has been in the leader's term; the trace has no acknowledgements |
| hub | is the hub |

A Byzantine office may have voted for anything, so only honest members are compared. `safety` checks whether the counted
members are enough.
"""

from bisect import bisect_left, insort
from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Final

from ipchain.analysis.checkers.consensus.hotstuff_rules import CHAIN_LENGTHS
from ipchain.consensus.authority.rotation import lap_of
from ipchain.consensus.hotstuff.settings import HotStuffSettings
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import (
    Event,
    LeaderChosen,
    NodeProposed,
    OfficeStarted,
    OfficeStopped,
    RoundEntered,
    VoteCast,
)
from ipchain.scenario.sections.consensus import Consensus

_NOBODY: Final[frozenset[OfficeId]] = frozenset()


class VoteRecord:
    """The votes of one run. Each protocol has a subclass that knows which votes support a decision."""

    __slots__ = ()
    watches: tuple[type[Event], ...] = (VoteCast,)

    def observe(self, now: Micros, event: Event) -> None:
        """Record an event of a type in `watches`."""
        raise NotImplementedError

    def list_supporter_groups(
        self, height: Height, batch: str, round_: int, *, exactly: bool
    ) -> Iterable[set[OfficeId]]:
        """Return the groups of voters that may be counted together for this decision.

        With `exactly`, the votes must be for `round_`; otherwise any round will do.
        """
        raise NotImplementedError

    def find_missing_voters(
        self, counted: Iterable[OfficeId], height: Height, batch: str, round_: int, *, exactly: bool
    ) -> frozenset[OfficeId]:
        """Return the counted offices that did not vote for the decision, judged by the best-matching group."""
        counted_offices = frozenset(counted)
        fewest_missing = counted_offices
        for group in self.list_supporter_groups(height, batch, round_, exactly=exactly):
            if counted_offices <= group:
                return _NOBODY
            fewest_missing = min(fewest_missing, counted_offices - group, key=len)
        return fewest_missing


class CommitVoteRecord(VoteRecord):
    """PBFT and Tendermint: the votes of the last phase."""

    __slots__ = ("_phase", "_voters")

    def __init__(self, phase: str) -> None:
        self._phase = phase
        self._voters: defaultdict[tuple[Height, str], defaultdict[int, set[OfficeId]]] = defaultdict(
            lambda: defaultdict(set)
        )

    def observe(self, now: Micros, event: Event) -> None:
        """Record a vote."""
        if type(event) is VoteCast and event.phase == self._phase:
            self._voters[event.sequence, event.choice][event.round].add(event.office)

    def list_supporter_groups(
        self, height: Height, batch: str, round_: int, *, exactly: bool
    ) -> Iterable[set[OfficeId]]:
        """Return the voters of this round or, without `exactly`, those of each round."""
        voters_by_round = self._voters[height, batch]
        return (voters_by_round[round_],) if exactly else voters_by_round.values()


class HotStuffVoteRecord(VoteRecord):
    """HotStuff: the votes for the last of `chain_length` consecutive nodes make a block final."""

    __slots__ = ("_chain_length", "_nodes", "_views", "_voters")
    watches = (VoteCast, NodeProposed)

    def __init__(self, chain_length: int) -> None:
        self._chain_length = chain_length
        self._views: list[int] = []
        self._voters: dict[int, defaultdict[str, set[OfficeId]]] = {}
        self._nodes: dict[str, NodeProposed] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Record a vote or a proposal."""
        if type(event) is NodeProposed:
            self._nodes[event.node] = event
        elif type(event) is VoteCast and event.phase == "vote":
            if event.round not in self._voters:
                insort(self._views, event.round)
                self._voters[event.round] = defaultdict(set)
            self._voters[event.round][event.choice].add(event.office)

    def list_supporter_groups(
        self, height: Height, batch: str, round_: int, *, exactly: bool
    ) -> Iterator[set[OfficeId]]:
        """Yield the voters of each node that can make this block final, earliest view first."""
        earliest_view = round_ + self._chain_length - 1
        for index in range(bisect_left(self._views, earliest_view), len(self._views)):
            for node, voters in self._voters[self._views[index]].items():
                if self._may_descend(node, height, batch):
                    yield voters

    def _may_descend(self, node_name: str, height: Height, batch: str) -> bool:
        """Return whether the node may descend from the block.

        The trace lacks the proposals of Byzantine leaders, so an unknown ancestor may be the block.
        """
        node = self._nodes.get(node_name)
        while node is not None and node.height > height:
            node = self._nodes.get(node.parent)
        return node is None or (node.height, node.batch) == (height, batch)


class AuthorityVoteRecord(VoteRecord):
    """Authority rotation: each office's last signed turn in each lap."""

    __slots__ = ("_laps", "_last_led_turn", "_next_turn_at_stop", "_signed_turns")
    watches = (VoteCast, LeaderChosen, OfficeStarted, OfficeStopped)

    def __init__(self) -> None:
        self._laps: list[int] = []
        self._signed_turns: dict[int, dict[OfficeId, int]] = {}
        self._last_led_turn: dict[OfficeId, int] = {}
        """The last turn that each office led. It may crash after persisting its signature and before reporting it."""
        self._next_turn_at_stop: dict[OfficeId, int] = {}
        """Even the report of its turn is lost if that waits for the same sync, behind a committed block."""

    def observe(self, now: Micros, event: Event) -> None:
        """Record a signature, a turn, a stop or a restart."""
        if type(event) is VoteCast and event.phase == "sign":
            self._add_signature(event.office, event.round)
        elif type(event) is LeaderChosen:
            self._last_led_turn[event.office] = event.round
        elif type(event) is OfficeStopped and self._laps:
            self._next_turn_at_stop[event.office] = max(self._signed_turns[self._laps[-1]].values()) + 1
        elif type(event) is OfficeStarted:
            for possible_turns in (self._last_led_turn, self._next_turn_at_stop):
                if event.office in possible_turns:
                    self._add_signature(event.office, possible_turns.pop(event.office))

    def _add_signature(self, office: OfficeId, turn: int) -> None:
        lap = lap_of(turn)
        if lap not in self._signed_turns:
            insort(self._laps, lap)
        turns = self._signed_turns.setdefault(lap, {})
        turns[office] = max(turn, turns.get(office, 0))

    def list_supporter_groups(
        self, height: Height, batch: str, round_: int, *, exactly: bool
    ) -> Iterator[set[OfficeId]]:
        """Yield the signers of each lap, from the block's turn on."""
        for index in range(bisect_left(self._laps, lap_of(round_)), len(self._laps)):
            yield {office for office, turn in self._signed_turns[self._laps[index]].items() if turn >= round_}


class RaftVoteRecord(VoteRecord):
    """Raft: an office acknowledges entries only in the term of their leader."""

    __slots__ = ("_last_term", "_offices_by_term", "_restarted", "_untraced_terms")
    watches = (RoundEntered, OfficeStarted)

    def __init__(self) -> None:
        self._offices_by_term: dict[int, set[OfficeId]] = {}
        self._last_term: dict[OfficeId, int] = {}
        self._restarted: set[OfficeId] = set()
        """These offices may be in any later term: one can crash after persisting a term and before reporting it."""
        self._untraced_terms: list[tuple[OfficeId, range]] = []
        """The terms that a restarted office may have been in before it next reported one."""

    def observe(self, now: Micros, event: Event) -> None:
        """Record a term or a restart."""
        if type(event) is OfficeStarted and event.again:
            self._restarted.add(event.office)
        elif type(event) is RoundEntered:
            if event.office in self._restarted:
                self._restarted.remove(event.office)
                self._untraced_terms.append((event.office, range(self._last_term.get(event.office, 0), event.round)))
            self._last_term[event.office] = event.round
            self._offices_by_term.setdefault(event.round, set()).add(event.office)

    def list_supporter_groups(
        self, height: Height, batch: str, round_: int, *, exactly: bool
    ) -> Iterator[set[OfficeId]]:
        """Yield the offices that entered this term, then those together with the offices that may have."""
        entered = self._offices_by_term.get(round_, set())
        yield entered

        restarted = {office for office in self._restarted if self._last_term.get(office, 0) < round_}
        untraced = {office for office, terms in self._untraced_terms if round_ in terms}
        yield entered | restarted | untraced


class HubVoteRecord(VoteRecord):
    """The hub decides alone."""

    __slots__ = ("_hub",)
    watches = (LeaderChosen,)

    def __init__(self) -> None:
        self._hub: set[OfficeId] = set()

    def observe(self, now: Micros, event: Event) -> None:
        """Record which office is the hub."""
        if type(event) is LeaderChosen and not self._hub:
            self._hub.add(event.office)

    def list_supporter_groups(
        self, height: Height, batch: str, round_: int, *, exactly: bool
    ) -> Iterable[set[OfficeId]]:
        """Return the hub as the only group."""
        return (self._hub,)


def build_vote_record(consensus: Consensus) -> VoteRecord | None:
    """Build an empty record of votes for this consensus model. Return None for a plugin."""
    if isinstance(consensus.settings, HotStuffSettings):
        return HotStuffVoteRecord(CHAIN_LENGTHS[consensus.settings.variant])
    return {
        "pbft": CommitVoteRecord("commit"),
        "tendermint": CommitVoteRecord("precommit"),
        "authority": AuthorityVoteRecord(),
        "raft": RaftVoteRecord(),
        "hub": HubVoteRecord(),
    }.get(consensus.protocol)
