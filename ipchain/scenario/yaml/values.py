"""Parsers for scalars: each returns an exact value, or an `InvalidValue` that says what to write.

A suggestion "write '...'" has the value of the text it replaces; a mere example reads "write it like '...'".
Times are whole microseconds, and shares are fractions. Grammar: docs/writing-scenarios.md.
"""

import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import date
from decimal import Decimal
from difflib import get_close_matches
from fractions import Fraction
from types import MappingProxyType
from typing import Final

from ipchain.names import DAY, HOUR, MILLISECOND, MINUTE, SECOND, YEAR, Micros
from ipchain.problems import InvalidValue, truncate
from ipchain.rights.legal_profile import Term
from ipchain.scenario.yaml.guard import DAMAGE, damage_in, name_of
from ipchain.scenario.yaml.number_words import in_digits

LONGEST: Final[Micros] = 1_000 * DAY
"""Longer than any run, and short enough that waits and delays up to three times as long can be drawn (2**48 us)."""
LONGEST_TEXT: Final = 2_000
LONGEST_NAME: Final = 64

_TIME_UNITS: Final[Mapping[str, Micros]] = MappingProxyType(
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
_LEGAL_UNITS: Final[Mapping[str, str]] = MappingProxyType(
    {"day": "days", "days": "days", "month": "months", "months": "months", "year": "years", "years": "years"}
)
# Common spellings of units, and the format's own.
_OTHER_NAMES: Final[Mapping[str, str]] = MappingProxyType(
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
_RATE_UNITS: Final[Mapping[str, int]] = MappingProxyType(
    {"s": 1, "min": 60, "h": 3_600, "day": 86_400, "year": YEAR // SECOND}
)
_SIZE_UNITS: Final[Mapping[str, int]] = MappingProxyType(
    {"B": 1, "KB": 1_000, "MB": 10**6, "GB": 10**9, "TB": 10**12, "KiB": 1 << 10, "MiB": 1 << 20, "GiB": 1 << 30}
)
_SPEED_UNITS: Final[Mapping[str, int]] = MappingProxyType(
    {"bit/s": 1, "kbit/s": 1_000, "Mbit/s": 10**6, "Gbit/s": 10**9, "KB/s": 8_000, "MB/s": 8 * 10**6}
)

_NUMBER: Final = re.compile(r"\d+(?:\.\d+)?", re.ASCII)
_PART: Final = re.compile(r"(\d+(?:\.\d+)?)\s*([A-Za-z\u00b5\u03bc]+)\s*", re.ASCII)
_DATA_UNIT: Final = re.compile(r"((?i:[kmg]i?|kilo|mega|giga)?)((?i:bits?|bytes?|b))((?i:/s|/sec|ps)?)", re.ASCII)
_MONTHS: Final = (
    "january",
    "february",
    "march",
    "april",
    "may",
    "june",
    "july",
    "august",
    "september",
    "october",
    "november",
    "december",
)
_WEEKDAYS: Final = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
_NAME: Final = re.compile(r"[A-Za-z0-9][A-Za-z0-9-]*", re.ASCII)
_MOST_DIGITS: Final = 18


def duration(text: str, longest: Micros = LONGEST) -> Micros | InvalidValue:
    """A length of simulated time: `250 ms`, `2 min 30 s`. Whole microseconds, from 0 to `LONGEST`."""
    if bare := _without_unit(text, "write '{n} s' or '{n} min'") or _clock_time(text):
        return bare
    parts = _parts(text)
    if parts is None and len(_possible_dates(text.strip())) == 2:
        return _two_dates(text, f"'{truncate(text)}' is a date, and can be two", "E305")
    if parts is None and _possible_dates(text.strip()):
        said = f"'{truncate(text)}' is a date, and this is a time of the run"
        return InvalidValue("E305", said, "write it like '2 min'; 'calendar' and the step 'jump' set the legal date")
    if parts is None:
        return _repunctuated(text, lambda other: duration(other, longest), "E305") or InvalidValue(
            "E305", f"'{truncate(text)}' is not a length of time", "write it like '30 s' or '2 min 30 s'"
        )
    if any(unit not in _TIME_UNITS for _, unit in parts):
        return _other_units(text, parts, _TIME_UNITS, lambda other: duration(other, longest))
    ordered = sorted(parts, key=lambda part: -_TIME_UNITS[part[1]])
    is_repeated = len({_TIME_UNITS[unit] for _, unit in parts}) < len(parts)
    total = sum(Fraction(number) * _TIME_UNITS[unit] for number, unit in parts)
    if is_repeated or ordered != parts:
        said = f"'{truncate(text)}' does not go from large to small units"
        invalid = InvalidValue("E305", said, "write each unit once")
        return invalid if is_repeated else _means(invalid, _joined(ordered), lambda other: duration(other, longest))
    if total.denominator != 1:
        return InvalidValue("E305", f"'{truncate(text)}' is finer than a microsecond", "write fewer digits")
    if total > longest:
        return InvalidValue("E302", f"'{truncate(text)}' is too long", f"write at most '{longest // DAY} days'")
    return int(total)


def legal_term(text: str) -> Term | InvalidValue:
    """A length of time in law: calendar years, months and days. `5 years`, `1 year 6 months`."""
    if bare := _without_unit(text, "write '{n} years' or '{n} months'"):
        return bare
    parts = _parts(text)
    if parts is None:
        return _repunctuated(text, legal_term, "E305") or InvalidValue(
            "E305", f"'{truncate(text)}' is not a term", "write it like '5 years' or '18 months'"
        )
    if any(unit not in _LEGAL_UNITS for _, unit in parts):
        return _other_units(text, parts, _LEGAL_UNITS, legal_term)
    counts: dict[str, int] = {}
    for number, unit in parts:
        name = _LEGAL_UNITS[unit]
        if "." in number or name in counts:
            note = "write whole years, months and days, each once"
            return InvalidValue("E305", f"'{truncate(text)}' is not a term", note)
        counts[name] = int(number)
    if sum(counts.values()) == 0 or max(counts.values()) > 10_000:
        note = "write at most 10000 years, months or days" if any(counts.values()) else "write at least '1 day'"
        return InvalidValue("E302", f"'{truncate(text)}' is no term that a law could set", note)
    return Term(**counts)


def rate(text: str) -> Fraction | InvalidValue:
    """How often: `20 / min`, `2 / s`. Per second, exact, from 0 to one in a microsecond."""
    if bare := _without_unit(text, "write '{n} / min' or '{n} / s'", code="E303"):
        return bare
    found = re.fullmatch(r"(\d+(?:\.\d+)?)\s*/\s*([A-Za-z]+)", text.strip(), re.ASCII)
    invalid = InvalidValue("E311", f"'{truncate(text)}' is not a rate", "write it like '20 / min'")
    if found is None or len(found[1]) > _MOST_DIGITS:
        if (slashed := re.sub(r" (?:per|an?|every|each) ", " / ", text)) != text:
            return replace(invalid, meant=_means(invalid, slashed, rate).meant)
        return _repunctuated(text, rate, "E311") or invalid
    unit = _OTHER_NAMES.get(found[2], found[2]).removesuffix("s") or "s"
    if unit not in _RATE_UNITS:
        if found[2] != found[2].lower():
            return _means(invalid, text.lower(), rate)
        return replace(invalid, note=f"known units: {', '.join(_RATE_UNITS)}")
    value = Fraction(found[1]) / _RATE_UNITS[unit]
    if value > SECOND:
        return InvalidValue(
            "E302", f"'{truncate(text)}' is more than once in a microsecond", "write at most '1000000 / s'"
        )
    return value


def positive_rate(text: str) -> Fraction | InvalidValue:
    """The rate of something that happens."""
    value = rate(text)
    return InvalidValue("E302", "a rate is above 0", "leave the load out instead") if value == 0 else value


def share(text: str) -> Fraction | InvalidValue:
    """A part of a whole, exact: `75 %`, `2/3`. From 0 to 1."""
    plain = text.strip()
    if len(plain) > 2 * _MOST_DIGITS:
        return InvalidValue("E310", f"'{truncate(text)}' is not a share", "write it like '75 %' or '2/3'")
    if found := re.fullmatch(r"(\d+(?:\.\d+)?)\s*%", plain, re.ASCII):
        value = Fraction(found[1]) / 100
    elif found := re.fullmatch(r"(\d+)\s*/\s*(\d+)", plain, re.ASCII):
        if int(found[2]) == 0:
            return InvalidValue("E310", f"'{truncate(text)}' divides by nothing", "write it like '2/3'")
        value = Fraction(int(found[1]), int(found[2]))
    elif _NUMBER.fullmatch(plain):
        return _bare_share(plain)
    else:
        invalid = InvalidValue("E310", f"'{truncate(text)}' is not a share", "write it like '75 %' or '2/3'")
        if (signed := re.sub(r"(?i) ?(?:per ?cent|pct)$", " %", plain)) != plain:
            return _means(invalid, signed, share)
        return _repunctuated(plain, share, "E310") or invalid
    if value > 1:
        return InvalidValue("E306", f"'{truncate(text)}' is more than the whole", "write at most '100 %'")
    return value


def _bare_share(plain: str) -> InvalidValue:
    said, number = f"'{plain}' has no unit", Decimal(plain)
    if number > 100:
        return InvalidValue("E303", said, "write it like '75 %' or '2/3'")
    per_cent = f"{(number * 100 if number <= 1 else number).normalize():f} %"
    other = (f"If you mean {plain} per cent, write '{plain} %'.",) if 0 < number <= 1 else ()
    return InvalidValue(
        "E303", said, f"write '{per_cent}' or a fraction such as '2/3'", other, meant="" if number else "0 %"
    )


def size(text: str, example: str = "'2 KB' or '1 MiB'") -> int | InvalidValue:
    """An amount of data: `2 KB`, `1 MiB`. Whole bytes."""
    return _amount(text, _SIZE_UNITS, "E312", "a size", example)


def speed(text: str) -> int | InvalidValue:
    """A bandwidth: `10 Mbit/s`. Whole bits per second, above 0."""
    value = _amount(text, _SPEED_UNITS, "E312", "a bandwidth", "'10 Mbit/s'")
    return InvalidValue("E302", "a bandwidth is above 0", "write '10 Mbit/s'") if value == 0 else value


def parse_bool(text: str) -> bool | InvalidValue:
    """A plain yes or no; true and false are understood."""
    value = {"yes": True, "no": False, "true": True, "false": False}.get(text)
    if value is None:
        spelled = text.strip().lower()
        meant = (
            "yes" if spelled in {"yes", "y", "true", "on"} else "no" if spelled in {"no", "n", "false", "off"} else ""
        )
        return InvalidValue("E307", f"'{truncate(text)}' is neither yes nor no", "write 'yes' or 'no'", meant=meant)
    return value


def parse_whole_number(text: str) -> int | InvalidValue:
    """A whole number, 0 or more, in plain digits."""
    plain = text.strip()
    if not re.fullmatch(r"\d+", plain, re.ASCII):
        grouped = re.fullmatch(r"[1-9]\d{0,2}([ ,_'])\d{3}(?:\1\d{3}){0,4}", plain, re.ASCII)
        meant = plain.replace(grouped[1], "") if grouped else ""
        return InvalidValue(
            "E301", f"'{truncate(text)}' is not a whole number", "write digits only, such as 42", meant=meant
        )
    if len(plain) > _MOST_DIGITS:
        return InvalidValue("E302", f"'{truncate(text)}' is too large", f"write at most {_MOST_DIGITS} digits")
    if len(plain) > 1 and plain.startswith("0"):
        return InvalidValue("E301", f"'{truncate(text)}' begins with a zero", f"write {int(plain)}")
    return int(plain)


def calendar_date(text: str) -> date | InvalidValue:
    """A date of the legal calendar, `2026-01-31`."""
    plain = text.strip()
    if re.fullmatch(r"\d{4}-\d{2}-\d{2}", plain, re.ASCII):
        try:
            return date.fromisoformat(plain)
        except ValueError:
            return InvalidValue("E304", f"'{truncate(text)}' is not a day of the calendar", "write year-month-day")
    days = _possible_dates(plain)
    if len(days) == 2:
        return _two_dates(text, f"'{truncate(text)}' can be two dates", "E304")
    note = "write year-month-day, such as 2026-01-31"
    return InvalidValue("E304", f"'{truncate(text)}' is not a date", note, meant=str(days[0]) if days else "")


def day_or_term(text: str) -> date | Term | InvalidValue:
    """How far the legal calendar moves: `2027-03-01`, or `18 months`."""
    plain = re.sub(r"^(?:to|until|by) ", "", text.strip())
    is_day = re.fullmatch(r"\d{4}-\d\d-\d\d", plain) or _possible_dates(plain)
    read = calendar_date(plain) if is_day else legal_term(plain)
    if plain == text.strip() or isinstance(read, InvalidValue):
        return read
    return InvalidValue("E305", f"'{truncate(text)}' is not a term", f"write '{plain}'", meant=plain)


def _two_dates(text: str, message: str, code: str) -> InvalidValue:
    first, second = _possible_dates(text.strip())
    return InvalidValue(code, message, f"write '{first}' or '{second}'")


def _possible_dates(text: str) -> list[date]:
    """The dates that a text with a four-digit year can mean: `31.12.2026`, `2026/12/31`, `1 March 2026`."""
    words = re.split(r"[ .,/\u5e74\u6708-]+", re.sub(r"(?<=\d)(?:st|nd|rd|th|\u65e5)", "", text.lower()))
    weekdays = {n for n, name in enumerate(_WEEKDAYS) if words[0][2:] and name.startswith(words[0])}
    words = [word for word in words[len(weekdays) :] if word not in {"the", "day", "of"}]
    months = {
        word: str(n) for word in words for n, month in enumerate(_MONTHS, 1) if word[2:] and month.startswith(word)
    }
    if len(words) != 3:
        return []
    first, second, third = words
    orders = (
        [(first, second, third)] if re.fullmatch(r"\d{4}", first) else [(third, second, first), (third, first, second)]
    )
    days = set()
    for year, month, day in orders:
        with suppress(ValueError):
            days.add(date.fromisoformat(f"{year}-{months.get(month, month):0>2}-{day:0>2}"))
    return sorted(day for day in days if not weekdays or day.weekday() in weekdays)


def hyphenate(text: str) -> str:
    """Replace whatever cannot stand in a name with hyphens."""
    return re.sub(r"[^A-Za-z0-9]+", "-", text).strip("-")


def name(text: str) -> str | InvalidValue:
    """A name that other places can refer to: letters, digits and hyphens."""
    if _NAME.fullmatch(text) and len(text) <= LONGEST_NAME:
        return text
    if not text:
        return InvalidValue("E308", "a name is missing here", "write letters, digits and hyphens")
    if len(text) > LONGEST_NAME:
        said = f"'{truncate(text)}' is longer than {LONGEST_NAME} characters"
        return InvalidValue("E308", said, "write a shorter name")
    fixed = hyphenate(text)
    note = f"write '{fixed}'" if fixed else "write letters, digits and hyphens"
    return InvalidValue("E308", f"'{truncate(text)}' is not a name", note, ("A name has letters, digits and hyphens.",))


def free_text(text: str) -> str | InvalidValue:
    """Words for people, not empty, of bounded length."""
    plain = text.strip()
    if not plain:
        return InvalidValue("E313", "the text is empty", "write some words, or take the key away")
    if len(plain) > LONGEST_TEXT:
        said = f"the text has {len(plain):,} characters; {LONGEST_TEXT:,} are allowed"
        return InvalidValue("E313", said, f"shorten it to {LONGEST_TEXT:,} characters")
    return plain


def damaged(text: str) -> InvalidValue | None:
    """The first sign of a word processor in a value that is no free text, or None."""
    found = damage_in(text)
    if found is None:
        return None
    character = text[found]
    said = f"{name_of(character)} stands in '{truncate(text)}'"
    return InvalidValue("E110", said, f"write {DAMAGE[character].instead}", start=found, length=1)


def _parts(text: str) -> list[tuple[str, str]] | None:
    """`2 min 30 s` as number and unit, unit and number, ...; None if the text is anything else."""
    plain = text.strip()
    parts: list[tuple[str, str]] = []
    at = 0
    while at < len(plain):
        found = _PART.match(plain, at)
        if found is None or len(found[1]) > _MOST_DIGITS:
            return None
        parts.append((found[1], found[2]))
        at = found.end()
    return parts or None


def _without_unit(text: str, note: str, code: str = "E303") -> InvalidValue | None:
    plain = text.strip()
    if _NUMBER.fullmatch(plain) and len(plain) <= _MOST_DIGITS:
        return InvalidValue(code, f"'{plain}' has no unit", note.format(n=plain))
    return None


def _clock_time(text: str) -> InvalidValue | None:
    """The error for `2:30` or `1:02:30`. With two numbers, the first can be minutes or hours."""
    plain = text.strip()
    if not re.fullmatch(r"\d{1,4}(?::\d{2}){1,2}", plain, re.ASCII):
        return None
    numbers = [int(number) for number in plain.split(":")]
    hours, minutes = (
        " ".join(f"{number} {unit}" for number, unit in zip(numbers, units, strict=False) if number) or "0 s"
        for units in (("h", "min", "s"), ("min", "s"))
    )
    said = f"'{plain}' has no unit"
    if len(numbers) == 3 or hours == minutes:
        return InvalidValue("E303", said, f"write '{hours}'", meant=hours)
    return InvalidValue("E303", said, f"write '{minutes}'", (f"If you mean hours and minutes, write '{hours}'.",))


def _means(invalid: InvalidValue, other: str, parse: Callable[[str], object]) -> InvalidValue:
    """The error with an equivalent spelling as its suggestion. That spelling is parsed first."""
    read = parse(other)
    if isinstance(read, InvalidValue):
        return replace(invalid, note=read.note, advice=read.advice, meant=read.meant)
    return replace(invalid, note=f"write '{other}'", meant=other)


def _repunctuated(text: str, parse: Callable[[str], object], code: str) -> InvalidValue | None:
    """The error for a number in words, a decimal comma, `.5`, or a comma or "and" between the parts; else None."""
    if len(text) <= LONGEST_NAME and (digits := in_digits(text)) != text:
        corrected = _means(InvalidValue(code, f"'{truncate(text)}' is not written in digits and units"), digits, parse)
        return corrected if corrected.meant else None
    plain = re.sub(r"(?<=[A-Za-z])(?:,? and |, ?|\. |\.$)", " ", text).strip()
    decimal = re.sub(r"^\.(?=\d)", "0.", re.sub(r"(?<=\d),(?=\d)", ".", plain))
    if decimal == text.strip() or len(text) > LONGEST_NAME:
        return None
    invalid = InvalidValue(code, f"'{truncate(text)}' has punctuation that is not used here")
    if re.search(r"(?<!\d)[1-9]\d{0,2},\d{3}(?!\d)", plain):
        both = [_means(invalid, other, parse).meant for other in (plain.replace(",", ""), decimal)]
        note = f"write '{both[0]}' or '{both[1]}'" if all(both) else "write the number without a comma"
        return InvalidValue(code, f"'{truncate(text)}': does the comma mark thousands or decimals?", note)
    corrected = _means(invalid, decimal, parse)
    return corrected if corrected.meant else None


def _other_units(
    text: str, parts: list[tuple[str, str]], units: Mapping[str, object], parse: Callable[[str], object]
) -> InvalidValue:
    """The error for a time with units that are not `units`. Its suggestion keeps every part."""
    unknown = next(unit for _, unit in parts if unit not in units)
    invalid = InvalidValue("E305", f"'{truncate(unknown)}' is not a unit here")
    names = {unit: unit for unit in (*_TIME_UNITS, *_LEGAL_UNITS)} | dict(_OTHER_NAMES)
    is_certain = True
    corrected = []
    for number, written in parts:
        unit = names.get(written.casefold())
        if written in {"m", "M"}:
            unit = "min" if "min" in units else "months"
            # Hours, seconds or years beside it settle the question; days do not.
            if not {names.get(other.casefold()) for _, other in parts} & {"h", "s", "ms", "year", "years"}:
                invalid = InvalidValue("E305", f"'{truncate(text)}': is 'm' a minute or a month?")
                is_certain = False
        elif unit is None:
            alike = [name for name in names if name[0] == written[0].lower() and abs(len(name) - len(written)) <= 1]
            unit = next((names[name] for name in get_close_matches(written.lower(), alike, 1, 0.75)), "")
            is_certain = False
        if unit == "weeks":
            corrected.append((f"{(Decimal(number) * 7).normalize():f}", "days"))
        elif unit in units:
            corrected.append((number, "day" if (number, unit) == ("1", "days") else unit))
        elif unit in _LEGAL_UNITS:
            said = f"'{truncate(text)}' is a legal term; the network's time goes up to days"
            return InvalidValue("E305", said, "to move the legal calendar, use the step 'jump'")
        else:
            shown = ", ".join(name for name in units if name not in {"us", "day", "month", "year"})
            return InvalidValue("E305", f"'{truncate(written)}' is not a unit here", f"known units: {shown}")
    invalid = _means(invalid, _joined(corrected), parse)
    return invalid if is_certain else replace(invalid, meant="")


def _joined(parts: list[tuple[str, str]]) -> str:
    return " ".join(f"{number} {unit}" for number, unit in parts)


def _amount(text: str, units: Mapping[str, int], code: str, noun: str, example: str) -> int | InvalidValue:
    if bare := _without_unit(text, f"write it like {example}"):
        return bare
    found = re.fullmatch(r"(\d+(?:\.\d+)?)\s*([A-Za-z/]+)", text.strip(), re.ASCII)
    parse = size if "B" in units else speed
    if found is None or len(found[1]) > _MOST_DIGITS:
        invalid = InvalidValue(code, f"'{truncate(text)}' is not {noun}", f"write it like {example}")
        return _repunctuated(text, parse, code) or invalid
    if found[2] not in units:
        invalid = InvalidValue(code, f"'{truncate(found[2])}' is not a unit here", f"known units: {', '.join(units)}")
        readings = [_means(invalid, other, parse) for other in _data_spellings(found[1], found[2], units)]
        if len(readings) == 2 and all(one.meant for one in readings):
            said = f"'{truncate(text)}': bits or bytes?"
            return InvalidValue(code, said, f"write '{readings[0].meant}' or '{readings[1].meant}'")
        return readings[0] if len(readings) == 1 else invalid
    value = Fraction(found[1]) * units[found[2]]
    if value.denominator != 1:
        return InvalidValue(code, f"'{truncate(text)}' is not a whole amount", "write fewer digits")
    return int(value)


def _data_spellings(number: str, written: str, units: Mapping[str, int]) -> list[str]:
    """What an amount in a foreign unit can mean, in `units`. `b` is a bit and `B` a byte, in mixed case."""
    found, is_size = _DATA_UNIT.fullmatch(written), "B" in units
    if found is None or bool(found[3]) == is_size:
        return []
    prefix, word = found[1].lower(), found[2]
    scale = (1024 if prefix.endswith("i") else 1000) ** ("kmg".index(prefix[0]) + 1) if prefix else 1
    bits: tuple[int, ...]
    if len(word) > 1:
        bits = (1,) if word.lower().startswith("bit") else (8,)
    elif is_size:
        bits = (8,) if word == "B" or written.islower() else (8, 1)
    elif written.isupper() or written.startswith(("mb/", "gb/")):
        bits = (1, 8)
    else:
        bits = (8,) if word == "B" else (1,)
    spellings = []
    for each in bits:
        factor = Decimal(scale * each) / (8 if is_size else 1)
        unit = next((unit for unit, one in units.items() if one == factor), next(iter(units)))
        spellings.append(f"{(Decimal(number) * factor / units[unit]).normalize():f} {unit}")
    return spellings


def degrees(text: str, most: int) -> int | InvalidValue:
    """Read a latitude or longitude, at most `most` either way, as millionths of a degree. Further decimals are cut."""
    found = re.fullmatch(r"([-+]?)([0-9]{1,3})(?:\.([0-9]{1,20}))?", text)
    udeg = int(found[2]) * 1_000_000 + int((found[3] or "").ljust(6, "0")[:6]) if found else 0
    if found is None or udeg > most * 1_000_000:
        said = f"'{truncate(text)}' is not a number of degrees between -{most} and {most}"
        return InvalidValue("E302", said, "write a decimal number, such as -4.05; south and west are negative")
    return -udeg if found[1] == "-" else udeg
