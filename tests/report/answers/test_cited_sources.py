"""A ground cites the provisions that decide, and marks an inferred rule as inferred."""

import random
import re
from collections import Counter

import pytest

from ipchain.report.answers.grounds import find_traced_facts
from ipchain.report.answers.replies import reply_to
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.legal_profile import Confidence
from ipchain.scenario.loading.questions import build_question
from ipchain.sentences.sentence import iter_clauses
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.answers.dealing_stories import draw_dealing_story
from tests.support.answers.drawn_stories import played, questions_on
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


def list_facts_behind(facts, ground):
    """List the facts on which a ground rests. A rank lists the rule on notice even where that cannot matter."""
    for clause in iter_clauses(ground):
        if isinstance(grounds := clause.arguments.get("grounds"), Grounds):
            yield from grounds.stated_facts
        for row in clause.arguments.get("effects", ()):
            if row.missing_facts and row.reason != "national-law-decides":
                continue  # the ground says that the law is not known
            for (path, *_), fact in zip(row.grounds, find_traced_facts(facts, row), strict=True):
                is_idle_notice = path.endswith("knowledge_counts") and row.grounds[0][1] != "third_party"
                is_idle_recordal = path.endswith("ib_licence_effect") and row.validity == "without-recordal"
                if not is_idle_notice and not is_idle_recordal:
                    yield fact


def count_marked_rules(seed):
    """Compare the grounds of a drawn story's answers with the confidence of the facts behind them."""
    facts = RunFacts(played(draw_dealing_story(seed)))
    counts = Counter()
    for slots in questions_on(facts.scenario, random.Random(seed)):
        for ground in reply_to(facts, build_question(slots, facts.scenario)).grounds:
            behind = list(list_facts_behind(facts, ground))
            inferred = [fact for fact in behind if fact.confidence is Confidence.INFERRED]
            assert ("inferred" in ground) == bool(inferred), (seed, ground)
            assert ground.count("inferred") == ground.text("zh").count("推断"), (seed, ground)

            marked_articles = " ".join(re.findall(r"inferred from ([^;]*)", ground))
            for fact in inferred:
                assert fact.article.partition(" ")[0] in marked_articles, (seed, ground)
            for citation in re.split(r"for [^:;()]+: |no source is known", ground):
                assert citation.count("inferred") <= 1, (seed, ground)
            counts["inferred" if inferred else "stated"] += bool(behind)
    return counts


def test_in_drawn_stories_each_inferred_rule_is_marked_once_and_no_other_rule_is():
    counts = sum(map(count_marked_rules, range(1, 11)), Counter())
    assert counts["inferred"] >= 10
    assert counts["stated"] >= 10
