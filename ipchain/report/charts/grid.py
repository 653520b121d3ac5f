"""Draws a grid of candidates as a picture, and the bars that the page puts into its table."""

from collections.abc import Callable, Iterator
from itertools import accumulate
from typing import Final

from markupsafe import Markup

from ipchain.report.charts.svg import DESKTOP, EMPTY, drawing, element, line, rect, text, width_of, wrapped
from ipchain.report.document.blocks import Bar, Grid, GridCell

SIGNS: Final = {True: "\N{CHECK MARK}\N{NO-BREAK SPACE}", False: "\N{MULTIPLICATION X}\N{NO-BREAK SPACE}", None: ""}

_MOST_ON_A_BAR: Final = 3
_LINE: Final = 16
_PADDING: Final = 4
_GAP: Final = 14
_BAR: Final = 64
_NAME: Final = 260
_HEADING: Final = 90
"""Widths: of a bar, of the longest line of a name, and the least of a column."""


def bar(amount: Bar, length_of: Callable[[float], str]) -> Markup:
    """The parts of a bar, 16 units high. Many rings would hide its end, so they are small and lie below it."""
    top, middle, radius = (4, 8, 2.5) if len(amount.runs) <= _MOST_ON_A_BAR else (2, 13, 1.5)
    parts = [element("rect", y=top, width=length_of(amount.value), height=8, class_="amount")]
    if amount.pale:
        start, width = length_of(amount.value), length_of(amount.pale)
        parts.append(element("rect", x=start, y=top, width=width, height=8, class_="amount pale"))
    rings = dict.fromkeys(map(length_of, amount.runs))
    parts += (element("circle", cx=place, cy=middle, r=radius, class_="run") for place in rings)
    if amount.limit is not None:
        place = length_of(amount.limit)
        parts.append(element("line", x1=place, x2=place, y2=_LINE, class_="limit"))
    return EMPTY.join(parts)


def grid_drawing(grid: Grid) -> Markup:
    """The grid as one drawing, as wide as its columns need."""
    names = [wrapped(f"{row.name} ({row.remark})" if row.remark else row.name, _NAME) for row in grid.rows]
    columns = [[row.results[column] for row in grid.rows] for column in range(len(grid.head))]
    texts = [max((width_of(_said(one), DESKTOP) for one in column), default=0) for column in columns]
    widths = [
        max([_HEADING, *(width_of(part, DESKTOP) for name in names for part in name)]),
        *(
            max(_HEADING, wide + (_BAR + _GAP) * any(one.bar for one in own))
            for wide, own in zip(texts, columns, strict=True)
        ),
    ]
    *lefts, right = accumulate((width + _GAP for width in widths), initial=_PADDING)
    head = [wrapped(heading, width) for heading, width in zip(("", *grid.head), widths, strict=True)]
    top = _LINE * max(map(len, head)) + _PADDING
    parts: list[Markup] = []
    for left, heading in zip(lefts, head, strict=True):
        parts += _lines(left, top - _PADDING - _LINE * len(heading), heading, "quiet")
    scales = [_BAR / grid.longest(column) for column in range(len(columns))]
    for row, name in zip(grid.rows, names, strict=True):
        height = _LINE * len(name) + 2 * _PADDING
        if row.is_chosen:
            parts.append(rect(0, top, right, height, "choice"))
        parts += (line(0, top, right, top, "grid"), *_lines(lefts[0], top + _PADDING, name, "name" * row.is_chosen))
        for result, left, wide, scale in zip(row.results, lefts[1:], texts, scales, strict=True):
            parts += _result(result, left, top + _PADDING, wide, scale)
        top += height
    return drawing(grid.id, grid.title, grid.note, (round(right), top), *parts)


def _said(result: GridCell) -> str:
    return SIGNS[result.ok] + result.text


def _lines(left: float, top: float, lines: list[str], class_: str) -> Iterator[Markup]:
    return (text(left, top + (number + 0.5) * _LINE, words, class_) for number, words in enumerate(lines))


def _result(result: GridCell, left: float, top: float, text_width: float, scale: float) -> Iterator[Markup]:
    yield from _lines(left, top, [_said(result)], "failed" if result.ok is False else "")
    if result.bar:
        drawn = bar(result.bar, lambda amount: f"{amount * scale:.1f}")
        yield element("g", drawn, transform=f"translate({left + text_width + 2 * _PADDING:.0f} {top:.0f})")
