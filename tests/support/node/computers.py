"""Two ways to run nodes from their folders: as processes over Mosquitto, and as tasks in virtual time.

Both run the whole node: store, wire, port, recovery and control socket. Virtual time replaces only what is outside
ipchain: clocks, random sources, threads, the MQTT client with its broker, and Ed25519, for which a hash stands in.
"""

import asyncio
import os
import signal
import subprocess
import sys
import time
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from contextvars import ContextVar
from hashlib import blake2b
from pathlib import Path
from random import Random
from unittest.mock import patch

from aiomqtt import MqttError
from nacl.exceptions import BadSignatureError

from ipchain.errors import ComputerError
from ipchain.node.broker.address import parse_broker_address
from ipchain.node.clock import RunClock
from ipchain.node.config import NodeConfig
from ipchain.node.first_store import create_first_store
from ipchain.node.keys import open_cipher, open_signer
from ipchain.node.keys.event_keys import load_event_keys
from ipchain.node.log import Log
from ipchain.node.mqtt.connection import BrokerLogin
from ipchain.node.start import run_node
from ipchain.node.storage.reserve import ReserveLimits
from ipchain.node.wire.opener import FrameOpener
from ipchain.node.wire.reasons import WireError
from ipchain.simulator.live.in_process.event_loop import RunTimeLoop
from tests.support.node.forked_command import Forked
from tests.support.node.signed_votes import SignedVotes


class RealProcess:
    """`ipchain node` in a forked process."""

    def __init__(self, broker, _consortium, office, home, *, new):
        words = ["node", office, "--consortium", home.parent / "consortium.yaml", "--folder", home, "--test-keys"]
        words += ["--broker", broker.address, "--credentials", broker.tls_for(office).folder]
        if new:
            words.append("--new")
        with (home / "log").open("ab") as log:
            self._process = Forked(*words, stdout=log, stderr=log)

    @property
    def runs(self):
        return self._process.poll() is None

    async def kill(self):
        self._process.kill()
        while self.runs:  # noqa: ASYNC110 - a process has no event
            await asyncio.sleep(0.01)

    @contextmanager
    def suspended(self):
        os.kill(self._process.pid, signal.SIGSTOP)
        while not _is_stopped(self._process.pid):  # a write may be under way
            time.sleep(0.001)
        yield
        os.kill(self._process.pid, signal.SIGCONT)


def _is_stopped(pid):
    """Return True once every thread of the process has stopped or ended."""
    if sys.platform != "linux":
        result = subprocess.run(["ps", "-o", "stat=", "-p", str(pid)], capture_output=True, text=True, check=False)
        return result.stdout.strip()[:1] in {"T", "Z", ""}
    states = set()
    for stat in Path(f"/proc/{pid}/task").glob("*/stat"):
        with suppress(OSError):
            states.add(stat.read_text().rpartition(")")[2].split()[0])
    return states <= {"T", "Z"}


_CURRENT = ContextVar("process")


class VirtualProcess:
    """A node as a task of the running loop. Use it inside `virtual_time`."""

    def __init__(self, consortium, office, home, *, new):
        self.office, self._node = office, None
        self._is_killed = self.is_cut_off = self.is_deaf = False
        self._task = asyncio.create_task(self._run(consortium, home, new))

    async def _run(self, file, home, new):
        _CURRENT.set(self)
        me, keys = self.office, home / "keys"
        signer = open_signer(keys, file, me, None, test_keys=True)
        config = NodeConfig(
            file.build_wire_consortium(), file.scenario, signer, file.build_verifier(), home / "data",
            BrokerLogin(parse_broker_address("mqtt://127.0.0.1:1")), open_cipher(keys, file, me, None, test_keys=True),
            keys=load_event_keys(keys, file, me, signer, None, test_keys=True),
            store_replaced_at_height=file.find_store_height(me),
        )  # fmt: skip
        identity = file.build_store_identity(me)
        if new:
            create_first_store(keys, config.folder, identity)
        with (home / "log").open("a", buffering=1) as log:
            await run_node(config, identity, Log(me, log.write), self._opened)

    def _opened(self, node):
        self._node = node
        if self._is_killed:
            node.fail(Killed())

    @property
    def runs(self):
        return not self._task.done()

    async def kill(self):
        """Nothing more is written or sent."""
        self._is_killed = self.is_cut_off = True
        if self._node is not None:
            self._node.fail(Killed())
        await asyncio.wait([self._task])
        if not isinstance(self._task.exception(), Killed | ComputerError):
            self._task.result()

    @contextmanager
    def suspended(self):
        """Harder than SIGSTOP: the node cannot reach the broker, but goes on acknowledging requests."""
        self.is_cut_off = True
        yield
        self.is_cut_off = False

    @contextmanager
    def deaf(self):
        """The node sends, but receives nothing."""
        self.is_deaf = True
        yield
        self.is_deaf = False


class Killed(Exception):
    """Ends a virtual process."""


class _Client:
    """An MQTT connection. If `exclusive`, it replaces the office's earlier one, as under Mosquitto with TLS."""

    def __init__(self, clients, delay_s, exclusive, arrived, will):
        self._clients, self._delay_s, self._exclusive = clients, delay_s, exclusive
        self._arrived, self._will = arrived, will
        self._process = _CURRENT.get()
        self._topics = set()
        self._lost = asyncio.Event()
        self._busy_until = 0

    async def __aenter__(self):
        await asyncio.sleep(6 * self._delay_s)
        if self._process.is_cut_off:
            raise MqttError("no route")
        for other in list(self._clients):
            if self._exclusive and other._process.office == self._process.office:
                await other.__aexit__()
        self._clients.append(self)
        return self

    async def __aexit__(self, *_):
        if not self._lost.is_set():
            self._lost.set()
            self._clients.remove(self)
            self._forward(*self._will)

    async def subscribe(self, topics):
        self._topics |= {topics} if isinstance(topics, str) else {topic for topic, _ in topics}

    async def unsubscribe(self, topic):
        self._topics.remove(topic)

    async def publish(self, topic, payload, **_):
        if not (self._lost.is_set() or self._process.is_cut_off):
            self._forward(topic, payload)

    @property
    async def messages(self):
        await self._lost.wait()
        raise MqttError("disconnected")
        yield

    def _forward(self, topic, payload):
        loop, filters = asyncio.get_running_loop(), (topic, topic.rpartition("/")[0] + "/+")
        self._busy_until = max(self._busy_until + 1e-6, loop.time() + self._delay_s)
        for client in self._clients:
            if not client._topics.isdisjoint(filters):
                loop.call_at(self._busy_until + client._delay_s, client._deliver, topic, payload)

    def _deliver(self, topic, payload):
        if not (self._lost.is_set() or self._process.is_cut_off or self._process.is_deaf):
            self._arrived(topic, payload, False)


class _Inline(ThreadPoolExecutor):
    def submit(self, call, /, *arguments):
        future = Future()
        try:
            future.set_result(call(*arguments))
        except Exception as error:  # noqa: BLE001 - as an executor does
            future.set_exception(error)
        return future


class _HashKey:
    def __init__(self, key):
        self._key = key

    def sign(self, message):
        return blake2b(message, key=self._key).digest()

    def verify(self, message, signature):
        if signature != self.sign(message):
            raise BadSignatureError


@contextmanager
def virtual_time(seed):
    """Yields a loop that skips all waiting, and the votes that offices accept from each other, by epoch."""
    random, clients, votes = Random(f"computers:{seed}"), [], {}
    loop = RunTimeLoop(skipping=True, free_work=True)
    exclusive, longest_s = random.random() < 0.7, random.choice([0.001, 0.01, 0.05])
    began_ns, open_frame = 1_780_000_000 * 10**9, FrameOpener.open

    def client_of(_login, arrived, will):
        return _Client(clients, random.uniform(0, longest_s), exclusive, arrived, will)

    def watched(opener, sender, frame, now_us):
        opened, receiver = open_frame(opener, sender, frame, now_us), opener._receiver
        if not isinstance(opened, WireError):
            # Blocks of authority rotation outlast a renewal of keys, so a turn counts across epochs.
            epoch = 0 if receiver.consortium.protocol == "authority" else receiver.consortium.epoch
            votes.setdefault(epoch, SignedVotes()).on_frame(sender, receiver.me, frame)
        return opened

    async def no_probe(*_):
        pass

    replacements = {
        "time.monotonic": loop.time,
        "time.monotonic_ns": loop.now_ns,
        "time.time_ns": lambda: began_ns + loop.now_ns(),
        "ipchain.node.clock.RunClock.since_1970": lambda: RunClock(-began_ns, reading=loop.now_ns),
        "ipchain.node.instances.randombytes": random.randbytes,
        "ipchain.node.keys.key_store.randombytes": random.randbytes,
        "ipchain.node.mqtt.port.Random": lambda: random,
        "ipchain.node.mqtt.port.create_mqtt_client": client_of,
        "ipchain.node.mqtt.port.probe": lambda *_: 0,
        "ipchain.node.start._probe_broker": no_probe,
        "ipchain.node.start.ThreadPoolExecutor": _Inline,
        "ipchain.node.storage.opening.ReserveLimits": lambda: ReserveLimits(4096, 4096, 30),
        "ipchain.node.wire.opener.FrameOpener.open": watched,
        "ipchain.identity.keys.crypto_sign": lambda message, secret: _HashKey(secret[32:]).sign(message),
        "ipchain.identity.keys.VerifyKey": _HashKey,
    }
    loop.set_default_executor(_Inline())
    with ExitStack() as stack:
        stack.callback(loop.close)
        for name, replacement in replacements.items():
            stack.enter_context(patch(name, replacement))
        yield loop, votes
