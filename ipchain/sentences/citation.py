"""Cites a legal fact: its source and article, and whether that is the law of another kind of right."""

from ipchain.rights.legal_profile import Fact
from ipchain.sentences.sentence import Section


def cited(fact: Fact[object]) -> str:
    """The source and article of a fact that `LegalProfile.fact` gave, as a fact for a sentence in any language."""
    source = with_article(fact.source, fact.article)
    if fact.borrowed_from is None:
        return source
    return Section("citation")("of-other-kind", source=source, kind=fact.borrowed_from.value)


def with_article(source: str, article: str) -> str:
    """The source with the article after it, unless its name has that already."""
    whole, bracket, paragraph = article.partition("(")
    if article not in source and source.endswith(whole):
        return f"{source}{bracket}{paragraph}"
    return source if article in source else f"{source}, {article}"
