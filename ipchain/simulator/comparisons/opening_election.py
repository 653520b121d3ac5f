"""Keeps the election at the start of a run from distorting a comparison of models.

Raft begins with an election, while the other models begin with a configured leader. A real network elects its first
leader once, but a short run would charge Raft for that election every time.
"""

from dataclasses import replace
from functools import partial

from msgspec import structs

from ipchain.analysis.metrics.leadership import Leadership
from ipchain.analysis.metrics.metric import Measurement, SampleFilter, build_measurement
from ipchain.analysis.metrics.requests import RequestTracker
from ipchain.analysis.metrics.table import build_metric
from ipchain.foundation.names import Micros
from ipchain.scenario.sections.metric_words import METRICS
from ipchain.simulator.comparisons.finished_runs import FinishedRun
from ipchain.simulator.runner import Result


def select_readings(run: FinishedRun, *, omits_election: bool) -> FinishedRun:
    """Keep one of a cached run's two sets of readings. It has both, so that adding a second model needs no rerun."""
    if omits_election and run.after_opening_election is not None:
        run = structs.replace(run, **structs.asdict(run.after_opening_election))
    return structs.replace(run, omits_opening_election=omits_election, after_opening_election=None)


def omit_opening_election(result: Result) -> Result:
    """Measure the time without a leader from the first leader on. A ledger that never had one keeps its value."""
    if result.parts:
        return replace(result, parts={name: omit_opening_election(part) for name, part in result.parts.items()})

    measurements = tuple(
        _measure_after_first_leader(result, measurement) if measurement.name == "time_without_leader" else measurement
        for measurement in result.measurements
    )
    return replace(result, measurements=measurements)


def _measure_after_first_leader(result: Result, measurement: Measurement) -> Measurement:
    start_us = max(result.scenario.warm_up_us, _find_first_leader_us(result))
    end_us = result.ended_at_us
    metric = build_metric(measurement.name, result.folds)
    compute = partial(metric.read, sample_filter=SampleFilter(((start_us, end_us + 1),), end_us))
    return build_measurement(METRICS[measurement.name], compute, measurement.detail)


def measure_wait_for_first_leader(ledger: Result) -> Micros:
    """Return the longest time that a request after the warm-up waited for the first leader; 0 if none did."""
    first_leader_us = _find_first_leader_us(ledger)
    warm_up_us = ledger.scenario.warm_up_us
    if first_leader_us <= warm_up_us:
        return 0
    requests = ledger.folds.get_filled(RequestTracker, ledger.trace.compact)
    waits_us = (first_leader_us - request.due_at for request in requests if request.due_at >= warm_up_us)
    return max((0, *waits_us))


def _find_first_leader_us(ledger: Result) -> Micros:
    """Find when the first leader was chosen; 0 if there never was one."""
    tenures = ledger.folds.get_filled(Leadership, ledger.trace.compact).tenures
    return tenures[0].since if tenures else 0
