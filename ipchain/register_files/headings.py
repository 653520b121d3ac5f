"""The kind or status that stands above some records: a sheet `Abandoned`, a list `utilityModels`, a gazette's part."""

import re
from collections.abc import Iterable, Sequence
from functools import lru_cache
from typing import Final

from ipchain.register_files.cells import is_blank
from ipchain.register_files.guessing import words_of
from ipchain.register_files.records import Hints, Row, Sheet
from ipchain.register_files.statuses import is_dead, kind_of, state_of
from ipchain.register_files.tables import as_value
from ipchain.rights.lifecycle import PHASE, Phase, State

_FILLERS: Final = re.compile(r"\b(?:(?:application|case|right|registration)s?|\d+)\b")
_TITLE: Final = re.compile(
    r"(?:\b(?:type|title|heading|caption|kind|category|h ?\d?)|(?:section|part|group|list|chapter) (?:name|status))$"
)
_PHASES: Final = (Phase.PENDING, Phase.PROTECTED, Phase.ENDED)


@lru_cache(maxsize=1024)
def is_title(element: str, name: str) -> bool:
    """True if the attribute or child of an XML element says what the element holds."""
    return _TITLE.search(words_of(f"{element} {name}")) is not None


def take_headings(sheets: Sequence[Sheet], hints: Hints) -> list[str]:
    """Give the rows what their headings say and no column does. Returns a note for each heading that counts."""
    ignored = set(map(words_of, hints.ignore))
    without_kind = (sheet for sheet in sheets if "kind" not in sheet.columns.values())
    kinds = _nearest(without_kind, "kind", ignored)
    statuses = _nearest((sheet for sheet in sheets if _lacks_status(sheet, hints)), "status", ignored)
    # One kind above all records shows little, because a gazette of patents has utility models too.
    if len({_said_by(heading)["kind"] for heading in kinds if heading}) < 2:
        kinds = {}
    if len(statuses) < 2 and not hints.status and Phase.ENDED not in map(_phase, filter(None, statuses)):
        statuses = {}
    for heading in filter(None, kinds):
        for row in kinds[heading]:
            row.fields["kind"] = _said_by(heading)["kind"]
    # A right may stand below several headings, such as `All` and `Granted`. The latest stage counts.
    latest = {
        _right(row): heading for heading in sorted(filter(None, statuses), key=_stage) for row in statuses[heading]
    }
    for row in (row for rows in statuses.values() for row in rows):
        if (heading := latest.get(_right(row), "")) and not _is_past(row, _phase(heading)):
            row.fields["status"] = _said_by(heading)["status"]
    return [
        f"the records below {as_value(heading)} have that {field}; if they have not, 'ignore' this heading"
        for field, found in (("kind", kinds), ("status", statuses))
        for heading in filter(None, found)
    ]


@lru_cache(maxsize=1024)
def _said_by(heading: str) -> dict[str, str]:
    """The status, the kind, or both, as in `Granted patents`. Empty if the heading says anything else."""
    words = _FILLERS.sub("", words_of(heading)).split()
    for at in range(min(len(words), 5) + 1):
        first, last = " ".join(words[:at]), " ".join(words[at:])
        for status, noun in ((first, last), (last, first)):
            kind = kind_of(re.sub("ies$", "y", noun).removesuffix("s"))
            if (kind or not noun) and (not status or state_of(status) or is_dead(status)):
                return {"status": status, "kind": kind.value if kind else ""}
    return {}


def _nearest(sheets: Iterable[Sheet], field: str, ignored: set[str]) -> dict[str, list[Row]]:
    """The rows by the nearest heading that gives this field, which is empty if none does."""
    by_headings: dict[tuple[str, ...], list[Row]] = {}
    for row in (row for sheet in sheets for row in sheet.rows):
        by_headings.setdefault(row.headings, []).append(row)
    found: dict[str, list[Row]] = {}
    for headings, rows in by_headings.items():
        telling = (one for one in reversed(headings) if _said_by(one).get(field) and words_of(one) not in ignored)
        found.setdefault(next(telling, ""), []).extend(rows)
    return found


def _lacks_status(sheet: Sheet, hints: Hints) -> bool:
    """False too for a table that is only joined to the rights, such as `Oppositions`."""
    fields = set(sheet.columns.values())
    has_rights = ("owner" in fields or hints.owner) and (sheet.is_xml or not fields.isdisjoint(("words", "filed")))
    return bool(has_rights) and "status" not in fields


def _right(row: Row) -> tuple[str | None, ...]:
    return tuple(map(row.fields.get, ("kind", "office", "number", "registration_number")))


def _phase(heading: str) -> Phase:
    status = _said_by(heading)["status"]
    return Phase.ENDED if is_dead(status) else PHASE[State(state_of(status))]


def _stage(heading: str) -> int:
    return _PHASES.index(_phase(heading))


def _is_past(row: Row, phase: Phase) -> bool:
    """True if the record's own dates or number show a later stage."""
    signs = {Phase.PENDING: ("ended", "registered", "registration_number"), Phase.PROTECTED: ("ended",)}
    return any(not is_blank(row.fields.get(name, "").strip("0")) for name in signs.get(phase, ()))
