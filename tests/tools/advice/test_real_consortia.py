"""What real consortia ask of advice: any leader, large filings, slow lines, few validators, and a witness."""

from functools import cache

import pytest

import ipchain
from ipchain.scenario.loader import load_text
from ipchain.tools.advice.choice import Adviser
from ipchain.tools.advice.judge import CandidateJudge
from ipchain.tools.advice.needs.model import CandidateDesign, Trial
from ipchain.tools.advice.needs.reading import load_needs
from ipchain.tools.advice.needs.table import NEEDS
from ipchain.tools.advice.needs.trials import build_comparison_text
from ipchain.tools.advice.register import meets_needs
from ipchain.tools.advice.report.sheet import render_advice_page
from tests.campaigns.drawn_needs import against_replays, ask

pytestmark = pytest.mark.slow

WITNESS = {
    "filings": {"EM": 3_000_000, "EP": 900_000, "MT": 0},
    "central": "EP",
    "entry": "31 KB",
    "needs": {"rewrite_noticed": "6 h", "cut_off": ["EM"], "wait_in_trouble": "10 s"},
}


@cache
def advise_on_witness():
    """The later candidates take long, and lose."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("ipchain.tools.advice.needs.model.MODELS_BY_PREFERENCE", ("hub",))
        return ipchain.advise(WITNESS, jobs=1)


def outcome(text, model, need, remedies=()):
    return ask(text, lambda judge: judge.judge_need(CandidateDesign(model), frozenset(remedies), NEEDS[need]))


def test_every_exclusion_fails_and_the_choice_holds():
    advice = advise_on_witness().data

    assert list(against_replays(advice)) == []
    assert ipchain.run(ipchain.load_text(advice.replays["choice.yaml"])).ok
    assert all(render_advice_page(advice, language) for language in ("en", "zh"))


def test_a_central_database_needs_a_witness_and_sits_where_the_file_says():
    advice = advise_on_witness()
    missed = [(one.need, one.reason) for one in advice.data.register.rows[0].results if one.reason]

    assert (advice.register, missed) == ("hub-witness", [("rewrite_noticed", "unnoticed")])
    assert ("rewrite_noticed", 0, "hub") in {(one.need, one.value, one.choice) for one in advice.data.register.changes}


def test_the_choice_keeps_volumes_size_witness_and_central_office():
    choice = ipchain.load_text(advise_on_witness().data.replays["choice.yaml"]).value
    bytes_a_year = {load.at_offices[0]: load.rate * load.size_bytes * 365.25 * 86_400 for load in choice.load}

    assert bytes_a_year == pytest.approx({"EM": 3_000_000 * 31_000, "EP": 900_000 * 31_000}, rel=0.001)
    assert choice.witness.every_us == 6 * 3600 * 10**6
    assert "first_leader: EP" in advise_on_witness().data.replays["choice.yaml"]


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("model", ["hub", "raft", "authority", "pbft", "tendermint", "hotstuff"])
def test_the_largest_filing_is_played(model):
    text = "filings: {EM: 1000, IT: 500, PL: 100, MT: 1}\nentry: 100 KB\nneeds: {wait: 5 s}"

    assert outcome(text, model, "wait").reason == ""


def test_a_filing_of_several_entries_costs_its_whole_size():
    stored = outcome("filings: {EM: 3000000, IT: 0}\nentry: 100 KB", "hub", "storage").value

    assert 1 < stored / (3_000_000 * 100_000) < 1.3


def test_a_wait_grows_with_the_size_of_a_filing_on_a_slow_line():
    """The leader must send the filing to two others: 100 KB take 0.8 s each at 1 Mbit/s."""
    waits = {
        (entry, line): outcome(f"filings: {{EM: 9, IT: 5, PL: 1}}\nentry: {entry}\nbandwidth: {line}", "raft", "wait")
        for entry, line in (("100 KB", "1 Mbit/s"), ("100 KB", "100 Mbit/s"), ("2 KB", "1 Mbit/s"))
    }
    slow, *others = (one.value for one in waits.values())

    assert slow > 1_600_000 > max(others)


def test_a_budget_holds_if_the_smallest_office_leads():
    """As a follower, EE pays 9.8 GB."""
    text = "filings: {EM: 1000, IT: 900, PL: 800, PT: 700, LT: 600, LV: 500, EE: 400}\nneeds: {traffic: 20 GB}"
    paid = outcome(text, "raft", "traffic", ["quiet"])

    assert (paid.reason, round(paid.value / 10**9)) == ("misses", 32)


def test_a_change_below_the_limit_of_theory_is_found():
    """PBFT doubles its timeout for each primary that is down. Theory allows two of seven."""
    codes = ["EM", "IT", "PL", "PT", "LT", "LV", "EE"]
    filings = ", ".join(f"{code}: {700_000 - 100_000 * place}" for place, code in enumerate(codes))
    text = f"filings: {{{filings}}}\nneeds: {{down: 1, wait_in_trouble: 2 s}}"

    def changes(judge):
        pbft = CandidateDesign("pbft")
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(type(judge.needs), "candidates", (pbft,))
            found = Adviser(judge.runs).find_register_changes("pbft", ["down"])
        judges = {count: CandidateJudge(judge.needs.with_need("down", count), judge.runs) for count in (2, 3)}
        return found, next(count for count, harder_judge in judges.items() if not meets_needs(harder_judge, pbft))

    found, first_miss = ask(text, changes)

    assert [one.value for one in found] == [first_miss]
    assert first_miss == 2


def test_faults_among_many_offices_are_played_with_the_validators_and_a_few_others():
    needs = load_needs("madrid")
    trial = Trial("pbft", "", "lie", byzantine_count=1, byzantine_behaviour="silent", patience_us=30_000_000)
    scenario = load_text(build_comparison_text(needs, {trial: ()}))

    assert (len(needs.members), len(scenario.governance.constitution.validators)) == (115, 13)
    assert 13 < len(scenario.offices) < 20
    assert scenario.consensus.settings.status_interval_us == 40_000_000
