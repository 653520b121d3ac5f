"""Time series for charts: the periods of faults, and downsampling so that a long run fits into one file.

Downsampling affects only drawings; figures and tables use all data. A fault that occurs twice has two bands.
"""

from collections.abc import Sequence
from itertools import groupby

from msgspec import Struct

from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.metrics.metric import Window
from ipchain.names import Micros


class Band(Struct, frozen=True):
    """One fault in force from `since_us` until `until_us`; None: to the end of the run."""

    fault: str
    kind: str
    since_us: Micros
    until_us: Micros | None


def bands_of(run: RunFacts) -> tuple[Band, ...]:
    """The bands in the order in which they began."""
    return tuple(Band(one.fault.id, one.fault.kind, one.from_us, one.ended_us) for one in run.faults)


def windows_during(bands: Sequence[Band], since: Micros, end: Micros) -> tuple[Window, ...]:
    """The parts of the run from `since` on with at least one fault in force, in order and apart from each other.

    They are the windows that `ipchain.metrics.table` calls "during faults".
    """
    joined: list[Window] = []
    for band in sorted(bands, key=lambda band: band.since_us):
        first = band.since_us
        last = end + 1 if band.until_us is None else band.until_us
        # A fault that begins at the very moment another ends opens a window of its own, as in the metrics.
        if joined and first < joined[-1][1]:
            joined[-1] = (joined[-1][0], max(joined[-1][1], last))
        else:
            joined.append((first, last))
    return tuple((max(first, since), last) for first, last in joined if last > since)


def windows_outside(bands: Sequence[Band], since: Micros, end: Micros) -> tuple[Window, ...]:
    """The windows between faults, including the run's last moment."""
    edges = [since, *(edge for window in windows_during(bands, since, end) for edge in window), end + 1]
    return tuple((first, last) for first, last in zip(edges[::2], edges[1::2], strict=True) if first < last)


class Series(Struct, frozen=True):
    """A value over time: what it became (or was) at each moment. `of` is how many points there were before thinning.

    `at_us` is in order; as long as `values`.
    """

    at_us: tuple[Micros, ...]
    values: tuple[int, ...]
    of: int

    @property
    def is_thinned(self) -> bool:
        """True when points were left out."""
        return self.of > len(self.at_us)


Point = tuple[Micros, int]


def thinned(points: Sequence[Point], slots: int, end: Micros) -> Series:
    """In each of `slots` equal parts of the run, the greatest (the first such) and the last point are kept.

    The very first and last points are kept too. `points` are in order of time, none after `end`.
    """
    if len(points) <= slots:
        return series(points, len(points))
    kept: list[Point] = [points[0]]
    for _, group in groupby(points, key=lambda point: point[0] * slots // (end + 1)):
        part = list(group)
        peak = max(range(len(part)), key=lambda place: part[place][1])
        kept += [part[peak]] if peak == len(part) - 1 else [part[peak], part[-1]]
    if kept[1:2] == [points[0]]:
        kept.pop(0)
    return series(kept, len(points))


def series(points: Sequence[Point], of: int) -> Series:
    """The points as they are."""
    return Series(tuple(at for at, _ in points), tuple(value for _, value in points), of)


def spread_out(count: int, most: int) -> tuple[int, ...]:
    """Indices 0 to count - 1: all, or `most` at equal steps including the first and last."""
    if count <= most:
        return tuple(range(count))
    return tuple(step * (count - 1) // (most - 1) for step in range(most))
