"""Read the glossary from the section `terms` of the language files, for the pages and for `ipchain explain`.

There is one row per meaning: a word that means different things in law and in consensus has several rows.
"""

from functools import cache

from msgspec import Struct

from ipchain.sentences.catalogue import ENGLISH, Language, get_template, load_section


class GlossaryEntry(Struct, frozen=True):
    """One meaning of a word, in one area such as `consensus` or `law`."""

    term: str
    area: str
    meaning: str


@cache
def load_glossary(language: Language = ENGLISH) -> tuple[GlossaryEntry, ...]:
    """Load all rows of the glossary, in the order of the English file."""
    row_keys = [key.removesuffix(".term") for key in load_section(ENGLISH, "terms") if key.endswith(".term")]
    senses = []
    for row_key in row_keys:
        fields = [get_template(language, "terms", f"{row_key}.{field}") for field in ("term", "area", "meaning")]
        senses.append(GlossaryEntry(*fields))
    return tuple(senses)


def find_meanings(word: str) -> tuple[GlossaryEntry, ...]:
    """Find the meanings of an English word, ignoring case, hyphens and a plural s."""
    term = _normalise(word)
    exact_matches = tuple(sense for sense in load_glossary() if _normalise(sense.term) == term)
    if exact_matches or not term.endswith("s"):
        return exact_matches
    return tuple(sense for sense in load_glossary() if _normalise(sense.term) == term[:-1])


def _normalise(word: str) -> str:
    return " ".join(word.casefold().replace("-", " ").replace("_", " ").split())
