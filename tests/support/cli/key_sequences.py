"""The procedures of `docs/operate/keys.md` and `backup-and-recovery.md`, typed at four real offices.

After each procedure the office must be healthy, file, complete a quorum and certify. Every earlier certificate must get
the verdict of the table in `docs/guides/certificates.md`, which `Certificate.expected_exit_code` restates.
"""

import asyncio
import shutil
import time
from collections import Counter
from dataclasses import dataclass
from itertools import count
from pathlib import Path
from random import Random

from ipchain.consensus.catalogue import MODELS
from ipchain.interop.certificate_file import read_certificate
from ipchain.node.control_client import connect
from ipchain.node.status_page import describe_health_problem
from tests.support.cli.commands import ipchain
from tests.support.node.node_network import PATIENCE_S

OFFICES = ("AU", "EM", "JP", "RU")
PROCEDURES = ("rotate_live", "rotate_by_file", "lose_key", "revoke", "lose_disk", "restart", "restore_network")


@dataclass
class Certificate:
    """A certificate, with how often its issuer had changed its event key, and each voucher had recovered its own."""

    path: Path
    issuer: str
    issuer_changes: int
    voucher_recoveries: dict
    needed_vouchers: int

    def expected_exit_code(self, changes, recoveries):
        if changes[self.issuer] != self.issuer_changes:
            return 3
        valid_vouchers = sum(recoveries[office] == before for office, before in self.voucher_recoveries.items())
        return 0 if valid_vouchers >= self.needed_vouchers else 3


def draw_sequence(seed, length=4):
    """Draw (procedure, office, role) for each step. Most steps concern one office, because faults need repetition."""
    rng = Random(f"key-sequence:{seed}")
    main_office = rng.choice(OFFICES)
    return [
        (
            rng.choice(PROCEDURES),
            main_office if rng.random() < 0.75 else rng.choice(OFFICES),
            rng.choice(("event", "consensus")),
        )
        for _ in range(length)
    ]


class Operator:
    """Runs procedures on a `NodeNetwork`, and checks their results."""

    def __init__(self, network, seed=0):
        self.network = network
        self.model = MODELS[network.consortium.scenario.consensus.protocol]
        self.rng = Random(f"key-operator:{seed}")
        self.numbers = count(1)
        self.rights = []
        self.certificates = []
        self.event_key_changes = Counter()
        self.event_key_recoveries = Counter()

    def run(self, steps):
        self.start_all()
        self.certify(OFFICES[0], self.file(OFFICES[0]))
        for procedure, office, role in steps:
            getattr(self, procedure)(office, role)
            self.check(office)

    # ---- commands ----

    def type(self, *words, code=0):
        result = ipchain(*words, cwd=self.network.folder)
        assert result.code == code, (words, result)
        return result

    def keys(self, office):
        return self.network.folder / "keys" / office

    def change_key(self, verb, office, role, *, is_live, with_recovery=False):
        words = ["node", verb, office, role, "--consortium", "consortium.yaml", "--test-keys"]
        if verb == "rotate":
            words += ["--keys", self.keys(office)]
        if with_recovery:
            words += ["--recovery", self.keys(office)]
        if is_live:
            words += ["--at-window", self.network.data(office)]
        self.type(*words)
        if is_live:
            self.settle(needs_health=False)
        if role == "event":
            self.event_key_changes[office] += 1
            self.event_key_recoveries[office] += with_recovery
        return f"{office}-{role}-change.yaml"

    def renew(self, change, height):
        self.type("consortium", "renew", "consortium.yaml", change, "--after", height)
        (self.network.folder / change).unlink()

    def back_up(self, office):
        name = f"{office}-{next(self.numbers)}.db"
        self.type("node", "backup", office, name, "--data", self.network.data(office))
        return name

    def restore(self, office, backup):
        folders = ("--data", self.network.data(office), "--keys", self.keys(office))
        self.type("node", "restore", office, backup, "--consortium", "consortium.yaml", *folders)

    def file(self, office, right=None):
        right = right or f"mark-{next(self.numbers)}"
        filing = (f"right={right}", "kind=trade-mark", "owner=ann")
        self.type("node", "file", office, "register", *filing, "--data", self.network.data(office))
        self.rights.append(right)
        return right

    # ---- processes ----

    def fetch_status(self, office):
        async def fetch():
            async with connect(self.network.data(office), patience_s=PATIENCE_S) as client:
                return await client.standing()

        assert self.network.processes[office].poll() is None, self.network.log(office)
        return asyncio.run(fetch())

    def list_running(self):
        return [office for office, process in self.network.processes.items() if process.poll() is None]

    def settle(self, offices=OFFICES, *, needs_health=True):
        """Wait until these offices are healthy and idle at one height, and return that height."""
        deadline = time.monotonic() + PATIENCE_S
        previous_heights = None
        while True:
            statuses = {office: self.fetch_status(office) for office in offices}
            heights = {status.height for status in statuses.values()}
            problems = {office: describe_health_problem(status) for office, status in statuses.items()}
            is_idle = len(heights) == 1 and heights == previous_heights
            is_idle &= not any(status.waiting for status in statuses.values())
            if is_idle and not (needs_health and any(problems.values())):
                return heights.pop()
            assert time.monotonic() < deadline, (problems, heights)
            previous_heights = heights
            time.sleep(0.5)

    def start_all(self):
        for office in OFFICES:
            self.network.start(office)
        self.settle()

    def stop_all(self):
        """Stop at one height, and pass the ledger's key changes to `renew`. Return the height."""
        running = self.list_running()
        height = self.settle(running, needs_health=False)
        for office in running:
            self.network.kill(office)
        changes = sorted(self.network.folder.glob("*-after-*.yaml*"), key=lambda path: path.stat().st_mtime_ns)
        for after, change in sorted(((_read_height(change), change) for change in changes), key=lambda pair: pair[0]):
            self.renew(change.name, after)
        return height

    # ---- procedures ----

    def can_change_live(self, role):
        return role == "event" or self.model.turns_keys

    def rotate_live(self, office, role):
        self.change_key("rotate", office, role if self.can_change_live(role) else "event", is_live=True)

    def rotate_by_file(self, office, role):
        height = self.stop_all()
        self.renew(self.change_key("rotate", office, role, is_live=False), height)
        self.start_all()

    def lose_key(self, office, role):
        for key_file in self.keys(office).glob(f"{role}.*.json"):
            key_file.unlink()
        if self.can_change_live(role):
            self.change_key("rotate", office, role, is_live=True, with_recovery=True)
            self.file(self.choose_other(office))  # under Tendermint, the next epoch needs a block
            self.restart(office, role)
        else:
            self.lose_disk(office, role)

    def revoke(self, office, role):
        if not self.can_change_live(role):
            role = "event"
        self.change_key("revoke", office, role, is_live=True, with_recovery=True)
        assert describe_health_problem(self.fetch_status(office)), "healthy with a revoked key"
        if role == "consensus":
            # Without its key the office cannot send, so another one enters the change.
            other = self.choose_other(office)
            self.type(
                "node", "rotate", office, role, "--consortium", "consortium.yaml", "--test-keys",
                "--keys", self.keys(office), "--recovery", self.keys(office), "--at-window", self.network.data(other),
            )  # fmt: skip
            self.network.kill(office)
            self.network.start(office)
            self.settle(needs_health=False)
            self.file(other)
        else:
            self.change_key("rotate", office, role, is_live=True, with_recovery=True)

    def lose_disk(self, office, _role):
        backup = self.back_up(office) if self.rng.random() < 0.5 else None
        self.file(self.choose_other(office))
        self.network.kill(office)
        shutil.rmtree(self.network.data(office))
        height = self.stop_all()
        self.renew(self.change_key("rotate", office, "consensus", is_live=False, with_recovery=True), height)
        if backup is not None:
            self.restore(office, backup)
        self.start_all()

    def restart(self, _office, _role):
        self.settle(needs_health=False)
        for office in OFFICES:
            self.network.kill(office)
        self.start_all()

    def restore_network(self, office, _role):
        """This office has an older backup, another has none, and the files of live key changes are lost too."""
        backups = {office: self.back_up(office)}
        without_backup = self.choose_other(office)
        self.file(without_backup)
        self.settle()
        backups |= {other: self.back_up(other) for other in OFFICES if other not in {office, without_backup}}
        lost_right = self.file(office)
        self.rights.remove(lost_right)
        for other in OFFICES:
            self.network.kill(other)
            shutil.rmtree(self.network.data(other))
        for change in self.network.folder.glob("*-after-*.yaml*"):
            change.unlink()

        recover = ("consortium", "recover", "consortium.yaml", *backups.values())
        self.type(*recover, code=3)
        changes = [
            self.change_key("rotate", other, "consensus", is_live=False, with_recovery=True) for other in OFFICES
        ]
        self.type(*recover, *changes)
        for other, backup in backups.items():
            self.restore(other, backup)
        self.start_all()
        self.file(office, lost_right)

    # ---- checks ----

    def choose_other(self, office):
        return self.rng.choice([other for other in OFFICES if other != office])

    def check(self, office):
        right = self.file(office)
        self.settle()
        # Three of four are a quorum under every protocol here, so this needs the office's vote.
        absent = self.choose_other(office)
        self.network.kill(absent)
        self.file(self.rng.choice(self.list_running()))
        self.network.start(absent)
        self.settle()

        self.certify(office, right)
        data = ("--data", self.network.data(office))
        for earlier_right in self.rights:
            self.type("node", "show", office, earlier_right, *data)
        self.type("consortium", "keys", office, "--out", "current.keys.json", *data)
        for certificate in self.certificates:
            code = certificate.expected_exit_code(self.event_key_changes, self.event_key_recoveries)
            self.type("verify", certificate.path, "--keys", "current.keys.json", code=code)

    def certify(self, office, right):
        self.settle()
        folder = self.network.folder / f"certificate-{next(self.numbers)}"
        self.type("certify", self.network.data(office), "--right", right, "--out", folder)
        (path,) = folder.glob("*.certificate.txt")
        vouchers = read_certificate(path.read_bytes()).certificate.vouchers
        recoveries = {voucher: self.event_key_recoveries[voucher] for voucher, _ in vouchers}
        needed_vouchers = 2 if self.model.trust == "may lie" else 1
        self.certificates.append(Certificate(path, office, self.event_key_changes[office], recoveries, needed_vouchers))


def _read_height(change):
    return int(change.name.partition(".")[0].rpartition("-")[2])
