"""Let two offices that were unknown at founding join real offices in turn, while clients file through their gateways.

    python -m tests.campaigns.joining [--models raft pbft] [--founders 4] [--program nats] [--encrypted]
                                      [--late] [--old [COMMIT_OR_FOLDER]] [--full-member]

Each run founds a network on loopback, and takes the steps of docs/operate/membership.md for PT and then EE. What a
newcomer files before its admission, and a designation of it, must be refused for good. One client for each member's
gateway files throughout. At the end every office restarts, and so replays its blocks to their stored roots. Every
acknowledged filing must then be on every copy exactly once, and all copies must be equal.

--late: the last founder keeps the old file until PT is admitted. It must stop with exit code 4, without that block.
--old: the previous release founds the network. All offices upgrade and adopt the newest law before PT joins.
--full-member: PT then imports a mark, loses its disk (under Raft and PBFT), rotates a key, issues a certificate, and is
expelled and admitted again.
"""

import argparse
import signal
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path

from ipchain.node.broker.held_port import ReservedPort
from ipchain.node.storage.opening import inspect_store
from tests.campaigns.rolling_replacement import (
    DEFAULT_OFFICE_COUNTS,
    Clients,
    replace_disk,
    restart_until_connected,
)
from tests.campaigns.rolling_upgrade import (
    LAST_RELEASE,
    Gateway,
    Outcome,
    extract_commit,
    fetch_final_ledgers,
    find_faults,
    start_old_network,
    wait_for,
)
from tests.support.node.forked_command import run_forked
from tests.support.node.gateway_harness import mark_named
from tests.support.node.node_network import PATIENCE_S
from tests.support.paths import ROOT

MODELS = ("raft", "pbft", "hotstuff", "tendermint", "authority")
FOUNDERS = ("EM", "IT", "LT", "MT")
NEWCOMERS = ("PT", "EE")
"""EE sorts before all others, so it would move their seats if those followed the codes."""

MAX_ATTEMPTS = 60

MARKS = """\
Application number,Mark,Status,Filing date,Registration date,Expiry date,Owner,Nice classes
900071,KELVA,Registered,2024-02-07,2024-08-19,2034-02-07,ann,30
"""


class GrowingNetwork:
    """A `MixedNetwork` with a client at each member, and the operator's steps."""

    def __init__(self, network, stack):
        self.network = network
        self.members = list(network.gateways)
        self.clients = Clients(network.gateways, NEWCOMERS[0])
        self.refused_keys = []
        self._stack = stack
        self._pool = stack.enter_context(ThreadPoolExecutor(len(FOUNDERS) + len(NEWCOMERS)))
        self._tasks = []
        stack.callback(self.stop_clients)

    def start_client(self, office):
        self._tasks.append(self._pool.submit(self.clients.file_until_over, office))
        self.clients.wait_for_filings([office])

    def stop_clients(self):
        self.clients.is_over.set()
        for task in self._tasks:
            task.result()

    def run(self, command, code=0):
        result = run_forked(*command.split(), cwd=self.network.folder, timeout=4 * PATIENCE_S)
        assert code in {None, result.returncode}, result
        return result

    def run_until_success(self, command):
        """An office may not have the motion, or the candidate's height, yet."""
        results = []

        def succeeds():
            assert len(results) < MAX_ATTEMPTS
            results.append(self.run(command, None))
            assert "Traceback" not in results[-1].stderr, results[-1]
            return results[-1].returncode == 0

        try:
            wait_for(succeeds, command)
        except AssertionError as error:
            raise AssertionError(results[-1]) from error
        return results[-1]

    def restart_in_turn(self, offices):
        for office in offices:
            restart_until_connected(self.network, office, ROOT)
            wait_for(lambda office=office: self.network.gateways[office].fetch_status(), f"the status of {office}")

    def add(self, office, options=""):
        """Put the office into the consortium file, and return the path of its card."""
        card = self.network.make_keys(office)
        self.run(f"consortium add network/consortium.yaml {card} --out with-{office}.yaml {options}")
        self.run(f"network up --consortium with-{office}.yaml")
        return card

    def start_candidate(self, office):
        self.network.gateways[office] = Gateway(self._stack.enter_context(ReservedPort("127.0.0.1")).number)
        self.network.restart_office(office, ROOT)
        self.network.restart_gateway(office, ROOT)
        wait_for(lambda: self.network.gateways[office].fetch_status().get("ailment") == "", f"a healthy {office}")

    def file_until_decided(self, office, key, verb, body):
        responses = []

        def is_decided():
            responses.append(self.network.gateways[office].file(key, verb, body))
            return responses[-1].status not in {202, 429, 503}

        wait_for(is_decided, key)
        return responses[-1]

    def check_refusals(self, candidate):
        key = f"early{candidate}-0"
        filing = f"node file {candidate} register right={key} kind=trade-mark owner=ann --reference {key}"
        assert "not admitted" in self.run(filing, 1).stdout
        assert self.network.gateways[candidate].file(key, "register", mark_named(key)).code == (503, "not-admitted")
        self.refused_keys.append(key)
        assert self.designate(candidate).status == 400
        assert "not a member" in self.run(f"node import {candidate} marks.csv", 1).stdout

    def designate(self, office):
        founder = self.members[0]
        body = {"right": f"{founder}-0", "to": [office]}
        return self.file_until_decided(founder, f"designate-{office}", "extend", body)

    def hold_vote(self, motion, voters, options="", number=1):
        proposer, *others = voters
        self.run_until_success(f"node propose {proposer} {motion} {options}")
        for voter in others:
            self.run_until_success(f"node vote {voter} {motion.replace(' ', '-')}-{number} yes")

    def join(self, office, late=None):
        voters = [member for member in self.members if member != late]
        card = self.add(office)
        self.restart_in_turn(voters)
        self.start_candidate(office)
        self.check_refusals(office)
        self.clients.wait_for_filings(self.members)

        self.hold_vote(f"admit {office}", voters, f"--card {card}")
        self.members.append(office)
        wait_for(lambda: self.lists_members(office), f"the admission of {office}")
        if late:
            self.check_late_office(late, office)
        self.start_client(office)
        self.clients.wait_for_filings(self.members)
        assert self.designate(office).status == 200

    def lists_members(self, office):
        members = self.network.gateways[office].fetch_status().get("members", ())
        return {member["office"] for member in members} == set(self.members)

    def check_late_office(self, late, newcomer):
        assert self.network.processes[late].wait(PATIENCE_S) == 4
        assert f"admitted {newcomer}" in (self.network.folder / f"{late}.log").read_text()

        gateway = self.network.gateways[newcomer]
        blocks = gateway.fetch_blocks(gateway.fetch_status()["height"])
        ballot_heights = [block["height"] for block in blocks for entry in block["entries"] if entry["act"] == "vote"]
        _, last_block = inspect_store(self.network.folder / "network/offices" / late / "data")
        assert 0 < last_block.height < ballot_heights[-1]
        self.restart_in_turn([late])

    def upgrade(self):
        """Return the blocks that the old release has committed."""
        gateway = self.network.gateways[self.members[0]]
        old_blocks = gateway.fetch_blocks(gateway.fetch_status()["height"])
        for office in self.members:
            self.restart_in_turn([office])
            self.network.restart_gateway(office, ROOT)
            self.clients.wait_for_filings(self.members)
        self.network.adopt_installed_law()
        return old_blocks

    def act_as_full_member(self, office, model):
        home = f"network/offices/{office}"
        self.run_until_success(f"node import {office} marks.csv")
        if model in DEFAULT_OFFICE_COUNTS:
            replace_disk(self.network, self.clients, model, office, has_backup=True)

        self.run(f"consortium keys {self.members[0]} --out before.keys.json")
        places = f"--consortium network/consortium.yaml --keys {home}/keys --at-window {home}/data"
        self.run(f"node rotate {office} event {places} {self.network.key_option}")
        self.run(f"node file {office} assign right={office}-900071 assignor=ann assignee=cy")
        self.run_until_success(f"certify {home} --right {office}-900071 --force")
        self.clients.wait_for_filings(self.members)
        self.run(f"consortium keys {self.members[0]} --out current.keys.json")
        verify = f"verify {office}-{office}-900071.certificate.txt --keys"
        self.run(f"{verify} current.keys.json")
        for outdated_keys in ("before.keys.json", "founding.keys.json", "network/consortium.yaml"):
            self.run(f"{verify} {outdated_keys}", 3)

        others = [member for member in self.members if member != office]
        self.hold_vote(f"expel {office}", others)
        self.run(f"node import {office} marks.csv", 1)
        self.hold_vote(f"admit {office}", others, number=2)
        self.clients.wait_for_filings(self.members)
        for key, response in list(self.clients.acknowledged.items()):
            if key.startswith(office) and response.get("reason") == "office-suspended":
                del self.clients.acknowledged[key]
                self.refused_keys.append(key)
        assert "cy" in self.run(f"node show {office} {office}-900071").stdout


@contextmanager
def start_growing_network(folder, model, founders, checkout=ROOT, **options):
    (folder / "marks.csv").write_text(MARKS)
    with start_old_network(folder, checkout, model, offices=founders, **options) as network, ExitStack() as stack:
        yield GrowingNetwork(network, stack)


def run_joining(folder, model, founders, *, old=ROOT, is_late=False, is_full_member=False, **options):
    """Return the number of acknowledged filings, and the faults."""
    with start_growing_network(folder, model, founders, old, **options) as growing:
        for founder in founders:
            growing.start_client(founder)
        old_blocks = [] if old == ROOT else growing.upgrade()
        growing.run(f"consortium keys {founders[0]} --out founding.keys.json")
        growing.join(NEWCOMERS[0], late=founders[-1] if is_late else None)
        growing.join(NEWCOMERS[1])
        if is_full_member:
            growing.act_as_full_member(NEWCOMERS[0], model)

        growing.restart_in_turn(growing.members)
        growing.clients.wait_for_filings(growing.members)
        growing.stop_clients()
        ledgers = fetch_final_ledgers(growing.network.gateways)
        faults = [f"{office} has other members" for office in ledgers if not growing.lists_members(office)]

    faults += find_faults(Outcome(growing.clients.acknowledged, ledgers, 0, set()))
    for office, blocks in ledgers.items():
        states = {entry["reference"]: entry["state"] for block in blocks for entry in block["entries"]}
        faults += (f"{key} took effect at {office}" for key in growing.refused_keys if states.get(key) == "final")
        if any(old["hash"] != new["hash"] for old, new in zip(old_blocks, blocks, strict=False)):
            faults.append(f"{office} has other blocks than the old release committed")
    return len(growing.clients.acknowledged), faults


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--models", nargs="+", choices=MODELS, default=MODELS)
    parser.add_argument("--founders", type=int, choices=(1, 2, 3, 4), default=4)
    parser.add_argument("--program", choices=("mosquitto", "nats"), default="mosquitto")
    parser.add_argument("--encrypted", action="store_true")
    parser.add_argument("--late", action="store_true")
    parser.add_argument("--old", nargs="?", const=LAST_RELEASE, help="default: the last release")
    parser.add_argument("--full-member", action="store_true")
    arguments = parser.parse_args()
    if arguments.late and arguments.founders < 4:
        parser.error("--late needs four founders")
    if arguments.encrypted and arguments.full_member:
        parser.error("--full-member needs test keys")

    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the network is stopped too
    has_faults = False
    with tempfile.TemporaryDirectory() as scratch:
        old = Path(arguments.old).resolve() if arguments.old else ROOT
        if not old.is_dir():
            old = extract_commit(arguments.old, Path(scratch, "old"))
        for model in arguments.models:
            folder = Path(scratch, model)
            folder.mkdir()
            filing_count, faults = run_joining(
                folder,
                model,
                FOUNDERS[: arguments.founders],
                old=old,
                is_late=arguments.late,
                is_full_member=arguments.full_member,
                up_options=f"--program {arguments.program}",
                is_encrypted=arguments.encrypted,
            )
            print(f"{model}: {filing_count:,} acknowledged, {len(faults)} faults", *faults, sep="\n", flush=True)
            has_faults |= bool(faults)
    return has_faults


if __name__ == "__main__":
    sys.exit(main())
