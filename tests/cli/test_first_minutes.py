"""From `ipchain init` to an answer: the first scenario, the schema beside it, and `run --open`."""

import json
import re
import shlex

import jsonschema
import pytest
import yaml

from ipchain.scenario.files import list_shipped_scenarios
from tests.support.cli.commands import ipchain

FIRST = "demo/my-question.ipchain.yaml"


@pytest.fixture
def opened(monkeypatch):
    addresses = []
    monkeypatch.setattr("webbrowser.open", lambda address: addresses.append(address) or True)
    return addresses


def schema_named_in(file):
    (name,) = re.findall(r"\A# yaml-language-server: \$schema=(.*)", file.read_text())
    return json.loads((file.parent / name).read_bytes())


@pytest.mark.slow
def test_init_writes_a_short_scenario_with_a_question_of_its_own(tmp_path):
    ipchain("init", cwd=tmp_path)
    text = (tmp_path / FIRST).read_text()
    title = yaml.safe_load(text)["title"]
    assert len(text.splitlines()) <= 40
    assert title.endswith("?")
    assert not any(title in file.read_text() for _, file in list_shipped_scenarios())
    assert ipchain("check", "--strict", "demo", cwd=tmp_path).code == 0


@pytest.mark.slow
def test_the_scenario_of_init_passes_the_strict_command_of_its_readme(tmp_path):
    ipchain("init", cwd=tmp_path)
    (command,) = re.findall(r"^\$ ipchain (.*--strict.*)", (tmp_path / "demo/README.md").read_text(), re.MULTILINE)
    assert ipchain(*shlex.split(command), cwd=tmp_path / "demo") == (0, "", "")


@pytest.mark.slow
def test_the_command_that_init_names_opens_the_page(tmp_path, opened):
    said = ipchain("init", "my first try", cwd=tmp_path)
    assert ipchain(*shlex.split(said.out.splitlines()[-1])[2:], cwd=tmp_path).code == 0
    assert opened == [(tmp_path / "runs/my-question-1/report.html").resolve().as_uri()]


@pytest.mark.slow
def test_of_several_pages_the_one_that_does_not_hold_is_opened(tmp_path, opened):
    ipchain("init", cwd=tmp_path)
    (tmp_path / "hasty.ipchain.yaml").write_text(
        (tmp_path / FIRST).read_text().replace("within: 1 min", "within: 10 s")
    )
    assert ipchain("run", "hasty.ipchain.yaml", FIRST, "--jobs", "1", "--open", cwd=tmp_path).code == 1
    assert [address.split("/")[-2] for address in opened] == ["hasty-1"]


@pytest.mark.slow
def test_without_a_browser_the_page_is_named_and_the_exit_code_is_the_verdict(tmp_path, monkeypatch):
    monkeypatch.setattr("webbrowser.open", lambda _: False)
    ipchain("init", cwd=tmp_path)
    said = ipchain("run", FIRST, "--open", cwd=tmp_path)
    assert said.code == 0
    assert "open runs/my-question-1/report.html yourself" in said.err


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("command", "file"),
    [("init", FIRST), ("scenarios copy healthy deep/er/mine.ipchain.yaml", "deep/er/mine.ipchain.yaml")],
)
def test_the_first_line_names_a_schema_that_is_there_and_tells_right_from_wrong(tmp_path, command, file):
    ipchain(*command.split(), cwd=tmp_path)
    validator = jsonschema.Draft202012Validator(schema_named_in(tmp_path / file))
    scenario = yaml.safe_load((tmp_path / file).read_text())
    assert validator.is_valid(scenario)
    assert not validator.is_valid(scenario | {"titel": "x"})
    assert validator.is_valid(scenario | {"variants": {"consensus": {"a": {"model": "raft"}}}})
    assert not validator.is_valid(scenario | {"variants": {"consensus": {"a": {"model": "rafft"}}}})


@pytest.mark.slow
def test_copies_share_the_schema_and_another_file_of_its_name_is_not_replaced(tmp_path):
    assert [ipchain("scenarios", "copy", name, cwd=tmp_path).code for name in ("healthy", "slow-link")] == [0, 0]
    (tmp_path / "ipchain.schema.json").write_text("mine")
    assert ipchain("scenarios", "copy", "cable-cut", cwd=tmp_path).code == 2
    assert (tmp_path / "ipchain.schema.json").read_text() == "mine"


def test_no_shipped_scenario_names_a_schema_that_is_not_there():
    assert [name for name, file in list_shipped_scenarios() if "$schema" in file.read_text()] == []
