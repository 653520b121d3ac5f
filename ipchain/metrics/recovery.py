"""Measures the recovery time: how long a network needs to catch up after a fault.

A recovery runs from the end of a fault until every running office has the greatest height committed by then, and the
requests that waited at these offices are decided; it is 0 if there was nothing to do. Overlapping faults are one
episode, which gives one sample. A recovery that the end of the run or the next fault cuts short is unfinished.
"""

from collections.abc import Iterator, Mapping
from typing import Final

from msgspec import Struct

from ipchain.metrics.metric import Folds, Reading, RuleFactory, Sample, SampleFilter, StatisticRule
from ipchain.metrics.requests import RequestTracker, find_ordinary_latency, get_request_tracker
from ipchain.metrics.waits import Waits, read_waits
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import BlockCommitted, Event, FaultBegan, FaultEnded, OfficeStarted, OfficeStopped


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


def _measure_recovery(recovery: _Recovery, requests: RequestTracker, end: Micros) -> Micros | None:
    """Measure how long the recovery took; None if it was not complete when it was cut short."""
    if recovery.behind:
        return None
    deadline = end if recovery.interrupted_at is None else recovery.interrupted_at
    completed_at = recovery.caught_up_at
    for request in requests:
        if request.submitted_at < recovery.since and request.office not in recovery.stopped:
            if request.decided_at is None or request.decided_at > deadline:
                return None
            completed_at = max(completed_at, request.decided_at)
    return completed_at - recovery.since


def _iter_episodes(recoveries: Recoveries) -> Iterator[list[_Recovery]]:
    """Yield the recoveries of each episode. A fault that never ends is the background, and joins no episodes."""
    episode = []
    for recovery in recoveries.recoveries:
        episode.append(recovery)
        if recovery.other_faults <= recoveries.active_faults:
            yield episode
            episode = []


def _collect_recovery_times(recoveries: Recoveries, requests: RequestTracker, end: Micros) -> Waits:
    """Take one sample for each episode, from the end of its last fault.

    A longer recovery that was completed within the episode counts instead, so that a long harmless fault hides nothing.
    """
    finished = []
    unfinished = []
    in_flight = []
    for *earlier, last in _iter_episodes(recoveries):
        longest_earlier_us = max((_measure_recovery(recovery, requests, end) or 0 for recovery in earlier), default=0)
        duration_us = _measure_recovery(last, requests, end)
        if duration_us is not None:
            finished.append(Sample(last.since, last.since + duration_us, max(duration_us, longest_earlier_us)))
            continue

        until = end if last.interrupted_at is None else last.interrupted_at
        sample = Sample(last.since, until, max(until - last.since, longest_earlier_us))
        if last.interrupted_at is not None and sample.value <= find_ordinary_latency(requests, end):
            in_flight.append(sample)
        else:
            unfinished.append(sample)
    return Waits(finished, unfinished, in_flight)


def build_recovery_time_rule(folds: Folds) -> StatisticRule:
    """Build the rule that computes a statistic over the episodes that ended inside the windows."""
    recoveries = folds.get_or_create(Recoveries)
    requests = get_request_tracker(folds)

    def compute(stat: str, sample_filter: SampleFilter) -> Reading:
        waits = _collect_recovery_times(recoveries, requests, sample_filter.end)
        return read_waits(stat, waits, SampleFilter(sample_filter.windows, sample_filter.end))

    return compute


RULES: Final[Mapping[str, RuleFactory]] = {"recovery_time": build_recovery_time_rule}
