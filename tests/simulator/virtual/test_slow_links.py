"""Offices on slow links keep working: whole runs with flow control."""

from pathlib import Path
from unittest.mock import Mock

import pytest

from ipchain.analysis.diagram.recording import MessageRecording, SentMessage
from ipchain.consensus.raft.messages import AppendEntries
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import LeaderChosen
from ipchain.office.adversary.byzantine_office import DELAYED_SEND_PREFIX
from ipchain.scenario.driver.flow_control import PacedSender
from ipchain.scenario.loader import parse
from ipchain.simulator.virtual.world import SimulatedWorld
from tests.bench.bench_slow_links import (
    MODELS,
    Setup,
    list_commit_times,
    run_scenario,
    write_scenario,
)

INPUTS = Path(__file__).with_name("inputs")


def run_input(name):
    return run_scenario((INPUTS / f"{name}.ipchain.yaml").read_text("utf-8"))


def run_burst(setup, count, *, faults=""):
    load = f"rate: {count} / s, at_offices: [US], until: 6 s"
    return run_scenario(write_scenario(setup, load, 180, is_limited=True) + f"faults: [{faults}]")


def build_world(setup):
    text = write_scenario(setup, "rate: 8 / s, at_offices: [US], until: 6 s", 20, is_limited=True)
    scenario, _ = parse(text, "slow-links.ipchain.yaml")
    return SimulatedWorld(scenario)


def count_commits(result):
    return len(list_commit_times(result))


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("name", ["one-lost-append", "three-filings-block-election", "burst-on-thin-lines"])
def test_a_reported_scenario_holds(name):
    assert run_input(name).ok


@pytest.mark.slow
def test_a_garbled_message_is_repeated_as_soon_as_a_lost_one():
    result = run_burst(Setup("hub", 500, has_defaults=True), 8, faults="{at: 5 s, for: 3 s, garble: {share: 100 %}}")
    commit_times = list_commit_times(result)
    assert len(commit_times) == 8
    assert commit_times[-1] < 25 * SECOND


@pytest.mark.slow
def test_a_diagram_attributes_a_queued_message_to_the_step_that_produced_it():
    world = build_world(Setup("raft", 500, "uplink", has_defaults=True))
    recording = MessageRecording()
    world.record_messages(recording)
    world.run()

    sends = [entry for entry in recording.entries if isinstance(entry, SentMessage) and entry.at_us > 5 * SECOND]
    block = next(send.message for send in sends if type(send.message) is AppendEntries)
    first, *_, last = (send for send in sends if send.message is block)
    assert first.at_us < last.at_us
    assert first.step is last.step


@pytest.mark.parametrize(("timer", "is_held"), [("view-change", True), (f"{DELAYED_SEND_PREFIX}1", False)])
def test_a_transfer_does_not_lengthen_the_delay_of_a_byzantine_office(monkeypatch, timer, is_held):
    monkeypatch.setattr(PacedSender, "is_transferring", lambda *_: True)
    world = build_world(Setup("pbft", 500))
    world.begin()
    host = world.hosts["EM"]
    host.input_handler = Mock(**{"timeout.return_value": ()})

    host.timers.set(timer, 0, SECOND)
    host.timers.receive(SECOND, timer, host.timers.running[timer])
    assert (timer in host.timers.running) is is_held


@pytest.mark.slow
def test_without_flow_control_three_filings_prevent_an_election(monkeypatch):
    # Resent entries must exceed the uplink, and an office waits for their transfer before it resends them.
    text = (INPUTS / "three-filings-block-election.ipchain.yaml").read_text("utf-8").replace("400 kbit", "100 kbit")
    assert run_scenario(text).ok

    monkeypatch.setattr(PacedSender, "try_queue", lambda *_: False)
    monkeypatch.setattr("ipchain.scenario.driver.network.SMALL_MESSAGE_BYTES", 0)
    assert not run_scenario(text).ok


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", ["raft", "pbft"])
def test_blocks_that_take_longer_than_the_timeout_replace_no_leader(model):
    result = run_burst(Setup(model, 250, has_defaults=True), 40)
    assert count_commits(result) == 40
    assert {event.office for _, event in result.trace if type(event) is LeaderChosen} == {"EM"}


@pytest.mark.slow
@pytest.mark.sampled_in_ci(18)
@pytest.mark.parametrize(
    "fault",
    [
        "{at: 10 s, for: 10 s, crash: EM}",
        "{at: 10 s, for: 5 s, partition: [[US], [EM, JP, KR]]}",
        "{at: 5 s, for: 60 s, lose: {share: 5 %}}",
    ],
    ids=["crash", "partition", "loss"],
)
@pytest.mark.parametrize("model", MODELS)
def test_a_fault_during_a_burst_loses_no_filing(model, fault):
    result = run_burst(Setup(model, 500, has_defaults=True), 50, faults=fault)
    assert result.ok
    assert count_commits(result) == 50


@pytest.mark.slow
@pytest.mark.parametrize("model", ["raft", "pbft", "hub"])
def test_one_office_on_a_slow_link_does_not_slow_the_others(model):
    text = write_scenario(Setup(model, 10_000), "rate: 50 / s, at_offices: [US], until: 6 s", 90, is_limited=True)
    slow_links = ", ".join(f"{{between: [KR, {office}], bandwidth: 250 kbit/s}}" for office in ("EM", "JP", "US"))
    result = run_scenario(text.replace("network: {", f"network: {{links: [{slow_links}], "))

    last_commits = {event.office: now for now, event in result.trace if type(event).__name__ == "EntryExecuted"}
    assert count_commits(result) == 50
    # Even over all three of its links, the slow office needs more than 10 s for the burst that begins at 5 s.
    assert last_commits["US"] < 10 * SECOND < 15 * SECOND < last_commits["KR"]
