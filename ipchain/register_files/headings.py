"""Take the kind of right or the status from the heading above a group of records, where no column gives it.

A heading is the name of a worksheet (`Abandoned`), of a JSON list (`utilityModels`), or of a section of a gazette.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from functools import lru_cache
from typing import Final, NamedTuple

from ipchain.register_files.cells import is_blank
from ipchain.register_files.guessing import normalise_column_name
from ipchain.register_files.publications import (
    GRANT,
    find_kind_code,
    find_publishing_office,
    infer_state_from_code,
)
from ipchain.register_files.records import Hints, RegisterRow, RegisterSheet
from ipchain.register_files.statuses import is_dead_status, parse_right_kind, parse_status
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase, State

_FILLER_WORDS: Final = re.compile(r"\b(?:(?:application|case|right|registration)s?|(?<!filed )(?<!published )\d+)\b")
"""`Filed 2015` gives the year, and no status."""
_SECTION: Final = "(?:section|part|group|list|chapter)"
_TITLE_NAME: Final = re.compile(
    rf"(?:{_SECTION} )?(?:type|title|heading|caption|kind|category)|h ?\d?|{_SECTION} (?:name|status)"
)
_PHASE_ORDER: Final = (Phase.PENDING, Phase.PROTECTED, Phase.ENDED)


class XmlHeadings:
    """Tracks the headings that are in force while an XML document is parsed."""

    def __init__(self) -> None:
        self._open_elements: list[dict[str, str]] = []
        """For each open element: its own name under the empty key, then its titles by attribute or child element."""

    def start(self, tag: str, attributes: Mapping[str, str]) -> None:
        """Open an element."""
        name = tag.rpartition(":")[2]
        titles = {key: text[:100] for key, text in attributes.items() if _is_title(name, key)}
        self._open_elements.append({"": name} | titles)

    def end(self, text: str) -> None:
        """Close an element. A title replaces the previous one of the same name and all later ones: `h1` ends `h2`."""
        name = self._open_elements.pop()[""]
        if not self._open_elements:
            return
        parent_titles = self._open_elements[-1]
        if _is_title(parent_titles[""], name):
            while name in parent_titles:
                parent_titles.popitem()
            parent_titles[name] = text.strip()[:100]

    def list_current(self) -> tuple[str, ...]:
        """Return the headings at the parser's current position, the outermost first."""
        return tuple(text for titles in self._open_elements for text in titles.values())


@lru_cache(maxsize=1024)
def _is_title(element: str, name: str) -> bool:
    return any(_TITLE_NAME.fullmatch(normalise_column_name(text)) for text in (name, f"{element} {name}"))


def apply_heading_kinds(sheets: Sequence[RegisterSheet], hints: Hints) -> None:
    """Set each row's kind from its heading, where no column gives it.

    The headings must name at least two kinds. One alone proves little, as a patent gazette has utility models too.
    """
    sheet_titles = (sheet.name.rpartition("/")[2] for sheet in sheets)  # a sheet without records counts too
    headings = (*_group_rows_by_heading(sheets, "kind", hints), *sheet_titles)
    kinds = {parse_heading(heading).kind for heading in headings} - {""}
    if len(kinds) < 2:
        return

    sheets_without_kind = (sheet for sheet in sheets if "kind" not in sheet.field_by_column.values())
    rows_by_heading = _group_rows_by_heading(sheets_without_kind, "kind", hints)
    rows_by_heading.pop("", None)
    for heading, rows in rows_by_heading.items():
        for row in rows:
            row.fields["kind"] = parse_heading(heading).kind


def apply_heading_statuses(sheets: Sequence[RegisterSheet], hints: Hints) -> None:
    """Set each row's status from its heading, where no column gives it.

    The name of a table that is only joined to the rights, such as `Oppositions`, gives no status.
    """
    sheets_with_status = [sheet for sheet in sheets if "status" in sheet.field_by_column.values()]
    if not all(_lists_rights(sheet, hints) for sheet in sheets_with_status):
        return

    sheets_without_status = (
        sheet for sheet in sheets if "status" not in sheet.field_by_column.values() and _lists_rights(sheet, hints)
    )
    rows_by_heading = _group_rows_by_heading(sheets_without_status, "status", hints)
    headings = sorted(filter(None, rows_by_heading), key=lambda heading: _PHASE_ORDER.index(_parse_phase(heading)))
    # A single heading above all records matters only if it ends them, or overrules the user's default status.
    if len(rows_by_heading) < 2 and not hints.status and Phase.ENDED not in map(_parse_phase, headings):
        return

    # A right may be listed under several headings, such as `All` and `Granted`. The latest phase counts.
    latest_heading = {_freeze_contents(row): heading for heading in headings for row in rows_by_heading[heading]}
    later_headings = [heading for heading in headings if _parse_phase(heading) is not Phase.PENDING]
    no_longer_pending = {_identify_right(row) for heading in later_headings for row in rows_by_heading[heading]}
    for rows in rows_by_heading.values():
        for row in rows:
            heading = latest_heading.get(_freeze_contents(row))
            if not heading:
                continue
            phase = _parse_phase(heading)
            if _shows_later_phase(row, phase):
                continue
            if phase is not Phase.PENDING or _identify_right(row) not in no_longer_pending:
                row.fields["status"] = parse_heading(heading).status


def _freeze_contents(row: RegisterRow) -> tuple[frozenset[tuple[str, str]], ...]:
    return tuple(frozenset(part.items()) for part in (row.fields, *row.subrecords))


def _identify_right(row: RegisterRow) -> tuple[str | None, ...]:
    return tuple(map(row.fields.get, ("kind", "office", "number")))


class HeadingMeaning(NamedTuple):
    """The status and the kind of right that a heading gives to the records below it. Either may be empty."""

    status: str = ""
    kind: str = ""


@lru_cache(maxsize=1024)
def parse_heading(heading: str) -> HeadingMeaning:
    """Read a heading as a status, a kind, or both (`Granted patents`). With any other word in it, it gives neither."""
    words = _FILLER_WORDS.sub("", normalise_column_name(heading)).split()
    if words in (["grace"], ["grant"]):  # the sheet of a client or an attorney
        return HeadingMeaning()

    for cut in range(min(len(words), 5) + 1):
        head = " ".join(words[:cut])
        tail = " ".join(words[cut:])
        for status, noun in ((head, tail), (tail, head)):
            singular = re.sub("ies$", "y", noun).removesuffix("s")
            kind = parse_right_kind(singular)
            if noun and not kind:
                continue
            if not status or parse_status(status) or is_dead_status(status):
                return HeadingMeaning(status, kind.value if kind else "")
    return HeadingMeaning()


def _group_rows_by_heading(sheets: Iterable[RegisterSheet], field: str, hints: Hints) -> dict[str, list[RegisterRow]]:
    """Group the rows by the innermost heading that gives this field. Rows without one get the empty key."""
    ignored = set(map(normalise_column_name, hints.ignore))

    @lru_cache(maxsize=1)
    def find_innermost(headings: tuple[str, ...]) -> str:
        for heading in reversed(headings):
            if getattr(parse_heading(heading), field) and normalise_column_name(heading) not in ignored:
                return heading
        return ""

    rows_by_heading: dict[str, list[RegisterRow]] = {}
    for sheet in sheets:
        for row in sheet.rows:
            rows_by_heading.setdefault(find_innermost(row.headings), []).append(row)
    return rows_by_heading


def _lists_rights(sheet: RegisterSheet, hints: Hints) -> bool:
    fields = set(sheet.field_by_column.values())
    return bool("owner" in fields or hints.owner) and (sheet.is_xml or not fields.isdisjoint(("words", "filed")))


@lru_cache(maxsize=1024)
def _parse_phase(heading: str) -> Phase:
    status = parse_heading(heading).status
    return Phase.ENDED if is_dead_status(status) else PHASE[State(parse_status(status))]


def _shows_later_phase(row: RegisterRow, phase: Phase) -> bool:
    """Return whether the row's own fields show that the right is past this phase."""

    def has_any(*fields: str) -> bool:
        return any(not is_blank(row.fields.get(field, "").strip("0")) for field in fields)

    if phase is Phase.PENDING:
        is_grant = infer_state_from_code(find_kind_code(row.fields), find_publishing_office(row.fields)) == GRANT
        return is_grant or has_any("registered", "registration_number", "ended")
    return phase is Phase.PROTECTED and has_any("ended")
