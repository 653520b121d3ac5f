"""An office and its gateway as services: SIGHUP, a closed terminal, and a backup by root."""

import os
import signal
import subprocess
import sys
import time

import pytest

from ipchain.node.control_client import ControlClient
from tests.support.cli.commands import ipchain
from tests.support.node.gateway_harness import gateway_of, mark_named
from tests.support.node.node_network import PATIENCE_S, open_network
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow


IN_TERMINAL = """
import fcntl, os, signal, sys, termios
fcntl.ioctl(0, termios.TIOCSCTTY, 0)
signal.signal(signal.SIGHUP, getattr(signal, sys.argv[1]))
os.execv(sys.executable, [sys.executable, "-m", "ipchain", *sys.argv[2:]])
"""


@pytest.fixture
def network(tmp_path):
    with open_network(tmp_path, ("US",)) as network:
        yield network


def wait_for_log(network, name, text, count=1):
    deadline = time.monotonic() + PATIENCE_S
    while network.log(name).count(text) < count:
        assert network.processes[name].poll() is None, network.log(name)
        assert time.monotonic() < deadline, network.log(name)
        time.sleep(0.02)


def test_sighup_is_logged_and_stops_neither_office_nor_gateway(network):
    network.start("US")
    with gateway_of(network, "US") as gateway:
        for count in (1, 2):
            for name, text in (("US", '"sighup-ignored"'), (gateway.name, "SIGHUP ignored")):
                network.processes[name].send_signal(signal.SIGHUP)
                wait_for_log(network, name, text, count)

        assert gateway.file("after", "register", mark_named("after")).json["state"] == "final"
    network.processes["US"].terminate()
    assert network.processes["US"].wait(PATIENCE_S) == 0


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("disposition", ["SIG_DFL", "SIG_IGN"], ids=["foreground", "nohup"])
def test_closing_its_terminal_stops_an_office_cleanly_except_under_nohup(network, disposition):
    words = f"node US --consortium consortium.yaml --broker {network.broker.address} --data data --keys keys/US"
    command = (sys.executable, "-c", IN_TERMINAL, disposition, *words.split(), "--test-keys", "--new")
    terminal, device = os.openpty()
    with (network.folder / "US.log").open("wb") as log:
        office = subprocess.Popen(command, cwd=network.folder, stdin=device, stderr=log, start_new_session=True)
    network.processes["US"] = office
    os.close(device)
    wait_for_log(network, "US", '"connected"')

    office.send_signal(signal.SIGHUP)
    wait_for_log(network, "US", '"sighup-ignored"')
    os.close(terminal)

    if disposition == "SIG_IGN":
        wait_for_log(network, "US", '"sighup-ignored"', 2)
    else:
        assert office.wait(PATIENCE_S) == 0
        assert '"stopped"' in network.log("US")


@pytest.mark.parametrize("name", ["office", "gateway"])
def test_systemd_restarts_a_service_that_sighup_ended_while_it_started(name):
    unit = (ROOT / "nodes" / "systemd" / f"ipchain-{name}@.service").read_text(encoding="utf-8")

    assert "\nRestartForceExitStatus=SIGHUP\n" in unit.partition("[Service]")[2]


def test_a_backup_that_the_office_cannot_write_names_the_user_to_run_it_as(network, tmp_path, monkeypatch):
    """Root reaches the socket of another user's office, which cannot write into root's folders."""
    network.start("US")
    wait_for_log(network, "US", '"connected"')
    copy = ControlClient.copy
    monkeypatch.setattr(ControlClient, "copy", lambda client, to: copy(client, tmp_path / "unreachable" / to.name))
    monkeypatch.setattr(os, "geteuid", lambda: 54321)

    result = ipchain("node", "backup", "US", "copy.db", "--data", network.data("US"), cwd=tmp_path)

    assert (result.code, f"'sudo -u {network.data('US').owner()}'" in result.err) == (4, True), result
