"""The values that pass between the readers of a register, and their limits."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Final, NamedTuple

from msgspec import Struct

from ipchain.errors import UsageError
from ipchain.problems import truncate
from ipchain.rights.lifecycle import State
from ipchain.structs import reads_old_pickles

MOST_BYTES: Final = 384 << 20
"""All files of one register together, unpacked. A mark takes up to 2 KB in ST.96."""
MOST_FILES: Final = 100_000
MOST_TABLES: Final = 200
MOST_PARTIES: Final = 50
MOST_RECORDS: Final = 200_000
MOST_ROWS: Final = 1_000_000
MOST_CELLS: Final = 16_000_000
"""Rows and cells of all tables together."""
MOST_VALUES: Final = 100
"""So many different values of a column are kept, to show them and to see what it holds."""

_JSON: Final = (".json", ".jsonl", ".ndjson")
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
    *_JSON,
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
    "first_name": "stands before the name of an owner",
}
"""The fields that a column can be, with their meanings."""

STATES: Final = tuple(state.value for state in State if state is not State.NONE)
NO_STATE: Final = "none"
"""The meaning of a status that says nothing of the state, such as a gazette's code for a sale."""

DAY_FIRST: Final = "day-first"
MONTH_FIRST: Final = "month-first"
ENCODINGS: Final = (
    "utf-8", "utf-16", "windows-1250", "windows-1251", "windows-1252", "windows-1256", "windows-1257", "gb18030",
    "big5", "cp932", "cp949", "koi8-r", "cp850", "mac-roman", "latin-1",
)  # fmt: skip
"""The encodings that a user can name."""

OLD_READING: Final = (
    "the register is read as ipchain 0.2 read it, which can lose owners and mistake kinds and states; "
    "'ipchain import' shows today's reading"
)

AND: Final = "\x1f"
"""Stands between the values of a field that has several."""

REFUSE, TAKE = "refuse", "take"

Names = tuple[str, ...]
File = tuple[str, bytes]
Fields = dict[str, str]
"""The texts of one row or element, by the name of the field (`FIELDS`). Empty ones are left out."""


class UnreadableRegister(UsageError):
    """No record can be read. The message names the file and the cause, `remedy` what to do."""

    def __init__(self, message: str, remedy: str, further: tuple[str, ...] = ()) -> None:
        super().__init__(f"{message}; {remedy}")
        self.__notes__ = list(further)
        self.message, self.remedy, self.further = message, remedy, further


class InvalidField(Exception):
    """A value that cannot be read, or has two meanings. It refuses its record."""

    def __init__(self, name: str, value: str, why: str, remedy: str) -> None:
        super().__init__(name, value, why, remedy)
        self.name, self.value, self.why, self.remedy = name, value, why, remedy

    def at(self, place: str) -> "InvalidField":
        """The same fault, said to be in another row of the record."""
        return InvalidField(self.name, self.value, f"{place}: {self.why}", self.remedy)


@reads_old_pickles
@dataclass(frozen=True, slots=True)
class Hints:
    """What the user says about the files. `owner`, `status` and `kind` count for records that have none."""

    columns: tuple[tuple[str, str], ...] = ()
    """(field, its column or path)."""
    ignore: tuple[str, ...] = ()
    statuses: tuple[tuple[str, str], ...] = ()
    """(the office's word, state)."""
    dates: str = ""
    encoding: str = ""
    owner: str = ""
    status: str = ""
    kind: str = ""
    old_reading: bool = False
    """Read as version 0.2 did, with its misreadings, so that its runs repeat."""
    records: str = ""
    kinds: tuple[tuple[str, str], ...] = ()
    owner_separator: str = ""
    """The text between the owners in one cell, or `none`."""
    owner_address: bool | None = None
    """Whether an address follows each owner's name."""
    owners: tuple[tuple[str, Names], ...] = ()
    """(a text of the files, the owners that it means)."""
    unclear_owners: str = ""
    """`REFUSE` or `TAKE`, for a record whose owners can be read in two ways."""


class Row(Struct, gc=False):
    """One row of a table, or one record of an XML file with its parties, classes and licences in `more`.

    `row` counts as a spreadsheet does; in XML, records count from 1. `fault` refuses the record.
    """

    file: str
    row: int
    fields: Fields
    more: tuple[Fields, ...] = ()
    fault: InvalidField | None = None
    headings: tuple[str, ...] = ()
    """The names of the sheet, lists or sections in which the record stands, the outermost first."""


class Sheet(Struct):
    """The rows of one table, or the records of one XML file. `columns` has the field of each used column."""

    name: str
    columns: dict[str, str]
    unused: list[str]
    rows: list[Row]
    is_xml: bool = False
    date_order: str = ""
    """The order of day and month that the header states."""
    notes: list[str] = []
    values: dict[str, list[str]] = {}
    """The first different values of each column."""
    records: str = ""
    guessed: tuple[tuple[str, str], ...] = ()
    met: dict[str, list[str]] = {}
    """Of a nested file: the path of its records, the paths that were guessed, and the places that each path fits."""
    gaps: set[str] = set()
    """The columns that some records leave empty."""
    found: set[str] = set()
    """The paths that have found a value."""
    counts: dict[str, int] = {}
    """How many values each place has in all."""
    repeating: set[str] = set()
    """The places at which one record has different values. In a table, its rows are those with its number."""
    selectors: list[str] = []
    """The places that tell the items of one list apart, such as `names/name/@lang`."""
    is_standard: bool = False
    conflicting_owners: list[str] = []
    """Columns with different owners, whose names do not say whether they add up."""

    @property
    def is_table(self) -> bool:
        """True also for JSON or XML whose records are found by a path and have all their fields at the top."""
        return not self.is_xml or bool(self.records and "/" not in "".join(self.columns))


class ImportIssue(NamedTuple):
    """One thing for the user to settle. `guess` is the field with its place, if only one is likely.

    A `topic` is asked once. A point that `stops` nothing is a note, or stands below those that do.
    """

    said: str
    remedy: str
    guess: tuple[tuple[str, str], ...] = ()
    topic: str = ""
    stops: bool = True
    likely: Hints | None = None
    """The likely answer about the owners' separator or address."""

    def __str__(self) -> str:
        return f"{self.said}; {self.remedy}"


class Licence(Struct, frozen=True, gc=False):
    """A licence on record. An empty `territory` is that of the right, and so are empty `classes`."""

    licensee: str
    exclusive: bool
    start: date | None
    end: date | None
    territory: tuple[str, ...] = ()
    classes: tuple[int, ...] = ()


class Pledge(Struct, frozen=True, gc=False):
    """A security on record. Empty `classes` are those of the right."""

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


class Refusal(Struct, frozen=True):
    """A record that is not taken. `number` is empty if it cannot be read."""

    file: str
    row: int
    number: str
    field: str
    value: str
    why: str
    remedy: str

    def __str__(self) -> str:
        return f"{self.file}, row {self.row}: {self.field} '{truncate(self.value)}': {self.why}; {self.remedy}"


class Repeat(Struct, frozen=True):
    """A record that says what an earlier one said."""

    file: str
    row: int
    repeats_row: int


def is_data_file(name: str) -> bool:
    """True for the path of a table, an XML file or an archive that is neither hidden nor a program's lock file."""
    return name.lower().endswith(DATA_SUFFIXES) and not re.search(r"(?:^|/)(?:\.[^./]|~\$|__MACOSX)", name)


def data_files(names: Iterable[str]) -> tuple[str, ...]:
    """The files of a folder or archive that are read, in order. JSON beside tables or XML usually describes them."""
    found = sorted(filter(is_data_file, names))
    others = [name for name in found if not name.lower().endswith(_JSON)]
    return tuple(found if all(re.search("(?i)readme|licen[cs]e.txt|json", name) for name in others) else others)
