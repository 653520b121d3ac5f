"""A recordal that counts from its receipt, but reached the ledger later, is explained before and after its entry."""

import pytest
from test_later_assignees import find_falsehoods
from test_statements import ask
from wording import pattern, wording

import ipchain
from ipchain.answers.compose import build_answer
from ipchain.answers.layout import lay_out_answer
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.experiment.runner import run

pytestmark = pytest.mark.slow

OUTAGE = """\
ipchain: 1
title: UKIPO receives a request while it is cut off
offices: [DE, GB, JP]
parties: [Ann, Bob]
steps:
  - {at: 2026-01-05, register: {right: luna, kind: trade-mark, words: LUNA, at_office: DE, owner: Ann}}
  - extend: {right: luna, at_office: DE, to: [GB], route: direct}
  - {id: sale, at: 2027-04-01 10:00, assign: {right: luna, at_office: DE, from: Ann, to: Bob}}
  - {at: 2027-04-01 12:00, record: {right: luna, at_office: GB}}
faults:
  - {id: outage, at: 2027-03-31, for: 3 days, partition: {isolate: GB}}
ask:
  legal_effect: {of: sale, at_office: GB}
  but_for: [dated_by=order, outage]
"""
IN_THE_UK = {"of": "sale", "at_office": "GB"}


@pytest.fixture(scope="module")
def facts():
    return RunFacts(run(ipchain.load(OUTAGE).value, measured=False))


@pytest.mark.parametrize(
    ("day", "key"),
    [
        ("2027-04-01", "law-grounds.recordal-ignored"),
        ("2027-04-02", "law-grounds.recordal-ignored"),
        ("2027-04-03", "law.recordal-backdated"),
    ],
)
def test_the_answers_before_and_after_the_entry_give_both_days(facts, day, key):
    ground = ask(facts, legal_effect=IN_THE_UK | {"as_of": day}).because[1].en
    sale = wording("answer.act-sale", right="LUNA", to="Bob")
    assert pattern(key, office="UKIPO", act=sale, received="1 April 2027", day="3 April 2027").match(ground)
    assert ground in [text.en for text in ask(facts, owner={"right": "luna", "as_of": day}).because]


def test_the_oracle_confirms_both_days(facts):
    assert find_falsehoods(facts, legal_effect=IN_THE_UK) == []


@pytest.mark.parametrize("slots", [IN_THE_UK | {"as_of": "2027-03-31"}, {"of": "sale", "at_office": "DE"}])
def test_another_day_or_office_has_no_such_ground(facts, slots):
    assert not any("received" in ground.en for ground in ask(facts, legal_effect=slots).because)


def test_a_what_if_that_moves_only_the_date_gives_both_dates(facts):
    answer = build_answer(facts)
    by_order, without_outage = answer.questions[0].but_for
    assert (by_order.finding, by_order.value) == ("same", {"GB": "in-effect"})
    assert by_order.said.en.endswith("from 3 April 2027 (in this run: 1 April 2027).")

    (layout,) = lay_out_answer(answer).questions
    assert (layout.but_for_results, layout.immaterial_changes) == ((by_order.said,), (without_outage.said,))
