"""Each metric gives the values that follow from a scenario's settings.

The scenarios and their derivations are in `metric_calibrations` and `interop_calibrations`.
"""

from fractions import Fraction
from functools import cache

import pytest

import ipchain
from ipchain.analysis.metrics import packets, table
from ipchain.analysis.metrics.identities import IdentityMetrics
from ipchain.analysis.metrics.interop_metrics import PASS_RATE_METRICS
from ipchain.analysis.metrics.metric import Folds, Reading
from ipchain.analysis.metrics.usage import attach_meters
from ipchain.scenario.sections.metric_words import ALL_METRICS, LINK_METRICS, METRICS, REGISTRY_METRICS
from tests.support.metrics.interop_calibrations import INTEROP_CALIBRATIONS
from tests.support.metrics.metric_calibrations import BASE_SCENARIO, CONSENSUS_CALIBRATIONS, FILES

CALIBRATIONS = (*CONSENSUS_CALIBRATIONS, *INTEROP_CALIBRATIONS)
each_calibration = pytest.mark.parametrize("calibration", CALIBRATIONS, ids=lambda calibration: calibration.metric)


@pytest.fixture(scope="module")
def run():
    """Run the base scenario with some overrides. The tests share the runs."""

    @cache
    def run_once(overrides):
        return ipchain.run(ipchain.load_text(BASE_SCENARIO, files=FILES, overrides=overrides))

    yield run_once
    run_once.cache_clear()


def find_value(measurements, name, stat):
    """Find the statistic of a metric, or its default statistic if it has no such one."""
    measurement = next(measurement for measurement in measurements if measurement.name == name)
    return measurement.stats.get(stat, measurement.value)


def passes(calibration, values):
    """Return whether these values, one for each case, are the expected ones."""
    return all(
        value is not None and abs(value - case.expected) <= calibration.tolerance
        for case, value in zip(calibration.cases, values, strict=True)
    )


def test_every_metric_has_a_calibration():
    required = set(ALL_METRICS)
    assert required - {calibration.metric for calibration in CALIBRATIONS} == set()


def test_every_calibration_has_a_declared_statistic_and_a_tolerance_far_below_its_difference():
    for calibration in CALIBRATIONS:
        assert calibration.stat in ALL_METRICS[calibration.metric].stats, calibration.metric
        difference = abs(calibration.first.expected - calibration.second.expected)
        assert 10 * calibration.tolerance < difference, calibration.metric


@pytest.mark.slow
@each_calibration
def test_a_metric_has_the_values_that_follow_from_the_settings(run, calibration):
    results = [run(case.overrides) for case in calibration.cases]
    values = [find_value(result.measurements, calibration.metric, calibration.stat) for result in results]
    assert passes(calibration, values), f"expected {[str(case.expected) for case in calibration.cases]}"
    assert {result.verdict for result in results} == {"holds"}


@pytest.mark.slow
@pytest.mark.sampled_in_ci(5)
@each_calibration
def test_the_irrelevant_change_moves_another_metric(run, calibration):
    before, _, after = (run(case.overrides).measurements for case in calibration.cases)
    assert [measurement.stats for measurement in before] != [measurement.stats for measurement in after]


@pytest.mark.slow
@each_calibration
def test_no_other_metric_of_the_same_unit_passes_a_calibration(run, calibration):
    """So a rule under the wrong name is caught. Without exchanges between offices, the pass rates are availability."""
    results = [run(case.overrides) for case in calibration.cases]
    unit = ALL_METRICS[calibration.metric].unit
    for name in results[0].metrics:
        if name == calibration.metric or ALL_METRICS[name].unit != unit:
            continue
        if calibration.metric == "availability" and name in PASS_RATE_METRICS:
            continue
        values = [find_value(result.measurements, name, calibration.stat) for result in results]
        assert not passes(calibration, values), name


def plant_bug(monkeypatch, name, distort):
    """Make the metric's rule pass each of its values through `distort`."""

    def wrap(rule):
        def compute_distorted(*arguments, **keywords):
            reading = Reading(*rule(*arguments, **keywords))
            return reading if reading.value is None else reading._replace(value=distort(reading.value))

        return compute_distorted

    if name in REGISTRY_METRICS:
        monkeypatch.setattr(IdentityMetrics, "compute_statistic", wrap(IdentityMetrics.compute_statistic))
    elif name in packets.PROPAGATION_RULES:
        monkeypatch.setitem(packets.PROPAGATION_RULES, name, wrap(packets.PROPAGATION_RULES[name]))
    elif name in LINK_METRICS:
        monkeypatch.setattr(packets, "compute_packet_metric", wrap(packets.compute_packet_metric))
    else:
        build_rule = table.RULES[name]
        monkeypatch.setitem(table.RULES, name, lambda folds: wrap(build_rule(folds)))


def measure_again(result, name):
    """Measure a metric from the trace of a finished run, under the rules that are now in force."""
    scenario = result.scenario.value
    if name in LINK_METRICS:
        return packets.measure_links(scenario, result.trace.compact)
    folds = attach_meters(Folds(scenario), result.trace)
    return table.measure_run(scenario, result.trace.compact, folds, in_detail=False, skipped=set(METRICS) - {name})


@pytest.mark.slow
@each_calibration
@pytest.mark.parametrize("bug", ["none", "a tenth too high", "a tenth too low", "constant"])
def test_a_calibration_fails_exactly_if_a_bug_is_planted_in_the_rule(run, monkeypatch, calibration, bug):
    distortions = {
        "none": lambda value: value,
        "a tenth too high": lambda value: value * Fraction(11, 10),
        "a tenth too low": lambda value: value * Fraction(9, 10),
        "constant": lambda _value: Fraction(calibration.first.expected),
    }
    results = [run(case.overrides) for case in calibration.cases]  # before the bug, because the runs are shared

    name = calibration.metric
    plant_bug(monkeypatch, name, distortions[bug])
    values = [find_value(measure_again(result, name), name, calibration.stat) for result in results]
    assert passes(calibration, values) == (bug == "none")


@pytest.mark.slow
@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("protocol", ["hub", "pbft", "hotstuff", "tendermint", "authority"])
def test_a_leader_that_restarts_before_it_is_replaced_is_no_leader_change(run, protocol):
    """Raft is left out: its leader restarts as a follower."""
    result = run((f"consensus.protocol={protocol}", "faults=[{at: 2 s, for: 100 ms, crash: leader}]"))
    assert result.metrics["time_without_leader"].total == 100_000
    assert result.metrics["leader_changes"].total == 0
