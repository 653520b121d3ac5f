"""Cite a legal fact: its source and article, and whether that is the law of another kind of right."""

from ipchain.rights.legal_profile import Fact
from ipchain.sentences.sentence import Section


def cite_fact(fact: Fact[object]) -> str:
    """Cite the source and article of a fact from `LegalProfile.fact`. The result can be used in any language."""
    source = with_article(fact.source, fact.article)
    if fact.borrowed_from is None:
        return source
    return Section("citation")("of-other-kind", source=source, kind=fact.borrowed_from.value)


def with_article(source: str, article: str) -> str:
    """Append the article to the name of a source, or only the part of it that the name lacks."""
    if article in source:
        return source
    article_number, bracket, paragraph = article.partition("(")
    if source.endswith(article_number):
        return f"{source}{bracket}{paragraph}"
    return f"{source}, {article}"
