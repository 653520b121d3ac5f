"""The systems beside which `bench_throughput` puts ours: PySyncObj and etcd, each node a process on this computer."""

import asyncio
import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack, contextmanager, suppress
from importlib.util import find_spec
from itertools import count
from pathlib import Path

from tests.bench.closed_loop import Measured
from tests.bench.etcd_client import PUT, STATUS, asked, connected, fields, put
from tests.bench.own_offices import COMMAND_BYTES, PATIENCE_S, closed

KEY_BYTES = 10
VALUE = bytes(COMMAND_BYTES - KEY_BYTES)


def missing_pysyncobj():
    """How to get it, or nothing when it is there."""
    return "" if find_spec("pysyncobj") else "PySyncObj is not installed; pip install --group bench"


def missing_etcd():
    """How to get it, or nothing when it is there."""
    return "" if shutil.which("etcd") else "etcd is not installed; apt-get install etcd-server"


def free_ports(number):
    """Ports that are unused at this moment."""
    with ExitStack() as held:
        sockets = [held.enter_context(socket.socket()) for _ in range(number)]
        for one in sockets:
            one.bind(("127.0.0.1", 0))
        return [one.getsockname()[1] for one in sockets]


@contextmanager
def processes(commands, **streams):
    """These programs, killed at the end."""
    with ExitStack() as ends:
        started = []
        for command in commands:
            one = subprocess.Popen(command, **streams)
            ends.callback(one.communicate)
            ends.callback(one.kill)
            started.append(one)
        yield started


class PySyncObjNodes:
    """Nodes of PySyncObj; their client sits in the process of the one that leads, as it is meant to."""

    def __init__(self, nodes):
        self._leader = nodes[0]
        self.pids = tuple(node.pid for node in nodes)

    def drive(self, window, seconds):
        self._leader.stdin.write(f"{window} {seconds}\n")
        self._leader.stdin.flush()
        return Measured(*json.loads(self._leader.stdout.readline()))


@contextmanager
def pysyncobj(size, how):
    """So many nodes, `default` or `tuned`."""
    addresses = [f"127.0.0.1:{port}" for port in free_ports(size)]
    program = Path(__file__).with_name("pysyncobj_node.py")
    commands = [
        [sys.executable, program, how, "follows" if place else "leads", me, *(one for one in addresses if one != me)]
        for place, me in enumerate(addresses)
    ]
    with processes(commands, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as nodes:
        assert nodes[0].stdout.readline() == "ready\n", "PySyncObj ended before it was ready"
        yield PySyncObjNodes(nodes)


class EtcdNodes:
    """Members of one etcd cluster; their client is connected to the one that leads."""

    def __init__(self, nodes, ports):
        self._nodes = dict(zip(ports, nodes, strict=True))
        self._keys = count(1)

    @property
    def pids(self):
        return tuple(node.pid for node in self._nodes.values())

    def drive(self, window, seconds):
        return asyncio.run(self._drive(window, seconds))

    async def _drive(self, window, seconds):
        client = await connected(await self._leader())

        def submit(told):
            def answered(answer):
                assert answer is not None, "etcd refused a value"
                told()

            client.ask(PUT, put(self._key(), VALUE), answered)

        measured = await closed(window, seconds, submit)
        client.close()
        return measured

    def _key(self):
        return b"m%0*d" % (KEY_BYTES - 1, next(self._keys))

    async def _leader(self):
        """The port of the member that leads, once one does."""
        async with asyncio.timeout(PATIENCE_S):
            while True:
                for port in self._nodes:
                    with suppress(OSError):
                        client = await connected(port)
                        answer = await asked(client, STATUS, b"")
                        client.close()
                        told = fields(answer) if answer else {}
                        if told.get(4) and told[4] == fields(told[1]).get(2):
                            return port
                await asyncio.sleep(0.02)

    def seconds_without_leader(self):
        """Kill the one that leads; until a value that was given to another right then is stored."""
        return asyncio.run(self._without_leader())

    async def _without_leader(self):
        leader = await self._leader()
        client = await connected(next(port for port in self._nodes if port != leader))
        dead = self._nodes.pop(leader)
        begun = time.perf_counter()
        dead.send_signal(signal.SIGKILL)
        # One after the other, not one: what still went to the dead leader is lost, and etcd says so only after 7 s.
        stored = asyncio.Event()
        async with asyncio.timeout(PATIENCE_S):
            while not stored.is_set():
                client.ask(PUT, put(self._key(), VALUE), lambda answer: None if answer is None else stored.set())
                with suppress(TimeoutError):
                    await asyncio.wait_for(stored.wait(), 0.01)
        client.close()
        return time.perf_counter() - begun


@contextmanager
def etcd(size):
    """So many members, with etcd's own defaults: every value is on the disks of most of them before it is answered."""
    ports = free_ports(2 * size)
    clients, peers = ports[:size], ports[size:]
    everybody = ",".join(f"m{place}=http://127.0.0.1:{port}" for place, port in enumerate(peers))
    with tempfile.TemporaryDirectory(prefix="bench-etcd-") as folder, ExitStack() as ends:
        commands = [
            [
                "etcd",
                *("--name", f"m{place}", "--data-dir", f"{folder}/m{place}"),
                *("--initial-cluster", everybody, "--logger", "zap", "--log-level", "fatal"),
                *("--listen-peer-urls", f"http://127.0.0.1:{peer}"),
                *("--initial-advertise-peer-urls", f"http://127.0.0.1:{peer}"),
                *("--listen-client-urls", f"http://127.0.0.1:{client}"),
                *("--advertise-client-urls", f"http://127.0.0.1:{client}"),
            ]
            for place, (client, peer) in enumerate(zip(clients, peers, strict=True))
        ]
        quiet = {name: value for name, value in os.environ.items() if not name.startswith("ETCD_")}
        nodes = ends.enter_context(processes(commands, env=quiet, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
        system = EtcdNodes(nodes, clients)
        asyncio.run(system._leader())
        yield system
