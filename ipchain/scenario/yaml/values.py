"""Parse the scalar values of a scenario file: times, legal terms, rates, shares, sizes, dates, names and texts.

Each parser returns an exact value, or an `InvalidValue` that says what to write instead (see `suggestions`). Times are
whole microseconds, and shares are fractions. The syntax is in docs/reference/scenario-files.md.
"""

import re
from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal
from fractions import Fraction
from functools import partial
from typing import Final

from ipchain.foundation.names import DAY, SECOND, Micros
from ipchain.foundation.suggestions import suggest_values
from ipchain.governance.periods import MEAN_MONTH_US
from ipchain.governance.voting_record import MAX_VOTING_PERIOD_US
from ipchain.problems import InvalidValue, truncate
from ipchain.rights.office_law.legal_profile import Term
from ipchain.scenario.yaml.guard import (
    TYPOGRAPHIC_CHARACTERS,
    describe_typographic_character,
    find_typographic_character,
)
from ipchain.scenario.yaml.suggestions import (
    Parser,
    Quantity,
    explain_ambiguous_date,
    explain_clock_time,
    explain_number_format,
    explain_share_without_unit,
    explain_unknown_unit,
    join_quantities,
    list_data_spellings,
    list_possible_dates,
    suggest_spelling,
)
from ipchain.scenario.yaml.units import (
    LEGAL_UNITS,
    RATE_UNITS,
    SIZE_UNITS,
    SPEED_UNITS,
    TIME_UNITS,
    UNIT_ALIASES,
)

MAX_DURATION_US: Final[Micros] = 1_000 * DAY
"""Longer than any run, and short enough that waits and delays up to three times as long can be drawn (2**48 us)."""
MAX_TEXT_LENGTH: Final = 2_000
MAX_NAME_LENGTH: Final = 64

_MAX_PROCESSING_YEARS: Final = 10
_MAX_DIGITS: Final = 18
_NUMBER: Final = re.compile(r"\d+(?:\.\d+)?", re.ASCII)
_QUANTITY: Final = re.compile(r"(\d+(?:\.\d+)?)\s*([A-Za-z\u00b5\u03bc]+)\s*", re.ASCII)
_NAME: Final = re.compile(r"[A-Za-z0-9][A-Za-z0-9-]*", re.ASCII)


def parse_duration(text: str, max_us: Micros = MAX_DURATION_US) -> Micros | InvalidValue:
    """Parse a length of simulated time, such as `250 ms` or `2 min 30 s`, into microseconds from 0 to `max_us`."""
    if error := _check_missing_unit(text, "s", "min"):
        return error
    if error := explain_clock_time(text):
        return error

    parse = partial(parse_duration, max_us=max_us)
    quantities = _split_quantities(text)
    if quantities is None:
        return _explain_malformed_duration(text, parse)
    if any(unit not in TIME_UNITS for _, unit in quantities):
        return explain_unknown_unit(text, quantities, TIME_UNITS, parse)
    if error := _check_unit_order(text, quantities, parse):
        return error

    total_us = sum(Fraction(number) * TIME_UNITS[unit] for number, unit in quantities)
    if total_us.denominator != 1:
        return InvalidValue("E305", f"'{truncate(text)}' is finer than a microsecond", "write fewer digits")
    if total_us > max_us:
        return InvalidValue("E302", f"'{truncate(text)}' is too long", f"write at most '{max_us // DAY} days'")
    return int(total_us)


def parse_voting_period(text: str) -> Micros | InvalidValue:
    """Parse a length of time, weeks, or whole months and years, such as `30 days`, `2 weeks` or `3 months`."""
    quantities = _split_quantities(text) or []
    units = {UNIT_ALIASES.get(unit.lower(), unit.lower()) for _, unit in quantities}
    if units == {"weeks"} and len(quantities) == 1:
        return parse_duration(f"{Decimal(quantities[0][0]) * 7:f} days", MAX_VOTING_PERIOD_US)
    if units.isdisjoint({"month", "months", "year", "years"}):
        return parse_duration(text, MAX_VOTING_PERIOD_US)

    term = parse_legal_term(text)
    if isinstance(term, InvalidValue) and term.correction:
        return term
    if isinstance(term, InvalidValue) or term.days:
        note = "write whole months, such as '3 months', or days, such as '45 days'"
        return InvalidValue("E305", f"'{truncate(text)}' is not a voting period", note)
    period_us = (12 * term.years + term.months) * MEAN_MONTH_US
    if period_us > MAX_VOTING_PERIOD_US:
        return InvalidValue("E302", f"'{truncate(text)}' is too long", "write at most '99 years'")
    return period_us


def _explain_malformed_duration(text: str, parse: Parser) -> InvalidValue:
    """Explain a text that does not consist of numbers and units. It may be a date."""
    dates = list_possible_dates(text.strip())
    if len(dates) == 2:
        return explain_ambiguous_date("E305", f"'{truncate(text)}' is a date, and can be two", dates)
    if dates:
        message = f"'{truncate(text)}' is a date, and this is a time of the run"
        return InvalidValue("E305", message, "write it like '2 min'; 'calendar' and the step 'jump' set the legal date")
    if error := explain_number_format(text, parse, "E305"):
        return error
    return InvalidValue("E305", f"'{truncate(text)}' is not a length of time", "write it like '30 s' or '2 min 30 s'")


def _check_unit_order(text: str, quantities: list[Quantity], parse: Parser) -> InvalidValue | None:
    """Refuse a duration that repeats a unit, or does not go from large units to small ones."""
    largest_first = sorted(quantities, key=lambda quantity: -TIME_UNITS[quantity[1]])
    repeats_unit = len({TIME_UNITS[unit] for _, unit in quantities}) < len(quantities)
    if largest_first == quantities and not repeats_unit:
        return None

    error = InvalidValue("E305", f"'{truncate(text)}' does not go from large to small units", "write each unit once")
    if repeats_unit:
        return error
    return suggest_spelling(error, join_quantities(largest_first), parse)


def parse_legal_term(text: str) -> Term | InvalidValue:
    """Parse a legal period of calendar years, months and days, such as `5 years` or `1 year 6 months`."""
    if error := _check_missing_unit(text, "years", "months"):
        return error
    quantities = _split_quantities(text)
    if quantities is None:
        if error := explain_number_format(text, parse_legal_term, "E305"):
            return error
        return InvalidValue("E305", f"'{truncate(text)}' is not a term", "write it like '5 years' or '18 months'")
    if any(unit not in LEGAL_UNITS for _, unit in quantities):
        return explain_unknown_unit(text, quantities, LEGAL_UNITS, parse_legal_term)

    counts: dict[str, int] = {}
    for number, unit in quantities:
        field = LEGAL_UNITS[unit]
        if "." in number or field in counts:
            note = "write whole years, months and days, each once"
            return InvalidValue("E305", f"'{truncate(text)}' is not a term", note)
        counts[field] = int(number)

    is_zero = not any(counts.values())
    if is_zero or max(counts.values()) > 10_000:
        note = "write at least '1 day'" if is_zero else "write at most 10000 years, months or days"
        return InvalidValue("E302", f"'{truncate(text)}' is no term that a law could set", note)
    return Term(**counts)


def parse_processing_time(text: str) -> Term | InvalidValue:
    """Parse the time that an office takes for a request. It is a term on the calendar, but usually one of days."""
    label = truncate(text.strip())
    at_once_note = "remove it if the office records on the day of the request"
    if error := _check_missing_unit(text, "days", "months"):
        return error if Decimal(text.strip()) else replace(error, note=at_once_note)

    term = parse_legal_term(text)
    if not isinstance(term, InvalidValue):
        is_too_long = term.years + term.months / 12 + term.days / 365.25 > _MAX_PROCESSING_YEARS
        note = f"write at most '{_MAX_PROCESSING_YEARS} years'"
        return InvalidValue("E302", f"'{label}' is not a processing time", note) if is_too_long else term
    if term.correction:
        return term

    quantities = _split_quantities(text) or ()
    is_zero = bool(quantities) and not any(Decimal(number) for number, _ in quantities)
    if is_zero or label.casefold() == "none":
        return InvalidValue(term.code, f"'{label}' is not a processing time", at_once_note)
    note = "write whole calendar days or months, such as '10 days' or '2 months'"
    return InvalidValue(term.code, f"'{label}' is not a processing time", note)


def parse_rate(text: str) -> Fraction | InvalidValue:
    """Parse a rate, such as `20 / min` or `2 / s`, into events per second, from 0 to one per microsecond."""
    if missing_unit := _check_missing_unit(text, "/ min", "/ s"):
        return missing_unit

    error = InvalidValue("E311", f"'{truncate(text)}' is not a rate", "write it like '20 / min'")
    match = re.fullmatch(r"(\d+(?:\.\d+)?)\s*/\s*([A-Za-z]+)", text.strip(), re.ASCII)
    if match is None or len(match[1]) > _MAX_DIGITS:
        with_slash = re.sub(r" (?:per|an?|every|each) ", " / ", text)
        if with_slash != text:
            return replace(error, correction=suggest_spelling(error, with_slash, parse_rate).correction)
        return explain_number_format(text, parse_rate, "E311") or error

    number, written_unit = match.groups()
    unit = UNIT_ALIASES.get(written_unit, written_unit)
    unit = unit.removesuffix("s") or "s"  # a plural becomes a singular, but `s` is the second
    if unit not in RATE_UNITS:
        if written_unit != written_unit.lower():
            return suggest_spelling(error, text.lower(), parse_rate)
        return replace(error, note=f"known units: {', '.join(RATE_UNITS)}")

    per_second = Fraction(number) / RATE_UNITS[unit]
    if per_second > SECOND:
        message = f"'{truncate(text)}' is more than once in a microsecond"
        return InvalidValue("E302", message, "write at most '1000000 / s'")
    return per_second


def parse_positive_rate(text: str) -> Fraction | InvalidValue:
    """Parse a rate that must be above 0."""
    result = parse_rate(text)
    if result == 0:
        return InvalidValue("E302", "a rate is above 0", "leave the load out instead")
    return result


def parse_share(text: str) -> Fraction | InvalidValue:
    """Parse a percentage or a fraction, such as `75 %` or `2/3`, into a number from 0 to 1."""
    stripped = text.strip()
    error = InvalidValue("E310", f"'{truncate(text)}' is not a share", "write it like '75 %' or '2/3'")
    if len(stripped) > 2 * _MAX_DIGITS:
        return error

    if match := re.fullmatch(r"(\d+(?:\.\d+)?)\s*%", stripped, re.ASCII):
        fraction = Fraction(match[1]) / 100
    elif match := re.fullmatch(r"(\d+)\s*/\s*(\d+)", stripped, re.ASCII):
        numerator, denominator = map(int, match.groups())
        if denominator == 0:
            return InvalidValue("E310", f"'{truncate(text)}' divides by zero", "write it like '2/3'")
        fraction = Fraction(numerator, denominator)
    elif _NUMBER.fullmatch(stripped):
        return explain_share_without_unit(stripped)
    else:
        with_percent_sign = re.sub(r"(?i) ?(?:per ?cent|pct)$", " %", stripped)
        if with_percent_sign != stripped:
            return suggest_spelling(error, with_percent_sign, parse_share)
        return explain_number_format(stripped, parse_share, "E310") or error

    if fraction > 1:
        return InvalidValue("E306", f"'{truncate(text)}' is more than the whole", "write at most '100 %'")
    return fraction


def parse_size(text: str, example: str = "'2 KB' or '1 MiB'") -> int | InvalidValue:
    """Parse an amount of data, such as `2 KB` or `1 MiB`, into bytes. Errors show the `example`."""
    return _parse_data_amount(text, SIZE_UNITS, "E312", "a size", example)


def parse_bandwidth(text: str) -> int | InvalidValue:
    """Parse a bandwidth above 0, such as `10 Mbit/s`, into bits per second."""
    result = _parse_data_amount(text, SPEED_UNITS, "E312", "a bandwidth", "'10 Mbit/s'")
    if result == 0:
        return InvalidValue("E302", "a bandwidth is above 0", "write '10 Mbit/s'")
    return result


def _parse_data_amount(text: str, units: Mapping[str, int], code: str, noun: str, example: str) -> int | InvalidValue:
    """Parse a size or a bandwidth into a whole number of the smallest of `units`."""
    if missing_unit := _check_missing_unit(text, *units):
        return replace(missing_unit, note=f"write it like {example}")

    parse = parse_size if "B" in units else parse_bandwidth
    match = re.fullmatch(r"(\d+(?:\.\d+)?)\s*([A-Za-z/]+)", text.strip(), re.ASCII)
    if match is None or len(match[1]) > _MAX_DIGITS:
        error = InvalidValue(code, f"'{truncate(text)}' is not {noun}", f"write it like {example}")
        return explain_number_format(text, parse, code) or error

    number, unit = match.groups()
    if unit not in units:
        error = InvalidValue(code, f"'{truncate(unit)}' is not a unit here", f"known units: {', '.join(units)}")
        readings = [suggest_spelling(error, spelling, parse) for spelling in list_data_spellings(number, unit, units)]
        if len(readings) == 2 and all(reading.correction for reading in readings):
            message = f"'{truncate(text)}': bits or bytes?"
            return InvalidValue(code, message, f"write '{readings[0].correction}' or '{readings[1].correction}'")
        return readings[0] if len(readings) == 1 else error

    amount = Fraction(number) * units[unit]
    if amount.denominator != 1:
        return InvalidValue(code, f"'{truncate(text)}' is not a whole amount", "write fewer digits")
    return int(amount)


def parse_bool(text: str) -> bool | InvalidValue:
    """Parse `yes` or `no`. `true` and `false` are accepted too."""
    if text in {"yes", "true"}:
        return True
    if text in {"no", "false"}:
        return False

    error = InvalidValue("E307", f"'{truncate(text)}' is neither yes nor no", "write 'yes' or 'no'")
    word = text.strip().lower()
    if word in {"yes", "y", "true", "on"}:
        return replace(error, correction="yes")
    if word in {"no", "n", "false", "off"}:
        return replace(error, correction="no")
    return error


def parse_non_negative_integer(text: str) -> int | InvalidValue:
    """Parse a non-negative integer, written without separators or leading zeros."""
    digits = text.strip()
    if not re.fullmatch(r"\d+", digits, re.ASCII):
        in_thousands = re.fullmatch(r"[1-9]\d{0,2}([ ,_'])\d{3}(?:\1\d{3}){0,4}", digits, re.ASCII)
        without_separators = digits.replace(in_thousands[1], "") if in_thousands else ""
        message = f"'{truncate(text)}' is not a whole number"
        return InvalidValue("E301", message, "write digits only, such as 42", correction=without_separators)
    if len(digits) > _MAX_DIGITS:
        return InvalidValue("E302", f"'{truncate(text)}' is too large", f"write at most {_MAX_DIGITS} digits")
    if len(digits) > 1 and digits.startswith("0"):
        return InvalidValue("E301", f"'{truncate(text)}' begins with a zero", f"write {int(digits)}")
    return int(digits)


def parse_degrees(text: str, max_degrees: int) -> int | InvalidValue:
    """Parse a latitude or longitude within ±`max_degrees` into millionths of a degree. Further decimals are cut off."""
    if match := re.fullmatch(r"([-+]?)([0-9]{1,3})(?:\.([0-9]{1,20}))?", text):
        sign, whole_degrees, decimals = match.groups(default="")
        microdegrees = int(whole_degrees) * 1_000_000 + int(decimals.ljust(6, "0")[:6])
        if microdegrees <= max_degrees * 1_000_000:
            return -microdegrees if sign == "-" else microdegrees

    message = f"'{truncate(text)}' is not a number of degrees between -{max_degrees} and {max_degrees}"
    return InvalidValue("E302", message, "write a decimal number, such as -4.05; south and west are negative")


def parse_date(text: str) -> date | InvalidValue:
    """Parse a date of the legal calendar, such as `2026-01-31`."""
    stripped = text.strip()
    if re.fullmatch(r"\d{4}-\d{2}-\d{2}", stripped, re.ASCII):
        try:
            return date.fromisoformat(stripped)
        except ValueError:
            return InvalidValue("E304", f"'{truncate(text)}' is not a day of the calendar", "write year-month-day")

    dates = list_possible_dates(stripped)
    if len(dates) == 2:
        return explain_ambiguous_date("E304", f"'{truncate(text)}' can be two dates", dates)
    note = "write year-month-day, such as 2026-01-31"
    return InvalidValue("E304", f"'{truncate(text)}' is not a date", note, correction=str(dates[0]) if dates else "")


def parse_date_or_term(text: str) -> date | Term | InvalidValue:
    """Parse how far the legal calendar moves: to a date such as `2027-03-01`, or by a term such as `18 months`."""
    bare_text = re.sub(r"^(?:to|until|by) ", "", text.strip())
    is_date = re.fullmatch(r"\d{4}-\d\d-\d\d", bare_text) or list_possible_dates(bare_text)
    result = parse_date(bare_text) if is_date else parse_legal_term(bare_text)

    has_preposition = bare_text != text.strip()
    if has_preposition and not isinstance(result, InvalidValue):
        return InvalidValue(
            "E305", f"'{truncate(text)}' is not a term", suggest_values(bare_text), correction=bare_text
        )
    return result


def hyphenate(text: str) -> str:
    """Replace the characters that a name cannot contain with hyphens."""
    return re.sub(r"[^A-Za-z0-9]+", "-", text).strip("-")


def parse_name(text: str) -> str | InvalidValue:
    """Parse an identifier that other parts of the file can refer to: letters, digits and hyphens."""
    if not text:
        return InvalidValue("E308", "a name is missing here", "write letters, digits and hyphens")
    if len(text) > MAX_NAME_LENGTH:
        message = f"'{truncate(text)}' is longer than {MAX_NAME_LENGTH} characters"
        return InvalidValue("E308", message, "write a shorter name")
    if _NAME.fullmatch(text):
        return text

    valid_name = hyphenate(text)
    note = suggest_values(valid_name) if valid_name else "write letters, digits and hyphens"
    return InvalidValue("E308", f"'{truncate(text)}' is not a name", note, ("A name has letters, digits and hyphens.",))


def parse_free_text(text: str) -> str | InvalidValue:
    """Parse prose, which must be neither empty nor longer than `MAX_TEXT_LENGTH`. Surrounding spaces are removed."""
    stripped = text.strip()
    if not stripped:
        return InvalidValue("E313", "the text is empty", "write some words, or remove the key")
    if len(stripped) > MAX_TEXT_LENGTH:
        message = f"the text has {len(stripped):,} characters; {MAX_TEXT_LENGTH:,} are allowed"
        return InvalidValue("E313", message, f"shorten it to {MAX_TEXT_LENGTH:,} characters")
    return stripped


def check_typography(text: str) -> InvalidValue | None:
    """Report the first typographic character, as a word processor inserts them, or return None. Not for free text."""
    index = find_typographic_character(text)
    if index is None:
        return None
    character = text[index]
    message = f"{describe_typographic_character(character)} stands in '{truncate(text)}'"
    return InvalidValue(
        "E110", message, f"write {TYPOGRAPHIC_CHARACTERS[character].replacement}", start=index, length=1
    )


def _split_quantities(text: str) -> list[Quantity] | None:
    """Split `2 min 30 s` into pairs of number and unit. Return None if the text has any other form."""
    stripped = text.strip()
    quantities: list[Quantity] = []
    position = 0
    while position < len(stripped):
        match = _QUANTITY.match(stripped, position)
        if match is None or len(match[1]) > _MAX_DIGITS:
            return None
        quantities.append((match[1], match[2]))
        position = match.end()
    return quantities or None


def _check_missing_unit(text: str, *units: str) -> InvalidValue | None:
    """Refuse a bare number, and suggest it with each of these units."""
    stripped = text.strip()
    if _NUMBER.fullmatch(stripped) and len(stripped) <= _MAX_DIGITS:
        return InvalidValue(
            "E303", f"'{stripped}' has no unit", suggest_values(*(f"{stripped} {unit}" for unit in units))
        )
    return None
