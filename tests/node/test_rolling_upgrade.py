"""Upgrades from the last release: the commands of `docs/operate/upgrade.md`, and a slice of `rolling_upgrade`.

In the guide's commands, only paths are replaced. pip runs offline, and `Systemd` stands in for `systemctl`.
"""

import json
import os
import re
import shlex
import shutil
import site
import subprocess
import sys
from pathlib import Path
from string import Template

import pytest

from ipchain.node.broker.held_port import ReservedPort
from ipchain.version import VERSION
from tests.campaigns.rolling_upgrade import (
    LAST_RELEASE,
    Gateway,
    extract_commit,
    find_faults,
    read_version,
    run_upgrade,
    wait_for,
)
from tests.support.node.gateway_harness import TOKEN, mark_named
from tests.support.node.node_network import PATIENCE_S
from tests.support.paths import ROOT
from tests.support.requirements import default_environment, require

pytestmark = pytest.mark.slow

GUIDE = (ROOT / "docs" / "operate" / "upgrade.md").read_text(encoding="utf-8")
OFFICES = ("AU", "EM", "RU")
OFFLINE_PIP = {"PIP_NO_INDEX": "1", "PIP_NO_DEPS": "1", "PIP_NO_BUILD_ISOLATION": "0", "PIP_NO_COMPILE": "0"}
"""pip reads 0 as "switch it off" for the last two."""


@pytest.fixture(scope="module")
def old_release(tmp_path_factory):
    lookup = subprocess.run((require("git"), "cat-file", "-e", LAST_RELEASE), cwd=ROOT, check=False)
    if lookup.returncode:
        pytest.skip("needs the repository's history")
    return extract_commit(LAST_RELEASE, tmp_path_factory.mktemp("old"))


class Computer:
    """A folder that stands for the root of a file system."""

    def __init__(self, root):
        self.root = root
        self.home = root / "var/lib/ipchain"
        self.environment = {name: value for name, value in default_environment().items() if name != "PYTHONPATH"}
        self.environment |= {"PATH": f"{root}/usr/local/bin:{os.environ['PATH']}", **OFFLINE_PIP}
        for folder in ("opt/ipchain/bin", "usr/local/bin", "etc/systemd", "var/lib/ipchain"):
            (root / folder).mkdir(parents=True)

    def relocate(self, text):
        text = text.replace("~", "/var/lib/ipchain").replace("python3.15", sys.executable)
        return re.sub(
            r"(?<![\w/])/(?:opt/ipchain|usr/local/bin/ipchain|etc/systemd|var/lib/ipchain)", rf"{self.root}\g<0>", text
        )

    def run(self, line, cwd=ROOT):
        command = (require("bash"), "-c", self.relocate(line))
        return subprocess.run(command, cwd=cwd, env=self.environment, capture_output=True, text=True, check=False)

    def check(self, line, cwd=ROOT):
        result = self.run(line, cwd)
        assert result.returncode == 0, result
        return result.stdout


class Systemd:
    """Starts what the installed units say, as of the last `daemon-reload`."""

    def __init__(self, computer):
        self._computer = computer
        self.processes = {}
        self.systemctl("daemon-reload")

    def systemctl(self, verb, service=""):
        if verb == "daemon-reload":
            self._units = {file.stem: file.read_text() for file in self._computer.root.glob("etc/systemd/system/*")}
            return
        assert verb in {"restart", "try-restart"}
        if service in self.processes:
            self.processes[service].terminate()
            self.processes[service].wait(PATIENCE_S)
        elif verb == "try-restart":
            return
        self._start(service)

    def _start(self, service):
        template, office = service.split("@")
        unit = self._computer.relocate(self._units[f"{template}@"].replace("%i", office))
        settings = dict(re.findall(r"^(\w+)=-?(.*)$", unit, re.MULTILINE))
        variables = dict(line.split("=") for line in Path(settings["EnvironmentFile"]).read_text().split())
        command = shlex.split(Template(settings["ExecStart"]).substitute(variables))
        with (self._computer.root / f"{service}.log").open("ab") as log:
            self.processes[service] = subprocess.Popen(
                command,
                cwd=settings["WorkingDirectory"],
                env=self._computer.environment | variables,
                stdout=log,
                stderr=log,
            )


def install_old_release(computer, old_release):
    program = computer.root / "opt/ipchain/bin/ipchain"
    program.write_text(f'#!/bin/sh\nPYTHONPATH={old_release} exec {sys.executable} -P -m ipchain "$@"\n')
    program.chmod(0o755)
    (computer.root / "usr/local/bin/ipchain").symlink_to(program)
    shutil.copytree(old_release / "nodes/systemd", computer.root / "etc/systemd/system")


@pytest.fixture
def deployment(tmp_path, old_release):
    """An old network as the setup leaves it, but with test keys. The offices report through the broker."""
    computer = Computer(tmp_path)
    install_old_release(computer, old_release)
    systemd = Systemd(computer)
    with ReservedPort("127.0.0.1") as broker_port, ReservedPort("127.0.0.1") as gateway_port:
        try:
            computer.check(f"ipchain network up cable-cut --port {broker_port.number}", computer.home)
            for office in OFFICES:
                folder = shutil.copytree(computer.home / "network/offices" / office, computer.home / office)
                shutil.copy(computer.home / "network/consortium.yaml", folder)
                variables = f"IPCHAIN_BROKER=127.0.0.1:{broker_port.number}\nIPCHAIN_TEST_KEYS=1\n"
                (folder / "office.env").write_text(variables + "IPCHAIN_NEW=1\n")
                systemd.systemctl("restart", f"ipchain-office@{office}")
                (folder / "office.env").write_text(variables)

            (computer.home / "EM/gateway.env").write_text(f"GATEWAY_PORT={gateway_port.number}\n")
            (computer.home / "EM/gateway-token").touch(0o600)
            (computer.home / "EM/gateway-token").write_text(TOKEN)
            systemd.systemctl("restart", "ipchain-gateway@EM")
            yield computer, systemd, Gateway(gateway_port.number)
        finally:
            for process in systemd.processes.values():
                process.kill()
                process.wait()
            computer.run("/opt/ipchain/bin/ipchain network down", computer.home)


def test_the_guide_upgrades_an_office_and_its_gateway_and_goes_back(deployment, old_release):
    old_version = read_version(old_release)
    computer, systemd, gateway = deployment
    install, switch, restart, check, go_back = (
        re.findall(r"^[#$] (.*)$", block, re.MULTILINE)
        for block in re.findall(r"```console\n(.*?)```", GUIDE, re.DOTALL)
    )

    def run_lines(*lines):
        for line in lines:
            if line.startswith("systemctl "):
                systemd.systemctl(*line.split()[1:])
            else:
                computer.check(line)

    def file_when_healthy(key):
        wait_for(lambda: gateway.fetch_status().get("ailment") == "", "a healthy office")
        wait_for(lambda: gateway.file(key, "register", mark_named(key)).json.get("state") == "final", key)

    def fetch_member_versions():
        return {member["office"]: member["version"] for member in gateway.fetch_status().get("members", ())}

    file_when_healthy("before")
    run_lines(install[0])
    (packages,) = computer.root.glob("opt/ipchain-*/lib/python*/site-packages")
    (packages / "borrowed.pth").write_text("\n".join(site.getsitepackages()) + "\n")  # in place of downloads
    run_lines(*install[1:], *switch, *restart)
    file_when_healthy("upgraded")

    (status_line,) = check
    wait_for(lambda: computer.run(status_line).returncode == 0, "a healthy network")
    text = computer.check(status_line)
    assert re.search(rf"EM .*version {VERSION}, .*healthy", text)
    assert re.search(rf"AU .*version {re.escape(old_version)}, .*healthy", text)
    reports = json.loads(computer.check(f"{status_line} --json"))["offices"]
    versions = {"AU": old_version, "EM": VERSION, "RU": old_version}
    assert {office: report["version"] for office, report in reports.items()} == versions
    assert computer.check(f"/opt/ipchain/bin/{status_line}").count("healthy") == len(OFFICES)

    status = gateway.fetch_status()
    assert (status["version"], status["gateway_version"]) == (VERSION, VERSION)
    wait_for(lambda: fetch_member_versions() == versions, "the versions of the peers")

    run_lines(*go_back)
    file_when_healthy("back")
    assert gateway.fetch_status().get("gateway_version") == old_version
    assert f'"{VERSION}"' not in (computer.root / "ipchain-office@EM.log").read_text().rpartition('"starting"')[2]
    assert gateway.file("upgraded", "register", mark_named("other")).code == (409, "key-reused")


@pytest.mark.usefixtures("forked_starts")
def test_an_upgrade_under_load_loses_no_filing_and_keeps_the_order_after_the_vote(tmp_path, old_release):
    outcome = run_upgrade(tmp_path, old_release, "raft", filings=3)
    assert (outcome.retries > 0, find_faults(outcome)) == (True, [])

    blocks = outcome.ledgers["EM"]
    lost = outcome._replace(acknowledged={**outcome.acknowledged, "lost": {"state": "pending"}})
    moved = outcome._replace(acknowledged={"EM-0": {"state": "final", "block": 0}})
    doubled = outcome._replace(ledgers=dict.fromkeys(outcome.ledgers, blocks * 2))
    forked = outcome._replace(ledgers={**outcome.ledgers, "EM": [*blocks, {"entries": []}]})
    reordered = outcome._replace(ledgers=dict.fromkeys(outcome.ledgers, blocks[::-1]))
    assert all(map(find_faults, (lost, moved, doubled, forked, reordered)))
