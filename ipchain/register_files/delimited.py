"""Read delimited text as spreadsheets and other tools save it.

    table = read_table(raw, "marks.csv", lambda cells: "number" in cells)

The reader detects the line ends and the separator, obeys a `sep=` line, and skips title rows, empty rows,
empty leading columns and repeated headers. The caller recognises the header and gives the cells their meaning.
"""

import csv
import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from fractions import Fraction
from functools import cache, partial
from itertools import islice, product
from typing import Final, NamedTuple
from unicodedata import normalize

from msgspec import Struct

from ipchain.foundation.text_files import decode_text
from ipchain.problems import InvalidValue, Position, Problem, ScenarioError, Source, truncate

MAX_TITLE_ROWS: Final = 50

_HEAD_CHARS: Final = 1 << 20
"""How much of a text is searched for the header."""
_MAX_UNCHECKED_LINES: Final = 500
"""How far to look for a closing quote in invalid CSV, where no width of the table shows which lines are rows."""

_SEPARATORS: Final = ("\t", ";", "|", ",", " ")
BINARY_SIGNATURES: Final = {
    b"PK\x03\x04": "a workbook or a ZIP archive",
    b"\xd0\xcf\x11\xe0": "an Excel workbook",
    b"\x1f\x8b": "a gzip archive",
    b"%PDF": "a PDF document",
}
_SAVE_AS_CSV: Final = "Save the table as 'CSV UTF-8'."
_NUMBER: Final = re.compile(r"[+-]?(?:\d{1,18}|(?=[.,]\d))(?:([.,])(\d{1,30}))?(?:[eE][+-]?\d{1,2})?", re.ASCII)
_GROUPED: Final = re.compile(r"[+-]?\d{1,3}([ '.,])\d{3}(?:\1\d{3})*(?:(?!\1)[.,]\d+)?", re.ASCII)


class TableRow(NamedTuple):
    """The cells of a row without surrounding space and trailing empty cells, and the line on which it begins.

    `row_number` counts rows as a spreadsheet does, and `raw_cell_count` the cells as written.
    """

    line_number: int
    cells: tuple[str, ...]
    row_number: int = 0
    raw_cell_count: int = 0

    def get_cell(self, column: int) -> str:
        """Return the cell in a column; empty if the row is shorter."""
        return self.cells[column] if column < len(self.cells) else ""


class DelimitedTable(Struct, frozen=True):
    """A table with its header."""

    source: Source
    separator: str
    title_rows: tuple[TableRow, ...]
    header: TableRow
    rows: tuple[TableRow, ...]

    def build_row_problem(self, row: TableRow, invalid: InvalidValue) -> Problem:
        """Build an error that marks the whole row."""
        spot = Position(self.source, row.line_number, 1, max(1, len(self.source.lines[row.line_number - 1])))
        return Problem(invalid.code, spot, invalid.message, invalid.note, invalid.advice)


def read_table(
    raw: bytes,
    name: str,
    *header_tests: Callable[[Sequence[str]], object],
    example: str = "",
    allow_stray_quotes: bool = False,
    old_reading: bool = False,
    check_size: Callable[[str, str, Sequence[TableRow]], None] | None = None,
) -> DelimitedTable:
    """Read the table under the first row that passes a header test. Earlier tests win.

    `allow_stray_quotes` is for exports that quote nothing: if the table is not valid CSV, a quote that does not enclose
    a cell is part of its text. `old_reading` looks for such quotes in every table, as version 0.2 did. Before the rows
    are split, `check_size` gets the text, its separator, and the rows down to the header.
    Raises ScenarioError, which suggests the header `example` if no row passes.
    """
    text = _decode(raw, name).replace("\ufeff", "").removesuffix("\x1a")
    if "\r" in text:
        text = text.replace("\r\n", "\n")
        text = re.sub(r"\r\r*\n?", _normalise_line_ends, text)
    head = Source.of(name, text[:_HEAD_CHARS])
    # The `csv` module has one limit on a cell for the whole process, by default 128 KiB.
    csv.field_size_limit(max(csv.field_size_limit(), len(text) + 1))
    read_rows = partial(_read_rows_with_stray_quotes, old_reading=old_reading) if allow_stray_quotes else _read_rows

    @cache
    def read_top_rows(separator: str) -> list[TableRow]:
        rows: list[TableRow] = []
        with suppress(ScenarioError):  # a wrong separator can make quotes look unbalanced
            rows.extend(islice(read_rows(head, separator), MAX_TITLE_ROWS + 1))
        return rows

    separators = _list_separators(head)
    for is_header, separator in product(header_tests, separators):
        top_rows = read_top_rows(separator)
        header_index = next((index for index, row in enumerate(top_rows) if is_header(row.cells)), None)
        if header_index is None:
            continue
        header = top_rows[header_index]
        other_tables = (read_top_rows(other) for other in separators if other not in {separator, " "})
        if not old_reading and any(_is_in_record(header.line_number, rows, is_header) for rows in other_tables):
            continue

        if check_size:
            check_size(text, separator, top_rows[: header_index + 1])
        source = Source.of(name, text)
        rows = _read_valid_rows(source, separator, header) if allow_stray_quotes and not old_reading else None
        body = [
            row
            for row in rows or read_rows(source, separator)
            if row.line_number > header.line_number and not _is_filler_row(row, header)
        ]
        header, *body = _drop_empty_leading_columns([header, *body])
        return DelimitedTable(source, separator, tuple(top_rows[:header_index]), header, tuple(body))

    note = f"write '{example}'" if example else ""
    raise ScenarioError([Problem("E203", Position(head, 1, 1), "no line names the columns", note)])


def _list_separators(source: Source) -> tuple[str, ...]:
    """List the separators to try: the one that a `sep=` line declares, or else all the usual ones."""
    declaration = re.match(r'"?sep=(.)', source.lines[0], re.IGNORECASE) if source.lines else None
    if declaration and declaration[1] != '"':
        return (declaration[1],)
    return _SEPARATORS


def _is_in_record(line_number: int, rows: Sequence[TableRow], is_header: Callable[[Sequence[str]], object]) -> bool:
    """Return whether the line belongs to a row that has the width of a header above it."""
    rows_so_far = [row for row in rows if row.line_number <= line_number]
    return any(
        1 < row.raw_cell_count == rows_so_far[-1].raw_cell_count and is_header(row.cells) for row in rows_so_far[:-1]
    )


def _drop_empty_leading_columns(rows: list[TableRow]) -> list[TableRow]:
    first_filled_columns = (next(column for column, cell in enumerate(row.cells) if cell) for row in rows)
    margin = min(first_filled_columns)
    if not margin:
        return rows
    return [TableRow(row.line_number, row.cells[margin:], row.row_number, row.raw_cell_count - margin) for row in rows]


def _is_filler_row(row: TableRow, header: TableRow) -> bool:
    """Return whether the row repeats the header, or holds the backticks that end a table copied from a chat."""
    return row.cells in {header.cells, ("```",)}


def split_header_words(cell: str) -> tuple[str, ...]:
    """Split a column name into lower-case words: `One-way (ms)`, `oneWayMs` and `one_way_ms` give the same."""
    without_camel_case = re.sub(r"(?<=[a-z])(?=[A-Z])", " ", normalize("NFKC", cell))
    return tuple(re.findall(r"[^\W_]+", without_camel_case.casefold()))


class NumberReader:
    """Reads the numbers of one table exactly. All of them must have the same decimal mark."""

    def __init__(self, table: DelimitedTable) -> None:
        self._separator = table.separator
        self._decimal_mark = ""

    def read(self, cell: str) -> Fraction | InvalidValue:
        """Parse a number such as `121.5`, `121,5`, `1 234,5` or `1.2e3`. A single point or comma marks decimals."""
        text = normalize("NFKC", cell)
        grouped = None if _NUMBER.fullmatch(text) else _GROUPED.fullmatch(text)
        if grouped:
            text = text.replace(grouped[1], "")
        match = _NUMBER.fullmatch(text)
        if match is None:
            return InvalidValue("E302", f"'{truncate(cell)}' is not a number", "write it like '121.5'")

        decimal_mark, decimals = match.groups()
        note = "write a point or a comma, the same everywhere, and nothing between thousands"
        if decimal_mark == self._separator and len(decimals) == 3 and not self._decimal_mark:
            return InvalidValue("E302", f"'{cell}': does the comma mark thousands or decimals?", note)
        self._decimal_mark = self._decimal_mark or decimal_mark or ""
        if decimal_mark and decimal_mark != self._decimal_mark:
            return InvalidValue("E302", f"'{cell}': the decimals of this table have another mark", note)
        return Fraction(text.replace(",", "."))


def _normalise_line_ends(match: re.Match[str]) -> str:
    """Replace a run of carriage returns: it is one line end before a line feed, and otherwise one each."""
    line_ends = match[0]
    return "\n" if line_ends.endswith("\n") else "\n" * len(line_ends)


def _decode(raw: bytes, name: str) -> str:
    start = Position(Source(name, ()), 1, 1)
    for signature, file_type in BINARY_SIGNATURES.items():
        if raw.startswith(signature):
            raise ScenarioError([Problem("E108", start, f"the file is {file_type}, not text", advice=(_SAVE_AS_CSV,))])

    try:
        return decode_text(raw, errors="strict")
    except UnicodeDecodeError as error:
        line = decode_text(raw).partition("\ufffd")[0].count("\n") + 1
        message = f"byte 0x{error.object[error.start]:02X} is not {error.encoding.upper()} text"
        raise ScenarioError(
            [Problem("E108", Position(start.source, line, 1), message, advice=(_SAVE_AS_CSV,))]
        ) from None


def _read_rows(source: Source, separator: str) -> Iterator[TableRow]:
    """Yield the rows that are not empty. A quoted cell can span lines."""
    reader = csv.reader((f"{line}\n" for line in (*source.lines, "")), delimiter=separator, skipinitialspace=True)
    line_number = 1
    for row_number, raw_cells in enumerate(reader, 1):
        if reader.line_num > len(source.lines) and raw_cells:
            break  # an open quote has swallowed the empty line that was added above
        if cells := _clean_cells(raw_cells):
            yield TableRow(line_number, cells, row_number, len(raw_cells))
        line_number = reader.line_num + 1

    if line_number <= len(source.lines):
        message = "a quote in this row is never closed"
        position = Position(source, line_number, 1)
        raise ScenarioError([Problem("E101", position, message, "close it with the same quote")])


def _read_valid_rows(source: Source, separator: str, header: TableRow) -> list[TableRow] | None:
    """Read the rows that are not empty by RFC 4180, from the header on. Return None if the table is not valid CSV.

    It is not if a quote is closed badly or never, or if quotes join lines of the header's width into a row of another.
    """
    lines = source.lines[header.line_number - 1 :]
    reader = csv.reader(
        (f"{line}\n" for line in lines), delimiter=separator, skipinitialspace=separator != " ", strict=True
    )
    width = header.raw_cell_count
    rows = []
    start = 0
    try:
        for row_number, raw_cells in enumerate(reader, header.row_number):
            is_misshapen = reader.line_num > start + 1 and not _has_width(raw_cells, width)
            if is_misshapen and all(line.count(separator) + 1 == width for line in lines[start : reader.line_num]):
                return None
            if cells := _clean_cells(raw_cells):
                rows.append(TableRow(header.line_number + start, cells, row_number, len(raw_cells)))
            start = reader.line_num
    except csv.Error:
        return None
    return rows


def _read_rows_with_stray_quotes(source: Source, separator: str, *, old_reading: bool) -> Iterator[TableRow]:
    """Yield the rows that are not empty, from a file in which a quote may be part of a cell's text."""
    lines = source.lines
    line_index = 0
    row_number = 0
    table_width = 0
    last_searched = 0
    while line_index < len(lines):
        row_number += 1
        if '"' in lines[line_index]:
            if old_reading or table_width <= 2:
                end = min(line_index + 1 + _MAX_UNCHECKED_LINES, len(lines))
            else:  # searching the same lines for a closing quote again would take quadratic time
                end = line_index + 1 if line_index < last_searched else len(lines)
            raw_cells, line_count, searched_count = _read_quoted_row(
                lines, line_index, end, separator, table_width, old_reading=old_reading
            )
            last_searched = max(last_searched, line_index + searched_count - 1)
        else:
            raw_cells = lines[line_index].split(separator)
            line_count = 1

        if cells := _clean_cells(raw_cells):
            if row_number <= MAX_TITLE_ROWS:
                table_width = max(table_width, len(raw_cells))
            yield TableRow(line_index + 1, cells, row_number, len(raw_cells))
        line_index += line_count


def _read_quoted_row(
    lines: Sequence[str], start: int, end: int, separator: str, table_width: int, *, old_reading: bool
) -> tuple[list[str], int, int]:
    """Read the row with a quote that begins `lines[start:end]`. Return its cells, and the lines used and searched.

    A quoted cell spans lines only if it is closed properly, and those lines do not look like rows themselves.
    """
    following_lines = (f"{lines[index]}\n" for index in range(start, end))
    reader = csv.reader(following_lines, delimiter=separator, skipinitialspace=True, strict=True)
    try:
        raw_cells = next(reader)
    except csv.Error:
        raw_cells = []

    spanned_lines = lines[start : start + reader.line_num] if reader.line_num > 1 else ()
    full_width_count = sum(line.count(separator) + 1 >= table_width for line in spanned_lines)
    spans_rows = table_width > 2 and full_width_count > 1
    if spans_rows and _has_width(raw_cells, table_width) and not old_reading:
        spans_rows = _are_separate_rows(spanned_lines, separator, table_width)

    if raw_cells and not spans_rows:
        return raw_cells, reader.line_num, reader.line_num
    return _split_line(lines[start], separator), 1, reader.line_num


def _are_separate_rows(lines: Sequence[str], separator: str, width: int) -> bool:
    """Return whether lines that parse as one row are more likely separate rows.

    Running text seldom has exactly as many separators as a row.
    """
    has_width = [_has_width(_split_line(line, separator), width) for line in lines if line]
    return has_width[-1] or sum(has_width) * 2 >= len(has_width)


def _has_width(raw_cells: Sequence[str], width: int) -> bool:
    """Return whether the row has this width, apart from further empty cells at its end."""
    return len(_clean_cells(raw_cells)) <= width <= len(raw_cells)


def _split_line(line: str, separator: str) -> list[str]:
    """Split one line into cells. A quote that does not enclose a cell is part of its text."""
    delimiter = re.escape(separator)
    cell_pattern = rf' *"((?:[^"]|"")*+)" *(?:{delimiter}|\Z)|([^{delimiter}]*)(?:{delimiter}|\Z)'

    cells = []
    for match in re.finditer(cell_pattern, f"{line}{separator}"):
        quoted_text, plain_text = match.groups()
        cells.append(plain_text if quoted_text is None else quoted_text.replace('""', '"'))
    return cells[:-1]  # the last match is the empty one at the end of the text


def _clean_cells(raw_cells: Sequence[str]) -> tuple[str, ...]:
    """Strip spaces and Excel's text formulas from the cells, and drop the empty cells at the end."""
    cells = list(map(str.strip, raw_cells))
    row_text = "".join(cells)
    if "\u200b" in row_text or '="' in row_text:
        cells = [_unwrap_text_formula(cell.strip("\u200b")) for cell in cells]
    while cells and not cells[-1]:
        cells.pop()
    return tuple(cells)


def _unwrap_text_formula(cell: str) -> str:
    """Turn `="0123"`, which exports write so that Excel keeps a cell as text, into `0123`."""
    return cell[2:-1] if cell.startswith('="') and cell.endswith('"') else cell
