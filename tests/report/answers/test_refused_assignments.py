"""A refused assignment competes only for the countries, classes and share that it covers."""

import pytest

from tests.support.answers.national_cases import ELSEWHERE, MARK, run_in
from tests.support.answers.rival_dealings import assign, license_to_cleo
from tests.support.answers.step_runs import ask
from tests.support.wording.sentences import pattern

pytestmark = pytest.mark.slow

EARLIER = {"signed": "2026-12-01"}
LATER = {"signed": "2026-12-15"}


def find_owners(office, *steps, **settings):
    facts = run_in(office, MARK, *steps, **settings)
    assert facts.result.ok
    return facts, ask(facts, owner="nova").value["nova"]["in_law"]


def find_effect(facts, step, office):
    return ask(facts, legal_effect={"of": step, "at_office": office})


def test_a_refused_assignment_for_one_country_wins_only_there():
    _, owners = find_owners("DE", assign(office="DE"), assign("ann", "dan", "DE", territory=["DE"], **EARLIER))
    assert owners == {"DE": {"Dan": "1/1"}, ELSEWHERE: {"Bob": "1/1"}}


def test_a_refused_assignment_for_another_country_does_not_outrank_an_unrecorded_one():
    claim = assign("ann", "dan", ELSEWHERE, territory=[ELSEWHERE], signed="2027-01-02")
    steps = (assign(office=ELSEWHERE, **EARLIER), claim, {"record": {"right": "nova", "at_office": "EM"}})
    facts, owners = find_owners("EM", *steps)
    assert owners["EM"] == {"Bob": "1/1"}
    assert find_effect(facts, "to-bob", "EM").value == {"EM": "in-effect"}


def test_a_refused_dealing_in_classes_that_the_mark_lacks_is_no_claim():
    claim = assign("ann", "dan", "DE", part_of=[12], **EARLIER)
    licence = license_to_cleo("DE", territory=["DE"], part_of=[12], **EARLIER)
    facts, owners = find_owners("DE", assign(office="DE"), claim, licence)
    assert owners["DE"] == {"Bob": "1/1"}
    assert find_effect(facts, "licence", "DE").value != {"DE": "in-effect"}


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize(("office", "sale", "claim"), [("DE", {}, EARLIER), ("GB", EARLIER, LATER)])
@pytest.mark.parametrize(
    ("resale", "expected"),
    [
        (None, {"Bob": "1/2", "Dan": "1/2"}),
        ({}, {"Cleo": "1/2", "Dan": "1/2"}),
        ({"share": "1/4"}, {"Bob": "1/4", "Cleo": "1/4", "Dan": "1/2"}),
    ],
)
def test_the_recorded_buyer_gets_the_share_that_a_claim_leaves(office, sale, claim, resale, expected):
    steps = [assign(office=office, **sale), assign("ann", "dan", office, share="1/2", **claim)]
    if resale is not None:
        steps.append(assign("bob", "cleo", office, **resale))
    facts, owners = find_owners(office, *steps)
    assert owners[office] == expected
    answered = find_effect(facts, "to-bob", office)
    assert answered.value == {office: "in-effect"}
    assert pattern("law-effects.outranked-in-part").search(answered.because[0].en)


def test_the_recorded_buyer_keeps_the_classes_that_a_claim_does_not_cover():
    facts, owners = find_owners("DE", assign(office="DE"), assign("ann", "dan", "DE", part_of=[9], **EARLIER))
    assert owners["DE"] == "unknown"
    assert find_effect(facts, "to-bob", "DE").value == find_effect(facts, "to-dan", "DE").value == {"DE": "in-effect"}
