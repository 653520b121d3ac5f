"""Measures downtime: the periods in which the ledger did not serve its clients.

The ledger is down while a request waits at a running office and nothing is committed, and while every office is down.
A period counts in full if it outlasts ordinary latency or contains such a total outage. The election of the first
leader is start-up, not downtime, unless a fault interferes with it.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cache
from itertools import pairwise
from operator import itemgetter
from typing import Final

from ipchain.metrics.decisions import FirstCommits
from ipchain.metrics.leadership import Leadership
from ipchain.metrics.metric import Folds, Reading, RuleFactory, SampleFilter, Window, measure_overlap, merge_windows
from ipchain.metrics.requests import RequestTracker, find_ordinary_latency, get_request_tracker
from ipchain.metrics.waits import read_periods
from ipchain.names import Micros, OfficeId
from ipchain.trace import Event, OfficeHalted, OfficePaused, OfficeResumed, OfficeStarted, OfficeStopped


class Uptimes:
    """Collects the periods in which each office ran. A paused office does not run."""

    __slots__ = ("_ended_periods", "_running_since")
    watches: Final[tuple[type[Event], ...]] = (OfficeHalted, OfficePaused, OfficeResumed, OfficeStarted, OfficeStopped)

    def __init__(self) -> None:
        self._ended_periods: dict[OfficeId, list[Window]] = {}
        self._running_since: dict[OfficeId, Micros] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Note that an office begins or ceases to run."""
        if isinstance(event, OfficeStarted | OfficeResumed):
            self._running_since.setdefault(event.office, now)
            self._ended_periods.setdefault(event.office, [])
        elif isinstance(event, OfficeStopped | OfficePaused | OfficeHalted) and event.office in self._running_since:
            self._ended_periods[event.office].append((self._running_since.pop(event.office), now))

    def list_periods(self, end: Micros) -> dict[OfficeId, list[Window]]:
        """List the periods of each office, in order."""
        periods = {office: list(ended) for office, ended in self._ended_periods.items()}
        for office, since in self._running_since.items():
            periods[office].append((since, end))
        return periods


def list_downtime_periods(folds: Folds, end: Micros) -> list[Window]:
    """List the periods of downtime of a run that the folds have read, in order."""
    requests = get_request_tracker(folds)
    uptimes = folds.get_or_create(Uptimes).list_periods(end)
    outages = _list_total_outages(uptimes, end)
    ordinary_us = find_ordinary_latency(requests, end)

    # Without an outage to extend it, an ordinary wait cannot be part of a longer period.
    min_wait_us = 0 if outages else ordinary_us
    waits = _iter_waits(requests, uptimes, _find_end_of_start_up(folds), end, min_wait_us)
    periods = merge_windows((*outages, *waits))
    if not periods:
        return []

    executions = (request.first_executed_at for request in requests if request.first_executed_at is not None)
    commit_times = sorted({*executions, *folds.get_or_create(FirstCommits).commit_times})
    outage_starts = [start for start, _ in outages]
    downtime = []
    for first, last in periods:
        commits = commit_times[bisect_right(commit_times, first) : bisect_left(commit_times, last)]
        for since, until in pairwise((first, *commits, last)):
            has_outage = bisect_left(outage_starts, since) < bisect_left(outage_starts, until)
            if has_outage or until - since > ordinary_us:
                downtime.append((since, until))
    return downtime


def _list_total_outages(uptimes: Mapping[OfficeId, Sequence[Window]], end: Micros) -> list[Window]:
    """List the periods after the first start in which no office ran."""
    running = merge_windows(period for periods in uptimes.values() for period in periods)
    gaps = ((stopped_at, started_at) for (_, stopped_at), (started_at, _) in pairwise((*running, (end, end))))
    return [(since, until) for since, until in gaps if since < until]


def _find_end_of_start_up(folds: Folds) -> Micros:
    """Return when the first leader was chosen, or the first fault began if that was earlier; 0 without any leader."""
    tenures = folds.get_or_create(Leadership).tenures
    if not tenures:
        return 0
    first_fault_at = get_request_tracker(folds).classifier.first_fault_at
    return tenures[0].since if first_fault_at is None else min(tenures[0].since, first_fault_at)


def _iter_waits(
    requests: RequestTracker,
    uptimes: Mapping[OfficeId, Sequence[Window]],
    start_us: Micros,
    end: Micros,
    min_wait_us: Micros,
) -> Iterator[Window]:
    """Yield the periods in which a request that no office had executed waited at its running office."""
    for request in requests:
        since = max(request.submitted_at, start_us)
        until = request.first_executed_at or request.decided_at or end
        if until - since <= min_wait_us:
            continue
        periods = uptimes.get(request.office, ())
        first_index = bisect_right(periods, since, key=itemgetter(1))
        last_index = bisect_left(periods, until, key=itemgetter(0))
        for started_at, stopped_at in periods[first_index:last_index]:
            yield max(since, started_at), min(until, stopped_at)


def build_downtime_rule(folds: Folds) -> Callable[[str, SampleFilter], Reading]:
    """Build the rule. Each period is a sample, and one that lasts to the end of the run is unfinished.

    Without downtime the value is 0 only if a request was open inside the windows; otherwise nothing was observed.
    """
    requests = get_request_tracker(folds)
    for kind in (FirstCommits, Leadership, Uptimes):
        folds.get_or_create(kind)

    @cache
    def list_periods(end: Micros) -> list[Window]:
        return list_downtime_periods(folds, end)

    def compute(stat: str, sample_filter: SampleFilter) -> Reading:
        end = sample_filter.end
        reading = read_periods(stat, list_periods(end), sample_filter)
        if reading.samples:
            return reading
        spans = sample_filter.clipped_windows
        is_observed = any(
            measure_overlap(request.due_at, (request.decided_at or end) + 1, spans) for request in requests
        )
        return Reading(Fraction(0), 1) if is_observed else reading

    return compute


RULES: Final[Mapping[str, RuleFactory]] = {"downtime": build_downtime_rule}
