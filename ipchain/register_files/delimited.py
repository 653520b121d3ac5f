"""Read delimited text as spreadsheets and other tools save it.

    table = read_table(raw, "marks.csv", lambda cells: "number" in cells)

The reader detects the encoding, the line ends and the separator, obeys a `sep=` line, and skips title rows, empty rows,
empty leading columns and repeated headers. The caller recognises the header and gives the cells their meaning.
"""

import csv
import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from fractions import Fraction
from functools import partial
from itertools import islice, product
from typing import Final, NamedTuple
from unicodedata import normalize

from msgspec import Struct

from ipchain.problems import InvalidValue, Position, Problem, ScenarioError, Source, truncate
from ipchain.text_files import BYTE_ORDER_MARKS

MOST_TITLE_ROWS: Final = 50

_SEPARATORS: Final = ("\t", ";", "|", ",", " ")
_NOT_TEXT: Final = {
    b"PK\x03\x04": "a workbook or a ZIP archive",
    b"\xd0\xcf\x11\xe0": "an Excel workbook",
    b"\x1f\x8b": "a gzip archive",
    b"%PDF": "a PDF document",
}
_SAVE: Final = "Save the table as 'CSV UTF-8'."
_NUMBER: Final = re.compile(r"[+-]?(?:\d{1,18}|(?=[.,]\d))(?:([.,])(\d{1,30}))?(?:[eE][+-]?\d{1,2})?", re.ASCII)
_GROUPED: Final = re.compile(r"[+-]?\d{1,3}([ '.,])\d{3}(?:\1\d{3})*(?:(?!\1)[.,]\d+)?", re.ASCII)


class TableRow(NamedTuple):
    """The cells of a row without surrounding space and trailing empty cells, and the line on which it begins.

    `number` counts rows as a spreadsheet does, and `width` the cells as written.
    """

    line: int
    cells: tuple[str, ...]
    number: int = 0
    width: int = 0

    def cell(self, column: int) -> str:
        """The cell in a column; empty if the row is shorter."""
        return self.cells[column] if column < len(self.cells) else ""


class Table(Struct, frozen=True):
    """A table with its header. `is_encoding_guessed`: the text is not Unicode, and was read as Windows-1252."""

    source: Source
    separator: str
    is_encoding_guessed: bool
    titles: tuple[TableRow, ...]
    header: TableRow
    rows: tuple[TableRow, ...]

    def problem(self, row: TableRow, invalid: InvalidValue) -> Problem:
        """An error that marks a row."""
        spot = Position(self.source, row.line, 1, max(1, len(self.source.lines[row.line - 1])))
        return Problem(invalid.code, spot, invalid.message, invalid.note, invalid.advice)


def read_table(
    raw: bytes,
    name: str,
    *header_tests: Callable[[Sequence[str]], object],
    example: str = "",
    encoding: str = "",
    allow_stray_quotes: bool = False,
    old_reading: bool = False,
) -> Table:
    """The table under the first row that passes a header test; earlier tests win.

    `encoding` counts for a text without a byte order mark. `allow_stray_quotes` is for exports that quote nothing: a
    quote that does not enclose a cell is then part of its text. `old_reading` finds such quotes as version 0.2 did.
    Raises ScenarioError, which suggests the header `example` if no row passes.
    """
    text, is_guessed = _decoded(raw, name, encoding)
    source = Source.of(name, re.sub(r"\r+\n?", _line_ends, text.replace("\ufeff", "").removesuffix("\x1a")))
    rows_of = partial(_rows_with_stray_quotes, old_reading=old_reading) if allow_stray_quotes else _rows
    declared = re.match(r'"?sep=(.)', source.lines[0], re.IGNORECASE) if source.lines else None
    separators = (declared[1],) if declared and declared[1] != '"' else _SEPARATORS
    tops: dict[str, list[TableRow]] = {}
    for is_header, separator in product(header_tests, separators):
        if separator not in tops:
            tops[separator] = []
            with suppress(ScenarioError):  # a wrong separator can make quotes look unbalanced
                tops[separator].extend(islice(rows_of(source, separator), MOST_TITLE_ROWS + 1))
        top = tops[separator]
        at = next((at for at, row in enumerate(top) if is_header(row.cells)), None)
        if at is not None:
            rows = [
                top[at],
                *(row for row in islice(rows_of(source, separator), at, None) if not _is_no_data(row, top[at])),
            ]
            margin = min(next(column for column, cell in enumerate(row.cells) if cell) for row in rows)
            header, *body = (
                (TableRow(row.line, row.cells[margin:], row.number, row.width - margin) for row in rows)
                if margin
                else rows
            )
            return Table(source, separator, is_guessed, tuple(top[:at]), header, tuple(body))
    note = f"write '{example}'" if example else ""
    raise ScenarioError([Problem("E203", Position(source, 1, 1), "no line names the columns", note)])


def _is_no_data(row: TableRow, header: TableRow) -> bool:
    """True for a repeated header, and for the backticks that end a table copied from a chat."""
    return row.cells in {header.cells, ("```",)}


def header_words(cell: str) -> tuple[str, ...]:
    """The lower-case words of a column name: `One-way (ms)`, `oneWayMs` and `one_way_ms` give the same."""
    return tuple(re.findall(r"[^\W_]+", re.sub(r"(?<=[a-z])(?=[A-Z])", " ", normalize("NFKC", cell)).casefold()))


class NumberReader:
    """Reads the numbers of one table exactly. All of them must have the same decimal mark."""

    def __init__(self, table: Table) -> None:
        self._separator = table.separator
        self._mark = ""

    def read(self, cell: str) -> Fraction | InvalidValue:
        """The number in a cell: `121.5`, `121,5`, `1 234,5`, `1.2e3`. A single point or comma marks decimals."""
        text = normalize("NFKC", cell)
        if not _NUMBER.fullmatch(text) and (grouped := _GROUPED.fullmatch(text)):
            text = text.replace(grouped[1], "")
        found = _NUMBER.fullmatch(text)
        if found is None:
            return InvalidValue("E302", f"'{truncate(cell)}' is not a number", "write it like '121.5'")
        note = "write a point or a comma, the same everywhere, and nothing between thousands"
        if found[1] == self._separator and len(found[2]) == 3 and not self._mark:
            return InvalidValue("E302", f"'{cell}': does the comma mark thousands or decimals?", note)
        self._mark = self._mark or found[1] or ""
        if found[1] and found[1] != self._mark:
            return InvalidValue("E302", f"'{cell}': the decimals of this table have another mark", note)
        return Fraction(text.replace(",", "."))


def _line_ends(found: re.Match[str]) -> str:
    return "\n" if found[0][-1] == "\n" else "\n" * len(found[0])


def _decoded(raw: bytes, name: str, stated: str) -> tuple[str, bool]:
    """The text, and whether its encoding is a guess."""
    start = Position(Source(name, ()), 1, 1)
    for signature, kind in _NOT_TEXT.items():
        if raw.startswith(signature):
            raise ScenarioError([Problem("E108", start, f"the file is {kind}, not text", advice=(_SAVE,))])
    encoding = next((encoding for mark, encoding in BYTE_ORDER_MARKS if raw.startswith(mark)), "")
    even, odd = raw[:1024:2].count(0), raw[1:1024:2].count(0)
    if not encoding and abs(even - odd) * 8 > len(raw[:1024]):
        encoding = "utf-16-le" if odd > even else "utf-16-be"
    encoding = encoding or stated
    try:
        return raw.decode(encoding or "utf-8"), False
    except UnicodeDecodeError as error:
        if not encoding:
            return raw.decode("cp1252", "replace"), True
        said = f"byte {error.start:,} is not {encoding.upper()} text"
        raise ScenarioError([Problem("E108", start, said, advice=(_SAVE,))]) from None


def _rows(source: Source, separator: str) -> Iterator[TableRow]:
    """The rows that are not empty. A quoted cell can span lines."""
    reader = csv.reader((f"{line}\n" for line in (*source.lines, "")), delimiter=separator, skipinitialspace=True)
    line = 1
    with suppress(csv.Error):  # a cell above the size limit
        for number, written in enumerate(reader, 1):
            if reader.line_num > len(source.lines) and written:
                break  # an open quote has swallowed the empty line that was added above
            if cells := _cells(written):
                yield TableRow(line, cells, number, len(written))
            line = reader.line_num + 1
    if line <= len(source.lines):
        said = "a quote in this row is never closed, or a cell is too long"
        raise ScenarioError([Problem("E101", Position(source, line, 1), said, "close it with the same quote")])


def _rows_with_stray_quotes(source: Source, separator: str, *, old_reading: bool) -> Iterator[TableRow]:
    """Like `_rows`. A quoted cell spans lines only if it is closed properly, and the lines are no rows themselves."""
    lines, at, number, width = source.lines, 0, 0, 0
    while at < len(lines):
        line, number, first = lines[at], number + 1, at + 1
        at += 1
        if '"' not in line:
            written = line.split(separator)
        else:
            following = (f"{lines[one]}\n" for one in range(at - 1, min(at + _MOST_LINES, len(lines))))
            reader = csv.reader(following, delimiter=separator, skipinitialspace=True, strict=True)
            try:
                written = next(reader)
            except csv.Error:
                written = []
            spanned = lines[at - 1 : at - 1 + reader.line_num] if reader.line_num > 1 else ()
            has_rows = sum(one.count(separator) + 1 >= width > 2 for one in spanned) > 1
            if has_rows and _has_width(written, width) and not old_reading:
                has_rows = _are_rows(spanned, separator, width)
            if written and not has_rows:
                at += reader.line_num - 1
            else:
                written = _split_line(line, separator)
        if cells := _cells(written):
            width = max(width, len(written)) if number <= MOST_TITLE_ROWS else width
            yield TableRow(first, cells, number, len(written))


_MOST_LINES: Final = 500
"""Of one row that may hold stray quotes."""


def _are_rows(lines: Sequence[str], separator: str, width: int) -> bool:
    """True if lines that make one row together are rows alone too. Running text seldom has just so many commas."""
    fit = [_has_width(_split_line(line, separator), width) for line in lines if line]
    return fit[-1] or sum(fit) * 2 >= len(fit)


def _has_width(written: Sequence[str], width: int) -> bool:
    return len(_cells(written)) <= width <= len(written)


def _split_line(line: str, separator: str) -> list[str]:
    """A quote that does not enclose a cell is part of its text."""
    mark = re.escape(separator)
    found = re.finditer(rf' *"((?:[^"]|"")*+)" *(?:{mark}|\Z)|([^{mark}]*)(?:{mark}|\Z)', f"{line}{separator}")
    return [one[2] if one[1] is None else one[1].replace('""', '"') for one in found][:-1]


def _cells(written: Sequence[str]) -> tuple[str, ...]:
    cells = list(map(str.strip, written))
    whole = "".join(cells)
    if "\u200b" in whole or '="' in whole:
        cells = [_unwrapped(cell.strip("\u200b")) for cell in cells]
    while cells and not cells[-1]:
        cells.pop()
    return tuple(cells)


def _unwrapped(cell: str) -> str:
    """Exports for Excel write `="0123"` to keep a cell as text."""
    return cell[2:-1] if cell.startswith('="') and cell.endswith('"') else cell
