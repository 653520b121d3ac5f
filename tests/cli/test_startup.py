"""What the command imports before it knows what is asked: little."""

import json
import re
import shlex
import subprocess
import sys

import pytest

import ipchain as package
from ipchain.cli.app import VERBS
from ipchain.cli.running import run_options
from ipchain.cli.tool_inputs import ADVICE_FOLDERS, ARCHIVES, NEEDS_FILES
from tests.support.cli.commands import HEALTHY, environment, ipchain, process, write
from tests.support.requirements import require

HEAVY = (
    "cyclopts",
    "rich",
    "networkx",
    "ruamel",
    "yaml",
    "nacl",
    "ipchain.simulator.virtual.world",
    "asyncio",
    "xml.etree",
    "importlib.metadata",
)


def imported_by(*words):
    script = (
        "import sys; from ipchain.cli.app import main; code = main(sys.argv[1:]); print();"
        f"print(code, [name for name in {HEAVY!r} if name in sys.modules])"
    )
    done = subprocess.run(
        [sys.executable, "-c", script, *words],
        env=environment(),
        capture_output=True,
        text=True,
        timeout=240,
        check=True,
    )
    return done.stdout.splitlines()[-1]


@pytest.mark.slow
@pytest.mark.parametrize("words", [("--version",), (), ("rnu",)])
def test_the_quick_answers_import_nothing_heavy(words):
    code = 2 if words == ("rnu",) else 0
    assert imported_by(*words) == f"{code} []"


@pytest.mark.slow
def test_a_mistake_in_a_verb_does_not_import_the_simulator():
    assert "world" not in imported_by("doctor", "--runz")


LIST_LOADED_MODULES = """
import contextlib, io, json, sys
from ipchain.cli.app import main
for words in json.loads(sys.argv[1]):
    with contextlib.redirect_stdout(io.StringIO()), contextlib.redirect_stderr(io.StringIO()):
        code = main(words)
    print(json.dumps([words, code, [name for name in sys.modules if name.startswith("ipchain.")]]))
"""
RUNNERS = {"ipchain.simulator.runner", "ipchain.simulator.virtual.world", "ipchain.report.summary"}


def list_loaded_modules(commands, cwd):
    """Run the commands in one new process, and yield each with its exit code and all modules loaded so far."""
    arguments = [sys.executable, "-c", LIST_LOADED_MODULES, json.dumps(commands)]
    done = subprocess.run(arguments, env=environment(), cwd=cwd, capture_output=True, timeout=240, check=True)
    lines = done.stdout.splitlines()
    assert len(lines) == len(commands)
    yield from map(json.loads, lines)


@pytest.mark.slow
def test_run_parses_its_options_without_the_loader(tmp_path):
    write(tmp_path, own=HEALTHY)
    commands = [["run", "--help"], ["run", "crash-recovery", "--out", "x"], ["run", "own.ipchain.yaml", "--out", "x"]]
    for words, _, modules in list_loaded_modules(commands, tmp_path):
        assert {*RUNNERS, "ipchain.scenario.loader"}.isdisjoint(modules), words


@pytest.mark.parametrize("kind", [NEEDS_FILES, ADVICE_FOLDERS, ARCHIVES], ids=lambda kind: kind.handler_type.__name__)
def test_each_kind_of_input_has_a_handler(kind):
    assert isinstance(kind.load(), kind.handler_type)


@pytest.mark.slow
def test_version_says_version_commit_and_python(tmp_path):
    said = process("--version", cwd=tmp_path)
    assert said.code == 0
    assert said.out.startswith(f"ipchain {package.__version__} (commit ")
    assert "Python 3." in said.out
    assert len(said.out.splitlines()) == 1


def test_the_bare_command_prints_ten_lines(tmp_path):
    said = ipchain(cwd=tmp_path)
    assert said.code == 0
    assert len(said.out.splitlines()) == 10


@pytest.mark.slow
def test_help_names_every_verb_in_groups(tmp_path):
    said = ipchain("--help", cwd=tmp_path)
    assert said.code == 0
    for verb in VERBS:
        assert verb.name in said.out
    assert said.out.index("Start here") < said.out.index("Results") < said.out.index("Tools")


def test_help_starts_with_the_four_first_commands_and_ends_with_its_own_options(tmp_path):
    page = ipchain("--help", cwd=tmp_path, COLUMNS="80").out
    entries = re.findall(r"^│ (\S+)", page, re.MULTILINE)
    assert "consensus network simulator" in page
    assert entries[:4] == ["init", "run", "check", "list"]
    assert entries[-2:] == ["--help", "--version"]


@pytest.mark.slow
def test_the_options_of_run_are_grouped(tmp_path):
    page = ipchain("run", "--help", cwd=tmp_path, COLUMNS="80").out
    headings = re.findall(r"^╭─ (.*?) ─", page, re.MULTILINE)
    assert headings == ["Scenario", "Output", "Live runs", run_options._SEVERAL.name, "CI"]
    assert page.count("IPCHAIN_") == 1
    assert page.index("Output") < page.index("--quiet") < page.index("Live runs")


@pytest.mark.slow
def test_the_examples_in_the_help_of_run_are_accepted(tmp_path):
    page = ipchain("run", "--help", cwd=tmp_path, COLUMNS="80").out
    examples = re.findall(r"^ipchain (run .*)$", page, re.MULTILINE)
    assert len(examples) == 4
    for example in examples:
        assert ipchain(*shlex.split(example), "--dry-run", cwd=tmp_path).code == 0, example


@pytest.mark.slow
def test_options_may_stand_before_the_verb(tmp_path):
    assert ipchain("-q", "doctor", cwd=tmp_path).out == ""


@pytest.mark.slow
def test_a_reader_that_goes_away_causes_no_traceback(tmp_path):
    command = f"{sys.executable} -m ipchain list offices | head -n 1; exit ${{PIPESTATUS[0]}}"
    done = subprocess.run(
        [require("bash"), "-c", command],
        env=environment(),
        capture_output=True,
        text=True,
        timeout=240,
        cwd=tmp_path,
        check=False,
    )
    assert "Traceback" not in done.stderr
    assert done.returncode in (0, 4)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(
    ("closed", "code"), [("--frobnicate >&- 2>&-", 2), ("<&- >&- 2>&-", 0), (">&-", 0), ("2>&-", 0)]
)
def test_closed_streams_leave_the_exit_code(closed, code, tmp_path):
    done = subprocess.run(
        [require("bash"), "-c", f"{sys.executable} -m ipchain run cable-cut --dry-run {closed}"],
        env=environment(),
        capture_output=True,
        text=True,
        timeout=240,
        cwd=tmp_path,
        check=False,
    )
    assert (done.returncode, done.stderr) == (code, "")


@pytest.mark.slow
def test_a_terminal_without_unicode_still_shows_the_verdict(tmp_path):
    said = process("doctor", cwd=tmp_path, PYTHONUTF8="0", PYTHONIOENCODING="ascii")
    assert said.code == 0
    assert "ascii" in said.out


@pytest.mark.slow
def test_the_help_of_run_names_codes_flags_and_variables(tmp_path):
    page = ipchain("run", "--help", cwd=tmp_path).out
    flags = (
        "seed seeds set only tag transport jobs time-budget trace dry-run fail-fast strict exit-zero junit summary-md"
    )
    for name in [*flags.split(), *["signatures", "runs", "no-color", "quiet", "verbose", "json"]]:
        assert f"--{name}" in page
    assert "IPCHAIN_NO_COLOR" in page
    for code in ("0 holds", "1 does not hold", "3 not tested", "70 a bug"):
        assert code in page


NEEDED_BY_FEW_RUNS = {
    "ipchain.analysis.checkers.expectations.eventually",
    "ipchain.analysis.checkers.expectations.law_expectations",
    "ipchain.analysis.checkers.expectations.membership",
    "ipchain.analysis.checkers.governance.rules_in_force",
    "ipchain.analysis.checkers.ledger.linearizability",
    "ipchain.office.adversary.forger",
    "ipchain.register_files.cells",
    "ipchain.simulator.comparisons",
    "tomllib",
}


@pytest.mark.slow
@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize(
    ("words", "unneeded"),
    [
        ("run healthy", "ipchain.report.comparison networkx ipchain.node multiprocessing asyncio"),
        (
            "check healthy",
            "ipchain.analysis.checkers ipchain.analysis.metrics ipchain.simulator.virtual jinja2 rich ruamel",
        ),
        (
            "check cable-cut",
            "ipchain.office.office ipchain.rights.register ipchain.interop ipchain.consensus.raft.core",
        ),
        ("run healthy --set consensus.protocol=pbft", "ipchain.consensus.raft.core ipchain.consensus.hotstuff.core"),
        (
            "run healthy --seed 2",
            (
                "ipchain.analysis.diagram.recording ipchain.analysis.checkers.cross_ledger.links "
                "ipchain.scenario.describing.explain"
            ),
        ),
        (
            "fuzz raft --seeds 1",
            "ipchain.report.page ipchain.report.data ipchain.analysis.diagram.recording jinja2 dask",
        ),
    ],
)
@pytest.mark.usefixtures("unmeasured_subprocesses")
def test_a_verb_loads_only_what_it_needs(words, unneeded, tmp_path):
    said = process(*words.split(), cwd=tmp_path, PYTHONPROFILEIMPORTTIME="1")
    loaded = {line.rpartition("|")[2].strip() for line in said.err.splitlines()}
    assert said.code == 0
    assert "ipchain.scenario.loader" in loaded
    assert not loaded & set(unneeded.split())
    if words.startswith("run healthy"):
        assert not loaded & NEEDED_BY_FEW_RUNS
