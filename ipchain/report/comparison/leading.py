"""Chooses whether reports give a metric's mean or its median over the runs, and formats that "leading" estimate.

A latency has rare large values. A few dozen runs often lack them, so the confidence interval of their mean misses the
true value too often; that of the median does not. The summary stores the choice, and every output follows it.

A value is only a lower bound if some requests were still waiting when a run ended. Tables mark it with ≥. A cell is one
combination of the variants that are compared.
"""

from collections.abc import Callable, Iterable, Sequence
from fractions import Fraction

from ipchain.analysis.metrics.order_statistics import count_median_runs
from ipchain.report.comparison.summary import (
    DifferenceSummary,
    Estimator,
    IntervalEstimate,
    MetricInCell,
    MetricSummary,
    Number,
)
from ipchain.report.page.words import Localizer
from ipchain.scenario.sections.metric_words import ALL_METRICS
from ipchain.sentences.sentence import format_argument


def choose_leading_estimator(metric: str, stat: str, run_counts: Iterable[int], confidence: Fraction) -> Estimator:
    """Choose the median for a latency if every cell with values has enough runs for its confidence interval.

    Choose the mean for any other metric, and for totals. All cells get the same estimator, so that they are comparable.
    `run_counts` has, for each cell, the number of runs with a value.
    """
    if not ALL_METRICS[metric].is_latency or stat == "total":
        return "mean"
    fewest_runs = min(filter(None, run_counts), default=0)
    return "median" if fewest_runs >= count_median_runs(confidence) else "mean"


def get_leading_estimate(metric: MetricSummary, estimate: MetricInCell) -> IntervalEstimate:
    """Return the estimate that stands for this cell, with its interval."""
    if metric.leading_estimator == "median":
        return estimate.median_estimate
    return estimate.mean


def format_leading_value(metric: MetricSummary, estimate: MetricInCell, format_amount: Callable[[float], str]) -> str:
    """Format the value that stands for this cell in a table. Empty if no run has a value."""
    value = get_leading_estimate(metric, estimate).value
    return "" if value is None else mark_cell_value(estimate, format_amount(value))


def mark_cell_value(estimate: MetricInCell, amount: str) -> str:
    """Mark the formatted statistic of a cell with ≥ if the value of any of its runs is a lower bound."""
    return mark_lower_bound(amount) if estimate.lower_bound_seeds else amount


def is_free_of_lower_bounds(metric: MetricSummary, difference: DifferenceSummary) -> bool:
    """Return whether both cells of a difference have exact values.

    If either is only a lower bound, an interval or a test says nothing about the true values.
    """
    return _find_lower_bound_cells(metric).isdisjoint((difference.cell, difference.baseline))


def mark_difference(metric: MetricSummary, difference: DifferenceSummary, amount: str, words: Localizer) -> str:
    """Mark the formatted difference between a cell and its baseline, if lower bounds make it uncertain.

    - Only the cell is a lower bound: the difference is at least `amount` (≥).
    - Only the baseline is a lower bound: the difference is at most `amount` (≤).
    - Both are lower bounds: the difference is unknown.

    A known difference in throughput also says if the offered loads differ.
    """
    if difference.offered_load_differs:
        amount = words.say("compared.at-different-loads", amount=amount)
    bound_cells = _find_lower_bound_cells(metric)
    is_cell_bound = difference.cell in bound_cells
    is_baseline_bound = difference.baseline in bound_cells
    if is_cell_bound and is_baseline_bound:
        return words.say("compared.difference-unknown")
    if is_cell_bound:
        return mark_lower_bound(amount)
    if is_baseline_bound:
        return f"\N{LESS-THAN OR EQUAL TO}\N{NO-BREAK SPACE}{amount}"
    return amount


def _find_lower_bound_cells(metric: MetricSummary) -> set[str]:
    return {estimate.cell for estimate in metric.cells if estimate.lower_bound_seeds}


def mark_lower_bound(amount: str) -> str:
    """Mark a value in a table as a lower bound."""
    return f"\N{GREATER-THAN OR EQUAL TO}\N{NO-BREAK SPACE}{amount}"


def get_second_estimator(metric: MetricSummary) -> Estimator:
    """Return the estimator that does not lead. Detailed tables give its value after the leading interval."""
    return "mean" if metric.leading_estimator == "median" else "median"


def get_second_value(metric: MetricSummary, estimate: MetricInCell) -> Number | None:
    """Return the value of the estimator that does not lead."""
    if metric.leading_estimator == "median":
        return estimate.mean.value
    return estimate.median_estimate.value


def describe_estimators(columns: Sequence[tuple[str, Estimator]], words: Localizer) -> str:
    """Say which numbers are medians over runs and which are means. `columns` pairs each heading with its estimator."""
    median_headings = [heading for heading, estimator in columns if estimator == "median"]
    if not median_headings:
        return words.say("compared.means")
    if len(median_headings) == len(columns):
        return words.say("compared.medians")
    quoted_headings = tuple(words.say("compared.quoted", answer=heading) for heading in median_headings)
    return words.say("compared.medians-and-means", headings=format_argument(quoted_headings, "and", words.language))
