"""Find ambiguities in the owners' names of a register: where one name ends, and whether a text is a name at all.

`find_owner_text_issues` raises issues about a whole column. `find_ambiguity_in_record` and
`find_ambiguities_across_records` find the single records whose owners are unclear. `owner_places` deals with columns
that are not read.
"""

import re
from collections.abc import Collection, Iterator, Sequence
from itertools import combinations, filterfalse, islice, product
from typing import Final, NamedTuple

from ipchain.problems import truncate
from ipchain.register_files.columns import normalise_words
from ipchain.register_files.garbled_names import is_decoded_wrongly, repair_encoding
from ipchain.register_files.parties import (
    BARE_SEMICOLON,
    NO_SEPARATOR,
    has_address,
    has_legal_form,
    is_complete_name,
    is_one_word,
    may_be_one_person,
    rank_separators,
    split_names,
    split_owner_text,
    strip_address,
)
from ipchain.register_files.records import (
    MAX_PARTIES,
    TAKE,
    VALUE_SEPARATOR,
    Hints,
    ImportIssue,
    Names,
    RegisterRow,
)
from ipchain.register_files.tables import quote_for_scenario

_AND_OTHERS: Final = re.compile(r"(?i) (?:et\.? al\.?|and others|y otr[oa]s?|e outr[oa]s?|[他외] ?\d*[名명]?)$")
_PLACEHOLDER_NAME: Final = re.compile(
    r"(?i)(?:unknown|tb[acd]|unassigned|individuals?|not (?:available|given))(?: \(.*)?|\W+|.* (?:等|& others)"
)
_ANY_SHARE: Final = re.compile(r"\(?(?<![\d.,])\d\d?(?:[.,]\d{1,4})? ?%\)?")
"""A share below 100 %. The whole stands in names, such as `Juice 100%`."""
_TAX_NUMBER: Final = re.compile(r"^\d{9,14} +(?=\S)")
"""A tax number before the name. The number in the name of a Canadian numbered company is shorter."""
_OPEN_BRACKET: Final = re.compile(r" ?\([^()\uff09]{0,200}$")
ASSIGNMENT_DATE_SUFFIX: Final = re.compile(r" \(\d{4}-\d\d-\d\d\)$")
_OFTEN_IN_NAMES: Final = frozenset((",", "\uff0c", "\u3001", "&", "-", "and", "y", "e", "und", "et"))
_RARELY_IN_NAMES: Final = frozenset("/+")
_ORGANISATION_WORD: Final = re.compile(
    r"(?i)\b(?:of|for|the|and)\b|[&\d]|univ|institu|acad|cent(?:er|r)|colleg|group|grupo|compa|soci|na[ct]ional|tech"
    r"|research|develop|holding|servic|system|industr"
)
_CONJUNCTION: Final = re.compile(" (and|&|y|und|et) ", re.IGNORECASE)
_ODD_SEPARATOR: Final = re.compile(r" - (?:&|and) - | ,(?=\w{3,} \w)")
"""As in `Aurora - & - Drumil` and `Aurora ,Ann Kelvor`."""
_INDIVISIBLE_NAME: Final = re.compile(r"[\u4e00-\u9fff()\uff08\uff09]{2,}|[\uac00-\ud7a3]{3}|.*산학협력단")
"""Chinese and Korean names, which never contain a comma."""
_KOREAN_FORM: Final = re.compile("주식회사|산학협력단|(?:재단|사단|학교)법인")
_ABBREVIATIONS: Final = {
    "incorporated": "inc", "corporation": "corp", "company": "co", "limited": "ltd", "aktiengesellschaft": "ag",
    "university": "univ", "institute": "inst",
}  # fmt: skip
_NOT_LATIN: Final = re.compile("[\u0370-\u1dff\u2e80-\uffef]")
_FIRST_CJK: Final = "\u2e80"
_MAY_BE_SEVERAL: Final = "this may be one owner or several"
_MAY_BE_TWO_SPELLINGS: Final = "one owner may appear in two spellings"


class OwnerAmbiguity(NamedTuple):
    """Why the owners of a record are unclear, and a guess at who they are."""

    reason: str
    likely_owners: Names = ()


def join_row_owners(row: RegisterRow) -> str:
    """Return the owners and applicants of a row, joined by `VALUE_SEPARATOR`."""
    return VALUE_SEPARATOR.join(
        part["owner"]
        for part in (row.fields, *row.subrecords)
        if "owner" in part and part.get("role", "owner") in {"owner", "applicant"}
    )


def find_owner_text_issues(cells: Collection[str], hints: Hints, *, has_items: bool = False) -> Iterator[ImportIssue]:
    """Yield issues about a column of owners as a whole: addresses in the names, and a doubtful separator.

    An issue stops the import only if many cells show it clearly. `has_items` means that each owner has its own element.
    """
    owner_lists = [
        tuple(name for text in cell.split(VALUE_SEPARATOR) for name in split_owner_text(text)) for cell in cells
    ]
    co_owner_lists = [owners for owners in owner_lists if len(owners) > 1]
    names = dict.fromkeys(name for owners in owner_lists for name in owners)

    names_with_address = [name for name in names if has_address(name)]
    most_have_address = len(names_with_address) * 2 > len(names)
    if most_have_address and hints.owner_address is None:
        message = f"the name '{truncate(names_with_address[0], 100)}' seems to have an address"
        remedy = "set 'owner_address: yes' to leave it out, or else 'owner_address: no'"
        has_owner_with_two_addresses = len(set(map(strip_address, names_with_address))) < len(names_with_address)
        yield ImportIssue(
            message, remedy, is_blocking=has_owner_with_two_addresses, likely_hints=Hints(owner_address=True)
        )
    if hints.owner_address or most_have_address:
        names = dict.fromkeys(map(strip_address, names))

    if hints.owner_separator or hints.owners or hints.unclear_owners == TAKE:
        return
    exceptions = max(1, len(cells) // 200) if len(cells) > 20 else 0
    yield from _check_unsplit_lists(names, max_tolerated=max(len(co_owner_lists), exceptions))
    sole_owners = {owners[0] for owners in owner_lists if len(owners) == 1}
    yield from _check_false_co_owners(co_owner_lists, sole_owners, has_items=has_items)


def _check_unsplit_lists(names: Collection[str], max_tolerated: int) -> Iterator[ImportIssue]:
    """Report texts that are read as one owner but may be several. More than `max_tolerated` clear ones stop."""
    separator, clear_lists, possible_lists = rank_separators(names)[0]
    suspects = [*clear_lists, *possible_lists]
    if not suspects:
        return

    message = f"'{truncate(suspects[0], 100)}' is one owner so far, but may be several"
    if len(suspects) > 1:
        message += f", and so may {len(suspects) - 1:,} more"
    quoted_separator = quote_for_scenario(separator)
    remedy = f"set 'owner_separator: {quoted_separator}' if that separates several (legal forms stay whole)"
    other_separator = NO_SEPARATOR if separator in {";", "|"} else '";"'
    alternative = "settle each text in 'owners'" if clear_lists else f"'owner_separator: {other_separator}'"
    likely = Hints(owner_separator=separator) if len(clear_lists) > max_tolerated else None
    yield ImportIssue(message, f"{remedy}, or else {alternative}", is_blocking=bool(likely), likely_hints=likely)


def _check_false_co_owners(
    co_owner_lists: Sequence[Names], sole_owners: set[str], *, has_items: bool
) -> Iterator[ImportIssue]:
    """Report lists of co-owners that may really be one party, if they are frequent."""
    # It takes several sole owners to show that `Aurora; Drumil` is one person.
    if len(sole_owners) > 5 and not has_items:
        split_persons = _find_split_persons(co_owner_lists, sole_owners)
        if _are_frequent(split_persons, co_owner_lists):
            remedy = f"set 'owner_separator: {NO_SEPARATOR}', '{BARE_SEMICOLON}' or a text"
            yield _build_co_owner_issue(split_persons, "a surname and given names", remedy)

    lists_with_repeats = list(filter(_repeats_a_name, co_owner_lists))
    if _are_frequent(lists_with_repeats, co_owner_lists):
        remedy = (
            "name a column that has each owner once, or set 'owner_separator: \";\"' and settle each text in 'owners'"
        )
        yield _build_co_owner_issue(lists_with_repeats, "spellings of one name", remedy, Hints(owner_separator=";"))


def _build_co_owner_issue(
    suspects: Sequence[Names], suspicion: str, remedy: str, likely: Hints | None = None
) -> ImportIssue:
    example = " and ".join(repr(truncate(name)) for name in suspects[0][:6])
    message = f"the co-owners {example} may be {suspicion}, as in {len(suspects) - 1:,} more lists"
    return ImportIssue(
        message, f"{remedy}; 'unclear_owners: {TAKE}' takes them as different parties", likely_hints=likely
    )


def build_unclear_owners_issue(count: int) -> ImportIssue:
    """Build the note that tells the user how to resolve many unclear texts at once."""
    remedy = f"--write-mapping lists them to correct, and 'unclear_owners: {TAKE}' takes them as they are printed"
    return ImportIssue(f"unclear texts of owners: {count:,}", remedy, is_blocking=False)


def find_ambiguity_in_record(texts: Names, owners: Names) -> OwnerAmbiguity | None:
    """Find an ambiguity that one record shows on its own, or None. `owners` are the names read from `texts`."""
    if any(_AND_OTHERS.search(name[-12:]) for name in owners):
        return OwnerAmbiguity("not all owners are named")
    if len(owners) < 2:
        return None

    date_by_text = {}
    for text in texts:
        if date_suffix := ASSIGNMENT_DATE_SUFFIX.search(text[-13:]):
            date_by_text[text] = date_suffix[0]
    if len(set(date_by_text.values())) < 2:
        return None
    latest_date = max(date_by_text.values())
    latest_owners = tuple(text.removesuffix(latest_date) for text, day in date_by_text.items() if day == latest_date)
    return OwnerAmbiguity("those with an earlier date may be former owners", latest_owners)


def find_ambiguities_across_records(
    owner_lists: Collection[Names], hints: Hints, split_lists: Collection[Names], *, has_items: bool
) -> Iterator[tuple[Names, OwnerAmbiguity]]:
    """Compare the owners of all records, and yield the unclear ones with their ambiguity.

    `split_lists` are those that came from splitting one text at a separator. `has_items` means that the file has an
    element for each owner.
    """
    co_owner_lists = [owners for owners in owner_lists if len(owners) > 1]
    sole_owners = {owners[0] for owners in owner_lists if len(owners) <= 1}
    confirmed_names = {name for _, names in hints.owners for name in names}
    known_names = sole_owners | confirmed_names

    names = dict.fromkeys(name for owners in owner_lists for name in owners if name not in confirmed_names)
    if hints.owner_address is False:
        names = dict.fromkeys(filterfalse(has_address, names))
    possible_lists = _find_possible_lists(names, hints, has_lists=bool(co_owner_lists))
    split_persons = set(_find_split_persons(co_owner_lists, sole_owners))
    lists_with_variants = _find_spelling_variants(co_owner_lists, has_items=has_items)

    def find_doubt(owners: Names) -> OwnerAmbiguity | None:
        unconfirmed = [name for name in owners if name not in confirmed_names]
        if any(map(_PLACEHOLDER_NAME.fullmatch, unconfirmed)):
            return OwnerAmbiguity("this may not be a name")
        if any(map(is_decoded_wrongly, unconfirmed)):
            return OwnerAmbiguity("a change of encoding may have damaged the name", tuple(map(repair_encoding, owners)))
        if any(map(_OPEN_BRACKET.search, unconfirmed)):
            return OwnerAmbiguity("the name may be cut off", tuple(_OPEN_BRACKET.sub("", name) for name in owners))
        if any(name in possible_lists for name in owners):
            return OwnerAmbiguity(
                _MAY_BE_SEVERAL, tuple(part for name in owners for part in possible_lists.get(name, (name,)))
            )
        if any(map(_ANY_SHARE.search, unconfirmed)):
            return OwnerAmbiguity(
                "a share may be left in the name", tuple(_ANY_SHARE.sub("", name).strip() for name in owners)
            )
        if any(map(_TAX_NUMBER.match, unconfirmed)):
            return OwnerAmbiguity(
                "a number may be left in the name", tuple(_TAX_NUMBER.sub("", name) for name in owners)
            )
        if hints.owner_address and any(map(_may_have_an_address, unconfirmed)):
            return OwnerAmbiguity(
                "an address may be left in the name", tuple(re.split(r",| ?\(", name)[0] for name in owners)
            )
        if owners in lists_with_variants:
            return OwnerAmbiguity(_MAY_BE_TWO_SPELLINGS, _drop_repeated_parties(owners))
        if owners not in split_lists:
            return None
        # A single list shows no habit of the file, so it counts only for a user who asks for refusals.
        is_split_person = owners in split_persons and (len(split_persons) > 1 or hints.unclear_owners)
        if is_split_person or not _are_separate_names(owners, hints.owner_separator, known_names):
            return OwnerAmbiguity(_MAY_BE_SEVERAL, owners)
        return None

    for owners in owner_lists:
        if doubt := find_doubt(owners):
            yield owners, doubt


def _find_spelling_variants(co_owner_lists: Sequence[Names], *, has_items: bool) -> set[Names]:
    """Find the lists that may name one party twice, in two spellings or two scripts."""
    with_variants = {owners for owners in co_owner_lists if _drop_repeated_parties(owners) != owners}
    if _are_frequent(with_variants, co_owner_lists):  # then the other lists have variants too, which differ more
        return set(co_owner_lists)

    with_two_scripts = set(filter(_has_two_scripts, co_owner_lists))
    if not has_items or len(with_two_scripts) > max(1, len(co_owner_lists) // 4):
        return with_variants | with_two_scripts
    return with_variants


def _find_possible_lists(names: Collection[str], hints: Hints, *, has_lists: bool) -> dict[str, list[str]]:
    """Map each name that may be a list of owners to its parts.

    A separator that clearly divides some names of the file may divide others too.
    """
    separator = hints.owner_separator
    if separator == NO_SEPARATOR:
        return {}

    parts_by_name: dict[str, list[str]] = {}  # a later rule overrides an earlier one
    for name in names:
        parts = _ODD_SEPARATOR.split(name)
        if len(parts) > 1:
            parts_by_name[name] = parts
    if not has_lists and _are_separated_by_spaces(names):
        parts_by_name |= {name: [name] for name in names if len(_KOREAN_FORM.sub("", name).split()) > 1}
    if not has_lists or separator.casefold() in _OFTEN_IN_NAMES:
        parts_by_name.update(_split_joined_persons(names))
    if not hints.owner_address:
        parts_by_name.update(_split_after_known_owner(names))

    for candidate, clear_lists, possible_lists in reversed(rank_separators(names)):
        if separator or has_lists:
            is_usual_separator = len(clear_lists) > 2
        else:
            is_usual_separator = bool(clear_lists) or len(possible_lists) > 2
        suspects = [*clear_lists, *possible_lists] if is_usual_separator else clear_lists
        parts_by_name |= {name: split_names(candidate, name) for name in suspects}
    return parts_by_name


def _split_after_known_owner(names: Collection[str]) -> Iterator[tuple[str, list[str]]]:
    """Yield each name that begins with another owner of the file, with its parts."""
    for name, separator in product(names, (",", "/", ". ")):
        parts = split_names(separator, name) if separator in name else []
        if len(parts) > 1 and parts[0] in names and not is_one_word(parts[0]):
            yield name, parts


def _split_joined_persons(names: Collection[str]) -> Iterator[tuple[str, list[str]]]:
    """Yield each name that may be several persons joined by a conjunction, with its parts."""
    for name in names:
        if conjunction := _CONJUNCTION.search(name):
            parts = split_names(conjunction[1], name)
            if len(parts) > 1 and all(map(_may_be_a_person, parts)):
                yield name, parts


def _are_separated_by_spaces(names: Collection[str]) -> bool:
    """Return whether many names consist of two complete names, one of them known, with only a space between them."""

    def is_two_names(name: str) -> bool:
        for index, character in enumerate(name[:200]):
            if character != " ":
                continue
            head = name[:index]
            tail = name[index + 1 :]
            # `Blue River` beside `Blue River Foods Ltd` proves nothing.
            is_head_complete = is_complete_name(head, () if head.isascii() else names)
            if is_head_complete and (head in names or tail in names) and is_complete_name(tail, names):
                return True
        return False

    sample = list(islice(names, 1_000))
    return sum(map(is_two_names, sample)) > max(2, len(sample) // 10)


def _are_separate_names(parts: Names, separator: str, known_names: Collection[str]) -> bool:
    """Return whether the parts are likely to be separate names, and not pieces of a name that has the separator."""
    if separator.casefold() in _OFTEN_IN_NAMES:
        are_complete = all(is_complete_name(part, known_names) or _INDIVISIBLE_NAME.fullmatch(part) for part in parts)
        return are_complete or all(map(_may_be_a_person, parts))
    if separator in _RARELY_IN_NAMES:
        return all(part in known_names or not is_one_word(part) for part in parts)
    return True


def _may_have_an_address(name: str) -> bool:
    parts = split_names(",", name)
    has_town = len(parts) > 1 and not is_one_word(parts[0]) and not is_complete_name(name)
    return has_town or re.search(r"\([^()]{0,60}[a-z]\)$", name) is not None


def _may_be_a_person(name: str) -> bool:
    is_short = 0 < name.count(" ") < 5 and name < _FIRST_CJK
    return is_short and not (has_legal_form(name) or is_complete_name(name) or _ORGANISATION_WORD.search(name))


def _find_split_persons(co_owner_lists: Sequence[Names], sole_owners: set[str]) -> list[Names]:
    """Find the lists that may be a surname and given names, in a file where one-word names are rare."""
    are_one_word_names_rare = sum(map(is_one_word, sole_owners)) * 5 < len(sole_owners)
    if not are_one_word_names_rare:
        return []
    return [owners for owners in co_owner_lists if may_be_one_person(owners) and sole_owners.isdisjoint(owners[:2])]


def _list_significant_words(name: str) -> frozenset[str]:
    """Return the words by which names are compared, with common long words abbreviated."""
    # The JPO appends a name in Latin letters to a Japanese one, and puts triangles around substitutes for rare signs.
    if name >= _FIRST_CJK and re.search("[\u3041-\u30ff]", name):
        name = re.sub(r"▲\w{1,4}▼|[ -~\uff01-\uff5e\u3000]{1,200}$", "", name)
    words = frozenset(_ABBREVIATIONS.get(word, word) for word in normalise_words(name).split())
    return words - {"the", "of", "and", "und", "et"}


def _repeats_a_name(names: Names) -> bool:
    return len(set(map(_list_significant_words, names))) < len(set(names))


def _drop_repeated_parties(names: Names) -> Names:
    """Keep only the last spelling of each party."""
    split_names = [_split_off_legal_forms(name) for name in names[:MAX_PARTIES]]
    pairs = combinations(enumerate(split_names), 2)
    repeated_indices = {index for (index, earlier), (_, later) in pairs if _are_alike(earlier, later)}
    return tuple(name for index, name in enumerate(names) if index not in repeated_indices)


def _split_off_legal_forms(name: str) -> tuple[frozenset[str], list[str]]:
    """Return the legal forms in a name, and its other words in sorted order."""
    words = _list_significant_words(name)
    legal_forms = frozenset(filter(has_legal_form, words))
    return legal_forms, sorted(words - legal_forms)


def _are_alike(first: tuple[frozenset[str], list[str]], second: tuple[frozenset[str], list[str]]) -> bool:
    """Return whether two names differ only by an omitted legal form, abbreviated words or transposed letters."""
    first_forms, first_words = first
    second_forms, second_words = second
    are_companies = bool(first_forms and second_forms)
    if len(first_words) != len(second_words) or (are_companies and first_forms != second_forms):
        return False

    may_abbreviate = are_companies and len(first_words) > 1  # `Paul` is not `Paula`
    word_pairs = zip(first_words, second_words, strict=True)
    return all(_are_words_alike(*pair, may_abbreviate=may_abbreviate) for pair in word_pairs)


def _are_words_alike(first: str, second: str, *, may_abbreviate: bool) -> bool:
    if first == second:
        return True
    if not first.isalpha() or not second.isalpha():
        return False

    shorter, longer = sorted((first, second), key=len)
    if may_abbreviate and len(shorter) > 2 and longer.startswith(shorter):
        return True
    return len(first) > 9 and sorted(first) == sorted(second)


def _has_two_scripts(names: Names) -> bool:
    return len({_NOT_LATIN.search(name) is None for name in names}) > 1


def _are_frequent(suspects: Collection[Names], co_owner_lists: Collection[Names]) -> bool:
    return len(suspects) > max(2, len(co_owner_lists) // 4)
