"""A scenario played by processes over a real broker: the same story as simulated, and nothing left behind."""

import os
import signal
import subprocess
import sys
import time
from collections import Counter
from functools import partial

import pytest

from ipchain.foundation.trace import (
    NEVER,
    BlockCommitted,
    EntryExecuted,
    FaultBegan,
    FaultEnded,
    OfficePaused,
    OfficeStarted,
    OfficeStopped,
    RunEnded,
    Sent,
)
from ipchain.office.recovery.replayed_events import replay_block_events
from ipchain.scenario.driver.host import StopRun
from ipchain.scenario.driver.office_setup import build_office_configs, build_signers_and_verifier
from ipchain.scenario.loader import parse
from ipchain.simulator.live.processes.world import ProcessWorld
from ipchain.simulator.virtual.world import SimulatedWorld

pytestmark = pytest.mark.slow

PATIENCE_S = 120

SCENARIO = """\
ipchain: 1
title: A short day with everything that can go wrong
offices: [EM, RU, AU]
duration: 5 min
network: {profile: lan}
parties:
  aurora: {name: Aurora Foods (invented), home: EM}
  borealis: {name: Borealis Trading (invented), home: AU}
steps:
  - {id: file, at: 1 s, register: {right: aurora-mark, kind: trade-mark, at_office: EM, owner: aurora}}
  - {id: sale, at: 3 s, assign: {right: aurora-mark, at_office: EM, from: aurora, to: borealis}}
  - {id: proof, certify: {right: aurora-mark, at_office: RU}}
  - {id: check, verify: {certificate_of: proof, at_office: AU}}
  - {id: second, at: 9 s, register: {right: second-mark, kind: trade-mark, at_office: EM, owner: aurora}}
faults:
  - {id: stop, at: 2 s, for: 1 s, crash: leader}
  - {id: cut, at: 4 s, for: 2 s, partition: [[EM, RU], [AU]]}
  - {id: freeze, at: 7 s, for: 1 s, pause: RU}
  - {id: full, at: 8.5 s, for: 1500 ms, disk: {office: AU, what: full}}
  - {id: clock, at: 8.5 s, skew: {office: [AU, EM, RU], by: +20 s}}
"""
if sys.platform != "linux":  # only Linux can fill the disk of a process; a crash stops the office too
    SCENARIO = SCENARIO.replace("disk: {office: AU, what: full}", "crash: AU")


@pytest.fixture(scope="module")
def scenario():
    read, problems = parse(SCENARIO, "short-day")
    assert read is not None, problems
    return read


@pytest.fixture(scope="module")
def recordings(tmp_path_factory):
    return tmp_path_factory.mktemp("lives")


@pytest.fixture(scope="module")
def played(scenario, recordings):
    """The run, over TLS, ended when everything has gone wrong and all entries stand everywhere."""
    entered = set()

    def look(now):
        if now > 10_000_000 and len(entered) == 9:
            raise StopRun("completed")

    seen = {EntryExecuted: (lambda _, event: entered.add((event.office, event.reference)),)}
    world = ProcessWorld(scenario, watchers=(seen,), secured=True, recordings=recordings)
    world.run(look)
    return world


def events(world, kind):
    return [event for _, event in world.trace if isinstance(event, kind)]


def entered(world):
    return {event.reference for event in events(world, EntryExecuted)}


def test_processes_enter_what_simulated_offices_enter(scenario, played):
    simulated = SimulatedWorld(scenario)
    simulated.run()
    assert events(played, RunEnded) == [RunEnded("completed")]
    assert entered(played) == entered(simulated) == {"file", "sale", "second"}


def test_each_start_has_the_same_random_stream_as_in_a_simulation(played, recordings):
    """The streams follow from the start number, which also names the recording (`build_start_config`)."""
    starts = Counter(event.office for event in events(played, OfficeStarted))
    simulated = {f"{office}-{start}" for office, often in starts.items() for start in range(1, often + 1)}

    assert len(simulated) > len(starts) == 3
    assert {path.stem for path in recordings.iterdir()} >= simulated


def test_every_office_has_the_same_blocks_on_its_disk(played):
    ledgers = [[block.header.digest for block in blocks] for blocks in played.get_ledgers().values()]
    shortest = min(map(len, ledgers))
    assert shortest >= 2
    assert all(ledger[:shortest] == ledgers[0][:shortest] for ledger in ledgers)


@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize("protocol", ["authority", "raft", "pbft", "tendermint", "hotstuff", "hub"])
def test_a_follower_of_processes_is_not_their_leader(protocol):
    text = f"ipchain: 1\noffices: [EM, GB, JP, US]\nconsensus: {protocol}\nduration: 5 s\n"
    faults = "faults: [{at: 4 s, crash: follower}, {at: 4 s, crash: follower}, {at: 4 s, crash: leader}]\n"
    world = ProcessWorld(parse(text + faults, "followers")[0])
    world.run(lambda _now: None)

    assert len({office for event in events(world, FaultBegan) for office in event.targets}) == 3


def test_the_faults_of_the_scenario_are_real(played):
    crash, _cut, freeze, full, _clock = events(played, FaultBegan)
    stopped = [event.office for event in events(played, OfficeStopped)]
    assert stopped == [*crash.targets, *full.targets]
    assert [event.office for event in events(played, OfficeStarted) if event.again] == stopped
    now, last = max((now, event.ledger_time) for now, event in played.trace if isinstance(event, BlockCommitted))
    assert now < 20_000_000 < last, "the block was dated by a wrong clock"
    assert events(played, OfficePaused) == [OfficePaused(*freeze.targets)]


def test_what_is_said_over_a_cut_line_never_arrives(played):
    cut, mended = (
        next(now for now, event in played.trace if isinstance(event, kind) and event.fault == "cut")
        for kind in (FaultBegan, FaultEnded)
    )
    said = [
        arrival
        for now, event in played.trace
        if isinstance(event, Sent) and cut < now < mended
        for receiver, arrival in zip(event.receivers, event.arrivals, strict=True)
        if "AU" in {event.sender, receiver}
    ]
    assert said
    assert set(said) == {NEVER}


def test_the_trace_stands_in_the_order_of_its_moments(played):
    moments = [now for now, _ in played.trace]
    assert moments == sorted(moments)


def test_events_rebuilt_from_the_store_equal_the_reported_ones(scenario, played):
    signers, verifier = build_signers_and_verifier(scenario, "ed25519")
    desk = build_office_configs(scenario, signers, verifier, None)["AU"]
    told = [event for event in events(played, (BlockCommitted, EntryExecuted)) if event.office == "AU"]
    assert list(replay_block_events(desk, played.get_ledgers()["AU"], 0)) == told
    last = told[-1].height
    assert list(replay_block_events(desk, played.get_ledgers()["AU"], last)) == [
        event for event in told if event.height == last
    ]


LAUNCHER = """
import sys
from ipchain.simulator.live.processes.world import ProcessWorld
from ipchain.scenario.loader import parse
world = ProcessWorld(parse(sys.argv[1], "short-day")[0])
world.run(lambda now: print(now, flush=True))
print(world.trace.records[-1][1].why)
"""


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("ending", [signal.SIGKILL, signal.SIGINT])
def test_nothing_is_left_of_a_run_however_its_launcher_ends(ending, tmp_path):
    environment = {**os.environ, "TMPDIR": str(tmp_path)}
    words = [sys.executable, "-c", LAUNCHER, SCENARIO]
    # Tests that run in the background ignore SIGINT, and child processes would inherit that.
    heeding = partial(signal.signal, signal.SIGINT, signal.SIG_DFL)
    with subprocess.Popen(words, env=environment, stdout=subprocess.PIPE, preexec_fn=heeding) as launcher:  # noqa: PLW1509
        launcher.stdout.readline()
        pids = [int(lock.read_text()) for lock in tmp_path.glob("ipchain-run-*/*/data/lock")]
        assert len(pids) == 3
        launcher.send_signal(ending)
        last = launcher.stdout.read().split()
    assert (last[-1:] == [b"interrupted"]) == (ending is signal.SIGINT)
    latest = time.monotonic() + PATIENCE_S
    while list(tmp_path.iterdir()) or any(map(lives, pids)):
        assert time.monotonic() < latest
        time.sleep(0.05)


def lives(pid):
    try:
        os.kill(pid, 0)
    except ProcessLookupError:
        return False
    return True
