"""One figure against another: a point for each cell, with the intervals of both, joined along what is swept."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import cycle, product
from math import ceil, dist, floor, log10
from typing import Final

from markupsafe import Markup
from msgspec import Struct

from ipchain.report.charts.ecdf import series_class
from ipchain.report.charts.marks import SHAPES, class_of
from ipchain.report.charts.plot import AXIS, RIGHT, TITLE, WIDTH, Panel, axis_below, axis_left, legend, shape_sample
from ipchain.report.charts.scale import Linear, Log, Scale, round_up, rounded
from ipchain.report.charts.svg import PHONE, XY, broken_line, drawing, element, fitted, line, shapes, text, width_of
from ipchain.report.document.blocks import Figure, Table
from ipchain.report.page.words import Localizer

_HEIGHT: Final = 220
_STEPS: Final = 5
_MOST_LABELS: Final = 24
_LONGEST_LABEL: Final = 160
_SHAPES: Final = ("square", "up", "diamond", "ring", "down", "plus", "right")
"""Seven shapes and eight colours tell 56 lines apart."""

_Box = tuple[float, float, float, float]


class Dimension(Struct, frozen=True):
    """An axis. It is logarithmic only if all its amounts are above zero."""

    name: str
    unit: str
    is_log: bool = False


class Range(Struct, frozen=True):
    """A mean, with its interval if it has one."""

    mean: float
    low: float | None = None
    high: float | None = None

    @property
    def ends(self) -> tuple[float, float]:
        """The interval, or the mean twice."""
        return (self.mean, self.mean) if self.low is None or self.high is None else (self.low, self.high)


class Point(Struct, frozen=True):
    """A cell. `name` stands in the table, and `label` beside the point where there is room."""

    name: str
    label: str
    x: Range
    y: Range
    has_failed: bool = False


def scatter(
    id_: str, title: str, x: Dimension, y: Dimension, lines: Mapping[str, Sequence[Point]], along: str, words: Localizer
) -> Figure:
    """The points of each line are joined in their order; `along` names what changes between them. At least one."""
    points = [point for own in lines.values() for point in own]
    left = 12 + max(width_of(name) for _, name in _axis(y, [one.y for one in points], 0, 1, words)[1])
    panel = Panel(left, WIDTH - RIGHT, TITLE, TITLE + _HEIGHT)
    across, x_ticks = _axis(x, [one.x for one in points], panel.left, panel.right, words)
    up, y_ticks = _axis(y, [one.y for one in points], panel.bottom, panel.top, words)
    parts = [
        axis_left(panel, up, y_ticks, fitted(y.name, WIDTH)),
        axis_below(panel, across, x_ticks, fitted(x.name, panel.right)),
    ]
    looks = list(zip(cycle(_SHAPES), map(series_class, range(len(lines)))))
    for (shape, colour), own in zip(looks, lines.values(), strict=True):
        parts += _line(own, across, up, shape, colour)
    if len(points) <= _MOST_LABELS:
        parts += _labels([(one.label, (across.at(one.x.mean), up.at(one.y.mean))) for one in points], panel)
    samples = [(shape_sample(*look), _short(name)) for look, name in zip(looks, lines, strict=True) if name]
    if any(one.has_failed for one in points):
        samples.append((shape_sample("cross", "s7"), words.say("charts.scatter_failed")))
    key, height = legend(samples, panel.bottom + AXIS)
    rows = [(one.name, rounded(words, one.x.mean, x.unit, 3), rounded(words, one.y.mean, y.unit, 3)) for one in points]
    most = max(range(len(points)), key=lambda place: points[place].x.mean)
    name, across_said, up_said = rows[most]
    finding = words.say("charts.scatter_finding", cell=name, across=x.name, x=across_said, up=y.name, y=up_said)
    note = words.sentences(
        words.say("charts.scatter_note"),
        words.say("charts.scatter_along", axis=along) if along else "",
        words.say("charts.scatter_log") if isinstance(up, Log) else "",
    )
    svg = drawing(id_, title, finding, (WIDTH, panel.bottom + AXIS + height), *parts, key)
    return Figure(id_, title, finding, svg, Table((words.say("charts.cell"), x.name, y.name), rows), note)


def _short(name: str) -> str:
    """A name for the legend. If it is too long, each of its parts keeps its beginning."""
    room, parts = WIDTH - 2 * RIGHT, name.split(" · ")
    return name if width_of(name) <= room else " · ".join(fitted(part, room / len(parts) - PHONE) for part in parts)


def _axis(
    of: Dimension, ranges: Sequence[Range], start: float, stop: float, words: Localizer
) -> tuple[Scale, list[tuple[float, str]]]:
    """A scale between round amounts, and its ticks. A linear one includes zero."""
    ends = [end for one in ranges for end in (one.mean, *one.ends)]
    scale: Scale
    if of.is_log and all(one.mean > 0 for one in ranges):
        first = floor(log10(min(end for end in ends if end > 0)))
        last = max(ceil(log10(max(ends))), first + 1)
        ticks = [10.0**power for power in range(first, last + 1, ceil((last - first) / (2 * _STEPS)))]
        scale = Log(10.0**first, 10.0**last, start, stop)
    else:
        low, high = min(0, *(one.mean for one in ranges)), max(0, *ends)
        step = round_up((high - low) / _STEPS)
        first = floor(low / step)
        ticks = [step * place for place in range(first, max(ceil(high / step), first + 1) + 1)]
        scale = Linear(ticks[0], ticks[-1], start, stop)
    return scale, [(tick, rounded(words, tick, of.unit, 3, has_zeros=False)) for tick in ticks]


def _line(points: Sequence[Point], across: Scale, up: Scale, shape: str, colour: str) -> Iterator[Markup]:
    places = [(across.at(one.x.mean), up.at(one.y.mean)) for one in points]
    yield element("path", d=broken_line(places), class_=f"line {colour}")
    for one, (x, y) in zip(points, places, strict=True):
        (left, right), (bottom, top) = map(across.at, one.x.ends), map(up.at, one.y.ends)
        yield line(left, y, right, y, f"interval {colour}") + line(x, bottom, x, top, f"interval {colour}")
    yield element("path", d=shapes(places, SHAPES[shape]), class_=class_of(shape, colour))
    if failed := [place for one, place in zip(points, places, strict=True) if one.has_failed]:
        yield element("path", d=shapes(failed, "m-7-7l14 14m0-14l-14 14"), class_="stroked s7")


def _labels(labels: Sequence[tuple[str, XY]], panel: Panel) -> Iterator[Markup]:
    """Each label at the first corner of its point where it covers no point and no other label. Twins share one."""
    taken: list[_Box] = [(x - 4, y - 4, x + 4, y + 4) for _, (x, y) in labels]
    for number, (label, (x, y)) in enumerate(labels):
        if any(other == label and dist(place, (x, y)) < PHONE / 2 for other, place in labels[:number]):
            continue
        words = fitted(label, _LONGEST_LABEL)
        wide = width_of(words)
        for top, left in product((y - 5 - PHONE, y + 5), (x - 5 - wide, x + 5)) if words else ():
            box = (left, top, left + wide, top + PHONE)
            is_inside = panel.left <= left <= WIDTH - wide and panel.top - PHONE / 2 <= top <= panel.bottom - PHONE
            if is_inside and not any(_meet(box, other) for other in taken):
                taken.append(box)
                is_right, is_above = left > x, top < y
                yield text(
                    x + (5 if is_right else -5),
                    y + (-8 if is_above else 8),
                    words,
                    "quiet",
                    "start" if is_right else "end",
                    "on" if is_above else "under",
                )
                break


def _meet(one: _Box, other: _Box) -> bool:
    return one[0] < other[2] and other[0] < one[2] and one[1] < other[3] and other[1] < one[3]
