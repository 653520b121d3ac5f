"""Join the rows and tables of a register into one record for each right, by its number.

The main table is the one with the status and the dates. Tables with the same fields continue it; the others are joined
to it by number. A further row with the same number may add an owner, a class or a licence. If it differs in anything
else, it is refused as a second right with a duplicate number, unless it is a later notice about the same right. A row
of a joined table that matches no record, but describes a right itself, is a record too.

A *notice* is one of several records that an office has published about one right over time, such as its application,
its registration and its renewal. Each may repeat only part of the data.

`reading` interprets the values afterwards.
"""

import re
from collections.abc import Callable, Collection, Iterator, Sequence
from datetime import date
from functools import lru_cache
from itertools import pairwise
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.problems import truncate
from ipchain.register_files.cells import (
    is_blank,
    is_spreadsheet_damage,
    normalise_number_for_name,
    parse_country,
    parse_right_number,
    split_right_number,
)
from ipchain.register_files.columns import normalise_words
from ipchain.register_files.owner_points import join_row_owners
from ipchain.register_files.parties import is_complete_name
from ipchain.register_files.publications import find_kind_code
from ipchain.register_files.records import (
    MAX_PARTIES,
    DuplicateRecord,
    Fields,
    InvalidField,
    Outcome,
    RegisterRow,
    RegisterSheet,
    Skipped,
    UnreadableRegister,
    build_used_number_fault,
)
from ipchain.register_files.statuses import parse_right_kind
from ipchain.rights.office_law.legal_profile import Kind

_NUMBER_FIELDS: Final = ("number", "registration_number")
_LIFECYCLE_FIELDS: Final = ("status", "filed", "registered", "expires", "published", "ended")
_IDENTIFYING_FIELDS: Final = (*_LIFECYCLE_FIELDS, "words")
_PARTY_DETAILS: Final = frozenset(("role", "owner_rank", "current", "until"))
_JOINABLE_FIELDS: Final = frozenset({*_IDENTIFYING_FIELDS, "owner", "classes", "territory", "licensee"})

RightKey = tuple[str, str]
"""The register (kind of right and office) and the normalised number of a right."""


class JoinedRecord(Struct, gc=False):
    """All rows about one right. `first_row` is in the main table. A record with an `error` is refused."""

    first_row: RegisterRow
    number: str
    rows: list[RegisterRow]
    error: InvalidField | None = None
    notices: tuple[JoinedRecord, ...] = ()
    """Further notices about this right. They are kept only if nothing shows which notice is the newest."""

    def set_outcome(self, outcome: Outcome) -> None:
        """Give the outcome to all rows of the record and of its notices."""
        for part in (self, *self.notices):
            for row in part.rows:
                if row.outcome != "imported":  # records with one number may share a joined row
                    row.outcome = outcome


class SheetJoiner:
    """Joins the sheets of one register, at least one of which must have a column of numbers.

    `office` and `kind` apply to rows that state none. `stateless` lists the status words that say nothing about the
    state of a right. With `is_old_run`, a joined table adds no records, as before version 0.4.
    """

    def __init__(
        self,
        sheets: Sequence[RegisterSheet],
        office: str = "",
        kind: str = "",
        stateless: Collection[str] = (),
        *,
        is_old_run: bool = False,
    ) -> None:
        numbered = [sheet for sheet in sheets if not _list_fields(sheet).isdisjoint(_NUMBER_FIELDS)]
        best_sheet = max(numbered, key=_rank_as_main_table)
        self.main_sheets = [sheet for sheet in numbered if _continues_table(sheet, best_sheet)]
        main_ids = set(map(id, self.main_sheets))
        self.secondary_sheets = [
            sheet for sheet in numbered if id(sheet) not in main_ids and _list_fields(sheet) & _JOINABLE_FIELDS
        ]
        used_ids = main_ids | set(map(id, self.secondary_sheets))
        self.unread = [
            item for sheet in sheets if id(sheet) not in used_ids for item in skip_table(sheet, "no column to add")
        ]
        self._is_old_run = is_old_run
        self.duplicates: list[DuplicateRecord] = []
        self._has_check_digits = any(
            _CHECK_DIGIT.fullmatch(row.fields.get("number", ""))
            for sheet in self.main_sheets
            for row in sheet.rows[:200]
        )
        self._normalised_numbers: dict[str, str] = {}
        self._first_documents: dict[tuple[str, str], str] = {}
        self._office = office
        self._default_kind = kind
        self._stateless_statuses = set(map(normalise_words, stateless))
        self._spellings: dict[str, tuple[str, ...]] = {}

    def join_records(self, published: Callable[[RegisterRow], date | None] | None = None) -> Iterator[JoinedRecord]:
        """Return the joined records in the order of the main table, without duplicates.

        `published` reads a row's publication date. If it is given, only the newest publication of each right is kept.
        """
        records: list[JoinedRecord] = []
        by_key: dict[RightKey, list[JoinedRecord]] = {}
        for sheet in self.main_sheets:
            records += self._start_records(sheet, by_key, published)
        # A table that may add records comes first, so that the others are joined to those too.
        for sheet in sorted(self.secondary_sheets, key=lambda sheet: _count_essentials(_list_fields(sheet)) < 3):
            own_rows = self._join(sheet, by_key)
            records += self._start_records(replace(sheet, rows=own_rows), by_key, published)

        nested_row_ids = {id(row) for sheet in self.main_sheets if not sheet.is_table for row in sheet.rows}
        # Only nested JSON and non-standard XML, whose records are found by a path, can hold several notices on a right.
        possible_notice_ids = nested_row_ids & {
            id(row) for sheet in self.main_sheets if sheet.records_path for row in sheet.rows
        }
        groups = []  # the records that share a number, and whether they are notices about one right
        for group in by_key.values():
            if len(group) > 1:
                are_notices = id(group[0].first_row) in possible_notice_ids and self._describe_same_right(group)
                groups.append((group, are_notices))

        if published and groups:
            for group, are_notices in groups:
                self._keep_newest(group, published, are_notices=are_notices)
            table_groups = [group for group, _ in groups if id(group[0].first_row) not in nested_row_ids]
            _refuse_changed_owners(table_groups, records)
        for group, are_notices in groups:
            is_table = id(group[0].first_row) not in nested_row_ids
            self._merge(group, allows_continuation_rows=is_table, are_notices=are_notices)

        self.duplicates.sort(key=lambda repeat: (repeat.file, repeat.row))
        return (record for record in records if record.rows)

    def _start_records(
        self,
        sheet: RegisterSheet,
        by_key: dict[RightKey, list[JoinedRecord]],
        published: Callable[[RegisterRow], date | None] | None,
    ) -> list[JoinedRecord]:
        """Start a record for each row. Return all of them, and add those with a valid number to `by_key`."""
        records: list[JoinedRecord] = []
        multi_design_numbers = self._find_multi_design_numbers(sheet)
        co_owner_row_ids = _find_co_owner_rows(sheet) if published else set()
        record_above: JoinedRecord | None = None
        for row in sheet.rows:
            if record_above and id(row) in co_owner_row_ids and len(record_above.first_row.subrecords) <= MAX_PARTIES:
                record_above.first_row.subrecords += ({"owner": join_row_owners(row), "is_below": ""},)
                row.joined_to = record_above.first_row
                if "words" not in row.fields:
                    continue

            text = _choose_number_text(row, multi_design_numbers)
            try:
                if _has_name_for_number(row, text):
                    number = text
                else:
                    number = parse_right_number(text, has_check_digits=self._has_check_digits)
            except InvalidField as error:
                records.append(JoinedRecord(row, "", [row], row.error or error))
                if text:
                    record_above = None
                continue

            record = JoinedRecord(row, number, [row], row.error)
            records.append(record)
            record_above = record
            if published:
                number = self._find_canonical_number(number, row)
            key = (self._identify_register(row), self._normalise_number(number, row))
            by_key.setdefault(key, []).append(record)
        return records

    def _find_canonical_number(self, number: str, row: RegisterRow) -> str:
        """Return one number for all documents of a right: they share a filing date and differ only in kind code."""
        kind = _cached_kind_of(row.fields.get("kind", self._default_kind))
        number = _US_PUBLICATION.sub(r"US\g<1>0\2\3", number)
        if kind is Kind.PATENT and (stable_number := _STABLE_PATENT_NUMBER.match(number)):
            return stable_number[1]
        if kind not in {Kind.PATENT, Kind.UTILITY_MODEL} or "filed" not in row.fields:
            return number
        if document := _DOCUMENT_NUMBER.match(number):
            return self._first_documents.setdefault((document[1], row.fields["filed"]), number)
        return number

    def _describe_same_right(self, group: Sequence[JoinedRecord]) -> bool:
        """Return whether records with one number are about the same right.

        The words of a mark never change. A title may, if kind codes or a filing date show that it is the same right.
        """
        rows = [record.first_row for record in group]
        is_mark = _cached_kind_of(rows[0].fields.get("kind", self._default_kind)) in {None, Kind.TRADE_MARK}
        filing_dates = {row.fields["filed"] for row in rows if "filed" in row.fields}
        titles = {row.fields.get("words") for row in rows}
        if all(map(join_row_owners, rows)):  # a notice with neither mark nor owner replaces nothing
            titles.discard(None)

        title_may_change = not is_mark and bool(filing_dates or all(find_kind_code(row.fields) for row in rows))
        return len(filing_dates) < 2 and (title_may_change or len(titles) < 2)

    def _keep_newest(
        self, group: list[JoinedRecord], published: Callable[[RegisterRow], date | None], *, are_notices: bool
    ) -> None:
        """Reduce the group to its newest records, if they are publications of one right in a known order."""
        codes = [find_kind_code(record.first_row.fields) for record in group]
        days = [published(record.first_row) for record in group]
        is_dated = all(days)
        has_filing_date = any("filed" in record.first_row.fields for record in group)
        are_ordered = all(codes) or (is_dated and (are_notices or has_filing_date))
        if not are_ordered or not self._describe_same_right(group) or any(record.error for record in group):
            return

        sort_keys = [(str(day) if is_dated else "", code) for day, code in zip(days, codes, strict=True)]
        newest_key = max(sort_keys)
        in_time_order = sorted(zip(sort_keys, group, strict=True), key=lambda pair: pair[0])
        newest = [record for key, record in in_time_order if key == newest_key]
        earlier = [record for key, record in in_time_order if key != newest_key]
        newest_row = newest[0].first_row

        self._carry_over([record.first_row for record in earlier], [record.first_row for record in newest])
        for record in earlier:
            self._drop_duplicate(record, newest_row.row)
        if max(codes) != newest_key[1]:  # a search report can appear after the grant
            newest_row.fields["publication"] = max(codes)
        group[:] = newest

    def _carry_over(self, earlier: Sequence[RegisterRow], newest: Sequence[RegisterRow]) -> None:
        """Fill the gaps of the newest rows from the earlier ones, since a notice does not repeat what is unchanged.

        `earlier` is in chronological order.
        """
        carried = {name: row.fields[name] for row in earlier for name in _CARRIED_FIELDS if _has_value(row, name)}
        last_status = next(filter(None, map(self._read_status, reversed(earlier))), "")
        last_classes = next(filter(None, map(_list_class_parts, reversed(earlier))), ())

        for row in newest:
            is_grant = find_kind_code(row.fields) or (_has_value(row, "registered") and "registered" not in carried)
            outdated = {"expires"} if _RENEWAL.match(normalise_words(self._read_status(row))) else set()
            if last_status and not self._read_status(row) and not is_grant:
                row.fields["status"] = last_status
            for name, text in carried.items():
                if not _has_value(row, name) and name not in outdated:
                    row.fields[name] = text
            if not _list_class_parts(row):
                row.subrecords += last_classes

    def _read_status(self, row: RegisterRow) -> str:
        """Return the row's status word, or an empty string if that word says nothing about the state."""
        word = row.fields.get("status", "")
        spellings = (word, _WITH_DECIMALS.sub(r"\1", word))
        return word if self._stateless_statuses.isdisjoint(map(normalise_words, spellings)) else ""

    def _find_multi_design_numbers(self, sheet: RegisterSheet) -> set[str]:
        """Find the numbers of applications with several designs. Each design is a right with a number of its own."""
        designs_by_number: dict[str, set[str]] = {}
        for row in sheet.rows:
            if _cached_kind_of(row.fields.get("kind") or self._default_kind) is not Kind.DESIGN:
                continue
            if design := _read_design_number(row):
                designs_by_number.setdefault(row.fields.get("number", ""), set()).add(design)
        return {number for number, designs in designs_by_number.items() if number and len(designs) > 1}

    def _normalise_number(self, number: str, row: RegisterRow) -> str:
        """Return the same text for all spellings of a number: `16/123456` equals `16123456`, but not `161/23456`."""
        if number.isdecimal() or "is_name" in row.fields:
            return normalise_number_for_name(number)
        groups = split_right_number(number, parse_country(row.fields.get("office", "")) or self._office)
        ungrouped = "".join(groups)
        first_spelling = self._spellings.setdefault(ungrouped, groups)
        # Short numbers coincide by chance: `101/2` is not `1012`.
        is_distinct = len(ungrouped) < 7 or (len(groups) == len(first_spelling) and groups != first_spelling)
        return " ".join(groups) if is_distinct else ungrouped

    def _identify_register(self, row: RegisterRow, by_fields: Collection[str] = ("kind", "office")) -> str:
        """Return the row's kind and office, in any spelling. In another register, a number is another right."""
        register = ""
        if "kind" in by_fields:
            word = row.fields.get("kind") or self._default_kind or "trade mark"
            kind = _cached_kind_of(word)
            register = kind.value if kind else word
        if "office" in by_fields:
            register += parse_country(row.fields.get("office", "")).upper() or self._office
        return register

    def _join(self, sheet: RegisterSheet, by_key: dict[RightKey, list[JoinedRecord]]) -> list[RegisterRow]:
        """Add the rows of a secondary table to the records with the same number. Return those that are other rights."""
        main_fields = set().union(*map(_list_fields, self.main_sheets))
        common_fields = main_fields & _list_fields(sheet)
        if self._is_old_run:
            common_fields.discard("office")
        number_field = next((name for name in _NUMBER_FIELDS if name in common_fields), None)
        if number_field is None:
            message = f"{sheet.name} and {self.main_sheets[0].name} have no number in common"
            raise UnreadableRegister(message, "name the columns with 'columns: {number: NAME}'")

        record_keys: dict[RightKey, list[RightKey]] = {}  # by join key
        for key, group in by_key.items():
            if join_key := self._build_join_key(group[0].first_row, number_field, common_fields):
                record_keys.setdefault(join_key, []).append(key)

        main_name = self.main_sheets[0].name
        overruled_fields = main_fields & {*_LIFECYCLE_FIELDS, "words", "office"}
        # A block is a run of consecutive rows with one number.
        blocks_by_key: dict[RightKey, list[list[RegisterRow]]] = {}
        own_rows: list[RegisterRow] = []
        first_overruled: dict[str, str] = {}  # by field
        previous_key = None
        for row in sheet.rows:
            join_key = self._build_join_key(row, number_field, common_fields)
            main_row = by_key[record_keys[join_key][0]][0].first_row if join_key in record_keys else None
            if self._is_other_right(row, main_row):
                own_rows.append(row)
                main_row = None
            if not main_row or not join_key:
                previous_key = None
                continue

            # Beside a class, or alone, a status or date is usually that of the class or of an event.
            may_matter = _count_essentials(row.fields) > 1 or "licensee" in row.fields
            for name in sorted(overruled_fields & row.fields.keys()):
                if name != "office" and _has_value(row, name) and not _have_same_value(row, main_row, name):
                    if (may_matter or name not in main_row.fields) and not self._is_old_run:
                        reason = f"{main_name} does not have this value for the right"
                        row.error = InvalidField(name, row.fields[name], reason, "correct one of the tables")
                    else:
                        first_overruled.setdefault(name, f"row {row.row} {name} '{truncate(row.fields[name])}'")
                del row.fields[name]
            row.joined_to = main_row
            if join_key == previous_key:
                blocks_by_key[join_key][-1].append(row)
            else:
                blocks_by_key.setdefault(join_key, []).append([row])
            previous_key = join_key

        # A table in the same order as the main one has one block for each occurrence of a number there.
        is_in_same_order = all(
            len(blocks) <= len(by_key[record_keys[join_key][0]]) for join_key, blocks in blocks_by_key.items()
        )
        for join_key, blocks in blocks_by_key.items():
            is_shared = len(record_keys[join_key]) > 1
            for key in record_keys[join_key]:
                _attach_blocks(by_key[key], blocks, is_in_same_order=is_in_same_order, is_shared=is_shared)

        for cell in first_overruled.values():
            self.unread.append(Skipped(sheet.name, 0, "overruled", f"{cell}, by {main_name}", may_hold_data=False))
        for row in own_rows:
            if _count_essentials(row.fields) < 3:
                reason = f"{main_name} has no such right, and this row does not give its words, owner and status"
                remedy = f"add the right to {main_name}, or remove the row"
                row.error = row.error or InvalidField("number", row.fields.get(number_field, ""), reason, remedy)
        return own_rows

    def _is_other_right(self, row: RegisterRow, main_row: RegisterRow | None) -> bool:
        """Return whether a row of a secondary table describes a right other than `main_row`, which has its number."""
        if self._is_old_run:
            return False
        if main_row is None:
            return _count_essentials(row.fields) > 1
        has_other_words = "words" in main_row.fields and not _have_same_value(row, main_row, "words")
        return _count_essentials(row.fields) == 3 and has_other_words

    def _build_join_key(self, row: RegisterRow, number_field: str, common_fields: Collection[str]) -> RightKey | None:
        """Return the key on which a row is joined, or None if it has no valid number."""
        text = row.fields.get(number_field, "")
        if text not in self._normalised_numbers:
            try:
                parsed_number = parse_right_number(text, has_check_digits=self._has_check_digits)
                self._normalised_numbers[text] = self._normalise_number(parsed_number, row)
            except InvalidField:
                self._normalised_numbers[text] = ""

        number = self._normalised_numbers[text]
        if not number:
            return None
        return self._identify_register(row, common_fields), number

    def _merge(self, group: list[JoinedRecord], *, allows_continuation_rows: bool, are_notices: bool) -> None:
        """Merge the records that share a number into the first, and mark the others as duplicates or as refused.

        With `allows_continuation_rows`, as in a flat table, a later row with the same status, dates and words adds its
        owner, class or licence to the first. With `are_notices`, records that differ are kept as notices of the first.
        """
        first = group[0]
        notices = []
        row_by_contents = {_freeze_contents(first): first.first_row.row}
        joined_contents = _freeze_contents(first)[1 + len(first.first_row.subrecords) :]
        for later in group[1:]:
            contents = _freeze_contents(later)
            has_same_joined_rows = contents[1 + len(later.first_row.subrecords) :] == joined_contents
            if contents in row_by_contents and not later.error:
                self._drop_duplicate(later, row_by_contents[contents])
            elif later.error or (
                allows_continuation_rows and has_same_joined_rows and _is_continuation(first.first_row, later.first_row)
            ):
                # A broken row may name a co-owner, so the right is not imported without it.
                if later.error and not first.error:
                    first.error = later.error.with_location(f"row {later.first_row.row}")
                row_by_contents[contents] = later.first_row.row
                first.rows.append(later.first_row)
                later.rows = []
            elif are_notices:
                notices.append(JoinedRecord(later.first_row, later.number, later.rows))
                later.rows = []
            else:
                later.error = build_used_number_fault(later.first_row, later.number, first.first_row)
        first.notices = tuple(notices)

    def _drop_duplicate(self, record: JoinedRecord, repeated_row: int) -> None:
        self.duplicates.append(DuplicateRecord(record.first_row.file, record.first_row.row, repeated_row))
        record.set_outcome("repeated")
        record.rows = []


def skip_table(sheet: RegisterSheet, reason: str) -> list[Skipped]:
    """Return the entries for all rows of a table that is not used, or for the table itself if it has none."""
    return [*sheet.skipped, *(Skipped(row.file, row.row, reason) for row in sheet.rows)] or [
        Skipped(sheet.name, 0, reason)
    ]


def _count_essentials(fields: Collection[str]) -> int:
    """Count which are given of an owner, the words, and a status or date. With all, a row is a right by itself."""
    return ("owner" in fields) + ("words" in fields) + any(name in fields for name in _LIFECYCLE_FIELDS)


def _have_same_value(row: RegisterRow, other: RegisterRow, name: str) -> bool:
    return normalise_words(row.fields.get(name, "")) == normalise_words(other.fields.get(name, ""))


def _choose_number_text(row: RegisterRow, multi_design_numbers: Collection[str]) -> str:
    """Choose the text that identifies a row's right: its number, its design's number, or its registration number."""
    text = row.fields.get("number", "")
    if text in multi_design_numbers and (design := _read_design_number(row)):
        text = design if len(design) > _MAX_ORDINAL_LENGTH else f"{text}-{design}"
    if not text.strip("0") or is_blank(text):  # a placeholder
        return read_registration_number(row.fields) or text
    return text


def _has_name_for_number(row: RegisterRow, text: str) -> bool:
    """Return whether the text is a right's name, which an ST.96 export writes where the right has no number.

    The XML reader marks such a row with the field `is_name`.
    """
    return "is_name" in row.fields and len(text) <= MAX_NAME_LENGTH and bool(normalise_number_for_name(text))


def _find_co_owner_rows(sheet: RegisterSheet) -> set[int]:
    """Return the `id` of each bare row (no number, status or dates) that may name a co-owner of the right above it."""
    record_fields = (*_NUMBER_FIELDS, *_LIFECYCLE_FIELDS, "publication")
    bare_flags = [row.fields.keys().isdisjoint(record_fields) for row in sheet.rows]
    if sheet.is_xml or not any(bare_flags) or bare_flags[0]:  # a bare first row would be a heading
        return set()

    known_owners = {join_row_owners(row) for row, is_bare in zip(sheet.rows, bare_flags, strict=True) if not is_bare}
    owners_below = [*map(join_row_owners, sheet.rows[1:]), ""]
    row_ids = set()
    has_clear_party = False
    owner_above = ""
    for row, is_bare, owner_below in zip(sheet.rows, bare_flags, owners_below, strict=True):
        owner = join_row_owners(row)
        if not is_bare:
            owner_above = owner
        elif owner not in {"", owner_above} and _PARTY_DETAILS.isdisjoint(row.fields):
            row_ids.add(id(row))
            # Such rows also hold addresses, remarks, headings, and marks without a number.
            is_alone = "words" not in row.fields and owner != owner_below
            if is_alone and is_complete_name(owner, known_owners) and not re.search(r"\d|^c/o | by ", owner):
                has_clear_party = True
    return row_ids if has_clear_party else set()


def _refuse_changed_owners(groups: Sequence[Sequence[JoinedRecord]], records: Sequence[JoinedRecord]) -> None:
    """Refuse a right that reappears with another owner, in a file that repeats its records.

    Where exports overlap, records occur again further down. Another owner may then be an assignee, not a co-owner.
    """
    positions = {id(record): index for index, record in enumerate(records)}
    repeat_count = 0
    owner_changes = []
    for group in groups:
        known_owners = set()
        seen_contents = set()
        for previous, later in pairwise(group):
            known_owners.add(join_row_owners(previous.first_row))
            seen_contents.add(_freeze_contents(previous))
            is_adjacent = positions[id(later)] - positions[id(previous)] == 1
            if is_adjacent or not _is_continuation(group[0].first_row, later.first_row):
                continue
            if _freeze_contents(later) in seen_contents:
                repeat_count += 1
            owners = join_row_owners(later.first_row)
            is_new_owner = owners and owners not in known_owners and "" not in known_owners
            if is_new_owner and _PARTY_DETAILS.isdisjoint(later.first_row.fields):
                owner_changes.append((group[0], later.first_row))

    if repeat_count <= max(2, len(owner_changes)):
        return
    for record, row in owner_changes:
        reason = f"row {row.row} has another owner, in a file that repeats its records"
        remedy = "keep only the row that counts, or put the rows of co-owners next to each other"
        record.error = record.error or InvalidField("number", record.number, reason, remedy)


def read_registration_number(fields: Fields) -> str:
    """Return the registration number, or an empty string if the file has only zeros or a placeholder there."""
    text = fields.get("registration_number", "")
    is_number = any(map(str.isdecimal, text.strip("0.,")))
    return _WITH_DECIMALS.sub(r"\1", text) if is_number or is_spreadsheet_damage(text) else ""


def _has_value(row: RegisterRow, name: str) -> bool:
    return name in row.fields and (name == "words" or not is_blank(row.fields[name]))


def _list_class_parts(row: RegisterRow) -> tuple[Fields, ...]:
    return tuple(part for part in row.subrecords if "classes" in part)


def _read_design_number(row: RegisterRow) -> str:
    return row.fields.get("design") or read_registration_number(row.fields)


_cached_kind_of: Final = lru_cache(maxsize=256)(parse_right_kind)
_CARRIED_FIELDS: Final = ("words", "filed", "registered", "registration_number", "expires", "classes")
_RENEWAL: Final = re.compile(
    r"(?!.*(?:\b(?:not|no(?= ren)|non|nicht|falta|sin|не)\b|未))"
    r".*(?:renew|renouv|renov|rinnov|verlang|prorrog|продл|续展|延展|^更新$)"
)
_DOCUMENT_NUMBER: Final = re.compile(r"([A-Z]{2}\W?\d{6,12})\W?[ABCUY]\d?$")
_US_PUBLICATION: Final = re.compile(r"^US\W?(20\d\d)/?0?(\d{6})\W?(A\d)$")
"""Search tools leave out the zero after the year."""
_STABLE_PATENT_NUMBER: Final = re.compile(r"^((?:AU|CA|DE|ES|GB)\W?\d{6,12}|CN\W?\d{9})\W?[A-DT][1-9]?$")
"""At these offices, documents with the same number belong to one patent, whatever their kind code.

Shorter CN numbers date from years in which a grant got a new number.
"""
_MAX_ORDINAL_LENGTH: Final = 4
"""A design number of up to this length is only an ordinal within its application."""
_WITH_DECIMALS: Final = re.compile(r"^(\d{1,8})[.,]0$")
"""A number to which a spreadsheet has added `.0`. In a longer number, the `0` can be a check digit."""
MAX_NAME_LENGTH: Final = 200
"""The longest name that is accepted in place of a number."""
_CHECK_DIGIT: Final = re.compile(r"[\d ]{5,}\.[1-9]")


def _list_fields(sheet: RegisterSheet) -> set[str]:
    return set(sheet.field_by_column.values())


def _rank_as_main_table(sheet: RegisterSheet) -> tuple[int, bool]:
    fields = _list_fields(sheet)
    return len(fields.intersection(_LIFECYCLE_FIELDS)), "owner" in fields


def _continues_table(sheet: RegisterSheet, main_sheet: RegisterSheet) -> bool:
    if _list_fields(sheet) == _list_fields(main_sheet):
        return True
    return _is_self_contained(sheet) and _is_self_contained(main_sheet)


def _is_self_contained(sheet: RegisterSheet) -> bool:
    """Return whether a sheet describes its rights without the help of another table."""
    fields = _list_fields(sheet)
    return sheet.is_xml or ("owner" in fields and len(fields.intersection(_LIFECYCLE_FIELDS)) > 1)


def _attach_blocks(
    records: list[JoinedRecord], blocks: list[list[RegisterRow]], *, is_in_same_order: bool, is_shared: bool
) -> None:
    """Give each record of one number its own block of joined rows, or else all blocks to each record.

    `is_shared` means that the rows match several different rights. The records are then refused.
    """
    has_block_per_record = is_in_same_order and len(blocks) == len(records)
    common_rows = []
    if not has_block_per_record and not is_shared:
        common_rows = [row for block in blocks for row in block]

    is_ambiguous = is_shared or len(records) * len(common_rows) > _MAX_PAIRS
    for index, record in enumerate(records):
        if is_ambiguous:
            reason = f"{blocks[0][0].file} does not show which right of this number it means"
            record.error = InvalidField("number", record.number, reason, "give each right a number of its own")
        elif has_block_per_record:
            record.rows += blocks[index]
        else:
            record.rows += common_rows


_MAX_PAIRS: Final = 10_000
"""The most combinations of a record and a joined row for one number. Beyond it, the join counts as ambiguous."""


def _is_continuation(first: RegisterRow, later: RegisterRow) -> bool:
    """Return whether the later row has the same status, dates and words as the first."""
    return all(later.fields.get(name) == first.fields.get(name) for name in _IDENTIFYING_FIELDS)


def _freeze_contents(record: JoinedRecord) -> tuple[frozenset[tuple[str, str]], ...]:
    """Return a record's fields in hashable form, without its number. The main row comes first."""
    parts: list[Fields] = [part for row in record.rows for part in (row.fields, *row.subrecords)]
    return tuple(frozenset(item for item in part.items() if item[0] != "number") for part in parts)
