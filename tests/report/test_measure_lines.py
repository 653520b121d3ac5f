"""The three lines that sum up a run: consensus, interoperability and governance."""

import pytest

import ipchain
from ipchain.foundation.names import SECOND
from ipchain.report.measures import describe_measures
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.wording.sentences import wording

IDLE = "ipchain: 1\ntitle: Idle\noffices: [EM, GB, JP, US]\nconsensus: hub\nduration: 3 s\n"
MOTIONS = """\
steps:
  - {id: first, propose: {at_office: EM, decision: suspend-office, office: US}}
  - vote: {proposal: first, ballots: {EM: yes, GB: yes, JP: yes}}
  - {id: second, propose: {at_office: EM, decision: expel-office, office: US}}
"""


def lines_of(text):
    return {line.topic: line.text.en for line in describe_measures(RunFacts(run(ipchain.load(text).value)))}


def test_what_was_not_measured_is_never_zero():
    lines = lines_of(IDLE)
    assert lines["consensus"] == "no requests; ledger downtime 0 s; 0 leader changes; commit latency not measured"
    assert lines["interoperability"] == "no cross-office filing, assignment or licence"
    assert lines["governance"].endswith("; no motions")


FILING = "  - {at: 1 s, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}}\n"
ONE_FILING = IDLE.replace("3 s", "8 s") + "parties: [Ann, Bob]\nsteps:\n" + FILING
UNOBSERVED = wording("measures.unobserved-fault")


@pytest.mark.parametrize(
    ("faults", "downtime"),
    [
        ("", "ledger downtime 0 s"),
        ("{at: 3 s, for: 2 s, crash: EM}", "ledger downtime 2 s"),
        ("{at: 500 ms, for: 2 s, crash: US}", "ledger downtime 0 s; USPTO down 2 s (worst office)"),
        ("{at: 3 s, crash: all}", "ledger downtime at least 5 s"),
    ],
)
def test_the_consensus_line_has_the_account_and_the_downtime(faults, downtime):
    account, latency, *downtimes, _ = lines_of(f"{ONE_FILING}faults: [{faults}]\n")["consensus"].split("; ")
    assert (account, "; ".join(downtimes)) == ("1 of 1 committed", downtime)
    assert latency.endswith("(max)")


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("fault", "downtime"),
    [
        ("clog: {office: JP}", "ledger downtime 0 s; JPO down 2 s (worst office)"),
        ("partition: {isolate: JP}", "ledger downtime 0 s; JPO down 2 s (worst office)"),
        ("lose: {office: JP, share: 100 %}", "ledger downtime 0 s; JPO down 2 s (worst office)"),
        ("garble: {office: JP, share: 100 %}", "ledger downtime 0 s; JPO down 2 s (worst office)"),
        ("lose: {office: JP, share: 50 %}", UNOBSERVED),
    ],
)
def test_a_fault_between_requests_is_downtime_of_its_office_or_unobserved(fault, downtime):
    line = lines_of(f"{ONE_FILING}faults: [{{at: 3 s, for: 2 s, {fault}}}]\n")["consensus"]
    assert "; ".join(line.split("; ")[2:-1]) == downtime


@pytest.mark.slow
def test_the_consensus_line_of_a_load_has_the_committed_beside_the_offered_load():
    load = "load: [{register: {kind: trade-mark}, rate: 4 / min, model: evenly-spaced}]"
    line = lines_of(IDLE.replace("3 s", "90 s") + load)["consensus"]
    assert " (p95); committed " in line
    assert "/s of 0.267/s offered; " in line


@pytest.mark.broad
def test_a_ledger_that_only_refused_says_why_it_has_no_latency():
    lines = [line.text.en for line in describe_measures(RunFacts(run("five-in-a-row"))) if line.topic == "consensus"]
    requests = wording(
        "measures.requests-refused", before=wording("measures.requests-committed", count=0, offered=1), count=1
    )
    assert lines[-1].startswith(f"south: {requests}; {wording('measures.only-refused')}; ")


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("governance", "expected"),
    [
        ("{quota: 2/3}", "a motion needs 3 of 4 votes; 2 offices can block"),
        ("{quota: 100 %}", "a motion needs 4 of 4 votes; each office can block"),
        ("{quota: 1/2, veto: [JP]}", "a motion needs 2 of 4 votes; JPO can block"),
        ("{quota: 1/2, quota_of: cast}", "a motion needs 1/2 of the votes cast; 3 offices can block"),
        ("{quota: 100 %, quota_of: cast}", "a motion needs all votes cast; each office can block"),
        (
            "{model: weighted, weights: {EM: 5, GB: 3, JP: 1, US: 1}, quota: 80 %}",
            "a motion needs 8 of 10 weighted votes; EUIPO and UKIPO can each block",
        ),
        ("{model: lead-office, lead: GB}", "a motion needs the vote of UKIPO; UKIPO can block"),
        (
            "{decisions: {expel-office: {veto: [US]}}}",
            "by default a motion needs 3 of 4 votes; USPTO can block some decisions",
        ),
    ],
)
def test_the_governance_line_states_the_rule_and_who_can_block(governance, expected):
    assert lines_of(f"{IDLE}governance: {governance}\n")["governance"] == f"{expected}; no motions"


def test_motions_are_counted_and_a_changed_constitution_is_marked():
    assert lines_of(IDLE.replace("3 s", "10 s") + MOTIONS)["governance"] == (
        "at first a motion needs 3 of 4 votes; at first 2 offices can block; 1 of 2 motions adopted, 1 undecided"
    )


@pytest.mark.slow
def test_an_unanswered_act_is_counted_beside_the_share_that_ignores_it():
    lines = [line.text.en for line in describe_measures(RunFacts(run("stolen-signers")))]
    assert any("acts recognised 100 % of 1 answered; 1 act unanswered; " in line for line in lines)


def test_a_crash_that_waits_for_its_moment_is_an_outage_only_from_then():
    fault = "{at: 0 s, for: 3 s, crash: {office: EM, when: after-persist}}"
    result = run(ipchain.load(f"{ONE_FILING.replace('hub', 'pbft')}faults: [{fault}]\n").value)
    (since_us, _), *_ = RunFacts(result).faults.service.find_downtime("EM").periods
    assert since_us >= SECOND


def test_the_consensus_line_names_an_office_that_was_down_much_longer_than_the_ledger():
    faults = "faults: [{at: 3 s, for: 1 s, crash: EM}, {at: 2 s, for: 11 s, crash: US}]\n"
    line = lines_of(ONE_FILING.replace("8 s", "15 s") + faults)["consensus"]
    assert line.split("; ")[2:4] == ["ledger downtime 1 s", "USPTO down 11 s (worst office)"]
