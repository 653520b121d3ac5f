"""The dates of a register. The order of day and month is settled for a whole file, never for one date.

One `13/02` makes a file day-first and one `02/13` month-first. Where the file has both or neither, a date with two
meanings is refused. Dates with points are day-first unless the file shows otherwise.
"""

# ruff: noqa: RUF001 - Russian words

import re
from collections.abc import Iterable
from datetime import date, timedelta
from typing import Final

from ipchain.problems import truncate
from ipchain.register_files.cells import is_blank
from ipchain.register_files.columns import normalise_words
from ipchain.register_files.records import DAY_FIRST, MONTH_FIRST, InvalidField
from ipchain.register_files.statuses import is_dead, is_ended, state_of

_MIXED: Final = "mixed"

_TIME: Final = r"(?:(?:T|,? )\d\d?:\d\d(?::\d\d(?:[.,]\d+)?)?(?: ?[AaPp][Mm])?)? ?(?:Z|UTC|[+-]\d\d(?::?\d\d)?|г\.?)?"
_YEAR_FIRST: Final = re.compile(rf"(\d{{4}}) ?[-/.年년] ?(\d\d?) ?[-/.月월] ?(\d\d?)[日일.]?{_TIME}")
_ERAS: Final = {"令和": 2018, "平成": 1988, "昭和": 1925, "民國": 1911, None: 1911}
"""The year before the first of an era. Taiwan writes its years with three digits, and without a name."""
_OF_AN_ERA: Final = re.compile(
    r"(?:(令和|平成|昭和|民國) ?|(?=[01]\d\d/))(\d{1,3}|元)[/.年](\d\d?)[/.月](\d\d?)日?(?:\([\d-]+\))?"
)
_COMPACT: Final = re.compile(r"(\d{4})(\d\d)(\d\d)(?:[.,]0+)?")
_YEAR_LAST: Final = re.compile(rf"(\d\d?)([-/. ]) ?(\d\d?)\2 ?(\d{{4}}|\d\d){_TIME}")
_SERIAL: Final = re.compile(r"([1-7]\d{4})(?:[.,]\d+)?")
_UNIX_TIME: Final = re.compile(r"(?:/Date\()?(-?\d{9,13})(?:\)/)?")
_NAMED: Final = re.compile(
    r"(?:[a-z]+day )?(?:(\d\d?)(?:st|nd|rd|th|er)? ?(?:de |of )?([^\W\d]+) ?(?:de )?"
    r"|([^\W\d]+) (\d\d?)(?:st|nd|rd|th)? )"
    r"(\d{4}|\d\d)(?: г)?"
)
_SPAN: Final = re.compile(r".{8,14}?(?:至|~| - | to )\s*(.{8,14})")
_REMARK: Final = re.compile(r"(?<=\d) ?\(([A-Za-z ]{3,20})\.?\)$")
_EXCEL_EPOCH: Final = date(1899, 12, 30)
_NO_DATE: Final = frozenset(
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
"""Folded words for a date that does not exist yet. Signs alone, such as `?`, fold to nothing."""
_NO_DATA: Final = frozenset({"not found", "not given", "not provided", "not specified", "no data", "undefined"})
_NO_END: Final = frozenset({"perpetual", "indefinite", "unlimited", "unbefristet", "бессрочно", "长期"})
_ISO: Final = "write dates like 2026-01-31"
_ORDER: Final = "say 'dates: day-first' or 'dates: month-first'"


def from_1904(text: str) -> str:
    """A count of days from 1904 as a count from 1900; any other text as it is."""
    return str(int(found[1]) + 1462) if (found := _SERIAL.fullmatch(text)) else text


def order_shown(texts: Iterable[str]) -> str:
    """The order of day and month that these dates prove: one of the two, `mixed`, or empty."""
    shown = set()
    for text in texts:
        if found := _YEAR_LAST.fullmatch(text):
            first, second = int(found[1]), int(found[3])
            if min(first, second) <= 12 < max(first, second) <= 31:
                shown.add(DAY_FIRST if first > second else MONTH_FIRST)
    return _MIXED if len(shown) > 1 else "".join(shown)


class DateReader:
    """Reads the dates of one file. `is_stated`: the user gave the order, and so vouches for years of two digits."""

    def __init__(self, order: str, today: date, *, is_stated: bool, old_reading: bool = False) -> None:
        self._is_old = old_reading
        self._order, self._today, self._is_stated = order, today, is_stated
        self._known: dict[tuple[str, str], date | None] = {}
        self.notes: dict[str, None] = {}

    def read(self, name: str, text: str) -> date | None:
        """The date in a field; None for a missing one. Raises InvalidField."""
        key = (text, name)
        if key not in self._known:
            self._known[key] = self._read(name, text, is_end=name in {"expires", "extension", "licence_end"})
        return self._known[key]

    def _read(self, name: str, text: str, *, is_end: bool) -> date | None:
        if is_blank(text) or text in {"0", "0,0", "0.0"} or (text == "-1" and not self._is_old):
            return None
        plain = " ".join(text.split()).removeprefix("'")
        remark = None if self._is_old or name in {"registered", "ended"} else _REMARK.search(plain[:80])
        if remark and not (is_dead(remark[1]) or is_ended(state_of(remark[1]))):
            self.notes[f"'({remark[1]})' after a date is left out"] = None
            plain = plain[: remark.start()]
        if is_end and (span := _SPAN.fullmatch(plain)):
            plain = span[1]
        word = normalise_words(plain[:60]) if not plain.startswith("#") else plain
        is_missing = _NOT_YET.fullmatch(word) or (is_end and word in _NO_END)
        is_missing = is_missing or (word in _NO_DATA and not self._is_old)
        parts = (0, 0, 0) if is_missing else self._parts(name, plain, is_end=is_end)
        if parts in _NO_DATE:
            self.notes[f"{truncate(text)} is read as no date"] = None
            return None
        try:
            if 1800 < parts[0] < 2200:
                return date(*parts)
        except ValueError:
            pass
        read_as = f" in a file that is {self._order}" if self._order and _YEAR_LAST.fullmatch(plain) else ""
        raise InvalidField(name, text, f"no day of a register has this date{read_as}", _ISO)

    def _parts(self, name: str, text: str, *, is_end: bool) -> tuple[int, int, int]:
        """Year, month and day."""
        if found := _YEAR_FIRST.fullmatch(text) or _COMPACT.fullmatch(text):
            return int(found[1]), int(found[2]), int(found[3])
        if found := _OF_AN_ERA.fullmatch(text):
            if not found[1]:
                self.notes["a year of three digits is read as Taiwan counts, from 1912"] = None
            return _ERAS[found[1]] + int(found[2].replace("元", "1")), int(found[3]), int(found[4])
        if found := _YEAR_LAST.fullmatch(text):
            if len(found[4]) == 2 and not self._is_stated:
                raise InvalidField(name, text, "the year has two digits", f"{_ISO}, or {_ORDER}")
            day, month = int(found[1]), int(found[3])
            if self._is_month_first(name, text, day, month, found[2]):
                day, month = month, day
            return self._year(found[4], is_end=is_end), month, day
        if found := _SERIAL.fullmatch(text):
            self.notes["dates that are numbers of five digits are read as Excel counts days, from 1900"] = None
            counted = _EXCEL_EPOCH + timedelta(int(found[1]))
            return counted.year, counted.month, counted.day
        if (
            len(text) < 50
            and (found := _NAMED.fullmatch(normalise_words(text)))
            and (month := _month(found[2] or found[3]))
        ):
            return self._year(found[5], is_end=is_end), month, int(found[1] or found[4])
        if not self._is_old and (found := _UNIX_TIME.fullmatch(text)) and (unix_day := _unix_day(found[1])):
            self.notes["dates that are long numbers are read as Unix time, each as the midnight nearest to it"] = None
            return unix_day.year, unix_day.month, unix_day.day
        raise InvalidField(name, text, "this is not a date", _ISO)

    def _is_month_first(self, name: str, text: str, first: int, second: int, mark: str) -> bool:
        if self._order in {DAY_FIRST, MONTH_FIRST}:
            return self._order == MONTH_FIRST
        if max(first, second) > 12 or first == second or not min(first, second):
            return second > 12
        if mark == "." and not self._order:
            return False
        shows = "has dates in both orders" if self._order else "does not show which"
        raise InvalidField(name, text, f"day or month may come first, and the file {shows}", _ORDER)

    def _year(self, digits: str, *, is_end: bool) -> int:
        if len(digits) == 4:
            return int(digits)
        self.notes["a year of two digits is read as the latest one that is possible"] = None
        latest = self._today.year + (25 if is_end else 0)
        return latest - (latest - int(digits)) % 100


def _unix_day(digits: str) -> date | None:
    """From seconds or milliseconds. None unless it is midnight in some zone, as offices write a day."""
    is_short = len(digits.lstrip("-")) <= 10
    half_hours, rest = divmod(int(digits), 1800 if is_short else 1_800_000)
    if rest or half_hours % 48 in range(22, 26):  # near noon in UTC, it is midnight on both sides of the date line
        return None
    return date(1970, 1, 1) + timedelta((half_hours + 22) // 48)


def _month(word: str) -> int:
    """The month that this name, or its beginning, stands for in every language; 0 if there is not exactly one."""
    fits = [at for at, names in enumerate(_MONTHS, 1) if any(name.startswith(word) for name in names.split())]
    return fits[0] if len(fits) == 1 and len(word) >= 3 else 0
