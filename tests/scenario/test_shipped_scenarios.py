"""The shipped scenarios are valid, can be told and written out, and are listed in their index. Each is loaded once."""

import re
from dataclasses import replace
from functools import cache

import pytest

from ipchain.identity.office_signer import PublicKeys
from ipchain.node.keys import build_consortium
from ipchain.scenario.completing.captions import format_fault_caption, format_step_caption
from ipchain.scenario.completing.requirements import describe_requirement
from ipchain.scenario.completing.run_names import build_display_names
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.driver.random_faults import expand_random_faults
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
from tests.support.scenario.resolved_files import list_settings, reload_resolved, strip_origin

NAMES = [name for name, _ in list_shipped_scenarios(with_large=True)]
SMALL_NAMES = [name for name, _ in list_shipped_scenarios()]
ONLY_MEASURED = {"large/five-designs", "large/hours-down", "large/yearly-costs"}
"""These have no expectations: users change their inputs, and the findings check their values."""
WITHOUT_QUESTION = {
    *ONLY_MEASURED,
    "large/dishonest-operator",
    "comparisons/first-office",
    "comparisons/what-breaks-it",
}
"""These answer with a matrix: of a metric, or of what happened to the ledger."""
LATIN_SENTENCE = re.compile(r"[a-z]+ (?:[a-z]+ )+[a-z]+")
"""Three English words in a row."""


@cache
def examine_shipped(name):
    return examine(name, allow_large=name not in SMALL_NAMES)


def load_shipped(name):
    scenario, problems = examine_shipped(name)
    assert scenario is not None, [problem.text() for problem in problems]
    return scenario


@cache
def load_cells(name):
    return tuple(load_all_cells(load_shipped(name), allow_large=name not in SMALL_NAMES))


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
    assert [name for name in NAMES if not name.startswith(LARGE_GROUP_PREFIX)] == SMALL_NAMES


def test_short_names_are_unique():
    short = [name.rpartition("/")[2] for name in NAMES]
    assert len(short) == len(set(short))


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_a_shipped_scenario_is_valid_and_without_advice(name):
    scenario, problems = examine_shipped(name)
    expected = {one.id: one for cell in load_cells(name) for one in cell.expect}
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


@pytest.mark.slow
@pytest.mark.parametrize("name", [name for name in NAMES if name not in WITHOUT_QUESTION])
def test_a_shipped_scenario_asks(name):
    assert load_shipped(name).ask


@pytest.mark.slow
@pytest.mark.parametrize("name", SMALL_NAMES)
def test_a_shipped_scenario_is_told_in_chinese(name):
    scenario = load_shipped(name)
    english_names = build_display_names(scenario)
    names = build_display_names(scenario, "zh")
    sentences = [describe_requirement(expectation, names) for expectation in scenario.expect]
    sentences += [format_fault_caption(fault, names) for fault in scenario.faults]
    for step in scenario.steps:
        sentences.append(format_step_caption(step.verb, step.act, names))
        assert sentences[-1] != format_step_caption(step.verb, step.act, english_names)

    for sentence in sentences:
        # What stands in quotes are names and words of the scenario's writer.
        assert not LATIN_SENTENCE.search(re.sub("“[^”]*”", "", sentence)), sentence


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_every_step_and_fault_of_a_shipped_scenario_has_a_caption_of_its_own(name):
    raw = (ROOT / "scenarios" / f"{name}{SUFFIX}").read_text(encoding="utf-8")
    scenario = load_shipped(name)
    assert raw.count("label: ") >= len(scenario.written_steps) + len(scenario.faults)


def check_resolved_file(scenario):
    reloaded = reload_resolved(scenario)
    assert strip_origin(reloaded) == strip_origin(scenario)
    assert list_settings(dump_resolved_yaml(reloaded)) == list_settings(dump_resolved_yaml(scenario))


def check_stored_file(cell):
    """A run stores its random faults as drawn, and a comparison also stores each cell."""
    stored = expand_random_faults(cell)
    assert list_settings(dump_resolved_yaml(reload_resolved(stored))) == list_settings(dump_resolved_yaml(stored))


def check_under_pbft(name):
    scenario, problems = examine(name, overrides=("consensus.protocol=pbft",))
    # W662 names a setting of the scenario's own protocol that the change drops.
    assert [problem for problem in problems if problem.code != "W662"] == []
    assert scenario.consensus.protocol == "pbft"
    check_resolved_file(scenario)


def fits_a_consortium_file(scenario):
    governance = scenario.governance
    extras = (scenario.ledgers, scenario.witness, governance.settings.emergency)
    return scenario.compare is None and not any(extras) and not governance.constitution.non_validators


def check_consortium_file(scenario):
    keys = {
        office.code: PublicKeys(*(bytes([index, role]) * 16 for role in range(4)))
        for index, office in enumerate(scenario.offices)
    }
    carried = build_consortium("pacific", scenario, keys).scenario

    for field in ("name", "seed", "offices", "law", "network", "consensus"):
        assert getattr(carried, field) == getattr(scenario, field), field


@pytest.mark.slow
@pytest.mark.sampled_in_ci(46)
@pytest.mark.parametrize("name", SMALL_NAMES)
def test_a_shipped_scenario_survives_being_written_out_also_under_pbft_and_for_a_consortium(name):
    scenario = load_shipped(name)

    check_resolved_file(scenario)
    if scenario.compare:
        for cell in load_cells(name):
            check_stored_file(cell)
    if len(scenario.offices) >= 4 and scenario.compare is None:  # a comparison says itself which protocols it is for
        check_under_pbft(name)
    if fits_a_consortium_file(scenario):
        check_consortium_file(replace(scenario, seed=77))


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("name", ["rights/cable-cut", "comparisons/two-stories"])
def test_a_scenario_is_its_sample_in_another_spelling(name):
    sample = ROOT / "tests/scenario/inputs" / f"{name.rpartition('/')[2]}.ipchain.yaml"
    assert dump_resolved_yaml(load_shipped(name)) == dump_resolved_yaml(load(sample))


@pytest.mark.slow
def test_the_index_links_every_scenario_by_its_question_or_its_name():
    index = (find_shipped_folder("scenarios") / "README.md").read_text(encoding="utf-8")
    texts = {name: text for text, name in re.findall(r"\[([^]]+)\]\(([\w/-]+)\.ipchain\.yaml\)", index)}
    assert set(texts) == set(NAMES)
    assert [name for name in NAMES if texts[name] not in {load_shipped(name).title, name.rpartition("/")[2]}] == []


def test_lists_follow_the_index_and_end_with_what_it_lacks():
    assert list(order_by_index(["new/one", "basics/healthy", "use-cases/time-stamp", "rights/cable-cut"]).items()) == [
        ("rights/cable-cut", "start-here"),
        ("use-cases/time-stamp", "generation"),
        ("basics/healthy", "basics"),
        ("new/one", "new"),
    ]


def test_shipped_names_leave_the_suffix_out():
    assert not any(name.endswith(SUFFIX) for name in NAMES)
