"""Renders the blocks of a report on a terminal.

Control characters in text are escaped, so the terminal never executes them. Colour is never the only cue.
"""

import os
import re
from collections.abc import Iterable, Iterator
from typing import Final, Literal, TextIO
from unicodedata import east_asian_width

from ipchain.errors import InvariantViolation
from ipchain.report.document.blocks import Block, Content, HangingLine, Paragraph, StyledText, Table
from ipchain.sentences.visible_text import escape_controls

Tone = Literal["", "good", "bad", "doubt", "faint", "strong"]
"""The styles that a terminal has."""

BLANK: Final = Paragraph("")

STYLES: Final = {"good": "green", "bad": "bold red", "doubt": "yellow", "faint": "dim", "strong": "bold", "": ""}
"""The style in the library rich for each tone."""

Piece = tuple[str, str]
"""A text and its tone."""

_MIN_TEXT_WIDTH: Final = 30
_CHINESE_CHARACTER: Final = r"[\u3400-\u9fff][\u3001\u3002\uff09\uff0c\uff1a\uff1b]*"
_WORD_AND_UNIT: Final = r"[^ \u3400-\u9fff]+(?: (?:%|m?s|min)(?!\w)\S*)?"
_WORD: Final = re.compile(rf" *(?:{_CHINESE_CHARACTER}|{_WORD_AND_UNIT})| +")
"""A unit that wrapping never breaks, with its leading spaces and its punctuation."""


class TerminalRenderer:
    """Prints paragraphs, each as one line, and tables to a stream.

    With a `width`, the text of a `HangingLine` is wrapped. Without one it stays on one line, where grep finds it.
    """

    def __init__(self, stream: TextIO, *, colour: bool, width: int | None = None) -> None:
        self.stream = stream
        self.colour = colour
        self.width = width

    def print_blocks(self, document: Iterable[Block]) -> None:
        """Print the blocks."""
        lines = (line for block in document for line in split_lines(block, self.width))
        if not self.colour:
            for line in lines:
                self.stream.write("".join(text for text, _ in line).rstrip() + "\n")
            self.stream.flush()
            return
        from rich.console import Console  # noqa: PLC0415 - costs 0.1 s, which a pipe does not need
        from rich.text import Text  # noqa: PLC0415 - as above

        console = Console(file=self.stream, force_terminal=True, soft_wrap=True, highlight=False)
        for line in lines:
            console.print(Text.assemble(*((text, STYLES[tone]) for text, tone in line)))


def find_terminal_width(stream: TextIO) -> int | None:
    """Return the width that `COLUMNS` states, else that of the terminal; None for a pipe."""
    columns = os.environ.get("COLUMNS", "")
    # A parent process that has loaded GNU readline without a terminal exports this size by default.
    is_from_readline = (columns, os.environ.get("LINES")) == ("80", "24")
    if columns.isascii() and columns.isdigit() and int(columns) and not is_from_readline:
        return int(columns)
    try:
        return os.get_terminal_size(stream.fileno()).columns or None
    except (OSError, ValueError):
        return None


def split_lines(block: Block, width: int | None) -> Iterator[list[Piece]]:
    """Yield the lines of a block, each as texts with their tones."""
    if isinstance(block, Table):
        yield from (list(_list_pieces(row, "")) for row in align_table(block))
    elif isinstance(block, HangingLine) and width is not None:
        yield from _wrap(list(_list_pieces(block.label, "")), list(_list_pieces(block.text, "")), width)
    else:
        yield list(_list_pieces(block, ""))


def _wrap(label: list[Piece], pieces: list[Piece], width: int) -> Iterator[list[Piece]]:
    """Wrap the text between words, and indent the continuation lines. A narrow terminal gets less indentation."""
    used_columns = count_columns("".join(text for text, _ in label))
    indent = min(used_columns, max(0, width - _MIN_TEXT_WIDTH))
    line = label
    has_text = False
    for text, tone in pieces:
        for word in _WORD.findall(text):
            if used_columns + count_columns(word.rstrip()) > width and (has_text or used_columns > indent):
                yield line
                line = [(" " * indent, "")]
                used_columns = indent
                word = word.lstrip()  # noqa: PLW2901 - a line begins without a space
            line.append((word, tone))
            used_columns += count_columns(word)
            has_text = True
    yield line


def count_columns(text: str) -> int:
    """Count the columns that a text takes on a terminal. A Chinese character takes two."""
    return sum(2 if east_asian_width(character) in "WF" else 1 for character in text)


def build_labelled_line(label: str, tone: Tone, text: Content, remark: str = "") -> Paragraph:
    """Build a line that begins with a coloured label, and may end with a faint remark."""
    return Paragraph((StyledText(label, tone), text, StyledText(remark, "faint")))


def align_table(table: Table) -> Iterator[Paragraph]:
    """Yield the head and rows as indented lines. The first column is left-aligned, and the others right-aligned."""
    rows = [list(map(extract_plain_text, row)) for row in (table.headings, *table.rows)]
    name_width, *cell_widths = (max(map(len, column)) for column in zip(*rows, strict=True))
    for index, (name, *cells) in enumerate(rows):
        line = "  ".join((name.ljust(name_width), *map(str.rjust, cells, cell_widths)))
        yield Paragraph(f"    {line}".rstrip(), "faint" if index == 0 else "")


def extract_plain_text(content: Content) -> str:
    """Return the text of the content without its tones."""
    return "".join(text for text, _ in _list_pieces(content, ""))


def _list_pieces(node: Content, tone: str) -> Iterator[Piece]:
    """Yield the texts of one line, escaped for printing, each with its tone."""
    match node:
        case str():
            yield escape_controls(node), tone
        case tuple():
            for child in node:
                yield from _list_pieces(child, tone)
        case HangingLine(label, text):
            yield from _list_pieces((label, text), tone)
        case StyledText(text, style) | Paragraph(text, style):
            yield from _list_pieces(text, style)
        case _:
            raise InvariantViolation("document.drawn-on-terminal", block=type(node).__name__)
