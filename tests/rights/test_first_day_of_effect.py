"""From which day an assignment binds third parties, if it has a rival or several recordals."""

import pytest

import ipchain

STORY = """\
ipchain: 1
consensus: hub
offices:
  EM: {recordal_time: 14 days}
  IB: {recordal_time: 45 days}
  JP: {}
  DE: {}
parties: [Ann, Bob, Cy]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA}}
  - {at: 2026-06-10, extend: {right: nova, at_office: EM, to: [JP, DE]}}
  - {at: 2027-03-11, id: sale, assign: {right: nova, at_office: EM, from: Ann, to: Bob}}
"""
REFORM = "assume: {all: {ledger.counts_as_recordal: yes}}\n"


def read_first_days(text, step):
    question = f"ask: {{legal_effect: {{of: {step}, as_of: 2027-12-01}}}}"
    result = ipchain.run(ipchain.load_text(text + question))
    assert result.ok
    rows = result.answer.questions[0].table.rows
    return {row.office: note.en for row in rows for note in row.details if note.en.startswith("since")}


@pytest.mark.slow
@pytest.mark.parametrize("registers", ["one-title", "separate"])
def test_a_later_buyer_who_prevails_binds_third_parties_no_sooner_than_by_recordal(registers):
    resale = "  - {at: 2027-03-15, id: resale, assign: {right: nova, at_office: EM, from: Ann, to: Cy}}\n"

    assert read_first_days(f"{STORY}{resale}registers: {registers}\n", "resale")["EM"] == "since 29 Mar 2027"


@pytest.mark.slow
def test_an_earlier_buyer_who_prevails_by_contract_binds_from_the_contract():
    claim = (
        "  - {at: 2027-04-15, id: claim, assign: {right: nova, at_office: EM, from: Ann, to: Cy, signed: 2027-02-01}}\n"
    )

    assert read_first_days(STORY + claim, "claim")["DE"] == "since 1 Feb 2027"


UNRECORDED = """\
ipchain: 1
offices: [EM, GB, US]
parties: [Ann, Bob, Cy]
registers: separate
steps:
  - {at: 2026-01-05, register: {right: nova, kind: trade-mark, at_office: US, owner: Ann}}
  - {at: 2026-01-06, extend: {right: nova, at_office: US, to: [EM, GB], route: direct}}
"""
RIVAL = "  - {at: 2027-04-05, assign: {right: nova, at_office: EM, from: Ann, to: Cy, notice_of: sale}}\n"


@pytest.mark.slow
def test_a_rival_with_notice_does_not_make_an_unrecorded_sale_bind_third_parties():
    sale = "  - {at: 2027-03-01, id: sale, assign: {right: nova, at_office: US, from: Ann, to: Bob}}\n"
    owner = "expect: [{at_end: {right: nova, at_offices: [EM], owner_in_law: Bob}}]\n"

    assert read_first_days(UNRECORDED + sale + RIVAL + owner, "sale") == {"US": "since 1 Mar 2027"}


@pytest.mark.slow
def test_a_claim_that_prevails_binds_third_parties_only_where_its_request_would_count():
    sale = (
        "  - {at: 2027-05-03, id: sale, assign: {right: nova, at_office: EM, from: Ann, to: Bob, signed: 2027-03-01}}\n"
    )

    assert read_first_days(UNRECORDED + RIVAL + sale, "sale") == {"EM": "since 3 May 2027"}


@pytest.mark.slow
def test_a_claim_that_was_requested_before_the_rivals_first_entry_binds_from_the_day_of_its_refusal():
    story = UNRECORDED.replace("[EM, GB, US]", "{EM: {recordal_time: 10 days}, GB: {}, US: {recordal_time: 2 days}}")
    steps = """\
  - {at: 2027-03-01, assign: {right: nova, at_office: US, from: Ann, to: Bob}}
  - {at: 2027-03-02, id: resale, assign: {right: nova, at_office: EM, from: Ann, to: Cy, territory: [EM]}}
recordal: forwarded
"""

    assert read_first_days(story.replace("separate", "cross-checked") + steps, "resale") == {"EM": "since 12 Mar 2027"}


@pytest.mark.slow
@pytest.mark.parametrize("registers", ["one-title", "cross-checked"])
@pytest.mark.parametrize(("recordal", "day"), [("each-office", 11), ("forwarded", 25)])
def test_a_shared_entry_does_not_postpone_a_recordal_that_counts_from_its_request(registers, recordal, day):
    today = f"{STORY}registers: {registers}\nrecordal: {recordal}\n"

    assert read_first_days(today, "sale")["JP"] == f"since {day} Mar 2027"
    assert read_first_days(today + REFORM, "sale")["JP"] == f"since {day} Mar 2027"
