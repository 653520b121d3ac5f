"""The section on legal effect: every answer with its reason and its source, in both languages."""

import re
from functools import cache
from html import unescape

import pytest
from msgspec import json
from msgspec.structs import replace

from ipchain.report.data.run import RunData
from ipchain.report.page import legal
from ipchain.report.page.render import render_run_page
from ipchain.sentences.reasons import REGISTER_REASONS
from tests.support.report.page_reader import TableRead, finding_of, section_of, texts
from tests.support.report.shipped_runs import collect_shipped_data
from tests.support.wording.sentences import pattern, wording

pytestmark = pytest.mark.slow

BOTH = ("en", "zh")
LATIN_SENTENCE = re.compile(r"[a-z]+ (?:[a-z]+ )+[a-z]+")


@cache
def told(name, language):
    return section_of(collect_shipped_data(name), "legal", language)


@cache
def section(name, language):
    raw = render_run_page(collect_shipped_data(name), language).decode()
    found = re.search(r'id="legal".*?</section>', raw, re.DOTALL)
    assert found
    return found[0]


def act(name, step, language="en"):
    shown = collect_shipped_data(name).legal
    place = [one.step for one in sorted(shown.acts, key=lambda one: one.verb == "extend")].index(step)
    return TableRead(told(name, language), f"legal-act-{place + 1}")


class TestTheMatrix:
    @pytest.mark.parametrize("language", BOTH)
    def test_all_eleven_offices_have_an_answer_a_reason_and_a_source(self, language):
        table = act("licence-record-matrix", "record-licence", language)
        assert len(table.rows) == 11
        assert (table.tones.count("good"), table.tones.count("none")) == (5, 6)
        for row in table.row_elements:
            has_opted_out = not re.search(r"\b(EM|GB|US)\W$", row[0].text)
            source = "Madrid Regulations Rule 20bis(6)" if has_opted_out else "Madrid Regulations Rule 20bis"
            assert row[-1].text.strip()
            assert any(source in cite for cite in texts(row[-1], ".//cite"))

    def test_the_five_are_named_and_australia_ignores_it_by_law_the_others_by_declaration(self):
        shown = next(
            one for one in collect_shipped_data("licence-record-matrix").legal.acts if one.step == "record-licence"
        )
        assert shown.effective_offices == ("CA", "EM", "GB", "IN", "US")
        reasons = {row.office: row.reason.rpartition("-")[2] for row in shown.rows if row.has_effect == "no"}
        assert [office for office, why in reasons.items() if why == "law"] == ["AU"]
        assert sum(why == "declaration" for why in reasons.values()) == 5

    @pytest.mark.parametrize("language", BOTH)
    def test_the_finding_is_the_first_thing_said(self, language):
        assert pattern("legal.least", language, has=0, of=1).match(finding_of(told("licence-record-matrix", language)))
        assert pattern("legal.least", language, has=0, of=1).search(
            unescape(section("licence-record-matrix", language))[:600]
        )

    def test_sales_and_licences_come_before_extensions(self):
        (extension,) = (
            one for one in collect_shipped_data("licence-record-matrix").legal.acts if one.step == "designations"
        )
        assert texts(told("licence-record-matrix", "en"), ".//summary[@id]")[-1].startswith(extension.caption.en)


class TestTheOtherTables:
    def test_deals_are_told_with_each_step_and_why_it_was_refused(self):
        found = TableRead(told("cross-office-transfer", "en"), "legal-deals")
        assert found.before == wording("legal.whole-deals", whole=2, of=3, share="66.7\xa0%")
        steps = texts(found.row_elements[0][-1], "span")
        assert (found.rows[0][1], len(steps)) == ("partly completed", 5)
        assert sum(REGISTER_REASONS["frozen"] in step for step in steps) == 1
        assert not any("sale-at-ru" in step for step in steps)

    def test_opposed_means_pending_at_some_offices_and_registered_at_others(self):
        finding = TableRead(told("opposition-mix", "en"), "legal-settled").before
        assert finding.endswith(wording("legal.opposed-differs", pending="EUIPO, USPTO", protected="DPMA, JPO"))


@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(
    "name", ["licence-record-matrix", "cross-office-transfer", "opposition-mix", "licence-conflict"]
)
def test_the_chinese_section_has_no_english_sentence_but_names_and_the_writers_own_words(name):
    text = re.sub(r'<bdi class="own"[^>]*>.*?</bdi>', "", section(name, "zh"), flags=re.DOTALL)
    text = re.sub(r"来源\uff1a[^\uff0c]*\uff0c", "", unescape(re.sub(r"<[^>]+>", "\n", text)))
    assert not LATIN_SENTENCE.search(text), LATIN_SENTENCE.search(text)


def test_where_no_act_deal_claim_or_opposition_was_seen_there_is_no_such_section():
    made = collect_shipped_data("cross-office-transfer")
    silent = replace(made.legal, acts=(), deals=(), claims=(), life_cycles=())
    assert section_of(replace(made, legal=silent), "legal") is None
    assert section_of(replace(made, legal=None), "legal") is None


def test_it_is_filed_and_read_again_without_loss():
    made = collect_shipped_data("cross-office-transfer")
    assert json.decode(json.encode(made), type=RunData).legal == made.legal


def test_the_first_sentence_is_about_an_act_that_was_taken():
    """`second-sale` has effect nowhere because it was refused, which is no surprise of the law."""
    refused = [one.step for one in collect_shipped_data("cable-cut").legal.acts if one.refusal]
    assert refused == ["second-sale"]
    finding = finding_of(told("cable-cut", "en"))
    assert "Daintree Stores (step 5)" in finding
    assert "licence-au" not in finding


def test_a_long_table_is_cut_and_says_how_much_is_missing():
    made = collect_shipped_data("opposition-mix")
    many = replace(made.legal, life_cycles=made.legal.life_cycles * 20)
    grid = TableRead(section_of(replace(made, legal=many), "legal"), "legal-settled")
    missing = len(many.life_cycles) - legal.MAX_TABLE_ROWS
    assert len(grid.rows) == legal.MAX_TABLE_ROWS
    assert pattern("page.more-left-out", count=missing).search(grid.after)
