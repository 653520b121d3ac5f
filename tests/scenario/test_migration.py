"""Forms of earlier releases are converted where a scenario is read. Nothing of a user is dropped silently."""

import pytest

from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loader import examine, parse
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.loading.stored import load_stored
from ipchain.scenario.sections.questions import Question

STORY = """\
ipchain: 1
title: Sold
offices: [EM, JP, AU]
parties: [Ann, Bob]
duration: 20 s
steps:
  - {id: filing, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}}
  - {id: sale, assign: {right: nova, from: Ann, to: Bob}, expect: committed}
  - {propose: {at_office: EM, decision: suspend-office, office: AU}}
faults: [{id: cut, at: 1 s, for: 1 s, crash: JP}]
"""
KEPT = "expect: [{id: kept, always: durability}]\n"
ANY_STATISTIC = "expect: [{limit: {metric: leader_changes, stat: max, at_most: 2}}]\n"


def read(more, *overrides):
    scenario, problems = parse(STORY + more, "sold", overrides=overrides)
    return scenario, [problem for problem in problems if problem.severity == "error" or "'answers'" in problem.message]


def open_stored(more):
    return load_stored(ScenarioText("sold", "sold", f"{STORY}law: 2027-07\n{more}".encode()))


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("check", "question"),
    [
        ("always: nothing-lost", Question("always", invariant="durability")),
        ("ranks_from: {right: nova, day: 2026-01-01}", Question("priority_date", right="nova")),
        ("power: {min_liars: 1}", Question("power", proposal="step-3")),
        ("at_end: {right: nova, owner_in_law: Bob}", Question("owner", right="nova")),
        ("at_end: {right: nova, classes: [9]}", Question("status", right="nova")),
        ("outcome: {step: sale, is: final}", Question("outcome", step="sale")),
        ("legal_effect: {of: sale, in: [EM]}", Question("legal_effect", of="sale")),
        ("limit: {metric: time_to_final.p95, below: 1 s}", Question("metric", name="commit_latency", stat="p95")),
    ],
)
def test_answers_becomes_the_question_of_its_check(check, question):
    scenario, problems = read(f"expect: [{{id: it, {check}}}]\nanswers: it")
    assert (scenario.ask, problems) == ((question,), [])


def test_answers_finds_a_generated_id_and_keeps_its_central_database():
    scenario, _ = read(KEPT + "answers: {check: check-2, if_holds: no, central: JP}")
    assert scenario.ask == (Question("outcome", step="sale", but_for=("central=JP",)),)


def test_an_unknown_check_is_an_error_with_a_suggestion_but_opens_when_stored():
    scenario, (problem,) = read(KEPT + "answers: kep")

    assert (scenario, problem.code, problem.message) == (None, "E404", "there is no expectation 'kep'")
    assert "kept" in problem.note
    assert open_stored(KEPT + "answers: kep").ask == ()


@pytest.mark.sampled(3)
@pytest.mark.parametrize(
    "more",
    [
        "expect: [{id: it, eventually: {converged: all}}]\nanswers: it",
        KEPT + "ask: {owner: nova}\nanswers: {central: JP}",
        "expect: [{id: it, at_end: {office: EM, state: up}}]\nanswers: it",
        "expect: [{id: it, during: cut, limit: {metric: commit_latency, below: 1 s}}]\nanswers: it",
    ],
)
def test_answers_that_cannot_be_converted_is_refused_unless_it_is_stored(more):
    assert [problem.code for problem in read(more)[1]] == ["E209"]
    assert set(open_stored(more).ask) <= {Question("owner", right="nova")}


def test_answers_whose_expectation_an_override_removes_is_left_out():
    scenario, problems = read(KEPT + "answers: kept", "expect=[]")
    assert ([problem.code for problem in problems], scenario.ask) == (["W621"], ())


def test_answers_that_repeats_ask_is_no_problem():
    scenario, problems = read(KEPT + "ask: {owner: nova, but_for: central=JP}\nanswers: {check: kept, central: JP}")
    assert (scenario.ask, problems) == ((Question("owner", right="nova", but_for=("central=JP",)),), [])


def test_answers_of_an_extending_file_is_reported_beside_the_question_of_its_base(tmp_path):
    (tmp_path / "base.yaml").write_text(STORY + KEPT + "ask: {owner: nova}")
    (tmp_path / "own.yaml").write_text("extends: base.yaml\nanswers: kept")

    _, problems = examine(tmp_path / "own.yaml")
    assert "'answers' has no effect: 'ask' takes precedence" in [problem.message for problem in problems]


def test_answers_cannot_be_set():
    scenario, (problem,) = read(KEPT, "answers=kept")
    assert (scenario, problem.code) == (None, "E201")


@pytest.mark.slow
def test_a_stored_comparison_opens_with_answers_in_a_trial():
    trials = "variants: {trial: {a: {consensus: raft, answers: kept}, b: {consensus: hub}}}\n"
    scenario = open_stored(KEPT + trials + "compare: {axes: {trial: [a, b]}}")
    assert [cell.consensus.protocol for cell in load_all_cells(scenario)] == ["raft", "hub"]


@pytest.mark.slow
def test_a_stored_comparison_that_varied_answers_keeps_its_cells():
    variants = "variants: {answers: {a: {check: kept}, b: {check: kept}}}\n"
    scenario = open_stored(KEPT + variants + "compare: {axes: {answers: [a, b]}, baseline: {answers: b}}")
    assert [cell.cell[0][1] for cell in load_all_cells(scenario)] == ["a", "b"]


def test_a_statistic_of_a_single_value_is_refused_but_opens_when_stored():
    _, (problem,) = read(ANY_STATISTIC)

    assert problem.code == "E205"
    assert open_stored(ANY_STATISTIC).expect[0].check.metric == "leader_changes"
