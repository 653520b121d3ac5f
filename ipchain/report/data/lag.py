"""How far every office was behind, over the run: in entries, and in time.

An office is behind by the entries that have taken effect somewhere and not yet there; that is the metric
`office_lag`. In time it is behind by the age of the oldest of them: how long ago that entry took effect elsewhere.

Not here: drawing and words (`ipchain.report.charts.lag`).
"""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from typing import Final

from msgspec import Struct

from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.metrics.entries import Entries, longest_lag_us
from ipchain.metrics.metric import Window
from ipchain.names import Micros, OfficeId
from ipchain.report.data.series import Band, Point, Series, bands_of, thinned

POINTS: Final = 1_800
"""The total number of time slots for all offices, which gives a drawing of about 60 kB."""

SLOTS: Final = (120, 600)
"""Fewest and most parts for one office. 600 is one for each unit of the drawing's width."""


class OfficeLag(Struct, frozen=True, kw_only=True):
    """One office. It was `most` entries behind at `most_at_us`; the greatest age was `oldest_us`, at `oldest_at_us`.

    `behind_since_us` and `level_again_us` bound the continuous lag around that peak. The latter is None if the office
    was still `at_end` entries behind at the end. `down` lists the times it was stopped.
    """

    office: OfficeId
    most: int
    most_at_us: Micros
    behind_since_us: Micros
    level_again_us: Micros | None
    oldest_us: Micros
    oldest_at_us: Micros
    longest_us: Micros
    at_end: int
    entries: Series
    age: Series
    down: tuple[Window, ...]


class Lag(Struct, frozen=True):
    """All offices, in the order of the scenario. `slots`: into how many parts the run was cut for thinning."""

    ended_us: Micros
    final_entries: int
    slots: int
    offices: tuple[OfficeLag, ...]
    bands: tuple[Band, ...]


def gather_lag(run: RunFacts) -> Lag:
    """The lag of every office, from the trace of the run."""
    entries, end, offices = run.folded(Entries()), run.end_us, run.profiles
    fewest, most = SLOTS
    slots = min(most, max(fewest, POINTS // len(offices)))
    return Lag(
        ended_us=end,
        final_entries=len(entries.anywhere),
        slots=slots,
        offices=tuple(_office(entries, office, end, slots, tuple(run.down[office])) for office in offices),
        bands=bands_of(run),
    )


def _office(entries: Entries, office: OfficeId, end: Micros, slots: int, down: tuple[Window, ...]) -> OfficeLag:
    counts = list(_counts(entries.anywhere, entries.moments(office)))
    behind = _entries_behind(counts)
    ages = _ages(counts, entries.anywhere, end)
    worst = max(range(len(behind)), key=lambda place: behind[place][1])
    since, until = _stretch(behind, worst)
    oldest_at, oldest = max(ages, key=lambda point: point[1])
    return OfficeLag(
        office=office,
        most=behind[worst][1],
        most_at_us=behind[worst][0],
        behind_since_us=since,
        level_again_us=until,
        oldest_us=oldest,
        oldest_at_us=oldest_at,
        longest_us=longest_lag_us(entries, office, end),
        at_end=behind[-1][1],
        entries=thinned(behind, slots, end),
        age=thinned(ages, slots, end),
        down=down,
    )


def _counts(front: Sequence[Micros], own: Sequence[Micros]) -> Iterator[tuple[Micros, int, int]]:
    """(moment, entries that have taken effect anywhere by then, and at the office), at 0 and wherever one changes."""
    ahead = held = now = 0
    while True:
        ahead, held = bisect_right(front, now, ahead), bisect_right(own, now, held)
        yield now, ahead, held
        if not (following := [*front[ahead : ahead + 1], *own[held : held + 1]]):
            return
        now = min(following)


def _entries_behind(counts: Sequence[tuple[Micros, int, int]]) -> list[Point]:
    """(moment, entries behind from then on), from 0 on; only where it changes."""
    points: list[Point] = []
    for now, ahead, held in counts:
        behind = max(0, ahead - held)
        if not points or behind != points[-1][1]:
            points.append((now, behind))
    return points


def _ages(counts: Sequence[tuple[Micros, int, int]], front: Sequence[Micros], end: Micros) -> list[Point]:
    """(time, age in us of the oldest missing entry): the corners of a line with slope 1 or 0.

    The age drops when the office executes that entry. A drop has a point at each end.
    """
    points: list[Point] = [(0, 0)]
    missing: Micros | None = None
    for now, ahead, held in counts:
        then = front[held] if held < ahead else None
        if then != missing:
            points.append((now, 0 if missing is None else now - missing))
            points.append((now, 0 if then is None else now - then))
            missing = then
    points.append((end, 0 if missing is None else end - missing))
    return [point for place, point in enumerate(points) if not place or point != points[place - 1]]


def _stretch(behind: Sequence[Point], place: int) -> tuple[Micros, Micros | None]:
    """The continuous period of lag that contains this point."""
    first = place
    while first and behind[first - 1][1]:
        first -= 1
    level = (at for at, value in behind[place:] if not value)
    return behind[first][0], next(level, None)
