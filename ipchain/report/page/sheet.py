"""The page of advice and of comparisons: the answer, candidates side by side, short notes, then folds.

Everything above the folds is meant for one sheet of paper.
"""

from base64 import b64encode
from collections.abc import Iterator, Sequence
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.report.charts.grid import grid_drawing
from ipchain.report.charts.stand_alone import stand_alone
from ipchain.report.document.blocks import Block, Bullets, Content, Figure, Grid, Group, Heading, Link, Paragraph
from ipchain.report.document.html import Html
from ipchain.report.page.frame import PageSection, Top, framed
from ipchain.report.page.words import Localizer
from ipchain.sentences.catalogue import Language
from ipchain.version import VERSION

_MOST_COLUMNS: Final = 7
"""Beside the names, as many columns fit on A4 at 9 points."""


class Sheet(Struct, frozen=True, kw_only=True):
    """What the page shows, in one language. `notes` are headings with their lines; `sheet_head` is on every sheet."""

    top: Top
    tables: Sequence[Grid | Figure]
    notes: Sequence[tuple[str, Sequence[Content]]] = ()
    folds: Sequence[PageSection] = ()
    foot: str = ""
    sheet_head: str = ""
    version: str = VERSION


def sheet_page(sheet: Sheet, language: Language, authors_language: str) -> bytes:
    """The page in UTF-8: the same bytes for the same sheet."""
    words = Localizer(language)
    first: list[Block] = []
    for table, (name, file) in zip(sheet.tables, sheet_figures(sheet, language), strict=True):
        save = Link(words.say("page.save"), f"data:image/svg+xml;base64,{b64encode(file).decode()}", name)
        parts = _narrow(table, words) if isinstance(table, Grid) else (table,)
        first.append(Group("div", (*parts, Paragraph(save, "note save")), "shown"))
    notes = [Group("div", (Heading(heading, level=2), Bullets(lines)), "") for heading, lines in sheet.notes if lines]
    if notes:
        first.append(Group("div", notes, "pair"))
    return framed(
        words,
        authors_language,
        sheet.top,
        first=Html(language, authors_language).draw(*first),
        sections=sheet.folds,
        sheet_head=sheet.sheet_head,
        made_by=sheet.foot,
        version=sheet.version,
        styles=("page/assets/sheet.css",),
        scripts=("page/assets/sheet.js",),
    )


def sheet_figures(sheet: Sheet, language: Language) -> Iterator[tuple[str, bytes]]:
    """Each table and plot above the folds as an SVG file, with its name."""
    notice = sheet.top.banner or Localizer(language).say("page.simulated")
    for table in sheet.tables:
        drawing = grid_drawing(table) if isinstance(table, Grid) else table.svg
        notes = [note for note in (table.note, notice, sheet.sheet_head) if note]
        yield f"{table.id}.svg", stand_alone(drawing, table.title, notes)


def _narrow(grid: Grid, words: Localizer) -> Iterator[Grid]:
    """The grid, in equal parts if it has too many columns for paper. The last part has the note."""
    count = len(grid.head)
    parts = max(1, -(-count // _MOST_COLUMNS))
    for part in range(parts):
        taken = slice(count * part // parts, count * (part + 1) // parts)
        yield Grid(
            f"{grid.id}-{part + 1}" if part else grid.id,
            words.say("page.continued", title=grid.title) if part else grid.title,
            grid.head[taken],
            [replace(row, results=row.results[taken]) for row in grid.rows],
            grid.note if part == parts - 1 else "",
        )
