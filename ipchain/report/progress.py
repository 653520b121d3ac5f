"""Show the progress of a run: as a bar on a terminal, and otherwise as lines at growing intervals.

To keep CI logs short, lines come after 1, 2, 4, 8, ... times the first pause, and then once a minute. A short run
prints none. The idea of growing intervals comes from the Shadow simulator.
"""

import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from typing import Final, NamedTuple, TextIO, TypeVar

from ipchain.experiment.runner import Progress, RunObserver
from ipchain.names import MINUTE, SECOND, Micros
from ipchain.scenario.checking.estimate import format_rough_time
from ipchain.sentences.amounts import format_count
from ipchain.sentences.moments import format_run_time, format_wall_time
from ipchain.sentences.sentence import Section

say: Final = Section("terminal")

_MAX_PAUSE_US: Final = MINUTE

ProgressUpdate = TypeVar("ProgressUpdate")


def build_line_printer(
    stream: TextIO, name: str, describe: Callable[[ProgressUpdate, Micros], str], *, first_us: Micros
) -> Callable[[ProgressUpdate], None]:
    """Build a callback for updates that prints a line whenever one is due, for the first time after `first_us`.

    `describe` formats an update and the elapsed time.
    """
    started_ns = time.monotonic_ns()
    due_us = pause_us = first_us

    def on_progress(update: ProgressUpdate) -> None:
        nonlocal due_us, pause_us
        elapsed_us = (time.monotonic_ns() - started_ns) // 1000
        if elapsed_us < due_us:
            return
        stream.write(f"  {name}  {describe(update, elapsed_us)}\n")
        stream.flush()
        due_us = elapsed_us + pause_us
        pause_us = min(2 * pause_us, _MAX_PAUSE_US)

    return on_progress


@contextmanager
def show_progress_bar(
    stream: TextIO,
    name: str,
    describe: Callable[[ProgressUpdate, Micros], str],
    get_done_and_total: Callable[[ProgressUpdate], tuple[int, int]],
    *,
    per_s: int,
) -> Iterator[Callable[[ProgressUpdate], None]]:
    """Show a bar that is redrawn `per_s` times a second and erased at the end. Yield the callback for updates."""
    from rich import progress as rich_progress  # noqa: PLC0415 - costs 0.1 s, which a pipe does not need
    from rich.console import Console  # noqa: PLC0415 - the same

    started_ns = time.monotonic_ns()
    columns = (
        rich_progress.TextColumn("  {task.description}", markup=False),
        rich_progress.BarColumn(),
        rich_progress.TextColumn("{task.fields[status]}", markup=False),
    )
    console = Console(file=stream)
    with rich_progress.Progress(*columns, console=console, transient=True, refresh_per_second=per_s) as display:
        task = display.add_task(name, total=None, status="")

        def on_progress(update: ProgressUpdate) -> None:
            done, total = get_done_and_total(update)
            elapsed_us = (time.monotonic_ns() - started_ns) // 1000
            display.update(task, completed=done, total=total, status=describe(update, elapsed_us))

        yield on_progress


OnProgress = Callable[[Progress], None]
"""The progress callback of a run."""


class RunDisplay(NamedTuple):
    """The callbacks that display one run. Only the display of a live run observes events."""

    on_progress: OnProgress
    observer: RunObserver | None = None


def ignore_progress(_progress: Progress) -> None:
    """Show nothing."""


def show_run_bar(stream: TextIO, name: str) -> AbstractContextManager[OnProgress]:
    """Show a run's progress bar for the duration of a `with` block."""
    return show_progress_bar(
        stream, name, describe_progress, lambda progress: (progress.now_us, progress.duration_us), per_s=10
    )


@contextmanager
def show_run_lines(stream: TextIO, name: str, *, first_us: Micros = SECOND) -> Iterator[OnProgress]:
    """Print a run's progress as a line after `first_us`, and then at growing intervals."""
    yield build_line_printer(stream, name, describe_progress, first_us=first_us)


def describe_progress(progress: Progress, elapsed_us: Micros) -> str:
    """Format the progress line of a run."""
    if progress.is_over:
        return f"writing the report · {format_wall_time(elapsed_us)}"

    now = format_run_time(progress.now_us)
    duration = format_run_time(progress.duration_us)
    run_mode = "live" if progress.is_live else "simulated"
    fields = [f"{now} of {duration} {run_mode}", format_wall_time(elapsed_us)]
    if progress.left_us:
        fields.append(say("progress-left", left=format_rough_time(progress.left_us)))
    fields.append(f"{format_count(progress.entries_final, 'entry', 'entries')} committed")
    fields.append(format_count(progress.faults_begun, "fault"))
    if progress.late_us:
        fields.append(say("progress-late", late=format_wall_time(progress.late_us)))
    return " · ".join(fields)
