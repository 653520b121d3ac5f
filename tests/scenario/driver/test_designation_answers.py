"""Each designation gets one answer, whatever else happens to the right or the office meanwhile."""

import pytest

import ipchain
from ipchain.foundation.trace import EntryExecuted, StepDecided

SCENARIO = """
ipchain: 1
title: Does each office answer a designation once?
offices: {offices}
parties: {{ann: {{name: Ann (invented), home: EM}}, ben: {{name: Ben (invented), home: EM}}}}
duration: 40 s
consensus: {{model: raft, first_leader: EM, block_interval: {block_interval}, heartbeat: 500 ms}}
steps:
  - {{id: file, at: 2 s, register: {{right: mark, kind: trade-mark, at_office: EM, owner: ann, nice_classes: [9, 25]}}}}
"""
SLOW_JP = "{EM: {}, JP: {review: 10 s}, KR: {}, US: {}}"
SALE_OF_A_CLASS = "assign: {right: mark, at_office: EM, from: ann, to: ben, part_of: [25]}"


@pytest.fixture
def run(tmp_path):
    def run_steps(*steps, offices="[EM, JP, KR, US]", block_interval="100 ms", fault=""):
        text = SCENARIO.format(offices=offices, block_interval=block_interval)
        text += "".join(f"  - {{{step}}}\n" for step in steps)
        if fault:
            text += f"faults: [{{{fault}}}]\n"
        file = tmp_path / "answers.ipchain.yaml"
        file.write_text(text)
        return ipchain.run(file)

    return run_steps


def extend(name, at, to):
    return f"id: {name}, at: {at}, extend: {{right: mark, at_office: EM, to: [{to}]}}"


def decide(decision, at):
    return (
        f"id: {decision}, at: {at}, propose: {{at_office: EM, decision: {decision}, office: JP, voting_period: 5 s}}",
        f"vote: {{proposal: {decision}, ballots: {{EM: yes, KR: yes, US: yes}}}}",
    )


def list_answers(result):
    """The signer, the right and the ledger's reason to refuse of every answer, in ledger order."""
    return [
        (event.signer, event.right, event.reason)
        for _, event in result.trace
        if type(event) is EntryExecuted and event.verb == "answer" and event.office == "EM"
    ]


def find_outcome(result, step):
    return next(event.outcome for _, event in result.trace if type(event) is StepDecided and event.step == step)


@pytest.mark.slow
def test_three_extensions_in_one_block_get_three_answers(run):
    steps = [extend(f"to-{office.lower()}", "3 s", office) for office in ("JP", "KR", "US")]
    result = run(*steps, block_interval="5 s")

    assert sorted(list_answers(result)) == [("JP", "mark", ""), ("KR", "mark", ""), ("US", "mark", "")]
    assert {find_outcome(result, step) for step in ("to-jp", "to-kr", "to-us")} == {"accepted"}


@pytest.mark.slow
@pytest.mark.parametrize(("later", "answering"), [("KR", ["KR", "JP"]), ("JP", ["JP"]), ("KR, JP", ["JP"])])
def test_a_later_extension_does_not_repeat_a_pending_answer(run, later, answering):
    result = run(extend("first", "3 s", "JP"), extend("second", "5 s", later), offices=SLOW_JP)

    assert list_answers(result) == [(office, "mark", "") for office in answering]
    assert find_outcome(result, "first") == "accepted"


def test_a_division_and_its_parent_are_each_answered_once(run):
    steps = (extend("first", "3 s", "JP"), f"at: 5 s, {SALE_OF_A_CLASS}", extend("second", "7 s", "KR"))
    result = run(*steps, offices=SLOW_JP)

    assert list_answers(result) == [("KR", "mark", ""), ("JP", "mark", ""), ("JP", "mark/2", "")]


@pytest.mark.slow
def test_an_office_that_refused_answers_a_new_designation(run):
    mark = "kind: trade-mark, words: NOVA, nice_classes: [9]"
    result = run(
        f"at: 3 s, register: {{right: earlier, at_office: JP, owner: ben, {mark}}}",
        f"at: 5 s, register: {{right: nova, at_office: EM, owner: ann, {mark}}}",
        "id: first, extend: {right: nova, at_office: EM, to: [JP]}",
        "surrender: {right: earlier, at_office: JP}",
        "id: second, at: 20 s, extend: {right: nova, at_office: EM, to: [JP]}",
    )

    assert list_answers(result) == [("JP", "nova", ""), ("JP", "nova", "")]
    assert [find_outcome(result, step) for step in ("first", "second")] == ["refused", "accepted"]


@pytest.mark.sampled(2)
@pytest.mark.parametrize("crash_at", ["2500 ms", "6 s"])
def test_an_office_answers_once_after_a_restart(run, crash_at):
    steps = (extend("first", "3 s", "JP"), extend("second", "5 s", "KR"))
    result = run(*steps, offices=SLOW_JP, fault=f"at: {crash_at}, for: 8 s, crash: [JP]")

    assert list_answers(result) == [("KR", "mark", ""), ("JP", "mark", "")]


@pytest.mark.slow
def test_an_answer_refused_during_a_suspension_is_given_again_after_readmission(run):
    # JP signs its answer while it is cut off, and so before it knows of its suspension.
    steps = (extend("first", "3 s", "JP"), *decide("suspend-office", "6 s"), *decide("readmit-office", "24 s"))
    result = run(*steps, offices=SLOW_JP, fault="at: 5 s, for: 12 s, partition: {isolate: [JP]}")

    assert list_answers(result) == [("JP", "mark", "office-suspended"), ("JP", "mark", "")]
    assert find_outcome(result, "first") == "accepted"


@pytest.mark.slow
def test_an_answer_that_is_due_while_the_office_has_no_key_follows_with_the_new_key(run):
    result = run(extend("first", "8 s", "JP"), fault="at: 4 s, for: 12 s, key: {office: JP, event: revoked}")

    assert list_answers(result) == [("JP", "mark", "")]
    assert find_outcome(result, "first") == "accepted"


@pytest.mark.slow
def test_an_answer_signed_with_a_replaced_key_counts_once_it_is_signed_again(run):
    steps = (extend("first", "3 s", "JP"), "at: 12 s, rotate-key: {at_office: JP}")
    result = run(*steps, offices=SLOW_JP, fault="at: 11 s, for: 4 s, pause: [EM, KR, US]")

    assert list_answers(result) == [("JP", "mark", "key-replaced"), ("JP", "mark", "")]
    assert find_outcome(result, "first") == "accepted"
