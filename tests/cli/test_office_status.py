"""What commands say about an office that is starting, has stopped, has a full disk, or belongs to another user."""

import json
import os
import shutil
import subprocess
import sys
import time
from contextlib import ExitStack
from datetime import timedelta
from itertools import count

import pytest

from ipchain.node.local_network.state import read_state
from ipchain.node.presence import is_present, mark_present
from tests.support.cli.commands import HEALTHY, ONE_OFFICE, ipchain, write
from tests.support.requirements import require

CONFINED_OFFICE = """
import os, sys
from ipchain.cli.app import main
from ipchain.node.storage.disk import FolderOnDisk
from ipchain.node.storage.store import Store
backup = Store.backup
Store.backup = lambda store, to: backup(store, to if "data" in to.parts else to.with_name("in-a-private-tmp"))
FolderOnDisk.measure_free_bytes = lambda _: 1 << (20 if os.path.exists("full") else 40)
sys.exit(main())
"""


def status_with(code, cwd):
    deadline = time.monotonic() + 60
    while True:
        status = ipchain("network", "status", "--json", cwd=cwd)
        report = json.loads(status.out)
        if status.code == code and report["offices"]["EM"]:
            return report
        assert time.monotonic() < deadline, status
        time.sleep(0.5)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("folder", "program"), [("elsewhere", "mosquitto"), ("network/offices/EM", "mosquitto"), ("elsewhere", "nats")]
)
def test_status_follows_an_office_that_was_started_by_hand(tmp_path, monkeypatch, folder, program):
    require(program)
    write(tmp_path, small=ONE_OFFICE)
    with monkeypatch.context() as patch:
        patch.setattr("ipchain.node.broker.certificates.CERTIFICATE_LIFETIME", timedelta(days=30))
        assert ipchain("network", "up", "small.ipchain.yaml", "--program", program, cwd=tmp_path).code == 0
    shutil.copytree(tmp_path / "network/offices/EM", tmp_path / "elsewhere")
    broker = read_state(tmp_path / "network").get_office_broker_address("EM")
    arguments = f"node EM --consortium network/consortium.yaml --broker {broker} --folder {folder} --test-keys --new"
    command = [sys.executable, "-c", CONFINED_OFFICE, *arguments.split()]
    with subprocess.Popen(command, cwd=tmp_path, stderr=subprocess.PIPE, text=True) as office:
        try:
            assert any("certificate-expires" in line for line in office.stderr)
            assert ipchain("network", "renew", cwd=tmp_path).code == 0
            warnings = status_with(0, tmp_path)["warnings"]
            assert ["EM uses" in warning for warning in warnings] == [True] * (folder == "elsewhere")

            assert ipchain("node", "backup", "EM", "copy.db", "--folder", folder, cwd=tmp_path).code == 0
            assert (tmp_path / "copy.db").read_bytes().startswith(b"SQLite")

            (tmp_path / "full").touch()
            assert "disk" in status_with(1, tmp_path)["problems"]["EM"]

            office.terminate()
            assert office.wait() == 0
            stopped = ipchain("network", "status", cwd=tmp_path)
            assert (stopped.code, "is not running" in stopped.out) == (1, True), stopped
        finally:
            office.kill()
            ipchain("network", "down", cwd=tmp_path)


@pytest.mark.slow
def test_a_network_is_not_healthy_while_no_office_reports(tmp_path):
    """A restarted broker has no report either, so offices on other computers may have run and stopped."""
    write(tmp_path, small=HEALTHY)
    assert ipchain("network", "up", "small.ipchain.yaml", cwd=tmp_path).code == 0
    try:
        status = ipchain("network", "status", "--json", cwd=tmp_path)
    finally:
        ipchain("network", "down", cwd=tmp_path)

    assert (status.code, sorted(json.loads(status.out)["problems"])) == (1, ["AU", "EM", "RU"]), status


@pytest.mark.sampled(6)
@pytest.mark.parametrize("has_data", [False, True])
@pytest.mark.parametrize("command", ["show EM mark-1", "file EM renew right=mark-1", "backup EM copy.db"])
def test_a_command_waits_for_as_long_as_the_office_is_starting(tmp_path, monkeypatch, command, has_data):
    attempts = count(1)
    presence = ExitStack()

    def end_start_at_fifth_attempt(data):
        if next(attempts) == 5:
            presence.close()
        return is_present(data)

    monkeypatch.setattr("ipchain.cli.offices.running_office._GRACE_S", 0)
    monkeypatch.setattr("ipchain.cli.offices.running_office.is_present", end_start_at_fifth_attempt)
    if has_data:
        (tmp_path / "data").mkdir()
    with presence:
        presence.enter_context(mark_present(tmp_path / "data"))
        result = ipchain("node", *command.split(), "--folder", ".", cwd=tmp_path)

    assert next(attempts) == 6
    assert (result.code, result.err.count("still starting")) == (4, 1), result


@pytest.mark.slow
def test_files_of_another_user_are_refused_with_the_command_that_helps(tmp_path, monkeypatch):
    (tmp_path / "data").mkdir(mode=0o700)
    (tmp_path / "data/ledger.db").touch(mode=0o600)
    monkeypatch.setattr(os, "geteuid", lambda: 54321)
    result = ipchain("node", "backup", "EM", "copy.db", "--folder", ".", cwd=tmp_path)

    assert (result.code, f"sudo chown -R 54321 {tmp_path}/data" in result.err) == (4, True), result
