"""Replace a lost disk with a rolling restart of real offices, while clients file through their gateways.

    python -m tests.campaigns.rolling_replacement raft --runs 5 [--offices 5] [--old-peers [COMMIT_OR_FOLDER]]

Each run founds a network on loopback, kills an office and deletes its store. It then runs the commands that
docs/operate/backup-and-recovery.md prints, with other paths and heights and with test keys. The runs take the offices
in turn, and every second one restores a backup. With --old-peers, only the new store runs this checkout.

One client for each gateway files throughout, and retries with the same key. At the end every acknowledged filing must
be on every copy exactly once, and all copies must be equal. The slowest filing is that of a surviving office, from its
first attempt until it is final; it is not judged, because it depends on the computer.
"""

import argparse
import re
import shutil
import signal
import sys
import tempfile
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from http.client import HTTPException
from itertools import count
from pathlib import Path

from tests.campaigns.rolling_upgrade import (
    LAST_RELEASE,
    Outcome,
    extract_commit,
    fetch_final_ledgers,
    find_faults,
    start_old_network,
    wait_for,
)
from tests.support.node.gateway_harness import mark_named
from tests.support.paths import ROOT

OFFICES = ("AU", "EM", "RU", "JP", "KR")
DEFAULT_OFFICE_COUNTS = {"raft": 3, "pbft": 4}
FILINGS_PER_STAGE = 2
"""Final ones, at each running office."""


class Clients:
    """One client for each gateway.

    At the survivors, every second filing is acknowledged while it is pending, and never asked for again. The lost
    office may hold the only copy of a pending filing, so its client waits until each is final.
    """

    def __init__(self, gateways, lost):
        self._gateways = gateways
        self._lost = lost
        self.is_over = threading.Event()
        self.acknowledged = {}
        self.final_counts = Counter()
        self.retried_keys = []
        self.latencies_s = []

    def file_until_over(self, office):
        for number in count():
            key = f"{office}-{number}"
            must_be_final = office == self._lost or number % 2 == 0
            started_s = time.monotonic()
            while not self._file_once(office, key, must_be_final):
                self.retried_keys.append(key)
                if self.is_over.wait(0.1):
                    return

            self.final_counts[office] += must_be_final
            if office != self._lost:
                self.latencies_s.append(time.monotonic() - started_s)
            if self.is_over.wait(0.1):
                return

    def _file_once(self, office, key, must_be_final):
        with suppress(OSError, HTTPException):
            response = self._gateways[office].file(key, "register", mark_named(key), 5 if must_be_final else 0)
            assert response.status in {200, 202, 429, 503}, response
            if response.status == 200 or (response.status == 202 and not must_be_final):
                self.acknowledged[key] = response.json
                return True
        return False

    def wait_for_filings(self, offices):
        targets = {office: self.final_counts[office] + FILINGS_PER_STAGE for office in offices}
        wait_for(lambda: all(self.final_counts[office] >= targets[office] for office in offices), "further filings")


def read_printed_commands():
    page = (ROOT / "docs" / "operate" / "backup-and-recovery.md").read_text(encoding="utf-8")
    section = page.partition("### Replace the consensus key\n")[2].partition("\n### ")[0]
    return re.findall(r"^\$ ipchain (.*)$", section, re.MULTILINE)


def run_command(network, command):
    assert network.spawn("command", ROOT, command).wait() == 0, command


def change_key(network, model, lost, helper, shown_height):
    """Run steps 1 and 2 of the manual, in which EM has lost its disk, and AU enters the change under PBFT."""

    def run_printed(command, height=None):
        command = command.replace("EM", lost)
        replacements = {
            "--keys keys": f"--keys network/offices/{lost}/keys",
            f"~/{lost}-recovery": f"network/offices/{lost}/keys",
            "~/AU": f"network/offices/{helper}",
            "consortium.yaml": "network/consortium.yaml",
            "--passphrase-file passphrase": "--test-keys",
        }
        for printed, actual in replacements.items():
            command = command.replace(printed, actual)
        run_command(network, re.sub(r"(?<=after[- ])\d+", str(height), command))

    rotate, renew_raft, enter, renew_pbft = read_printed_commands()
    run_printed(rotate)
    if model == "raft":
        run_printed(renew_raft, shown_height)
    else:
        run_printed(enter)
        (change_file,) = network.folder.glob(f"{lost}-consensus-after-*.yaml")
        run_printed(renew_pbft, change_file.stem.rpartition("-")[2])


def restart_until_connected(network, office, checkout):
    log = network.folder / f"{office}.log"
    earlier_size = log.stat().st_size
    network.restart_office(office, checkout)
    wait_for(lambda: b'"connected"' in log.read_bytes()[earlier_size:], f"the connection of {office}")


def replace_disk(network, clients, model, lost, has_backup):
    survivors = [office for office in network.gateways if office != lost]
    lost_folder = f"network/offices/{lost}"
    clients.wait_for_filings(network.gateways)
    if has_backup:
        run_command(network, f"node backup {lost} backup.db --folder {lost_folder}")
    shown_height = network.gateways[lost].fetch_status()["height"]
    clients.wait_for_filings(network.gateways)

    network.processes[lost].kill()
    network.processes[lost].wait()
    shutil.rmtree(network.folder / lost_folder / "data")
    clients.wait_for_filings(survivors)

    change_key(network, model, lost, survivors[0], shown_height)
    for office in survivors:
        restart_until_connected(network, office, network.checkouts[office])
    if has_backup:
        options = f"--consortium network/consortium.yaml --folder {lost_folder}"
        run_command(network, f"node restore {lost} backup.db {options}")
    else:
        del network.processes[lost]  # so that it starts with --new
    network.restart_office(lost, ROOT)
    wait_for(network.is_healthy, "healthy offices")
    clients.wait_for_filings(network.gateways)


def run_replacement(folder, peer_checkout, model, offices, lost, *, has_backup):
    """Return the outcome, and the seconds of the slowest filing."""
    with (
        start_old_network(folder, peer_checkout, model, offices=offices) as network,
        ThreadPoolExecutor(len(offices)) as pool,
    ):
        clients = Clients(network.gateways, lost)
        tasks = [pool.submit(clients.file_until_over, office) for office in offices]
        try:
            replace_disk(network, clients, model, lost, has_backup)
        finally:
            clients.is_over.set()
            for task in tasks:
                task.result()
        ledgers = fetch_final_ledgers(network.gateways)
    return Outcome(clients.acknowledged, ledgers, len(clients.retried_keys), set()), max(clients.latencies_s)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("model", choices=list(DEFAULT_OFFICE_COUNTS))
    parser.add_argument("--runs", type=int, default=1)
    parser.add_argument("--offices", type=int, choices=(3, 4, 5), help="default: 3 under Raft, 4 under PBFT")
    parser.add_argument("--old-peers", nargs="?", const=LAST_RELEASE, help="default: the last release")
    arguments = parser.parse_args()
    offices = OFFICES[: arguments.offices or DEFAULT_OFFICE_COUNTS[arguments.model]]

    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the network is stopped too
    has_faults = False
    with tempfile.TemporaryDirectory() as scratch:
        peer_checkout = Path(arguments.old_peers).resolve() if arguments.old_peers else ROOT
        if not peer_checkout.is_dir():
            peer_checkout = extract_commit(arguments.old_peers, Path(scratch, "old"))
        for run in range(arguments.runs):
            folder = Path(scratch, str(run))
            folder.mkdir()
            lost = offices[run % len(offices)]
            has_backup = run % 2 == 1
            outcome, slowest_s = run_replacement(
                folder, peer_checkout, arguments.model, offices, lost, has_backup=has_backup
            )
            faults = find_faults(outcome)
            print(
                f"{arguments.model}, {lost} lost, {'with' if has_backup else 'no'} backup: "
                f"{len(outcome.acknowledged):,} acknowledged, {len(outcome.ledgers)} copies, {len(faults)} faults, "
                f"slowest filing {slowest_s:.1f} s",
                *faults,
                sep="\n",
                flush=True,
            )
            has_faults |= bool(faults)
    return has_faults


if __name__ == "__main__":
    sys.exit(main())
