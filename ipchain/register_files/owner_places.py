"""The unread places that may change who owns a right."""

import re
from collections.abc import Iterator, Sequence
from itertools import cycle, islice, product
from typing import Final

from ipchain.problems import truncate
from ipchain.register_files.cells import is_blank, yes_or_no
from ipchain.register_files.columns import meaning_of, normalise_words
from ipchain.register_files.evidence import is_evident, values_say, weigh
from ipchain.register_files.guessing import (
    OF_ANOTHER,
    words_of,
)
from ipchain.register_files.owner_points import ASSIGNED_ON, owners_of
from ipchain.register_files.parties import letters_of
from ipchain.register_files.paths import SPELLING, conditions_in, fits
from ipchain.register_files.places import OWNER, SourceFields, field_at, has_names, or_ignore, say_ignore
from ipchain.register_files.records import (
    AND,
    ImportIssue,
    Sheet,
)
from ipchain.register_files.tables import quote_for_scenario
from ipchain.suggestions import format_short_list

_FURTHER: Final = re.compile(rf"\b(?:co|joint|second|2nd|other|additional|further|mit|weitere) ?(?:{OWNER})|共有|共同")
_HOLDER: Final = re.compile("assignee|owner|holder|proprietor|privilege")
_PRESENT_OWNER: Final = re.compile(
    r"(?i)(?:current|latest|present|new)?[ _-]?(?:owner|holder|assignee|proprietor)s?\W*(?:current|latest|as of|\d|$)"
)
_OF_ONE_RECORD: Final = ("number", "registration_number", "kind", "office", "status", "filed", "words")
_OF_A_NOTICE: Final = re.compile("publi|gazette|journal|bulletin|notice|status|update|change|as of|^dat[aeum]+$")
_NO_SALE: Final = re.compile(r"(?i)security (?:interest|agreement)|mortgage|pledge|\blien\b|\blicen[cs]e\b")
_OF_PARTIES: Final = {
    "role": "role$", "current": "(?:current|active)$", "until": r"^end\b|\bto\b|until",
    "first_name": "^(?:first|given|fore) ?names?$", "owner_rank": r"^(?:recorded|assignment|transfer|execution) date$",
}  # fmt: skip


def doubts_about_owners(places: SourceFields) -> Iterator[ImportIssue]:
    """Further and later owners, and parties that are none."""
    yield from _further_owners(places)
    yield from _owners_elsewhere(places)
    yield from parties(places, [name for name, field in places.used.items() if field == "owner"])
    yield from _other_roles(places)
    yield from _creditors_as_owners(places)
    yield from _later_notices(places)


def _further_owners(places: SourceFields) -> Iterator[ImportIssue]:
    owners = [name for name, field in places.used.items() if field == "owner"]
    stems = {_stem(name) for name in owners}
    named = {text for name in owners for text in places.values.get(name, ())}
    others = [name for name, values in places.unused.items() if owners and has_names(name, values)]
    further = [name for name in others if _FURTHER.search(words_of(name)) or _stem(name) in stems]
    new = [name for name in others if not named.issuperset(places.unused[name])]
    if further := [name for name in further if name in new or "first" not in words_of(name)]:
        every = [*([name for field, name in places.hints.columns if field == "owner"] or owners), *further]
        remedy = f"say 'columns: {{owner: [{', '.join(map(quote_for_scenario, every))}]}}'{or_ignore(further)}"
        said = f"not read, but perhaps a further owner: {places.samples(further)}"
        # `Partner 2` is named as an owner if the owner stands in `Partner`.
        stops = any(
            values_say(places, "owner", name) if _stem(name) in stems else is_evident(places, "owner", name)
            for name in further
        )
        yield ImportIssue(said, remedy, tuple(("owner", name) for name in every if stops), stops=stops)
    yield from _later_owners(places, owners, [name for name in others if name not in further])
    for names in (sheet.conflicting_owners for sheet in places.sheets if sheet.conflicting_owners):
        remedy = f"say 'columns: {{owner: {quote_for_scenario(' | '.join(names))}}}', or write [A, B] if they add up"
        yield ImportIssue(
            f"two columns give the owner: {places.samples(names)}", remedy, (("owner", " | ".join(names)),)
        )


def _owners_elsewhere(places: SourceFields) -> Iterator[ImportIssue]:
    """A record without a holder may still have an applicant."""
    read = [name for name, field in places.used.items() if field == "owner"]
    if not read or not (likely := places.likely("owner")):
        return
    rows = (row for sheet in places.sheets if "owner" in sheet.columns.values() for row in sheet.rows)
    if any(is_blank(owners_of(row)) for row in rows):
        said = f"some records have no owner; not read: {places.samples(likely, 4)}"
        path = quote_for_scenario(" | ".join(map(places.exact, (read[0], likely[0]))))
        yield ImportIssue(said, f"say 'columns: {{owner: {path}}}' if it stands there", stops=False)


def _later_owners(places: SourceFields, owners: Sequence[str], others: Sequence[str]) -> Iterator[ImportIssue]:
    """An applicant may have sold the right. `Case owner` is a clerk, so only a clear name stops a table."""
    later = [name for name in others if _HOLDER.search(words_of(name))]
    empty = {name.partition("/")[0] for name in later} - places.values.keys()  # they only hold other elements
    owners = [name for name in owners if name not in empty]
    known = {letters_of(text) for name in owners for text in places.values.get(name, ())}
    new = [
        name
        for name in later
        if not known.issuperset(letters_of(ASSIGNED_ON.sub("", one)) for one in places.unused[name])
    ]
    are_applicants = all("applicant" in words_of(one) or meaning_of(one) == meaning_of("applicant") for one in owners)
    is_open = owners and are_applicants and "owner" not in dict(places.hints.columns)
    plain = [sheet for sheet in places.sheets if not sheet.is_standard]
    if present := [name for name in later if plain and is_open and not OF_ANOTHER.search(words_of(name))]:
        clear = [name for name in present if _PRESENT_OWNER.match(name) or field_at(name) == "owner"]
        dated = (name for name in present if all(map(ASSIGNED_ON.search, places.unused[name][:5])))
        clear = clear or [name for name in dated if _PRESENT_OWNER.match(name.partition("(")[0])]  # `Owners (US)`
        holders = clear or present
        paths = _holders_before_applicants(holders, owners)
        said = f"the applicants count as owners, and '{truncate(holders[0], 200)}' is not read"
        suspects = present if places.sheets[0].records else clear
        yield ImportIssue(
            f"{said}; see {places.samples(later)}",
            f"say 'columns: {{owner: [{', '.join(map(quote_for_scenario, paths))}]}}'{or_ignore(later)}",
            tuple(("owner", path) for path in paths if clear),
            stops=any(name in new and is_evident(places, "owner", name) for name in suspects),
        )
    elif new and any(sheet.is_xml for sheet in plain):
        said = f"not read, but perhaps an owner: {places.samples(new)}"
        yield ImportIssue(said, f"name it in 'columns'{or_ignore(new)}", stops=False)


def _other_roles(places: SourceFields) -> Iterator[ImportIssue]:
    """`party[role=applicant]` would lose a `co-applicant`."""
    columns = [column for field, column in places.hints.columns if field == "owner"]
    named = {normalise_words(one.partition("=")[2]) for column in columns for one in conditions_in(column)}
    for column, (name, values) in product(columns, places.unused.items()):
        for step, key, role in re.findall(r"([^][/. ]+)\[([^]=]+)=([^]]+)\]", column):
            roles = values if fits(f"{step}/{key}", tuple(name.split("/"))) else ()
            roles = [
                one for one in roles if normalise_words(one) not in named and re.search(OWNER, normalise_words(one))
            ]
            if roles := [one for one in roles if not OF_ANOTHER.search(normalise_words(one))]:
                every = [*columns, *(column.replace(f"={role}]", f"={one}]") for one in roles)]
                said = f"'{truncate(column, 200)}' leaves out the parties that are {format_short_list(map(quote_for_scenario, roles))}"
                remedy = f"say 'columns: {{owner: [{', '.join(map(quote_for_scenario, every))}]}}'{or_ignore([name])}"
                stops = any(_FURTHER.search(normalise_words(one)) for one in roles)
                yield ImportIssue(said, remedy, tuple(("owner", one) for one in every if stops), stops=stops)


def _creditors_as_owners(places: SourceFields) -> Iterator[ImportIssue]:
    """The USPTO records a security interest as an assignment, with the creditor as the assignee."""
    owners = (name for name, field in places.used.items() if field == "owner")
    assignees = [name for name in owners if re.search("(?<!current )assignee", words_of(name))]
    if not assignees or any("=" in path for field, path in places.hints.columns if field == "owner"):
        return
    for name, values in places.unused.items():
        is_beside = any(one.startswith(name.rpartition("/")[0]) for one in assignees)
        if is_beside and "conveyance" in words_of(name) and (text := next(filter(_NO_SALE.search, values), "")):
            said = f"an assignee may be a creditor or licensee, since {truncate(name, 200)} has '{truncate(text)}'"
            remedy = "leave only the sales in the file, or choose them with [key=value] in the owner's path"
            yield ImportIssue(said, f"{remedy}, or {say_ignore([name])}")


def parties(places: SourceFields, names: Sequence[str]) -> Iterator[ImportIssue]:
    """A list of parties may have agents, former owners, and one name in two languages."""
    if any("=" in path for field, path in places.hints.columns if field == "owner"):
        return
    plain = (
        name
        for sheet in places.sheets
        if sheet.is_xml and not (sheet.is_standard or sheet.records)
        for name in sheet.values
    )
    owners = [*names, *(name for name in plain if name not in places.unused and field_at(name) == "owner")]
    for name in dict.fromkeys(one for owner in owners for one in places.selectors(owner) if one in places.unused):
        if SPELLING.search(words_of(name.rpartition("/")[2])):
            said = f"not read, but it may be one owner in several spellings: {places.samples([name])}"
            remedy = f"write {places.conditions(name)} in the owner's path{or_ignore([name])}"
            have_several = [AND in owners_of(row) for sheet in places.sheets for row in sheet.rows]
            yield ImportIssue(
                said, remedy, stops=bool(places.sheets[0].records) or sum(have_several) * 2 > len(have_several)
            )
    beside = {*owners, *(name.rpartition("/")[0] for name in owners)} - {""}
    beside |= {one for name in owners if re.search(OWNER, words_of((one := name.rsplit("/", 2)[0]).rpartition("/")[2]))}
    for name, values in places.unused.items():
        parent, _, key = name.rpartition("/")
        named = (field for field, pattern in _OF_PARTIES.items() if re.search(pattern, words_of(key)))
        field = next(named, "role" if any(OF_ANOTHER.fullmatch(normalise_words(text)) for text in values) else "")
        if parent not in beside or not field or field in places.fields:
            continue
        if all(field_at(text) == "owner" if field == "role" else yes_or_no(text) for text in values) and not values[1:]:
            continue  # all are present owners
        if field == "owner_rank" and any(_is_one_date(sheet, name, owners) for sheet in places.sheets):
            continue
        if field == "first_name" and any(
            normalise_words(values[0]) in normalise_words(" ".join(places.values.get(one, ()))) for one in owners
        ):
            continue  # the name is whole already
        said = f"not read, but it may say which parties own the right: {places.samples([name])}"
        needs_records = field == "owner_rank" and not places.sheets[0].records
        point = places.ask_for(said, field, [name], " and 'records: PATH'" * needs_records + or_ignore([name]))
        yield weigh(point, places, field, [name])


def _later_notices(places: SourceFields) -> Iterator[ImportIssue]:
    """Rows of one number add co-owners, unless they are notices of different days."""
    if not places.fields.isdisjoint(("published", *_OF_PARTIES)):
        return
    for sheet in places.sheets:
        dated = [name for name in places.unused_dates() if name in (sheet.unused if sheet.is_xml else sheet.repeating)]
        if not (sheet.is_table and dated) or {"status", "filed"}.isdisjoint(sheet.columns.values()):
            continue
        owners = {(tuple(map(row.fields.get, _OF_ONE_RECORD)), owners_of(row)) for row in sheet.rows}
        said = f"records with one number differ, and this may show which is the newest: {places.samples(dated)}"
        adds_owners = len(owners) > len(dict(owners))
        if adds_owners and (likely := [name for name in dated if _OF_A_NOTICE.search(words_of(name))]):
            yield weigh(places.ask_for(said, "published", likely, or_ignore(likely)), places, "published", likely)
        elif adds_owners or not sheet.is_xml:
            yield ImportIssue(said, "name it as 'published' in 'columns' if it does", stops=False)


def _is_one_date(sheet: Sheet, date: str, owners: Sequence[str]) -> bool:
    """True if the co-owners of each right have the same date."""
    places = sheet.counts.keys() & owners
    if len(places) != 1 or date not in sheet.counts:
        return False
    (owner,) = places
    return owner not in sheet.repeating or (date not in sheet.repeating and sheet.counts[date] == sheet.counts[owner])


def _stem(name: str) -> str:
    return (
        re.sub(
            r"(?<!\d)\d\d?(?!\d)(?:st|nd|rd|th)?|\b(?:first(?! name)|second(?! name)|[abc]|i+)\b| ", "", words_of(name)
        )
        or name
    )


def _holders_before_applicants(holders: Sequence[str], applicants: Sequence[str]) -> list[str]:
    """The places for a mapping: `Holder 1 | Applicant 1`, `Holder 2 | Applicant 2`, and so on."""
    holders, numbered = _numbered_alike(holders), _numbered_alike(applicants)
    rest = [name for name in applicants if name not in numbered]
    pairs = islice(zip(cycle(holders), cycle(numbered)), max(len(holders), len(numbered)))
    return [" | ".join((*pair, *rest)) for pair in pairs]


def _numbered_alike(names: Sequence[str]) -> list[str]:
    """The first name and those that add up with it, as `Applicant 2` does with `Applicant 1`."""
    return [name for name in names if _stem(name) == _stem(names[0])]
