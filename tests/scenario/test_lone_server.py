"""The lone server stands where the hub would, in the resolved file too, and stored runs keep theirs."""

import pytest

from ipchain.problems import ScenarioError
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loader import parse
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.loading.stored import load_stored, load_under_newest_law

TEXT = """\
ipchain: 1
title: What does replication cost?
duration: 12 s
offices: [JP, GB, DE, FR]
load: {rate: 3 / s, at_offices: [GB, FR], until: 10 s}
consensus: {protocol: hub, alone: yes}
"""
BAD_NETWORK = """\
ipchain: 1
title: Which copes better with a bad network, a lone server or a ledger?
duration: 40 s
offices: [EM, GB, JP, US]
load: {rate: 1 / s, until: 25 s}
network: {loss: 20 %}
faults:
  - {id: cut, at: 5 s, for: 15 s, partition: {isolate: EM}}
variants:
  consensus:
    raft: {protocol: raft, first_leader: EM}
    lone: {protocol: hub, alone: yes, first_leader: EM}
compare: {seeds: 1-3, metrics: [availability]}
"""


def list_errors(text, *overrides):
    return [problem for problem in parse(text, "lone", overrides=overrides)[1] if problem.severity == "error"]


@pytest.mark.parametrize(
    ("overrides", "server"),
    [((), "DE"), (("consensus.first_leader=GB",), "GB")],
)
def test_the_server_is_the_hub_and_the_resolved_file_names_it(overrides, server):
    scenario, _ = parse(TEXT, "lone", overrides=overrides)
    resolved = dump_resolved_yaml(scenario)

    assert [office.code for office in scenario.offices] == [server]
    assert f"first_leader: {server}" in resolved
    assert parse(resolved, "resolved")[0].consensus == scenario.consensus


def test_one_lone_option_is_enough_to_refuse_a_bad_network_and_the_remedy_loads():
    errors = list_errors(BAD_NETWORK)

    assert [(error.code, error.spot.line) for error in errors] == [("E209", 6), ("E209", 8)]
    assert all("'alone: no'" in error.text() for error in errors)
    assert list_errors(BAD_NETWORK.replace("alone: yes", "alone: no")) == []


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    "setting",
    [
        "network.jitter=30 %",
        "network.shape=uniform",
        "network.duplicate=10 %",
        "network.bandwidth=1 Mbit/s",
        "network.uplink=1 Mbit/s",
        "network={topology: links, links: [{between: [GB, DE]}]}",
        "network.links=[{between: [GB, DE], loss: 5 %}]",
        "network.links=[{between: [GB, DE], jitter: 5 ms}]",
        "network.links=[{between: [GB, DE], bandwidth: 1 Mbit/s}]",
        "faults=[{at: 1 s, latency: {delay: +1 s}}]",
        "faults=[{at: 1 s, broker: down}]",
        "faults=[{at: 1 s, busy: {office: DE, each: 1 s}}]",
        "faults=[{chaos: {count: 2, between: [1 s, 9 s]}}]",
        "load={rate: 4 / s, at_offices: [DE], mix: {register: 9, extend: 1}, to: [JP]}",
    ],
)
def test_what_cannot_reach_the_server_is_refused(setting):
    assert [error.code for error in list_errors(TEXT, setting)] == ["E209"]
    assert list_errors(TEXT, setting, "consensus.alone=no") == []


@pytest.mark.parametrize(
    "overrides",
    [
        ("network={profile: lan, delay: 5 ms, jitter: 0 s, loss: 0 %}",),
        ("network.links=[{between: [GB, DE], delay: 1 s}]",),
        ("faults=[{at: 1 s, for: 1 s, crash: DE}, {chaos: {count: 1, kinds: [pause], between: [3 s, 9 s]}}]",),
        ("faults=[{id: cut, at: 1 s, broker: down}]", "switched_off=[cut]"),
    ],
)
def test_what_reaches_the_server_or_does_not_run_is_accepted(overrides):
    assert list_errors(TEXT, *overrides) == []


def test_a_stored_run_opens_with_its_server_and_its_network_but_does_not_run_again():
    header = dump_resolved_yaml(parse(TEXT, "lone")[0]).partition("ipchain: 1")[0]
    stored_text = f"{header}{TEXT}network: {{loss: 20 %}}\nfaults: [{{at: 1 s, partition: {{isolate: JP}}}}]\n"

    scenario = load_stored(ScenarioText("stored", "stored", stored_text.encode()))

    assert [[office.code for office in cell.offices] for cell in load_all_cells(scenario)] == [["JP"]]
    with pytest.raises(ScenarioError, match="lone server"):
        load_under_newest_law(scenario)
