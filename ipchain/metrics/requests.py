"""Request metrics: time to final, time to everywhere, time to the reply, availability and share refused.

Latency counts from when a request was due, so a stalled office cannot hide its delay (no coordinated omission). Steps
and load count alike. Certify, verify and query enter nothing and do not count.

A request that is open at the end counts with its waiting time as a lower bound, if that is 10 s or more. Otherwise it
is left out.
"""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Final

from msgspec import Struct

from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.metrics.metric import (
    BulkFold,
    MakeRule,
    Sample,
    SampleFilter,
    ValueAndCount,
    bind_to_fold,
    compute_sample_statistic,
    select_sample_values,
)
from ipchain.names import SECOND, Micros, OfficeId
from ipchain.scenario.sections.steps import VERBS_WITHOUT_ENTRY
from ipchain.trace import EntryExecuted, Event, OfficeStarted, Replied, Requested, RunStarted
from ipchain.trace.copies import Copies

IN_TIME_US: Final = 10 * SECOND
"""How soon a request must be decided to count as served. Source: docs/results.md, availability."""

TAKES_EFFECT: Final = frozenset(("final", "pending"))
"""The outcomes with which an entry is final on the ledger. "pending" describes the right, not the entry."""


class Request(Struct, gc=False):
    """The timeline of one request. `outcome` is the result at its own office.

    `holders` has a bit for each office that has executed it. `executed` is when the first office did, `decided` when
    its own did, and `everywhere` when the last did.
    """

    office: OfficeId
    verb: str
    due: Micros
    outcome: str = ""
    decided: Micros | None = None
    replied: Micros | None = None
    is_step: bool = False
    holders: int = 0
    everywhere: Micros | None = None
    executed: Micros | None = None


class Requests(BulkFold):
    """Collects the requests of a run."""

    __slots__ = (
        "_all_offices_mask",
        "_bits",
        "_blocks",
        "_by_reference",
        "_executed",
        "_heights",
        "has_replies",
        "offices",
        "taken",
    )
    watches: Final[tuple[type[Event], ...]] = (Copies, EntryExecuted, OfficeStarted, Replied, Requested, RunStarted)

    def __init__(self) -> None:
        self.offices: tuple[OfficeId, ...] = ()
        self._bits: dict[OfficeId, int] = {}
        self._all_offices_mask = 0
        self.has_replies = False
        self._by_reference: dict[tuple[OfficeId, str], Request] = {}
        self._blocks: dict[int, list[Request | None]] = {}
        """By height, the request of each entry that was reported first."""
        self._executed: list[Request] = []
        self._heights: list[int] = []
        """The heights of the requests in `_executed`, ascending."""
        self.taken: dict[tuple[Rule, Micros], dict[OfficeId | None, list[Sample]]] = {}
        """Samples cached since the last event, because tables ask for many statistics of them."""

    def read(self, records: Sequence[tuple[Micros, Event]]) -> None:
        """Record when requests were submitted, executed and answered."""
        self.taken.clear()
        for now, event in records:
            if type(event) is EntryExecuted:
                is_void = event.outcome == "repeated" or event.reason in KEY_FAULTS  # the latter is signed again
                request = None if is_void else self._by_reference.get((event.signer, event.reference))
                block = self._blocks.setdefault(event.height, [])
                if event.index == len(block):
                    block.append(request)
                if request is None:
                    continue
                if not request.outcome:
                    index = bisect_right(self._heights, event.height)
                    self._heights.insert(index, event.height)
                    self._executed.insert(index, request)
                    request.outcome = event.outcome
                    request.executed = now
                self._mark_executed(request, event.office, now)
            elif type(event) is Copies:
                self._mark_copies(now, event)
            elif type(event) is Requested and event.verb not in VERBS_WITHOUT_ENTRY:
                self._by_reference[event.office, event.request] = Request(
                    event.office, event.verb, event.due, is_step=event.step
                )
            elif type(event) is Replied:
                self._by_reference[event.office, event.request].replied = now
                self.has_replies = True
            elif type(event) is OfficeStarted and event.again:
                self._mark_stored_blocks(now, event)
            elif type(event) is RunStarted:
                self.offices = event.offices
                self._all_offices_mask = sum(map(self._assign_bit, set(event.offices)))

    def __iter__(self) -> Iterator[Request]:
        return iter(self._by_reference.values())

    def _mark_copies(self, now: Micros, event: Copies) -> None:
        """Mark a batch of entries as executed at one more office. None of the requests is that office's own."""
        first = event.originals[0]
        bit = self._assign_bit(event.office)
        for request in self._blocks[first.height][first.index : first.index + len(event.originals)]:
            if request is not None:
                request.holders |= bit
                if request.holders == self._all_offices_mask and request.everywhere is None:
                    request.everywhere = now

    def _mark_stored_blocks(self, now: Micros, event: OfficeStarted) -> None:
        """At a restart, count the blocks that the office had stored but not reported."""
        height = event.height
        while any(not request.holders & self._assign_bit(event.office) for request in self._list_executed_at(height)):
            for request in self._list_executed_at(height):
                self._mark_executed(request, event.office, now)
            height -= 1

    def _list_executed_at(self, height: int) -> list[Request]:
        return self._executed[bisect_left(self._heights, height) : bisect_right(self._heights, height)]

    def _assign_bit(self, office: OfficeId) -> int:
        return self._bits.setdefault(office, 1 << len(self._bits))

    def _mark_executed(self, request: Request, office: OfficeId, now: Micros) -> None:
        bit = self._bits.get(office) or self._assign_bit(office)
        if not request.holders & bit:
            request.holders |= bit
            if request.holders & self._all_offices_mask == self._all_offices_mask:
                request.everywhere = now
        if office == request.office and request.decided is None:
            request.decided = now


Observation = tuple[int, Micros]
"""A request's sample: its value, and the time at which the request ended."""

Rule = Callable[[Request, Micros], Observation | None]
"""Maps a request and the end of the run to a sample, or to None if the request does not count."""


def collect_request_samples(
    rule: Rule, requests: Requests, end: Micros, office: OfficeId | None = None
) -> list[Sample]:
    """Collect the rule's samples for the requests at this office, or at all, in the order of submission."""
    cached = requests.taken.get((rule, end))
    if cached is not None:
        return cached[office]
    samples_by_office: dict[OfficeId | None, list[Sample]] = defaultdict(list)
    for request in requests:
        observation = rule(request, end)
        if observation is not None:
            value, until = observation
            sample = Sample(request.due, until, value, request.verb, request.office)
            samples_by_office[None].append(sample)
            samples_by_office[request.office].append(sample)
    requests.taken[rule, end] = samples_by_office
    return samples_by_office[office]


def build_request_statistic(rule: Rule) -> Callable[[Requests, str, SampleFilter], ValueAndCount]:
    """Build a function that computes a statistic over the requests that were due inside the windows."""

    def compute(requests: Requests, stat: str, sample_filter: SampleFilter) -> ValueAndCount:
        samples = collect_request_samples(rule, requests, sample_filter.end, sample_filter.office)
        return compute_sample_statistic(stat, select_sample_values(samples, sample_filter))

    return compute


def sample_time_to_final(request: Request, end: Micros) -> Observation | None:
    """Measure the time from due until final at the request's own office. A refused request gives no sample."""
    if request.decided is None:
        return _sample_open_request(request, end)
    return (request.decided - request.due, request.decided) if request.outcome in TAKES_EFFECT else None


def sample_time_to_everywhere(request: Request, end: Micros) -> Observation | None:
    """Measure the time from due until the request is final at every office."""
    if request.outcome and request.outcome not in TAKES_EFFECT:
        return None
    if request.everywhere is None:
        return _sample_open_request(request, end)
    return request.everywhere - request.due, request.everywhere


def measure_time_to_reply(requests: Requests, stat: str, sample_filter: SampleFilter) -> ValueAndCount:
    """Measure the time from due until the client has a reply, even a refusal. A run without replies has no value."""
    return (
        build_request_statistic(_sample_time_to_reply)(requests, stat, sample_filter)
        if requests.has_replies
        else (None, 0)
    )


def _sample_time_to_reply(request: Request, end: Micros) -> Observation | None:
    if request.replied is None:
        return None if request.is_step else _sample_open_request(request, end)
    return request.replied - request.due, request.replied


def sample_availability(request: Request, end: Micros) -> Observation | None:
    """Score 1 if the request's own office accepted or refused it within 10 s, otherwise 0."""
    if request.decided is None:
        return None if end - request.due < IN_TIME_US else (0, end)
    return int(request.decided - request.due <= IN_TIME_US), request.decided


def sample_refusal(request: Request, _end: Micros) -> Observation | None:
    """Score 1 for a refused request and 0 for an accepted one. An undecided request gives no sample."""
    return None if request.decided is None else (int(request.outcome == "refused"), request.decided)


def _sample_open_request(request: Request, end: Micros) -> Observation | None:
    waited_us = end - request.due
    return (waited_us, end) if waited_us >= IN_TIME_US else None


RULES: Final[Mapping[str, MakeRule]] = {
    "time_to_final": bind_to_fold(Requests, build_request_statistic(sample_time_to_final)),
    "time_to_everywhere": bind_to_fold(Requests, build_request_statistic(sample_time_to_everywhere)),
    "time_to_reply": bind_to_fold(Requests, measure_time_to_reply),
    "availability": bind_to_fold(Requests, build_request_statistic(sample_availability)),
    "refused_share": bind_to_fold(Requests, build_request_statistic(sample_refusal)),
}
