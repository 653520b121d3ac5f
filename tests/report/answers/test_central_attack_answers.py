"""Answers on an invalidated mark and its transformation name the dates and rules that decided them."""

import pytest

from ipchain.report.answers.causes import find_all_causes
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.answers.drawn_stories import played
from tests.support.answers.rival_dealings import assign, find_falsehoods, license_to_cleo, run_dealings
from tests.support.answers.step_runs import MARK, ask
from tests.support.wording.sentences import as_sentence, pattern, wording

pytestmark = pytest.mark.slow

RIGHT = {"right": "nova", "at_office": "GB"}
IN_TIME = pattern(
    "law-grounds.dated-by-receipt",
    office="JPO",
    act=wording("answer.act-register", right="NOVA"),
    received="3 June 2030",
    day="6 June 2030",
)


def run_attack(*, claims_priority=True, earlier_designations=(), **settings):
    """The basic mark falls on 4 March 2030. JPO is cut off from before the transformation until after its deadline."""
    designation = RIGHT | {"to": ["JP"], "route": "madrid", "claims_priority": claims_priority}
    transformation = MARK | {"right": "nova-jp", "at_office": "JP", "transforms": "nova"}
    steps = [
        {"at": "2026-03-02", "register": MARK | RIGHT},
        *earlier_designations,
        {"at": "2026-06-01", "extend": designation},
        {"id": "attack", "at": "2029-03-01", "challenge": RIGHT | {"by": "bob", "ground": "invalidity"}},
        {"at": "2030-03-04", "decide": RIGHT | {"upheld": True}},
        {"at": "2030-06-03", "register": transformation},
    ]
    scenario = {
        "title": "A central attack",
        "offices": ["GB", "DE", "JP"],
        "parties": {"ann": {"name": "Ann", "home": "GB"}, "bob": {"name": "Bob"}},
        "steps": steps,
        "faults": [{"at": "2030-06-02", "for": "4 days", "partition": {"isolate": "JP"}}],
    }
    return RunFacts(played(scenario | settings))


@pytest.fixture(scope="module")
def attacked():
    return run_attack(ask={"priority_date": "nova-jp", "but_for": ["dated_by=receipt"]})


def test_a_receipt_that_met_the_time_limit_is_a_main_ground(attacked):
    answered = ask(attacked, priority_date="nova-jp")
    assert any(IN_TIME.search(answered.because[position].en) for position in answered.main_grounds)


def test_a_confirmation_that_missed_the_time_limit_gives_both_dates():
    answered = ask(run_attack(dated_by="order"), priority_date="nova-jp")
    assert any(pattern("law-grounds.submitted-in-time").search(ground.en) for ground in answered.because)
    assert not any(IN_TIME.search(ground.en) for ground in answered.because)


def test_a_step_that_was_confirmed_in_time_names_no_dating_rule(attacked):
    assert not any("dated_by" in ground.en for ground in ask(attacked, outcome="attack").because)


def test_a_run_reports_a_listed_change_that_changes_nothing(attacked):
    ((cause,),) = find_all_causes(attacked)
    assert (cause.change, cause.finding) == ("dated_by=receipt", "same")


def test_an_invalid_mark_has_a_day_of_decision_and_no_last_day_of_protection(attacked):
    answered = ask(attacked, status=RIGHT)
    assert pattern("ask.full-invalid", where=" in the United Kingdom", decided="4 March 2030").search(
        answered.answer.en
    )
    assert not any(pattern("answer.right-last-day").search(ground.en) for ground in answered.because)
    assert find_falsehoods(attacked, status=RIGHT) == []


def test_a_challenge_is_admitted_rather_than_accepted(attacked):
    admission = pattern("ask.holds-did-admit", office="UKIPO", act=pattern("answer.act-challenge"))
    assert pattern("ask.verdict", verdict="yes", what=admission).match(ask(attacked, outcome="attack").answer.en)


def test_a_transformation_names_the_priority_date_that_it_keeps(attacked):
    answer = ask(attacked, priority_date="nova-jp").answer.en
    rank = pattern("ask.full-from-day-kept", day="2 March 2026", where=" in Japan", kept=wording("ask.kept-priority"))
    assert pattern("answer.sentence", clause=rank).fullmatch(answer)


def test_a_transformation_of_a_subsequent_designation_keeps_the_date_of_that():
    first = {"at": "2026-04-01", "extend": RIGHT | {"to": ["DE"], "route": "madrid"}}
    answer = ask(run_attack(claims_priority=False, earlier_designations=[first]), priority_date="nova-jp").answer.en
    rank = pattern("ask.full-from-day-kept", day="1 June 2026", where=" in Japan", kept=wording("ask.kept-designation"))
    assert as_sentence(rank).fullmatch(answer)


def test_no_ground_suggests_that_recordal_would_cure_a_licence_from_a_former_owner():
    facts = run_dealings(assign(), license_to_cleo("GB", territory=["GB"]))
    (ground,) = ask(facts, legal_effect="licence").because
    assert wording("law-refusals.not-owner-former", party="Ann", right="NOVA") in ground.en
