"""The glossary of a page: the terms that occur in its text, with their meanings."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from typing import Final

from ipchain.report.document.blocks import Content, DescriptionList, StyledText
from ipchain.sentences.catalogue import ENGLISH, Language, get_template
from ipchain.sentences.glossary import load_glossary

_CODE_SPAN: Final = re.compile(r"`([^`]*)`")
_WORD_START: Final = re.compile(r"(?<![\w-])")
_WORD_END: Final = re.compile(r"(?:s|es)?(?![\w-])")


def build_glossary(text: str, language: Language, *, concerns_voting: bool = True) -> DescriptionList:
    """List the glossary's terms that occur in the text, in the glossary's order, each with its meanings.

    Meanings that the page cannot intend are left out: topics that are not modelled, and governance unless the page
    `concerns_voting`. A word such as "decision" then has its everyday sense.
    """
    meanings_by_term = _load_meanings(language, concerns_voting=concerns_voting)
    has_spaces = bool(get_template(language, "language", "space"))
    used_terms = _find_terms(text, (row.term for row in load_glossary(language)), has_spaces=has_spaces)
    rows = [(term, *meanings) for term, meanings in meanings_by_term.items() if term in used_terms]
    return DescriptionList(rows, "glossary")


def _find_terms(text: str, terms: Iterable[str], *, has_spaces: bool) -> set[str]:
    """Find the terms that occur in the text. A term inside a longer one does not count."""
    remaining_text = text.casefold()
    used_terms = set()
    for term in sorted(dict.fromkeys(terms), key=len, reverse=True):
        pieces = _split_at_term(remaining_text, term.casefold(), has_spaces=has_spaces)
        if len(pieces) > 1:
            used_terms.add(term)
            remaining_text = "|".join(pieces)
    return used_terms


def _split_at_term(text: str, term: str, *, has_spaces: bool) -> list[str]:
    """Split a text at each use of a term. In a language with spaces, only whole words and their plurals count.

    A pattern for each term would be shorter, but compiling them all costs more than the search.
    """
    if not has_spaces:
        return text.split(term)

    pieces = []
    piece_start = 0
    position = text.find(term)
    while position >= 0:
        word_end = _WORD_END.match(text, position + len(term))
        if word_end and _WORD_START.match(text, position):
            pieces.append(text[piece_start:position])
            piece_start = word_end.end()
        position = text.find(term, max(piece_start, position + 1))
    return [*pieces, text[piece_start:]]


@cache
def _load_meanings(language: Language, *, concerns_voting: bool) -> Mapping[str, Sequence[Content]]:
    """Return the meanings of each term. If a term has several, each begins with the area that it belongs to."""
    omitted_areas = {"not modelled"} if concerns_voting else {"not modelled", "governance"}
    omitted_keys = {row.key for row in load_glossary(ENGLISH) if row.area in omitted_areas}
    rows = [row for row in load_glossary(language) if row.key not in omitted_keys]
    meaning_counts = Counter(row.term for row in rows)

    meanings: dict[str, list[Content]] = {}
    for row in rows:
        meaning: Content = _CODE_SPAN.sub(r"\1", row.meaning)
        if meaning_counts[row.term] > 1:
            meaning = (StyledText(row.area, "area"), " ", meaning)
        meanings.setdefault(row.term, []).append(meaning)
    return meanings
