"""Our offices for `bench_throughput`: in one process, or one process each over a broker.

Rows without disk or signatures use stand-ins defined here. The product has no such mode.
"""

import asyncio
import os
import signal
import sys
import tempfile
import traceback
from collections import deque
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from datetime import date
from itertools import count
from pathlib import Path
from unittest.mock import patch

from ipchain.consensus.catalogue import core_factory
from ipchain.consensus.core import Commit, CoreContext, Observe
from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.foundation.names import MILLISECOND, SECOND, PartyId, RightId
from ipchain.foundation.random_streams import RandomStream
from ipchain.foundation.trace import EntryExecuted
from ipchain.identity.roster import Member, Membership, Roster
from ipchain.ledger.block import Batch
from ipchain.ledger.transaction import SignedTransaction, Transaction, sign
from ipchain.node import node as inside
from ipchain.node.broker.server import running_broker
from ipchain.node.clock import RunClock
from ipchain.node.config import NodeConfig
from ipchain.node.control_client import connect
from ipchain.node.control_messages import Happened, unpacked
from ipchain.node.host import AsyncOfficeHost, Submitted
from ipchain.node.keys.confidential import create_run_ciphers
from ipchain.node.log import Log
from ipchain.node.mqtt.connection import BrokerLogin
from ipchain.node.record_writer import StoreWriter
from ipchain.node.start import configure_process, run_node
from ipchain.node.storage.opening import create_store, open_store
from ipchain.node.wire.members import Consortium, EpochMembers
from ipchain.office.office import Office
from ipchain.office.recovery.record_chain import StoreIdentity
from ipchain.rights.actions import Register, encode_action
from ipchain.scenario.driver.office_setup import build_office_configs, build_signers_and_verifier, build_start_config
from ipchain.simulator.generated_scenarios import build_uniform_network, generate_scenario
from tests.bench.closed_loop import ClosedLoop

NETWORK = "bench"
OFFICES = ("QM", "QN", "QP", "QR", "QS")
"""Invented ones; the first leads."""

_DAY = date.fromordinal(740_000)
COMMAND_BYTES = 300
PATIENCE_S = 60
MEMORY_INTERVAL_US = 2 * MILLISECOND
BROKER_INTERVAL_US = 10 * MILLISECOND
"""Between two blocks of one leader: what comes meanwhile goes into one. Raft over a broker needs none: what comes at
one moment goes into one block, and becomes durable at once."""

HEARTBEAT_US = 100 * MILLISECOND
ELECTION_US = (1 * SECOND, 2 * SECOND)
"""As etcd has them when it is told nothing, so that the times after a leader's death can be compared."""


def settings_of(model, first, interval_us):
    """The protocol's settings."""
    if model == "raft":
        return RaftSettings(
            heartbeat_interval_us=HEARTBEAT_US,
            election_timeout_us=ELECTION_US,
            block_interval_us=0 if interval_us == BROKER_INTERVAL_US else interval_us,
            first_leader=first,
        )
    return PbftSettings(block_interval_us=interval_us, first_leader=first)


def scenario_of(model, size, interval_us):
    """So many invented offices that never end by themselves."""
    offices = OFFICES[:size]
    return generate_scenario(
        settings_of(model, offices[0], interval_us),
        offices,
        build_uniform_network(0),
        seed=1,
        duration_us=3600 * SECOND,
        name="bench",
    )


class Unsigned:
    """Signs with zeros and accepts every signature."""

    def __init__(self, office=None):
        self.office = office

    def sign(self, _purpose, _statement):
        return bytes(64)

    def verify(self, _office, _purpose, _statement, _signature):
        return True

    def forged(self, _purpose, _statement, _offices, _signatures):
        return ()

    def about(self, _height):
        return self


class NullWriter:
    """A record writer that acknowledges at once and stores nothing."""

    def __init__(self, *_store):
        pass

    def write(self, _records, kept):
        kept(None)


def hands(scenario, *, signed):
    """Everybody's signer, and the verifier."""
    if signed:
        return build_signers_and_verifier(scenario, "ed25519")
    return {office.code: Unsigned(office.code) for office in scenario.offices}, Unsigned()


def filing(name, words=""):
    """What is filed: a trade mark."""
    return Register(RightId(name), "trade-mark", PartyId("applicant"), words, (), (), "", (), RightId(""))


def padding():
    """So many words that an entry has its 300 bytes."""
    name, office = _name(10**8), OFFICES[0]
    for length in range(COMMAND_BYTES):
        verb, payload = encode_action(filing(name, "x" * length))
        if len(sign(Transaction(office, 10**4, 740_000, name, verb, payload), Unsigned()).body) >= COMMAND_BYTES:
            return "x" * length
    raise AssertionError("an entry without words is longer than a command")


def _name(number):
    return f"m{number:09d}"


async def closed(window, seconds, submit):
    """Measure on this loop."""
    over = asyncio.get_running_loop().create_future()
    loop = ClosedLoop(window, seconds, submit, lambda: over.done() or over.set_result(None))
    loop.begin()
    async with asyncio.timeout(PATIENCE_S):
        await over
    return loop.measured


# ---- in one process -----------------------------------------------------------------------------


class DirectPort:
    """Hands messages to the other offices of this process, without delay."""

    def __init__(self, me, hosts):
        self._me = me
        self._hosts = hosts
        self.heard = deque()

    def send(self, to, message):
        host, port = self._hosts[to]
        port.heard.append((self._me, message))
        host.wake()

    def broadcast(self, message):
        for office in self._hosts:
            if office != self._me:
                self.send(office, message)

    def take_message(self):
        return self.heard.popleft() if self.heard else None


class BareOffice:
    """A consensus core with nothing around it but a queue: no register, no signatures, no mempool of others.

    That is what PySyncObj is. For the host it is an office; decisions come out among its events, in their order.
    """

    def __init__(self, me, scenario):
        members = Membership(tuple(Member(office.code) for office in scenario.offices))
        self._me = me
        self._ready = deque()
        self._blocks = []
        self._core = core_factory(scenario.consensus.settings)(
            CoreContext(me, Roster(members), self, self, Unsigned(me), Unsigned(), RandomStream(1, f"bench:{me}"), ())
        )

    def start(self, now):
        return _shown(self._core.start(now), self)

    def receive(self, now, sender, message):
        return _shown(self._core.receive(now, sender, message), self)

    def timeout(self, now, timer):
        return _shown(self._core.timeout(now, timer), self)

    def submit(self, now, _day, _reference, command):
        self._ready.append(command)
        return _shown(self._core.request(now), self)

    def enter(self, decided):
        self._blocks.append((decided.batch, decided.proof))

    # consensus.core.Pending and History

    def next_batch(self, now, limit):
        ready = self._ready
        if not ready:
            return None
        return Batch(self._me, now, tuple(ready.popleft() for _ in range(min(limit, len(ready)))))

    def hand_out(self, batch):
        pass

    def take_back(self):
        pass

    def oldest_since(self):
        return None

    def acceptable(self, _batch, _height):
        return True

    @property
    def height(self):
        return len(self._blocks)

    def decision(self, height):
        return self._blocks[height - 1]


def _shown(effects, office):
    if Commit not in map(type, effects):
        return effects
    shown = []
    for effect in effects:
        if type(effect) is Commit:
            office.enter(effect)
            effect = Observe(effect)  # noqa: PLW2901 - in its place
        shown.append(effect)
    return shown


class InOneProcess:
    """Offices on one loop; their client sits at the first, which leads."""

    def __init__(self, runner, hosts, first, *, bare):
        self._runner = runner
        self._host = hosts[first][0]
        self._bare = bare
        self._waiting = {}
        self._numbers = count(1)
        self._words = padding()

    pids = ()

    def committed(self, _now, event):
        """An event of the first office."""
        if type(event) is Commit:
            for entry in event.batch.entries:
                self._waiting.pop(entry.body[:10])()
        elif type(event) is EntryExecuted:
            assert event.outcome == "committed", event
            self._waiting.pop(event.reference)()

    def drive(self, window, seconds):
        return self._runner.run(closed(window, seconds, self._submit))

    def _submit(self, told):
        name = _name(next(self._numbers))
        if self._bare:
            key = name.encode()
            request = SignedTransaction(key + bytes(COMMAND_BYTES - len(key)), bytes(64))
        else:
            key, request = name, filing(name, self._words)
        self._waiting[key] = told
        self._host.submit(Submitted(740_000, name, request), _nothing)


def _nothing(_now):
    pass


@contextmanager
def in_one_process(model, size, *, bare=False, durable=False, signed=False):
    """So many offices, each with the host of a real one."""
    scenario = scenario_of(model, size, MEMORY_INTERVAL_US)
    signers, verifier = hands(scenario, signed=signed)
    furnished = build_office_configs(scenario, signers, verifier, None)
    first = scenario.offices[0].code
    with ExitStack() as ends:
        folder = Path(ends.enter_context(tempfile.TemporaryDirectory(prefix="bench-offices-")))
        runner = ends.enter_context(asyncio.Runner())
        hosts = {}
        system = None

        def leave(now, event):
            system.committed(now, event)

        def failed(error):
            raise error

        async def begin():
            clock = RunClock.starting_now()
            for code in furnished:
                office = BareOffice(code, scenario) if bare else Office(build_start_config(furnished[code], 1, 1, ()))
                writer = ends.enter_context(_store(folder / code, code)) if durable else NullWriter()
                port = DirectPort(code, hosts)
                says = leave if code == first else _unheard
                hosts[code] = AsyncOfficeHost(office, port, writer, clock, leave=says, failed=failed), port

        runner.run(begin())
        system = InOneProcess(runner, hosts, first, bare=bare)

        async def start():
            for host, _ in hosts.values():
                host.start()

        runner.run(start())
        yield system
        for host, _ in hosts.values():
            host.stop()


def _unheard(_now, _event):
    pass


@contextmanager
def _store(folder, office):
    identity = StoreIdentity(NETWORK, office, b"the key of a benchmark")
    thread = ThreadPoolExecutor(1)

    def opened():
        create_store(folder, identity)
        return open_store(folder, identity).store

    store = thread.submit(opened).result()
    try:
        yield StoreWriter(store, thread)
    finally:
        thread.submit(store.close).result()
        thread.shutdown()


# ---- one process each, over a broker ------------------------------------------------------------


class OverBroker:
    """Offices as processes. The client uses the control socket of the first, which leads."""

    def __init__(self, folder, pids, broker_pid):
        self._folder = folder
        self._children = pids
        self._broker_pid = broker_pid
        self._numbers = count(1)
        self._words = padding()

    @property
    def pids(self):
        return (*self._children.values(), self._broker_pid)

    def drive(self, window, seconds):
        return asyncio.run(self._drive(window, seconds))

    async def _drive(self, window, seconds):
        waiting, asked = {}, set()

        def told(word):
            if type(word) is Happened:
                event = unpacked(word.event)
                if type(event) is EntryExecuted:
                    assert event.outcome == "committed", event
                    waiting.pop(event.reference)()

        first = next(iter(self._children))
        async with connect(self._folder / first, told) as office:
            await office.follow()

            def submit(answered):
                name = _name(next(self._numbers))
                waiting[name] = answered
                task = asyncio.get_running_loop().create_task(office.hand_in(_DAY, name, filing(name, self._words)))
                asked.add(task)
                task.add_done_callback(asked.discard)

            return await closed(window, seconds, submit)

    async def until_ready(self):
        """The offices hear one another, began together, and know that the first leads."""
        clock = RunClock.starting_now()
        async with asyncio.timeout(PATIENCE_S):
            for office in self._children:
                async with connect(self._folder / office, patience_s=PATIENCE_S) as window:
                    while not (await window.standing()).hears:  # noqa: ASYNC110 - asked of another process
                        await asyncio.sleep(0.01)
            for office in reversed(self._children):
                async with connect(self._folder / office) as window:
                    await window.begin(clock)
            for office in self._children:
                async with connect(self._folder / office) as window:
                    while (await window.standing()).leader is None:  # noqa: ASYNC110
                        await asyncio.sleep(0.01)

    def seconds_without_leader(self):
        """Kill the one that leads; until something that was filed elsewhere right then is entered."""
        return asyncio.run(self._without_leader())

    async def _without_leader(self):
        first, second, *_ = self._children
        over = asyncio.get_running_loop().create_future()
        name = _name(next(self._numbers))

        def told(word):
            if type(word) is Happened:
                event = unpacked(word.event)
                if type(event) is EntryExecuted and event.reference == name:
                    over.set_result(asyncio.get_running_loop().time())

        async with connect(self._folder / second, told) as office, asyncio.timeout(PATIENCE_S):
            await office.follow()
            leader = (await office.standing()).leader
            assert leader == first, f"{leader} leads instead of {first}"
            begun = asyncio.get_running_loop().time()
            kill(self._children.pop(first))
            await office.hand_in(_DAY, name, filing(name, self._words))
            return await over - begun


def kill(pid):
    """End a child as a power cut would."""
    os.kill(pid, signal.SIGKILL)
    os.waitpid(pid, 0)


@contextmanager
def over_broker(model, size, *, durable=True, signed=True):
    """So many offices, each the program that `ipchain node` runs, and a broker that asks for no certificates."""
    scenario = scenario_of(model, size, BROKER_INTERVAL_US)
    signers, verifier = hands(scenario, signed=signed)
    members = Membership(tuple(Member(office.code) for office in scenario.offices))
    consortium = Consortium(NETWORK, model, 1, {1: EpochMembers(members, verifier)})
    with ExitStack() as ends:
        folder = Path(ends.enter_context(tempfile.TemporaryDirectory(prefix="bench-offices-")))
        broker = ends.enter_context(running_broker(folder / "broker", NETWORK, members.offices))
        pids = {}
        ciphers = create_run_ciphers(NETWORK, members.offices)

        def end():
            for pid in pids.values():
                kill(pid)

        ends.callback(end)
        for office in members.offices:
            config = NodeConfig(
                consortium=consortium,
                scenario=scenario,
                signer=signers[office],
                verifier=verifier,
                folder=folder / office,
                broker=BrokerLogin(broker.address),
                cipher=ciphers[office],
                waits_for_begin=True,
            )
            pids[office] = _forked(config, folder / f"{office}.log", durable=durable)
        system = OverBroker(folder, pids, broker._process.pid)
        asyncio.run(system.until_ready())
        yield system


def _forked(config, log, *, durable):
    pid = os.fork()
    if pid:
        return pid
    code = 1
    try:
        with ExitStack() as ends:
            if not durable:
                ends.enter_context(patch.object(inside, "StoreWriter", NullWriter))
            said = ends.enter_context(log.open("w"))
            ends.enter_context(configure_process())
            identity = StoreIdentity(NETWORK, config.me, b"the key of a benchmark")
            asyncio.run(run_node(config, identity, Log(config.me, said.write), lambda _: None, is_new=True))
            code = 0
    except BaseException:  # noqa: BLE001 - the process ends with it
        traceback.print_exc()
        sys.stderr.flush()
    finally:
        os._exit(code)
