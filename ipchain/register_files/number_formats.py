"""Apply a workbook's number formats (ECMA-376, `numFmt`), to get the text that a cell displays: `007`, `100%`.

A format may add characters to a number, but never remove a digit. If it rounds or is not supported, the raw value is
used and a note says so.
"""

import re
from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Final, Self

from ipchain.problems import truncate
from ipchain.register_files.delimited import TableRow

DATE_FORMAT: Final = "dd-mmm"
"""Stands for every date format. A text that the spreadsheet has turned into a date is lost, whatever the format."""
BUILT_IN_FORMATS: Final = {
    "0": "General", "1": "0", "2": "0.00", "3": "#,##0", "4": "#,##0.00", "9": "0%", "10": "0.00%", "49": "@",
    **dict.fromkeys(map(str, (*range(14, 23), 45, 46, 47)), DATE_FORMAT),
}  # fmt: skip
"""The format codes that need no definition in the workbook, by `numFmtId`."""

_MONTHS: Final = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")
_TEXT_FIELDS: Final = frozenset({"words", "owner", "licensee"})
_FORMATTED_FIELDS: Final = _TEXT_FIELDS | {"number", "registration_number", "classes"}
_TOKEN: Final = re.compile(r'"[^"]*"|\[[^]]*]|[\\_*].|general|.', re.IGNORECASE | re.DOTALL)
_LITERAL: Final = re.compile(r'"(.*)"|\\(.)|\[\$([^-]*).*]|[_*].|\[(?:[A-Za-z]{3,}|Color\d+)]|([^0#?.,/@Ee"[])')
_PLACEHOLDERS: Final = re.compile(r"(#*0*)(?:\.(0*#*))?")


class FormattedCell(str):
    """The raw value of a cell with its `format_code`, which is empty if it is unknown."""

    __slots__ = ("format_code",)
    format_code: str

    def __new__(cls, value: str, code: str = "") -> Self:
        """Create a string that equals `value`."""
        cell = super().__new__(cls, value)
        cell.format_code = code
        return cell


def is_number_format(code: str) -> bool:
    """Return False for a date or time format, and for one that changes nothing."""
    return code.casefold() not in {"general", "@"} and set("dmyhs").isdisjoint(_TOKEN.findall(code.casefold()))


def format_cell_value(value: str, code: str) -> str:
    """Return the text that a cell with this value and format code displays.

    Return an empty string if the format rounds or hides the number, or has a condition, a fraction or an exponent.
    """
    if code == DATE_FORMAT:
        return f"{value[8:10]}-{_MONTHS[int(value[5:7]) - 1]}"
    if not re.fullmatch(r"-?\d{1,15}(?:\.\d+)?", value) or re.search(r"\[[<=>]", code):
        return ""

    number = Decimal(value)
    sections = _split_sections(code)
    section_index = _choose_section(number, len(sections))
    tokens = sections[section_index]
    literals = [_LITERAL.fullmatch(token) for token in tokens]
    pattern = "".join(token for token, literal in zip(tokens, literals, strict=True) if not literal)
    magnitude = abs(number).scaleb(2 * tokens.count("%"))
    digits = _fill_placeholders(f"{magnitude:f}", pattern)
    if not digits:
        return ""

    texts = ["".join(literal.groups("")) if literal else "" for literal in literals]
    digit_indices = [index for index, literal in enumerate(literals) if not literal and tokens[index] != ","]
    for index, text in zip(digit_indices, digits, strict=True):
        texts[index] = text
    sign = "-" if number < 0 and section_index == 0 else ""
    return (sign + "".join(texts)).strip()


def _split_sections(code: str) -> list[list[str]]:
    """Split a format code at its semicolons, and each section into tokens."""
    sections: list[list[str]] = [[]]
    for token in _TOKEN.findall(code):
        if token == ";":  # noqa: S105 - a token of the format code
            sections.append([])
        else:
            sections[-1].append(token)
    return sections


def _choose_section(number: Decimal, section_count: int) -> int:
    """Return the index of the section that applies: a second one is for negative numbers, a third for zero."""
    if number < 0 and section_count > 1:
        return 1
    if number == 0 and section_count > 2:
        return 2
    return 0


def _fill_placeholders(number: str, pattern: str) -> list[str]:
    """Return the text for each `0`, `#` and decimal point of a pattern, or an empty list if the number does not fit.

    The first placeholder also takes the leading digits for which there is no placeholder.
    """
    if pattern.casefold() == "general":
        return [number]

    placeholders = _PLACEHOLDERS.fullmatch(re.sub(r"(?<=[#0]),(?=[#0])", "", pattern))
    integer_part, _, decimals = number.partition(".")
    integer_slots, decimal_slots = placeholders.groups("") if placeholders else ("", "")
    if not integer_slots or len(decimals) > len(decimal_slots):
        return []

    digits = list(integer_part.lstrip("0").zfill(integer_slots.count("0")))
    if "," in pattern:
        for index in range(len(digits) - 4, -1, -3):
            digits[index] += ","
    digits = [""] * (len(integer_slots) - len(digits)) + digits
    leading_count = len(digits) - len(integer_slots) + 1
    texts = ["".join(digits[:leading_count]), *digits[leading_count:]]

    if "." in pattern:
        decimals = decimals.ljust(decimal_slots.count("0"), "0")
        texts += [".", *decimals, *[""] * (len(decimal_slots) - len(decimals))]
    return texts


def apply_number_formats(
    name: str, header: TableRow, rows: Sequence[TableRow], fields: Mapping[str, str]
) -> tuple[list[TableRow], list[str]]:
    """Replace raw values by their displayed text in the columns of numbers, classes, words and parties.

    `fields` maps column names to fields. Return the rows, and a note for each column with an unsupported format.
    """
    formatted_rows = list(rows)
    notes = []
    for column, title in enumerate(header.cells):
        if fields.get(title) not in _FORMATTED_FIELDS:
            continue

        unsupported_rows = []
        for index, row in enumerate(formatted_rows):
            cell = row.get_cell(column)
            if not isinstance(cell, FormattedCell) or (
                cell.format_code == DATE_FORMAT and fields[title] not in _TEXT_FIELDS
            ):
                continue
            if text := format_cell_value(cell, cell.format_code):
                formatted_rows[index] = row._replace(cells=(*row.cells[:column], text, *row.cells[column + 1 :]))
            else:
                unsupported_rows.append(row)

        if unsupported_rows:
            first_row, *other_rows = unsupported_rows
            and_more = f" and {len(other_rows):,} more" if other_rows else ""
            notes.append(
                f"{name}, row {first_row.row_number}{and_more}: '{truncate(title)}' is read without its format, as "
                f"'{first_row.get_cell(column)}'; if that is wrong, write it as text"
            )
    return formatted_rows, notes
