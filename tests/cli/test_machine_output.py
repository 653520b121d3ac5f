"""JSON, YAML and JUnit output is valid under any locale and for any file names."""

import io
import json
import shutil
from contextlib import redirect_stdout
from pathlib import Path
from xml.etree.ElementTree import parse

import pytest

from ipchain.cli.app import main
from ipchain.consensus.pbft import committee
from ipchain.scenario.loader import load
from tests.support.cli.commands import HEALTHY, ipchain, process, write

INPUTS = Path(__file__).with_name("inputs")
TEXT = "dépôt商标𠮷"


@pytest.mark.slow
def test_an_ascii_locale_gives_json_and_accepts_any_file_name(tmp_path):
    shutil.copy(INPUTS / "json-ascii.ipchain.yaml", tmp_path / "dépôt.ipchain.yaml")
    locale = {"LC_ALL": "C", "PYTHONUTF8": "0", "PYTHONCOERCECLOCALE": "0"}
    said = process("run", "dépôt.ipchain.yaml", "--json", "--runs", "résultats", cwd=tmp_path, **locale)
    assert said.code == 0, said.err
    assert said.all.isascii()
    assert json.loads(said.out)["title"] == "Un dépôt à Genève"
    assert (tmp_path / "résultats/latest/report.html").exists()


def printed(words, encoding):
    with redirect_stdout(io.TextIOWrapper(io.BytesIO(), encoding)) as stream:
        main(words.split())
    stream.flush()
    return stream.buffer.getvalue()


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize("words", [f"run {TEXT} --dry-run", "check wrong", "run wrong", "list offices"])
def test_json_means_the_same_in_every_encoding(words, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write(tmp_path, **{TEXT: HEALTHY, "wrong": f"{HEALTHY}{TEXT}: 1\n"})
    expected = json.loads(printed(f"{words} --json", "utf-8"))
    for encoding in ("ascii", "cp1252", "gbk"):
        assert json.loads(printed(f"{words} --json", encoding).decode("ascii")) == expected


def test_a_resolved_scenario_is_utf8_in_every_encoding(tmp_path, monkeypatch):
    monkeypatch.chdir(INPUTS)
    (tmp_path / "copy.yaml").write_bytes(printed("explain json-ascii --resolved", "latin-1"))
    assert load(tmp_path / "copy.yaml").title == "Un dépôt à Genève"


@pytest.mark.slow
def test_findings_of_fuzz_stay_out_of_its_json(tmp_path, monkeypatch):
    monkeypatch.setattr(committee, "byzantine_quorum", lambda members: 2 * ((members - 1) // 3))
    said = ipchain("fuzz", "pbft", "--seeds", "0-1", "--json", cwd=tmp_path)
    assert said.code == 1
    assert json.loads(said.out)["liars"] is False
    assert "Reproduce" in said.err


@pytest.mark.slow
def test_files_of_one_name_get_distinct_junit_names_and_each_runs_once(tmp_path):
    shutil.copytree(INPUTS / "same-name", tmp_path, dirs_exist_ok=True)
    flags = ("--junit", "out.xml", "--summary-md", "out.md", "--jobs", "1")
    assert ipchain("run", "a", "b", "./b/story.ipchain.yaml", *flags, cwd=tmp_path).code == 1
    suites = parse(tmp_path / "out.xml").getroot()
    names = ["a/story.ipchain.yaml [seed=1]", "b/story.ipchain.yaml [seed=1]"]
    assert [suite.get("name") for suite in suites] == names
    assert {case.get("classname") for case in suites.iter("testcase")} == set(names)
    assert "a/story.ipchain.yaml" in (tmp_path / "out.md").read_text(encoding="utf-8")
