"""Fixtures that several tests of the commands use."""

import os

import pytest

from ipchain.node.broker import process
from tests.support.node.forked_command import Forked


@pytest.fixture
def forked_offices(monkeypatch):
    """Fork the offices that `ipchain network up` starts: their imports would be most of the test.

    `test_child_processes.py` starts one as a user does.
    """
    offices, spawn = [], process.start

    def start(arguments, log):
        if "-m" not in arguments:  # a broker
            return spawn(arguments, log)
        # With PYTHONUTF8, they would need fork servers of their own.
        env = {name: value for name, value in os.environ.items() if name != "PYTHONUTF8"}
        with log.open("ab") as output:
            office = Forked(*arguments[arguments.index("-m") + 2 :], stdout=output, stderr=output, env=env)
        offices.append(office)
        return process.Process(office.pid, process._read_state_and_start(office.pid)[1])

    monkeypatch.setattr(process, "start", start)
    yield
    for office in offices:
        office.kill()
        office.wait()
