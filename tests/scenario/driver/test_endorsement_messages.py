"""Endorsements travel as messages, and are obtained again when an endorser changes its key."""

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import EntryExecuted
from ipchain.ledger.key_registry import ENDORSEMENT_OUTDATED
from ipchain.office.state import ReplicatedState
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.scenario.fault_runs import assert_holds, list_sent, run_input, run_text

pytestmark = pytest.mark.slow

KINDS = ("EndorsementWanted", "EndorsementGiven")
LIVE = {"transport": "memory", "speed": "max"}

FILING = """
ipchain: 1
title: One endorsed filing
offices: [EM, GB, JP, US]
consensus: {protocol: hub, first_leader: EM}
governance: {endorse: {register: 4}}
duration: 12 s
parties: [Ann]
steps: [{id: file, at: 1 s, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}}]
"""

ROTATION = """
ipchain: 1
title: An endorser rotates its key while a filing and two sales are on their way
offices: [EM, GB, JP, US]
consensus: {protocol: raft, first_leader: EM}
governance: {endorse: {register: 4}}
duration: 30 s
parties: [Ann, Bob, Cy]
steps:
  - {id: file, at: 2 s, register: {right: nova, kind: trade-mark, at_office: JP, owner: Ann}, expect: committed}
  - {at: 3 s, assign: {right: nova, at_office: JP, from: Ann, to: Bob}, expect: committed}
  - {at: 4 s, assign: {right: nova, at_office: JP, from: Bob, to: Cy}, expect: committed}
  - {at: 3 s, rotate-key: {at_office: GB}}
network: {profile: ideal, links: [{between: [JP, EM], delay: 100 ms}]}
faults:
  - {at: 2150 ms, for: 6 s, loss: {office: JP, probability: 100 %}}
"""


def list_reasons(result, reference):
    entries = (event for _, event in result.trace.only(EntryExecuted) if event.office == "EM")
    return [event.reason for event in entries if event.reference == reference and event.outcome != "repeated"]


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("options", [{}, LIVE], ids=["simulated", "live"])
def test_lost_endorsements_are_asked_for_again(options):
    assert_holds(run_input("endorsement-ignores-loss", **options))


@pytest.mark.parametrize(
    ("more", "endorsed_by_s"),
    [("", 2), ("faults: [{at: 0 s, for: 9 s, latency: {office: JP, delay: +2 s}}]", 6)],
    ids=["fast", "slow"],
)
def test_four_endorsements_take_six_messages_on_lossless_links(more, endorsed_by_s):
    result = run_text(FILING + more)

    assert [result.trace.counts[kind] for kind in KINDS] == [3, 3]
    assert min(sent.size_bytes for _, sent in list_sent(result, *KINDS)) > 32
    assert RunFacts(result).requests.step_results["file"].decided_us < endorsed_by_s * SECOND


def test_a_duplicated_query_is_answered_twice_and_the_request_is_entered_once():
    result = run_text(FILING + "faults: [{at: 0 s, for: 9 s, duplicate: {office: JP, probability: 100 %}}]")

    assert sum(sent.sender == "JP" for _, sent in list_sent(result, "EndorsementGiven")) == 2
    assert list_reasons(result, "file") == [""]


def test_a_planned_rotation_gets_no_filing_refused():
    assert_holds(run_input("endorser-rotates"))


@pytest.mark.parametrize(
    ("overrides", "options"),
    [
        ((), {}),
        ((), LIVE),
        *(
            pytest.param((f"consensus.protocol={protocol}",), {}, marks=pytest.mark.broad)
            for protocol in ("pbft", "hotstuff", "tendermint", "authority", "hub")
        ),
    ],
)
def test_an_outdated_endorsement_is_obtained_again_and_later_entries_keep_their_order(overrides, options):
    result = run_text(ROTATION, *overrides, **options)

    assert list_reasons(result, "file") == [ENDORSEMENT_OUTDATED, ""]
    assert_holds(result)


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("crash_ms", range(8_000, 12_001, 1_000))
def test_an_office_that_crashes_meanwhile_still_enters_the_request(crash_ms):
    result = run_text(f"{ROTATION}  - {{at: {crash_ms} ms, for: 2 s, crash: JP}}")

    assert list_reasons(result, "file") == [ENDORSEMENT_OUTDATED, ""]
    assert_holds(result)


def test_a_ledger_that_voids_a_valid_endorsement_is_found(monkeypatch):
    def void_all(_state, entry, _height):
        return ENDORSEMENT_OUTDATED if entry.content.kind == "register" else ""

    monkeypatch.setattr(ReplicatedState, "_check_endorsements", void_all)
    findings = {verdict.id: verdict.finding for verdict in run_text(FILING).verdicts}

    assert findings["endorsed-as-required"] is Finding.DOES_NOT_HOLD
