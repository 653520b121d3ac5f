"""Cite legal facts as a lawyer would: by statute and provision, such as `35 U.S.C. § 261`.

A fact's `article` is its citation. Its `source` names what was read, often a web page or a copy, and is no authority.
A fact without an article is therefore cited only by the sort of its source, such as "secondary source".
The article of an inferred fact does not state the rule, so it is cited as "inferred from" that article.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from ipchain.rights.office_law.legal_profile import UNCITED, Confidence, Fact, Kind
from ipchain.sentences.sentence import Section, Sentence, iter_clauses

_say: Final = Section("citation")

_PLURAL_BY_MARKER: Final = {"§": "§§", "s.": "ss.", "Art.": "Arts.", "r.": "rr.", "reg.": "regs.", "Rule": "Rules"}
_MARKER_BY_PLURAL: Final = {plural: marker for marker, plural in _PLURAL_BY_MARKER.items()}
_MARKERS: Final = "|".join(map(re.escape, (*_PLURAL_BY_MARKER, *_MARKER_BY_PLURAL)))
_CITATION: Final = re.compile(
    rf"(?P<statute>.+) (?!Rules \d{{4}}\b)(?P<marker>{_MARKERS}) (?P<provisions>(?:[A-Z]\. ?)?\d.*)"
)
"""A statute with its provisions. `Trade Marks Rules 2008` is only a title."""
_FIRST_MARKER: Final = re.compile(rf" (?!Rules \d{{4}}\b)(?=(?:{_MARKERS}) (?:[A-Z]\. ?)?\d)")
"""What separates the title of a statute from its provisions."""
_BARE_PROVISION: Final = re.compile(
    r"[§第제]|(ss?|secs?|sections?|art\w*|rr?|regs?|rules?|paras?|schedule)(\.|\s|\d)|\d[^ ]*($|(?<=,))",
    re.IGNORECASE,
)
"""The start of an article that names no statute: `s. 42(1)`, `Article 5`, `42(1)`."""


class _Provision(NamedTuple):
    """One provision of a statute: `s. 42(1), (3)` has the marker `s.`, the number `42` and two paragraphs."""

    statute: str
    marker: str
    number: str
    paragraphs: tuple[str, ...]


def cite_fact(fact: Fact[object]) -> Sentence:
    """Cite a fact from `LegalProfile.fact`, and say so if that is the law of another kind of right."""
    return _say("all", citations=tuple(cite_facts((fact,))), is_list=True)


def cite_facts(facts: Iterable[Fact[object]], treaty_article: str = "") -> Iterator[Sentence]:
    """Cite a treaty's article and these facts, naming each statute, provision and sort of source once."""
    facts_by_lender: dict[Kind | None, list[Fact[object]]] = {None: []}
    for fact in facts:
        facts_by_lender.setdefault(fact.borrowed_from, []).append(fact)

    for lender, group in facts_by_lender.items():
        if lender is None:
            yield from _cite_group(group, treaty_article)
        else:
            yield _say("of-other-kind", source=_say("all", citations=tuple(_cite_group(group))), kind=lender.value)


def is_inferred(citation: Sentence) -> bool:
    """Return whether a citation says that its rule, or a part of it, is inferred."""
    return any(clause.arguments.get("is_inferred") for clause in iter_clauses(citation))


def _cite_group(facts: Sequence[Fact[object]], treaty_article: str = "") -> Iterator[Sentence]:
    """Cite the provisions that state the rule, the sorts of other sources, and last those from which it is inferred."""
    stating_articles = [treaty_article]
    inferred_articles = []
    uncited_facts = []
    for fact in facts:
        article = find_authority(fact.article, fact.source, fact.confidence)
        if not article:
            uncited_facts.append(fact)
        elif fact.confidence is Confidence.INFERRED:
            inferred_articles += article.split("; ")
        else:
            stating_articles += article.split("; ")

    provisions = merge_citations(article for article in stating_articles if article not in inferred_articles)
    yield from map(_format_citation, provisions)

    if inferred_articles:
        uncited_facts = [fact for fact in uncited_facts if fact.confidence is not Confidence.INFERRED]
    has_provision = bool(provisions or inferred_articles)
    yield from dict.fromkeys(_describe_source(fact, has_provision=has_provision) for fact in uncited_facts)

    if inferred_articles:
        is_all_inferred = all(fact.confidence is Confidence.INFERRED for fact in facts)
        citations = tuple(map(_format_citation, merge_citations(inferred_articles)))
        yield _say(
            "inferred-from" if is_all_inferred else "partly-inferred-from", citations=citations, is_inferred=True
        )


def _format_citation(text: str) -> Sentence:
    """Keep title and provisions apart, because Chinese puts only the title between title marks."""
    title, *provisions = _FIRST_MARKER.split(text, maxsplit=1)
    if provisions:
        return _say("provision", title=title, provision=provisions[0], is_authority=True)
    return _say("statute", text=text, is_authority=True)


def _describe_source(fact: Fact[object], *, has_provision: bool) -> Sentence:
    """Name the sort of a fact's source. Of an assumed fact, quote the user's citation as it was written.

    `has_provision` means that another part of the rule has a citation, which "no provision cited" would seem to deny.
    """
    is_fact_inferred = fact.confidence is Confidence.INFERRED
    if has_provision and fact.confidence in {Confidence.INFERRED, Confidence.UNVERIFIED}:
        return _say(f"partly-{fact.confidence.value}", is_inferred=is_fact_inferred)
    if fact.confidence is Confidence.ASSUMED and fact.source != UNCITED:
        return _say("assumed-citing", text=fact.source)
    return _say(fact.confidence.value, is_inferred=is_fact_inferred)


def find_authority(article: str, source: str, confidence: Confidence) -> str:
    """Return the statute and provision of a fact, or "" if it names none.

    A user's file may give the statute as the source of a bare article. A correction of the law has no article at all,
    so a verified source that is itself a citation counts too.
    """
    if confidence is Confidence.ASSUMED:
        return ""
    if not article:
        return source if confidence is Confidence.VERIFIED and _CITATION.fullmatch(source) else ""
    if not _BARE_PROVISION.match(article):
        return article
    if source.endswith(f" {article}"):
        return source
    cited_source = _CITATION.fullmatch(source)
    if cited_source is None:
        return f"{source} {article}"
    marker = f"{cited_source['marker']} " if article[0].isdigit() else ""
    return f"{cited_source['statute']} {marker}{article}"


def merge_citations(citations: Iterable[str]) -> list[str]:
    """Merge the citations of each statute: `Act s. 42` and `Act ss. 42(1), 43` give `Act ss. 42(1), 43`.

    A text of another form, such as a court's decision, stays as it is.
    """
    texts = [text for citation in citations for text in citation.split("; ") if text]
    provisions_by_statute: dict[tuple[str, str], list[_Provision]] = {}
    for text in texts:
        provisions = list(_parse_provisions(text))
        key = (provisions[0].statute, provisions[0].marker) if provisions else (text, "")
        provisions_by_statute.setdefault(key, []).extend(provisions)

    statutes_with_provisions = {statute for statute, marker in provisions_by_statute if marker}
    merged_citations = []
    for (statute, marker), provisions in provisions_by_statute.items():
        if marker:
            merged_citations.append(f"{statute} {_format_provisions(marker, provisions)}")
        elif statute not in statutes_with_provisions:
            merged_citations.append(statute)
    return merged_citations


def _parse_provisions(citation: str) -> Iterator[_Provision]:
    match = _CITATION.fullmatch(citation)
    if match is None:
        return
    marker = _MARKER_BY_PLURAL.get(match["marker"], match["marker"])
    for text in re.split(r", (?=(?:[A-Z]\. ?)?\d)", match["provisions"]):
        number, *subdivision = re.split(r"(?<=\w)(?=\(| [A-Z])", text, maxsplit=1)
        paragraphs = subdivision[0].split(", ") if subdivision else ()
        yield _Provision(match["statute"], marker, number, tuple(paragraphs))


def _format_provisions(marker: str, provisions: Iterable[_Provision]) -> str:
    """Write the provisions of one statute in the order of their numbers, each number once."""
    paragraphs_by_number: dict[str, list[tuple[str, ...]]] = {}
    for provision in provisions:
        paragraphs_by_number.setdefault(provision.number, []).append(provision.paragraphs)

    texts = []
    for number in sorted(paragraphs_by_number, key=_build_numeric_key):
        # Each list stays in its order, because "(c)" in "(1)(b), (c)" belongs to what precedes it.
        lists = sorted(paragraphs_by_number[number], key=lambda paragraphs: _build_numeric_key("".join(paragraphs)))
        paragraphs = dict.fromkeys(paragraph for paragraph_list in lists for paragraph in paragraph_list)
        texts.append(number + ", ".join(paragraphs).replace("  ", " "))
    return f"{marker if len(texts) == 1 else _PLURAL_BY_MARKER[marker]} {', '.join(texts)}"


def _build_numeric_key(text: str) -> str:
    """Return a key that sorts `9` before `10`."""
    return re.sub(r"\d+", lambda digits: digits[0].zfill(6), text)
