"""For random changes, `extends`, `--set`, `Scenario.set` and `sweep` all give the same as editing the file.

The oracle edits a flat table of settings, and shares no code with the merge. Each way spells the same change at
random: in short or long forms, as groups or as paths, and with its keys in any order.
"""

import json
import random

import pytest

import ipchain
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import examine
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.loading.trees import to_scenario_text
from ipchain.scenario.reading import merging
from ipchain.scenario.reading.long_forms import get_group_shape, to_long_form
from ipchain.scenario.sections.consensus import CONSENSUS

pytestmark = pytest.mark.slow

OFFICES = ("EM", "GB", "JP", "US")
VALUES = {
    "consensus.protocol": ("raft", "pbft", "hotstuff", "tendermint", "authority", "hub"),
    "consensus.block_interval": ("10 ms", "300 ms"),
    "consensus.block_size": ("70", "90"),
    "consensus.first_leader": ("GB", "JP"),
    "consensus.heartbeat_interval": ("100 ms", "150 ms"),
    "consensus.view_change_timeout": ("5 s", "7 s"),
    "consensus.status_interval": ("2 s", "3 s"),
    "governance.model": ("one-office-one-vote", "rotating-chair"),
    "governance.quota": ("3/4", "4/5"),
    "governance.turn": ("20 s", "30 s"),
    "governance.voting_period": ("10 s", "15 s"),
    "dated_by.model": ("receipt", "order"),
    "dated_by.at_most": ("3 days", "5 days"),
    "network.delay": ("5 ms", "20 ms"),
    "network.loss": ("1 %", "2 %"),
    "offices.GB.review": ("2 s", "3 s"),
    "offices.JP.review": ("4 s", "5 s"),
    "faults.outage.at": ("2 s", "3 s"),
    "faults.outage.for": ("4 s", "5 s"),
    "faults.lossy.loss.probability": ("10 %", "20 %"),
}
REQUIRED = ("faults.outage.at", "faults.outage.for", "faults.lossy.loss.probability")
FIXED = {"faults.outage.crash": "US", "faults.lossy.at": "11 s", "faults.lossy.for": "2 s"}
DEFAULT_MODELS = {"consensus.protocol": "raft", "governance.model": "one-office-one-vote", "dated_by.model": "receipt"}
MODELS_WITH_SETTING = {
    "consensus.heartbeat_interval": ("consensus.protocol", {"raft"}),
    "consensus.view_change_timeout": ("consensus.protocol", {"pbft"}),
    "consensus.status_interval": ("consensus.protocol", {"pbft", "hotstuff", "tendermint", "authority"}),
    "governance.quota": ("governance.model", {"one-office-one-vote"}),
    "governance.turn": ("governance.model", {"rotating-chair"}),
    "dated_by.at_most": ("dated_by.model", {"receipt"}),
}
UNNAMED_FAULT = {"at": "20 s", "for": "1 s", "pause": "EM"}


# ---- the oracle ---------------------------------------------------------------------------------


def is_allowed(path, settings):
    if path not in MODELS_WITH_SETTING:
        return True
    model_path, models = MODELS_WITH_SETTING[path]
    return settings.get(model_path, DEFAULT_MODELS[model_path]) in models


def draw_settings(rng, share, base):
    """Draw settings that are valid on top of `base`. Models are drawn more often, since most rules concern them."""
    paths = [path for path in VALUES if rng.random() < (0.6 if path in DEFAULT_MODELS else share)]
    settings = {path: rng.choice(VALUES[path]) for path in paths}
    return {path: value for path, value in settings.items() if is_allowed(path, base | settings)}


def draw_case(rng):
    """Draw a base and a change. Return them with the edited settings, and the paths that the edit deletes."""
    base = FIXED | {path: rng.choice(VALUES[path]) for path in REQUIRED} | draw_settings(rng, 0.5, {})
    change = draw_settings(rng, 0.25, base) or {"network.loss": "3 %"}
    deleted = [path for path in base if not is_allowed(path, base | change)]
    if rng.random() < 0.2:
        change = {path: value for path, value in change.items() if not path.startswith("faults.")}
        change["faults"] = [UNNAMED_FAULT]
        deleted += ["faults.outage", "faults.lossy"]
    edited = {path: value for path, value in (base | change).items() if not path.startswith(tuple(deleted))}
    return base, change, edited, deleted


# ---- spelling -----------------------------------------------------------------------------------


def shuffle(rng, mapping):
    return dict(rng.sample(list(mapping.items()), len(mapping)))


def nest(rng, settings):
    """Write settings as the sections of a file. A section with only its model may get the short form."""
    sections = {}
    for path, value in shuffle(rng, settings).items():
        *parents, key = path.split(".")
        group = sections
        for parent in parents:
            group = group.setdefault(parent, {})
        group[key] = value

    for model_path in DEFAULT_MODELS:
        section, key = model_path.split(".")
        if list(sections.get(section, ())) == [key] and rng.random() < 0.7:
            sections[section] = sections[section][key]
    if isinstance(sections.get("faults"), dict):
        sections["faults"] = [{"id": name, **keys} for name, keys in sorted(sections["faults"].items())]
    return sections


def write_whole(rng, settings):
    sections = nest(rng, settings)
    details = sections.get("offices")
    offices = {code: details.get(code, {}) for code in OFFICES} if details else OFFICES
    return {"ipchain": "1", "title": "Merged", "duration": "40 s"} | sections | {"offices": offices}


def write_paths(rng, change):
    """Write a change as values by path: some settings singly, and the others as groups or short forms."""
    paths = {}
    grouped = {}
    for path, value in change.items():
        if rng.random() < 0.5:
            grouped[path] = value
        else:
            paths[path] = value
    return shuffle(rng, paths | nest(rng, grouped))


# ---- the five ways ------------------------------------------------------------------------------


def load_file(file, data, overrides=()):
    file.write_text("".join(f"{key}: {json.dumps(value)}\n" for key, value in data.items()))
    scenario, problems = examine(file, overrides=overrides)
    assert scenario is not None, [problem.text() for problem in problems]
    return scenario, problems


def change_in_each_way(rng, folder, base, change):
    """Yield the name of each way, the scenario that it gives, and its warnings."""
    base_file = folder / "base.ipchain.yaml"
    base_data = write_whole(rng, base)
    overrides = [f"{path}={json.dumps(value)}" for path, value in write_paths(rng, change).items()]
    yield "--set", *load_file(base_file, base_data, overrides)
    yield "extends", *load_file(folder / "derived.ipchain.yaml", {"extends": base_file.name} | nest(rng, change))

    scenario = ipchain.load(base_file)
    # Each call must give a valid scenario, so a model comes before its settings.
    for path, value in sorted(write_paths(rng, change).items(), key=lambda item: not sets_model(*item)):
        scenario = scenario.set(path, value)
    yield "Scenario.set", scenario.value, examine(base_file, overrides=to_scenario_text(scenario.value).overrides)[1]

    sweep = {path: [value] for path, value in write_paths(rng, change).items()}
    comparison, problems = load_file(folder / "swept.ipchain.yaml", {"extends": base_file.name, "sweep": sweep})
    (cell,) = load_all_cells(comparison)
    yield "sweep", cell, problems

    variants = {key: {"changed": value} for key, value in nest(rng, change).items()}
    comparison, problems = load_file(folder / "varied.ipchain.yaml", {"extends": base_file.name, "variants": variants})
    (cell,) = load_all_cells(comparison)
    yield "variants", cell, problems


def sets_model(path, value):
    model_keys = {model_path.partition(".")[2] for model_path in DEFAULT_MODELS}
    if isinstance(value, dict):
        return not model_keys.isdisjoint(value)
    return any(model_path.startswith(path) for model_path in DEFAULT_MODELS)


def resolve(scenario):
    lines = (line.partition(" #")[0].rstrip() for line in dump_resolved_yaml(scenario).splitlines()[2:])
    return [line for line in lines if not line.startswith("  wall_time:")]  # a cell has no budget of its own


def check_seed(seed, folder):
    rng = random.Random(seed)
    base, change, edited, deleted = draw_case(rng)
    expected = resolve(load_file(folder / "edited.ipchain.yaml", write_whole(rng, edited))[0])
    for way, scenario, problems in change_in_each_way(rng, folder, base, change):
        assert resolve(scenario) == expected, f"{way} gives another scenario"
        messages = " ".join(problem.message for problem in problems if problem.code in {"W661", "W662"})
        named = [path for path in (*VALUES, "faults.outage", "faults.lossy") if f"'{path}'" in messages]
        assert sorted(named) == sorted(deleted), f"{way} misreports what it drops"


@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("seed", [*range(12), *(pytest.param(seed, marks=pytest.mark.broad) for seed in range(12, 40))])
def test_each_way_gives_the_file_as_edited_by_hand_and_names_what_it_drops(seed, tmp_path):
    check_seed(seed, tmp_path)


def check_sample(folder):
    for seed in range(12):
        check_seed(seed, folder)


def keep_protocol_short(node, shape, top=None):
    return node if get_group_shape(shape) is CONSENSUS else to_long_form(node, shape, top)


PLANTED_BUGS = {
    "a protocol replaces its section": (merging, "to_long_form", keep_protocol_short, "another scenario"),
    "a dropped setting is not reported": (merging.Merger, "_report_foreign_setting", lambda *_: None, "misreports"),
    "a replaced list is not reported": (merging.Merger, "_report_replaced", lambda *_: None, "misreports"),
}


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("bug", PLANTED_BUGS)
def test_the_property_catches_a_planted_bug(bug, tmp_path, monkeypatch):
    owner, name, replacement, symptom = PLANTED_BUGS[bug]
    monkeypatch.setattr(owner, name, replacement)
    with pytest.raises(AssertionError, match=symptom):
        check_sample(tmp_path)
