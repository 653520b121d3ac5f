"""What a report consists of, whatever its format.

Text in a block is plain text, also where a user wrote it: the renderer escapes it. A `style` names CSS classes on the
page and a tone on the terminal; Markdown ignores it. An `id` is ours, never a user's text.
The page draws every kind of block; Markdown and the terminal draw those that their documents use.
"""

from collections.abc import Mapping, Sequence
from typing import Literal

from markupsafe import Markup
from msgspec import Struct

from ipchain.sentences.localized import LocalizedText

# ---- within a line ------------------------------------------------------------------------------


class Span(Struct, frozen=True):
    """Text with a style."""

    text: "Content"
    style: str


class Strong(Struct, frozen=True):
    """Bold text."""

    text: str


class Code(Struct, frozen=True):
    """A name or value as a file spells it."""

    text: str
    style: str = ""


class AuthorText(Struct, frozen=True):
    """Text of the scenario's author. It is never translated, and its writing direction cannot affect ours."""

    text: str


class Verbatim(Struct, frozen=True):
    """Our own words or an identifier, which Markdown gets without backslashes. Never free text of a user."""

    text: str


class Marked(Struct, frozen=True):
    """Text in which each bracket that ends in "unverified" is set off."""

    text: str


class Data(Struct, frozen=True):
    """A code of a standard, which programs can read from the page."""

    text: str


class Link(Struct, frozen=True):
    """A link to a file beside the page. With `saves_as`, a click saves the target under that name."""

    text: str
    target: str
    saves_as: str = ""


class SectionLink(Struct, frozen=True):
    """The title of another section as a link; nothing if this reader's page lacks that section."""

    id: str


# ---- blocks -------------------------------------------------------------------------------------


class Finding(Struct, frozen=True):
    """A result of a section. It stands beside the title, and is visible also while the section is closed."""

    text: str


class Heading(Struct, frozen=True):
    """A heading. Level 3 is the first inside a section of the page."""

    text: "Content"
    id: str = ""
    level: int = 3


class Paragraph(Struct, frozen=True):
    """A paragraph. One without text is left out of a page, and is an empty line on the terminal."""

    text: "Content"
    style: str = ""


class Hanging(Struct, frozen=True):
    """A line of the terminal whose text, where it is wrapped, continues below its own beginning."""

    label: "Content"
    text: "Content"


class Lines(Struct, frozen=True):
    """A paragraph that Markdown writes with one sentence on each line. Empty sentences are left out."""

    items: Sequence["Content"]


class Bullets(Struct, frozen=True):
    """A list."""

    items: Sequence["Content"]


class Facts(Struct, frozen=True):
    """Names, each followed by one or more values."""

    rows: Sequence[Sequence["Content"]]
    style: str


class Table(Struct, frozen=True):
    """A table whose first column names the rows.

    `styles` are those of the first columns, and `attributes` the HTML attributes of each row. If it `stacks`, each row
    becomes a block on a phone, and only screen readers get the caption.
    """

    head: Sequence[str]
    rows: Sequence[Sequence["Content"]]
    id: str = ""
    caption: "Content" = ""
    styles: Sequence[str] = ()
    attributes: Sequence[Mapping[str, str]] = ()
    foot: Sequence["Content"] = ()
    stacks: bool = True


class Bar(Struct, frozen=True):
    """An amount as a bar. `pale` lengthens it in a lighter shade, `limit` is a line, and each of `runs` a ring."""

    value: float
    pale: float = 0
    limit: float | None = None
    runs: Sequence[float] = ()


class GridCell(Struct, frozen=True):
    """What a candidate did in one respect. `ok` adds a tick or a cross; `link` is a file beside the page."""

    text: str
    ok: bool | None = None
    link: str = ""
    bar: Bar | None = None


class GridRow(Struct, frozen=True):
    """A candidate, with one result for each column."""

    name: str
    results: Sequence[GridCell]
    remark: str = ""
    is_chosen: bool = False


class Grid(Struct, frozen=True):
    """Candidates side by side. The bars of a column share one scale from zero, and only repeat the text."""

    id: str
    title: str
    head: Sequence[str]
    rows: Sequence[GridRow]
    note: str = ""

    def longest(self, column: int) -> float:
        """The amount at the end of the scale of a column."""
        bars = (bar for row in self.rows if (bar := row.results[column].bar))
        return max((max(bar.value + bar.pale, bar.limit or 0, *bar.runs) for bar in bars), default=0) or 1


class Figure(Struct, frozen=True):
    """A chart, with its numbers as a table. `finding` is a whole sentence made from the data."""

    id: str
    title: str
    finding: str
    svg: Markup
    table: Table
    note: str = ""


class Command(Struct, frozen=True):
    """A shell command that the reader can copy. `heading_id` is that of the heading that names it."""

    text: str
    heading_id: str = ""


class Details(Struct, frozen=True):
    """Blocks that the reader opens by a click on the summary."""

    summary: "Content"
    blocks: Sequence["Block"]
    style: str = ""
    is_open: bool = False
    id: str = ""
    summary_id: str = ""


class Group(Struct, frozen=True):
    """Blocks that belong together."""

    kind: Literal["article", "blockquote", "div"]
    blocks: Sequence["Block"]
    style: str


Block = (
    Finding | Heading | Paragraph | Hanging | Lines | Bullets | Facts | Table | Grid | Figure | Command | Details
    | Group | Markup
)  # fmt: skip
"""`Markup` is HTML that only the page's script uses, such as buttons."""

Inline = str | LocalizedText | Span | Strong | Code | AuthorText | Verbatim | Marked | Data | Link | SectionLink
Content = Inline | Block | tuple["Content", ...] | None
"""The items of a tuple follow each other without a space."""


def badge(tone: str, word: Content) -> Span:
    """A result in one word. The style adds a sign, so that colour never stands alone."""
    return Span(word, f"badge tone-{tone}")


def add_notes(text: Content, *lines: Content) -> Content:
    """A text with smaller lines below it. Empty lines are left out."""
    return text, *((" ", Span(line, "aside")) for line in lines if line)
