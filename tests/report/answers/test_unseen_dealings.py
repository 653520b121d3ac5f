"""An answer claims no more than the ledgers show: not where a link withholds dealings, and not where they disagree."""

import pytest

from ipchain.report.answers.on_legal_effect import answer_legal_effect
from ipchain.report.answers.on_owner import answer_owner
from ipchain.scenario.loader import parse
from ipchain.scenario.sections.questions import Question
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.wording.sentences import mentions, wording

pytestmark = pytest.mark.slow

STORY = """
ipchain: 1
title: A right on two ledgers
offices: [GB, JP]
ledgers: {{west: {{offices: [GB], consensus: hub}}, east: {{offices: [JP], consensus: hub}}}}
links: [{{between: [west, east], shares: [{shares}]}}]
parties: [Alder, Birch]
steps:
  - {{at: 2027-02-01, register: {{right: nova, kind: trade-mark, at_office: GB, owner: Alder, nice_classes: [9]}}}}
  - {{at: 2027-03-02, extend: {{right: nova, at_office: GB, to: [JP], route: direct}}}}
{steps}
  - {{at: 2029-10-02, query: {{right: nova, at_office: JP}}}}
"""
SALE = "  - {id: sale, at: 2029-02-06, assign: {right: nova, at_office: GB, from: Alder, to: Birch}}"
RECORDAL = "  - {at: 2029-03-06, record: {right: nova, at_office: JP}}"
SALE_BACK = "  - {at: 2029-04-03, assign: {right: nova, at_office: GB, from: Birch, to: Alder}}"
CLAIM = "  - {id: claim, at: 2029-02-06, challenge: {right: nova, at_office: GB, by: Birch, ground: title}}"
AWARD = "  - {at: 2029-04-03, decide: {right: nova, at_office: GB, upheld: yes}}"
WITHOUT_DEALINGS = "title, parts, licences, interests"


def read_facts(shares, *steps):
    scenario, problems = parse(STORY.format(shares=shares, steps="\n".join(steps)), "story")
    assert scenario is not None, [problem.message for problem in problems]
    return RunFacts(run(scenario, measured=False))


def find_owners(facts):
    in_law = answer_owner(facts, Question("owner", right="nova")).value["nova"]["in_law"]
    return [owners if isinstance(owners, str) else ", ".join(owners).lower() for owners in in_law.values()]


@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize(
    ("shares", "steps", "owners"),
    [
        (WITHOUT_DEALINGS, [], ["alder", "alder"]),
        (WITHOUT_DEALINGS, [SALE], ["birch", "unknown"]),
        (WITHOUT_DEALINGS, [SALE, RECORDAL], ["birch", "birch"]),
        (WITHOUT_DEALINGS, [SALE, RECORDAL, SALE_BACK], ["alder", "unknown"]),
        (WITHOUT_DEALINGS, [CLAIM, AWARD], ["birch", "unknown"]),
        (f"{WITHOUT_DEALINGS}, dealings", [SALE], ["birch", "alder"]),  # Japan's Trademark Act Art. 35
    ],
)
def test_the_legal_owner_is_not_known_where_a_change_is_unseen(shares, steps, owners):
    assert find_owners(read_facts(shares, *steps)) == owners


def test_the_effect_of_an_unseen_dealing_is_not_known():
    reply = answer_legal_effect(read_facts(WITHOUT_DEALINGS, SALE), Question("legal_effect", of="sale"))
    assert reply.value == {"GB": "in-effect", "JP": "unknown"}


def test_no_owner_is_on_the_ledger_where_ledgers_differ():
    answer = answer_owner(read_facts("parts", SALE), Question("owner", right="nova")).answer.localize()
    assert "on the ledger" not in answer.en
    assert "Birch" not in answer.en
    assert "账本上" not in answer.zh


def test_an_untested_expectation_names_the_link_and_not_the_law():
    story = STORY.format(shares=WITHOUT_DEALINGS, steps=SALE)
    scenario, _ = parse(story + "expect: [{at_end: {right: nova, at_offices: [JP], owner_in_law: Alder}}]", "story")
    observations = [str(verdict.observed) for verdict in run(scenario, measured=False).verdicts]
    assert any(mentions(text, "JP", wording("scope.dealings-not-shared")) for text in observations)
