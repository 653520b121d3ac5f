"""The live world of one process plays what the simulated one plays: same messages, same faults, same contract."""

import asyncio
from fractions import Fraction

import pytest

from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.foundation.names import MILLISECOND, SECOND
from ipchain.foundation.trace import (
    BlockCommitted,
    EntryExecuted,
    LedgerShown,
    Lost,
    OfficeResumed,
    OfficeStarted,
    OfficeStopped,
    Requested,
    RunEnded,
)
from ipchain.node import host
from ipchain.node.host import AsyncOfficeHost
from ipchain.office.messages import BlockRecord
from ipchain.scenario.sections.faults import Crash, Fault, Partition, Pause, TargetRole
from ipchain.simulator.generated_scenarios import (
    build_filing_load,
    build_uniform_network,
    generate_office_codes,
    generate_scenario,
)
from ipchain.simulator.live.in_process.links import InProcessLinks
from ipchain.simulator.live.in_process.world import InProcessWorld
from ipchain.simulator.virtual.world import SimulatedWorld
from tests.support.node.host_harness import no_time
from tests.support.simulator.durable_first import DurableFirst

BOTH = pytest.mark.parametrize("settings", [RaftSettings(), PbftSettings()], ids=["raft", "pbft"])
X = generate_office_codes(4)


def scenario(settings=None, *, seconds=25, rate=1, faults=(), delay_ms=50, disk_us=2_000):
    return generate_scenario(
        settings or RaftSettings(),
        X,
        build_uniform_network(delay_ms * MILLISECOND, jitter_us=delay_ms * MILLISECOND // 10, disk_us=disk_us),
        seed=1,
        duration_us=seconds * SECOND,
        load=(build_filing_load(Fraction(rate), X, 0, (seconds - 10) * SECOND),),
        faults=faults,
    )


def live(*args, progress=None, **how):
    world = InProcessWorld(scenario(*args, **how), new_loop=no_time)
    world.run(progress)
    return world


def fault(kind, what, from_s, for_s, name="it"):
    return Fault(name, kind, what, int(from_s * SECOND), None, int(for_s * SECOND), "", 0)


def seen(world, kind):
    return [(now, event) for now, event in world.trace if type(event) is kind]


def heads(world):
    return {(event.height, event.head) for _, event in seen(world, LedgerShown)}


def executed_at(world, office):
    """What took effect there; PBFT may put an entry into a second block, where it is `repeated` and changes nothing."""
    executed = [event for _, event in seen(world, EntryExecuted) if event.office == office]
    return sorted(event.reference for event in executed if event.outcome != "repeated")


def asked(world):
    return sorted(event.request for _, event in seen(world, Requested))


@pytest.mark.slow
@BOTH
def test_without_faults_it_sends_message_for_message_what_the_simulation_sends(settings):
    simulated = SimulatedWorld(scenario(settings))
    simulated.run()
    played = live(settings)

    assert played.trace.counts == simulated.trace.counts
    assert [len(blocks) for blocks in played.get_ledgers().values()] == [
        len(blocks) for blocks in simulated.get_ledgers().values()
    ]
    assert executed_at(played, X[0]) == executed_at(simulated, X[0]) == asked(played)


@pytest.mark.slow
def test_on_a_loop_without_time_the_same_run_is_the_same_twice():
    crash = fault("crash", Crash(TargetRole("leader")), 6, 4)
    assert live(faults=(crash,)).trace.digest() == live(faults=(crash,)).trace.digest()


@pytest.mark.slow
@BOTH
def test_nothing_leaves_before_the_records_above_it_are_durable(settings, monkeypatch):
    """Durable first, with the watch that looks at the simulated host."""
    watch = DurableFirst()
    world = InProcessWorld(
        scenario(settings, rate=3, disk_us=30_000, faults=(fault("crash", Crash(TargetRole("leader")), 6, 4),)),
        new_loop=no_time,
    )

    def watch_give(give):
        def watched(office, now, one):
            effects = give(office, now, one)
            watch.wants(next(name for name, host in world.hosts.items() if host.office is office), effects)
            return effects

        return watched

    def watch_port(carry):
        def watched(self, sender, *rest):
            watch.leaves(sender, rest[-1], world.hosts[sender].writer.durable_records)
            return carry(self, sender, *rest)

        return watched

    monkeypatch.setattr(host, "deliver_input", watch_give(host.deliver_input))
    monkeypatch.setattr(InProcessLinks, "broadcast", watch_port(InProcessLinks.broadcast))
    monkeypatch.setattr(InProcessLinks, "send", watch_port(InProcessLinks.send))
    world.run()

    assert len(watch.seen) > 50, "the check must have had something to check"


def test_the_check_above_sees_a_host_that_speaks_too_early(monkeypatch):
    """The planted fault: a host that does not wait for its disk."""
    monkeypatch.setattr(AsyncOfficeHost, "_emit_when_durable", AsyncOfficeHost._emit)
    with pytest.raises(AssertionError, match=r"AppendAccepted|AppendEntries|Relay"):
        test_nothing_leaves_before_the_records_above_it_are_durable(RaftSettings(), monkeypatch)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@BOTH
def test_a_crash_loses_what_was_not_synced_and_nothing_that_was_said(settings):
    faults = tuple(fault("crash", Crash((X[n % 4],)), 3 + n * 1.1, 0.7, f"c{n}") for n in range(8))
    played = live(settings, rate=6, disk_us=150_000, faults=faults)

    assert sum(event.unsynced for _, event in seen(played, OfficeStopped)) > 0
    assert max(event.height for _, event in seen(played, OfficeStarted) if event.again) > 0, "the ledger was on disk"
    assert len(heads(played)) == 1
    for office in X:
        assert executed_at(played, office) == asked(played), "no request is lost, none takes effect twice"


@pytest.mark.slow
def test_a_partition_also_takes_the_messages_under_way():
    played = live(rate=4, delay_ms=400, faults=(fault("partition", Partition(((X[3],), X[:3])), 8, 0.2),))
    lost = seen(played, Lost)

    assert lost, "with 400 ms of delay something was under way"
    assert {(now, event.why) for now, event in lost} == {(8 * SECOND, "partition")}
    assert all(X[3] in {event.sender, event.receiver} for _, event in lost)
    assert len(heads(played)) == 1


@pytest.mark.slow
@BOTH
def test_a_paused_office_goes_on_with_its_memory_and_what_waited(settings):
    played = live(settings, rate=2, faults=(fault("pause", Pause((X[2],)), 5, 6),))
    inside = [now for now, event in seen(played, BlockCommitted) if event.office == X[2] and 5 < now / SECOND < 11]

    assert seen(played, OfficeResumed)[0][1].waiting > 0
    assert inside == []
    assert seen(played, OfficeStopped) == []
    assert executed_at(played, X[2]) == asked(played)


@pytest.mark.slow
def test_a_crash_while_paused_with_the_disk_at_work_leaves_no_request_undecided():
    faults = [
        wrong
        for number in range(4)
        for wrong in (
            fault("pause", Pause((X[1],)), 3 + 3 * number, 1.5, f"p{number}"),
            fault("crash", Crash((X[1],)), 3.5 + 3 * number, 0.3, f"c{number}"),
        )
    ]
    played = live(rate=6, disk_us=150_000, faults=tuple(faults))

    assert executed_at(played, X[1]) == asked(played)
    assert len(heads(played)) == 1


@pytest.mark.sampled(4)
@pytest.mark.parametrize("at_look", [0, 1, 7, 60])
def test_an_interrupted_run_keeps_what_it_has_marked_so_and_leaves_nothing_running(at_look):
    """It is cancelled where an interrupt cancels it, at the one place where it waits."""
    looks = []

    def interrupt(_now):
        looks.append(asyncio.all_tasks())
        if len(looks) == at_look + 1:
            for task in looks[-1]:
                task.cancel()

    played = live(progress=interrupt)

    assert seen(played, RunEnded)[0][1].why == "interrupted"
    assert len(seen(played, LedgerShown)) == len(X)
    assert len(looks) == at_look + 1, "nothing happened afterwards"
    assert all(host.office is None for host in played.hosts.values())


def test_a_bug_of_ours_ends_the_run_loudly(monkeypatch):
    def broken(_self, _now, *_message):
        raise ZeroDivisionError

    monkeypatch.setattr(InProcessWorld, "_deliver", broken)
    with pytest.raises(ZeroDivisionError):
        live()


@pytest.mark.slow
def test_the_disk_holds_the_blocks_of_its_office():
    played = live()
    for office in played.hosts.values():
        assert sum(isinstance(record, BlockRecord) for record in office.writer.durable_records) > 5
