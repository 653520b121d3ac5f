"""Relayers use the same network as the offices: its loss, jitter, bandwidth, routes and faults."""

from functools import cache

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import ProofCarried
from ipchain.scenario.loader import parse
from ipchain.simulator.facts.missed_faults import list_missed_faults
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run

TEXT = """\
ipchain: 1
title: A designation crosses from one ledger to another
duration: 30 s
offices: [EM, JP]
parties: [Ann]
ledgers: {west: {offices: [EM], consensus: hub}, east: {offices: [JP], consensus: hub}}
links: [{between: [west, east]}]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}
  - extend: {right: nova, at_office: EM, to: [JP]}
"""
HASH_LOCK = (
    "links=[{between: [west, east], proof: hash-lock}]",
    "steps.1={move: {right: nova, at_office: EM, to_office: JP}}",
)
TWO_OFFICES_EACH = (
    "offices=[EM, GB, JP, US]",
    "ledgers={west: {offices: [EM, GB], consensus: hub}, east: {offices: [JP, US], consensus: hub}}",
)
DEAD_CABLE = "network.links=[{between: [EM, JP], loss: 100 %}]"
GATEWAY = "network={topology: links, links: [{between: [EM, GB]}, {between: [GB, JP]}, {between: [JP, US]}]}"


def simulate(*overrides, **options):
    scenario, problems = parse(TEXT, "crossing", overrides=overrides)
    assert scenario is not None, problems
    return run(scenario, **options)


def find_arrival_us(result):
    """Find when the east first got something from a relayer, or None if it never did."""
    return next((at_us for at_us, event in result.trace.only(ProofCarried) if event.ledger == "east"), None)


@cache
def find_usual_arrival_us(seed):
    return find_arrival_us(simulate(seed))


def find_delivery_verdict(result):
    return next(verdict.finding for verdict in result.verdicts if verdict.id == "nothing-lost-between")


@pytest.mark.slow
@pytest.mark.parametrize(
    "overrides",
    [
        (DEAD_CABLE,),
        (DEAD_CABLE, *HASH_LOCK),
        ("network.loss=100 %",),
        (*TWO_OFFICES_EACH, "network={topology: links, links: [{between: [EM, GB]}, {between: [JP, US]}]}"),
        ("faults=[{at: 0 s, partition: {isolate: JP}}]",),
        (*TWO_OFFICES_EACH, "faults=[{at: 0 s, partition: {from: EM}}]"),
        ("faults=[{at: 0 s, loss: {office: JP, probability: 100 %}}]",),
        ("faults=[{at: 0 s, corrupt: {office: JP, probability: 100 %}}]",),
    ],
)
def test_nothing_crosses_a_dead_network_and_delivery_is_not_tested(overrides):
    result = simulate("duration=80 s", *overrides)

    assert find_arrival_us(result) is None
    assert find_delivery_verdict(result) is Finding.NOT_TESTED
    assert list_missed_faults(RunFacts(result)) == ()


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(
    "setting",
    [
        "network.loss=60 %",
        "network.links=[{between: [EM, JP], loss: 60 %}]",
        "network.bandwidth=4 kbit/s",
        "network.links=[{between: [EM, JP], bandwidth: 4 kbit/s}]",
        "network.uplink=4 kbit/s",
        "faults=[{at: 0 s, latency: {office: JP, delay: +2 s}}]",
    ],
)
def test_a_packet_crosses_a_poor_network_later(setting):
    seeds = [f"seed={seed}" for seed in (1, 2, 3)]
    results = [simulate(seed, setting) for seed in seeds]

    assert sum(map(find_arrival_us, results)) > sum(map(find_usual_arrival_us, seeds)) + SECOND
    assert {find_delivery_verdict(result) for result in results} == {Finding.HOLDS}


@pytest.mark.slow
def test_the_keys_of_a_link_win_over_the_general_ones():
    result = simulate("network={loss: 100 %, links: [{between: [EM, JP], loss: 0 %, jitter: 0 s}]}")

    assert find_arrival_us(result) == find_arrival_us(simulate("network.jitter=0 s"))
    assert find_arrival_us(result) != find_arrival_us(simulate("network.links=[{between: [EM, JP], jitter: 30 ms}]"))


@pytest.mark.slow
@pytest.mark.parametrize(
    "overrides",
    [
        ("faults=[{at: 0 s, for: 15 s, partition: {isolate: JP}}]",),
        ("faults=[{at: 0 s, for: 15 s, clog: {office: JP}}]",),
        (
            *TWO_OFFICES_EACH,
            GATEWAY,
            "links.0.notaries=[EM, JP]",
            "links.0.proof=notaries",
            "faults=[{at: 0 s, for: 15 s, crash: GB}]",
        ),
    ],
)
def test_a_packet_crosses_once_the_fault_is_over(overrides):
    result = simulate("duration=40 s", *overrides)

    assert 15 * SECOND <= find_arrival_us(result) < 25 * SECOND
    assert find_delivery_verdict(result) is Finding.HOLDS
    assert list_missed_faults(RunFacts(result)) == ()


@pytest.mark.slow
def test_a_fault_reaches_the_relayers_of_a_live_run():
    result = simulate("faults=[{at: 0 s, for: 15 s, partition: {isolate: JP}}]", transport="memory", speed="max")

    assert find_arrival_us(result) >= 15 * SECOND


@pytest.mark.parametrize(
    "fault",
    [
        "loss: {link: [EM, JP], probability: 100 %}",
        "latency: {link: [EM, JP], delay: +1 s}",
        "partition: {from: EM, to: [JP]}",
        "partition: {groups: [[EM, GB], [JP, US]], every: 2 s}",
        "partition: [[EM, GB, US], [JP]]",
    ],
)
def test_a_fault_between_ledgers_that_cannot_reach_the_relayers_is_refused(fault):
    _, problems = parse(TEXT, "crossing", overrides=(*TWO_OFFICES_EACH, f"faults=[{{at: 1 s, {fault}}}]"))

    assert [problem.code for problem in problems] == ["E413"]
    assert "'relay'" in problems[0].text()
