"""Offices that are processes stop for a schema, upgrade and endorse as simulated ones do."""

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import SchemaUnread
from ipchain.scenario.loader import parse
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run

SCENARIO = """\
ipchain: 1
title: Who is late?
duration: 6 s
offices: [DE, EM, JP]
network: {profile: lan}
parties: {ann: {name: Ann, home: EM}}
consensus: {model: raft, first_leader: EM}
governance: {endorse: {register: 2}}
steps:
  - {id: early, upgrade: {office: JP, version: schema 2}}
  - {id: schema, propose: {at_office: EM, decision: upgrade, version: schema 2}}
  - {id: ballots, vote: {proposal: schema, ballots: {EM: yes, JP: yes}}}
  - {id: missed, register: {right: lamp, kind: design, at_office: EM, owner: ann}}
  - {id: late, upgrade: {office: DE, version: schema 2}}
  - {id: after, register: {right: vase, kind: design, at_office: DE, owner: ann}}
faults: [{after: missed, crash: JP, for: 200 ms}]
"""


@pytest.mark.slow
def test_an_upgrade_outlives_the_process_and_a_late_office_goes_on():
    scenario, _ = parse(SCENARIO, "late")
    facts = RunFacts(run(scenario, measured=False, transport="mqtt"))

    assert {one.office for _, one in facts.events.select(SchemaUnread)} <= {"DE"}
    assert facts.requests.get_step_outcome("after") == "committed"
    assert not [one.id for one in facts.result.verdicts if one.finding is Finding.DOES_NOT_HOLD]
