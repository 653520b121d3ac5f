"""Read a table of dated acts for a load to replay.

    date,act,office,right,party
    2025-03-04,filing,EM,aurora,Aurora Foods
    2025-06-30,sale,EM,aurora,Borealis

Columns are found by name, and others are ignored. `party` is the applicant, buyer or licensee. Acts of one day are
spread evenly over it, in the order of the file.
"""

import csv
import hashlib
import io
import re
from collections import Counter
from collections.abc import Collection, Sequence
from datetime import date
from fractions import Fraction
from typing import Final
from unicodedata import normalize

from ipchain.foundation.names import OfficeId
from ipchain.foundation.suggestions import format_short_list
from ipchain.problems import InvalidValue, Problem, ScenarioError, truncate
from ipchain.register_files.cells import require_intact_number, require_intact_text
from ipchain.register_files.dates import DateReader, infer_date_order
from ipchain.register_files.delimited import TableRow, read_table, split_header_words
from ipchain.register_files.records import InvalidField
from ipchain.scenario.sections.load_shape import DatedAct
from ipchain.scenario.yaml import values

_EXAMPLE_HEADER: Final = "date,act,office,right,party"
_COLUMN_NAMES: Final = {
    "date": ("date", "day"),
    "act": ("act", "action", "event", "verb"),
    "office": ("office", "at office"),
    "right": ("right", "number"),
    "party": ("party",),
}
_REQUIRED_COLUMNS: Final = ("date", "act", "office", "right")
_VERB_BY_ACT_NAME: Final = {
    **dict.fromkeys(("register", "filing", "application", "registration"), "register"),
    **dict.fromkeys(("assign", "sale", "assignment", "transfer"), "assign"),
    **dict.fromkeys(("license", "licence"), "license"),
    **dict.fromkeys(("renew", "renewal"), "renew"),
}
_MAX_PROBLEMS: Final = 20
_INVISIBLE: Final = re.compile(r"\x1b\[[\d;]*m|[\0\u00ad\u200b\u2060]")
"""Terminal colour codes, padding and zero-width characters. They would make one right or party look like two."""


def read_acts(raw: bytes, name: str, offices: Collection[OfficeId]) -> tuple[DatedAct, ...]:
    """Read the acts of a table in chronological order. Raises ScenarioError."""
    table = read_table(raw, name, lambda header: "act" in _find_columns(header), example=_EXAMPLE_HEADER)
    columns = _find_columns(table.header.cells)
    missing_columns = [key for key in _REQUIRED_COLUMNS if key not in columns]
    if missing_columns or not table.rows:
        message = f"the table has no column '{missing_columns[0]}'" if missing_columns else "the table has no acts"
        invalid = InvalidValue("E203", message, f"write it like '{_EXAMPLE_HEADER}'")
        raise ScenarioError([table.build_row_problem(table.header, invalid)])

    date_order = infer_date_order(row.get_cell(columns["date"]) for row in table.rows)
    date_reader = DateReader(date_order, date.max, is_stated=False)
    problems: list[Problem] = []
    acts: list[DatedAct] = []
    for row in table.rows:
        parsed = _parse_act(row, columns, date_reader, offices)
        if len(row.cells) > table.header.raw_cell_count:
            remedy = "put a text with a comma in quotes"
            parsed = InvalidValue("E203", "this row has more values than the header", remedy)
        if not isinstance(parsed, InvalidValue):
            acts.append(parsed)
        elif len(problems) < _MAX_PROBLEMS:
            problems.append(table.build_row_problem(row, parsed))
    if problems:
        raise ScenarioError(problems)

    acts.sort(key=lambda act: act.day)
    return _spread_over_days(acts)


def reduce_act_table(raw: bytes, name: str) -> bytes:
    """Return the table with only the columns that are read. Raises ScenarioError if it is no table of acts."""
    table = read_table(raw, name, lambda header: _find_columns(header).keys() >= set(_REQUIRED_COLUMNS))
    columns = _find_columns(table.header.cells)
    text = io.StringIO()
    csv.writer(text).writerows([columns, *(map(row.get_cell, columns.values()) for row in table.rows)])
    return text.getvalue().encode()


def _spread_over_days(acts: Sequence[DatedAct]) -> tuple[DatedAct, ...]:
    """Set the `place` of each sorted act: its time as a fraction of the period that the table covers."""
    first_day = acts[0].day
    day_count = (acts[-1].day - first_day).days + 1
    total_by_day = Counter(act.day for act in acts)

    placed_by_day = Counter[date]()
    placed_acts = []
    for act in acts:
        time_of_day = Fraction(placed_by_day[act.day], total_by_day[act.day])
        elapsed_days = (act.day - first_day).days + time_of_day
        placed_acts.append(act._replace(place=elapsed_days / day_count))
        placed_by_day[act.day] += 1
    return tuple(placed_acts)


def _find_columns(header: Sequence[str]) -> dict[str, int]:
    """Find the index of each known column. If several of its names occur, the first in `_COLUMN_NAMES` wins."""
    titles = [" ".join(split_header_words(cell)) for cell in header]
    columns = {}
    for key, names in _COLUMN_NAMES.items():
        for name in names:
            if name in titles:
                columns[key] = titles.index(name)
                break
    return columns


def _parse_act(
    row: TableRow, columns: dict[str, int], date_reader: DateReader, offices: Collection[OfficeId]
) -> DatedAct | InvalidValue:
    cells = {key: _clean_cell(row.get_cell(column)) for key, column in columns.items()}
    try:
        day = date_reader.read("date", cells["date"])
    except InvalidField as error:
        return InvalidValue("E302", f"'{truncate(error.value)}': {error.reason}", "write it like '2025-03-04'")
    try:
        right = require_intact_number(cells["right"])
        party = require_intact_text("party", cells.get("party", ""))
    except InvalidField as error:
        return InvalidValue("E302", f"'{truncate(error.value)}': {error.reason}", error.remedy)
    if day is None or not cells["right"]:
        return InvalidValue("E203", f"this row has no {'date' if day is None else 'right'}", "add it")

    verb = _VERB_BY_ACT_NAME.get(cells["act"].casefold())
    if verb is None:
        message = f"there is no act '{truncate(cells['act'])}'"
        return InvalidValue("E205", message, "write filing, assignment, licence or renewal")
    office = OfficeId(cells["office"].upper())
    if offices and office not in offices:
        message = f"'{truncate(cells['office'])}' is no office of this load"
        return InvalidValue("E401", message, f"its offices: {format_short_list(offices)}")
    return DatedAct(Fraction(0), verb, office, _make_valid_name(right), _make_valid_name(party), day)


def _clean_cell(cell: str) -> str:
    return " ".join(_INVISIBLE.sub("", normalize("NFKC", cell)).split())


def _make_valid_name(text: str) -> str:
    """Return the text if a scenario allows it as a name. Otherwise derive a name, kept unique by a hash."""
    if not text or isinstance(values.parse_name(text), str):
        return text
    slug = re.sub(r"[^A-Za-z0-9]+", "-", text).strip("-")[:40]
    digest = hashlib.sha256(text.encode(errors="replace")).hexdigest()[:12]
    return f"{slug}-{digest}".lstrip("-")
