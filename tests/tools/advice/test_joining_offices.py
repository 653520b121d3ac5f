"""Needs hold before and after offices join. `test_voting_needs.py` checks the voting rules against an enumeration."""

import pytest

from ipchain.tools.advice.choice import Adviser
from ipchain.tools.advice.needs import model
from ipchain.tools.advice.needs.model import CandidateDesign
from ipchain.tools.advice.needs.reading import parse_needs
from ipchain.tools.advice.needs.table import NEEDS
from ipchain.tools.advice.report.wording import describe_recommendation
from ipchain.tools.advice.trial_runs import TrialRuns
from tests.campaigns.drawn_needs import advise, ask, parse_file
from tests.support.wording.sentences import pattern, wording

pytestmark = pytest.mark.slow

FOUNDERS = {"PL": 15000, "CZ": 9000, "HU": 8000}


def judge(file, candidate, need):
    return ask(file, lambda judge: judge.judge_need(candidate, frozenset(), NEEDS[need]))


@pytest.mark.parametrize(
    ("need", "value", "limit"),
    [("wait", "3 s", "15 s"), ("down", 1, "15 s"), ("dishonest", 1, "30 s"), ("cut_off", ["HU"], "15 s")],
)
def test_each_latency_need_is_tested_with_the_filings_of_joining_offices(need, value, limit):
    """DE files more than its uplink can carry."""
    file = {"filings": FOUNDERS | {"SK": 3000}, "entry": "30 KB", "bandwidth": "1 Mbit/s"}
    file["needs"] = {need: value, "wait_in_trouble": limit}
    candidate = CandidateDesign("pbft")
    filings = 10_000_000 if need == "wait" else 99_000_000

    assert not judge(file, candidate, need).reason
    outcome = judge(file | {"joining": {"DE": filings}}, candidate, need)
    assert outcome.reason
    assert outcome.trial.has_joiners


def test_too_few_founders_are_named_as_the_reason(monkeypatch):
    monkeypatch.setattr(model, "MODELS_BY_PREFERENCE", ("hub", "raft"))
    advice = advise({"filings": {"PL": 15000, "CZ": 9000}, "joining": {"DE": 70000}, "needs": {"down": 1}})

    assert (advice.register.conflict, advice.register.conflict_joined) == (("down",), ())
    assert pattern("advice.before-joining").search(describe_recommendation(advice).text())
    assert {result.joined for row in advice.register.rows for result in row.results if result.reason} == {()}


def test_the_budget_applies_to_a_smaller_office_that_joins():
    """EE stores only its own ledger's few filings. MT joins the ledger of EM."""
    needs = {"cut_off": ["EE"], "region_goes_on": "yes", "storage": "100 MB"}
    file = {"filings": {"EM": 160000, "EE": 1200}, "needs": needs}
    candidate = CandidateDesign("raft", is_linked=True)

    assert not judge(file | {"joining": {"FR": 90000}}, candidate, "storage").reason
    assert judge(file | {"joining": {"MT": 800}}, candidate, "storage").reason == "misses"


def test_a_large_office_that_joins_does_not_round_the_votes_of_the_founders_away():
    file = {
        "filings": {"MT": 800, "CY": 900, "EE": 2500, "LV": 300},
        "joining": {"CN": 7_000_000},
        "needs": {"filings_behind": "50 %"},
    }
    rows = Adviser(TrialRuns(parse_file(file), {})).voting_rule_advice().rows

    assert next(row for row in rows if row.name == "double-majority").fits


@pytest.mark.parametrize(
    ("text", "ending"),
    [
        ("needs: {fewest_to_block: 4}", wording("advice.before-joining", finding="")),
        ("needs: {down: 3}", wording("advice.before-joining", finding="")),
        ("needs: {fewest_to_block: 9}", "can always block"),
        ("rule: {quota: 1/2}", "after DE joins"),
    ],
)
def test_a_contradiction_says_when_it_applies(text, ending):
    _, (problem,) = parse_needs("filings: {PL: 3, CZ: 2, HU: 1}\njoining: {DE: 1, MT: 1}\n" + text, "t")

    assert problem.message.endswith(ending)
