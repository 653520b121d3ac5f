"""Prints messages for people on standard error, wrapped so that the terminal breaks no word."""

import sys

from ipchain.problems import wrap_to_terminal
from ipchain.report.document.terminal import find_terminal_width
from ipchain.sentences.visible_text import escape_controls


def print_message(text: str) -> None:
    """Print the lines of a message. Control characters are made visible."""
    width = find_terminal_width(sys.stderr)
    for line in text.splitlines():
        for wrapped_line in wrap_to_terminal(escape_controls(line), width):
            print(wrapped_line, file=sys.stderr, flush=True)
