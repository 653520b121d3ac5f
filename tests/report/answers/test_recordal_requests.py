"""How answers, timelines and reports tell the requests under `recordal` and `recordal_time`."""

import re
from functools import cache

import pytest

import ipchain
from ipchain.api.result import reading_of
from ipchain.report.answers.rows import list_rows_of_run
from ipchain.report.answers.suspects import list_candidate_changes
from ipchain.report.timeline.condense import condense_timeline
from ipchain.scenario.completing.questions import list_questions
from ipchain.scenario.describing.explain import explain_scenario
from ipchain.scenario.switches import locate_switchable_items
from tests.support.wording.sentences import any_pattern, pattern

STORY = """\
ipchain: 1
title: Sale
offices:
  FR: {recordal_time: 2 days}
  EM: {recordal_time: 14 days}
  JP: {recordal_time: 14 days}
parties: [Lumen, Daintree, Umbra, Cedar]
recordal: forwarded
registers: one-title
steps:
  - {id: filing, at: 2026-01-05, register: {right: nova, kind: trade-mark, at_office: FR, owner: Lumen}}
  - {id: abroad, extend: {right: nova, at_office: FR, to: [EM, JP], route: direct}}
  - {id: sale, at: 2026-09-01, assign: {right: nova, at_office: FR, from: Lumen, to: Daintree}}
  - {id: second, at: 2026-10-08, assign: {right: nova, at_office: FR, from: Lumen, to: Umbra}}
  - {at: 2026-12-01, license: {right: nova, at_office: FR, from: Daintree, to: Cedar, territory: [FR, JP]}}
"""
QUESTIONS = """\
faults: [{id: outage, at: 2026-09-04, until: 2026-09-06, crash: JP}]
ask:
  - legal_effect: {of: sale, at_office: JP, as_of: 2026-09-10}
  - owner: {right: nova, at_office: JP, as_of: 2026-09-10}
  - legal_effect: {of: sale, at_office: JP, as_of: 2026-09-17}
  - legal_effect: {of: second}
  - legal_effect: {of: step-5}
"""
ADDED_ID = re.compile(r"\w-at-[A-Z]{2}")
MODES = pytest.mark.parametrize("mode", ["forwarded", "each-office"])


def load(mode="forwarded", more=""):
    return ipchain.load_text(STORY.replace("forwarded", mode) + more, "sale")


@cache
def run(mode="forwarded"):
    return ipchain.run(load(mode, QUESTIONS))


def list_rows(mode):
    summary, _ = reading_of(run(mode))
    return summary.timeline.rows


def test_the_guessed_question_is_about_a_written_step():
    (question,) = list_questions(load().value)

    assert (question.kind, question.of) == ("legal_effect", "step-5")


def test_an_added_step_does_not_shift_the_places_of_the_written_ones():
    paths = locate_switchable_items(load().value)

    assert paths["step-5"] == ("steps", 4)
    assert not ADDED_ID.search(" ".join(paths))


@pytest.mark.parametrize(
    ("mode", "words"),
    [("forwarded", "forwards it to EUIPO and JPO"), ("each-office", "requests its recordal at EUIPO and JPO")],
)
def test_the_explanation_has_one_line_for_each_written_step_and_calls_the_times_assumed(mode, words):
    lines = explain_scenario(load(mode).value).splitlines()

    (sale,) = (line for line in lines if '"nova" to Daintree' in line)
    assert words in sale
    assert any("assumed to take 2 days" in line for line in lines)
    assert not any("after sale" in line or ADDED_ID.search(line) for line in lines)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("mode", "outcome"), [("forwarded", "not-forwarded"), ("each-office", "not-entered")])
def test_no_office_refuses_a_request_that_it_never_received(mode, outcome):
    summary, _ = reading_of(run(mode))
    refused, unsent = (row for row in list_rows(mode) if row.subject.startswith("second"))

    assert (refused.tone, unsent.tone, unsent.requested_on) == ("refused", "open", None)
    assert pattern(f"recordal.{outcome}").search(unsent.text.en)
    assert [step.outcome for step in summary.steps if step.id.startswith("second")] == ["refused", outcome, outcome]
    assert not pattern("timeline.never-due", count=2).search(list_rows(mode)[-1].text.en)


@pytest.mark.slow
def test_a_shortened_timeline_loses_the_added_steps_first():
    timeline = reading_of(run())[0].timeline
    others = tuple(row for row in timeline.rows if row.kind != "recordal")

    shortened = condense_timeline(timeline, len(others))

    assert (shortened.rows, shortened.omitted) == (others, {"recordal": 5})


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@MODES
def test_an_answer_names_the_assumed_processing_time_and_not_the_outage(mode):
    answer = run(mode).answer
    effect, owner, after_entry, *_ = answer.questions

    for question in (effect, owner):
        main_grounds = " ".join(question.because[position].en for position in question.main_grounds)
        pending = any_pattern(("recordal.pending", "recordal.pending-recordal"), office="JPO", term="14 days")
        assert pending.search(main_grounds)
        receipt = any_pattern(
            ("recordal.pending", "recordal.pending-recordal", "law.recordal-from-entry"), office="JPO"
        )
        assert sum(bool(receipt.search(ground.en)) for ground in question.because) == 1
        assert not any("down" in ground.en or "crash" in ground.en for ground in question.because)
    assert not any(pattern("recordal.pending").search(ground.en) for ground in after_entry.because)
    assert any(pattern("recordal.assumed-times").search(remark.en) for remark in answer.remarks)


@pytest.mark.slow
@MODES
def test_answers_and_their_causes_name_only_written_steps(mode):
    _, facts = reading_of(run(mode))
    candidates = list_candidate_changes(facts, list_questions(facts.scenario)[2], facts.scenario)

    assert not ADDED_ID.search(repr((run(mode).answer.questions, run(mode).answer.left_out, list(candidates))))
    assert run(mode).answer.questions[2].steps == ("sale",)


@pytest.mark.slow
def test_a_written_step_has_the_row_of_its_request_with_the_outcome_at_every_office():
    _, facts = reading_of(run())
    rows = {row.switch: row for row in list_rows_of_run(facts)}

    assert [row.number for row in rows.values() if row.kind == "step"] == [1, 2, 3, 4, 5]
    assert rows["sale"].date == "2026-09-01"
    assert "3 September 2026" in rows["sale"].outcome.en
    assert "recorded at EUIPO and JPO on 17 September 2026" in rows["sale"].outcome.en
    assert "not forwarded to EUIPO and JPO" in rows["second"].outcome.en
    assert rows["offices.JP.recordal_time"].path == ("offices", "JP", "recordal_time")


@pytest.mark.slow
def test_the_page_tells_the_day_of_a_request_and_what_was_not_forwarded():
    page = run().report().html

    assert pattern("story.received", day="1 September 2026").search(page)
    assert page.count(">not forwarded<") >= 2
    assert "1 was refused" in page
