"""A table of a register as rows of named fields: which column is which, and which rows are records.

Not here: splitting text into cells (`ipchain.register_files.delimited`), and the usual names of columns (`columns`).
"""

import json
import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from itertools import combinations, compress, islice, zip_longest
from operator import itemgetter
from typing import Final

from ipchain.problems import ScenarioError, truncate
from ipchain.register_files.cells import UNSAVED_FORMULA, is_blank, number_in, unescaped, yes_or_no
from ipchain.register_files.columns import BY_CONTEXT, DATES, LISTS, MAY_BE_DATES, Meaning, meaning_of, normalise_words
from ipchain.register_files.dates import from_1904
from ipchain.register_files.delimited import MOST_TITLE_ROWS, Table, TableRow, read_table
from ipchain.register_files.guessing import may_hold
from ipchain.register_files.number_formats import as_shown
from ipchain.register_files.parties import PartyColumn, takes_first_name
from ipchain.register_files.paths import alternatives
from ipchain.register_files.publications import holds_codes
from ipchain.register_files.records import (
    AND,
    DAY_FIRST,
    MONTH_FIRST,
    MOST_CELLS,
    MOST_VALUES,
    Fields,
    Hints,
    InvalidField,
    Row,
    Sheet,
    UnreadableRegister,
)
from ipchain.register_files.statuses import NOT_IN_FORCE, is_dead, is_ended, kind_of, state_of
from ipchain.rights.legal_profile import Kind
from ipchain.suggestions import format_short_list

_BY_HEADER: Final = ("gb18030", "windows-1251", "cp932", "cp949", "big5", "koi8-r", "mac-roman", "cp850")
_NUMBERS: Final = frozenset({"number", "registration_number", "number or words"})
_ANY_NUMBER: Final = Meaning("number", 2)
_ANY_COUNTRY: Final = Meaning("country", 1)
_FEW: Final = 20
_NUMBERED: Final = re.compile(r"(.*?\D)[ _.-]*0?(\d\d?)")
_TOTAL: Final = re.compile(
    r"(?:grand |sub ?)?(?:totale?s?|sum|summe|gesamt|count|итого|всего|合计|总计|合計)"
    r"(?: [^\W\d]+)?(?: \d+)*(?: [^\W\d]+)?"
)
_OF_OWNERS: Final = re.compile(r"owner|holder|applicant|proprietor|titul|inhaber|deposant", re.IGNORECASE)
_OF_MARKS: Final = re.compile(r"mar(?:k|que|ca)|brand|nice|\bwords?\b|figurative", re.IGNORECASE)
_ONE_DESIGN: Final = re.compile(r"design (?:number|no|nr|id|identifier)")
_BOTH_NUMBERS: Final = re.compile(r"(登録\d+)\s*[(\uff08](\w願[\w-]+)[)\uff09]")
"""The JPO's search writes the registration and the application into one cell."""
_SAMPLE: Final = 500
_WIDEST: Final = 1_000
_TOP_BYTES: Final = 64 << 10


class NoHeader(UnreadableRegister):
    """No row of the file names the columns of a register. `sheet` takes its first widest row for the header."""

    sheet: Sheet | None = None


def sheet_of_text(name: str, raw: bytes, hints: Hints) -> Sheet:
    """Read delimited text. A long one must have its header and a record at its top. Raises UnreadableRegister."""
    if len(raw) > _TOP_BYTES:
        # A text in UTF-16 or UTF-32 has zeros, and its characters end at even places.
        line_end = 0 if b"\0" in raw[:1024] else max(raw.rfind(end, 0, _TOP_BYTES) for end in (b"\n", b"\r")) + 1
        try:
            is_empty = not sheet_of_text(name, raw[: line_end or _TOP_BYTES], hints).rows
        except NoHeader:
            raise
        except UnreadableRegister:
            is_empty = False  # the whole text may show its encoding, or the meaning of a column
        if is_empty:
            raise NoHeader(f"{name} has no record in its first {_TOP_BYTES >> 10} KiB", "delete the empty rows")
    tests = _header_tests(hints)
    encoding = hints.encoding or _legacy_encoding(name, raw, tests[0])

    def no_header(lines: Sequence[str]) -> NoHeader:
        top: Sequence[TableRow] = ()
        with suppress(ScenarioError):
            table = read_table(raw, name, _may_be_header, encoding=encoding, allow_stray_quotes=True)
            top = (table.header, *table.rows) if table.separator != " " else ()
        return _no_header(name, next(filter(str.strip, lines), ""), top, hints)

    try:
        table = read_table(raw, name, *tests, encoding=encoding, allow_stray_quotes=True, old_reading=hints.old_reading)
    except ScenarioError as error:
        problem = error.problems[0]
        if problem.code == "E203":
            raise no_header(problem.spot.source.lines) from None
        remedy = problem.note or "save the table as 'CSV UTF-8' or .xlsx"
        where = f"{name}, line {problem.line}" if problem.spot.source.lines else name
        raise UnreadableRegister(f"{where}: {problem.message}", remedy) from None
    if table.separator == " " and not hints.old_reading and re.findall(r"[,;|](?! )", "".join(table.header.cells))[1:]:
        raise no_header(table.source.lines)  # a row that is split at the wrong sign
    sheet = _sheet(name, table.header, table.rows, hints, _misaligned(table))
    if encoding and not hints.encoding:
        sheet.notes.append(f"{name} is not Unicode, and is read as {encoding}; 'encoding' names another")
    return sheet


def sheet_of_rows(name: str, rows: Sequence[TableRow], hints: Hints, *, counts_from_1904: bool = False) -> Sheet:
    """Read a sheet of a workbook. Raises UnreadableRegister."""
    at = _header_at(rows, hints)
    if at is None:
        raise _no_header(name, ", ".join(rows[0].cells) if rows else "", rows, hints)
    header, body = rows[at], [row for row in rows[at:] if row.cells != rows[at].cells]
    if body and _continues_header(header, body[0]):
        header, body = _joined_header(header, body[0]), body[1:]
    sheet = _sheet(name, header, body, hints, {})
    shown, notes = (body, []) if hints.old_reading else as_shown(name, header, body, sheet.columns)
    sheet = sheet if shown == body else _sheet(name, header, shown, hints, {})
    sheet.notes[:0] = notes
    for row in sheet.rows:
        # A `Formatted` cell would reach the results, which hold only plain texts.
        row.fields = {field: str(text) for field, text in row.fields.items()}
        if counts_from_1904:
            row.fields |= {field: from_1904(row.fields[field]) for field in MAY_BE_DATES if field in row.fields}
    return sheet


def has_records(hints: Hints, rows: Sequence[TableRow]) -> bool:
    """True if a header stands among the first rows, and a record below it."""
    at = _header_at(rows, hints)
    return at is not None and any(row.cells != rows[at].cells and not _is_no_record(row) for row in rows[at:])


def _header_at(rows: Sequence[TableRow], hints: Hints) -> int | None:
    top = rows[: MOST_TITLE_ROWS + 1]
    return next((at for test in _header_tests(hints) for at, row in enumerate(top) if test(row.cells)), None)


def _continues_header(header: TableRow, below: TableRow) -> bool:
    """True if a heading is merged with the cell below it, in a row without a number."""
    is_merged = any(cell and cell == below.cell(column) for column, cell in enumerate(header.cells))
    return is_merged and not any(re.search(r"\d", cell) for cell in below.cells)


def _joined_header(upper: TableRow, lower: TableRow) -> TableRow:
    """A header of two rows with merged cells: `Owner` above `Name` and `Country`."""
    names, group = [], ""
    for above, below in zip_longest(upper.cells, lower.cells, fillvalue=""):
        group = above or group
        both = f"{group} {below}"
        names.append(above if below in {"", above} else both if meaning_of(both) or meaning_of(group) else below)
    return lower._replace(cells=tuple(names))


def _may_be_header(cells: Sequence[str]) -> bool:
    return len(cells) > 2 and not re.search(r"\d{4}", " ".join(cells))


def _no_header(name: str, first_line: str, rows: Sequence[TableRow], hints: Hints) -> NoHeader:
    if not first_line:
        return NoHeader(f"{name} is empty", "export the register again")
    said = f"{name}: no row names the columns of a register; it begins with '{truncate(first_line, 100)}'"
    error = NoHeader(said, f"{_mapping('number')}, or add a row of names if the table has none")
    if rows[1:]:
        at = rows.index(max(rows[:MOST_TITLE_ROWS], key=lambda row: len(row.cells)))
        with suppress(UnreadableRegister):
            error.sheet = _sheet(name, rows[at], rows[at + 1 : _SAMPLE], hints, {})
    return error


def _mapped(hints: Hints) -> dict[str, Meaning]:
    """The columns that the user has named. They rank before all others."""
    return {
        normalise_words(name): Meaning(field, min(rank - 100, -1))
        for field, column in hints.columns
        for rank, name in ((0, column), *enumerate(alternatives(column)))
    }


def quote_for_scenario(text: str, longest: int = 200) -> str:
    """A user's text as a remedy writes it, so that it can be copied into a scenario."""
    return json.dumps(text[:longest], ensure_ascii=not text.isprintable())


def _mapping(field: str, column: str = "") -> str:
    return f"name the column with 'columns: {{{field}: {quote_for_scenario(column) if column else 'NAME'}}}'"


def _header_tests(hints: Hints) -> tuple[Callable[[Sequence[str]], bool], ...]:
    """A number and another known column; else two known columns; else a number and any column."""
    mapped = _mapped(hints)

    def known(cells: Sequence[str]) -> set[str]:
        if any(re.match(r"\D{0,4}\d{6}", cell) for cell in cells[:5]):
            return set()  # a record, whose words may look like headings
        if not hints.old_reading and any(re.search(r'\d{6}"?[,;]', cell[:200]) for cell in cells[:_WIDEST]):
            return set()  # one that is split at the wrong sign
        meanings = (
            mapped.get(normalise_words(cell)) or meaning_of(cell) for cell in cells[:_WIDEST] if len(cell) < 200
        )
        return {meaning.field for meaning in meanings if meaning}

    return (
        lambda cells: len(fields := known(cells)) > 1 and not _NUMBERS.isdisjoint(fields),
        lambda cells: len(known(cells)) > 2,
        lambda cells: 1 < len(cells) < _WIDEST and not _NUMBERS.isdisjoint(known(cells)),
    )


def _legacy_encoding(name: str, raw: bytes, is_header: Callable[[Sequence[str]], bool]) -> str:
    """The encoding of a text that is not Unicode: the one in which its header is known, else Windows-1252."""
    if raw.isascii() or b"\0" in raw[:1024] or raw.startswith((b"\xef\xbb\xbf", b"\xff\xfe", b"\xfe\xff", b"%PDF")):
        return ""
    with suppress(UnicodeDecodeError):
        raw.decode()
        return ""
    sample = raw[: 1 << 20]
    as_utf8 = sample.decode(errors="replace")
    if len(re.findall(r"[^\x00-\x7f\ufffd]", as_utf8)) > as_utf8.count("\ufffd"):
        return "utf-8"  # with a damaged byte, which the reader reports

    def known_names(encoding: str) -> int:
        top = sample[:8192].decode(encoding, "replace").encode()
        with suppress(ScenarioError):
            header = read_table(top, name, is_header, allow_stray_quotes=True).header
            return sum(not cell.isascii() and meaning_of(cell) is not None for cell in header.cells)
        return 0

    best = max(("windows-1252", *_BY_HEADER), key=known_names)
    # Western names have single accents; other scripts have nothing else.
    runs = [len(run) for run in re.findall(rb"[\x80-\xff]+", sample)]
    is_western = sum(run for run in runs if run > 2) * 5 < sum(runs) and not re.search(rb"[\x81\x8d\x8f\x90\x9d]", raw)
    if known_names(best) or is_western:
        return best
    readings = "; ".join(f"'encoding: {one}' gives '{text}'" for one, text in _readings(raw))
    said = f"{name} is not Unicode, and its header does not show its encoding"
    raise UnreadableRegister(said, f"save it as 'CSV UTF-8', or name the encoding: {readings}")


def _readings(raw: bytes) -> Iterator[tuple[str, str]]:
    """The common encodings that the whole text can have, each with the first word that is not ASCII."""
    for encoding in ("windows-1251", "windows-1250", "gb18030", "big5", "cp932", "cp949", "mac-roman", "latin-1"):
        with suppress(UnicodeDecodeError):
            text = raw.decode(encoding)
            if found := re.search(r"[^\x00-\x7f][^\x00-\x2f;|]{0,12}", text):
                before = re.split(r"\W", text[max(0, found.start() - 12) : found.start()])[-1]
                yield encoding, truncate(before + found[0])


def _misaligned(table: Table) -> dict[int, InvalidField]:
    """By row, the rows whose cells cannot be matched with the columns."""
    wanted, rows = len(table.header.cells), table.rows
    widths = Counter(row.width for row in rows)
    usual = max(table.header.width, widths.most_common(1)[0][0] if rows else 0)
    # Some programs leave out the empty cells at the end of every row.
    short = [row for row in rows if row.width < wanted]
    is_ragged = not any(row.width > len(row.cells) for row in rows) and len(short) * 100 > len(rows)
    faults = {}
    for row in rows if widths.keys() != {wanted} else ():
        if row.width > usual or len(row.cells) > table.header.width:
            remedy = f"put quotes around a text that holds '{truncate(table.separator)}'"
        elif row.width < wanted and (not is_ragged or (row is rows[-1] and len(short) == 1)):
            remedy = "complete the row; the file may be cut off"
        else:
            continue
        why = f"the row has {row.width} cells, and the header {wanted}"
        faults[row.number] = InvalidField("row", table.separator.join(row.cells), why, remedy)
    return faults


def _sheet(
    name: str, header: TableRow, rows: Sequence[TableRow], hints: Hints, faults: dict[int, InvalidField]
) -> Sheet:
    if len(header.cells) > _WIDEST or len(header.cells) * len(rows) > MOST_CELLS:
        said = f"{name} has more than {_WIDEST:,} columns or {MOST_CELLS:,} cells"
        raise UnreadableRegister(said, "export the columns that you need")
    columns = _Columns(name, header.cells, rows, hints)
    sheet = Sheet(name, columns.used(), columns.unused(), [], date_order=_stated_order(header.cells))
    sheet.notes, sheet.conflicting_owners = columns.notes, columns.conflicting_owners()
    for at, heading in enumerate(header.cells):
        field = sheet.columns.get(heading)
        looked_at = rows if field in {"status", "kind"} or heading in sheet.unused else rows[:_SAMPLE]
        texts = dict.fromkeys(row.cell(at) for row in looked_at)
        if "" in texts:
            sheet.gaps.add(heading)
        sheet.values[heading] = [text[:200] for text in islice(filter(None, texts), MOST_VALUES)]
    if not hints.old_reading:
        sheet.repeating, faults = columns.repeating(rows), faults | columns.below_another_header(rows)
    for row in rows:
        if _is_no_record(row):
            text = truncate(" ".join(row.cells)[:200].strip())
            if row is not rows[-1] or not _TOTAL.fullmatch(normalise_words(text)):
                sheet.notes.append(f"{name}, row {row.number} is no record: '{text}'")
            continue
        try:
            sheet.rows.append(Row(name, row.number, columns.fields(row.cells), (), faults.get(row.number)))
        except InvalidField as fault:
            fields = columns.fields(row.cells, is_strict=False)
            sheet.rows.append(Row(name, row.number, fields, (), faults.get(row.number, fault)))
    return sheet


def _check_life(status: str, others: Sequence[str]) -> None:
    """Raises InvalidField if a column such as `Live/Dead` ends a right whose status does not."""
    dead = next(filter(is_dead, others), "")
    if dead and (state := state_of(status)) and not is_ended(state):
        raise InvalidField("status", f"{status} / {dead}", "two columns give this field", _mapping("status"))


def _is_vague(meaning: Meaning) -> bool:
    """True for a number that counts only if the table has no better one."""
    return meaning.field == "number" and meaning.rank >= _ANY_NUMBER.rank


def _is_no_record(row: TableRow) -> bool:
    """A total, or a remark that stands alone in its row."""
    if len(row.cells) - row.cells.count("") > 2:
        return False
    first, *others = filter(None, row.cells)
    if _TOTAL.fullmatch(normalise_words(first[:80])):
        return True
    with suppress(InvalidField):
        number_in(first)
        return False
    return not others and len(row.cells) == 1 and (" " in first or not any(map(str.isalnum, first)))


def _stated_order(header: Sequence[str]) -> str:
    names = " ".join(header).casefold()
    day, month = (re.search(order, names) is not None for order in (r"(?:dd|jj|tt)\Wmm\W[yaj]", r"mm\Wdd\Wy"))
    return "" if day == month else DAY_FIRST if day else MONTH_FIRST


class _Columns:
    """The meaning of each column of one table."""

    def __init__(self, name: str, header: Sequence[str], rows: Sequence[TableRow], hints: Hints) -> None:
        full = rows if hints.old_reading else [row for row in rows if len(row.cells) > 1]
        self._name, self._header, self._sample = name, header, full[:: len(full) // _SAMPLE + 1]
        self._first = rows[:3]
        self.notes: list[str] = []
        self._kind = ""
        self._says_yes_or_no = False
        """The status column says whether a right is in force."""
        self._flags: dict[int, int] = {}
        """By column, the class that a 1 in it stands for."""
        self._meanings: dict[int, Meaning] = {}
        self._by_name(hints)
        numbers = [at for at, one in self._meanings.items() if one.field == "number"]
        self._design = next(
            (at for at in numbers if numbers[1:] and _ONE_DESIGN.fullmatch(normalise_words(header[at]))), None
        )
        """The column that tells the designs of one application apart."""
        self._without_counters()
        if not hints.old_reading:
            self._without_yes_or_no()
        self._by_context(hints)
        if not hints.old_reading and not self._has("publication"):
            free = (
                at for at, one in enumerate(header) if normalise_words(one) not in map(normalise_words, hints.ignore)
            )
            coded = [at for at in free if at not in self._meanings and holds_codes(header[at], self._values(at))]
            self._meanings |= {at: Meaning("publication", at) for at in coded}
        self._note_renewal()
        self._note_owners()
        by_field: dict[str, list[tuple[int, int]]] = {}
        for column, meaning in self._meanings.items():
            by_field.setdefault(meaning.field, []).append((meaning.rank, column))
        for rank, column in by_field.get("number", ()) if not hints.old_reading else ():
            if meaning_of(header[column]) == meaning_of("publication number") and holds_codes(
                header[column], self._values(column)
            ):
                by_field.setdefault("publication", [(rank, column)])
        self._single = [(field, found[0][1]) for field, found in by_field.items() if len(found) == 1]
        self._several = [(field, sorted(found)) for field, found in by_field.items() if len(found) > 1]
        owners = {at: header[at] for _, at in by_field.get("owner", ())}
        self._companies = [at for at, name in owners.items() if not takes_first_name(name, owners.values())]
        self._flag_cells = itemgetter(*self._flags) if self._flags else None
        self._flag_classes = tuple(map(str, self._flags.values()))
        self._is_set: dict[str, bool | None] = {"": False}
        self._parties = {
            field: PartyColumn(
                " ".join(header[at] for _, at in by_field[field]),
                [text for row in rows for _, at in by_field[field] if (text := row.cell(at))],
                hints.owner_separator if field == "owner" else "",
                is_list=not self._has("role", "owner_rank"),
                old_reading=hints.old_reading,
            )
            for field in ("owner", "licensee")
            if field in by_field
        }

    def used(self) -> dict[str, str]:
        """The field of each column that is read, by its name."""
        used = {self._header[column]: meaning.field for column, meaning in sorted(self._meanings.items())}
        if self._flags:
            used[f"{self._header[min(self._flags)]} to {self._header[max(self._flags)]}"] = "classes"
        return used

    def unused(self) -> list[str]:
        """The names of the other columns."""
        return [name for at, name in enumerate(self._header) if name and at not in self._meanings | self._flags]

    def conflicting_owners(self) -> list[str]:
        """The first two columns of owners that differ and have one rank, unless they are numbered or named alike."""
        owners = [
            at for at, one in self._meanings.items() if one.field == "owner" and one == meaning_of(self._header[at])
        ]
        for one, other in combinations(owners[:_FEW], 2):
            names = [self._header[one], self._header[other]]
            is_equal = self._meanings[one] == self._meanings[other] == min(map(self._meanings.__getitem__, owners))
            if (
                is_equal
                and normalise_words(names[0]) != normalise_words(names[1])
                and any(a != b for a, b in self._pairs(one, other))
            ):
                return names[::-1] if all(map(str.isdecimal, self._values(one))) else names
        return []

    def below_another_header(self, rows: Sequence[TableRow]) -> dict[int, InvalidField]:
        """A further header may have the columns in other places. Its row and all below it get a fault."""
        used = {self._header[at]: at for at in self._meanings}
        for at, row in enumerate(rows):
            names = used.keys() & row.cells
            has_moved = len(names) > 2 and any(row.cell(used[name]) != name for name in names)
            if has_moved and not any(re.search(r"\d", row.cell(column)) for column in self._meanings):
                why, remedy = f"row {row.number} begins another table", "give each table a file or sheet of its own"
                fault = InvalidField("row", ", ".join(row.cells), why, remedy)
                return dict.fromkeys((one.number for one in rows[at:]), fault)
        return {}

    def repeating(self, rows: Sequence[TableRow]) -> set[str]:
        """The columns that differ between rows with one number, but another owner or status."""
        numbers = sorted((one.rank, at) for at, one in self._meanings.items() if one.field == "number")
        telling = {at for at, one in self._meanings.items() if one.field in {"owner", "status"}}
        first: dict[str, TableRow] = {}
        found: set[int] = set()
        for row in rows if numbers else ():
            earlier = first.setdefault(row.cell(numbers[0][1]), row)
            if earlier is not row and any(earlier.cell(at) != row.cell(at) for at in telling):
                found.update(at for at, (a, b) in enumerate(zip(earlier.cells, row.cells, strict=False)) if a != b)
        return {name for at, name in enumerate(self._header) if at in found}

    def fields(self, cells: tuple[str, ...], *, is_strict: bool = True) -> Fields:
        """The texts of one row. Raises InvalidField if two columns contradict each other, unless not `is_strict`."""
        cells += ("",) * (len(self._header) - len(cells))
        fields = {field: cells[column] for field, column in self._single if cells[column]}
        for field, found in self._several:
            given = [
                (rank, cells[at]) for rank, at in found if cells[at] and (field == "words" or not is_blank(cells[at]))
            ]
            best = list(dict.fromkeys(text for rank, text in given if rank == given[0][0]))
            if len(best) > 1 and field not in LISTS and is_strict:
                raise InvalidField(field, " / ".join(best), "two columns give this field", _mapping(field))
            if field == "status" and is_strict and len(given) > 1:
                _check_life(best[0], [text for _, text in given[1:]])
            if best:
                fields[field] = AND.join(best) if field in LISTS else best[0]
        if "first_name" in fields and fields.get("owner", "") in (cells[at] for at in self._companies):
            del fields["first_name"]
        for field in ("words", "status"):
            if "&" in fields.get(field, ""):
                fields[field] = unescaped(fields[field])
        if both := _BOTH_NUMBERS.fullmatch(fields.get("number", "")):
            fields["registration_number"], fields["number"] = both.groups()
        if self._design is not None and cells[self._design]:
            fields["design"] = cells[self._design]
        if self._flag_cells and is_strict:
            fields["classes"] = self._flagged(self._flag_cells(cells))
        for field, column in self._parties.items():
            if field in fields:
                read = [column.read(text) for text in fields[field].split(AND)]
                fields[field] = AND.join(name for names, _ in read for name in names)
                if field == "owner" and read[0][1]:
                    fields.setdefault("country", read[0][1])
        if self._says_yes_or_no and (is_live := yes_or_no(fields.get("status", ""))) is not None:
            fields["status"] = "live" if is_live else NOT_IN_FORCE
        if is_strict and UNSAVED_FORMULA in fields.values():
            field = next(field for field, text in fields.items() if text == UNSAVED_FORMULA)
            remedy = "open the workbook in a spreadsheet program and save it again"
            raise InvalidField(field, "=...", "the cell holds a formula without a saved value", remedy)
        if self._kind:
            fields.setdefault("kind", self._kind)
        return fields

    def _flagged(self, flags: tuple[str, ...]) -> str:
        for text in set(flags).difference(self._is_set):
            self._is_set[text] = False if is_blank(text) else yes_or_no(text)
        values = list(map(self._is_set.__getitem__, flags))
        if None in values:
            raise InvalidField("classes", flags[values.index(None)], "a class is either set or not", "write 1 or 0")
        return AND.join(compress(self._flag_classes, values))

    def _by_name(self, hints: Hints) -> None:
        mapped = _mapped(hints)
        ignored = set(map(normalise_words, hints.ignore))
        # A field that the user gave to a column of this table is in no other.
        given = {mapped[normalise_words(name)].field for name in self._header if normalise_words(name) in mapped}
        numbered = {}
        for column, name in enumerate(self._header):
            if normalise_words(name) in mapped:
                self._meanings[column] = mapped[normalise_words(name)]
                continue
            meaning = meaning_of(name)
            counted = name[:200] if hints.old_reading else re.sub(r"^(\d\d?)(?:st|nd|rd|th) (.*)", r"\2 \1", name[:200])
            if meaning is None and (found := _NUMBERED.fullmatch(counted)):
                meaning = meaning_of(found[1])
                meaning = meaning if meaning and meaning.field in LISTS else None
                numbered[column] = int(found[2])
            if meaning and meaning.field not in given and normalise_words(name) not in ignored:
                self._meanings[column] = meaning
        classes = {at: number for at, number in numbered.items() if self._meanings.get(at, ("",))[0] == "classes"}
        values = {text for at in classes for text in self._values(at)}
        if len(classes) > 30 or (len(classes) > 1 and all(yes_or_no(text) is not None for text in values)):
            self._flags = classes
            self._meanings = {at: one for at, one in self._meanings.items() if one.field != "classes"}

    def _without_counters(self) -> None:
        """A column `No.` beside a better number, or one that counts the rows, is not the number of a right."""
        numbers = {at: one for at, one in self._meanings.items() if one.field in _NUMBERS}
        is_named = any(one.field != "number or words" and not _is_vague(one) for one in numbers.values())
        for column, meaning in numbers.items():
            counts = len(self._first) > 2 and all(
                row.cell(column).partition(",")[0].partition(".")[0] == str(at) for at, row in enumerate(self._first, 1)
            )
            if meaning.rank >= 0 and ((counts and len(numbers) > 1) or (is_named and _is_vague(meaning))):
                del self._meanings[column]
            elif counts and meaning == _ANY_NUMBER:
                self.notes.append(f"{self._name}: the numbers in '{truncate(self._header[column])}' may count the rows")

    def _without_yes_or_no(self) -> None:
        """`Granted: yes` is no date. `Expired: yes` stays beside a status, which it may contradict."""
        for column, (field, rank) in [*self._meanings.items()]:
            if field in DATES and rank >= 0 and not (field == "ended" and self._has("status")):
                values = self._values(column)
                if any(map(yes_or_no, values)) and not may_hold(field, self._header[column], values):
                    del self._meanings[column]

    def _by_context(self, hints: Hints) -> None:
        open_names = {
            at: self._meanings.pop(at).field for at, one in [*self._meanings.items()] if one.field in BY_CONTEXT
        }
        for column, question in sorted(open_names.items(), key=itemgetter(1)):
            if field := self._answer(column, question, hints):
                self._meanings[column] = Meaning(field, 9)
        names = " ".join(
            normalise_words(self._header[at]) for at, one in self._meanings.items() if one.field in _NUMBERS
        )
        shown = [kind for kind in ("patent", "design") if kind in open_names.values() or kind in names]
        if len(shown) == 1 and not hints.kind and not self._has("kind"):
            self._kind = shown[0]
            self.notes.append(f"{self._name}: its columns are those of a {shown[0]} register; 'kind' names another")
        if not self._has("status") and not hints.status and self._has("filed", "registered", "expires"):
            self._status_by_values(hints)
        for column, meaning in self._meanings.items():
            if "docket" in open_names.values() and meaning == _ANY_COUNTRY and not self._has("office"):
                self._meanings[column] = Meaning("office", 9)  # a docket lists the country of each case

    def _note_renewal(self) -> None:
        ends = [at for at, one in self._meanings.items() if one.field == "expires"]
        if len(ends) == 1 and self._meanings[ends[0]] == meaning_of("renewal date"):
            name = truncate(self._header[ends[0]])
            self.notes.append(f"{self._name}: '{name}' is read as the next renewal; if it is the last, 'ignore' it")

    def _note_owners(self) -> None:
        owners = sorted((one.rank, at) for at, one in self._meanings.items() if one.field == "owner")
        if len({rank for rank, _ in owners}) > 1:
            worst, last = owners[-1]
            self.notes += [
                f"{self._name}: '{truncate(self._header[at])}' counts as the owner, and differs from "
                f"'{truncate(self._header[last])}'; 'ignore' it if it holds something else"
                for rank, at in owners
                if rank < worst and len(both := self._pairs(at, last)) > _FEW
                if sum(a.startswith(b) or b.startswith(a) for a, b in both) * 10 < len(both)
            ]
        for at in (at for at, one in self._meanings.items() if one == _ANY_COUNTRY and owners):
            both = self._pairs(owners[0][1], at)
            if len(both) >= 2 * len(dict(both)) > 0 and not self._has("office"):
                self.notes.append(
                    f"{self._name}: one owner has several countries; if they are those of the rights, "
                    + _mapping("office", self._header[at])
                )

    def _answer(self, column: int, question: str, hints: Hints) -> str:
        values, name = self._values(column), self._header[column]
        if question == "kind or nothing":
            kinds = set(filter(None, map(kind_of, values)))
            # Among marks, `Design` is one with a picture.
            is_of_marks = kinds == {Kind.DESIGN} and _OF_MARKS.search(" ".join((*self._header, *values)))
            return "kind" if kinds and not is_of_marks and not self._has("kind") else ""
        if question == "classes or nothing":
            are_classes = values and all(re.fullmatch(r"\d\d?(?:[,; ]+\d\d?)*", text) for text in values)
            return "classes" if are_classes and not self._has("classes") else ""
        if question == "in force or nothing":
            if self._has("status") or not values or any(yes_or_no(text) is None for text in values):
                return ""
            self._says_yes_or_no = True
            return "status"
        if question == "number or nothing":
            is_number = all(re.match(r"[A-Z]{2}-?[A-Z]{0,2}\d{4}", text) for text in values)
            return "number" if is_number and not self._has("number", "registration_number") else ""
        if question == "number or words":
            with_digits = sum(re.search(r"\d{3}", text) is not None for text in values)
            if not self._has("number", "registration_number") and with_digits * 2 >= len(values):
                return "number"
            return "" if self._has("words") or with_digits * 2 > len(values) else "words"
        if question != "owner or words":
            return ""
        if self._has("owner"):
            return "" if self._has("words") else "words"
        if self._has("role", "owner_rank") or _OF_OWNERS.search(self._name.rpartition("/")[2]):
            return "owner"
        if not self._has("status", "filed", "registered", "expires"):
            return ""  # a joined table, perhaps of agents
        if self._has("words"):
            return "owner"
        if hints.owner:
            return "words"
        said = f"{self._name}: the column '{truncate(name)}' may hold the owner or the mark"
        raise UnreadableRegister(said, f"{_mapping('owner', name)} or 'columns: {{words: {quote_for_scenario(name)}}}'")

    def _status_by_values(self, hints: Hints) -> None:
        """Without this, an unknown column of status words would leave ended rights alive."""
        ignored = set(map(normalise_words, hints.ignore))
        found = [
            column
            for column, name in enumerate(self._header)
            if column not in self._meanings and normalise_words(name) not in ignored
            if sum(bool(state_of(text)) for text in self._values(column)) * 2 > len(self._values(column))
        ]
        if len(found) > 1:
            said = f"{self._name}: the status may be in {format_short_list(truncate(self._header[at]) for at in found)}"
            raise UnreadableRegister(said, _mapping("status", self._header[found[0]]))
        self._meanings |= dict.fromkeys(found, Meaning("status", 9))

    def _has(self, *fields: str) -> bool:
        return any(meaning.field in fields for meaning in self._meanings.values())

    def _pairs(self, one: int, other: int) -> set[tuple[str, str]]:
        """The values that two columns have together."""
        pairs = ((row.cell(one), row.cell(other)) for row in self._sample)
        return {
            (normalise_words(a[:200]), normalise_words(b[:200]))
            for a, b in pairs
            if not is_blank(a) and not is_blank(b)
        }

    def _values(self, column: int) -> list[str]:
        return [text[:200] for row in self._sample if (text := row.cell(column))]
