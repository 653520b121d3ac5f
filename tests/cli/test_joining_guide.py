"""Runs `docs/operate/joining.md` line by line, with encrypted keys and TLS.

Only the home folder and the port are replaced. For `systemctl`, the test starts the command of the unit itself.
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

PAGE = (ROOT / "docs/operate/joining.md").read_text(encoding="utf-8")
LINES = "".join(re.findall(r"```console\n(.*?)```", PAGE, re.DOTALL)).splitlines()
UNIT = (ROOT / "nodes/systemd/ipchain-office@.service").read_text(encoding="utf-8")
OFFICE_COMMAND = re.search(r"^ExecStart=\S+ (.*)$", UNIT, re.MULTILINE)[1]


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
    monkeypatch.setattr("ipchain.cli.node.MODERATE_COST", MIN_COST)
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
