"""The terminal says each thing once, and nothing from which a reader would conclude something false."""

from functools import cache
from pathlib import Path

import pytest

import ipchain
from ipchain.report.comparison.facts import collect_facts
from ipchain.report.comparison.metric_questions import name_question_metric
from ipchain.report.page.words import Localizer
from ipchain.report.summary import collect_run_inputs, summarise
from ipchain.report.terminal.printable import PrintableRun
from ipchain.report.terminal.run import format_single_run
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.scenario.loader import load
from ipchain.simulator.runner import run
from tests.support.report.comparison_story import print_comparison, render_lines, shown
from tests.support.wording.sentences import wording

HEAD = "ipchain: 1\ntitle: T\noffices: [DE, GB, JP]\nparties: [Ann, Bob]\n"
FILING = "steps:\n  - register: {right: nova, kind: trade-mark, at_office: JP, owner: Ann, words: NOVA}\n"
MOTION = """\
  - {id: motion, propose: {at_office: DE, decision: suspend-office, office: GB}}
  - vote: {proposal: motion, ballots: {DE: yes, JP: yes}}
"""
LINKED = """\
ipchain: 1
title: T
offices: {EM: {}, JP: {}, QP: {name: Court, near: JP, role: court}}
parties: [Ann, Bob]
ledgers: {west: {offices: [EM]}, east: {offices: [JP, QP]}}
links: [{id: bridge, between: [west, east], shares: [title]}]
duration: 30 s
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}
  - extend: {right: nova, at_office: EM, to: [JP]}
  - {at: 10 s, freeze: {right: nova, at_office: QP}}
  - {id: sale, at: 20 s, assign: {right: nova, at_office: EM, from: Ann, to: Bob}}
"""


@cache
def summarise_run(source, *overrides):
    shipped = dict(list_shipped_scenarios())
    result = run(load(shipped[source], overrides=overrides) if source in shipped else ipchain.load(source).value)
    return summarise(result, collect_run_inputs(result, b""), None)


def print_run(source, *overrides):
    printable = PrintableRun(summarise_run(source, *overrides), Path("runs/it"), "new", "", 1, "en")
    return "\n".join(render_lines(format_single_run(printable, verbose=0)))


@pytest.mark.slow
def test_an_expired_licence_is_not_said_to_have_been_effective():
    steps = """\
  - extend: {right: nova, at_office: JP, to: [GB]}
  - jump: 2 years
  - {id: licence, license: {right: nova, at_office: JP, from: Ann, to: Bob, territory: [GB], term: 1 year}}
  - jump: 2 years
ask: {legal_effect: licence}
"""
    (row,) = summarise_run(HEAD + FILING + steps).answer.questions[0].table.rows
    assert (row.value.en, row.record.en) == (wording("case-note.no"), wording("case-note.no"))


@pytest.mark.slow
def test_a_motion_that_lapsed_has_no_day_of_decision():
    steps = """\
governance: {voting_period: 3 months}
faults: [{at: 1 s, for: 3 s, crash: JP}]  # a time in seconds makes the calendar jump
steps:
  - {id: motion, at: 2027-06-01, propose: {at_office: DE, decision: suspend-office, office: GB}}
  - {at: 2027-06-15, vote: {proposal: motion, ballots: {DE: yes}}}
"""
    rows = [row for row in summarise_run(HEAD + steps).timeline.rows if row.outcome == "lapsed"]
    assert [row.detail for row in rows] == [None]


@pytest.mark.slow
def test_the_facts_leave_a_motion_to_its_table():
    assert len(summarise_run(HEAD + FILING + MOTION).case_facts.facts) == 1


@pytest.mark.slow
def test_rights_of_one_name_are_named_once_above_the_facts():
    namesake = "  - register: {right: twin, kind: trade-mark, at_office: GB, owner: Ann, words: NOVA}\n"
    ask = "ask: [{owner: nova}, {owner: twin}]\n"
    assert summarise_run(HEAD + FILING + namesake + ask).case_facts.subject.en == "NOVA"


@pytest.mark.slow
def test_a_backdated_receipt_has_one_footnote_for_the_owner_and_the_rival():
    # Without the rule on the day of a recordal.
    text = print_run("use-cases/double-sale", """law='{"US": {"registers.patent.rank.recordal_from": []}}'""")
    assert "Borealis Trading [1]" in text
    assert "2 Jun 2026 [1]" in text
    assert wording("case-note.date-assumed") not in text
    assert wording("case-note.rerun-without-receipt") in text
    assert "2 June 2026" not in text


@pytest.mark.slow
def test_a_comparison_says_which_news_an_accepted_step_lacked():
    page_data = shown(f"{LINKED}sweep: {{network.delay: [5 ms, 9 ms]}}\nask: {{outcome: sale}}\n", (1,))
    (note,) = page_data.summary.questions[0].replies[0].brief.notes
    assert "Court" in note.en
    assert note.en[1:] in "\n".join(print_comparison(page_data))


@pytest.mark.slow
def test_a_share_at_one_office_is_not_called_the_lowest():
    settings = "sweep: {governance.rule: [majority, unanimity]}\nask: {metric: success_share at_office JP}\n"
    (question,) = shown(f"{HEAD}steps:\n{MOTION}{settings}", (1,)).summary.questions
    words = Localizer("en")
    assert name_question_metric(question, words) == words.word("figure", "success_share")


def test_the_facts_of_a_comparison_keep_fractions_of_a_second_and_say_that_arrivals_are_random():
    text = f"{HEAD}duration: 20 s\nload: {{rate: 1/s}}\n{FILING}    at: 10 s 50 ms\n"
    load_fact, step_fact = collect_facts({"only": ipchain.load(text).value})
    assert (load_fact.when.en, step_fact.when.en) == ("0:00-0:20", "0:10.05")
    assert wording("comparison-view.random-arrivals") in load_fact.text.en


def test_the_facts_of_a_comparison_give_no_end_to_a_fault_that_lasts_as_long_as_the_story():
    _, fault_fact = collect_facts({"only": ipchain.load(f"{HEAD}{FILING}faults: [{{crash: GB, at: 5 s}}]\n").value})
    assert fault_fact.when.en == "0:05"


def test_the_facts_of_a_comparison_are_translated_unless_the_author_wrote_them():
    faults = "faults: [{crash: JP, at: 3 s, for: 3 s}, {crash: JP, at: 9 s, for: 3 s, say: Tokyo goes dark}]\n"
    generated, written = collect_facts({"only": ipchain.load(f"{HEAD}duration: 20 s\n{faults}").value})
    assert "crashes" in generated.text.en
    assert "crashes" not in generated.text.zh
    assert written.text.zh == "Tokyo goes dark"
