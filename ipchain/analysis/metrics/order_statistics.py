"""The median over runs with its distribution-free confidence interval, and the outliers that a median hides.

Each run lies below the true median with a probability of at most one half, and likewise above it. So the interval
between two ranks has at least a binomial coverage, whatever the distribution of the runs. Ties only raise it.

Outliers are the values beyond Tukey's outer fences.
"""

from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Final

from ipchain.analysis.metrics.bootstrap import CONFIDENCE, ORDER_STATISTICS, Estimate, Interval, count_runs_needed
from ipchain.analysis.metrics.statistics import NoAnswer, Number, Why, to_fractions
from ipchain.errors import invariant

MIN_RUNS: Final = 6
"""Fewer runs get neither an interval, at any confidence level, nor outliers."""

FENCE_FACTOR: Final = 3
"""The distance of a fence from its quartile, in interquartile ranges. Tukey's 1.5 would often flag ordinary runs."""


def count_median_runs(confidence: Fraction) -> int:
    """Count the fewest runs whose median has an interval: six up to 95 % confidence, eight for 99 %."""
    return max(MIN_RUNS, count_runs_needed(confidence))


def compute_sample_median(values: Sequence[Number]) -> Fraction:
    """Compute the middle value, or the midpoint of the middle two. There must be a value.

    Unlike the nearest rank of `statistics.median`, it is not biased downwards for an even number of values.
    """
    ascending = sorted(to_fractions(values))
    return (ascending[(len(values) - 1) // 2] + ascending[len(values) // 2]) / 2


def find_interval_rank(run_count: int, confidence: Fraction) -> int:
    """Find the greatest k for which the k-th lowest and the k-th highest run enclose the median at this confidence.

    The interval misses if fewer than k runs lie on one side of the median. Return 0 if even the range misses too often.
    """
    max_outcomes = (1 - confidence) / 2 * 2**run_count
    rank = 0
    coefficient = 1
    outcomes = 1
    while outcomes <= max_outcomes:
        coefficient = coefficient * (run_count - rank) // (rank + 1)
        outcomes += coefficient
        rank += 1
    return rank


def estimate_median(values: Sequence[Number], confidence: Fraction = CONFIDENCE) -> Estimate:
    """Estimate the median and its interval from one value per run. 0 < confidence < 1.

    If the runs between the two ranks are equal, the interval is that single value, and still has its coverage.
    """
    invariant(0 < confidence < 1, "confidence-in-range", confidence=confidence)
    run_count = len(values)
    median = compute_sample_median(values) if values else None
    if run_count < count_median_runs(confidence):
        return Estimate("median", run_count, median, NoAnswer(Why.TOO_FEW, run_count))

    ascending = sorted(to_fractions(values))
    rank = find_interval_rank(run_count, confidence)
    interval = Interval(ascending[rank - 1], ascending[-rank], confidence, ORDER_STATISTICS, widened=False, resamples=0)
    return Estimate("median", run_count, median, interval)


def find_outlying_seeds(values_by_seed: Mapping[int, Number]) -> tuple[int, ...]:
    """Find the seeds whose values lie beyond the fences, the farthest from the median first.

    The quartiles are Tukey's hinges: the medians of the lower and the upper half, which share a middle value.
    """
    if len(values_by_seed) < MIN_RUNS:
        return ()

    ascending = sorted(values_by_seed.values())
    half_size = (len(ascending) + 1) // 2
    lower_quartile = compute_sample_median(ascending[:half_size])
    upper_quartile = compute_sample_median(ascending[-half_size:])
    margin = FENCE_FACTOR * (upper_quartile - lower_quartile)
    seeds = [
        seed
        for seed, value in values_by_seed.items()
        if not lower_quartile - margin <= value <= upper_quartile + margin
    ]

    median = compute_sample_median(ascending)
    return tuple(sorted(seeds, key=lambda seed: (-abs(Fraction(values_by_seed[seed]) - median), seed)))
