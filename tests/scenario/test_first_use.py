"""Step numbers are those of the file, and hints name keys and languages that exist."""

import re

import pytest

from ipchain.scenario.checking.warning_codes import fails_strict, is_shown_with_run
from ipchain.scenario.loader import parse
from tests.support.cli.commands import ipchain, write

HEAD = "ipchain: 1\noffices: [EM, GB, JP, US]\nparties: [Ann, Bob, Cy]\n"
DATED = """\
steps:
  - {at: 2027-02-01, register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann}}
  - {at: 2028-02-01, assign: {right: nova, at_office: GB, from: Ann, to: Bob}}
  - {at: 2029-02-01, assign: {right: nova, at_office: GB, from: Ann, to: Cy}, expect: committed}
"""
AS_JUMPS = "costs: {verify: 1 ms}\n"  # a dated run has no costs
LINKED = "ledgers: {west: {offices: [EM, GB]}, east: {offices: [JP, US]}}\nlinks: [{id: l, between: [west, east]}]\n"


def number_steps(text):
    scenario, problems = parse(HEAD + text, "it.ipchain.yaml")
    assert scenario is not None, problems
    numbers = scenario.number_steps()
    return [(step.verb, numbers[step.id]) for step in scenario.steps]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("more", ["", AS_JUMPS, LINKED], ids=["days", "jumps", "ledgers"])
def test_the_third_dated_step_is_step_3_in_every_output(tmp_path, more):
    write(tmp_path, it=HEAD + DATED + more)
    terminal = ipchain("run", "it.ipchain.yaml", "-v", cwd=tmp_path).out
    files = [(tmp_path / "runs/it-1" / name).read_text() for name in ("summary.md", "junit.xml", "report.html")]

    for text in (terminal, *files):
        assert "outcome of step 3 (assign)" in text
        assert not re.search(r"[sS]tep [4-9]", text)
    for text in (terminal, *files[:2]):
        assert "3 (id step-6)" in text
        assert not re.search(r"(?<!id )step-6", text)


def test_a_jump_to_a_date_has_the_number_of_its_step_and_a_written_jump_its_own():
    steps = DATED.replace("  - {at: 2028", "  - jump: 2028-02-01\n  - {at: 2028")
    assert number_steps(steps + AS_JUMPS) == [
        *[("jump", 1), ("register", 1), ("jump", 2)],
        *[("assign", 3), ("jump", 4), ("assign", 4)],
    ]


def test_steps_that_are_added_or_switched_off_shift_no_number():
    steps = """\
recordal: each-office
switched_off: [off]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}
  - {id: "off", jump: 1 day}
  - extend: {right: nova, at_office: EM, to: [GB]}
  - assign: {right: nova, at_office: EM, from: Ann, to: Bob}
  - jump: 1 year
"""
    assert sorted(number_steps(steps), key=lambda pair: pair[1]) == [
        *[("register", 1), ("extend", 3)],
        *[("assign", 4), ("assign", 4), ("jump", 5)],
    ]


@pytest.mark.parametrize(
    ("text", "hint"),
    [
        ("expect:\n  - members: [EM, GB]", "'members' is a key of 'at_end'."),
        ("expect:\n  - stat: p95", "'stat' is a key of 'limit'."),
        ("expect:\n  - step: sale", "'step' is a key of 'outcome'."),
        ("measure: {members: [EM, GB]}", "'members' is a key of 'governance'."),
        ("steps:\n  - proposal: motion", "'proposal' is a key of 'vote'."),
    ],
)
def test_a_key_that_exists_nearby_comes_before_a_guess(text, hint):
    _, problems = parse(HEAD + text, "it.ipchain.yaml")
    assert hint in problems[0].advice
    assert not any("one level up" in sentence for sentence in problems[0].advice)


@pytest.mark.parametrize("language", ["en", "zh", "fr", "es", "ru", "ar"])
def test_a_language_without_texts_announces_english_and_passes_strict(language):
    _, problems = parse(f"{HEAD}language: {language}\nconsensus: pbft\n", "it.ipchain.yaml")
    messages = [problem.message for problem in problems if is_shown_with_run(problem)]
    announcement = f"ipchain has no texts in '{language}', so the report will be in English"

    assert messages == ([] if language in {"en", "zh"} else [announcement])
    assert not fails_strict(problems, "run")
    assert not fails_strict(problems, "check")


@pytest.mark.parametrize(
    "text", ["network: {nodes: 4}", "network: {members: [EM]}", "network: {offices: [EM]}", "consensus: {offices: 4}"]
)
def test_a_list_of_offices_is_not_taken_for_their_own_settings(text):
    _, (problem,) = parse(HEAD + text, "it.ipchain.yaml")
    assert "top-level key 'offices'" in " ".join((problem.note, *problem.advice))
