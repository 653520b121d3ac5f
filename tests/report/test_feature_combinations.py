"""A slice of the campaign of feature combinations, and the bugs that its rules must catch."""

from functools import cache

import pytest

from tests.support.combinations.combination_judge import RULES, find_contradictions, judge_seed
from tests.support.combinations.feature_pairs import PAIRS, draw_combination, find_covered_pairs
from tests.support.combinations.planted_output_bugs import BASE_FEATURES, PLANTED_BUGS
from tests.support.combinations.result_rules import check_faults_without_effect, list_claims_of_no_effect
from tests.support.combinations.run_outputs import RunOutputs


@pytest.mark.slow
@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("seed", range(6))
def test_no_output_of_a_combination_contradicts_the_trace_or_another_output(seed, tmp_path):
    assert judge_seed(seed, tmp_path / "run") == []


@pytest.fixture(scope="module")
def run_without_bug(tmp_path_factory):
    """Run each set of features once, since several bugs share one."""

    @cache
    def run(**features):
        return RunOutputs(BASE_FEATURES | features, tmp_path_factory.mktemp("combination") / "run")

    return run


@pytest.mark.slow
@pytest.mark.sampled_in_ci(33)
@pytest.mark.parametrize("name", PLANTED_BUGS)
def test_a_rule_is_silent_without_its_planted_bug_and_finds_it(name, run_without_bug, tmp_path, monkeypatch):
    bug = PLANTED_BUGS[name]
    # This run also imports the modules that the bug is planted in.
    assert find_contradictions(run_without_bug(**bug.features), [bug.rule]) == []

    bug.plant(monkeypatch)
    contradictions = find_contradictions(RunOutputs(BASE_FEATURES | bug.features, tmp_path / "run"), [bug.rule])

    assert {rule for rule, _ in contradictions} == {bug.rule.__name__}


@pytest.mark.slow
def test_a_silent_relayer_with_nothing_to_carry_changes_nothing_afterwards(tmp_path):
    features = {"protocol": "raft", "question": "settles", "fault": "relay", "kind": "patent", "shape": "two-ledgers"}
    outputs = RunOutputs(BASE_FEATURES | features | {"seed": 8175}, tmp_path / "run")

    assert list_claims_of_no_effect(outputs)
    assert find_contradictions(outputs, [check_faults_without_effect]) == []


def test_every_rule_has_a_planted_bug():
    assert {bug.rule for bug in PLANTED_BUGS.values()} == set(RULES)


def test_a_seed_always_gives_the_same_combination():
    assert draw_combination(7) == draw_combination(7) != draw_combination(8)


@pytest.mark.slow
def test_as_many_consecutive_seeds_as_there_are_pairs_cover_them_all():
    assert find_covered_pairs(range(5000, 5000 + len(PAIRS))) == set(PAIRS)
