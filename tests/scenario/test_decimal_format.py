"""Numbers are written as decimals that never end in a point."""

from fractions import Fraction

import pytest

from ipchain.scenario.reading.figures import format_decimal


@pytest.mark.parametrize(
    ("value", "text"),
    [
        (Fraction(1, 3), "0.333333"),
        (Fraction(1, 10**7), "0.0000001"),
        (Fraction(1, 3 * 10**6), "0.000000333333333333"),
        (Fraction(-1, 3 * 10**6), "-0.000000333333333333"),
        (10 + Fraction(1, 3 * 10**6), "10"),
        (Fraction(1, 10**19), "0"),
        (Fraction(-1, 10**19), "0"),
    ],
)
def test_a_tiny_fraction_leaves_a_valid_number(value, text):
    assert format_decimal(value) == text
