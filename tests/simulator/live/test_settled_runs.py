"""A live run without `duration` ends once it has settled, with the verdicts of the simulation."""

import pytest

from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import BlockCommitted, FaultMissed, OfficeStarted
from ipchain.scenario.loader import parse
from ipchain.simulator.live.settling import SettlingMonitor, may_settle
from ipchain.simulator.runner import run

HEAD = """\
ipchain: 1
title: A filing
parties: [Ann, Bob]
budget: {lateness: 20 s}
"""
ONE_LEDGER = "offices: [EM, GB, JP]\nconsensus: hub\n"
RAFT = "offices: [EM, GB, JP]\nconsensus: raft\n"
TWO_LEDGERS = """\
offices: [EM, JP]
ledgers: {west: {offices: [EM], consensus: hub}, east: {offices: [JP], consensus: hub}}
links: [{id: bridge, between: [west, east]}]
"""
FILING = "steps:\n  - {id: filing, at: 1 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: Ann}}\n"
SALE = "assign: {right: mark, at_office: EM, from: Ann, to: Bob}"
MOTION = "  - {id: motion, propose: {at_office: EM, decision: suspend-office, office: JP, voting_period: 40 s}}\n"
EXTENSION = "  - {extend: {right: mark, at_office: EM, to: [JP]}}\n"

SETTLING = {
    "nothing pending": ("", 1),
    "a later step": (f"  - {{at: 30 s, {SALE}}}\n  - {{jump: 1 year}}", 30),
    "a load": ("load: {rate: 1/s, from: 25 s, until: 30 s}", 25),
    "answers to a load": ("load: {rate: 1/s, until: 8 s, to: [GB], mix: {register: 2, extend: 1}}", 8),
    "an open vote": (MOTION, 41),
    "a decided vote": (MOTION + "  - {vote: {proposal: motion, ballots: {EM: yes, GB: yes, JP: yes}}}", 1),
    "a late fault": ("faults: [{at: 30 s, for: 1 s, crash: GB}]", 31),
    "a fault that ends late": ("faults: [{after: filing, for: 30 s, pause: GB}]", 31),
    "a permanent crash": ("faults: [{at: 5 s, crash: GB}]", 5),
    "a deadline of liveness": ("expect: [{always: liveness, within: 30 s}]", 31),
    "awaited evidence": (
        "expect: [{eventually: {evidence: equivocation, against: GB}, after: filing ends, within: 30 s}]",
        31,
    ),
    "a warm-up": ("measure: {warm_up: 30 s}", 30),
    "a witness": ("witness: {reads: [EM], every: 30 s}", 31),
    "the final owner": ("expect: [{at_end: {right: mark, owner: Bob}}]", 1),
}
"""What follows the filing, and the second from which the quiet time counts at the earliest."""

UNSETTLED = {
    "a written duration": "duration: 30 s",
    "an undecided step": f"  - {{at: 5 s, {SALE}, expect: not-committed}}\nfaults: [{{at: 4 s, crash: EM}}]",
    "a waiting request": "load: {rate: 1/s, from: 5 s, until: 8 s}\nfaults: [{at: 4 s, crash: EM}]",
    "an owed answer": "load: {rate: 1/s, until: 8 s, offices: [EM], to: [GB], mix: {register: 1, extend: 1}}\n"
    "faults: [{at: 0 s, crash: GB}]",
    "a fault that can still act": "faults: [{at: 5 s, loss: 1 %}]",
}


def load_text(text):
    scenario, problems = parse(HEAD + text + "\n", "filing")
    assert scenario is not None, problems
    return scenario


def run_live_and_compare(text):
    scenario = load_text(text)
    live = run(scenario, transport="memory", speed="max", measured=False)
    simulated = run(scenario, measured=False)
    assert live.is_complete
    assert simulated.ended_at_us == scenario.duration_us
    assert [(v.id, v.finding) for v in live.verdicts] == [(v.id, v.finding) for v in simulated.verdicts]
    return live


@pytest.mark.slow
@pytest.mark.parametrize(("text", "busy_s"), SETTLING.values(), ids=SETTLING)
def test_a_run_ends_after_what_was_pending(text, busy_s):
    live = run_live_and_compare(ONE_LEDGER + FILING + text)
    assert busy_s * SECOND <= live.ended_at_us - live.live.lateness.worst_us < (busy_s + 25) * SECOND
    assert live.ended_at_us >= 11 * SECOND


@pytest.mark.slow
@pytest.mark.parametrize("text", UNSETTLED.values(), ids=UNSETTLED)
def test_a_run_that_has_not_settled_lasts_its_duration(text):
    live = run_live_and_compare(ONE_LEDGER + FILING + text)
    assert live.ended_at_us >= live.scenario.duration_us


@pytest.mark.slow
def test_a_settled_run_reports_a_fault_that_missed():
    faults = "faults: [{at: 2 s, crash: GB}, {id: idle, at: 3 s, for: 1 s, pause: GB}]"
    live = run_live_and_compare(ONE_LEDGER + FILING + faults)
    assert live.ended_at_us < live.scenario.duration_us
    assert FaultMissed("idle") in [event for _, event in live.trace]


@pytest.mark.slow
def test_linked_ledgers_wait_for_a_packet_in_flight():
    fault = "faults: [{at: 0 s, for: 40 s, relay: {link: bridge, what: silent}}]"
    live = run_live_and_compare(TWO_LEDGERS + FILING + EXTENSION + fault)
    assert 40 * SECOND < live.ended_at_us < live.scenario.duration_us


@pytest.mark.sampled(5)
@pytest.mark.parametrize(
    ("check", "is_early_end_safe"),
    [
        ("limit: {metric: commit_latency, stat: max, below: 9 s}", True),
        ("limit: {metric: leader_changes, at_most: 1}", False),
        ("limit: {metric: office_traffic, below: 1 MB}", False),
        ("always: steady-leader", False),
        ("violates: agreement", False),
    ],
)
def test_a_check_of_idle_time_needs_the_whole_run(check, is_early_end_safe):
    assert may_settle(load_text(f"{RAFT}{FILING}expect: [{{{check}}}]")) == is_early_end_safe


def test_a_run_goes_on_to_its_last_midnight():
    monitor = SettlingMonitor(load_text(f"{RAFT}load: {{rate: 1/h, until: 23 h 59 min}}"))
    assert monitor.busy_until == 24 * 3600 * SECOND


@pytest.mark.parametrize(("blocks", "is_at_rest"), [("aa", True), ("a", False), ("ab", False)])
def test_offices_must_hold_the_same_blocks(blocks, is_at_rest):
    monitor = SettlingMonitor(load_text(RAFT))
    (observe,) = monitor.build_listeners("")[BlockCommitted]
    for office in ("EM", "GB"):
        observe(0, OfficeStarted(office, 0, "", again=False))
    for office, block in zip(("EM", "GB"), blocks, strict=False):
        fields = dict.fromkeys(BlockCommitted.__struct_fields__, "") | {"office": office, "height": 1, "block": block}
        observe(1, BlockCommitted(**fields))
    assert monitor.is_at_rest() == is_at_rest
