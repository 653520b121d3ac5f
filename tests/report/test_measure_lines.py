"""The three lines that sum up a run: consensus, interoperability and governance."""

import pytest

import ipchain
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.experiment.runner import run
from ipchain.report.measures import describe_measures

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
    assert lines["consensus"] == "0 leader changes; commit latency and availability not measured"
    assert lines["interoperability"] == "round-trip loss, lowest pass rate and divergence not measured"
    assert lines["governance"].endswith("; no motions")


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("governance", "expected"),
    [
        ("{quota: 2/3}", "a motion needs 3 of 4 votes; 2 offices can block"),
        ("{quota: 100 %}", "a motion needs 4 of 4 votes; each office can block"),
        ("{quota: 1/2, veto: [JP]}", "a motion needs 2 of 4 votes; JPO can block"),
        ("{quota: 1/2, quota_of: cast}", "a motion needs 1/2 of the votes cast; 3 offices can block"),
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
        "at first a motion needs 3 of 4 votes; 2 offices can block; 1 of 2 motions adopted, 1 undecided"
    )
