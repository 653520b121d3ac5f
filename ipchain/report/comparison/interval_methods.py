"""Says which methods made the confidence intervals of a comparison, and what they assume."""

from collections.abc import Iterable
from fractions import Fraction
from typing import Final

from ipchain.metrics.bootstrap import MIN_INTERVAL_RUNS, STUDENT_T, count_bootstrap_runs
from ipchain.report.comparison.summary import FigureTold, OnlyOne
from ipchain.report.page.words import Localizer

BOOTSTRAP: Final = "bca-bootstrap"


def find_interval_methods(metrics: Iterable[FigureTold], effects: Iterable[OnlyOne] = ()) -> set[str]:
    """Find the methods of all intervals of these means and differences. Empty if there is no interval."""
    means = [effect.change.mean for effect in effects]
    for metric in metrics:
        means += (estimate.mean for estimate in metric.cells)
        means += (difference.mean for difference in metric.differences)
    # Files before 0.5.0 name no method, and have only bootstrap intervals.
    return {mean.interval_method or BOOTSTRAP for mean in means if mean.low is not None}


def name_interval_methods(methods: set[str], confidence: Fraction, resamples: int) -> str:
    """Name the methods in English, for the field `interval` of a summary."""
    names = []
    if STUDENT_T in methods:
        runs = f"{MIN_INTERVAL_RUNS} to {count_bootstrap_runs(confidence) - 1} runs"
        names.append(f"Student's t for {runs}, assuming roughly normal values over the runs")
    if BOOTSTRAP in methods:
        names.append(f"BCa bootstrap over runs, widened for few runs, {resamples:,} resamples")
    return "; otherwise ".join(names) or "none"


def describe_student_t(methods: set[str], confidence: float, words: Localizer) -> str:
    """Say which intervals use Student's t, and what it assumes. Empty if none does."""
    if STUDENT_T not in methods:
        return ""
    max_runs = count_bootstrap_runs(Fraction(str(confidence))) - 1
    return words.say("compared.student-t", min_runs=MIN_INTERVAL_RUNS, max_runs=max_runs)
