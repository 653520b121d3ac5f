"""Flattens the nested content of a terminal line into pieces of text, each with its tone (a named colour).

Only `align_table` imports the layout library rich, so plain lines can be printed without it.
"""

from collections.abc import Iterator

from ipchain.errors import InvariantViolation
from ipchain.report.document.blocks import AuthorText, Content, HangingLine, Paragraph, StyledText, Table
from ipchain.sentences.visible_text import escape_controls

Piece = tuple[str, str]
"""A text and its tone."""


def align_table(table: Table) -> Iterator[Paragraph]:
    """Yield the head and rows as indented lines. The first column is left-aligned, and the others right-aligned."""
    from rich.cells import cell_len  # noqa: PLC0415 - rich, which plain lines do not need

    rows = [list(map(extract_plain_text, row)) for row in (table.headings, *table.rows)]
    name_width, *cell_widths = (max(map(cell_len, column)) for column in zip(*rows, strict=True))
    for index, (name, *cells) in enumerate(rows):
        padded_name = name + " " * (name_width - cell_len(name))
        padded_cells = (" " * (width - cell_len(cell)) + cell for cell, width in zip(cells, cell_widths, strict=True))
        line = "  ".join((padded_name, *padded_cells))
        yield Paragraph(f"    {line}".rstrip(), "faint" if index == 0 else "")


def extract_plain_text(content: Content) -> str:
    """Return the text of the content without its tones."""
    return "".join(text for text, _ in list_pieces(content, ""))


def list_pieces(node: Content, tone: str) -> Iterator[Piece]:
    """Yield the texts of one line, escaped for printing, each with its tone."""
    match node:
        case str():
            yield escape_controls(node), tone
        case AuthorText(text):
            yield escape_controls(text), tone
        case tuple():
            for child in node:
                yield from list_pieces(child, tone)
        case HangingLine(label, text):
            yield from list_pieces((label, text), tone)
        case StyledText(text, style) | Paragraph(text, style):
            yield from list_pieces(text, style)
        case _:
            raise InvariantViolation("document.drawn-on-terminal", block=type(node).__name__)
