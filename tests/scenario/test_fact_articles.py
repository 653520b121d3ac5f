"""The article of a legal fact, and facts on licences and transfers by kind of right."""

import csv
import json
import re

import pytest

import ipchain
from ipchain.cli.app import main
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.scenario.data import law_editions
from ipchain.scenario.data.law_editions import (
    EDITIONS,
    INVENTED_OFFICES_KEY,
    InvalidLaw,
    format_installed_law,
    load_profiles_under,
)
from ipchain.scenario.data.offices import list_offices_with_file, load_profile
from ipchain.scenario.files import find_shipped_folder
from ipchain.sentences.citation import cite_fact

MADE = ["made for a test", "2026-01-01", "verified", ""]


def law(office, edition=EDITIONS[-1], **facts):
    corrections = {office: {path.replace("__", "."): [value, *MADE] for path, value in facts.items()}}
    return f"{edition} {json.dumps(corrections)}"


@pytest.mark.parametrize("code", list_offices_with_file())
def test_the_profile_answers_for_every_path_of_the_file(code):
    legal = load_profile(code).legal
    for path, (_, source, *_, article) in law_editions._read_installed_facts_with_articles(code).items():
        if not path.startswith("representation") and not re.search(r"\.(filed|registered)_before\.", path):
            fact = legal.fact(path)
            assert (fact.source, fact.article, fact.borrowed_from) == (source, article, None), path


@pytest.mark.parametrize("path", ["licence.of", "licence.unrecordable", "registers.ship.protection.term", "madrid", ""])
def test_what_is_no_fact_is_unknown(path):
    assert load_profile("JP").legal.fact(path) is None


@pytest.mark.parametrize(
    ("path", "kind", "said"),
    [
        ("transfer.effect", Kind.TRADE_MARK, "15 U.S.C. § 1060(a)(4)"),
        ("transfer.effect", Kind.PATENT, "35 U.S.C. § 261"),
        ("transfer.record_within", Kind.DESIGN, "35 U.S.C. §§ 171(b), 261"),
        ("registers.KIND.protection.term", Kind.PATENT, "35 U.S.C. § 154(a)(2)"),
    ],
)
def test_each_kind_of_right_cites_its_own_statute(path, kind, said):
    assert cite_fact(load_profile("US").legal.fact(path, kind)) == said


@pytest.mark.parametrize("code", ["US", "GB", "DE", "EP", "EM", "CH", "JP", "CN", "FR", "KR"])
def test_the_large_offices_cite_no_trade_mark_law_for_deals_in_patents_and_designs(code):
    legal = load_profile(code).legal
    for kind in {Kind.PATENT, Kind.DESIGN} & set(legal.kinds):
        for path in ("licence.recordable", "licence.effect", "transfer.effect"):
            fact = legal.fact(path, kind)
            assert fact.article, (kind, path)
            assert fact.borrowed_from is None, (kind, path)


def test_an_article_that_the_source_names_is_not_said_twice():
    assert cite_fact(load_profile("EM").legal.fact("licence.recordable")) == "EUTMR Art. 25"


def test_a_fact_without_a_source_for_the_kind_says_whose_law_it_is():
    old = load_profiles_under("2027-01", ["CN"])["CN"]
    fact = old.fact("licence.effect", Kind.PATENT)
    assert fact.borrowed_from is Kind.TRADE_MARK
    assert "trade mark law" in cite_fact(fact)
    assert "商标" in cite_fact(fact).text("zh")
    unsourced = load_profiles_under("2027-01", ["US"])["US"].fact("licence.exclusivity_blocks", Kind.PATENT)
    assert unsourced.borrowed_from is None, "it cites no law at all"


def test_an_older_edition_cites_the_statute_of_the_kind_if_the_value_is_the_same():
    fact = load_profiles_under("2027-01", ["US"])["US"].fact("transfer.effect", Kind.PATENT)
    assert cite_fact(fact) == "35 U.S.C. § 261"


def test_the_installed_articles_do_not_decide_whether_a_fact_is_borrowed_from_2027_03_on():
    without_patent_fact = {"US": {"transfer.effect_by_kind.patent": []}}
    profile = load_profiles_under(f"2027-03 {json.dumps(without_patent_fact)}", ["US"])["US"]
    assert profile.fact("transfer.effect", Kind.PATENT).borrowed_from is Kind.TRADE_MARK


def test_an_unverified_fact_lends_no_article_to_another_kind():
    profile = load_profiles_under("2026-11", ["CA"])["CA"]
    assert profile.fact("licence.effect", Kind.TRADE_MARK).article == "Trademarks Act s. 50(1)"
    for_patent = profile.fact("licence.effect", Kind.PATENT)
    assert (cite_fact(for_patent), for_patent.borrowed_from) == ("no source checked", None)


def test_an_older_edition_has_the_article_while_the_value_is_the_same():
    old = load_profiles_under("2027-01", ["US"])["US"]
    window = old.fact("registers.patent.opposition.window")
    assert (window.article, window.note) == ("35 U.S.C. § 321(c)", "s. 321(c)"), "traces have the note: it is frozen"
    term = old.fact("registers.patent.protection.term")
    assert term.source != load_profile("US").legal.fact("registers.patent.protection.term").source
    assert term.article == "35 U.S.C. § 154(a)(2)"
    corrected = load_profiles_under(law("US", transfer__record_within="4 months"), ["US"])["US"]
    assert corrected.fact("transfer.record_within").article == ""


def test_a_correction_cannot_name_a_path_through_an_article():
    with pytest.raises(InvalidLaw, match="must be the path of a fact"):
        load_profiles_under(law("US", transfer__effect__article__x="none"), ["US"])


def test_the_same_value_with_a_source_for_one_kind_is_no_new_law():
    assert "transfer.effect_by_kind.patent" in law_editions.find_installed_corrections("US", "2026-12")
    assert "transfer.effect_by_kind" not in format_installed_law(["US"], "2026-12")
    assert "licence.effect_by_kind.patent" in format_installed_law(["CN"], "2026-12")


def test_the_newest_edition_is_frozen_and_repeats_no_text():
    assert not any(map(law_editions.find_installed_corrections, (*list_offices_with_file(), INVENTED_OFFICES_KEY))), (
        "run tests/maintenance/freeze_law.py"
    )
    for edition, name, path, *texts in csv.reader(
        (find_shipped_folder("nodes") / "law-editions.csv").read_text("utf-8").splitlines()
    ):
        if edition == EDITIONS[-1]:
            before = law_editions._read_frozen_facts(name, EDITIONS[-2])
            assert not any(new and new == old for new, old in zip(texts, before.get(path, ()), strict=False))


DEALS = """\
ipchain: 1
title: Deals
duration: 20 s
offices: [DE, US, GB]
parties: {ann: {name: Ann, home: DE}, bob: {name: Bob, home: US}}
steps:
  - {at: 1 s, register: {right: pump, kind: patent, at_office: US, owner: ann}}
  - {register: {right: nova, kind: trade-mark, words: Nova, nice_classes: [9], at_office: US, owner: ann}}
  - {id: of-patent, license: {right: pump, at_office: US, from: ann, to: bob, territory: [US]}}
  - {id: of-mark, license: {right: nova, at_office: US, from: ann, to: bob, territory: [US]}}
  - {id: sale, assign: {right: pump, at_office: US, from: ann, to: bob}}
"""


@pytest.mark.slow
def test_a_value_for_one_kind_decides_for_that_kind_alone(tmp_path):
    file = tmp_path / "deals.ipchain.yaml"
    file.write_text(f"""{DEALS}law: '{law("US", licence__recordable_by_kind__patent="no")}'
expect:
  - outcome: {{step: of-patent, is: refused, because: licence-not-recordable}}
  - outcome: {{step: of-mark, is: final}}
""")
    assert ipchain.run(file).verdict == "holds"


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("edition", "language", "said"),
    [
        (EDITIONS[-1], "en", "35 U.S.C. § 261</cite>, "),
        (EDITIONS[-1], "zh", "35 U.S.C. § 261</cite>"),
        (
            law("US", transfer__effect_by_kind__patent="third_party"),
            "en",
            "made for a test</cite> (no provision cited)",
        ),
    ],
)
def test_the_report_cites_the_article_for_the_sale_of_a_patent(tmp_path, monkeypatch, edition, language, said):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "deals.ipchain.yaml").write_text(f"{DEALS}law: '{edition}'\n")
    assert main(["run", "deals.ipchain.yaml", "--lang", language]) == 0
    assert said in next((tmp_path / "runs/deals-1").glob("report*.html")).read_text(encoding="utf-8")
