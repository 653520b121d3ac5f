"""Draws the small SVG chart of a finding, for the briefing and the workbench's front page.

The font size is 13 units, which prints at 9 points if the figure is 74 mm wide. Every colour has a word beside it.
"""

from collections.abc import Callable, Iterator, Mapping
from fractions import Fraction
from typing import Final

from markupsafe import Markup

from ipchain.report.charts import svg
from ipchain.sentences.catalogue import Language
from ipchain.tools.findings.file import FigureRow, Finding, FindingFigure, parse_number

WIDTH: Final = 300
_FONT_SIZE: Final = 13
_LINE_HEIGHT: Final = 20
"""The height of a row that has its label beside it."""
_DOUBLE_LINE_HEIGHT: Final = 40
"""The height of a row that has its label above it."""
_GAP: Final = 9
_COLUMN_WIDTH: Final = 240


def draw_figure(finding: Finding, language: Language) -> Markup:
    """Draw the figure as one `svg` element without ids or styles. Its ARIA label has all its text, row by row."""
    figure = finding.figure
    drawing = _Drawing(finding, language)
    draw_row, row_height = _ROW_KINDS[figure.kind]

    top = _LINE_HEIGHT if figure.title else 0
    elements = [drawing.draw_text(0, 12, figure.title, "muted")] if figure.title else []
    rows = (FigureRow(label="", cells=figure.columns), *figure.rows) if figure.columns else figure.rows
    for index, row in enumerate(rows):
        elements += draw_row(drawing, row, top + index * row_height)
    width = WIDTH + len(figure.columns) * _COLUMN_WIDTH
    return svg.element(
        "svg",
        *elements,
        class_="fig",
        viewBox=f"0 0 {width} {top + len(rows) * row_height}",
        role="img",
        aria_label="; ".join(drawing.texts),
    )


class _Drawing:
    """The values and texts of one figure in one language. It collects the drawn texts for the ARIA label."""

    def __init__(self, finding: Finding, language: Language) -> None:
        self.figure: Final[FindingFigure] = finding.figure
        self.stated_values: Final = finding.stated_values
        self.texts: Final[list[str]] = []
        self._finding = finding
        self._language = language

    def format_text(self, text: str) -> str:
        return self._finding.fill_placeholders(text, self._language)

    def draw_text(self, x: float, y: float, text: str, class_: str = "", anchor: svg.Anchor = "start") -> Markup:
        if not text:
            return svg.EMPTY
        formatted_text = self.format_text(text)
        self.texts.append(formatted_text)
        return svg.text(x, y, formatted_text, class_, anchor, "on")

    def read_number(self, name: str) -> float:
        """Read the named value as a number. It is 0 if the name is empty or the value is not numeric."""
        number = parse_number(self.stated_values[name]) if name else None
        return float(number.size if number else Fraction())

    def find_plot_area(self) -> tuple[float, float]:
        """Return the left edge and the width of the space between the labels and the notes."""
        label_width = max(self._measure_text(row.label) for row in self.figure.rows) + _GAP
        note_width = max(self._measure_text(row.note) for row in self.figure.rows) + _GAP
        return label_width, WIDTH - label_width - note_width

    def find_scale_maximum(self) -> float:
        return max(self.read_number(row.of or row.value) for row in self.figure.rows) or 1

    def _measure_text(self, text: str) -> float:
        return svg.estimate_text_width(self.format_text(text), _FONT_SIZE)


def _draw_label_and_note(drawing: _Drawing, row: FigureRow, y: float) -> Iterator[Markup]:
    yield drawing.draw_text(0, y, row.label)
    yield drawing.draw_text(WIDTH, y, row.note, f"note {row.tone}", "end")


def _draw_offices(drawing: _Drawing, row: FigureRow, top: float) -> Iterator[Markup]:
    """Draw a circle for each office in `row.of`, filled for those in `row.value`."""
    yield from _draw_label_and_note(drawing, row, top + 12)
    filled_codes = drawing.stated_values[row.value].split()
    codes = [*filled_codes, *(code for code in drawing.stated_values[row.of].split() if code not in filled_codes)]
    drawing.texts.append(", ".join(filled_codes))

    spacing = min(WIDTH / len(codes), 30)
    for index, code in enumerate(codes):
        x = (index + 0.5) * spacing
        is_filled = code in filled_codes
        yield svg.element("circle", cx=x, cy=top + 35, r=spacing / 2 - 0.8, class_=row.tone if is_filled else "empty")
        yield svg.text(x, top + 39.5, code, "inside" if is_filled else "muted", "middle", "on")


def _draw_dots(drawing: _Drawing, row: FigureRow, top: float) -> Iterator[Markup]:
    """Draw `row.of` dots, of which `row.value` are filled."""
    yield from _draw_label_and_note(drawing, row, top + 13)
    left, width = drawing.find_plot_area()
    spacing = min(width / drawing.find_scale_maximum(), 18)
    for index in range(int(drawing.read_number(row.of or row.value))):
        tone = row.tone if index < drawing.read_number(row.value) else "empty"
        yield svg.element("circle", cx=left + (index + 0.5) * spacing, cy=top + 8.5, r=spacing * 0.4, class_=tone)


def _draw_bar(drawing: _Drawing, row: FigureRow, top: float) -> Iterator[Markup]:
    """Draw a bar from 0 to `row.value`. All rows share one scale."""
    yield from _draw_label_and_note(drawing, row, top + 13)
    left, width = drawing.find_plot_area()
    bar_width = width * drawing.read_number(row.value) / drawing.find_scale_maximum()
    yield svg.rect(left, top + 1, max(1.5, bar_width), 15, row.tone)


def _draw_share(drawing: _Drawing, row: FigureRow, top: float) -> Iterator[Markup]:
    """Draw `row.value` as a share of `row.of`, with a line at `row.mark`."""
    yield from _draw_label_and_note(drawing, row, top + 12)
    scale = WIDTH / drawing.read_number(row.of)
    yield svg.rect(0, top + 18, WIDTH, 15, "rail")
    if value := drawing.read_number(row.value):
        yield svg.rect(0, top + 18, scale * value, 15, row.tone)
    if row.mark:
        x = scale * drawing.read_number(row.mark)
        yield svg.line(x, top + 16, x, top + 36, "mark")


def _draw_timeline(drawing: _Drawing, row: FigureRow, top: float) -> Iterator[Markup]:
    """Draw the row's spans one after the other. All rows share one time axis."""
    yield from _draw_label_and_note(drawing, row, top + 12)
    since = drawing.read_number(drawing.figure.since)
    until = drawing.read_number(drawing.figure.until)
    edges = [WIDTH * max(0, drawing.read_number(span.since) - since) / (until - since) for span in row.spans]

    yield svg.rect(0, top + 25.5, edges[0], 1, "rail")
    for span, left, right in zip(row.spans, edges, (*edges[1:], WIDTH + 1), strict=True):
        yield svg.rect(left, top + 17, right - left - 1, 18, span.tone)
        yield drawing.draw_text(left + 4, top + 30.5, span.label, "inside")


def _draw_table_row(drawing: _Drawing, row: FigureRow, top: float) -> Iterator[Markup]:
    """Draw a row of a table as text. Our pages use an HTML table; this serves readers of the JSON field `figure`."""
    yield drawing.draw_text(0, top + 13, row.label)
    for index, cell in enumerate(row.cells):
        yield drawing.draw_text(WIDTH + index * _COLUMN_WIDTH, top + 13, cell)


_ROW_KINDS: Final[Mapping[str, tuple[Callable[[_Drawing, FigureRow, float], Iterator[Markup]], int]]] = {
    "offices": (_draw_offices, 52),
    "dots": (_draw_dots, _LINE_HEIGHT),
    "bars": (_draw_bar, _LINE_HEIGHT),
    "shares": (_draw_share, _DOUBLE_LINE_HEIGHT),
    "times": (_draw_timeline, _DOUBLE_LINE_HEIGHT),
    "table": (_draw_table_row, _LINE_HEIGHT),
}
"""By kind of figure: the function that draws a row, and the row's height."""
