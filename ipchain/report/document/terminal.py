"""Draws blocks on a terminal. Control characters in text are shown, never obeyed; colour only repeats the words."""

from collections.abc import Iterable, Iterator
from typing import Final, Literal, TextIO

from ipchain.errors import InvariantViolation
from ipchain.report.document.blocks import Block, Content, Paragraph, Span, Table
from ipchain.report.visible_text import visible_text

Tone = Literal["", "good", "bad", "doubt", "faint", "strong"]
"""The styles that a terminal has."""

BLANK: Final = Paragraph("")

_COLOURS: Final = {"good": "green", "bad": "bold red", "doubt": "yellow", "faint": "dim", "strong": "bold", "": ""}


class Terminal:
    """A stream that takes paragraphs, each as one line, and tables."""

    def __init__(self, stream: TextIO, *, colour: bool) -> None:
        self.stream = stream
        self.colour = colour

    def draw(self, document: Iterable[Block]) -> None:
        """Print the blocks."""
        lines = (
            _pieces(line, "")
            for block in document
            for line in (aligned(block) if isinstance(block, Table) else [block])
        )
        if not self.colour:
            for line in lines:
                self.stream.write("".join(text for text, _ in line).rstrip() + "\n")
            self.stream.flush()
            return
        from rich.console import Console  # noqa: PLC0415 - costs 0.1 s, which a pipe does not need
        from rich.text import Text  # noqa: PLC0415 - the same

        console = Console(file=self.stream, force_terminal=True, soft_wrap=True, highlight=False)
        for line in lines:
            console.print(Text.assemble(*((text, _COLOURS[tone]) for text, tone in line)))


def labelled(label: str, tone: Tone, text: Content, remark: str = "") -> Paragraph:
    """A line that begins with a coloured label, and may end with a faint remark."""
    return Paragraph((Span(label, tone), text, Span(remark, "faint")))


def aligned(table: Table) -> Iterator[Paragraph]:
    """The head and the rows as indented lines. The first column is aligned to the left, the others to the right."""
    rows = [["".join(text for text, _ in _pieces(cell, "")) for cell in row] for row in (table.head, *table.rows)]
    first, *widths = (max(map(len, column)) for column in zip(*rows, strict=True))
    for number, (name, *cells) in enumerate(rows):
        line = "  ".join((name.ljust(first), *map(str.rjust, cells, widths)))
        yield Paragraph(f"    {line}".rstrip(), "" if number else "faint")


def text_of(content: Content) -> str:
    """The text without its tones."""
    return "".join(text for text, _ in _pieces(content, ""))


def _pieces(it: Content, tone: str) -> Iterator[tuple[str, str]]:
    """The texts of one line, safe to print, each with its tone."""
    match it:
        case str():
            yield visible_text(it), tone
        case tuple():
            for one in it:
                yield from _pieces(one, tone)
        case Span(text, style) | Paragraph(text, style):
            yield from _pieces(text, style)
        case _:
            raise InvariantViolation("document.drawn-on-terminal", block=type(it).__name__)
