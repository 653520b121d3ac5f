import base64
import hashlib
import json
import os
import subprocess
import sys
from itertools import pairwise

import pytest

from ipchain.errors import ComputerError, InvariantViolation
from ipchain.foundation.encoding import decode
from ipchain.foundation.user_files import PROVENANCE
from ipchain.ledger.transaction import Transaction
from ipchain.report.run_files import write_run_folder
from ipchain.simulator.runner import run
from tests.support.report.results import MAKING, NASTY, result, scenario
from tests.support.requirements import require


def files(folder):
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def filed(played, runs, *, keep_trace=True):
    return write_run_folder(played, runs, MAKING, keep_trace=keep_trace).folder


@pytest.fixture(scope="module")
def run_folder(tmp_path_factory):
    """The folder of the story, for the tests that only read it."""
    return filed(result(), tmp_path_factory.mktemp("runs"))


@pytest.mark.slow
def test_a_run_leaves_these_files_and_no_others(run_folder):
    assert sorted(files(run_folder)) == [
        "data/dossier.json",
        "data/events.jsonl",
        "junit.xml",
        "ledger/AU.jsonl",
        "ledger/EM.jsonl",
        "ledger/RU.jsonl",
        "provenance.json",
        "report.html",
        "scenario.resolved.yaml",
        "scenario.yaml",
        "summary.json",
        "summary.md",
    ]


def write_in_this_process(runs):
    return filed(run(scenario()), runs)


def write_under_another_hash_seed(runs):
    script = (
        "import sys; from pathlib import Path; from tests.support.report.results import *\n"
        "from ipchain.report.run_files import write_run_folder\n"
        "write_run_folder(result(), Path(sys.argv[1]), MAKING, keep_trace=True)"
    )
    environment = os.environ | {"PYTHONHASHSEED": "1"}
    subprocess.run([sys.executable, "-c", script, str(runs)], env=environment, timeout=60, check=True)
    return runs / "story-7"


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("write", [write_in_this_process, write_under_another_hash_seed])
def test_two_runs_leave_equal_bytes_in_every_file_but_one(run_folder, tmp_path, write):
    first, second = files(run_folder), files(write(tmp_path / "other"))
    assert first.keys() == second.keys()
    for name in first.keys() - {PROVENANCE}:
        assert first[name] == second[name], name


@pytest.mark.slow
def test_no_file_but_the_provenance_names_this_machine_or_the_clock(run_folder):
    left = files(run_folder)
    for name in left.keys() - {PROVENANCE}:
        # How long the run took on the wall is in the provenance only; the page's data has such times of messages.
        clock = "took_us" if name != "data/dossier.json" else "began_at"
        for word in (str(run_folder.parent), "somewhere/", "2026-01-02T", clock):
            assert word.encode() not in left[name], (name, word)


@pytest.mark.slow
def test_the_scenario_is_kept_byte_for_byte(tmp_path):
    raw = b"ipchain: 1\r\n# \xc3\xa9\t \n\n"
    assert files(filed(result(source=raw), tmp_path))["scenario.yaml"] == raw


@pytest.mark.slow
def test_the_provenance_lists_the_hash_of_every_other_file(run_folder):
    left = files(run_folder)
    provenance = json.loads(left.pop(PROVENANCE))
    assert provenance["files_sha256"] == {name: hashlib.sha256(raw).hexdigest() for name, raw in left.items()}
    assert provenance["seed"] == 7
    assert provenance["trace_sha256"] == result().digest
    assert provenance["began_at"] == "2026-01-02T03:04:05+00:00"
    assert provenance["took_us"] == 1_250_000
    assert provenance["command"] == ["ipchain", "run", "story"]
    assert provenance["dependencies"]["msgspec"]


@pytest.mark.slow
def test_the_events_are_the_trace(run_folder):
    lines = files(run_folder)["data/events.jsonl"].splitlines()
    assert len(lines) == len(result().trace)
    first, last = json.loads(lines[0]), json.loads(lines[-1])
    assert first["event"] == "RunStarted"
    assert (last["event"], last["why"]) == ("RunEnded", "completed")


def test_every_office_keeps_its_own_copy_which_can_be_checked_from_the_file_alone(run_folder):
    left = files(run_folder)
    copies = {name: raw.splitlines() for name, raw in left.items() if name.startswith("ledger/")}
    head, *blocks = [json.loads(line) for line in copies["ledger/AU.jsonl"]]
    assert head["schema"] == "ipchain.ledger/1"
    assert head["note"] == "Simulated, no legal effect."
    assert head["height"] == len(blocks) > 1
    assert head["head"] == blocks[-1]["block"]
    for earlier, later in pairwise(blocks):
        assert later["previous"] == earlier["block"]
    entry = next(entry for block in blocks for entry in block["entries"])
    body = base64.b64decode(entry["body"])
    assert hashlib.sha256(body).hexdigest() == entry["entry"]
    assert decode(body, Transaction).office == entry["office"]
    assert len({tuple(lines[1:]) for lines in copies.values()}) == 1


@pytest.mark.slow
@pytest.mark.parametrize("name", ["data/dossier.json", "summary.json", "summary.md", "junit.xml", "ledger/AU.jsonl"])
def test_prose_says_that_it_is_simulated(run_folder, name):
    assert b"Simulated, no legal effect." in files(run_folder)[name]


@pytest.mark.slow
def test_texts_of_a_user_stay_texts_in_every_file(tmp_path):
    left = files(filed(result(title=NASTY), tmp_path))
    for name in ("summary.json", "summary.md", "junit.xml", PROVENANCE):
        assert b"\x1b" not in left[name], name
        assert "\u202e".encode() not in left[name], name
    assert json.loads(left["summary.json"])["title"] == NASTY


@pytest.mark.slow
def test_a_really_full_disk_is_told_with_the_path_and_leaves_nothing_half_written(tmp_path):
    require("tmpfs")
    disk = tmp_path / "disk"
    disk.mkdir()
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=64k", "tmpfs", str(disk)], check=True)
    try:
        with pytest.raises(ComputerError, match=r"story-7: No space left on device"):
            filed(result(), disk)
        assert list(disk.iterdir()) == []
    finally:
        subprocess.run(["umount", str(disk)], check=True)


@pytest.mark.slow
def test_a_page_that_cannot_be_made_takes_nothing_else_with_it(tmp_path, monkeypatch):
    def broken(*_):
        raise InvariantViolation("report.planted")

    monkeypatch.setattr("ipchain.report.page.render.render_run_page", broken)
    with pytest.raises(InvariantViolation, match=r"report\.planted") as raised:
        filed(result(), tmp_path, keep_trace=False)

    (folder,) = (path for path in tmp_path.iterdir() if path.is_dir())
    assert str(folder) in "".join(raised.value.__notes__)
    assert {"summary.json", "junit.xml", "data/events.jsonl", "scenario.yaml", PROVENANCE} <= files(folder).keys()
    assert "report.html" not in files(folder)
    monkeypatch.undo()
    assert filed(result(), tmp_path) == folder
    assert "report.html" in files(folder)
