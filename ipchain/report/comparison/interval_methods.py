"""Says which methods made the confidence intervals of a comparison, and what they assume.

With few runs a mean gets Student's t, and with more a bootstrap. A median gets order statistics. The "leading" estimate
is the one of the two that reports give first.
"""

from collections.abc import Iterable, Sequence
from fractions import Fraction
from typing import Final

from ipchain.analysis.metrics.bootstrap import MIN_INTERVAL_RUNS, ORDER_STATISTICS, STUDENT_T, count_bootstrap_runs
from ipchain.report.comparison.leading import get_leading_estimate
from ipchain.report.comparison.summary import AxisEffect, IntervalEstimate, MetricSummary
from ipchain.report.page.words import Localizer

BOOTSTRAP: Final = "bca-bootstrap"


def find_interval_methods(metrics: Iterable[MetricSummary], effects: Iterable[AxisEffect] = ()) -> set[str]:
    """Find the methods of the intervals that reports show. Empty if they show none."""
    return _collect_methods(list_reported_estimates(metrics, effects))


def find_stored_methods(metrics: Sequence[MetricSummary], effects: Iterable[AxisEffect]) -> set[str]:
    """Find the methods of the reported intervals and of the means, which a summary has even where a median leads."""
    means = (estimate.mean for metric in metrics for estimate in metric.cells)
    return find_interval_methods(metrics, effects) | _collect_methods(means)


def list_reported_estimates(
    metrics: Iterable[MetricSummary], effects: Iterable[AxisEffect] = ()
) -> list[IntervalEstimate]:
    """List the estimates whose intervals reports show: the leading one of each cell, and the differences."""
    estimates = [effect.difference.mean for effect in effects]
    for metric in metrics:
        estimates += (get_leading_estimate(metric, estimate) for estimate in metric.cells)
        estimates += (difference.mean for difference in metric.differences)
    return estimates


def _collect_methods(estimates: Iterable[IntervalEstimate]) -> set[str]:
    return {estimate.interval_method for estimate in estimates if estimate.low is not None}


def name_interval_methods(methods: set[str], confidence: Fraction, resamples: int) -> str:
    """Name the methods in English, for the field `interval` of a summary."""
    names = []
    if STUDENT_T in methods:
        runs = f"{MIN_INTERVAL_RUNS} to {count_bootstrap_runs(confidence) - 1} runs"
        names.append(f"Student's t for {runs}, assuming roughly normal values over the runs")
    if BOOTSTRAP in methods:
        names.append(f"BCa bootstrap over runs, widened for few runs, {resamples:,} resamples")
    mean_methods = "; otherwise ".join(names)
    if ORDER_STATISTICS not in methods:
        return mean_methods or "none"

    median_method = "for a median over runs, order statistics"
    return f"{median_method}; for a mean, {mean_methods}" if mean_methods else median_method


def describe_student_t(methods: set[str], confidence: float, words: Localizer) -> str:
    """Say which intervals use Student's t, and what it assumes. Empty if none does."""
    if STUDENT_T not in methods:
        return ""
    max_runs = count_bootstrap_runs(Fraction(str(confidence))) - 1
    return words.say("compared.student-t", min_runs=MIN_INTERVAL_RUNS, max_runs=max_runs)
