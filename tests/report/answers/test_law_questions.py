"""A "not known" answer asks for the missing facts, and the YAML that it prints settles them."""

import json
import re

import pytest

import ipchain
from ipchain.problems import InvalidValue
from ipchain.report.answers.law_questions import list_replies
from ipchain.report.document.terminal_layout import lay_out_block
from ipchain.report.terminal.answer import format_explained_question
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.scenario.completing.law_points import find_law_point, restrict_to_kind
from ipchain.scenario.data.office_law import ALL_FACT_PATHS
from ipchain.sentences.catalogue import load_section
from tests.support.wording.sentences import capitalize, wording

NO_RULES = re.compile(r"kept_by|territory\.states|non_members|representation")
"""The facts that no answer can lack: they name a keeper or list states, or no rule reads them."""

STORY = """\
ipchain: 1
title: Kenya
offices: [KE]
parties: {ann: {name: Ann, home: KE}, bob: {name: Bob, home: KE}, cy: {name: Cy, home: KE}}
duration: 20 s
steps:
  - {id: filing, register: {right: mark, kind: trade-mark, owner: ann, at_office: KE, words: KEEL}}
  - {id: patent, register: {right: drill, kind: patent, owner: ann, at_office: KE}}
"""
SALE = "  - {id: deal, assign: {right: mark, at_office: KE, from: ann, to: bob}}\n"
HALF = "  - {id: half, assign: {right: mark, at_office: KE, from: ann, to: cy, share: 50 %}}\n"
LICENCE = "  - {id: deal, license: {right: mark, at_office: KE, from: ann, to: bob, territory: [KE]}}\n"
PLEDGE = "  - {id: deal, pledge: {right: mark, at_office: KE, from: ann, to: bob}}\n"


def ask(text):
    return ipchain.run(ipchain.load_text(text, "kenya")).answer.questions[0]


def print_lines(answered, language="en"):
    blocks = format_explained_question(answered, language)
    return [line.plain.rstrip() for block in blocks for line in lay_out_block(block, None)]


def paste(answered):
    lines = print_lines(answered)
    return "\n".join(lines[lines.index("assume:") :]) + "\n"


def test_every_fact_has_its_question_its_statement_and_valid_replies_in_both_languages():
    paths = [path for path in ALL_FACT_PATHS if not NO_RULES.search(path)]
    paths = [restrict_to_kind(path, Kind.PATENT) for path in paths]
    points = {path: find_law_point(path.replace("DAY", "2020-04-01")) for path in paths}
    assert [path for path, point in points.items() if point is None] == []

    # The kind of right is only a word in each text, so one path of each point is enough.
    for path, point in {point.id: (path, point) for path, point in reversed(points.items())}.values():
        replies = list_replies(point)
        assert (
            len({reply.text.en for reply in replies}) == len({reply.text.zh for reply in replies}) == len(replies) > 0
        )
        assert not any(isinstance(ALL_FACT_PATHS[path](reply.value), InvalidValue) for reply in replies), path
        texts = [point.ask(), *(point.state(point.describe_value(reply.value)) for reply in replies)]
        for text in texts:
            assert "_" not in text, path
            assert not re.search("[a-z]", text.text("zh")), (path, text.text("zh"))


def test_the_language_files_have_no_question_without_a_fact():
    points = filter(None, map(find_law_point, ALL_FACT_PATHS))

    assert {point.key for point in points} == set(load_section("en", "law-questions"))


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("steps", "question", "paths_by_round"),
    [
        (SALE, "legal_effect: deal", [["transfer.effect_by_kind.trade-mark"]]),
        (SALE, "owner: mark", [["transfer.effect_by_kind.trade-mark"]]),
        (PLEDGE, "legal_effect: deal", [["pledge_effect"]]),
        ("", "status: mark", [["mode", "term"], ["window", "renewable"]]),
        ("", "settles: mark", [["mode", "term"], ["window", "renewable"]]),
        ("", "priority_date: mark", [["mode", "term"], ["window", "renewable"]]),
    ],
)
def test_pasting_the_printed_yaml_settles_the_answer_and_a_reply_may_raise_the_next_question(
    steps, question, paths_by_round
):
    story = f"{STORY}{steps}ask: {{{question}}}\n"
    answered = ask(story)
    for endings in paths_by_round:
        assert "unknown" in json.dumps(answered.value)
        paths = [law_question.path for law_question in answered.law_questions]
        assert all(map(str.endswith, paths, endings, strict=False)), paths
        assert len(paths) == len(endings)
        answered = ask(story + paste(answered))

    assert "unknown" not in json.dumps(answered.value)
    assert (answered.law_questions, answered.assume_yaml) == ((), "")


@pytest.mark.slow
def test_the_questions_lead_from_a_co_owners_licence_to_its_effect():
    story = f"{STORY}{HALF}{LICENCE}ask: {{legal_effect: deal}}\n"
    answered, questions = ask(story), []
    while answered.law_questions and len(questions) < 10:
        questions += (law_question.question.en for law_question in answered.law_questions)
        answered = ask(story + paste(answered))

    assert (
        capitalize(
            wording(
                "answer.question",
                clause=wording("law-questions.consent", role="the co-owners", act="a licence", kind="trade mark"),
            )
        )
        in questions
    )
    assert answered.value == {"KE": "no-effect"}


@pytest.mark.slow
def test_a_reply_holds_for_its_kind_of_right_only_and_keeps_the_earlier_citation():
    assume = 'assume: {KE: {transfer.effect_by_kind.trade-mark: {value: third_party, source: "s. 28: <b> #1"}}}\n'
    story = f"{STORY}{SALE.replace('mark', 'drill')}ask: {{legal_effect: deal}}\n"
    answered = ask(story + assume)

    question = wording("law-questions.transfer-effect", "zh", kind=wording("word-kind.patent", "zh"))
    assert question in "\n".join(print_lines(answered, "zh"))
    assumptions = ipchain.load_text(story + paste(answered), "kenya").value.assume
    assert [(fact.value, fact.citation) for fact in assumptions] == [
        ("third_party", "s. 28: <b> #1"),
        ("constitutive", ""),
    ]
