"""Formats the votes of a run for the terminal: the ballots on each motion, its outcome, and who can block it."""

from ipchain.answers.model import Asked
from ipchain.report.document.blocks import Block
from ipchain.report.terminal.printable import PrintableRun


def format_ballots(run: PrintableRun, *, verbose: int) -> list[Block]:
    """Format the ballots on each motion, with a blank line after each table."""
    return []


def format_vote_answer(run: PrintableRun, question: Asked) -> list[Block]:
    """Format the values that answer a question on a motion, without the question. Empty if it has no such values."""
    return []
