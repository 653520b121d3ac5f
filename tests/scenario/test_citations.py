"""A printed citation is a statute with its provision, or the sort of its source; never the name of a page."""

import re
from datetime import date

import pytest

from ipchain.report.answers.grounds import cite_sources
from ipchain.rights.office_law.clauses import RENEWAL
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.legal_profile import Confidence, Fact, Kind
from ipchain.scenario.data.law_editions import (
    EDITIONS,
    _read_frozen_facts,
    _read_installed_facts,
    format_cited_facts,
    load_profiles_under,
)
from ipchain.scenario.data.offices import list_offices_with_file, load_profile
from ipchain.sentences.citation import cite_fact, cite_facts, merge_citations
from ipchain.sentences.clauses import join_clauses

SORTS_OF_SOURCE = {"official source", "secondary source", "inferred, no provision cited", "no source checked"}
PAGE_NAME = re.compile(
    r" on (?!Trademark Civil|Technology Contracts|business days)|\b(page|text|release|summary|as told|as quoted|FAQ"
    r"|General knowledge|consolidation|first published|USC|CFR)\b|^(ss?\.|Arts?\b|§|r\.|reg\.|Rules? |nos?\.|Schedule)"
)


def find_faults(citation):
    if citation in SORTS_OF_SOURCE:
        return []
    citation = citation.removeprefix("inferred from ")
    statutes = [
        re.split(r" (?:§|ss?\. |Arts?\. |rr?\. |regs?\. |Rules? \d+\D)", part)[0] for part in citation.split("; ")
    ]
    faults = ["page name"] if PAGE_NAME.search(citation) else []
    if any(f"{citation} ".count(f"{statute} ") > 1 for statute in statutes):
        faults.append("repeats itself")
    return faults


@pytest.mark.parametrize(
    "citation",
    ["Mosgorpatent on trademark assignment", "35 USC, release 119-73, s. 261", "s. 42(1)", "BGB § 1, BGB § 747"],
)
def test_the_check_finds_a_planted_fault(citation):
    assert find_faults(citation)


@pytest.mark.sampled_in_ci(14)
@pytest.mark.parametrize("edition", [pytest.param(edition, marks=pytest.mark.slow) for edition in EDITIONS])
def test_no_fact_is_cited_by_a_page_name_or_twice(edition):
    faults = {}
    for office in filter(lambda office: _read_frozen_facts(office, edition), list_offices_with_file()):
        profile = load_profiles_under(edition, [office])[office]
        facts = [fact for path in _read_frozen_facts(office, edition) if (fact := profile.fact(path))]
        facts += [fact for transition in profile.transitions for fact in transition.facts.values()]
        assert facts, office
        faults |= {(office, str(cite_fact(fact))): find_faults(cite_fact(fact)) for fact in facts}
    assert {key: found for key, found in faults.items() if found} == {}


@pytest.mark.parametrize(
    ("office", "path", "kind", "citation"),
    [
        ("RU", "transfer.effect", None, "Civil Code Arts. 1232(6), 1234(4), 1490(2)"),
        ("RU", "licence.effect", None, "Civil Code Arts. 1232(6), 1490(2)"),
        ("RU", "registers.trade-mark.opposition.mode", None, "Civil Code Art. 1493(1)"),
        ("RU", "registers.trade-mark.challenges.non-use.after", None, "Civil Code Art. 1486(1)"),
        ("RU", "registers.trade-mark.challenges.non-use.runs_from", None, "Civil Code Art. 1486(1)"),
        ("RU", "registers.trade-mark.challenges.non-use.decider", None, "Civil Code Art. 1486(1)"),
        ("AU", "transfer.effect", None, "Trade Marks Act 1995 s. 22(1), (3)"),
        ("AU", "licence.effect", None, "inferred from Trade Marks Act 1995 ss. 112, 113, 116"),
        ("AU", "licence.effect", Kind.PATENT, "Patents Act 1990 s. 189(1)"),
        ("AU", "transfer.effect", Kind.PATENT, "Patents Act 1990 s. 189(1), (3)"),
        ("AU", "registers.trade-mark.challenges.non-use.after", None, "Trade Marks Act 1995 ss. 92(4)(b), 93(2)"),
        ("IB", "transfer.effect", None, "inferred from Madrid Protocol Art. 9 and Madrid Regulations Rule 27(1), (4)"),
        ("GB", "licence.recordable", Kind.DESIGN, "Registered Designs Act 1949 s. 19(1)"),
        ("MX", "transfer.effect", None, "LFPPI Art. 250"),
        ("US", "registers.patent.royalties.after_end", None, "Kimble v. Marvel, 576 U.S. 446 (2015)"),
        ("EM", "registers.trade-mark.challenges.non-use.after", None, "EUTMR Art. 58(1)(a)"),
    ],
)
def test_facts_that_once_cited_a_web_page_cite_their_statute(office, path, kind, citation):
    assert cite_fact(load_profile(office).legal.fact(path, kind)) == citation


@pytest.mark.parametrize(
    ("office", "kind", "citation"),
    [
        ("AU", Kind.TRADE_MARK, "Trade Marks Act 1995 s. 223A"),
        ("AU", Kind.PATENT, "Patents Act 1990 s. 222A"),
        ("DE", Kind.TRADE_MARK, "BGB § 193"),
    ],
)
def test_a_weekend_is_cited_from_the_statute_of_the_kind(office, kind, citation):
    weekend = load_profile(office).legal.fact("calendar.weekend")
    assert cite_sources(Grounds(RENEWAL, office, kind, (("calendar.weekend", weekend),))) == citation


def make_fact(source, article="", confidence=Confidence.VERIFIED):
    return Fact(value=True, source=source, as_of=date(2026, 1, 1), confidence=confidence, article=article)


@pytest.mark.parametrize(
    ("source", "article", "citation"),
    [
        ("Trade Marks Act (Cap. 506)", "s. 23(1)", "Trade Marks Act (Cap. 506) s. 23(1)"),
        ("Ley 17/2001", "Article 46", "Ley 17/2001 Article 46"),
        ("Ley 17/2001", "Artículo 46", "Ley 17/2001 Artículo 46"),
        ("Trade Marks Rules 2008", "r. 17", "Trade Marks Rules 2008 r. 17"),
        ("A copy", "Trade Marks Rules 2008", "Trade Marks Rules 2008"),
        ("Ley 17/2001 Art. 46", "Art. 46", "Ley 17/2001 Art. 46"),
        ("Ley 17/2001 Art. 46", "Art. 46(3)", "Ley 17/2001 Art. 46(3)"),
        ("Ley 17/2001 Art. 46", "46(3)", "Ley 17/2001 Art. 46(3)"),
        ("Ley 17/2001 Art. 46", "", "Ley 17/2001 Art. 46"),
        ("A blog", "37 C.F.R. § 1.378", "37 C.F.R. § 1.378"),
        ("The office's page on renewal", "", "official source"),
    ],
)
def test_a_users_file_may_name_the_statute_as_the_source(source, article, citation):
    assert cite_fact(make_fact(source, article)) == citation


def test_each_sort_of_source_is_named_once_after_the_provisions():
    facts = [make_fact(name, confidence=Confidence.SECONDARY) for name in ("A firm on Act s. 5", "Another firm")]
    citations = list(cite_facts([*facts, make_fact("A copy", "PCT Art. 22(1)")], "PCT Art. 22"))
    assert citations == ["PCT Art. 22(1)", "secondary source"]
    assert [citation.text("zh") for citation in citations] == ["《PCT》Art. 22(1)", "二手来源"]


@pytest.mark.parametrize(
    ("article", "chinese"),
    [
        ("Trademark Act Art. 35", "《Trademark Act》Art. 35"),
        ("Patents Rules 2007 r. 40", "《Patents Rules 2007》r. 40"),
        ("Kimble v. Marvel, 576 U.S. 446 (2015)", "《Kimble v. Marvel, 576 U.S. 446 (2015)》"),
    ],
)
def test_chinese_title_marks_enclose_only_the_title(article, chinese):
    citation = cite_fact(make_fact("A copy", article))
    assert (citation, citation.text("zh")) == (article, chinese)


def test_an_inferred_fact_beside_a_provision_does_not_deny_that_provision():
    facts = [make_fact("A list", confidence=Confidence.INFERRED)]
    assert list(cite_facts(facts, "PCT Art. 22")) == ["PCT Art. 22", "part of the rule is inferred"]
    assert list(cite_facts(facts)) == ["inferred, no provision cited"]


@pytest.mark.parametrize(
    ("verified", "inferred", "english", "chinese"),
    [
        ([], ["Act s. 5"], "inferred from Act s. 5", "推断自《Act》s. 5"),
        ([], ["Act s. 5", "Code Art. 1", ""], "inferred from Act s. 5 and Code Art. 1", "推断自"),
        (["Act s. 4"], ["Act s. 5"], "Act s. 4; partly inferred from Act s. 5", "部分推断自《Act》s. 5"),
        (["Act s. 5"], ["Act s. 5"], "partly inferred from Act s. 5", "部分推断自《Act》s. 5"),
    ],
)
def test_an_inferred_rule_is_marked_once_beside_its_article(verified, inferred, english, chinese):
    facts = [make_fact("A copy", article) for article in verified]
    facts += [make_fact("A copy", article, Confidence.INFERRED) for article in inferred]
    citation = join_clauses(cite_facts(facts))
    assert citation == english
    assert chinese in citation.text("zh")
    assert citation.text("zh").count("推断") == 1


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("office", list_offices_with_file())
def test_explain_calls_each_inferred_fact_inferred_once_and_no_other(office):
    facts = _read_installed_facts(office)
    for line in format_cited_facts(office):
        path, _, text = line.partition(": ")
        assert text.count("inferred") == (facts[path][3] == "inferred"), line


@pytest.mark.parametrize(
    ("citations", "merged"),
    [
        (["Act s. 43(3)", "Act s. 9", "Act s. 43"], ["Act ss. 9, 43(3)"]),
        (["PatG § 123(2)", "PatG § 123(1), (2); BGB § 193"], ["PatG § 123(1), (2)", "BGB § 193"]),
        (["BGB § 747", "BGB § 747 Satz 2", "BGB"], ["BGB § 747 Satz 2"]),
        (["CPI Art. L. 613-9, R. 613-55", "CPI Art. L. 613-9"], ["CPI Arts. L. 613-9, R. 613-55"]),
        (["Patents Rules 2007 r. 40", "Patents Rules 2007 r. 7(1)"], ["Patents Rules 2007 rr. 7(1), 40"]),
        (["37 C.F.R. § 1.55(c)", "G 1/22", "G 1/22"], ["37 C.F.R. § 1.55(c)", "G 1/22"]),
    ],
)
def test_the_provisions_of_one_statute_are_merged(citations, merged):
    assert merge_citations(citations) == merged


def test_explain_gives_the_citation_first_and_then_what_was_read():
    line = "transfer.effect_by_kind.patent: race_notice  (35 U.S.C. § 261; verified; read in: 35 USC, release 119-73)"
    assert line in format_cited_facts("US")
