"""The messages that led to a violation, as a table: each row has its piece of the lanes beside its text.

Arrows and crosses are those of the space-time picture. Time runs downwards here, to leave room for the fields.
"""

from collections.abc import Iterator
from typing import Final

from markupsafe import Markup

from ipchain.diagram.model import ACTS, DOWN, LATE, LOST, READS, REFUSES, SENDS, Diagram, Row
from ipchain.report.charts.marks import SHAPES, class_of
from ipchain.report.charts.space_time import Arrow, heads, lines
from ipchain.report.charts.svg import element, shapes, text
from ipchain.report.document.blocks import Block, Code, Finding, Paragraph, Span, Table, add_notes
from ipchain.report.page.frame import PageSection
from ipchain.report.page.writer import SectionLocalizer
from ipchain.sentences.catalogue import Language

_GAP: Final = 36
_MIDDLE: Final = 13
"""Of the first line of a row's text."""

_MARKS: Final = {
    SENDS: ("ring", 6),
    READS: ("dot", 0),
    REFUSES: ("up", 7),
    LOST: ("cross", 7),
    LATE: ("diamond", 4),
    ACTS: ("square", 6),
}
"""The shape and the colour of each mark."""


def section(diagram: Diagram | None, language: Language) -> PageSection:
    """The first section for every reader. It is open unless the scenario expects the violation."""
    say = SectionLocalizer(language, "diagram")
    blocks = [] if diagram is None else list(_blocks(diagram, say))
    return PageSection("diagram", say("title"), blocks, is_open=not (diagram and diagram.is_expected), on_paper=False)


def _blocks(diagram: Diagram, say: SectionLocalizer) -> Iterator[Block]:
    yield Finding(say.said(diagram.title))
    if diagram.rows:
        yield Paragraph(
            tuple((_svg(16, _mark(mark, 8)), Span(say.said(meaning), "meaning")) for mark, meaning in diagram.legend),
            "note marks",
        )
        meanings = {mark: say.said(meaning) for mark, meaning in diagram.legend}
        names = (text(_x(lane), _MIDDLE, name, "name", "middle") for lane, name in enumerate(diagram.lanes))
        yield Table(
            (say("head-seconds"), _svg(_GAP * len(diagram.lanes), *names), say("head-what")),
            [
                (
                    row.time,
                    _lanes(row, diagram, meanings),
                    add_notes(Code(say.said(row.text)), *map(say.said, row.remarks)),
                )
                for row in diagram.rows
            ],
            "diagram-rows",
            Span(say("title"), "hidden-words"),
            styles=("time", "lanes"),
            attributes=[{"class": row.tone} for row in diagram.rows],
            stacks=False,
        )
    yield Paragraph(say.sentences(*map(say.said, diagram.notes)), "note")


def _x(lane: int) -> float:
    return _GAP * (lane + 0.5)


def _svg(width: int, *content: Markup, label: str = "") -> Markup:
    named = {"role": "img", "aria_label": label} if label else {}
    return element("svg", *content, width=width, height=2 * _MIDDLE, class_="drawing", **named)


def _mark(mark: str, x: float) -> Markup:
    shape, series = _MARKS[mark]
    return element("path", d=shapes([(x, _MIDDLE)], SHAPES[shape]), class_=class_of(shape, f"s{series}"))


def _lanes(row: Row, diagram: Diagram, meanings: dict[str, str]) -> Markup:
    arrows = []
    for sender, receiver in row.arrows:
        clear = 4 if receiver > sender else -4
        arrows.append(Arrow(_x(sender) + clear, _MIDDLE, _x(receiver) - 1.25 * clear, _MIDDLE))
    series = "s7" if row.tone == "lie" else "s0"
    return _svg(
        _GAP * len(row.marks),
        *(
            element("line", x1=_x(lane), x2=_x(lane), y2="100%", class_="base")
            for lane, mark in enumerate(row.marks)
            if mark != DOWN
        ),
        element("path", d=lines(arrows), class_=f"thin {series}"),
        element("path", d=heads(arrows), class_=f"fill {series}"),
        *(_mark(mark, _x(lane)) for lane, mark in enumerate(row.marks) if mark in _MARKS),
        label="; ".join(
            f"{name} {meanings[mark]}" for name, mark in zip(diagram.lanes, row.marks, strict=True) if mark in meanings
        ),
    )
