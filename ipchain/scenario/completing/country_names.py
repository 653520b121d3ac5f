"""Name the country or region that an ST.3 code stands for, whether or not its office has a file."""

import re
from typing import Final

from ipchain.foundation.names import OfficeId
from ipchain.scenario.data.st3 import load_st3_offices
from ipchain.sentences.clauses import make_literal_clause
from ipchain.sentences.localized import in_every_language
from ipchain.sentences.sentence import Section, Sentence

_PLACES: Final = Section("word-place")
_NEEDS_ARTICLE: Final = re.compile(
    r"[^(]*(Republic|Islands|United)|Bahamas|Comoros|Congo|Gambia|Holy See|Isle of|Maldives|Netherlands|Philippines"
)


def find_country_name(code: str) -> Sentence | None:
    """Name a country or region as it follows "in". Return None for an unknown code or a regional office of ST.3."""
    if code in _PLACES:
        return _PLACES[code]
    row = load_st3_offices().get(OfficeId(code))
    if row is None or row.name:  # only regional offices have a short name
        return None

    country = make_literal_clause(in_every_language(lambda language: getattr(row, language, row.en)))
    return Section("law-grounds")("with-article", name=country) if _NEEDS_ARTICLE.match(row.en) else country
