"""Chart scales, which map values to coordinates, and the choice of round values for their ticks.

A "nice" number is 1, 2 or 5 times a power of ten. `formatting` writes the tick labels.
"""

from math import log10
from typing import Final

from msgspec import Struct

from ipchain.errors import invariant
from ipchain.foundation.names import HOUR, MILLISECOND, MINUTE, SECOND, Micros
from ipchain.report.charts.formatting import (
    floor_log10,
)

_NICE_BELOW_1000: Final = (1, 2, 5, 10, 20, 50, 100, 200, 500)
_TIME_STEPS: Final[tuple[Micros, ...]] = (
    *_NICE_BELOW_1000,
    *(count * MILLISECOND for count in _NICE_BELOW_1000),
    *(count * SECOND for count in (1, 2, 5, 10, 15, 30)),
    *(count * MINUTE for count in (1, 2, 5, 10, 15, 30)),
    *(count * HOUR for count in (1, 2, 4, 6, 12, 24, 48, 120, 240)),
)
"""The possible distances between the ticks of a time axis, in ascending order."""


class LinearScale(Struct, frozen=True):
    """A linear scale from the values `low`..`high` to the coordinates `start`..`stop`.

    It requires low < high. The coordinates may decrease, as they do on a y axis.
    """

    low: float
    high: float
    start: float
    stop: float

    def __post_init__(self) -> None:
        """Raise InvariantViolation for an empty range."""
        invariant(self.low < self.high, "report.scale-has-width", low=self.low, high=self.high)

    def to_coordinate(self, value: float) -> float:
        """Return the coordinate of a value, clamped to the range."""
        clamped = min(max(value, self.low), self.high)
        return self.start + (clamped - self.low) / (self.high - self.low) * (self.stop - self.start)


class LogScale(Struct, frozen=True):
    """A logarithmic scale from the values `low`..`high` to the coordinates `start`..`stop`; 0 < low < high."""

    low: float
    high: float
    start: float
    stop: float

    def __post_init__(self) -> None:
        """Raise InvariantViolation for a range that is empty or not positive."""
        invariant(0 < self.low < self.high, "report.scale-has-width", low=self.low, high=self.high)

    def to_coordinate(self, value: float) -> float:
        """Return the coordinate of a value. It is clamped to the range first, so zero is allowed."""
        clamped = min(max(value, self.low), self.high)
        return self.start + log10(clamped / self.low) / log10(self.high / self.low) * (self.stop - self.start)


Scale = LinearScale | LogScale


def round_up_to_nice(value: float) -> float:
    """Return the smallest nice number (... 0.2, 0.5, 1, 2, 5, 10 ...) not below the value; 1 if it is not positive."""
    if value <= 0:
        return 1
    power = 10.0 ** floor_log10(value)
    return next(factor * power for factor in (1.0, 2.0, 5.0, 10.0) if factor * power >= value)


def list_count_ticks(high: float, max_steps: int) -> tuple[float, ...]:
    """Return ticks for counts and shares: from 0, in at most `max_steps` nice steps, until `high` is covered."""
    step = round_up_to_nice(high / max_steps)
    step_count = -int(-high // step)  # rounded up
    return tuple(step * index for index in range(step_count + 1))


def list_time_ticks(low: Micros, high: Micros, max_steps: int) -> tuple[Micros, ...]:
    """Return the round times between `low` and `high`, at most `max_steps` + 1 of them."""
    step = choose_time_step(low, high, max_steps)
    first_tick = -(-low // step) * step  # `low`, rounded up to a multiple of the step
    return tuple(range(first_tick, high + 1, step))


def choose_time_step(low: Micros, high: Micros, max_steps: int) -> Micros:
    """Return the smallest round duration that covers the range in `max_steps` steps, or else the largest one."""
    for step in _TIME_STEPS:
        if high - low <= step * max_steps:
            return step
    return _TIME_STEPS[-1] * 10


class LogRange(Struct, frozen=True):
    """The bounds and ticks of a logarithmic axis of integers."""

    low: int
    high: int
    ticks: tuple[int, ...]


def choose_log_range(low: int, high: int) -> LogRange:
    """Widen `low`..`high` to nice numbers, and choose the ticks. Requires 1 <= low <= high.

    Every nice number in the range gets a tick. In a range of more than two decades, only the powers of ten do.
    """
    nice_numbers = [factor * 10**exponent for exponent in range(19) for factor in (1, 2, 5)]
    lower_bound = max(number for number in nice_numbers if number <= max(low, 1))
    upper_bound = min(number for number in nice_numbers if number >= high and number > lower_bound)

    ticks = [number for number in nice_numbers if lower_bound <= number <= upper_bound]
    if upper_bound > 100 * lower_bound:
        ticks = [tick for tick in ticks if str(tick).startswith("1")]
    return LogRange(lower_bound, upper_bound, tuple(ticks))
