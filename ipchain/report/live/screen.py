"""Shows a live run in a terminal: the table of the offices, the newest rows of the timeline, and the progress line."""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

from rich.console import Console, Group, RenderableType
from rich.live import Live
from rich.text import Text

from ipchain.report.document.blocks import Block, HangingLine, StyledText
from ipchain.report.document.terminal import TerminalRenderer
from ipchain.report.document.terminal_layout import lay_out_block
from ipchain.report.live.table import OfficeRow, build_table
from ipchain.report.live.ticker import update_periodically
from ipchain.report.live.view import LiveView
from ipchain.report.progress import RunDisplay, describe_progress
from ipchain.report.timeline.layout import format_rows
from ipchain.sentences.catalogue import Language
from ipchain.sentences.sentence import Section

say: Final = Section("terminal")

_MIN_TIMELINE_HEIGHT: Final = 6
"""A table of many offices leaves so many lines to the timeline, or a third of a short terminal."""

_MIN_HEIGHT_WITH_GAPS: Final = 16


@contextmanager
def show_on_screen(terminal: TerminalRenderer, name: str, language: Language | None = None) -> Iterator[RunDisplay]:
    """Redraw the run in place. The display is gone afterwards, however the run ends."""
    view = LiveView(language)
    console = Console(file=terminal.stream, force_terminal=True, color_system="auto" if terminal.colour else None)
    started_ns = time.monotonic_ns()

    def redraw() -> None:
        if not view.has_begun:
            return
        view.apply_queued_events()
        elapsed_us = (time.monotonic_ns() - started_ns) // 1000
        progress_line = HangingLine(f"  {name}  ", describe_progress(view.progress, elapsed_us))
        # A frame as high as the terminal would scroll when it ends, and leave its first line behind.
        live.update(build_frame(view, progress_line, width=console.width, height=console.height - 1), refresh=True)

    with Live(console=console, auto_refresh=False, transient=True) as live, update_periodically(redraw):
        yield RunDisplay(view.on_progress, view)


def build_frame(view: LiveView, progress_line: Block, *, width: int, height: int) -> RenderableType:
    """Build one frame of at most `height` lines."""
    gap = [Text()] if height >= _MIN_HEIGHT_WITH_GAPS else []
    footer = [*gap, *_wrap(progress_line, width - len("^C"))]  # the echo of Ctrl-C must not begin another line
    if gap and not all(ledger.has_real_keys for ledger in view.ledgers.values()):
        notes = _wrap(HangingLine("  ", StyledText(say("live-ideal-keys"), "faint")), width)
    else:
        notes = []
    free_height = height - 2 * len(gap) - len(notes) - len(footer)

    offices = list_offices(view)
    table_height = min(len(offices) + 1, free_height - min(_MIN_TIMELINE_HEIGHT, free_height // 3))
    table = build_table(offices, view.ledgers, width=width, height=table_height)
    timeline = _format_newest_rows(view, width, free_height - table_height)
    return Group(*gap, *table, *notes, *(gap if timeline else ()), *timeline, *footer)


def list_offices(view: LiveView) -> list[OfficeRow]:
    """List the offices of every ledger, each with the role that it has in the timeline."""
    return [
        OfficeRow(name, code, view.recorder.ledgers[name].find_state(code).replace("-", " "), status)
        for name, ledger in view.ledgers.items()
        for code, status in ledger.offices.items()
    ]


def _format_newest_rows(view: LiveView, width: int, height: int) -> list[Text]:
    """Format the heading of the timeline and as many of its newest rows as fit; nothing if none does."""
    rows = view.rows[-height:] if height > 0 else []
    if not rows:
        return []
    blocks = [
        _wrap(block, width)
        for block in format_rows(view.recorder.ledger_offices, rows, view.language, view.recorder.scenario.clock)
    ]
    heading = [line for block in blocks[: -len(rows)] for line in block]

    lines: list[Text] = []
    for block in reversed(blocks[-len(rows) :]):
        if len(heading) + len(block) + len(lines) > height:
            break
        lines = block + lines
    return heading + lines if lines else []


def _wrap(block: Block, width: int) -> list[Text]:
    lines = lay_out_block(block, width)
    for line in lines:
        line.no_wrap = True
        line.overflow = "ellipsis"
    return lines
