"""Bootstrap intervals: against scipy, on samples that have none, and how often they cover the truth. Efron 1987."""

from fractions import Fraction
from math import comb

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ipchain.analysis.metrics.bootstrap import (
    CONFIDENCE,
    MEAN,
    compute_acceleration,
    compute_bca_levels,
    compute_percentile_levels,
    compute_precision,
    compute_student_quantile,
    estimate_means,
    select_interval_scores,
)
from ipchain.analysis.metrics.statistics import NoAnswer, Why, scale_to_integers
from ipchain.errors import InvariantViolation
from ipchain.foundation.random_streams import RandomStream
from ipchain.scenario.driver.distributions import build_exponential_table, build_normal_table, build_uniform_table
from tests.support.metrics.oracle_statistics import DIFFERENCES, EVEN, RESAMPLES, SCIPY, SKEWED, TENTHS
from tests.support.metrics.single_estimate import MEDIAN, compute_estimate, score_resamples

SAMPLES = {"SKEWED": SKEWED, "EVEN": EVEN, "TENTHS": TENTHS, "DIFFERENCES": DIFFERENCES}

FIGURE = st.one_of(
    st.integers(-3, 3), st.integers(-(2**90), 2**90), st.fractions(-1, 1, max_denominator=10**6), st.just(2**64 - 1)
)


def dice(name="test"):
    return RandomStream(1, name)


# ---- scipy --------------------------------------------------------------------------------------


@pytest.mark.parametrize("name", ["SKEWED", "TENTHS", "DIFFERENCES"])
def test_corrected_levels_and_acceleration_are_scipys_for_the_same_resamples(name):
    whole, _ = scale_to_integers(SAMPLES[name])
    scores = score_resamples(whole, dice("oracle"), MEAN, RESAMPLES)
    low, high, pace = SCIPY[f"bca({name})"]

    assert compute_bca_levels(whole, scores, MEAN, compute_percentile_levels(CONFIDENCE)) == pytest.approx(
        (low, high), rel=1e-12
    )
    assert compute_acceleration(whole, MEAN) == pytest.approx(pace, rel=1e-12)


@pytest.mark.slow
@pytest.mark.parametrize(("name", "method"), [("SKEWED", "BCa"), ("SKEWED", "percentile"), ("EVEN", "BCa")])
def test_intervals_are_those_of_scipy_with_many_resamples(name, method):
    """Scipy has 400,000 resamples of its own; ours are 10,000, so the ends may differ by a few hundredths."""
    found = compute_estimate(SAMPLES[name], dice(), method=method, widened=False).interval
    low, high = SCIPY[f"bootstrap({name}, '{method}')"]

    assert (float(found.low), float(found.high)) == pytest.approx((low, high), abs=0.025 * (high - low))


@pytest.mark.slow
def test_a_percentile_interval_labelled_bca_would_be_seen():
    """A planted fault. On a skewed sample the two differ by far more than the tolerance above."""
    bca = compute_estimate(SKEWED, dice(), widened=False).interval
    planted = compute_estimate(SKEWED, dice(), method="percentile", widened=False).interval
    low, high = SCIPY["bootstrap(SKEWED, 'BCa')"]

    assert (bca.method, planted.method) == ("BCa", "percentile")
    assert (float(planted.low), float(planted.high)) != pytest.approx((low, high), abs=0.025 * (high - low))
    assert planted.high < bca.high
    assert planted.low < bca.low


@pytest.mark.parametrize(("p", "freedom"), [(0.025, 9), (0.025, 29), (0.005, 29)])
def test_students_t_is_scipys(p, freedom):
    assert compute_student_quantile(p, freedom) == pytest.approx(SCIPY[f"stats.t.ppf({p}, {freedom})"], rel=2e-5)


def test_widened_levels_are_those_of_students_t_and_the_lost_degree():
    kept = SCIPY["stats.norm.cdf(np.sqrt(30 / 29) * stats.t.ppf(0.025, 29))"]

    assert compute_percentile_levels(CONFIDENCE, 30) == pytest.approx((kept, 1 - kept), rel=1e-5)
    assert compute_percentile_levels(CONFIDENCE) == (0.025, 0.975)


# ---- resampling ---------------------------------------------------------------------------------


def test_resampling_in_blocks_is_resampling_run_by_run():
    """The definition: 16-bit numbers in order, those of an incomplete last round dropped, remainder picks the run."""
    stream, fair = dice(), 65_536 - 65_536 % 7
    values = (3, 1, 4, 1, 5, 9, 2)
    expected = []
    for _ in range(600):
        row = []
        while len(row) < 7:
            (word,) = stream.take16(1)
            if word < fair:
                row.append(values[word % 7])
        expected.append(sum(row))

    assert score_resamples(values, dice(), MEAN, 600) == sorted(expected)


@pytest.mark.slow
@settings(max_examples=20, deadline=None)
@given(st.integers(2, 9).flatmap(lambda size: st.lists(st.lists(FIGURE, min_size=size, max_size=size), min_size=1)))
def test_figures_resampled_together_have_the_intervals_they_have_alone(samples):
    """Numbers of very different size, with denominators, below zero, all alike, or too few."""
    alone = tuple(compute_estimate(values, dice(), resamples=300) for values in samples)

    assert estimate_means(samples, dice(), resamples=300) == alone


def test_only_figures_of_equally_many_runs_are_resampled_together():
    with pytest.raises(InvariantViolation, match="samples-of-the-same-runs"):
        estimate_means([(1, 2, 3), (1, 2, 3, 4)], dice())


@pytest.mark.slow
def test_every_run_is_picked_equally_often():
    """Chi-square with 29 degrees: above 58 once in a thousand."""
    picks = [0] * 30
    values = [1 << (16 * run) for run in range(30)]
    for total in score_resamples(values, dice(), MEAN, 10_000):
        for run in range(30):
            picks[run] += total >> (16 * run) & 0xFFFF

    assert sum(picks) == 300_000
    assert sum((count - 10_000) ** 2 / 10_000 for count in picks) < 58


def test_resampled_totals_follow_the_binomial_they_must():
    """Of 0 and 1 alike, the total of ten is binomial: each count within four standard deviations."""
    totals = score_resamples([0, 1] * 5, dice(), MEAN, 10_000)
    for total in range(11):
        share = comb(10, total) / 1024
        assert abs(totals.count(total) - 10_000 * share) < 4 * (10_000 * share * (1 - share)) ** 0.5 + 1


def test_ranks_leave_out_as_many_resamples_below_as_above():
    scores = list(range(1, 10_000))

    assert select_interval_scores(scores, (0.025, 0.975)) == (250, 9750)
    assert select_interval_scores(list(range(1, 201)), (0.025, 0.975)) == (5, 196)
    assert select_interval_scores(scores, (0.0, 1.0)) == (1, 9999)


@pytest.mark.slow
@settings(max_examples=30, deadline=None)
@given(
    st.lists(st.integers(-100, 100), min_size=6, max_size=12).filter(lambda values: len(set(values)) > 1),
    st.sampled_from([MEAN, MEDIAN]),
    st.fractions(Fraction(1, 50), 50, max_denominator=50),
    st.integers(-20, 20),
)
def test_another_unit_or_origin_moves_the_interval_and_nothing_else(values, statistic, factor, shift):
    plain = compute_estimate(values, dice(), statistic, resamples=200).interval
    moved = compute_estimate([factor * value + shift for value in values], dice(), statistic, resamples=200).interval

    if isinstance(plain, NoAnswer):
        assert moved == plain
    else:
        assert (moved.low, moved.high) == (factor * plain.low + shift, factor * plain.high + shift)


@pytest.mark.slow
def test_a_median_lies_between_numbers_that_were_seen():
    found = compute_estimate(SKEWED, dice(), MEDIAN)

    assert found.value == 15
    assert {found.interval.low, found.interval.high} <= set(SKEWED)
    assert found.interval.low <= 15 <= found.interval.high


@pytest.mark.slow
def test_more_confidence_and_widening_make_wider_intervals():
    narrow = compute_estimate(SKEWED, dice(), widened=False).interval
    sure = compute_estimate(SKEWED, dice(), confidence=Fraction(99, 100), widened=False).interval
    wide = compute_estimate(SKEWED, dice()).interval

    assert sure.low < narrow.low < narrow.high < sure.high
    assert wide.low < narrow.low < narrow.high < wide.high
    assert (narrow.widened, wide.widened) == (False, True)


@pytest.mark.slow
def test_the_bits_of_an_interval_are_kept():
    """Any change of drawing, sums or ranks shows here. A change on purpose writes these anew and says why."""
    plain, usual = compute_estimate(SKEWED, dice(), widened=False).interval, compute_estimate(SKEWED, dice()).interval

    assert (plain.low, plain.high) == (Fraction(254, 15), Fraction(458, 15))
    assert (usual.low, usual.high) == (Fraction(167, 10), Fraction(937, 30))


# ---- no interval --------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("values", "why", "value"),
    [
        ([], Why.TOO_FEW, None),
        ([4], Why.TOO_FEW, 4),
        ([4, 6], Why.TOO_FEW, 5),
        ([4, 4], Why.TOO_FEW, 4),
        ([4] * 30, Why.ALL_EQUAL, 4),
        ([4, 4, 4], Why.ALL_EQUAL, 4),
        ([0.1] * 6, Why.ALL_EQUAL, Fraction(0.1)),
    ],
)
def test_samples_without_an_interval_say_why(values, why, value):
    found = compute_estimate(values, dice())

    assert found.interval == NoAnswer(why, len(values))
    assert found.value == value


@pytest.mark.parametrize(("per_cent", "runs"), [(50, 6), (90, 6), (95, 6), (99, 8)])
def test_the_bootstrap_needs_six_runs_and_so_many_that_their_range_reaches_its_confidence(per_cent, runs):
    def find_interval(count):
        return compute_estimate(range(count), dice(), confidence=Fraction(per_cent, 100), resamples=200).interval

    assert find_interval(runs - 1).method == "student-t"
    assert find_interval(runs).method == "BCa"


def test_an_estimate_beyond_all_its_resamples_has_no_bca_interval():
    """With one resample, the estimate lies above it or below it."""
    assert compute_estimate([1, 2, 4, 8, 16, 32], dice(), resamples=1).interval == NoAnswer(Why.BEYOND_RESAMPLES, 6)


def test_a_confidence_that_skewness_does_not_allow_has_no_bca_interval():
    values = [0] * 29 + [1000]
    scores = score_resamples(values, dice(), MEAN, 1000)

    assert (
        compute_bca_levels(values, scores, MEAN, compute_percentile_levels(Fraction(999_999_999_999, 10**12)))
        == Why.TOO_SKEWED
    )


def test_leaving_out_a_run_that_never_matters_does_not_accelerate():
    assert compute_acceleration([5, 5, 5, 5, 5, 9], MEDIAN) == 0.0


def test_what_makes_no_sense_is_refused():
    with pytest.raises(InvariantViolation, match="confidence-in-range"):
        compute_estimate([1, 2, 3], dice(), confidence=Fraction(1))
    with pytest.raises(InvariantViolation, match="can-resample"):
        compute_estimate([1, 2, 3], dice(), resamples=0)
    with pytest.raises(InvariantViolation, match="can-resample"):
        compute_estimate(range(65_537), dice())
    with pytest.raises(InvariantViolation, match="target-above-zero"):
        compute_precision(compute_estimate([1, 2, 3], dice()), Fraction(0))


# ---- how many more ------------------------------------------------------------------------------


@pytest.mark.slow
def test_more_runs_grow_with_the_square_of_the_width():
    found = compute_estimate(SKEWED, dice())
    told = compute_precision(found)
    half = (found.interval.high - found.interval.low) / 2

    assert told.relative_half_width == half / Fraction(43, 2)
    assert 30 + told.more_runs - 1 < 30 * (told.relative_half_width / Fraction(5, 100)) ** 2 <= 30 + told.more_runs
    assert compute_precision(found, told.relative_half_width).more_runs == 0
    assert compute_precision(found, told.relative_half_width / 2).more_runs == 90


@pytest.mark.slow
def test_so_many_more_runs_do_bring_the_width_near_the_target():
    stream = dice("synthetic")
    runs = [200_000 + build_normal_table()[word] for word in stream.take16(30)]
    told = compute_precision(compute_estimate(runs, dice(), resamples=2000))
    runs += [200_000 + build_normal_table()[word] for word in stream.take16(told.more_runs)]

    assert told.more_runs > 30
    assert compute_precision(compute_estimate(runs, dice(), resamples=2000)).relative_half_width < Fraction(65, 1000)


def test_nothing_is_relative_to_zero_or_to_an_interval_that_is_not_there():
    assert compute_precision(compute_estimate([-1, 0, 1] * 2, dice())) == NoAnswer(Why.AROUND_ZERO, 6)
    assert compute_precision(compute_estimate([2] * 6, dice())) == NoAnswer(Why.ALL_EQUAL, 6)


# ---- coverage -----------------------------------------------------------------------------------

TABLES = {"normal": build_normal_table, "uniform": build_uniform_table, "exponential": build_exponential_table}
TRIALS = 2_000
FEWER_RESAMPLES = 1_000
"""Instead of 10,000, for speed."""


def resampled_at_once(values, stream, resamples):
    """What `score_resamples` gives for the mean, by numpy: a tenth of the work. Held against it in every shape."""
    import numpy as np

    size = len(values)
    words = np.array(stream.take16(resamples * size + 4_096), dtype=np.int64)
    fair = words[words < 65_536 - 65_536 % size][: resamples * size]
    return np.sort(np.array(values)[fair % size].reshape(resamples, size).sum(axis=1)).tolist()


def coverage(shape, runs):
    """In how many of 2,000 experiments BCa, plain and widened, holds the mean of the table that runs are drawn from.

    Both are cut from the same draws, by the steps of `compute_estimate`, which is asked itself in the first experiment.
    """
    table = TABLES[shape]()
    truth = Fraction(runs * sum(table), len(table))
    stream = RandomStream(7, f"synthetic:{shape}")
    covered = {False: 0, True: 0}
    for trial in range(TRIALS):
        values = [table[word] for word in stream.take16(runs)]
        scores = resampled_at_once(values, RandomStream(trial, "bootstrap"), FEWER_RESAMPLES)
        if trial < 10:
            assert scores == score_resamples(values, RandomStream(trial, "bootstrap"), MEAN, FEWER_RESAMPLES)
        for widened in covered:
            plain = compute_percentile_levels(CONFIDENCE, runs if widened else None)
            low, high = select_interval_scores(scores, compute_bca_levels(values, scores, MEAN, plain))
            covered[widened] += low <= truth <= high
            if not trial:
                whole = compute_estimate(
                    values, RandomStream(0, "bootstrap"), widened=widened, resamples=FEWER_RESAMPLES
                ).interval
                assert (whole.low * runs, whole.high * runs) == (low, high)
    return {widened: count / TRIALS for widened, count in covered.items()}


@pytest.mark.slow
@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize(
    ("shape", "run_count", "min_coverage"),
    [
        ("exponential", 6, 0.89),
        ("normal", 6, 0.92),
        ("uniform", 6, 0.92),
        *((shape, 30, 0.935) for shape in ("exponential", "normal", "uniform")),
    ],
)
def test_intervals_have_the_documented_coverage_and_skewed_ones_only_if_widened(shape, run_count, min_coverage):
    found = coverage(shape, run_count)
    assert min_coverage <= found[True] <= 0.965
    if run_count == 30:
        assert 0.915 <= found[False] < 0.935 if shape == "exponential" else 0.935 <= found[False] <= 0.965
