"""`register-rules` bounds the legal effect that offices report: each bound finds a planted fault."""

from dataclasses import replace
from functools import cache

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.rights.legal_effects import legal_effect, recorded_dealings
from ipchain.rights.legal_effects.dealing_law import Rule
from ipchain.rights.legal_effects.legal_effect import EndOfEffect, RecordalRoute
from ipchain.rights.office_law.legal_profile import Effect
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run

pytestmark = pytest.mark.slow

STORY = """\
ipchain: 1
title: Dealings that end, and dealings that last
calendar: 2026-01-13
duration: 20 s
offices: [EM, GB]
parties: {ann: {home: EM}, bob: {home: EM}, cat: {home: EM}, dan: {home: EM}}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: ann, words: NOVA, nice_classes: [9]}
  - extend: {right: nova, at_office: EM, to: [GB]}
  - register: {right: orbit, kind: trade-mark, at_office: EM, owner: ann, words: ORBIT, nice_classes: [9]}
  - jump: 1 year
  - {id: expired, license: {right: nova, at_office: EM, from: ann, to: bob, territory: [EM], term: 1 year}}
  - {id: licence, license: {right: nova, at_office: EM, from: ann, to: cat, territory: [EM, GB]}}
  - {id: repaid, pledge: {right: nova, at_office: EM, from: ann, to: dan}}
  - discharge: {right: nova, at_office: EM, by: dan}
  - {id: sale, assign: {right: nova, at_office: EM, from: ann, to: dan}}
  - {id: given-up, license: {right: orbit, at_office: EM, from: ann, to: bob, territory: [EM]}}
  - surrender: {right: orbit, at_office: EM}
  - jump: 2 years
"""


@cache
def load_story():
    scenario, problems = parse(STORY, "story")
    assert scenario is not None, problems
    return scenario


def judge_story():
    return next(verdict for verdict in run(load_story(), measured=False).verdicts if verdict.id == "register-rules")


def assert_violated_by(step):
    verdict = judge_story()
    assert verdict.finding is Finding.DOES_NOT_HOLD
    assert f"({step}, " in verdict.observed


def test_the_true_effects_hold():
    assert judge_story().finding is Finding.HOLDS


@pytest.mark.parametrize("step", ["expired", "repaid", "given-up"])
def test_an_effect_that_outlasts_its_end_is_found(monkeypatch, step):
    find_end = recorded_dealings._find_end
    monkeypatch.setattr(
        recorded_dealings, "_find_end", lambda act, *rest: None if act.reference == step else find_end(act, *rest)
    )
    assert_violated_by(step)


def test_a_running_licence_that_is_shown_as_ended_is_found(monkeypatch):
    find_end = recorded_dealings._find_end
    monkeypatch.setattr(
        recorded_dealings,
        "_find_end",
        lambda act, *rest: find_end(act, *rest) or EndOfEffect("licence-ended", act.executed_on),
    )
    assert_violated_by("licence")


@pytest.mark.parametrize(
    ("step", "route"),
    [("licence", RecordalRoute.OWN), ("sale", RecordalRoute.OWN), ("sale", RecordalRoute.ELSEWHERE)],
)
def test_an_effect_that_mistakes_the_register_of_a_recordal_is_found(monkeypatch, step, route):
    find_route = recorded_dealings._find_route
    monkeypatch.setattr(
        recorded_dealings,
        "_find_route",
        lambda act, office: route if act.reference == step else find_route(act, office),
    )
    assert_violated_by(step)


def test_an_effect_under_the_wrong_class_is_found(monkeypatch):
    find_rule = legal_effect.find_effect_rule

    def make_assignments_declaratory(profile, kind, verb, **flags):
        rule = find_rule(profile, kind, verb, **flags)
        if verb != "assign":
            return rule
        return Rule(rule.office, rule.path, replace(rule.fact, value=Effect.DECLARATORY))

    monkeypatch.setattr(legal_effect, "find_effect_rule", make_assignments_declaratory)
    assert_violated_by("sale")
