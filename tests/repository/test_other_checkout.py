"""Benchmarks and the samples of a release run our scripts on another checkout's ipchain."""

import os
import subprocess
import sys

from tests.support import other_checkout
from tests.support.paths import ROOT


def test_the_script_is_ours_and_ipchain_is_that_of_the_other_checkout(tmp_path):
    sources = {
        "tests/__init__.py": "raise SystemExit('the other tests')",
        "ipchain/__init__.py": "",
        "ipchain/cli/run.py": "print('the other ipchain')",
    }
    for name, source in sources.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(source)
    command = (sys.executable, *other_checkout.build_arguments("tests.bench.short_workloads", "imports"))

    output = subprocess.check_output(command, cwd=ROOT, env=os.environ | {"PYTHONPATH": str(tmp_path)}, text=True)

    assert output.splitlines()[0] == "the other ipchain"
