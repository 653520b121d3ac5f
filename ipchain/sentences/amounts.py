"""Times, shares and other amounts in sentences.

An amount is first written in English notation (`2 min 30 s`). A language replaces only the units, so all languages
show the same digits.
"""

import re
from fractions import Fraction
from typing import Final, Literal

from msgspec import Struct

from ipchain.names import HOUR, MILLISECOND, MINUTE, SECOND, Micros
from ipchain.sentences.catalogue import Language, section
from ipchain.structs import replaceable

Unit = Literal["time", "entries", "count", "share", "per second", "bytes", "kappa"]

LARGE_SIZES: Final = ((10**12, "TB"), (10**9, "GB"), (10**6, "MB"))

_QUANTITY: Final = re.compile(r"(?P<count>[\d.]+)\s(?P<unit>%|(?:/ )?[A-Za-z]+)(?P<more> (?=\d))?")


@replaceable
class Amount(Struct, frozen=True):
    """A measured value in the unit of its metric: times in microseconds, shares as fractions of 1."""

    value: Fraction
    unit: Unit

    def in_language(self, language: Language) -> str:
        """The value with its unit."""
        return translate_units(figure(self.value, self.unit), language)


def translate_units(notation: str, language: Language) -> str:
    """Replace the units in `2 min 30 s`, `75 %` or `3 / s` by those of the language's section `units`."""
    units = section(language, "units")

    def replace(found: re.Match[str]) -> str:
        unit, more = found["unit"], found["more"] or ""
        text = (more and units.get(f"{unit}+")) or units.get(unit)
        return text.replace("{count}", found["count"]) + more if text else found[0]

    return _QUANTITY.sub(replace, notation) if units else notation


def readable(time_us: Micros) -> str:
    """A duration or moment in the largest fitting unit, exact to a millisecond above 1 s: `1.2 s`, `2 min 30 s`."""
    if time_us < 0:
        return f"-{readable(-time_us)}"
    if time_us == 0:
        return "0 s"
    if time_us < MILLISECOND:
        return f"{time_us} us"
    if time_us < SECOND:
        return f"{_decimal(time_us, MILLISECOND)} ms"
    minutes, rest = divmod(time_us, MINUTE)
    if not minutes:
        return f"{_decimal(rest // MILLISECOND, 1_000)} s"
    rest -= rest % MILLISECOND
    return f"{minutes} min" + (f" {_decimal(rest // MILLISECOND, 1_000)} s" if rest else "")


def share(value: Fraction) -> str:
    """A share as a percentage, to the hundredth of a per cent, cut off and not rounded up: `99.99 %`."""
    hundredths = value.numerator * 10_000 // value.denominator
    return f"{_decimal(hundredths, 100)} %"


def figure(value: Fraction, unit: Unit) -> str:
    """A figure in the unit of its metric, for people: cut off after three decimals, times after milliseconds."""
    match unit:
        case "time":
            return readable(int(value)) if value < HOUR else f"{number(value / HOUR)} h"
        case "share":
            return share(value)
        case "per second":
            return f"{number(value)} / s"
        case "bytes":
            each, name = next((size for size in LARGE_SIZES if value >= size[0]), (1, "B"))
            return f"{number(value / each)} {name}"
        case "entries":
            return f"{number(value)} {'entry' if value == 1 else 'entries'}"
        case "count" | "kappa":
            return number(value)


def number(value: Fraction) -> str:
    """A number with at most three decimals, cut off: `12`, `3.125`."""
    if value < 0:
        return f"-{number(-value)}"
    return _decimal(value.numerator * 1_000 // value.denominator, 1_000)


def rate_figure(rate: float) -> str:
    """A measured rate, whole from 100 on, else with three digits: `1,400`, `2.05`."""
    return f"{rate:,.0f}" if rate >= 100 else f"{rate:.3g}"


def format_count(count: int, singular: str, plural: str = "") -> str:
    """`1 run`, `3 runs`, for messages that exist only in English. A template says `{count} {count:run|runs}`."""
    return f"{count} {singular if count == 1 else plural or singular + 's'}"


def _decimal(amount: int, unit: int) -> str:
    whole, rest = divmod(amount, unit)
    if not rest:
        return str(whole)
    digits = len(str(unit)) - 1
    return f"{whole}.{rest:0{digits}d}".rstrip("0")


def in_currency(amount: int, currency: str) -> str:
    """An amount of money, alike in every language: `1,000 USD`."""
    return f"{amount:,} {currency}"
