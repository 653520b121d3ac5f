"""The glossary of a page: the terms that occur in its text, with their meanings."""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from functools import cache
from typing import Final

from ipchain.report.document.blocks import Content, DescriptionList, StyledText
from ipchain.sentences.catalogue import Language, get_template
from ipchain.sentences.glossary import load_glossary

_CODE_SPAN: Final = re.compile(r"`([^`]*)`")
_WORD_START: Final = re.compile(r"(?<![\w-])")
_WORD_END: Final = re.compile(r"(?:s|es)?(?![\w-])")


def build_glossary(text: str, language: Language) -> DescriptionList:
    """List the glossary's terms that occur in the text, in the glossary's order, each with its meanings."""
    folded_text = text.casefold()
    rows = [
        (term, *meanings)
        for term, meanings in _load_meanings(language).items()
        if _is_used(term, folded_text, language)
    ]
    return DescriptionList(rows, "glossary")


def _is_used(term: str, folded_text: str, language: Language) -> bool:
    """Return whether the term, or its plural, occurs in the text as a whole word."""
    folded_term = term.casefold()
    if not get_template(language, "language", "space"):  # the language has no spaces between words
        return folded_term in folded_text

    start = folded_text.find(folded_term)
    while start >= 0:
        if _WORD_START.match(folded_text, start) and _WORD_END.match(folded_text, start + len(folded_term)):
            return True
        start = folded_text.find(folded_term, start + 1)
    return False


@cache
def _load_meanings(language: Language) -> Mapping[str, Sequence[Content]]:
    """Return the meanings of each term. If a term has several, each begins with the area that it belongs to."""
    rows = load_glossary(language)
    meaning_counts = Counter(row.term for row in rows)

    meanings: dict[str, list[Content]] = {}
    for row in rows:
        meaning: Content = _CODE_SPAN.sub(r"\1", row.meaning)
        if meaning_counts[row.term] > 1:
            meaning = (StyledText(row.area, "area"), " ", meaning)
        meanings.setdefault(row.term, []).append(meaning)
    return meanings
