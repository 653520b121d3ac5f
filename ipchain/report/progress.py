"""Progress of a run: a bar on a terminal, otherwise lines at growing intervals.

To keep CI logs short, lines come after 1, 2, 4, 8, ... times the first pause, and then once a minute. A short run
prints none. The idea of growing intervals is Shadow's.
"""

import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from typing import Final, NamedTuple, TextIO, TypeVar

from ipchain.experiment.runner import Observer, Progress
from ipchain.names import MINUTE, SECOND, Micros
from ipchain.scenario.checking.estimate import rough_time
from ipchain.sentences.amounts import format_count
from ipchain.sentences.moments import format_run_time, wall
from ipchain.sentences.sentence import Section

say: Final = Section("terminal")

_LONGEST_SILENCE_US: Final = MINUTE

Standing = TypeVar("Standing")


def periodic_lines(
    stream: TextIO, name: str, told: Callable[[Standing, Micros], str], *, first_us: Micros
) -> Callable[[Standing], None]:
    """A callback for updates that prints a line when one is due. `told` formats the update and the elapsed time."""
    begun_ns = time.monotonic_ns()
    due_us = pause_us = first_us

    def on_progress(standing: Standing) -> None:
        nonlocal due_us, pause_us
        elapsed_us = (time.monotonic_ns() - begun_ns) // 1000
        if elapsed_us < due_us:
            return
        stream.write(f"  {name}  {told(standing, elapsed_us)}\n")
        stream.flush()
        due_us = elapsed_us + pause_us
        pause_us = min(2 * pause_us, _LONGEST_SILENCE_US)

    return on_progress


@contextmanager
def redrawn_bar(
    stream: TextIO,
    name: str,
    told: Callable[[Standing, Micros], str],
    done_of: Callable[[Standing], tuple[int, int]],
    *,
    per_s: int,
) -> Iterator[Callable[[Standing], None]]:
    """A bar that is redrawn in place and gone afterwards. `done_of` gives the part that is done, and the whole."""
    from rich import progress as rich_progress  # noqa: PLC0415 - costs 0.1 s, which a pipe does not need
    from rich.console import Console  # noqa: PLC0415 - the same

    begun_ns = time.monotonic_ns()
    columns = (
        rich_progress.TextColumn("  {task.description}", markup=False),
        rich_progress.BarColumn(),
        rich_progress.TextColumn("{task.fields[told]}", markup=False),
    )
    with rich_progress.Progress(
        *columns, console=Console(file=stream), transient=True, refresh_per_second=per_s
    ) as shown:
        task = shown.add_task(name, total=None, told="")

        def on_progress(standing: Standing) -> None:
            done, whole = done_of(standing)
            shown.update(
                task, completed=done, total=whole, told=told(standing, (time.monotonic_ns() - begun_ns) // 1000)
            )

        yield on_progress


OnProgress = Callable[[Progress], None]
"""The progress callback of a run."""


class RunDisplay(NamedTuple):
    """What shows one run. Only the display of a live run observes events."""

    on_progress: OnProgress
    observer: Observer | None = None


def silence(_progress: Progress) -> None:
    """Show nothing."""


def bar(stream: TextIO, name: str) -> AbstractContextManager[OnProgress]:
    """The bar of a run."""
    return redrawn_bar(
        stream, name, describe_progress, lambda progress: (progress.now_us, progress.duration_us), per_s=10
    )


@contextmanager
def plain_lines(stream: TextIO, name: str, *, first_us: Micros = SECOND) -> Iterator[OnProgress]:
    """A line after `first_us`, and then ever more rarely."""
    yield periodic_lines(stream, name, describe_progress, first_us=first_us)


def describe_progress(progress: Progress, elapsed_us: Micros) -> str:
    """Format the progress line of a run."""
    if progress.is_over:
        return f"writing the report · {wall(elapsed_us)}"
    faults = format_count(progress.faults_begun, "fault")
    entries = format_count(progress.entries_final, "entry", "entries")
    how = "live" if progress.is_live else "simulated"
    late = " · " + say("progress-late", late=wall(progress.late_us)) if progress.late_us else ""
    left = " · " + say("progress-left", left=rough_time(progress.left_us)) if progress.left_us else ""
    return (
        f"{format_run_time(progress.now_us)} of {format_run_time(progress.duration_us)} {how} · {wall(elapsed_us)}{left} · "
        f"{entries} final · {faults}{late}"
    )
