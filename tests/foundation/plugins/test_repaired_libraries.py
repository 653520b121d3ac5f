"""From a bug in a library to its fix: the finding is saved, and each later run gets the verdict of the current code."""

import json
import re
import sys

import pytest

from tests.support.paths import ROOT
from tests.support.plugins.own_code import command, small_in
from tests.support.wording.sentences import pattern

pytestmark = pytest.mark.slow

PLUGIN = f"""\
from ipchain.extend import Bridge

class Chief(Bridge):
    command = {(sys.executable, "-B", "program.py")!r}
    patience_s = 60

    def timeout(self, now, timer):
        self.patience_s = PATIENCE_S if timer == "bridge:batch" and now > 2_000_000 else 60
        return super().timeout(now, timer)
"""

FILING = """\
ipchain: 1
plugins: {Chief: {protocol: "plugin.py:Chief"}}
offices: 3
duration: 20 s
consensus: {protocol: Chief}
load: {rate: 1/s, at_offices: [QN], arrivals: evenly-spaced, until: 3 s}
expect:
  - limit: {metric: commit_latency, stat: max, below: 5 s}
"""

RUN = "run filing.ipchain.yaml --allow-code"
FUZZ = "fuzz plugin.py:Chief --allow-code --jobs 1 --seeds"
NO_AUDIT = "Votes and terms were not audited"
ASSERTION = "assert line['do'] != 'propose'"
ENDLESS_LOOP = "while line['do'] == 'propose' and line['now'] > 2_000_000: time.sleep(1)"


def write_program(folder, patience_s=60):
    (folder / "program.py").write_text((ROOT / "tests/support/plugins/bridge_chief.py").read_text())
    (folder / "plugin.py").write_text(PLUGIN.replace("PATIENCE_S", str(patience_s)))
    (folder / "filing.ipchain.yaml").write_text(FILING)


def write_library(folder, step="pass", repeat_us=500_000, state=None):
    (folder / "library.py").write_text(
        f"import time\nREPEAT_US = {repeat_us}\nSTATE = {state}\ndef step(line):\n    {step}\n"
    )


@pytest.mark.parametrize(
    ("target", "run_count", "earlier_folder", "last_folder"),
    [
        ("filing.ipchain.yaml", 3, "filing-1", "filing-1-2"),
        pytest.param(".", 4, "filing-1-2", "filing-1-3", marks=pytest.mark.broad),
    ],
)
def test_each_change_of_a_library_gets_its_verdict_and_names_the_earlier_folder(
    tmp_path, target, run_count, earlier_folder, last_folder
):
    write_program(tmp_path)
    results = []
    for repeat_us in (60_000_000, 500_000, 500_000, 8_000_000)[:run_count]:
        write_library(tmp_path, repeat_us=repeat_us)
        results.append(command(f"run {target} --allow-code", tmp_path))

    assert [code for code, _ in results] == [1, 0, 0, 1][:run_count]
    assert pattern("run-differences.environment").search(" ".join(results[1][1].split()))
    assert "filing-1" in results[1][1]
    summary = json.loads((tmp_path / "runs" / last_folder / "summary.json").read_text())
    assert summary["differs"] == {"folder": earlier_folder, "what": ["environment"]}


def test_a_comparison_takes_no_run_of_a_program_from_the_cache(tmp_path):
    write_program(tmp_path)
    (tmp_path / "filing.ipchain.yaml").write_text(FILING + "compare: {axes: {offices: [3, 4]}, seeds: 1}\n")
    codes = []
    for repeat_us in (60_000_000, 500_000, 60_000_000):
        write_library(tmp_path, repeat_us=repeat_us)
        codes.append(command(f"{RUN} --jobs 1", tmp_path)[0])

    assert codes == [1, 0, 1]


SLOW_LINKS = """\
network: {shape: own.py:own}
consensus: {protocol: hub, block_interval: 0 s, relay_window: 0 s}
expect: [{limit: {metric: commit_latency, stat: max, below: 100 ms}}]
"""
COMPARISON = "compare: {axes: {duration: [5 s]}, seeds: 1-2}"


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("more", [COMPARISON, ""])
def test_a_package_that_a_python_plugin_imports_may_change(tmp_path, monkeypatch, more):
    (package := tmp_path / "site/delays").mkdir(parents=True)
    (package / "__init__.py").write_text("from delays.values import DELAY_US")
    monkeypatch.syspath_prepend(package.parent)
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    small_in(tmp_path, SLOW_LINKS + more, "def own(link, random):\n    import delays\n    return delays.DELAY_US\n")
    results = []
    for delay_us in (100_000, 1_000, None, 90_000):
        if delay_us:
            (package / "values.py").write_text(f"DELAY_US = {delay_us}")
        results.append(command("run small.ipchain.yaml --allow-code --jobs 1", tmp_path))
        for name in ("delays", "delays.values"):
            sys.modules.pop(name, None)

    assert [code for code, _ in results] == [1, 0, 0, 1]
    assert ["from the cache" in output for _, output in results] == [False, False, bool(more), False]


def test_runs_of_a_package_that_was_edited_after_its_import_do_not_stay_in_the_cache(tmp_path, monkeypatch):
    """Under `--watch` or in a notebook, the old code runs on although the files are new."""
    (site := tmp_path / "site").mkdir()
    monkeypatch.syspath_prepend(site)
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    small_in(tmp_path, SLOW_LINKS + COMPARISON, "def own(link, random):\n    import delay\n    return delay.US\n")
    line = "run small.ipchain.yaml --allow-code --jobs 1"
    for delay_us in (1_000, 100_000):
        (site / "delay.py").write_text(f"US = {delay_us}")
        assert command(line, tmp_path)[0] == 0

    del sys.modules["delay"]  # as in a new process
    code, _ = command(line, tmp_path)
    sys.modules.pop("delay", None)
    assert code == 1


def test_a_cached_failure_that_does_not_repeat_names_the_remedy(tmp_path):
    plugin = "from pathlib import Path\ndef own(link, random): return int(Path('delay').read_text())"
    small_in(tmp_path, SLOW_LINKS + COMPARISON, plugin)
    line = "run small.ipchain.yaml --allow-code --jobs 1"
    (tmp_path / "delay").write_text("100000")
    assert command(line, tmp_path)[0] == 1

    (tmp_path / "delay").write_text("1000")
    code, output = command(line, tmp_path)
    assert (code, "--fresh" in output) == (2, True)
    assert command(f"{line} --fresh", tmp_path)[0] == 0


def test_a_hang_is_saved_ends_the_search_and_holds_after_the_fix(tmp_path):
    write_program(tmp_path, patience_s=1)
    write_library(tmp_path, ENDLESS_LOOP)
    code, output = command(f"{FUZZ} 1-3 --record record.json", tmp_path)

    assert code == 1
    assert "endless loop or a deadlock" in output
    assert "flush" not in output
    record = json.loads((tmp_path / "record.json").read_text())
    assert (record["violating_seeds"], record["schedules"]) == ([1], 1)

    reproduce = re.search("Reproduce: ipchain (.*)", output)[1]
    code, output = command(reproduce, tmp_path)
    assert (code, "gave no answer" in output) == (2, True)

    write_library(tmp_path)
    assert command(f"{reproduce} --set plugins.Chief.protocol={write_patient_plugin(tmp_path)}", tmp_path)[0] == 0


def write_patient_plugin(folder):
    (folder / "patient.py").write_text(PLUGIN.replace("PATIENCE_S", "60"))
    return "patient.py:Chief"


def test_saved_schedules_of_a_plugin_without_durable_state_hold_after_the_fix(tmp_path):
    write_program(tmp_path)
    write_library(tmp_path, ASSERTION)
    code, output = command(f"{FUZZ} 1-4", tmp_path)
    assert (code, output.count(NO_AUDIT)) == (1, 1)

    write_library(tmp_path)
    assert len(list(tmp_path.glob("found/*.yaml"))) == 4
    assert command("run found --allow-code --jobs 1", tmp_path)[0] == 0
    code, output = command(f"{FUZZ} 1", tmp_path)
    assert (code, output.count(NO_AUDIT)) == (0, 1)


def test_the_saved_crash_of_a_plugin_with_durable_state_keeps_the_audit(tmp_path):
    write_program(tmp_path)
    write_library(tmp_path, ASSERTION, state={"term": 0})
    assert command(f"{FUZZ} 1", tmp_path)[0] == 1
    line = "run found/drawn-Chief-1.ipchain.yaml --allow-code"

    write_library(tmp_path, state={"term": 0})
    assert command(line, tmp_path)[0] == 0

    write_library(tmp_path, state={"term": 1})  # which no record stores
    code, output = command(line, tmp_path)
    assert (code, "plugin.term-is-durable" in output) == (1, True)


def test_the_fuzzer_says_how_to_run_a_finding_with_an_edited_python_plugin(tmp_path):
    code = "from ipchain.consensus.raft.core import RaftCore\nclass Own(RaftCore):\n    def request(self, now):\n"
    (tmp_path / "own.py").write_text(code + "        assert False")
    _, output = command("fuzz own.py:Own --allow-code --seeds 1", tmp_path)
    assert NO_AUDIT not in output

    (tmp_path / "own.py").write_text(code + "        return super().request(now)")
    reproduce = re.search("Reproduce: ipchain (.*)", output)[1]
    override = re.search("--set .*", output)[0]
    assert command(reproduce, tmp_path)[0] == 2
    assert command(f"{reproduce} {override}", tmp_path)[0] == 0
