"""Reads the messages of a short period from a trace, each with its fate and the vote that it carries.

The trace is indexed once. After that, the cost of a period is bounded, however long the run is.
"""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterator, Sequence
from operator import itemgetter
from typing import Final, NamedTuple, TypeVar, cast

from ipchain.consensus.tendermint.algorithm import NIL_NAME
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.names import MILLISECOND, Micros, OfficeId
from ipchain.report.charts.message_families import get_family_id
from ipchain.report.data.messages import ARRIVED, MessageLog, may_delay_delivery
from ipchain.trace import Lost, Sent, VoteCast
from ipchain.trace.events import Lied
from ipchain.trace.packed_messages import PackedMessages

MAX_PERIOD_MESSAGES: Final = 60_000
"""The most messages to read for one diagram. A view change and a round of PBFT among 115 offices fit."""

_HANDLING_US: Final = 20 * MILLISECOND
"""How long after an event a live or busy office may send the message that belongs to it."""

_KIND_BY_VOTE_PHASE: Final = {
    "pre-prepare": "PrePrepare",
    "prepare": "Prepare",
    "commit": "CommitVote",
    "proposal": "Proposal",
    "prevote": "Prevote",
    "precommit": "Precommit",
}
"""`Sent` names no block. A message of these kinds follows a `VoteCast` that does."""

_get_time: Final = itemgetter(0)
_Event = TypeVar("_Event")
_Record = tuple[Micros, Sent | Lost]


class Message(NamedTuple):
    """One copy of a message. `arrival_us` is None if it was lost, and `vote` if the trace ties it to no vote."""

    sent_us: Micros
    sender: OfficeId
    receiver: OfficeId
    kind: str
    arrival_us: Micros | None
    vote: VoteCast | None
    is_altered: bool

    @property
    def is_nil_vote(self) -> bool:
        """Whether it is a vote for no block, by which Tendermint leaves a round."""
        return self.vote is not None and self.vote.choice == NIL_NAME

    @property
    def family(self) -> str:
        """The id of its `MessageFamily`."""
        return "election" if self.is_nil_vote else get_family_id(self.kind)


class Period(NamedTuple):
    """The messages sent from `since_us` to `until_us`, both inclusive, and their `total` number.

    `messages` lacks heartbeats, and what was still in flight at the end of the run.
    """

    since_us: Micros
    until_us: Micros
    total: int
    messages: Sequence[Message]


def slice_by_time(
    records: Sequence[tuple[Micros, _Event]], since_us: Micros, until_us: Micros
) -> Sequence[tuple[Micros, _Event]]:
    """Return the records from `since_us` to `until_us`, both inclusive."""
    return records[bisect_left(records, since_us, key=_get_time) : bisect_right(records, until_us, key=_get_time)]


class MessageReader:
    """An index of a run's messages and votes."""

    def __init__(self, run: RunFacts) -> None:
        self._run = run
        self._offices = tuple(run.profiles)
        self._may_wait = may_delay_delivery(run)
        self.handling_us = _HANDLING_US if self._may_wait else 0
        self.votes = cast("list[tuple[Micros, VoteCast]]", run.trace.only(VoteCast))
        self._lies = cast("list[tuple[Micros, Lied]]", run.trace.only(Lied))
        self._traffic = cast(
            "list[tuple[Micros, Sent | Lost | PackedMessages]]", run.trace.only(Sent, Lost, PackedMessages)
        )
        self._segments: dict[int, list[_Record]] = {}

    @property
    def is_recorded(self) -> bool:
        """Whether the run kept the messages that it sent."""
        return bool(self._traffic) or not self._run.trace.counts

    def read_period(self, since_us: Micros, until_us: Micros, *, prefers_end: bool) -> Period:
        """Read the messages of a period. If there are too many, read only its end or only its beginning."""
        records = self._iter_records(since_us, until_us, is_backwards=prefers_end)
        limit_us = _find_time_of_limit(records)
        if limit_us is not None and prefers_end:
            since_us = limit_us
        elif limit_us is not None:
            until_us = limit_us

        log = MessageLog(
            {office: index for index, office in enumerate(self._offices)}, may_wait=self._may_wait, is_partial=True
        )
        last_arrival_us = until_us
        for now, event in self._iter_records(since_us, until_us):
            if get_family_id(event.kind) == "heartbeat":
                continue
            log.observe(now, event)
            if isinstance(event, Sent):
                last_arrival_us = max((last_arrival_us, *event.arrivals))

        # A message can be lost after the period. Later messages are logged too, so that their losses stay theirs.
        row_count = len(log.rows)
        for now, event in self._iter_records(until_us + 1, last_arrival_us + self.handling_us):
            if event.kind in log.kinds:
                log.observe(now, event)

        del log.rows[row_count:]
        messages = list(self._iter_messages(log, since_us, until_us))
        return Period(since_us, until_us, self.count_messages(since_us, until_us), messages)

    def count_messages(self, since_us: Micros, until_us: Micros) -> int:
        """Count all messages that were sent in a period, once per receiver."""
        events = (event for _, event in self._iter_records(since_us, until_us))
        return sum(len(event.receivers) for event in events if isinstance(event, Sent))

    def _iter_messages(self, log: MessageLog, since_us: Micros, until_us: Micros) -> Iterator[Message]:
        kinds = tuple(log.kinds)
        votes = _VoteMatcher(slice_by_time(self.votes, since_us, until_us), self.handling_us)
        lies = {
            (now, lie.office, receiver, lie.kind)
            for now, lie in slice_by_time(self._lies, since_us, until_us)
            for receiver in lie.to
        }
        for sent_us, sender_index, receiver_index, kind_index, took_us, fate in log.rows:
            route = (self._offices[sender_index], self._offices[receiver_index], kinds[kind_index])
            vote = votes.match(sent_us, *route)
            arrival_us = sent_us + took_us if fate == ARRIVED else None
            if arrival_us is None or arrival_us <= self._run.end_us:
                yield Message(sent_us, *route, arrival_us, vote, (sent_us, *route) in lies)

    def _iter_records(self, since_us: Micros, until_us: Micros, *, is_backwards: bool = False) -> Iterator[_Record]:
        # A packed segment has the time of its first record, so the one before the period may reach into it.
        start = max(0, bisect_left(self._traffic, since_us, key=_get_time) - 1)
        indices = range(start, bisect_right(self._traffic, until_us, key=_get_time))
        for index in reversed(indices) if is_backwards else indices:
            now, event = self._traffic[index]
            if not isinstance(event, PackedMessages):
                if now >= since_us:
                    yield now, event
            elif event.last_us >= since_us:
                if index not in self._segments:
                    self._segments[index] = event.unpack()
                records = slice_by_time(self._segments[index], since_us, until_us)
                yield from reversed(records) if is_backwards else records


def _find_time_of_limit(records: Iterator[_Record]) -> Micros | None:
    """Find the time at which the messages exceed `MAX_PERIOD_MESSAGES`. None if they never do."""
    count = 0
    for now, event in records:
        if isinstance(event, Sent):
            count += len(event.receivers)
        if count > MAX_PERIOD_MESSAGES:
            return now
    return None


class _VoteMatcher:
    """Pairs messages with votes, in order. Each vote goes to each receiver once, so a retransmission has none."""

    def __init__(self, votes: Sequence[tuple[Micros, VoteCast]], max_age_us: Micros) -> None:
        self._max_age_us = max_age_us
        self._votes: dict[tuple[OfficeId, str], list[tuple[Micros, VoteCast]]] = defaultdict(list)
        self._next_indices: dict[tuple[OfficeId, OfficeId, str], int] = {}
        for now, vote in votes:
            if vote.phase in _KIND_BY_VOTE_PHASE:
                self._votes[vote.office, _KIND_BY_VOTE_PHASE[vote.phase]].append((now, vote))

    def match(self, sent_us: Micros, sender: OfficeId, receiver: OfficeId, kind: str) -> VoteCast | None:
        """Return the vote that this message carries, if any."""
        votes = self._votes.get((sender, kind))
        if votes is None:
            return None

        next_index = self._next_indices.get((sender, receiver, kind), 0)
        index = bisect_left(votes, sent_us - self._max_age_us, lo=next_index, key=_get_time)
        if index == len(votes) or votes[index][0] > sent_us:
            return None
        self._next_indices[sender, receiver, kind] = index + 1
        return votes[index][1]
