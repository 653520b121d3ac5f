"""The key `answers` marks one expectation, survives being written out, and breaks no override."""

import pytest

from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import examine, load, load_all_cells, parse

FILE = """\
ipchain: 1
title: {title}
offices: [EM, JP, AU]
duration: 20 s
expect:
  - {{id: one-ledger, always: same-ledger}}
  - {{id: kept, always: nothing-lost}}
answers: {answers}
"""


def marks(scenario):
    return {one.id: one.answers for one in scenario.expect if one.answers}


def parsed(title="Is anything lost?", answers="kept"):
    return parse(FILE.format(title=title, answers=answers), "asked.ipchain.yaml")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("title", "answers", "meaning"),
    [
        ("Does the register keep what it has when a line is cut?", "kept", "yes"),
        ("What is lost?", "{check: kept}", "neither"),
        ("Is anything lost?", "{check: kept, if_holds: no}", "no"),
        ("Is anything lost?", "{check: kept, if_holds: yes}", "yes"),
    ],
)
def test_the_resolved_file_has_the_mark_as_it_was_released(title, answers, meaning):
    scenario, _ = parsed(title, answers)
    assert marks(scenario) == {"kept": meaning}
    assert marks(parse(dump_resolved_yaml(scenario), "again")[0]) == {"kept": meaning}


def test_an_unknown_check_is_an_error_with_a_suggestion():
    scenario, (problem,) = parsed(answers="kep")
    assert scenario is None
    assert (problem.code, problem.spot.line) == ("E404", 8)
    assert problem.message == "there is no expectation 'kep'"
    assert "kept" in problem.note


def test_replacing_the_expectations_drops_the_key_and_naming_an_unknown_one_does_not():
    text = FILE.format(title="Is anything lost?", answers="kept")
    assert marks(parse(text, "asked", overrides=("expect=[{always: one-owner}]",))[0]) == {}
    assert examine("healthy", overrides=("answers=nothing",))[0] is None


@pytest.mark.slow
def test_a_script_can_still_move_the_central_database_of_a_shipped_file():
    (question,) = load("asia-cut-off", overrides=("answers.central=DE",)).ask
    assert question.but_for == ("cut", "dated_by=receipt", "central=DE")
    assert load("asia-cut-off", overrides=("answers.if_holds=no",)).ask == load("asia-cut-off").ask
    assert examine("asia-cut-off", overrides=("answers.central=US",))[0] is None
    assert [one.code for one in parsed(answers="{if_holds: no}")[1]] == ["E203"]


@pytest.mark.slow
def test_in_a_comparison_only_the_cells_with_the_check_have_the_mark():
    compared = load("two-stories", overrides=("answers=bft-stays-correct",))
    for scenario in (compared, parse(dump_resolved_yaml(compared), "again")[0]):
        marked = {dict(cell.cell)["consensus"] for cell in load_all_cells(scenario) if marks(cell)}
        assert marked == {"pbft", "hotstuff"}
