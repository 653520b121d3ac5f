"""No child process takes code from the working folder."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from ipchain.foundation.child_processes import build_module_command, build_worker_command, find_executable
from ipchain.version import PACKAGE

SCENARIO = "ipchain: 1\ntitle: One office\noffices: [EM]\nduration: 1 s\nconsensus: {model: raft}\n"


@pytest.fixture
def planted(tmp_path, monkeypatch):
    """Make a colleague's folder the working folder. Returns the file that its modules create when they run."""
    for module in ("queue", "asyncio", "msgspec", "sitecustomize"):
        (tmp_path / f"{module}.py").write_text("open('it-ran', 'w').close()\n", encoding="utf-8")
    monkeypatch.chdir(tmp_path)
    return tmp_path / "it-ran"


def run_ipchain(*words):
    return subprocess.run((sys.executable, "-m", "ipchain", *words), capture_output=True, text=True, check=False)


@pytest.mark.slow
def test_offices_and_gateways_import_nothing_from_the_working_folder(planted):
    Path("a.ipchain.yaml").write_text(SCENARIO, encoding="utf-8")
    try:
        started = run_ipchain("network", "up", "a.ipchain.yaml", "--offices")
    finally:
        run_ipchain("network", "down")

    assert not planted.exists()
    assert started.returncode == 0, started.stderr


@pytest.mark.slow
@pytest.mark.parametrize("entry", ["", ".", "absolute"])
def test_a_worker_finds_a_users_own_module_but_no_replacement_of_an_installed_one(planted, monkeypatch, entry):
    Path("my_study.py").touch()
    monkeypatch.setattr(sys, "path", [str(planted.parent) if entry == "absolute" else entry, *sys.path])

    subprocess.run(build_worker_command("import queue, my_study"), check=True)

    assert not planted.exists()


def test_the_working_folder_stays_on_the_path_only_if_ipchain_is_there(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    assert "-P" in build_module_command("ipchain")
    monkeypatch.chdir(PACKAGE.parent)
    assert "-P" not in build_module_command("ipchain")


@pytest.mark.parametrize("entry", ["", ".", "bin/.."])
def test_no_program_is_found_through_a_relative_entry_of_the_path(tmp_path, monkeypatch, entry):
    (tmp_path / "bin").mkdir()
    (tmp_path / "mosquitto").touch(mode=0o755)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PATH", f"{entry}{os.pathsep}{tmp_path / 'bin'}")

    assert find_executable("mosquitto") is None
    assert find_executable("mosquitto", str(tmp_path)) == str(tmp_path / "mosquitto")


@pytest.mark.slow
def test_only_one_module_builds_the_command_of_a_new_interpreter():
    modules = {path.name for path in PACKAGE.rglob("*.py") if b"sys.executable" in path.read_bytes()}

    assert modules == {"child_processes.py", "__main__.py"}, "__main__ only restarts itself with the same arguments"
