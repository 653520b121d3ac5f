"""Measures the recovery time: how long a network needs to catch up after a fault.

Each fault that ended gives one sample. It runs from the end of the fault until every running office has the greatest
height committed by then, and the requests that waited at these offices are final; it is 0 if there was nothing to do.
A recovery that is unfinished when the run ends, or when the next fault begins, counts until then, as a lower bound.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Final

from ipchain.metrics.metric import (
    Folds,
    RuleFactory,
    Sample,
    SampleFilter,
    ValueAndCount,
    compute_sample_statistic,
    select_sample_values,
)
from ipchain.metrics.requests import RequestTracker, collect_request_samples, sample_time_to_final
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import BlockCommitted, Event, FaultBegan, FaultEnded, OfficeStarted, OfficeStopped


class Recoveries:
    """One sample per fault that ended."""

    __slots__ = (
        "_behind",
        "_fault_starts",
        "_heights",
        "_max_height",
        "_recovering_since",
        "_samples",
        "_stopped",
        "_stopped_at_fault_end",
        "_target_height",
    )
    watches: Final[tuple[type[Event], ...]] = (
        BlockCommitted,
        FaultBegan,
        FaultEnded,
        OfficeStarted,
        OfficeStopped,
    )

    def __init__(self) -> None:
        self._heights: dict[OfficeId, Height] = {}
        self._stopped: set[OfficeId] = set()
        self._max_height: Height = 0
        self._samples: list[Sample] = []
        self._recovering_since: Micros | None = None
        self._target_height: Height = 0
        self._behind: set[OfficeId] = set()
        self._fault_starts: list[Micros] = []
        self._stopped_at_fault_end: dict[Micros, set[OfficeId]] = {}
        """For the end of each fault, the offices that stay stopped."""

    def observe(self, now: Micros, event: Event) -> None:
        """Track the offices' heights, and the start and end of each fault."""
        if type(event) is BlockCommitted:
            self._heights[event.office] = event.height
            self._max_height = max(self._max_height, event.height)
            self._note_progress(now, event.office, event.height)
        elif type(event) is OfficeStarted:
            self._stopped.discard(event.office)
            self._stopped_at_fault_end.get(now, set()).discard(event.office)
            self._heights[event.office] = event.height
            # The end of a crash restarts the office, which must then catch up.
            if self._recovering_since == now and event.height < self._target_height:
                self._behind.add(event.office)
            self._note_progress(now, event.office, event.height)
        elif type(event) is OfficeStopped:
            self._stopped.add(event.office)
            self._behind.discard(event.office)
        elif type(event) is FaultEnded:
            self._close_sample(now)
            self._recovering_since = now
            self._stopped_at_fault_end[now] = set(self._stopped)
            self._target_height = self._max_height
            self._behind = {
                office
                for office, height in self._heights.items()
                if height < self._target_height and office not in self._stopped
            }
        elif type(event) is FaultBegan:
            self._close_sample(now)
            self._fault_starts.append(now)

    def list_samples(self, end: Micros) -> list[Sample]:
        """Return the samples of a run that ended at `end`, in order."""
        if self._recovering_since is None:
            return list(self._samples)
        until = end if self._behind else self._recovering_since
        return [*self._samples, Sample(self._recovering_since, until, until - self._recovering_since)]

    def extend_by_requests(self, sample: Sample, waits: Sequence[Sample], end: Micros) -> Sample:
        """Extend a sample until the requests that were waiting at its start are final."""
        since = sample.since
        stopped = self._stopped_at_fault_end[since]
        final_times = (wait.until for wait in waits if wait.since < since and wait.office not in stopped)
        last_final_at = max(final_times, default=since)
        next_fault_at = next((start for start in self._fault_starts if start >= since), end)
        until = max(sample.until, min(last_final_at, next_fault_at))
        return Sample(since, until, until - since)

    def _note_progress(self, now: Micros, office: OfficeId, height: Height) -> None:
        if office not in self._behind or height < self._target_height:
            return
        self._behind.discard(office)
        if not self._behind and self._recovering_since is not None:
            self._samples.append(Sample(self._recovering_since, now, now - self._recovering_since))
            self._recovering_since = None

    def _close_sample(self, now: Micros) -> None:
        """Close the open sample, because another fault begins or ends."""
        self._samples = self.list_samples(now)
        self._recovering_since = None
        self._behind = set()


def build_recovery_time_rule(folds: Folds) -> Callable[[str, SampleFilter], ValueAndCount]:
    """Build the rule that computes a statistic over the faults that ended inside the windows."""
    recoveries = folds.get_or_create(Recoveries)
    requests = folds.get_or_create(RequestTracker)

    def compute(stat: str, sample_filter: SampleFilter) -> ValueAndCount:
        waits = collect_request_samples(sample_time_to_final, requests, sample_filter.end)
        samples = [
            recoveries.extend_by_requests(sample, waits, sample_filter.end)
            for sample in recoveries.list_samples(sample_filter.end)
        ]
        return compute_sample_statistic(
            stat, select_sample_values(samples, SampleFilter(sample_filter.windows, sample_filter.end))
        )

    return compute


RULES: Final[Mapping[str, RuleFactory]] = {"recovery_time": build_recovery_time_rule}
