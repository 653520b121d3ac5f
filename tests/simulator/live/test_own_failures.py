"""A live run tells its own failures from the offices'. Processes are killed at moments of the run, not of the wall."""

import asyncio
import os
import signal
import threading
from fractions import Fraction

import pytest

from ipchain.cli.app import main
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import EntryExecuted, FaultEnded, OfficeStarted, OfficeStopped
from ipchain.node.broker import process, server
from ipchain.scenario.driver.host import StopRun
from ipchain.scenario.loader import load, parse
from ipchain.simulator.live.processes.ecosystem import ProcessEcosystem
from ipchain.simulator.live.processes.fork_client import ForkClient, ProcessFailed
from ipchain.simulator.live.processes.remote_office import RemoteOffice
from ipchain.simulator.live.processes.world import ProcessWorld
from tests.support.requirements import needs_linux
from tests.support.simulator.conformance import STOLEN_KEYS

pytestmark = pytest.mark.slow

SPEED = Fraction(10)
SCENARIO = """\
ipchain: 1
title: A filing
offices: [EM, JP, US]
parties: [ann]
consensus: {protocol: raft, first_leader: EM}
duration: 1 h
budget: {lateness: 1 h}
steps:
  - {id: filing, at: 4 s, register: {right: m, kind: trade-mark, at_office: EM, owner: ann}}
"""
OUTAGE = "faults: [{at: 2 s, for: 1 s, broker: down}]\n"
LONG_OUTAGE = "faults: [{at: 2 s, for: 50 min, broker: down}]\n"


class Processes:
    """The brokers and the forked processes that runs have started."""

    def __init__(self, monkeypatch):
        self.brokers = []
        self.forked = []
        start_broker, spawn = server.start_broker, ForkClient.spawn

        def record_broker(*arguments):
            self.brokers.append(start_broker(*arguments))
            return self.brokers[-1]

        async def record_fork(client, request):
            forked = await spawn(client, request)
            self.forked.append(forked)
            return forked

        monkeypatch.setattr(server, "start_broker", record_broker)
        monkeypatch.setattr(ForkClient, "spawn", record_fork)

    def kill(self, victim):
        if victim == "broker":
            process.kill(self.brokers[-1])
        else:
            os.kill(self.forked[-1].pid, signal.SIGKILL)


@pytest.fixture
def processes(monkeypatch):
    started = Processes(monkeypatch)
    yield started
    assert not any(map(process.is_running, started.brokers))
    for forked in started.forked:
        with pytest.raises(ProcessLookupError):
            os.kill(forked.pid, 0)


def build_world(faults="", **options):
    scenario, problems = parse(SCENARIO + faults, "filing")
    assert scenario is not None, problems
    return ProcessWorld(scenario, speed=SPEED, **options)


def when(world, condition, action):
    """Run the action once, as soon as the condition holds."""

    def poll(now):
        if condition(now):
            action()
        else:
            world._run.at(now + SECOND // 10, poll)

    world._run.at(0, poll)


def is_connected(world):
    return all(proxy.is_connected for proxy in world.emulator.receivers.values())


def assert_fails(world, who):
    with pytest.raises(ProcessFailed, match=f"the process of {who} ended by itself") as failure:
        world.run(stop_if_unnoticed)
    assert failure.value.__notes__ != ["(empty)"]


def stop_if_unnoticed(now):
    if now > 10 * 60 * SECOND:
        raise StopRun("completed")


@pytest.mark.sampled_in_ci(9)
@pytest.mark.usefixtures("each_broker")
@pytest.mark.parametrize(
    ("victim", "who"), [pytest.param("broker", "the broker", marks=pytest.mark.broad), ("office", "(EM|JP|US)")]
)
@pytest.mark.parametrize(
    ("faults", "after_s", "broker_count"),
    [("", 1, 1), (LONG_OUTAGE, 3, 2), (OUTAGE, 4, 2)],
    ids=["no outage", "during an outage", "after an outage"],
)
def test_a_process_that_dies_fails_the_run(processes, victim, who, faults, after_s, broker_count):
    world = build_world(faults)

    def is_due(now):
        return now > after_s * SECOND and len(processes.brokers) == broker_count and is_connected(world)

    when(world, is_due, lambda: processes.kill(victim))
    assert_fails(world, who)


def test_the_failure_names_the_ledger_of_the_broker(processes):
    ecosystem = ProcessEcosystem(load(STOLEN_KEYS))
    ecosystem.at(0, lambda _now: processes.kill("broker"))
    assert_fails(ecosystem, f"the broker of the ledger '{list(ecosystem.worlds)[-1]}'")


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("victim", "who", "event"),
    [("office", "(EM|JP|US)", "end"), ("broker", "the broker", "end"), ("broker", "the broker", "outage")],
)
def test_neither_the_end_nor_an_outage_hides_a_process_that_has_just_died(processes, victim, who, event):
    if event == "outage":
        world = build_world(OUTAGE)
        world.at(2 * SECOND, lambda _now: processes.kill(victim))
    else:
        world = build_world()
        world.at(SECOND, lambda _now: (processes.kill(victim), world._run.end("completed")))
    assert_fails(world, who)


def test_a_broker_that_dies_before_the_offices_connect_exits_4_with_its_log(processes, monkeypatch, tmp_path, capsys):
    fork = ProcessWorld.fork

    async def fork_without_broker(world):
        processes.kill("broker")
        await fork(world)

    monkeypatch.setattr(ProcessWorld, "fork", fork_without_broker)
    monkeypatch.chdir(tmp_path)
    (tmp_path / "filing.ipchain.yaml").write_text(SCENARIO)

    assert main(["run", "filing.ipchain.yaml", "--transport", "mqtt"]) == 4
    _, log = capsys.readouterr().err.split("the process of the broker ended by itself; the end of its log:\n")
    assert len(log.splitlines()) > 2
    assert "\\n" not in log


def test_a_broker_that_returns_late_is_a_lag(processes, monkeypatch):
    may_return = threading.Event()
    start_broker = server.start_broker

    def start_late(*arguments):
        if processes.brokers:
            assert may_return.wait(120)
        return start_broker(*arguments)

    monkeypatch.setattr(server, "start_broker", start_late)
    second_outage = OUTAGE.replace("}]", "}, {at: 3500 ms, for: 100 ms, broker: down}]")
    world = build_world(second_outage)
    ended_at = []
    world.listen({FaultEnded: (lambda now, _event: ended_at.append(now),)})
    world.listen({EntryExecuted: (lambda _now, _event: world._run.end("committed"),)})
    when(world, lambda now: len(ended_at) == 2 and now > ended_at[-1] + 10 * SECOND, may_return.set)
    world.run(stop_if_unnoticed)

    assert world.trace.records[-1][1].why == "committed"
    assert world.lateness.worst_us >= 10 * SECOND
    assert len(processes.brokers) == 2


def check_disk_fault_that_ends_while_the_process_exits(monkeypatch):
    world = build_world()
    on_exit = RemoteOffice._on_exit
    history = []

    def end_fault_first(remote, *arguments):
        if history == ["started"]:
            world.free_disk_space(world._run.now(), "US")
        on_exit(remote, *arguments)

    def note(now, event):
        if event.office != "US":
            return
        history.append(event.why if isinstance(event, OfficeStopped) else "started")
        if len(history) == 1:
            world.at(max(now, 3 * SECOND), lambda moment: world.fill_disk(moment, "US"))
        if len(history) == 3:
            world._run.end("completed")

    monkeypatch.setattr(RemoteOffice, "_on_exit", end_fault_first)
    world.listen({OfficeStarted: (note,), OfficeStopped: (note,)})
    world.run(stop_if_unnoticed)

    assert history == ["started", "write-failed", "started"]


def check_two_restarts_that_fall_together(_monkeypatch):
    """After a lag, the ends of two faults are due at once."""
    world = build_world()
    remotes = world.remote_offices
    executed = []

    def restart_twice():
        for _ in range(2):
            world.driver.restart_unless_faulted(world._run.now(), "US")

    def end_after_filing(_now, event):
        executed.append(event.office)
        if event.office == "US":
            world._run.end("completed")

    when(world, lambda _now: world.is_up("US"), lambda: world.crash(world._run.now(), "US"))
    when(world, lambda _now: remotes["US"]._killed is not None and remotes["US"]._control.done(), restart_twice)
    world.listen({EntryExecuted: (end_after_filing,)})
    world.run(stop_if_unnoticed)

    assert "US" in executed


@pytest.mark.sampled_in_ci(2)
@pytest.mark.usefixtures("processes")
@pytest.mark.parametrize(
    "check_race",
    [
        check_two_restarts_that_fall_together,
        pytest.param(check_disk_fault_that_ends_while_the_process_exits, marks=needs_linux("prlimit")),
    ],
)
def test_an_office_is_restarted_once_after_a_race(check_race, monkeypatch):
    check_race(monkeypatch)


def test_a_process_that_never_reports_its_final_state_is_named(processes, monkeypatch, tmp_path, capsys):
    async def hang(*_arguments):
        await asyncio.Event().wait()

    monkeypatch.setattr(RemoteOffice, "fetch_final_state", hang)
    monkeypatch.setattr("ipchain.simulator.live.processes.run._SHUTDOWN_TIMEOUT_S", 0)
    monkeypatch.chdir(tmp_path)
    (tmp_path / "filing.ipchain.yaml").write_text(SCENARIO.replace("duration: 1 h", "duration: 5 s"))

    assert main(["run", "filing.ipchain.yaml", "--transport", "mqtt", "--speed", "10"]) == 4
    assert "final state" in capsys.readouterr().err
    assert processes.forked
