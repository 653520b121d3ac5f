"""Each correction that is offered as an edit removes its problem when it is applied, in seeded mutants of scenarios."""

from collections import Counter

import pytest

from ipchain.problems import Edit
from ipchain.scenario.loader import parse
from ipchain.scenario.loading import source
from ipchain.scenario.reading import guesses
from ipchain.scenario.reading.repair import rewrite_with_fixes
from tests.support.scenario.mistyped_scenarios import BLOCK, FLOW, build_mutant
from tests.support.scenario.pasted_corrections import meaning_of, paste_corrections


def count_messages(problems):
    return Counter((problem.code, problem.message) for problem in problems)


def find_failing_corrections(text):
    """Apply each correction alone, as the printed lines or by `check --fix`, and list those that do not help."""
    scenario, problems = parse(text, "x")
    failures = []
    for problem in (problem for problem in problems if problem.edits):
        if problem.severity == "error":
            corrected = paste_corrections(text, [problem])
        else:
            corrected = rewrite_with_fixes(text.encode(), "x", [problem]).decode()

        # An error that other corrections have uncovered counts among the problems again, if it remains.
        remaining = count_messages(parse(corrected, "x")[1])
        key = problem.code, problem.message
        is_unreadable = any(code == "E101" for code, _ in remaining)
        changes_meaning = scenario is not None and meaning_of(corrected) != meaning_of(text)
        if remaining[key] >= count_messages(problems)[key] or is_unreadable or changes_meaning:
            failures.append((problem.heading, corrected))
    return failures


@pytest.mark.slow
@pytest.mark.sampled_in_ci(31)
@pytest.mark.parametrize("seed", range(60))
def test_each_correction_removes_its_problem(seed):
    text = build_mutant(seed)
    assert find_failing_corrections(text) == [], text

    errors = [problem for problem in parse(text, "x")[1] if problem.severity == "error"]
    if errors and all(error.edits for error in errors):
        assert meaning_of(paste_corrections(text)), text


@pytest.mark.parametrize("text", [FLOW, BLOCK], ids=["flow", "block"])
def test_the_scenarios_that_are_mutated_are_valid(text):
    assert meaning_of(text)


def skip_verification(monkeypatch):
    monkeypatch.setattr(source, "verify_corrections", lambda problems, _: problems)


def list_corrected_errors(text):
    return {error.heading for error in parse(text, "x")[1] if error.severity == "error" and error.edits}


@pytest.mark.slow
def test_a_planted_bug_in_an_edit_is_found_by_the_property_and_stopped_by_the_loader(monkeypatch):
    text = FLOW.replace("duration", "duraton")
    assert list_corrected_errors(text)

    monkeypatch.setattr(guesses, "replace_scalar", lambda node, _: (Edit(node.spot, node.text),))
    assert not list_corrected_errors(text)
    skip_verification(monkeypatch)
    assert find_failing_corrections(text)
