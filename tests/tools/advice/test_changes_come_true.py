"""Each change that advice names comes true when it is written into the needs file."""

from fractions import Fraction
from pathlib import Path

import pytest
from ruamel.yaml import YAML

from ipchain.foundation.names import SECOND
from ipchain.scenario.data.offices import list_offices_with_file
from ipchain.sentences.amounts import format_metric_value, truncate_metric_value
from ipchain.tools.advice import trial_runs
from ipchain.tools.advice.choice import Adviser
from ipchain.tools.advice.needs import model
from ipchain.tools.advice.needs.model import CandidateDesign, Trial
from ipchain.tools.advice.needs.table import NEEDS, SimulatedNeed
from ipchain.tools.advice.needs.trials import build_trial_keys
from ipchain.tools.advice.register import choose_register
from ipchain.tools.advice.report.wording import describe_sensitivity
from tests.campaigns.drawn_needs import advise, against_changes, ask, parse_file
from tests.support.wording.sentences import wording

THREE = {"EM": 3_000_000, "EP": 900_000, "MT": 0}
"""So many filings make the busy trials short."""


def load_input(name):
    return YAML(typ="safe").load(Path(__file__).parent / f"inputs/{name}.needs.yaml")


THREE_WITH_ONE_DOWN = {"filings": THREE, "needs": {"down": 1, "wait_in_trouble": "10 s"}}
ARIPO = load_input("change-that-changes-nothing")


def find_register_changes(file, *names):
    def question(judge):
        chosen = choose_register(judge)
        return Adviser(judge.runs).find_register_changes(chosen.name if chosen else "", names)

    return ask(file, question)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("file", "models", "names", "expected"),
    [
        pytest.param(
            THREE_WITH_ONE_DOWN, ("hub", "raft"), ("down",), [("down", 0, "hub"), ("down", 2, "")], id="three"
        ),
        pytest.param(
            load_input("thin-lines"),
            model.MODELS_BY_PREFERENCE,
            ("down", "dishonest"),
            [("down", 1, "standby"), ("down", 0, "hub"), ("down", 3, ""), ("dishonest", 1, "")],
            id="thin-lines",
            marks=pytest.mark.broad,
        ),
        # It once chose PBFT, promised Raft for 35 GB of traffic, and then chose PBFT again.
        pytest.param(
            ARIPO,
            ("hub", "raft", "pbft"),
            ("traffic", "down"),
            [("down", 0, "hub"), ("down", 3, "")],
            id="23-offices",
            marks=pytest.mark.broad,
        ),
        pytest.param(
            ARIPO | {"needs": ARIPO["needs"] | {"traffic": "35 GB"}},
            ("hub", "raft", "pbft"),
            (),
            [],
            id="23-offices-with-35-GB",
            marks=pytest.mark.broad,
        ),
    ],
)
def test_raft_is_chosen_and_its_changes_come_true(file, models, names, expected, monkeypatch):
    monkeypatch.setattr(model, "MODELS_BY_PREFERENCE", models)
    changes = find_register_changes(file, *names)

    assert ask(file, choose_register).name == "raft"
    assert [(change.need, change.value, change.choice) for change in changes] == expected
    assert list(against_changes(file, changes)) == []


@pytest.mark.slow
def test_a_need_is_dropped_together_with_the_one_that_depends_on_it(monkeypatch):
    monkeypatch.setattr(model, "MODELS_BY_PREFERENCE", ("hub",))
    file = {"filings": {"EM": 9_000_000, "JP": 9_000_000}, "needs": {"cut_off": ["JP"], "region_goes_on": True}}
    advice = advise(file)

    needs = f"{wording('advice.without-cut_off')} ({wording('advice.without-region_goes_on')})"
    change = wording("advice.change", need=needs, name=wording("advice.name-hub"))
    assert advice.register.choice == "hub-linked"
    assert change in [sentence.text() for sentence in describe_sensitivity(advice)]
    assert list(against_changes(file, advice.register.changes)) == []


def list_mismatched_trials(file, need, value):
    """List the trials for a changed need that do not simulate what the changed file would."""
    stated_needs = parse_file(file)
    changed_needs = stated_needs.with_need(need, value)
    runs = trial_runs.TrialRuns(stated_needs, {})
    trials = [Trial("pbft", "", "busy"), Trial("pbft", "", "idle")]
    for name in changed_needs.requirements:
        if isinstance(NEEDS[name], SimulatedNeed):
            trials += NEEDS[name].list_trials(changed_needs, CandidateDesign("pbft"))

    def simulate(needs, trial):
        return build_trial_keys(needs, trial) | {"expect": None}

    return [
        trial.name
        for trial in trials
        if simulate(stated_needs, runs.adapt_trial(changed_needs, trial)) != simulate(changed_needs, trial)
    ]


def test_the_trials_for_a_change_are_those_of_the_changed_file(monkeypatch):
    """The 17th office doubles the status interval of all trials."""
    *members, joiner = list(list_offices_with_file())[:17]
    needs = {"wait": "3 s", "down": 1, "dishonest": 1, "cut_off": members[:1], "wait_in_trouble": "12 s"}
    file = {"filings": dict.fromkeys(members, 100), "joining": {joiner: 100}, "needs": needs}
    changes = {"joining": 0, "cut_off": 0, "wait": 12 * SECOND, "wait_in_trouble": 48 * SECOND, "at_once": 1, "down": 2}

    assert [name for need, value in changes.items() for name in list_mismatched_trials(file, need, value)] == []
    monkeypatch.setattr(trial_runs, "SHAPING_NEEDS", ())
    assert "pbft-calm" in list_mismatched_trials(file, "joining", 0)


@pytest.mark.parametrize(
    ("value", "unit", "truncated_value"),
    [
        (1_234_567_890, "bytes", 1_234_000_000),
        (2_345_678, "time", 2_345_000),
        (345_678, "time", 345_678),
        (3_700 * SECOND, "time", 3_697_200_000),
        (Fraction(1, 3), "share", Fraction(3333, 10_000)),
    ],
)
def test_a_changed_value_is_exactly_what_is_printed(value, unit, truncated_value):
    assert truncate_metric_value(Fraction(value), unit) == truncated_value
    assert format_metric_value(Fraction(value), unit) == format_metric_value(Fraction(truncated_value), unit)
