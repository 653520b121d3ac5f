"""Write and check the cell `refused` of a plain table, which keeps a record refused until the user corrects it.

    owner 'Aurora, Cirrus': this may be several owners [#5d41402a]

The other cells cannot show every cause, such as unclear owners or a record of another office. So each cause ends with a
checksum of the cells that would correct it, and applies while they are unchanged. Emptying the cell accepts the row.
"""

import re
import zlib
from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import Final
from unicodedata import normalize

from ipchain.register_files.cells import parse_right_number
from ipchain.register_files.plain_cells import (
    TEXT_MARK,
    escape_characters,
    escape_match,
    join_names,
    split_names,
    strip_text_mark,
    unescape_characters,
)
from ipchain.register_files.records import VALUE_SEPARATOR, InvalidField

REFUSED_COLUMN: Final = "refused"

_LICENCE_FIELDS: Final = (
    "licensee", "exclusive", "licence_start", "licence_end", "licence_territory", "licence_status", "licence_classes",
)  # fmt: skip
_CORRECTING_COLUMNS: Final[Mapping[str, tuple[str, ...]]] = {
    **{column: (column,) for column in ("number", "registration_number", "kind", "words", "status")},
    **{column: (column,) for column in ("filed", "published", "fee_due", "state_since", "territory")},
    **dict.fromkeys(("owner", "role", "owner_rank", "current", "first_name"), ("owner",)),
    **dict.fromkeys(_LICENCE_FIELDS, ("licences",)),
    "classes": ("classes",),
    "registered": ("registered", "filed"),
    "expires": ("expires", "filed"),
    "ended": ("expires", "status"),
    "extension": ("expires",),
    "row": ("words", "owner", "status", "classes", "filed", "registered", "expires"),
}
_CAUSE: Final = re.compile(r"(\w+) '(.*?)': (.*) \[#([0-9a-f]{8})\]", re.DOTALL)
_MAX_VALUE_LENGTH: Final = 2_000


def list_correcting_columns(field: str) -> tuple[str, ...]:
    """List the columns in which a fault of this field can be corrected, its own first. For some there is none."""
    return _CORRECTING_COLUMNS.get(field, ())


def format_causes(faults: Iterable[InvalidField], row: Mapping[str, str]) -> str:
    """Format the cell `refused` for a row with these cells."""
    return join_names(f"{describe_fault(fault)} [#{_compute_checksum(fault.field, row)}]" for fault in faults)


def describe_fault(fault: InvalidField) -> str:
    """Describe a cause without a checksum, which is enough if reading the table finds the fault again."""
    value = escape_characters(fault.value.replace(VALUE_SEPARATOR, "; ")[:_MAX_VALUE_LENGTH])
    escaped_value = re.sub(r"'(?=: )|\n", escape_match, value)
    return f"{fault.field} '{escaped_value}': {escape_characters(fault.reason)}"


def find_uncorrected_fault(row: Mapping[str, str]) -> InvalidField | None:
    """Return the first cause in the row's cell `refused` whose cells are unchanged; None if there is none."""
    for cause in split_names(strip_text_mark(row.get(REFUSED_COLUMN, ""))):
        match = _CAUSE.fullmatch(cause)
        if not match:
            continue
        field, value, reason, checksum = match.groups()
        if checksum == _compute_checksum(field, row):
            return InvalidField(field, unescape_characters(value), unescape_characters(reason), _suggest_remedy(field))
    return None


def _suggest_remedy(field: str) -> str:
    columns = " or ".join(f"'{column}'" for column in list_correcting_columns(field))
    action = f"correct {columns}" if columns else "remove the row"
    if field == "row":
        action = "move each value into its column"
    return f"{action}, or empty '{REFUSED_COLUMN}' if the row is right"


def _compute_checksum(field: str, row: Mapping[str, str]) -> str:
    texts = [_normalise_cell(row.get(column, "")) for column in list_correcting_columns(field)]
    checksum = zlib.crc32(VALUE_SEPARATOR.join((field, *texts)).encode(errors="replace"))
    return f"{checksum:08x}"


def _normalise_cell(cell: str) -> str:
    """Undo what saving may do to a cell that nobody has edited."""
    text = " ".join(normalize("NFC", cell).removeprefix(TEXT_MARK).split())
    if not cell.startswith(TEXT_MARK) and re.fullmatch(r"[\d ,.E+]+", text):
        with suppress(InvalidField):
            return parse_right_number(text)
    return text
