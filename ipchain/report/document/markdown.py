"""Renders the blocks of a report as Markdown. Text is escaped, so that it cannot become a link, table cell or tag."""

import re
from collections.abc import Iterable, Sequence

from ipchain.errors import InvariantViolation
from ipchain.report.document import blocks
from ipchain.report.document.blocks import Block, Content
from ipchain.sentences.visible_text import escape_controls, escape_markdown


def render_markdown(document: Iterable[Block]) -> str:
    """Render the blocks, separated by empty lines. Raises InvariantViolation for a block that only HTML supports."""
    return "\n\n".join(filter(None, map(_draw, document))) + "\n"


def render_code_block(text: str) -> str:
    """Render the text with its line breaks. The fence is longer than any run of backticks, so no line can close it."""
    longest_run = max(map(len, re.findall("`+", text)), default=0)
    fence = "`" * max(3, longest_run + 1)
    return "\n".join((f"{fence}text", *map(escape_controls, text.splitlines()), fence)) + "\n"


def _draw(node: Content) -> str:
    match node:
        case str():
            return escape_markdown(node)
        case tuple():
            return "".join(map(_draw, node))
        case blocks.AuthorText(text):
            return escape_markdown(" ".join(text.split()))
        case blocks.Verbatim(text):
            return escape_controls(text)
        case blocks.Strong(text):
            return f"**{escape_markdown(text)}**"
        case blocks.Code(text):
            return f"`{escape_controls(text)}`"
        case blocks.Heading(text, level=level):
            return f"{'#' * level} {_draw(text)}"
        case blocks.Paragraph(text):
            return _draw(text)
        case blocks.SentenceLines(items):
            return "\n".join(filter(None, map(_draw, items)))
        case blocks.BulletList(items):
            return "\n".join(f"- {_draw(item)}" for item in items)
        case blocks.Table(head, rows):
            return "\n".join((_draw_row(head), f"|{'---|' * len(head)}", *map(_draw_row, rows)))
        case blocks.ShellCommand(text):
            return f"```console\n$ {escape_controls(text)}\n```"
        case blocks.Details(summary, content):
            return f"<details>\n<summary>{_draw(summary)}</summary>\n\n{render_markdown(content)}\n</details>"
    raise InvariantViolation("document.drawn-as-markdown", block=type(node).__name__)


def _draw_row(cells: Sequence[Content]) -> str:
    return f"| {' | '.join(map(_draw, cells))} |"
