"""Our statistics and scipy's, side by side on samples drawn anew."""

from fractions import Fraction
from itertools import product

import pytest

from ipchain.analysis.metrics.binomial import BinomialCount, compute_bounds
from ipchain.analysis.metrics.bootstrap import (
    CONFIDENCE,
    MEAN,
    compute_acceleration,
    compute_bca_levels,
    compute_percentile_levels,
)
from ipchain.analysis.metrics.paired_difference import run_sign_flip_test
from ipchain.analysis.metrics.statistics import quantile, scale_to_integers, summarise_runs
from ipchain.foundation.random_streams import RandomStream
from tests.support.metrics.single_estimate import score_resamples

pytestmark = pytest.mark.slow

SAMPLES = 20


@pytest.fixture(scope="module")
def stats():
    return pytest.importorskip("scipy.stats")


@pytest.fixture(scope="module")
def np():
    return pytest.importorskip("numpy")


def drawn(number):
    """Three to forty whole numbers, some alike."""
    stream = RandomStream(number, "oracle")
    return [stream.below(200) - 60 for _ in range(3 + stream.below(38))]


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("number", range(SAMPLES))
def test_estimates_are_numpys(number, np):
    values = drawn(number)
    found = summarise_runs(values)

    assert float(found.mean) == pytest.approx(np.mean(values), rel=1e-12)
    assert found.standard_deviation == pytest.approx(np.std(values, ddof=1), rel=1e-12)
    for per_cent in (5, 25, 50, 90, 95):
        assert quantile(values, per_cent) == np.quantile(values, per_cent / 100, method="inverted_cdf")


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("number", range(SAMPLES))
def test_corrected_levels_are_scipys_for_the_same_resamples(number, stats, np):
    whole, _ = scale_to_integers(drawn(number))
    scores = score_resamples(whole, RandomStream(number, "draws"), MEAN, 500)
    sample, made = (np.array(whole, dtype=float),), np.array(scores, dtype=float)
    low, high, pace = stats._resampling._bca_interval(sample, np.sum, -1, 0.025, made, None, np)

    assert compute_bca_levels(whole, scores, MEAN, compute_percentile_levels(CONFIDENCE)) == pytest.approx(
        (low, high), rel=1e-9
    )
    assert compute_acceleration(whole, MEAN) == pytest.approx(float(np.ravel(pace)[0]), rel=1e-9, abs=1e-12)


@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(("runs", "word"), [*product((7, 30, 120), ("less", "greater", "two-sided"))])
def test_exact_bounds_are_scipys(runs, word, stats):
    ours = {"less": "at most", "greater": "at least", "two-sided": "both"}[word]
    for happened in (0, 1, runs // 3, runs - 1, runs):
        found = compute_bounds(BinomialCount(happened, runs), ours)
        told = stats.binomtest(happened, runs, alternative=word).proportion_ci(0.95, method="exact")

        assert (float(found.low), float(found.high)) == pytest.approx((told.low, told.high), abs=1e-9)


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("number", range(SAMPLES))
def test_sign_flips_are_scipys(number, stats, np):
    values = drawn(number)[:10]
    found = stats.permutation_test((values,), np.sum, permutation_type="samples", n_resamples=np.inf)

    assert float(run_sign_flip_test(values, RandomStream(0, "unused")).p) == pytest.approx(found.pvalue, rel=1e-12)


def test_a_planted_fault_would_be_seen(np):
    """The deviation of n below instead of n - 1 is off by more than the tolerance, also for forty values."""
    values = drawn(3)

    assert summarise_runs(values).standard_deviation != pytest.approx(np.std(values), rel=1e-12)
    assert compute_bounds(BinomialCount(0, 30)).high != Fraction(1, 10)
