"""Descriptive statistics over runs.

Requests within a run are dependent, so each run contributes one number. Floats are converted to exact fractions and all
sums are exact, so results depend neither on the order of the runs nor on the platform. Only a square root gives a
float, rounded once. Percentiles use the nearest rank, as in `metric`. See docs/reference/statistics.md.
"""

from collections.abc import Sequence
from enum import Enum
from fractions import Fraction
from math import ceil, isfinite, lcm, sqrt
from typing import Final

from msgspec import Struct

from ipchain.analysis.metrics.metric import MIN_SAMPLES_FOR_P99
from ipchain.errors import invariant
from ipchain.foundation.structs import replaceable

Number = int | Fraction | float
"""The value of one run; a float must be finite."""

TAIL_PERCENTILE: Final = 99
"""From this percentile up to the greatest value, `MIN_SAMPLES_FOR_P99` values are needed."""


class Why(Enum):
    """Why a statistic cannot be computed."""

    TOO_FEW = "too few runs"
    ALL_EQUAL = "every run gave the same number"
    FEW_DIFFER = "too few pairs differ"
    BEYOND_RESAMPLES = "the estimate lies at the edge of its resamples"
    TOO_SKEWED = "the correction for skewness has no solution at this confidence"
    AROUND_ZERO = "the estimate is zero, so nothing is relative to it"
    EXACT = "the value is exact"


@replaceable
class NoAnswer(Struct, frozen=True):
    """Stands for a statistic that these runs cannot give. `samples` is the number of runs."""

    why: Why
    samples: int


def to_fractions(values: Sequence[Number]) -> tuple[Fraction, ...]:
    """Convert to exact fractions. Raises InvariantViolation for a float that is not finite."""
    for value in values:
        invariant(not isinstance(value, float) or isfinite(value), "sample-is-a-number", value=value)
    return tuple(Fraction(value) for value in values)


def scale_to_integers(values: Sequence[Number]) -> tuple[tuple[int, ...], int]:
    """Multiply the values by their least common denominator. Return the integers and that denominator."""
    fractions = to_fractions(values)
    denominator = lcm(*(value.denominator for value in fractions))
    return tuple(value.numerator * (denominator // value.denominator) for value in fractions), denominator


def mean(values: Sequence[Number]) -> Fraction | None:
    """Return the exact arithmetic mean, or None without values."""
    return sum(to_fractions(values), Fraction(0)) / len(values) if values else None


def quantile(values: Sequence[Number], per_cent: int) -> Fraction | None:
    """Return the nearest-rank percentile, for `per_cent` from 1 to 100. It is always one of the values.

    Return None without values, and for the 99th percentile of fewer than 1,000. The 100th is the maximum and needs
    only one value.
    """
    invariant(1 <= per_cent <= 100, "per-cent-in-range", per_cent=per_cent)
    if not values or (TAIL_PERCENTILE <= per_cent < 100 and len(values) < MIN_SAMPLES_FOR_P99):
        return None
    rank = ceil(Fraction(per_cent * len(values), 100))
    return sorted(to_fractions(values))[rank - 1]


def median(values: Sequence[Number]) -> Fraction | None:
    """Return the median by nearest rank: for an even number of values, the lower of the middle two."""
    return quantile(values, 50)


def standard_deviation(values: Sequence[Number]) -> float | None:
    """Return the sample standard deviation (divisor n - 1), or None for fewer than two values.

    The variance is exact; it is rounded once, before the root.
    """
    exact_variance = variance(values)
    return None if exact_variance is None else sqrt(exact_variance)


def variance(values: Sequence[Number]) -> Fraction | None:
    """Return the exact sample variance (divisor n - 1), or None for fewer than two values."""
    size = len(values)
    if size < 2:
        return None
    integers, denominator = scale_to_integers(values)
    sum_of_squares = sum(value * value for value in integers)
    return Fraction(size * sum_of_squares - sum(integers) ** 2, size * (size - 1) * denominator**2)


@replaceable
class RunStatistics(Struct, frozen=True):
    """Summary statistics of one cell's runs, in the unit of the metric."""

    sample_count: int
    mean: Fraction | None
    median: Fraction | None
    minimum: Fraction | None
    maximum: Fraction | None
    standard_deviation: float | None


def summarise_runs(values: Sequence[Number]) -> RunStatistics:
    """Summarise the runs of one cell. A statistic is None if there are too few runs for it."""
    return RunStatistics(
        sample_count=len(values),
        mean=mean(values),
        median=median(values),
        minimum=min(to_fractions(values), default=None),
        maximum=max(to_fractions(values), default=None),
        standard_deviation=standard_deviation(values),
    )
