"""Decide whether two spellings of a name and address refer to the same right holder.

Two spellings match if their countries are equal, their legal forms do not differ, and
- the names are equal and the addresses do not differ, or
- the names are one typing error apart, or one abbreviates words of the other, and the addresses agree.

The rule prefers a missed match to a false one, because a false match gives a holder's rights to a stranger.
It reads only ASCII, so every replica decides alike under any version of Unicode. The enrolling office transliterates.

Not here: identifiers, merging and splitting (`holders`).
"""

import re
from collections.abc import Iterator
from enum import IntEnum
from itertools import product
from typing import Final

from msgspec import Struct

_LEGAL_FORMS: Final = {
    "ltd": ("company limited", "co limited", "company ltd", "co ltd", "limited", "ltd"),
    "pty": ("proprietary limited", "pty limited", "pty ltd"),
    "llc": (
        "limited liability company", "llc", "obshchestvo s ogranichennoy otvetstvennostyu", "ooo",
        "gesellschaft mit beschrankter haftung", "gesellschaft mit beschraenkter haftung", "gmbh", "gmbkh",
        "godo kaisha", "gk",
        "societe a responsabilite limitee", "sarl", "sa rl", "srl", "sp z oo",
    ),
    "jsc": (
        "joint stock company", "jsc", "aktsionernoe obshchestvo", "ao", "aktiengesellschaft", "ag",
        "societe anonyme", "sociedad anonima", "sa", "spa", "nv",
    ),
    "inc": ("incorporated", "inc", "corporation", "corp"),
    "plc": ("public limited company", "plc"),
    "kg": ("gmbh co kg", "kommanditgesellschaft", "kg"),
    "kk": ("kabushiki kaisha", "kk"),
    "sas": ("societe par actions simplifiee", "sas"),
    "bv": ("besloten vennootschap", "bv"),
}  # fmt: skip
"""The spellings of each legal form. Countries must be equal anyway, so a form shares a row with its translations."""

_FORM_OVERRIDES: Final = {("JP", "ltd"): "kk", ("JP", "inc"): "kk", ("RU", "ltd"): "llc"}
"""English words that stand for another form in these countries."""

_FORM_BY_WORDS: Final = {tuple(words.split()): form for form, spellings in _LEGAL_FORMS.items() for words in spellings}
_MAX_FORM_WORDS: Final = max(map(len, _FORM_BY_WORDS))

_ABBREVIATIONS: Final = {
    "intl": "international", "mfg": "manufacturing", "bros": "brothers", "tech": "technologies",
    "technology": "technologies", "labs": "laboratories", "pharma": "pharmaceuticals", "ind": "industries",
    "co": "company", "univ": "university", "inst": "institute",
    "ii": "2", "iii": "3", "iv": "4", "vi": "6", "vii": "7", "viii": "8", "ix": "9",
}  # fmt: skip
_STOP_WORDS: Final = frozenset({"the", "and", "und", "et", "of", "dr", "mr", "mrs", "ms", "prof"})
_ADDRESS_STOP_WORDS: Final = frozenset(
    {"street", "st", "road", "rd", "avenue", "ave", "strasse", "str", "rue", "ulitsa", "ul", "no", "d"}
)
_PHONETIC_REPLACEMENTS: Final = (
    ("shch", "sh"), ("sch", "sh"), ("kh", "h"), ("ph", "f"), ("ts", "c"), ("tz", "c"), ("x", "ks"), ("w", "v"),
    ("j", "i"), ("y", "i"), ("ae", "a"), ("oe", "o"), ("ue", "u"), ("c", "k"), ("q", "k"),
)  # fmt: skip
"""Letter groups in which systems of transliteration differ, each with its replacement. They are applied in order."""

MIN_LENGTH_FOR_TYPO: Final = 5
"""In a shorter name, a difference of one letter makes it a different name."""


class NameSimilarity(IntEnum):
    """How closely two spellings agree. From `NAME_ONLY` upwards, they match."""

    NAMESAKE = -1
    """Equal names, but a different address or legal form."""
    NONE = 0
    NAME_ONLY = 1
    """Equal names, and an address is missing."""
    SIMILAR = 2
    EQUAL = 3


class Spelling(Struct, frozen=True, array_like=True):
    """A holder as one office writes it, in Latin letters. `address` may be empty."""

    name: str
    country: str
    address: str = ""


def transliterate(text: str) -> str:
    """Transliterate the text to ASCII. An office calls this before it enrols a holder; the ledger never does."""
    from anyascii import anyascii  # noqa: PLC0415 - only a registry needs it

    return text if text.isascii() else anyascii(text)


class NormalisedSpelling(Struct, frozen=True):
    """A spelling, normalised for comparison.

    `legal_form` may be empty. `name_words` are sorted; `joined_name` has them joined in their original order.
    """

    country: str
    legal_form: str
    name_words: tuple[str, ...]
    joined_name: str
    address_words: frozenset[str]
    address_numbers: frozenset[str]

    def iter_index_keys(self) -> Iterator[tuple[str, ...]]:
        """Yield the index keys under which to look for matches: the name, and pairs of address word and number."""
        yield self.country, "letters", self.joined_name
        yield self.country, "words", *self.name_words
        for word, number in product(sorted(self.address_words)[:4] or [""], sorted(self.address_numbers)[:3] or [""]):
            if word or number:
                yield self.country, "address", word, number


def normalise_spelling(spelling: Spelling) -> NormalisedSpelling:
    """Normalise case, punctuation, legal form, abbreviations and transliteration."""
    all_words = _split_words(spelling.name)
    form, name_words = _split_legal_form([word for word in all_words if word not in _STOP_WORDS])
    if not name_words:
        name_words = all_words or [spelling.name or "?"]
    words = [_fold_phonetically(_ABBREVIATIONS.get(word, word)) for word in name_words]

    address_words = [word for word in _split_words(spelling.address) if word not in _ADDRESS_STOP_WORDS]
    return NormalisedSpelling(
        country=spelling.country,
        legal_form=_FORM_OVERRIDES.get((spelling.country, form), form),
        name_words=tuple(sorted(words)),
        joined_name="".join(words),
        address_words=frozenset(_fold_phonetically(word) for word in address_words if not word.isdigit()),
        address_numbers=frozenset(word for word in address_words if word.isdigit()),
    )


def compare_spellings(first: NormalisedSpelling, second: NormalisedSpelling) -> NameSimilarity:
    """Compare two normalised spellings."""
    if first.country != second.country:
        return NameSimilarity.NONE

    names_equal = first.joined_name == second.joined_name or first.name_words == second.name_words
    forms_differ = first.legal_form and second.legal_form and first.legal_form != second.legal_form
    both_have_address = (first.address_words or first.address_numbers) and (
        second.address_words or second.address_numbers
    )
    if forms_differ or (both_have_address and not _is_same_address(first, second)):
        return NameSimilarity.NAMESAKE if names_equal else NameSimilarity.NONE
    if not both_have_address:
        return NameSimilarity.NAME_ONLY if names_equal else NameSimilarity.NONE
    if names_equal:
        return NameSimilarity.EQUAL

    if (first.legal_form or second.legal_form) and _list_single_letters(first) != _list_single_letters(second):
        return NameSimilarity.NONE  # `Holding A GmbH` and `Holding B GmbH` often share an address
    if _differs_by_one_typo(first.joined_name, second.joined_name) or _is_abbreviated(first, second):
        return NameSimilarity.SIMILAR
    return NameSimilarity.NONE


def _list_single_letters(spelling: NormalisedSpelling) -> list[str]:
    return [word for word in spelling.name_words if len(word) == 1]


def _is_same_address(first: NormalisedSpelling, second: NormalisedSpelling) -> bool:
    """Return whether no number differs (one address may omit some) and half of the shorter one's words are shared."""
    if not (first.address_numbers <= second.address_numbers or second.address_numbers <= first.address_numbers):
        return False
    shared_words = len(first.address_words & second.address_words)
    if 2 * shared_words < min(len(first.address_words), len(second.address_words)):
        return False
    return bool(shared_words or first.address_numbers & second.address_numbers)


def _split_words(text: str) -> list[str]:
    """Split text into lower-case words and numbers, but not at apostrophes or the full stops within `S.A.`."""
    joined = re.sub(
        r"(?<![a-z0-9])((?:[a-z]\.)+[a-z])(?![a-z0-9])", lambda dotted: dotted[1].replace(".", ""), text.lower()
    )
    return re.findall(r"[a-z]+|[0-9]+", joined.replace("'", ""))


def _split_legal_form(words: list[str]) -> tuple[str, list[str]]:
    """Return the longest legal form that ends or begins the name (empty if none), and the remaining words."""
    for length in range(min(_MAX_FORM_WORDS, len(words) - 1), 0, -1):
        if form := _FORM_BY_WORDS.get(tuple(words[-length:])):
            return form, words[:-length]
        if form := _FORM_BY_WORDS.get(tuple(words[:length])):
            return form, words[length:]
    return "", words


def _fold_phonetically(word: str) -> str:
    """Remove the differences between transliterations, and collapse repeated letters."""
    for letters, replacement in _PHONETIC_REPLACEMENTS:
        word = word.replace(letters, replacement)
    return re.sub(r"([a-z])\1+", r"\1", word)


def _differs_by_one_typo(first: str, second: str) -> bool:
    """Return whether one letter is missing, wrong, or swapped with the next."""
    shorter_length = min(len(first), len(second))
    if shorter_length < MIN_LENGTH_FOR_TYPO:
        return False
    if re.sub(r"\D", "", first) != re.sub(r"\D", "", second):
        return False  # a different digit is not a typo: `Fund 1`, `Fund 2`

    prefix_length = 0
    while prefix_length < shorter_length and first[prefix_length] == second[prefix_length]:
        prefix_length += 1
    first, second = first[prefix_length:], second[prefix_length:]

    is_missing = first[1:] == second or first == second[1:]
    is_wrong = first[1:] == second[1:]
    is_swapped = first[:2] == second[1::-1] and first[2:] == second[2:]
    return is_missing or is_wrong or is_swapped


def _is_abbreviated(first: NormalisedSpelling, second: NormalisedSpelling) -> bool:
    """Return whether the names share a whole word, and each other word is a prefix of its counterpart or vice versa.

    Examples of abbreviated names: `H. Muller`, `Muller Eng.`
    """
    only_in_first = [word for word in first.name_words if word not in second.name_words]
    only_in_second = [word for word in second.name_words if word not in first.name_words]
    if len(only_in_first) != len(only_in_second):
        return False
    if not any(len(word) > 1 and word in second.name_words for word in first.name_words):
        return False
    return all(
        (word + counterpart).isalpha() and (word.startswith(counterpart) or counterpart.startswith(word))
        for word, counterpart in zip(only_in_first, only_in_second, strict=True)
    )
