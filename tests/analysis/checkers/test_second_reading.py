"""The guarantees of the second reading share one tracker, and none holds for a right that it could not follow."""

from datetime import date

import pytest
from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading import refusals, tracker
from ipchain.analysis.checkers.second_reading.record import RecordBook
from ipchain.analysis.checkers.second_reading.title import OneOwner
from ipchain.analysis.checkers.verdict import Finding
from ipchain.rights import actions
from ipchain.rights.dealings import dealing
from ipchain.rights.records.ruling import Refused
from ipchain.rights.replica import judging
from ipchain.scenario.loader import load, parse
from ipchain.sentences.catalogue import parse_language
from ipchain.simulator.runner import run
from tests.support.checkers.made_events import AURORA, executed, filing, licence, sale, tally_of

STORY = """\
ipchain: 1
title: A pledge
offices: [EM, JP]
consensus: hub
parties: {{ann: {{name: Ann, home: EM}}, bob: {{name: Bob, home: EM}}}}
steps:
  - register: {{right: nova, kind: trade-mark, at_office: EM, owner: ann, nice_classes: [9, 25]}}
  - register: {{right: vega, kind: trade-mark, at_office: EM, owner: ann}}
{steps}
expect: [{expect}]
"""
PLEDGE = "  - pledge: {right: nova, at_office: EM, from: ann, to: bob}"


def played(steps=PLEDGE, expect="", story=STORY):
    scenario, problems = parse(story.format(steps=steps, expect=expect), "story")
    assert scenario is not None, problems
    result = run(scenario, measured=False)
    return result, {one.id: one for one in result.verdicts}


@pytest.mark.slow
def test_each_entry_is_decoded_once_for_all_four_guarantees(monkeypatch):
    decoded, decode = [], tracker.read_action
    monkeypatch.setattr(tracker, "read_action", lambda content: decoded.append(content.kind) or decode(content))
    _, verdicts = played(expect="{id: due-dates, always: due-dates}")

    assert decoded == ["register", "register", "pledge"]
    assert [verdicts[name].checks for name in ("one-owner", "life-cycle", "due-dates")] == [6, 6, 3]
    assert verdicts["register-rules"].finding is Finding.HOLDS


@pytest.mark.slow
@pytest.mark.parametrize("by", ["ann", "bob"], ids=["accepted", "refused"])
def test_an_act_that_it_does_not_know_makes_the_run_not_tested(monkeypatch, by):
    steps = PLEDGE.replace("from: ann, to: bob", "from: bob, to: ann") if by == "bob" else PLEDGE
    assert played(steps)[0].finding is Finding.HOLDS
    monkeypatch.delitem(refusals._RULES, actions.Pledge)
    result, verdicts = played(steps)
    said = verdicts["register-rules"].observed

    assert (result.finding, verdicts["register-rules"].finding) == (Finding.NOT_TESTED, Finding.NOT_TESTED)
    assert (said.arguments["right"], said.arguments["why"].key) == ("nova", "left.unknown-act")
    assert "nova" in said.text(parse_language("zh")) != said
    assert played(steps, "{id: dates, always: due-dates}")[1]["dates"].observed == said


ORDER = """\
  - jump: {years} years
  - {verb}: {{right: nova, at_office: QP}}"""


def ordered(verb, years):
    story = STORY.replace("[EM, JP]", "{{EM: {{}}, QP: {{name: Court, role: court, near: EM}}}}")
    return played(ORDER.format(verb=verb, years=years), story=story)[1]["register-rules"]


@pytest.mark.parametrize(("verb", "years"), [("freeze", 1), ("restore", 12)], ids=["it lives", "it has expired"])
def test_the_refusal_of_a_court_s_order_is_judged(monkeypatch, verb, years):
    assert ordered(verb, years).finding is Finding.HOLDS
    judge, wrong = judging.judge, Refused("life-cycle")
    monkeypatch.setattr(
        judging, "judge", lambda act, case, *more: wrong if case.at.office == "QP" else judge(act, case, *more)
    )

    assert ordered(verb, years).finding is Finding.DOES_NOT_HOLD


def test_a_refusal_that_it_cannot_judge_makes_the_guarantee_not_tested(monkeypatch):
    monkeypatch.setattr(RecordBook, "infer_state", lambda *_: None)

    assert ordered("unfreeze", 1).finding is Finding.NOT_TESTED


@pytest.mark.slow
def test_a_stated_limit_makes_the_guarantee_not_tested_and_lets_the_run_hold():
    result = run(load("two-registers"), measured=False)
    verdict = next(one for one in result.verdicts if one.id == "register-rules")

    assert (result.finding, verdict.finding) == (Finding.HOLDS, Finding.NOT_TESTED)
    assert verdict.observed.arguments["what"].arguments["why"].key == "left.link"


def test_a_right_that_was_split_off_keeps_its_periods(monkeypatch):
    steps = """\
  - assign: {right: nova, at_office: EM, from: ann, to: bob, part_of: [9]}
  - jump: 11 years
  - correct: {right: nova/2, at_office: EM}"""
    expect = "{id: dates, always: due-dates}"
    assert played(steps, expect)[1]["dates"].finding is Finding.HOLDS
    divided = dealing._divide_right

    def with_a_longer_term(case, right, part, *more):
        return divided(case, right, replace(part, expires_on=date(2099, 1, 1)), *more)

    monkeypatch.setattr(dealing, "_divide_right", with_a_longer_term)
    assert played(steps, expect)[1]["dates"].finding is Finding.DOES_NOT_HOLD


def test_a_right_with_nothing_but_owners_and_a_state_gets_no_record():
    owner = OneOwner()
    tally_of(owner, executed(filing(), AURORA), executed(licence(), AURORA, height=2))
    assert not owner.tracker.book.records
    tally_of(owner, executed(sale(part_of=(29,)), AURORA, height=3))
    assert set(owner.tracker.book.records) == {"mark", "mark/2"}
