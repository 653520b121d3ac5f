"""Look up the office codes of WIPO Standard ST.3 that have no office file, in `nodes/st3.csv`.

The table is read on first use. A row has an office's names and seat; a row without a seat is a withdrawn code.
Office files and profiles are in `offices`.
"""

import csv
from collections.abc import Mapping
from functools import cache
from typing import NamedTuple

from ipchain.foundation.names import OfficeId
from ipchain.scenario.files import find_shipped_folder


class St3Office(NamedTuple):
    """One office of the ST.3 table.

    `en` and `zh` are the full names; `name` is the short one, or empty if it equals `en`.
    """

    name: str
    en: str
    zh: str
    city: str
    latitude: str
    longitude: str
    time_zone: str


@cache
def load_st3_offices() -> Mapping[OfficeId, St3Office]:
    """Return the offices whose code is still in use, by code and in the order of the table."""
    return {code: row for code, row in _rows().items() if row.city}


def find_withdrawn_code_name(code: str) -> str:
    """Return the English name of what a withdrawn code stood for. Empty for any other text."""
    row = _rows().get(OfficeId(code))
    return row.en if row and not row.city else ""


@cache
def _rows() -> Mapping[OfficeId, St3Office]:
    _, *rows = csv.reader((find_shipped_folder("nodes") / "st3.csv").read_text(encoding="utf-8").splitlines())
    return {OfficeId(code): St3Office(*cells) for code, *cells in rows}
