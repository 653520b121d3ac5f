"""Exact binomial confidence bounds (Clopper and Pearson 1934, Biometrika 26, pages 404 to 413).

They show how little a count proves: an event seen in 0 of 30 runs may still have a probability of 9.5 %. The bounds are
conservative. The bisection compares integers, and rounds each bound outwards to a multiple of 2**-32.

Cost grows with the square of the runs and with the rarer outcome: on one core 0.3 s for 0 of 10,000, and 0.4 s for
1,000 of 2,000. Do not add up the counts of comparison cells that share their seeds.
"""

from collections.abc import Callable
from dataclasses import dataclass
from fractions import Fraction
from typing import Final, Literal

from ipchain.errors import invariant

Sides = Literal["at most", "at least", "both"]
"""An upper bound, a lower bound, or both with half of the error probability each."""

CONFIDENCE: Final = Fraction(95, 100)

_BITS = 32


@dataclass(frozen=True, slots=True)
class BinomialCount:
    """In how many of the `runs` an event occurred; 0 <= occurrences <= runs."""

    occurrences: int
    runs: int

    def __post_init__(self) -> None:
        """Raise InvariantViolation for an impossible count."""
        invariant(0 <= self.occurrences <= self.runs, "count-within-runs", happened=self.occurrences, runs=self.runs)


@dataclass(frozen=True, slots=True)
class BinomialBounds:
    """The confidence interval of a proportion, both ends included."""

    count: BinomialCount
    low: Fraction
    high: Fraction
    sides: Sides
    confidence: Fraction


def compute_bounds(
    count: BinomialCount, sides: Sides = "at most", confidence: Fraction = CONFIDENCE
) -> BinomialBounds | None:
    """Compute exact bounds of the proportion behind a count; None if there were no runs. 0 < confidence < 1.

    "at most" has the low bound 0, "at least" the high bound 1. "both" gives each side half of the error probability,
    even if the event happened never or always. So 0 of 30 gives at most 11.6 % two-sided, and 9.5 % one-sided.
    """
    invariant(0 < confidence < 1, "confidence-in-range", confidence=confidence)
    if not count.runs:
        return None

    alpha = (1 - confidence) / 2 if sides == "both" else 1 - confidence
    low = Fraction(0) if sides == "at most" else _compute_lower_bound(count, alpha)
    # The upper bound for k of n is 1 minus the lower bound for n - k of n.
    complement = BinomialCount(count.runs - count.occurrences, count.runs)
    high = Fraction(1) if sides == "at least" else 1 - _compute_lower_bound(complement, alpha)
    return BinomialBounds(count, low, high, sides, confidence)


def _compute_lower_bound(count: BinomialCount, alpha: Fraction) -> Fraction:
    """Find the greatest multiple of 2**-32 at which this count or more has a probability of at most `alpha`."""
    if not count.occurrences:
        return Fraction(0)

    def is_too_high(numerator: int, bits: int) -> bool:
        tail = _sum_upper_tail(count.occurrences, count.runs, numerator, (1 << bits) - numerator)
        return tail * alpha.denominator > alpha.numerator << (bits * count.runs)

    return _bisect(is_too_high)


def _bisect(is_too_high: Callable[[int, int], bool]) -> Fraction:
    """Find the greatest multiple of 2**-32 that is not too high, one binary digit at a time."""
    numerator = 0
    for bits in range(1, _BITS + 1):
        numerator = 2 * numerator + 1
        if is_too_high(numerator, bits):
            numerator -= 1
    return Fraction(numerator, 1 << _BITS)


def _sum_upper_tail(happened: int, runs: int, p: int, q: int) -> int:
    """Sum C(runs, i) p**i q**(runs - i) for i >= happened, using the shorter of the two tails."""
    if runs - happened < happened:
        return _sum_lower_tail(runs - happened, runs, q, p)
    total: int = (p + q) ** runs
    return total - _sum_lower_tail(happened - 1, runs, p, q)


def _sum_lower_tail(max_count: int, runs: int, p: int, q: int) -> int:
    """Sum C(runs, i) p**i q**(runs - i) for i <= max_count; 0 if `max_count` is negative."""
    if max_count < 0:
        return 0
    total = 0
    term = 1
    for i in range(max_count + 1):
        total = total * q + term
        term = term * p * (runs - i) // (i + 1)
    common_factor: int = q ** (runs - max_count)
    return total * common_factor


def describe_bounds(interval: BinomialBounds) -> str:
    """Describe the count and its bound, as in "0 of 30: at most 9.5 %". The confidence level is not mentioned."""
    count_text = f"{interval.count.occurrences} of {interval.count.runs}"
    if interval.sides == "both":
        return f"{count_text}: {format_share_as_percent(interval.low)} to {format_share_as_percent(interval.high)}"
    bound = interval.high if interval.sides == "at most" else interval.low
    return f"{count_text}: {interval.sides} {format_share_as_percent(bound)}"


def format_share_as_percent(share: Fraction) -> str:
    """Format a share as a percentage, rounded half up: one decimal from 1 % on, two significant digits below that.

    So a small positive bound never appears as 0. Likewise, decimals are added so that only 1 appears as 100 %.
    """
    if share in {0, 1}:
        return f"{int(share) * 100} %"

    decimals = 1
    while share * 100 * 10**decimals < 10:
        decimals += 1
    while _round_percent(share, decimals) == 100 * 10**decimals:
        decimals += 1

    digits = str(_round_percent(share, decimals)).rjust(decimals + 1, "0")
    return f"{digits[:-decimals]}.{digits[-decimals:]} %"


def _round_percent(share: Fraction, decimals: int) -> int:
    """Round the percentage half up, and return it in units of its last decimal place."""
    rounded: int = (share * 100 * 10**decimals + Fraction(1, 2)) // 1
    return rounded
