"""Byzantine offices, and members that do not validate, do live what they do in a simulation."""

from fractions import Fraction
from functools import partial

import pytest

from ipchain.consensus.catalogue import MODELS
from ipchain.foundation.trace import OfficeStarted, OnLedger, ProofRefused, Sent, StepDecided
from ipchain.foundation.trace.events import EvidenceHeld, Lied
from ipchain.node.replay import replay
from ipchain.office.adversary.catalogue import BYZANTINE_BEHAVIOURS, is_possible_under
from ipchain.scenario.loader import load
from ipchain.simulator.live.in_process import event_loop
from ipchain.simulator.live.in_process import world as in_process
from ipchain.simulator.live.processes import world as processes
from ipchain.simulator.runner import run
from tests.support.simulator.byzantine_runs import OCCASIONS, load_attack, load_valid
from tests.support.simulator.conformance import findings

pytestmark = pytest.mark.slow


@pytest.fixture
def run_live(monkeypatch, tmp_path):
    """Run a scenario live with recordings in `tmp_path`. In memory, the computer's speed plays no part."""
    monkeypatch.setattr(event_loop, "RunTimeLoop", partial(event_loop.RunTimeLoop, free_work=True))
    monkeypatch.setattr(in_process, "InProcessWorld", partial(in_process.InProcessWorld, recordings=tmp_path))
    monkeypatch.setattr(processes, "ProcessWorld", partial(processes.ProcessWorld, recordings=tmp_path))

    def run_scenario(scenario, transport="memory", speed=1):
        return run(scenario, transport=transport, speed="max" if transport == "memory" else Fraction(speed))

    return run_scenario


def list_events(result, kind):
    return [event for _, event in result.trace.records if type(event) is kind]


def find_accused(result):
    return {event.against for event in list_events(result, EvidenceHeld)}


def assert_replays(folder, count):
    assert [replay(path).difference for path in folder.iterdir()] == [None] * count


def list_cases():
    """List each behaviour under one of the protocols that allow it, in rotation. The first is PBFT's equivocation."""
    cases = []
    for index, behaviour in enumerate(BYZANTINE_BEHAVIOURS, start=1):
        protocols = [protocol for protocol in MODELS if is_possible_under(behaviour, protocol)]
        cases.append((protocols[index % len(protocols)], behaviour))
    return cases


@pytest.mark.sampled_in_ci(53)
@pytest.mark.parametrize(("protocol", "behaviour"), list_cases())
def test_a_behaviour_has_the_simulations_verdicts_in_memory_and_replays(run_live, tmp_path, protocol, behaviour):
    results = (run(load_attack(protocol, behaviour, occasion)) for occasion in OCCASIONS)
    simulated = next(result for result in results if list_events(result, Lied))

    live = run_live(simulated.scenario)

    assert {event.how for event in list_events(live, Lied)} == {behaviour}
    assert (live.finding, findings(live)) == (simulated.finding, findings(simulated))
    assert find_accused(live) == find_accused(simulated) <= {"QX"}
    assert_replays(tmp_path, len(list_events(live, OfficeStarted)))


SHORTENED = {
    "raft": ("duration=16 s", "consensus.election_timeout=[20 s, 30 s]"),
    "pbft": ("duration=16 s", "consensus.view_change_timeout=20 s"),
}
"""With these timeouts, a busy computer does not replace the Byzantine leader."""


@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize("is_shortened", [True, pytest.param(False, marks=pytest.mark.broad)])
@pytest.mark.parametrize(("protocol", "is_forked"), [("raft", True), ("pbft", False)])
def test_lying_office_over_mqtt_forks_raft_and_not_pbft(run_live, tmp_path, protocol, is_forked, is_shortened):
    shortening = SHORTENED[protocol] if is_shortened else ()
    # A stall beyond the allowance would leave the missing fork NOT TESTED.
    overrides = (f"consensus.protocol={protocol}", "budget.lateness=10 s", *shortening)

    live = run_live(load("lying-office", overrides=overrides), "mqtt", speed=3 if is_shortened else 1)

    chains = [[block.header.digest for block in live.ledgers[office]] for office in ("QM", "QN", "QP")]
    assert any(len(set(blocks)) > 1 for blocks in zip(*chains, strict=False)) == is_forked
    assert list_events(live, Lied)
    assert findings(live)["the-register-splits"] == ("HOLDS" if is_forked else "DOES NOT HOLD")
    assert find_accused(live) == (set() if is_forked else {"QX"})
    assert_replays(tmp_path, 4)


TWO_PROOFS = """\
ipchain: 1
title: A twin signs another packet with the same number
duration: 40 s
offices: {EM: {}, MT: {}, QM: {name: Meridia, near: EM}, JP: {}, KR: {}}
parties: {ann: {name: Ann, home: EM}, ben: {name: Ben, home: JP}}
ledgers: {west: {offices: [EM, MT, QM], consensus: authority}, east: {offices: [JP, KR]}}
links: [{id: bridge, between: [west, east], expires: 8 s}]
load: [{register: {kind: trade-mark}, rate: 1 / s, at_offices: [EM, MT], until: 30 s}]
steps:
  - {at: 3 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann, nice_classes: [9]}}
  - {at: 3 s, register: {right: other, kind: trade-mark, at_office: MT, owner: ben, nice_classes: [3]}}
  - {at: 25 s, move: {right: mark, at_office: EM, to_office: JP}}
  - {at: 25 s, move: {right: other, at_office: MT, to_office: KR}}
faults:
  - {at: 6 s, byzantine: {office: QM, behaviour: twins}}
  - {at: 6 s, lose: {link: [EM, MT], share: 1/1}}
"""


@pytest.mark.parametrize("transport", ["memory", pytest.param("mqtt", marks=pytest.mark.broad)])
def test_a_twin_gives_a_relayer_its_own_proof(transport):
    def list_refusals(seed):
        scenario = load_valid(f"{TWO_PROOFS}seed: {seed}\n")
        live = run(scenario, transport=transport, speed="max" if transport == "memory" else Fraction(1))
        return [event.seen.reason for event in list_events(live, OnLedger) if type(event.seen) is ProofRefused]

    # Both sides of the fork send a packet in about half of the runs, and live runs do not repeat.
    assert any("two-stories" in list_refusals(seed) for seed in range(5, 13))


FEW_VALIDATORS = """\
ipchain: 1
title: Members that do not validate file across a change of leader and their own restart
duration: 20 s
offices: [AU, CN, DE, EM, JP, US]
parties: {ann: {name: Ann, home: DE}}
consensus: {protocol: PROTOCOL, validators: [CN, EM, JP, US], first_leader: CN}
governance: {members: all}
steps:
  - {id: first, at: 1 s, register: {right: first, kind: design, at_office: DE, owner: ann}}
  - {id: second, at: 4 s, register: {right: second, kind: design, at_office: AU, owner: ann}}
  - {id: third, at: 8 s, register: {right: third, kind: design, at_office: DE, owner: ann}}
faults:
  - {at: 3 s, for: 3 s, crash: CN}
  - {at: 5 s, for: 2 s, crash: DE}
expect: [agreement]
"""


@pytest.mark.parametrize("protocol", ["raft", "pbft"])
@pytest.mark.parametrize("transport", ["memory", pytest.param("mqtt", marks=pytest.mark.broad)])
def test_members_that_do_not_validate_file_and_follow_the_ledger(run_live, transport, protocol):
    live = run_live(load_valid(FEW_VALIDATORS.replace("PROTOCOL", protocol)), transport)

    assert [event.outcome for event in list_events(live, StepDecided)] == ["committed"] * 3
    assert len({blocks[-1].header.digest for blocks in live.ledgers.values()}) == 1
    voters = {event.sender for event in list_events(live, Sent) if event.kind in {"Prepare", "RequestVote"}}
    assert voters <= {"CN", "EM", "JP", "US"}
