"""Writes SVG elements and paths, and estimates text widths. All escaping for charts happens here.

Numbers have at most one decimal, so equal data give equal bytes. Paths are relative and in whole tenths, so rounding
errors do not add up. The page's policy forbids `style` attributes; colours come from classes in `style.css`.

Drawings are 640 units wide. Letters are 12 units high on a wide page and 18 on a phone, so every text must fit at 18. A
test compares these sizes with `style.css`. Width estimates need no font and err on the wide side.

Source: SVG 2, sections 9.3 (paths) and 5.8 (title and desc).
"""

import re
import unicodedata
from collections.abc import Iterable, Sequence
from typing import Final, Literal, Protocol

from markupsafe import Markup, escape

from ipchain.sentences.visible_text import escape_controls

DESKTOP: Final = 12.0
"""Height of letters on a wide page, in units of the drawing."""

PHONE: Final = 18.0
"""Height of letters on a phone."""

_WIDE: Final = frozenset("WF")
_NARROW_LETTERS: Final = frozenset("iljtfrI.,:;'|!()[] -1")


def width_of(words: str, size: float = PHONE) -> float:
    """Estimated width in units of the drawing."""
    return size * sum(_em(letter) for letter in words)


def fitted(words: str, room: float, size: float = PHONE) -> str:
    """The text, or as much of it as fits with an ellipsis; empty when not even one letter does."""
    if width_of(words, size) <= room:
        return words
    for length in range(len(words) - 1, 0, -1):
        cut = words[:length].rstrip() + "…"
        if width_of(cut, size) <= room:
            return cut
    return ""


def wrapped(words: str, room: float, size: float = DESKTOP) -> list[str]:
    """The text in lines that fit. A line ends after a word, or within one that is too long or Chinese."""
    lines, used = [""], 0.0
    for word in re.findall(r" ?(?:[!-\u2e7f]{1,24}|[^ ])", words):
        wide = width_of(word, size)
        if lines[-1] and used + wide > room:
            lines.append("")
            used = 0
        lines[-1] += word
        used += wide
    return [line.strip() for line in lines]


def _em(letter: str) -> float:
    """Width in parts of the height; measured on common sans-serif faces and rounded up."""
    if unicodedata.east_asian_width(letter) in _WIDE:
        return 1.0
    if letter in _NARROW_LETTERS:
        return 0.4
    if letter in "mwMW@%…—":
        return 0.95
    return 0.72 if letter.isupper() else 0.6


XY = tuple[float, float]
"""A place in the drawing, in its own units, from the upper left."""

EMPTY: Final = Markup("")

_MARGIN: Final = 8
"""Below everything, so that a legend does not touch the text that follows."""


def element(tag: str, *content: Markup, **attributes: str | float | None) -> Markup:
    """One element. `class_` is written `class`, `stroke_width` `stroke-width`; attributes of None are left out."""
    written = "".join(
        f' {name.rstrip("_").replace("_", "-")}="{_value(value)}"'
        for name, value in attributes.items()
        if value is not None
    )
    inner = EMPTY.join(content)
    # Both parts are escaped already: the values by `_value`, the content because it is Markup.
    return Markup(f"<{tag}{written}>{inner}</{tag}>" if inner else f"<{tag}{written}/>")  # noqa: S704


Anchor = Literal["start", "middle", "end"]
Sits = Literal["on", "at", "under"]
"""Vertical alignment of a text at any font size: above its y, centred on it, or below it."""

_BASELINES: Final[dict[Sits, str | None]] = {"on": None, "at": "central", "under": "hanging"}


def text(x: float, y: float, words: str, class_: str = "", anchor: Anchor = "start", sits: Sits = "at") -> Markup:
    """One line of text. Controls and direction marks are made visible."""
    return element(
        "text",
        escape(escape_controls(words)),
        x=x,
        y=y,
        class_=class_ or None,
        text_anchor=None if anchor == "start" else anchor,
        dominant_baseline=_BASELINES[sits],
    )


def line(x1: float, y1: float, x2: float, y2: float, class_: str) -> Markup:
    """A straight line."""
    return element("path", d=f"M{number(x1)} {number(y1)}L{number(x2)} {number(y2)}", class_=class_)


def rect(x: float, y: float, width: float, height: float, class_: str) -> Markup:
    """A rectangle, at least a tenth wide and high so that it stays visible."""
    return element("rect", x=x, y=y, width=max(width, 0.1), height=max(height, 0.1), class_=class_)


def group(content: Iterable[Markup], class_: str | None = None) -> Markup:
    """Elements that belong together."""
    return element("g", *content, class_=class_)


def drawing(id_: str, title: str, description: str, size: tuple[int, float], *content: Markup) -> Markup:
    """The whole drawing: scales with the width of its place, and is read as one picture with a title and a text."""
    width, height = size[0], size[1] + _MARGIN
    named, described = f"{id_}-drawing-title", f"{id_}-drawing-text"
    return element(
        "svg",
        element("title", escape(escape_controls(title)), id=named),
        element("desc", escape(escape_controls(description)), id=described),
        *content,
        xmlns="http://www.w3.org/2000/svg",
        viewBox=f"0 0 {width} {number(height)}",
        width=width,
        height=height,
        class_="drawing",
        role="img",
        aria_labelledby=named,
        aria_describedby=described,
    )


def number(value: float) -> str:
    """A number with one decimal at most: `12`, `0.5`, `-3.2`."""
    return _short(_tenths(value))


def broken_line(points: Sequence[XY]) -> str:
    """The path through all points."""
    return _path(points, lambda dx, dy: f"l{_pair(dx, dy)}" if dx or dy else "")


def steps(points: Sequence[XY]) -> str:
    """The path that stays level until the next point and then goes straight up or down."""
    return _path(points, lambda dx, dy: (f"h{_short(dx)}" if dx else "") + (f"v{_short(dy)}" if dy else ""))


def dots(points: Sequence[XY]) -> str:
    """A path of no length at each point: a stroke with round ends draws it as a dot. One element for thousands."""
    return _path(points, lambda dx, dy: f"m{_pair(dx, dy)}h0", first="h0")


def shapes(points: Sequence[XY], shape: str) -> str:
    """A path with the same shape, given relative to its centre and ending there, at each point."""
    return "".join(f"M{_pair(_tenths(x), _tenths(y))}{shape}" for x, y in points)


def closed(path: str, last_x: float, first_x: float, base: float) -> str:
    """The path as an area down to the base line."""
    return f"{path}L{number(last_x)} {number(base)}H{number(first_x)}Z"


class _Piece(Protocol):
    """One piece of a path, from differences in tenths."""

    def __call__(self, dx: int, dy: int, /) -> str: ...


def _path(points: Sequence[XY], piece: _Piece, first: str = "") -> str:
    if not points:
        return ""
    at_x, at_y = _tenths(points[0][0]), _tenths(points[0][1])
    pieces = [f"M{_pair(at_x, at_y)}{first}"]
    for x, y in points[1:]:
        next_x, next_y = _tenths(x), _tenths(y)
        pieces.append(piece(next_x - at_x, next_y - at_y))
        at_x, at_y = next_x, next_y
    return "".join(pieces)


def _pair(x: int, y: int) -> str:
    """Two numbers; a minus sign separates as well as a space."""
    return f"{_short(x)}{'' if y < 0 else ' '}{_short(y)}"


def _tenths(value: float) -> int:
    return round(value * 10)


def _short(tenths: int) -> str:
    whole, rest = divmod(abs(tenths), 10)
    digits = f"{whole}.{rest}" if rest else f"{whole}"
    return f"-{digits}" if tenths < 0 else digits


def _value(value: str | float) -> str:
    return escape(escape_controls(value)) if isinstance(value, str) else number(value)
