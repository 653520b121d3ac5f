"""Student's t interval of a mean, for samples too small for a bootstrap. It is exact for normally distributed values.

Sources: Student 1908, "The Probable Error of a Mean", Biometrika 6; the distribution function as the finite series of
Abramowitz and Stegun 1964, 26.7.3 and 26.7.4.
"""

from collections.abc import Sequence
from fractions import Fraction
from functools import cache
from math import ceil, pi, sqrt

from ipchain.foundation.portable_math import arctan, normal_quantile


def compute_margin(values: Sequence[int], confidence: Fraction) -> Fraction:
    """Compute half the width of the interval around the mean of at least two values."""
    size = len(values)
    scaled_squares = size * sum(value * value for value in values) - sum(values) ** 2
    squared_error = Fraction(scaled_squares, size * size * (size - 1))
    # Dividing by the range keeps the root's argument within what a float can hold.
    spread = max(values) - min(values) or 1
    return spread * Fraction(compute_critical_value(confidence, size - 1) * sqrt(squared_error / spread**2))


def forecast_runs(runs: int, confidence: Fraction, excess: Fraction) -> int:
    """Forecast the number of runs at which an interval of `runs` runs is narrower by the factor `excess`.

    The critical value falls towards the normal quantile z as runs are added. So this is the size for a known variance,
    plus z**2 / 2 (Guenther 1981, "Sample Size Formulas for Normal Theory T Tests", American Statistician 35).
    """
    normal_value = Fraction(normal_quantile(float((1 + confidence) / 2)))
    critical_value = Fraction(compute_critical_value(confidence, runs - 1))
    return ceil(runs * (excess * normal_value / critical_value) ** 2 + normal_value**2 / 2)


@cache
def compute_critical_value(confidence: Fraction, degrees_of_freedom: int) -> float:
    """Compute by bisection the t for which Student's distribution has this probability between -t and t."""
    low = 0.0
    high = 1.0
    while _compute_central_probability(high, degrees_of_freedom) < float(confidence):
        high *= 2

    middle = high / 2
    while low < middle < high:
        if _compute_central_probability(middle, degrees_of_freedom) < float(confidence):
            low = middle
        else:
            high = middle
        middle = (low + high) / 2
    return high


def _compute_central_probability(t: float, degrees_of_freedom: int) -> float:
    """Compute the probability between -t and t, from the angle whose tangent is t / sqrt(degrees of freedom)."""
    squared_cosine = degrees_of_freedom / (degrees_of_freedom + t * t)
    sine = t / sqrt(degrees_of_freedom + t * t)
    is_odd = degrees_of_freedom % 2 == 1

    term = sqrt(squared_cosine) if is_odd else 1.0
    series = 0.0
    for power in range(degrees_of_freedom % 2, degrees_of_freedom - 1, 2):
        series += term
        term *= squared_cosine * (power + 1) / (power + 2)

    if is_odd:
        return 2 / pi * (arctan(t / sqrt(degrees_of_freedom)) + sine * series)
    return sine * series
