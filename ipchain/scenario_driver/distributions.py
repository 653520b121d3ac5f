"""Normal, uniform and exponential distributions as integer tables.

A table holds the quantiles at (i + 1/2) / 65536, times 65536, so one 16-bit random number gives one sample. The tables
are computed with `ipchain.portable_math` and are equal on all platforms, which `math.log` does not guarantee.
"""

from array import array
from functools import cache
from itertools import accumulate

from ipchain.portable_math import artanh, ln, normal_quantile

UNIT = 65_536
"""One whole standard deviation (normal), half-width (uniform) or mean (exponential) in the tables."""


@cache
def normal() -> "array[int]":
    """Build the table of the normal distribution with mean 0 and deviation `UNIT`. It ends at about 4.3 deviations."""
    upper_half = [round(UNIT * normal_quantile((UNIT // 2 + i + 0.5) / UNIT)) for i in range(UNIT // 2)]
    return array("i", [-value for value in reversed(upper_half)] + upper_half)


@cache
def uniform() -> "array[int]":
    """Build the table of the uniform distribution from minus to plus `UNIT`."""
    return array("i", range(1 - UNIT, UNIT, 2))


@cache
def exponential() -> "array[int]":
    """Build the table of the exponential distribution with mean `UNIT`. It ends at about 11.8 means."""
    # From one quantile to the next: ln((m + 1/2) / (m - 1/2)) = 2 artanh(1 / 2m), nearly 1/m + 1/12m³ for a large m.
    steps = [1 / m + 1 / (12 * m * m * m) if m > 1_000 else 2.0 * artanh(0.5 / m) for m in range(UNIT - 1, 0, -1)]
    first_quantile = -ln((UNIT - 0.5) / UNIT)
    return array("i", [round(UNIT * quantile) for quantile in accumulate(steps, initial=first_quantile)])


def exponential_at(index: int) -> int:
    """Compute one entry of the exponential table. A load draws too few samples to pay for the whole table."""
    return round(UNIT * -ln((UNIT - index - 0.5) / UNIT))
