"""Measures the cost of a decision in messages and bytes. A decision is a block with entries."""

from collections.abc import Mapping, Sequence
from fractions import Fraction
from functools import partial
from typing import Final

from ipchain.metrics.entries import (
    MESSAGES,
    PAYLOADS,
    WIRE_BYTES,
    Traffic,
    TrafficWeights,
    bind_traffic_ratio,
    count_per_window,
)
from ipchain.metrics.metric import (
    BulkFold,
    RuleFactory,
    SampleFilter,
    ValueAndCount,
)
from ipchain.names import Micros
from ipchain.trace import BlockCommitted, Event


class FirstCommits(BulkFold):
    """Collects when each block with entries was first committed."""

    __slots__ = ("_height", "commit_times")
    watches: Final[tuple[type[Event], ...]] = (BlockCommitted,)

    def __init__(self) -> None:
        self.commit_times: list[Micros] = []
        self._height = 0

    def read(self, records: Sequence[tuple[Micros, Event]]) -> None:
        """Note the first commit of each height."""
        for now, event in records:
            if type(event) is BlockCommitted and event.height > self._height:
                self._height = event.height
                if event.entries:
                    self.commit_times.append(now)


def measure_traffic_per_decision(
    traffic: Traffic, commits: FirstCommits, sample_filter: SampleFilter, weight: TrafficWeights
) -> ValueAndCount:
    """Measure the mean number of messages or bytes per decision inside the windows."""
    return traffic.compute_mean_per_event(commits.commit_times, sample_filter, weight)


def split_traffic_per_decision(
    traffic: Traffic, commits: FirstCommits, sample_filter: SampleFilter, weight: TrafficWeights
) -> dict[str, Fraction]:
    """Measure the mean traffic per decision for each kind of message, sorted by name."""
    decision_count = sum(count_per_window(commits.commit_times, sample_filter.windows))
    sent = traffic.sum_by_kind(sample_filter.windows, weight) if decision_count else {}
    return {kind: Fraction(sent[kind], decision_count) for kind in sorted(sent) if sent[kind]}


WEIGHTS: Final = {
    "messages_per_decision": MESSAGES,
    "bytes_per_decision": PAYLOADS,
    "wire_bytes_per_decision": WIRE_BYTES,
}

RULES: Final[Mapping[str, RuleFactory]] = {
    name: bind_traffic_ratio(FirstCommits, partial(measure_traffic_per_decision, weight=weight))
    for name, weight in WEIGHTS.items()
}
