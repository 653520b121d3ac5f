"""The data types and size limits that the readers of register files share.

Files are read into `RegisterSheet`s of `RegisterRow`s of text, guided by the user's `Hints`. Each record then becomes a
`ParsedRight` or a `Refusal`.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Final, Literal, NamedTuple

from msgspec import Struct

from ipchain.errors import UsageError
from ipchain.foundation.structs import replaceable
from ipchain.problems import truncate
from ipchain.rights.life_cycles.lifecycle import State

MAX_RECORDS: Final = 1_000_000
"""Also the most rows of one table. The limits below leave room for as many real records."""
MAX_REGISTER_BYTES: Final = 2 << 30
"""For all files of one register together, unpacked. A mark takes up to 2 KB in ST.96."""
MAX_REGISTER_FILES: Final = MAX_RECORDS
MAX_TABLES: Final = 200
MAX_PARTIES: Final = 50
MAX_RECORD_CHARS: Final = 4_000
"""The limit on the words and party names of one right, so that it fits into a ledger entry."""
MAX_TOTAL_CELLS: Final = 80 * MAX_RECORDS
MAX_TOTAL_LINES: Final = 16 * MAX_RECORDS
"""The limits on cells and lines of text apply to all tables together."""
MAX_SAMPLE_VALUES: Final = 100
"""How many distinct values of a column are kept as samples, to show to the user and to guess the column's field."""

_HIDDEN_PATH: Final = re.compile(r"(?:^|/)(?:\.[^./]|~\$|__MACOSX)")
_JSON_SUFFIXES: Final = (".json", ".jsonl", ".ndjson")
DATA_SUFFIXES: Final = (
    ".csv",
    ".tsv",
    ".tab",
    ".txt",
    ".psv",
    ".xml",
    ".xlsx",
    ".xlsm",
    ".xls",
    ".ods",
    ".zip",
    ".gz",
    *_JSON_SUFFIXES,
)

FIELDS: Final[Mapping[str, str]] = {
    "number": "the application number, or the only number",
    "registration_number": "counts where there is no application number",
    "kind": "trade mark, patent, design, ...",
    "office": "the register that the record is from",
    "words": "the text of a mark, or a title",
    "words_type": "in a table of descriptions: which rows hold the words",
    "status": "the office's word for the state",
    "filed": "the filing date",
    "published": "the date of publication",
    "registered": "the date of registration",
    "expires": "the end of the paid term",
    "ended": "the date on which the right ended",
    "owner": "owners; several with ';' between them",
    "role": "in a table of parties: owner, licensee, or another role",
    "owner_rank": "in a table of owners: the highest number is the present owner",
    "current": "yes or no: whether the row still counts",
    "until": "the day on which the row stopped counting",
    "country": "the owner's country",
    "classes": "Nice classes",
    "class_system": "in a table of classes: which rows are Nice classes",
    "territory": "further offices at which the right stands",
    "licensee": "the licensee",
    "exclusive": "whether the licence is exclusive",
    "licence_start": "the first day of the licence",
    "licence_end": "the end of the licence",
    "licence_territory": "the offices that the licence covers",
    "licence_status": "whether the licence is in force",
    "publication": "the number or kind code of a patent document, such as B1",
    "extension": "the days by which the term is extended, or its extended last day",
    "parent_filed": "of a continuation or divisional: the earlier filing dates; the term runs from the first",
    "first_name": "stands before the name of an owner",
    "share": "the share of a co-owner; unequal ones are refused",
    "priority_date": "the date of a priority claim",
}
"""The fields that a column can be mapped to, with their meanings."""

STATES: Final = tuple(state.value for state in State if state is not State.NONE)
NO_STATE: Final = "none"
"""The meaning of a status that says nothing about the state, such as a gazette's code for an assignment."""

DAY_FIRST: Final = "day-first"
MONTH_FIRST: Final = "month-first"
USUAL_ENCODINGS: Final = (
    "windows-1252", "windows-1250", "windows-1251", "windows-1253", "windows-1254", "windows-1256", "windows-1257",
    "gb18030", "big5", "cp932", "cp949", "mac-roman",
)  # fmt: skip
ENCODINGS: Final = ("utf-8", "utf-16", *USUAL_ENCODINGS, "koi8-r", "cp850", "latin-1")
"""The encodings that a user can name."""

OLD_READING_NOTE: Final = (
    "the register is read as ipchain 0.2 read it, which can lose owners and mistake kinds and states; "
    "'ipchain import' shows today's reading"
)

EQUAL_SHARES_NOTE: Final = "co-owners get equal shares"
DAMAGED_REGISTRATION_NOTE: Final = "a spreadsheet has corrupted registration numbers; export this column as text"
_MAX_ASSUMPTIONS: Final = 100

PLAIN: Final = "plain"
"""The name of the mapping that reads a table of `ipchain import --write-table`."""

VALUE_SEPARATOR: Final = "\x1f"
"""Separates the values of a field that has several."""

REFUSE: Final = "refuse"
TAKE: Final = "take"
"""The values of `Hints.unclear_owners`."""

Names = tuple[str, ...]
File = tuple[str, bytes]
"""The name and the content of a file."""
Fields = dict[str, str]
"""The texts of one row or element, by field name (see `FIELDS`). Empty ones are left out."""


class UnreadableRegister(UsageError):
    """The register as a whole cannot be read. `message` names the file and the cause, and `remedy` what to do."""

    def __init__(self, message: str, remedy: str, further_lines: tuple[str, ...] = ()) -> None:
        super().__init__(f"{message}; {remedy}")
        self.__notes__ = list(further_lines)
        self.message = message
        self.remedy = remedy
        self.further_lines = further_lines


class InvalidField(Exception):
    """A value of `field` that is unreadable or ambiguous. Its record is refused."""

    def __init__(self, field: str, value: str, reason: str, remedy: str) -> None:
        super().__init__(field, value, reason, remedy)
        self.field = field
        self.value = value
        self.reason = reason
        self.remedy = remedy

    def with_location(self, location: str) -> InvalidField:
        """Return a copy whose reason names the row with the invalid value."""
        return InvalidField(self.field, self.value, f"{location}: {self.reason}", self.remedy)

    def with_field(self, name: str) -> InvalidField:
        """Return a copy that names another field."""
        return InvalidField(name, self.value, self.reason, self.remedy)


@dataclass(frozen=True, slots=True)
class Hints:
    """The user's instructions for reading the files. `owner`, `status` and `kind` apply where a record has none."""

    columns: tuple[tuple[str, str], ...] = ()
    """Pairs of a field and its column or path."""
    ignore: tuple[str, ...] = ()
    statuses: tuple[tuple[str, str], ...] = ()
    """Pairs of an office's status word and the state that it means."""
    dates: str = ""
    """`DAY_FIRST` or `MONTH_FIRST`."""
    encoding: str = ""
    owner: str = ""
    status: str = ""
    kind: str = ""
    old_reading: bool = False
    """Read as version 0.2 did, including its mistakes, so that its runs stay reproducible."""
    records: str = ""
    """In XML or JSON: the path of the element that holds one record."""
    kinds: tuple[tuple[str, str], ...] = ()
    """Pairs of a word, or a number prefix that ends in `*`, and the kind of right that it means."""
    owner_separator: str = ""
    """The text between the owners in one cell, or `none`."""
    owner_address: bool | None = None
    """Whether an address follows each owner's name."""
    owners: tuple[tuple[str, Names], ...] = ()
    """Pairs of a text in the files and the owners that it means."""
    unclear_owners: str = ""
    """`REFUSE` or `TAKE`, for a record whose owners are ambiguous."""

    @property
    def is_old_run(self) -> bool:
        """Whether the files are those of a run before version 0.4, which must open with the rights that it had."""
        return self.old_reading or isinstance(self, OldRunHints)


class OldRunHints(Hints):
    """The hints of a run that stored no records. `Hints` is a stored format, so this is no field of it."""


Outcome = Literal["imported", "refused", "repeated", "other office"]
"""What became of a record, and so of its rows. That of an office which reads the same files is skipped."""


class RegisterRow(Struct, gc=False):
    """One row of a table, or one record of an XML file with its parties, classes and licences in `subrecords`.

    `row` is the row number as a spreadsheet shows it; in XML, records count from 1. A record with an `error` is
    refused.
    """

    file: str
    row: int
    fields: Fields
    subrecords: tuple[Fields, ...] = ()
    error: InvalidField | None = None
    headings: tuple[str, ...] = ()
    """The names of the worksheet, lists or sections that contain the record, the outermost first."""
    outcome: Outcome | None = None
    joined_to: RegisterRow | None = None
    """The first row of the right that this row adds to. Without an outcome of its own, it shares that row's."""


class Skipped(Struct, frozen=True, gc=False):
    """A row that belongs to no record, or with `row` 0 a file, sheet, list, column or cell that is not read.

    With `may_hold_data`, a right or a part of one may be lost with it, so a scenario warns.
    """

    file: str
    row: int
    reason: str
    text: str = ""
    may_hold_data: bool = True


class RowCounts(Struct, frozen=True):
    """The rows of a register by outcome, without headers and empty rows. A record of XML or JSON counts as a row."""

    imported: int = 0
    refused: int = 0
    repeated: int = 0
    skipped: int = 0

    @property
    def total(self) -> int:
        """The number of all rows."""
        return self.imported + self.refused + self.repeated + self.skipped

    def __str__(self) -> str:
        left_out = f"{self.refused:,} refused, {self.repeated:,} repeated, {self.skipped:,} skipped"
        return f"Rows: {self.total:,} ({self.imported:,} imported, {left_out})"


class RegisterSheet(Struct):
    """The rows of one table, or the records of XML or JSON files. `field_by_column` covers the columns that are read.

    In XML and JSON, for which `is_xml` is set, the name of a column is its path.
    """

    name: str
    field_by_column: dict[str, str]
    unused_columns: list[str]
    rows: list[RegisterRow]
    is_xml: bool = False
    date_order: str = ""
    """The order of day and month that the header states."""
    notes: list[str] = []
    samples_by_column: dict[str, list[str]] = {}
    """The first distinct values of each column, as samples."""
    records_path: str = ""
    """In JSON and non-standard XML: the path of the element that holds one record."""
    guessed_paths: tuple[tuple[str, str], ...] = ()
    """The (field, path) pairs that were guessed."""
    columns_by_path: dict[str, list[str]] = {}
    """For each mapped or guessed path, the columns with values that it matches."""
    columns_with_gaps: set[str] = set()
    """The columns that some records leave empty."""
    matched_paths: set[str] = set()
    """The mapped or guessed paths that yielded a value."""
    value_counts: dict[str, int] = {}
    """The total number of values in each column."""
    multi_valued_columns: set[str] = set()
    """The columns in which one record has different values. In a table, a record is all rows with one number."""
    selectors: list[str] = []
    """The paths that distinguish the items of a list, such as `names/name/@lang`."""
    is_standard: bool = False
    conflicting_owner_columns: list[str] = []
    """Columns with different owners, whose names do not say whether these are co-owners."""
    skipped: list[Skipped] = []
    """What is not among `rows`, such as titles and totals."""

    @property
    def has_life_cycle(self) -> bool:
        """Whether a column has the status or a date of the rights. A table of parties or classes has none."""
        return not {"status", "filed", "published", "registered", "expires"}.isdisjoint(self.field_by_column.values())

    @property
    def is_table(self) -> bool:
        """Whether the sheet is a table, or JSON or XML whose records are flat and were found by a path."""
        return not self.is_xml or bool(self.records_path and "/" not in "".join(self.field_by_column))


class ImportIssue(NamedTuple):
    """A problem for the user to resolve, with its remedy.

    `guessed_columns` has (field, column) pairs, if only one choice is likely. Each `topic` is raised once. An issue
    that is not blocking becomes a note, or is listed below those that stop the import.
    """

    message: str
    remedy: str
    guessed_columns: tuple[tuple[str, str], ...] = ()
    topic: str = ""
    is_blocking: bool = True
    likely_hints: Hints | None = None
    """The likely hints about the owners' separator or address."""

    def __str__(self) -> str:
        return f"{self.message}; {self.remedy}"


class Licence(Struct, frozen=True, gc=False):
    """A recorded licence. If `territory` or `classes` is empty, the licence covers those of the right."""

    licensee: str
    exclusive: bool | None
    start: date | None
    end: date | None
    territory: tuple[str, ...] = ()
    classes: tuple[int, ...] = ()


class Pledge(Struct, frozen=True, gc=False):
    """A recorded security interest. If `classes` is empty, it covers those of the right."""

    pledgee: str
    entered: date | None
    classes: tuple[int, ...] = ()


class EarlierFiling(Struct, frozen=True, gc=False):
    """A filing whose priority is claimed, or the basic mark of an international registration."""

    office: str
    number: str
    filed: date | None


class ParsedRight(Struct, frozen=True, gc=False):
    """One right as its files state it. `status` is the office's word, `country` that of the first owner."""

    file: str
    row: int
    kind: str
    number: str
    registration_number: str
    words: str
    status: str
    state: str
    filed: date | None
    published: date | None
    registered: date | None
    expires: date | None
    owners: tuple[str, ...]
    country: str
    classes: tuple[int, ...]
    territory: tuple[str, ...]
    licences: tuple[Licence, ...]
    priorities: tuple[EarlierFiling, ...] = ()
    basic_marks: tuple[EarlierFiling, ...] = ()
    pledges: tuple[Pledge, ...] = ()
    fee_due: date | None = None
    state_since: date | None = None


class Refusal(Struct, frozen=True):
    """A record that is not imported, and why. `number` is empty if it cannot be read."""

    file: str
    row: int
    number: str
    field: str
    value: str
    why: str
    remedy: str

    @property
    def cause(self) -> tuple[str, str]:
        """The field, and the reason without its row numbers and dates: the same for refusals with one cause."""
        return self.field, re.sub(r"\d+", "", self.why)

    def __str__(self) -> str:
        return f"{self.file}, row {self.row}: {self.field} '{truncate(self.value)}': {self.why}; {self.remedy}"


class GarbledName(Struct, frozen=True):
    """A name or mark that an encoding seems to have damaged."""

    file: str
    row: int
    field: str
    text: str


class DuplicateRecord(Struct, frozen=True):
    """A record that is skipped because it duplicates, or is superseded by, the one in `repeats_row`."""

    file: str
    row: int
    repeats_row: int


@replaceable
class ColumnUsage(Struct, frozen=True):
    """How one table, or all XML files, were read: the field of each column, and the columns that were not used."""

    name: str
    columns: dict[str, str]
    unused: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class ImportResult:
    """The result of reading a register.

    The `state` of each `imported` right is what the file's status says; the calendar may still change it.
    """

    files: tuple[ColumnUsage, ...]
    notes: tuple[str, ...]
    refused: tuple[Refusal, ...]
    duplicates: tuple[DuplicateRecord, ...]
    imported: tuple[ParsedRight, ...]
    assumption_counts: Mapping[str, int]
    """The notes that are assumptions, each with the number of imported rights behind it. Other notes are doubts."""
    stateless_statuses: frozenset[str] = frozenset()
    """The status words that, according to the user, say nothing about the state."""
    is_plain: bool = False
    garbled: tuple[GarbledName, ...] = ()
    build_refused_rows: Callable[[], Iterable[Fields]] = field(default=tuple, compare=False, repr=False)
    """Builds the cells of each refused record for a plain table. That reads them again, so it is done on demand."""
    row_counts: RowCounts = field(default_factory=RowCounts)
    skipped: tuple[Skipped, ...] = ()

    @property
    def has_rows_left_out(self) -> bool:
        """Whether any row, sheet or file is not imported."""
        return bool(self.skipped or self.refused or self.duplicates)

    def is_state_assumed(self, right: ParsedRight) -> bool:
        """Return whether the right's state comes from its dates or from a default, and not from a status word."""
        return not right.status or right.status in self.stateless_statuses


def count_assumptions(assumptions_by_right: Iterable[Iterable[str]]) -> dict[str, int]:
    """Count the rights behind each assumption. A note may quote a value, so only the most frequent ones are kept."""
    counts = Counter(note for assumptions in assumptions_by_right for note in assumptions)
    frequent_notes = dict(counts.most_common(_MAX_ASSUMPTIONS))
    return {note: count for note, count in counts.items() if note in frequent_notes}


def build_refusal(origin: RegisterRow | ParsedRight, number: str, fault: InvalidField) -> Refusal:
    """Build the refusal of the record at `origin`."""
    value = fault.value.replace(VALUE_SEPARATOR, "; ")[:200]
    return Refusal(origin.file, origin.row, number, fault.field, value, fault.reason, fault.remedy)


def build_used_number_fault(
    later: RegisterRow | ParsedRight, number: str, first: RegisterRow | ParsedRight
) -> InvalidField:
    """Build the fault of a record that would get the name of an earlier one."""
    file_suffix = f" of {first.file}" if later.file != first.file else ""
    remedy = "correct one of the two numbers, or if both are one right, keep only the row that counts"
    return InvalidField("number", number, f"the number is already used in row {first.row}{file_suffix}", remedy)


def check_record_size(words: str, parties: Names) -> None:
    """Raise InvalidField if a right would not fit into a ledger entry."""
    if len(parties) > MAX_PARTIES or len(words) + sum(map(len, parties)) > MAX_RECORD_CHARS:
        reason = f"the right has more than {MAX_PARTIES} parties or {MAX_RECORD_CHARS:,} characters"
        raise InvalidField("owner", parties[0], reason, "shorten it")


def check_limit(name: str, count: int, limit: int, unit: str) -> None:
    """Raise UnreadableRegister if the file `name` takes a count of the register above its limit."""
    if count > limit:
        raise UnreadableRegister(f"with {name}, the register has more than {limit:,} {unit}", "import a part of it")


def check_record_count(count: int) -> None:
    """Raise UnreadableRegister if a register has too many records."""
    if count > MAX_RECORDS:
        raise UnreadableRegister(f"the register has more than {MAX_RECORDS:,} records", "import a part of it")


def is_data_file(name: str) -> bool:
    """Return whether a path has the suffix of a register file, and is neither hidden nor a program's lock file."""
    return name.lower().endswith(DATA_SUFFIXES) and not _HIDDEN_PATH.search(name)


def select_data_files(names: Iterable[str]) -> tuple[str, ...]:
    """Select the files of a folder or archive to read, in sorted order.

    JSON files beside tables or XML are left out, because they usually only describe those.
    """
    candidates = sorted(filter(is_data_file, names))
    non_json = [name for name in candidates if not name.lower().endswith(_JSON_SUFFIXES)]
    is_json_export = all(re.search("(?i)readme|licen[cs]e.txt|json", name) for name in non_json)
    return tuple(candidates if is_json_export else non_json)


def list_unread_files(container: str, names: Sequence[str]) -> list[Skipped]:
    """List the visible files of a folder or archive that `select_data_files` leaves out."""
    return [
        Skipped(
            f"{container}/{name}", 0, "JSON beside tables" if is_data_file(name) else "file type", may_hold_data=False
        )
        for name in sorted(set(names).difference(select_data_files(names)))
        if not name.endswith("/") and not _HIDDEN_PATH.search(name)
    ]
