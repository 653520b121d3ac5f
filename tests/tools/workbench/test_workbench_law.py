"""The section "The law": its rows, their hints, and the office file."""

import json

import pytest

import ipchain
from ipchain.tools.workbench.calls import Workbench
from tests.support.wording.sentences import as_sentence, wording

pytestmark = pytest.mark.slow

SALE = """\
ipchain: 1
title: Sale
offices: [EM, JP, DE, KE]
parties: {ann: {name: Ann, home: EM}, bob: {name: Bob, home: EM}}
duration: 20 s
steps:
  - {id: filing, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann, words: KEEL}}
  - {id: abroad, extend: {right: mark, at_office: EM, to: [JP, DE, KE], route: direct}}
  - {id: sale, assign: {right: mark, at_office: EM, from: ann, to: bob}}
ask: {legal_effect: sale}
"""
SHARED, EFFECT = "ledger.counts_as_recordal", "transfer.effect_by_kind.trade-mark"


def answer(text, workbench=None):
    reply = (workbench or Workbench()).play("x", text, {})
    assert reply.problems == ()
    return reply.answer


def list_rows(view):
    return [(row.offices, row.path, row.state, row.value) for row in view.law.rows]


def test_the_rows_are_the_facts_used_with_their_articles_and_the_shared_entry_where_it_would_decide():
    workbench = Workbench()
    view = answer(SALE, workbench)

    assert list_rows(view) == [
        ("EM", EFFECT, "on-file", "third_party"),
        ("JP", EFFECT, "on-file", "constitutive"),
        ("JP", SHARED, "on-file", "no"),
        ("DE", EFFECT, "on-file", "declaratory"),
        ("KE", EFFECT, "missing", ""),
    ]
    assert "Art. 35" in view.law.rows[1].citation.en
    assert view.questions[0].short.en == "At EUIPO and DPMA"
    assert workbench.hint(view.law.rows[2].reform, "x", SALE, {}).difference.en == "Also at JPO"


def test_an_assumption_has_its_switch_and_keeps_its_row_while_it_is_off():
    workbench, text = Workbench(), f"{SALE}assume: {{JP: {{ledger: {{counts_as_recordal: yes}}}}}}\n"
    view = answer(text, workbench)
    row = view.law.rows[2]

    assert (row.state, row.value_on_file, view.law.office_files) == ("assumed", "no", {})
    assert view.questions[0].unmarked_short.en == as_sentence(
        wording("ask.where-in-effect", offices="EUIPO, JPO and DPMA")
    ).removesuffix(".")
    not_at_jpo = wording("but-for.now-no-effect", offices="JPO")
    assert workbench.hint(row.switch, "x", text, {}).difference.en == as_sentence(not_at_jpo).removesuffix(".")
    hint = workbench.hint("assume", "x", text, {})
    assert hint.said.en == as_sentence(f"{wording('but-for.under-law-on-file')}: {not_at_jpo}")

    switched_off = answer(f"{text}switched_off: [{row.switch}]\n")
    assert [row for row in list_rows(switched_off) if row[1] == SHARED] == [("JP", SHARED, "off", "yes")]
    assert switched_off.questions[0].unmarked_short is None


def test_the_saved_office_file_gives_the_same_answer_and_keeps_the_citation_as_text(tmp_path):
    citation = 'Cap. 506: "s. 28" #{x} <b>商标</b>'
    view = answer(f"{SALE}assume: {{KE: {{{EFFECT}: {{value: declaratory, source: {json.dumps(citation)}}}}}}}\n")
    (tmp_path / "KE.yaml").write_text(view.law.office_files["KE"], encoding="utf-8")
    (tmp_path / "sale.ipchain.yaml").write_text(f"{SALE}assume: {{KE: KE.yaml}}\n", encoding="utf-8")

    answered = ipchain.run(tmp_path / "sale.ipchain.yaml").answer.questions[0]
    assert answered.value == json.loads(view.questions[0].value)
    assert answered.value["KE"] == "in-effect"
    assert any(citation in ground.en for ground in answered.because)


def test_an_older_right_has_the_row_of_its_transitional_law():
    design = SALE.replace("[EM, JP, DE, KE]", "[JP]").partition("steps:")[0].replace("home: EM", "home: JP")
    design += "calendar: 2019-01-15\nask: {status: {right: cup, as_of: 2022-01-01}}\n"
    design += "steps: [{register: {right: cup, kind: design, at_office: JP, owner: ann}}]\n"

    row = ("JP", "registers.design.filed_before.2020-04-01.protection.term", "on-file", "20 years")
    assert row in list_rows(answer(design))


def test_an_answer_that_used_no_law_has_no_rows():
    assert answer(SALE.replace("legal_effect", "outcome")).law.rows == ()
