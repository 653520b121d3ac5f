"""Write a register as a plain table: one row for each right or refused record, under ipchain's own field names.

A user corrects the table in a spreadsheet, and `plain_reading` reads it back without guessing.
"""

from contextlib import suppress
from typing import Final

from ipchain.register_files.cells import parse_right_number
from ipchain.register_files.csv_lines import format_csv_line
from ipchain.register_files.plain_cells import (
    LIST_SEPARATOR,
    TEXT_MARK,
    escape_characters,
    join_names,
    mark_as_text,
)
from ipchain.register_files.plain_dealings import DEALING_COLUMNS, format_dealings
from ipchain.register_files.plain_refusals import REFUSED_COLUMN
from ipchain.register_files.records import Fields, ImportResult, InvalidField, ParsedRight

_BASIC_DATES: Final = ("filed", "published", "registered", "expires", "fee_due")
DATE_COLUMNS: Final = (*_BASIC_DATES, "state_since")
SOURCE_COLUMN: Final = "source"
"""Where a row comes from. It is only for the user, and is not read back."""
BASIC_COLUMNS: Final = (
    "number", "registration_number", "kind", "words", "owner", "status", *_BASIC_DATES, "classes", "country",
    "territory", SOURCE_COLUMN,
)  # fmt: skip
"""The columns that the tables of all releases have."""
COLUMNS: Final = (*BASIC_COLUMNS, *DEALING_COLUMNS, REFUSED_COLUMN, "state_since")


def format_plain_table(reading: ImportResult) -> bytes:
    """Format the imported rights, and then the refused records, as CSV.

    Excel recognises UTF-8 only by its byte order mark.
    """
    lines = [format_csv_line(COLUMNS)]
    for right in reading.imported:
        origin = "state assumed" if reading.is_state_assumed(right) else right.status
        source = format_text(f"{right.file}, row {right.row}: {origin}")
        lines.append(_format_row(build_cells(right) | {SOURCE_COLUMN: source}))
    lines += map(_format_row, reading.build_refused_rows())
    return "".join(lines).encode("utf-8-sig", errors="replace")


def build_cells(right: ParsedRight) -> Fields:
    """Build the cells that state a right."""
    return {
        "number": _format_number(right.number),
        "registration_number": format_text(right.registration_number),
        "kind": right.kind,
        "words": format_text(right.words),
        "owner": mark_as_text(join_names(map(escape_characters, right.owners))),
        "status": right.state,
        **{column: str(getattr(right, column) or "") for column in DATE_COLUMNS},
        "classes": LIST_SEPARATOR.join(map(str, right.classes)),
        "country": format_text(right.country),
        "territory": " ".join(right.territory),
        **{column: mark_as_text(cell) for column, cell in format_dealings(right).items()},
    }


def format_text(text: str) -> str:
    """Format a text so that a spreadsheet keeps it."""
    return mark_as_text(escape_characters(text))


def _format_number(number: str) -> str:
    """Format a right's number. It is also marked as text if parsing it again would change or refuse it."""
    with suppress(InvalidField):
        if parse_right_number(number) == number:
            return format_text(number)
    return TEXT_MARK + escape_characters(number)


def _format_row(cells: Fields) -> str:
    return format_csv_line(cells.get(column, "") for column in COLUMNS)
