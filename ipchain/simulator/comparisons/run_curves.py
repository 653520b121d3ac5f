"""What a comparison keeps of a run for its figures: requests over time, latency quantiles, faults and downtime.

The record takes about 1 KB. It is read from the folds that the metrics have filled, so it agrees with them.
"""

from bisect import bisect_left
from collections.abc import Sequence
from typing import Final

from msgspec import Struct

from ipchain.analysis.metrics.downtime import find_downtime, read_downtime
from ipchain.analysis.metrics.entries import count_per_window
from ipchain.analysis.metrics.metric import SampleFilter, Window, sum_window_lengths
from ipchain.analysis.metrics.requests import RequestTracker, collect_waits, find_commit_time, get_request_tracker
from ipchain.analysis.metrics.slots import choose_slot_length
from ipchain.analysis.metrics.waits import select_waits
from ipchain.foundation.names import Micros
from ipchain.simulator.facts.run_facts import RunFacts

_PERCENT_BY_STATISTIC: Final = {"median": 50, "p50": 50, "p90": 90, "p95": 95, "p99": 99, "max": 100}


class FaultPeriod(Struct, frozen=True):
    """The period in which a fault was active."""

    fault: str
    since_us: Micros
    until_us: Micros


class RunCurves(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The course of one run. The requests of several ledgers are counted together.

    - `due` and `committed` count the requests in each slot of `slot_us`, from the start of the run. The last slot may
      be cut short. They are empty without load, and in a run with dates.
    - `quantiles_us` are the commit latencies at the ranks `list_quantile_ranks(committed_count)`. They cover the same
      requests as the metric, of which `pending_count` were still stuck at the end.
    - `downtime` has the periods that the metric counts; with several ledgers, those of the one that was down longest.
      `worst_office_downtime_us` is the greatest total of any office.
    - `at_crashed_office` counts the measured requests that were due at a crashed office. They are the majority of the
      requests at or above each statistic in `decided_by_crash`.
    """

    slot_us: Micros = 0
    due: tuple[int, ...] = ()
    committed: tuple[int, ...] = ()
    quantiles_us: tuple[Micros, ...] = ()
    committed_count: int = 0
    pending_count: int = 0
    faults: tuple[FaultPeriod, ...] = ()
    downtime: tuple[Window, ...] = ()
    at_crashed_office: int = 0
    decided_by_crash: tuple[str, ...] = ()
    worst_office_downtime_us: Micros | None = None


def list_quantile_ranks(count: int) -> list[int]:
    """List the distinct nearest ranks, from 1, of the percentiles 0 to 100. Up to 100 samples are thus all kept."""
    if not count:
        return []
    return list(dict.fromkeys(_find_rank(percent, count) for percent in range(101)))


def _find_rank(percent: int, count: int) -> int:
    return max(1, -(-percent * count // 100))


def record_curves(facts: RunFacts) -> RunCurves:
    """Record the course of a run whose metrics have been measured."""
    ledgers = list(facts.ledgers.values()) or [facts]
    latencies_us: list[Micros] = []
    crash_waits_us: list[Micros] = []
    open_waits_us: list[Micros] = []
    for ledger in ledgers:
        finished_us, unfinished_us = _list_latencies(ledger)
        latencies_us += finished_us
        open_waits_us += unfinished_us
        crash_waits_us += _list_waits_at_crashed_offices(ledger)
    latencies_us.sort()

    is_loaded = any(ledger.scenario.load for ledger in ledgers) and not facts.scenario.clock.is_dated
    slot_us = choose_slot_length(facts.scenario.duration_us) if is_loaded else 0
    due, committed = _count_per_slot(ledgers, slot_us, facts.end_us) if is_loaded else ((), ())
    spans = (span for ledger in ledgers for span in ledger.faults.spans)
    return RunCurves(
        slot_us=slot_us,
        due=due,
        committed=committed,
        quantiles_us=tuple(latencies_us[rank - 1] for rank in list_quantile_ranks(len(latencies_us))),
        committed_count=len(latencies_us),
        pending_count=len(open_waits_us),
        faults=tuple(dict.fromkeys(FaultPeriod(span.fault.id, span.from_us, span.until_us) for span in spans)),
        downtime=max(map(_list_downtime, ledgers), key=sum_window_lengths),
        at_crashed_office=len(crash_waits_us),
        decided_by_crash=_find_decided_statistics([*latencies_us, *open_waits_us], crash_waits_us),
        worst_office_downtime_us=max(map(_measure_worst_office, ledgers)),
    )


def _get_requests(ledger: RunFacts) -> RequestTracker:
    return get_request_tracker(ledger.result.folds)


def _list_latencies(ledger: RunFacts) -> tuple[list[Micros], list[Micros]]:
    """List the commit latencies after the warm-up, and the waits that the metric counts as lower bounds."""
    end_us = ledger.end_us
    waits = collect_waits(find_commit_time, _get_requests(ledger), end_us)
    return select_waits(waits, SampleFilter(((ledger.scenario.warm_up_us, end_us + 1),), end_us))


def _list_waits_at_crashed_offices(ledger: RunFacts) -> list[Micros]:
    """List the waits of the measured requests that were due while a crash kept their office down."""
    crashes = [span for span in ledger.faults.spans if span.fault.kind == "crash"]
    if not crashes:
        return []

    waits = collect_waits(find_commit_time, _get_requests(ledger), ledger.end_us)
    waits_us = []
    for wait in (*waits.finished, *waits.unfinished):
        is_down = any(wait.office in crash.targets and crash.is_active_at(wait.since) for crash in crashes)
        if is_down and wait.since >= ledger.scenario.warm_up_us:
            waits_us.append(wait.value)
    return waits_us


def _find_decided_statistics(all_waits_us: Sequence[Micros], some_waits_us: Sequence[Micros]) -> tuple[str, ...]:
    """Find the percentiles at or above which most of all waits are among `some_waits_us`."""
    if not some_waits_us:
        return ()

    waits_us = sorted(all_waits_us)
    statistics = []
    for statistic, percent in _PERCENT_BY_STATISTIC.items():
        threshold_us = waits_us[_find_rank(percent, len(waits_us)) - 1]
        tail_size = len(waits_us) - bisect_left(waits_us, threshold_us)
        if 2 * sum(wait_us >= threshold_us for wait_us in some_waits_us) > tail_size:
            statistics.append(statistic)
    return tuple(statistics)


def _count_per_slot(
    ledgers: Sequence[RunFacts], slot_us: Micros, end_us: Micros
) -> tuple[tuple[int, ...], tuple[int, ...]]:
    """Count the requests that were due in each slot, and those that their own office committed in it."""
    requests = [request for ledger in ledgers for request in _get_requests(ledger)]
    due_times = sorted(request.due_at for request in requests)
    commit_times = sorted(request.decided_at or 0 for request in requests if request.fate == "committed")

    starts = range(0, max(1, end_us), slot_us)
    slots = [(start, start + slot_us) for start in starts[:-1]]
    slots.append((starts[-1], end_us + 1))  # includes the run's last moment
    return tuple(count_per_window(due_times, slots)), tuple(count_per_window(commit_times, slots))


def _list_downtime(ledger: RunFacts) -> tuple[Window, ...]:
    """List the periods of downtime after the warm-up. They are searched for only if the metric found some."""
    if not any(measurement.name == "downtime" and measurement.value for measurement in ledger.result.measurements):
        return ()
    warm_up_us = ledger.scenario.warm_up_us
    periods = find_downtime(ledger.result.folds, ledger.end_us).periods
    return tuple((max(since, warm_up_us), until) for since, until in periods if until > warm_up_us)


def _measure_worst_office(ledger: RunFacts) -> Micros:
    """Measure the downtime, after the warm-up, of the office that had the most."""
    end_us = ledger.end_us
    after_warm_up = SampleFilter(((ledger.scenario.warm_up_us, end_us + 1),), end_us, clock=ledger.scenario.clock)
    accounts = (find_downtime(ledger.result.folds, end_us, office) for office in ledger.profiles)
    return max(int(read_downtime(account, "total", after_warm_up).value or 0) for account in accounts)
