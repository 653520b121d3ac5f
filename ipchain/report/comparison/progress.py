"""Shows the progress of a comparison: as a bar on a terminal, and otherwise as lines at growing intervals."""

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from typing import TextIO

from ipchain.experiment.comparisons.comparison import Standing
from ipchain.names import SECOND, Micros
from ipchain.report.progress import periodic_lines, redrawn_bar
from ipchain.sentences.moments import wall

OnProgress = Callable[[Standing], None]


def silence(_standing: Standing) -> None:
    """Show nothing."""


def bar(stream: TextIO, name: str) -> AbstractContextManager[OnProgress]:
    """Show a progress bar. It is redrawn rarely, because every processor is busy with runs and a run takes a second."""
    return redrawn_bar(stream, name, _describe_progress, lambda standing: (standing.over, standing.total), per_s=2)


@contextmanager
def plain_lines(stream: TextIO, name: str) -> Iterator[OnProgress]:
    """Print a progress line after two seconds, and then at growing intervals."""
    yield periodic_lines(stream, name, _describe_progress, first_us=2 * SECOND)


def _describe_progress(standing: Standing, elapsed_us: Micros) -> str:
    cached_note = f" ({standing.from_shelf} were there)" if standing.from_shelf else ""
    if standing.is_open:  # the total number of runs is not known yet
        return f"{standing.over} runs so far{cached_note} · {wall(elapsed_us)}"

    computed_runs = standing.over - standing.from_shelf
    remaining_us = elapsed_us * (standing.total - standing.over) // computed_runs if computed_runs else 0
    remaining_note = f" · about {wall(remaining_us)} left" if remaining_us else ""
    return f"{standing.over} of {standing.total} runs{cached_note} · {wall(elapsed_us)}{remaining_note}"
