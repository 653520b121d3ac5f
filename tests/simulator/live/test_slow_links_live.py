"""Live runs on limited links have the simulation's flow control."""

from collections import Counter
from fractions import Fraction

import pytest

from ipchain.foundation.trace import EntryExecuted, LeaderChosen, Sent
from ipchain.office.timer_holding import TimerHolder
from ipchain.scenario.driver.host import StopRun
from ipchain.scenario.loader import parse
from ipchain.simulator.live.in_process.event_loop import RunTimeLoop
from ipchain.simulator.live.in_process.world import InProcessWorld
from ipchain.simulator.live.processes.world import ProcessWorld

pytestmark = pytest.mark.slow

OFFICES = ("EM", "JP", "KR", "US")
FILING_COUNT = 20
FILING_BYTES = 20_000
MAX_LATENESS_US = 500_000
"""Half of the shortest timeout here, that of Raft."""

BURST = f"""
ipchain: 1
title: A burst of large filings on slow links
offices: [EM, JP, KR, US]
duration: 5 min
load:
  - register: {{kind: trade-mark}}
    rate: {FILING_COUNT} / s
    model: evenly-spaced
    at_offices: [US]
    from: 2 s
    until: 3 s
    size: 20 KB
"""

RAFT = "consensus: {model: raft, first_leader: EM}"
IMPATIENT_PBFT = "consensus: {model: pbft, first_leader: US, view_change_timeout: 2 s}"
"""The filing office leads, so blocks are full. At 400 kbit/s they take longer than the timeout."""

FAULTS = """
faults:
  - {at: 3 s, for: 1 s, crash: KR}
  - {at: 4.5 s, for: 1 s, partition: [[EM, KR, US], [JP]]}
"""


def run_burst(make_world, *lines):
    """Run until every office has executed every filing, and return the events."""
    scenario, problems = parse("\n".join((BURST, *lines)), "burst")
    assert scenario is not None, problems
    world = make_world(scenario)
    executed = set()

    def note_executed(_now, event):
        if event.verb == "register":
            executed.add((event.office, event.entry))

    def stop_when_done(_progress):
        if len(executed) == FILING_COUNT * len(OFFICES):
            raise StopRun("completed")

    world.listen({EntryExecuted: (note_executed,)})
    world.run(stop_when_done)

    assert Counter(office for office, _ in executed) == dict.fromkeys(OFFICES, FILING_COUNT)
    if world.lateness.worst_us > MAX_LATENESS_US:
        pytest.skip("every filing is final, but on a busy computer timeouts and retransmissions prove nothing")
    return [event for _, event in world.trace.records]


def in_memory(scenario):
    return InProcessWorld(scenario, new_loop=lambda: RunTimeLoop(skipping=True, free_work=True))


def over_mqtt(scenario):
    return ProcessWorld(scenario, speed=Fraction(2))


def count_copies_on_busiest_link(events):
    """Count how many times the busiest link carried the bytes of the filings."""
    link_bytes = Counter()
    for event in events:
        if type(event) is Sent:
            for receiver in event.receivers:
                link_bytes[event.sender, receiver] += event.size_bytes
    return max(link_bytes.values()) / (FILING_COUNT * FILING_BYTES)


def count_leader_changes(events):
    return len({event.round for event in events if type(event) is LeaderChosen}) - 1


@pytest.mark.parametrize(
    ("make_world", "consensus", "limit"),
    [
        pytest.param(in_memory, RAFT, "uplink: 1 Mbit/s", id="raft-uplink"),
        pytest.param(in_memory, IMPATIENT_PBFT, "bandwidth: 400 kbit/s", id="pbft-bandwidth"),
        pytest.param(in_memory, RAFT, "bandwidth: 400 kbit/s", id="raft-bandwidth", marks=pytest.mark.broad),
        pytest.param(in_memory, IMPATIENT_PBFT, "uplink: 1 Mbit/s", id="pbft-uplink", marks=pytest.mark.broad),
        pytest.param(over_mqtt, IMPATIENT_PBFT, "bandwidth: 400 kbit/s", id="mqtt", marks=pytest.mark.broad),
    ],
)
def test_a_burst_is_not_retransmitted_and_replaces_no_leader(make_world, consensus, limit):
    events = run_burst(make_world, consensus, f"network: {{{limit}}}")
    assert count_copies_on_busiest_link(events) < 2, "a leader may relay an entry before it proposes it"
    assert count_leader_changes(events) == 0


def test_without_held_timers_the_same_burst_replaces_the_leader(monkeypatch):
    monkeypatch.setattr(TimerHolder, "should_hold", lambda *_: False)

    assert count_leader_changes(run_burst(in_memory, IMPATIENT_PBFT, "network: {bandwidth: 400 kbit/s}")) > 0


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("make_world", [in_memory, over_mqtt])
def test_an_office_that_crashes_or_is_cut_off_during_a_burst_catches_up(make_world):
    events = run_burst(make_world, RAFT, "network: {bandwidth: 1 Mbit/s}", FAULTS)

    assert count_copies_on_busiest_link(events) < 3
