"""Read the files of a register: the rights that are taken, and the records that are refused.

    reading = read_register((("marks.csv", raw),), Hints(), law, date(2026, 12, 1))

A record is taken whole or not at all. A value with two meanings refuses its record; what was assumed for a whole file
stands in `notes`.
"""

import gc
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, timedelta
from functools import lru_cache, partial
from typing import Final

from msgspec.structs import replace

from ipchain.problems import truncate
from ipchain.register_files import cells, publications
from ipchain.register_files.archives import Unpacker
from ipchain.register_files.columns import DATES, MAY_BE_DATES, normalise_words
from ipchain.register_files.contradictions import contradictions
from ipchain.register_files.dates import DateReader, order_shown
from ipchain.register_files.guessing import kind_shown, words_of
from ipchain.register_files.headings import take_headings
from ipchain.register_files.joining import Gathered, Joiner, registration_number
from ipchain.register_files.nested import is_json, outline_of, sheet_of_nested
from ipchain.register_files.open_points import OpenPoints, Survey
from ipchain.register_files.owner_points import owners_of
from ipchain.register_files.owners import OwnerReader
from ipchain.register_files.particulars import particulars_in
from ipchain.register_files.records import (
    AND,
    MOST_CELLS,
    MOST_PARTIES,
    MOST_RECORDS,
    MOST_ROWS,
    MOST_TABLES,
    NO_STATE,
    OLD_READING,
    Fields,
    File,
    Hints,
    ImportIssue,
    InvalidField,
    Licence,
    Names,
    ParsedRight,
    Refusal,
    Repeat,
    Row,
    Sheet,
    UnreadableRegister,
)
from ipchain.register_files.safe_xml import is_xml
from ipchain.register_files.statuses import (
    GRANTED,
    NOT_IN_FORCE,
    PENDING,
    has_no_equal,
    is_dead,
    is_ended,
    is_live,
    kind_of,
    state_for,
    state_of,
)
from ipchain.register_files.tables import NoHeader, has_records, quote_for_scenario, sheet_of_rows, sheet_of_text
from ipchain.register_files.workbook import Workbook
from ipchain.register_files.xml_codes import HABITS, KINDS
from ipchain.register_files.xml_records import sheets_of_xml
from ipchain.rights.calendar import add_term
from ipchain.rights.law import OfficeLaw
from ipchain.rights.legal_profile import Kind, Term, TermStart
from ipchain.rights.lifecycle import PHASE, Phase, State
from ipchain.suggestions import format_short_list

LONGEST_RECORD: Final = 4_000
"""Characters in the words and names of one right, so that it fits into an entry."""

_MOST_TRIED: Final = 20_000
"""The refusal of a larger register does not wait for a second reading."""

_UNITS: Final = "day|month|year"
_LENGTH: Final = re.compile(rf"(\d{{1,4}})(?:\.0)? ?(?:({_UNITS})s?)?", re.IGNORECASE)
_MUST_AGREE: Final = tuple(
    name
    for name in ParsedRight.__struct_fields__
    if name not in {"file", "row", "number", "words", "status", "published"}
)
_WORD_TYPES: Final = ("trade mark word mark phrase", "trade mark image words")
_NICE: Final = frozenset(("nice", "nizza", "niza", "ncl", "nice classification"))
_US_CLASSES: Final = re.compile(rf"\b(?:{'|'.join(sorted(HABITS['US'].other_classes))})\b")
"""The USPTO's own classes of certification marks and collective membership marks."""
_SHOWS_OFFICE: Final = {
    "ip right type": "AU", "gained registration status date": "AU", "cfh status cd": "US", "serial no": "US",
    "serial number": "US",
}  # fmt: skip
"""Columns that show whose status words a file has."""


Days = Mapping[str, date | None]
"""The dates of a record, by field."""


@dataclass(frozen=True, slots=True)
class FileRead:
    """How one table, or all XML files, were read: the field of each column, and the columns that were not used."""

    name: str
    columns: dict[str, str]
    unused: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Reading:
    """The result of reading a register. `Taken.state` is what the status says; the calendar may move it."""

    files: tuple[FileRead, ...]
    notes: tuple[str, ...]
    refused: tuple[Refusal, ...]
    repeated: tuple[Repeat, ...]
    taken: tuple[ParsedRight, ...]


def read_register(
    files: Sequence[File], hints: Hints, law: OfficeLaw, today: date, *, office: str, shared_with: Sequence[str] = ()
) -> Reading:
    """Read the register of `office`, which may be empty, on a legal date. Raises UnreadableRegister.

    Records of the offices `shared_with` are skipped: those offices read the same files.
    """
    # The collector would walk the growing heap of cells again and again, and find no cycle.
    was_collecting = gc.isenabled()
    gc.disable()
    try:
        notes: list[str] = []
        survey = _survey(files, hints, office, today, notes)
        if survey.points:
            survey.add_lesser_points()
            if sum(len(sheet.rows) for sheet in survey.sheets) <= _MOST_TRIED:
                _look_ahead(survey, files, law, today, office)
            raise OpenPoints(survey.sheets[0].name, survey.points)
        return _read(survey, law, today, office, shared_with, notes)
    finally:
        if was_collecting:
            gc.enable()


def open_points(files: Sequence[File], hints: Hints, law: OfficeLaw, today: date, office: str) -> Survey:
    """All that a mapping of these files should settle. Raises UnreadableRegister."""
    survey = _survey(files, hints, office, today, [])
    survey.add_lesser_points()
    _look_ahead(survey, files, law, today, office)
    return survey


def _look_ahead(survey: Survey, files: Sequence[File], law: OfficeLaw, today: date, office: str) -> None:
    """Read the files as if the user had agreed to the guess, and add what the next round would ask."""
    if (hints := survey.agreed()) is None:
        return
    with suppress(UnreadableRegister):
        trial = _survey(files, hints, office, today, [])
        survey.add((*trial.points, *trial.lesser))
        if (further := survey.agreed()) and further != hints:  # the guessed places have raised new points
            trial = _survey(files, further, office, today, [])
        if not {"number", "registration_number"}.isdisjoint(trial.used.values()):
            survey.add_refusals(_read(trial, law, today, office, (), []).refused, trial)


def _read(
    survey: Survey, law: OfficeLaw, today: date, office: str, shared_with: Sequence[str], notes: list[str]
) -> Reading:
    hints = survey.hints
    joiner = Joiner(survey.sheets, office, hints.kind, [word for word, state in hints.statuses if state == NO_STATE])
    sheets = (*joiner.main, *joiner.joined)
    reader = _RecordReader(sheets, hints, law, today, office)
    results: list[ParsedRight | Refusal] = []
    for record in joiner.records(None if hints.old_reading else reader.published):
        if shared_with and cells.country_in(record.first.fields.get("office", "")) in shared_with:
            _read_owners_only(reader.owners, record, is_own=False)
            continue
        try:
            results.append(reader.read(record))
        except InvalidField as fault:
            results.append(_refusal(record.first, record.number, fault))
            _read_owners_only(reader.owners, record, is_own=fault.name != "office")
        if len(results) > MOST_RECORDS:
            raise UnreadableRegister(f"the register has more than {MOST_RECORDS:,} records", "take a part of it")
    if not results:
        raise UnreadableRegister(f"{sheets[0].name} has no record", "export the register with its rows")
    unclear = reader.owners.unclear([one for one in results if isinstance(one, ParsedRight)])
    survey.likely_owners = reader.owners.guesses
    taken, refused = [], []
    for one in results:
        if isinstance(one, Refusal):
            refused.append(one)
        elif one.owners in unclear:
            refused.append(_refusal(one, one.number, unclear[one.owners]))
        else:
            taken.append(one)
    notes += [
        *(note for sheet in sheets for note in sheet.notes[: None if sheet.is_xml else 5]),
        *map(str, survey.lesser),
        *joiner.notes,
        *reader.notes(),
        *contradictions(taken, law, today),
    ]
    read = tuple(FileRead(sheet.name, sheet.columns, tuple(dict.fromkeys(sheet.unused))) for sheet in sheets)
    return Reading(read, tuple(dict.fromkeys(notes)), tuple(refused), tuple(joiner.repeated), tuple(taken))


def _read_owners_only(reader: OwnerReader, record: Gathered, *, is_own: bool) -> None:
    """One round asks for the owners of a refused record too. Those of another office show how the file writes them."""
    with suppress(InvalidField):
        (reader.read if is_own else reader.add_evidence)([part for _, part in _parts(record)])


def _refusal(place: Row | ParsedRight, number: str, fault: InvalidField) -> Refusal:
    value = fault.value.replace(AND, "; ")[:200]
    return Refusal(place.file, place.row, number, fault.name, value, fault.why, fault.remedy)


def _survey(files: Sequence[File], hints: Hints, office: str, today: date, notes: list[str]) -> Survey:
    """The sheets of the files, and what they leave open. A file that is no register is noted, unless all are none."""
    sheets, others = _sheets(files, hints, office)
    if not sheets and not (others and others[0].sheet):
        raise others[0] if others else UnreadableRegister("there is no table and no XML file", "name the files")
    notes += [f"not read: {error.message}" for error in others[:5]]
    numbered = [sheet for sheet in sheets if not {"number", "registration_number"}.isdisjoint(sheet.columns.values())]
    notes += [f"{sheet.name} is not read: it has no number" for sheet in sheets if sheet not in numbered]
    if hints.old_reading:
        notes.append(OLD_READING)
    else:
        for sheet in numbered:
            publications.take_numbers_from_links(sheet)
        notes += take_headings(numbered or sheets, hints)
        notes += dict.fromkeys(_settle_kinds(numbered or sheets, hints, office))
    survey = Survey(numbered or sheets or [one.sheet for one in others[:1] if one.sheet], hints, office, today)
    if not sheets:
        survey.points.insert(
            0, ImportIssue(others[0].message.removeprefix(f"{survey.sheets[0].name}: "), others[0].remedy)
        )
    return survey


def _settle_kinds(sheets: Sequence[Sheet], hints: Hints, office: str) -> Iterator[str]:
    """Give each row the kind that its file shows, and yield a note where that is not the expected one."""
    words = KINDS | {normalise_words(word): kind for word, kind in hints.kinds}
    series = [(word[:-1], kind) for word, kind in hints.kinds if word.endswith("*")]
    numbers = (row.fields.get("number", "") for sheet in sheets for row in sheet.rows)
    met = {start for number in (numbers if series else ()) for start, _ in series if number.startswith(start)}
    if missed := [quote_for_scenario(f"{start}*") for start, _ in series if start not in met]:
        yield f"no number begins with {format_short_list(missed, 5)} of 'kinds'; only a '*' at the end stands for other signs"
    is_shown = hints.kind or any(map(kind_shown, sheets))
    for sheet in sheets:
        # A gazette of patents has utility models too, so a kind around the records counts as little as a flag.
        has_kinds = any(field == "kind" and not name.startswith("../") for name, field in sheet.columns.items())
        has_titles = any(field == "words" and "title" in normalise_words(name) for name, field in sheet.columns.items())
        usual = kind_shown(sheet) if not has_kinds and not hints.kind else ""
        for fields in (row.fields for row in sheet.rows):
            if usual not in {"", Kind.TRADE_MARK.value} and "kind" not in fields:
                fields["kind"] = usual
                yield f"{sheet.name}: its names are those of a {usual} register; if it is not, say 'kind: KIND'"
            if "kind" in fields:
                fields["kind"] = words.get(_folded(fields["kind"]), fields["kind"])
            kind = _kind_of(fields.get("kind", hints.kind))
            if said := [one for start, one in series if fields.get("number", "").startswith(start)]:
                fields["kind"] = said[0]
            elif (
                not is_shown and "kind" not in fields and (sheet.records or hints.columns or hints.status or has_titles)
            ):
                yield "nothing shows the kind, so the rights are trade marks; if they are not, say 'kind: KIND'"
            elif kind is Kind.PATENT and not has_kinds and (shown := publications.kind_shown(fields, office)):
                fields["kind"] = words.get(shown, shown)
                yield f"a right whose number or kind code is that of a {shown} is read as a {fields['kind']}"
            elif kind and hints.kind not in {"", kind.value}:
                yield f"where the file says {kind.value}, that counts and not 'kind: {hints.kind}'"


def _sheets(files: Sequence[File], hints: Hints, office: str) -> tuple[list[Sheet], list[NoHeader]]:
    """The records of all files, and the files that are no register."""
    sheets: list[Sheet] = []
    others: list[NoHeader] = []
    xml, json, rows, cells_left = list[File](), list[File](), 0, MOST_CELLS
    for name, content in Unpacker().files(files):
        book = Workbook(name, content, old_reading=hints.old_reading) if isinstance(content, dict) else content
        tables = book.sheets(partial(has_records, hints)) if isinstance(book, Workbook) else ((name, book),)
        for title, table in tables:
            try:
                if isinstance(table, bytes) and (is_xml(table) or (is_json(table) and not hints.old_reading)):
                    (xml if is_xml(table) else json).append((title, table))
                    continue
                if len(sheets) + len(others) >= MOST_TABLES:
                    raise UnreadableRegister(f"the register has more than {MOST_TABLES} tables", "name fewer files")
                if isinstance(table, bytes):
                    rows += max(table.count(b"\n"), table.count(b"\r"))
                    cells_left -= max(map(table.count, (b",", b";", b"|", b"\t", b" ")))
                else:
                    rows, cells_left = rows + len(table), cells_left - sum(len(row.cells) for row in table)
                if rows > MOST_ROWS or cells_left < 0:
                    said = f"with {title}, the register has more than {MOST_ROWS:,} rows or {MOST_CELLS:,} cells"
                    raise UnreadableRegister(said, "take a part of it")
                if isinstance(table, bytes):
                    sheets.append(sheet_of_text(title, table, hints))
                else:
                    assert isinstance(book, Workbook)
                    sheet = sheet_of_rows(title, table, hints, counts_from_1904=book.counts_from_1904)
                    for row in sheet.rows:
                        row.headings = (book.title_of(title),)
                    sheets.append(sheet)
            except NoHeader as error:
                others.append(error)
    sheets += sheets_of_xml(xml, hints, office, others) if xml else ()
    sheets += [sheet_of_nested(json, hints, outline_of(json, hints))] if json else ()
    return sheets, others


class _RecordReader:
    """Turns the texts of one record into a right."""

    def __init__(self, sheets: Sequence[Sheet], hints: Hints, law: OfficeLaw, today: date, office: str) -> None:
        self._hints, self._law, self._today, self._office = hints, law, today, office
        self._fields = {field for sheet in sheets for field in sheet.columns.values()}
        named = {field: name for sheet in sheets for name, field in sheet.columns.items()}
        self._office_column = named.get("office", "office")
        self._extension_unit = next(iter(re.findall(_UNITS, words_of(named.get("extension", "")))), "day")
        self._has_designations = not hints.old_reading and any(
            field == "filed" and "designation" in words_of(name)
            for one in sheets
            for name, field in one.columns.items()
        )
        self._has_licences = not self._fields.isdisjoint(("exclusive", *DATES[5:]))
        self._pads_classes = any(
            cells.PADDED_CLASSES.search(row.fields.get("classes", "")) for sheet in sheets for row in sheet.rows[:2000]
        )
        self._mapped = {normalise_words(word) or word: state for word, state in hints.statuses}
        self._states: dict[tuple[str, str, Kind], str] = {}
        self._notes: dict[str, None] = {}
        self.owners = OwnerReader(sheets, hints, today, self._notes)
        shown = (_SHOWS_OFFICE.get(normalise_words(name)) for sheet in sheets for name in sheet.columns)
        words = {row.fields.get("status", "").casefold() for row in sheets[0].rows}
        self._words_of = next(filter(None, shown), "AU" if words >= {"protected", "accepted", "published"} else office)
        self._tells_grants = any(
            "registered" in row.fields or registration_number(row.fields) for sheet in sheets for row in sheet.rows
        )
        self._has_statuses = all("status" in row.fields for sheet in sheets for row in sheet.rows)  # by their headings
        self._tells_pending = "pending" in words
        self._has_unread_grants = any("grant" in words_of(name) for sheet in sheets for name in sheet.unused)
        self._dates: dict[str, DateReader] = {}
        for sheet in sheets:
            texts = {
                part[name] for name in set(sheet.columns.values()).intersection(MAY_BE_DATES) for row in sheet.rows
                for part in (row.fields, *row.more) if name in part
            }  # fmt: skip
            stated = hints.dates or sheet.date_order
            reader = DateReader(
                stated or order_shown(texts), today, is_stated=bool(stated), old_reading=hints.old_reading
            )
            self._dates |= dict.fromkeys({row.file for row in sheet.rows}, reader)

    def notes(self) -> Iterator[str]:
        """What was assumed."""
        if "status" not in self._fields and not self._hints.status and not self._has_statuses:
            yield "no column holds the status: a right with a grant or an expiry date is registered, and others are not"
        if "filed" not in self._fields:
            yield "no column holds the filing date: the date of registration counts, or else the day of the import"
        yield from self._notes
        for reader in self._dates.values():
            yield from reader.notes

    def published(self, row: Row) -> date | None:
        """The day of a row's publication, if it can be read."""
        try:
            return self._dates[row.file].read("published", row.fields.get("published", ""))
        except InvalidField:
            return None

    def read(self, record: Gathered) -> ParsedRight:
        """Raises InvalidField, also if further notices on the right disagree."""

        def read_notice(notice: Gathered, owners: Names = ()) -> ParsedRight:
            try:
                return self._right(notice, owners)
            except InvalidField as fault:
                raise fault.at(f"row {notice.first.row}") from None

        with_owners = (one for one in record.notices if owners_of(one.first) and not owners_of(record.first))
        right = self._right(record, next((read_notice(one).owners for one in with_owners), ()))
        for notice in record.notices:
            right = _merged(right, read_notice(notice, right.owners))
            self._notes["records that agree on one right count as one"] = None
        return right

    def _right(self, record: Gathered, known_owners: Names = ()) -> ParsedRight:
        if record.fault:
            raise record.fault
        parts = _parts(record)
        own, files = _own_fields(parts)
        kind = self._kind(own)
        if self._office and "office" not in own and cells.office_before(record.number) not in {"", self._office}:
            self._notes[f"some numbers begin with the code of another office, and are taken for {self._office}"] = None
        days: Days = {name: self._dates[files[name]].read(name, own[name]) for name in DATES[:5] if name in own}
        filed, registered, expires = days.get("filed"), days.get("registered"), days.get("expires")
        if self._has_designations and filed and registered and registered < filed:
            self._notes["a mark that is registered before its designation counts as registered on the designation"] = (
                None
            )
            registered = filed
        registration = registration_number(record.first.fields)
        if cells.is_lost(registration):
            self._notes["a spreadsheet has destroyed registration numbers: export this column as text"] = None
        word = own.get("status", "")
        if self._meaning(word) == NO_STATE:
            own = {name: text for name, text in own.items() if name not in {"status", "state"}}
            state = state_for(kind, self._without_status(registered, expires))
        else:
            state = state_for(kind, self._state(own, kind, registered, expires, registration))
        if not own.get("status") and "state" not in own and not self._hints.old_reading:
            has_facts = filed or registered or expires or registration or publications.code_of(record.first.fields)
            if word and not (has_facts or self._hints.status):
                raise InvalidField("status", word, "nothing says whether the right is granted", "say 'status: STATE'")
            state = self._stage(state, record.first.fields, kind, registered, is_granted=bool(expires or registration))
        elif (
            state in GRANTED
            and not (registered or registration)
            and self._is_live_application(word, kind, record.first.fields)
        ):
            state = state_for(kind, publications.APPLICATION)
        elif state in PENDING and not self._hints.old_reading:
            self._check_pending(word, kind, record.first.fields, has_date=registered not in {None, filed})
        if (ended := days.get("ended")) and not own.get("status") and not is_ended(state):
            state = state_for(kind, self._after_end(state, own["ended"], days, registration))
        if PHASE[State(state)] is Phase.PROTECTED and own.get("extension", "").strip("0.,"):
            expires = self._extended(own["extension"], self._dates[files["extension"]], kind, days) or expires
        if kind is Kind.DESIGN and PHASE[State(state)] is Phase.PROTECTED and not (registered or expires):
            registered = self._grant_of_design(record.first.fields, days.get("published"))
        is_bare = not (word or filed or registered or expires or ended or "extension" in own)
        if is_bare and self._has_run_out(state, kind, days.get("published")):
            state = state_for(kind, "expired")
        expires = (ended or expires) if is_ended(state) else (expires or ended)
        priorities, basic_marks, pledges, fee_due = particulars_in(
            parts, self._dates[record.first.file].read, self._notes
        )
        self._check_dates(own, filed, registered, expires, [one.filed for one in priorities])
        if not expires and PHASE[State(state)] is Phase.PROTECTED:
            self._notes["a registered right without an expiry date counts as renewed until today"] = None
        owners, country = self.owners.read([part for _, part in parts], known_owners)
        if owners[1:]:
            self._notes["co-owners get equal shares"] = None
        licences = tuple(dict.fromkeys(self._licences(parts)))
        words = cells.text_in("words", own.get("words", ""))
        names = (*owners, *(one.licensee for one in licences), *(one.pledgee for one in pledges))
        if len(names) > MOST_PARTIES or len(words) + sum(map(len, names)) > LONGEST_RECORD:
            why = f"the right has more than {MOST_PARTIES} parties or {LONGEST_RECORD:,} characters"
            raise InvalidField("owner", owners[0], why, "shorten it")
        territory = AND.join(part["territory"] for _, part in parts if "territory" in part)
        return ParsedRight(
            record.first.file, record.first.row, kind.value, record.number, registration, words, word,
            state, filed, days.get("published"), registered, expires, owners, country,
            self._classes(parts) if kind is Kind.TRADE_MARK else (),
            cells.offices_in("territory", territory) if territory else (), licences,
            priorities, basic_marks, pledges, fee_due,
        )  # fmt: skip

    def _grant_of_design(self, fields: Fields, published: date | None) -> date | None:
        """Where the term runs from the grant, the publication of a design patent is nearer to that than the filing."""
        is_needed = self._law.kinds[Kind.DESIGN].term_from is TermStart.REGISTRATION and not self._hints.old_reading
        if not (is_needed and published and published <= self._today and publications.kind_shown(fields, self._office)):
            return None
        self._notes["a design patent without a date of grant counts as granted on the day of its publication"] = None
        return published

    def _is_live_application(self, word: str, kind: Kind, fields: Fields) -> bool:
        """Search tools call an application live too, but active only once it is granted."""
        if (
            kind is Kind.TRADE_MARK
            or _folded(word) not in {"live", "alive"}
            or self._meaning(word)
            or self._tells_pending
            or self._has_unread_grants
        ):
            return False
        code = max(map(publications.code_of, (fields, {"number": fields.get("number", "")})))
        if (
            publications.state_shown(code, publications.office_of(fields) or self._office) != publications.APPLICATION
            or self._hints.old_reading
        ):
            return False
        self._notes[f"'{word}' is read as published with the kind code of an application"] = None
        return True

    def _has_run_out(self, state: str, kind: Kind, published: date | None) -> bool:
        """A patent is filed before it is published, so that day can show that its longest term is over."""
        law = self._law.kinds[kind]
        if kind not in {Kind.PATENT, Kind.UTILITY_MODEL} or state not in GRANTED or self._hints.old_reading:
            return False
        if not (
            published
            and law.is_known
            and published < self._today
            and law.term_over(published, law.most or law.term) < self._today
        ):
            return False
        self._notes[
            "whatever 'status' says, a right has ended if its longest term has passed since its publication"
        ] = None
        return True

    def _check_pending(self, word: str, kind: Kind, fields: Fields, *, has_date: bool) -> None:
        """Raises InvalidField for an application that has the kind code of a grant, or is one only by `statuses`."""
        if kind is Kind.TRADE_MARK:
            return
        code, office = publications.code_of(fields), publications.office_of(fields) or self._office
        is_mapped = self._meaning(word) and not state_of(word, self._words_of, kind)
        shown = self._meaning_of_code(code, office) or publications.state_shown(code, office)
        if has_date and is_mapped:
            sign, otherwise = "a date of grant", "'ignore' that date"
        elif shown in GRANTED and word and (is_mapped or office not in publications.B_IS_NO_GRANT):
            sign, otherwise = f"the kind code {code}", f"give {code} that meaning"
        else:
            return
        remedy = f"say 'statuses: {{{quote_for_scenario(word)}: {NO_STATE}}}' if the grant counts, or else {otherwise}"
        raise InvalidField("status", word, f"this makes it an application, but it has {sign}", remedy)

    def _meaning(self, word: str) -> str | None:
        """What `statuses` says of a word. A spreadsheet may have given a code a decimal."""
        plain = word.removesuffix(",0").removesuffix(".0")
        return self._mapped.get(_folded(word) or word) or self._mapped.get(_folded(plain))

    def _meaning_of_code(self, code: str, office: str) -> str | None:
        return code and (self._meaning(f"{office} {code}") or self._meaning(code))

    def _without_status(self, registered: date | None, expires: date | None) -> str:
        return self._hints.status or ("registered" if registered or expires else "filed")

    def _stage(self, state: str, fields: Fields, kind: Kind, registered: date | None, *, is_granted: bool) -> str:
        """The state of a record without a status. Its date of grant and its kind code count before `status`."""
        code = publications.code_of(fields) if kind is not Kind.TRADE_MARK else ""
        office = publications.office_of(fields) or self._office
        # A last letter of the number may be no kind code, but counts as one if `statuses` names it.
        letter = publications.code_of({"publication": fields.get("number", "")}) if kind is not Kind.TRADE_MARK else ""
        mapped = self._meaning_of_code(code or letter, office)
        if registered and mapped in PENDING:
            self._notes[f"a date of grant counts before what 'statuses' says of the kind code {code or letter}"] = None
        elif mapped and mapped != NO_STATE:
            return state_for(kind, mapped)
        shown = publications.state_shown(code, office)
        sign = f"the kind code {code}"
        may_lack_date = not is_granted and publications.may_be_undated_grant(code, office)
        if code in {"E", "U"} and not (self._hints.status or "expires" in self._fields):
            may_lack_date = not is_granted
        is_open = not self._hints.status and (may_lack_date or self._fields.isdisjoint(("expires", "registered")))
        if registered or (not shown and self._hints.status and "number" in fields and registration_number(fields)):
            shown, sign = publications.GRANT, "a date or number of grant"
        elif not shown and not is_granted and self._tells_grants and not may_lack_date:
            shown, sign = "filed", "no date or number of grant"
        elif not shown and (is_open or (code == "A" and not is_granted and PHASE[State(state)] is Phase.PROTECTED)):
            if not (code := code or letter):
                raise InvalidField("status", "", "nothing says whether the right is granted", "say 'status: STATE'")
            code = code if office == self._office else f"{office} {code}"
            why = "this kind code may be that of an application or of a grant"
            raise InvalidField("status", code, why, f"say 'statuses: {{{code}: STATE}}'")
        if not shown and (code[:1] == "A" or may_lack_date) and self._hints.status:
            self._notes[f"the kind code {code} can be that of an application or of a grant, so 'status' counts"] = None
        if not shown or is_ended(state) or PHASE[State(shown)] is PHASE[State(state)]:
            return state
        if self._hints.status:
            said = f"a right with {sign} is {state_for(kind, shown)}, despite 'status: {self._hints.status}'"
            self._notes[f"{said}; 'ignore' that column if it misleads"] = None
        return state_for(kind, shown)

    def _after_end(self, state: str, text: str, days: Days, registration: str) -> str:
        """The state of a right that has the date of an end and no status. Raises InvalidField if it was revived."""
        ended, registered, expires = days["ended"] or date.max, days.get("registered"), days.get("expires")
        if self._hints.old_reading or (registered and registered > ended):
            remedy = "write its status, or say 'status: expired' if every right without one has ended"
            raise InvalidField("ended", text, "the right has ended, but no status says how", remedy)
        if ended > self._today:
            return state
        self._notes["a right with the date of an end and no status is withdrawn, cancelled or expired"] = None
        if PHASE[State(state)] is not Phase.PROTECTED and not registration:
            return "withdrawn"
        return "cancelled" if expires and expires > ended else "expired"

    def _extended(self, text: str, dates: DateReader, kind: Kind, days: Days) -> date | None:
        """The last day with the extension, which is that day or a length of time. None if it adds nothing."""
        expires = days.get("expires")
        if not (length := _LENGTH.fullmatch(text)):
            with suppress(InvalidField):
                if not (day := dates.read("extension", text)) or day >= (expires or day):
                    return day
            if not expires:
                remedy = "write it like 2026-01-31, 700 days, 18 months or 5 years"
                raise InvalidField("extension", text, "this is no last day and no length of time", remedy)
            self._notes["the expiry date counts where the extension is neither a later day nor a length"] = None
            return None
        law, filed, registered = self._law.kinds[kind], days.get("filed"), days.get("registered")
        start = registered if law.term_from is TermStart.REGISTRATION else filed
        if not start or not law.is_known:
            self._notes["an extension is left out, because the term or its start is unknown"] = None
            return None
        law = law.for_right(filed or start, registered or start)
        end = law.term_over(start, law.most or law.term) - timedelta(law.counts_last_day)
        if expires and abs(expires - end).days > 1:
            self._notes["an expiry date that is not the end of the longest term counts before an extension"] = None
            return None
        unit = (length[2] or self._extension_unit).lower()
        self._notes[f"a right with an extension expires so many {unit}s after its longest term"] = None
        return add_term(end, Term(**{f"{unit}s": int(length[1])}))

    def _kind(self, own: Fields) -> Kind:
        office = cells.country_in(own.get("office", ""))
        if self._office and office not in {"", self._office} and not self._office.startswith("Q"):
            why = f"the record is from another register than that of {self._office}"
            remedy = f"give the file to that office too, or say 'ignore: {quote_for_scenario(self._office_column)}'"
            raise InvalidField("office", own["office"], why, remedy)
        word = own.get("kind") or self._hints.kind or Kind.TRADE_MARK.value
        kind = _kind_of(word)
        if kind is None:
            remedy = f"say 'kinds: {{{quote_for_scenario(word)}: KIND}}' with {format_short_list(kind.value for kind in Kind)}"
            raise InvalidField("kind", word, "kind unknown", remedy)
        if self._law.refusal_of(kind):
            why = f"ipchain has no law of {self._office or 'the office'} for this kind of right"
            raise InvalidField("kind", word, why, "take the row away")
        return kind

    def _state(self, own: Fields, kind: Kind, registered: date | None, expires: date | None, registration: str) -> str:
        word = own.get("status", "")
        if "state" in own:  # from the code list of a standard
            return self._mapped.get(_folded(word)) or own["state"]
        if not word and (self._hints.status or "status" not in self._fields):
            return self._without_status(registered, expires)
        key = (word, own.get("office", ""), kind)
        if key not in self._states:
            plain = word.removesuffix(",0").removesuffix(".0")
            office = cells.country_in(key[1]) or self._words_of
            mapped = self._meaning(word)
            state, usual = mapped or state_of(plain, office, kind), state_of(plain, kind=kind)
            self._states[key] = state
            if not mapped and state != usual and not plain.isdecimal() and office != self._office:
                self._notes[f"'{truncate(word)}' is read as {state}, as in the files of {office}"] = None
        if self._states[key] and (word != NOT_IN_FORCE or word in self._mapped):
            return self._states[key]
        tells_registration = not self._fields.isdisjoint(("registered", "registration_number"))
        if is_dead(word) and tells_registration and not (registered or registration or expires):
            self._notes[f"'{word}' is read as withdrawn without a date or number of registration"] = None
            return "withdrawn"
        if is_dead(word):
            self._notes["a right that is not in force counts as expired, or as cancelled before its expiry date"] = None
            return "cancelled" if expires and expires > self._today else "expired"
        if is_live(word) and (registered or registration or tells_registration):
            self._notes[f"'{word}' is read as registered with a date or number of registration, else as filed"] = None
            return "registered" if registered or registration else "filed"
        if is_live(word) and (expires or kind is Kind.PATENT or self._tells_pending):
            self._notes[f"'{word}' is read as registered"] = None
            return "registered"
        if is_live(word) and self._hints.status and not (is_ended(self._hints.status) or self._hints.old_reading):
            return self._hints.status
        if not word:
            remedy = "write it, or say 'status: registered' for all such records, or 'filed' for those without a grant"
            raise InvalidField("status", word, "the record has no status", remedy)
        why = "this status fits several states, or none" if has_no_equal(word) or is_live(word) else "status unknown"
        raise InvalidField("status", word, why, f"say what it means: 'statuses: {{{quote_for_scenario(word)}: STATE}}'")

    def _check_dates(
        self,
        own: Fields,
        filed: date | None,
        registered: date | None,
        expires: date | None,
        priorities: Sequence[object],
    ) -> None:
        """Some offices register a right as of its priority."""
        for name, day in (("filed", filed), ("registered", registered)):
            if day and day > self._today:
                why = f"this is after {self._today}, the day of the import"
                raise InvalidField(name, own[name], why, f"correct it, or say 'calendar: {day}'")
        for name, day in (("registered", registered), ("expires", expires)):
            if day and filed and day < filed and day not in priorities:
                raise InvalidField(
                    name, own.get(name, str(day)), "this is before the filing", "correct one of the dates"
                )

    def _classes(self, parts: Sequence[tuple[str, Fields]]) -> tuple[int, ...]:
        is_us = self._words_of == "US" and not self._hints.old_reading
        found = [
            cells.classes_in(_US_CLASSES.sub("", text) if is_us else text, is_padded=self._pads_classes)
            for _, part in parts
            if (text := part.get("classes")) is not None and _folded(part.get("class_system", "nice")) in _NICE
        ]
        return found[0] if len(found) == 1 else tuple(sorted(set().union(*found)))

    def _licences(self, parts: Sequence[tuple[str, Fields]]) -> Iterator[Licence]:
        for file, part in parts:
            text = part.get("owner", "") if _folded(part.get("role", "")) == "licensee" else part.get("licensee")
            if text is None and self._has_licences and _speaks_of_a_licence(part):
                text = ""
            if text is None or (text and cells.is_blank(text)):
                continue
            if not cells.licence_in_force(part.get("licence_status", "")):
                self._notes["a licence that has ended is left out"] = None
                continue
            if _folded(part.get("licence_event", "licence")) not in {"licence", "license"}:
                why = "this record may change or end a licence"
                raise InvalidField("licensee", part["licence_event"], why, "export the licences that are in force")
            if not text:
                raise InvalidField("licensee", text, "the licence names no licensee", "write the licensee")
            if "exclusive" not in part:
                self._notes["a licence that does not say so is not exclusive"] = None
            start, end = (self._dates[file].read(name, part.get(name, "")) for name in DATES[5:])
            if start and end and end < start:
                raise InvalidField("licence_end", part["licence_end"], "this is before its start", "correct the dates")
            exclusive = cells.exclusive_in(part.get("exclusive", "no"))
            territory = cells.offices_in("licence_territory", part.get("licence_territory", ""))
            classes = cells.classes_in(part.get("licence_classes", ""))
            for name in filter(str.strip, text.split(AND)):
                yield Licence(cells.text_in("licensee", name.strip()), exclusive, start, end, territory, classes)


_folded: Final = lru_cache(maxsize=256)(normalise_words)
_kind_of: Final = lru_cache(maxsize=256)(kind_of)
_OWN: Final = frozenset(("kind", "office", "status", "state", "words", "extension", *DATES[:5]))


def _merged(right: ParsedRight, notice: ParsedRight) -> ParsedRight:
    """The right with what a further notice adds. Raises InvalidField if the two disagree."""
    for name in _MUST_AGREE:
        one, other = getattr(right, name), getattr(notice, name)
        if one and other and (set(one) != set(other) if name == "owners" else one != other):
            why = f"row {notice.row} differs in '{name}', and no date shows which is newer"
            remedy = "name that date as 'published' in 'columns', or keep only the record that counts"
            raise InvalidField("number", right.number, why, remedy)
        right = replace(right, **{name: one or other})
    return right


def _parts(record: Gathered) -> list[tuple[str, Fields]]:
    """The rows and elements of a record that still count, each with its file."""
    parts = []
    for row in record.rows:
        if row.fault:
            raise row.fault.at(f"{row.file}, row {row.row}")
        fields = row.fields
        is_current = _is_current(fields)
        if not is_current and row is record.first:
            fields = {name: text for name, text in fields.items() if name not in {"owner", "classes", "licensee"}}
        if is_current or row is record.first:
            parts.append((row.file, fields))
        if row.more:
            parts += [(row.file, more) for more in row.more if _is_current(more)]
    return parts


def _is_current(fields: Fields) -> bool:
    if "current" not in fields:
        return "until" not in fields or cells.is_blank(fields["until"])
    is_current = cells.yes_or_no(fields["current"])
    if is_current is None:
        raise InvalidField("current", fields["current"], "a row either counts or not", "write yes or no")
    return is_current


def _own_fields(parts: Sequence[tuple[str, Fields]]) -> tuple[Fields, dict[str, str]]:
    """The fields that a right has once, and the file of each."""
    own: Fields = {}
    files: dict[str, str] = {}
    described: dict[str, set[str]] = {}
    for file, part in parts:
        for name in part:
            if name not in _OWN:
                continue
            if name == "words" and "words_type" in part:
                described.setdefault(_folded(part["words_type"]), set()).add(part[name])
            elif own.setdefault(name, part[name]) != part[name] and name != "kind":
                raise _given_twice(name, (own[name], part[name]), file)
            files[name] = file
    words = next((described[kind] for kind in _WORD_TYPES if kind in described), None)
    if words:
        if len(words) > 1:
            raise _given_twice("words", sorted(words), files["words"])
        own["words"] = words.pop()
    return own, files


def _given_twice(name: str, texts: Sequence[str], file: str) -> InvalidField:
    return InvalidField(name, " / ".join(texts), f"{file} has several values for this number", "leave one of its rows")


def _speaks_of_a_licence(part: Fields) -> bool:
    has_dates = not all(cells.is_blank(part.get(name, "")) for name in DATES[5:])
    return has_dates or ("exclusive" in part and bool(cells.yes_or_no(part["exclusive"])))
