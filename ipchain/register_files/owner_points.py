"""What the texts of a register's owners leave open: where one name ends, and whether it is a name."""

import re
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from itertools import combinations, filterfalse, islice, product
from typing import Final, NamedTuple

from ipchain.problems import truncate
from ipchain.register_files.columns import normalise_words
from ipchain.register_files.parties import (
    BARE_SEMICOLON,
    NO_SEPARATOR,
    has_address,
    has_legal_form,
    is_one_word,
    is_whole,
    listings_in,
    may_be_one_person,
    owners_in,
    split_at,
    without_address,
)
from ipchain.register_files.records import AND, MOST_PARTIES, TAKE, Hints, ImportIssue, Names, Row
from ipchain.register_files.tables import quote_for_scenario

_AND_OTHERS: Final = re.compile(r"(?i) (?:et\.? al\.?|and others|y otr[oa]s?|e outr[oa]s?|[他외] ?\d*[名명]?)$")
_NO_NAME: Final = re.compile(
    r"(?i)(?:unknown|unassigned|individuals?|not (?:available|given))(?: \(.*)?|\W+|.* (?:等|& others)"
)
_ANY_SHARE: Final = re.compile(r"\(?\d[\d.,]{0,5} ?%\)?")
_TAX_NUMBER: Final = re.compile(r"^\d{9,14} +(?=\S)")
"""The number that names a Canadian company is shorter."""
_OPEN_BRACKET: Final = re.compile(r" ?\([^()\uff09]{0,200}$")
ASSIGNED_ON: Final = re.compile(r" \(\d{4}-\d\d-\d\d\)$")
_OFTEN_IN_NAMES: Final = frozenset((",", "\uff0c", "\u3001", "&", "-", "and", "y", "e", "und", "et"))
_RARELY_IN_NAMES: Final = frozenset("/+")
_OF_AN_ORGANISATION: Final = re.compile(
    r"(?i)\b(?:of|for|the|and)\b|[&\d]|univ|institu|acad|cent(?:er|r)|colleg|group|grupo|compa|soci|na[ct]ional|tech"
    r"|research|develop|holding|servic|system|industr"
)
_CONJUNCTION: Final = re.compile(" (and|&|y|und|et) ", re.IGNORECASE)
_ODD_SEPARATOR: Final = re.compile(r" - (?:&|and) - | ,(?=\w{3,} \w)")
"""As in `Aurora - & - Drumil` and `Aurora ,Ann Kelvor`."""
_NEVER_CUT: Final = re.compile(r"[\u4e00-\u9fff()\uff08\uff09]{2,}|[\uac00-\ud7a3]{3}|.*산학협력단")
"""Chinese and Korean names, which have no comma."""
_KOREAN_FORM: Final = re.compile("주식회사|산학협력단|(?:재단|사단|학교)법인")
_SHORT: Final = {
    "incorporated": "inc", "corporation": "corp", "company": "co", "limited": "ltd", "aktiengesellschaft": "ag",
    "university": "univ", "institute": "inst",
}  # fmt: skip
_NOT_LATIN: Final = re.compile("[\u0370-\u1dff\u2e80-\uffef]")
_FIRST_CJK: Final = "\u2e80"
_SEVERAL: Final = "this may be one owner or several"
_SPELLINGS: Final = "one owner may stand here in two spellings"


class Doubt(NamedTuple):
    """Why the owners of a record are unclear, and who they may be."""

    why: str
    guess: Names = ()


def owners_of(row: Row) -> str:
    """The owners of a row, with `AND` between them."""
    return AND.join(
        part["owner"]
        for part in (row.fields, *row.more)
        if "owner" in part and part.get("role", "owner") in {"owner", "applicant"}
    )


def owner_points(cells: Collection[str], hints: Hints, *, has_items: bool = False) -> Iterator[ImportIssue]:
    """A point stops the import only if its cells are clear and frequent."""
    every = [tuple(name for one in cell.split(AND) for name in owners_in(one)) for cell in cells]
    lists = [one for one in every if one[1:]]
    names = dict.fromkeys(name for one in every for name in one)
    with_address = [name for name in names if has_address(name)]
    has_addresses = len(with_address) * 2 > len(names)
    if has_addresses and hints.owner_address is None:
        said = f"the name '{truncate(with_address[0], 100)}' seems to have an address"
        remedy = "say 'owner_address: yes' to leave it out, or else 'owner_address: no'"
        stops = len(set(map(without_address, with_address))) < len(with_address)
        yield ImportIssue(said, remedy, stops=stops, likely=Hints(owner_address=True))
    if hints.owner_address or has_addresses:
        names = dict.fromkeys(map(without_address, names))
    if not (hints.owner_separator or hints.owners or hints.unclear_owners == TAKE):
        exceptions = max(1, len(cells) // 200) if len(cells) > 20 else 0
        yield from _several_as_one(names, rare=max(len(lists), exceptions))
        yield from _one_as_several(lists, {one[0] for one in every if len(one) == 1}, has_items=has_items)


def _several_as_one(names: Collection[str], rare: int) -> Iterator[ImportIssue]:
    separator, sure, possible = listings_in(names)[0]
    if found := [*sure, *possible]:
        said = f"'{truncate(found[0], 100)}' is one owner so far, but may be several"
        said += f", and so may {len(found) - 1:,} more" if found[1:] else ""
        remedy = f"say 'owner_separator: {quote_for_scenario(separator)}' if that stands between several (legal forms stay whole)"
        usual = NO_SEPARATOR if separator in {";", "|"} else '";"'
        otherwise = "settle each text in 'owners'" if sure else f"'owner_separator: {usual}'"
        likely = Hints(owner_separator=separator) if len(sure) > rare else None
        yield ImportIssue(said, f"{remedy}, or else {otherwise}", stops=bool(likely), likely=likely)


def _one_as_several(lists: Sequence[Names], alone: set[str], *, has_items: bool) -> Iterator[ImportIssue]:
    # Too few sole owners do not show that `Aurora; Drumil` is one person.
    persons = _cut_persons(lists, alone) if len(alone) > 5 and not has_items else []
    for found, doubt, remedy, likely in (
        (
            persons,
            "a surname and given names",
            f"say 'owner_separator: {NO_SEPARATOR}', '{BARE_SEMICOLON}' or a text",
            None,
        ),
        (
            list(filter(_repeats_a_name, lists)),
            "spellings of one name",
            "name a place that has each owner once, or say 'owner_separator: \";\"' and settle each text in 'owners'",
            Hints(owner_separator=";"),
        ),
    ):
        if _are_frequent(found, lists):
            said = f"the co-owners {' and '.join(repr(truncate(name)) for name in found[0][:6])} may be {doubt}"
            said += f", as in {len(found) - 1:,} more lists"
            yield ImportIssue(
                said, f"{remedy}; 'unclear_owners: {TAKE}' takes them as different parties", likely=likely
            )


def unclear_owners_point(count: int) -> ImportIssue:
    """The ways to answer for many texts at once."""
    remedy = f"--write-mapping lists them to correct, and 'unclear_owners: {TAKE}' takes them as they are printed"
    return ImportIssue(f"unclear texts of owners: {count:,}", remedy, stops=False)


def evident_doubt(texts: Names, owners: Names) -> Doubt | None:
    """The doubt that needs no other record: `owners` are what was read from `texts`."""
    if any(_AND_OTHERS.search(name[-12:]) for name in owners):
        return Doubt("not all owners are named")
    days = {text: found[0] for text in texts if (found := ASSIGNED_ON.search(text[-13:]))} if owners[1:] else {}
    if len(set(days.values())) > 1:
        last = max(days.values())
        newest = tuple(text.removesuffix(last) for text, day in days.items() if day == last)
        return Doubt("those with an earlier date may be former owners", newest)
    return None


def doubts_in(
    every: Collection[Names], hints: Hints, cut: Collection[Names], *, has_items: bool
) -> Iterator[tuple[Names, Doubt]]:
    """The unclear ones among the owners of all records.

    Only a separator stood between the names of a list that was `cut`. A file that `has_items` has a place for each.
    """
    lists, alone = [one for one in every if one[1:]], {one[0] for one in every if not one[1:]}
    confirmed = {name for _, names in hints.owners for name in names}
    names = dict.fromkeys(name for one in every for name in one if name not in confirmed)
    if hints.owner_address is False:
        names = dict.fromkeys(filterfalse(has_address, names))
    several = _several_in(names, hints, has_lists=bool(lists))
    persons, known = set(_cut_persons(lists, alone)), alone | confirmed
    spellings, scripts = {one for one in lists if _distinct_parties(one) != one}, set(filter(_has_two_scripts, lists))
    if _are_frequent(spellings, lists):  # then the other lists have spellings too, which differ more
        spellings = set(lists)
    elif not has_items or len(scripts) > max(1, len(lists) // 4):
        spellings |= scripts
    for one in every:
        if any(_NO_NAME.fullmatch(name) and name not in confirmed for name in one):
            yield one, Doubt("this may be no name")
        elif any(_is_garbled(name) and name not in confirmed for name in one):
            yield one, Doubt("a change of encoding may have damaged the name", tuple(map(_decoded_again, one)))
        elif any(_OPEN_BRACKET.search(name) and name not in confirmed for name in one):
            yield one, Doubt("the name may be cut off", tuple(_OPEN_BRACKET.sub("", name) for name in one))
        elif any(name in several for name in one):
            yield one, Doubt(_SEVERAL, tuple(part for name in one for part in several.get(name, (name,))))
        elif any(_ANY_SHARE.search(name) and name not in confirmed for name in one):
            yield one, Doubt("a share may be left in the name", tuple(_ANY_SHARE.sub("", name).strip() for name in one))
        elif any(_TAX_NUMBER.match(name) and name not in confirmed for name in one):
            yield one, Doubt("a number may be left in the name", tuple(_TAX_NUMBER.sub("", name) for name in one))
        elif hints.owner_address and any(_may_have_an_address(name) for name in one if name not in confirmed):
            yield one, Doubt("an address may be left in the name", tuple(re.split(r",| ?\(", name)[0] for name in one))
        elif one in spellings:
            yield one, Doubt(_SPELLINGS, _distinct_parties(one))
        elif one in cut and (one in persons or not _are_separate_names(one, hints.owner_separator, known)):
            yield one, Doubt(_SEVERAL, one)


def _is_garbled(name: str) -> bool:
    """Control characters show the wrong encoding, and so does a text that is itself UTF-8, such as `MÃ¼ller`."""
    may_be_utf8 = re.search("[Â-ÅÎ-Ñâ-í]", name)  # the usual first bytes; `CAFÉ®` is UTF-8 by chance
    return bool(re.search("[\x80-\x9f]", name) or (may_be_utf8 and _decoded_again(name) != name))


def _decoded_again(name: str) -> str:
    for encoding in ("windows-1252", "latin-1"):
        with suppress(UnicodeError):
            return name.encode(encoding).decode()
    return name


def _several_in(names: Collection[str], hints: Hints, *, has_lists: bool) -> dict[str, list[str]]:
    """The parts of each name that may be a list. A sign that separates some owners of the file may separate others."""
    several: dict[str, list[str]] = {}
    if (separator := hints.owner_separator) == NO_SEPARATOR:
        return several
    if not has_lists and _has_only_spaces_between(names):
        several |= {name: [name] for name in names if _KOREAN_FORM.sub("", name).split()[1:]}
    if not has_lists or separator.casefold() in _OFTEN_IN_NAMES:
        several.update(_joined_persons(names))
    if not hints.owner_address:
        several.update(_with_another_owner(names))
    for sign, sure, possible in reversed(listings_in(names)):
        is_usual = len(sure) > 2 if separator or has_lists else bool(sure or possible[2:])
        several |= {name: split_at(sign, name) for name in (*sure, *(possible if is_usual else ()))}
    return {name: parts for name in names if (parts := _ODD_SEPARATOR.split(name))[1:]} | several


def _with_another_owner(names: Collection[str]) -> Iterator[tuple[str, list[str]]]:
    """The names that begin with another owner of the file."""
    for name, sign in product(names, (",", "/", ". ")):
        parts = split_at(sign, name) if sign in name else []
        if parts[1:] and parts[0] in names and not is_one_word(parts[0]):
            yield name, parts


def _joined_persons(names: Collection[str]) -> Iterator[tuple[str, list[str]]]:
    for name in names:
        parts = split_at(word[1], name) if (word := _CONJUNCTION.search(name)) else []
        if parts[1:] and all(map(_may_be_a_person, parts)):
            yield name, parts


def _has_only_spaces_between(names: Collection[str]) -> bool:
    """True if many names are another name of the file, a space and a whole name."""

    def is_two(name: str) -> bool:
        cuts = ((name[:at], name[at + 1 :]) for at, sign in enumerate(name[:200]) if sign == " ")
        # `Blue River` beside `Blue River Foods Ltd` shows nothing.
        ends = ((one, other) for one, other in cuts if is_whole(one, () if one.isascii() else names))
        return any((one in names or other in names) and is_whole(other, names) for one, other in ends)

    sample = list(islice(names, 1_000))
    return sum(map(is_two, sample)) > max(2, len(sample) // 10)


def _are_separate_names(parts: Names, separator: str, known: Collection[str]) -> bool:
    """True if no two are likely to be pieces of one name."""
    if separator.casefold() not in _OFTEN_IN_NAMES:
        return separator not in _RARELY_IN_NAMES or all(part in known or not is_one_word(part) for part in parts)
    are_whole = all(is_whole(part, known) or _NEVER_CUT.fullmatch(part) for part in parts)
    return are_whole or all(map(_may_be_a_person, parts))


def _may_have_an_address(name: str) -> bool:
    parts = split_at(",", name)
    has_town = len(parts) > 1 and not is_one_word(parts[0]) and not is_whole(name)
    return has_town or re.search(r"\([^()]{0,60}[a-z]\)$", name) is not None


def _may_be_a_person(name: str) -> bool:
    is_short = 0 < name.count(" ") < 5 and name < _FIRST_CJK
    return is_short and not (has_legal_form(name) or is_whole(name) or _OF_AN_ORGANISATION.search(name))


def _cut_persons(lists: Sequence[Names], alone: set[str]) -> list[Names]:
    are_long = sum(map(is_one_word, alone)) * 5 < len(alone)
    return [one for one in lists if are_long and may_be_one_person(one) and alone.isdisjoint(one[:2])]


def _words(name: str) -> frozenset[str]:
    """The JPO adds a name in Latin letters to a Japanese one, and puts substitutes for rare signs between triangles."""
    if name >= _FIRST_CJK and re.search("[\u3041-\u30ff]", name):
        name = re.sub(r"▲\w{1,4}▼|[ -~\uff01-\uff5e\u3000]{1,200}$", "", name)
    return frozenset(_SHORT.get(word, word) for word in normalise_words(name).split()) - {
        "the",
        "of",
        "and",
        "und",
        "et",
    }


def _repeats_a_name(names: Names) -> bool:
    return len(set(map(_words, names))) < len(set(names))


def _distinct_parties(names: Names) -> Names:
    """The last spelling of each."""
    words = [_forms_and_words(name) for name in names[:MOST_PARTIES]]
    repeated = {first for (first, one), (_, other) in combinations(enumerate(words), 2) if _are_alike(one, other)}
    return tuple(name for at, name in enumerate(names) if at not in repeated)


def _forms_and_words(name: str) -> tuple[frozenset[str], list[str]]:
    words = _words(name)
    return (forms := frozenset(filter(has_legal_form, words))), sorted(words - forms)


def _are_alike(one: tuple[frozenset[str], list[str]], other: tuple[frozenset[str], list[str]]) -> bool:
    """True if one name only leaves out the legal form, shortens a company's words, or swaps letters."""
    (forms, words), (other_forms, other_words) = one, other
    if len(words) != len(other_words) or (forms and other_forms and forms != other_forms):
        return False
    may_shorten = bool(forms and other_forms) and len(words) > 1  # `Paul` is not `Paula`
    return all(
        a == b
        or (
            may_shorten
            and a.isalpha()
            and b.isalpha()
            and (a.startswith(b) or b.startswith(a))
            and min(len(a), len(b)) > 2
        )
        or (len(a) == len(b) > 9 and a.isalpha() and sorted(a) == sorted(b))
        for a, b in zip(words, other_words, strict=True)
    )


def _has_two_scripts(names: Names) -> bool:
    return len({_NOT_LATIN.search(name) is None for name in names}) > 1


def _are_frequent(found: Collection[Names], lists: Collection[Names]) -> bool:
    return len(found) > max(2, len(lists) // 4)
