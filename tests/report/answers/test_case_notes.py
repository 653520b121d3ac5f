"""A legal answer is a table: each jurisdiction has its value, its ground, its citation and its caveats."""

import random
from datetime import date
from pathlib import Path

import pytest

from ipchain.report.answers.compose import build_answer
from ipchain.report.answers.short_grounds import case_clause
from ipchain.report.document.terminal import count_columns
from ipchain.report.summary import collect_run_inputs, summarise
from ipchain.report.terminal.answer import format_answer_section, format_explained_question
from ipchain.report.terminal.facts import format_facts
from ipchain.report.terminal.printable import PrintableRun
from ipchain.rights.legal_effects.legal_effect import EFFECT_REASONS
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.scenario.loader import load
from ipchain.sentences.catalogue import load_section
from ipchain.sentences.sentence import Section
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.answers.drawn_stories import played, questions_on, story_of
from tests.support.answers.step_runs import ASSIGNMENT, EXTENSION, FILING, MARK, ask, run_steps
from tests.support.report.terminal_text import render
from tests.support.wording.sentences import pattern, wording

YEAR = {"jump": "1 year"}
PARTIES = ["Ann", "Bob", "Cem"]
PATENT = {"right": "pump", "kind": "patent", "at_office": "US", "owner": "Ann"}


def make_printable(result, language="en"):
    summary = summarise(result, collect_run_inputs(result, b""), None)
    return PrintableRun(summary, Path("runs"), "new", "", 1, language)


def run_shipped(name):
    return run(load(dict(list_shipped_scenarios())[f"use-cases/{name}"]))


def index_rows(answered):
    return {row.office: row for row in answered.table.rows}


@pytest.fixture(scope="module")
def assigned():
    return run_steps(FILING, EXTENSION, YEAR, ASSIGNMENT)


def test_each_jurisdiction_has_its_value_its_ground_and_its_citation(assigned):
    rows = index_rows(ask(assigned, legal_effect="sale"))
    assert {office: (row.value.en, row.record.en, row.ground.en) for office, row in rows.items()} == {
        "DE": ("yes", "yes", "recordal is only declaratory"),
        "JP": ("no", "no", "takes effect only on recordal"),
        "GB": ("only with notice", "no", "binds third parties from recordal"),
    }
    assert rows["JP"].citation.en == "Trademark Act Art. 35"
    assert {office: row.caveats for office, row in rows.items()} == {"DE": ("inferred",), "JP": (), "GB": ()}


def test_an_owner_in_law_stands_beside_the_owner_on_the_ledger_with_the_deciding_assignment(assigned):
    rows = index_rows(ask(assigned, owner="nova"))
    assert {office: (row.value.en, row.record.en) for office, row in rows.items()} == {
        "DE": ("Bob", "Bob"),
        "JP": ("Ann", "Bob"),
        "GB": ("Bob", "Bob"),
    }
    assert rows["JP"].ground.en.startswith("the assignment to Bob is not recorded here")
    assert rows["GB"].ground.en.startswith("title has passed")


@pytest.mark.slow
def test_a_partial_assignment_explains_only_the_division_that_it_split_off():
    partial = {"assign": ASSIGNMENT["assign"] | {"part_of": [25]}}
    facts = run_steps({"register": MARK | {"nice_classes": [9, 25]}}, YEAR, partial)
    remainder, division = ask(facts, owner="nova").table.rows
    assert (remainder.value.en, remainder.ground.en) == ("Ann", wording("case-note.ground-remainder"))
    assert (division.value.en, division.ground.en) == ("Bob", wording("legal.declaratory"))
    assert [row.scope.en for row in (remainder, division)] == ["class 9", "class 25"]


def test_a_status_has_its_last_day_and_the_rule_on_the_term(assigned):
    row = index_rows(ask(assigned, status="nova"))["DE"]
    assert (row.value.en, [detail.en for detail in row.details]) == ("yes", ["until 2 Mar 2036"])
    assert "§ 47" in row.citation.en


def test_only_the_verbose_answer_has_the_sentence(assigned):
    answered = ask(assigned, owner="nova")
    opening = answered.answer.en.partition(";")[0]
    assert opening not in render(format_explained_question(answered))
    assert opening in render(format_explained_question(answered, verbose=1))


@pytest.mark.slow
def test_assumed_law_marks_only_the_jurisdiction_that_it_bears_on():
    facts = run_steps(FILING, EXTENSION, YEAR, ASSIGNMENT, assume={"JP": {"transfer.effect": "declaratory"}})
    rows = index_rows(ask(facts, legal_effect="sale"))
    assert [office for office, row in rows.items() if "assumed" in row.caveats] == ["JP"]


def test_unknown_law_is_the_ground_and_its_question_can_be_pasted():
    filing = {"register": MARK | {"at_office": "KE"}}
    sale = {"id": "sale", "assign": ASSIGNMENT["assign"] | {"at_office": "KE"}}
    answered = ask(run_steps(filing, sale, offices=["KE"]), legal_effect="sale")
    (row,) = answered.table.rows
    assert (row.value.en, row.citation) == ("not known", None)
    assert row.ground.en == "the law of this jurisdiction is not known"
    assert answered.assume_yaml.rstrip() in render(format_explained_question(answered))


def test_every_reason_for_an_effect_has_a_short_ground():
    texts = load_section("en", "legal")
    assert [reason for reason in EFFECT_REASONS if reason not in texts and f"ground-{reason}" not in case_clause] == []


def test_an_application_without_a_decision_is_pending_for_that_reason():
    facts = run_steps({"register": PATENT}, {"jump": "5 years"}, offices=["US"], parties=PARTIES)
    (row,) = ask(facts, status="pump").table.rows
    assert (row.value.en, row.ground.en) == ("not yet", "the scenario has no step 'grant' or 'refuse' here")


def test_a_template_leaves_no_space_between_chinese_characters():
    refuse = Section("law-refusals")
    patent = Section("answer")("plain", text="专利“drill”")
    assert "是专利“drill”的" in refuse("not-owner", party="Ann", right=patent).text("zh")
    assert "Ann 当时不是 NOVA 的" in refuse("not-owner", party="Ann", right="NOVA").text("zh")


@pytest.mark.slow
def test_an_applicant_at_the_epo_is_explained_by_the_day_of_the_request():
    steps = [
        {"at": "2026-01-13", "register": PATENT},
        {"at": "2026-02-10", "extend": {"right": "pump", "at_office": "US", "to": ["EP"], "route": "direct"}},
        {"at": "2028-03-01", "assign": {"right": "pump", "at_office": "EP", "from": "Ann", "to": "Bob"}},
    ]
    offices = {"US": {}, "EP": {"recordal_time": "21 days"}}
    facts = RunFacts(played({"title": "A sale", "offices": offices, "parties": PARTIES, "steps": steps}))
    answered = ask(facts, owner={"right": "pump", "at_office": "EP", "as_of": "2028-03-10"})

    expected = wording("law-grounds.applicant-from", office="EPO", party="Bob", day="1 March 2028")
    assert answered.because[0].en.startswith(expected)
    (row,) = answered.table.rows
    assert (row.value.en, row.record.en, row.caveats) == ("Bob", "Ann", ("date-assumed", "inferred"))
    assert "Rule 22(3)" in row.citation.en


@pytest.mark.slow
@pytest.mark.parametrize(("notice", "winner"), [({}, "second"), ({"notice_of": "first"}, "first")])
def test_rival_assignments_show_the_notice_that_decides_their_rank(notice, winner):
    terms = {"right": "nova", "at_office": "EM", "from": "Ann"}
    facts = run_steps(
        {"register": MARK | {"at_office": "EM", "owner": "Ann"}},
        YEAR,
        {"id": "second", "assign": terms | {"to": "Bob"} | notice},
        {"id": "first", "assign": terms | {"to": "Cem", "signed": "2026-12-01"}},
        offices=["EM"],
        parties=PARTIES,
    )
    first, second = ask(facts, owner="nova").table.rivals
    assert [rival.step for rival in (first, second) if rival.rank == "prevails"] == [winner]
    assert (first.contract_on, first.had_notice, second.had_notice) == (date(2026, 12, 1), None, bool(notice))


@pytest.fixture(scope="module")
def double_sale():
    return run_shipped("double-sale")


@pytest.mark.slow
def test_an_assumed_day_of_receipt_marks_the_owner_and_its_rival_row():
    without_rule_on_day = load(
        "double-sale", overrides=["""law='{"US": {"registers.patent.rank.recordal_from": []}}'"""]
    )
    (answered,) = build_answer(RunFacts(run(without_rule_on_day))).questions
    first, second = answered.table.rivals
    assert answered.table.rows[0].caveats == ("assumed", "date-assumed")
    assert (first.rank, first.received_on, first.entered_on) == ("prevails", date(2026, 6, 2), date(2026, 6, 3))
    assert (first.is_receipt_assumed, second.is_receipt_assumed, second.rank) == (True, False, "outranked")
    assert [[result.en for result in cause.results] for cause in answered.but_for] == [
        [f"{wording('case-note.in-law', owners='Umbra Systems')} (assumed law)"],
        [wording("case-note.same-answer")],
    ]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("language", ["en", "zh"])
def test_a_case_note_fits_80_columns_and_keeps_other_rights_for_verbose(double_sale, language):
    printable = make_printable(double_sale, language)
    facts = printable.summary.case_facts.facts
    screen = render([*format_facts(printable, verbose=0), *format_answer_section(printable, verbose=0)])
    assert max(map(count_columns, screen.splitlines())) <= 80
    assert [fact.is_on_subject for fact in facts].count(False) == 4
    assert "saw" not in screen
    assert "saw" in render(format_facts(printable, verbose=1))


@pytest.mark.slow
def test_without_a_question_there_is_no_answer_but_the_facts_give_the_law(assigned):
    printable = make_printable(assigned.result)
    assert not pattern("case-note.head-jurisdiction").search(render(format_answer_section(printable, verbose=0)))
    facts = " ".join(render(format_facts(printable, verbose=0)).split())
    assert wording("law.line-not-passed", places="Japan") in facts


@pytest.mark.slow
def test_a_forked_ledger_gives_no_single_owner_and_marks_other_values():
    scenario = {
        "title": "A fork",
        "offices": {"EM": {}, "GB": {}, "JP": {}, "QM": {"name": "Meridia", "near": "EM"}},
        "consensus": {"protocol": "raft", "first_leader": "QM"},
        "duration": "30 s",
        "parties": PARTIES,
        "load": {"rate": "1/s", "until": "12 s"},
        "steps": [
            {"at": "1 s", "register": MARK | {"at_office": "EM", "owner": "Ann"}},
            {"at": "8 s", "assign": {"right": "nova", "at_office": "EM", "from": "Ann", "to": "Bob"}},
        ],
        "faults": [{"at": "5 s", "for": "20 s", "byzantine": {"office": "QM", "behaviour": "equivocate"}}],
    }
    facts = RunFacts(played(scenario))
    (owner,) = ask(facts, owner="nova").table.rows
    record = wording("case-note.copies-differ", copies="Bob at EUIPO and Ann at UKIPO")
    assert (owner.value.en, owner.record.en) == (wording("case-note.contested"), record)
    assert "forked" in ask(facts, status="nova").table.rows[0].caveats


@pytest.mark.slow
@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize("seed", range(6))
def test_on_a_drawn_story_the_rows_agree_with_the_value_and_have_a_ground(seed):
    facts = RunFacts(played(story_of(seed)))
    questions = questions_on(facts.scenario, random.Random(seed))
    answers = [ask(facts, **slots) for slots in questions if slots.keys() & {"owner", "legal_effect", "status"}]
    tabulated_answers = [answered for answered in answers if answered.table]
    assert tabulated_answers

    for answered in tabulated_answers:
        assert max(map(count_columns, render(format_explained_question(answered)).splitlines())) <= 80
        for row in answered.table.rows:
            assert row.ground or answered.table.notes
            if answered.kind == "owner":
                owners = answered.value[row.right]["in_law"][row.office]
                assert row.tone == "doubt" if isinstance(owners, str) else all(map(row.value.en.__contains__, owners))
            elif answered.kind == "legal_effect":
                assert (row.value.en == "yes") == (answered.value[row.office] == "in-effect")
