"""Pools the curves of a cell's runs: mean throughput over time, and the distribution of all their latencies."""

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import pairwise
from statistics import fmean
from typing import Final

from msgspec import Struct

from ipchain.analysis.metrics.metric import Window
from ipchain.foundation.names import SECOND, Micros
from ipchain.simulator.comparisons.finished_runs import FinishedRun
from ipchain.simulator.comparisons.run_curves import FaultPeriod, RunCurves, list_quantile_ranks

_MAX_DISTRIBUTION_POINTS: Final = 250


class SlotRates(Struct, frozen=True, array_like=True):
    """The requests per second that were due and committed in a slot, as means over the runs that lasted through it."""

    since_us: Micros
    until_us: Micros
    offered: float
    committed: float


class RunDowntime(Struct, frozen=True):
    """The periods of downtime in one run. Their total `is_lower_bound` if the run ended before it was over."""

    seed: int
    periods: tuple[Window, ...]
    is_lower_bound: bool


class CellCurves(Struct, frozen=True, kw_only=True):
    """The pooled curves of one cell, after the warm-up.

    `distribution` pairs latencies with the share of all requests that were committed within them. Each share is at
    most one percentage point too low, and the last is exact: it is below 1 if requests were pending. `faults` has each
    occurrence of a fault, from its earliest start to its latest end; `do_faults_vary` unless all runs had the same.
    `downtime` omits the runs in which no request could have revealed any. The other fields pool those of `RunCurves`;
    `decided_by_crash` has the statistics that most runs name.
    """

    run_count: int
    slots: tuple[SlotRates, ...]
    distribution: tuple[tuple[Micros, float], ...]
    committed_count: int
    pending_count: int
    faults: tuple[FaultPeriod, ...]
    downtime: tuple[RunDowntime, ...]
    at_crashed_office: int
    decided_by_crash: tuple[str, ...]
    do_faults_vary: bool = False

    @property
    def request_count(self) -> int:
        """The number of requests that the distribution covers."""
        return self.committed_count + self.pending_count


def pool_curves(runs: Sequence[FinishedRun]) -> CellCurves | None:
    """Pool the runs of one cell. Return None if none has curves."""
    curves = [run.curves for run in runs if run.curves is not None]
    if not curves:
        return None

    statistic_counts = Counter(statistic for curve in curves for statistic in curve.decided_by_crash)
    return CellCurves(
        run_count=len(curves),
        slots=_average_slots(runs),
        distribution=tuple(_pool_quantiles(curves)),
        committed_count=sum(curve.committed_count for curve in curves),
        pending_count=sum(curve.pending_count for curve in curves),
        faults=merge_fault_periods([curve.faults for curve in curves]),
        downtime=tuple(
            RunDowntime(run.seed, run.curves.downtime, "downtime.total" in run.lower_bounds)
            for run in runs
            if run.curves and "downtime.total" in run.figures
        ),
        at_crashed_office=sum(curve.at_crashed_office for curve in curves),
        decided_by_crash=tuple(name for name, count in statistic_counts.items() if 2 * count > len(curves)),
        do_faults_vary=len({curve.faults for curve in curves}) > 1,
    )


def _average_slots(runs: Sequence[FinishedRun]) -> tuple[SlotRates, ...]:
    """Average the whole slots after the warm-up."""
    counts_by_slot: dict[Window, list[tuple[int, int]]] = {}
    for run in runs:
        if run.curves is None:
            continue
        slot_us = run.curves.slot_us
        for index, counts in enumerate(zip(run.curves.due, run.curves.committed, strict=True)):
            since_us = index * slot_us
            if run.warm_up_us <= since_us <= run.ended_at_us - slot_us:
                counts_by_slot.setdefault((since_us, since_us + slot_us), []).append(counts)

    slots = []
    for (since_us, until_us), run_counts in sorted(counts_by_slot.items()):
        seconds = (until_us - since_us) / SECOND
        due, committed = zip(*run_counts, strict=True)
        slots.append(SlotRates(since_us, until_us, fmean(due) / seconds, fmean(committed) / seconds))
    return tuple(slots)


def _pool_quantiles(curves: Sequence[RunCurves]) -> Iterator[tuple[Micros, float]]:
    """Yield points of the pooled distribution. Each quantile stands for the requests since the previous one."""
    counts_by_latency: Counter[Micros] = Counter()
    for curve in curves:
        rank_pairs = pairwise((0, *list_quantile_ranks(curve.committed_count)))
        for latency_us, (previous_rank, rank) in zip(curve.quantiles_us, rank_pairs, strict=True):
            counts_by_latency[latency_us] += rank - previous_rank

    committed_count = counts_by_latency.total()
    request_count = committed_count + sum(curve.pending_count for curve in curves)
    count = 0
    next_count = 0.0
    for latency_us in sorted(counts_by_latency):
        count += counts_by_latency[latency_us]
        if count >= next_count or count == committed_count:
            yield latency_us, count / request_count
            next_count = count + request_count / _MAX_DISTRIBUTION_POINTS


def merge_fault_periods(period_lists: Sequence[Sequence[FaultPeriod]]) -> tuple[FaultPeriod, ...]:
    """Merge the overlapping periods of each fault, whose times may depend on the run. Order them by their start."""
    distinct_periods = dict.fromkeys(period for periods in period_lists for period in periods)
    merged: list[FaultPeriod] = []
    last_index_by_fault: dict[str, int] = {}
    for period in sorted(distinct_periods, key=lambda period: period.since_us):
        index = last_index_by_fault.get(period.fault)
        if index is not None and period.since_us <= merged[index].until_us:
            until_us = max(merged[index].until_us, period.until_us)
            merged[index] = FaultPeriod(period.fault, merged[index].since_us, until_us)
        else:
            last_index_by_fault[period.fault] = len(merged)
            merged.append(period)
    return tuple(merged)
