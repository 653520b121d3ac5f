"""Read a register's plain table, also after a spreadsheet has rewritten it."""

import csv
import io
import re
from datetime import date

from msgspec.structs import replace

from ipchain.register_files.reading import read_register
from ipchain.register_files.records import (
    Hints,
)
from ipchain.rights.office_law.law import build_office_law
from ipchain.scenario.data.offices import load_profile
from tests.support.scenario.register_files import TODAY

LAW = build_office_law(load_profile("DE").legal)
DATE_FORMATS = ("%Y-%m-%d", "%m/%d/%Y", "%d/%m/%Y", "%d.%m.%Y", "%Y/%m/%d", "%d-%b-%Y", "%Y-%m-%d 00:00:00", "serial")


def read_plain(table, name="table.csv", kind="trade-mark", **hints):
    raw = table.encode() if isinstance(table, str) else table
    return read_register(((name, raw),), Hints(kind=kind, **hints), LAW, TODAY, office="DE", is_plain=True)


def without_origin(reading):
    assert reading.refused == ()
    return [replace(right, file="", row=0, status="") for right in reading.imported]


def open_in_spreadsheet(table, date_format):
    """Return the rows with each cell changed as a spreadsheet would change it."""

    def convert(cell):
        if re.fullmatch(r"\d{4}-\d\d-\d\d", cell):
            day = date.fromisoformat(cell)
            return str((day - date(1899, 12, 30)).days) if date_format == "serial" else day.strftime(date_format)
        if re.fullmatch(r"\d+(\.\d*)?([eE][+-]?\d{1,2})?", cell):
            return f"{float(cell):.11G}"
        if cell.startswith(("=", "+", "-", "@")) or re.fullmatch(r"\d\d?[-/](\d\d?|Mar)", cell):
            return "#NAME?"
        return cell

    return [list(map(convert, row)) for row in csv.reader(io.StringIO(table.decode("utf-8-sig"), newline=""))]
