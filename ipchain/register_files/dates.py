"""Parses the dates of a register. The order of day and month is decided for a whole file, never for one date.

One `13/02` makes a file day-first and one `02/13` month-first. Where the file has both or neither, an ambiguous date is
refused. Dates with dots are day-first unless the file shows otherwise.
"""

# ruff: noqa: RUF001 - Russian words

import re
from collections.abc import Iterable
from contextlib import suppress
from datetime import date, timedelta
from typing import Final

from ipchain.register_files.cells import is_blank
from ipchain.register_files.columns import normalise_words
from ipchain.register_files.records import DAY_FIRST, MONTH_FIRST, InvalidField
from ipchain.register_files.statuses import is_dead_status, is_ended_state, parse_status

_MIXED: Final = "mixed"

_TIME: Final = r"(?:(?:T|,? )\d\d?:\d\d(?::\d\d(?:[.,]\d+)?)?(?: ?[AaPp][Mm])?)? ?(?:Z|UTC|[+-]\d\d(?::?\d\d)?|г\.?)?"
_YEAR_FIRST: Final = re.compile(rf"(\d{{4}}) ?[-/.年년] ?(\d\d?) ?[-/.月월] ?(\d\d?)[日일.]?{_TIME}")
_ERAS: Final = {"令和": 2018, "平成": 1988, "昭和": 1925, "民國": 1911, None: 1911}
"""The year before the first of an era. Taiwan writes its years with three digits, and without a name."""
_ERA_DATE: Final = re.compile(
    r"(?:(令和|平成|昭和|民國) ?|(?=[01]\d\d/))(\d{1,3}|元)[/.年](\d\d?)[/.月](\d\d?)日?(?:\([\d-]+\))?"
)
_COMPACT: Final = re.compile(r"(\d{4})(\d\d)(\d\d)(?:[.,]0+)?")
_YEAR_LAST: Final = re.compile(rf"(\d\d?)([-/. ]) ?(\d\d?)\2 ?(\d{{4}}|\d\d){_TIME}")
_EXCEL_SERIAL: Final = re.compile(r"([1-7]\d{4})(?:[.,]\d+)?")
_UNIX_TIME: Final = re.compile(r"(?:/Date\()?(-?\d{9,13})(?:\)/)?")
_WITH_MONTH_NAME: Final = re.compile(
    r"(?:[a-z]+day )?(?:(\d\d?)(?:st|nd|rd|th|er)? ?(?:de |of )?([^\W\d]+) ?(?:de )?"
    r"|([^\W\d]+) (\d\d?)(?:st|nd|rd|th)? )"
    r"(\d{4}|\d\d)(?: г)?"
)
_DATE_RANGE: Final = re.compile(r".{8,14}?(?:至|~| - | to )\s*(.{8,14})")
_REMARK: Final = re.compile(r"(?<=\d) ?\(([A-Za-z ]{3,20})\.?\)$")
_EXCEL_EPOCH: Final = date(1899, 12, 30)
_PLACEHOLDER_DATES: Final = frozenset(
    {(1970, 1, 1), (1800, 1, 1), (1900, 1, 0), (1899, 12, 30), (1, 1, 1), (9999, 12, 31), (0, 0, 0)}
)
"""What databases and spreadsheets write for a missing date."""
_MONTHS: Final = (
    "january janvier enero januar gennaio января", "february fevrier febrero februar febbraio февраля",
    "march mars marzo marz mrz марта", "april avril abril aprile апреля", "may mai mayo maggio мая",
    "june juin junio juni giugno июня", "july juillet julio juli luglio июля", "august aout agosto августа",
    "september septembre septiembre settembre сентября", "october octobre octubre oktober ottobre октября",
    "november novembre noviembre ноября", "december decembre diciembre dezember dicembre декабря",
)  # fmt: skip
_NOT_YET: Final = re.compile(
    r"(?:not yet|noch nicht|pas encore|aun no|todavia no|non ancora|еще не|尚未)(?: ?[^\W\d]+){0,3}"
    r"|not (?:applicable|available|known|set|filed|published|granted|issued|registered)"
    r"|to be (?:advised|announced|confirmed|determined)|tb[acd]|ny[afr]|pending|awaited|awaiting [a-z ]+"
    r"|unknown|nil|no date"
    r"|n [acd]|k a|s [do]|ausstehend|offen|entfallt|unbekannt|en (?:attente|cours|tramite)|a venir|neant|pendiente"
    r"|pendente|in (?:attesa|corso)|нет|нет данных|н д|无|暂无|待定|未定|未注册|未公告|未登録|なし|없음|미정|"
)
"""Words for a date that does not exist yet, after `normalise_words`. The empty alternative matches signs like `?`."""
_NO_DATA: Final = frozenset({"not found", "not given", "not provided", "not specified", "no data", "undefined"})
_NO_END: Final = frozenset({"perpetual", "indefinite", "unlimited", "unbefristet", "бессрочно", "长期"})
_ISO_REMEDY: Final = "write dates like 2026-01-31"
_ORDER_REMEDY: Final = "set 'dates: day-first' or 'dates: month-first'"


def convert_1904_serial(text: str) -> str:
    """Convert an Excel serial date from the 1904 date system to the 1900 system. Return any other text unchanged."""
    match = _EXCEL_SERIAL.fullmatch(text)
    return str(int(match[1]) + 1462) if match else text


def infer_date_order(texts: Iterable[str]) -> str:
    """Return the order that these dates prove: DAY_FIRST, MONTH_FIRST, `mixed` for both, or empty for neither."""
    orders = set()
    for text in texts:
        if match := _YEAR_LAST.fullmatch(text):
            first, second = int(match[1]), int(match[3])
            if min(first, second) <= 12 < max(first, second) <= 31:
                orders.add(DAY_FIRST if first > second else MONTH_FIRST)
    return _MIXED if len(orders) > 1 else "".join(orders)


def check_not_in_future(field: str, text: str, day: date | None, today: date) -> None:
    """Raise InvalidField if the day, which was read from `text`, is after the date of the import."""
    if day and day > today:
        reason = f"this is after {today}, the date of the import"
        raise InvalidField(field, text, reason, f"correct it, or set 'calendar: {day}'")


class DateReader:
    """Reads the dates of one file.

    `is_stated` says that the user gave the order, and so also accepts two-digit years. `old_reading` reads as
    version 0.2 did.
    """

    def __init__(self, order: str, today: date, *, is_stated: bool, old_reading: bool = False) -> None:
        self._uses_old_reading = old_reading
        self._order = order
        self._today = today
        self._is_stated = is_stated
        self._cache: dict[tuple[str, str], date | None] = {}

    def read(self, field: str, text: str) -> date | None:
        """Parse the date in a field; return None for a missing one. Raises InvalidField."""
        key = (text, field)
        if key not in self._cache:
            is_end = field in {"expires", "extension", "licence_end"}
            self._cache[key] = self._parse(field, text, is_end=is_end)
        return self._cache[key]

    def _parse(self, field: str, text: str, *, is_end: bool) -> date | None:
        """Parse a date. `is_end` says that the field holds the end of a term."""
        if is_blank(text) or text in {"0", "0,0", "0.0"}:
            return None
        if text == "-1" and not self._uses_old_reading:
            return None

        date_text = self._strip_remark(field, " ".join(text.split()).removeprefix("'"))
        date_range = _DATE_RANGE.fullmatch(date_text) if is_end else None
        if date_range:
            date_text = date_range[1]

        is_missing = self._means_no_date(date_text, is_end=is_end)
        parts = (0, 0, 0) if is_missing else self._parse_parts(field, date_text, is_end=is_end)
        if parts in _PLACEHOLDER_DATES:
            return None

        year, month, day = parts
        if 1800 < year < 2200:
            with suppress(ValueError):
                return date(year, month, day)
        order_hint = f" in a file that is {self._order}" if self._order and _YEAR_LAST.fullmatch(date_text) else ""
        raise InvalidField(field, text, f"this is not a valid date{order_hint}", _ISO_REMEDY)

    def _strip_remark(self, field: str, text: str) -> str:
        """Remove a remark in brackets after a date, unless it says that the right has ended."""
        if self._uses_old_reading or field in {"registered", "ended"}:
            return text
        remark = _REMARK.search(text[:80])
        if not remark or is_dead_status(remark[1]) or is_ended_state(parse_status(remark[1])):
            return text
        return text[: remark.start()]

    def _means_no_date(self, text: str, *, is_end: bool) -> bool:
        """Return whether the text says in words that there is no date, as `pending` does."""
        # A spreadsheet error such as `#N/A` must not pass for the words `n a`.
        words = text if text.startswith("#") else normalise_words(text[:60])
        if _NOT_YET.fullmatch(words):
            return True
        if is_end and words in _NO_END:
            return True
        return words in _NO_DATA and not self._uses_old_reading

    def _parse_parts(self, field: str, text: str, *, is_end: bool) -> tuple[int, int, int]:
        """Parse the year, month and day, without checking that such a date exists."""
        if match := _YEAR_FIRST.fullmatch(text) or _COMPACT.fullmatch(text):
            return int(match[1]), int(match[2]), int(match[3])

        if match := _ERA_DATE.fullmatch(text):
            year_of_era = int(match[2].replace("元", "1"))
            return _ERAS[match[1]] + year_of_era, int(match[3]), int(match[4])

        if match := _YEAR_LAST.fullmatch(text):
            first, separator, second, year_digits = match.groups()
            if len(year_digits) == 2 and not self._is_stated:
                raise InvalidField(field, text, "the year has two digits", f"{_ISO_REMEDY}, or {_ORDER_REMEDY}")
            day, month = int(first), int(second)
            if self._is_month_first(field, text, day, month, separator):
                day, month = month, day
            return self._expand_year(year_digits, is_end=is_end), month, day

        if match := _EXCEL_SERIAL.fullmatch(text):
            excel_day = _EXCEL_EPOCH + timedelta(int(match[1]))
            return excel_day.year, excel_day.month, excel_day.day

        match = _WITH_MONTH_NAME.fullmatch(normalise_words(text)) if len(text) < 50 else None
        if match:
            month = parse_month_name(match[2] or match[3])
            if month:
                return self._expand_year(match[5], is_end=is_end), month, int(match[1] or match[4])

        match = None if self._uses_old_reading else _UNIX_TIME.fullmatch(text)
        unix_day = _parse_unix_day(match[1]) if match else None
        if unix_day:
            return unix_day.year, unix_day.month, unix_day.day
        raise InvalidField(field, text, "this is not a date", _ISO_REMEDY)

    def _is_month_first(self, field: str, text: str, first: int, second: int, separator: str) -> bool:
        """Return whether the first of the two numbers is the month. Raises InvalidField if that is ambiguous."""
        if self._order in {DAY_FIRST, MONTH_FIRST}:
            return self._order == MONTH_FIRST
        if max(first, second) > 12 or first == second or min(first, second) == 0:
            return second > 12
        if separator == "." and not self._order:
            return False
        evidence = "has dates in both orders" if self._order else "does not show which"
        raise InvalidField(field, text, f"day or month may come first, and the file {evidence}", _ORDER_REMEDY)

    def _expand_year(self, digits: str, *, is_end: bool) -> int:
        """Read a two-digit year as the latest possible one: up to this year, or 25 years ahead for a term's end."""
        if len(digits) == 4:
            return int(digits)
        latest_year = self._today.year + (25 if is_end else 0)
        return latest_year - (latest_year - int(digits)) % 100


def _parse_unix_day(digits: str) -> date | None:
    """Parse a Unix time in seconds or milliseconds.

    Offices write a day as its midnight, so return None unless the time is midnight in some time zone.
    """
    is_in_seconds = len(digits.lstrip("-")) <= 10
    half_hours, remainder = divmod(int(digits), 1800 if is_in_seconds else 1_800_000)
    # Near noon in UTC, it is midnight on both sides of the date line.
    if remainder or half_hours % 48 in range(22, 26):
        return None
    return date(1970, 1, 1) + timedelta((half_hours + 22) // 48)


def parse_month_name(word: str) -> int:
    """Return the month that has this name, or abbreviation, in any language; 0 unless there is exactly one."""
    if len(word) < 3:
        return 0
    months = []
    for month, names in enumerate(_MONTHS, 1):
        if any(name.startswith(word) for name in names.split()):
            months.append(month)
    return months[0] if len(months) == 1 else 0
