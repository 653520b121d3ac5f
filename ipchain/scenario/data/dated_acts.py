"""Read a table of dated acts for a load to replay.

    date,act,office,right,party
    2025-03-04,filing,EM,aurora,Aurora Foods
    2025-06-30,sale,EM,aurora,Borealis

Columns are found by name, and others are ignored. `party` is the applicant, buyer or licensee. Acts of one day are
spread evenly over it, in the order of the file.
"""

import hashlib
import re
from collections import Counter
from collections.abc import Collection, Sequence
from datetime import date
from fractions import Fraction
from typing import Final
from unicodedata import normalize

from ipchain.names import OfficeId
from ipchain.problems import InvalidValue, Problem, ScenarioError, truncate
from ipchain.register_files.cells import intact_number, intact_text
from ipchain.register_files.dates import DateReader, order_shown
from ipchain.register_files.delimited import TableRow, header_words, read_table
from ipchain.register_files.records import InvalidField
from ipchain.scenario.sections.load_shape import DatedAct
from ipchain.scenario.yaml import values
from ipchain.suggestions import format_short_list

_HEADER: Final = "date,act,office,right,party"
_COLUMNS: Final = {
    "date": ("date", "day"),
    "act": ("act", "action", "event", "verb"),
    "office": ("office", "at office"),
    "right": ("right", "number"),
    "party": ("party",),
}
_ACTS: Final = {
    **dict.fromkeys(("register", "filing", "application", "registration"), "register"),
    **dict.fromkeys(("assign", "sale", "assignment", "transfer"), "assign"),
    **dict.fromkeys(("license", "licence"), "license"),
    **dict.fromkeys(("renew", "renewal"), "renew"),
}
_MOST_PROBLEMS: Final = 20
_INVISIBLE: Final = re.compile(r"\x1b\[[\d;]*m|[\0\u00ad\u200b\u2060]")
"""Colour codes, padding and marks without width. They would make two rights or parties of one."""


def read_acts(raw: bytes, name: str, offices: Collection[OfficeId]) -> tuple[DatedAct, ...]:
    """The acts in order of time. Raises ScenarioError."""
    table = read_table(raw, name, lambda header: "act" in _columns(header), example=_HEADER)
    columns = _columns(table.header.cells)
    missing = [key for key in ("date", "act", "office", "right") if key not in columns]
    if missing or not table.rows:
        said = f"the table has no column '{missing[0]}'" if missing else "the table has no acts"
        raise ScenarioError([table.problem(table.header, InvalidValue("E203", said, f"write it like '{_HEADER}'"))])
    dates = DateReader(order_shown(row.cell(columns["date"]) for row in table.rows), date.max, is_stated=False)
    problems: list[Problem] = []
    dated: list[DatedAct] = []
    for row in table.rows:
        read = _act(row, columns, dates, offices)
        if len(row.cells) > table.header.width:
            read = InvalidValue("E203", "this row has more values than the header", "put a text with a comma in quotes")
        if not isinstance(read, InvalidValue):
            dated.append(read)
        elif len(problems) < _MOST_PROBLEMS:
            problems.append(table.problem(row, read))
    if problems:
        raise ScenarioError(problems)
    dated.sort(key=lambda act: act.day)
    first, days = dated[0].day, (dated[-1].day - dated[0].day).days + 1
    totals, before, acts = Counter(act.day for act in dated), Counter[date](), []
    for act in dated:
        acts.append(act._replace(place=((act.day - first).days + Fraction(before[act.day], totals[act.day])) / days))
        before[act.day] += 1
    return tuple(acts)


def _columns(header: Sequence[str]) -> dict[str, int]:
    names = [" ".join(header_words(cell)) for cell in header]
    return {key: names.index(word) for key, words in _COLUMNS.items() for word in words[::-1] if word in names}


def _act(
    row: TableRow, columns: dict[str, int], dates: DateReader, offices: Collection[OfficeId]
) -> DatedAct | InvalidValue:
    cells = {key: _plain(row.cell(column)) for key, column in columns.items()}
    try:
        day = dates.read("date", cells["date"])
    except InvalidField as error:
        return InvalidValue("E302", f"'{truncate(error.value)}': {error.why}", "write it like '2025-03-04'")
    try:
        right, party = intact_number(cells["right"]), intact_text("party", cells.get("party", ""))
    except InvalidField as error:
        return InvalidValue("E302", f"'{truncate(error.value)}': {error.why}", error.remedy)
    if day is None or not cells["right"]:
        return InvalidValue("E203", f"this row has no {'date' if day is None else 'right'}", "add it")
    verb, office = _ACTS.get(cells["act"].casefold()), OfficeId(cells["office"].upper())
    if verb is None:
        return InvalidValue(
            "E205", f"there is no act '{truncate(cells['act'])}'", "write filing, sale, licence or renewal"
        )
    if offices and office not in offices:
        said = f"'{truncate(cells['office'])}' is no office of this load"
        return InvalidValue("E401", said, f"its offices: {format_short_list(offices)}")
    return DatedAct(Fraction(0), verb, office, _name(right), _name(party), day)


def _plain(cell: str) -> str:
    return " ".join(_INVISIBLE.sub("", normalize("NFKC", cell)).split())


def _name(text: str) -> str:
    """The text if it is a name of a scenario; else a name that no other text gets."""
    if not text or isinstance(values.name(text), str):
        return text
    digest = hashlib.sha256(text.encode(errors="replace")).hexdigest()[:12]
    return f"{re.sub(r'[^A-Za-z0-9]+', '-', text).strip('-')[:40]}-{digest}".lstrip("-")
