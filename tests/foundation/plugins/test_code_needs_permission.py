"""A scenario or run folder from somebody else runs no code. The code here leaves a file behind if it runs."""

import json
import re
import sys

import pytest

import ipchain
from ipchain.cli.app import main
from ipchain.foundation.plugins.mistakes import CodeNotAllowed
from ipchain.problems import ScenarioError
from ipchain.report.run_folder import read_run
from ipchain.simulator import runner
from tests.support.plugins.own_code import SMALL, command, small_in

CODE = """\
import pathlib
pathlib.Path({mark!r}).touch()
def fine(trace): pass
def count(trace): return len(trace)
def equal(weights): return dict.fromkeys(weights, 1)
"""
NAMED = "governance: own.py:equal\nplugins:\n  fine: {check: own.py:fine}\n  count: {metric: own.py:count}\n"
COMPARED = "variants: {consensus: {a: raft, b: hub}}\ncompare: {axes: {consensus: [a, b]}, seeds: 1-2}\n"


@pytest.fixture
def mark(tmp_path):
    small_in(tmp_path, NAMED, CODE.format(mark=str(tmp_path / "ran")))
    return tmp_path / "ran"


def forget(mark):
    """As in a new process."""
    mark.unlink()
    for name in [name for name in sys.modules if name.startswith("ipchain_plugin_")]:
        del sys.modules[name]


@pytest.mark.sampled(7)
@pytest.mark.parametrize("verb", ["check", "check --fix", "explain", "run", "run --dry-run", "fuzz", "shrink"])
def test_every_verb_names_the_file_and_refuses(verb, mark):
    code, said = command(f"{verb} small.ipchain.yaml", mark.parent)
    assert (code, mark.exists()) == (2, False)
    assert "'own.py'" in said
    assert "--allow-code" in said


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    "lines",
    [
        "consensus: own.py:X",
        "consensus: {model: own.py:X}",
        "network: {shape: own.py:X}",
        "expect: [{violates: own.py:X}]",
        "expect: [{limit: {metric: own.py:X, below: 3}}]",
        "ledgers: {a: {offices: [EM], consensus: own.py:X}, b: {offices: [JP, US]}}",
        "variants: {governance: {unused: own.py:X}}",
        "compare: {axes: {}, metrics: [own.py:X.mean]}",
        "plugins: {unused: {load: own.py:X}}",
        "extends: base.yaml",
    ],
)
def test_code_is_refused_wherever_it_stands(lines, mark):
    (mark.parent / "base.yaml").write_text(SMALL + "consensus: own.py:X\n")
    with pytest.raises(ScenarioError, match=r"(?s)E120.*own\.py"):
        ipchain.load(small_in(mark.parent, lines))
    assert not mark.exists()


def test_the_flag_lets_it_run_and_ends_with_the_command(mark):
    assert command("--allow-code check small.ipchain.yaml", mark.parent)[0] == 0
    assert mark.exists()
    with pytest.raises(ScenarioError, match="E120"):
        ipchain.load(mark.parent / "small.ipchain.yaml")


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("more", ["", COMPARED], ids=["run", "comparison"])
def test_a_stored_folder_opens_without_its_code_and_repeats_only_with_the_flag(more, mark):
    folder = small_in(mark.parent, NAMED + more).parent
    assert command("run small.ipchain.yaml --allow-code --jobs 1", folder)[0] == 0
    forget(mark)
    (folder / "own.py").unlink()
    for line in ("report runs/latest --lang zh", "export runs/latest", *["compare runs/latest"] * bool(more)):
        assert command(line, folder)[0] == 0, line
    assert "count.mean" in ipchain.load_runs(folder / "runs").columns
    code, said = command("run runs/latest", folder)
    assert (code, "own.py" in said, mark.exists()) == (2, True, False)
    code, said = command("run runs/latest --allow-code --jobs 1", folder)
    assert (code, "same trace hash" in said, mark.exists()) == (0, True, True)


@pytest.mark.slow
def test_an_opened_run_cannot_be_played_and_changed_code_is_noticed(mark):
    stored = ipchain.run(mark.parent / "small.ipchain.yaml", allow_code=True).save(mark.parent / "runs")
    forget(mark)
    with pytest.raises(CodeNotAllowed, match=r"own\.py"):
        runner.run(read_run(stored).scenario)
    with (stored / "beside" / "own.py").open("a") as file:
        file.write("# more\n")
    code, said = command(["run", str(stored), "--allow-code"], mark.parent)
    assert (code, "was changed" in said, mark.exists()) == (2, True, False)


def test_handing_over_one_plugin_allows_no_file(mark):
    with pytest.raises(ScenarioError, match="E120"):
        ipchain.run(mark.parent / "small.ipchain.yaml", checks={"mine": lambda _trace: True})
    assert not mark.exists()


def test_an_import_of_handed_code_is_not_answered_from_the_scenarios_folder(mark):
    def uses_re(trace):
        return re.escape("a") == "a"

    (mark.parent / "handed").mkdir()
    (mark.parent / "own.py").rename(mark.parent / "handed" / "re.py")
    with pytest.raises(ScenarioError, match=r"handed/re\.py"):
        ipchain.run(small_in(mark.parent), checks=[uses_re])
    assert not mark.exists()


@pytest.mark.parametrize("file", ["../own.py", "{folder}/own.py", "link.py"])
def test_an_allowed_scenario_still_reads_only_its_own_folder(file, mark):
    inner = mark.parent / "inner"
    inner.mkdir()
    (inner / "link.py").symlink_to(mark.parent / "own.py")
    with pytest.raises(ScenarioError, match="E103"):
        ipchain.load(small_in(inner, f"governance: {file.format(folder=mark.parent)}:equal"), allow_code=True)
    assert not mark.exists()


@pytest.mark.slow
@pytest.mark.parametrize("compared", ["", COMPARED], ids=["run", "comparison"])
def test_what_allowed_code_prints_does_not_spoil_the_json(tmp_path, monkeypatch, capfd, compared):
    code = f"print('loaded')  # {tmp_path.name}\ndef fine(trace): print('judged')\n"  # equal code is loaded only once
    small_in(tmp_path, "plugins:\n  fine: {check: own.py:fine}\n" + compared, code)
    monkeypatch.chdir(tmp_path)

    assert main(["run", "small.ipchain.yaml", "--allow-code", "--json", "--jobs", "1"]) == 0

    output = capfd.readouterr()
    assert json.loads(output.out)
    assert {"loaded", "judged"} <= set(output.err.split())
