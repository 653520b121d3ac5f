"""The Makefile explains a Python that cannot create a virtual environment."""

import os
import subprocess
import sys

import pytest
from house import ROOT
from tools import require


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
