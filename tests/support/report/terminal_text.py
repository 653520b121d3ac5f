"""Render blocks and answers as the terminal prints them."""

import io
from io import StringIO

from ipchain.report.document.terminal import TerminalRenderer
from ipchain.report.terminal.answer import format_answers


def spoken(lines, *, colour=False):
    stream = io.StringIO()
    TerminalRenderer(stream, colour=colour).print_blocks(lines)
    return stream.getvalue()


def render(blocks):
    stream = StringIO()
    TerminalRenderer(stream, colour=False, width=80).print_blocks(blocks)
    return stream.getvalue()


def format_screen(answer, verbose=0):
    return " ".join(render(format_answers(answer, "en", verbose=verbose)).split())
