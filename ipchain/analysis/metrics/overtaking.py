"""The metric `overtaken_by`: how far the order of the ledger departs from the order in which requests were due.

A request's value is how much later the latest request was due that precedes it on the ledger, or 0. Refused requests
count too, since the loser of a race is refused. A request that is stuck at the end can only follow all that are on the
ledger, which gives a lower bound (see `waits`).
"""

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Final

from msgspec.structs import replace

from ipchain.analysis.metrics.metric import Reading, RuleFactory, Sample, SampleFilter
from ipchain.analysis.metrics.requests import (
    NO_SAMPLE,
    RequestTimeline,
    RequestTracker,
    collect_waits,
    get_request_tracker,
    omit_hit_offices,
)
from ipchain.analysis.metrics.waits import Waits, read_waits
from ipchain.foundation.names import Micros


def measure_overtaking(requests: RequestTracker, stat: str, sample_filter: SampleFilter) -> Reading:
    """Compute a statistic over the requests that were due inside the windows. Any request can overtake them."""
    key = (_collect_samples, sample_filter.end, None)
    if key not in requests.sample_cache:
        requests.sample_cache[key] = _collect_samples(requests, sample_filter.end)
    return read_waits(stat, omit_hit_offices(requests.sample_cache[key], requests, sample_filter), sample_filter)


def _collect_samples(requests: RequestTracker, end: Micros) -> Waits:
    measure = requests.classifier.clock.measure
    latest_due_at = 0
    finished = []
    for request in requests.in_ledger_order:
        assert request.first_executed_at is not None, request
        latest_due_at = max(latest_due_at, request.due_at)
        overtaken_us = measure(request.due_at, latest_due_at)
        finished.append(Sample(request.due_at, request.first_executed_at, overtaken_us, request.verb, request.office))

    def to_lower_bounds(open_waits: Sequence[Sample]) -> list[Sample]:
        return [replace(wait, value=measure(wait.since, max(wait.since, latest_due_at))) for wait in open_waits]

    waits = collect_waits(_find_ordering_time, requests, end)
    return Waits(finished, to_lower_bounds(waits.unfinished), to_lower_bounds(waits.in_flight))


def _find_ordering_time(request: RequestTimeline) -> Micros | None:
    """Return when the request got its position. One that was refused without an entry never gets any."""
    if request.outcome and request.first_executed_at is None:
        return NO_SAMPLE
    return request.first_executed_at


RULES: Final[Mapping[str, RuleFactory]] = {
    "overtaken_by": lambda folds: partial(measure_overtaking, get_request_tracker(folds)),
}
