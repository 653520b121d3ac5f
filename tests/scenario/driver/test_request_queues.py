"""Which requests wait for one that awaits endorsements, in a simulated run."""

import pytest

from ipchain.foundation.trace import EntryExecuted
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run_without_metrics

pytestmark = pytest.mark.slow


def filing(right, more=""):
    return f"register: {{right: {right}, kind: trade-mark, at_office: JP, owner: Ann{more}}}"


def sale(right, more=""):
    return f"assign: {{right: {right}, at_office: JP, from: Ann, to: Bob{more}}}"


def list_executed(endorse, **acts):
    """Submit the acts while the fourth endorser is down. Return their names in the order of the ledger."""
    steps = ", ".join(f"{{id: {name}, at: {at} s, {act}}}" for at, (name, act) in enumerate(acts.items(), 6))
    text = f"""
ipchain: 1
title: Waiting
offices: [EM, GB, JP, US]
parties: [Ann, Bob]
consensus: {{protocol: raft, first_leader: EM}}
governance: {{endorse: {{{endorse}}}}}
duration: 20 s
steps: [{{at: 1 s, {filing("old")}}}, {steps}]
faults: [{{at: 5 s, for: 7 s, crash: US}}]
"""
    scenario, problems = parse(text, "waiting.ipchain.yaml")
    assert scenario is not None, problems
    entries = run_without_metrics(scenario, signatures="ideal").trace.only(EntryExecuted)
    return [entry.reference for _, entry in entries if entry.office == "JP" and entry.reference in acts]


def test_a_joint_assignment_waits_for_each_of_its_rights():
    acts = {"filing": filing("new"), "first": sale("old", ", deal: both"), "second": sale("new", ", deal: both")}
    assert list_executed("register: 4", **acts) == list(acts)


def test_a_filing_keeps_its_place_while_it_waits_for_its_priority_right():
    acts = {"sale": sale("old"), "claim": filing("new", ", priority_of: old"), "rival": filing("other")}
    assert list_executed("register: 2, assign: 4", **acts) == list(acts)


def test_an_assignment_of_another_right_does_not_wait():
    acts = {"filing": filing("new"), "sale": sale("new"), "unrelated": sale("old")}
    assert list_executed("register: 4, assign: 2", **acts) == ["unrelated", "filing", "sale"]
