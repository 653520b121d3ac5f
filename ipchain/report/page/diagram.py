"""The report's sequence diagram of the messages that led to a violation.

It is a table, in which each row draws its slice of the lanes beside its text. Arrows and crosses are those of the
space-time chart, but time runs downwards, to leave room for the messages' fields.
"""

from collections.abc import Iterator
from typing import Final

from markupsafe import Markup

from ipchain.analysis.diagram.model import ACTS, DOWN, LATE, LOST, READS, REFUSES, SENDS, Diagram, Row, format_row_texts
from ipchain.report.charts.marks import SHAPES, format_marker_class
from ipchain.report.charts.space_time import MessageArrow, build_arrowhead_path, build_shaft_path
from ipchain.report.charts.svg import build_shape_path, element, text
from ipchain.report.document.blocks import Block, Code, Paragraph, SectionFinding, StyledText, Table, add_notes
from ipchain.report.page.frame import PageSection
from ipchain.report.page.writer import SectionLocalizer
from ipchain.sentences.catalogue import Language

_LANE_WIDTH: Final = 36
_ROW_MIDDLE: Final = 13
"""The y coordinate of the middle of a row's first line of text."""

_MARKS: Final = {
    SENDS: ("ring", 6),
    READS: ("dot", 0),
    REFUSES: ("up", 7),
    LOST: ("cross", 7),
    LATE: ("diamond", 4),
    ACTS: ("square", 6),
}
"""The shape and the index of the colour for each mark."""


def build_section(diagram: Diagram | None, language: Language, *, may_open: bool) -> PageSection:
    """Build the section. It starts open if `may_open` is set and the scenario did not expect the violation."""
    say = SectionLocalizer(language, "diagram")
    blocks = [] if diagram is None else list(_build_blocks(diagram, say))
    is_expected = diagram is not None and diagram.is_expected
    return PageSection("diagram", say("title"), blocks, is_open=may_open and not is_expected, on_paper=False)


def _build_blocks(diagram: Diagram, say: SectionLocalizer) -> Iterator[Block]:
    yield SectionFinding(say.localize(diagram.title))
    if diagram.rows:
        yield _build_legend(diagram, say)
        yield _build_table(diagram, say)
    yield Paragraph(say.sentences(*map(say.localize, diagram.notes)), "note")


def _build_legend(diagram: Diagram, say: SectionLocalizer) -> Paragraph:
    entries = []
    for mark, meaning in diagram.legend:
        icon = _build_svg(16, _draw_mark(mark, 8))
        entries.append((icon, StyledText(say.localize(meaning), "meaning")))
    return Paragraph(tuple(entries), "note marks")


def _build_table(diagram: Diagram, say: SectionLocalizer) -> Table:
    lane_names = [
        text(_locate_lane(lane), _ROW_MIDDLE, name, "name", "middle") for lane, name in enumerate(diagram.lanes)
    ]
    lanes_heading = _build_svg(_LANE_WIDTH * len(diagram.lanes), *lane_names)

    meanings = {mark: say.localize(meaning) for mark, meaning in diagram.legend}
    rows = []
    for row in diagram.rows:
        row_text, *remarks = format_row_texts(row, say.language)
        description = add_notes(Code(row_text), *remarks)
        rows.append((row.time, _draw_lanes(row, diagram, meanings), description))

    return Table(
        (say("head-seconds"), lanes_heading, say("head-what")),
        rows,
        "diagram-rows",
        StyledText(say("title"), "hidden-words"),
        column_styles=("time", "lanes"),
        row_attributes=[{"class": row.tone} for row in diagram.rows],
        is_stacked_on_phone=False,
    )


def _locate_lane(lane: int) -> float:
    """Return the x coordinate of a lane's centre."""
    return _LANE_WIDTH * (lane + 0.5)


def _build_svg(width: int, *content: Markup, label: str = "") -> Markup:
    accessibility = {"role": "img", "aria_label": label} if label else {}
    return element("svg", *content, width=width, height=2 * _ROW_MIDDLE, class_="drawing", **accessibility)


def _draw_mark(mark: str, x: float) -> Markup:
    shape, series = _MARKS[mark]
    return element(
        "path", d=build_shape_path([(x, _ROW_MIDDLE)], SHAPES[shape]), class_=format_marker_class(shape, f"s{series}")
    )


def _draw_lanes(row: Row, diagram: Diagram, meanings: dict[str, str]) -> Markup:
    """Draw one row's slice of the lanes: a lifeline for each lane that is not down, the arrows and the marks."""
    arrows = []
    for sender, receiver in row.arrows:
        clearance = 4 if receiver > sender else -4
        start_x = _locate_lane(sender) + clearance
        # The arrowhead stops a little further from its lane than the shaft starts from the sender's.
        end_x = _locate_lane(receiver) - 1.25 * clearance
        arrows.append(MessageArrow(start_x, _ROW_MIDDLE, end_x, _ROW_MIDDLE))
    colour = "s7" if row.tone == "lie" else "s0"

    lifelines = []
    marks = []
    for lane, mark in enumerate(row.marks):
        x = _locate_lane(lane)
        if mark != DOWN:
            lifelines.append(element("line", x1=x, x2=x, y2="100%", class_="base"))
        if mark in _MARKS:
            marks.append(_draw_mark(mark, x))

    lane_marks = zip(diagram.lanes, row.marks, strict=True)
    return _build_svg(
        _LANE_WIDTH * len(row.marks),
        *lifelines,
        element("path", d=build_shaft_path(arrows), class_=f"thin {colour}"),
        element("path", d=build_arrowhead_path(arrows), class_=f"fill {colour}"),
        *marks,
        label="; ".join(f"{name} {meanings[mark]}" for name, mark in lane_marks if mark in meanings),
    )
