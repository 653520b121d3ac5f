"""When a live run is over."""

from functools import partial
from types import SimpleNamespace

import pytest

from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import FaultBegan, FaultEnded, StepDecided
from ipchain.scenario.loader import load, parse
from ipchain.simulator.live.lateness import LatenessMeter
from ipchain.simulator.live.schedule import schedule_end
from ipchain.simulator.runner import run
from tests.support.simulator.conformance import STOLEN_KEYS

OUTAGE = """\
ipchain: 1
title: A filing during an outage
duration: 8 s
offices: [EM, GB, JP]
parties: [Ann]
consensus: raft
budget: {lateness: 20 s}
steps: [{id: filing, at: 6 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: Ann}}]
faults: [{at: 5 s, %s}]
"""
LOSSES_OF_QUORUM = [
    "crash: [GB, JP]",
    "pause: [GB, JP]",
    "partition: {isolate: EM}",
    "broker: down",
    "clog: {office: EM}",
]


@pytest.fixture
def run_late(monkeypatch):
    """Run live, with an extension that is long enough for an election and a commit."""
    monkeypatch.setattr("ipchain.simulator.live.run.LatenessMeter", partial(LatenessMeter, worst_us=10 * SECOND))
    return partial(run, transport="memory", speed="max")


def load_outage(fault, *changes):
    scenario, problems = parse(OUTAGE % fault, "outage", overrides=changes)
    assert scenario is not None, problems
    return scenario


def list_event_types(result):
    return [type(event) for _, event in result.trace]


@pytest.mark.parametrize("late_us", [0, 70])
def test_a_run_goes_on_for_as_long_as_it_was_late_so_that_what_began_late_has_all_its_time(late_us):
    """A fault that ended 70 us late, a minute before the end, still leaves the offices a minute."""
    planned, ended = [], []
    schedule = SimpleNamespace(add=lambda moment, action: planned.append((moment, action)))
    lateness = LatenessMeter(allowed_us=100)

    schedule_end(SimpleNamespace(duration_us=1_000), schedule, lateness, ended.append)
    lateness.note(400, 400 + late_us)
    moments = []
    while planned:
        moment, action = planned.pop()
        moments.append(moment)
        action(moment)

    assert moments == [1_000, 1_000 + late_us]
    assert ended == ["completed"]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("fault", LOSSES_OF_QUORUM)
def test_a_permanent_fault_lasts_through_the_extension(run_late, fault):
    event_types = list_event_types(run_late(load_outage(fault)))

    assert FaultBegan in event_types
    assert StepDecided not in event_types
    assert FaultEnded not in event_types


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("fault", LOSSES_OF_QUORUM)
def test_the_ledger_recovers_in_the_extension_from_a_fault_that_ends(run_late, fault):
    event_types = list_event_types(run_late(load_outage(f"until: 7999 ms, {fault}")))

    assert event_types.index(FaultEnded) < event_types.index(StepDecided)


@pytest.mark.slow
def test_a_flapping_partition_keeps_its_last_state_through_the_extension(run_late):
    event_types = list_event_types(run_late(load_outage("partition: {isolate: EM, every: 3 s}")))

    assert FaultBegan in event_types
    assert StepDecided not in event_types


@pytest.mark.slow
def test_a_fault_that_follows_a_step_and_reaches_past_the_end_lasts_through_the_extension(run_late):
    scenario = load_outage("crash: GB", "faults=[{after: filing, for: 3 s, crash: GB}]")
    event_types = list_event_types(run_late(scenario))

    assert FaultBegan in event_types
    assert FaultEnded not in event_types


@pytest.mark.slow
def test_a_permanent_fault_of_relayers_lasts_through_the_extension(run_late):
    changes = (
        "steps=[]",
        "duration=2 s",
        "budget.lateness=20 s",
        "faults=[{at: 1 s, relay: {link: bridge, what: silent}}]",
    )
    event_types = list_event_types(run_late(load(STOLEN_KEYS, overrides=changes)))

    assert FaultBegan in event_types
    assert FaultEnded not in event_types
