"""The checks before a register is read.

A field that every right needs is missing, a name fits no place or several, or an unused place may change the reading.
`evidence` decides which doubts about unused places stop the import.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import date
from itertools import product
from typing import Final

from ipchain.problems import truncate
from ipchain.register_files.columns import normalise_words
from ipchain.register_files.dates import DateReader
from ipchain.register_files.evidence import is_evident, values_say, weigh
from ipchain.register_files.guessing import OF_ANOTHER, sign_of_patents, words_of
from ipchain.register_files.owner_places import doubts_about_owners
from ipchain.register_files.owner_points import owner_points, owners_of
from ipchain.register_files.paths import alternatives, conditions_in
from ipchain.register_files.places import DATE, NAMES, NOUNS, OWNER, SourceFields, field_at, or_ignore, say_ignore
from ipchain.register_files.publications import code_of
from ipchain.register_files.records import DAY_FIRST, MONTH_FIRST, NO_STATE, ImportIssue, InvalidField
from ipchain.register_files.statuses import is_ended, is_live, state_for, state_of
from ipchain.register_files.tables import quote_for_scenario
from ipchain.rights.legal_profile import Kind
from ipchain.suggestions import did_you_mean, format_short_list

_KIND_CODES: Final = re.compile(r"(?=.*\d)A\d?(?: [ABCTUY]\d?)+")
_OTHER_COUNTRY: Final = "addr|lang|desig|publi|origin|receiv|search|prio|first|validat|conflict|client"
_CONDITION: Final = re.compile(r"(?i)\d+|last(?:\(\))?|[^!<>]+=.*")
_DEADLINE: Final = re.compile(r"\b(?:due|deadline|sec(?:tion)?|use)\b|declar|affid|grace")
_BY_VALUES: Final = frozenset({"status", "kind", "owner"})
"""The fields for which a place is not guessed by its name alone."""
_MOST_CODES: Final = 12
SAY_KIND: Final = f"say 'kind: KIND' with {format_short_list(kind.value for kind in Kind)}"
_NEEDED: Final = {
    "number": ({"number", "registration_number"}, ""),
    "owner": ({"owner"}, ", add the table that has it, or say 'owner: NAME'"),
    "status": (
        {"status", "expires", "publication"},
        ", add the table that has it, or say 'status: registered' if all are (for applications, filed)",
    ),
}


def missing(places: SourceFields) -> Iterator[ImportIssue]:
    """The fields that every right needs and no place holds."""
    rest = f"; not used: {places.samples(places.unused, 30)}" if places.unused else ""
    are_granted = any(one.rows and all("registered" in row.fields for row in one.rows) for one in places.sheets)
    have_statuses = all(one.rows and all("status" in row.fields for row in one.rows) for one in places.sheets)
    shows_grants = "registered" in dict(places.hints.columns) or (
        Kind.TRADE_MARK not in map(places.kind, places.kinds)
        and any(
            "registered" in row.fields
            or "publication" in row.fields
            or (code_of(row.fields) and not places.hints.old_reading)
            for one in places.sheets
            for row in one.rows
        )
    )
    for field, (enough, otherwise) in _NEEDED.items():
        if field == "status" and (are_granted or shows_grants or have_statuses):
            continue
        if enough.isdisjoint((*places.fields, *dict(places.hints.columns))) and not getattr(places.hints, field, ""):
            likely = places.likely(field)
            where, rest = (f"; likely: {places.samples(likely)}", rest) if likely else (rest, "")
            places.fields.add(field)
            yield places.ask_for(f"no column holds the {field}{where}", field, likely, "" if likely else otherwise)


def doubts(places: SourceFields) -> Iterator[ImportIssue]:
    """What may change the reading. Version 0.2 asked none of it."""
    filled = {
        field for sheet in places.sheets for row in sheet.rows for part in (row.fields, *row.more) for field in part
    }
    empty = set(places.used.values()) - filled - ({"status"} if "state" in filled else set())
    rows = (row.fields for sheet in places.sheets if "status" in sheet.columns.values() for row in sheet.rows)
    has_gaps = places.hints.status and any("status" not in row and "state" not in row for row in rows)
    empty -= {"number"} if "registration_number" in filled else set()
    fields = (places.fields - empty - ({"status"} if has_gaps else set())) | dict(places.hints.columns).keys()
    yield from _expiry_by_values(places)
    fields |= places.choices.keys() & {"expires"}
    for field in (field for field in NAMES if field not in fields and (field != "number" or field in empty)):
        if likely := [name for name in places.likely(field) if not _agrees(places, field, places.unused[name])]:
            likely.sort(key=lambda name: not is_evident(places, field, name))  # a long list is cut off
            said = f"not read, but perhaps the {NOUNS.get(field, field)}: {places.samples(likely)}"
            point = places.ask_for(said, field, likely, or_ignore(likely))
            if field != "number":  # no record has one, so nothing could be read
                point = weigh(point, places, field, likely)
            texts = [text for name in likely for text in places.unused[name]]
            is_length = field == "extension" and not any(map(DATE.match, texts))
            settled_by = "expires" if is_length else "status" if field in NOUNS else ""
            is_vague = field in _BY_VALUES and not any(values_say(places, field, name) for name in likely)
            decides = field == "registered" and NO_STATE in dict(places.hints.statuses).values()
            if (settled_by in fields and not decides) or field == "licensee" or is_vague:
                del places.choices[field]
                if field not in NOUNS or field == "expires" or "registered" in map(field_at, likely):
                    yield point._replace(guess=(), stops=False)
            else:
                yield point._replace(guess=()) if field in filled else point  # a guess would replace what is read
    yield from _misplaced_conditions(places)
    yield from _missing_alternatives(places)
    yield from _further_numbers(places)
    yield from _further_grants(places)
    yield from doubts_about_owners(places)
    yield from _other_statuses(places)
    yield from _other_offices(places)
    yield from _misspelt_words(places)
    yield from _unnamed_kind_codes(places)
    yield from _unnamed_codes(places)
    yield from _codes_of_families(places)
    yield from _restorations(places)
    yield from _unnamed_dates(places)
    yield from _repeated_designs(places)
    cells = (owners_of(row) for sheet in places.sheets if not sheet.is_standard for row in sheet.rows)
    has_items = any(sum("owner" in part for part in row.more) > 1 for sheet in places.sheets for row in sheet.rows)
    yield from owner_points(dict.fromkeys(filter(None, cells)), places.hints, has_items=has_items)
    if places.kinds == {"mark"} and "kind" not in places.choices and (sign := sign_of_patents(places.sheets)):
        said = f"the rights may be no trade marks, since the file has {places.samples([sign])}"
        yield ImportIssue(said, SAY_KIND, stops=sign not in places.unused or is_evident(places, "patent", sign))


def _agrees(places: SourceFields, field: str, values: Sequence[str]) -> bool:
    """True if the place says what is read anyway."""
    if field == "status":
        said = state_for(Kind.TRADE_MARK, places.hints.status or "registered")
        return all(places.state(text) == said or (is_live(text) and said == "registered") for text in values)
    if field == "kind":
        return len(set(map(places.kind, (*values, *places.kinds)))) == 1
    return set(map(normalise_words, values)) <= {normalise_words(places.hints.owner), "0", "no", "false"}


def _further_numbers(places: SourceFields) -> Iterator[ImportIssue]:
    rows = (row.fields for sheet in places.sheets for row in sheet.rows)
    has_gaps = any(not row.get("number", row.get("registration_number", "")).strip("0") for row in rows)
    if has_gaps and "number" not in places.choices and (likely := places.likely("number")):
        said = f"some records have no number; not read: {places.samples(likely, 4)}"
        whole = [name for name in likely if "application" in words_of(name) and name not in places.gaps]
        guess = (("number", places.exact(whole[0])),) if len(whole) == 1 else ()
        yield ImportIssue(said, "name a better place for 'number' in 'columns'", guess, stops=False)


def _unnamed_codes(places: SourceFields) -> Iterator[ImportIssue]:
    """In any language, a status has few values, which repeat."""
    most = min(_MOST_CODES, sum(len(sheet.rows) for sheet in places.sheets) // 2)
    coded = [
        name
        for name, values in places.unused.items()
        if 1 < len(values) <= most and not (DATE.match(values[0]) or field_at(name))
        if not (OF_ANOTHER.search(words_of(name)) or re.search(OWNER, words_of(name)))
    ]
    if coded and {"status", "publication"}.isdisjoint(places.choices) and "status" not in places.fields:
        said = f"not read, but with few values, as a status has: {places.samples(coded, 6)}"
        yield ImportIssue(said, "name the status in 'columns' if it is there", stops=False)


def _unnamed_kind_codes(places: SourceFields) -> Iterator[ImportIssue]:
    """Under any heading, `A1` beside `B4` tells applications from grants."""
    kind_codes = [name for name, values in places.unused.items() if _KIND_CODES.fullmatch(" ".join(sorted(values)))]
    is_open = places.fields.isdisjoint(("status", "publication", "registered")) and "status" not in places.choices
    if kind_codes and is_open and Kind.TRADE_MARK not in map(places.kind, places.kinds):
        said = f"not read, but perhaps the kind code: {places.samples(kind_codes)}"
        point = places.ask_for(said, "publication", kind_codes, or_ignore(kind_codes))
        yield weigh(point, places, "publication", kind_codes)


def _codes_of_families(places: SourceFields) -> Iterator[ImportIssue]:
    """No WO application is granted, so a grant among its kind codes is that of another right."""
    rows = (row.fields for sheet in places.sheets for row in sheet.rows if "status" not in row.fields)
    several = (row for row in rows if row.get("number", "").startswith("WO") and len(row.get("publication", "")) > 3)
    if number := next((row["number"] for row in several if code_of(row) in {"B", "B2", "C"}), ""):
        names = places.of("publication")
        said = f"{truncate(number)} has the kind codes of its whole family in {places.samples(names)}"
        yield ImportIssue(said, f"name the right's own code as 'publication' in 'columns', or {say_ignore(names)}")


def _other_statuses(places: SourceFields) -> Iterator[ImportIssue]:
    """Another place is only named, unless it ends rights and the one that counts is a guess."""
    read = [name for name, field in places.used.items() if field == "status"]
    words = {word for name in read for word in places.values.get(name, ())}
    same = {places.state(word) or word for word in words}
    others = [
        name
        for name in (places.likely("status") if words else ())
        if any(map(places.state, values := places.unused[name]))
        if not all(word.isdecimal() or (places.state(word) or word) in same for word in values)
    ]
    if others:
        said = f"not read, but with other statuses than {truncate(read[0], 200)}: {places.samples(others, 4)}"
        is_guess = any("status" in dict(sheet.guessed) for sheet in places.sheets)
        own = (name for name in others if not re.search("(?i)/|prior|simple|group", name))
        ending = [name for name in own if any(is_ended(state_of(word, places.office)) for word in places.unused[name])]
        point = ImportIssue(said, "name the one that counts as 'status' in 'columns'", stops=is_guess)
        yield weigh(point, places, "status", ending)


def _other_offices(places: SourceFields) -> Iterator[ImportIssue]:
    """A firm's list has the rights of many registers. A code that is no country cannot be that of an owner."""
    for name, values in places.unused.items() if places.office and "office" not in places.fields else ():
        codes, words = {text for text in values if re.fullmatch("[A-Z]{2}", text)}, words_of(name)
        is_of_another = OF_ANOTHER.search(words) or re.search(f"{OWNER}|{_OTHER_COUNTRY}", words)
        is_list = any(name in sheet.repeating for sheet in places.sheets if sheet.is_xml)
        if places.office in codes and len(codes) > max(1, len(values) // 2) and not (is_of_another or is_list):
            said = f"not read, but perhaps the office of each right: {places.samples([name])}"
            point = places.ask_for(said, "office", [name], or_ignore([name]))
            yield point._replace(guess=(), stops=False)


def _restorations(places: SourceFields) -> Iterator[ImportIssue]:
    """Without a status, the date of an end would end a right that was restored."""
    dated = places.unused_dates()
    restored = [name for name in dated if re.search("(?:restor|reinstat|reviv)(?!.*(?:deadline|due))", words_of(name))]
    if restored and "ended" in places.fields and "status" not in places.fields:
        said = f"not read, but a right may live again after its end: {places.samples(restored)}"
        point = ImportIssue(said, f"add a column with the status, or {say_ignore(restored)}")
        yield weigh(point, places, "restored", restored)


def _unnamed_dates(places: SourceFields) -> Iterator[ImportIssue]:
    """A mark can expire after its status was written. Without a status, only the dates can end any right."""
    wanted = "expires" if Kind.TRADE_MARK in map(places.kind, places.kinds) else "filed"
    dated = places.unused_dates()
    enough = {"expires"} if wanted == "expires" else {"status", "expires", "filed"}
    named_already = places.likely("expires")
    dated = [name for name in dated if field_at(name) in {"", wanted} and name not in named_already]
    if dated and enough.isdisjoint((*places.used.values(), *places.choices.keys() - {"status"})):
        said = f"not read, but with dates that may show the term: {places.samples(dated, 6)}"
        yield ImportIssue(said, f"name '{wanted}' in 'columns' if it is there", stops=False)


def _expiry_by_values(places: SourceFields) -> Iterator[ImportIssue]:
    """In any language, expiry dates lie years ahead."""
    has_expiry = "expires" in places.fields or "expires" in dict(places.hints.columns)
    if has_expiry or Kind.TRADE_MARK not in map(places.kind, places.kinds):
        return
    names = places.likely("expires") or [one for one in places.unused_dates() if not _DEADLINE.search(words_of(one))]
    days = {name: [day for text in places.unused[name] if (day := _day(text, places.today))] for name in names}
    ahead = [name for name in names if any(day.year > places.today.year + 3 for day in days[name])]
    if len(ahead) == 1:
        said = f"not read, but perhaps the expiry date: {places.samples(ahead)}"
        point = places.ask_for(said, "expires", ahead, or_ignore(ahead))
        yield point._replace(stops=False)


def _day(text: str, today: date) -> date | None:
    for order in (DAY_FIRST, MONTH_FIRST):
        with suppress(InvalidField):
            return DateReader(order, today, is_stated=True).read("expires", text)
    return None


def _further_grants(places: SourceFields) -> Iterator[ImportIssue]:
    """Where the dates decide the state, some notices may have that of the grant in another place."""
    read = [name for name, field in places.used.items() if field == "registered"]
    decides = NO_STATE in dict(places.hints.statuses).values()
    if decides and read and places.gaps.issuperset(read) and (likely := places.likely("registered")):
        path = " | ".join(map(places.exact, (*read, *likely[:1])))
        said = f"not read, but perhaps a further date of grant: {places.samples(likely)}"
        remedy = f"say 'columns: {{registered: {quote_for_scenario(path)}}}'{or_ignore(likely)}"
        point = ImportIssue(said, remedy, () if likely[1:] else (("registered", path),), "further grant")
        yield weigh(point, places, "registered", likely)


def _repeated_designs(places: SourceFields) -> Iterator[ImportIssue]:
    """Several designs can share the number of their application."""
    rows = (row.fields for sheet in places.sheets if sheet.is_xml and not sheet.is_standard for row in sheet.rows)
    numbers = Counter((row.get("number"), row.get("registration_number")) for row in rows)
    shared = tuple(number for both, count in numbers.most_common(100) if count > 1 for number in both if number)
    longer = [
        name
        for name, values in places.unused.items()
        if sum(text.startswith(shared) and text not in shared for text in values) > 1
    ]
    if longer and Kind.DESIGN in map(places.kind, places.kinds):
        said = f"not read, but perhaps the number of each design: {places.samples(longer)}"
        yield places.ask_for(said, "number", longer, or_ignore(longer))._replace(stops=False)


def misnamed(places: SourceFields) -> Iterator[ImportIssue]:
    """The names in `columns` that fit no place, or several."""
    met = {path: list(dict.fromkeys(names)) for sheet in places.sheets for path, names in sheet.met.items()}
    names = [name for sheet in places.sheets for name in (*sheet.columns, *sheet.unused)]
    known = {
        normalise_words(name).replace(" ", "") for name in (*(names if places.hints.old_reading else places.used), *met)
    }
    for field, column in places.hints.columns:
        paths = alternatives(column)
        if not column.endswith("?") and known.isdisjoint(
            normalise_words(one).replace(" ", "") for one in (column, *paths)
        ):
            remedy = did_you_mean(column, names) or f"the columns are {places.samples(names, 30)}"
            yield ImportIssue(f"it has no column '{truncate(column, 200)}'", remedy)
        for path in (path for path in paths if met.get(path, [])[1:] and "*" not in path):
            said = f"'{truncate(path)}' fits several places: {places.samples(met[path])}"
            likely = [name for name in met[path] if name == path or field_at(name) == field]
            yield places.ask_for(said, field, likely, "; './' stands for the record")


def _misplaced_conditions(places: SourceFields) -> Iterator[ImportIssue]:
    """A condition without effect, or one that nothing meets, would change the reading in silence."""
    for path in (places.hints.records, *places.hints.ignore) if all(one.is_xml for one in places.sheets) else ():
        if any(map(_CONDITION.fullmatch, conditions_in(path))):
            yield ImportIssue(f"'{truncate(path, 200)}' has a condition", "only 'columns' can have one; take it away")
    for sheet, (field, column) in product(places.sheets, places.hints.columns):
        paths, conditions, name = alternatives(column), conditions_in(column), truncate(column, 200)
        met = [place for path in paths for place in sheet.met.get(path, ())]
        if not (conditions and met):
            continue
        if "0" in conditions or not all(map(_CONDITION.fullmatch, conditions)):
            yield ImportIssue(
                f"'{name}' has an unknown condition", "write [key=value], [1] for the first item, or [last]"
            )
        elif sheet.found.isdisjoint(paths) and not column.endswith("?"):
            said = f"nothing meets the condition of '{name}': {places.samples(met)}"
            yield ImportIssue(said, "correct it, or write '?' after the path if the files may lack it")
        elif field == "owner" and (paths[1:] or any("=" not in one for one in conditions)):
            said = f"'{name}' may leave out other items of its list"
            yield ImportIssue(said, "take the condition away if they are co-owners", stops=False)


def _missing_alternatives(places: SourceFields) -> Iterator[ImportIssue]:
    """After a slip in `Buyr | Seller`, the seller would count."""
    found = {
        *map(normalise_words, places.used),
        *(normalise_words(path) for sheet in places.sheets for path in sheet.found),
    }
    headings = [name for sheet in places.sheets if not sheet.is_xml for name in sheet.unused if name in places.unused]
    for _, column in places.hints.columns:
        first, *others = alternatives(column)
        if (
            normalise_words(first) not in found
            and not found.isdisjoint(map(normalise_words, others))
            and not column.endswith("?")
        ):
            similar = did_you_mean(first, headings)
            said = f"nothing stands at '{truncate(first, 200)}', so its alternative counts"
            yield ImportIssue(said, similar or "check its spelling, or write '?' at the end", stops=bool(similar))


def _misspelt_words(places: SourceFields) -> Iterator[ImportIssue]:
    """After a slip in a key of `statuses` or `kinds`, the usual meaning of the word would count."""
    for field, key in (("status", "statuses"), ("kind", "kinds")):
        words = [word for name in places.of(field) for word in places.values.get(name, ())]
        said = {normalise_words(word): word for word, _ in getattr(places.hints, key)}
        others = [word for word in words if normalise_words(word) not in said and not re.search(r"\d", word)]
        for word in (word for one, word in said.items() if one not in map(normalise_words, words)):
            if similar := did_you_mean(word, others):
                yield ImportIssue(f"no record has '{truncate(word)}' of '{key}'", similar, stops=False)
