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
    folded_text = text.casefold()
    if get_template(language, "language", "space"):
        used_terms = {term for term in meanings_by_term if _has_word(folded_text, term)}
    else:
        used_terms = _find_unspaced_terms(folded_text, (row.term for row in load_glossary(language)))
    rows = [(term, *meanings) for term, meanings in meanings_by_term.items() if term in used_terms]
    return DescriptionList(rows, "glossary")


def _find_unspaced_terms(folded_text: str, terms: Iterable[str]) -> set[str]:
    """Find the terms in a text without spaces between words. A term inside a longer one does not count."""
    used_terms = set()
    for term in sorted(terms, key=len, reverse=True):
        if term.casefold() in folded_text:
            used_terms.add(term)
            folded_text = folded_text.replace(term.casefold(), " ")
    return used_terms


def _has_word(folded_text: str, term: str) -> bool:
    """Return whether the term, or its plural, occurs in the text as a whole word."""
    folded_term = term.casefold()
    start = folded_text.find(folded_term)
    while start >= 0:
        if _WORD_START.match(folded_text, start) and _WORD_END.match(folded_text, start + len(folded_term)):
            return True
        start = folded_text.find(folded_term, start + 1)
    return False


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
