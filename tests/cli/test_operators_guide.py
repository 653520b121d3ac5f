"""Runs the commands of `docs/operate/setup.md`, `backup-and-recovery.md` and `keys.md`, and starts their units.

Only names of places are replaced: the broker is on this computer, and its port is one that is free.
"""

import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from ipchain.node.broker.held_port import ReservedPort
from ipchain.node.broker.program import PREFERENCE_VARIABLE
from ipchain.node.keys.key_file import MIN_COST
from tests.support.cli.commands import ipchain
from tests.support.cli.guide_network import GUIDE, OFFICES, TYPED, GuideNetwork, wait_for
from tests.support.paths import ROOT
from tests.support.requirements import require

pytestmark = pytest.mark.slow

NODES = ROOT / "nodes"


def started_by(unit):
    """The command that a unit starts."""
    text = (NODES / "systemd" / unit).read_text(encoding="utf-8")
    return shlex.split(re.search(r"^ExecStart=(.*)$", text, re.MULTILINE)[1])


@pytest.fixture
def start(tmp_path):
    """Start a command in a folder, and kill it at the end of the test."""
    running = []

    def start(words, cwd, **environment):
        log = (tmp_path / f"log-{len(running)}").open("w+", encoding="utf-8")
        process = subprocess.Popen(
            words,
            cwd=cwd,
            env={**os.environ, **environment},
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            start_new_session=True,
        )
        running.append((process, log))
        return process, Path(log.name)

    yield start
    for process, log in running:
        process.kill()
        process.wait()
        log.close()


@pytest.mark.usefixtures("forked_offices")
def test_three_offices_and_their_broker_come_up_by_one_command_and_go_by_another(tmp_path):
    up, file, down = TYPED[:3]
    try:
        said = ipchain(*shlex.split(up), cwd=tmp_path)
        assert said.code == 0, said
        assert "connected: AU, EM, RU" in said.out

        well = ipchain("network", "status", cwd=tmp_path)
        assert well.code == 0, well
        assert well.out.count("healthy") == len(OFFICES)

        filed = ipchain(*shlex.split(file), cwd=tmp_path)
        assert filed.code == 0, filed
    finally:
        said = ipchain(*shlex.split(down), cwd=tmp_path)
    assert said.code == 0, said
    assert "ended: AU, EM, RU, broker" in said.out


def test_the_guide_leads_to_a_connected_office_and_through_renewal_and_restore(tmp_path, start, monkeypatch):
    mosquitto = require("mosquitto")  # the guide's systemd unit starts it
    monkeypatch.delenv(PREFERENCE_VARIABLE, raising=False)
    monkeypatch.setattr("ipchain.cli.offices.node.MODERATE_COST", MIN_COST)
    monkeypatch.setattr("ipchain.cli.offices.key_changes.MODERATE_COST", MIN_COST)
    keygen, make, up, first_start, _, status, renew, backup, restore, rotate, change = TYPED[3:14]
    with ReservedPort("127.0.0.1") as port:

        def here(line):
            placed = line.replace("broker.example", "localhost").replace("8883", str(port.number))
            return shlex.split(placed.replace("/var/lib/ipchain", "~").replace("~", str(tmp_path)))

        # Keys.
        for office in OFFICES:
            home = tmp_path / office
            home.mkdir(mode=0o700)
            (home / "passphrase").touch(mode=0o600)
            (home / "passphrase").write_text("correct horse battery staple\n", encoding="utf-8")
            said = ipchain(*here(keygen.replace("EM", office)), cwd=home)
            assert said.code == 0, said
            shutil.copy(home / "keys" / f"{office}-public-keys.yaml", tmp_path)
            (tmp_path / f"{office}-recovery").mkdir(mode=0o700)
            shutil.move(home / "keys/recovery.key.json", tmp_path / f"{office}-recovery")

        # The network.
        for line in (make, up):
            said = ipchain(*here(line), cwd=tmp_path)
            assert said.code == 0, said
        words = here(shlex.join(started_by("ipchain-broker.service")))[1:]
        broker, log = start([mosquitto, *words], "/")
        wait_for(" running", broker, log)
        said = ipchain(*here(status), cwd=tmp_path)
        assert (said.code, ": answers" in said.out, said.out.count("does not report")) == (1, True, len(OFFICES)), said

        # The first start.
        home = tmp_path / "EM"
        shutil.copy(tmp_path / "consortium.yaml", home)
        shutil.copytree(tmp_path / "network/offices/EM/credentials", home / "credentials")
        office, log = start([sys.executable, "-m", "ipchain", *here(first_start)], home)
        wait_for('"reason": "connected"', office, log)
        office.send_signal(signal.SIGINT)
        assert office.wait() == 0, log.read_text(encoding="utf-8")

        # The service, a renewal and a backup.
        words = [word.replace("%i", "EM") for word in started_by("ipchain-office@.service")][1:]
        office, log = start([sys.executable, "-m", "ipchain", *words], home, IPCHAIN_BROKER=f"localhost:{port.number}")
        wait_for('"reason": "connected"', office, log)
        assert "broker uses" in ipchain(*here(renew), cwd=tmp_path).out
        assert ipchain(*here(backup), cwd=home).code == 0
        office.terminate()
        assert office.wait() == 0, log.read_text(encoding="utf-8")
        assert "connection-lost" not in log.read_text(encoding="utf-8")

        # A lost disk.
        shutil.rmtree(home / "data")
        for line in (restore, rotate, change):
            said = ipchain(*here(line), cwd=home)
            assert said.code == 0, said


def test_the_units_and_the_containers_start_the_same():
    compose = (NODES / "compose.yaml").read_text(encoding="utf-8")
    office = shlex.join(started_by("ipchain-office@.service")[1:]).replace("%i", "${OFFICE:-EM}").replace("'", "")
    broker = started_by("ipchain-broker.service")

    assert f"command: {office}\n" in compose
    assert f"command: mosquitto {broker[1]} ${{PWD}}/network/broker/mosquitto.conf\n" in compose
    assert broker[2].endswith("/network/broker/mosquitto.conf")


def test_services_are_restarted_without_limit_and_each_office_has_its_own_container():
    compose = yaml.safe_load((NODES / "compose.yaml").read_text(encoding="utf-8"))

    assert "${OFFICE" in compose["name"]
    assert {service["restart"] for service in compose["services"].values()} <= {"always", "unless-stopped"}
    for unit in ("ipchain-broker.service", "ipchain-office@.service"):
        text = (NODES / "systemd" / unit).read_text(encoding="utf-8")
        assert "\nStartLimitIntervalSec=0\n" in text.partition("[Service]")[0]


def read_console_lines(heading):
    """Return the `$` lines of one section of the guide."""
    section = GUIDE.partition(f"## {heading}\n")[2].partition("\n## ")[0]
    return re.findall(r"^\$ (.*)$", section, re.MULTILINE)


@pytest.mark.parametrize("protocol", ["raft", pytest.param("pbft", marks=pytest.mark.broad)])
def test_the_guide_restores_a_network_that_has_lost_every_store(protocol, tmp_path, monkeypatch):
    monkeypatch.setattr("ipchain.cli.offices.node.MODERATE_COST", MIN_COST)
    monkeypatch.setattr("ipchain.cli.offices.key_changes.MODERATE_COST", MIN_COST)
    offices = (*OFFICES, "JP") if protocol == "pbft" else OFFICES
    monkeypatch.setattr("tests.support.cli.guide_network.OFFICES", offices)
    keygen, _, up, first_start, _, _, _, backup = TYPED[3:11]
    steps = [line for line in read_console_lines("Restore the network") if line.startswith("ipchain")]
    compare, rotate, record, restore = steps
    if protocol == "pbft":  # it needs a fourth office
        compare, record = f"{compare} JP.db", f"{record} JP.db JP-consensus-change.yaml"
    scenario = f"ipchain: 1\ntitle: Pilot\noffices: [{', '.join(offices)}]\nconsensus: {protocol}\n"
    (tmp_path / "pilot.ipchain.yaml").write_text(scenario, encoding="utf-8")
    (tmp_path / "recipe.txt").write_text("A recipe\n", encoding="utf-8")

    with ReservedPort("127.0.0.1") as port:
        network = GuideNetwork(tmp_path, port.number)
        for office in offices:
            (tmp_path / office).mkdir(mode=0o700)
            (tmp_path / office / "passphrase").touch(mode=0o600)
            (tmp_path / office / "passphrase").write_text(f"passphrase of {office}\n", encoding="utf-8")
            network.type(keygen, office)
            (tmp_path / f"{office}-recovery").mkdir(mode=0o700)
            shutil.move(tmp_path / office / "keys/recovery.key.json", tmp_path / f"{office}-recovery")
        cards = " ".join(f"{office}/keys/{office}-public-keys.yaml" for office in offices)
        network.type(f"consortium make pilot.ipchain.yaml {cards}")
        network.type(up.replace("--no-start", "--listen 127.0.0.1"))
        try:
            network.distribute_consortium_file()
            for office in offices:
                shutil.copytree(
                    tmp_path / "network/offices" / office / "credentials", tmp_path / office / "credentials"
                )
            network.start_offices(first_start)
            network.type("contents deposit EM recipe ~/recipe.txt --by ann --code 7A3F --folder .", "EM")
            for office in offices:
                network.file(office, f"before-{office.lower()}")
                network.type(backup, office)
            network.file("EM", "lost")
            network.kill_offices()
            for office in offices:
                shutil.rmtree(tmp_path / office / "data")

            assert "lost: every block from" in network.type(compare, code=3).out
            for office in offices:
                network.type(rotate, office)
                shutil.move(tmp_path / office / f"{office}-consensus-change.yaml", tmp_path)
            network.type(record)
            network.distribute_consortium_file()
            for office in offices:
                network.type(restore, office)
            network.type(up.replace("--no-start", "--listen 127.0.0.1"))
            network.start_offices(first_start.removesuffix(" --new"))

            for office in offices:
                network.file(office, f"after-{office.lower()}")
                for other in offices:
                    network.type(f"node show EM before-{other.lower()} --folder .", office)
            network.type("node show EM lost --folder .", "EM", code=1)
            network.file("EM", "lost")
            network.type("contents hand-out EM recipe --to AU --code 7A3F --out ~/for-au.json --folder .", "EM")
            assert "A recipe" in (tmp_path / "for-au.json").read_text(encoding="utf-8")
        finally:
            network.kill_offices()
            network.type("network down")


def test_the_guide_changes_a_key_in_the_consortium_file(tmp_path, monkeypatch):
    """`key_sequences` does the same between a stop and a start of real offices."""
    monkeypatch.setattr("ipchain.cli.offices.node.MODERATE_COST", MIN_COST)
    monkeypatch.setattr("ipchain.cli.offices.key_changes.MODERATE_COST", MIN_COST)
    keygen, make = TYPED[3:5]
    page = (ROOT / "docs" / "operate" / "keys.md").read_text(encoding="utf-8")
    _, add_earlier_change, rotate, renew = re.findall(r"^\$ ipchain (.*)$", page, re.MULTILINE)
    network = GuideNetwork(tmp_path, port=0)
    for office in OFFICES:
        (tmp_path / office).mkdir(mode=0o700)
        (tmp_path / office / "passphrase").touch(mode=0o600)
        (tmp_path / office / "passphrase").write_text(f"passphrase of {office}\n", encoding="utf-8")
        network.type(keygen, office)
        shutil.copy(tmp_path / office / "keys" / f"{office}-public-keys.yaml", tmp_path)
    network.type(make)
    network.distribute_consortium_file()
    network.type(f"{rotate.replace('consensus', 'event')} --out EM-event-after-900.yaml", "EM")

    network.type(add_earlier_change, "EM")
    network.type(rotate, "EM")
    summary = network.type(renew, "EM").out

    assert "event key of EM: another one after block 900" in summary
    assert "consensus key of EM: another one after block 1200" in summary
