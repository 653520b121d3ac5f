"""Confidential texts in a file: what is read and refused, and that no file of a run shows one."""

import pytest

from ipchain.identity.confidential import BUCKET_BYTES, MAX_TEXT_BYTES, count_buckets, make_placeholder_text
from ipchain.scenario.describing.writer import (
    dump_resolved_yaml,
    list_files_to_store,
    redact_secrets,
    select_source_to_store,
)
from ipchain.scenario.loader import parse
from ipchain.scenario.reading.editions import GENERATED_MARK
from ipchain.scenario.sections.law_expectations import ReadBy
from ipchain.scenario.sections.steps import Confidential, Disclose
from tests.support.scenario.small_scenario import whole
from tests.support.wording.sentences import wording

SECRET = "Royalty: 4 % of net sales"


def text(with_it=f'{{to: [EM, RU], text: "{SECRET}"}}', more="", verb="register"):
    act = {
        "register": "register: {right: mark, kind: trade-mark, at_office: EM, owner: aurora}",
        "jump": "jump: 1 year",
    }[verb]
    return whole(f"steps:\n  - id: filing\n    at: 30 s\n    {act}\n    confidential: {with_it}\n{more}")


def test_a_generated_file_still_loads_as_generated_without_its_texts():
    """Only a generated file may name an older edition."""
    scenario, _ = parse(GENERATED_MARK + text(more="law: 2027-07\n"), "x")
    redacted = redact_secrets(scenario)

    assert SECRET.encode() not in redacted.source
    assert select_source_to_store(redacted) == redacted.source


def test_a_text_is_read_and_never_written_again():
    scenario, problems = parse(text(), "x")
    assert problems == ()
    assert scenario.steps[0].confidential == Confidential(("EM", "RU"), SECRET)
    assert SECRET not in repr(scenario.steps)
    assert scenario.steps[0].label.endswith(wording("caption.readers", step="", offices="EUIPO and Rospatent"))

    for kept in (
        dump_resolved_yaml(scenario).encode(),
        select_source_to_store(scenario),
        redact_secrets(scenario).source,
    ):
        assert SECRET.encode() not in kept
        assert b"confidential: {to: [EM, RU], withheld: 1}" in kept
    again, problems = parse(dump_resolved_yaml(scenario), "x")
    assert problems == ()
    assert again.steps[0].confidential == Confidential(("EM", "RU"), make_placeholder_text(1))
    assert "withheld: 1" in dump_resolved_yaml(again)


def test_a_scenario_without_secrets_is_kept_as_it_was_written():
    scenario, _ = parse(whole("x-note: nothing to hide"), "x")

    assert select_source_to_store(scenario) == scenario.source
    assert redact_secrets(scenario) is scenario


def test_a_text_in_utf_16_is_found_too():
    scenario, problems = parse(text().encode("utf-16"), "x")

    assert problems == ()
    assert SECRET.encode() not in select_source_to_store(scenario).replace(b"\0", b"")


def test_a_base_file_is_stored_without_its_text(tmp_path):
    from ipchain.scenario.loader import load

    (tmp_path / "base.yaml").write_text(text(), encoding="utf-8")
    (tmp_path / "more.ipchain.yaml").write_text("ipchain: 1\nextends: base.yaml\ntitle: More\n", encoding="utf-8")
    scenario = load(tmp_path / "more.ipchain.yaml")

    assert scenario.steps[0].confidential.text == SECRET
    assert list_files_to_store(scenario) == (("base.yaml", text("{to: [EM, RU], withheld: 1}").encode()),)
    assert redact_secrets(scenario).steps[0].confidential.text == make_placeholder_text(1)


@pytest.mark.sampled(16)
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    "written",
    [
        "{to: [EM], text: zq7}  # zq7",
        '{"to": [EM], "text":"zq7 # \\" zq7"}',
        "{Text: 'zq7\n        zq7', to: [EM]}",
        "{to: [EM], text: \u201czq7, zq7\u201d}",
        "\n      text: |  # zq7\n        zq7\n\n        # zq7\n      to: [EM]",
        "\n      to: [EM]\n      text: >\n        " + "zq7 \u5546\U0001f600" * 30,
        "\n      text:\n        zq7\n        zq7\n      # text: zq7\n      to: [EM]\n      x-draft: [zq7, {old: zq7}]",
        "{to: [EM], text: " + "zq7 " * 54 + "ab}",
    ],
    ids=["flow", "json", "spelling", "curly-quotes", "block", "unicode", "notes", "full-bucket"],
)
@pytest.mark.parametrize("line_ending", ["\n", "\r\n"])
def test_the_stored_file_differs_only_in_the_text(written, line_ending):
    more = "  - {say: 'No. #1', renew: {right: mark, at_office: EM}}\n"
    scenario, _ = parse(text(written, more).replace("\n", line_ending), "x")
    source = select_source_to_store(scenario)
    stored, _ = parse(source, "x")

    assert b"zq7" not in source
    assert dump_resolved_yaml(stored) == dump_resolved_yaml(scenario)  # whose remarks have the line numbers
    assert select_source_to_store(stored) == source


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("override", "recorded"),
    [
        ("steps.filing.confidential.text=zq7", "steps.filing.confidential.withheld=1"),
        ("steps.0.confidential={to: [AU], text: zq7}", "steps.0.confidential={to: [AU], withheld: 1}"),
        ("steps.filing.confidential.withheld=2", "steps.filing.confidential.withheld=2"),
        ("title=A confidential  text # 1", "title=A confidential  text # 1"),
    ],
)
def test_an_override_is_recorded_without_its_text_and_applies_again(override, recorded):
    scenario, _ = parse(text(), "x", overrides=[override])
    again, _ = parse(text(), "x", overrides=scenario.overrides)

    assert scenario.overrides == (recorded,)
    assert dump_resolved_yaml(again) == dump_resolved_yaml(scenario)


@pytest.mark.parametrize("size", [0, 1, 200, 220, 256, 1_000, MAX_TEXT_BYTES])
def test_a_stand_in_is_as_long_as_the_text_looks(size):
    assert (
        count_buckets(make_placeholder_text(count_buckets("x" * size)))
        == count_buckets("x" * size)
        == (size + 38) // BUCKET_BYTES + 1
    )


@pytest.mark.parametrize(
    ("with_it", "code", "said"),
    [
        ("{to: [EM]}", "E203", "it has no text"),
        ("{text: a}", "E203", "'confidential' needs the key 'to': the offices that may read it, and no others"),
        ("{to: [], text: a}", "E206", "'to' needs at least one entry"),
        ("{to: [US], text: a}", "E401", "US takes no part in this scenario"),
        (f"{{to: [EM], text: {'ü' * 1_001}}}", "E302", "this text has 2,002 bytes; 2,000 are allowed"),
        ("{to: [EM], withheld: 9}", "E302", "no text has the length 9"),
        ("{to: [EM], withheld: 0}", "E302", "no text has the length 0"),
        ("{to: [EM], text: a, withheld: 1}", "E208", "'text' and 'withheld' exclude each other"),
    ],
)
def test_mistakes_are_reported_without_the_text(with_it, code, said):
    scenario, problems = parse(text(with_it), "x")

    assert scenario is None
    assert [(one.code, one.message) for one in problems] == [(code, said)]


def test_what_enters_nothing_has_nothing_confidential():
    _, (problem,) = parse(text(verb="jump"), "x")

    assert (problem.code, problem.message) == ("E209", "a step with 'jump' enters nothing that could be confidential")


def test_a_thief_of_the_event_key_seals_nothing():
    _, problems = parse(text().replace("    at: 30 s\n", "    at: 30 s\n    signed_by: thief\n"), "x")

    assert ("E209", "a thief of the event key has no key for confidential texts") in [
        (one.code, one.message) for one in problems
    ]


SHOWN = """\
  - id: shown
    disclose: {contents_of: filing, at_office: RU, to: [AU, EM]}
expect:
  - confidential: {of: filing, read_by: [EM, RU]}
"""


def test_showing_a_text_and_checking_its_readers_are_read_and_said_and_written_again():
    scenario, problems = parse(text(more=SHOWN), "x")
    assert problems == ()
    assert scenario.steps[1].act == Disclose("filing", "RU", ("AU", "EM"))
    assert scenario.steps[1].label == wording(
        "caption.discloses", office="Rospatent", step="filing", offices="IP Australia and EUIPO"
    )
    (one,) = scenario.expect
    assert one.check == ReadBy("filing", ("EM", "RU"))
    assert one.required == 'Only EUIPO and Rospatent can read the confidential text of "filing".'
    again, problems = parse(dump_resolved_yaml(scenario), "x")
    assert problems == ()
    assert [step.act for step in again.steps] == [step.act for step in scenario.steps]
    assert [one.check for one in again.expect] == [one.check for one in scenario.expect]


OPEN = "  - id: open\n    renew: {right: mark, at_office: EM}\n"


@pytest.mark.parametrize(
    ("more", "code"),
    [
        ("  - disclose: {contents_of: other, at_office: RU, to: [AU]}\n", "E404"),
        (f"{OPEN}  - disclose: {{contents_of: open, at_office: RU, to: [AU]}}\n", "E404"),
        (f"{OPEN}expect:\n  - confidential: {{of: open, read_by: [EM]}}\n", "E209"),
    ],
)
def test_only_a_confidential_text_can_be_shown_or_checked(more, code):
    scenario, problems = parse(text(more=more), "x")

    assert scenario is None
    assert [one.code for one in problems] == [code]
