"""Reads the sheets of an Excel workbook (.xlsx, ECMA-376) as rows of text, using `python-calamine`.

The library never sees the user's file. It gets a rebuilt ZIP package with only the parts whose size was checked here.
Each cell gets the value that Excel displays: a number has 15 digits, a formula its saved value, and a merged cell is
repeated in each of its rows. Dates, times and numbers with a format are returned as `FormattedCell` strings.
"""

import io
import posixpath
import re
import zipfile
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import date, time
from functools import lru_cache
from typing import TYPE_CHECKING, Final

from ipchain.problems import truncate
from ipchain.register_files.cells import UNSAVED_FORMULA
from ipchain.register_files.delimited import MAX_TITLE_ROWS, TableRow
from ipchain.register_files.number_formats import BUILT_IN_FORMATS, DATE_FORMAT, FormattedCell, is_number_format
from ipchain.register_files.records import (
    MAX_RECORDS,
    MAX_REGISTER_BYTES,
    MAX_TOTAL_CELLS,
    Skipped,
    UnreadableRegister,
    check_limit,
)
from ipchain.register_files.safe_xml import parse_xml

if TYPE_CHECKING:
    from python_calamine import CalamineSheet

_SAVE_AS_CSV: Final = "save the table as 'CSV UTF-8'"
_MAX_SHEETS: Final = 100
_MAX_EMPTY_CELLS: Final = 16_000_000
_MAX_COPIED_BYTES: Final = 384 << 20
"""These two limit what the library adds to a file, so that a small workbook cannot fill the memory."""
_SPANNED_CELLS: Final = "cells, with the empty ones between A1 and its last row and column"
_MOST_TAGS: Final = {"sharedStrings": 50 * MAX_RECORDS, "styles": 1_000_000}
"""The most XML tags allowed in each of the parts that all sheets share."""
_TOP_BYTES: Final = 4 << 20
"""Divided among all sheets: the size of the top section, which must contain a header and a first record."""
_RELATIONS: Final = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"

_EMPTY_SHEET: Final = b"<sheetData></sheetData>"

_VALUE_END: Final = re.compile(rb"</(?:\w++:)?(?:v|is)>")
_ROW_END: Final = re.compile(rb"</(?:\w++:)?row>")
_COLUMN: Final = re.compile(rb"""r=(?<!\wr=)["']([A-Za-z]++)\d*+["']""")
_ROW: Final = re.compile(rb"""r=(?<!\wr=)["'][A-Za-z]++(\d{1,9}+)["']""")
_EMPTY_CELL: Final = (
    rb"<(?:\w++:)?c\b[^<>]*+(?:(?<=/)>|>\s*+(?:</?(?:\w++:)?(?:v|is|t)\b[^<>]*+>\s*+){0,6}</(?:\w++:)?c\s*+>)\s*+"
)
"""A cell without content, or with only empty tags for a value."""
_EMPTY_CELLS: Final = re.compile(rb"(?:%b){1,16384}(<(?:\w++:)?c\b(?![^<>]*\sr\s*+=))?" % _EMPTY_CELL)
"""Adjacent empty cells, up to a full row, and the start of the next cell if that has no reference."""
_SHARED_STRING_INDEX: Final = re.compile(rb"""t=["']s["'][^<>]*+>\s*+<(?:\w++:)?v>(\d{1,9})<""")
_ERROR: Final = re.compile(rb"""t=["']e["'](?=[^<>]*+>)""")
_STYLE_OF_NEGATIVE: Final = re.compile(
    rb"""\ss=["']\d++["'](?=[^<>]*+>\s*+(?:<(?:\w++:)?f\b[^<>]*+>(?:[^<]*+</[\w:]++>)?\s*+)?<(?:\w++:)?v>-)"""
)
_FORMULA: Final = re.compile(
    rb"<((?:\w++:)?)c\b([^<>]*+)>\s*+<\1f\b[^<>]*+>(?:[^<]*+</\1f>)?\s*+(<\1v\s*+/>|<\1v>0?</\1v>)?\s*+</\1c>"
)
_NUMBER_WITH_STYLE: Final = re.compile(
    rb"""<((?:\w++:)?)c(?![^<>]*\st=["'][^n])(?=[^<>]*\ss=["'](\d{1,9})["'])(\s[^<>/]*+)>\s*+"""
    rb"(?:<\1f\b[^<>]*+>(?:[^<]*+</\1f>)?\s*+)?<\1v>(-?\d++(?:\.\d*+)?(?:[eE][+-]?\d++)?)(?=<)"
)
_CELL_REFERENCE: Final = re.compile(rb"""\sr=["']\w++["']""")
_STYLE_SEPARATOR: Final = "\ufdd0"
"""Separates a value from its style in a text passed through the library. Unicode reserves it for internal use."""
_MAX_FORMAT_LENGTH: Final = 255


class Workbook:
    """A workbook, built from the files in its ZIP package. Raises UnreadableRegister.

    With `old_reading`, number formats are ignored, as in version 0.2.
    """

    def __init__(self, name: str, parts: Mapping[str, bytes], *, old_reading: bool = False) -> None:
        self._name = name
        self._parts = {path.casefold(): raw for path, raw in parts.items()}
        book_elements = self._parse_elements("xl/workbook.xml")

        relationships = [attributes for _, attributes in self._parse_elements("xl/_rels/workbook.xml.rels")]
        path_by_id = {
            relationship.get("Id"): posixpath.normpath(posixpath.join("/xl", relationship.get("Target", "")))[1:]
            for relationship in relationships
        }
        path_by_type = {
            relationship.get("Type", "").rpartition("/")[2]: path_by_id[relationship.get("Id")]
            for relationship in relationships
        }

        self._shared_parts: dict[str, bytes] = {}
        for kind in _MOST_TAGS:
            if raw := self._read_part(path_by_type.get(kind, f"xl/{kind}.xml")):
                self._shared_parts[kind] = raw

        self._titles: dict[str, str] = {}
        """The title of each visible sheet, by its path."""
        self._hidden_titles: dict[str, str] = {}
        for tag, attributes in book_elements:
            if tag == "sheet":
                titles = self._titles if attributes.get("state", "visible") == "visible" else self._hidden_titles
                relationship_id = next((value for key, value in attributes.items() if key.endswith(":id")), "")
                titles[path_by_id.get(relationship_id, "")] = attributes.get("name", "")

        check_limit(name, len(self._titles), _MAX_SHEETS, "sheets in one workbook")
        if not all(path.casefold() in self._parts for path in self._titles):
            raise UnreadableRegister(f"{name} lacks a sheet that it names", _SAVE_AS_CSV)
        for kind, raw in self._shared_parts.items():
            check_limit(name, len(raw), MAX_REGISTER_BYTES // 3, f"bytes in the workbook's {kind}")
            check_limit(name, raw.count(b"<"), _MOST_TAGS[kind], f"tags in the workbook's {kind}")

        settings = [attributes for _, attributes in book_elements]
        self.uses_1904_dates: Final = any(setting.get("date1904") in {"1", "true"} for setting in settings)
        self._awaits_calculation = any(setting.get("fullCalcOnLoad") in {"1", "true"} for setting in settings)

        shared_strings = self._shared_parts.get("sharedStrings", b"")
        string_tag = re.search(rb"<(?:\w++:)?si\b", shared_strings[:100_000])
        self._shared_string_sizes = list(map(len, shared_strings.split(string_tag[0] if string_tag else b"<si")))[1:]
        self._formats = {} if old_reading else self._read_number_formats()

    def iter_sheets(self, has_records: Callable[[Sequence[TableRow]], bool]) -> Iterator[tuple[str, list[TableRow]]]:
        """Yield the name and the non-empty rows of each visible sheet, but of empty sheets only if all are.

        A long sheet is read in full only if `has_records` accepts its top section.
        """
        # A sheet that holds a chart has no cells.
        full_sheets = [raw if b"sheetData" in raw else _EMPTY_SHEET for raw in map(self._read_part, self._titles)]
        full_sheets = list(map(_remove_empty_cells, full_sheets))
        tops = [_truncate_sheet(sheet, _TOP_BYTES // len(full_sheets)) for sheet in full_sheets]
        rows_by_sheet = self._read_sheets(tops)

        to_read_in_full = [
            index
            for index, top in enumerate(tops)
            if top is not full_sheets[index] and has_records(rows_by_sheet[index])
        ]
        for index, top in enumerate(tops):
            if index in to_read_in_full or len(rows_by_sheet[index]) > MAX_TITLE_ROWS:
                continue
            if _VALUE_END.search(full_sheets[index], len(top)):
                message = f"{self._name} has cells far below the top of a sheet, and no record above them"
                raise UnreadableRegister(message, "delete the empty rows")

        full_rows = self._read_sheets([full_sheets[index] for index in to_read_in_full])
        for index, rows in zip(to_read_in_full, full_rows, strict=True):
            rows_by_sheet[index] = rows

        for title, rows in zip(self._titles.values(), rows_by_sheet, strict=True):
            name = f"{self._name}/{truncate(title)}" if len(rows_by_sheet) > 1 else self._name
            if rows or not any(rows_by_sheet):
                yield name, rows

    def list_hidden_sheets(self, has_records: Callable[[Sequence[TableRow]], bool]) -> Iterator[Skipped]:
        """Yield the hidden sheets that are not empty. Many hold no records, but the choices of a drop-down list."""
        for index, (path, title) in enumerate(self._hidden_titles.items()):
            may_hold_data = True
            with suppress(UnreadableRegister):
                raw = _remove_empty_cells(self._read_part(path))
                if not _VALUE_END.search(raw):
                    continue
                if index < _MAX_SHEETS:
                    (top_rows,) = self._read_sheets([_truncate_sheet(raw, _TOP_BYTES // len(self._hidden_titles))])
                    may_hold_data = not top_rows or has_records(top_rows)
            yield Skipped(f"{self._name}/{truncate(title)}", 0, "hidden sheet", may_hold_data=may_hold_data)

    def get_sheet_title(self, sheet: str) -> str:
        """Return the title for a name from `iter_sheets`. A workbook's only sheet is named after the file."""
        return sheet[len(self._name) + 1 :] or next(iter(self._titles.values()))

    def _read_part(self, path: str) -> bytes:
        raw = self._parts.get(path.casefold(), b"")
        if raw.startswith((b"\xff\xfe", b"\xfe\xff")):
            raw = re.sub(r"\A<\?xml[^>]*>", "", raw.decode("utf-16", "replace")).encode()
        if b"<!DOCTYPE" in raw:
            raise UnreadableRegister(
                f"{self._name} has a document type, which can hold an entity of its own", _SAVE_AS_CSV
            )
        return raw

    def _parse_elements(self, path: str) -> list[tuple[str, dict[str, str]]]:
        raw = self._read_part(path) or b"<none/>"
        if len(raw) > 4 << 20:
            raise UnreadableRegister(f"{self._name} has a table of contents of more than 4 MiB", _SAVE_AS_CSV)

        elements: list[tuple[str, dict[str, str]]] = []

        def start(tag: str, attributes: dict[str, str]) -> None:
            elements.append((tag.rpartition(":")[2], attributes))

        parse_xml(self._name, raw, start, _ignore, _ignore)
        return elements

    def _read_number_formats(self) -> dict[str, str]:
        """Return the format code of each style that formats numbers, by style index. An unknown code is empty."""
        code_by_id = dict(BUILT_IN_FORMATS)
        style_format_ids = []
        open_tags = [""]

        def start(tag: str, attributes: dict[str, str]) -> None:
            open_tags.append(tag.rpartition(":")[2])
            if open_tags[-2:] == ["numFmts", "numFmt"]:
                code_by_id[attributes.get("numFmtId", "")] = attributes.get("formatCode", "")[:_MAX_FORMAT_LENGTH]
            elif open_tags[-2:] == ["cellXfs", "xf"]:
                style_format_ids.append(attributes.get("numFmtId", "0"))

        def end(_tag: str) -> None:
            open_tags.pop()

        parse_xml(self._name, self._shared_parts.get("styles", b"<none/>"), start, end, _ignore)

        number_codes = {}
        for format_id in set(style_format_ids):
            code = code_by_id.get(format_id, "")
            if is_number_format(code):
                number_codes[format_id] = code
        return {
            str(index): number_codes[format_id]
            for index, format_id in enumerate(style_format_ids)
            if format_id in number_codes
        }

    def _read_sheets(self, sheets: Sequence[bytes]) -> list[list[TableRow]]:
        if not sheets:
            return []
        import python_calamine  # noqa: PLC0415 - loaded only when a workbook is read

        max_cells = sum(map(self._count_spanned_cells, sheets))
        check_limit(self._name, max_cells, MAX_TOTAL_CELLS, _SPANNED_CELLS)
        value_count = sum(sheet.count(b"v>") + sheet.count(b"is>") for sheet in sheets) // 2
        check_limit(self._name, max_cells - value_count, _MAX_EMPTY_CELLS, "empty cells between A1 and its last value")
        copied_bytes = sum(map(self._count_copied_bytes, sheets))
        check_limit(self._name, copied_bytes, _MAX_COPIED_BYTES, "bytes of text in repeated cells")
        # The library aborts the process when memory runs out. Allocating about as much here raises MemoryError instead.
        bytes(64 * max_cells + 4 * copied_bytes + 5 * sum(map(len, (*sheets, *self._shared_parts.values()))))

        try:
            book = python_calamine.load_workbook(self._build_package(sheets))
            return [
                self._read_rows(book.get_sheet_by_index(index, load_merged_cells=True)) for index in range(len(sheets))
            ]
        except BaseException as error:
            # The exception class of a Rust panic cannot be imported.
            if not isinstance(error, python_calamine.CalamineError) and type(error).__name__ != "PanicException":
                raise
            raise UnreadableRegister(f"{self._name} is damaged: {truncate(str(error))}", _SAVE_AS_CSV) from None

    def _count_spanned_cells(self, sheet: bytes) -> int:
        """Count the cells of the rectangle around all values, which the library allocates."""
        width = max(map(_parse_column_letters, set(_COLUMN.findall(sheet))), default=0)
        height = max(map(int, set(_ROW.findall(sheet))), default=0)
        if not width:  # cell references are optional
            self._check_height(sheet.count(b"row>") // 2)
            rows = _ROW_END.split(sheet)
            width = max(row.count(b"<c") + row.count(b":c") for row in rows)
            height = len(rows)
        self._check_height(height)
        return width * height

    def _check_height(self, height: int) -> None:
        """Refuse a sheet that has too many rows wherever its header is."""
        check_limit(
            self._name, height - MAX_TITLE_ROWS - 1, MAX_RECORDS, "rows, with the empty ones above its last value"
        )

    def _count_copied_bytes(self, sheet: bytes) -> int:
        """Count the bytes of long shared strings, which the library copies into each further cell that uses them."""
        sizes = self._shared_string_sizes
        uses = Counter(map(int, _SHARED_STRING_INDEX.findall(sheet)))
        return sum(
            sizes[index] * (count - 1) for index, count in uses.items() if index < len(sizes) and sizes[index] > 100
        )

    def _build_package(self, sheets: Sequence[bytes]) -> io.BytesIO:
        """Build a minimal .xlsx file from these sheets and the shared parts."""

        def format_relationships(kind: str, targets: Sequence[str]) -> str:
            elements = (
                f'<Relationship Id="{target}" Type="{_RELATIONS}/{kind}" Target="{target}"/>' for target in targets
            )
            return f"<Relationships>{''.join(elements)}</Relationships>"

        paths = [f"worksheets/{index}.xml" for index in range(len(sheets))]
        sheet_elements = "".join(f'<sheet name="{index}" r:id="{path}"/>' for index, path in enumerate(paths))
        book = f'<workbookPr date1904="{self.uses_1904_dates:d}"/><sheets>{sheet_elements}</sheets>'

        buffer = io.BytesIO()
        with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as package:
            package.writestr("_rels/.rels", format_relationships("officeDocument", ["xl/workbook.xml"]))
            package.writestr("xl/_rels/workbook.xml.rels", format_relationships("worksheet", paths))
            package.writestr("xl/workbook.xml", f'<workbook xmlns:r="{_RELATIONS}">{book}</workbook>')
            for kind, raw in self._shared_parts.items():
                package.writestr(f"xl/{kind}.xml", raw, zipfile.ZIP_STORED)
            for path, raw in zip(paths, sheets, strict=True):
                package.writestr(f"xl/{path}", self._embed_styles(self._errors_to_text(raw)))
        buffer.seek(0)
        return buffer

    def _errors_to_text(self, sheet: bytes) -> bytes:
        """Turn errors such as `#REF!`, and formulas without a saved value, into text. The library would drop them."""

        def mark_if_unsaved(cell: re.Match[bytes]) -> bytes:
            prefix, attributes, value = cell.groups(b"")
            # Programs that cannot calculate write 0, and ask Excel to calculate when it opens the file.
            is_zero = b">0<" in value
            is_saved = not self._awaits_calculation if is_zero else value and b"str" in attributes
            if is_saved:
                return cell[0]
            reference = b"".join(_CELL_REFERENCE.findall(attributes))
            marker = UNSAVED_FORMULA.encode()
            return b'<%bc%b t="str"><%bv>%b</%bv></%bc>' % (prefix, reference, prefix, marker, prefix, prefix)

        sheet = _ERROR.sub(b't="str"', sheet)
        return _FORMULA.sub(mark_if_unsaved, sheet) if b"<f" in sheet or b":f>" in sheet else sheet

    def _embed_styles(self, sheet: bytes) -> bytes:
        """Turn each formatted number into a text that includes its style, because the library drops formats."""

        def embed_style(cell: re.Match[bytes]) -> bytes:
            prefix, style, attributes, number = cell.groups()
            if style.decode() not in self._formats:
                return cell[0]
            reference = b"".join(_CELL_REFERENCE.findall(attributes))
            text = f"{float(number):.15g}{_STYLE_SEPARATOR}".encode() + style
            return b'<%bc%b t="str"><%bv>%b' % (prefix, reference, prefix, text)

        if self._formats:
            sheet = _NUMBER_WITH_STYLE.sub(embed_style, sheet)
        # No date is negative, and the library panics at one that is far below zero.
        return _STYLE_OF_NEGATIVE.sub(b"", sheet) if b"v>-" in sheet else sheet

    def _attach_format(self, text: str) -> str:
        value, _, style = text.partition(_STYLE_SEPARATOR)
        return FormattedCell(value, self._formats[style]) if style in self._formats else text

    def _read_rows(self, sheet: CalamineSheet) -> list[TableRow]:
        if sheet.start is None or sheet.end is None:
            return []
        _, left = sheet.start
        bottom, _ = sheet.end
        check_limit(self._name, (bottom + 1) * sheet.width, MAX_TOTAL_CELLS, _SPANNED_CELLS)
        self._check_height(bottom + 1)

        grid = [list(map(_format_cell, row)) for row in sheet.iter_rows()]
        if self._formats:
            for row in grid:
                row[:] = [self._attach_format(text) if _STYLE_SEPARATOR in text else text for text in row]

        merged_ranges = [
            (first_row, min(last_row, bottom), column - left)
            for (first_row, column), (last_row, _) in sheet.merged_cell_ranges or ()
            if first_row < min(last_row, bottom) and 0 <= column - left < sheet.width
        ]
        merged_count = sum(last_row - first_row for first_row, last_row, _ in merged_ranges)
        check_limit(self._name, merged_count, MAX_TOTAL_CELLS, "merged cells")
        for first_row, last_row, column in merged_ranges:
            for row in grid[first_row + 1 : last_row + 1]:
                row[column] = grid[first_row][column]

        rows = []
        for number, cells in enumerate(grid, 1):
            while cells and not cells[-1]:
                cells.pop()
            if cells:
                rows.append(TableRow(number, tuple(cells), number))
            cells.clear()
        return rows


@lru_cache(maxsize=1 << 14, typed=True)
def _format_cell(value: object) -> str:
    """Convert a cell's value to text. The library returns day 0 of a workbook as the time 00:00."""
    if isinstance(value, str):
        return value.replace("\r\n", "\n").strip()
    if isinstance(value, bool):
        return str(value).upper()
    if isinstance(value, int | float):
        return f"{value:.15g}" if isinstance(value, float) else str(value)
    return FormattedCell("0" if value == time() else str(value), DATE_FORMAT if isinstance(value, date) else "")


def _remove_empty_cells(sheet: bytes) -> bytes:
    """Remove the cells that have only a format. Keep those that give a cell without a reference its column."""
    return _EMPTY_CELLS.sub(lambda cells: cells[0] if cells[1] else b"", sheet)


def _truncate_sheet(sheet: bytes, size_bytes: int) -> bytes:
    """Cut a sheet's XML after the last row that ends within `size_bytes`."""
    if len(sheet) <= size_bytes:
        return sheet
    row_ends = [match.end() for match in _ROW_END.finditer(sheet, 0, size_bytes)]
    prefix = re.search(rb"<((?:\w++:)?)sheetData", sheet[:size_bytes])
    return sheet[: row_ends[-1]] + b"</%bsheetData>" % prefix[1] if row_ends and prefix else _EMPTY_SHEET


def _parse_column_letters(letters: bytes) -> int:
    return sum((letter - ord("@")) * 26**position for position, letter in enumerate(reversed(letters[:4].upper())))


def _ignore(_text: str) -> None:
    """Ignore an end tag or a text: only attributes are needed."""
