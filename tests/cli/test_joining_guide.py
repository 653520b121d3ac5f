"""Grows a network by "Add an office" of `docs/operate/membership.md`, with encrypted keys and TLS.

Only names of places and offices are replaced. For `systemctl`, the test starts the command of the unit itself.
"""

import os
import re
import shlex
import subprocess
import time

import pytest

from ipchain.node.broker.held_port import ReservedPort
from ipchain.node.broker.program import PREFERENCE_VARIABLE
from ipchain.node.keys.key_file import MIN_COST
from tests.campaigns.rolling_upgrade import wait_for
from tests.support.cli.commands import ipchain
from tests.support.node.forked_command import Forked
from tests.support.paths import ROOT
from tests.support.requirements import require

pytestmark = pytest.mark.slow

PAGE = (ROOT / "docs/operate/membership.md").read_text(encoding="utf-8")
SECTION = PAGE.partition("## Add an office\n")[2].partition("\n## ")[0]
ADD_TO_FILE, PROPOSE = re.findall(r"```console\n(.*?)```", SECTION, re.DOTALL)
UNIT = (ROOT / "nodes/systemd/ipchain-office@.service").read_text(encoding="utf-8")
OFFICE_COMMAND = re.search(r"^ExecStart=\S+ (.*)$", UNIT, re.MULTILINE)[1]

# The steps that the page takes from the setup.
CREATE_KEYS = """\
$ mkdir -m 700 ~/MT && cd ~/MT
$ (umask 077; head -c 24 /dev/urandom | base64 > passphrase)
$ ipchain node keygen MT --network pilot --keys keys --passphrase-file passphrase
$ cp keys/MT-public-keys.yaml ~ && cd ~
"""
FOUND_NETWORK = """\
$ printf 'ipchain: 1\\ntitle: Pilot\\noffices: [EM]\\nconsensus: raft\\n' > pilot.ipchain.yaml
$ ipchain consortium make pilot.ipchain.yaml EM-public-keys.yaml
$ ipchain network up --consortium consortium.yaml --address localhost --port 8883 --no-start
# systemctl enable --now ipchain-broker
"""
START = """\
$ cp -r consortium.yaml network/offices/MT/credentials ~/MT && cd ~/MT
$ echo IPCHAIN_BROKER=localhost:8883 > office.env
$ ipchain node MT --broker localhost:8883 --consortium consortium.yaml --folder . --passphrase-file passphrase --new
# systemctl enable --now ipchain-office@MT
"""


def list_joining_lines(newcomer, members):
    """The first member is EM, whose proposal includes its vote."""
    return [
        *(CREATE_KEYS + ADD_TO_FILE).replace("MT", newcomer).splitlines(),
        *(f"$ cp consortium.yaml ~/{member}" for member in members),
        *(f"# systemctl restart ipchain-office@{member}" for member in members),
        *(START + PROPOSE).replace("MT", newcomer).splitlines(),
        *(f"$ ipchain node vote {member} admit-{newcomer}-1 yes --folder ~/{member}" for member in members[1:]),
    ]


LINES = [
    *(CREATE_KEYS + FOUND_NETWORK + START).replace("MT", "EM").splitlines(),
    "$ ipchain node file EM register right=mark-1 kind=trade-mark owner=ann --folder ~/EM",
    *list_joining_lines("MT", ["EM"]),
    "$ ipchain node file MT register right=mark-2 kind=trade-mark owner=bob --folder ~/MT",
    *list_joining_lines("EE", ["EM", "MT"]),
    "$ ipchain node file EE register right=mark-3 kind=trade-mark owner=cy --folder ~/EE",
    "$ ipchain network status --folder ~/network",
]


class Operator:
    def __init__(self, home):
        self.home = self.cwd = home
        self.services = {}
        self.output = ""

    def type(self, line):
        prompt, _, command = line.partition(" ")
        if prompt == "#":
            self._restart_service(command.rpartition(" ipchain-")[2])
        elif not command.startswith("ipchain "):
            script = ("bash", "-ec", f"{command} && pwd")
            self.cwd = (
                subprocess.check_output(script, cwd=self.cwd, env={**os.environ, "HOME": self.home}).decode().strip()
            )
        elif command.endswith("--new"):
            self._start_office("by-hand", self._split(command), self.cwd)
            self.stop("by-hand")
        else:
            wait_for(lambda: self._succeeds(command), command)
            if "Restart every broker" in self.output:
                self._restart_service("broker")

    def _split(self, command):
        return shlex.split(command.replace("~", str(self.home)))[1:]

    def _succeeds(self, command):
        """A member may not have heard of the candidate, or of the motion, in the moment after the last command."""
        result = ipchain(*self._split(command), cwd=self.cwd)
        self.output = result.out
        if result.code:
            assert re.search("does not answer|could not vote|not caught up|no motion|not admitted", result.all), result
            time.sleep(0.5)
        return result.code == 0

    def _restart_service(self, name):
        if name == "broker":
            self.stop(name)
            arguments = shlex.split(re.search("is started by: (.*)", self.output)[1])
            self.services[name] = subprocess.Popen(arguments, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            return
        office = name.removeprefix("office@")
        self.stop(office)
        variables = dict(line.split("=") for line in (self.home / office / "office.env").read_text().splitlines())
        self._start_office(office, OFFICE_COMMAND.replace("%i", office).split(), self.home / office, **variables)

    def _start_office(self, name, words, cwd, **variables):
        log = self.home / f"{name}.log"
        with log.open("wb") as file:
            process = self.services[name] = Forked(
                *words, cwd=cwd, env=os.environ | variables, stdout=file, stderr=file
            )
        wait_for(lambda: '"connected"' in log.read_text() or process.poll() is not None, name)
        assert process.poll() is None, log.read_text()

    def stop(self, name):
        if process := self.services.pop(name, None):
            process.terminate()
            process.wait()


@pytest.mark.parametrize("program", ["mosquitto", pytest.param("nats", marks=pytest.mark.broad)])
def test_the_guide_grows_a_network_from_one_office_to_three(program, tmp_path, monkeypatch):
    require(program)
    monkeypatch.setenv(PREFERENCE_VARIABLE, program)
    monkeypatch.setattr("ipchain.cli.offices.node.MODERATE_COST", MIN_COST)
    operator = Operator(tmp_path)
    with ReservedPort("127.0.0.1") as port:
        try:
            for line in LINES:
                operator.type(line.replace("8883", str(port.number)))
            assert operator.output.count(", healthy") == 3

            operator.stop("EM")
            operator.type("$ ipchain node file EE assign right=mark-3 assignor=cy assignee=dan --folder ~/EE")
            operator.type("$ ipchain node motions EE --folder ~/EE")
            assert "members: EE, EM, MT" in operator.output
            operator.type("$ ipchain node show EE mark-1 --folder ~/EE")
        finally:
            for name in reversed(list(operator.services)):
                operator.stop(name)
