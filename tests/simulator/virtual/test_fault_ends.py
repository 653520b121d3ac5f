"""A fault lasts as long as it says: its price ends with it, and another fault neither extends nor shortens it."""

import pytest

from ipchain.foundation.names import SECOND
from ipchain.scenario.loader import parse
from ipchain.simulator.virtual.world import SimulatedWorld
from tests.support.simulator.worlds import events

SCENARIO = """\
ipchain: 1
title: A filing after the faults
offices: 4
consensus: {consensus}
duration: 30 s
network: {{delay: 20 ms, disk: {disk}}}
parties: [Ann]
load: {{rate: 1 / s, at_offices: [QM], arrivals: evenly-spaced, until: 12 s}}
steps:
  - {{id: later, at: 20 s, register: {{right: nova, kind: trade-mark, at_office: QN, owner: Ann}}}}
{steps}
faults: [{faults}]
{more}
"""
RAFT = "{protocol: raft, first_leader: QM}"
COSTS = "costs: {receive: 1 us}"


def run(*faults, consensus=RAFT, disk="1 ms", steps="", more=""):
    text = SCENARIO.format(consensus=consensus, disk=disk, steps=steps, faults=", ".join(faults), more=more)
    scenario, problems = parse(text, "faults.ipchain.yaml")
    assert scenario is not None, problems
    world = SimulatedWorld(scenario, keep_messages=False)
    world.run()
    return world


def measure_later_filing_s(world):
    (decided_at,) = (at for at, event in events(world, "StepDecided") if event.outcome == "committed")
    return decided_at / SECOND - 20


def list_starts_s(world):
    return [at // SECOND for at, event in events(world, "OfficeStarted") if event.office == "QN"]


def count_hits(world):
    return {event.fault: event.times for _, event in events(world, "FaultHit")}


@pytest.mark.sampled(4)
@pytest.mark.parametrize("more", ["", COSTS], ids=["queue", "costs"])
@pytest.mark.parametrize("each", ["1 s", "10 min"])
def test_a_busy_office_clears_its_backlog_at_the_normal_pace(each, more):
    world = run(f"{{at: 3 s, for: 10 s, busy: {{office: QN, each: {each}}}}}", more=more)

    assert measure_later_filing_s(world) < 1.5
    assert [event.periods for _, event in events(world, "Saturated")] == [
        ((pytest.approx(3 * SECOND, 0.1), 13 * SECOND),)
    ]


@pytest.mark.slow
@pytest.mark.parametrize("more", ["", COSTS], ids=["queue", "costs"])
def test_a_busy_fault_that_ends_leaves_the_price_of_another(more):
    short = "{at: 3 s, for: 5 s, busy: {office: QN, each: 10 min}}"
    lasting = "{id: lasting, at: 4 s, busy: {office: QN, each: 10 ms}}"
    world = run(short, lasting, more=more)

    assert measure_later_filing_s(world) < 1.5
    assert count_hits(world)["lasting"] > 0


@pytest.mark.slow
def test_pbft_admits_an_office_although_its_primary_was_busy():
    text = """\
ipchain: 1
title: An admission while the primary is slow
offices: [AU, EM, JP, KR, RU]
consensus: {protocol: pbft, validators: [AU, EM, JP, RU]}
duration: 45 s
parties: [ann]
steps:
  - {id: admit, at: 3 s, propose: {at_office: EM, decision: admit-office, office: KR}}
  - vote: {proposal: admit, ballots: {EM: yes, AU: yes, JP: yes}}
  - {id: later, at: 35 s, register: {right: aurora, kind: trade-mark, at_office: AU, owner: ann}}
faults:
  - {at: 3 s, for: 20 s, busy: {office: leader, each: 100 ms}}
"""
    world = SimulatedWorld(parse(text, "admission.ipchain.yaml")[0], keep_messages=False)
    world.run()

    assert [at // SECOND for at, event in events(world, "StepDecided") if event.step == "later"] in ([35], [36])


@pytest.mark.slow
def test_a_sync_that_began_on_a_slow_disk_ends_at_the_normal_pace():
    world = run("{id: slow, at: 3 s, for: 10 s, disk: {office: QN, what: slow}}", disk="300 ms")

    assert measure_later_filing_s(world) < 3
    assert count_hits(world) == {"slow": 1}


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["latency: {office: QN, delay: +10 min}", "latency: {delay: x 10000}"])
def test_a_message_that_is_still_on_its_way_holds_up_no_other(fault):
    assert measure_later_filing_s(run(f"{{at: 3 s, for: 10 s, {fault}}}")) < 1.5


@pytest.mark.sampled(2)
@pytest.mark.parametrize("end", ["", "for: 2 s, "])
def test_a_disk_that_is_lost_while_its_office_is_down_has_an_effect(end):
    crash = "{at: 5 s, crash: QN}" if end else "{at: 5 s, for: 5 s, crash: QN}"
    world = run(crash, f"{{id: lost, at: 7 s, {end}disk: {{office: QN, what: lost}}}}")

    assert count_hits(world) == {"lost": 1}


@pytest.mark.slow
def test_the_loss_of_a_disk_does_not_affect_its_replacement():
    lost = "{id: lost, at: 7 s, for: 10 s, disk: {office: QN, what: lost}}"
    crashes = ("{at: 5 s, for: 3 s, crash: QN}", "{at: 13 s, for: 1 s, crash: QN}")
    world = run(lost, *crashes, steps="  - {at: 10 s, new-store: {at_office: QN}}")

    assert list_starts_s(world) == [0, 10, 14]
    assert count_hits(world) == {"lost": 1}


@pytest.mark.slow
@pytest.mark.parametrize(("short", "long"), [("full", "failing"), ("failing", "full")])
def test_a_disk_fault_that_ends_does_not_end_another(short, long):
    world = run(
        f"{{at: 3 s, for: 2 s, disk: {{office: QN, what: {short}}}}}",
        f"{{at: 4 s, for: 10 s, disk: {{office: QN, what: {long}}}}}",
    )
    commits_s = [at // SECOND for at, event in events(world, "BlockCommitted") if event.office == "QN"]

    assert not [at for at in commits_s if 5 <= at < 14]
    assert measure_later_filing_s(world) < 1.5


@pytest.mark.slow
def test_a_crash_point_that_was_not_reached_keeps_no_office_down():
    point = "{id: point, at: 4 s, for: 10 s, crash: {office: QN, when: after-apply}}"
    world = run("{at: 3 s, for: 3 s, crash: QN}", point)

    assert list_starts_s(world) == [0, 6, 14]
    assert count_hits(world) == {"point": 1}


@pytest.mark.slow
def test_a_crash_point_outlasts_the_end_of_the_one_that_it_replaced():
    first = "{id: first, at: 15 s, for: 2 s, crash: {office: QN, when: before-apply}}"
    second = "{id: second, at: 16 s, for: 9 s, crash: {office: QN, when: before-persist}}"
    world = run(first, second)

    assert list_starts_s(world) == [0, 25]
    assert count_hits(world) == {"first": 0, "second": 1}
