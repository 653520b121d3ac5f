"""Format durations, terms, shares, rates and sizes as scenario files write them, so that they parse to the same value.

Sentences, captions and the resolved scenario all use these functions, so a value looks the same everywhere.
"""

from collections.abc import Sequence
from fractions import Fraction
from typing import Final

from ipchain.foundation.names import DAY, HOUR, MILLISECOND, MINUTE, SECOND, YEAR, Micros
from ipchain.governance.periods import count_months
from ipchain.rights.office_law.legal_profile import Term
from ipchain.sentences.amounts import LARGE_SIZES, format_count

_TIME_UNITS: Final = ((HOUR, "h"), (MINUTE, "min"), (SECOND, "s"), (MILLISECOND, "ms"), (1, "us"))
_RATE_UNITS: Final = ((1, "s"), (60, "min"), (3_600, "h"), (86_400, "day"), (YEAR // SECOND, "year"))

PICOS_PER_MICRO: Final = 1_000_000
COST_UNITS: Final = {"s": SECOND * PICOS_PER_MICRO, "ms": 1_000 * PICOS_PER_MICRO, "us": PICOS_PER_MICRO, "ns": 1_000}


def format_cpu_time(picos: int) -> str:
    """Format a processor time given in picoseconds: `25 us`, `0.8 ns`."""
    unit = next((unit for unit, size in COST_UNITS.items() if picos >= size), "ns")
    return f"{format_decimal(Fraction(picos, COST_UNITS[unit]))} {unit}"


def format_duration(us: Micros) -> str:
    """Format a duration as `2 min 30 s`. Below a minute, use one decimal if that is exact: `1.5 s`."""
    needs_one_decimal = us % SECOND != 0 and us % (100 * MILLISECOND) == 0
    if SECOND <= us < MINUTE and needs_one_decimal:
        return f"{format_decimal(Fraction(us, SECOND))} s"

    parts = []
    for unit_us, unit in _TIME_UNITS:
        count, us = divmod(us, unit_us)
        if count:
            parts.append(f"{count} {unit}")
    return " ".join(parts) or "0 s"


def format_voting_period(us: Micros) -> str:
    """Format a voting period as `10 min`, `18 days 2 min` or `3 months`."""
    if months := count_months(us):
        return format_legal_term(Term(*divmod(months, 12)))
    days, remainder_us = divmod(us, DAY)
    if not days:
        return format_duration(us)
    whole_days = f"{days} days" if days > 1 else "1 day"
    return f"{whole_days} {format_duration(remainder_us)}" if remainder_us else whole_days


def format_clock_time(us: Micros) -> str:
    """Format a time in a run as `2:30`, `1:02:30` or `0:00.040`. This is for display, not for scenario files."""
    seconds, remainder_us = divmod(us, SECOND)
    minutes, seconds = divmod(seconds, 60)
    hours, minutes = divmod(minutes, 60)
    fraction = f".{remainder_us // MILLISECOND:03d}" if remainder_us else ""
    if hours:
        return f"{hours}:{minutes:02d}:{seconds:02d}{fraction}"
    return f"{minutes}:{seconds:02d}{fraction}"


def format_legal_term(term: Term) -> str:
    """Format a legal term: `1 year 6 months`."""
    parts = ((term.years, "year"), (term.months, "month"), (term.days, "day"))
    return " ".join(format_count(count, unit) for count, unit in parts if count) or "0 days"


def format_exact_share(share: Fraction) -> str:
    """Format a share as a percentage if three decimals are exact, or else as a fraction: `75 %`, `2/3`."""
    percent = share * 100
    if 1000 % percent.denominator == 0:
        return f"{format_decimal(percent)} %"
    return f"{share.numerator}/{share.denominator}"


def format_exact_rate(rate: Fraction) -> str:
    """Format a rate per second in the shortest unit of time that gives a whole number: `20 / min`.

    If no unit up to a year does, use the shortest that gives finite decimals, or else seconds.
    """
    candidates = [(rate * seconds, unit) for seconds, unit in _RATE_UNITS]
    whole_counts = [(count, unit) for count, unit in candidates if count.denominator == 1]
    finite_counts = [(count, unit) for count, unit in candidates if _has_finite_decimals(count)]
    count, unit = (whole_counts or finite_counts or [(rate, "s")])[0]
    return f"{format_decimal(count)} / {unit}"


def format_exact_size(size: Fraction) -> str:
    """Format a size in bytes: `2000 B`, or `1.5 GB` if three decimals of a large unit are exact."""
    for unit_bytes, unit in LARGE_SIZES:
        if size >= unit_bytes and size * 1_000 % unit_bytes == 0:
            return f"{format_decimal(size / unit_bytes)} {unit}"
    return f"{format_decimal(size)} B"


def format_decimal(value: Fraction) -> str:
    """Format a number in decimal notation, truncated after 18 decimals, or after six if they never end.

    A number that six decimals would reduce to zero gets up to 18.
    """
    if value < 0:
        magnitude = format_decimal(-value)
        return magnitude if magnitude == "0" else f"-{magnitude}"
    if value.denominator == 1:
        return str(value.numerator)

    max_decimals = 18 if _has_finite_decimals(value) or value * 10**6 < 1 else 6
    decimals = 0
    scaled = value
    while scaled.denominator != 1 and decimals < max_decimals:
        scaled *= 10
        decimals += 1
    digits = f"{int(scaled):0{decimals + 1}d}"
    return f"{digits[:-decimals]}.{digits[-decimals:]}".rstrip("0").removesuffix(".")


def join_with_and(words: Sequence[str]) -> str:
    """Join words as in an English sentence: `a, b and c`."""
    return f"{', '.join(words[:-1])} and {words[-1]}" if len(words) > 1 else "".join(words)


def spell_count(count: int) -> str:
    """Spell out a count up to twelve, with `no` for zero. Write larger counts in digits."""
    words = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve"]
    return words[count] if count < len(words) else str(count)


def _has_finite_decimals(value: Fraction) -> bool:
    denominator = value.denominator
    for prime in (2, 5):
        while denominator % prime == 0:
            denominator //= prime
    return denominator == 1
