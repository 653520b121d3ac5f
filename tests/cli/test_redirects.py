"""A command that is given the wrong thing names the right command, and that command works."""

import os
import re
import shlex
import shutil
import zipfile
from functools import partial

import pytest

from ipchain.scenario.loader import load
from ipchain.simulator.live.in_process.event_loop import RunTimeLoop
from ipchain.simulator.live.in_process.world import InProcessWorld
from tests.support.cli.commands import HEALTHY, WRONG, ipchain, write
from tests.support.released.releases import RELEASED, unpack

NEEDS = "title: Three offices\nfilings: {JP: 3000000, KR: 3000000, GB: 3000000}\n"
"""So many filings make the busy trials short."""
COMPARISON = """\
ipchain: 1
title: Two protocols
duration: 3 s
offices: [EM, JP, US]
variants: {consensus: {raft: raft, hub: hub}}
compare: {axes: {consensus: [raft, hub]}, seeds: 1}
"""
REGISTER = "number,mark,owner,status,filed,classes\n1,AURORA,Aurora Foods,registered,2024-01-05,29\n"


@pytest.fixture
def folder(tmp_path):
    """Files that need no run."""
    write(tmp_path, mark=HEALTHY, wrong=WRONG)
    texts = {"it's mine.yaml": HEALTHY, "-x.yaml": HEALTHY, "two.yaml": COMPARISON, "our.needs.yaml": NEEDS}
    for name, text in (texts | {"marks.csv": REGISTER}).items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    with zipfile.ZipFile(tmp_path / "marks.zip", "w") as archive:
        archive.writestr("marks.csv", REGISTER)
    (tmp_path / "one").mkdir()
    write(tmp_path / "one", mark=HEALTHY)
    return tmp_path


@pytest.fixture(scope="module")
def stored(tmp_path_factory):
    """What commands write: runs, an archive, a certificate, recordings, and the network of a release."""
    folder = tmp_path_factory.mktemp("stored")
    unpack(RELEASED / "02b1c81b" / "samples.tar.xz", folder / "old")
    shutil.move(folder / "old" / "pbft", folder / "net")
    shutil.copytree(folder / "net/offices/EM", folder / "EM")
    write(folder, mark=HEALTHY)
    # Only the code that made a recording is sure to replay it without a difference.
    shutil.rmtree(folder / "net/recordings")
    scenario = load(folder / "mark.ipchain.yaml")
    InProcessWorld(scenario, new_loop=partial(RunTimeLoop, skipping=True), recordings=folder / "net/recordings").run()

    (folder / "two.yaml").write_text(COMPARISON, encoding="utf-8")
    for command in ("run two.yaml --jobs 1", "run mark", "archive latest", "certify latest --right aurora-mark"):
        assert ipchain(*command.split(), cwd=folder).code == 0
    return folder


def find_suggestion(command, folder, exit_code=2):
    result = ipchain(*shlex.split(command), cwd=folder)
    assert result.code == exit_code, result
    match = re.search(r"^  Try: ipchain (.*)$", result.err, re.MULTILINE)
    return match and match[1]


WITHOUT_RUNS = [
    ("validate mark.ipchain.yaml", "check mark.ipchain.yaml"),
    ("validate --quick mark.ipchain.yaml", "check mark.ipchain.yaml"),
    ("validate mark.ipchain.yaml two.yaml --fix", "check mark.ipchain.yaml two.yaml --fix"),
    ('validate "it\'s mine.yaml"', shlex.join(["check", "it's mine.yaml"])),
    ("validate -- -x.yaml", "check ./-x.yaml"),
    ("validate our.needs.yaml", "check our.needs.yaml"),
    ("validate healthy", "check healthy"),
    ("validate one", "check one"),
    ("verify mark.ipchain.yaml", "check mark.ipchain.yaml"),
    ("replay mark.ipchain.yaml --seed 3", "run mark.ipchain.yaml --seed 3"),
    ("report mark.ipchain.yaml --lang zh", "run mark.ipchain.yaml"),
    ("ask mark.ipchain.yaml owner aurora-mark", "run mark.ipchain.yaml"),
    ("compare two.yaml", "run two.yaml"),
    ("import mark.ipchain.yaml", "run mark.ipchain.yaml"),
    ("advise mark", "run mark"),
    ("explain one", "explain one/mark.ipchain.yaml"),
    ("run mark.ipchain.yaml marks.csv", "import marks.csv"),
    ("check --strict marks.csv", "import marks.csv"),
    ("run marks.zip", "import marks.zip"),
    ("run our.needs.yaml", "advise our.needs.yaml"),
    ("run pbft --dry-run", "run healthy --set consensus.protocol=pbft --dry-run"),
    ("list commit_latency", "explain commit_latency"),
    ("explain languages", "list languages"),
    ("scenarios healthy", "scenarios copy healthy"),
    ("mark.ipchain.yaml --seed 3", "run mark.ipchain.yaml --seed 3"),
    ("-q healthy", "run healthy -q"),
    ("metrics", "list metrics"),
    ("E201", "explain E201"),
    ("lint mark.ipchain.yaml --strict", "check mark.ipchain.yaml --strict"),
    ("lint marks.csv", "import marks.csv"),
    ("test one", "run one"),
    ("simulate mark", "run mark"),
    ("sweep two.yaml --jobs 1", "run two.yaml --jobs 1"),
    ("sweep", "explain sweep"),
    ("demo", "run tour"),
    ("chekc mark", "check mark"),
    ("frobnicate mark.ipchain.yaml", "run mark.ipchain.yaml"),
    ("help run", "run --help"),
]


@pytest.mark.sampled(38)
@pytest.mark.parametrize(("command", "suggestion"), WITHOUT_RUNS)
def test_a_wrong_command_names_the_right_one(command, suggestion, folder):
    assert find_suggestion(command, folder) == suggestion


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("suggestion", sorted({suggestion for _, suggestion in WITHOUT_RUNS}))
def test_the_suggested_command_works(suggestion, folder):
    result = ipchain(*shlex.split(suggestion), cwd=folder, IPCHAIN_JOBS="1")
    assert result.code == 0, result


@pytest.mark.slow
@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize(
    ("command", "exit_code", "suggestion"),
    [
        ("check runs/mark-5", 5, "check runs/mark-5/scenario.resolved.yaml"),
        ("explain runs/two", 2, "explain runs/two/scenario.resolved.yaml"),
        ("fuzz latest --seeds 1 --jobs 1", 2, "fuzz runs/latest/scenario.resolved.yaml --seeds 1 --jobs 1"),
        ("replay runs/mark-5", 5, "run runs/mark-5"),
        ("reproduce mark-5.ipchain.zip", 2, "run mark-5.ipchain.zip"),
        ("report mark-5.ipchain.zip", 2, "run mark-5.ipchain.zip"),
        ("report runs/mark-5/summary.json --lang en", 2, "report runs/mark-5 --lang en"),
        ("report runs/mark-5/data", 2, "report runs/mark-5"),
        ("report runs", 2, "report runs/latest"),
        ("ask runs/mark-5/report.html owner aurora-mark", 2, "ask runs/mark-5 owner aurora-mark"),
        ("ask runs/two/summary.json", 2, "report runs/two"),
        ("run mark-aurora-mark.certificate.txt", 2, "verify mark-aurora-mark.certificate.txt --keys mark.keys.json"),
        ("run net/consortium.yaml", 2, "consortium show net/consortium.yaml"),
        ("consortium show net", 4, "consortium show net/consortium.yaml"),
        ("report net/recordings", 2, "replay net/recordings"),
        ("network down net", 2, "network down --folder net"),
        ("report EM", 2, "node backup EM EM-backup.db --folder EM"),
    ],
)
def test_a_stored_thing_is_sent_to_a_command_that_works(command, exit_code, suggestion, stored):
    assert find_suggestion(command, stored, exit_code) == suggestion
    result = ipchain(*shlex.split(suggestion), cwd=stored)
    assert result.code == 0, result


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "suggestion", "placeholders"),
    [
        ("run mark.keys.json", "verify CERTIFICATE --keys mark.keys.json", ["mark-aurora-mark.certificate.txt"]),
        (
            "verify old/for-ann.json",
            "contents verify old/for-ann.json --consortium CONSORTIUM_FILE",
            ["net/consortium.yaml"],
        ),
        (
            "replay net/backup.db",
            "node restore OFFICE net/backup.db --consortium CONSORTIUM_FILE",
            ["JP", "net/consortium.yaml"],
        ),
    ],
)
def test_what_only_the_user_knows_is_a_placeholder(command, suggestion, placeholders, stored):
    assert find_suggestion(command, stored) == suggestion
    values = iter(placeholders)
    words = [next(values) if word.isupper() else word for word in suggestion.split()]
    result = ipchain(*words, cwd=stored)
    assert result.code == 0, result


@pytest.mark.slow
def test_real_keys_beside_a_certificate_are_not_proposed(stored, tmp_path):
    shutil.copy(stored / "old/certificates/JP-mark.certificate.txt", tmp_path)
    shutil.copy(stored / "net/consortium.yaml", tmp_path / "trust-me.keys.json")
    assert find_suggestion("run JP-mark.certificate.txt", tmp_path).endswith("--keys CONSORTIUM_FILE")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "message"),
    [
        ("run wrong.ipchain.yaml", "error E"),
        ("check .", "error E"),
        ("run healthyy", "did you mean 'healthy'"),
        ("run mark --seeds x", "--seeds"),
        ("import . --office ZZZ", "ZZZ"),
        ("fuzz law --guided", "--guided varies faults"),
        ("list offices --frobnicate", "--frobnicate"),
        ("init mark.ipchain.yaml", "is a file"),
        ("lint --help", "did you mean 'check'"),
        ("validate ''", "too many arguments"),
        (f"validate {'x' * 5000}", "too many arguments"),
    ],
    ids=lambda text: text[:30],
)
def test_another_mistake_keeps_its_own_message(command, message, folder):
    result = ipchain(*shlex.split(command), cwd=folder)
    assert result.code == 2
    assert message in result.err
    assert "Try:" not in result.err


@pytest.mark.slow
def test_the_errors_of_a_file_that_is_no_scenario_are_left_out(folder):
    assert ipchain("run", "marks.csv", cwd=folder).err == (
        "ipchain: 'marks.csv' is a data file, which 'ipchain run' does not take\n"
        "  Try: ipchain import marks.csv\n"
        "(exit 2)\n"
    )


def test_a_needs_file_with_errors_is_not_taken_for_a_scenario(tmp_path):
    (tmp_path / "ours.yaml").write_text("ipchain: 1\n" + NEEDS.replace("filings", "filngs"), encoding="utf-8")
    result = ipchain("advise", "ours.yaml", cwd=tmp_path)
    assert "error E" in result.err
    assert "Try:" not in result.err


@pytest.mark.skipif(not hasattr(os, "mkfifo"), reason="this system has no named pipes")
@pytest.mark.timeout(60)
def test_a_named_pipe_beside_a_certificate_is_not_read(tmp_path):
    (tmp_path / "mark.txt").write_text("-----BEGIN IPCHAIN CERTIFICATE-----\n", encoding="utf-8")
    os.mkfifo(tmp_path / "mark.keys.json")
    assert find_suggestion("report mark.txt", tmp_path) == "verify mark.txt --keys CONSORTIUM_FILE"
