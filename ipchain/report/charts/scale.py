"""Scales that map values to coordinates, their ticks, and the labels of ticks and figures.

Tick labels are short and the same in every language (`2:30`, `0.5`, `10 ms`). Sentences and tables use the language of
the page.
"""

from math import log10
from typing import Final

from msgspec import Struct

from ipchain.errors import invariant
from ipchain.names import HOUR, MILLISECOND, MINUTE, SECOND, Micros
from ipchain.report.page.words import Localizer
from ipchain.sentences.amounts import LARGE_SIZES
from ipchain.sentences.moments import format_run_time

_TIME_STEPS: Final[tuple[Micros, ...]] = (
    *(factor * 10**power for power in range(3) for factor in (1, 2, 5)),
    *(factor * 10**power * MILLISECOND for power in range(3) for factor in (1, 2, 5)),
    *(factor * SECOND for factor in (1, 2, 5, 10, 15, 30)),
    *(factor * MINUTE for factor in (1, 2, 5, 10, 15, 30)),
    *(factor * HOUR for factor in (1, 2, 4, 6, 12, 24, 48, 120, 240)),
)


class Linear(Struct, frozen=True):
    """Maps `low`..`high` to the coordinates `start`..`stop`, which may decrease. Requires low < high."""

    low: float
    high: float
    start: float
    stop: float

    def __post_init__(self) -> None:
        """Raise InvariantViolation for a range without width."""
        invariant(self.low < self.high, "report.scale-has-width", low=self.low, high=self.high)

    def at(self, value: float) -> float:
        """The coordinate of a value, clamped to the range."""
        held = min(max(value, self.low), self.high)
        return self.start + (held - self.low) / (self.high - self.low) * (self.stop - self.start)


class Log(Struct, frozen=True):
    """A logarithmic scale. Requires 0 < low < high."""

    low: float
    high: float
    start: float
    stop: float

    def __post_init__(self) -> None:
        """Raise InvariantViolation for a range without width, or with zero in it."""
        invariant(0 < self.low < self.high, "report.scale-has-width", low=self.low, high=self.high)

    def at(self, value: float) -> float:
        """The coordinate of a value, clamped to the range. Zero is allowed."""
        held = min(max(value, self.low), self.high)
        return self.start + log10(held / self.low) / log10(self.high / self.low) * (self.stop - self.start)


Scale = Linear | Log


def round_up(value: float) -> float:
    """The smallest of 1, 2, 5, 10, 20 ... that is not below the value; for fractions 0.1, 0.2, 0.5 and so on."""
    if value <= 0:
        return 1
    power = 10.0 ** _exponent(value)
    return next(factor * power for factor in (1.0, 2.0, 5.0, 10.0) if factor * power >= value)


def counting_ticks(high: float, most: int) -> tuple[float, ...]:
    """0 and round steps up to the first one not below `high`; at most `most` + 1 of them. For counts and shares."""
    step = round_up(high / most)
    count = -int(-high // step)
    return tuple(step * place for place in range(count + 1))


def time_ticks(low: Micros, high: Micros, most: int) -> tuple[Micros, ...]:
    """Moments at round steps of seconds, minutes, hours or parts of a second; at most `most` + 1 of them."""
    step = time_step(low, high, most)
    return tuple(range(-(-low // step) * step, high + 1, step))


def time_step(low: Micros, high: Micros, most: int) -> Micros:
    """How far these ticks are apart."""
    return next((step for step in _TIME_STEPS if (high - low) <= step * most), _TIME_STEPS[-1] * 10)


class LogRange(Struct, frozen=True):
    """A range for a logarithmic axis of whole values, and where its ticks are."""

    low: int
    high: int
    ticks: tuple[int, ...]


def log_range(low: int, high: int) -> LogRange:
    """From a round value (1, 2, 5, 10 ...) not above `low` to one not below `high`; 1 <= low <= high.

    Ticks at all of these values inside, or only at powers of ten where the range is wider than two decades.
    """
    rounded = [factor * 10**power for power in range(19) for factor in (1, 2, 5)]
    first = max(value for value in rounded if value <= max(low, 1))
    last = min(value for value in rounded if value >= high and value > first)
    inside = [value for value in rounded if first <= value <= last]
    if last > 100 * first:
        inside = [value for value in inside if str(value).startswith("1")]
    return LogRange(first, last, tuple(inside))


def _exponent(value: float) -> int:
    """The power of ten that is not above the value: exact, where a logarithm might not be."""
    power = 0
    while 10.0 ** (power + 1) <= value:
        power += 1
    while 10.0**power > value:
        power -= 1
    return power


_UNITS: Final = {
    "us": ((HOUR, HOUR, "h"), (SECOND // 10, SECOND, "s"), (MILLISECOND, MILLISECOND, "ms"), (0, 1, "us")),
    "bytes": tuple((size, size, name) for size, name in (*LARGE_SIZES, (1_000, "KB"), (1, "B"))),
    "share": ((0, 0.01, "%"),),
}
"""By unit of a metric, the units that it is written in: from which amount on, its size, its name."""


def moment(at_us: Micros, step_us: Micros) -> str:
    """A moment of the run, with as many decimals as ticks so far apart need: `2:30`, `2:30.5`, `2:30.512`."""
    decimals = 0
    while decimals < 6 and step_us % 10 ** (6 - decimals):
        decimals += 1
    if not decimals:
        return format_run_time(at_us)
    return f"{format_run_time(at_us)}.{at_us % SECOND:06}"[: -(6 - decimals) or None]


def exactly(at_us: Micros) -> str:
    """A moment to the microsecond: `2:30.512034`."""
    return moment(at_us, 1)


def milliseconds(at_us: Micros) -> str:
    """A moment to the millisecond: `2:30.512`."""
    return moment(at_us, MILLISECOND)


def span(length_us: Micros) -> str:
    """A round length of time for a tick: `0`, `50 us`, `200 ms`, `10 s`, `5 min`."""
    if not length_us:
        return "0"
    units = ((60 * MINUTE, "h"), (MINUTE, "min"), (SECOND, "s"), (MILLISECOND, "ms"))
    unit, name = next(((unit, name) for unit, name in units if not length_us % unit), (1, "\N{MICRO SIGN}s"))
    return f"{length_us // unit:,}\N{NO-BREAK SPACE}{name}"


def plain(value: float) -> str:
    """A number on an axis: `0`, `0.5`, `1,000`."""
    return f"{value:,.0f}" if value == int(value) else f"{value:.4g}"


def rounded(words: Localizer, value: float, unit: str, digits: int, *, like: float = 0, has_zeros: bool = True) -> str:
    """An amount with every whole digit and at least `digits` significant ones: `1.6 s`, `39`, `2.1 KB`, `97.5 %`.

    What is counted has no unit, because its name says it. The unit is that of `like`, if this is the greater amount.
    Without `has_zeros`, zeros at the end are left out.
    """
    units = _UNITS.get(unit, ((0, 1, ""),))
    _, factor, name = next((one for one in units if max(abs(value), abs(like)) >= 0.9995 * one[0]), units[-1])
    size = abs(value) / factor
    decimals = max(0, digits - 1 - _exponent(float(f"{size:.{digits}g}"))) if size else 0
    if unit == "share":  # 99.6 % is not 100 %
        decimals = max(decimals, -_exponent(100 - size)) if 0 < size < 100 else 0
    said = f"{size:,.{min(decimals, 6)}f}"
    if "." in said and (not has_zeros or (not name and size == int(size))):
        said = said.rstrip("0").rstrip(".")
    said = (
        words.units(f"{said} {name}").replace(" ", "\N{NO-BREAK SPACE}") if name and (size or unit == "share") else said
    )
    return _signed("\N{MINUS SIGN}" if value < 0 else "", said)


def _signed(sign: str, said: str) -> str:
    """A value that rounds to zero gets no sign."""
    return sign + said if any(digit in said for digit in "123456789") else said
