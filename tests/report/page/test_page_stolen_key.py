"""What a thief signed is marked wherever the page treats it as a deal, in both languages."""

import re

import pytest

from ipchain.report.page.render import render_run_page
from ipchain.scenario.loader import load
from ipchain.sentences.translation import load_translations
from tests.support.report.page_reader import TableRead, finding_of, section_of, tables_of
from tests.support.report.shipped_runs import collect_shipped_data
from tests.support.wording.sentences import pattern, wording

pytestmark = pytest.mark.slow

LANGUAGES = ("en", "zh")


def mentions_stolen_key(text, language):
    keys = ("legal.stolen", *(f"{section}.signed-by-thief" for section in ("legal", "rights", "law", "law-effects")))
    return any(pattern(key, language).search(text) for key in keys)


def actions(name, right, language):
    """What each entry about the right did."""
    tables = tables_of(section_of(collect_shipped_data(name), "rights", language))
    return [row[2].text for row in next(one for one in tables if right in one.caption).row_elements]


@pytest.mark.parametrize("language", LANGUAGES)
class TestTheForgedSale:
    def test_the_law_says_that_it_can_be_contested_and_that_dealings_are_stopped(self, language):
        told = section_of(collect_shipped_data("stolen-key"), "legal", language)
        (sale,) = (one for one in tables_of(told) if one.tones)
        assert wording("legal.stolen", language) in finding_of(told)
        assert wording("legal.stolen", language) in sale.before
        assert wording("legal.stopped-by-order", language, offices="Meridia") in sale.before
        assert sale.tones == ["wait"]
        assert wording("legal.no-leaf", language) not in told

    def test_of_the_entries_about_the_right_it_alone_is_marked(self, language):
        marked = [
            wording("rights.signed-by-thief", language) in did for did in actions("stolen-key", "AURORA", language)
        ]
        assert marked == [False, True, False]

    def test_free_text_of_the_order_is_announced_as_its_grounds(self, language):
        text = re.search(r"grounds: ([^}]+)", load("stolen-key").source.decode())[1]
        if language != "en":
            text = load_translations(language)[text]
        grounds = f"{wording('rights.grounds', language)} {text}"
        assert grounds in re.sub(r"<[^>]+>", "", render_run_page(collect_shipped_data("stolen-key"), language).decode())


@pytest.mark.parametrize("language", LANGUAGES)
def test_an_honest_sale_is_not_marked(language):
    told = section_of(collect_shipped_data("confidential-licence"), "legal", language)
    sale = TableRead(told, "legal-act-1")
    assert not mentions_stolen_key(finding_of(told) + sale.before, language)
    assert sale.tones == ["good"]


@pytest.mark.parametrize(("language", "readers"), [("en", {"offices": "EUIPO, UKIPO"}), ("zh", {})])
def test_a_licence_says_that_its_terms_are_confidential_and_who_may_read_them(language, readers):
    said = actions("confidential-licence", "LUMEN", language)
    confidential = pattern("rights.with-confidential", language, **readers)
    assert sum(bool(confidential.search(action)) for action in said) == 1
