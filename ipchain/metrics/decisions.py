"""The metrics that consensus papers report: the latency of a decision, and its cost in messages and bytes.

A decision is a block with entries. It is proposed at the block's ledger time, which the proposer takes from its clock.
So blocks that are committed after a clock fault or a Byzantine fault has begun give no latency samples.
"""

from collections.abc import Mapping, Sequence
from fractions import Fraction
from functools import partial
from typing import Final

from msgspec import Struct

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
    Folds,
    Reading,
    RuleFactory,
    Sample,
    SampleFilter,
    StatisticRule,
    ValueAndCount,
    bind_to_fold,
    compute_sample_statistic,
    select_sample_values,
)
from ipchain.metrics.requests import get_request_tracker
from ipchain.metrics.waits import read_waits
from ipchain.names import Height, Micros, OfficeId
from ipchain.scenario.sections.faults import FAULT_DECLARATIONS
from ipchain.trace import BlockCommitted, Event, FaultBegan, OfficeStarted, RunStarted

_TIME_FALSIFYING_FAULTS: Final = frozenset(kind for kind, word in FAULT_DECLARATIONS.items() if word.falsifies_times)


class _PendingDecision(Struct):
    """A block that the `pending_offices` have not committed yet."""

    height: Height
    proposed_at: Micros
    pending_offices: set[OfficeId]


class DecisionLatencies(BulkFold):
    """Collects the latency of each block with entries, until the first and until the last office commits it."""

    __slots__ = ("_blocks", "_has_reliable_times", "_offices", "to_first_commit", "to_last_commit")
    watches: Final[tuple[type[Event], ...]] = (RunStarted, FaultBegan, BlockCommitted, OfficeStarted)

    def __init__(self) -> None:
        self._offices: tuple[OfficeId, ...] = ()
        self._blocks: dict[str, _PendingDecision | None] = {}
        """By the block's digest; None once all offices have committed it, or if its time is unreliable."""
        self._has_reliable_times = True
        self.to_first_commit: list[Sample] = []
        self.to_last_commit: list[Sample] = []

    def read(self, records: Sequence[tuple[Micros, Event]]) -> None:
        """Note commits, the offices, and faults that make ledger times unreliable."""
        for now, event in records:
            if type(event) is BlockCommitted:
                if event.entries:
                    self._note_commit(now, event)
            elif type(event) is OfficeStarted and event.again:
                self._note_restart(now, event)
            elif type(event) is RunStarted:
                self._offices = event.offices
            elif type(event) is FaultBegan and event.kind in _TIME_FALSIFYING_FAULTS:
                self._has_reliable_times = False

    def list_open_waits(self, end: Micros) -> list[Sample]:
        """List the waits of the blocks that some office has not committed."""
        return [Sample(block.proposed_at, end, end - block.proposed_at) for block in self._blocks.values() if block]

    def _note_restart(self, now: Micros, event: OfficeStarted) -> None:
        """Count the blocks that the office had stored but not reported before its crash."""
        for block_hash, decision in self._blocks.items():
            if decision is not None and decision.height <= event.height:
                self._mark_committed(now, block_hash, event.office)

    def _note_commit(self, now: Micros, event: BlockCommitted) -> None:
        if event.block not in self._blocks:
            # Ledger time grows strictly, so blocks of one instant are a microsecond apart.
            proposed_at = min(event.ledger_time, now)
            if self._has_reliable_times:
                self._blocks[event.block] = _PendingDecision(event.height, proposed_at, set(self._offices))
                self.to_first_commit.append(Sample(proposed_at, now, now - proposed_at))
            else:
                self._blocks[event.block] = None
        self._mark_committed(now, event.block, event.office)

    def _mark_committed(self, now: Micros, block_hash: str, office: OfficeId) -> None:
        decision = self._blocks[block_hash]
        if decision is not None:
            decision.pending_offices.discard(office)
            if not decision.pending_offices:
                self.to_last_commit.append(Sample(decision.proposed_at, now, now - decision.proposed_at))
                self._blocks[block_hash] = None


def measure_proposal_to_first_commit(
    decisions: DecisionLatencies, stat: str, sample_filter: SampleFilter
) -> ValueAndCount:
    """Measure the microseconds from a proposal until the first office commits it."""
    return compute_sample_statistic(stat, select_sample_values(decisions.to_first_commit, sample_filter))


def build_proposal_to_last_commit_rule(folds: Folds) -> StatisticRule:
    """Build the rule for the time from a proposal until all offices have committed it."""
    decisions = folds.get_or_create(DecisionLatencies)
    classifier = get_request_tracker(folds).classifier

    def compute(stat: str, sample_filter: SampleFilter) -> Reading:
        waits = classifier.classify(decisions.to_last_commit, decisions.list_open_waits(sample_filter.end))
        return read_waits(stat, waits, sample_filter)

    return compute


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
    "proposal_to_first_commit": bind_to_fold(DecisionLatencies, measure_proposal_to_first_commit),
    "proposal_to_last_commit": build_proposal_to_last_commit_rule,
    **{
        name: bind_traffic_ratio(FirstCommits, partial(measure_traffic_per_decision, weight=weight))
        for name, weight in WEIGHTS.items()
    },
}
