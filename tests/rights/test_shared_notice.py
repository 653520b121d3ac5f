"""The assumption that any office's entry on the ledger gives notice from the next day."""

import pytest

import ipchain
from ipchain.api.result import facts_of
from tests.support.wording.sentences import pattern

pytestmark = pytest.mark.slow

HEAD = """ipchain: 1
title: Notice
calendar: 2027-01-04
offices: [EM, JP, US]
parties: [Ann, Bob, Cy]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}
  - extend: {right: nova, at_office: EM, to: [JP, US], route: direct}
  - jump: 2 years
"""
DOUBLE_SALE = """  - assign: {right: nova, at_office: US, from: Ann, to: Bob, signed: 2029-01-02}
  - jump: 5 days
  - assign: {right: nova, at_office: EM, from: Ann, to: Cy, signed: SIGNED}
ask: {owner: {right: nova}}
"""
LICENCE = """  - {id: licence, license: {right: nova, at_office: US, from: Ann, to: Bob, territory: [US, EM]}}
  - jump: 5 days
  - assign: {right: nova, at_office: EM, from: Ann, to: Cy}
ask: {legal_effect: {of: licence, at_office: EM}}
"""
PLEDGES = """  - pledge: {right: nova, at_office: US, from: Ann, to: Bob, signed: 2029-01-02, contract: loan}
  - jump: 5 days
  - {id: second, pledge: {right: nova, at_office: EM, from: Ann, to: Cy, signed: 2029-01-06}}
  - jump: 5 days
  - {id: first, pledge: {right: nova, at_office: EM, from: Ann, to: Bob, signed: 2029-01-02, contract: loan}}
"""


def run_story(folder, story, notice):
    path = folder / "story.ipchain.yaml"
    path.write_text(f"{HEAD}{story}assume: {{all: {{ledger.counts_as_notice: {notice}}}}}\n")
    result = ipchain.run(path)
    assert result.ok
    return result


@pytest.mark.parametrize(
    ("notice", "signed", "owner"),
    [("no", "2029-01-05", "cy"), ("yes", "2029-01-04", "cy"), ("yes", "2029-01-05", "bob")],
)
def test_an_entry_defeats_a_second_buyer_from_the_next_day_where_notice_matters(tmp_path, notice, signed, owner):
    answer = run_story(tmp_path, DOUBLE_SALE.replace("SIGNED", signed), notice).answer
    in_law = answer.questions[0].value["nova"]["in_law"]

    assert ["".join(in_law[office]).lower() for office in ("EM", "JP")] == [owner, "ann"]
    assert bool(pattern("ask.had-assumed-notice", party="Cy").search(repr(answer.questions))) == (owner == "bob")


@pytest.mark.parametrize(("notice", "key"), [("no", "assignee-unaware"), ("yes", "assignee-assumed-notice")])
def test_a_licence_entered_abroad_binds_a_later_assignee_by_assumed_notice(tmp_path, notice, key):
    answer = run_story(tmp_path, LICENCE, notice).answer

    assert pattern(f"law.{key}", party="Cy").search(repr(answer.questions))


@pytest.mark.parametrize(("notice", "order"), [("no", ["second", "first"]), ("yes", ["first", "second"])])
def test_the_first_entry_of_a_pledge_gives_notice_for_its_later_recordal(tmp_path, notice, order):
    interests = facts_of(run_story(tmp_path, PLEDGES, notice)).law.registered_items["nova"].interests

    assert [reference for office, reference, *_ in interests if office == "EM"] == order
