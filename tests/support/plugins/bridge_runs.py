"""Scenarios with a protocol behind the bridge, and checks on its child processes."""

import sys
import time

import pytest

from tests.support.paths import ROOT
from tests.support.plugins.own_code import small_in
from tests.support.requirements import list_processes

CHILD = ROOT / "tests/support/plugins/bridge_child.py"
RUN = "run small.ipchain.yaml --allow-code"


def plugin(misdeed="", patience_s=60):
    return f"""\
from ipchain.extend import ReadingBridge

class Own(ReadingBridge):
    command = {(sys.executable, "-S", str(CHILD), misdeed)!r}

    def receive(self, now, sender, message):
        self.patience_s = {patience_s} if self.context.me == "JP" else 60
        return super().receive(now, sender, message)
"""


def story(folder, code=None, more=""):
    return small_in(folder, f"consensus: own.py:Own\n{more}", code or plugin())


def wait_until(condition):
    for _ in range(3000):
        if condition():
            return
        time.sleep(0.02)
    pytest.fail("it never happened")


def assert_children_end(folder):
    groups = set((folder / "groups").read_text().split())

    assert groups
    wait_until(lambda: groups.isdisjoint(group for (group,) in list_processes("pgid")))
