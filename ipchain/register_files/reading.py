"""Read the files of a register into the rights that are imported and the records that are refused.

    reading = read_register((("marks.csv", raw),), Hints(), law, date(2026, 12, 1), office="DE")

The files are parsed into sheets, checked for issues that the user must resolve first, and joined into one record for
each right. A record is imported whole or not at all: an ambiguous value refuses it, and a missing date stays
missing. `notes` say what is left out, and which columns may have been mistaken.
"""

import dataclasses
import gc
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import date, timedelta
from functools import lru_cache, partial
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.suggestions import format_short_list
from ipchain.problems import truncate
from ipchain.register_files import cells, publications
from ipchain.register_files.archives import ArchiveUnpacker
from ipchain.register_files.columns import DATE_FIELDS, POSSIBLE_DATE_FIELDS, normalise_words
from ipchain.register_files.dates import DateReader, check_not_in_future, infer_date_order
from ipchain.register_files.decoding import convert_to_unicode
from ipchain.register_files.delimited import TableRow
from ipchain.register_files.garbled_names import describe_garbled_names, find_garbled_names
from ipchain.register_files.guessing import infer_sheet_kind, normalise_column_name
from ipchain.register_files.headings import apply_heading_kinds, apply_heading_statuses
from ipchain.register_files.joining import JoinedRecord, SheetJoiner, read_registration_number, skip_table
from ipchain.register_files.nested import is_json, read_nested_sheet, read_outline
from ipchain.register_files.offices import assign_offices, check_office, drop_unclear_countries
from ipchain.register_files.open_points import ImportSurvey, UnresolvedImportIssues
from ipchain.register_files.owner_points import join_row_owners
from ipchain.register_files.owners import OwnerReader
from ipchain.register_files.particulars import parse_particulars, parse_state_date
from ipchain.register_files.plain_reading import has_plain_header, read_plain_table
from ipchain.register_files.records import (
    DAMAGED_REGISTRATION_NOTE,
    EQUAL_SHARES_NOTE,
    NO_STATE,
    OLD_READING_NOTE,
    VALUE_SEPARATOR,
    ColumnUsage,
    Fields,
    File,
    Hints,
    ImportIssue,
    ImportResult,
    InvalidField,
    Licence,
    Names,
    OldRunHints,
    ParsedRight,
    RegisterRow,
    RegisterSheet,
    Skipped,
    UnreadableRegister,
    build_refusal,
    build_used_number_fault,
    check_record_count,
    check_record_size,
    count_assumptions,
)
from ipchain.register_files.refused_rows import RefusedRowBuilder
from ipchain.register_files.row_counts import count_rows, describe_possible_losses
from ipchain.register_files.safe_xml import is_xml
from ipchain.register_files.statuses import (
    GRANTED_STATES,
    NOT_IN_FORCE,
    PENDING_STATES,
    is_ambiguous_status,
    is_dead_status,
    is_ended_state,
    is_live_status,
    parse_right_kind,
    parse_status,
    translate_state,
)
from ipchain.register_files.tables import (
    MissingHeader,
    TableSizeLimit,
    guess_encoding_before_0_4,
    has_records,
    quote_for_scenario,
    read_delimited_sheet,
    read_workbook_sheet,
    require_supported_kind,
)
from ipchain.register_files.workbook import Workbook
from ipchain.register_files.xml_codes import KIND_SYNONYMS, OFFICE_CONVENTIONS
from ipchain.register_files.xml_records import read_xml_sheets
from ipchain.rights.life_cycles.lifecycle import ENDS_WITHOUT_CAUSE, PHASE, Phase, State
from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.office_law.legal_profile import Kind, Term, TermStart

_MAX_EXTENSION_YEARS: Final = 6
"""How far an expiry may exceed the longest term, as after an extension. It comes from no law."""
_MAX_TRIAL_ROWS: Final = 20_000
"""A larger register is refused at once, without a trial import to find further issues."""

_RIGHT_DATES: Final = DATE_FIELDS[:5]
_LICENCE_DATES: Final = DATE_FIELDS[5:]
_UNITS: Final = "day|month|year"
_LENGTH: Final = re.compile(rf"(\d{{1,4}})(?:\.0)? ?(?:({_UNITS})s?)?", re.IGNORECASE)
_MUST_AGREE: Final = tuple(
    name
    for name in ParsedRight.__struct_fields__
    if name not in {"file", "row", "number", "words", "status", "published", "state_since"}
)
"""The fields in which two notices about one right must not differ."""
_WORD_TYPES: Final = ("trade mark word mark phrase", "trade mark image words")
_NICE: Final = frozenset(("nice", "nizza", "niza", "ncl", "nice classification"))
_US_CLASSES: Final = re.compile(rf"\b(?:{'|'.join(sorted(OFFICE_CONVENTIONS['US'].national_classes))})\b")
"""The USPTO's own classes of certification marks and collective membership marks."""
_OFFICE_BY_COLUMN: Final = {
    "ip right type": "AU", "gained registration status date": "AU", "cfh status cd": "US", "serial no": "US",
    "serial number": "US",
}  # fmt: skip
"""Columns that reveal which office's status words a file uses."""


RecordDates = Mapping[str, date | None]
"""The dates of a record, by field."""


def read_register(
    files: Sequence[File],
    hints: Hints,
    law: OfficeLaw,
    today: date,
    *,
    office: str,
    shared_with: Sequence[str] = (),
    is_plain: bool = False,
    is_before_0_4: bool = False,
) -> ImportResult:
    """Read the register of `office`, which may be empty, as of the legal date `today`. Raises UnreadableRegister.

    Records of the offices in `shared_with` are skipped, because those offices read the same files. With
    `is_plain`, the files are plain tables (see `plain_table`); so are files that still have the full header of one.
    `is_before_0_4` reads the files of a run that stored no records as its release did.
    """
    # The garbage collector would scan the growing heap of cells again and again, and find no cycle.
    was_collecting = gc.isenabled()
    gc.disable()
    try:
        if is_plain:
            return _note_garbled_names(read_plain_table(files, hints, law, today, office), hints)

        if is_before_0_4:
            hints = OldRunHints(**dataclasses.asdict(hints))
        survey = _survey_files(files, hints, office, today)
        may_be_plain = not (hints.columns or hints.is_old_run)
        if may_be_plain and all(map(has_plain_header, survey.sheets)):
            return _note_garbled_names(read_plain_table(files, hints, law, today, office), hints)
        if survey.blocking_issues:
            survey.add_minor_issues()
            if sum(len(sheet.rows) for sheet in survey.sheets) <= _MAX_TRIAL_ROWS:
                _add_trial_issues(survey, files, law, today, office)
            raise UnresolvedImportIssues(survey)
        reading = _read_records(survey, law, today, office, shared_with)
        return _note_garbled_names(reading, hints)
    finally:
        if was_collecting:
            gc.enable()


def _note_garbled_names(reading: ImportResult, hints: Hints) -> ImportResult:
    is_legacy_encoding = hints.encoding not in {"", "utf-8", "utf-16"}
    names = find_garbled_names(reading.imported, reading.refused, is_legacy_encoding=is_legacy_encoding)
    return dataclasses.replace(reading, garbled=names, notes=(*reading.notes, *describe_garbled_names(names)))


def survey_register(files: Sequence[File], hints: Hints, law: OfficeLaw, today: date, office: str) -> ImportSurvey:
    """Find all issues that a mapping of these files should resolve. Raises UnreadableRegister."""
    survey = _survey_files(files, hints, office, today)
    survey.add_minor_issues()
    _add_trial_issues(survey, files, law, today, office)
    return survey


def _add_trial_issues(survey: ImportSurvey, files: Sequence[File], law: OfficeLaw, today: date, office: str) -> None:
    """Import the files as if the user had accepted the guesses, and add the issues that this would raise."""
    hints = survey.build_guessed_hints()
    if hints is None:
        return
    with suppress(UnreadableRegister):
        trial = _survey_files(files, hints, office, today)
        survey.add_issues((*trial.blocking_issues, *trial.minor_issues))
        refined_hints = survey.build_guessed_hints()
        if refined_hints and refined_hints != hints:  # the guessed columns have raised new issues
            trial = _survey_files(files, refined_hints, office, today)
        if not {"number", "registration_number"}.isdisjoint(trial.field_by_column.values()):
            survey.add_refusals(_read_records(trial, law, today, office, ()).refused, trial)


def _read_records(
    survey: ImportSurvey, law: OfficeLaw, today: date, office: str, shared_with: Sequence[str]
) -> ImportResult:
    hints = survey.hints
    stateless_statuses = [word for word, state in hints.statuses if state == NO_STATE]
    joiner = SheetJoiner(survey.sheets, office, hints.kind, stateless_statuses, is_old_run=hints.is_old_run)
    sheets = (*joiner.main_sheets, *joiner.secondary_sheets)
    reader = _RecordReader(sheets, hints, law, today, office)

    records = []
    results: list[ParsedRight | InvalidField] = []
    assumptions_by_result: list[tuple[str, ...]] = []
    joined_records = list(joiner.join_records(None if hints.old_reading else reader.read_publication_date))
    check_record_count(len(joined_records))
    for record in joined_records:
        if shared_with and cells.parse_country(record.first_row.fields.get("office", "")) in shared_with:
            _read_owners_only(reader.owners, record, is_foreign=True)
            record.set_outcome("other office")
            continue
        records.append(record)
        try:
            results.append(reader.read(record))
        except InvalidField as fault:
            results.append(fault.with_traceback(None))
            _read_owners_only(reader.owners, record, is_foreign=fault.field == "office")
        assumptions_by_result.append(tuple(reader.notes))
    if not results:
        raise UnreadableRegister(f"{sheets[0].name} has no record", "export the register with its rows")

    reader.notes.clear()  # from here on, the notes concern the register as a whole
    faults_by_owners = reader.owners.find_unclear_owners()
    survey.likely_owners = reader.owners.likely_owners
    rights = []
    refused_records = []
    assumptions_by_right = []
    first_by_name: dict[str, ParsedRight] = {}
    for record, result, assumptions in zip(records, results, assumptions_by_result, strict=True):
        if isinstance(result, InvalidField):
            refused_records.append((record, result))
        elif result.owners in faults_by_owners:
            refused_records.append((record, faults_by_owners[result.owners]))
        else:
            first = first_by_name.setdefault(cells.name_right(result.kind, result.number), result)
            # Without an office, rights get no names, and may be from several registers.
            if first is result or not office or hints.is_old_run:
                rights.append(result)
                assumptions_by_right.append(assumptions)
                record.set_outcome("imported")
            else:
                refused_records.append((record, build_used_number_fault(result, result.number, first)))
    for record, _ in refused_records:
        record.set_outcome("refused")
    row_counts, skipped = count_rows(sheets, (*survey.unread, *joiner.unread, *_name_other_classes(records, results)))

    def build_refused_rows() -> Iterator[Fields]:
        builder = RefusedRowBuilder(reader.read, reader.read_date, reader.owners, faults_by_owners, law, today)
        return (builder.build_row(record, fault) for record, fault in refused_records)

    assumption_counts = count_assumptions(assumptions_by_right)
    notes = list(survey.notes)
    for sheet in sheets:
        notes += sheet.notes if sheet.is_xml else sheet.notes[:5]
    notes += [
        *map(str, survey.minor_issues),
        *describe_possible_losses(skipped),
        *assumption_counts,
        *reader.notes,
        *(() if office else _describe_mixed_offices(records)),
    ]
    files = tuple(
        ColumnUsage(sheet.name, sheet.field_by_column, tuple(dict.fromkeys(sheet.unused_columns))) for sheet in sheets
    )
    return ImportResult(
        files,
        tuple(dict.fromkeys(notes)),
        tuple(build_refusal(record.first_row, record.number, fault) for record, fault in refused_records),
        tuple(joiner.duplicates),
        tuple(rights),
        assumption_counts,
        frozenset(filter(reader.is_stateless, {right.status for right in rights})),
        build_refused_rows=build_refused_rows,
        row_counts=row_counts,
        skipped=skipped,
    )


def _name_other_classes(
    records: Sequence[JoinedRecord], results: Sequence[ParsedRight | InvalidField]
) -> Iterator[Skipped]:
    """Name the first cell with classes of another system than Nice, which the ledger has no field for."""
    for record, result in zip(records, results, strict=True):
        row = record.first_row
        if isinstance(result, ParsedRight) and not result.classes and "classes" in row.fields:
            cell = f"row {row.row} classes '{truncate(row.fields['classes'])}'"
            yield Skipped(row.file, 0, "no Nice class", cell, may_hold_data=False)
            return


def _describe_mixed_offices(records: Sequence[JoinedRecord]) -> Iterator[str]:
    """A register, and so a plain table, is one office's, and does not say whose."""
    offices = sorted({cells.parse_country(record.first_row.fields.get("office", "")) for record in records} - {""})
    if len(offices) > 1:
        yield f"the records are of several offices ({format_short_list(offices)}); import each with --office"


def _read_owners_only(reader: OwnerReader, record: JoinedRecord, *, is_foreign: bool) -> None:
    """Read the owners of a record that is not imported.

    The user is asked about a refused record's owners in the same round. Those of another office's record only show how
    the file writes names.
    """
    with suppress(InvalidField):
        parts = [part for _, part in _list_current_parts(record)]
        if is_foreign:
            reader.add_foreign_owners(parts)
        else:
            reader.read(parts)


def _survey_files(files: Sequence[File], hints: Hints, office: str, today: date) -> ImportSurvey:
    """Parse the files into sheets, and find their issues.

    A file that is not a register is skipped, unless no file is one.
    """
    notes: list[str] = []
    unread: list[Skipped] = []
    sheets, header_errors = _read_sheets(files, hints, office, unread)
    if not sheets and not header_errors:
        raise UnreadableRegister("there is no table and no XML file", "name the files")
    if not sheets and not header_errors[0][1].sheet:
        raise header_errors[0][1]
    unread += [error.skip_file(name) for name, error in header_errors]

    numbered = [
        sheet for sheet in sheets if not {"number", "registration_number"}.isdisjoint(sheet.field_by_column.values())
    ]
    unread += [item for sheet in sheets if sheet not in numbered for item in skip_table(sheet, "no column of numbers")]
    usable_sheets = numbered or sheets
    if hints.old_reading:
        notes.append(OLD_READING_NOTE)
    else:
        for sheet in numbered:
            publications.replace_links_with_numbers(sheet)
        apply_heading_kinds(usable_sheets, hints)
        apply_heading_statuses(usable_sheets, hints)
        _assign_kinds(usable_sheets, hints, office)
        notes += _note_unused_prefixes(usable_sheets, [word[:-1] for word, _ in hints.kinds if word.endswith("*")])
    if hints.is_old_run:
        hints = dataclasses.replace(hints, kind=hints.kind or Kind.TRADE_MARK.value)
    else:
        drop_unclear_countries(numbered, hints, office)
        assign_offices(numbered, hints, office)
        _remove_placeholder_parties(numbered)
    if sheets:
        survey = ImportSurvey(usable_sheets, hints, office, today)
        survey.notes, survey.unread = notes, unread
        return survey

    # No header was recognised. Survey the first table anyway: it may only name its numbers in an unknown way.
    _, error = header_errors[0]
    assert error.sheet
    survey = ImportSurvey([error.sheet], hints, office, today)
    if error.likely_header:
        message = f"row {error.likely_header.row_number} is read as the header"
        survey.blocking_issues.append(ImportIssue(message, "add a row of names if the table has none"))
    else:
        survey.blocking_issues.insert(0, ImportIssue(error.message.removeprefix(f"{error.sheet.name}: "), error.remedy))
    return survey


def _remove_placeholder_parties(sheets: Sequence[RegisterSheet]) -> None:
    """Treat a party such as `No` or `0` as an empty cell. `Yes` or `TBC` leaves a dealing without its party."""
    for part in (part for sheet in sheets for row in sheet.rows for part in (row.fields, *row.subrecords)):
        for field in cells.PARTY_FIELDS:
            text = part.get(field, "")
            is_surname = field == "owner" and "first_name" in part and text.isalpha()
            if not text or is_surname or not cells.is_no_party(field, text):
                continue
            if field in {"licensee", "pledgee"} and cells.is_unnamed_party(text):
                part[field] = ""
            else:
                del part[field]


def _assign_kinds(sheets: Sequence[RegisterSheet], hints: Hints, office: str) -> None:
    """Give each row the kind of right that its file shows."""
    kind_by_word = KIND_SYNONYMS | {normalise_words(word): kind for word, kind in hints.kinds}
    prefix_kinds = [(word[:-1], kind) for word, kind in hints.kinds if word.endswith("*")]

    # A joined table, such as one of Nice classes, describes the rights of the others.
    joined_kinds = {infer_sheet_kind(sheet) for sheet in sheets if not sheet.has_life_cycle} - {""}
    joined_kind = joined_kinds.pop() if len(joined_kinds) == 1 else ""

    for sheet in sheets:
        # A patent gazette has utility models too, so a kind outside the records is only a default, like the hint.
        has_kinds = any(field == "kind" and not name.startswith("../") for name, field in sheet.field_by_column.items())
        sheet_kind = "" if has_kinds or hints.kind else infer_sheet_kind(sheet) or joined_kind

        for row in sheet.rows:
            fields = row.fields
            if sheet_kind:
                fields.setdefault("kind", sheet_kind)
            if "kind" in fields:
                fields["kind"] = kind_by_word.get(_cached_normalise(fields["kind"]), fields["kind"])

            row_kind = _cached_kind_of(fields.get("kind", hints.kind))
            kinds_by_prefix = [kind for prefix, kind in prefix_kinds if fields.get("number", "").startswith(prefix)]
            may_be_patent_document = row_kind is Kind.PATENT and not has_kinds
            if kinds_by_prefix:
                fields["kind"] = kinds_by_prefix[0]
            elif may_be_patent_document and (document_kind := publications.infer_document_kind(fields, office)):
                fields["kind"] = kind_by_word.get(document_kind, document_kind)


def _note_unused_prefixes(sheets: Sequence[RegisterSheet], prefixes: Sequence[str]) -> Iterator[str]:
    """Yield a note if the user's `kinds` has number prefixes that no number begins with."""
    unused_patterns = []
    for prefix in prefixes:
        numbers = (row.fields.get("number", "") for sheet in sheets for row in sheet.rows)
        if not any(number.startswith(prefix) for number in numbers):
            unused_patterns.append(quote_for_scenario(f"{prefix}*"))
    if unused_patterns:
        patterns = format_short_list(unused_patterns, 5)
        yield f"no number begins with {patterns} of 'kinds'; only a '*' at the end is a wildcard"


def _read_sheets(
    files: Sequence[File], hints: Hints, office: str, unread: list[Skipped]
) -> tuple[list[RegisterSheet], list[tuple[str, MissingHeader]]]:
    """Parse all files into sheets. Also return the files that are not a register, and add unopened ones to `unread`."""
    sheets: list[RegisterSheet] = []
    header_errors: list[tuple[str, MissingHeader]] = []
    xml_files: list[File] = []
    json_files: list[File] = []
    size_limit = TableSizeLimit()
    for name, content in ArchiveUnpacker(unread).unpack_files(files):
        if isinstance(content, dict):
            book = Workbook(name, content, old_reading=hints.old_reading)
            tables: Iterable[tuple[str, bytes | Sequence[TableRow]]] = book.iter_sheets(partial(has_records, hints))
        else:
            book = None
            old_encoding = guess_encoding_before_0_4(name, content, hints) if isinstance(hints, OldRunHints) else ""
            tables = [(name, convert_to_unicode(name, content, hints.encoding or old_encoding))]
        for title, table in tables:
            if isinstance(table, bytes) and is_xml(table):
                xml_files.append((title, table))
                continue
            if isinstance(table, bytes) and is_json(table) and not hints.old_reading:
                json_files.append((title, table))
                continue

            size_limit.add_table(title)
            try:
                if isinstance(table, bytes):
                    sheet = read_delimited_sheet(title, table, hints, size_limit)
                else:
                    assert isinstance(book, Workbook)
                    sheet = read_workbook_sheet(title, table, hints, size_limit, counts_from_1904=book.uses_1904_dates)
                    for row in sheet.rows:
                        row.headings = (book.get_sheet_title(title), *row.headings)
                sheets.append(sheet)
            except MissingHeader as error:
                header_errors.append((title, error))
        if isinstance(book, Workbook):
            unread += book.list_hidden_sheets(partial(has_records, hints))

    if xml_files:
        sheets += read_xml_sheets(xml_files, hints, office, header_errors)
    if json_files:
        sheets.append(read_nested_sheet(json_files, hints, read_outline(json_files)))
    return sheets, header_errors


class _RecordReader:
    """Turns the texts of each joined record into a `ParsedRight`, and collects notes on what it assumed."""

    def __init__(self, sheets: Sequence[RegisterSheet], hints: Hints, law: OfficeLaw, today: date, office: str) -> None:
        self._hints = hints
        self._law = law
        self._today = today
        self._office = office
        self.notes: dict[str, None] = {}
        """What was assumed about the record that was read last, as an ordered set."""
        self.owners = OwnerReader(sheets, hints, today, self.notes)

        columns = [(column, field) for sheet in sheets for column, field in sheet.field_by_column.items()]
        column_by_field = {field: column for column, field in columns}
        self._mapped_fields = set(column_by_field)
        self._office_column = column_by_field.get("office", "office")
        extension_units = re.findall(_UNITS, normalise_column_name(column_by_field.get("extension", "")))
        self._extension_unit = extension_units[0] if extension_units else "day"
        self._has_designations = not hints.old_reading and any(
            field == "filed" and "designation" in normalise_column_name(column) for column, field in columns
        )
        self._has_licences = not self._mapped_fields.isdisjoint(("exclusive", *_LICENCE_DATES))
        self._has_padded_classes = any(
            cells.PADDED_CLASSES.search(row.fields.get("classes", "")) for sheet in sheets for row in sheet.rows[:2000]
        )

        status_words = {row.fields.get("status", "").casefold() for row in sheets[0].rows}
        self._user_statuses = {normalise_words(word) or word: state for word, state in hints.statuses}
        self._state_cache: dict[tuple[str, str, Kind], tuple[str, str]] = {}
        """The state of each status word, and a note on it or an empty string."""
        self._status_office = _detect_status_office(sheets, status_words) or office
        """The office whose status words the files use."""
        self._uses_word_pending = "pending" in status_words
        self._files_show_grants = any(
            "registered" in row.fields or read_registration_number(row.fields) for sheet in sheets for row in sheet.rows
        )

        self._date_readers: dict[str, DateReader] = {}  # by file
        for sheet in sheets:
            reader = _build_date_reader(sheet, hints, today)
            self._date_readers |= dict.fromkeys({row.file for row in sheet.rows}, reader)

    def is_stateless(self, status: str) -> bool:
        """Return whether the user has declared that this status word says nothing about the state."""
        return self._look_up_status(status) == NO_STATE

    def _note(self, assumption: str) -> None:
        self.notes[assumption] = None

    def _refuse(self, field: str, value: str, reason: str, remedy: str) -> None:
        """Raise InvalidField, except in an old run, which keeps the rights that it had."""
        if not self._hints.is_old_run:
            raise InvalidField(field, value, reason, remedy)

    def read_date(self, file: str, field: str, text: str) -> date | None:
        """Parse a date with the order of day and month that its file has. Raises InvalidField."""
        return self._date_readers[file].read(field, text)

    def read_publication_date(self, row: RegisterRow) -> date | None:
        """Return the date of a row's publication, or None if it is missing or unreadable."""
        try:
            return self._date_readers[row.file].read("published", row.fields.get("published", ""))
        except InvalidField:
            return None

    def read(self, record: JoinedRecord) -> ParsedRight:
        """Read a record, and merge its further notices. Raises InvalidField, also if the notices disagree."""
        self.notes.clear()

        owners_from_notice: Names = ()
        for notice in record.notices:
            if join_row_owners(notice.first_row) and not join_row_owners(record.first_row):
                owners_from_notice = self._read_notice(notice).owners
                break

        right = self._read_right(record, owners_from_notice)
        for notice in record.notices:
            right = _merge_notice(right, self._read_notice(notice, right.owners))
        return right

    def _read_notice(self, notice: JoinedRecord, fallback_owners: Names = ()) -> ParsedRight:
        try:
            return self._read_right(notice, fallback_owners)
        except InvalidField as fault:
            raise fault.with_location(f"row {notice.first_row.row}") from None

    def _read_right(self, record: JoinedRecord, fallback_owners: Names) -> ParsedRight:
        if record.error:
            raise record.error
        main_row = record.first_row
        parts = _list_current_parts(record)
        fields, file_by_field = _collect_single_fields(parts)
        kind = self._read_kind(fields)

        dates: RecordDates = {
            name: self._date_readers[file_by_field[name]].read(name, fields[name])
            for name in _RIGHT_DATES
            if name in fields
        }
        filed = dates.get("filed")
        published = dates.get("published")
        registered = dates.get("registered")
        expires = dates.get("expires")
        ended = dates.get("ended")
        if self._has_designations and filed and registered and registered < filed:
            registered = filed  # a later designation takes effect on its own date
        registration = read_registration_number(main_row.fields)
        if cells.is_spreadsheet_damage(registration):
            self._note(DAMAGED_REGISTRATION_NOTE)
        for further in filter(None, (read_registration_number(row.fields) for row in record.rows[1:])):
            if cells.normalise_number_for_name(further) != cells.normalise_number_for_name(registration):
                self._note("a registration number that is not in the right's first row is left out")

        status = fields.get("status", "")
        state = self._determine_state(fields, main_row.fields, kind, dates, registered, registration)
        parent_days = [] if self._hints.is_old_run else self._read_parent_days(parts)
        if PHASE[State(state)] is Phase.PROTECTED and (parent_days or fields.get("extension", "").strip("0.,")):
            date_reader = self._date_readers[file_by_field.get("extension", main_row.file)]
            term_dates = {**dates, "filed": min(parent_days, default=filed)}
            expires = self._apply_extension(fields.get("extension", "0"), date_reader, kind, term_dates) or expires
        has_term_facts = any((status, filed, registered, expires, ended, "extension" in fields))
        if not has_term_facts and self._has_run_out(state, kind, published):
            state = translate_state(kind, "expired")
        expires = (ended or expires) if is_ended_state(state) else (expires or ended)

        parse_date = self._date_readers[main_row.file].read
        priorities, basic_marks, pledges, fee_due = parse_particulars(
            parts, parse_date, self.notes, is_lenient=self._hints.is_old_run
        )
        # Search tools fill a column of priority dates with the filing date, or with nothing, if there is no claim.
        priorities = tuple(claim for claim in priorities if claim.number or claim.filed not in {None, filed})
        state_text = main_row.fields.get("state_since", "")
        state_since = parse_state_date(state_text, parse_date, filed, self._today, self.notes)
        if state == "ceased" and ended != dates.get("expires") and not self._hints.is_old_run:
            state_since = state_since or ended  # or else that day would count as the end of its term
        self._check_dates(fields, filed, registered, expires, [priority.filed for priority in priorities])
        self._check_term(state, kind, fields, dates, expires)
        for limitation in (part["limitation"] for _, part in parts if "limitation" in part):
            self._refuse(
                "limitation", limitation, "the import cannot read this", "complete the record with --write-table"
            )

        owners, country = self.owners.read([part for _, part in parts], fallback_owners)
        if len(owners) > 1:
            self._note(EQUAL_SHARES_NOTE)
        licences = tuple(licence for _, licence in dict.fromkeys(self._read_licences(parts)))
        words = cells.parse_text("words", fields.get("words", ""))
        parties = (*owners, *(licence.licensee for licence in licences), *(pledge.pledgee for pledge in pledges))
        check_record_size(words, parties)

        classes = self._read_classes(parts) if kind is Kind.TRADE_MARK else ()
        territory_text = VALUE_SEPARATOR.join(part["territory"] for _, part in parts if "territory" in part)
        territory = cells.parse_offices("territory", territory_text) if territory_text else ()
        return ParsedRight(
            main_row.file, main_row.row, kind.value, record.number, registration, words, status, state,
            filed, published, registered, expires, owners, country, classes, territory, licences,
            priorities, basic_marks, pledges, fee_due, state_since,
        )  # fmt: skip

    def _read_parent_days(self, parts: Sequence[tuple[str, Fields]]) -> list[date]:
        """Read the filing dates from which the term of a continuation runs (35 U.S.C. § 154(a)(2))."""
        cells_by_file = ((file, part["parent_filed"]) for file, part in parts if "parent_filed" in part)
        texts = ((file, text) for file, cell in cells_by_file for text in re.split(f"[;{VALUE_SEPARATOR}] *", cell))
        return [day for file, text in texts if (day := self.read_date(file, "parent_filed", text))]

    def _determine_state(
        self,
        fields: Fields,
        row_fields: Fields,
        kind: Kind,
        dates: RecordDates,
        registered: date | None,
        registration: str,
    ) -> str:
        """Determine a right's state from its status, its dates and its kind code. Raises InvalidField.

        `fields` are those of the whole record, and `row_fields` those of its main row, where the kind code is read.
        """
        status = fields.get("status", "")
        filed = dates.get("filed")
        expires = dates.get("expires")
        is_stateless = self.is_stateless(status)
        if is_stateless:
            state = translate_state(kind, self._choose_default_state(registered, expires))
        else:
            state = translate_state(kind, self._interpret_status(fields, kind, dates, registration))

        has_status = bool(status) and not is_stateless
        has_standard_state = "state" in fields and not is_stateless
        is_undocumented_grant = state in GRANTED_STATES and not (registered or registration)
        if not has_status and not has_standard_state and not self._hints.old_reading:
            has_facts = filed or registered or expires or registration or publications.find_kind_code(row_fields)
            if status and not (has_facts or self._hints.status):
                raise InvalidField("status", status, "nothing says whether the right is granted", "set 'status: STATE'")
            # A patent's term runs from its filing, so a list may give the expiry of an application too.
            shows_grant = expires and not self._has_patent_numbers(kind)
            state = self._infer_state(state, row_fields, kind, registered, is_granted=bool(shows_grant or registration))
        elif is_undocumented_grant and is_live_status(status) and not self._find_known_state(status, "", kind):
            self._check_live_patent(status, kind, row_fields, expires)
        elif state in PENDING_STATES and not self._hints.old_reading:
            self._check_pending(status, kind, row_fields, has_grant_date=registered not in {None, filed})

        if dates.get("ended") and not has_status and not is_ended_state(state):
            state = translate_state(kind, self._infer_ended_state(state, fields["ended"], dates, registration))
        if self._hints.is_old_run and State(state) in ENDS_WITHOUT_CAUSE:  # such a run guessed the cause
            cause = "cancelled" if expires or "state" in fields else "expired"
            return translate_state(kind, cause if state == "ceased" else "withdrawn")
        return state

    def _check_term(self, state: str, kind: Kind, fields: Fields, dates: RecordDates, expires: date | None) -> None:
        """Raise InvalidField for an expiry beyond the longest term, or if an old right may have ended unseen."""
        law = self._law.kinds[kind]
        days = [day for name in ("filed", "published", "registered") if (day := dates.get(name))]
        has_fixed_term = law.is_known and law.term_from not in {TermStart.DEATH, TermStart.PUBLICATION}
        if is_ended_state(state) or not days or not has_fixed_term:
            return

        longest_term = law.most if law.renewable else law.term
        if expires and longest_term and expires.year - max(days).year > longest_term.years + _MAX_EXTENSION_YEARS:
            reason = f"this is long after the longest term of a {kind.value}"
            self._refuse("expires", str(expires), reason, "correct the date or the kind")

        start = max(days) if law.term_from is TermStart.REGISTRATION else min(days)
        has_status = "status" in fields or "state" in fields or self._hints.status or "ended" in self._mapped_fields
        ends_by_law = state in GRANTED_STATES and not law.renewable
        if not (expires or has_status or ends_by_law) and add_term(start, law.term) < self._today:
            self._refuse("status", "", "nothing says whether the right still exists", "set 'status: STATE'")

    def _check_live_patent(self, status: str, kind: Kind, fields: Fields, expires: date | None) -> None:
        """Raise InvalidField if a word such as `live` may mean an application, since nothing shows a grant."""
        if kind is Kind.TRADE_MARK or self._uses_word_pending:
            return
        code = max(
            publications.find_kind_code(fields), publications.find_kind_code({"number": fields.get("number", "")})
        )
        state = publications.infer_state_from_code(code, publications.find_publishing_office(fields) or self._office)
        if state == publications.APPLICATION or not (state or expires):
            remedy = f"say what it means: 'statuses: {{{quote_for_scenario(status)}: STATE}}'"
            self._refuse("status", status, "this may mean an application or a grant", remedy)

    def _has_run_out(self, state: str, kind: Kind, published: date | None) -> bool:
        """Return whether the longest term has passed since publication.

        A patent is filed before it is published, so it must have expired by then.
        """
        law = self._law.kinds[kind]
        if kind not in {Kind.PATENT, Kind.UTILITY_MODEL} or state not in GRANTED_STATES or self._hints.old_reading:
            return False
        if not published or not law.is_known or published >= self._today:
            return False
        return law.compute_day_after_term(published, law.most or law.term) < self._today

    def _check_pending(self, status: str, kind: Kind, fields: Fields, *, has_grant_date: bool) -> None:
        """Raise InvalidField if the status makes a right an application, but its kind code or a date shows a grant.

        The date counts only if the status has that meaning solely from the user's `statuses`.
        """
        if kind is Kind.TRADE_MARK:
            return
        code = publications.find_kind_code(fields)
        office = publications.find_publishing_office(fields) or self._office
        is_user_defined = self._look_up_status(status) and not parse_status(status, self._status_office, kind)
        code_state = self._look_up_code(code, office) or publications.infer_state_from_code(code, office)

        if has_grant_date and is_user_defined:
            evidence = "a date of grant"
            alternative = "'ignore' that date"
        elif (
            code_state in GRANTED_STATES
            and status
            and (is_user_defined or office not in publications.OFFICES_WHERE_B_IS_NO_GRANT)
        ):
            evidence = f"the kind code {code}"
            alternative = f"give {code} that meaning"
        else:
            return
        mapping = f"{{{quote_for_scenario(status)}: {NO_STATE}}}"
        remedy = f"set 'statuses: {mapping}' if the grant counts, or else {alternative}"
        raise InvalidField("status", status, f"this makes it an application, but it has {evidence}", remedy)

    def _look_up_status(self, status: str) -> str | None:
        """Return the state that the user's `statuses` gives to a word, or None."""
        if state := self._user_statuses.get(_cached_normalise(status) or status):
            return state
        return self._user_statuses.get(_cached_normalise(_strip_decimal(status)))

    def _look_up_code(self, code: str, office: str) -> str | None:
        """Return the state that the user's `statuses` gives to a kind code, with or without its office."""
        return code and (self._look_up_status(f"{office} {code}") or self._look_up_status(code))

    def _choose_default_state(self, registered: date | None, expires: date | None) -> str:
        return self._hints.status or ("registered" if registered or expires else "filed")

    def _infer_state(
        self, default_state: str, fields: Fields, kind: Kind, registered: date | None, *, is_granted: bool
    ) -> str:
        """Infer the state of a record without a status. Its date of grant and kind code overrule the default state.

        `is_granted` says that it has an expiry date or a registration number. Raises InvalidField if nothing decides.
        """
        code = ""
        number_suffix = ""  # may be no kind code, but counts as one if the user's `statuses` names it
        if kind is not Kind.TRADE_MARK:
            code = publications.find_kind_code(fields)
            number_suffix = publications.find_kind_code({"publication": fields.get("number", "")})
        possible_code = code or number_suffix
        office = publications.find_publishing_office(fields) or self._office

        user_state = self._look_up_code(possible_code, office)
        if user_state and user_state != NO_STATE and not (registered and user_state in PENDING_STATES):
            return translate_state(kind, user_state)

        user_default = self._hints.status
        may_be_undated_grant = not is_granted and self._may_lack_grant_date(code, office)
        state = publications.infer_state_from_code(code, office)
        has_grant_number = "number" in fields and read_registration_number(fields)
        if registered or (not state and has_grant_number and (user_default or self._has_patent_numbers(kind))):
            state = publications.GRANT
        elif not state and not is_granted and self._files_show_grants and not may_be_undated_grant:
            state = "filed"

        if not state:
            dates_cannot_decide = may_be_undated_grant or self._mapped_fields.isdisjoint(("expires", "registered"))
            is_doubtful_grant = code == "A" and not is_granted and PHASE[State(default_state)] is Phase.PROTECTED
            if (dates_cannot_decide and not user_default) or is_doubtful_grant:
                raise self._build_unknown_grant_fault(possible_code, office)
            return default_state

        if is_ended_state(default_state) or PHASE[State(state)] is PHASE[State(default_state)]:
            return default_state
        return translate_state(kind, state)

    def _has_patent_numbers(self, kind: Kind) -> bool:
        """Return whether a column has the numbers that patents get at their grant."""
        return kind is Kind.PATENT and "registration_number" in self._mapped_fields and not self._hints.is_old_run

    def _may_lack_grant_date(self, code: str, office: str) -> bool:
        """Return whether a document with this kind code may be a grant, although the file gives no date for it."""
        if code in {"E", "U"} and not (self._hints.status or "expires" in self._mapped_fields):
            return True
        return publications.may_be_undated_grant(code, office)

    def _build_unknown_grant_fault(self, code: str, office: str) -> InvalidField:
        if not code:
            return InvalidField("status", "", "nothing says whether the right is granted", "set 'status: STATE'")
        if office != self._office:
            code = f"{office} {code}"
        reason = "this kind code may be that of an application or of a grant"
        return InvalidField("status", code, reason, f"set 'statuses: {{{code}: STATE}}'")

    def _infer_ended_state(self, state: str, ended_text: str, dates: RecordDates, registration: str) -> str:
        """Infer the state of a right with an end date and no status. Raises InvalidField if it was granted later."""
        ended = dates["ended"] or date.max
        registered = dates.get("registered")
        expires = dates.get("expires")
        if self._hints.old_reading or (registered and registered > ended):
            remedy = "write its status, or set 'status: expired' if every right without one has ended"
            raise InvalidField("ended", ended_text, "the right has ended, but no status says how", remedy)
        if ended > self._today:
            return state

        if PHASE[State(state)] is not Phase.PROTECTED and not registration:
            return "discontinued"
        return "expired" if expires and expires <= ended else "ceased"

    def _apply_extension(self, text: str, date_reader: DateReader, kind: Kind, dates: RecordDates) -> date | None:
        """Return the last day of the extended term, or None if the extension is left out.

        `text` is that day, or a length of time to add to the longest term.
        """
        expires = dates.get("expires")
        length = _LENGTH.fullmatch(text)
        if not length:
            return self._read_extended_expiry(text, date_reader, expires)

        law = self._law.kinds[kind]
        filed = dates.get("filed")
        registered = dates.get("registered")
        term_start = registered if law.term_from is TermStart.REGISTRATION else filed
        if not term_start or not law.is_known:
            return None

        law = law.apply_transitional_law(filed or term_start, registered or term_start)
        last_day = law.compute_day_after_term(term_start, law.most or law.term) - timedelta(law.counts_last_day)
        if expires and abs(expires - last_day).days > 1:
            return None

        unit = (length[2] or self._extension_unit).lower()
        return add_term(last_day, Term(**{f"{unit}s": int(length[1])}))

    def _read_extended_expiry(self, text: str, date_reader: DateReader, expires: date | None) -> date | None:
        """Read an extension that is written as a date. Return None if it is blank, or if the expiry date prevails."""
        with suppress(InvalidField):
            day = date_reader.read("extension", text)
            if not day or not expires or day >= expires:
                return day

        if not expires:
            remedy = "write it like 2026-01-31, 700 days, 18 months or 5 years"
            raise InvalidField("extension", text, "this is no last day and no length of time", remedy)
        return None

    def _read_kind(self, fields: Fields) -> Kind:
        """Return the kind of right. Raises InvalidField if it is unknown or unsupported, or the record is foreign."""
        check_office(fields.get("office", ""), self._office, self._office_column)
        word = fields.get("kind") or self._hints.kind
        return require_supported_kind(word, _cached_kind_of(word), self._law, self._office)

    def _interpret_status(self, fields: Fields, kind: Kind, dates: RecordDates, registration: str) -> str:
        """Return the state that a record's status means. Raises InvalidField if that is unknown.

        For a word that says only `live` or `dead`, the dates and the registration number decide.
        """
        status = fields.get("status", "")
        registered, expires = dates.get("registered"), dates.get("expires")
        if "state" in fields:  # from the code list of a standard
            return self._user_statuses.get(_cached_normalise(status)) or fields["state"]
        if not status and (self._hints.status or "status" not in self._mapped_fields):
            return self._choose_default_state(registered, expires)
        state = self._find_known_state(status, fields.get("office", ""), kind)
        if state and (status != NOT_IN_FORCE or status in self._user_statuses):
            return state

        has_registration = bool(registered or registration)
        has_registration_column = not self._mapped_fields.isdisjoint(("registered", "registration_number"))
        if is_dead_status(status):
            if has_registration_column and not has_registration and not expires:
                return "discontinued"
            ended = None if self._hints.is_old_run else dates.get("ended")
            return "expired" if expires and expires <= (ended or self._today) else "ceased"

        if is_live_status(status):
            if has_registration or has_registration_column:
                return "registered" if has_registration else "filed"
            if expires or kind is Kind.PATENT or self._uses_word_pending:
                return "registered"
            if self._hints.status and not (is_ended_state(self._hints.status) or self._hints.old_reading):
                return self._hints.status

        if not status:
            remedy = "write it, or set 'status: registered' for all such records, or 'filed' for those without a grant"
            raise InvalidField("status", status, "the record has no status", remedy)
        is_ambiguous = is_ambiguous_status(status) or is_live_status(status)
        reason = "this status fits several states, or none" if is_ambiguous else "unknown status"
        remedy = f"say what it means: 'statuses: {{{quote_for_scenario(status)}: STATE}}'"
        raise InvalidField("status", status, reason, remedy)

    def _find_known_state(self, status: str, office_text: str, kind: Kind) -> str:
        """Look a status up in the user's `statuses`, then in the office's usage. Return an empty string if unknown."""
        key = (status, office_text, kind)
        if key not in self._state_cache:
            word = _strip_decimal(status)
            office = cells.parse_country(office_text) or self._status_office
            user_state = self._look_up_status(status)
            state = user_state or parse_status(word, office, kind)
            is_unusual = not user_state and state != parse_status(word, kind=kind)
            note = ""
            if is_unusual and not word.isdecimal() and office != self._office:
                note = f"'{truncate(status)}' is read as {state}, as in the files of {office}"
            self._state_cache[key] = (state, note)

        state, note = self._state_cache[key]
        if note:
            self._note(note)
        return state

    def _check_dates(
        self,
        fields: Fields,
        filed: date | None,
        registered: date | None,
        expires: date | None,
        priority_dates: Sequence[object],
    ) -> None:
        """Raise InvalidField for a filing or registration in the future, and for a date before the filing.

        A priority date may precede the filing, because some offices register a right as of its priority.
        """
        for name, day in (("filed", filed), ("registered", registered)):
            check_not_in_future(name, fields.get(name, ""), day, self._today)
        for name, day in (("registered", registered), ("expires", expires)):
            if day and filed and day < filed and day not in priority_dates:
                text = fields.get(name, str(day))
                raise InvalidField(name, text, "this is before the filing", "correct one of the dates")

    def _read_classes(self, parts: Sequence[tuple[str, Fields]]) -> tuple[int, ...]:
        """Read the Nice classes from all parts of a record. Classes of other systems are left out."""
        is_us_register = self._status_office == "US" and not self._hints.old_reading
        class_lists = []
        for _, part in parts:
            if "classes" in part and _cached_normalise(part.get("class_system", "nice")) in _NICE:
                text = _US_CLASSES.sub("", part["classes"]) if is_us_register else part["classes"]
                classes = cells.parse_nice_classes(text, is_padded=self._has_padded_classes)
                if not self._hints.is_old_run:
                    cells.check_no_class_among_goods(text, classes)
                class_lists.append(classes)
        if len(class_lists) == 1:
            return class_lists[0]
        return tuple(sorted(set().union(*class_lists)))

    def _read_licences(self, parts: Sequence[tuple[str, Fields]]) -> Iterator[tuple[str, Licence]]:
        """Yield the identifier, if any, and the licence of each licensee, if it is in force. Raises InvalidField."""
        for file, part in parts:
            is_licensee_row = _cached_normalise(part.get("role", "")) == "licensee"
            licensees = part.get("owner", "") if is_licensee_row else part.get("licensee")
            if licensees is None or (licensees and cells.is_placeholder("licensee", licensees)):
                if not (self._has_licences and _has_licence_details(part)):
                    continue
                licensees = ""  # a licence without a licensee, which is refused below
            if not cells.is_licence_in_force(part.get("licence_status", "")):
                continue

            if _cached_normalise(part.get("licence_event", "licence")) not in {"licence", "license"}:
                reason = "this record may change or end a licence"
                raise InvalidField("licensee", part["licence_event"], reason, "export the licences that are in force")
            if not licensees:
                raise InvalidField("licensee", licensees, "the licence names no licensee", "write the licensee")
            start, end = (self._date_readers[file].read(name, part.get(name, "")) for name in _LICENCE_DATES)
            if start and end and end < start:
                raise InvalidField("licence_end", part["licence_end"], "this is before its start", "correct the dates")

            exclusive = cells.parse_exclusivity(part.get("exclusive", "no" if self._hints.is_old_run else ""))
            territory = cells.parse_offices("licence_territory", part.get("licence_territory", ""))
            try:
                classes = cells.parse_nice_classes(part.get("licence_classes", ""))
            except InvalidField as fault:
                raise fault.with_field("licence_classes") from None
            for name in filter(str.strip, licensees.split(VALUE_SEPARATOR)):
                licence = Licence(cells.parse_text("licensee", name.strip()), exclusive, start, end, territory, classes)
                yield part.get("identifier", ""), licence


_cached_normalise: Final = lru_cache(maxsize=256)(normalise_words)
_cached_kind_of: Final = lru_cache(maxsize=256)(parse_right_kind)
_SINGLE_VALUED_FIELDS: Final = frozenset(("kind", "office", "status", "state", "words", "extension", *_RIGHT_DATES))


def _detect_status_office(sheets: Sequence[RegisterSheet], status_words: set[str]) -> str:
    """Detect whose status words the files use, from their column names or statuses. Empty if nothing shows it."""
    for sheet in sheets:
        for column in sheet.field_by_column:
            if office := _OFFICE_BY_COLUMN.get(normalise_words(column)):
                return office
    return "AU" if status_words >= {"protected", "accepted", "published"} else ""


def _build_date_reader(sheet: RegisterSheet, hints: Hints, today: date) -> DateReader:
    """Build a sheet's date reader, with the order of day and month that is stated or that its dates prove."""
    date_fields = set(sheet.field_by_column.values()).intersection(POSSIBLE_DATE_FIELDS)
    parts = (part for row in sheet.rows for part in (row.fields, *row.subrecords))
    texts = {part[name] for part in parts for name in date_fields if name in part}
    stated_order = hints.dates or sheet.date_order
    order = stated_order or infer_date_order(texts)
    return DateReader(order, today, is_stated=bool(stated_order), old_reading=hints.old_reading)


def _strip_decimal(status: str) -> str:
    """Remove the decimal that a spreadsheet may have added to a status code."""
    return status.removesuffix(",0").removesuffix(".0")


def _merge_notice(right: ParsedRight, notice: ParsedRight) -> ParsedRight:
    """Fill the gaps of a right from a further notice about it. Raises InvalidField if the two disagree."""
    for name in _MUST_AGREE:
        value = getattr(right, name)
        notice_value = getattr(notice, name)
        if value and notice_value:
            agree = set(value) == set(notice_value) if name == "owners" else value == notice_value
            if not agree:
                reason = f"row {notice.row} differs in '{name}', and no date shows which is newer"
                remedy = "name that date as 'published' in 'columns', or keep only the record that counts"
                raise InvalidField("number", right.number, reason, remedy)
        right = replace(right, **{name: value or notice_value})
    return right


def _list_current_parts(record: JoinedRecord) -> list[tuple[str, Fields]]:
    """List the rows and elements of a record that are still current, each with its file.

    The main row is always included, but without its owner, classes and licensee if it is not current.
    """
    parts = []
    for row in record.rows:
        if row.error:
            raise row.error.with_location(f"{row.file}, row {row.row}")
        fields = row.fields
        is_current = _is_current(fields)
        if not is_current and row is record.first_row:
            fields = {name: text for name, text in fields.items() if name not in {"owner", "classes", "licensee"}}
        if is_current or row is record.first_row:
            parts.append((row.file, fields))
        if row.subrecords:
            parts += [(row.file, more) for more in row.subrecords if _is_current(more)]
    return parts


def _is_current(fields: Fields) -> bool:
    if "current" not in fields:
        return "until" not in fields or cells.is_blank(fields["until"])
    is_current = cells.parse_yes_or_no(fields["current"])
    if is_current is None:
        raise InvalidField("current", fields["current"], "a row either counts or not", "write yes or no")
    return is_current


def _collect_single_fields(parts: Sequence[tuple[str, Fields]]) -> tuple[Fields, dict[str, str]]:
    """Collect the fields that a right has only once, and the file of each. Raises InvalidField if parts conflict."""
    fields: Fields = {}
    file_by_field: dict[str, str] = {}
    words_by_type: dict[str, set[str]] = {}
    for file, part in parts:
        for name in part:
            if name not in _SINGLE_VALUED_FIELDS:
                continue
            if name == "words" and "words_type" in part:
                words_by_type.setdefault(_cached_normalise(part["words_type"]), set()).add(part[name])
            elif fields.setdefault(name, part[name]) != part[name] and not _is_same_register(name, fields, part):
                raise _build_conflict_fault(name, (fields[name], part[name]), file)
            file_by_field[name] = file

    words = next((words_by_type[word_type] for word_type in _WORD_TYPES if word_type in words_by_type), None)
    if words:
        if len(words) > 1:
            raise _build_conflict_fault("words", sorted(words), file_by_field["words"])
        fields["words"] = words.pop()
    return fields, file_by_field


def _is_same_register(name: str, fields: Fields, part: Fields) -> bool:
    """Return whether two texts of a field are spellings of one kind or one office."""
    if name == "office":
        return cells.parse_country(fields[name]).upper() == cells.parse_country(part[name]).upper()
    return name == "kind"


def _build_conflict_fault(name: str, texts: Sequence[str], file: str) -> InvalidField:
    return InvalidField(name, " / ".join(texts), f"{file} has several values for this number", "leave one of its rows")


def _has_licence_details(part: Fields) -> bool:
    has_dates = not all(cells.is_blank(part.get(name, "")) for name in _LICENCE_DATES)
    return has_dates or ("exclusive" in part and bool(cells.parse_yes_or_no(part["exclusive"])))
