"""Estimates with confidence intervals for a comparison, and differences from its baseline.

Each run is one sample. Cells share their seeds, so differences are paired. All figures with the same sample size use
the same resamples, drawn from the scenario's seed, so an interval does not depend on which other figures were
requested. The p-values of one comparison are adjusted as one family.

Not here: the methods (`ipchain.metrics`), and counts of failed runs (`tally`).
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from typing import Final

from ipchain.experiment.comparisons.finished_runs import FinishedRun
from ipchain.metrics.bootstrap import CONFIDENCE, RESAMPLES, Estimate, Precision, estimates, precision
from ipchain.metrics.paired_difference import Comparison as Paired
from ipchain.metrics.paired_difference import holm, judged, pairs
from ipchain.metrics.statistics import NoAnswer, Number, Summary, summary
from ipchain.problems import InvalidValue
from ipchain.random_streams import RandomStream
from ipchain.scenario.reading.scalars import metric_name
from ipchain.scenario.sections.comparison import Compared
from ipchain.scenario.sections.metric_words import ANY_METRIC, STATS

MOST_TOGETHER: Final = 64
"""Figures that are resampled together: beyond that, memory grows and nothing gets faster."""


@dataclass(frozen=True, slots=True)
class Bootstrap:
    """Settings of the bootstrap: seed, confidence level and number of resamples."""

    seed: int
    confidence: Fraction = CONFIDENCE
    resamples: int = RESAMPLES


@dataclass(frozen=True, slots=True)
class CellFigure:
    """One figure of one cell: its value for each seed, and the estimate. All values are in `unit`.

    `without` lists the seeds whose runs had no sample.
    """

    cell: str
    figure: Compared
    unit: str
    values: Mapping[int, Fraction]
    without: tuple[int, ...]
    summary: Summary
    estimate: Estimate
    precision: Precision | NoAnswer


@dataclass(frozen=True, slots=True)
class Difference:
    """The paired difference between a cell and the baseline. `adjusted_p` is Holm's; None without a pair."""

    cell: str
    baseline: str
    figure: Compared
    unit: str
    paired: Paired
    adjusted_p: Fraction | None


@dataclass(frozen=True, slots=True)
class Estimates:
    """All figures of a comparison, in the order of figures, then cells."""

    baseline: str
    figures: tuple[Compared, ...]
    by_cell: tuple[CellFigure, ...]
    differences: tuple[Difference, ...]

    def of(self, figure: Compared, cell: str) -> CellFigure:
        """One figure of one cell."""
        return next(one for one in self.by_cell if one.figure == figure and one.cell == cell)

    def difference(self, figure: Compared, cell: str) -> Difference | None:
        """One figure of one cell against the baseline; None for the baseline itself."""
        return next((one for one in self.differences if one.figure == figure and one.cell == cell), None)


def weigh(
    runs: Mapping[str, Sequence[FinishedRun]], figures: Sequence[Compared], baseline: str, bootstrap: Bootstrap
) -> Estimates:
    """Each figure in each cell, and against the baseline. `runs` are those of every cell, by its name."""
    by_cell = _of_cells(runs, figures, bootstrap)
    values = {(one.figure, one.cell): one.values for one in by_cell}
    found = differences(
        values, [(figure, cell, baseline) for figure in figures for cell in runs if cell != baseline], bootstrap
    )
    adjusted = holm({_name(one): one.paired.test.p for one in found if one.paired.test is not None})
    return Estimates(
        baseline, tuple(figures), by_cell, tuple(replace(one, adjusted_p=adjusted.get(_name(one))) for one in found)
    )


def differences(
    values: Mapping[tuple[Compared, str], Mapping[int, Number]],
    wanted: Sequence[tuple[Compared, str, str]],
    bootstrap: Bootstrap,
) -> tuple[Difference, ...]:
    """Paired differences for each requested figure and pair of cells.

    `values` holds the runs' values by figure and cell. The p-values are not adjusted yet.
    """
    paired = [pairs(values[figure, cell], values[figure, other]) for figure, cell, other in wanted]
    estimated = _estimated([one.differences for one in paired], bootstrap)
    return tuple(
        Difference(
            cell,
            other,
            figure,
            unit_of(figure),
            judged(
                found, mean, RandomStream(bootstrap.seed, f"signs:{cell}:{other}:{figure.name}"), bootstrap.confidence
            ),
            None,
        )
        for (figure, cell, other), found, mean in zip(wanted, paired, estimated, strict=True)
    )


def figures_of(runs: Iterable[FinishedRun]) -> tuple[str, ...]:
    """The names of all figures that any of the runs has, sorted."""
    return tuple(sorted({name for run in runs for name in run.figures}))


def unit_of(figure: Compared) -> str:
    """The unit that the numbers of this figure are in."""
    return ANY_METRIC[figure.metric].stored_unit


def _of_cells(
    runs: Mapping[str, Sequence[FinishedRun]], figures: Sequence[Compared], bootstrap: Bootstrap
) -> tuple[CellFigure, ...]:
    wanted = [(figure, cell) for figure in figures for cell in runs]
    values = [
        {run.seed: value for run in runs[cell] if (value := run.figure(figure.name)) is not None}
        for figure, cell in wanted
    ]
    estimated = _estimated([tuple(one.values()) for one in values], bootstrap)
    return tuple(
        CellFigure(
            cell,
            figure,
            unit_of(figure),
            of_runs,
            tuple(run.seed for run in runs[cell] if run.seed not in of_runs),
            summary(tuple(of_runs.values())),
            mean,
            precision(mean),
        )
        for (figure, cell), of_runs, mean in zip(wanted, values, estimated, strict=True)
    )


def _estimated(samples: Sequence[Sequence[Number]], bootstrap: Bootstrap) -> list[Estimate]:
    """The mean of each sample with its interval: those of one size are resampled together."""
    by_size: dict[int, list[int]] = {}
    for place, sample in enumerate(samples):
        by_size.setdefault(len(sample), []).append(place)
    found: dict[int, Estimate] = {}
    for size, places in by_size.items():
        for first in range(0, len(places), MOST_TOGETHER):
            some = places[first : first + MOST_TOGETHER]
            estimated = estimates(
                [samples[place] for place in some],
                RandomStream(bootstrap.seed, f"bootstrap:{size}"),
                confidence=bootstrap.confidence,
                resamples=bootstrap.resamples,
            )
            found.update(zip(some, estimated, strict=True))
    return [found[place] for place in range(len(samples))]


def _name(one: Difference) -> str:
    return f"{one.figure.name}:{one.cell}"


def describe_how_to_measure(figure: Compared) -> str:
    """Say how to get a figure that comparisons compute only on request; empty for any other."""
    metric = ANY_METRIC.get(figure.metric)
    if metric is not None and metric.is_whole_run and figure.stat in metric.stats:
        return f"it is measured only if 'compare.metrics' lists {figure.metric}, and only in runs that give it a sample"
    return ""


def figure_named(name: str, known: Collection[str]) -> Compared | InvalidValue:
    """The figure that a user names. That of a plugin's metric or of a kind of message must be among the `known`."""
    metric, _, stat = name.strip().partition(".")
    figure = Compared(metric, stat or "mean")
    if figure.name in known and (metric not in ANY_METRIC or figure.stat not in STATS):
        return figure
    read = metric_name(name)
    if isinstance(read, InvalidValue):
        return read
    metric, _, stat = read.partition(".")
    return Compared(metric, stat or ANY_METRIC[metric].stat)
