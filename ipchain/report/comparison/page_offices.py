"""Draws the charts by office of a comparison: a metric that is compared at several offices, across the variants.

The variants of the longest axis stand side by side, and each office is a series. Each combination of the other axes
gets a chart of its own.
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import chain
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.vocabulary import to_name
from ipchain.report.charts.plot import FULL_WIDTH, ChartSize
from ipchain.report.charts.scatter import ScatterAxis, ScatterPoint, ValueWithInterval, draw_scatter, format_point_value
from ipchain.report.charts.svg import estimate_text_width
from ipchain.report.comparison.interval_methods import describe_student_t, find_interval_methods
from ipchain.report.comparison.page_figures import build_cell_display_names, collect_leading_estimates
from ipchain.report.comparison.summary import AxisTold, CellTold, ComparisonSummary, FigureTold
from ipchain.report.comparison.variants import VariantNamer
from ipchain.report.comparison.wording import find_printed_stat, format_metric_title
from ipchain.report.document.blocks import ChartBlock
from ipchain.report.page.words import Localizer
from ipchain.scenario.reading.translation import translate_setting

_MAX_CHARTS_PER_METRIC: Final = 4
"""A metric that would need more gets none, because a selection would mislead. The tables have all values."""

_MAX_WIDTH: Final = 900
_MARGINS: Final = 100
_LABEL_GAP: Final = 6

_Series = Mapping[str, Sequence[ScatterPoint]]
"""The points of each office."""


def draw_office_charts(summary: ComparisonSummary, words: Localizer) -> Iterator[ChartBlock]:
    """Draw each metric that is compared at two offices or more."""
    axis = max(summary.axes, key=lambda candidate: len(candidate.variants), default=None)
    if axis is None or len(axis.variants) < 2:
        return

    scope_by_cell = build_cell_display_names(summary, words, without=axis.key)
    cells_by_scope: dict[str, list[CellTold]] = {}
    for cell in summary.cells:
        cells_by_scope.setdefault(scope_by_cell[cell.name], []).append(cell)

    chart_count = 0
    for metrics in _group_by_metric(summary.figures):
        series_by_scope = {scope: _collect_series(metrics, cells, axis) for scope, cells in cells_by_scope.items()}
        first_series, *other_series = series_by_scope.values()
        if all(series == first_series for series in other_series):
            series_by_scope = {"": first_series}
        if len(series_by_scope) > _MAX_CHARTS_PER_METRIC:
            continue

        for scope, series in series_by_scope.items():
            if series:
                chart_count += 1
                chart = _draw_chart(f"offices-{chart_count}", metrics, series, axis, summary, words)
                yield replace(chart, subtitle=scope)


def _group_by_metric(metrics: Sequence[FigureTold]) -> list[list[FigureTold]]:
    """Group the metrics that differ only in their office."""
    groups: dict[tuple[str, ...], list[FigureTold]] = {}
    for metric in metrics:
        if metric.at_office:
            groups.setdefault((metric.metric, metric.stat, metric.of, metric.except_hit_by), []).append(metric)
    return [group for group in groups.values() if len(group) > 1]


def _collect_series(metrics: Sequence[FigureTold], cells: Sequence[CellTold], axis: AxisTold) -> _Series:
    series: dict[str, list[ScatterPoint]] = {}
    for metric in metrics:
        estimates = collect_leading_estimates(metric)
        for cell in cells:
            if cell.name in estimates:
                position = ValueWithInterval(axis.variants.index(cell.choice[axis.key]))
                has_failed = cell.verdict == "does-not-hold"
                point = ScatterPoint(metric.at_office, "", position, estimates[cell.name], has_failed)
                series.setdefault(metric.at_office, []).append(point)
    return series


def _draw_chart(
    chart_id: str,
    metrics: Sequence[FigureTold],
    series: _Series,
    axis: AxisTold,
    summary: ComparisonSummary,
    words: Localizer,
) -> ChartBlock:
    variants = VariantNamer(summary, words)
    labels = [variants.label_variant(axis.key, variant) for variant in axis.variants]
    x_axis = ScatterAxis(
        translate_setting(axis.key, to_name), "", setting_values=dict(enumerate(labels)), is_categorical=True
    )
    metric = metrics[0]
    name = format_metric_title(replace(metric, at_office="", stat=find_printed_stat(metric)), words)
    title = words.say("comparison.title-by-office", figure=name)
    note = words.say("comparison.medians-by-office" if metric.leading == "median" else "comparison.means-by-office")
    y_axis = ScatterAxis(name, metric.unit)
    finding = _describe_widest_gap(series, labels, metric.unit, words)
    chart = draw_scatter(
        chart_id, title, x_axis, y_axis, series, "", words, points_note=note, size=_choose_size(labels), finding=finding
    )

    assumption = describe_student_t(find_interval_methods(metrics), summary.confidence, words)
    return replace(chart, note=words.sentences(chart.note, assumption), is_narrow=False)


def _choose_size(labels: Sequence[str]) -> ChartSize:
    """Widen the chart until the names of the variants fit side by side. Beyond a limit they are shortened."""
    label_width = max(estimate_text_width(label, FULL_WIDTH.font_size) for label in labels) + _LABEL_GAP
    width = min(_MAX_WIDTH, max(FULL_WIDTH.width, round(label_width * len(labels)) + _MARGINS))
    return ChartSize(width, FULL_WIDTH.panel_height, FULL_WIDTH.font_size)


def _describe_widest_gap(series: _Series, labels: Sequence[str], unit: str, words: Localizer) -> str:
    """Name the variant under which the offices are furthest apart."""
    points_by_variant: dict[str, list[ScatterPoint]] = {}
    for point in chain.from_iterable(series.values()):
        points_by_variant.setdefault(labels[int(point.x.value)], []).append(point)

    def measure_gap(variant: str) -> float:
        values = [point.y.value for point in points_by_variant[variant]]
        return max(values) - min(values)

    variant = max(points_by_variant, key=measure_gap)
    points = sorted(points_by_variant[variant], key=lambda point: point.y.value)
    lowest, highest = points[0], points[-1]
    if not measure_gap(variant):
        return words.say("comparison.offices-equal")
    return words.say(
        "comparison.offices-differ-most",
        variant=variant,
        low=format_point_value(lowest.y, unit, words),
        low_office=lowest.name,
        high=format_point_value(highest.y, unit, words),
        high_office=highest.name,
    )
