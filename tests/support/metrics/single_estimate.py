"""Estimates one metric by resampling it alone. The product resamples all metrics of a cell together."""

from ipchain.analysis.metrics import bootstrap
from ipchain.analysis.metrics.bootstrap import CONFIDENCE, MEAN, RESAMPLES, Statistic
from ipchain.analysis.metrics.paired_difference import build_comparison, pair_by_seed
from ipchain.analysis.metrics.statistics import scale_to_integers

MEDIAN = Statistic("median", lambda values: sorted(values)[(len(values) - 1) // 2], is_scaled_by_size=False)


def score_resamples(values, stream, statistic, resamples):
    return sorted(map(statistic.score, bootstrap._draw_resamples(values, stream, resamples)))


def compute_estimate(
    values, stream, statistic=MEAN, *, method="BCa", widened=True, confidence=CONFIDENCE, resamples=RESAMPLES
):
    bootstrap._check_arguments(len(values), confidence, resamples)
    integers, scale = scale_to_integers(values)
    can_resample = bootstrap._can_resample(integers, confidence)
    scores = score_resamples(integers, stream, statistic, resamples) if can_resample else ()
    return bootstrap._build_estimate(integers, scale, statistic, scores, method, widened=widened, confidence=confidence)


def compare_paired(cell, baseline, stream, *, confidence=CONFIDENCE, **options):
    """Both map a seed to the run's value. The interval draws from the stream first, then the test, if it must."""
    pairs = pair_by_seed(cell, baseline)
    (difference,) = bootstrap.estimate_means([pairs.differences], stream, confidence=confidence, **options)
    return build_comparison(pairs, difference, stream, confidence)
