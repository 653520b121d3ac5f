"""Write the licences, pledges, priority claims and basic marks of a right as cells of a plain table, and parse them.

    Cirrus Bakeries (exclusive; from 2020-01-01; territory DE FR) | Drumil Ltd (non-exclusive; classes 9 35)

Each entry is a name or number, and then its terms in brackets. They stay in the right's own row, so sorting, deleting
or renumbering rows cannot separate them from it.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from typing import Final

from ipchain.register_files import cells
from ipchain.register_files.particulars import DateParser
from ipchain.register_files.plain_cells import (
    escape_characters,
    escape_match,
    join_names,
    split_names,
    strip_text_mark,
    unescape_characters,
)
from ipchain.register_files.records import EarlierFiling, InvalidField, Licence, ParsedRight, Pledge

FLAG_BY_EXCLUSIVITY: Final = {True: "exclusive", False: "non-exclusive", None: "unspecified"}
_UNDATED: Final = "undated"
_FLAGS: Final = (*FLAG_BY_EXCLUSIVITY.values(), _UNDATED)
"""The terms that have no value."""
_FILING_TERMS: Final = ("office", "filed", _UNDATED)
_TERMS: Final = {
    "licences": (*FLAG_BY_EXCLUSIVITY.values(), "from", "until", "territory", "classes"),
    "pledges": ("entered", _UNDATED, "classes"),
    "priorities": _FILING_TERMS,
    "basic_marks": _FILING_TERMS,
}
DEALING_COLUMNS: Final = tuple(_TERMS)
_EXAMPLES: Final = {
    "licences": "NAME (exclusive; from 2020-01-31; until 2030-01-31; territory DE FR; classes 9 35)",
    "pledges": "NAME (entered 2020-01-31; classes 9 35)",
    "priorities": "NUMBER (office DE; filed 2020-01-31)",
    "basic_marks": "NUMBER (office DE; filed 2020-01-31)",
}
_TERMS_START: Final = {
    column: re.compile(rf"\((?= ?(?:{'|'.join(terms)})\b)", re.IGNORECASE) for column, terms in _TERMS.items()
}
_ENTRY: Final = re.compile(r"(.*)\(([^()]*)\)")

Terms = Mapping[str, str]
"""The value of each term of an entry. That of a flag is empty."""


def format_dealings(right: ParsedRight) -> dict[str, str]:
    """Format the cell of each of the `DEALING_COLUMNS`, without a text mark."""
    return {
        "licences": join_names(map(_format_licence, right.licences)),
        "pledges": join_names(map(_format_pledge, right.pledges)),
        "priorities": join_names(_format_filing("priorities", filing) for filing in right.priorities),
        "basic_marks": join_names(_format_filing("basic_marks", filing) for filing in right.basic_marks),
    }


def format_entry(column: str, name: str, flag: str, values: Mapping[str, object]) -> str:
    """Format one entry. An empty `flag` and empty values are left out."""
    terms = [flag, *(f"{term} {value}" for term, value in values.items() if value)]
    escaped_terms = (re.sub(r"[();\n]", escape_match, escape_characters(term)) for term in terms if term)
    escaped_name = re.sub(r"\n", escape_match, escape_characters(name))
    escaped_name = _TERMS_START[column].sub(escape_match, escaped_name)
    return f"{escaped_name} ({'; '.join(escaped_terms)})".lstrip(" ")


def _format_licence(licence: Licence) -> str:
    values = {
        "from": licence.start,
        "until": licence.end,
        "territory": _join_words(licence.territory),
        "classes": _join_words(licence.classes),
    }
    return format_entry("licences", licence.licensee, FLAG_BY_EXCLUSIVITY[licence.exclusive], values)


def _format_pledge(pledge: Pledge) -> str:
    values = {"entered": pledge.entered, "classes": _join_words(pledge.classes)}
    return format_entry("pledges", pledge.pledgee, "" if pledge.entered else _UNDATED, values)


def _format_filing(column: str, filing: EarlierFiling) -> str:
    values = {"office": filing.office, "filed": filing.filed}
    return format_entry(column, filing.number, "" if filing.filed else _UNDATED, values)


def _join_words(values: Iterable[object]) -> str:
    return " ".join(map(str, values))


def parse_licences(cell: str, parse_date: DateParser) -> tuple[Licence, ...]:
    """Parse the cell `licences`. Raises InvalidField."""
    licences = []
    for entry, name, terms in _parse_entries("licences", cell):
        licensee = _require_party("licences", entry, name, "the licence names no licensee")
        readings = [exclusive for exclusive, flag in FLAG_BY_EXCLUSIVITY.items() if flag in terms]
        if len(readings) != 1:
            raise _build_fault("licences", entry, "this does not say whether the licence is exclusive")
        with _blame_column("licences"):
            start = parse_date("licence_start", terms.get("from", ""))
            end = parse_date("licence_end", terms.get("until", ""))
            classes = cells.parse_nice_classes(terms.get("classes", ""))
        if start and end and end < start:
            raise InvalidField("licences", terms["until"], "this is before its start", "correct the dates")

        territory = cells.parse_offices("licences", terms.get("territory", ""))
        licences.append(Licence(licensee, readings[0], start, end, territory, classes))
    return tuple(licences)


def parse_pledges(cell: str, parse_date: DateParser) -> tuple[Pledge, ...]:
    """Parse the cell `pledges`. Raises InvalidField."""
    pledges = []
    for entry, name, terms in _parse_entries("pledges", cell):
        pledgee = _require_party("pledges", entry, name, "the pledge names no creditor")
        with _blame_column("pledges"):
            classes = cells.parse_nice_classes(terms.get("classes", ""))
        pledges.append(Pledge(pledgee, parse_date("pledges", terms.get("entered", "")), classes))
    return tuple(pledges)


def parse_filings(column: str, cell: str, parse_date: DateParser) -> tuple[EarlierFiling, ...]:
    """Parse the cell `priorities` or `basic_marks`. Raises InvalidField."""
    filings = []
    for entry, number, terms in _parse_entries(column, cell):
        office = terms.get("office", "")
        if re.search(r"(?i)\bfiled\b", office):
            raise _build_fault(column, entry, "a ';' is missing between two terms")
        filings.append(EarlierFiling(cells.parse_country(office), number, parse_date(column, terms.get("filed", ""))))
    return tuple(filings)


def _parse_entries(column: str, cell: str) -> Iterator[tuple[str, str, Terms]]:
    """Yield the text, the name and the terms of each entry. A line break separates entries too."""
    if cells.is_unnamed_party(cell):
        raise _build_fault(column, cell, "the entry names no party")
    if cells.is_blank(cell) or cells.is_no_party("licensee", cell):
        return
    for line in strip_text_mark(cells.normalise_spaces(cell)).split("\n"):
        for entry in split_names(line):
            match = _ENTRY.fullmatch(entry)
            if not match:
                raise _build_fault(column, entry, "the entry does not end with its terms in brackets")
            if _TERMS_START[column].search(match[1]):
                raise _build_fault(column, entry, "a ' | ' is missing between two entries")
            yield entry, unescape_characters(match[1].strip()), _parse_terms(column, match[2])


def _parse_terms(column: str, text: str) -> Terms:
    terms: dict[str, str] = {}
    for phrase in filter(None, map(str.strip, text.split(";"))):
        word, _, value = phrase.partition(" ")
        term = word.casefold().removesuffix(":")
        if term not in _TERMS[column] or (term in _FLAGS and value):
            raise _build_fault(column, phrase, "unknown term")
        if term not in _FLAGS and not value:
            raise _build_fault(column, phrase, "the term has no value")
        if term in terms:
            raise _build_fault(column, phrase, "the entry has this term twice")
        terms[term] = unescape_characters(value.strip())
    return terms


@contextmanager
def _blame_column(column: str) -> Iterator[None]:
    """Name the column in the fault of a term."""
    try:
        yield
    except InvalidField as fault:
        raise fault.with_field(column) from None


def _require_party(column: str, entry: str, name: str, reason: str) -> str:
    if not name:
        raise _build_fault(column, entry, reason)
    cells.require_intact_encoding(column, name)
    return name


def _build_fault(column: str, value: str, reason: str) -> InvalidField:
    return InvalidField(column, value, reason, f"write entries like '{_EXAMPLES[column]}', with ' | ' between them")
