"""Turn a refused record into a row of a plain table, for the user to correct.

The record is read again with a stand-in for each faulty value, so its sound values are interpreted as in any other
record. A faulty cell then gets the file's own text.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from datetime import date
from typing import Final

from msgspec.structs import replace

from ipchain.register_files import cells
from ipchain.register_files.columns import normalise_words
from ipchain.register_files.joining import JoinedRecord
from ipchain.register_files.owners import OwnerReader
from ipchain.register_files.plain_cells import escape_characters, join_names, mark_as_text
from ipchain.register_files.plain_dealings import FLAG_BY_EXCLUSIVITY, format_entry
from ipchain.register_files.plain_refusals import REFUSED_COLUMN, format_causes, list_correcting_columns
from ipchain.register_files.plain_table import DATE_COLUMNS, SOURCE_COLUMN, build_cells, format_text
from ipchain.register_files.records import VALUE_SEPARATOR, Fields, InvalidField, Names, ParsedRight
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.office_law.legal_profile import Kind

_SOURCE_FIELDS: Final = {
    "licences": ("licensee", "exclusive", "licence_start", "licence_end"),
    "words": ("words",),
    "owner": ("owner", "role", "owner_rank", "first_name", "is_below"),
    "classes": ("classes",),
    "territory": ("territory",),
    "status": ("status", "state"),
    "kind": ("kind",),
    "filed": ("filed",),
    "published": ("published",),
    "registered": ("registered",),
    "expires": ("expires", "ended", "extension"),
}
"""The fields that each column is read from. A fault that outlasts its stand-in is looked for in this order."""
_FIELDS_WITHOUT_COLUMN: Final = frozenset({"office", "current", "share", "priority_date", "limitation"})
_TERM_COLUMNS: Final = frozenset({"kind", "status", "filed", "registered", "expires"})
"""The columns that the extension of a term depends on."""


class RefusedRowBuilder:
    """Builds the rows of one register. `parse_date` takes a file's name, a field and a text."""

    def __init__(
        self,
        read_record: Callable[[JoinedRecord], ParsedRight],
        parse_date: Callable[[str, str, str], date | None],
        owner_reader: OwnerReader,
        faults_by_owners: Mapping[Names, InvalidField],
        law: OfficeLaw,
        today: date,
    ) -> None:
        self._read_record = read_record
        self._parse_date = parse_date
        self._owner_reader = owner_reader
        self._faults_by_owners = faults_by_owners
        kind = next((kind for kind in Kind if not law.check_kind(kind)), Kind.TRADE_MARK)
        self._stand_ins = {
            "owner": {"owner": "Owner"},
            "status": {"status": "registered", "state": "registered"},
            "kind": {"kind": kind.value},
            # That these dates exist may decide the state.
            "registered": {"registered": str(today)},
            "expires": {"expires": str(today)},
        }

    def build_row(self, record: JoinedRecord, refusal: InvalidField) -> Fields:
        """Build the cells of a record. Its cell `refused` lists the refusal, and then all further faults."""
        row, faults = self._draft_row(record, refusal)
        for notice in record.notices:
            notice_row, notice_faults = self._draft_row(notice, None)
            gaps = {column: cell for column, cell in notice_row.items() if cell and not row.get(column)}
            faults = [fault for fault in faults if fault is refusal or _find_column(fault) not in gaps]
            faults += [fault for fault in notice_faults if _find_column(fault) in gaps]
            row |= gaps

        # A spreadsheet would reformat these dates, which would pass for a correction.
        for fault in faults:
            for column in set(list_correcting_columns(fault.field)).intersection(DATE_COLUMNS):
                if row.get(column, "")[:1].isdecimal():
                    row[column] = mark_as_text(row[column])
        row[SOURCE_COLUMN] = format_text(f"{record.first_row.file}, row {record.first_row.row}")
        row[REFUSED_COLUMN] = format_causes(faults, row)
        return row

    def _draft_row(self, record: JoinedRecord, refusal: InvalidField | None) -> tuple[Fields, list[InvalidField]]:
        """Read as much of a record as possible. Return its cells and its faults."""
        errors = [refusal, record.error, *(row.error for row in record.rows)]
        faults = [error for error in errors if error]
        parts = _list_parts(record)
        fault_by_column: dict[str, InvalidField | None] = {}
        for fault in faults:
            if fault.field != "row" and _find_column(fault) in _SOURCE_FIELDS:
                fault_by_column.setdefault(_find_column(fault), fault)

        right = self._read_with_stand_ins(record, fault_by_column, faults)
        row = build_cells(right) if right else {}
        for column in fault_by_column if row else _SOURCE_FIELDS:
            row[column] = self._format_original(column, parts, fault_by_column.get(column))
        if "owner" in fault_by_column and not row.get("country"):
            row["country"] = format_text(next(_list_values("country", parts), ""))
        if not record.number or not row.get("number"):
            row["number"] = format_text(record.number or record.first_row.fields.get("number", ""))

        extension = next(_list_values("extension", parts), "")
        if extension.strip("0.,") and not _TERM_COLUMNS.isdisjoint(fault_by_column):
            faults.append(InvalidField("extension", extension, "this is not yet added to the expiry date", ""))
        return row, _keep_first_per_field(faults)

    def _read_with_stand_ins(
        self, record: JoinedRecord, fault_by_column: dict[str, InvalidField | None], faults: list[InvalidField]
    ) -> ParsedRight | None:
        """Read a record until no fault is left, and add each one to the arguments. None if that never succeeds."""
        for _ in range(len(_SOURCE_FIELDS) + len(_FIELDS_WITHOUT_COLUMN) + 1):
            try:
                right = self._read_record(self._replace_faulty_values(record, fault_by_column, faults))
            except InvalidField as fault:
                faults.append(fault)
            else:
                if "owner" in fault_by_column or right.owners not in self._faults_by_owners:
                    return right
                faults.append(self._faults_by_owners[right.owners])
            _assign_fault(faults[-1], fault_by_column)
        return None

    def _replace_faulty_values(
        self, record: JoinedRecord, fault_by_column: Mapping[str, object], faults: list[InvalidField]
    ) -> JoinedRecord:
        """Copy a record without its errors and notices, and with stand-ins for the faulty columns."""
        dropped_fields = {field for column in fault_by_column for field in _SOURCE_FIELDS[column]}
        dropped_fields |= {fault.field for fault in faults} & _FIELDS_WITHOUT_COLUMN

        def clean(part: Fields) -> Fields:
            return {field: text for field, text in _name_licensee(part).items() if field not in dropped_fields}

        rows = [
            replace(row, fields=clean(row.fields), subrecords=tuple(map(clean, row.subrecords)), error=None)
            for row in record.rows
        ]
        rows[0].subrecords += tuple(self._stand_ins[column] for column in fault_by_column if column in self._stand_ins)
        return JoinedRecord(rows[0], record.number, rows)

    def _format_original(self, column: str, parts: list[tuple[str, Fields]], fault: InvalidField | None) -> str:
        """Format the file's own text for a column."""
        if column == "licences":
            entries = (entry for file, part in parts for entry in self._format_licences(file, part))
            return mark_as_text(join_names(entries))
        if column == "owner":
            return _format_list(self._owner_reader.list_owner_texts([part for _, part in parts]))
        if column in {"classes", "territory"}:
            return _format_list(_list_values(column, parts))
        if fault and fault.field == column and " / " in fault.value:  # two values that contradict each other
            return format_text(fault.value)

        text = next(_list_values(column, parts), "")
        if column in DATE_COLUMNS:
            if fault and not text and fault.field != "extension":
                text = fault.value
            # The table does not show the file's order of day and month.
            with suppress(InvalidField):
                text = str(self._parse_date(parts[0][0], column, text) or "")
        return format_text(text)

    def _format_licences(self, file: str, part: Fields) -> Iterator[str]:
        """Yield an entry for each licensee in a part. What cannot be read stays as it is."""
        has_dates = not all(cells.is_blank(part.get(field, "")) for field in ("licence_start", "licence_end"))
        names = part.get("licensee", "")
        is_licence = has_dates or cells.parse_yes_or_no(part.get("exclusive", "")) or part.get("licensee") == ""
        if cells.is_placeholder("licensee", names) and not is_licence:
            return

        values: dict[str, object] = {}
        try:
            if not cells.is_licence_in_force(part.get("licence_status", "")):
                return
        except InvalidField:
            values["status"] = part["licence_status"]
        exclusivity = part.get("exclusive", "")
        with suppress(InvalidField):
            exclusivity = FLAG_BY_EXCLUSIVITY[cells.parse_exclusivity(exclusivity)]
        for term, field in (("from", "licence_start"), ("until", "licence_end")):
            values[term] = part.get(field, "")
            with suppress(InvalidField):
                values[term] = self._parse_date(file, field, part.get(field, ""))
        for term in ("territory", "classes"):
            values[term] = re.sub(f"[;{VALUE_SEPARATOR}] ?", ", ", part.get(f"licence_{term}", ""))

        for name in names.split(VALUE_SEPARATOR):
            yield format_entry("licences", name.strip(), exclusivity, values)


def _find_column(fault: InvalidField) -> str:
    return next(iter(list_correcting_columns(fault.field)), "")


def _keep_first_per_field(faults: Iterable[InvalidField]) -> list[InvalidField]:
    fault_by_field: dict[str, InvalidField] = {}
    for fault in faults:
        fault_by_field.setdefault(fault.field, fault)
    return list(fault_by_field.values())


def _assign_fault(fault: InvalidField, fault_by_column: dict[str, InvalidField | None]) -> None:
    """Choose the next column that gets a stand-in."""
    if fault.field in _FIELDS_WITHOUT_COLUMN:
        return
    column = _find_column(fault)
    if column in _SOURCE_FIELDS and column not in fault_by_column:
        fault_by_column[column] = fault
    elif next_column := next((name for name in _SOURCE_FIELDS if name not in fault_by_column), ""):
        fault_by_column[next_column] = None


def _list_parts(record: JoinedRecord) -> list[tuple[str, Fields]]:
    """List the rows and elements of a record, each with its file, without those that have clearly ceased to count."""
    parts = []
    for row in record.rows:
        for part in (row.fields, *row.subrecords):
            if "current" in part:
                has_ceased = cells.parse_yes_or_no(part["current"]) is False
            else:
                has_ceased = not cells.is_blank(part.get("until", ""))
            if not has_ceased:
                parts.append((row.file, _name_licensee(part)))
            elif part is record.first_row.fields:
                parts.append((row.file, {name: part[name] for name in part.keys() - {"owner", "classes", "licensee"}}))
    return parts


def _name_licensee(part: Fields) -> Fields:
    """Move the name of a party with the role of a licensee from `owner` to `licensee`."""
    if "role" not in part or normalise_words(part["role"]) != "licensee":
        return part
    others = {field: text for field, text in part.items() if field not in {"role", "owner"}}
    return others | {"licensee": part.get("owner", "")}


def _list_values(field: str, parts: list[tuple[str, Fields]]) -> Iterator[str]:
    for _, part in parts:
        yield from filter(None, part.get(field, "").split(VALUE_SEPARATOR))


def _format_list(values: Iterable[str]) -> str:
    return mark_as_text(join_names(map(escape_characters, dict.fromkeys(values))))
