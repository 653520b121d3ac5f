"""The kind or status that stands above some records: a sheet `Abandoned`, a list `utilityModels`, a gazette's part."""

import re
from collections.abc import Iterable, Mapping, Sequence
from functools import lru_cache
from typing import Final, NamedTuple

from ipchain.register_files.cells import is_blank
from ipchain.register_files.guessing import words_of
from ipchain.register_files.publications import GRANT, code_of, office_of, state_shown
from ipchain.register_files.records import Hints, Row, Sheet
from ipchain.register_files.statuses import is_dead, kind_of, state_of
from ipchain.register_files.tables import quote_for_scenario
from ipchain.rights.lifecycle import PHASE, Phase, State
from ipchain.suggestions import format_short_list

_FILLERS: Final = re.compile(r"\b(?:(?:application|case|right|registration)s?|(?<!filed )(?<!published )\d+)\b")
"""`Filed 2015` gives the year, and no status."""
_PART: Final = "(?:section|part|group|list|chapter)"
_TITLE: Final = re.compile(rf"(?:{_PART} )?(?:type|title|heading|caption|kind|category)|h ?\d?|{_PART} (?:name|status)")
_PHASES: Final = (Phase.PENDING, Phase.PROTECTED, Phase.ENDED)


class XmlHeadings:
    """Follows the elements of a document outside its records."""

    def __init__(self) -> None:
        self._open: list[dict[str, str]] = []
        """For each open element: its name, and then its titles by the name of their attribute or element."""

    def start(self, tag: str, attributes: Mapping[str, str]) -> None:
        """Open an element."""
        name = tag.rpartition(":")[2]
        self._open.append({"": name} | {key: text[:100] for key, text in attributes.items() if _is_title(name, key)})

    def end(self, text: str) -> None:
        """Close an element. A title replaces the last one of its name, and those after that: `h1` ends `h2`."""
        name = self._open.pop()[""]
        if self._open and _is_title((titles := self._open[-1])[""], name):
            while name in titles:
                titles.popitem()
            titles[name] = text.strip()[:100]

    def current(self) -> tuple[str, ...]:
        """The headings of a record at this place, the outermost first."""
        return tuple(text for titles in self._open for text in titles.values())


@lru_cache(maxsize=1024)
def _is_title(element: str, name: str) -> bool:
    return any(_TITLE.fullmatch(words_of(text)) for text in (name, f"{element} {name}"))


def take_headings(sheets: Sequence[Sheet], hints: Hints) -> list[str]:
    """Give the rows what their headings say and no column does, and return notes on that."""
    counted = {"kind": _take_kinds(sheets, hints), "status": _take_statuses(sheets, hints)}
    return [
        f"the records below {format_short_list(map(quote_for_scenario, headings), 5)} have that {field}; 'ignore' a heading that misleads"
        for field, headings in counted.items()
        if headings
    ]


def _take_kinds(sheets: Sequence[Sheet], hints: Hints) -> list[str]:
    """One kind above all records shows little, because a gazette of patents has utility models too."""
    titles = (sheet.name.rpartition("/")[2] for sheet in sheets)  # also of a sheet without records
    if len({said_by(heading).kind for heading in (*_by_heading(sheets, "kind", hints), *titles)} - {""}) < 2:
        return []
    below = _by_heading((sheet for sheet in sheets if "kind" not in sheet.columns.values()), "kind", hints)
    below.pop("", None)
    for heading, rows in below.items():
        for row in rows:
            row.fields["kind"] = said_by(heading).kind
    return [*below]


def _take_statuses(sheets: Sequence[Sheet], hints: Hints) -> list[str]:
    """A table that is only joined to the rights, such as `Oppositions`, gives no status by its name."""
    with_status = [sheet for sheet in sheets if "status" in sheet.columns.values()]
    if not all(_has_rights(sheet, hints) for sheet in with_status):
        return []
    without = (sheet for sheet in sheets if "status" not in sheet.columns.values() and _has_rights(sheet, hints))
    below = _by_heading(without, "status", hints)
    headings = sorted(filter(None, below), key=lambda heading: _PHASES.index(_phase(heading)))
    # One heading above all records is needed only to end them, or to overrule the flag.
    if len(below) < 2 and not hints.status and Phase.ENDED not in map(_phase, headings):
        return []
    # A right may stand below several headings, such as `All` and `Granted`. The latest stage counts.
    latest = {_contents(row): heading for heading in headings for row in below[heading]}
    not_pending = {_number(row) for one in headings if _phase(one) is not Phase.PENDING for row in below[one]}
    for row in (row for rows in below.values() for row in rows):
        if not (heading := latest.get(_contents(row))) or _is_past(row, _phase(heading)):
            continue
        if _phase(heading) is not Phase.PENDING or _number(row) not in not_pending:
            row.fields["status"] = said_by(heading).status
    return headings


def _contents(row: Row) -> tuple[frozenset[tuple[str, str]], ...]:
    return tuple(frozenset(part.items()) for part in (row.fields, *row.more))


def _number(row: Row) -> tuple[str | None, ...]:
    return tuple(map(row.fields.get, ("kind", "office", "number")))


class Said(NamedTuple):
    """What a heading says of the records below it."""

    status: str = ""
    kind: str = ""


@lru_cache(maxsize=1024)
def said_by(heading: str) -> Said:
    """The status, the kind, or both, as in `Granted patents`. Neither if the heading says anything else."""
    words = _FILLERS.sub("", words_of(heading)).split()
    if words in (["grace"], ["grant"]):  # the sheet of a client or an attorney
        return Said()
    for at in range(min(len(words), 5) + 1):
        first, last = " ".join(words[:at]), " ".join(words[at:])
        for status, noun in ((first, last), (last, first)):
            kind = kind_of(re.sub("ies$", "y", noun).removesuffix("s"))
            if (kind or not noun) and (not status or state_of(status) or is_dead(status)):
                return Said(status, kind.value if kind else "")
    return Said()


def _by_heading(sheets: Iterable[Sheet], field: str, hints: Hints) -> dict[str, list[Row]]:
    """The rows by the nearest heading that gives this field, which is empty if none does."""
    ignored = set(map(words_of, hints.ignore))

    @lru_cache(maxsize=1)
    def nearest(headings: tuple[str, ...]) -> str:
        telling = (one for one in reversed(headings) if getattr(said_by(one), field))
        return next((one for one in telling if words_of(one) not in ignored), "")

    found: dict[str, list[Row]] = {}
    for row in (row for sheet in sheets for row in sheet.rows):
        found.setdefault(nearest(row.headings), []).append(row)
    return found


def _has_rights(sheet: Sheet, hints: Hints) -> bool:
    fields = set(sheet.columns.values())
    return bool("owner" in fields or hints.owner) and (sheet.is_xml or not fields.isdisjoint(("words", "filed")))


@lru_cache(maxsize=1024)
def _phase(heading: str) -> Phase:
    status = said_by(heading).status
    return Phase.ENDED if is_dead(status) else PHASE[State(state_of(status))]


def _is_past(row: Row, phase: Phase) -> bool:
    """True if the record itself shows a later stage."""

    def has(*names: str) -> bool:
        return any(not is_blank(row.fields.get(name, "").strip("0")) for name in names)

    if phase is Phase.PENDING:
        is_grant = state_shown(code_of(row.fields), office_of(row.fields)) == GRANT
        return is_grant or has("registered", "registration_number", "ended")
    return phase is Phase.PROTECTED and has("ended")
