"""Empirical distribution functions: one step curve per data set, over a logarithmic time axis.

Dashes and the legend distinguish curves that are close together.
"""

from collections.abc import Sequence
from typing import Final

from markupsafe import Markup
from msgspec import Struct

from ipchain.names import MILLISECOND, SECOND, Micros
from ipchain.report.charts.plot import (
    AXIS,
    LEFT,
    LINE,
    RIGHT,
    TITLE,
    WIDTH,
    Panel,
    axis_below,
    axis_left,
    legend,
    line_sample,
)
from ipchain.report.charts.scale import Linear, Log, LogRange, log_range, span
from ipchain.report.charts.svg import XY, element, group, line, steps, text, width_of
from ipchain.report.page.words import Localizer

SHARES: Final = ((0, "0"), (0.25, "25"), (0.5, "50"), (0.75, "75"), (1, "100"))


class Curve(Struct, frozen=True):
    """One distribution: a sorted subset of its values, their ranks from 1, and the total number of `samples`."""

    name: str
    values_us: Sequence[Micros]
    ranks: Sequence[int]
    samples: int


def curves(
    distributions: Sequence[Curve], marks: Sequence[tuple[str, Micros]], axis_title: str, words: Localizer
) -> tuple[tuple[int, float], Markup]:
    """Draw the curves, with labelled vertical lines at the `marks`. Return the drawing's size and its content."""
    axis = axis_of(distributions)
    x_scale = Log(axis.low, axis.high, LEFT, WIDTH - RIGHT)
    mark_labels = _place_mark_labels(marks, x_scale)
    last_row = max((row for *_, row in mark_labels), default=0)
    top = max(LINE * (1 + last_row) + (LINE if mark_labels else 0) + 6, TITLE)
    panel = Panel(LEFT, WIDTH - RIGHT, top, top + 200)
    y_scale = Linear(0, 1, panel.bottom, panel.top)

    parts = [
        text(0, LINE / 2, words.say("charts.share_of_requests"), "quiet"),
        axis_below(panel, x_scale, [(value, span(value)) for value in axis.ticks], axis_title),
        axis_left(panel, y_scale, SHARES),
    ]
    for label, x, label_left, row in mark_labels:
        y = LINE * (row + 1) + LINE / 2
        parts.append(line(x, y + LINE / 2, x, panel.bottom, "mark-line"))
        parts.append(text(label_left, y, label))
    parts.extend(curve_path(curve, index, x_scale, y_scale) for index, curve in enumerate(distributions))

    entries = [(line_sample(f"line {series_class(index)}"), curve.name) for index, curve in enumerate(distributions)]
    legend_svg, legend_height = legend(entries, panel.bottom + AXIS + 4)
    return (WIDTH, panel.bottom + AXIS + 4 + legend_height), group([*parts, legend_svg])


def axis_of(distributions: Sequence[Curve]) -> LogRange:
    """Return a range with round bounds that covers the positive end values of all curves."""
    values = [value for curve in distributions for value in (*curve.values_us[:1], *curve.values_us[-1:]) if value > 0]
    return log_range(min(values, default=MILLISECOND), max(values, default=SECOND))


def curve_path(curve: Curve, index: int, x_scale: Log, y_scale: Linear) -> Markup:
    """Draw one curve as steps: at each value it rises to the share of samples not above that value."""
    if not curve.values_us:
        return Markup()
    # `steps` moves horizontally first, so each point has the share that applies from its value on.
    points: list[XY] = [(x_scale.at(curve.values_us[0]), y_scale.at(0))]
    points += [
        (x_scale.at(value), y_scale.at(rank / curve.samples))
        for value, rank in zip(curve.values_us, curve.ranks, strict=True)
    ]
    points.append((x_scale.stop, y_scale.at(1)))
    return element("path", d=steps(points), class_=f"line {series_class(index)}")


def series_class(index: int) -> str:
    """Return the CSS class for the colour and dashes of a series. The eight styles repeat."""
    return f"s{index % 8}"


def _place_mark_labels(marks: Sequence[tuple[str, Micros]], scale: Log) -> list[tuple[str, float, float, int]]:
    """Return (label, x of the mark, left edge of the label, row). A label that would overlap moves down a row."""
    row_ends: list[float] = []
    labels = []
    for name, value in marks:
        label = f"{name}: {span_exact(value)}"
        width = width_of(label)
        x = scale.at(value)
        left = min(max(x - width / 2, 0), WIDTH - width)
        row = next((row for row, end in enumerate(row_ends) if end <= left), len(row_ends))
        if row == len(row_ends):
            row_ends.append(0)
        row_ends[row] = left + width + 10
        labels.append((label, x, left, row))
    return labels


def span_exact(value: Micros) -> str:
    """Format a duration with three significant digits: `672 ms`, `12.7 s`."""
    if value < SECOND:
        return f"{value / MILLISECOND:.3g}\N{NO-BREAK SPACE}ms"
    if value < 1000 * SECOND:
        return f"{value / SECOND:.3g}\N{NO-BREAK SPACE}s"
    return f"{value // SECOND}\N{NO-BREAK SPACE}s"
