"""Reads a register exported as a table: finds the header, maps each column to a field, and turns rows into records.

`delimited` splits text into cells, and `columns` lists the usual column headings. With `Hints.old_reading`, a table is
read as version 0.2 read it, so that old runs can be reproduced.
"""

import json
import re
from collections import Counter
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import suppress
from functools import partial
from itertools import combinations, compress, islice, zip_longest
from operator import itemgetter
from typing import Final

from ipchain.foundation.suggestions import format_short_list
from ipchain.problems import Problem, ScenarioError, truncate
from ipchain.register_files.cells import (
    UNSAVED_FORMULA,
    is_blank,
    is_no_party,
    is_placeholder,
    parse_right_number,
    parse_yes_or_no,
    unescape_entities,
)
from ipchain.register_files.columns import (
    CONTEXT_DEPENDENT_NAMES,
    DATE_FIELDS,
    LIST_FIELDS,
    POSSIBLE_DATE_FIELDS,
    ColumnMeaning,
    find_column_meaning,
    normalise_words,
)
from ipchain.register_files.dates import convert_1904_serial
from ipchain.register_files.delimited import MAX_TITLE_ROWS, DelimitedTable, TableRow, read_table
from ipchain.register_files.guessing import may_hold_field
from ipchain.register_files.number_formats import apply_number_formats
from ipchain.register_files.office_names import is_office
from ipchain.register_files.parties import PartyColumnReader, takes_first_name
from ipchain.register_files.paths import split_alternatives
from ipchain.register_files.publications import holds_kind_codes
from ipchain.register_files.records import (
    DAY_FIRST,
    MAX_RECORDS,
    MAX_SAMPLE_VALUES,
    MAX_TABLES,
    MAX_TOTAL_CELLS,
    MAX_TOTAL_LINES,
    MONTH_FIRST,
    VALUE_SEPARATOR,
    Fields,
    Hints,
    InvalidField,
    RegisterRow,
    RegisterSheet,
    Skipped,
    UnreadableRegister,
    check_limit,
)
from ipchain.register_files.statuses import (
    NOT_IN_FORCE,
    is_dead_status,
    is_ended_state,
    parse_right_kind,
    parse_status,
)
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.office_law.legal_profile import Kind

_ENCODINGS_BEFORE_0_4: Final = (
    "windows-1252", "gb18030", "windows-1251", "cp932", "cp949", "big5", "koi8-r", "mac-roman", "cp850",
)  # fmt: skip
_NUMBER_FIELDS: Final = frozenset({"number", "registration_number", "number or words"})
_GENERIC_NUMBER: Final = ColumnMeaning("number", 2)
_GENERIC_COUNTRY: Final = ColumnMeaning("country", 1)
_MAX_COMPARED_OWNER_COLUMNS: Final = 20
_SMALL_SAMPLE: Final = 20
"""This many pairs of values are too few to show that two columns differ."""
_NUMBERED_HEADING: Final = re.compile(r"(.*?\D)[ _.-]*0?(\d\d?)")
_TOTAL_WORD: Final = re.compile(r"(?:grand |sub ?)?(?:totale?s?|sum|summe|gesamt|count|итого|всего|合计|总计|合計)")
_TOTAL_ROW: Final = re.compile(_TOTAL_WORD.pattern + r"(?: [^\W\d]+)?(?: \d+)*(?: [^\W\d]+)?")
_OWNER_WORDS: Final = re.compile(r"owner|holder|applicant|proprietor|titul|inhaber|deposant", re.IGNORECASE)
_MARK_WORDS: Final = re.compile(r"mar(?:k|que|ca)|brand|nice|\bwords?\b|figurative", re.IGNORECASE)
_DESIGN_NUMBER_HEADING: Final = re.compile(r"design (?:number|no|nr|id|identifier)")
_BOTH_NUMBERS: Final = re.compile(r"(登録\d+)\s*[(\uff08](\w願[\w-]+)[)\uff09]")
"""The JPO's search writes the registration and the application into one cell."""
_PLAIN_NUMBER: Final = re.compile(r"[A-Z]{0,4}([\d /-]+)")
_SAMPLE_ROWS: Final = 500
_SURVEYED_FIELDS: Final = frozenset({"status", "kind", "office", "country", "territory"})
_PATENT_WORD: Final = re.compile("patent|brevet|патент|专利|特許")
KIND_REMEDY: Final = f"set 'kind: KIND' with {format_short_list(kind.value for kind in Kind)}"

_MAX_COLUMNS: Final = 1_000


class MissingHeader(UnreadableRegister):
    """No row of the file is a register's header. `sheet` is the table read with its first widest row as the header."""

    sheet: RegisterSheet | None = None
    likely_header: TableRow | None = None
    """That row, unless it has a number or a date, like a record."""

    def skip_file(self, name: str) -> Skipped:
        """Return the entry for this file among others that can be read."""
        return Skipped(name, 0, "no register", self.message.removeprefix(name).lstrip(": "))


class TableSizeLimit:
    """Enforces the limits on the tables of one register, before their rows are read. Raises UnreadableRegister."""

    def __init__(self) -> None:
        self._counts: Counter[str] = Counter()
        self._rows_by_header: Counter[tuple[str, ...]] = Counter()

    def add_table(self, name: str) -> None:
        """Count a text file or a worksheet."""
        self._add(name, 1, MAX_TABLES, "tables")

    def add_worksheet(self, name: str, header: TableRow, rows: Sequence[TableRow]) -> None:
        """Count the rows below the header, and their cells."""
        self._add_rows(name, header, len(rows))
        self._add(name, sum(len(row.cells) for row in rows), MAX_TOTAL_CELLS, "cells")

    def add_text(self, name: str, text: str, separator: str, top_rows: Sequence[TableRow]) -> None:
        """Count the lines and cells of delimited text, and the rows with content below `top_rows`."""
        self._add(name, text.count("\n"), MAX_TOTAL_LINES, "lines")

        delimiter = re.escape(separator)
        quoted_cell = rf'"(?<![^{delimiter}\n ]")[^"]*+(?:""[^"]*+)*+"(?![^{delimiter}\n ])'
        empty_cells = rf'(?:[\s{delimiter}]|""(?!"))*+'
        rows = re.finditer(rf'{empty_cells}(?:\Z()|[^\n"]*+(?:(?:{quoted_cell}|")[^\n"]*+)*+)', text)
        row_count = sum(row[1] is None for row in islice(rows, len(top_rows) + MAX_RECORDS + 1))
        self._add_rows(name, top_rows[-1], row_count - len(top_rows))

        outline = re.sub(quoted_cell, "", text, count=MAX_TOTAL_CELLS)
        self._add(name, row_count + outline.count(separator), MAX_TOTAL_CELLS, "cells")

    def _add_rows(self, name: str, header: TableRow, count: int) -> None:
        """Files with the same header are parts of one table. Others may describe the same records, such as owners."""
        self._rows_by_header[header.cells] += count
        check_limit(name, self._rows_by_header[header.cells], MAX_RECORDS, "rows in one table")

    def _add(self, name: str, count: int, limit: int, unit: str) -> None:
        self._counts[unit] += count
        check_limit(name, self._counts[unit], limit, unit)


def read_delimited_sheet(name: str, raw: bytes, hints: Hints, size_limit: TableSizeLimit) -> RegisterSheet:
    """Read delimited text. Raises UnreadableRegister."""
    check_size = partial(size_limit.add_text, name)
    header_tests = _build_header_tests(hints)

    def build_error(lines: Sequence[str]) -> MissingHeader:
        rows: Sequence[TableRow] = ()
        with suppress(ScenarioError):
            top = "\n".join(lines[:_SAMPLE_ROWS]).encode()
            table = read_table(top, name, _may_be_header, allow_stray_quotes=True)
            rows = (table.header, *table.rows) if table.separator != " " else ()
        first_line = next(filter(str.strip, lines), "")
        return _build_no_header_error(name, first_line, rows, hints)

    try:
        table = read_table(
            raw, name, *header_tests, allow_stray_quotes=True, old_reading=hints.old_reading, check_size=check_size
        )
    except ScenarioError as error:
        problem = error.problems[0]
        if problem.code == "E203":  # no row passed a header test
            raise build_error(problem.spot.source.lines) from None
        raise build_syntax_error(name, problem) from None

    if table.separator == " " and not hints.old_reading:
        other_separators = re.findall(r"[,;|](?! )", "".join(table.header.cells))
        if len(other_separators) > 1:  # the row was split at the wrong separator
            raise build_error(table.source.lines)

    sheet = _build_sheet(name, table.header, table.rows, hints, find_misaligned_rows(table))
    if not hints.old_reading:
        sheet.notes[:0] = islice(_describe_quoted_records(name, table, sheet.field_by_column), 1)
    sheet.skipped[:0] = skip_title_rows(name, table.title_rows, table.header)
    return sheet


def _describe_quoted_records(name: str, table: DelimitedTable, field_by_column: dict[str, str]) -> Iterator[str]:
    """Yield a note on each line in a quoted cell that could be a record: two stray quotes can make valid CSV."""
    header = table.header
    columns = [index for index, cell in enumerate(header.cells) if field_by_column.get(cell) in _NUMBER_FIELDS]
    for row in table.rows:
        line_count = "".join(row.cells).count("\n")
        for line in table.source.lines[row.line_number : row.line_number + line_count]:
            cells = line.split(table.separator)
            is_as_wide = len(cells) >= header.raw_cell_count
            if is_as_wide and any(_PLAIN_NUMBER.fullmatch(cells[column].strip()) for column in columns):
                yield (
                    f"{name}, row {row.row_number}: the line '{truncate(line)}' is read as part of a quoted cell; "
                    "if it is a record, remove the quote that opens the cell"
                )


def build_syntax_error(name: str, problem: Problem) -> UnreadableRegister:
    """Build the error for a file that is not valid delimited text."""
    remedy = problem.note or "save the table as 'CSV UTF-8' or .xlsx"
    location = f"{name}, line {problem.line}" if problem.spot.source.lines else name
    return UnreadableRegister(f"{location}: {problem.message}", remedy)


def read_workbook_sheet(
    name: str, rows: Sequence[TableRow], hints: Hints, size_limit: TableSizeLimit, *, counts_from_1904: bool = False
) -> RegisterSheet:
    """Read a sheet of a workbook, which may use Excel's 1904 date system. Raises UnreadableRegister."""
    header_index = _find_header_index(rows, hints)
    if header_index is None:
        first_line = ", ".join(rows[0].cells) if rows else ""
        raise _build_no_header_error(name, first_line, rows, hints)

    header = rows[header_index]
    body = [row for row in rows[header_index:] if row.cells != header.cells]
    if body and _continues_header(header, body[0]):
        header = _join_header_rows(header, body[0])
        body = body[1:]

    size_limit.add_worksheet(name, header, body)
    sheet = _build_sheet(name, header, body, hints, {})
    if not hints.old_reading:
        # Whether a cell's number format applies depends on its field, so the sheet may have to be built twice.
        displayed_rows, notes = apply_number_formats(name, header, body, sheet.field_by_column)
        if displayed_rows != body:
            sheet = _build_sheet(name, header, displayed_rows, hints, {})
        sheet.notes[:0] = notes
    sheet.skipped[:0] = skip_title_rows(name, rows[:header_index], header)

    for row in sheet.rows:
        # Results hold only plain strings, so a `Formatted` cell must not reach them.
        row.fields = {field: str(text) for field, text in row.fields.items()}
        if counts_from_1904:
            row.fields |= {
                field: convert_1904_serial(row.fields[field]) for field in POSSIBLE_DATE_FIELDS if field in row.fields
            }
    return sheet


def has_records(hints: Hints, rows: Sequence[TableRow]) -> bool:
    """Return whether the first rows contain a header, with a record below it."""
    header_index = _find_header_index(rows, hints)
    if header_index is None:
        return False
    header = rows[header_index]
    return any(row.cells != header.cells and not is_total_or_remark(row) for row in rows[header_index:])


def _find_header_index(rows: Sequence[TableRow], hints: Hints) -> int | None:
    top_rows = rows[: MAX_TITLE_ROWS + 1]
    for is_header in _build_header_tests(hints):
        for index, row in enumerate(top_rows):
            if is_header(row.cells):
                return index
    return None


def _continues_header(header: TableRow, below: TableRow) -> bool:
    """Return whether the row below belongs to the header: it shares a merged cell with it, and has no digits."""
    is_merged = any(cell and cell == below.get_cell(column) for column, cell in enumerate(header.cells))
    return is_merged and not any(re.search(r"\d", cell) for cell in below.cells)


def _join_header_rows(upper: TableRow, lower: TableRow) -> TableRow:
    """Join a header of two rows with merged cells, such as `Owner` above `Name` and `Country`."""
    headings = []
    group = ""
    for above, below in zip_longest(upper.cells, lower.cells, fillvalue=""):
        group = above or group
        combined = f"{group} {below}"
        if below in {"", above}:
            headings.append(above)
        elif find_column_meaning(combined) or find_column_meaning(group):
            headings.append(combined)
        else:
            headings.append(below)
    return lower._replace(cells=tuple(headings))


def _may_be_header(cells: Sequence[str]) -> bool:
    return len(cells) > 2 and not re.search(r"\d{4}", " ".join(cells))


def _build_no_header_error(name: str, first_line: str, rows: Sequence[TableRow], hints: Hints) -> MissingHeader:
    if not first_line:
        return MissingHeader(f"{name} is empty", "export the register again")
    message = f"{name}: no row names the columns of a register; it begins with '{truncate(first_line, 100)}'"
    error = MissingHeader(message, f"{_suggest_mapping('number')}, or add a row of names if the table has none")
    if rows[1:]:
        header_index = rows.index(max(rows[:MAX_TITLE_ROWS], key=lambda row: len(row.cells)))
        if not any(map(_PLAIN_NUMBER.fullmatch, rows[header_index].cells)):
            error.likely_header = rows[header_index]
        with suppress(UnreadableRegister):
            error.sheet = _build_sheet(name, rows[header_index], rows[header_index + 1 : _SAMPLE_ROWS], hints, {})
    return error


def _map_user_columns(hints: Hints) -> dict[str, ColumnMeaning]:
    """Return the meanings that the user gave to columns, by normalised heading. Their negative ranks always win."""
    return {
        normalise_words(name): ColumnMeaning(field, min(rank - 100, -1))
        for field, column in hints.columns
        for rank, name in ((0, column), *enumerate(split_alternatives(column)))
    }


def quote_for_scenario(text: str, max_length: int = 200) -> str:
    """Quote a user's text for a suggested remedy, so that it can be copied into a scenario."""
    return json.dumps(text[:max_length], ensure_ascii=not text.isprintable())


def require_supported_kind(word: str, kind: Kind | None, law: OfficeLaw, office: str) -> Kind:
    """Return the kind that was parsed from `word`. Raises InvalidField if there is none, or the office lacks it."""
    if not word:
        raise InvalidField("kind", word, "nothing shows the kind of right", KIND_REMEDY)
    if kind is None:
        choices = format_short_list(choice.value for choice in Kind)
        remedy = f"set 'kinds: {{{quote_for_scenario(word)}: KIND}}' with {choices}"
        raise InvalidField("kind", word, "unknown kind of right", remedy)
    if law.check_kind(kind):
        reason = f"ipchain does not know the law that {office or 'the office'} applies to this kind of right"
        raise InvalidField("kind", word, reason, "remove the row")
    return kind


def _suggest_mapping(field: str, column: str = "") -> str:
    quoted_column = quote_for_scenario(column) if column else "NAME"
    return f"name the column with 'columns: {{{field}: {quoted_column}}}'"


def _build_header_tests(hints: Hints) -> tuple[Callable[[Sequence[str]], bool], ...]:
    """Return the tests that recognise a header row, the most reliable first."""
    user_columns = _map_user_columns(hints)

    def find_known_fields(cells: Sequence[str]) -> set[str]:
        if any(re.match(r"\D{0,4}\d{6}", cell) for cell in cells[:5]):
            return set()  # a record, whose words may look like headings
        if not hints.old_reading and any(re.search(r'\d{6}"?[,;]', cell[:200]) for cell in cells[:_MAX_COLUMNS]):
            return set()  # a record that was split at the wrong separator
        headings = (cell for cell in cells[:_MAX_COLUMNS] if len(cell) < 200)
        meanings = (user_columns.get(normalise_words(heading)) or find_column_meaning(heading) for heading in headings)
        return {meaning.field for meaning in meanings if meaning}

    def has_number_and_known_field(cells: Sequence[str]) -> bool:
        fields = find_known_fields(cells)
        return len(fields) > 1 and not _NUMBER_FIELDS.isdisjoint(fields)

    def has_three_known_fields(cells: Sequence[str]) -> bool:
        return len(find_known_fields(cells)) > 2

    def has_number_and_any_column(cells: Sequence[str]) -> bool:
        if not 1 < len(cells) < _MAX_COLUMNS or _NUMBER_FIELDS.isdisjoint(find_known_fields(cells)):
            return False
        # Beside a right's number, `No` is an answer in a record.
        return hints.is_old_run or not any(len(cell) > 4 and _is_right_number(cell) for cell in cells)

    return has_number_and_known_field, has_three_known_fields, has_number_and_any_column


def guess_encoding_before_0_4(name: str, raw: bytes, hints: Hints) -> str:
    """Choose the encoding in which most headings are known, so that an old run reads the names that it read then."""
    is_header, *_ = _build_header_tests(hints)

    def count_known_headings(encoding: str) -> int:
        top = raw[:8192].decode(encoding, "replace").encode()
        with suppress(ScenarioError):
            header = read_table(top, name, is_header, allow_stray_quotes=True).header
            return sum(not cell.isascii() and find_column_meaning(cell) is not None for cell in header.cells)
        return 0

    return max(_ENCODINGS_BEFORE_0_4, key=count_known_headings)


def find_misaligned_rows(table: DelimitedTable) -> dict[int, InvalidField]:
    """Return an error, by row number, for each row whose cells cannot be matched to the columns."""
    rows = table.rows
    column_count = len(table.header.cells)
    widths = Counter(row.raw_cell_count for row in rows)
    if widths.keys() == {column_count}:
        return {}

    commonest_width = widths.most_common(1)[0][0] if rows else 0
    max_width = max(table.header.raw_cell_count, commonest_width)
    # Some programs omit the empty cells at the end of every row.
    short_rows = [row for row in rows if row.raw_cell_count < column_count]
    is_ragged = not any(row.raw_cell_count > len(row.cells) for row in rows) and len(short_rows) * 100 > len(rows)

    errors = {}
    for row in rows:
        if row.raw_cell_count > max_width or len(row.cells) > table.header.raw_cell_count:
            remedy = f"put quotes around a text that holds '{truncate(table.separator)}'"
        elif row.raw_cell_count < column_count and (not is_ragged or (row is rows[-1] and len(short_rows) == 1)):
            remedy = "complete the row; the file may be cut off"
        else:
            continue
        reason = f"the row has {row.raw_cell_count} cells, and the header {column_count}"
        errors[row.row_number] = InvalidField("row", table.separator.join(row.cells), reason, remedy)
    return errors


def _build_sheet(
    name: str, header: TableRow, rows: Sequence[TableRow], hints: Hints, row_errors: dict[int, InvalidField]
) -> RegisterSheet:
    """Map the columns to fields, and convert the rows. `row_errors` holds errors found earlier, by row number."""
    check_limit(name, len(header.cells), _MAX_COLUMNS, "columns")
    check_limit(name, len(header.cells) * len(rows), MAX_TOTAL_CELLS, "cells")

    columns = _ColumnMapper(name, header.cells, rows, hints)
    date_order = _find_date_order(header.cells)
    sheet = RegisterSheet(name, columns.map_used_headings(), columns.list_unused_headings(), [], date_order=date_order)
    sheet.notes = columns.notes
    sheet.conflicting_owner_columns = columns.find_conflicting_owners()

    for column, heading in enumerate(header.cells):
        needs_all_rows = sheet.field_by_column.get(heading) in _SURVEYED_FIELDS or heading in sheet.unused_columns
        sample = rows if needs_all_rows else rows[:_SAMPLE_ROWS]
        distinct_texts = dict.fromkeys(row.get_cell(column) for row in sample)
        if "" in distinct_texts:
            sheet.columns_with_gaps.add(heading)
        sheet.samples_by_column[heading] = [
            text[:200] for text in islice(filter(None, distinct_texts), MAX_SAMPLE_VALUES)
        ]

    if not hints.old_reading:
        sheet.multi_valued_columns = columns.find_varying_headings(rows)
        row_errors = row_errors | columns.find_rows_of_second_table(rows)

    aligned_rows = [row for row in rows if row.row_number not in row_errors]
    sheet.skipped += skip_unheaded_cells(name, header, aligned_rows, columns.used_columns)
    section: tuple[str, ...] = ()
    for row in rows:
        if len(row.cells) == 1 and is_office(row.cells[0]) and not hints.is_old_run:
            section = row.cells
            sheet.skipped.append(Skipped(name, row.row_number, "remark", row.cells[0], may_hold_data=False))
            continue
        record = columns.read_row(row, row_errors.get(row.row_number))
        record.headings = section
        add_row(sheet, row, record, hints, is_last=row is rows[-1])
    return sheet


def add_row(sheet: RegisterSheet, row: TableRow, record: RegisterRow, hints: Hints, *, is_last: bool) -> None:
    """Add a row to the sheet's records, or skip it as a total or a remark. A row with a right's number is neither."""
    if not is_total_or_remark(row) or (not hints.is_old_run and _has_own_number(row, record, sheet.rows)):
        sheet.rows.append(record)
        return
    text = _join_cells(row)
    is_total = _TOTAL_ROW.fullmatch(normalise_words(text)) is not None
    may_hold_data = not (is_total and is_last)
    sheet.skipped.append(Skipped(sheet.name, row.row_number, "total" if is_total else "remark", text, may_hold_data))


def _has_own_number(row: TableRow, record: RegisterRow, records_above: Sequence[RegisterRow]) -> bool:
    """Return whether the number in a row such as `Total Bakeries,5002` is a right's. Refuse one that may be a count."""
    label = next(filter(None, row.cells))
    field = "number" if "number" in record.fields else "registration_number"
    number = record.fields.get(field, label)
    if number == label or not _is_right_number(number):
        return False

    count, _, _ = parse_right_number(number).partition(" ")
    if not count.isdecimal():
        return True
    lengths = [len(other.fields[field]) for other in records_above[:_SAMPLE_ROWS] if field in other.fields]
    is_shortest = len(count) < min(lengths, default=0)
    may_be_count = int(count) <= len(records_above)
    if _TOTAL_WORD.fullmatch(normalise_words(label)):
        return not (may_be_count or is_shortest)
    if not may_be_count:
        return True
    if is_shortest:
        return False
    reason = "this may be a total, or the number of a right"
    record.error = InvalidField("number", number, reason, "delete a total; fill another cell in the row of a right")
    return True


def _check_statuses_agree(status: str, other_statuses: Sequence[str]) -> None:
    """Raise InvalidField if a column such as `Live/Dead` says that the right has ended, and its status does not."""
    dead_status = next(filter(is_dead_status, other_statuses), "")
    if not dead_status:
        return
    state = parse_status(status)
    if state and not is_ended_state(state):
        remedy = _suggest_mapping("status")
        raise InvalidField("status", f"{status} / {dead_status}", "two columns give this field", remedy)


def _is_generic_number(meaning: ColumnMeaning) -> bool:
    """Return whether the column, such as `No.`, gives the right's number only if the table has no better one."""
    return meaning.field == "number" and meaning.rank >= _GENERIC_NUMBER.rank


def is_total_or_remark(row: TableRow) -> bool:
    """Return whether the row is a total, or a remark that is alone in its row, rather than a record."""
    if len(row.cells) - row.cells.count("") > 2:
        return False
    first, *others = filter(None, row.cells)
    if _TOTAL_ROW.fullmatch(normalise_words(first[:80])):
        return True
    if _is_right_number(first):
        return False
    return not others and len(row.cells) == 1 and (" " in first or not any(map(str.isalnum, first)))


def skip_title_rows(name: str, rows: Sequence[TableRow], header: TableRow) -> Iterator[Skipped]:
    """Yield the entries for the rows above a header. Sorting a sheet with its header leaves records there."""
    for row in rows:
        filled_count = len(row.cells) - row.cells.count("")
        may_be_record = 2 * filled_count > len(header.cells) and any(map(_is_right_number, row.cells))
        yield Skipped(name, row.row_number, "above the header", _join_cells(row), may_be_record)


def skip_unheaded_cells(
    name: str, header: TableRow, rows: Sequence[TableRow], used_columns: Collection[int] = ()
) -> Iterator[Skipped]:
    """Yield an entry for each column that has values but no heading. Before the first heading, it is an index."""
    gaps = [column for column, heading in enumerate(header.cells) if not heading and column not in used_columns]
    rows_by_column: dict[int, list[TableRow]] = {}
    for row in rows:
        columns = [
            column
            for column in (*gaps, *range(len(header.cells), len(row.cells)))
            if not is_blank(row.get_cell(column))
        ]
        if columns and not is_total_or_remark(row):
            for column in columns:
                rows_by_column.setdefault(column, []).append(row)

    for column, (first, *others) in sorted(rows_by_column.items()):
        text = f"row {first.row_number} '{truncate(first.cells[column])}'"
        if others:
            text += f" and {len(others):,} more below it"
        yield Skipped(name, 0, "no heading", text, may_hold_data=any(header.cells[:column]))


def _join_cells(row: TableRow) -> str:
    return " ".join(filter(None, row.cells))[:200]


def _is_right_number(text: str) -> bool:
    with suppress(InvalidField):
        return bool(parse_right_number(text))
    return False


def _find_date_order(header: Sequence[str]) -> str:
    """Return the order of day and month that a heading states, as in `dd/mm/yyyy`. Empty if neither or both occur."""
    headings = " ".join(header).casefold()
    is_day_first = re.search(r"(?:dd|jj|tt)\Wmm\W[yaj]", headings) is not None
    is_month_first = re.search(r"mm\Wdd\Wy", headings) is not None
    if is_day_first == is_month_first:
        return ""
    return DAY_FIRST if is_day_first else MONTH_FIRST


class _ColumnMapper:
    """Decides which field each column of a table holds, and reads rows accordingly.

    Columns are identified by index. If several hold the same field, the one with the lowest rank wins.
    """

    def __init__(self, name: str, header: Sequence[str], rows: Sequence[TableRow], hints: Hints) -> None:
        self._name = name
        self._header = header
        self._is_old_run = hints.is_old_run
        full_rows = rows if hints.old_reading else [row for row in rows if len(row.cells) > 1]
        self._sample = full_rows[:: len(full_rows) // _SAMPLE_ROWS + 1]
        self._first_rows = rows[:3]
        self.notes: list[str] = []
        self._implied_kind = ""
        self._has_yes_no_status = False
        """The status column only says whether a right is in force."""
        self._class_by_flag_column: dict[int, int] = {}
        """For tables with one column per class: the class that a 1 in each column stands for."""
        self._meanings: dict[int, ColumnMeaning] = {}

        self._map_by_heading(hints)
        self._design_column = self._find_design_column()
        self._drop_row_counters()
        if not hints.old_reading:
            self._drop_yes_no_dates()
        self._map_by_context(hints)
        if not hints.old_reading and not self._has_field("publication"):
            self._map_publications_by_values(hints)
        if not hints.is_old_run:
            self._map_patent_number()
            self._drop_further_renewal_date()
            self._check_owner_columns()

        # The rest is computed once here, because `read_fields` needs it for every row.
        by_field = self._group_by_field(hints)
        self._single_column_fields = [(field, ranked[0][1]) for field, ranked in by_field.items() if len(ranked) == 1]
        self._multi_column_fields = [(field, sorted(ranked)) for field, ranked in by_field.items() if len(ranked) > 1]
        owner_headings = {column: header[column] for _, column in by_field.get("owner", ())}
        self._company_columns = [
            column
            for column, heading in owner_headings.items()
            if not takes_first_name(heading, owner_headings.values())
        ]

        self._get_flag_cells = itemgetter(*self._class_by_flag_column) if self._class_by_flag_column else None
        self._flag_classes = tuple(map(str, self._class_by_flag_column.values()))
        self._parsed_flags: dict[str, bool | None] = {"": False}

        self._party_readers: dict[str, PartyColumnReader] = {}
        for field in ("owner", "licensee"):
            if field in by_field:
                columns = [column for _, column in by_field[field]]
                self._party_readers[field] = self._build_party_reader(field, columns, rows, hints)

    def _find_design_column(self) -> int | None:
        """Find the column that distinguishes the designs of one application, if there are several number columns."""
        number_columns = self._list_columns("number")
        if len(number_columns) < 2:
            return None
        for column in number_columns:
            if _DESIGN_NUMBER_HEADING.fullmatch(normalise_words(self._header[column])):
                return column
        return None

    def _map_publications_by_values(self, hints: Hints) -> None:
        ignored = set(map(normalise_words, hints.ignore))
        for column, heading in enumerate(self._header):
            if column in self._meanings or normalise_words(heading) in ignored:
                continue
            if holds_kind_codes(heading, self._sample_values(column)):
                self._meanings[column] = ColumnMeaning("publication", column)

    def _group_by_field(self, hints: Hints) -> dict[str, list[tuple[int, int]]]:
        """Return the (rank, column) pairs of each field. A publication number may also supply `publication`."""
        by_field: dict[str, list[tuple[int, int]]] = {}
        for column, meaning in self._meanings.items():
            by_field.setdefault(meaning.field, []).append((meaning.rank, column))
        if hints.old_reading:
            return by_field

        for rank, column in by_field.get("number", ()):
            heading = self._header[column]
            is_publication_number = find_column_meaning(heading) == find_column_meaning("publication number")
            if is_publication_number and holds_kind_codes(heading, self._sample_values(column)):
                by_field.setdefault("publication", [(rank, column)])
        return by_field

    def _build_party_reader(
        self, field: str, columns: Sequence[int], rows: Sequence[TableRow], hints: Hints
    ) -> PartyColumnReader:
        cells = (row.get_cell(column) for row in rows for column in columns)
        return PartyColumnReader(
            " ".join(self._header[column] for column in columns),
            list(filter(None, cells)),
            hints.owner_separator if field == "owner" else "",
            is_list=not self._has_field("role", "owner_rank"),
            old_reading=hints.old_reading,
        )

    def map_used_headings(self) -> dict[str, str]:
        """Return the field of each column that is read, by its heading."""
        fields = {self._header[column]: meaning.field for column, meaning in sorted(self._meanings.items())}
        if flag_columns := self._class_by_flag_column:
            fields[f"{self._header[min(flag_columns)]} to {self._header[max(flag_columns)]}"] = "classes"
        return fields

    @property
    def used_columns(self) -> set[int]:
        """The columns that are read."""
        return {*self._meanings, *self._class_by_flag_column}

    def list_unused_headings(self) -> list[str]:
        """List the headings of the columns that are not read."""
        used_columns = self.used_columns
        return [heading for column, heading in enumerate(self._header) if heading and column not in used_columns]

    def find_conflicting_owners(self) -> list[str]:
        """Return the headings of the first two owner columns that share the best rank but disagree; else nothing.

        Columns with the same heading, or numbered ones such as `Owner 2`, do not conflict.
        """
        owner_columns = [
            column
            for column, meaning in self._meanings.items()
            if meaning.field == "owner" and meaning == find_column_meaning(self._header[column])
        ]
        for left, right in combinations(owner_columns[:_MAX_COMPARED_OWNER_COLUMNS], 2):
            best_meaning = min(self._meanings[column] for column in owner_columns)
            if not self._meanings[left] == self._meanings[right] == best_meaning:
                continue
            headings = [self._header[left], self._header[right]]
            if normalise_words(headings[0]) == normalise_words(headings[1]):
                continue
            if any(left_text != right_text for left_text, right_text in self._sample_pairs(left, right)):
                is_left_numeric = all(map(str.isdecimal, self._sample_values(left)))
                return headings[::-1] if is_left_numeric else headings
        return []

    def find_rows_of_second_table(self, rows: Sequence[TableRow]) -> dict[int, InvalidField]:
        """Return an error, by row number, for a second header with rearranged columns and for all rows below it."""
        column_of = {self._header[column]: column for column in self._meanings}
        for index, row in enumerate(rows):
            headings = column_of.keys() & row.cells
            is_rearranged = len(headings) > 2 and any(
                row.get_cell(column_of[heading]) != heading for heading in headings
            )
            if is_rearranged and not any(re.search(r"\d", row.get_cell(column)) for column in self._meanings):
                reason = f"row {row.row_number} begins another table"
                error = InvalidField("row", ", ".join(row.cells), reason, "give each table a file or sheet of its own")
                return dict.fromkeys((later_row.row_number for later_row in rows[index:]), error)
        return {}

    def find_varying_headings(self, rows: Sequence[TableRow]) -> set[str]:
        """Find the columns that differ between rows with the same number but a different owner or status."""
        number_columns = self._rank_columns("number")
        if not number_columns:
            return set()
        _, number_column = number_columns[0]
        owner_and_status_columns = self._list_columns("owner", "status")

        first_row_by_number: dict[str, TableRow] = {}
        varying_columns: set[int] = set()
        for row in rows:
            first_row = first_row_by_number.setdefault(row.get_cell(number_column), row)
            if first_row is row:
                continue
            if any(first_row.get_cell(column) != row.get_cell(column) for column in owner_and_status_columns):
                cell_pairs = enumerate(zip(first_row.cells, row.cells, strict=False))
                varying_columns.update(column for column, (first_cell, cell) in cell_pairs if first_cell != cell)
        return {heading for column, heading in enumerate(self._header) if column in varying_columns}

    def read_row(self, row: TableRow, error: InvalidField | None) -> RegisterRow:
        """Read a row as a record. `error`, which was found earlier, takes precedence over one in its cells."""
        try:
            fields = self.read_fields(row.cells)
        except InvalidField as cell_error:
            fields = self.read_fields(row.cells, is_strict=False)
            error = error or cell_error
        return RegisterRow(self._name, row.row_number, fields, (), error)

    def read_fields(self, cells: tuple[str, ...], *, is_strict: bool = True) -> Fields:
        """Return the fields of one row. If `is_strict`, raise InvalidField for contradictory or unreadable cells."""
        cells += ("",) * (len(self._header) - len(cells))
        fields = {field: cells[column] for field, column in self._single_column_fields if cells[column]}

        for field, ranked_columns in self._multi_column_fields:
            candidates = [
                (rank, cells[column]) for rank, column in ranked_columns if self._has_value(field, cells[column])
            ]
            best_texts = list(dict.fromkeys(text for rank, text in candidates if rank == candidates[0][0]))
            if len(best_texts) > 1 and field not in LIST_FIELDS and is_strict:
                raise InvalidField(
                    field, " / ".join(best_texts), "two columns give this field", _suggest_mapping(field)
                )
            if field == "status" and is_strict and len(candidates) > 1:
                _check_statuses_agree(best_texts[0], [text for _, text in candidates[1:]])
            if best_texts:
                fields[field] = VALUE_SEPARATOR.join(best_texts) if field in LIST_FIELDS else best_texts[0]

        if "first_name" in fields and fields.get("owner", "") in (cells[column] for column in self._company_columns):
            del fields["first_name"]
        for field in ("words", "status"):
            if "&" in fields.get(field, ""):
                fields[field] = unescape_entities(fields[field])
        if match := _BOTH_NUMBERS.fullmatch(fields.get("number", "")):
            fields["registration_number"], fields["number"] = match.groups()
        if self._design_column is not None and cells[self._design_column]:
            fields["design"] = cells[self._design_column]
        if self._get_flag_cells and is_strict:
            fields["classes"] = self._read_class_flags(self._get_flag_cells(cells))

        for field, reader in self._party_readers.items():
            if field in fields:
                parties = [reader.read(text) for text in fields[field].split(VALUE_SEPARATOR)]
                fields[field] = VALUE_SEPARATOR.join(name for names, _ in parties for name in names)
                _, country = parties[0]
                if field == "owner" and country:
                    fields.setdefault("country", country)

        if self._has_yes_no_status:
            is_live = parse_yes_or_no(fields.get("status", ""))
            if is_live is not None:
                fields["status"] = "live" if is_live else NOT_IN_FORCE
        if is_strict and UNSAVED_FORMULA in fields.values():
            field = next(field for field, text in fields.items() if text == UNSAVED_FORMULA)
            remedy = "open the workbook in a spreadsheet program and save it again"
            raise InvalidField(field, "=...", "the cell holds a formula without a saved value", remedy)
        if self._implied_kind:
            fields.setdefault("kind", self._implied_kind)
        return fields

    def _has_value(self, field: str, text: str) -> bool:
        return bool(text) and not is_placeholder(field, text) and (self._is_old_run or not is_no_party(field, text))

    def _read_class_flags(self, flags: tuple[str, ...]) -> str:
        """Return the classes whose flag is set. Raise InvalidField for a flag that is neither yes nor no."""
        for text in set(flags).difference(self._parsed_flags):
            self._parsed_flags[text] = False if is_blank(text) else parse_yes_or_no(text)
        values = list(map(self._parsed_flags.__getitem__, flags))
        if None in values:
            raise InvalidField("classes", flags[values.index(None)], "a class is either set or not", "write 1 or 0")
        return VALUE_SEPARATOR.join(compress(self._flag_classes, values))

    def _map_by_heading(self, hints: Hints) -> None:
        user_columns = _map_user_columns(hints)
        ignored = set(map(normalise_words, hints.ignore))
        # A field that the user assigned to a column of this table is not looked for in the others.
        user_fields = {user_columns[key].field for key in map(normalise_words, self._header) if key in user_columns}

        heading_numbers = {}
        for column, heading in enumerate(self._header):
            key = normalise_words(heading)
            if key in user_columns:
                self._meanings[column] = user_columns[key]
                continue

            meaning = find_column_meaning(heading)
            short_heading = heading[:200]
            if not hints.old_reading:  # `2nd Owner` becomes `Owner 2`
                short_heading = re.sub(r"^(\d\d?)(?:st|nd|rd|th) (.*)", r"\2 \1", short_heading)
            match = _NUMBERED_HEADING.fullmatch(short_heading) if meaning is None else None
            if match:
                heading_numbers[column] = int(match[2])
                stem_meaning = find_column_meaning(match[1])
                if stem_meaning and stem_meaning.field in LIST_FIELDS:
                    meaning = stem_meaning
            if meaning and meaning.field not in user_fields and key not in ignored:
                self._meanings[column] = meaning

        self._detect_class_flags(heading_numbers)

    def _detect_class_flags(self, heading_numbers: dict[int, int]) -> None:
        """Read the columns `Class 1`, `Class 2`, ... as flags if there are over 30, or if they hold only yes and no."""
        class_columns = self._list_columns("classes")
        classes = {column: number for column, number in heading_numbers.items() if column in class_columns}
        values = {text for column in classes for text in self._sample_values(column)}
        if len(classes) > 30 or (len(classes) > 1 and all(parse_yes_or_no(text) is not None for text in values)):
            self._class_by_flag_column = classes
            for column in class_columns:
                del self._meanings[column]

    def _drop_row_counters(self) -> None:
        """Ignore a column `No.` beside a better number column, and a column that counts the rows beside any other."""
        numbers = {column: meaning for column, meaning in self._meanings.items() if meaning.field in _NUMBER_FIELDS}
        has_specific_number = any(
            meaning.field != "number or words" and not _is_generic_number(meaning) for meaning in numbers.values()
        )
        for column, meaning in numbers.items():
            is_counter = self._is_row_counter(column)
            is_redundant = (is_counter and len(numbers) > 1) or (has_specific_number and _is_generic_number(meaning))
            is_mapped_by_user = meaning.rank < 0
            if is_redundant and not is_mapped_by_user:
                del self._meanings[column]
            elif is_counter and meaning == _GENERIC_NUMBER:
                self.notes.append(f"{self._name}: the numbers in '{truncate(self._header[column])}' may count the rows")

    def _is_row_counter(self, column: int) -> bool:
        """Return whether the column starts with 1, 2, 3, ignoring decimals."""
        first_values = [row.get_cell(column).partition(",")[0].partition(".")[0] for row in self._first_rows]
        return first_values == ["1", "2", "3"]

    def _drop_yes_no_dates(self) -> None:
        """Ignore date columns that hold yes or no, such as `Granted`.

        `Expired` is kept if there is a status column, because it may contradict the status.
        """
        for column, (field, rank) in [*self._meanings.items()]:
            if field in DATE_FIELDS and rank >= 0 and not (field == "ended" and self._has_field("status")):
                values = self._sample_values(column)
                if any(map(parse_yes_or_no, values)) and not may_hold_field(field, self._header[column], values):
                    del self._meanings[column]

    def _map_by_context(self, hints: Hints) -> None:
        """Resolve ambiguous headings, and infer the kind of right, the status and the office from the whole table."""
        ambiguities: dict[int, str] = {}
        for column in self._list_columns(*CONTEXT_DEPENDENT_NAMES):
            ambiguities[column] = self._meanings.pop(column).field
        for column, ambiguity in sorted(ambiguities.items(), key=itemgetter(1)):
            if field := self._resolve_ambiguity(column, ambiguity, hints):
                self._meanings[column] = ColumnMeaning(field, 9)

        number_columns = self._list_columns(*_NUMBER_FIELDS)
        number_headings = " ".join(normalise_words(self._header[column]) for column in number_columns)
        kinds = [kind for kind in ("patent", "design") if kind in ambiguities.values() or kind in number_headings]
        if len(kinds) == 1 and not hints.kind and not self._has_field("kind"):
            self._implied_kind = kinds[0]

        if not self._has_field("status") and not hints.status and self._has_field("filed", "registered", "expires"):
            self._map_status_by_values(hints)

        if hints.is_old_run and "docket" in ambiguities.values() and not self._has_field("office"):
            countries = [column for column, meaning in self._meanings.items() if meaning == _GENERIC_COUNTRY]
            self._meanings |= dict.fromkeys(countries[:1], ColumnMeaning("office", 9))

    def _map_patent_number(self) -> None:
        """Read `Patent number` as the number of the grant if it stands beside that of the application."""
        for rank, column in self._rank_columns("number")[1:]:
            is_patent_number = rank == 1 and _PATENT_WORD.search(normalise_words(self._header[column]))
            has_applications = any(re.search(r"\d\W?A\d?$", text) for text in self._sample_values(column))
            if is_patent_number and not has_applications and not self._has_field("registration_number"):
                self._meanings[column] = ColumnMeaning("registration_number", rank)

    def _drop_further_renewal_date(self) -> None:
        """Ignore a column `Renewal date` beside an expiry date. It may hold the last renewal, and must fill no gap."""
        for _, column in self._rank_columns("expires")[1:]:
            if self._meanings[column] == find_column_meaning("renewal date"):
                del self._meanings[column]

    def _check_owner_columns(self) -> None:
        """Raise UnreadableRegister if the holder is hardly ever the applicant, unless it is called the current one."""
        columns = [column for rank, column in self._rank_columns("owner") if rank > 0]
        for column in columns:
            if self._meanings[column] < self._meanings[columns[-1]] and self._mostly_differ(column, columns[-1]):
                heading, other = self._header[column], self._header[columns[-1]]
                message = f"{self._name}: the owner may be in '{truncate(heading)}' or in '{truncate(other)}'"
                remedy = f"{_suggest_mapping('owner', heading)} or 'columns: {{owner: {quote_for_scenario(other)}}}'"
                raise UnreadableRegister(message, remedy)

    def _mostly_differ(self, left_column: int, right_column: int) -> bool:
        """Return whether one value is a prefix of the other in less than a tenth of the sampled pairs."""
        pairs = self._sample_pairs(left_column, right_column)
        if len(pairs) <= _SMALL_SAMPLE:
            return False
        similar_count = sum(left.startswith(right) or right.startswith(left) for left, right in pairs)
        return similar_count * 10 < len(pairs)

    def _resolve_ambiguity(self, column: int, ambiguity: str, hints: Hints) -> str:
        """Return the field for a heading in `CONTEXT_DEPENDENT_NAMES`; empty if the column is to be ignored."""
        values = self._sample_values(column)
        if ambiguity == "kind or nothing":
            kinds = set(filter(None, map(parse_right_kind, values)))
            # In a table of trade marks, `Design` means a figurative mark.
            is_mark_type = kinds == {Kind.DESIGN} and _MARK_WORDS.search(" ".join((*self._header, *values)))
            return "kind" if kinds and not is_mark_type and not self._has_field("kind") else ""

        if ambiguity == "classes or nothing":
            are_classes = values and all(re.fullmatch(r"\d\d?(?:[,; ]+\d\d?)*", text) for text in values)
            return "classes" if are_classes and not self._has_field("classes") else ""

        if ambiguity == "in force or nothing":
            if self._has_field("status") or not values or any(parse_yes_or_no(text) is None for text in values):
                return ""
            self._has_yes_no_status = True
            return "status"

        if ambiguity == "number or nothing":
            are_numbers = all(re.match(r"[A-Z]{2}-?[A-Z]{0,2}\d{4}", text) for text in values)
            return "number" if are_numbers and not self._has_field("number", "registration_number") else ""

        if ambiguity == "number or words":
            numeric_count = sum(re.search(r"\d{3}", text) is not None for text in values)
            if not self._has_field("number", "registration_number") and numeric_count * 2 >= len(values):
                return "number"
            return "" if self._has_field("words") or numeric_count * 2 > len(values) else "words"

        if ambiguity == "owner or words":
            return self._choose_owner_or_words(self._header[column], hints)
        return ""

    def _choose_owner_or_words(self, heading: str, hints: Hints) -> str:
        """Decide whether a column such as `Name` holds the owner or the mark. Raises UnreadableRegister if unclear."""
        if self._has_field("owner"):
            return "" if self._has_field("words") else "words"
        if self._has_field("role", "owner_rank") or _OWNER_WORDS.search(self._name.rpartition("/")[2]):
            return "owner"
        if not self._has_field("status", "filed", "registered", "expires"):
            return ""  # a joined table, perhaps of agents
        if self._has_field("words"):
            return "owner"
        if hints.owner:
            return "words"

        message = f"{self._name}: the column '{truncate(heading)}' may hold the owner or the mark"
        remedy = f"{_suggest_mapping('owner', heading)} or 'columns: {{words: {quote_for_scenario(heading)}}}'"
        raise UnreadableRegister(message, remedy)

    def _map_status_by_values(self, hints: Hints) -> None:
        """Take an unknown column of mostly status words as the status. Otherwise ended rights would seem live."""
        ignored = set(map(normalise_words, hints.ignore))
        candidates = []
        for column, heading in enumerate(self._header):
            if column in self._meanings or normalise_words(heading) in ignored:
                continue
            values = self._sample_values(column)
            if sum(bool(parse_status(text)) for text in values) * 2 > len(values):
                candidates.append(column)

        if len(candidates) > 1:
            headings = format_short_list(truncate(self._header[column]) for column in candidates)
            message = f"{self._name}: the status may be in {headings}"
            raise UnreadableRegister(message, _suggest_mapping("status", self._header[candidates[0]]))
        self._meanings |= dict.fromkeys(candidates, ColumnMeaning("status", 9))

    def _has_field(self, *fields: str) -> bool:
        return any(meaning.field in fields for meaning in self._meanings.values())

    def _list_columns(self, *fields: str) -> list[int]:
        return [column for column, meaning in self._meanings.items() if meaning.field in fields]

    def _rank_columns(self, field: str) -> list[tuple[int, int]]:
        """Return the (rank, column) pairs of a field, the best first."""
        return sorted((self._meanings[column].rank, column) for column in self._list_columns(field))

    def _sample_pairs(self, left_column: int, right_column: int) -> set[tuple[str, str]]:
        """Return the distinct, normalised pairs of values in two columns, from sampled rows that have both."""
        pairs = ((row.get_cell(left_column), row.get_cell(right_column)) for row in self._sample)
        return {
            (normalise_words(left[:200]), normalise_words(right[:200]))
            for left, right in pairs
            if not is_blank(left) and not is_blank(right)
        }

    def _sample_values(self, column: int) -> list[str]:
        return [text[:200] for row in self._sample if (text := row.get_cell(column))]
