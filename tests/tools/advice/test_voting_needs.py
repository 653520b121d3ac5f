"""The search for a voting rule. `tests/support/governance/drawn_quotas.py` has the enumeration that checks it."""

import pytest
from msgspec.structs import replace

import ipchain
from ipchain.api.scenario_data import to_yaml_data
from ipchain.scenario.loader import load_text
from ipchain.scenario.yaml.writing import format_yaml_document
from ipchain.simulator.comparisons.comparison import compare
from ipchain.simulator.comparisons.workers import WorkerPool
from ipchain.tools.advice.choice import Adviser
from ipchain.tools.advice.decisions import VotingRuleEvaluator
from ipchain.tools.advice.needs import model
from ipchain.tools.advice.needs.model import Trial
from ipchain.tools.advice.needs.reading import parse_needs
from ipchain.tools.advice.needs.table import NEEDS as NEEDS_TABLE
from ipchain.tools.advice.needs.trials import VOTING_PERIOD_US, build_comparison_text
from ipchain.tools.advice.report.sheet import render_advice_page
from ipchain.tools.advice.trial_runs import TrialRuns
from tests.campaigns.drawn_needs import against_replays
from tests.support.governance.drawn_quotas import against_quotas, drawn_votes
from tests.support.wording.sentences import pattern

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _one_register(monkeypatch):
    """The voting rule does not depend on the register, whose other candidates would take most of the time."""
    monkeypatch.setattr(model, "MODELS_BY_PREFERENCE", ("hub",))


def decided(file):
    """Advice on the voting rule alone, which takes no run."""
    return Adviser(TrialRuns(parse_needs(format_yaml_document(to_yaml_data(file)), "t")[0], {})).voting_rule_advice()


def figures(row):
    return {one.need: one.value for one in row.results}


EIGHT = {"EM": 160000, "IT": 50000, "PL": 15000, "PT": 20000, "EE": 2000, "MT": 800, "KE": 6000, "BR": 400000}
TEN = dict(zip(("EM", "IT", "PL", "PT", "LT", "LV", "EE", "MT", "FR", "DE"), range(1000, 0, -100), strict=True))
SEVEN_OF_EIGHT = {"filings": EIGHT, "needs": {"fewest_to_block": 2, "least_power": "10 %", "filings_behind": "30 %"}}


def test_a_quota_that_no_usual_rule_has_is_found():
    decisions = decided(SEVEN_OF_EIGHT)

    assert (decisions.choice, decisions.chosen_row.rule) == ("offices-7-of-8", {"quota": "87.5 %"})
    assert figures(decisions.chosen_row) == pytest.approx(
        {"fewest_to_block": 2, "least_power": 0.125, "filings_behind": 0.388, "adopted": 0.164}, abs=0.001
    )


def test_a_rule_that_rejects_everything_is_not_chosen_for_seldom_lapsing():
    decisions = decided({"filings": TEN, "voters": {"turnout": "60 %", "support": "60 %"}, "needs": {"lapsed": "10 %"}})
    unanimity = next(row for row in decisions.rows if row.name == "unanimity")

    assert [one.need for one in unanimity.results if one.reason] == ["adopted"]
    assert (decisions.chosen_row.rule["quota_of"], decisions.chosen_row.fewest_to_decide) == ("cast", 4)
    assert figures(decisions.chosen_row)["adopted"] > 0.7


@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize("seed", range(1, 7))
def test_drawn_needs_agree_with_an_enumeration_of_quotas(seed):
    file = drawn_votes(seed, sizes=range(3, 9))

    assert list(against_quotas(file, decided(file))) == []


def test_the_enumeration_sees_a_missed_rule_and_one_that_adopts_too_little():
    decisions = decided(SEVEN_OF_EIGHT)
    missed = replace(decisions, choice="", conflict=tuple(SEVEN_OF_EIGHT["needs"]))

    assert any("nothing is said" in one for one in against_quotas(SEVEN_OF_EIGHT, missed))
    assert any("adopts only" in one for one in against_quotas(SEVEN_OF_EIGHT, replace(decisions, choice="unanimity")))


def test_the_own_rule_wins_if_it_fits_and_is_shown_if_not():
    rule = {"model": "weighted", "weights": {"EM": 3, "BR": 3, "IT": 2, "MT": 1}, "quota": "3/5", "veto": ["MT"]}
    file = {"filings": EIGHT, "rule": rule}
    blocked = decided(file | {"needs": {"fewest_to_block": 2}})

    assert decided(file).choice == "own-rule"
    assert (blocked.choice, blocked.rows[0].name, blocked.rows[0].fits) == ("two-thirds", "own-rule", False)


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("name", ["own-rule", "square-root-2-of-3-cast-present-1-of-2"])
def test_motions_counted_without_a_ledger_end_as_in_a_run(name):
    own = "rule: {model: two-chamber, weights: {EM: 5, KE: 2}, veto: AP, present: 2/3}"
    needs = parse_needs(f"filings: {{EM: 9000, KE: 500, AP: 400}}\nvoters: {{turnout: 70 %}}\n{own}", "t")[0]
    (run,) = compare(load_text(build_comparison_text(needs, {Trial(name, "", "votes"): ()})), where=WorkerPool(1)).runs
    rules, played = (
        VotingRuleEvaluator(needs),
        {need: run.figure(NEEDS_TABLE[need].metric) for need in ("lapsed", "losing")},
    )
    played["time_to_decide"] = run.figure("decision_time.median") * needs.voters.voting_period_us / VOTING_PERIOD_US

    assert {need: rules.get_metric(name, need) for need in played} == pytest.approx(played, rel=0.03)


POWER = {
    "filings": {"DE": 70000, "FR": 90000, "ES": 50000},
    "joining": {"MT": 800},
    "needs": {"least_power": "30 %", "fewest_to_block": 2},
}
FILINGS = {
    "filings": {"PL": 15000, "CZ": 9000, "HU": 8000},
    "joining": {"DE": 70000},
    "needs": {"filings_behind": "50 %"},
}


def test_a_need_that_no_rule_meets_after_joining_fails_the_advice():
    advice = ipchain.advise(POWER, jobs=1)

    assert (advice.fits, advice.conflict) == (False, ("least_power",))
    assert pattern("advice.across-joining").search(advice.answer.text())
    assert "MT" in advice.answer.text()
    assert "MT 加入前后" in advice.answer.text("zh")
    assert "25 % after MT joins" in render_advice_page(advice.data).decode().replace("\xa0", " ")
    assert list(against_replays(advice.data)) == []


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("register", "faults"), [("hub", {}), ("standby", {"down": 1})], ids=["hub", "standby"])
def test_the_rule_holds_in_the_chosen_scenario_after_the_admission(register, faults, monkeypatch):
    monkeypatch.setattr(model, "MODELS_BY_PREFERENCE", (register,))
    advice = ipchain.advise(FILINGS | {"needs": FILINGS["needs"] | faults}, jobs=1).data
    two_thirds = next(one for one in advice.decisions.rows[0].results if one.need == "filings_behind")

    assert (two_thirds.reason, two_thirds.value) == ("misses", pytest.approx(32 / 102))
    assert ("joining", "two-thirds") in {(one.need, one.choice) for one in advice.decisions.changes}
    assert list(against_replays(advice)) == []

    # The founders have 31 % of the filings, so they must not decide against DE. DE with two of them may.
    steps = ""
    for motion, opponent, outcome in (("founders", "DE", "rejected"), ("with-de", "HU", "adopted")):
        ballots = ", ".join(f"{code}: {'no' if code == opponent else 'yes'}" for code in ("HU", "PL", "CZ", "DE"))
        steps += f"  - {{id: {motion}, propose: {{at_office: PL, decision: upgrade, version: {motion}}}}}\n"
        steps += f"  - {{vote: {{proposal: {motion}, ballots: {{{ballots}}}}}, expect: {outcome}}}\n"
    assert ipchain.run(ipchain.load_text(advice.replays["choice.yaml"].replace("\nload:\n", f"\n{steps}load:\n"))).ok


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("seed", range(1, 4))
def test_drawn_needs_with_joining_offices_agree_with_the_coalitions(seed):
    file = drawn_votes(seed, sizes=range(6, 9))
    offices = list(file["filings"].items())
    file |= {"filings": dict(offices[2:]), "joining": dict(offices[:2])}

    assert list(against_quotas(file, decided(file))) == []


def test_a_need_is_judged_between_two_admissions():
    """Two thirds need 67 % of the filings at first and 59 % in the end, but only 30 % in between."""
    file = {"filings": {"PL": 10, "CZ": 10, "HU": 10}, "joining": {"DE": 70, "FR": 70}}
    two_thirds = decided(file | {"needs": {"filings_behind": "40 %"}}).rows[0]

    assert [(one.value, one.joined) for one in two_thirds.results if one.reason] == [(0.3, ("DE",))]


def test_a_joining_office_has_the_votes_that_the_own_rule_gives_it():
    file = FILINGS | {"needs": {"least_power": "5 %"}}
    weights = {"PL": 3, "CZ": 2, "HU": 2}
    without_votes = decided(file | {"rule": {"model": "weighted", "weights": weights, "quota": "4/7"}}).rows[0]
    with_votes = decided(file | {"rule": {"model": "weighted", "weights": weights | {"DE": 3}, "quota": "4/7"}})

    assert [(one.need, one.value, one.joined) for one in without_votes.results if one.reason] == [
        ("least_power", 0, ("DE",))
    ]
    assert (with_votes.choice, with_votes.chosen_row.settings["DE"]) == ("own-rule", "3")


def test_an_own_quota_that_two_groups_reach_after_an_admission_is_refused():
    founders = "filings: {PL: 3, CZ: 2, HU: 1}\nrule: {quota: 1/2}\n"

    assert parse_needs(founders, "t")[0]
    assert [problem.code for problem in parse_needs(founders + "joining: {DE: 1}", "t")[1]] == ["E611"]
