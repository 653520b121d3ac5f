"""Which figures differ between two variants of an axis, while the other axes stay.

A figure differs if its paired test is significant after Holm's adjustment over all contrasts. Few seeds cannot reach
that. Then it differs, with doubt, if every run of one cell lies beyond every run of the other and the means are 5 %
apart (shares: one point). Anything else is left open: a difference that was not shown is never called absent.

Not here: the tests (`ipchain.metrics`), and the sentences (`answer`).
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from fractions import Fraction
from typing import Final, Literal

from ipchain.metrics.paired_difference import holm
from ipchain.report.comparison.summary import ComparisonSummary, DifferenceTold, FigureInCell, FigureTold
from ipchain.scenario.sections.metric_words import WITH_FRAMES

_NOTABLE_RATIO: Final = 0.05
_NOTABLE_SHARE: Final = 0.01
_BOUNDED_UNITS: Final = frozenset({"share", "kappa"})
"""Their values are at most 1 and are compared by difference. Kappa may be negative."""


@dataclass(frozen=True, slots=True)
class Shift:
    """A figure that moves in one direction in `cells`. `before` and `after` are the means, cell by cell."""

    figure: FigureTold
    cells: tuple[str, ...]
    before: tuple[float, ...]
    after: tuple[float, ...]
    seeds: int
    is_significant: bool

    @property
    def ratios(self) -> tuple[float, ...]:
        """Ascending. Empty for shares, for kappa and where a mean is zero: a ratio says nothing there."""
        if self.figure.unit in _BOUNDED_UNITS or not all((*self.before, *self.after)):
            return ()
        return tuple(sorted(after / before for before, after in zip(self.before, self.after, strict=True)))

    @property
    def size(self) -> float:
        """From 0 to 1: the greatest difference over the greater mean; for shares and kappa, the difference."""
        return max(
            abs(after - before) / (1 if self.figure.unit in _BOUNDED_UNITS else max(after, before))
            for before, after in zip(self.before, self.after, strict=True)
        )


@dataclass(frozen=True, slots=True)
class Contrast:
    """The variant `after` against `before`, in `cells`. Without an axis, these are the names of two cells."""

    axis: str
    before: str
    after: str
    cells: tuple[str, ...]
    shifts: tuple[Shift, ...]
    same: tuple[FigureTold, ...]
    open: tuple[FigureTold, ...]


_Key = tuple[str, str, str]
_Direction = Literal["up", "down", "same", "open"]


def contrasts_of(summary: ComparisonSummary) -> tuple[Contrast, ...]:
    """One contrast for each variant against the baseline's, in the order of the file."""
    changes = list(_changes(summary))
    adjusted = holm({str(n): Fraction(told.p) for n, (*_, told) in enumerate(changes) if told.p is not None})
    level = 1 - Fraction(str(summary.confidence))
    grouped: dict[_Key, dict[str, list[tuple[DifferenceTold, bool]]]] = {}
    for number, (key, figure, told) in enumerate(changes):
        grouped.setdefault(key, {}).setdefault(figure, []).append((told, adjusted.get(str(number), 1) <= level))
    return tuple(_contrast(key, by_figure, telling_figures(summary)) for key, by_figure in grouped.items())


def telling_figures(summary: ComparisonSummary) -> list[FigureTold]:
    """The figures, without bytes that leave out the frames if there are also those that travel."""
    metrics = {figure.metric for figure in summary.figures}
    return [figure for figure in summary.figures if WITH_FRAMES.get(figure.metric) not in metrics]


def _changes(summary: ComparisonSummary) -> Iterator[tuple[_Key, str, DifferenceTold]]:
    """The changes of one axis. A cell that no such change reaches is set against the baseline."""
    for one in summary.only:
        yield (one.axis, one.before, one.after), one.figure, one.change
    reached = {one.change.cell for one in summary.only}
    for figure in summary.figures:
        for told in figure.differences:
            if told.cell not in reached:
                yield ("", told.baseline, told.cell), figure.name, told


def _contrast(
    key: _Key, by_figure: Mapping[str, Sequence[tuple[DifferenceTold, bool]]], figures: Sequence[FigureTold]
) -> Contrast:
    shifts: list[Shift] = []
    same: list[FigureTold] = []
    left_open: list[FigureTold] = []
    for figure in figures:
        cells = {cell.cell: cell for cell in figure.cells}
        found: dict[_Direction, list[tuple[DifferenceTold, bool]]] = {}
        for told, is_significant in by_figure[figure.name]:
            direction = _direction(cells[told.baseline], cells[told.cell], told, figure.unit, tested=is_significant)
            found.setdefault(direction, []).append((told, is_significant))
        moved = [_shift(figure, cells, some) for direction, some in found.items() if direction in {"up", "down"}]
        shifts += moved
        if not moved:
            (left_open if "open" in found else same).append(figure)
    changed = tuple(told.cell for told, _ in by_figure[figures[0].name])
    return Contrast(*key, changed, tuple(shifts), tuple(same), tuple(left_open))


def _direction(
    before: FigureInCell, after: FigureInCell, told: DifferenceTold, unit: str, *, tested: bool
) -> _Direction:
    old, new, paired = before.mean.value, after.mean.value, told.mean.value
    if old is None or new is None or paired is None:
        return "open"
    old_range, new_range = ((cell.least or 0, cell.greatest or 0) for cell in (before, after))
    if (old, before.median, old_range) == (new, after.median, new_range):
        return "same"
    is_apart = new_range[0] > old_range[1] or new_range[1] < old_range[0]
    is_notable = abs(new - old) >= (_NOTABLE_SHARE if unit in _BOUNDED_UNITS else _NOTABLE_RATIO * old)
    # With runs that have no partner, the means may point the other way than the pairs.
    if (tested or (is_apart and is_notable)) and paired * (new - old) > 0:
        return "up" if new > old else "down"
    return "open"


def _shift(
    figure: FigureTold, cells: Mapping[str, FigureInCell], changes: Sequence[tuple[DifferenceTold, bool]]
) -> Shift:
    return Shift(
        figure,
        cells=tuple(told.cell for told, _ in changes),
        before=tuple(cells[told.baseline].mean.value or 0 for told, _ in changes),
        after=tuple(cells[told.cell].mean.value or 0 for told, _ in changes),
        seeds=min(told.pairs for told, _ in changes),
        is_significant=all(is_significant for _, is_significant in changes),
    )
