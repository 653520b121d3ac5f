"""Finds where the idle tail of a run begins: the time after its last activity, whose length nobody chose.

Without `duration`, a run goes on for two minutes so that its checks can be decided. The heartbeats of that time would
decide every rate and cost, so the metrics that declare `idle_tail="excluded"` end where it begins.
"""

from collections.abc import Iterable, Iterator, Sequence
from functools import cache, partial
from typing import Final

from msgspec.structs import replace

from ipchain.analysis.metrics.entries import FinalEntries
from ipchain.analysis.metrics.metric import (
    BulkFold,
    Folds,
    Measurement,
    Reading,
    SampleFilter,
    StatisticRule,
    Window,
    intersect_windows,
)
from ipchain.analysis.metrics.requests import RequestTracker
from ipchain.analysis.metrics.usage import get_other_ledgers
from ipchain.foundation.names import SECOND, Micros
from ipchain.foundation.trace import EntryExecuted, Event, FaultBegan, FaultEnded, Replied, Requested, StepDecided
from ipchain.foundation.trace.copies import Copies
from ipchain.foundation.trace.events import PacketHeld, PacketSent, PacketSettled, PacketTaken
from ipchain.scenario.model import Scenario

_PACKET_VERBS: Final = frozenset({"send", "take", "settle"})
"""Entries that may only keep a link awake. The event of their packet tells whether they do more."""


class Activity(BulkFold):
    """Collects a ledger's last request, and until when requests, their entries or a change of faults occupied it."""

    __slots__ = ("last_request_at", "until")
    watches: Final[tuple[type[Event], ...]] = (
        Copies, EntryExecuted, FaultBegan, FaultEnded, PacketHeld, PacketSent, PacketSettled, PacketTaken, Replied,
        Requested, StepDecided,
    )  # fmt: skip

    def __init__(self) -> None:
        self.last_request_at: Micros | None = None
        self.until: Micros = 0

    def read(self, records: Sequence[tuple[Micros, Event]]) -> None:
        """Note the last activity."""
        request_times = (now for now, event in reversed(records) if type(event) is Requested)
        self.last_request_at = next(request_times, self.last_request_at)
        for now, event in reversed(records):
            if _is_activity(event):
                self.until = max(self.until, now if type(event) is FaultEnded else now + 1)  # windows are half-open
            if now < self.until:
                break


def _is_activity(event: Event) -> bool:
    if isinstance(event, Copies):
        return any(map(_is_activity, event.originals))
    if isinstance(event, EntryExecuted):
        return event.verb not in _PACKET_VERBS
    if isinstance(event, PacketSent | PacketSettled | PacketTaken):
        return event.kind != "heartbeat"
    return True


def find_idle_start(folds: Folds, end: Micros) -> Micros | None:
    """Find the end of the last second with activity on any ledger. The folds have read a run that ended at `end`.

    Return None if the whole run counts: the scenario says so, it has no request, a request still waits, or the warm-up
    leaves nothing else.
    """
    scenario = folds.scenario
    if not isinstance(scenario, Scenario) or scenario.counts_idle_tail:
        return None
    ledgers = _fill_all_ledgers(folds)
    activities = [ledger.get_or_create(Activity) for ledger in ledgers]
    if all(activity.last_request_at is None for activity in activities):
        return None
    if any(_has_waiting_request(ledger, end) for ledger in ledgers):
        return None

    until = max(0, *(activity.until for activity in activities), *_iter_written_ends(scenario.whole))
    start = -(-until // SECOND) * SECOND  # the minimum and maximum of a rate are over whole seconds
    return start if scenario.warm_up_us < until and start < end else None


def create_idle_tail_folds(folds: Folds) -> None:
    """Create the folds that `find_idle_start` needs, before they read the run."""
    for kind in (Activity, FinalEntries, RequestTracker):
        folds.get_or_create(kind)


def clip_windows(windows: Sequence[Window], idle_start: Micros | None) -> Sequence[Window]:
    """Return the parts of the windows before the idle tail."""
    return windows if idle_start is None else tuple(intersect_windows(windows, ((0, idle_start),)))


def exclude_idle_tail(rule: StatisticRule, folds: Folds) -> StatisticRule:
    """End the rule's windows at the idle tail, unless they ask about that very time.

    They do if no value would be left, or if they are a limit's and begin after the last request.
    """
    create_idle_tail_folds(folds)
    get_idle_start = cache(partial(find_idle_start, folds))

    def compute(stat: str, sample_filter: SampleFilter) -> Reading:
        windows = clip_windows(sample_filter.windows, get_idle_start(sample_filter.end))
        if windows and windows != sample_filter.windows and not _is_limit_on_idle_time(sample_filter, folds):
            reading = Reading(*rule(stat, replace(sample_filter, windows=windows)))
            if reading.value is not None:
                return reading
        return Reading(*rule(stat, sample_filter))

    return compute


def get_measured_end(measurements: Iterable[Measurement]) -> Micros | None:
    """Return where the idle tail that a run's measurements exclude begins; None if they exclude none."""
    return next((measurement.until_us for measurement in measurements if measurement.until_us), None)


def _fill_all_ledgers(folds: Folds) -> list[Folds]:
    """Let the folds of the run's other ledgers read their traces, and list them after these."""
    ledgers = [folds]
    for other_folds, trace in get_other_ledgers(folds):
        create_idle_tail_folds(other_folds)
        other_folds.show(trace.compact)
        ledgers.append(other_folds)
    return ledgers


def _is_limit_on_idle_time(sample_filter: SampleFilter, folds: Folds) -> bool:
    if not sample_filter.is_for_limit:
        return False
    start, _ = sample_filter.windows[0]
    request_times = (ledger.get_or_create(Activity).last_request_at for ledger in _fill_all_ledgers(folds))
    return all(requested_at is None or requested_at < start for requested_at in request_times)


def _has_waiting_request(folds: Folds, end: Micros) -> bool:
    """Return whether a request is undecided at an office that runs. Nobody works on those of a stopped office."""
    entries = folds.get_or_create(FinalEntries)
    offices = {request.office for request in folds.get_or_create(RequestTracker) if request.decided_at is None}
    return any(until > end for office in offices for _, until in entries.list_uptime_spans(office, end))


def _iter_written_ends(scenario: Scenario) -> Iterator[Micros]:
    """Yield the times that the file asks for, but that may leave no event on any ledger."""
    yield from (until for load in scenario.load for _, until in load.periods)
    if scenario.voting is not None:
        yield scenario.voting.motions.until_us
    for fault in scenario.faults:
        if fault.from_us is not None:
            yield fault.from_us if fault.is_permanent(scenario.duration_us) else fault.from_us + fault.for_us
