"""`skip_quiet` does not skip the time in which lost or late heartbeats can start an election."""

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import QuietSkipped, RoundEntered, SkipRefused
from ipchain.report.summary import collect_run_inputs, summarise
from ipchain.scenario.loader import load, parse
from ipchain.simulator.runner import run
from ipchain.simulator.virtual.world import SimulatedWorld
from tests.support.paths import ROOT
from tests.support.wording.sentences import wording

INPUTS = ROOT / "tests/simulator/inputs"

IDLE = """
ipchain: 1
title: An idle ledger
offices: [EM, JP, KR, US]
duration: 30 days
skip_quiet: yes
consensus: {model: raft, first_leader: EM}
"""
TIGHT = ("consensus.heartbeat_interval=500 ms", "consensus.election_timeout=[1 s, 1200 ms]")
UNGUARDED = ("consensus.pre_vote=no", "consensus.check_quorum=no")


def interrupt(_now):
    raise KeyboardInterrupt


def run_idle(*overrides, text=IDLE, seconds=90):
    """Run the first seconds of a scenario."""
    scenario, problems = parse(text, "idle", overrides=overrides)
    assert scenario is not None, problems
    world = SimulatedWorld(scenario, keep_messages=False)
    world.at(seconds * SECOND, interrupt)
    world.run()
    return world


@pytest.mark.sampled(6)
@pytest.mark.parametrize(
    "overrides",
    [
        ("network.loss=0.1 %", *TIGHT, *UNGUARDED),
        ("network.loss=1 %", *UNGUARDED),
        ("network.loss=1 %", *TIGHT),
        ("network.loss=1 %", "faults=[{at: 2 s, crash: US}]"),
        ("network.delay=300 ms", "network.jitter=100 ms", *TIGHT, *UNGUARDED),
        ("faults=[{at: 2 s, lose: {link: [EM, US], share: 1 %}}]", *UNGUARDED),
    ],
    ids=["one loss", "three losses", "pre-votes", "quorum check", "jitter", "fault"],
)
def test_time_is_not_skipped_where_an_election_is_likely(overrides):
    trace = run_idle(*overrides).trace
    assert (len(trace.only(SkipRefused)), trace.only(QuietSkipped)) == (1, [])


@pytest.mark.sampled(5)
@pytest.mark.parametrize(
    "overrides",
    [
        (),
        UNGUARDED,
        ("network={loss: 0.1 %, delay: 80 ms, jitter: 25 %, shape: exponential}",),
        ("network.loss=0.1 %", "faults=[{at: 2 s, for: 2 h, crash: US}]"),
        ("network.loss=0.001 %", *UNGUARDED),
    ],
    ids=["no loss", "no loss, unguarded", "wan", "short outage", "tiny loss"],
)
def test_a_month_with_negligible_risk_is_skipped(overrides):
    trace = run_idle(*overrides).trace
    assert trace.only(QuietSkipped)
    assert not trace.only(SkipRefused)


@pytest.mark.slow
@pytest.mark.parametrize("model", ["pbft", "hotstuff", "tendermint", "authority", "hub"])
def test_no_other_model_changes_its_leader_while_idle_whatever_is_lost(model):
    text = f"{{ipchain: 1, title: Idle, offices: 4, duration: 10 min, consensus: {model}}}"
    trace = run_idle("faults=[{at: 30 s, lose: {share: 60 %}}]", text=text, seconds=599).trace
    assert [at_us for at_us, _ in trace.only(RoundEntered) if at_us > 30 * SECOND] == []


@pytest.mark.slow
def test_an_hour_on_lossy_links_has_its_elections_and_says_why_nothing_was_skipped():
    file = INPUTS / "skipped-elections.ipchain.yaml"
    result = run(load(file), keep_messages=False)
    (notice,) = summarise(result, collect_run_inputs(result, b""), None).notices

    assert result.finding is Finding.DOES_NOT_HOLD
    assert not result.trace.only(QuietSkipped)
    assert wording("observed.quiet.refused") in notice
