"""Several ledgers in real time do what they do in a simulation."""

import os
from fractions import Fraction
from types import SimpleNamespace

import pytest

from ipchain.errors import UsageError
from ipchain.foundation.trace import (
    EntryExecuted,
    FaultEnded,
    OfficeResumed,
    OnLedger,
    ProofCarried,
    ProofRefused,
    RunEnded,
    StepDecided,
    TitleShown,
)
from ipchain.office.new_day import NEW_DAY
from ipchain.scenario.driver.host import StopRun
from ipchain.scenario.loader import load, parse
from ipchain.simulator import transports
from ipchain.simulator.linked_ledgers.relayer import Relayer
from ipchain.simulator.live.processes.ecosystem import ProcessEcosystem
from ipchain.simulator.runner import run
from tests.support.simulator.conformance import STOLEN_KEYS, THREE_LEDGERS, both, differences, facts_of_ledgers

pytestmark = pytest.mark.slow


def events(played, kind):
    return [event for _, event in played.trace if type(event) is kind]


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("path", [THREE_LEDGERS, STOLEN_KEYS], ids=lambda path: path.name)
def test_ledgers_in_one_process_have_the_verdicts_and_entries_of_simulated_ones(path):
    simulated, live = both(load(path))

    assert differences(simulated, live) == []
    assert facts_of_ledgers(live)
    assert {live.digest, *(part.digest for part in live.parts.values())} == {""}
    assert [now for now, _ in live.trace] == sorted(now for now, _ in live.trace)


def test_a_new_day_note_that_depends_on_timing_is_no_difference():
    """While its office is cut off, the filing is still waiting after the jump."""
    filing = "register: {right: mark, kind: trade-mark, at_office: QM, owner: aurora, nice_classes: [9]}"
    changes = (f"steps=[{{at: 5 s, {filing}}}, {{at: 8 s, jump: 7 days}}]", "dated_by=order", "duration=30 s")
    cut = "{at: 4 s, for: 6 s, partition: {isolate: QM}, ledger: west}"
    on_time = run(load(STOLEN_KEYS, overrides=(*changes, "faults=[]")))
    delayed = run(load(STOLEN_KEYS, overrides=(*changes, f"faults=[{cut}]")))

    def count_notes(result):
        return sum(event.verb == NEW_DAY for part in result.parts.values() for event in events(part, EntryExecuted))

    assert count_notes(delayed) > count_notes(on_time)
    assert facts_of_ledgers(delayed) == facts_of_ledgers(on_time)


def test_the_comparison_with_a_simulation_notices_relayers_that_do_nothing(monkeypatch):
    scenario = load(THREE_LEDGERS)
    simulated = run(scenario)
    monkeypatch.setattr(Relayer, "begin", lambda _self: None)

    told = differences(simulated, run(scenario, transport="memory", speed="max"))

    assert "the-licence-counts: simulated HOLDS, live NOT TESTED" in told
    assert any(line.startswith("only simulated: ('middle', 'PacketTaken'") for line in told)


def test_more_processes_than_a_run_may_have_are_refused_before_any_starts(monkeypatch):
    monkeypatch.setattr(transports, "MAX_PROCESSES", 12)

    with pytest.raises(UsageError, match="10 processes for offices and 3 for relayers, and a run may have 12"):
        run(THREE_LEDGERS, transport="mqtt")


def test_offices_that_resume_together_keep_the_traces_in_order():
    """The first reports its waiting records, after the moment at which the fault of the second ends."""
    steps = (
        "steps=[{at: 5 s, register: {right: mark, kind: trade-mark, at_office: QM, owner: aurora, nice_classes: [9]}}]"
    )
    faults = "faults=[{at: 5200 ms, for: 2 s, pause: all, ledger: west}]"
    scenario = load(STOLEN_KEYS, overrides=(steps, faults, "duration=10 s", "network.disk=1 s"))

    live = run(scenario, transport="memory", speed="max")

    assert len(events(live.parts["west"], OfficeResumed)) == 3
    assert [now for now, _ in live.trace] == sorted(now for now, _ in live.trace)


def as_processes(path, speed, **how):
    """The simulated run, and the run as processes. That one ends when it has done as much, however long it takes."""
    simulated = run(load(path))
    ecosystem = ProcessEcosystem(load(path, overrides=("duration=10 min",)), speed=speed, **how)
    live = SimpleNamespace(trace=ecosystem.trace, parts=ecosystem.worlds)

    def look(_now):
        if len(events(live, FaultEnded)) == len(simulated.scenario.faults) and (
            facts_of_ledgers(live) >= facts_of_ledgers(simulated)
        ):
            raise StopRun("completed")

    ecosystem.run(look)
    return simulated, live, ecosystem


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("path", "speed"),
    # The demand for processor time grows with the speed. At 3, the 13 processes of three ledgers overload a computer.
    [(STOLEN_KEYS, Fraction(3)), (THREE_LEDGERS, Fraction(3, 2))],
    ids=["stolen keys", "three ledgers"],
)
def test_ledgers_as_processes_enter_what_simulated_ones_enter(path, speed):
    simulated, live, ecosystem = as_processes(path, speed, secured=path == THREE_LEDGERS)
    assert facts_of_ledgers(live) == facts_of_ledgers(simulated)
    assert len({os.getpid(), *(relayer.process.pid for relayer in ecosystem.relayers)}) == 1 + len(ecosystem.relayers)
    for trace in (live.trace, *(world.trace for world in live.parts.values())):
        assert [now for now, _ in trace] == sorted(now for now, _ in trace)
        assert trace.records[-1][1] == RunEnded("completed")

    if path == STOLEN_KEYS:  # the relayer lies with a key that an office's process got before its crash
        assert "second-story" in {one.how for one in events(live, ProofCarried) if one.relayer == 1}
        assert "two-stories" in {one.seen.reason for one in events(live, OnLedger) if type(one.seen) is ProofRefused}
    else:
        titles = [{(one.ledger, one.title) for one in events(played, TitleShown)} for played in (live, simulated)]
        assert titles[0] == titles[1] == {("west", "here"), ("middle", "elsewhere"), ("east", "elsewhere")}
        assert {one.link for one in events(live, ProofCarried)} == {"first", "second"}


def test_a_process_of_another_ledger_checks_a_time_stamp():
    text = """\
ipchain: 1
title: A time stamp abroad
offices: [DE, JP]
parties: {ada: {name: Ada, home: DE}}
consensus: hub
duration: 15 s
ledgers: {west: {offices: [DE]}, east: {offices: [JP]}}
links: [{between: [west, east], relayers: 1}]
steps:
  - {id: stamp, deposit: {at_office: DE, by: ada, text: x, to: [JP]}}
  - prove: {contents_of: stamp, at_office: JP}
"""
    live = run(parse(text, "stamp")[0], transport="mqtt")

    assert [one.outcome for one in events(live, StepDecided)] == ["committed", "valid"]
