"""The legal model finds a planted fault in each rule that limits the effect of a dealing."""

from collections import Counter

import pytest
import yaml

from ipchain.rights.legal_effects import chain_of_title, legal_effect
from ipchain.rights.legal_effects.dealing_law import find_effect_rule
from ipchain.rights.records import right
from ipchain.scenario.files import list_shipped_cases
from tests.support.answers.drawn_stories import played
from tests.support.answers.legal_properties import falsehoods_in

CASES = {name.rpartition("/")[2]: file for name, file in list_shipped_cases()}


def ignore_succession(profile, kind, verb, **_details):
    return find_effect_rule(profile, kind, verb)


def end_with_any_head_licence(licence, _office, by_number):
    return by_number[licence.parent_number].until


def sell_abroad(scenario):
    """Enter the succession at another office only, so that its rule decides."""
    scenario["offices"].append("US")
    scenario["steps"].insert(1, {"extend": {"right": "drill", "at_office": "JP", "to": ["US"]}})
    scenario["steps"][-1]["assign"]["at_office"] = "US"


FAULTS = {
    "licence-from-non-owner": (chain_of_title, "_judge_title", lambda *_: legal_effect.NO_LIMIT),
    "de-exclusive-sublicence-survives": (right, "find_end_with_head_licence", end_with_any_head_licence),
    "jp-inheritance": (legal_effect, "find_effect_rule", ignore_succession),
    "madrid-sale-spares-basic-mark": (right.Right, "is_national_at", lambda *_: True),
}


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize("name", FAULTS)
def test_the_model_finds_a_planted_fault(name, monkeypatch):
    scenario = yaml.load(CASES[name].read_text(encoding="utf-8"), yaml.BaseLoader)
    del scenario["expect"]
    if name == "jp-inheritance":
        sell_abroad(scenario)
    assert list(falsehoods_in(played(scenario), Counter())) == []

    monkeypatch.setattr(*FAULTS[name])
    assert list(falsehoods_in(played(scenario), Counter()))
