"""Upgrade a running network from the previous release to this checkout, while clients file through its gateways.

    python -m tests.campaigns.rolling_upgrade [--old COMMIT_OR_FOLDER] [--models raft pbft] [--filings 40] [--back]

The old release creates the network on loopback. Each office and then its gateway is restarted in the order of
docs/operate/upgrade.md; with --back, all return to the old release afterwards. One client for each gateway files
throughout, and retries with the same key. After every restart, `--filings` more must be acknowledged, and every new
gateway must show the version that each office really runs. At the end every acknowledged filing must be on every copy
exactly once, and all copies must be equal.

Without --back, the members then vote for the installed edition of the law, and every office is killed and started once
more. From the vote on, the clients wait for no commit, and each one's filings must be executed in order.
"""

import argparse
import asyncio
import json
import os
import runpy
import signal
import subprocess
import sys
import tempfile
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager, suppress
from http.client import HTTPConnection, HTTPException
from itertools import count
from pathlib import Path
from typing import NamedTuple

from ipchain.node.broker.held_port import ReservedPort
from ipchain.node.control_client import connect
from ipchain.node.keys import make_keys
from ipchain.rights.office_law.clauses import EDITIONS
from ipchain.version import VERSION
from tests.support.node.gateway_harness import BEARER, TOKEN, Endpoint, mark_named
from tests.support.node.node_network import PATIENCE_S
from tests.support.paths import ROOT

LAST_RELEASE = "b37da4834"


class Outcome(NamedTuple):
    """The first response for each key, the blocks of each office at the end, and the number of retries.

    `ordered_keys` are those that were first sent after the new edition came into force.
    """

    acknowledged: dict
    ledgers: dict
    retries: int
    ordered_keys: set


def extract_commit(commit, folder):
    """Write the package and its data, as of this commit, into the folder."""
    command = ("git", "archive", commit, "ipchain", "nodes", "scenarios")
    folder.mkdir(exist_ok=True)
    subprocess.run(("tar", "-x", "-C", folder), input=subprocess.check_output(command, cwd=ROOT), check=True)
    return folder


def read_version(checkout):
    return runpy.run_path(checkout / "ipchain/version.py")["VERSION"]


def wait_for(condition, what):
    deadline = time.monotonic() + 4 * PATIENCE_S  # up to eight processes start at once
    while not condition():
        assert time.monotonic() < deadline, f"timed out waiting for {what}"
        time.sleep(0.1)


class Gateway(Endpoint):
    def __init__(self, port):
        self.port = port

    def connection(self):
        return closing(HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE_S))

    def fetch_status(self):
        """Return the status; empty while the gateway or its office is down."""
        with suppress(OSError, HTTPException):
            response = self.get("/status", BEARER)
            if response.status == 200:
                return response.json
        return {}

    def fetch_blocks(self, height):
        blocks = []
        while len(blocks) < height:
            blocks += self.get(f"/blocks?from={len(blocks) + 1}", {"Prefer": "wait=5"}).json["items"]
        return blocks[:height]


class MixedNetwork:
    """Offices and gateways on loopback, each from the checkout that it was last started with."""

    def __init__(self, folder, broker_port, gateways, *, is_encrypted=False):
        self.key_option = "--passphrase-file passphrase" if is_encrypted else "--test-keys"
        self.folder = folder
        self.broker_port = broker_port
        self.gateways = gateways
        self.processes = {}
        self.checkouts = {}

    def spawn(self, name, checkout, command):
        environment = {**os.environ, "PYTHONPATH": str(checkout)}
        words = (sys.executable, "-P", "-m", "ipchain", *command.split())
        with (self.folder / f"{name}.log").open("ab") as log:
            return subprocess.Popen(words, cwd=self.folder, env=environment, stdout=log, stderr=log)

    def restart(self, name, checkout, command):
        if name in self.processes:
            self.processes[name].terminate()
            self.processes[name].wait(PATIENCE_S)
        self.processes[name] = self.spawn(name, checkout, command)
        self.checkouts[name] = checkout

    def restart_office(self, office, checkout, port=None):
        broker = f"127.0.0.1:{port or self.broker_port}"
        options = f"--consortium network/consortium.yaml --broker {broker} {self.key_option}"
        self.restart(office, checkout, f"node {office} {options} {'' if office in self.processes else '--new'}")

    def restart_gateway(self, office, checkout):
        port = self.gateways[office].port
        self.restart(f"gateway-{office}", checkout, f"gateway {office} --port {port} --token-file token")

    def make_keys(self, office):
        """Create the keys in the office's folder, and return the path of its card."""
        keys = f"network/offices/{office}/keys"
        if self.key_option == "--test-keys":
            make_keys(self.folder / keys, "upgrade", office, None)
        else:
            command = f"node keygen {office} --network upgrade --keys {keys} {self.key_option}"
            assert self.spawn("command", ROOT, command).wait() == 0
        return f"{keys}/public-keys.yaml"

    def fetch_law(self, office):
        async def ask():
            async with connect(self.folder / "network/offices" / office / "data", patience_s=PATIENCE_S) as client:
                return (await client.law()).law

        return asyncio.run(ask())

    def adopt_installed_law(self):
        proposer, *voters = self.gateways
        assert self.fetch_law(proposer) != EDITIONS[-1]
        self.run_until_success(f"node law {proposer} --propose")
        for voter in voters:
            self.run_until_success(f"node law {voter} --vote yes")
        wait_for(lambda: set(map(self.fetch_law, self.gateways)) == {EDITIONS[-1]}, "the new edition")

    def run_until_success(self, command):
        """An office may not have the proposal, or the editions of its peers, yet."""
        wait_for(lambda: self.spawn("command", ROOT, command).wait() == 0, command)

    def is_healthy(self):
        return all(gateway.fetch_status().get("ailment") == "" for gateway in self.gateways.values())

    def shows_true_versions(self):
        """Return whether each new gateway shows the version of every office."""
        versions = {office: read_version(self.checkouts[office]) for office in self.gateways}
        for office, gateway in self.gateways.items():
            if self.checkouts[f"gateway-{office}"] != ROOT:
                continue
            status = gateway.fetch_status()
            member_versions = {member["office"]: member["version"] for member in status.get("members", ())}
            if member_versions != versions:
                return False
            if (status["version"], status["gateway_version"]) != (versions[office], VERSION):
                return False
        return True


@contextmanager
def start_old_network(folder, old, model, settings="", offices=(), *, up_options="", is_encrypted=False):
    if not offices:
        offices = ("AU", "EM", "RU") if model in {"raft", "hub"} else ("AU", "EM", "JP", "RU")
    consensus = f"{{model: {model}, {settings}}}" if settings else model
    scenario = f"ipchain: 1\ntitle: Upgrade\nduration: 1 min\noffices: [{', '.join(offices)}]\nconsensus: {consensus}\n"
    (folder / "upgrade.ipchain.yaml").write_text(scenario)
    for name in ("token", "passphrase"):
        (folder / name).touch(0o600)
        (folder / name).write_text(TOKEN)

    with ExitStack() as ports:
        gateways = {office: Gateway(ports.enter_context(ReservedPort("127.0.0.1")).number) for office in offices}
        broker_port = ports.enter_context(ReservedPort("127.0.0.1")).number
        network = MixedNetwork(folder, broker_port, gateways, is_encrypted=is_encrypted)
        try:
            source = "upgrade.ipchain.yaml"
            if is_encrypted:
                cards = " ".join(map(network.make_keys, offices))
                assert network.spawn("network", old, f"consortium make {source} {cards}").wait() == 0
                source = "--consortium consortium.yaml"
            up = network.spawn("network", old, f"network up {source} --port {broker_port} {up_options}")
            assert up.wait() == 0
            for office in offices:
                network.restart_office(office, old)
                network.restart_gateway(office, old)
            wait_for(network.is_healthy, "the old network")
            yield network
        except BaseException:
            print(*(f"{log.name}:\n{log.read_text()[-1500:]}" for log in folder.glob("*.log")), sep="\n")
            raise
        finally:
            for process in network.processes.values():
                process.kill()
                process.wait()
            network.spawn("network", ROOT, "network down").wait()


def run_upgrade(folder, old, model, filings, *, back=False):
    acknowledged = {}
    retried_keys = []
    ordered_keys = set()
    has_new_law = threading.Event()
    is_over = threading.Event()

    def file_once(gateway, key, wait_s):
        with suppress(OSError, HTTPException):
            response = gateway.file(key, "register", mark_named(key), wait_s)
            if response.status in {200, 202}:
                acknowledged[key] = response.json
                return True
            assert response.status in {429, 503}, response
        retried_keys.append(key)
        return is_over.is_set()

    def file_until_over(office, gateway):
        """Every other filing is acknowledged while it is pending, and never asked for again."""
        for number in count():
            key = f"{office}-{number}"
            wait_s = number % 2 * 5
            if has_new_law.is_set():
                ordered_keys.add(key)
                wait_s = 0
            wait_for(lambda key=key, wait_s=wait_s: file_once(gateway, key, wait_s), key)
            if is_over.wait(0.1):
                return

    def check_network():
        wait_for(network.is_healthy, "healthy offices")
        wait_for(network.shows_true_versions, "the true versions")
        target = len(acknowledged) + filings
        wait_for(lambda: len(acknowledged) >= target, "further filings")

    with start_old_network(folder, old, model) as network, ThreadPoolExecutor(len(network.gateways)) as pool:
        clients = [pool.submit(file_until_over, office, gateway) for office, gateway in network.gateways.items()]
        stages = [(ROOT, (network.restart_office, network.restart_gateway))]
        if back:
            stages.append((old, (network.restart_gateway, network.restart_office)))
        try:
            check_network()
            for checkout, restarts in stages:
                for office in network.gateways:
                    for restart in restarts:
                        restart(office, checkout)
                        check_network()
            if not back:
                network.adopt_installed_law()
                has_new_law.set()
                check_network()
                for office in network.gateways:
                    network.processes[office].kill()
                    network.restart_office(office, ROOT)
                    check_network()
        finally:
            is_over.set()
        for client in clients:
            client.result()
        return Outcome(acknowledged, fetch_final_ledgers(network.gateways), len(retried_keys), ordered_keys)


def fetch_final_ledgers(gateways):
    """Wait until nothing is pending and all offices have the same height, and return the blocks of each."""
    heights = set()

    def has_settled():
        statuses = [gateway.fetch_status() for gateway in gateways.values()]
        heights.clear()
        heights.update(status.get("height") for status in statuses)
        return len(heights) == 1 and all(status.get("waiting") == 0 for status in statuses)

    wait_for(has_settled, "equal heights")
    (height,) = heights
    return {office: gateway.fetch_blocks(height) for office, gateway in gateways.items()}


def find_faults(outcome):
    faults = []
    for office, blocks in outcome.ledgers.items():
        entries = [entry for block in blocks for entry in block["entries"] if entry["state"] == "final"]
        counts = Counter(entry["reference"] for entry in entries)
        by_key = {entry["reference"]: entry for entry in entries}
        for key, response in outcome.acknowledged.items():
            if counts[key] != 1:
                faults.append(f"{key} is on the copy of {office} {counts[key]} times")
            elif response["state"] != "pending" and response != by_key[key]:
                faults.append(f"{key} differs from its acknowledgement on the copy of {office}")
        faults += (f"{key} was overtaken on the copy of {office}" for key in find_overtaken(entries, outcome))
    if len(set(map(json.dumps, outcome.ledgers.values()))) != 1:
        faults.append("the copies differ")
    return faults


def find_overtaken(entries, outcome):
    """Yield the filings that were executed after a later, ordered one of the same client."""
    highest_numbers = Counter()
    for key in (entry["reference"] for entry in entries if entry["act"] == "register"):
        office, number = key.split("-")
        if int(number) < highest_numbers[office]:
            yield key
        elif key in outcome.ordered_keys:
            highest_numbers[office] = int(number)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--old", default=LAST_RELEASE, help="a commit or checkout of the previous release")
    parser.add_argument("--models", nargs="+", default=["raft", "pbft"])
    parser.add_argument("--filings", type=int, default=40)
    parser.add_argument("--back", action="store_true")
    arguments = parser.parse_args()

    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the network is stopped too
    has_faults = False
    with tempfile.TemporaryDirectory() as scratch:
        old = Path(arguments.old).resolve()
        if not old.is_dir():
            old = extract_commit(arguments.old, Path(scratch, "old"))
        for model in arguments.models:
            folder = Path(scratch, model)
            folder.mkdir()
            outcome = run_upgrade(folder, old, model, arguments.filings, back=arguments.back)
            faults = find_faults(outcome)
            totals = f"{len(outcome.acknowledged):,} acknowledged, {outcome.retries:,} retries"
            totals += f", {len(outcome.ordered_keys):,} after the vote"
            print(
                f"{model}: {totals}, {len(outcome.ledgers)} copies, {len(faults)} faults", *faults, sep="\n", flush=True
            )
            has_faults |= bool(faults)
    return has_faults


if __name__ == "__main__":
    sys.exit(main())
