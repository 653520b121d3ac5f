"""The network of the operator's guide, driven by the commands that the guide prints."""

import re
import shlex
import shutil
import time

from tests.support.cli.commands import ipchain
from tests.support.node.forked_command import Forked
from tests.support.paths import ROOT

PAGES = (ROOT / "docs" / "operate" / "setup.md", ROOT / "docs" / "operate" / "backup-and-recovery.md")
GUIDE = "\n".join(page.read_text(encoding="utf-8") for page in PAGES)
TYPED = re.findall(r"^\$ ipchain (.*)$", GUIDE, re.MULTILINE)
OFFICES = ("AU", "EM", "RU")


def wait_for(words, process, log):
    while words not in (said := log.read_text(encoding="utf-8")):
        assert process.poll() is None, said
        time.sleep(0.02)


class GuideNetwork:
    """The guide's three offices, with encrypted keys, each in its own folder below one home folder."""

    def __init__(self, home, port):
        self.home, self.port = home, port
        self.processes = {}

    def split(self, line, office="EM"):
        line = line.removeprefix("ipchain ").replace("broker.example", "localhost").replace("8883", str(self.port))
        if not line.startswith("consortium"):
            line = line.replace("EM", office)
        return shlex.split(line.replace("~", str(self.home)))

    def type(self, line, office=None, code=0):
        result = ipchain(*self.split(line, office or "EM"), cwd=self.home / (office or ""))
        assert result.code == code, (line, result)
        return result

    def start_offices(self, line):
        for office in OFFICES:
            with (self.home / f"{office}.log").open("wb") as log:
                words = self.split(line, office)
                self.processes[office] = Forked(*words, cwd=self.home / office, stdout=log, stderr=log)
        for office, process in self.processes.items():
            wait_for('"reason": "begun"', process, self.home / f"{office}.log")

    def kill_offices(self):
        for process in self.processes.values():
            process.kill()
            process.wait()

    def distribute_consortium_file(self):
        for office in OFFICES:
            shutil.copy(self.home / "consortium.yaml", self.home / office)

    def file(self, office, right):
        return self.type(f"node file EM register right={right} kind=trade-mark owner=ann --folder .", office)
