"""Progress of a comparison: a bar on a terminal, otherwise lines at growing intervals."""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Final, TextIO

from ipchain.experiment.comparison import Standing
from ipchain.names import SECOND, Micros
from ipchain.report.moments import wall
from ipchain.report.progress import periodic_lines

Look = Callable[[Standing], None]

_REDRAWN_PER_S: Final = 2


def silence(_standing: Standing) -> None:
    """Show nothing."""


@contextmanager
def bar(stream: TextIO, name: str) -> Iterator[Look]:
    """A bar that is redrawn in place and gone afterwards."""
    from rich import progress as rich_progress  # noqa: PLC0415 - costs 0.1 s, which a pipe does not need
    from rich.console import Console  # noqa: PLC0415 - the same

    begun_ns = time.monotonic_ns()
    columns = (
        rich_progress.TextColumn("  {task.description}", markup=False),
        rich_progress.BarColumn(),
        rich_progress.TextColumn("{task.fields[told]}", markup=False),
    )
    # Rarely redrawn: every processor is busy with runs, and a run takes about a second.
    with rich_progress.Progress(
        *columns, console=Console(file=stream), transient=True, refresh_per_second=_REDRAWN_PER_S
    ) as shown:
        task = shown.add_task(name, total=None, told="")

        def look(standing: Standing) -> None:
            shown.update(task, completed=standing.over, total=standing.total, told=_describe(standing, _gone(begun_ns)))

        yield look


@contextmanager
def plain_lines(stream: TextIO, name: str) -> Iterator[Look]:
    """A line after two seconds, and then ever more rarely."""
    yield periodic_lines(stream, name, _describe, first_us=2 * SECOND)


def _gone(begun_ns: int) -> Micros:
    return (time.monotonic_ns() - begun_ns) // 1000


def _describe(standing: Standing, elapsed_us: Micros) -> str:
    there = f" ({standing.from_shelf} were there)" if standing.from_shelf else ""
    made = standing.over - standing.from_shelf
    left_us = elapsed_us * (standing.total - standing.over) // made if made else 0
    left = f" · about {wall(left_us)} left" if left_us else ""
    return f"{standing.over} of {standing.total} runs{there} · {wall(elapsed_us)}{left}"
