"""Writes SVG elements and paths, and estimates text widths. All escaping for charts happens here.

Numbers have at most one decimal, so equal data give equal bytes. Paths are relative and in whole tenths, so rounding
errors do not add up. The page's security policy forbids `style` attributes; colours come from classes in `style.css`.

Drawings are 640 units wide. The font size is 12 units on a wide page and 18 on a phone, so every text must fit at 18. A
test compares these sizes with `style.css`. Width estimates need no font and err on the wide side.

Source: SVG 2, sections 9.3 (paths) and 5.8 (title and desc).
"""

import re
import unicodedata
from collections.abc import Iterable, Sequence
from functools import lru_cache
from itertools import accumulate
from typing import Final, Literal, Protocol

from markupsafe import Markup, escape

from ipchain.sentences.visible_text import escape_controls

DESKTOP_FONT_SIZE: Final = 12.0
"""The font size on a wide page, in units of the drawing."""

PHONE_FONT_SIZE: Final = 18.0
"""The font size on a phone."""

_WIDE_CHARACTER_CLASSES: Final = frozenset("WF")
_NARROW_LETTERS: Final = frozenset("iljtfrI.,:;'|!()[] -1")


@lru_cache(maxsize=1024)  # a chart tries the same few labels for each of its faults and bars
def estimate_text_width(label: str, size: float = PHONE_FONT_SIZE) -> float:
    """Estimate the width of a text at this font size, in units of the drawing."""
    return size * sum(_estimate_em_width(letter) for letter in label)


def truncate_to_fit(label: str, max_width: float, size: float = PHONE_FONT_SIZE) -> str:
    """Shorten a text with an ellipsis until it fits. Return an empty string if not even one letter does."""
    if estimate_text_width(label, size) <= max_width:
        return label

    ellipsis_em = _estimate_em_width("…")
    length = 0
    for prefix_em in accumulate(map(_estimate_em_width, label)):
        if size * (prefix_em + ellipsis_em) > max_width:
            break
        length += 1
    return label[:length].rstrip() + "…" if length else ""


def wrap_to_fit(paragraph: str, max_width: float) -> list[str]:
    """Break a text into lines that fit. Lines break between words, and also within long words and Chinese text."""
    lines = [""]
    line_width = 0.0
    # A word is up to 24 characters of an alphabetic script (below U+2E80, where CJK begins), or any other character.
    for word in re.findall(r" ?(?:[!-\u2e7f]{1,24}|[^ ])", paragraph):
        word_width = estimate_text_width(word, DESKTOP_FONT_SIZE)
        if lines[-1] and line_width + word_width > max_width:
            lines.append("")
            line_width = 0
        lines[-1] += word
        line_width += word_width
    return [line.strip() for line in lines]


def _estimate_em_width(letter: str) -> float:
    """Return a letter's width as a share of the font size, measured on common sans-serif faces and rounded up."""
    if unicodedata.east_asian_width(letter) in _WIDE_CHARACTER_CLASSES:
        return 1.0
    if letter in _NARROW_LETTERS:
        return 0.4
    if letter in "mwMW@%…—":
        return 0.95
    return 0.72 if letter.isupper() else 0.6


XY = tuple[float, float]
"""A point in units of the drawing, measured from its upper left corner."""

Box = tuple[float, float, float, float]
"""The left, top, right and bottom edge of a rectangle."""
EMPTY: Final = Markup("")

_BOTTOM_MARGIN: Final = 8
"""Keeps a legend from touching the text that follows the drawing."""


def do_boxes_overlap(first: Box, second: Box) -> bool:
    """Return whether two rectangles share more than an edge."""
    left, top, right, bottom = first
    other_left, other_top, other_right, other_bottom = second
    return left < other_right and other_left < right and top < other_bottom and other_top < bottom


def element(tag: str, *content: Markup, **attributes: str | float | None) -> Markup:
    """Build one SVG element. `class_` is written as `class`, `stroke_width` as `stroke-width`; None is left out."""
    attribute_text = "".join(
        f' {name.rstrip("_").replace("_", "-")}="{_format_attribute_value(value)}"'
        for name, value in attributes.items()
        if value is not None
    )
    inner = EMPTY.join(content)
    # Both parts are escaped already: the values by `_format_attribute_value`, the content because it is Markup.
    return Markup(f"<{tag}{attribute_text}>{inner}</{tag}>" if inner else f"<{tag}{attribute_text}/>")  # noqa: S704


Anchor = Literal["start", "middle", "end"]
VerticalAlignment = Literal["on", "at", "under"]
"""Vertical alignment of a text at any font size: above its y, centred on it, or below it."""

_BASELINES: Final[dict[VerticalAlignment, str | None]] = {"on": None, "at": "central", "under": "hanging"}


def text(
    x: float, y: float, label: str, class_: str = "", anchor: Anchor = "start", alignment: VerticalAlignment = "at"
) -> Markup:
    """Draw one line of text. Control characters and direction marks are made visible."""
    return element(
        "text",
        escape(escape_controls(label)),
        x=x,
        y=y,
        class_=class_ or None,
        text_anchor=None if anchor == "start" else anchor,
        dominant_baseline=_BASELINES[alignment],
    )


def line(x1: float, y1: float, x2: float, y2: float, class_: str) -> Markup:
    """Draw a straight line."""
    return element(
        "path",
        d=f"M{format_coordinate(x1)} {format_coordinate(y1)}L{format_coordinate(x2)} {format_coordinate(y2)}",
        class_=class_,
    )


def rect(x: float, y: float, width: float, height: float, class_: str) -> Markup:
    """Draw a rectangle, at least 0.1 units wide and high so that it stays visible."""
    return element("rect", x=x, y=y, width=max(width, 0.1), height=max(height, 0.1), class_=class_)


def group(content: Iterable[Markup], class_: str | None = None) -> Markup:
    """Wrap elements in an SVG group."""
    return element("g", *content, class_=class_)


def build_svg(id_: str, title: str, description: str, size: tuple[int, float], *content: Markup) -> Markup:
    """Build the root `svg` element. It scales with its container; screen readers get its title and description."""
    width, height = size[0], size[1] + _BOTTOM_MARGIN
    title_id = f"{id_}-drawing-title"
    description_id = f"{id_}-drawing-text"
    return element(
        "svg",
        element("title", escape(escape_controls(title)), id=title_id),
        element("desc", escape(escape_controls(description)), id=description_id),
        *content,
        xmlns="http://www.w3.org/2000/svg",
        viewBox=f"0 0 {width} {format_coordinate(height)}",
        width=width,
        height=height,
        class_="drawing",
        role="img",
        aria_labelledby=title_id,
        aria_describedby=description_id,
    )


def format_coordinate(value: float) -> str:
    """Format a number with at most one decimal: `12`, `0.5`, `-3.2`."""
    return _format_tenths(_to_tenths(value))


def build_polyline_path(points: Sequence[XY]) -> str:
    """Build a path of straight segments through all points."""
    return _build_relative_path(points, lambda dx, dy: f"l{_format_pair(dx, dy)}" if dx or dy else "")


def build_step_path(points: Sequence[XY]) -> str:
    """Build a staircase path: horizontal as far as the next point, then vertical."""

    def format_step(dx: int, dy: int) -> str:
        horizontal = f"h{_format_tenths(dx)}" if dx else ""
        vertical = f"v{_format_tenths(dy)}" if dy else ""
        return horizontal + vertical

    return _build_relative_path(points, format_step)


def build_dot_path(points: Sequence[XY]) -> str:
    """Build a path with a zero-length segment at each point, which a round line cap draws as a dot.

    Thousands of dots thus need only one element.
    """
    return _build_relative_path(points, lambda dx, dy: f"m{_format_pair(dx, dy)}h0", first_segment="h0")


def build_shape_path(points: Sequence[XY], shape: str) -> str:
    """Build a path that repeats a shape at each point. `shape` is relative to its centre and ends there."""
    return "".join(f"M{_format_pair(_to_tenths(x), _to_tenths(y))}{shape}" for x, y in points)


def close_area_path(path: str, last_x: float, first_x: float, base: float) -> str:
    """Close a path down to the baseline at y = `base`, so that the area under it can be filled."""
    return f"{path}L{format_coordinate(last_x)} {format_coordinate(base)}H{format_coordinate(first_x)}Z"


class _SegmentFormatter(Protocol):
    """Formats one segment of a path from its offsets, which are in tenths of a unit."""

    def __call__(self, dx: int, dy: int, /) -> str: ...


def _build_relative_path(points: Sequence[XY], format_segment: _SegmentFormatter, first_segment: str = "") -> str:
    if not points:
        return ""
    current_x, current_y = _to_tenths(points[0][0]), _to_tenths(points[0][1])
    segments = [f"M{_format_pair(current_x, current_y)}{first_segment}"]
    for x, y in points[1:]:
        next_x, next_y = _to_tenths(x), _to_tenths(y)
        segments.append(format_segment(next_x - current_x, next_y - current_y))
        current_x, current_y = next_x, next_y
    return "".join(segments)


def _format_pair(x: int, y: int) -> str:
    """Format two coordinates. A minus sign separates them as well as a space does."""
    return f"{_format_tenths(x)}{'' if y < 0 else ' '}{_format_tenths(y)}"


def _to_tenths(value: float) -> int:
    return round(value * 10)


def _format_tenths(tenths: int) -> str:
    integer_part, decimal = divmod(abs(tenths), 10)
    digits = f"{integer_part}.{decimal}" if decimal else f"{integer_part}"
    return f"-{digits}" if tenths < 0 else digits


def _format_attribute_value(value: str | float) -> str:
    return escape(escape_controls(value)) if isinstance(value, str) else format_coordinate(value)
