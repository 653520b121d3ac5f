"""Reads the values of one metric in all cells, from a question or from a compared metric, and formats them."""

from collections.abc import Mapping
from typing import NamedTuple

from ipchain.report.comparison.leading import get_leading_estimate, mark_lower_bound
from ipchain.report.comparison.metric_questions import (
    build_asked_metric,
    collect_run_values,
    compute_leading_values,
    find_compared_metric,
    find_lower_bound_cells,
)
from ipchain.report.comparison.outcome_shares import to_compared
from ipchain.report.comparison.summary import ComparisonSummary, Estimator, FigureTold, QuestionTold
from ipchain.report.comparison.wording import UNIT_SUFFIX, format_localized_amount, format_metric_title
from ipchain.report.page.words import Localizer
from ipchain.scenario.sections.comparison import Compared


class CellValue(NamedTuple):
    """The leading estimate of a cell, and the range of the `runs` that have a value."""

    estimate: float
    least: float
    greatest: float
    runs: int
    is_lower_bound: bool


class Series(NamedTuple):
    """A metric in the cells that measured it. `figure` has its tests, and is None if the metric is only asked."""

    title: str
    unit: str
    leading: Estimator
    values: Mapping[str, CellValue]
    compared: Compared
    figure: FigureTold | None

    @property
    def do_runs_vary(self) -> bool:
        """Whether the runs of any cell differ."""
        return any(value.least != value.greatest for value in self.values.values())

    def format_estimate(self, cell: str, words: Localizer) -> str:
        """Format the value that stands for a cell."""
        value = self.values[cell]
        text = format_amount(value.estimate, self.unit, words)
        return _use_plain_spaces(mark_lower_bound(text)) if value.is_lower_bound else text

    def format_range(self, cell: str, words: Localizer) -> str:
        """Format the lowest and the highest run of a cell, such as `1.88-6.35 s`. Empty if they are equal."""
        value = self.values[cell]
        return format_span(value.least, value.greatest, self.unit, words) if value.least != value.greatest else ""


def read_question(question: QuestionTold, summary: ComparisonSummary, words: Localizer) -> Series:
    """Read the answers to a question about a metric."""
    estimates = compute_leading_values(question)
    lower_bound_cells = find_lower_bound_cells(question)
    values = {
        cell: CellValue(estimates[cell], min(runs.values()), max(runs.values()), len(runs), cell in lower_bound_cells)
        for cell, runs in collect_run_values(question).items()
    }
    figure = find_compared_metric(question, summary)
    compared = to_compared(figure) if figure else build_asked_metric(question)
    compared = compared or Compared(question.slots.get("name", ""), question.slots.get("stat", ""))
    return Series(words.said(question.question), question.unit, question.leading, values, compared, figure)


def read_metric(metric: FigureTold, words: Localizer) -> Series:
    """Read a compared metric."""
    values = {}
    for cell in metric.cells:
        estimate = get_leading_estimate(metric, cell).value
        if estimate is not None and cell.least is not None and cell.greatest is not None:
            values[cell.cell] = CellValue(estimate, cell.least, cell.greatest, cell.runs, bool(cell.lower_bound_seeds))
    return Series(format_metric_title(metric, words), metric.unit, metric.leading, values, to_compared(metric), metric)


def format_amount(value: float, unit: str, words: Localizer, *, has_zeros: bool = True) -> str:
    """Format an amount with three significant digits. With `has_zeros`, times keep theirs, so that they align."""
    keeps_zeros = has_zeros and unit == "us"
    if keeps_zeros and not value:
        return words.localize_units("0 s")
    return _use_plain_spaces(format_localized_amount(value, unit, words, has_zeros=keeps_zeros))


def format_span(low: float, high: float, unit: str, words: Localizer, *, has_zeros: bool = True) -> str:
    """Format a range, with a common unit once. Ends that read alike give one amount."""
    low_text = format_amount(low, unit, words, has_zeros=has_zeros)
    high_text = format_amount(high, unit, words, has_zeros=has_zeros)
    if low_text == high_text:
        return high_text
    if UNIT_SUFFIX.findall(low_text) == UNIT_SUFFIX.findall(high_text):
        low_text = UNIT_SUFFIX.sub("", low_text)
    return words.say("compared.span", low=low_text, high=high_text) if low < 0 else f"{low_text}-{high_text}"


def _use_plain_spaces(text: str) -> str:
    """Make an amount searchable by grep. The layout keeps a number with its unit."""
    return text.replace("\N{NO-BREAK SPACE}", " ")
