"""What a workbook shows for a number with a format (ECMA-376, `numFmt`): `007`, `D990004`, `100%`.

A format may add to a number, but never take a digit away. One that rounds, or is not known here, is named instead.
"""

import re
from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Final, Self

from ipchain.problems import truncate
from ipchain.register_files.delimited import TableRow

DATE: Final = "dd-mmm"
"""Stands for every format of a date. A text that has become a date is lost, however it is shown."""
BUILT_IN: Final = {
    "0": "General", "1": "0", "2": "0.00", "3": "#,##0", "4": "#,##0.00", "9": "0%", "10": "0.00%", "49": "@",
    **dict.fromkeys(map(str, (*range(14, 23), 45, 46, 47)), DATE),
}  # fmt: skip
"""By `numFmtId`."""

_MONTHS: Final = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")
_TEXTS: Final = frozenset({"words", "owner", "licensee"})
_AS_SHOWN: Final = _TEXTS | {"number", "registration_number", "classes"}
_TOKEN: Final = re.compile(r'"[^"]*"|\[[^]]*]|[\\_*].|general|.', re.IGNORECASE | re.DOTALL)
_LITERAL: Final = re.compile(r'"(.*)"|\\(.)|\[\$([^-]*).*]|[_*].|\[(?:[A-Za-z]{3,}|Color\d+)]|([^0#?.,/@Ee"[])')
_PLACES: Final = re.compile(r"(#*0*)(?:\.(0*#*))?")


class Formatted(str):
    """The value of a cell with the `code` of its format, which is empty if it is not known."""

    __slots__ = ("code",)
    code: str

    def __new__(cls, value: str, code: str = "") -> Self:
        """A text that equals `value`."""
        cell = super().__new__(cls, value)
        cell.code = code
        return cell


def is_for_numbers(code: str) -> bool:
    """False for the format of a date or a time, and for one that changes nothing."""
    return code.casefold() not in {"general", "@"} and set("dmyhs").isdisjoint(_TOKEN.findall(code.casefold()))


def shown(value: str, code: str) -> str:
    """A number in a format; empty if that rounds or hides it, or has a condition, a fraction or an exponent."""
    if code == DATE:
        return f"{value[8:10]}-{_MONTHS[int(value[5:7]) - 1]}"
    if not re.fullmatch(r"-?\d{1,15}(?:\.\d+)?", value) or re.search(r"\[[<=>]", code):
        return ""
    sections: list[list[str]] = [[]]
    for part in _TOKEN.findall(code):
        if part == ";":
            sections.append([])
        else:
            sections[-1].append(part)
    number = Decimal(value)
    section = 1 if number < 0 and sections[1:] else 2 if number == 0 and sections[2:] else 0
    parts = sections[section]
    literals = [_LITERAL.fullmatch(part) for part in parts]
    texts = ["".join(found.groups("")) if found else "" for found in literals]
    slots = [at for at, found in enumerate(literals) if not found and parts[at] != ","]
    pattern = "".join(part for part, found in zip(parts, literals, strict=True) if not found)
    digits = _digits(f"{abs(number).scaleb(2 * parts.count('%')):f}", pattern)
    if not digits:
        return ""
    for at, text in zip(slots, digits, strict=True):
        texts[at] = text
    return ("-" * (number < 0 and not section) + "".join(texts)).strip()


def _digits(number: str, pattern: str) -> list[str]:
    """What stands for each `0`, `#` and point of a pattern. The first takes the digits that have no place."""
    if pattern.casefold() == "general":
        return [number]
    places = _PLACES.fullmatch(re.sub(r"(?<=[#0]),(?=[#0])", "", pattern))
    whole, _, decimals = number.partition(".")
    before, after = places.groups("") if places else ("", "")
    if not before or len(decimals) > len(after):
        return []
    digits = list(whole.lstrip("0").zfill(before.count("0")))
    for at in range(len(digits) - 4, -1, -3) if "," in pattern else ():
        digits[at] += ","
    digits = [""] * (len(before) - len(digits)) + digits
    first, decimals = len(digits) - len(before) + 1, decimals.ljust(after.count("0"), "0")
    rest = [".", *decimals, *[""] * (len(after) - len(decimals))] if "." in pattern else []
    return ["".join(digits[:first]), *digits[first:], *rest]


def as_shown(
    name: str, header: TableRow, rows: Sequence[TableRow], fields: Mapping[str, str]
) -> tuple[list[TableRow], list[str]]:
    """The rows with numbers, classes and texts as shown, and notes on the others. `fields` are by column name."""
    changed, notes = list(rows), []
    for column, title in enumerate(header.cells):
        unknown = []
        for at, row in enumerate(changed) if fields.get(title) in _AS_SHOWN else ():
            cell = row.cell(column)
            if not isinstance(cell, Formatted) or (cell.code == DATE and fields[title] not in _TEXTS):
                continue
            if text := shown(cell, cell.code):
                changed[at] = row._replace(cells=(*row.cells[:column], text, *row.cells[column + 1 :]))
            else:
                unknown.append(row)
        if unknown:
            more = f" and {len(unknown) - 1:,} more" if unknown[1:] else ""
            notes.append(
                f"{name}, row {unknown[0].number}{more}: '{truncate(title)}' is read without its format, as "
                f"'{unknown[0].cell(column)}'; if that is wrong, write it as text"
            )
    return changed, notes
