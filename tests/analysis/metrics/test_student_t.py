"""Three to five runs get Student's t interval, which has its nominal coverage for normal values."""

import math
import random
from fractions import Fraction

import pytest

from ipchain.analysis.metrics.bootstrap import STUDENT_T, clip_interval, compute_precision
from ipchain.analysis.metrics.statistics import NoAnswer, Why
from ipchain.analysis.metrics.student_t import compute_critical_value
from ipchain.foundation.portable_math import arctan
from ipchain.foundation.random_streams import RandomStream
from tests.support.metrics.single_estimate import MEDIAN, compare_paired, compute_estimate

STREAM = RandomStream(1, "unused by Student's t")


@pytest.mark.slow
@pytest.mark.parametrize("runs", [3, 4, 5])
def test_the_interval_covers_the_mean_of_normal_values_in_95_of_a_hundred_experiments(runs):
    rng = random.Random(runs)
    experiments = 1500
    covered_count = 0
    for _ in range(experiments):
        interval = compute_estimate([round(rng.gauss(5000, 1000)) for _ in range(runs)], STREAM).interval
        covered_count += interval.low <= 5000 <= interval.high
    assert covered_count / experiments == pytest.approx(0.95, abs=0.017)  # three standard errors


def test_the_interval_is_the_mean_plus_or_minus_t_standard_errors():
    interval = compute_estimate([0.25, 0.5, 0.75], STREAM).interval
    margin = 4.302653 * 0.25 / math.sqrt(3)
    assert (interval.low, interval.high) == pytest.approx((0.5 - margin, 0.5 + margin))
    assert (interval.method, interval.resamples) == (STUDENT_T, 0)


@pytest.mark.slow
@pytest.mark.parametrize("confidence", ["0.5", "0.8", "0.9", "0.95", "0.99", "0.999"])
def test_critical_values_equal_those_of_scipy(confidence):
    stats = pytest.importorskip("scipy.stats")
    for degrees_of_freedom in range(1, 12):
        expected = stats.t.ppf((1 + float(confidence)) / 2, degrees_of_freedom)
        assert compute_critical_value(Fraction(confidence), degrees_of_freedom) == pytest.approx(expected, rel=1e-9)


@pytest.mark.parametrize("x", [0.0, 1e-9, 0.3, 1.0, -2.5, 700.0])
def test_the_portable_arctangent_equals_that_of_the_platform(x):
    assert arctan(x) == pytest.approx(math.atan(x), rel=1e-14)


def test_a_median_of_few_runs_has_no_interval():
    assert compute_estimate([1, 2, 4], STREAM, MEDIAN).interval == NoAnswer(Why.TOO_FEW, 3)


def test_few_pairs_have_an_interval_even_if_some_do_not_differ():
    interval = compare_paired({1: 5, 2: 7, 3: 9}, {1: 5, 2: 7, 3: 6}, STREAM).difference.interval
    assert interval.low < 0 < interval.high


def test_clipping_keeps_the_interval_within_the_range_and_around_the_mean():
    estimate = compute_estimate([0.1, 0.5, 0.9], STREAM)
    clipped = clip_interval(estimate, 0, 1).interval
    assert (clipped.low, clipped.high) == (0, 1)
    assert clip_interval(estimate, None, None) == clip_interval(estimate, 1, 0) == estimate


def test_the_forecast_of_more_runs_allows_for_the_falling_critical_value():
    # With a deviation of 10 % of the mean, 18 runs are the fewest for 5 %: 2.110 * 10 / sqrt(18) = 4.97.
    assert compute_precision(compute_estimate([90, 100, 110], STREAM)).more_runs == 15
    assert compute_precision(compute_estimate([999, 1000, 1001], STREAM)).more_runs == 0


def test_a_mean_of_zero_has_an_interval_but_no_relative_precision():
    estimate = compute_estimate([-1, 0, 1], STREAM)
    assert estimate.interval.low == -estimate.interval.high
    assert compute_precision(estimate) == NoAnswer(Why.AROUND_ZERO, 3)
