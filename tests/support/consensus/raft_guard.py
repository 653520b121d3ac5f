"""A watcher that sees only effects, and fails at the first broken guarantee.

It rebuilds every office's durable log from the records that passed, names each prefix of a log by a number
(equal prefixes, equal numbers), and compares. It never asks a core what it believes.

A failure and the kill table name the rule by its id:

    R-I1   a term has at most one leader
    R-I2   an office votes once in a term
    R-I3   terms only grow, and are durable before they are used
    R-I4   a leader never truncates its log
    R-I5   logs with the same term at an index are equal up to it
    R-I6   a new leader holds every committed entry
    R-I7   all offices commit the same entries, in order
    R-I8   a committed entry is durable at a quorum
    R-I9   only a leader counts replicas, and only for an entry of its own term
    R-I10  successive configurations share a group of voters
    R-I11  an entry's term had a leader
    R-I12  at most one membership change is pending
    R-I13  a read sees all that was committed when it was requested
    R-I16  a follower acknowledges only durable entries that match the leader's
    R-I17  a leader steps down before it enters another term
    R-I19  only voters lead, and only they count towards a quorum
    R-I20  a leader appends no new entries during a handover
    R-21   no office truncates a committed entry
    R-53   a leader commits in its own term before it changes the members
"""

from ipchain.consensus.core import Broadcast, Commit, Effect, Message, Observe, Persist, Send, SetTimer
from ipchain.consensus.raft.messages import (
    AppendAccepted,
    AppendEntries,
    AppendRefused,
    ChangeEntry,
    HardState,
    Heartbeat,
    HeartbeatReply,
    LogRecord,
    RequestVote,
    RequestVoteReply,
    TransferRequestVote,
)
from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import CopyConfirmed, LeaderChosen, QuorumReached, RoundEntered, SteppedDown, VoteCast
from tests.support.consensus.raft_network import Network
from tests.support.consensus.stepped_cluster import OfficeState
from tests.support.consensus.timed_cluster import Safety

BOUND = {
    AppendAccepted,
    AppendEntries,
    AppendRefused,
    Heartbeat,
    HeartbeatReply,
    RequestVote,
    RequestVoteReply,
    TransferRequestVote,
}
"""Messages that show the term of their sender as its own."""


Groups = tuple[tuple[OfficeId, ...], ...]


class Broken(AssertionError):
    """A guarantee did not hold; `rule` is its number."""

    def __init__(self, rule: str, told: str) -> None:
        super().__init__(f"{rule}: {told}")
        self.rule = rule


def demand(holds: bool, rule: str, told: object) -> None:
    if not holds:
        raise Broken(rule, str(told))


class Guard(Safety):
    """The ghost history of one run. `only` names the predicates to judge by; None means all of them."""

    def __init__(self, network: Network, only: frozenset[str] | None = None) -> None:
        super().__init__()
        self.network = network
        self.only = only
        first = network.membership.offices
        self.voting: dict[OfficeId, list[tuple[int, Groups]]] = {name: [(0, (first,))] for name in network.offices}
        """Who votes by each office's durable log, with the places at which that changed."""
        self.leaders: dict[int, OfficeId] = {}
        self.leading: dict[OfficeId, int] = {}
        self.votes: dict[tuple[int, OfficeId], OfficeId] = {}
        self.durable: dict[OfficeId, HardState] = {name: HardState(0, None) for name in network.offices}
        self.logs: dict[OfficeId, list[int]] = {name: [0] for name in network.offices}
        self.terms: dict[OfficeId, list[int]] = {name: [0] for name in network.offices}
        self.digests: dict[OfficeId, list[bytes]] = {name: [b""] for name in network.offices}
        self.matching: dict[tuple[int, int], int] = {}
        self.committed: list[int] = [0]
        self.applied: dict[OfficeId, int] = dict.fromkeys(network.offices, 0)
        self.counted: dict[OfficeId, int] = {}
        self.committed_when_read: dict[tuple[OfficeId, str], int] = {}
        """How much was committed when an office was asked for its latest copy."""
        self.hands_over: dict[OfficeId, int] = {}
        """Until when each leader that gives its lead away takes in no work."""
        self.probes = {
            "truncations": 0,
            "old-term-tails": 0,
            "elections": 0,
        }
        self._prefixes: dict[tuple[int, int, bytes], int] = {}

    def judge(self, place: OfficeState, effect: Effect) -> None:
        me, kind = place.office, type(effect)
        if kind is Send:
            self._on_message(me, effect.message, effect.to)
        elif kind is SetTimer:
            if effect.timer == "handover":
                self.hands_over[me] = self.network.now + effect.after_us
        elif kind is Broadcast:
            self._on_message(me, effect.message, None)
        elif kind is Observe:
            self._on_event(me, effect.event)
        elif kind is Persist and isinstance(effect.record, HardState):
            self._on_state(me, effect.record)
        elif kind is Persist and isinstance(effect.record, LogRecord):
            self._on_log(me, effect.record)
        elif kind is Commit:
            self._on_commit(me, effect.height, effect.batch.digest)

    def demand(self, holds: bool, rule: str, told: object) -> None:
        if not holds and (self.only is None or rule in self.only):
            raise Broken(rule, str(told))

    def _on_state(self, me: OfficeId, record: HardState) -> None:
        held = self.durable[me]
        self.demand(record.term >= held.term, "R-I3", (me, held, record))
        same_term_kept = record.term > held.term or held.voted_for in {None, record.voted_for}
        self.demand(same_term_kept, "R-I2", (me, held, record))
        self.durable[me] = record

    def _on_log(self, me: OfficeId, record: LogRecord) -> None:
        log, terms, digests = self.logs[me], self.terms[me], self.digests[me]
        previous = record.previous_index
        self.demand(previous < len(log), "log-gap", (me, record))
        if previous < len(log) - 1:
            self.probes["truncations"] += 1
            self.demand(me not in self.leading, "R-I4", (me, record))
            self.demand(previous >= self.applied[me], "R-21", (me, previous, self.applied[me]))
            del log[previous + 1 :], terms[previous + 1 :], digests[previous + 1 :]
            self.voting[me] = [(place, groups) for place, groups in self.voting[me] if place <= previous]
        if me in self.leading and self.network.now < self.hands_over.get(me, 0):
            self.demand(not any(item.batch.entries for item in record.entries), "R-I20", (me, record))
        for step, item in enumerate(record.entries):
            self.demand(item.term in self.leaders, "R-I11", (me, item.term))
            index = previous + 1 + step
            prefix = self._prefixes.setdefault((log[-1], item.term, item.batch.digest), len(self._prefixes) + 1)
            held = self.matching.setdefault((index, item.term), prefix)
            self.demand(held == prefix, "R-I5", (me, index, item.term))
            log.append(prefix)
            terms.append(item.term)
            digests.append(item.batch.digest)
            if isinstance(item, ChangeEntry):
                self.probes["changes"] = self.probes.get("changes", 0) + 1
                groups = (item.voters, item.outgoing) if item.outgoing else (item.voters,)
                self.demand(bool({*groups} & {*self.voting[me][-1][1]}), "R-I10", (me, groups, self.voting[me][-1]))
                own_committed = me not in self.leading or terms[self.applied[me]] == item.term
                self.demand(own_committed, "R-53", (me, item, terms[self.applied[me]]))
                self.voting[me].append((index, groups))
                pending = [place for place, _ in self.voting[me] if place >= len(self.committed)]
                self.demand(len(pending) <= 1, "R-I12", (me, pending))

    def _on_message(self, me: OfficeId, message: Message, to: OfficeId | None) -> None:
        kind = type(message)
        if kind in BOUND and message.term > self.durable[me].term:
            self.demand(False, "R-I3", (me, message, self.durable[me]))
        if kind is Heartbeat or kind is HeartbeatReply:
            return  # most of all messages
        match message:
            case RequestVoteReply(term=term, granted=True):
                assert to is not None
                self._on_vote(me, term, to)
            case RequestVote(term=term) | TransferRequestVote(term=term):
                self._on_vote(me, term, me)
            case AppendEntries(previous_index=previous, entries=entries) if entries:
                if previous + 1 < self.applied[me] - 2 * self.network.settings.kept_entries:
                    # The leader's log forgot it: this was made from its ledger, in place of a snapshot.
                    self.probes["from the ledger"] = self.probes.get("from the ledger", 0) + 1
            case AppendAccepted(term=term, match=match):
                self.demand(match < len(self.logs[me]), "R-I16", (me, "acknowledges what is not durable", match))
                leader = to
                if leader is not None and self.leading.get(leader) == term:
                    # The leader's own record may still be under way, when this office is faster than its disk.
                    shared = min(match, len(self.logs[leader]) - 1)
                    self.demand(self.logs[me][shared] == self.logs[leader][shared], "R-I16", (me, leader, match))

    def _on_vote(self, me: OfficeId, term: int, candidate: OfficeId) -> None:
        self.demand(self.votes.setdefault((term, me), candidate) == candidate, "R-I2", (me, term, candidate))
        self.demand(self.durable[me] == HardState(term, candidate), "8.1-vote", (me, term, candidate, self.durable[me]))

    def _on_commit(self, me: OfficeId, height: int, digest: bytes) -> None:
        self.demand(height == self.applied[me] + 1, "R-I7", (me, height, self.applied[me]))
        self.demand(height < len(self.logs[me]), "R-I8", (me, height, "not durable where it is committed"))
        self.demand(self.digests[me][height] == digest, "R-I7", (me, height, "not what the log holds"))
        prefix = self.logs[me][height]
        if height == len(self.committed):
            holders = {name for name, log in self.logs.items() if height < len(log) and log[height] == prefix}
            self.demand(self.is_quorum(me, holders), "R-I8", (me, height, holders))
            self.committed.append(prefix)
        self.demand(self.committed[height] == prefix, "R-I7", (me, height))
        self.applied[me] = height

    def _on_event(self, me: OfficeId, event: object) -> None:
        match event:
            case LeaderChosen(round=term):
                self.probes["elections"] += 1
                self.demand(self.leaders.setdefault(term, me) == me, "R-I1", (me, term, self.leaders[term]))
                log = self.logs[me]
                voted = {
                    one for groups in (self.voting[me][-1][1], *self.before(me)) for group in groups for one in group
                }
                self.demand(me in voted, "R-I19", (me, term, "only reads"))
                self.demand(log[: len(self.committed)] == self.committed, "R-I6", (me, term, len(self.committed)))
                if self.terms[me][-1] and len(log) > len(self.committed):
                    self.probes["old-term-tails"] += 1
                self.leading[me] = term
            case CopyConfirmed(reference=reference, height=height):
                self.probes["reads"] = self.probes.get("reads", 0) + 1
                asked = self.committed_when_read.pop((me, reference))
                self.demand(height == self.applied[me] >= asked, "R-I13", (me, reference, height, asked))
            case SteppedDown():
                self.leading.pop(me, None)
                self.hands_over.pop(me, None)
            case RoundEntered(round=term):
                self.demand(term == self.durable[me].term, "R-I3", (me, term, self.durable[me]))
                self.demand(me not in self.leading, "R-I17", (me, "entered a term while leading"))
            case VoteCast(round=term, choice=candidate):
                held = self.durable[me]
                self.demand(held == HardState(term, OfficeId(candidate)), "8.1-vote", (me, term, candidate, held))
            case QuorumReached(round=term, height=height, members=members):
                self.demand(self.leading.get(me) == term, "R-I9", (me, term, "counts without leading"))
                self.demand(self.is_quorum(me, set(members)), "R-I8", (me, height, members))
                self.demand(
                    set(members) <= {one for group in self.voting[me][-1][1] for one in group}, "R-I19", members
                )
                self.counted[me] = height
            case _:
                pass

    def before(self, me: OfficeId) -> list[Groups]:
        """Who voted before the newest change in this office's log, as long as it has not applied that change."""
        return [groups for _, groups in self.voting[me][-2:-1] if self.voting[me][-1][0] > self.applied[me]]

    def is_quorum(self, me: OfficeId, offices: set[OfficeId]) -> bool:
        """True when more than half of each group that votes by this office's log are among them."""
        return all(2 * len(offices & set(group)) > len(group) for group in self.voting[me][-1][1])

    def after(self, place: OfficeState) -> None:
        """Asked when a list of effects is done: the largest height committed by counting is of the own term."""
        height = self.counted.pop(place.office, None)
        if height is not None and place.office in self.leading:
            self.demand(self.terms[place.office][height] == self.leading[place.office], "R-I9", (place.office, height))

    def crashed(self, name: OfficeId) -> None:
        """The office's memory is gone; what it led, it leads no more."""
        self.leading.pop(name, None)
        self.hands_over.pop(name, None)
        self.counted.pop(name, None)
