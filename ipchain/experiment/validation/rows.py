"""A published figure beside ours, with its tolerance and verdict.

A measurement consists of such rows, and holds when all of them do. `report.validation` prints them.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Literal, TypeVar

from ipchain.checkers.verdict import Finding
from ipchain.experiment.comparisons.workers import WorkerPool, each
from ipchain.metrics.statistics import mean, median
from ipchain.names import MILLISECOND, Micros

Figure = float | str
"""A number, or a word such as `stalls`."""

Extent = Literal["whole", "quick"]
"""All published rows, or a quick slice: fewer rows and repetitions under the same conditions and bounds."""


Given = TypeVar("Given")
Made = TypeVar("Made")


def over_processors(
    work: Callable[[Given], Made], cases: Sequence[Given], extent: Extent
) -> Iterator[tuple[Given, Made]]:
    """Yield each case with its result, in order. A full run uses all processors, a slice only one.

    The function must be picklable.
    """
    yield from zip(cases, each(work, cases, WorkerPool(1 if extent == "quick" else None)), strict=True)


@dataclass(frozen=True, slots=True)
class Standing:
    """Progress within a long row."""

    done: int
    parts: int


@dataclass(frozen=True, slots=True)
class Row:
    """One pair of figures. `allowed` describes the tolerance; `remark` gives further results."""

    what: str
    published: Figure
    ours: Figure
    unit: str
    allowed: str
    finding: Finding
    remark: str = ""

    @property
    def deviation(self) -> float | None:
        """Our relative deviation from the published number; None where it is undefined."""
        if isinstance(self.published, str) or isinstance(self.ours, str) or not self.published:
            return None
        return self.ours / self.published - 1


@dataclass(frozen=True, slots=True)
class Measurement:
    """One published measurement. `conditions` describes its setup; `rerun` repeats it with our cores.

    `rerun` uses a fixed seed, and yields progress during long rows.
    """

    name: str
    title: str
    source: str
    conditions: str
    rerun: Callable[[Extent], Iterable[Row | Standing]]


@dataclass(frozen=True, slots=True)
class Rerun:
    """The rows of a repeated measurement."""

    measurement: Measurement
    rows: tuple[Row, ...]

    @property
    def finding(self) -> Finding:
        """The verdict over all rows."""
        if not self.rows:
            return Finding.NOT_TESTED
        return _word(all(row.finding is Finding.HOLDS for row in self.rows))


def near(what: str, published: float, ours: float, unit: str, per_cent: float) -> Row:
    """Ours may differ by so many per cent of the published figure."""
    holds = abs(ours - published) <= abs(published) * per_cent / 100
    return Row(what, published, ours, unit, f"+-{per_cent:g} %", _word(holds))


def between(
    what: str, published: float, ours: float, unit: str, bounds: tuple[float, float], allowed: str, remark: str = ""
) -> Row:
    """Ours must lie within these bounds, which `allowed` explains."""
    return Row(what, published, ours, unit, allowed, _word(bounds[0] <= ours <= bounds[1]), remark)


def equal(what: str, published: Figure, ours: Figure, unit: str = "", remark: str = "") -> Row:
    """Ours must be the very same."""
    return Row(what, published, ours, unit, "equal", _word(ours == published), remark)


def _word(holds: bool) -> Finding:  # noqa: FBT001 - said at its only calls
    return Finding.HOLDS if holds else Finding.DOES_NOT_HOLD


def times(
    what: str, published_ms: tuple[float, float], found_us: Sequence[Micros], per_cent: tuple[float, float]
) -> tuple[Row, Row]:
    """Compare median and mean with the published ones, each with its own tolerance."""
    middle, average = median(found_us), mean(found_us)
    assert middle is not None and average is not None, what  # noqa: PT018 - both or none
    return (
        near(f"{what}: median", published_ms[0], float(middle / MILLISECOND), "ms", per_cent[0]),
        near(f"{what}: mean", published_ms[1], float(average / MILLISECOND), "ms", per_cent[1]),
    )
