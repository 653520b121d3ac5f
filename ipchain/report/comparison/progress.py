"""Progress of a comparison: a bar on a terminal, otherwise lines at growing intervals."""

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
    """The bar of a comparison. It is rarely redrawn: every processor is busy with runs, and a run takes a second."""
    return redrawn_bar(stream, name, _describe, lambda standing: (standing.over, standing.total), per_s=2)


@contextmanager
def plain_lines(stream: TextIO, name: str) -> Iterator[OnProgress]:
    """A line after two seconds, and then ever more rarely."""
    yield periodic_lines(stream, name, _describe, first_us=2 * SECOND)


def _describe(standing: Standing, elapsed_us: Micros) -> str:
    there = f" ({standing.from_shelf} were there)" if standing.from_shelf else ""
    if standing.is_open:
        return f"{standing.over} runs so far{there} · {wall(elapsed_us)}"
    made = standing.over - standing.from_shelf
    left_us = elapsed_us * (standing.total - standing.over) // made if made else 0
    left = f" · about {wall(left_us)} left" if left_us else ""
    return f"{standing.over} of {standing.total} runs{there} · {wall(elapsed_us)}{left}"
