"""Advice on slow or distant links: it tries and prints longer timeouts, and blames the links if they are the cause."""

from fractions import Fraction
from pathlib import Path

import pytest

from ipchain.foundation.names import SECOND, YEAR
from ipchain.scenario.loader import load_text
from ipchain.tools.advice.needs import model
from ipchain.tools.advice.needs.model import MODELS_BY_PREFERENCE, CandidateDesign, Trial
from ipchain.tools.advice.needs.reading import load_needs
from ipchain.tools.advice.needs.table import NEEDS
from ipchain.tools.advice.needs.timers import build_timeout_keys
from ipchain.tools.advice.needs.trials import build_comparison_text
from ipchain.tools.advice.report.sheet import render_advice_lines, render_advice_page
from ipchain.tools.advice.report.wording import describe_need_result, describe_recommendation, list_key_facts
from ipchain.tools.advice.tuning import TimerSearch
from tests.campaigns.drawn_needs import advise, against_replays, ask
from tests.support.wording.sentences import pattern, wording

THIN_LINES = Path(__file__).parent / "inputs/thin-lines.needs.yaml"
MODEMS = """
filings: {KE: 7000, GH: 4500, TZ: 4000, UG: 3500, MZ: 3300}
entry: 30 KB
bandwidth: 64 kbit/s
"""
"""A block with one filing takes 15 s to reach all offices."""


def find_link_limit(text, model_name, need):
    def question(judge):
        candidate = CandidateDesign(model_name)
        search = TimerSearch(judge, candidate)
        assert search.find_fitting_remedies() is None
        return search.find_link_limit(NEEDS[need], judge.needs.requirements.keys() - {need})

    return ask(text, question)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("model_name", ["authority", "tendermint", "hotstuff"])
def test_a_model_whose_leader_is_unsteady_by_default_fits_with_longer_timeouts(model_name):
    text = MODEMS + "needs: {wait: 1 min}"
    candidate = CandidateDesign(model_name)

    assert ask(text, lambda judge: judge.judge_need(candidate, frozenset(), NEEDS["wait"])).reason == "unsteady"
    assert ask(text, lambda judge: TimerSearch(judge, candidate).find_fitting_remedies()) == {"long"}


@pytest.mark.slow
@pytest.mark.parametrize("model_name", MODELS_BY_PREFERENCE)
def test_every_model_has_longer_timeouts_that_a_scenario_accepts(model_name):
    needs = load_needs(THIN_LINES)
    timeouts_us = []
    for remedies in (frozenset(), frozenset({"long"}), frozenset({"longer"})):
        trial = Trial(model_name, "", "calm", remedies, patience_us=10 * SECOND)
        settings = load_text(build_comparison_text(needs, {trial: ()})).consensus.settings
        values = (getattr(settings, f"{key}_us") for key in build_timeout_keys(model_name, remedies))
        timeouts_us.append([min(value) if isinstance(value, tuple) else value for value in values])

    assert timeouts_us[0]
    assert timeouts_us[1:] == [[factor * default_us for default_us in timeouts_us[0]] for factor in (4, 16)]


def test_trials_with_many_remedies_have_distinct_names_that_a_scenario_accepts():
    remedies = frozenset({"longer", "quick", "quiet"})
    attack = {"byzantine_count": 1, "byzantine_behaviour": "equivocate"}
    trials = [
        Trial("tendermint", "", "lie", remedies, **attack, lifted_limit="bandwidth", patience_us=seconds * SECOND)
        for seconds in (30, 120)
    ]
    scenario = load_text(build_comparison_text(load_needs(THIN_LINES), dict.fromkeys(trials, ())))

    assert [cell.name for cell in scenario.compare.cells] == [trial.name for trial in trials]


@pytest.mark.slow
def test_nothing_fits_because_of_the_links_and_only_after_longer_timeouts_which_are_printed(monkeypatch):
    monkeypatch.setattr(model, "MODELS_BY_PREFERENCE", ("hub", "hotstuff"))
    advice = advise(MODEMS + "needs: {wait: 1 s}")
    hotstuff = advice.register.rows[1]
    wait = hotstuff.results[0]

    assert pattern("advice.nothing-fits-links").match(describe_recommendation(advice).text())
    bandwidth = pattern("advice.links-bandwidth", speed="0.064 Mbit/s", duration="15 s")
    assert bandwidth.search(list_key_facts(advice)[0][1].text())
    assert describe_need_result(wait).text().endswith(f" s, {wording('advice.limit-bandwidth')}")
    assert {"long", "longer"} <= {*hotstuff.remedies, *hotstuff.also_tried}
    assert f"pacemaker_timeout: {hotstuff.timeouts['pacemaker_timeout']}" in advice.replays[wait.replay]
    assert list(against_replays(advice)) == []

    timeouts = [f"{key} {hotstuff.timeouts[key]}" for key in ("pacemaker_timeout", "pacemaker_timeout_cap")]
    english, chinese = (render_advice_page(advice, language).decode() for language in ("en", "zh"))
    assert any(
        f"HotStuff: {', '.join(timeouts)}. Also tried: " in str(line) for line in render_advice_lines(advice, "en")
    )
    assert ", ".join(timeouts) in english
    assert timeouts[0] in chinese
    assert wording("advice.limit-bandwidth", "zh") in chinese


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(
    ("text", "model_name", "need", "limit"),
    [
        (MODEMS + "needs: {down: 1, wait_in_trouble: 8 s}", "raft", "down", "bandwidth"),
        # The longer timeouts that the calm day needs make the change of leader too slow.
        (MODEMS + "needs: {wait: 30 s, down: 1, wait_in_trouble: 30 s}", "hotstuff", "down", "bandwidth"),
        ("filings: {JP: 9, BR: 5, EM: 1}\nneeds: {wait: 400 ms}", "raft", "wait", "distance"),
        (MODEMS + "needs: {wait: 50 ms}", "raft", "wait", "both"),
        # No link is to blame for the block interval, for an election, or for a missing quorum.
        ("filings: {EM: 9000000, IT: 5, PL: 1}\nneeds: {wait: 100 ms}", "raft", "wait", ""),
        (MODEMS + "needs: {down: 1, wait_in_trouble: 300 ms}", "raft", "down", ""),
        (MODEMS + "needs: {down: 2}", "pbft", "down", ""),
    ],
    ids=["transfer", "forced-timeouts", "distance", "both", "block-interval", "election", "quorum"],
)
def test_the_links_are_blamed_only_if_they_are_the_cause(text, model_name, need, limit):
    assert find_link_limit(text, model_name, need) == limit


@pytest.mark.parametrize(("kind", "filings_per_year"), [("calm", 223_000), ("down", 22_300)])
def test_a_trial_has_the_stated_load_and_probes_without_a_payload(kind, filings_per_year):
    trial = Trial("raft", "", kind, patience_us=30 * SECOND)
    single_filing, *streams = load_text(build_comparison_text(load_needs(THIN_LINES), {trial: ()})).load
    filing_rate = sum(load.rate for load in streams if load.size_bytes == 20_000)
    probe_rate = sum(load.rate for load in streams if not load.size_bytes)

    assert single_filing.size_bytes == 20_000
    assert filing_rate == Fraction(filings_per_year * SECOND, YEAR)
    assert filing_rate + probe_rate == sum(load.rate for load in streams) == 1
