"""Catch-up, resending and relayers go at the pace of the scenario, not of a constant."""

from collections import Counter

import pytest

from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import BlockCommitted, EntryExecuted, ProofCarried, Requested, VoteCast
from ipchain.interop import link_end
from ipchain.office.office import Office
from ipchain.office.relay_probe import RelayProber
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from ipchain.simulator.virtual.world import SimulatedWorld

pytestmark = pytest.mark.slow

PROTOCOLS = ("authority", "raft", "pbft", "hotstuff", "tendermint", "hub")


def load_text(text):
    scenario, problems = parse(f"ipchain: 1\ntitle: Caps\n{text}", "caps")
    assert scenario is not None, problems
    return scenario


def simulate(text):
    world = SimulatedWorld(load_text(text))
    world.run()
    return world.trace


def list_waits(trace):
    """List how long each request waited for its entry at its own office. All must have one."""
    requested_at = {}
    waits_us = []
    for now, event in trace:
        if type(event) is Requested:
            requested_at[event.office, event.request] = now
        elif type(event) is EntryExecuted and (event.office, event.reference) in requested_at:
            waits_us.append(now - requested_at.pop((event.office, event.reference)))
    assert waits_us
    assert not requested_at
    return waits_us


def assert_holds(result):
    assert {verdict.id: verdict for verdict in result.verdicts if verdict.finding.name == "DOES_NOT_HOLD"} == {}
    assert any(verdict.kind == "limit" and verdict.finding.name == "HOLDS" for verdict in result.verdicts)


# ---- catch-up -----------------------------------------------------------------------------------


@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_catching_up_takes_few_round_trips(protocol):
    """480 blocks are 15 pages, and a round trip takes 400 ms."""
    turns = ", propose_timeout: 20 ms, vote_timeout: 10 ms" if protocol == "tendermint" else ""
    entry_count = 200 if protocol == "authority" else 480  # it adds empty blocks
    far_links = ", ".join(f"{{between: [AU, {office}], delay: 200 ms}}" for office in ("EM", "GB", "DE"))
    trace = simulate(f"""
offices: [EM, GB, DE, AU]
consensus: {{protocol: {protocol}, first_leader: EM, block_interval: 0 s, block_size: 1{turns}}}
network: {{delay: 1 ms, disk: 0 s, links: [{far_links}]}}
duration: 70 s
load: {{rate: 10 / s, at_offices: [EM], from: 1 s, until: {1 + entry_count // 10} s, arrivals: evenly-spaced}}
faults: [{{at: 500 ms, until: 60 s, crash: AU}}]
""")
    blocks = [(now, event) for now, event in trace if type(event) is BlockCommitted]
    height = max(event.height for now, event in blocks if now < 60 * SECOND)
    times = [now for now, event in blocks if event.office == "AU" and now > 60 * SECOND and event.height <= height]
    assert len(times) >= 480
    assert times[-1] - times[0] < 2.5 * SECOND


@pytest.mark.parametrize("status_interval_s", [5, 60])
def test_a_pbft_replica_that_left_its_view_alone_does_not_wait_for_a_status(status_interval_s):
    trace = simulate(f"""
offices: [EM, GB, JP, US]
consensus: {{protocol: pbft, first_leader: EM, status_interval: {status_interval_s} s}}
duration: 30 s
load: {{rate: 15 / s, at_offices: [JP], from: 3 s, until: 24 s, arrivals: evenly-spaced}}
faults:
  - {{at: 2 s, until: 18 s, partition: {{groups: [[EM, GB], [JP, US]]}}}}
  - {{at: 6 s, until: 18 s, crash: US}}  # after its complaint, which is JP's company
""")
    times = {(event.office, event.height): now for now, event in trace if type(event) is BlockCommitted}
    lags_us = [times["JP", height] - now for (office, height), now in times.items() if office == "EM" and now > 18e6]
    assert {event.office for _, event in trace if type(event) is VoteCast and event.phase == "view-change"} == {"JP"}
    assert len(lags_us) >= 3
    assert max(lags_us) < SECOND // 2
    assert max(list_waits(trace)) < 20 * SECOND


# ---- resending ----------------------------------------------------------------------------------

LOSSLESS_CASES = {
    "long interval": ("block_interval: 30 s", "", "rate: 0.5 / s, until: 50 s", 100),
    "full blocks": ("block_size: 2", "", "rate: 8 / s, until: 3 s", 40),
    "reordering": ("block_interval: 0 s, relay_window: 0 s", "jitter: 50 %", "rate: 15 / s, until: 2 s", 12),
    "long window": ("relay_window: 5 s, block_size: 1", "", "rate: 3 / s, until: 7 s", 50),
    "long delay": ("block_interval: 0 s", "delay: 450 ms", "rate: 2 / s, until: 10 s", 25),
    "short timeout": ("resend_timeout: 100 ms", "", "rate: 2 / s, until: 8 s", 15),
    "slow links": ("block_size: 500", "bandwidth: 64 kbit/s", "rate: 100 / s, until: 1 s", 40),
    "slow disks": ("block_size: 500", "disk: 300 ms", "rate: 2 / s, until: 8 s", 25),
    "members": ("validators: [EM, GB, JP, US], relay_to: members, block_size: 2", "", "rate: 8 / s, until: 3 s", 40),
}  # fmt: skip


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("protocol", PROTOCOLS)
@pytest.mark.parametrize("case", LOSSLESS_CASES)
def test_no_entry_is_sent_twice_on_lossless_links(monkeypatch, case, protocol):
    consensus, network, load, duration_s = LOSSLESS_CASES[case]
    if protocol == "hub":  # every office follows the hub
        consensus = consensus.replace(" relay_to: members,", "")
    copies = Counter()
    receive_relay = Office._receive_relay

    def count_copies(office, now, sender, message):
        copies.update((id(office), entry.digest) for entry in message.entries)
        assert all(entry.content.office == sender for entry in message.entries), "no gap is reported"
        return receive_relay(office, now, sender, message)

    monkeypatch.setattr(Office, "_receive_relay", count_copies)
    trace = simulate(f"""
offices: [EM, GB, JP, US{", KR" if "validators" in consensus else ""}]
{"governance: {members: all}" if "validators" in consensus else ""}
consensus: {{protocol: {protocol}, {consensus}}}
network: {{{network or "profile: geographic"}}}
duration: {duration_s} s
load: {{{load}, share: equal}}
""")
    assert list_waits(trace)
    assert set(copies.values()) == {1}


def test_a_long_block_interval_saves_traffic(monkeypatch):
    text = """
offices: [EM, GB, JP, US]
consensus: {protocol: tendermint, block_interval: 30 s}
duration: 130 s
load: {rate: 2/s, share: equal, until: 90 s}
expect: [{limit: {metric: payload_bytes_per_entry, below: %d B}}]
"""
    # While an entry waits for its block, its office probes whether the validators have it. That adds about 40 B.
    assert_holds(run(load_text(text % 1050)))

    monkeypatch.setattr(RelayProber, "probe", lambda *_: ())
    assert_holds(run(load_text(text % 1000)))


@pytest.mark.parametrize(("interval_s", "second_at_s", "bound_s"), [(1, 20, 3), (30, 50, 3), (30, 20, 19)])
def test_a_lost_entry_is_resent_as_soon_as_its_block_is_overdue(interval_s, second_at_s, bound_s):
    """The first filing is committed at 5 s, so after an interval of 30 s the next block is due at 35 s."""
    filing = "register: {kind: trade-mark, at_office: JP, owner: ann, nice_classes: [9], right: "
    trace = simulate(f"""
offices: [EM, GB, JP]
parties: {{ann: {{name: Ann, home: JP}}}}
consensus: {{protocol: hub, first_leader: EM, block_interval: {interval_s} s}}
duration: 90 s
steps: [{{at: 5 s, {filing}first}}}}, {{at: {second_at_s} s, {filing}second}}}}]
faults: [{{at: {1000 * second_at_s - 100} ms, for: 500 ms, partition: {{isolate: JP}}}}]
""")
    assert 2 * SECOND < list_waits(trace)[1] < bound_s * SECOND


# ---- relayers -----------------------------------------------------------------------------------

TWO_LEDGERS = """
offices: [EM, GB, DE, FR, JP, AU, CN, KR]
consensus: hub
ledgers:
  west: {{offices: [EM, GB, DE, FR]}}
  east: {{offices: [JP, AU, CN, KR]{east}}}
links: [{{between: [west, east]}}]
duration: {duration_s} s
load: {{rate: {rate} / s, at_offices: [EM], mix: {{register: 1, extend: 1}}, to: [JP], from: 5 s, until: 15 s}}
expect: [{{limit: {{metric: crossing_time, stat: max, below: {bound_s} s}}}}]
"""


def run_link(east="", rate=3, duration_s=30, bound_s=6, more=""):
    """Run two ledgers, and check that each packet crosses in time and is submitted once by the first relayer."""
    result = run(load_text(TWO_LEDGERS.format(east=east, rate=rate, duration_s=duration_s, bound_s=bound_s) + more))
    assert_holds(result)
    proofs = [event for _, event in result.trace if type(event) is ProofCarried]
    assert set(Counter((proof.relayer, proof.ledger, proof.number) for proof in proofs).values()) == {1}
    return proofs


def test_a_relayer_reads_page_after_page(monkeypatch):
    monkeypatch.setattr(link_end, "MAX_ITEMS_PER_VIEW", 2)
    run_link(rate=8)


def test_a_relayer_submits_nothing_to_observers():
    proofs = run_link(east=", consensus: {protocol: raft, validators: [JP]}")
    assert {proof.office for proof in proofs if proof.ledger == "east"} == {"JP"}


def test_a_relayer_submits_nothing_to_a_suspended_office():
    motion = """steps:
  - {id: motion, at: 500 ms, propose: {at_office: JP, decision: suspend-office, office: KR}}
  - {vote: {proposal: motion, ballots: {JP: yes, AU: yes, CN: yes}}}
"""
    proofs = run_link(more=motion)
    assert {proof.office for proof in proofs if proof.ledger == "east"} == {"JP", "AU", "CN"}


def test_relayers_wait_for_a_long_block_interval():
    proofs = run_link(east=", consensus: {protocol: hub, block_interval: 20 s}", duration_s=60, bound_s=26)
    assert {proof.relayer for proof in proofs if proof.ledger == "east"} == {1}
