"""A slice of `every_model.py`: each shipped scenario under one model besides its own, and each model more than once."""

import pytest

from ipchain.consensus.catalogue import MODELS
from ipchain.scenario.loader import load
from tests.campaigns.every_model import LESS, STORIES, allowed, broken

pytestmark = pytest.mark.slow

HASTY = """\
ipchain: 1
title: Nobody is that quick
duration: 10 s
offices: [EM, GB, AU]
parties: {ann: {name: Ann, home: EM}}
steps:
  - id: filing
    at: 5 s
    register: {right: mark, kind: trade-mark, at_office: EM, owner: ann, words: ANN, nice_classes: [9]}
expect:
  - id: hasty
    outcome: {step: filing, is: final}
    within: 1 ms
"""


def choose_other_model(name):
    """Return a model whose guarantees cover what the scenario expects. Each scenario tries another one first."""
    models = list(MODELS)
    first = STORIES.index(name) % len(models)
    candidates = models[first:] + models[:first]
    candidates.remove(load(name).consensus.protocol)
    return next(model for model in candidates if (name, model) not in LESS and allowed(name, model))


@pytest.mark.sampled_in_ci(60)
@pytest.mark.parametrize("name", STORIES)
def test_what_a_scenario_expects_holds_under_other_models_too(name):
    model = choose_other_model(name)

    assert broken(name, model) == [], model


@pytest.mark.sampled_in_ci(61)
@pytest.mark.parametrize(("name", "model"), LESS)
def test_where_a_model_promises_less_just_that_is_missing(name, model):
    assert broken(name, model) == LESS[name, model]


def test_what_does_not_hold_is_seen(tmp_path):
    """No model brings a filing to another office within a millisecond."""
    file = tmp_path / "hasty.ipchain.yaml"
    file.write_text(HASTY, encoding="utf-8")
    assert broken(str(file), "raft") == ["hasty"]
