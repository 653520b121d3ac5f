"""Exact binomial confidence bounds (Clopper and Pearson 1934, Biometrika 26, pages 404 to 413).

They show how weak a count is: 0 of 30 runs leaves room for 9.5 %. The bounds are never too narrow. The bisection
compares integers, and rounds each bound outwards to a multiple of 2**-32.

Cost grows with the square of the runs and with the rarer outcome: on one core 0.3 s for 0 of 10,000, and 0.4 s for
1,000 of 2,000. Do not add up the counts of cells that share their seeds.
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
class Count:
    """How many of the runs it happened in; 0 <= happened <= runs."""

    happened: int
    runs: int

    def __post_init__(self) -> None:
        """Raise InvariantViolation for a count that cannot be."""
        invariant(0 <= self.happened <= self.runs, "count-within-runs", happened=self.happened, runs=self.runs)


@dataclass(frozen=True, slots=True)
class Bounds:
    """The confidence interval of a proportion, both ends included."""

    count: Count
    low: Fraction
    high: Fraction
    sides: Sides
    confidence: Fraction


def bounds(count: Count, sides: Sides = "at most", confidence: Fraction = CONFIDENCE) -> Bounds | None:
    """Exact bounds of the share behind a count; None when there were no runs. 0 < confidence < 1.

    "at most" has the low bound 0, "at least" the high bound 1. "both" spends half of the risk on each side also when
    nothing or everything was seen, so 0 of 30 gives at most 11.6 % there, and 9.5 % one-sided.
    """
    invariant(0 < confidence < 1, "confidence-in-range", confidence=confidence)
    if not count.runs:
        return None
    risk = (1 - confidence) / 2 if sides == "both" else 1 - confidence
    low = Fraction(0) if sides == "at most" else _lower(count, risk)
    # At least k of n is at most n - k of the opposite.
    high = Fraction(1) if sides == "at least" else 1 - _lower(Count(count.runs - count.happened, count.runs), risk)
    return Bounds(count, low, high, sides, confidence)


def at_least(happened: int, runs: int, share: Fraction) -> Fraction:
    """The exact binomial probability of at least this count, with probability `share` per run."""
    yes, whole = share.numerator, share.denominator
    return Fraction(_ways_at_least(happened, runs, yes, whole - yes), whole**runs)


def _lower(count: Count, risk: Fraction) -> Fraction:
    """The greatest multiple of 2**-32 at which so many or more happen with a chance of `risk` at most."""
    if not count.happened:
        return Fraction(0)

    def too_high(yes: int, bits: int) -> bool:
        ways = _ways_at_least(count.happened, count.runs, yes, (1 << bits) - yes)
        return ways * risk.denominator > risk.numerator << (bits * count.runs)

    return _last_before(too_high)


def _last_before(too_high: Callable[[int, int], bool]) -> Fraction:
    """The greatest multiple of 2**-32 that is not too high, one binary digit after the other."""
    found = 0
    for bits in range(1, _BITS + 1):
        found = 2 * found + 1
        if too_high(found, bits):
            found -= 1
    return Fraction(found, 1 << _BITS)


def _ways_at_least(happened: int, runs: int, yes: int, no: int) -> int:
    """Sum of C(runs, i) yes**i no**(runs - i) for i >= happened, by the shorter of the two sums."""
    if runs - happened < happened:
        return _ways_up_to(runs - happened, runs, no, yes)
    all_ways: int = (yes + no) ** runs
    return all_ways - _ways_up_to(happened - 1, runs, yes, no)


def _ways_up_to(most: int, runs: int, yes: int, no: int) -> int:
    """Sum of C(runs, i) yes**i no**(runs - i) for i <= most; 0 when `most` is below 0."""
    if most < 0:
        return 0
    total = 0
    term = 1
    for i in range(most + 1):
        total = total * no + term
        term = term * yes * (runs - i) // (i + 1)
    rest: int = no ** (runs - most)
    return total * rest


def sentence(found: Bounds) -> str:
    """The count and its bound in words: "0 of 30: at most 9.5 %". Says nothing of the confidence."""
    said = f"{found.count.happened} of {found.count.runs}"
    if found.sides == "both":
        return f"{said}: {per_cent(found.low)} to {per_cent(found.high)}"
    return f"{said}: {found.sides} {per_cent(found.high if found.sides == 'at most' else found.low)}"


def per_cent(share: Fraction) -> str:
    """A share of 1 as a percentage, half up: one decimal from 1 % on, below that two digits that count.

    So a small bound above zero is never shown as 0. 100 % is said of everything only.
    """
    if share in {0, 1}:
        return f"{int(share) * 100} %"
    decimals = 1
    while share * 100 * 10**decimals < 10:
        decimals += 1
    while (shown := (share * 100 * 10**decimals + Fraction(1, 2)) // 1) == 100 * 10**decimals:
        decimals += 1
    digits = str(shown).rjust(decimals + 1, "0")
    return f"{digits[:-decimals]}.{digits[-decimals:]} %"
