"""Format lines of CSV (RFC 4180).

`csv.writer` quotes only for its own delimiter. A spreadsheet may split at semicolons and tabs too, and would take the
end of `Cy;=2+2` for a formula.
"""

import re
from collections.abc import Iterable
from typing import Final

_NEEDS_QUOTES: Final = re.compile(r'[",;\t\r\n]')


def format_csv_line(cells: Iterable[str], delimiter: str = ",") -> str:
    """Format one row, with its line ending. A single empty cell is quoted, because readers skip blank lines."""
    line = delimiter.join(map(_quote, cells)) or '""'
    return f"{line}\r\n"


def _quote(cell: str) -> str:
    return '"' + cell.replace('"', '""') + '"' if _NEEDS_QUOTES.search(cell) else cell
