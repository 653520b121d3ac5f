"""A fault that only a simulation can play is refused by a live run, with its place."""

import pytest

from ipchain.foundation.trace import FaultHit, Lost
from ipchain.problems import ScenarioError
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run

TEXT = """\
ipchain: 1
title: Ill
offices: [EM, RU, AU]
duration: 2 min
faults:
  - id: cut
    at: 10 s
    for: 5 s
    partition: {isolate: AU}
  - id: rot
    at: 10 s
    for: 5 s
    disk: {office: AU, what: corrupt}
"""


@pytest.mark.parametrize("transport", ["memory", "mqtt"])
def test_a_live_run_refuses_a_sick_disk_with_its_place(transport):
    scenario, _ = parse(TEXT, "ill.ipchain.yaml")
    with pytest.raises(ScenarioError) as refused:
        run(scenario, transport=transport)

    (problem,) = refused.value.problems
    assert (problem.code, problem.place) == ("E607", "ill.ipchain.yaml:13:5")
    assert "disk: {office: AU, what: corrupt}" in problem.text()


@pytest.mark.slow
def test_changed_messages_die_at_the_signature_check_and_the_offices_go_on():
    text = TEXT.replace("disk: {office: AU, what: corrupt}", "garble: {share: 40 %}").replace(
        "[EM, RU, AU]", "[EM, RU, AU, JP]"
    )
    load = "consensus: pbft\nload:\n  - {register: {kind: trade-mark}, rate: 1 / s, until: 30 s}\n"
    scenario, problems = parse(text + load, "noise.ipchain.yaml")
    assert not problems
    result = run(scenario)

    garbled = [event for _, event in result.trace if type(event) is Lost and event.why == "garbled"]
    (hit,) = [event for _, event in result.trace if type(event) is FaultHit]
    assert hit.times >= len(garbled) > 0
    assert result.ok


def test_a_run_in_one_process_has_no_bytes_to_change():
    scenario, _ = parse(TEXT.replace("disk: {office: AU, what: corrupt}", "garble: {share: 40 %}"), "x.yaml")
    with pytest.raises(ScenarioError, match="E607"):
        run(scenario, transport="memory")
