"""Measures downtime: the periods in which the ledger did not serve its clients.

The ledger is down while a request waits at a running office and nothing is committed, and while every office is down.
A period counts in full if it outlasts an ordinary gap between commits or contains such a total outage. The bar is lower
for a period with a failover. The election of the first leader is start-up, not downtime, unless a fault interferes.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cache, partial
from itertools import pairwise
from operator import itemgetter
from statistics import median_low
from typing import Final, NamedTuple

from ipchain.metrics.decisions import FirstCommits
from ipchain.metrics.leadership import Leadership
from ipchain.metrics.metric import (
    Folds,
    Reading,
    RuleFactory,
    SampleFilter,
    StatisticRule,
    Window,
    measure_overlap,
    merge_windows,
)
from ipchain.metrics.ordinary_latency import MIN_ORDINARY_LATENCY_US
from ipchain.metrics.requests import RequestTimeline, RequestTracker, get_request_tracker
from ipchain.metrics.waits import read_durations, select_periods
from ipchain.names import Micros, OfficeId
from ipchain.trace import Event, OfficeHalted, OfficePaused, OfficeResumed, OfficeStarted, OfficeStopped

_MIN_OBSERVED_GAPS: Final = 5
"""Fewer gaps between commits say too little about what is ordinary."""

_OBSERVED_MARGIN: Final = 3
"""A gap is ordinary up to this multiple of the median. Unlike the latency, it does not grow with a queue."""


class Downtime(NamedTuple):
    """The periods of downtime, in order.

    `open_since` is set if the ledger was down at the end, or may have been: a request waited, and none had been served
    since the faults last changed. In the second case the wait is too short to be one of the `periods`.
    """

    periods: Sequence[Window] = ()
    open_since: Micros | None = None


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


def find_downtime(folds: Folds, end: Micros) -> Downtime:
    """Find the downtime of a run that the folds have read."""
    requests = get_request_tracker(folds)
    uptimes = folds.get_or_create(Uptimes).list_periods(end)
    outages = _list_total_outages(uptimes, end)
    if not outages and _is_undisturbed(requests, end):
        return Downtime()

    waits = _iter_waits(requests, uptimes, _find_end_of_start_up(folds), end)
    gaps = _split_at_commits(merge_windows((*outages, *waits)), folds)
    ordinary_us, ordinary_failover_us = _find_ordinary_gaps(gaps, requests, end)
    failover_times = _list_failover_times(folds)
    outage_starts = [start for start, _ in outages]
    periods = []
    for since, until in gaps:
        has_outage = bisect_left(outage_starts, since) < bisect_left(outage_starts, until)
        has_failover = bisect_right(failover_times, since) < bisect_right(failover_times, until)
        limit_us = ordinary_failover_us if has_failover else ordinary_us
        if has_outage or until - since > limit_us:
            periods.append((since, until))

    if not gaps or gaps[-1][1] < end:
        return Downtime(periods)
    is_open = periods[-1:] == gaps[-1:] or not _has_served_since_faults(requests)
    return Downtime(periods, gaps[-1][0] if is_open else None)


def _is_undisturbed(requests: RequestTracker, end: Micros) -> bool:
    """Return whether there was neither a fault nor a long wait, which spares most runs the search for gaps."""
    if requests.classifier.first_fault_at is not None:
        return False
    ordinary_us = requests.classifier.estimated_latency_us
    return all(_find_end_of_wait(request, end) - request.submitted_at <= ordinary_us for request in requests)


def _has_served_since_faults(requests: RequestTracker) -> bool:
    """Return whether a request was both submitted and executed since the faults last changed; True without faults."""
    changed_at = requests.classifier.last_fault_change_at
    if changed_at is None:
        return True
    return any(request.submitted_at >= changed_at and request.first_executed_at is not None for request in requests)


def _split_at_commits(periods: Sequence[Window], folds: Folds) -> list[Window]:
    """Split the periods into gaps, in which nothing was committed."""
    requests = get_request_tracker(folds)
    executions = (request.first_executed_at for request in requests if request.first_executed_at is not None)
    commit_times = sorted({*executions, *folds.get_or_create(FirstCommits).commit_times})
    gaps: list[Window] = []
    for first, last in periods:
        commits = commit_times[bisect_right(commit_times, first) : bisect_left(commit_times, last)]
        gaps += pairwise((first, *commits, last))
    return gaps


def _find_ordinary_gaps(gaps: Sequence[Window], requests: RequestTracker, end: Micros) -> tuple[Micros, Micros]:
    """Return how long a gap may be without a failover, and with one.

    The generous latency of the settings keeps a ledger that a fault merely slows from looking down. But a pipelined
    protocol can replace its leader within that time, so a failover is judged by the gaps before the first fault alone.
    """
    classifier = requests.classifier
    estimated_us = classifier.estimated_latency_us
    undisturbed_until = end if classifier.first_fault_at is None else classifier.first_fault_at
    lengths_us = [until - since for since, until in gaps if until < undisturbed_until]
    if len(lengths_us) < _MIN_OBSERVED_GAPS:
        return estimated_us, estimated_us

    observed_us = _OBSERVED_MARGIN * median_low(lengths_us)
    return max(estimated_us, observed_us), max(MIN_ORDINARY_LATENCY_US, observed_us)


def _list_failover_times(folds: Folds) -> list[Micros]:
    """List when a lost leader was replaced or came back, from the first fault on."""
    first_fault_at = get_request_tracker(folds).classifier.first_fault_at
    if first_fault_at is None:
        return []
    return [
        tenure.since
        for tenure in folds.get_or_create(Leadership).tenures
        if tenure.since >= first_fault_at and tenure.cause not in {"first", "rotation", "continuation"}
    ]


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


def _find_end_of_wait(request: RequestTimeline, end: Micros) -> Micros:
    """Return when the first office executed the request, or when it was refused without an entry, or else `end`."""
    if request.first_executed_at is not None:
        return request.first_executed_at
    return end if request.decided_at is None else request.decided_at


def _iter_waits(
    requests: RequestTracker, uptimes: Mapping[OfficeId, Sequence[Window]], start_us: Micros, end: Micros
) -> Iterator[Window]:
    """Yield the periods in which a request that no office had executed waited at its running office."""
    for request in requests:
        since = max(request.submitted_at, start_us)
        until = _find_end_of_wait(request, end)
        if until > since:
            yield from _clip_to_uptime(since, until, uptimes.get(request.office, ()))


def _clip_to_uptime(since: Micros, until: Micros, uptime: Sequence[Window]) -> Iterator[Window]:
    """Yield the parts of a period in which an office ran."""
    first_index = bisect_right(uptime, since, key=itemgetter(1))
    last_index = bisect_left(uptime, until, key=itemgetter(0))
    for started_at, stopped_at in uptime[first_index:last_index]:
        yield max(since, started_at), min(until, stopped_at)


def _is_observed(folds: Folds, sample_filter: SampleFilter) -> bool:
    """Return whether a request was open at a running office inside the windows."""
    end = sample_filter.end
    uptimes = folds.get_or_create(Uptimes).list_periods(end)
    spans = sample_filter.clipped_windows
    for request in get_request_tracker(folds):
        decided_at = end if request.decided_at is None else request.decided_at
        periods = _clip_to_uptime(request.due_at, decided_at + 1, uptimes.get(request.office, ()))
        if any(measure_overlap(since, until, spans) for since, until in periods):
            return True
    return False


def bind_downtime(folds: Folds) -> Callable[[Micros], Downtime]:
    """Create the folds that downtime needs, and return the function that finds it for the end of the run."""
    get_request_tracker(folds)
    for kind in (FirstCommits, Leadership, Uptimes):
        folds.get_or_create(kind)
    return cache(partial(find_downtime, folds))


def build_downtime_rule(folds: Folds) -> StatisticRule:
    """Build the rule. Each period is a sample, and one that lasts to the end of the run is unfinished.

    Without downtime the value is 0 only if a request could have revealed some; otherwise nothing was observed.
    """
    get_downtime = bind_downtime(folds)

    def compute(stat: str, sample_filter: SampleFilter) -> Reading:
        downtime = get_downtime(sample_filter.end)
        finished, lower_bounds = select_periods(downtime.periods, sample_filter)
        may_have_begun = (
            downtime.open_since is not None and not lower_bounds and sample_filter.covers(sample_filter.end - 1)
        )
        if finished or lower_bounds or not _is_observed(folds, sample_filter):
            return read_durations(stat, finished, lower_bounds, has_unseen_wait=may_have_begun)
        return read_durations(stat, [], [0]) if may_have_begun else Reading(Fraction(0), 1)

    return compute


RULES: Final[Mapping[str, RuleFactory]] = {"downtime": build_downtime_rule}
