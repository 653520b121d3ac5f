"""A ground cites the provisions that decide, and marks an inferred rule as inferred."""

import pytest

from tests.support.answers.national_cases import ELSEWHERE, MARK, run_in
from tests.support.answers.rival_dealings import MONTH, PARTIES, assign, license_to_cleo
from tests.support.answers.step_runs import ask, run_steps

pytestmark = pytest.mark.slow


def test_a_competing_claim_under_an_inferred_rule_says_so_once():
    licence = license_to_cleo("CA", territory=["CA"], signed="2026-12-01")
    answered = ask(run_in("CA", MARK, assign(office="CA"), licence), legal_effect="licence")
    assert answered.because[0].en.endswith("(inferred from Trademarks Act s. 50(1)).")
    assert "".join(ground.en for ground in answered.because).count("inferred") == 1
    assert "".join(ground.zh for ground in answered.because).count("推断") == 1


def test_an_inferred_rule_is_cited_even_where_a_ground_covers_too_many_offices_to_cite_each():
    offices = ["CA", "DE", "FR", "IN", "US"]
    filing = {"register": MARK | {"right": "nova", "at_office": "DE", "owner": "ann"}}
    extension = {"extend": {"right": "nova", "at_office": "DE", "to": ["CA", "FR", "IN", "US"], "route": "direct"}}
    steps = (filing, extension, {"jump": "2 years"}, license_to_cleo(territory=offices))
    grounds = ask(run_steps(*steps, offices=offices, parties=PARTIES), legal_effect="licence").because
    assert "for Canada: inferred from Trademarks Act s. 50(1)" in "".join(ground.en for ground in grounds)


def run_international(right, route, office, dealing):
    filing = {"register": right | {"right": "nova", "at_office": "DE", "owner": "ann"}}
    extension = {"extend": {"right": "nova", "at_office": "DE", "to": ["IB", office], "route": route}}
    steps = (filing, {"jump": "8 months"}, extension, {"jump": "2 years"}, dealing, MONTH)
    return run_steps(*steps, offices=["DE", "IB", office], parties=PARTIES)


def test_a_licence_that_wipo_recorded_cites_the_treaty_and_the_national_rule():
    facts = run_international(MARK, "madrid", ELSEWHERE, license_to_cleo("IB", territory=[ELSEWHERE]))
    ground = ask(facts, legal_effect="licence").because[0].en
    assert ground.endswith("(Madrid Regulations Rule 20bis; MSchG Art. 18(2)).")


@pytest.mark.parametrize(
    ("right", "route", "article"),
    [(MARK, "madrid", "Madrid Protocol Art. 9"), ({"kind": "design"}, "hague", "Hague Geneva Act Art. 16(2)")],
)
def test_an_assignment_that_wipo_recorded_cites_the_treaty(right, route, article):
    facts = run_international(right, route, "EM", assign(office="IB", territory=["EM"]))
    for question in ({"legal_effect": {"of": "to-bob", "at_office": "EM"}}, {"owner": "nova"}):
        assert f"({article}; " in "".join(ground.en for ground in ask(facts, **question).because)
