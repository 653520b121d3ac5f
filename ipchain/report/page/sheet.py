"""Renders the page of advice or of a comparison: the answer, the candidates, notes, and collapsed sections.

The candidates stand side by side. Everything above the collapsed sections is meant to fit on one sheet of paper.
"""

from base64 import b64encode
from collections.abc import Iterator, Sequence
from math import ceil
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.report.charts.grid import draw_grid
from ipchain.report.charts.stand_alone import export_standalone_svg
from ipchain.report.document.blocks import (
    Block,
    BlockGroup,
    BulletList,
    ChartBlock,
    ComparisonGrid,
    Content,
    Heading,
    Link,
    Paragraph,
    StyledText,
    TextWithCaveats,
)
from ipchain.report.document.html import HtmlRenderer
from ipchain.report.page.frame import PageHeader, PageSection, render_framed_page
from ipchain.report.page.words import Localizer
from ipchain.sentences.catalogue import Language
from ipchain.version import VERSION

_MAX_COLUMNS: Final = 7
"""This many columns fit beside the row names on A4 at 9 points."""


class SheetPage(Struct, frozen=True, kw_only=True):
    """The contents of a page of advice or of a comparison, in one language.

    Attributes:
        header: The answer at the top of the page.
        tables: The tables and charts of the first screen.
        notes: Headings, each with its lines, shown below the tables.
        collapsed_sections: The sections below the first screen.
        footer: Says what made the page.
        print_header: Identifies the page on every printed sheet and exported figure.
        version: The version of ipchain that the page names.
        remarks: A paragraph below the first table.
        folded_tables: The tables inside the collapsed sections. They are listed here so that they are exported too.
    """

    header: PageHeader
    tables: Sequence[ComparisonGrid | ChartBlock]
    notes: Sequence[tuple[str, Sequence[Content]]] = ()
    collapsed_sections: Sequence[PageSection] = ()
    footer: str = ""
    print_header: str = ""
    version: str = VERSION
    remarks: str = ""
    folded_tables: Sequence[ComparisonGrid] = ()


def render_sheet_page(sheet: SheetPage, language: Language, authors_language: str) -> bytes:
    """Render the page in UTF-8. The same sheet gives the same bytes."""
    words = Localizer(language)
    first_screen: list[Block] = [
        add_download_link(table, sheet, words) for table in sheet.tables if isinstance(table, ComparisonGrid)
    ]
    if sheet.remarks:
        first_screen.insert(1, Paragraph(TextWithCaveats(sheet.remarks), "remarks"))
    if charts := [add_download_link(table, sheet, words) for table in sheet.tables if isinstance(table, ChartBlock)]:
        heading = Heading(StyledText(words.say("comparison.title-charts"), "hidden-words"), level=2)
        first_screen += (heading, BlockGroup("div", charts, "plots"))

    notes = [
        BlockGroup("div", (Heading(heading, level=2), BulletList(lines)), "") for heading, lines in sheet.notes if lines
    ]
    if notes:
        first_screen.append(BlockGroup("div", notes, "pair"))
    return render_framed_page(
        words,
        authors_language,
        sheet.header,
        first=HtmlRenderer(language, authors_language).render(*first_screen),
        sections=sheet.collapsed_sections,
        sheet_head=sheet.print_header,
        made_by=sheet.footer,
        version=sheet.version,
        styles=("page/assets/sheet.css", *(("page/assets/comparison.css",) if sheet.header.verdict else ())),
        scripts=("page/assets/sheet.js",),
    )


def add_download_link(table: ComparisonGrid | ChartBlock, sheet: SheetPage, words: Localizer) -> BlockGroup:
    """Group a table or plot of this sheet with the link that saves it as SVG."""
    file_name, svg = _export_figure(table, sheet, words)
    link = Link(words.say("page.save"), f"data:image/svg+xml;base64,{b64encode(svg).decode()}", file_name)
    link_line = Paragraph(link, "note save")
    if isinstance(table, ComparisonGrid):
        return BlockGroup("div", (*_split_wide_grid(table, words), link_line), "shown")
    return BlockGroup("div", (table, link_line), "shown narrow" if table.is_narrow else "shown")


def export_sheet_figures(sheet: SheetPage, language: Language) -> Iterator[tuple[str, bytes]]:
    """Yield a file name and a stand-alone SVG file for each table and plot."""
    for table in (*sheet.tables, *sheet.folded_tables):
        yield _export_figure(table, sheet, Localizer(language))


def _export_figure(table: ComparisonGrid | ChartBlock, sheet: SheetPage, words: Localizer) -> tuple[str, bytes]:
    if isinstance(table, ComparisonGrid):
        drawing = draw_grid(table)
        title = table.title
        footnotes = table.footnotes
    else:
        drawing = table.svg
        title = " · ".join(filter(None, (table.title, table.subtitle)))
        footnotes = ()
    notice = sheet.header.banner or words.say("page.simulated")
    notes = [note for note in (*footnotes, table.note, notice, sheet.print_header) if note]
    return f"{table.id}.svg", export_standalone_svg(drawing, title, notes)


def _split_wide_grid(grid: ComparisonGrid, words: Localizer) -> Iterator[ComparisonGrid]:
    """Split a grid into equal parts if it has too many columns for paper. Only the last part has the note."""
    column_count = len(grid.headings)
    part_count = max(1, ceil(column_count / _MAX_COLUMNS))
    for index in range(part_count):
        columns = slice(column_count * index // part_count, column_count * (index + 1) // part_count)
        rows = [replace(row, results=row.results[columns]) for row in grid.rows]
        part = replace(grid, headings=grid.headings[columns], rows=rows)
        if index < part_count - 1:
            part = replace(part, note="", footnotes=())
        if index > 0:
            part = replace(part, id=f"{grid.id}-part-{index + 1}", title=words.say("page.continued", title=grid.title))
        yield part
