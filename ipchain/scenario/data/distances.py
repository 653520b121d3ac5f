"""Compute the delay of a fibre link between two cities, in whole microseconds that are the same on every platform.

A trace must not depend on the platform's `sin`, so the great circle uses fixed-point integers in units of 10^-18 and
short series for sine, cosine and arctangent. The haversine formula (Sinnott 1984) stays accurate for nearby cities.

Light in fibre travels at two thirds of its speed in vacuum. The detour factor 1.6 and the minimum delay are
illustrative; they give round trips of about 55 ms for EM-RU, 230 ms for RU-AU and 280 ms for EM-AU.
"""

from fractions import Fraction
from functools import lru_cache
from math import isqrt
from typing import Final

from ipchain.foundation.names import Micros

EARTH_RADIUS_M: Final = 6_371_009
"""Mean radius of the Earth in metres (IUGG, WGS 84), rounded up."""

LIGHT_M_PER_S: Final = 299_792_458
"""Speed of light in vacuum, exact by definition of the metre (SI)."""

FIBRE_SHARE: Final = Fraction(2, 3)
"""Speed in fibre as a share of light in vacuum; refractive index about 1.5."""

CABLE_DETOUR: Final = Fraction(8, 5)
"""Ratio of the cable's length to the great-circle distance; illustrative."""

MIN_DELAY_US: Final = 500
"""Delay between two offices of one city; illustrative."""

_SCALE: Final = 10**18
_PI: Final = 3_141_592_653_589_793_238
_HALF_TURN_UDEG: Final = 180_000_000


@lru_cache(maxsize=2 * 128**2)  # all pairs of the maximum of 128 offices, with room to spare
def one_way_delay_us(
    lat1_udeg: int,
    lon1_udeg: int,
    lat2_udeg: int,
    lon2_udeg: int,
    *,
    detour: Fraction = CABLE_DETOUR,
    share: Fraction = FIBRE_SHARE,
    least_us: Micros = MIN_DELAY_US,
) -> Micros:
    """Return the one-way delay between two places, rounded to the nearest microsecond and at least `least_us`.

    Coordinates are in millionths of a degree, north and east positive; latitudes lie within +-90 degrees.
    `share` is the signal's speed as a share of the speed of light.
    """
    metres = distance_m(lat1_udeg, lon1_udeg, lat2_udeg, lon2_udeg)
    return max(least_us, round(metres * detour / (share * LIGHT_M_PER_S) * 1_000_000))


def distance_m(lat1_udeg: int, lon1_udeg: int, lat2_udeg: int, lon2_udeg: int) -> int:
    """Return the great-circle distance between two places in metres, rounded down; at most half the circumference."""
    latitude_sine = _sine(_to_radians(lat2_udeg - lat1_udeg) // 2)
    longitude_sine = _sine(_to_radians(lon2_udeg - lon1_udeg) // 2)
    cosine_product = _multiply(_cosine(_to_radians(lat1_udeg)), _cosine(_to_radians(lat2_udeg)))
    latitude_term = _multiply(latitude_sine, latitude_sine)
    longitude_term = _multiply(cosine_product, _multiply(longitude_sine, longitude_sine))
    haversine = min(_SCALE, latitude_term + longitude_term)
    # angle = 2 atan(sqrt(h) / sqrt(1 - h))
    angle = 2 * _arctangent(isqrt(haversine * _SCALE), isqrt((_SCALE - haversine) * _SCALE))
    return angle * EARTH_RADIUS_M // _SCALE


def _to_radians(udeg: int) -> int:
    return udeg * _PI // _HALF_TURN_UDEG


def _multiply(first: int, second: int) -> int:
    return first * second // _SCALE


def _sine(angle: int) -> int:
    """Sum the Taylor series. Angles here lie within +-pi, where 30 powers leave an error below 10^-17."""
    term = total = angle
    for power in range(3, 31, 2):
        term = -_multiply(_multiply(term, angle), angle) // (power * (power - 1))
        total += term
    return total


def _cosine(angle: int) -> int:
    return _sine(_PI // 2 - angle)


def _arctangent(rise: int, run: int) -> int:
    """Return the angle between 0 and pi/2 whose tangent is rise / run. Both are at least 0, and not both are 0."""
    if rise > run:
        return _PI // 2 - _arctangent(run, rise)
    slope = rise * _SCALE // run
    halvings = 3
    for _ in range(halvings):  # atan(x) = 2 atan(x / (1 + sqrt(1 + x^2))): three times brings x below 0.1
        slope = slope * _SCALE // (_SCALE + isqrt(_SCALE * _SCALE + slope * slope))
    power = total = slope
    square = _multiply(slope, slope)
    for divisor in range(3, 21, 2):
        power = -_multiply(power, square)
        total += power // divisor
    return total << halvings
