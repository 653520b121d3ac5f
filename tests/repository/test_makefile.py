"""The Makefile finds a suitable Python, or explains why there is none."""

import os
import shlex
import subprocess
import sys

import pytest

from tests.support.paths import ROOT
from tests.support.requirements import require

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("module", ["venv", "ensurepip"])
def test_a_missing_module_gets_the_remedy_and_no_traceback(module, tmp_path):
    (tmp_path / f"{module}.py").write_text(f"raise ModuleNotFoundError({module!r})\n")
    command = (require("make"), "demo", f"PYTHON={sys.executable}", f"VENV={tmp_path / 'venv'}")
    environment = os.environ | {"PYTHONPATH": str(tmp_path), "MAKEFLAGS": ""}

    make = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False)

    assert make.returncode != 0
    assert f"apt install python3.{sys.version_info.minor}-venv" in make.stderr
    assert "Traceback" not in make.stderr
    assert not (tmp_path / "venv").exists()


def write_python(folder, name, version):
    """Write a command that runs `-c` as if it had this version, and reports any other use."""
    pretence = f"import sys; sys.version_info = {version}; "
    command = folder / name
    command.write_text(
        "#!/bin/sh\n"
        f'[ "$1" = -c ] && exec {shlex.quote(sys.executable)} -S -c "{pretence}$2"\n'
        f'echo "{name} was chosen"; exit 1\n'
    )
    command.chmod(0o755)


def make_demo(folder, *variables):
    """Run `make demo` with only this folder on the PATH."""
    command = (require("make"), "demo", f"VENV={folder / 'venv'}", *variables)
    environment = {"PATH": str(folder)}
    (folder / "echo").symlink_to(require("echo"))
    return subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False)


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("default_version", "chosen_python"), [((3, 13), "python3.15"), ((3, 14), "python3"), ((3, 16), "python3")]
)
def test_another_python_is_chosen_if_the_default_is_unsupported(default_version, chosen_python, tmp_path):
    write_python(tmp_path, "python3", default_version)
    write_python(tmp_path, "python3.15", (3, 15))

    assert f"{chosen_python} was chosen" in make_demo(tmp_path).stdout


@pytest.mark.parametrize("variables", [(), ("PYTHON=python3",), ("PYTHON=absent",)])
def test_an_old_or_absent_python_gets_the_remedy(variables, tmp_path):
    write_python(tmp_path, "python3", (3, 13))

    make = make_demo(tmp_path, *variables)

    assert make.returncode != 0
    assert "make PYTHON=" in make.stderr
    assert "was chosen" not in make.stdout


def test_an_existing_environment_keeps_its_python(tmp_path):
    """`venv` over the environment of another Python would pair that program with this one's standard library."""
    write_python(tmp_path, "python3", (3, 14))
    environment_python = tmp_path / "venv/bin/python"
    environment_python.parent.mkdir(parents=True)
    environment_python.write_text('#!/bin/sh\n[ "$3" = --version ] && exit\necho "the environment was used"; exit 1\n')
    environment_python.chmod(0o755)

    assert "the environment was used" in make_demo(tmp_path).stdout
