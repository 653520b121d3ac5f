"""Over listed links, a fault acts on each hop of a route, and an office that does not run forwards nothing."""

import pytest

from ipchain.foundation.names import MILLISECOND, SECOND
from ipchain.foundation.trace import NEVER, FaultHit, Lost, OfficeStarted, OfficeStopped
from ipchain.report.timeline.conditions import OfficeConditions
from ipchain.simulator.facts.missed_faults import list_missed_faults
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.scenario.fault_runs import assert_holds, list_sent, run_input, run_text

pytestmark = pytest.mark.slow

STAR = ("EM, GB", "EM, JP", "EM, US")
LINE = ("GB, EM", "EM, US", "US, JP")
RING = ("GB, EM", "EM, JP", "JP, US", "US, GB")
LIVE = {"transport": "memory", "speed": "max"}


def run_fault(links, fault, **options):
    """The leader GB sends heartbeats to JP over at least two hops of 10 ms. The fault lasts from 2 s to 4 s."""
    listed = [f"{{between: [{link}], delay: {30 if link == 'US, GB' else 10} ms}}" for link in links]
    text = f"""
ipchain: 1
title: Routes
offices: [EM, GB, JP, US]
consensus: {{protocol: raft, first_leader: GB, heartbeat: 20 ms, election_timeout: [5 s, 6 s]}}
duration: 5 s
network: {{profile: ideal, topology: links, links: [{", ".join(listed)}]}}
faults: [{{id: fault, at: 2 s, for: 2 s, {fault}}}]
"""
    return run_text(text, measured=False, **options)


def list_delays_ms(result, receiver="JP", since_s=2.01, until_s=3.9):
    """The delay of each copy of a heartbeat from GB; None if it was lost."""
    delays = [
        None if arrival == NEVER else (arrival - now) // MILLISECOND
        for now, sent in list_sent(result, "Heartbeat")
        for to, arrival in zip(sent.receivers, sent.arrivals, strict=True)
        if to == receiver and since_s * SECOND < now < until_s * SECOND
    ]
    assert delays
    return delays


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("options", [{}, LIVE], ids=["simulated", "live"])
def test_an_office_whose_only_link_loses_everything_commits_nothing(options):
    assert_holds(run_input("only-link-lost", **options))


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("links", "fault", "delay_ms"),
    [
        (STAR, "latency: {link: [EM, JP], delay: +100 ms}", 120),
        (STAR, "latency: {link: [EM, JP], delay: x 3}", 40),
        (STAR, "latency: {office: EM, delay: +100 ms}", 220),
        (STAR, "latency: {link: [GB, JP], delay: +100 ms}", 120),
        (STAR, "latency: {link: [EM, US], delay: +100 ms}", 20),
        (LINE, "broker: slow", 1030),
        (LINE, "loss: {link: [EM, US], probability: 100 %}", None),
        (RING, "loss: {link: [EM, JP], probability: 100 %}", None),
        (RING, "partition: {from: EM, to: [JP]}", 40),
        (RING, "crash: EM", 40),
        (RING, "pause: EM", 40),
        (STAR, "crash: EM", None),
        (STAR, "pause: EM", None),
        (LINE, "crash: US", None),
    ],
)
def test_a_fault_changes_the_routes_over_its_hop_until_it_ends(links, fault, delay_ms):
    result = run_fault(links, fault)

    assert set(list_delays_ms(result)) == {delay_ms}
    assert set(list_delays_ms(result, since_s=4.2, until_s=5)) == set(list_delays_ms(result, since_s=1, until_s=2))


def test_a_crash_drops_the_messages_that_its_office_was_forwarding():
    lost = [event for _, event in run_fault(LINE, "crash: US").trace if type(event) is Lost]

    assert ("GB", "JP") in {(event.sender, event.receiver) for event in lost}


def test_duplication_and_reordering_act_on_a_hop():
    duplicated = run_fault(LINE, "duplicate: {link: [EM, US], probability: 100 %}")
    reordered = run_fault(LINE, "reorder: {link: [EM, US], probability: 100 %}")

    assert len(list_delays_ms(duplicated)) == 2 * len(list_delays_ms(duplicated, "EM"))
    assert max(list_delays_ms(reordered)) > 30
    assert set(list_delays_ms(reordered, "EM")) == {10}


def test_a_burst_of_losses_hits_all_routes_over_its_hop_together():
    result = run_fault(LINE, "loss: {link: [GB, EM], probability: 50 %, burst: 100 ms}")
    near, far = ([delay is None for delay in list_delays_ms(result, office)] for office in ("EM", "JP"))

    assert near == far
    assert set(far) == {True, False}


@pytest.mark.parametrize("fault", ["clog: {link: [EM, US]}", "garble: {link: [EM, US], probability: 100 %}"])
def test_a_fault_counts_its_hits_on_routes_that_only_pass_its_hop(fault):
    (hit,) = [event for _, event in run_fault(LINE, fault).trace if type(event) is FaultHit]

    assert hit.times > 100


@pytest.mark.parametrize(("link", "missed"), [("EM, JP", ()), ("US, JP", ("fault",))])
def test_a_fault_misses_if_no_used_route_passes_its_hop(link, missed):
    result = run_fault(RING, f"latency: {{link: [{link}], delay: +1 ms}}")

    assert list_missed_faults(RunFacts(result)) == missed


def test_the_timeline_shows_the_offices_that_a_crash_cuts_off():
    conditions = OfficeConditions(run_fault(STAR, "crash: EM").scenario)

    conditions.observe(OfficeStopped("EM", 0, "crash"))
    assert conditions.find_condition("JP") == "cut-off"
    conditions.observe(OfficeStarted("EM", 0, "", again=True))
    assert conditions.find_condition("JP") == ""
