"""Write the imported rights as a plain table: one row for each right, under ipchain's own field names.

A user corrects the table in a spreadsheet, and `plain_reading` reads it back without guessing.
"""

import re
from collections.abc import Iterable
from contextlib import suppress
from typing import Final

from ipchain.register_files.cells import parse_right_number
from ipchain.register_files.plain_cells import LIST_SEPARATOR, TEXT_MARK, escape_characters, join_names, mark_as_text
from ipchain.register_files.records import ImportResult, InvalidField, ParsedRight

DATE_COLUMNS: Final = ("filed", "published", "registered", "expires", "fee_due")
SOURCE_COLUMN: Final = "source"
"""Where a row comes from. It is only for the user, and is not read back."""
COLUMNS: Final = (
    "number", "registration_number", "kind", "words", "owner", "status", *DATE_COLUMNS, "classes", "country",
    "territory", SOURCE_COLUMN,
)  # fmt: skip

_NEEDS_QUOTES: Final = re.compile(r'[",;\n]')
"""Includes the semicolon, which `csv.writer` leaves unquoted, because some spreadsheets split at both separators."""


def format_plain_table(reading: ImportResult) -> bytes:
    """Format the imported rights as CSV. Excel recognises UTF-8 only by its byte order mark."""
    lines = [_format_line(COLUMNS)]
    for right in reading.imported:
        cells = _build_cells(right, is_state_assumed=reading.is_state_assumed(right))
        lines.append(_format_line(cells[column] for column in COLUMNS))
    return "".join(lines).encode("utf-8-sig", errors="replace")


def count_left_out(reading: ImportResult) -> dict[str, int]:
    """Count what a plain table has no row or column for."""
    counts = {"refused_records": len(reading.refused), "licences": 0, "pledges": 0, "priorities": 0, "basic_marks": 0}
    for right in reading.imported:
        counts["licences"] += len(right.licences)
        counts["pledges"] += len(right.pledges)
        counts["priorities"] += len(right.priorities)
        counts["basic_marks"] += len(right.basic_marks)
    return counts


def _build_cells(right: ParsedRight, *, is_state_assumed: bool) -> dict[str, str]:
    origin = "state assumed" if is_state_assumed else right.status
    return {
        "number": _format_number(right.number),
        "registration_number": _format_text(right.registration_number),
        "kind": right.kind,
        "words": _format_text(right.words),
        "owner": mark_as_text(join_names(map(escape_characters, right.owners))),
        "status": right.state,
        **{column: str(getattr(right, column) or "") for column in DATE_COLUMNS},
        "classes": LIST_SEPARATOR.join(map(str, right.classes)),
        "country": _format_text(right.country),
        "territory": " ".join(right.territory),
        SOURCE_COLUMN: _format_text(f"{right.file}, row {right.row}: {origin}"),
    }


def _format_text(text: str) -> str:
    return mark_as_text(escape_characters(text))


def _format_number(number: str) -> str:
    """Format a right's number. It is also marked as text if parsing it again would change or refuse it."""
    with suppress(InvalidField):
        if parse_right_number(number) == number:
            return _format_text(number)
    return TEXT_MARK + escape_characters(number)


def _format_line(cells: Iterable[str]) -> str:
    return ",".join(map(_quote, cells)) + "\r\n"


def _quote(cell: str) -> str:
    return '"' + cell.replace('"', '""') + '"' if _NEEDS_QUOTES.search(cell) else cell
