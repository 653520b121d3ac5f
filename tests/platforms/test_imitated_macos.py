"""Live offices under the imitation of macOS in this folder."""

import subprocess
import sys

import pytest

from tests.support.paths import ROOT
from tests.support.requirements import default_environment, require

pytestmark = pytest.mark.slow

SCENARIO = """\
ipchain: 1
title: A filing survives a crash
offices: [EM, GB, JP]
duration: 5 min
parties: [Ann]
steps:
  - {at: 3 s, register: {right: nova, kind: trade-mark, at_office: JP, owner: Ann}}
faults:
  - {at: 1 s, for: 1 s, crash: GB}
"""

# The run ends on a condition, so that a slow machine cannot fail it.
RUN_UNTIL_ALL_EXECUTE = """
import os
from fractions import Fraction
from ipchain.simulator.transports import build_worlds
from ipchain.scenario.loader import load
from ipchain.scenario.driver.host import StopRun
from ipchain.foundation.trace import EntryExecuted, OfficeStarted

offices = set()

def stop_when_done(now):
    if len(offices) == 3:
        raise StopRun("completed")

options = dict(watchers=lambda *_: (), signatures="ed25519", keep_messages=False, speed=Fraction(1))
world, _ = build_worlds("mqtts", load("filing.ipchain.yaml"), **options)
world.listen({EntryExecuted: (lambda _, event: offices.add(event.office),)})
world.run(stop_when_done)
print("started", *sorted(event.office for _, event in world.trace if isinstance(event, OfficeStarted)))
print("executed", *sorted(offices))
print("open files", os.sysconf("SC_OPEN_MAX"))
"""


@pytest.fixture
def run_python(tmp_path):
    """Return a function that runs Python under the imitation. As on a Mac, TMPDIR is long and behind a link."""
    require("ps")
    (tmp_path / "private" / ("T" * 100)).mkdir(parents=True)
    (tmp_path / "var").symlink_to("private")
    (tmp_path / "filing.ipchain.yaml").write_text(SCENARIO, encoding="utf-8")
    environment = {name: value for name, value in default_environment().items() if not name.startswith("PYTEST_")}
    environment |= {"PYTHONPATH": str(ROOT / "tests/platforms/macos"), "TMPDIR": str(tmp_path / "var" / ("T" * 100))}

    def run(*arguments):
        command = [sys.executable, *arguments]
        result = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
        assert result.returncode == 0, result.stdout + result.stderr
        return result.stdout

    return run


def test_the_imitation_is_in_effect(run_python):
    script = "import os, sys; __package__ = 'ipchain'; print(sys.platform == 'darwin', os.path.exists('/proc'))"
    assert run_python("-c", script).split() == ["True", "False"]


def test_an_office_crashes_and_restarts_over_mqtt_and_no_file_is_left(run_python, tmp_path):
    lines = run_python("-c", RUN_UNTIL_ALL_EXECUTE).splitlines()
    assert lines == ["started EM GB GB JP", "executed EM GB JP", "open files 1024"]
    assert list(tmp_path.glob("private/*/*")) == []
