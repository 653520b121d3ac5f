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
    chosen,
    of_samples,
)
from ipchain.names import SECOND, Micros, OfficeId
from ipchain.scenario.sections.steps import ENTERS_NOTHING
from ipchain.trace import EntryExecuted, Event, OfficeStarted, Replied, Requested, RunStarted
from ipchain.trace.copies import Copies

IN_TIME_US: Final = 10 * SECOND
"""How soon a request must be decided to count as served. Source: docs/results.md, availability."""

TAKES_EFFECT: Final = frozenset(("final", "pending"))
"""Outcomes that make an entry final on the ledger; a pending right is an entry that is final."""


class Request(Struct, gc=False):
    """One request. `outcome` is the result at its own office.

    `holders` has a bit for each office that holds it. `executed` is when the first office of the run got it, and
    `everywhere` when the last did.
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
        "_all",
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
        self._all = 0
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
        """Requests were made, or executed somewhere."""
        self.taken.clear()
        for now, event in records:
            if type(event) is EntryExecuted:
                is_void = event.outcome == "repeated" or event.reason in KEY_FAULTS  # the latter is signed again
                request = None if is_void else self._by_reference.get((event.signer, event.reference))
                if event.index == len(block := self._blocks.setdefault(event.height, [])):
                    block.append(request)
                if request is None:
                    continue
                if not request.outcome:
                    row = bisect_right(self._heights, event.height)
                    self._heights.insert(row, event.height)
                    self._executed.insert(row, request)
                    request.outcome, request.executed = event.outcome, now
                self._hold(request, event.office, now)
            elif type(event) is Copies:
                self._hold_copies(now, event)
            elif type(event) is Requested and event.verb not in ENTERS_NOTHING:
                self._by_reference[event.office, event.request] = Request(
                    event.office, event.verb, event.due, is_step=event.step
                )
            elif type(event) is Replied:
                self._by_reference[event.office, event.request].replied, self.has_replies = now, True
            elif type(event) is OfficeStarted and event.again:
                self._from_disk(now, event)
            elif type(event) is RunStarted:
                self.offices = event.offices
                self._all = sum(map(self._bit, set(event.offices)))

    def __iter__(self) -> Iterator[Request]:
        return iter(self._by_reference.values())

    def _hold_copies(self, now: Micros, event: Copies) -> None:
        """None of these requests is the office's own."""
        first, bit = event.originals[0], self._bit(event.office)
        for request in self._blocks[first.height][first.index : first.index + len(event.originals)]:
            if request is not None:
                request.holders |= bit
                if request.holders == self._all and request.everywhere is None:
                    request.everywhere = now

    def _from_disk(self, now: Micros, event: OfficeStarted) -> None:
        """At a restart, count the blocks that the office had stored but not reported."""
        height = event.height
        while any(not request.holders & self._bit(event.office) for request in self._executed_at(height)):
            for request in self._executed_at(height):
                self._hold(request, event.office, now)
            height -= 1

    def _executed_at(self, height: int) -> list[Request]:
        return self._executed[bisect_left(self._heights, height) : bisect_right(self._heights, height)]

    def _bit(self, office: OfficeId) -> int:
        return self._bits.setdefault(office, 1 << len(self._bits))

    def _hold(self, request: Request, office: OfficeId, now: Micros) -> None:
        bit = self._bits.get(office) or self._bit(office)
        if not request.holders & bit:
            request.holders |= bit
            if request.holders & self._all == self._all:
                request.everywhere = now
        if office == request.office and request.decided is None:
            request.decided = now


Observation = tuple[int, Micros]
"""A request as a sample: its value, and the moment at which it was over."""

Rule = Callable[[Request, Micros], Observation | None]
"""From a request and the run's end to a sample; None when the request is none."""


def samples_of(rule: Rule, requests: Requests, end: Micros, office: OfficeId | None = None) -> list[Sample]:
    """One for each request that the rule takes, at this office or all, in the order in which they were made."""
    known = requests.taken.get((rule, end))
    if known is not None:
        return known[office]
    found: dict[OfficeId | None, list[Sample]] = defaultdict(list)
    for request in requests:
        taken = rule(request, end)
        if taken is not None:
            value, until = taken
            found[None].append(sample := Sample(request.due, until, value, request.verb, request.office))
            found[request.office].append(sample)
    requests.taken[rule, end] = found
    return found[office]


def of_requests(rule: Rule) -> Callable[[Requests, str, SampleFilter], ValueAndCount]:
    """The figure over the requests that were due inside the windows."""
    return lambda requests, stat, cut: of_samples(stat, chosen(samples_of(rule, requests, cut.end, cut.office), cut))


def time_to_final(request: Request, end: Micros) -> Observation | None:
    """From due until its own office holds it as final; a refused request never is, and gives no sample."""
    if request.decided is None:
        return _waited(request, end)
    return (request.decided - request.due, request.decided) if request.outcome in TAKES_EFFECT else None


def time_to_everywhere(request: Request, end: Micros) -> Observation | None:
    """From due until the last of all offices holds it as final."""
    if request.outcome and request.outcome not in TAKES_EFFECT:
        return None
    if request.everywhere is None:
        return _waited(request, end)
    return request.everywhere - request.due, request.everywhere


def time_to_reply(requests: Requests, stat: str, cut: SampleFilter) -> ValueAndCount:
    """From due until the client has the reply, a refusal too. No figure in a run without replies."""
    return of_requests(_until_reply)(requests, stat, cut) if requests.has_replies else (None, 0)


def _until_reply(request: Request, end: Micros) -> Observation | None:
    if request.replied is None:
        return None if request.is_step else _waited(request, end)
    return request.replied - request.due, request.replied


def availability(request: Request, end: Micros) -> Observation | None:
    """1 when it was decided, one way or the other, at its own office within 10 s; else 0."""
    if request.decided is None:
        return None if end - request.due < IN_TIME_US else (0, end)
    return int(request.decided - request.due <= IN_TIME_US), request.decided


def refused_share(request: Request, _end: Micros) -> Observation | None:
    """Of the decided requests: 1 when it was refused, else 0."""
    return None if request.decided is None else (int(request.outcome == "refused"), request.decided)


def _waited(request: Request, end: Micros) -> Observation | None:
    waited = end - request.due
    return (waited, end) if waited >= IN_TIME_US else None


RULES: Final[Mapping[str, MakeRule]] = {
    "time_to_final": bind_to_fold(Requests, of_requests(time_to_final)),
    "time_to_everywhere": bind_to_fold(Requests, of_requests(time_to_everywhere)),
    "time_to_reply": bind_to_fold(Requests, time_to_reply),
    "availability": bind_to_fold(Requests, of_requests(availability)),
    "refused_share": bind_to_fold(Requests, of_requests(refused_share)),
}
