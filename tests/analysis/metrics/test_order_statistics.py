"""The interval of a median has its coverage whatever the distribution, and outliers follow Tukey's outer fences."""

from fractions import Fraction
from itertools import product
from math import comb

import pytest

from ipchain.analysis.metrics.order_statistics import (
    count_median_runs,
    estimate_median,
    find_interval_rank,
    find_outlying_seeds,
)
from ipchain.analysis.metrics.statistics import NoAnswer, Why


def compute_coverage(run_count, rank):
    return Fraction(sum(comb(run_count, below) for below in range(rank, run_count - rank + 1)), 2**run_count)


@pytest.mark.parametrize("confidence", [Fraction(1, 2), Fraction(95, 100), Fraction(31, 32), Fraction(99, 100)])
def test_the_interval_is_the_narrowest_that_reaches_the_confidence(confidence):
    for run_count in range(count_median_runs(confidence), 41):
        rank = find_interval_rank(run_count, confidence)
        assert rank >= 1
        assert compute_coverage(run_count, rank + 1) < confidence <= compute_coverage(run_count, rank)


@pytest.mark.parametrize(("run_count", "low", "high"), [(6, 1, 6), (9, 2, 8), (10, 2, 9), (30, 10, 21), (100, 40, 61)])
def test_the_median_lies_midway_between_the_ranks_of_its_interval(run_count, low, high):
    estimate = estimate_median(range(run_count, 0, -1))
    assert (estimate.interval.low, estimate.interval.high) == (low, high)
    assert estimate.value == Fraction(run_count + 1, 2)


@pytest.mark.parametrize(("run_count", "per_cent"), [(0, 95), (5, 95), (5, 80), (7, 99)])
def test_too_few_runs_for_the_level_give_no_interval(run_count, per_cent):
    assert estimate_median(range(run_count), Fraction(per_cent, 100)).interval == NoAnswer(Why.TOO_FEW, run_count)


def test_equal_runs_give_their_value_as_the_interval():
    estimate = estimate_median([7] * 6)
    assert (estimate.interval.low, estimate.value, estimate.interval.high) == (7, 7, 7)


@pytest.mark.slow
def test_ties_do_not_lower_the_coverage():
    intervals = [estimate_median(sample).interval for sample in product((1, 2, 50), repeat=6)]
    assert sum(interval.low <= 2 <= interval.high for interval in intervals) >= 0.95 * len(intervals)


def test_outliers_lie_beyond_the_fences_and_the_farthest_comes_first():
    ordinary_runs = dict(enumerate([10, 10, 11, 11, 11, 12, 12], 1))  # quartiles of 10 and 12 give fences of 4 and 18
    assert find_outlying_seeds(ordinary_runs | {8: 4, 9: 18}) == ()
    assert find_outlying_seeds(ordinary_runs | {8: 3, 9: 90}) == (9, 8)


def test_equal_runs_and_five_runs_have_no_outliers():
    assert find_outlying_seeds(dict.fromkeys(range(6), 7)) == ()
    assert find_outlying_seeds(dict(enumerate([1, 1, 1, 1, 90]))) == ()
