"""Measures the recovery time: how long a network needs to catch up after a fault.

A recovery runs from the end of a fault until every running office has the greatest height committed by then, and the
requests that waited at these offices are decided; it is 0 if there was nothing to do. Overlapping faults are one
episode, which gives one sample. A recovery that the end of the run or the next fault cuts short is unfinished.
"""

from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from functools import cache, partial
from operator import attrgetter
from typing import Final

from msgspec import Struct

from ipchain.analysis.metrics.metric import Folds, Reading, RuleFactory, Sample, SampleFilter, StatisticRule
from ipchain.analysis.metrics.requests import RequestTracker, find_ordinary_latency, get_request_tracker
from ipchain.analysis.metrics.waits import ENDLESS_US, Waits, read_waits
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.run_clock import RunClock
from ipchain.foundation.trace import BlockCommitted, Event, FaultBegan, FaultEnded, OfficeStarted, OfficeStopped


class _Recovery(Struct):
    """The time after the end of one fault, while the `other_faults` were still active.

    The offices that are `behind` lack the `target_height`; the last of the others reached it at `caught_up_at`. The
    `stopped` offices do not count. `interrupted_at` is when the next fault began or ended.
    """

    since: Micros
    caught_up_at: Micros
    target_height: Height
    other_faults: frozenset[str]
    behind: set[OfficeId]
    stopped: set[OfficeId]
    interrupted_at: Micros | None = None


class Recoveries:
    """Follows the recovery after each fault that ended."""

    __slots__ = ("_heights", "_max_height", "_stopped", "active_faults", "recoveries")
    watches: Final[tuple[type[Event], ...]] = (BlockCommitted, FaultBegan, FaultEnded, OfficeStarted, OfficeStopped)

    def __init__(self) -> None:
        self._heights: dict[OfficeId, Height] = {}
        self._stopped: set[OfficeId] = set()
        self._max_height: Height = 0
        self.active_faults: set[str] = set()
        self.recoveries: list[_Recovery] = []

    def observe(self, now: Micros, event: Event) -> None:
        """Track the offices' heights, and the start and end of each fault."""
        recovery = self.recoveries[-1] if self.recoveries and self.recoveries[-1].interrupted_at is None else None
        if type(event) is BlockCommitted:
            self._max_height = max(self._max_height, event.height)
            self._note_height(now, event.office, event.height, recovery)
        elif type(event) is OfficeStarted:
            self._stopped.discard(event.office)
            # The end of a crash restarts the office, which must then catch up.
            if recovery is not None and recovery.since == now:
                recovery.stopped.discard(event.office)
                recovery.behind.add(event.office)
            self._note_height(now, event.office, event.height, recovery)
        elif type(event) is OfficeStopped:
            self._stopped.add(event.office)
            if recovery is not None:
                recovery.behind.discard(event.office)
        elif isinstance(event, FaultBegan | FaultEnded):
            self._note_fault(now, event, recovery)

    def _note_height(self, now: Micros, office: OfficeId, height: Height, recovery: _Recovery | None) -> None:
        self._heights[office] = height
        if recovery is not None and office in recovery.behind and height >= recovery.target_height:
            recovery.behind.discard(office)
            recovery.caught_up_at = now

    def _note_fault(self, now: Micros, event: FaultBegan | FaultEnded, recovery: _Recovery | None) -> None:
        if recovery is not None:
            recovery.interrupted_at = now
        if type(event) is FaultBegan:
            self.active_faults.add(event.fault)
            return

        self.active_faults.discard(event.fault)
        behind = {office for office, height in self._heights.items() if height < self._max_height} - self._stopped
        stopped = set(self._stopped)
        self.recoveries.append(_Recovery(now, now, self._max_height, frozenset(self.active_faults), behind, stopped))


def _iter_last_decision_times(recoveries: Sequence[_Recovery], requests: RequestTracker) -> Iterator[Micros]:
    """Yield for each recovery, in order of time, when the last request that it waits for was decided.

    It waits for the requests submitted before it, except at stopped offices. The time is 0 if there are none, and
    `ENDLESS_US` if one was never decided.
    """
    later_requests = deque(sorted(requests, key=attrgetter("submitted_at")))
    last_by_office: dict[OfficeId, Micros] = {}
    for recovery in recoveries:
        while later_requests and later_requests[0].submitted_at < recovery.since:
            request = later_requests.popleft()
            decided_at = ENDLESS_US if request.decided_at is None else request.decided_at
            if decided_at > last_by_office.get(request.office, 0):
                last_by_office[request.office] = decided_at
        yield max((at_us for office, at_us in last_by_office.items() if office not in recovery.stopped), default=0)


def _find_completion(recovery: _Recovery, last_decided_at: Micros, end: Micros) -> Micros | None:
    """Find when the recovery was complete; None if it was cut short before."""
    deadline = end if recovery.interrupted_at is None else recovery.interrupted_at
    if recovery.behind or last_decided_at > deadline:
        return None
    return max(recovery.caught_up_at, last_decided_at)


def _iter_episodes(
    recoveries: Recoveries, requests: RequestTracker, end: Micros
) -> Iterator[list[tuple[_Recovery, Micros | None]]]:
    """Yield the recoveries of each episode, each with the time of its completion.

    A fault that never ends is the background, and joins no episodes.
    """
    if not recoveries.recoveries:
        return

    decision_times = _iter_last_decision_times(recoveries.recoveries, requests)
    episode = []
    for recovery, last_decided_at in zip(recoveries.recoveries, decision_times, strict=True):
        episode.append((recovery, _find_completion(recovery, last_decided_at, end)))
        if recovery.other_faults <= recoveries.active_faults:
            yield episode
            episode = []


def _collect_recovery_times(recoveries: Recoveries, requests: RequestTracker, end: Micros, clock: RunClock) -> Waits:
    """Take one sample for each episode, from the end of its last fault.

    A longer recovery that was completed within the episode counts instead, so that a long harmless fault hides nothing.
    """
    get_ordinary_latency = cache(partial(find_ordinary_latency, requests, end))
    finished = []
    unfinished = []
    in_flight = []
    for episode in _iter_episodes(recoveries, requests, end):
        durations_us = (clock.measure(recovery.since, until) for recovery, until in episode if until is not None)
        longest_us = max(durations_us, default=0)
        last, completed_at = episode[-1]
        if completed_at is not None:
            finished.append(Sample(last.since, completed_at, longest_us))
            continue

        until = end if last.interrupted_at is None else last.interrupted_at
        sample = Sample(last.since, until, max(clock.measure(last.since, until), longest_us))
        if last.interrupted_at is not None and sample.value <= get_ordinary_latency():
            in_flight.append(sample)
        else:
            unfinished.append(sample)
    return Waits(finished, unfinished, in_flight)


def build_recovery_time_rule(folds: Folds) -> StatisticRule:
    """Build the rule that computes a statistic over the episodes that ended inside the windows."""
    recoveries = folds.get_or_create(Recoveries)
    requests = get_request_tracker(folds)

    def compute(stat: str, sample_filter: SampleFilter) -> Reading:
        waits = _collect_recovery_times(recoveries, requests, sample_filter.end, sample_filter.clock)
        return read_waits(stat, waits, SampleFilter(sample_filter.windows, sample_filter.end))

    return compute


RULES: Final[Mapping[str, RuleFactory]] = {"recovery_time": build_recovery_time_rule}
