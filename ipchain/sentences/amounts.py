"""Format times, shares and other amounts for sentences.

An amount is first written in English notation (`2 min 30 s`). A language replaces only the units, so all languages
show the same digits.
"""

import re
from collections.abc import Sequence
from fractions import Fraction
from typing import Final, Literal

from msgspec import Struct

from ipchain.foundation.names import DAY, HOUR, MILLISECOND, MINUTE, SECOND, Micros
from ipchain.foundation.structs import replaceable
from ipchain.sentences.catalogue import Language, load_section

Unit = Literal["time", "entries", "count", "share", "per second", "bytes", "kappa", "days"]

SINGULAR_UNITS: Final = {"entries": "entry", "days": "day", "requests": "request"}
"""How a stored unit is written after the number 1."""

LARGE_SIZES: Final = ((10**12, "TB"), (10**9, "GB"), (10**6, "MB"))

_QUANTITY: Final = re.compile(r"(?P<count>[\d.]+)\s(?P<unit>%|(?:/ )?[A-Za-z]+)(?P<more> (?=\d))?")


@replaceable
class Amount(Struct, frozen=True):
    """A measured value in the unit of its metric: times in microseconds, shares as fractions of 1."""

    value: Fraction
    unit: Unit
    extra_decimals: int = 0

    def in_language(self, language: Language) -> str:
        """Format the value with its unit in this language."""
        return translate_units(format_metric_value(self.value, self.unit, self.extra_decimals), language)


def count_extra_decimals(value: Fraction, bounds: Sequence[Fraction], unit: Unit) -> int:
    """Count the decimals to add, so that the value looks like a bound if it is equal to it, and only then."""
    has_finite_decimals = (value * 10**6).denominator == 1
    if value in bounds:
        return 3 if has_finite_decimals and truncate_metric_value(value, unit) != value else 0
    count = 0
    while format_metric_value(value, unit, count) in {format_metric_value(bound, unit, count) for bound in bounds}:
        count += 1
    return count


def translate_units(notation: str, language: Language) -> str:
    """Replace the units in `2 min 30 s`, `75 %` or `3 / s` by those of the language's section `units`."""
    units = load_section(language, "units")

    def replace(match: re.Match[str]) -> str:
        unit = match["unit"]
        separator = match["more"] or ""
        # A key such as `min+` is the unit's form when another quantity follows.
        unit_template = units.get(f"{unit}+") if separator else None
        unit_template = unit_template or units.get(unit)
        if not unit_template:
            return match[0]
        return unit_template.replace("{count}", match["count"]) + separator

    return _QUANTITY.sub(replace, notation) if units else notation


def format_readable_time(time_us: Micros) -> str:
    """Format a duration or time in the units that fit: `1.2 s`, `2 min 30 s`, `2 days 3 h`.

    Drop the microseconds above a second, and the seconds above a day.
    """
    if time_us < 0:
        return f"-{format_readable_time(-time_us)}"
    if time_us == 0:
        return "0 s"
    if time_us < MILLISECOND:
        return f"{time_us} us"
    if time_us < SECOND:
        return f"{_format_decimal(time_us, MILLISECOND)} ms"

    parts = []
    days, remainder_us = divmod(time_us, DAY)
    if days:
        parts.append(_format_days(days))
    for unit_us, unit in ((HOUR, "h"), (MINUTE, "min")):
        count, remainder_us = divmod(remainder_us, unit_us)
        if count:
            parts.append(f"{count} {unit}")
    remainder_ms = remainder_us // MILLISECOND
    if remainder_ms and not days:
        parts.append(f"{_format_decimal(remainder_ms, 1_000)} s")
    return " ".join(parts)


def _format_days(days: int) -> str:
    return "1 day" if days == 1 else f"{days:,} days"


def _format_measured_time(value: Fraction, extra_decimals: int) -> str:
    """Format a time with enough digits to compare it with a limit: `1.2 s`, `2.5 h`, `30 days 1.2 s`."""
    if extra_decimals:
        unit_us, symbol = (SECOND, "s") if value < HOUR else (HOUR, "h")
        return f"{format_truncated_number(value / unit_us, 3 + extra_decimals)} {symbol}"
    if value < HOUR:
        return format_readable_time(int(value))
    if value < DAY:
        return f"{format_truncated_number(value / HOUR)} h"
    days, remainder_us = divmod(int(value), DAY)
    whole_days = _format_days(days)
    return f"{whole_days} {format_readable_time(remainder_us)}" if remainder_us >= MILLISECOND else whole_days


def format_as_percentage(value: Fraction, decimals: int = 2) -> str:
    """Format a share as a percentage, rounded down, so that it never seems to reach a limit."""
    return f"{format_truncated_number(value * 100, decimals)} %"


def format_rounded_percentage(value: Fraction) -> str:
    """Format a share as a percentage, rounded to two decimals: `66.67 %`.

    Only a share of exactly 0 or 1 is shown as 0 % or 100 %.
    """
    hundredths = round(value * 10_000)
    if 0 < value < 1:
        hundredths = max(1, min(hundredths, 9_999))
    return f"{_format_decimal(hundredths, 100)} %"


def format_whole_percentage(share: float) -> str:
    """Format an estimated share above 0 as a whole percentage: `25 %`. Only a share of 1 is shown as 100 %."""
    per_cent = 100 if share >= 1 else min(99, max(1, round(100 * share)))
    return f"{per_cent} %"


def format_metric_value(value: Fraction, unit: Unit, extra_decimals: int = 0) -> str:
    """Format a value in the unit of its metric, truncated to three decimals (a share: two) and the extra ones."""
    decimals = 3 + extra_decimals
    match unit:
        case "time":
            return _format_measured_time(value, extra_decimals)
        case "share":
            return format_as_percentage(value, 2 + extra_decimals)
        case "per second":
            return f"{format_truncated_number(value, decimals)} / s"
        case "bytes":
            unit_bytes, symbol = next((size for size in LARGE_SIZES if value >= size[0]), (1, "B"))
            return f"{format_truncated_number(value / unit_bytes, decimals)} {symbol}"
        case "entries":
            return f"{format_truncated_number(value, decimals)} {'entry' if value == 1 else 'entries'}"
        case "days":
            return f"{format_truncated_number(value, decimals)} {'day' if value == 1 else 'days'}"
        case "count" | "kappa":
            return format_truncated_number(value, decimals)


def truncate_metric_value(value: Fraction, unit: Unit) -> Fraction:
    """Return the value that `format_metric_value` shows."""
    step = Fraction(1, 1_000)
    if unit == "share":
        step = Fraction(1, 10_000)
    elif unit == "bytes":
        step *= next((unit_bytes for unit_bytes, _ in LARGE_SIZES if value >= unit_bytes), 1)
    elif unit == "time" and value >= DAY:
        step *= SECOND
    elif unit == "time":
        step *= next((unit_us for unit_us in (HOUR, SECOND) if value >= unit_us), MILLISECOND)
    return value // step * step


def format_truncated_number(value: Fraction, decimals: int = 3) -> str:
    """Format a number, truncated and without trailing zeros: `12`, `3.125`."""
    if value < 0:
        return f"-{format_truncated_number(-value, decimals)}"
    return _format_decimal(value.numerator * 10**decimals // value.denominator, 10**decimals)


def format_measured_rate(rate: float) -> str:
    """Format a measured rate, as an integer from 100 on and otherwise with three digits: `1,400`, `2.05`."""
    return f"{rate:,.0f}" if rate >= 100 else f"{rate:.3g}"


def format_count(count: int, singular: str, plural: str = "") -> str:
    """Format `1 run` or `3 runs`, for messages that exist only in English.

    A template says `{count} {count:run|runs}` instead.
    """
    if count == 1:
        return f"{count} {singular}"
    return f"{count} {plural or singular + 's'}"


def _format_decimal(amount: int, unit: int) -> str:
    """Format `amount / unit` exactly, without trailing zeros. `unit` is a power of ten."""
    integer_part, remainder = divmod(amount, unit)
    if not remainder:
        return str(integer_part)
    digits = len(str(unit)) - 1
    return f"{integer_part}.{remainder:0{digits}d}".rstrip("0")


def format_currency_amount(amount: int, currency: str) -> str:
    """Format an amount of money, the same in every language: `1,000 USD`."""
    return f"{amount:,} {currency}"
