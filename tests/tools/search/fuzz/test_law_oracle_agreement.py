"""Stories in which `ipchain fuzz law` found the registers and the independent oracle to disagree."""

import pytest

import ipchain
from tests.support.wording.sentences import any_pattern

pytestmark = pytest.mark.slow

HEAD = """\
ipchain: 1
title: A finding
offices: [{offices}]
consensus: hub
parties: [Ann, Bob, Cy, Dee]
expect: [{{always: register-rules}}]
ask: {{owner: nova}}
steps:
  - register: {{right: nova, kind: {kind}, at_office: {office}, owner: Ann}}
"""


def run_story(tmp_path, offices, kind, *steps):
    file = tmp_path / "finding.ipchain.yaml"
    lines = "".join(f"  - {{{step}}}\n" for step in steps)
    file.write_text(HEAD.format(offices=offices, office=offices[:2], kind=kind) + lines, encoding="utf-8")
    return ipchain.run(file)


def test_a_corrected_assignment_needs_no_consent_of_a_later_pledgee(tmp_path):
    result = run_story(
        tmp_path,
        "CH",
        "variety",
        "assign: {right: nova, at_office: CH, from: Ann, to: Bob}",
        "pledge: {right: nova, at_office: CH, from: Bob, to: Cy}",
        "correct: {right: nova, at_office: CH, owner: Dee}",
    )

    assert result.ok
    assert [party.lower() for party in result.answer.questions[0].value["nova"]["in_law"]["CH"]] == ["dee"]


def test_the_oracle_ranks_pledges_by_their_entry_where_the_law_does(tmp_path):
    result = run_story(
        tmp_path,
        "EM",
        "trade-mark",
        "jump: 2027-09-07",
        "id: first, pledge: {right: nova, at_office: EM, from: Ann, to: Bob, signed: 2027-09-07}",
        "received_on: 2027-09-03, pledge: {right: nova, at_office: EM, from: Ann, to: Cy, notice_of: first}",
    )

    assert result.ok


def test_no_correction_reaches_behind_decisions_that_return_the_title(tmp_path):
    result = run_story(
        tmp_path,
        "AU",
        "design",
        "id: first, challenge: {right: nova, at_office: AU, by: Bob, ground: title}",
        "assign: {right: nova, at_office: AU, from: Ann, to: Bob}",
        "id: second, challenge: {right: nova, at_office: AU, by: Ann, ground: title}",
        "decide: {right: nova, at_office: AU, upheld: yes, challenge: second}",
        "decide: {right: nova, at_office: AU, upheld: yes, challenge: first}",
        "correct: {right: nova, at_office: AU, owner: Cy}",
    )

    assert result.ok
    assert [party.lower() for party in result.answer.questions[0].value["nova"]["record"]] == ["bob"]


def test_a_division_is_corrected_without_waiting_for_an_older_one(tmp_path):
    result = run_story(
        tmp_path,
        "DE, FR",
        "trade-mark, nice_classes: [9, 25]",
        "extend: {right: nova, at_office: DE, to: [FR]}",
        "assign: {right: nova, at_office: DE, from: Ann, to: Bob, part_of: [9]}",
        "assign: {right: nova, at_office: DE, from: Ann, to: Cy, share: 1/3, territory: [DE]}",
        "correct: {right: nova/3, at_office: DE, owner: Dee, in_place_of: Ann}",
    )

    assert result.ok
    assert "dee" in [party.lower() for party in result.answer.questions[0].value["nova/3"]["record"]]


def test_royalties_run_until_the_challenge_although_its_decision_is_dated_earlier(tmp_path):
    royalty = "royalty: {amount: 1000 USD, every: 1 month}"
    result = run_story(
        tmp_path,
        "IB",
        "trade-mark",
        f"license: {{right: nova, at_office: IB, from: Ann, to: Bob, territory: [IB], {royalty}}}",
        "jump: 2036-02-01",
        "renew: {right: nova, at_office: IB}",
        "challenge: {right: nova, at_office: IB, by: Cy, ground: invalidity}",
        "received_on: 2036-01-27, decide: {right: nova, at_office: IB, upheld: yes}",
    )

    assert result.ok
    stopped = any_pattern(("law.royalty-stopped", "law.royalty-stopped-with-right"), day="1 February 2036")
    assert any(stopped.search(remark.en) for remark in result.answer.remarks)


def test_the_oracle_lets_no_unpaid_extension_fee_end_an_application(tmp_path):
    file = tmp_path / "finding.ipchain.yaml"
    text = HEAD.format(offices="DE", office="DE", kind="design").replace("register-rules", "due-dates")
    deferment = "    confidential: {text: A lamp, to: [DE], release: 1 day}\n"
    file.write_text(
        f"{text}{deferment}  - jump: 5 years\n  - grant: {{right: nova, at_office: DE}}\n", encoding="utf-8"
    )

    assert ipchain.run(file).ok


def test_the_oracle_allows_for_a_hague_declaration_after_a_decision_on_the_title(tmp_path):
    result = run_story(
        tmp_path,
        "IB, BR",
        "design",
        "extend: {right: nova, at_office: IB, to: [BR]}",
        "assign: {right: nova, at_office: IB, from: Ann, to: Bob, share: 1/3}",
        "challenge: {right: nova, at_office: IB, by: Bob, ground: title}",
        "decide: {right: nova, at_office: IB, upheld: yes}",
    )

    assert result.ok
    assert result.answer.questions[0].value["nova"]["in_law"]["BR"] == "unknown"
