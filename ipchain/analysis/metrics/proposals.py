"""Measures the latency of a decision as consensus papers report it: from the proposal of a block until its commit.

A block is proposed at its ledger time, which the proposer takes from its clock. So blocks that are committed after a
clock fault or a Byzantine fault has begun give no samples. A proposal that no office commits leaves no sample either,
so these metrics are lower bounds if the ledger is down at the end of the run.
"""

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Final

from msgspec import Struct

from ipchain.analysis.metrics.downtime import create_service_folds, find_downtime
from ipchain.analysis.metrics.metric import (
    BulkFold,
    Folds,
    Reading,
    RuleFactory,
    Sample,
    SampleFilter,
    StatisticRule,
    measure_overlap,
)
from ipchain.analysis.metrics.requests import get_request_tracker
from ipchain.analysis.metrics.waits import Waits, read_durations, select_waits
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.run_clock import RunClock
from ipchain.foundation.trace import BlockCommitted, Event, FaultBegan, OfficeStarted, RunStarted
from ipchain.scenario.sections.faults import FAULT_DECLARATIONS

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


def _add_omitted_time(waits: Sequence[Sample], clock: RunClock) -> Sequence[Sample]:
    if not clock.is_dated:
        return waits
    return [Sample(wait.since, wait.until, clock.measure(wait.since, wait.until)) for wait in waits]


def _build_rule(folds: Folds, *, until_last_commit: bool) -> StatisticRule:
    """Build the rule for the time from a proposal until the first office has committed it, or until all have."""
    decisions = folds.get_or_create(DecisionLatencies)
    classifier = get_request_tracker(folds).classifier
    create_service_folds(folds)

    def compute(stat: str, sample_filter: SampleFilter) -> Reading:
        end = sample_filter.end
        clock = sample_filter.clock
        if until_last_commit:
            finished = _add_omitted_time(decisions.to_last_commit, clock)
            waits = classifier.classify(finished, _add_omitted_time(decisions.list_open_waits(end), clock))
        else:
            waits = Waits(_add_omitted_time(decisions.to_first_commit, clock))
        down_since = find_downtime(folds, end).open_since
        is_down = down_since is not None and measure_overlap(down_since, end, sample_filter.windows) > 0
        return read_durations(stat, *select_waits(waits, sample_filter), has_unseen_wait=is_down)

    return compute


RULES: Final[Mapping[str, RuleFactory]] = {
    "proposal_to_first_commit": partial(_build_rule, until_last_commit=False),
    "proposal_to_last_commit": partial(_build_rule, until_last_commit=True),
}
