"""The units in which a scenario file writes times, legal terms, rates, sizes and bandwidths."""

from collections.abc import Mapping
from types import MappingProxyType
from typing import Final

from ipchain.foundation.names import DAY, HOUR, MILLISECOND, MINUTE, SECOND, YEAR, Micros

# Microseconds per unit.
TIME_UNITS: Final[Mapping[str, Micros]] = MappingProxyType(
    {
        "us": 1,
        "ms": MILLISECOND,
        "s": SECOND,
        "min": MINUTE,
        "h": HOUR,
        "day": DAY,
        "days": DAY,
    }
)

# The field of `Term` that each unit counts.
LEGAL_UNITS: Final[Mapping[str, str]] = MappingProxyType(
    {"day": "days", "days": "days", "month": "months", "months": "months", "year": "years", "years": "years"}
)

# Each common spelling of a unit of time, with its standard spelling.
UNIT_ALIASES: Final[Mapping[str, str]] = MappingProxyType(
    {
        "sec": "s", "secs": "s", "second": "s", "seconds": "s",
        "mn": "min", "mins": "min", "minute": "min", "minutes": "min",
        "hr": "h", "hrs": "h", "hour": "h", "hours": "h",
        "d": "days", "msec": "ms", "millisecond": "ms", "milliseconds": "ms",
        "msecs": "ms", "millis": "ms", "usec": "us", "\u03bcs": "us", "microsecond": "us", "microseconds": "us",
        "ns": "ns", "nsec": "ns", "nanosecond": "ns", "nanoseconds": "ns",
        "w": "weeks", "wk": "weeks", "wks": "weeks", "week": "weeks", "weeks": "weeks",
        "mon": "months", "mos": "months", "mth": "months", "mths": "months",
        "mo": "months", "y": "years", "yr": "years", "yrs": "years",
    }
)  # fmt: skip

# Seconds per unit.
RATE_UNITS: Final[Mapping[str, int]] = MappingProxyType(
    {"s": 1, "min": 60, "h": 3_600, "day": 86_400, "year": YEAR // SECOND}
)

# Bytes per unit.
SIZE_UNITS: Final[Mapping[str, int]] = MappingProxyType(
    {"B": 1, "KB": 1_000, "MB": 10**6, "GB": 10**9, "TB": 10**12, "KiB": 1 << 10, "MiB": 1 << 20, "GiB": 1 << 30}
)

# Bits per second per unit.
SPEED_UNITS: Final[Mapping[str, int]] = MappingProxyType(
    {"bit/s": 1, "kbit/s": 1_000, "Mbit/s": 10**6, "Gbit/s": 10**9, "KB/s": 8_000, "MB/s": 8 * 10**6}
)
