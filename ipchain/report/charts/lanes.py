"""Lays out the picture of several ledgers: a lane for each, an arrow for each packet, and bars for titles and faults.

A crossing takes seconds and a run minutes, so the axis keeps the order of moments and not their distance. Each moment
gets the room that its words need, and the axis names its time.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from math import hypot
from typing import Final
from unicodedata import east_asian_width

from msgspec import Struct

from ipchain.names import Micros
from ipchain.report.data.ledgers import Arrow, LedgersData, Span
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.moments import format_run_time

LEFT: Final = 150
WIDTH: Final = 1080
"""The width that the picture fills. With more to show it grows, and the page scrolls it."""
RADIUS: Final = 11
_LINE: Final = 15
_FIRST_LANE: Final = 92
_LANES_APART: Final = 116
_STEP: Final = 30
"""The least room between two moments."""
_BAR: Final = 22
_LABEL_WIDTH: Final = 112
_JUST_AFTER_US: Final = 300_000
"""An entry is recorded at its first office, and its step decided this much later at most to share its place."""


class Label(Struct, frozen=True):
    """Lines of text; `y` is the baseline of the first. `anchor` is SVG's `text-anchor`."""

    x: int
    y: int
    lines: Sequence[str]
    tone: str
    anchor: str = "middle"


class Disc(Struct, frozen=True):
    """A moment on a lane. `sign` is a step's number, `tick` or `cross`."""

    x: int
    y: int
    sign: str
    tone: str


class Box(Struct, frozen=True):
    """A bar, or the shade of a fault on the lanes."""

    x: int
    y: int
    width: int
    height: int
    tone: str


@dataclass(slots=True)
class Drawing:
    """Everything that the template draws. `lines` lie below the boxes and `paths` above; both are SVG with a tone."""

    width: int = WIDTH
    height: int = 0
    lines: list[tuple[str, str]] = field(default_factory=list)
    boxes: list[Box] = field(default_factory=list)
    paths: list[tuple[str, str]] = field(default_factory=list)
    discs: list[Disc] = field(default_factory=list)
    labels: list[Label] = field(default_factory=list)

    @property
    def fits(self) -> bool:
        """True if it can shrink to the page and stay readable."""
        return self.width <= WIDTH * 1.15


def text_width(text: str) -> int:
    """An upper estimate for the picture's type of 13 pixels."""
    return round(sum(13 if east_asian_width(sign) in "WF" else 8.6 if sign.isupper() else 6.5 for sign in text))


def wrapped(text: str, width: int, most_lines: int) -> list[str]:
    """Lines that fit the width, broken at spaces where there are any. What does not fit ends in an ellipsis."""
    lines: list[str] = []
    rest = " ".join(text.split())
    while rest and len(lines) < most_lines:
        fits = 1
        while fits < len(rest) and text_width(rest[: fits + 1]) <= width:
            fits += 1
        is_last = len(lines) == most_lines - 1
        if fits < len(rest) and is_last:
            return [*lines, rest[: max(1, fits - 1)].rstrip() + "\N{HORIZONTAL ELLIPSIS}"]
        if fits < len(rest) and (space := max(rest.rfind(sign, 0, fits + 1) for sign in " \uff1a\u3001")) > 0:
            fits = space + 1
        lines.append(rest[:fits].strip())
        rest = rest[fits:].lstrip()
    return lines


class _Axis:
    """Gives each moment its place. A track is a strip of the picture in which texts must not overlap."""

    def __init__(self) -> None:
        self._needs: dict[Micros, list[tuple[object, int, int]]] = {}
        self.x: dict[Micros, int] = {}

    def add(self, moment: Micros, track: object = None, before: int = 0, after: int = 0) -> None:
        """Ask for room before and after a moment, on one track."""
        self._needs.setdefault(moment, []).append((track, before, after))

    def place(self, end_us: Micros) -> int:
        """Place all moments and return the width of the picture."""
        x, taken = LEFT, dict[object, int]()
        for moment in sorted(self._needs):
            needs = self._needs[moment]
            x = max(x + _STEP, *(taken.get(track, LEFT) + before + 8 for track, before, _ in needs))
            self.x[moment] = x
            for track, _, after in needs:
                taken[track] = max(taken.get(track, 0), x + after)
        right = max([x + _STEP, *taken.values()]) + 8
        stretch = max(1.0, (WIDTH - LEFT) / (right - LEFT))
        self.x = {moment: LEFT + round((at - LEFT) * stretch) for moment, at in self.x.items()}
        width = max(WIDTH, right)
        self.x.setdefault(end_us, width - 2)
        return width


class Captions(Struct, frozen=True):
    """The words of the picture in one language."""

    said: Callable[[LocalizedText], str]
    answer: str
    faults: str
    title_of: Callable[[str], str]
    listed: Callable[[Iterable[str]], str]


def lay_out(data: LedgersData, captions: Captions) -> Drawing:
    """The picture in one language."""
    return _Picture(data, captions).drawing


class _Picture:
    """Two passes over the same data: the first asks the axis for room, the second draws."""

    def __init__(self, data: LedgersData, words: Captions) -> None:
        self._data, self._said, self._words = data, words.said, words
        self._y = {lane.name: _FIRST_LANE + place * _LANES_APART for place, lane in enumerate(data.lanes)}
        self._bottom = max(self._y.values()) + 62
        self._axis = axis = _Axis()
        self._end_us = data.summary.ended_at_us
        texts = list(self._texts())
        for moment, ledger, is_above, lines, _ in texts:
            half = max(map(text_width, lines), default=0) // 2
            axis.add(moment, (ledger, is_above), half, half)
        for arrow in data.arrows:
            gap = self._gap(arrow)
            axis.add(arrow.sent_us, (arrow.sender,), 14, 0)
            axis.add(arrow.sent_us, gap, text_width(words.said(arrow.label)) - 6, 0)
            for moment in filter(None, (arrow.taken_us, arrow.settled_us)):
                axis.add(moment, gap, 0, text_width(words.answer) - 8 if self._is_named(arrow, moment) else 0)
        for fault in data.faults:
            axis.add(fault.from_us, fault.ledgers, 0, max(map(text_width, self._word(fault)), default=0) + 4)
            if fault.until_us < self._end_us:
                axis.add(fault.until_us, fault.ledgers)
        for row in data.titles:
            for span in row.spans if any(one.tone != "title" for one in row.spans) else ():
                axis.add(span.from_us, row.right.en, 0, min(text_width(words.said(span.label)) * 10 // 9 + 18, 170))
        self.drawing = Drawing(width=axis.place(self._end_us))
        self._times()
        self._lanes()
        for arrow in data.arrows:
            self._arrow(arrow)
        for mark in data.marks:
            sign = str(mark.number) if mark.number and not mark.is_refused else "cross"
            self._disc(mark.at_us, mark.ledger, sign, "refused" if mark.is_refused else "step")
        for moment, ledger, is_above, lines, tone in texts:
            y = self._y[ledger] + (-RADIUS - 7 - _LINE * (len(lines) - 1) if is_above else RADIUS + 17)
            self.drawing.labels.append(Label(axis.x[moment], y, lines, tone))
        self.drawing.height = self._faults(self._titles(self._bottom + 12))

    def _texts(self) -> Iterator[tuple[Micros, str, bool, list[str], str]]:
        """The words at each disc: its moment and lane, whether they stand above, their lines and their tone."""
        last = self._data.lanes[-1].name
        for mark in self._data.marks:
            lines = wrapped(self._said(mark.label), _LABEL_WIDTH, 3)
            is_above = self._y[mark.peer] > self._y[mark.ledger] if mark.peer else mark.ledger != last
            yield mark.at_us, mark.ledger, is_above, lines, "refused" if mark.is_refused else "plain"
        for arrow in self._data.arrows:
            tone = "waiting" if arrow.taken_us is None else "refused" if arrow.is_refused else "entered"
            is_above = self._y[arrow.sender] > self._y[arrow.receiver]
            lines = wrapped(self._said(arrow.result), _LABEL_WIDTH, 3)
            yield arrow.taken_us or arrow.sent_us, arrow.receiver, is_above, lines, tone

    def _word(self, fault: Span) -> list[str]:
        """The word in a fault's shade: two lines fit between the lanes, one on a lane."""
        return (
            [] if fault.word is None else wrapped(self._said(fault.word), *((64, 2) if fault.ledgers[1:] else (120, 1)))
        )

    def _gap(self, arrow: Arrow) -> object:
        """The track between the sender's lane and the next one on the way."""
        here, there = self._y[arrow.sender], self._y[arrow.receiver]
        return here + (_LANES_APART if there > here else -_LANES_APART) // 2

    def _is_named(self, arrow: Arrow, moment: Micros | None) -> bool:
        """Only the first answer has its word beside it, and only if no other packet is on its way."""
        first, *others = self._data.arrows
        is_alone = not others or others[0].sent_us > (first.settled_us or 0)
        return arrow is first and moment == arrow.settled_us and is_alone

    def _x(self, moment: Micros) -> int:
        """The place of a moment, or of the next one that has a place."""
        places = self._axis.x
        later = min((one for one in places if one >= moment), default=self._end_us)
        return places[later] if later - moment <= _JUST_AFTER_US else places[later] - _STEP // 2

    def _times(self) -> None:
        drawing, free_from, shown = self.drawing, 0, ""
        for moment, x in sorted(self._axis.x.items()):
            text, is_end = format_run_time(moment), x > drawing.width - 20
            left = x - text_width(text) // (1 if is_end else 2)
            if text != shown and left >= free_from:
                drawing.labels.append(Label(x, 16, (text,), "time", "end" if is_end else "middle"))
                drawing.lines.append((f"M{x} 22V{self._bottom}", "grid"))
                free_from, shown = x + text_width(text) // 2 + 8, text

    def _lanes(self) -> None:
        drawing = self.drawing
        for lane in self._data.lanes:
            y = self._y[lane.name]
            drawing.lines.append((f"M{LEFT} {y}H{drawing.width - 2}", "lane"))
            drawing.labels.append(Label(0, y - 14, wrapped(lane.name, LEFT - 30, 1), "name", "start"))
            offices = wrapped(self._words.listed(map(self._said, lane.offices)), LEFT - 8, 4)
            drawing.labels.append(Label(0, y + 3, offices, "offices", "start"))

    def _disc(self, moment: Micros, ledger: str, sign: str, tone: str) -> None:
        self.drawing.discs.append(Disc(self._axis.x[moment], self._y[ledger], sign, tone))

    def _arrow(self, arrow: Arrow) -> None:
        x, here, there = self._axis.x, self._y[arrow.sender], self._y[arrow.receiver]
        start = (x[arrow.sent_us], here)
        self._disc(arrow.sent_us, arrow.sender, str(arrow.number or "!"), "step")
        toward = 1 if there > here else -1
        if arrow.taken_us is None:
            end = (start[0] + 12, there - toward * 18)
            self.drawing.paths.append((_pointing(start, end), "packet waiting"))
        else:
            end = (x[arrow.taken_us], there)
            tone = "refused" if arrow.is_refused else "entered"
            self.drawing.paths.append((_pointing(start, end), f"packet {tone}"))
            self._disc(arrow.taken_us, arrow.receiver, "cross" if arrow.is_refused else "tick", tone)
        y = here + toward * _LANES_APART // 2
        beside = start[0] + (end[0] - start[0]) * (y - here) // (end[1] - here)
        self.drawing.labels.append(Label(beside - 8, y + 4, (self._said(arrow.label),), "plain", "end"))
        if arrow.settled_us is not None:
            back = (x[arrow.settled_us], here)
            self.drawing.paths.append((_pointing(end, back, short=2), "answer-back"))
            if self._is_named(arrow, arrow.settled_us):
                beside = back[0] + (end[0] - back[0]) * (y - here) // (end[1] - here)
                self.drawing.labels.append(Label(beside + 7, y + 4, (self._words.answer,), "offices", "start"))

    def _titles(self, y: int) -> int:
        drawing = self.drawing
        for row in self._data.titles:
            name = wrapped(self._words.title_of(self._said(row.right)), LEFT - 4, 1)
            drawing.labels.append(Label(0, y + 16, name, "row", "start"))
            for span in row.spans:
                box = self._bar(span, y, span.tone)
                lines = wrapped(self._said(span.label), box.width * 9 // 10 - 12, 1) if box.width > 40 else ()
                drawing.labels.append(Label(box.x + 8, y + 16, lines, "on-bar", "start"))
            y += _BAR + 8
        return y

    def _faults(self, y: int) -> int:
        """Each fault is a bar with its words, in the first row that has room, and a shade where it strikes."""
        drawing, free_from = self.drawing, list[int]()
        if self._data.faults:
            drawing.labels.append(Label(0, y + 16, (self._words.faults,), "row", "start"))
        for fault in self._data.faults:
            left, right = self._x(fault.from_us), self._x(fault.until_us)
            lines = wrapped(self._said(fault.label), (drawing.width - LEFT) // 2, 1)
            width = max(map(text_width, lines), default=0) + 14
            if width <= right - left:
                label_x, anchor, first, last = left + 8, "start", left, right
            elif right + width <= drawing.width:
                label_x, anchor, first, last = right + 6, "start", left, right + width
            else:
                label_x, anchor, first, last = left - 6, "end", left - width, right
            row = next((row for row, free in enumerate(free_from) if free <= first), len(free_from))
            free_from[row : row + 1] = [last + 8]
            box = self._bar(fault, y + row * (_BAR + 6), "fault")
            drawing.labels.append(Label(label_x, box.y + 16, lines, "on-fault", anchor))
            top, *others = sorted(self._y[name] for name in fault.ledgers)
            shade = (top + 24, others[0] - top - 48) if others else (top - 16, 32)
            drawing.boxes.append(Box(box.x, shade[0], box.width, shade[1], "shade"))
            word = self._word(fault)
            baseline = shade[0] + 16 if others else top + 4
            drawing.labels.append(Label(box.x + 6, baseline, word, "in-shade", "start"))
        return y + len(free_from) * (_BAR + 6) + 4

    def _bar(self, span: Span, y: int, tone: str) -> Box:
        left = self._x(span.from_us)
        box = Box(left, y, max(4, self._x(span.until_us) - left - 2), _BAR, tone)
        self.drawing.boxes.append(box)
        return box


def _pointing(start: tuple[int, int], end: tuple[int, int], short: int = RADIUS + 2) -> str:
    """An arrow that leaves a disc and stops `short` of its end."""
    length = hypot(end[0] - start[0], end[1] - start[1])
    dx, dy = (end[0] - start[0]) / length, (end[1] - start[1]) / length
    x, y = end[0] - dx * short, end[1] - dy * short
    barbs = [(x - 9 * dx + side * 4.5 * dy, y - 9 * dy - side * 4.5 * dx) for side in (1, -1)]
    return (
        f"M{start[0] + dx * RADIUS:.1f} {start[1] + dy * RADIUS:.1f}L{x:.1f} {y:.1f}"
        f"M{barbs[0][0]:.1f} {barbs[0][1]:.1f}L{x:.1f} {y:.1f}L{barbs[1][0]:.1f} {barbs[1][1]:.1f}"
    )
