"""What a word processor or a first attempt does to a file is understood, or gets a message that names the cause."""

import pytest

from ipchain.scenario.loader import parse
from ipchain.scenario.reading.repair import rewrite_with_fixes
from ipchain.sentences.translation import translate_message
from tests.support.scenario.small_scenario import whole

FILE = """\
ipchain: 1
title: A sale
description: >
  \u2022 a point in a text
  \u2013 and another
offices:
  - EM
  - JP
parties:
  aurora: {name: Aurora, home: EM}
steps:
  - id: filing
    say: a long caption
      \u2013 on two lines
    register: {right: m, kind: design, at_office: EM, owner: aurora}
  - {at: 30 s, surrender: {right: m, at_office: EM}}
"""


@pytest.mark.sampled(13)
@pytest.mark.parametrize(
    ("plain", "written"),
    [
        *(("  - ", f"  {mark} ") for mark in "\u2022\u25e6\uf0b7\u2013\u2014\u2212*"),
        ("  - id", "  \u2013id"),
        ("  - id", "  -\u00a0id"),
        ("  - {", "\u00a0\u00a0\u2022\u00a0{"),
        ("  aurora", "\u00a0\u00a0aurora"),
        ("  aurora", "\u3000aurora"),
        ("    register", " \u00a0 \u00a0register"),
    ],
)
def test_bullets_dashes_and_special_spaces_at_the_start_of_a_line_are_understood(plain, written):
    text = FILE.replace(f"\n{plain}", f"\n{written}")
    scenario, problems = parse(text, "x")

    assert [problem.code for problem in problems] == ["W607"]
    assert scenario.description == parse(FILE, "x")[0].description
    assert rewrite_with_fixes(text.encode(), "x", problems).decode() == FILE


def test_a_bullet_with_its_tab_leaves_only_the_tab_as_an_error():
    text = FILE.replace("  - ", "  \u2022\t")
    problems = parse(text, "x")[1]

    assert [problem.code for problem in problems if problem.severity == "error"] == ["E109"]
    assert rewrite_with_fixes(text.encode(), "x", problems).decode() == FILE


def test_a_correction_names_a_right_only_where_the_check_has_one():
    _, problems = parse("ipchain: 1\noffices: 4\nexpect:\n  - evidence: {against: QP}\n", "a.yaml")

    assert [problem.code for problem in problems] == ["E202", "E206"]


def test_a_bullet_hides_no_other_mistake():
    problems = parse(FILE.replace("  - ", "  \u2022 ").replace("owner: aurora", "owner: nobody"), "x")[1]
    assert [problem.code for problem in problems] == ["W607", "E402"]


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("written", "note"),
    [
        ("parties: {aurora: {name: Acme Pumps, Inc., home: EM}}", '"Acme Pumps, Inc."'),
        ("expect: [{at_end: {right: m, licensees: none}}]", "an empty list: []"),
        ("steps: [{bequeath: {right: m}}]", "does not model inheritance"),
        ("faults: [{at: 1 s, cut off: RU}]", "'partition'"),
        *((f"faults: [{{at: 1 s, partition: {one}}}]", "{isolate: RU}") for one in ("RU", "[RU]", "[[RU]]")),
    ],
)
def test_a_first_attempt_is_told_what_to_write(written, note):
    assert any(note in problem.note for problem in parse(whole(written), "x")[1])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("written", "code", "note"),
    [
        ("faults: [{at: 1 s, crash:leader}]", "E202", "write 'crash: leader'"),
        ("consensus: {model:raft}", "E201", "write 'model: raft'"),
        ("parties: {aurora: {name: Acme, home:EM}}", "E201", "write 'home: EM'"),
        ("faults: [{at: 1 s, partition: [EM, RU]}]", "E409", "write two groups: [[EM, RU], [AU]]"),
        ("faults: [{at: 1 s, partition: [[EM], [RU]]}]", "E409", "another group: [AU]"),
    ],
)
def test_a_missing_space_or_group_gets_one_error_with_its_correction(written, code, note):
    (problem,) = parse(whole(written), "x")[1]

    assert problem.code == code
    assert problem.note.endswith(note)
    assert translate_message(problem.message, "zh")
    assert translate_message(problem.note, "zh")


def test_a_partition_names_every_office_that_it_leaves_out():
    (problem,) = parse(whole("offices: [EM, RU, JP, US]\nfaults: [{at: 1 s, partition: [EM, RU]}]"), "x")[1]
    assert problem.message == "JP, US are in no group"


def test_an_action_that_resembles_none_gets_the_list_of_all():
    (problem,) = parse(whole("steps: [{xyz: {right: m}}]"), "x")[1]
    assert all(word in problem.advice[0] for word in ("surrender", "freeze", "oppose"))
