"""An error shows how the key that it names is written, and says nothing about keys that were only guessed."""

import re
from importlib.resources import files

import pytest

from ipchain.foundation.suggestions import format_short_list
from ipchain.problems import render
from ipchain.scenario.loader import parse
from ipchain.scenario.reading.key_examples import format_key_example
from ipchain.scenario.reading.remedies import KEY_REMEDIES, RUN_OPTIONS
from ipchain.scenario.sections.top_level import TOP_LEVEL_KEYS
from ipchain.sentences.translation import translate_message
from tests.support.scenario.pasted_corrections import meaning_of, paste_corrections

HEAD = "ipchain: 1\ntitle: x\noffices: [EM, GB, JP, US]\nparties: [Ann, Bob]\n"
FILED = "steps:\n  - {id: filing, register: {right: nova, kind: trade-mark, at_office: US, owner: Ann}}\n"
SOLD = FILED + "  - {id: sale, assign: {right: nova, at_office: US, from: Ann, to: Bob}}\n"


def list_errors(piece):
    return [problem for problem in parse(HEAD + piece, "x")[1] if problem.severity == "error"]


def test_a_key_alone_chooses_no_type_whose_required_keys_are_absent():
    (error,) = list_errors("expect:\n  - coverage: 50 %")
    assert (error.message, error.edits) == ("unknown word 'coverage' in an expectation", ())
    assert "'legal_effect: {of: STEP}'" in render([error])


def test_a_guessed_key_that_lacks_subkeys_is_one_error_without_an_edit():
    (error,) = list_errors(FILED + "  - mortgage: {right: nova, at_office: US, from: Ann}")
    assert (error.note, error.edits) == ("did you mean 'pledge'?", ())
    assert "write 'to: PARTY'" in error.advice[0]


def test_a_list_is_not_moved_under_a_key_that_takes_one_value():
    (error,) = list_errors(FILED + "  - renew: {rights: [nova, vega], at_office: US}")
    assert (error.code, error.edits) == ("E201", ())


def test_an_unknown_key_is_not_also_reported_as_a_missing_condition():
    (error,) = list_errors("expect:\n  - eventually: {calm: yes}")
    assert error.code == "E201"


@pytest.mark.sampled(3)
@pytest.mark.parametrize(
    ("written", "corrected"),
    [
        ("governance: {system: one-office-one-vote}", "model"),
        (SOLD + "expect:\n  - legal_effect: {step: sale, in: [US]}", "of"),
        (FILED + "expect:\n  - priority_date: {right: nova, equals: 2026-01-01}", "day"),
    ],
)
def test_a_key_is_corrected_by_its_value(written, corrected):
    (error,) = list_errors(written)
    assert error.note == f"did you mean '{corrected}'?"
    assert meaning_of(paste_corrections(HEAD + written))


@pytest.mark.sampled(3)
@pytest.mark.parametrize(
    ("piece", "advice"),
    [
        ("faults:\n  - {at: 1 s, broken_disk: GB}", "'disk: {office: OFFICE, what: full}'"),
        ("faults:\n  - {at: 1 s, disk: {office: GB}}", "lost, stalled, write-error."),
        (FILED.replace("owner:", "claimed_priority: x, owner:"), "'priority_of: RIGHT': the earlier right"),
        (FILED.replace("owner:", "claims_priority: yes, owner:"), "Related: priority_of."),
        (FILED.replace("owner:", "route: hague, owner:"), "'route' is a key of 'extend'."),
        (FILED + "expect:\n  - at_end: {right: nova, settles: yes}", "Write a separate expectation with 'settles'."),
        ("steps:\n  - propose: {at_office: GB, decision: change-rules}", "write 'becomes: {quota: 75 %}'"),
        ("steps:\n  - propose: {at_office: GB, decision: change-rules, veto: [GB]}", "'veto' is a key of 'becomes'."),
        ("expect:\n  - durability: violated", "Related: violates."),
        ("expect:\n  - limit: {metric: storage_per_commit, below: 1 KB}", "Related: storage_per_year, "),
        (SOLD.replace("right: nova, at", "right: [nova, vega], at"), "one 'assign' for each right"),
        ("expect: [determinism]", "--ipchain-lock"),
        ("transport: mqtt", "ipchain run --transport"),
    ],
)
def test_an_error_shows_what_to_write(piece, advice):
    assert advice in render(list_errors(piece))


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("scope", "word", "template"),
    [
        ("fault", "every", "duration: 2 min\nfaults:\n  - %s"),
        ("fault", "wipe", "faults:\n  - {at: 1 s, for: 5 s, %s}"),
        ("expectation", "at", FILED + "expect:\n  - %s"),
        ("register", "basic_mark", FILED + "  - %s"),
    ],
)
def test_the_example_of_a_remedy_loads(scope, word, template):
    example = re.search(r"'((?:\w+: )?\{.*\})'", KEY_REMEDIES[scope, word])[1]
    example = example.replace("OFFICE", "US").replace("STEP", "filing").replace("BASIC-MARK", "nova")
    assert meaning_of(HEAD + template % example.replace("[JP, US]", "[JP]"))
    assert translate_message(KEY_REMEDIES[scope, word], "zh")


@pytest.mark.slow
@pytest.mark.parametrize("section", [pytest.param("steps", marks=pytest.mark.broad), "faults", "expect"])
def test_the_example_of_every_type_key_has_the_right_form(section):
    group = TOP_LEVEL_KEYS.find_key(section).shape.item_shape
    for key in group.keywords:
        example = format_key_example(key)
        errors = list_errors(f"{section}:\n  - {example}")
        assert not [error for error in errors if error.code in {"E101", "E201", "E202", "E206"}], example


def test_the_options_that_remedies_name_exist():
    source = (files("ipchain.cli.running") / "run_options.py").read_text(encoding="utf-8")
    assert [option for option in RUN_OPTIONS if f'"--{option}"' not in source] == []


def test_a_list_never_hides_a_single_word():
    assert format_short_list("abc", 2) == "a, b, c"
    assert format_short_list("abcd", 2) == "a, b and 2 more"
