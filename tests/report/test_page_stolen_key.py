"""What a thief signed is marked wherever the page treats it as a deal, in both languages."""

import re
from functools import cache

import pytest
from wording import wording

from ipchain.experiment.runner import run
from ipchain.report.data.run import collect_run_data
from ipchain.report.page import legal, rights
from ipchain.report.page.render import page
from ipchain.report.page.words import Words
from ipchain.scenario.loader import load

CONTESTED = {"en": "with a stolen key", "zh": "以被盗密钥签署"}
GROUNDS = {"en": "Grounds: entered with a stolen key", "zh": "理由\N{FULLWIDTH COLON} entered with a stolen key"}


@cache
def dossier(name):
    return collect_run_data(run(load(name)))


def rows_of(name, right, language):
    return next(one for one in rights.shows(dossier(name), Words(language)).lives if right in one.title).rows


@pytest.mark.parametrize("language", CONTESTED)
class TestTheForgedSale:
    def test_the_law_says_that_it_can_be_contested_and_that_dealings_are_stopped(self, language):
        told = legal.shows(dossier("stolen-key"), Words(language))
        (sale,) = told.acts
        assert CONTESTED[language] in told.finding
        assert CONTESTED[language] in sale.facts
        assert wording("legal.stopped-by-order", language, offices="Meridia") in sale.facts
        assert [row.tone for row in sale.rows] == ["wait"]

    def test_of_the_entries_about_the_right_it_alone_is_marked(self, language):
        marked = [CONTESTED[language] in row.did for row in rows_of("stolen-key", "AURORA", language)]
        assert marked == [False, True, False]

    def test_free_text_of_the_order_is_announced_as_its_grounds(self, language):
        assert GROUNDS[language] in re.sub(r"<[^>]+>", "", page(dossier("stolen-key"), language).decode())


@pytest.mark.parametrize("language", CONTESTED)
def test_an_honest_sale_is_not_marked(language):
    told = legal.shows(dossier("confidential-licence"), Words(language))
    assert CONTESTED[language] not in told.finding + told.acts[0].facts
    assert [row.tone for row in told.acts[0].rows] == ["good"]


@pytest.mark.parametrize(("language", "says"), [("en", "may read them: EUIPO, UKIPO."), ("zh", "其条款保密")])
def test_a_licence_says_that_its_terms_are_confidential_and_who_may_read_them(language, says):
    said = [row.did for row in rows_of("confidential-licence", "LUMEN", language)]
    assert [says in one for one in said].count(True) == 1
