"""The shipped scenarios are valid, have unique names, and are listed in their index."""

import re

import pytest

from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.files import (
    LARGE_GROUP_PREFIX,
    SUFFIX,
    find_shipped_folder,
    list_shipped_scenarios,
    order_by_index,
)
from ipchain.scenario.loader import examine, load
from ipchain.scenario.loading.cells import load_all_cells
from tests.support.paths import ROOT

NAMES = [name for name, _ in list_shipped_scenarios(with_large=True)]
ONLY_MEASURED = {"large/five-designs", "large/hours-down", "large/yearly-costs"}
"""These have no expectations: users change their inputs, and the findings check their values."""


def test_the_folder_of_the_checkout_is_the_one_that_is_read():
    assert find_shipped_folder("scenarios") == ROOT / "scenarios"
    assert (find_shipped_folder("nodes") / "offices").is_dir()


def test_the_five_first_scenarios_are_there():
    assert {
        "basics/healthy",
        "basics/leader-crash",
        "basics/slow-link",
        "rights/cable-cut",
        "rights/register-six-offices",
    } <= set(NAMES)


def test_only_the_large_scenarios_are_left_out_of_what_plays_every_shipped_one():
    assert [name for name, _ in list_shipped_scenarios()] == [
        name for name in NAMES if not name.startswith(LARGE_GROUP_PREFIX)
    ]


def test_short_names_are_unique():
    short = [name.rpartition("/")[2] for name in NAMES]
    assert len(short) == len(set(short))


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_a_shipped_scenario_is_valid_and_without_advice(name):
    scenario, problems = examine(name, allow_large=True)
    expected = {one.id: one for cell in load_all_cells(scenario, allow_large=True) for one in cell.expect}
    shows_a_limit = {name for name, one in expected.items() if one.kind == "violates"}
    allowed_codes = set()
    if name in {"comparisons/global-assignment", "comparisons/first-office"}:
        allowed_codes.add("W605")  # their results are whole days and law, which need no intervals over seeds
    if name == "comparisons/what-breaks-it":
        allowed_codes.add("W605")  # its results are words
    if name in {"large/five-designs", "large/dishonest-operator", "large/yearly-costs"}:
        allowed_codes.add("W605")  # their results hardly depend on the seed
    assert [problem for problem in problems if problem.code not in allowed_codes] == []
    assert scenario.description
    if name in ONLY_MEASURED:
        return
    assert len(expected) >= 5
    assert all(one.workstream for name, one in expected.items() if name not in shows_a_limit)
    assert sum(bool(one.why) for one in expected.values()) >= 2


@pytest.mark.broad
def test_every_shipped_scenario_with_four_offices_is_valid_under_pbft_too():
    """A comparison says itself which models it is for."""
    scenarios = {name: load(name, allow_large=True) for name in NAMES}
    names = [name for name, scenario in scenarios.items() if len(scenario.offices) >= 4 and scenario.compare is None]
    assert len(names) > 20

    for name in names:
        scenario, problems = examine(name, overrides=("consensus.protocol=pbft",), allow_large=True)
        # W662 names a setting of the scenario's own protocol that the change drops.
        assert [problem for problem in problems if problem.code != "W662"] == [], name
        assert scenario.consensus.protocol == "pbft", name


@pytest.mark.slow
@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("name", NAMES)
def test_every_step_and_fault_of_a_shipped_scenario_has_a_caption_of_its_own(name):
    raw = dict(list_shipped_scenarios(with_large=True))[name].read_bytes().decode()
    scenario = load(name, allow_large=True)
    assert raw.count("label: ") >= len(scenario.written_steps) + len(scenario.faults)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["rights/cable-cut", "comparisons/two-stories"])
def test_a_scenario_is_its_sample_in_another_spelling(name):
    sample = ROOT / "tests/scenario/inputs" / f"{name.rpartition('/')[2]}.ipchain.yaml"
    assert dump_resolved_yaml(load(name)) == dump_resolved_yaml(load(sample))


@pytest.mark.slow
def test_the_index_links_every_scenario_by_its_question_or_its_name():
    index = (find_shipped_folder("scenarios") / "README.md").read_text(encoding="utf-8")
    texts = {name: text for text, name in re.findall(r"\[([^]]+)\]\(([\w/-]+)\.ipchain\.yaml\)", index)}
    assert set(texts) == set(NAMES)
    assert [
        name for name in NAMES if texts[name] not in {load(name, allow_large=True).title, name.rpartition("/")[2]}
    ] == []


def test_lists_follow_the_index_and_end_with_what_it_lacks():
    assert list(order_by_index(["new/one", "basics/healthy", "use-cases/time-stamp", "rights/cable-cut"]).items()) == [
        ("rights/cable-cut", "start-here"),
        ("use-cases/time-stamp", "generation"),
        ("basics/healthy", "basics"),
        ("new/one", "new"),
    ]


def test_shipped_names_leave_the_suffix_out():
    assert not any(name.endswith(SUFFIX) for name in NAMES)
