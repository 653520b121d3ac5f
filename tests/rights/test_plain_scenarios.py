"""Duties and deposits as a lawyer writes them: on two ledgers, and what the first lines say."""

import pytest

import ipchain
from ipchain.scenario.loader import parse
from tests.support.wording.sentences import pattern, with_grounds

HEAD = """\
ipchain: 1
title: Plainly written
calendar: 2026-01-15
consensus: hub
offices: [DE, US]
parties: {lumen: {name: Lumen, home: DE}, umbra: {name: Umbra, home: DE}}
"""
TWO = "ledgers: {a: {offices: [DE]}, b: {offices: [US]}}\nlinks: [{id: ab, between: [a, b]}]\n"
PATENT = "register: {right: drill, kind: patent, at_office: DE, owner: lumen}"
PLAYED = PATENT.replace("}", ", fees: played}")
ABROAD = "extend: {right: drill, at_office: DE, to: [US]}"
LICENCE = (
    "id: licence, license: {right: drill, at_office: DE, from: lumen, to: umbra, territory: [US], exclusive: yes, "
    "royalty: {amount: 1000 USD, every: 3 months}}"
)
STAMP = "id: stamp, deposit: {at_office: DE, by: lumen, text: x}"


def text_of(*steps, top=""):
    return f"{HEAD}{top}steps:\n" + "".join(f"  - {{{step}}}\n" for step in steps)


def played(*steps, top=""):
    result = ipchain.run(ipchain.load_text(text_of(*steps, top=top), "plain"))
    result.assert_holds()
    return result.answer


def error_of(*steps, top=""):
    (problem,) = (one for one in parse(text_of(*steps, top=top), "plain")[1] if one.severity == "error")
    return problem


@pytest.mark.slow
def test_an_application_whose_fees_are_played_lapses_without_them():
    played(PLAYED, "jump: 3 years", top="expect: [{at_end: {right: drill, status: discontinued}}]\n")


@pytest.mark.slow
def test_the_price_of_a_fee_is_not_promised_for_the_months_with_a_surcharge():
    said = next(one.en for one in played(PLAYED, "jump: 2 years").remarks if "surcharge" in one.en)
    assert said.index("31 March 2028") < said.index("surcharge") < said.index("31 July 2028")


@pytest.mark.slow
def test_a_royalty_is_looked_for_on_the_ledger_of_its_licence():
    owed = "expect: [{owed: {by: umbra, to: lumen, exactly: 4000 USD}}]\n"
    played(PATENT, ABROAD, LICENCE, "jump: 1 year", top=TWO + owed)


@pytest.mark.slow
def test_a_licence_that_another_ledger_recognises_has_its_effect_and_its_ground():
    steps = (PATENT, ABROAD, LICENCE, "recognise: {entry_of: licence, at_office: US}", "jump: 1 year")
    answer = played(*steps, top=TWO)
    assert answer.questions[0].value["US"] == "in-effect"
    assert pattern("law-effects.by-contract").search(with_grounds(answer))


def test_a_refused_erasure_is_told_before_the_day_of_the_deposit():
    (asked,) = played(STAMP, "erase: {contents_of: stamp, at_office: US}").questions
    assert ("erasure" in asked.question.en, asked.value) == (True, "no")


@pytest.mark.slow
def test_a_deposit_is_proved_on_another_ledger():
    top = TWO + "expect: [{outcome: {step: proof, is: valid}}]\n"
    played(STAMP, "id: proof, prove: {contents_of: stamp, at_office: US}", top=top)


def test_a_jump_of_too_many_days_is_not_told_to_be_longer():
    assert "years" in error_of("jump: 25000 days").note
