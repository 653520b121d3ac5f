"""The names in a column of parties. How the column separates them is settled for the whole column.

A separator inside brackets or quotes is part of a name, and so is one before a legal form (`Aurora; Inc.`) or before
given names (`KELVOR; ANN M.`).
"""

import re
from collections.abc import Sequence
from typing import Final

from ipchain.register_files.cells import is_blank, unescaped
from ipchain.register_files.records import AND

_ENCLOSED: Final = r'\([^()\n]{0,200}\)|\[[^][\n]{0,200}\]|"[^"\n]{0,200}"|«[^«»\n]{0,200}»'
_COUNTRY: Final = re.compile(r"(?:\[([A-Z]{2})\]|\(([A-Z]{2})\))$")
_COUNTRY_FIRST: Final = re.compile(r"\(([A-Z]{2})\) +(?=\S)")
_US_ROLES: Final = ("(APPLICANT) ", "(REGISTRANT) ", "(LAST LISTED OWNER) ")
"""The USPTO's search lists the owners of all times in one cell, each after one of these. The last one owns."""
_US_FORM_AND_PLACE: Final = re.compile(r" \([A-Z][A-Z ,.-]{3,60}; [A-Z][A-Za-z ,.-]{1,60}\)$")
_LEGAL_FORMS: Final = (
    r"(?:inc|incorporated|corp|corporation|co|company|ltd|limited|co\W{1,2}ltd|pty\.? ltd|l\.?l\.?[cp]|plc|gmbh|ag|kg"
    r"|s\.?[al]|s\.?a\.?s|s\.?a?\.?r\.?l|s\.?p\.?a|[bn]\.?v|ab|a/?s|oy|k\.?k|jr|sr)\.?"
)
_LEGAL_FORM: Final = re.compile(_LEGAL_FORMS, re.IGNORECASE)
_ENDS_A_NAME: Final = re.compile(rf"(?:\b{_LEGAL_FORMS}|公司|会社)$", re.IGNORECASE)
_GIVEN_NAMES: Final = re.compile(r"[^\W\d]+(?: [A-Z]\.)+")
_PLURAL: Final = re.compile(r"(?:ers|ants|ees|ors|aires|ares)\b|\(s\)", re.IGNORECASE)


class PartyColumn:
    """Splits the cells of the column `heading`. Without `is_list`, a cell has one name."""

    def __init__(self, heading: str, cells: Sequence[str], *, is_list: bool = True) -> None:
        # Who writes `;;` between names does so because a name can hold a semicolon.
        doubled = [";;" in text for text in cells if ";" in text]
        between = r"\||;;|;(?! )" if 0 < len(doubled) <= 2 * sum(doubled) else r"[|;\uff1b]"
        self._between = re.compile(rf"{_ENCLOSED}|({between})") if is_list else None
        self._has_countries = sum(_COUNTRY.search(text[-4:]) is not None for text in cells) * 2 > len(cells)
        self._has_countries_first = sum(_COUNTRY_FIRST.match(text) is not None for text in cells) * 2 > len(cells)
        self._has_a_name_a_line = is_list and (self._has_countries or _PLURAL.search(heading) is not None)

    def read(self, text: str) -> tuple[list[str], str]:
        """The names, and the country that stands after the first, as in `Aurora AG [CH]`."""
        text = unescaped(text)
        lines = [text]
        if "\n" in text:
            lines = [line.strip() for line in text.split("\n") if line.strip()]
            if not (self._has_a_name_a_line or all(_ENDS_A_NAME.search(line[-20:]) for line in lines)):
                lines = [text]
        names, countries = [], []
        for name in _present([name for line in lines for name in self._names(line)]):
            if self._has_countries_first and (first := _COUNTRY_FIRST.match(name)):
                names.append(name[first.end() :])
                countries.append(first[1])
                continue
            found = _COUNTRY.search(name, max(1, len(name) - 4))
            tag = found if found and (found[1] or self._has_countries) else None
            names.append(name[: tag.start()].rstrip() if tag else name)
            countries.append((tag[1] or tag[2]) if tag else "")
        return names, countries[0] if countries else ""

    def _names(self, line: str) -> list[str]:
        if self._between is None or not any(mark in line for mark in ";|\uff1b") or len(line) > 10_000:
            return [line]
        marked = self._between.sub(lambda found: AND if found[1] else found[0], line)
        names: list[str] = []
        for name in filter(None, map(str.strip, marked.split(AND))):
            is_ending = _LEGAL_FORM.fullmatch(name) or not any(map(str.isalnum, name))
            if names and is_blank(name):
                continue
            if names and (is_ending or (" " not in names[-1] and _GIVEN_NAMES.fullmatch(name))):
                names[-1] += f"; {name}"
            else:
                names.append(name)
        return names


def names_in(text: str, *, is_list: bool = True) -> str:
    """The names in one element of a nested file, as the value of a field."""
    return AND.join(PartyColumn("", (), is_list=is_list).read(text)[0])


def owners_in(name: str) -> list[str]:
    """Without the day of an assignment. The JPO's search has a narrow comma between owners, and a wide one in names."""
    name = re.sub(r" \(\d{4}-\d\d-\d\d\)$", "", name)
    is_list = re.search("会社|公司|法人|大学|[\uff0c\u3000\u3001\u30fb]", name)
    return re.split(r"(?<=[\u3000-\uffef]),(?=[\u3000-\uffef])", name) if is_list else [name]


def may_list_names(text: str) -> bool:
    """True if commas stand between two or more parts that could each be a whole name."""
    parts = [] if ";" in text else text.split(", ")
    return sum(" " in part and not _LEGAL_FORM.fullmatch(part) for part in parts) > 1


def _present(names: list[str]) -> list[str]:
    """Without the former owners that the USPTO's search lists, and the legal form and place that it adds."""
    for role in reversed(_US_ROLES) if names and names[0].startswith(_US_ROLES) else ():
        if found := [name.removeprefix(role) for name in names if name.startswith(role)]:
            names = found
            break
    return [_US_FORM_AND_PLACE.sub("", name) if name.endswith(")") else name for name in names]
