"""Draws blocks as Markdown. Text is escaped, so that it can become no link, table cell or tag."""

from collections.abc import Iterable, Sequence

from ipchain.errors import InvariantViolation
from ipchain.report.document import blocks
from ipchain.report.document.blocks import Block, Content
from ipchain.sentences.visible_text import escape_controls, markdown


def as_markdown(document: Iterable[Block]) -> str:
    """The blocks with an empty line between them. A block that only the page can draw is a bug."""
    return "\n\n".join(filter(None, map(_draw, document))) + "\n"


def _draw(it: Content) -> str:
    match it:
        case str():
            return markdown(it)
        case tuple():
            return "".join(map(_draw, it))
        case blocks.AuthorText(text):
            return markdown(" ".join(text.split()))
        case blocks.Verbatim(text):
            return escape_controls(text)
        case blocks.Strong(text):
            return f"**{markdown(text)}**"
        case blocks.Code(text):
            return f"`{escape_controls(text)}`"
        case blocks.Heading(text, level=level):
            return f"{'#' * level} {_draw(text)}"
        case blocks.Paragraph(text):
            return _draw(text)
        case blocks.Lines(items):
            return "\n".join(filter(None, map(_draw, items)))
        case blocks.Bullets(items):
            return "\n".join(f"- {_draw(item)}" for item in items)
        case blocks.Table(head, rows):
            return "\n".join((_row(head), f"|{'---|' * len(head)}", *map(_row, rows)))
        case blocks.Command(text):
            return f"```console\n$ {escape_controls(text)}\n```"
        case blocks.Details(summary, content):
            return f"<details>\n<summary>{_draw(summary)}</summary>\n\n{as_markdown(content)}\n</details>"
    raise InvariantViolation("document.drawn-as-markdown", block=type(it).__name__)


def _row(cells: Sequence[Content]) -> str:
    return f"| {' | '.join(map(_draw, cells))} |"
