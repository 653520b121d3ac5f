"""Runs the commands of `docs/operate/membership.md` under load, with encrypted keys and TLS.

Only names of places are replaced, as in `test_operators_guide.py`.
"""

import asyncio
import json
import re
import shutil
import signal
import subprocess
import sys
import threading
from collections import Counter
from contextlib import contextmanager
from datetime import UTC, datetime
from functools import partial
from itertools import count

import pytest

from ipchain.foundation.encoding import decode
from ipchain.governance.motions import AdmitOffice, ExpelOffice, Motion
from ipchain.ledger.transaction import Transaction
from ipchain.node.broker.held_port import ReservedPort
from ipchain.node.control_client import connect
from ipchain.node.keys.key_file import MIN_COST
from ipchain.rights.actions import decode_action
from tests.support.cli.commands import ipchain
from tests.support.cli.guide_network import TYPED, GuideNetwork, wait_for
from tests.support.node.forked_command import Forked
from tests.support.node.node_network import PATIENCE_S, mark, until
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow

PAGE = (ROOT / "docs/operate/membership.md").read_text(encoding="utf-8")
FOUNDERS = ("AU", "EM", "JP", "RU")
CLIENTS_PER_OFFICE = 2
MARK_COUNT = 400
MEMBERS_AT_END = ("AU", "EM", "JP", "KR")

# The command itself, but at its first report of half the rights, it and its office get SIGKILL.
KILLED_HALFWAY = """
import os, signal, sys
from ipchain.cli.offices import node_import
from ipchain.cli.app import main
office, half = int(sys.argv.pop()), int(sys.argv.pop())
def kill_at_half(_, live_import):
    if live_import.entered_count >= half:
        os.kill(office, signal.SIGKILL)
        os.kill(os.getpid(), signal.SIGKILL)
node_import._ProgressPrinter.__call__ = kill_at_half
sys.exit(main())
"""


def read_commands(heading):
    section = PAGE.partition(f"## {heading}\n")[2].partition("\n## ")[0]
    return re.findall(r"^\$ (ipchain .*)$", section, re.MULTILINE)


def start_office(network, office, line):
    log = network.home / f"{office}.log"
    with log.open("wb") as file:
        network.processes[office] = Forked(
            *network.split(line, office), cwd=network.home / office, stdout=file, stderr=file
        )


def wait_for_log(network, office, reason):
    wait_for(f'"reason": "{reason}"', network.processes[office], network.home / f"{office}.log")


def found_network(network, protocol):
    """Follow the setup with the page's scenario, and start the founders."""
    keygen, _, up, first_start = TYPED[3:7]
    home = network.home
    scenario = re.search(r"```yaml\n(.*?)```", PAGE, re.DOTALL)[1]
    (home / "pilot.ipchain.yaml").write_text(scenario.replace("raft", protocol), encoding="utf-8")
    offices = (*FOUNDERS, "KR")
    for office in offices:
        (home / office).mkdir(mode=0o700)
        (home / office / "passphrase").touch(mode=0o600)
        (home / office / "passphrase").write_text(f"passphrase of {office}\n", encoding="utf-8")
        network.type(keygen, office)

    cards = " ".join(f"{office}/keys/{office}-public-keys.yaml" for office in offices)
    network.type(f"consortium make pilot.ipchain.yaml {cards}")
    network.type(up.replace("--no-start", "--listen 127.0.0.1"))
    for office in offices:
        shutil.copy(home / "consortium.yaml", home / office)
        shutil.copytree(home / "network/offices" / office / "credentials", home / office / "credentials")
    for office in FOUNDERS:
        start_office(network, office, first_start)
    for office in FOUNDERS:
        wait_for_log(network, office, "connected")
    return first_start


@contextmanager
def keep_filing(home, offices):
    """File marks at these offices until the block ends. Yield the names of those that were acknowledged.

    Each client waits for its commit, so that a slow computer gets less load instead of a growing backlog.
    """
    acknowledged, errors = [], []
    stop = threading.Event()

    async def file_at(office, client_number):
        async with connect(home / office / "data") as client:
            for number in count(1):
                action = mark(f"{office.lower()}-{client_number}-{number}")
                assert (await client.hand_in(datetime.now(UTC).date(), action.right, action)).is_in
                acknowledged.append(action.right)
                while (await client.read_filing(action.right, 30)).outcome == "pending":
                    pass
                if stop.is_set():
                    return

    async def file_everywhere():
        clients = (file_at(office, number) for office in offices for number in range(CLIENTS_PER_OFFICE))
        errors.extend(filter(None, await asyncio.gather(*clients, return_exceptions=True)))

    thread = threading.Thread(target=lambda: asyncio.run(file_everywhere()), daemon=True)
    thread.start()
    try:
        yield acknowledged
    finally:
        stop.set()
        thread.join(PATIENCE_S)
    assert (errors, thread.is_alive()) == ([], False)


async def read_statuses(home, offices):
    statuses = []
    for office in offices:
        async with connect(home / office / "data", patience_s=PATIENCE_S) as client:
            statuses.append(await client.standing())
    return statuses


async def is_current(home, offices):
    return all(status.freshness.is_current for status in await read_statuses(home, offices))


async def is_allowed(home, offices, change):
    for office in offices:
        async with connect(home / office / "data") as client:
            if (await client.read_governance(Motion("probe", change))).obstacle:
                return False
    return True


def hold_vote(network, proposal, *ballots):
    """Type the commands, each ballot once its office has the motion, and return the last output.

    A ballot is repeated after exit code 3, as the page says.
    """

    async def knows_motion(office, name):
        async with connect(network.home / office / "data") as client:
            return name in [info.motion.name for info in (await client.read_governance()).motions]

    output = network.type(proposal).out
    for ballot in ballots:
        asyncio.run(until(partial(knows_motion, *ballot.split()[3:5])))
        while (result := ipchain(*network.split(ballot), cwd=network.home)).code == 3:
            pass
        assert result.code == 0, (ballot, result)
        output = result.out
    return output


async def has_settled(home):
    statuses = await read_statuses(home, MEMBERS_AT_END)
    return len({status.head for status in statuses}) == 1 and not any(status.waiting for status in statuses)


async def count_entered_rights(data):
    """Count how often each right was filed or imported, over all blocks. No entry may have been refused."""
    counts = Counter()
    async with connect(data) as client:
        height = 0
        while blocks := (await client.read_blocks(height + 1, 500)).blocks:
            height = blocks[-1].header.height
            for entry in (entry for block in blocks for entry in block.entries):
                assert entry.outcome != "refused", entry
                content = decode(entry.body, Transaction)
                if entry.outcome == "final" and content.kind in {"register", "import"}:
                    action = decode_action(content.kind, content.payload)
                    counts.update(item.right for item in getattr(action, "holdings", [action]))
    return counts


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("protocol", ["raft", "pbft"])
def test_the_guide_admits_imports_and_expels_under_load(protocol, tmp_path, monkeypatch):
    monkeypatch.setattr("ipchain.cli.offices.node.MODERATE_COST", MIN_COST)
    numbers = range(4_000_001, 4_000_001 + MARK_COUNT)
    rows = [f"{number},MARK {number},Owner {number % 37},registered,2020-03-02,2021-01-15,9" for number in numbers]
    header = "application number,mark,owner,status,filing date,registration date,classes"
    preview, import_line = read_commands("Import a register")
    *expulsion, revoke, status = read_commands("Expel a member")

    with ReservedPort("127.0.0.1") as port:
        network = GuideNetwork(tmp_path, port.number)
        try:
            first_start = found_network(network, protocol)
            (tmp_path / "KR/marks.csv").write_text("\n".join((header, *rows, "")), encoding="utf-8")
            asyncio.run(until(lambda: is_current(tmp_path, FOUNDERS)))

            with keep_filing(tmp_path, ("AU", "EM", "JP")) as filed:
                start_office(network, "KR", first_start)
                asyncio.run(until(lambda: is_allowed(tmp_path, FOUNDERS, AdmitOffice("KR"))))
                *admission, listing = read_commands("Admit an observer")
                assert "members: AU, EM, JP, KR, RU" in hold_vote(network, *admission)
                wait_for_log(network, "KR", "members-changed")
                assert "admit-KR-1: adopted" in network.type(listing).out

                network.type(preview, "KR")
                words = [*network.split(import_line), str(MARK_COUNT // 2), str(network.processes["KR"].pid)]
                killed = subprocess.run(
                    [sys.executable, "-c", KILLED_HALFWAY, *words], cwd=tmp_path / "KR", check=False
                )
                assert (killed.returncode, network.processes["KR"].wait()) == (-signal.SIGKILL, -signal.SIGKILL)
                start_office(network, "KR", first_start.removesuffix(" --new"))
                asyncio.run(until(lambda: is_current(tmp_path, ["KR"])))
                entered, present, refused = map(int, re.findall(r": (\d+)", network.type(import_line, "KR").out))
                assert (entered + present, refused) == (MARK_COUNT, 0)
                assert entered > 0
                assert present >= MARK_COUNT // 2

                asyncio.run(until(lambda: is_allowed(tmp_path, MEMBERS_AT_END, ExpelOffice("RU"))))
                assert "observers: RU" in hold_vote(network, *expulsion)
                wait_for_log(network, "RU", "expelled")
                network.type(revoke)
                for office in MEMBERS_AT_END:
                    network.file(office, f"after-{office.lower()}")

            asyncio.run(until(lambda: has_settled(tmp_path)))
            network.type("node show RU after-kr --folder ~/RU", code=1)
            report = json.loads(network.type(f"{status} --json").out)
            assert (report["observers"], list(report["problems"])) == (["RU"], ["RU"])

            expected = [*filed, *(f"KR-{number}" for number in numbers)]
            expected += [f"after-{office.lower()}" for office in MEMBERS_AT_END]
            for office in MEMBERS_AT_END:
                assert asyncio.run(count_entered_rights(tmp_path / office / "data")) == Counter(expected)
            print(f"filed under load: {len(filed)}; imported before and after the kill: {present}, {entered}")
        finally:
            network.kill_offices()
            network.type("network down")
