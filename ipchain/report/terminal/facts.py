"""Format the facts of a case for the terminal: the dated steps, with their refusals."""

from collections.abc import Iterator

from ipchain.report.document.blocks import Block
from ipchain.report.terminal.answer import format_steps
from ipchain.report.terminal.printable import PrintableRun


def format_facts(run: PrintableRun, *, verbose: int) -> Iterator[Block]:
    """Format the steps of a run that has no timeline."""
    if run.summary.answer and verbose:
        yield from format_steps(run.summary.answer.steps, run.language)
