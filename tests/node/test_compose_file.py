"""The shell code of `nodes/compose.yaml`, run without Docker."""

import os
import re
import subprocess
from contextlib import contextmanager

import pytest
import yaml

from tests.support.paths import ROOT

SERVICES = yaml.safe_load((ROOT / "nodes/compose.yaml").read_text(encoding="utf-8").replace("$$", "$"))["services"]
OFFICE = SERVICES["office"]
UNIT = (ROOT / "nodes/systemd/ipchain-office@.service").read_text(encoding="utf-8")
FINAL_EXIT_CODES = re.search(r"RestartPreventExitStatus=(.*)", UNIT)[1].split()


@contextmanager
def start_entrypoint(folder, office_script):
    """Run the entrypoint with a shell in the place of ipchain, and with this folder as /tmp."""
    (folder / "ipchain").symlink_to("/bin/sh")
    command = [*(word.replace("/tmp/", "./") for word in OFFICE["entrypoint"]), "-c", office_script]
    environment = {"PATH": f"{folder}:{os.defpath}"}
    with subprocess.Popen(command, cwd=folder, env=environment, stderr=subprocess.PIPE, text=True) as container:
        try:
            yield container
        finally:
            container.terminate()


def is_healthy(folder):
    return subprocess.call(["sh", "-c", OFFICE["healthcheck"]["test"].replace("/tmp/", "./")], cwd=folder) == 0


@pytest.mark.parametrize("code", FINAL_EXIT_CODES)
def test_where_the_unit_forbids_a_restart_the_container_stays_up_and_is_unhealthy(tmp_path, code):
    with start_entrypoint(tmp_path, f"exit {code}") as container:
        assert f"code {code}" in container.stderr.readline()
        assert not is_healthy(tmp_path)
        assert container.poll() is None
    assert container.returncode == int(code)


def test_after_a_crash_the_container_exits_so_that_docker_restarts_it(tmp_path):
    with start_entrypoint(tmp_path, "exit 70") as container:
        assert container.wait() == 70


def test_a_restarted_container_is_healthy_and_lets_its_office_stop_cleanly(tmp_path):
    (tmp_path / "office-failed").touch()
    with start_entrypoint(tmp_path, "trap 'exit 0' TERM; echo ready >&2; while :; do sleep 0.01; done") as container:
        assert container.stderr.readline() == "ready\n"
        assert is_healthy(tmp_path)
    assert container.returncode == 0


def test_the_image_installs_only_the_newest_wheel(tmp_path):
    for version in ("0.5.0", "0.10.0", "0.9.1"):
        (tmp_path / f"ipchain-{version}-py3-none-any.whl").touch()
    operands = re.search(r"RUN pip install --no-cache-dir (.*)", OFFICE["build"]["dockerfile_inline"])[1]

    wheels = subprocess.check_output(["sh", "-c", f"echo {operands}"], cwd=tmp_path, text=True)

    assert wheels.split() == ["./ipchain-0.10.0-py3-none-any.whl"]


def test_mosquitto_is_limited_to_the_versions_with_acl_file():
    assert SERVICES["broker"]["image"] == "eclipse-mosquitto:2"
    for path in ("nodes/broker/mosquitto.conf", "docs/operate/setup.md"):
        assert "Mosquitto 2.0.11 or a later 2.x" in (ROOT / path).read_text(encoding="utf-8")
