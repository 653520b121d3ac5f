"""Renders the blocks of a report as HTML. Text is escaped; control characters and direction marks become visible."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from itertools import zip_longest
from typing import Final, assert_never

from markupsafe import Markup, escape
from msgspec import Struct
from msgspec.structs import replace

from ipchain.errors import InvariantViolation
from ipchain.report.charts.grid import VERDICT_SIGNS, draw_bar
from ipchain.report.charts.svg import estimate_text_width, line
from ipchain.report.document import blocks
from ipchain.report.document.blocks import Content, Details, Heading, Paragraph, Table
from ipchain.sentences.catalogue import Language, get_template
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.visible_text import escape_controls

_SOURCE_TITLE: Final = re.compile(r"(?<=《)(?=[^《》<>]*[A-Za-z]{2})[^《》<>]*(?=》(?![^<]*>))")
"""The untranslated title of a source in a Chinese sentence, outside any tag."""


class HtmlRenderer(Struct, frozen=True):
    """The renderer for one page. It knows the page's language, the scenario author's, and the ids of the sections."""

    language: Language
    authors_language: str
    section_ids: Collection[str] = ()

    def render(self, *content: Content) -> Markup:
        """Render the content as HTML."""
        return Markup(self._draw_lines(content))  # noqa: S704 - `_draw` escapes all text

    def _draw_lines(self, content: Iterable[Content]) -> str:
        return "\n".join(filter(None, map(self._draw, content)))

    def _draw(self, node: Content) -> str:
        match node:
            case str():
                return _escape_text(node)
            case tuple():
                return "".join(map(self._draw, node))
            case None:
                return ""
            case blocks.StyledText(text, style):
                return _build_element("span", self._draw(text), style)
            case LocalizedText(own=True) if node.in_language(self.language) == node.en:
                return self._draw(blocks.AuthorText(node.en))
            case LocalizedText():
                text = _escape_text(node.in_language(self.language))
                return text if node.is_in(self.language) else _build_element("span", text, lang="en")
            case blocks.AuthorText(text):
                language = "" if self.authors_language == self.language else self.authors_language
                return _build_element("bdi", _escape_text(" ".join(text.split())), "own", lang=language)
            case blocks.TextWithCaveats(text) | blocks.SectionFinding(text):
                return self._highlight_unverified(text)
            case blocks.Verbatim(text):
                return _escape_text(text)
            case blocks.Strong(text):
                return _build_element("strong", _escape_text(text))
            case blocks.Code(text, style):
                return _build_element("code", _escape_text(text), style)
            case blocks.MachineReadableCode(text):
                return _build_element("data", _escape_text(text), value=text)
            case blocks.Link(text, target, file_name):
                return _build_element("a", _escape_text(text), href=target, download=file_name)
            case blocks.SectionLink(section_id):
                if section_id not in self.section_ids:
                    return ""
                return self._draw(blocks.Link(self._look_up_text(f"{section_id}.title"), f"#{section_id}"))
            case Heading(text, heading_id, level):
                return _build_element(f"h{level}", self._draw(text), id=heading_id)
            case Paragraph(text, style):
                return _build_element("p", self._draw(text), style) if text else ""
            case blocks.HangingLine(label, text):
                return _build_element("p", self._draw((label, text)))
            case blocks.SentenceLines(items):
                return _build_element("p", self._draw_lines(items))
            case blocks.BulletList(items):
                return _build_element("ul", "\n".join(_build_element("li", self._draw(item)) for item in items))
            case blocks.DescriptionList(rows, style):
                return _build_element("dl", "\n".join(self._draw_description(*row) for row in rows), style)
            case Table():
                return self._draw_table(node)
            case blocks.ComparisonGrid():
                return self._draw_grid(node)
            case blocks.ChartBlock():
                return self._draw_chart(node)
            case blocks.ShellCommand():
                return self._draw_command(node)
            case Details():
                summary = _build_element("summary", self._draw(node.summary), id=node.summary_id)
                return _build_element(
                    "details", f"{summary}\n{self._draw_lines(node.blocks)}", node.style, id=node.id, open=node.is_open
                )
            case blocks.BlockGroup(kind, content, style):
                return _build_element(kind, self._draw_lines(content), style)
            case blocks.SpreadLine() | blocks.StackedLines() | blocks.TerminalTable():
                raise InvariantViolation("document.drawn-on-page", block=type(node).__name__)
            case _:
                assert_never(node)

    def _look_up_text(self, key: str) -> str:
        return get_template(self.language, *key.split("."))

    def _highlight_unverified(self, text: str) -> str:
        """Render text in which parentheses that end in "unverified", and the titles of sources, are marked up."""
        unverified = re.escape(self._look_up_text("legal.unverified"))
        parenthesis = rf" ?[(\uff08]([^()\uff08\uff09<>]*{unverified})[)\uff09]"  # ASCII or full-width
        html = re.sub(parenthesis, r' <span class="doubt">\1</span>', _escape_text(text))
        return _SOURCE_TITLE.sub(_cite_source, html)

    def _draw_description(self, name: Content, *values: Content) -> str:
        descriptions = "".join(_build_element("dd", self._draw(value)) for value in values)
        return _build_element("div", _build_element("dt", self._draw(name)) + descriptions)

    def _draw_table(self, table: Table) -> str:
        caption_id = f"{table.id}-caption"
        # A stacked table hides its head on a phone, so each cell carries the heading as a label.
        labels = [heading if table.is_stacked_on_phone else "" for heading in table.headings]
        styles = [*table.column_styles, *[""] * (len(table.headings) - len(table.column_styles))]

        def draw_row(cells: Sequence[Content], attributes: Mapping[str, str] | None = None) -> str:
            elements = [_build_element("th", self._draw(cells[0]), styles[0], scope="row")]
            for cell, label, column_style in zip(cells[1:], labels[1:], styles[1:], strict=True):
                style = "blank" if cell == "\N{EN DASH}" else column_style
                elements.append(_build_element("td", self._draw(cell), style, data_label=label))
            return _build_element("tr", "".join(elements), **(attributes or {}))

        head = "".join(
            _build_element("th", _escape_text(heading), "" if table.is_stacked_on_phone else style, scope="col")
            for heading, style in zip(table.headings, styles, strict=True)
        )
        body = "\n".join(
            draw_row(cells, attributes) for cells, attributes in zip_longest(table.rows, table.row_attributes)
        )
        caption_style = "hidden-words" if table.is_stacked_on_phone else ""
        parts = (
            _build_element("caption", self._draw(table.caption), caption_style, id=caption_id),
            _build_element("thead", _build_element("tr", head)),
            _build_element("tbody", body),
            _build_element("tfoot", draw_row(table.footer_cells)) if table.footer_cells else "",
        )
        html = _build_element("table", "\n".join(parts), "blocks" if table.is_stacked_on_phone else "")
        return _build_scrollable("div", html, caption_id)

    def _draw_grid(self, grid: blocks.ComparisonGrid) -> str:
        columns = [_draw_grid_column(grid, column) for column in range(len(grid.headings))]
        rows = []
        for row, *cells in zip(grid.rows, *columns, strict=True):
            name = self._draw((row.name, " ", blocks.StyledText(row.remark, "note")) if row.remark else row.name)
            row_head = _build_element("th", _draw_swatch(row.series) + name, scope="row")
            rows.append(_build_element("tr", row_head + "".join(cells), "chosen" if row.is_chosen else ""))

        title_id = f"{grid.id}-title"
        title = _build_element("th", _escape_text(grid.title), scope="col", id=title_id)
        head = title + "".join(_build_element("th", _escape_text(heading), scope="col") for heading in grid.headings)
        parts = _build_element("thead", _build_element("tr", head)) + _build_element("tbody", "\n".join(rows))
        table = _build_scrollable("div", _build_element("table", parts, "grid", id=grid.id), title_id)
        footnotes = (Paragraph(footnote, "footnote") for footnote in grid.footnotes)
        return table + self._draw((*footnotes, Paragraph(grid.note, "note")))

    def _draw_chart(self, chart: blocks.ChartBlock) -> str:
        finding = _build_element("p", _escape_text(chart.finding), id=f"{chart.id}-finding")
        numbers = (replace(chart.table, id=chart.id, caption=chart.title),)
        fold = Details(self._look_up_text("page.numbers"), numbers, "numbers on-screen")
        title = (chart.title, " ", blocks.StyledText(chart.subtitle, "note")) if chart.subtitle else chart.title
        parts = (
            _build_element("figcaption", self._draw(Heading(title, f"{chart.id}-title")) + f"\n{finding}"),
            _build_element("div", _escape_text(chart.svg), "chart"),
            self._draw(Paragraph(chart.note, "note")),
            self._draw(fold) if chart.table.rows else "",
        )
        return _build_element("figure", "\n".join(parts), "figure", id=chart.id)

    def _draw_command(self, command: blocks.ShellCommand) -> str:
        text = _build_scrollable("pre", self._draw(blocks.Code(command.text)), command.heading_id)
        copy_label = self._look_up_text("reproduce.copy")
        copied_label = self._look_up_text("reproduce.copied")
        button = _build_element(
            "button", _escape_text(copy_label), type="button", data_copy=True, data_copied=copied_label, hidden=True
        )
        return _build_element("div", f"{text}\n{button}", "command")


def _draw_grid_column(grid: blocks.ComparisonGrid, column: int) -> Iterator[str]:
    """Render the cells of one column. Each text gets the width of the widest, so that the bars are aligned."""
    cells = [row.results[column] for row in grid.rows]
    scale_maximum = grid.find_scale_maximum(column)
    widest_text = max(
        (f"{VERDICT_SIGNS[cell.is_ok]}{cell.text}" for cell in cells if cell.bar), key=estimate_text_width, default=""
    )

    for row, cell in zip(grid.rows, cells, strict=True):
        html = _escape_text(cell.text)
        if cell.link:
            html = _build_element("a", html, href=cell.link)
        if cell.is_ok is not None:
            html = _build_element("b", VERDICT_SIGNS[cell.is_ok]) + html
        if cell.bar:
            shapes = draw_bar(cell.bar, lambda amount: f"{100 * amount / scale_maximum:.1f}%")
            style = "share" if cell.bar.is_share else ""
            label = _build_element("span", html, data_widest=widest_text)
            html = _build_element("span", label + _draw_small_svg(shapes, row.series, style), "measure")
        value = str(cell.bar.value + cell.bar.pale_extension) if cell.bar else ""
        yield _build_element("td", html, _choose_cell_style(cell), data_label=grid.headings[column], data_value=value)


def _draw_small_svg(shapes: str, series: int | None, style: str = "") -> str:
    """Wrap shapes that only illustrate a text. Those of a series take its colour."""
    if series is None:
        return _build_element("svg", shapes, style, aria_hidden="true")
    coloured_shapes = _build_element("g", shapes, f"series s{series}")
    return _build_element("svg", coloured_shapes, f"drawing {style}".strip(), aria_hidden="true")


def _draw_swatch(series: int | None) -> str:
    return "" if series is None else _draw_small_svg(line(0, 6, 26, 6, "line"), series, "swatch")


def _choose_cell_style(cell: blocks.GridCell) -> str:
    if cell.is_waiting:
        return "waits"
    if cell.is_ok is not None:
        return "yes" if cell.is_ok else "no"
    return "" if cell.bar else "neither"


def _cite_source(title: re.Match[str]) -> str:
    return _build_element("cite", title[0], lang="en" if title[0].isascii() else "")


def _build_scrollable(tag: str, html: str, label_id: str) -> str:
    """Build an element that may be wider than the screen, and that the keyboard can scroll."""
    return _build_element(tag, html, "scroll", role="region", tabindex="0", aria_labelledby=label_id)


def _build_element(tag: str, html: str, style: str = "", /, **attributes: str | bool) -> str:
    """Wrap HTML in an element. Attributes that are empty or False are left out; `_` in a name stands for `-`."""
    start_tag = f'{tag} class="{_escape_text(style)}"' if style else tag
    for name, value in attributes.items():
        if not value:
            continue
        start_tag += f" {name.replace('_', '-')}"
        if isinstance(value, str):
            start_tag += f'="{_escape_text(value)}"'
    return f"<{start_tag}>{html}</{tag}>"


def _escape_text(text: str) -> str:
    return str(text if isinstance(text, Markup) else escape(escape_controls(text)))
