"""The sheets of an Excel workbook (.xlsx, ECMA-376) as rows of text. `python-calamine` reads the cells.

The library gets a package of our own making, which holds only parts that were counted and checked here. A cell has the
value that Excel shows: a number has 15 digits, a formula its saved value, and a merged cell fills each of its rows.
A number with a format, a date and a time are `Formatted`.
"""

import io
import posixpath
import re
import zipfile
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date, time
from functools import lru_cache
from typing import TYPE_CHECKING, Final

from ipchain.problems import truncate
from ipchain.register_files.cells import UNSAVED_FORMULA
from ipchain.register_files.delimited import MOST_TITLE_ROWS, TableRow
from ipchain.register_files.number_formats import BUILT_IN, DATE, Formatted, is_for_numbers
from ipchain.register_files.records import MOST_BYTES, MOST_CELLS, MOST_ROWS, UnreadableRegister
from ipchain.register_files.safe_xml import parse_xml

if TYPE_CHECKING:
    from python_calamine import CalamineSheet

_SAVE: Final = "save the table as 'CSV UTF-8'"
_MOST_SHEETS: Final = 100
_MOST_TAGS: Final = {"sharedStrings": 10_000_000, "styles": 1_000_000}
"""The parts that all sheets share."""
_TOP_BYTES: Final = 4 << 20
"""Of all sheets together: the part in which a header and a first record must stand."""
_RELATIONS: Final = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"

_NO_CELLS: Final = b"<sheetData></sheetData>"

_VALUE: Final = re.compile(rb"</(?:\w++:)?(?:v|is)>")
_ROW_END: Final = re.compile(rb"</(?:\w++:)?row>")
_NOT_EMPTY: Final = rb"""["'](?!(?: s="\d++")?/>)"""
_COLUMN: Final = re.compile(rb"""r=(?<!\wr=)["']([A-Za-z]++)\d*+""" + _NOT_EMPTY)
_ROW: Final = re.compile(rb"""r=(?<!\wr=)["'][A-Za-z]++(\d{1,9}+)""" + _NOT_EMPTY)
_SHARED: Final = re.compile(rb"""t=["']s["'][^<>]*+>\s*+<(?:\w++:)?v>(\d{1,9})<""")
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
_PLACE: Final = re.compile(rb"""\sr=["']\w++["']""")
_BEFORE_STYLE: Final = "\ufdd0"
"""Between a value and its style, in a text for the library. Unicode keeps this code for a program's own use."""
_LONGEST_FORMAT: Final = 255


class Workbook:
    """A workbook, from its parts by name; in the `old_reading`, numbers have no format. Raises UnreadableRegister."""

    def __init__(self, name: str, parts: Mapping[str, bytes], *, old_reading: bool = False) -> None:
        self._name = name
        self._parts = {path.casefold(): raw for path, raw in parts.items()}
        book = self._elements("xl/workbook.xml")
        links = [one for _, one in self._elements("xl/_rels/workbook.xml.rels")]
        paths = {one.get("Id"): posixpath.normpath(posixpath.join("/xl", one.get("Target", "")))[1:] for one in links}
        by_type = {one.get("Type", "").rpartition("/")[2]: paths[one.get("Id")] for one in links}
        self._shared = {kind: raw for kind in _MOST_TAGS if (raw := self._part(by_type.get(kind, f"xl/{kind}.xml")))}
        self._titles = {
            paths.get(next((value for key, value in one.items() if key.endswith(":id")), ""), ""): one.get("name", "")
            for tag, one in book
            if tag == "sheet" and one.get("state", "visible") == "visible"
        }
        if len(self._titles) > _MOST_SHEETS or not all(path.casefold() in self._parts for path in self._titles):
            raise UnreadableRegister(f"{name} lacks a sheet that it names, or has more than {_MOST_SHEETS}", _SAVE)
        if any(len(raw) > MOST_BYTES // 3 or raw.count(b"<") > _MOST_TAGS[kind] for kind, raw in self._shared.items()):
            raise UnreadableRegister(f"{name} has too many texts or styles", _SAVE)
        self.counts_from_1904: Final = any(one.get("date1904") in {"1", "true"} for _, one in book)
        self._awaits_calculation = any(one.get("fullCalcOnLoad") in {"1", "true"} for _, one in book)
        texts = self._shared.get("sharedStrings", b"")
        tag = re.search(rb"<(?:\w++:)?si\b", texts[:100_000])
        self._text_sizes = list(map(len, texts.split(tag[0] if tag else b"<si")))[1:]
        self._formats = {} if old_reading else self._number_formats()

    def sheets(self, has_records: Callable[[Sequence[TableRow]], bool]) -> Iterator[tuple[str, list[TableRow]]]:
        """Each visible sheet with its rows that are not empty; only its top, unless that `has_records`."""
        # A sheet that holds a chart has no cells.
        wholes = [raw if b"sheetData" in raw else _NO_CELLS for raw in map(self._part, self._titles)]
        tops = [_top(whole, _TOP_BYTES // len(wholes)) for whole in wholes]
        rows = self._read(tops)
        longer = [at for at, top in enumerate(tops) if top is not wholes[at] and has_records(rows[at])]
        for at, top in enumerate(tops):
            if at not in longer and len(rows[at]) <= MOST_TITLE_ROWS and _VALUE.search(wholes[at], len(top)):
                said = f"{self._name} has cells far below the top of a sheet, and no record above them"
                raise UnreadableRegister(said, "delete the empty rows")
        for at, whole in zip(longer, self._read([wholes[at] for at in longer]), strict=True):
            rows[at] = whole
        for title, found in zip(self._titles.values(), rows, strict=True):
            yield (f"{self._name}/{truncate(title)}" if len(rows) > 1 else self._name), found

    def title_of(self, sheet: str) -> str:
        """The title of a sheet that `sheets` has named. The name of the only sheet is that of the file."""
        return sheet[len(self._name) + 1 :] or next(iter(self._titles.values()))

    def _part(self, path: str) -> bytes:
        raw = self._parts.get(path.casefold(), b"")
        if raw.startswith((b"\xff\xfe", b"\xfe\xff")):
            raw = re.sub(r"\A<\?xml[^>]*>", "", raw.decode("utf-16", "replace")).encode()
        if b"<!DOCTYPE" in raw:
            raise UnreadableRegister(f"{self._name} has a document type, which can hold an entity of its own", _SAVE)
        return raw

    def _elements(self, path: str) -> list[tuple[str, dict[str, str]]]:
        raw = self._part(path) or b"<none/>"
        if len(raw) > 4 << 20:
            raise UnreadableRegister(f"{self._name} has a table of contents of more than 4 MiB", _SAVE)
        found: list[tuple[str, dict[str, str]]] = []
        parse_xml(self._name, raw, lambda tag, said: found.append((tag.rpartition(":")[2], said)), _skip, _skip)
        return found

    def _number_formats(self) -> dict[str, str]:
        """The format of each style that has one for numbers; empty if it is not known."""
        codes, styles, path = dict(BUILT_IN), [], [""]

        def start(tag: str, said: dict[str, str]) -> None:
            path.append(tag.rpartition(":")[2])
            if path[-2:] == ["numFmts", "numFmt"]:
                codes[said.get("numFmtId", "")] = said.get("formatCode", "")[:_LONGEST_FORMAT]
            elif path[-2:] == ["cellXfs", "xf"]:
                styles.append(said.get("numFmtId", "0"))

        def end(_tag: str) -> None:
            path.pop()

        parse_xml(self._name, self._shared.get("styles", b"<none/>"), start, end, _skip)
        kept = {key: code for key in set(styles) if is_for_numbers(code := codes.get(key, ""))}
        return {str(at): kept[key] for at, key in enumerate(styles) if key in kept}

    def _read(self, sheets: Sequence[bytes]) -> list[list[TableRow]]:
        if not sheets:
            return []
        import python_calamine  # noqa: PLC0415 - only who reads a workbook loads it

        cells = sum(map(self._cells_at_most, sheets))
        self._check_size(cells > MOST_CELLS)
        # Without memory the library aborts the process. So ask for about as much here, which raises MemoryError.
        bytes(64 * cells + 5 * sum(map(len, (*sheets, *self._shared.values()))))
        try:
            book = python_calamine.load_workbook(self._package(sheets))
            return [self._rows(book.get_sheet_by_index(at)) for at in range(len(sheets))]
        except BaseException as error:
            # A panic of the library has no class that can be imported.
            if not isinstance(error, python_calamine.CalamineError) and type(error).__name__ != "PanicException":
                raise
            raise UnreadableRegister(f"{self._name} is damaged: {truncate(str(error))}", _SAVE) from None

    def _cells_at_most(self, sheet: bytes) -> int:
        """The library fills the rectangle around all cells, and copies a shared text into each cell that uses it."""
        width = max(map(_column_number, set(_COLUMN.findall(sheet))), default=0)
        height = max(map(int, set(_ROW.findall(sheet))), default=0)
        if not width:  # cells need not state their places
            self._check_size(sheet.count(b"row>") > 2 * MOST_ROWS)
            rows = _ROW_END.split(sheet)
            width, height = max(row.count(b"<c") + row.count(b":c") for row in rows), len(rows)
        sizes, uses = self._text_sizes, Counter(map(int, _SHARED.findall(sheet)))
        copied = sum(sizes[at] * count for at, count in uses.items() if at < len(sizes) and sizes[at] > 100)
        return width * height + copied // 16

    def _package(self, sheets: Sequence[bytes]) -> io.BytesIO:
        def links(kind: str, targets: Sequence[str]) -> str:
            each = (f'<Relationship Id="{one}" Type="{_RELATIONS}/{kind}" Target="{one}"/>' for one in targets)
            return f"<Relationships>{''.join(each)}</Relationships>"

        paths = [f"worksheets/{at}.xml" for at in range(len(sheets))]
        listed = "".join(f'<sheet name="{at}" r:id="{path}"/>' for at, path in enumerate(paths))
        book = f'<workbookPr date1904="{self.counts_from_1904:d}"/><sheets>{listed}</sheets>'
        packed = io.BytesIO()
        with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as package:
            package.writestr("_rels/.rels", links("officeDocument", ["xl/workbook.xml"]))
            package.writestr("xl/_rels/workbook.xml.rels", links("worksheet", paths))
            package.writestr("xl/workbook.xml", f'<workbook xmlns:r="{_RELATIONS}">{book}</workbook>')
            for kind, raw in self._shared.items():
                package.writestr(f"xl/{kind}.xml", raw, zipfile.ZIP_STORED)
            for path, raw in zip(paths, sheets, strict=True):
                package.writestr(f"xl/{path}", self._with_styles_as_text(self._with_faults_as_text(raw)))
        packed.seek(0)
        return packed

    def _with_faults_as_text(self, sheet: bytes) -> bytes:
        """The library would give an error such as `#REF!`, and a formula without a value, as an empty cell."""

        def unsaved(cell: re.Match[bytes]) -> bytes:
            tag, attributes, value = cell.groups(b"")
            # Programs that cannot calculate write 0, and ask Excel to calculate when it opens the file.
            is_saved = not self._awaits_calculation if b">0<" in value else value and b"str" in attributes
            place = b"".join(_PLACE.findall(attributes))
            marked = b'<%bc%b t="str"><%bv>%b</%bv></%bc>' % (tag, place, tag, UNSAVED_FORMULA.encode(), tag, tag)
            return cell[0] if is_saved else marked

        sheet = _ERROR.sub(b't="str"', sheet)
        return _FORMULA.sub(unsaved, sheet) if b"<f" in sheet or b":f>" in sheet else sheet

    def _with_styles_as_text(self, sheet: bytes) -> bytes:
        """The library would give a number without its format."""

        def marked(cell: re.Match[bytes]) -> bytes:
            tag, style, attributes, number = cell.groups()
            if style.decode() not in self._formats:
                return cell[0]
            text = f"{float(number):.15g}{_BEFORE_STYLE}".encode() + style
            return b'<%bc%b t="str"><%bv>%b' % (tag, b"".join(_PLACE.findall(attributes)), tag, text)

        sheet = _NUMBER_WITH_STYLE.sub(marked, sheet) if self._formats else sheet
        # No date is negative, and the library panics at one that is far below zero.
        return _STYLE_OF_NEGATIVE.sub(b"", sheet) if b"v>-" in sheet else sheet

    def _formatted(self, text: str) -> str:
        value, _, style = text.partition(_BEFORE_STYLE)
        return Formatted(value, self._formats[style]) if style in self._formats else text

    def _rows(self, sheet: "CalamineSheet") -> list[TableRow]:
        if sheet.start is None or sheet.end is None:
            return []
        left, bottom = sheet.start[1], sheet.end[0]
        self._check_size(bottom >= MOST_ROWS or (bottom + 1) * sheet.width > MOST_CELLS)
        grid = [list(map(_text, row)) for row in sheet.iter_rows()]
        for row in grid if self._formats else ():
            row[:] = [self._formatted(text) if _BEFORE_STYLE in text else text for text in row]
        merged = [
            (top, min(last, bottom), column - left)
            for (top, column), (last, _) in sheet.merged_cell_ranges or ()
            if top < min(last, bottom) and 0 <= column - left < sheet.width
        ]
        self._check_size(sum(last - top for top, last, _ in merged) > MOST_CELLS)
        for top, last, column in merged:
            for row in grid[top + 1 : last + 1]:
                row[column] = grid[top][column]
        rows = []
        for number, cells in enumerate(grid, 1):
            while cells and not cells[-1]:
                cells.pop()
            if cells:
                rows.append(TableRow(number, tuple(cells), number))
            cells.clear()
        return rows

    def _check_size(self, is_beyond: bool) -> None:  # noqa: FBT001 - the condition is the only argument
        if is_beyond:
            said = f"{self._name} has more than {MOST_ROWS:,} rows or {MOST_CELLS:,} cells"
            raise UnreadableRegister(said, "take a part of the register")


@lru_cache(maxsize=1 << 14, typed=True)
def _text(value: object) -> str:
    """The value of a cell as text. The day 0 of a workbook comes as midnight."""
    if isinstance(value, str):
        return value.replace("\r\n", "\n").strip()
    if isinstance(value, bool):
        return str(value).upper()
    if isinstance(value, int | float):
        return f"{value:.15g}" if isinstance(value, float) else str(value)
    return Formatted("0" if value == time() else str(value), DATE if isinstance(value, date) else "")


def _top(sheet: bytes, size_bytes: int) -> bytes:
    """The sheet with the rows that end within this size."""
    if len(sheet) <= size_bytes:
        return sheet
    ends = [found.end() for found in _ROW_END.finditer(sheet, 0, size_bytes)]
    prefix = re.search(rb"<((?:\w++:)?)sheetData", sheet[:size_bytes])
    return sheet[: ends[-1]] + b"</%bsheetData>" % prefix[1] if ends and prefix else _NO_CELLS


def _column_number(letters: bytes) -> int:
    return sum((letter - ord("@")) * 26**place for place, letter in enumerate(reversed(letters[:4].upper())))


def _skip(_text: str) -> None:
    """Only attributes count."""
