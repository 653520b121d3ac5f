"""Real offices of an invented network: a broker, keys, folders, and one process for each."""

import asyncio
import signal
import time
from contextlib import asynccontextmanager, contextmanager

from ipchain.foundation.names import PartyId, RightId
from ipchain.node.broker.server import running_broker
from ipchain.node.config import NodeConfig
from ipchain.node.control_client import connect
from ipchain.node.keys import build_consortium, make_keys, open_cipher, open_signer, write_consortium
from ipchain.node.log import Log
from ipchain.node.mqtt.connection import BrokerLogin
from ipchain.node.start import run_node
from ipchain.node.storage.errors import StorageStopped
from ipchain.office.recovery.record_chain import StoreIdentity
from ipchain.rights.actions import Register
from ipchain.scenario.data.offices import ALL_INVENTED_CODES
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loader import parse
from ipchain.scenario.loading.stored import load_stored
from tests.support.node.forked_command import Forked

NETWORK = "pacific"
PATIENCE_S = 120
"""For a machine that is five times slower and has other work."""


def scenario_of(offices, model="raft", law="", more=""):
    listed = f"[{', '.join(offices)}]"
    if all(office in ALL_INVENTED_CODES for office in offices):
        listed = "{" + ", ".join(f"{office}: {{name: {office}land, near: EM}}" for office in offices) + "}"
    text = f"""\
ipchain: 1
title: Offices that live
offices: {listed}
consensus: {model}
duration: 10 min
parties:
  aurora: {{name: Aurora Foods (invented), home: {offices[0]}}}
steps:
  - id: first-mark
    register: {{right: aurora-mark, kind: trade-mark, at_office: {offices[0]}, owner: aurora}}
"""
    if law:  # as the consortium file of an earlier release has it
        return load_stored(ScenarioText("live", "live", f"{text}law: {law}\n{more}".encode()))
    scenario, problems = parse(text + more, "live")
    assert scenario is not None, problems
    return scenario


def mark(number, owner="aurora"):
    """A trade mark to be registered; each number is another."""
    return Register(
        right=RightId(f"mark-{number}"), kind="trade-mark", owner=PartyId(owner), words=f"AURORA {number}",
        nice_classes=(30,), ipc=(), number="", documents=(), priority_of=RightId(""),
    )  # fmt: skip


class NodeNetwork:
    """The folder of one network and its processes."""

    def __init__(self, folder, broker, scenario):
        self.folder = folder
        self.broker = broker
        self.offices = sorted(office.code for office in scenario.offices)
        self.processes = {}
        self.lines = {}
        self.tasks = {}
        self.running = {}
        cards = {one: make_keys(folder / "keys" / one, NETWORK, one, None).keys for one in self.offices}
        self.consortium = build_consortium(NETWORK, scenario, cards)
        write_consortium(folder / "consortium.yaml", self.consortium)

    def data(self, office):
        return self.folder / "data" / office

    def start(self, office, *words, environment=None, broker=None):
        """The process of one office, its log in a file of its own."""
        new = () if self.data(office).exists() else ("--new",)
        command = [
            "node", office,
            "--consortium", self.folder / "consortium.yaml",
            "--broker", broker or str(self.broker.address),
            "--data", self.data(office),
            "--keys", self.folder / "keys" / office,
            "--test-keys", *new, *words,
        ]  # fmt: skip
        with (self.folder / f"{office}.log").open("ab") as log:
            process = Forked(*command, stdout=log, stderr=log, env=environment)
        self.processes[office] = process
        return process

    def log(self, office):
        return (self.folder / f"{office}.log").read_text()

    def kill(self, office):
        """Kill the process with SIGKILL."""
        self.processes[office].send_signal(signal.SIGKILL)
        self.processes[office].wait(PATIENCE_S)

    @asynccontextmanager
    async def run_in_process(self, office, *, is_new=None, **config):
        """The office as a task of this process; the log as a list of lines."""
        hand = open_signer(self.folder / "keys" / office, self.consortium, office, None, test_keys=True)
        made = NodeConfig(
            self.consortium.build_wire_consortium(), self.consortium.scenario, hand, self.consortium.build_verifier(),
            self.data(office),
            BrokerLogin(self.broker.address, self.broker.tls_for(office)),
            open_cipher(self.folder / "keys" / office, self.consortium, office, None, test_keys=True),
            store_replaced_at_height=self.consortium.find_store_height(office), **config,
        )  # fmt: skip
        identity = StoreIdentity(NETWORK, office, self.consortium.find_store_key(office))
        lines = self.lines.setdefault(office, [])
        ready = asyncio.get_running_loop().create_future()

        def met(one):
            self.running[office] = one
            if not ready.done():
                ready.set_result(one)

        is_new = not self.data(office).exists() if is_new is None else is_new
        life = asyncio.create_task(run_node(made, identity, Log(office, lines.append), met, is_new=is_new))
        self.tasks[office] = life
        await asyncio.wait((life, ready), return_when=asyncio.FIRST_COMPLETED)
        try:
            yield ready.result() if ready.done() else await life
        finally:
            if ready.done():
                self.running[office].stop()
            try:
                await life
            except StorageStopped:
                # A real process would exit now. This one continues, so it must close the files.
                with (office := ready.result())._thread as thread:
                    thread.submit(office._store.close).result()
                raise

    @asynccontextmanager
    async def client(self, office, told=None):
        async with connect(self.data(office), told, patience_s=PATIENCE_S) as caller:
            yield caller

    def end(self):
        for process in self.processes.values():
            process.kill()
        for process in self.processes.values():
            process.wait(PATIENCE_S)


@contextmanager
def open_network(folder, offices, model="raft", law="", more="", *, secured=False):
    """A network with a running broker and no running office. All processes are killed at the end."""
    with running_broker(folder / "network", NETWORK, offices, secured=secured) as broker:
        made = NodeNetwork(folder, broker, scenario_of(offices, model, law, more))
        try:
            yield made
        finally:
            made.end()


async def until(holds):
    """Poll a condition, with a timeout."""
    latest = time.monotonic() + PATIENCE_S
    while not await holds():
        assert time.monotonic() < latest, "it never came"
        await asyncio.sleep(0.02)
