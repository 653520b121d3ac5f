"""An error of the Python API advises a parameter, where the command advises a flag."""

from pathlib import Path

import pytest

import ipchain
from ipchain.api import flag_advice
from ipchain.api.export import export
from ipchain.errors import ComputerError, UsageError
from ipchain.problems import ScenarioError

STORY = {
    "offices": ["EM", "JP", "US"],
    "duration": "10 s",
    "parties": {"ann": {"name": "Ann", "home": "EM"}},
    "steps": [{"register": {"right": "nova", "kind": "trade-mark", "at_office": "EM", "owner": "ann"}}],
}


@pytest.fixture(scope="module")
def result():
    return ipchain.run(STORY)


@pytest.mark.slow
def test_a_file_in_the_way_needs_the_parameter_force(result, tmp_path):
    export(result, tmp_path).paths[0].write_text("edited")
    ipchain.certify(result, right="nova", out=tmp_path)[0].path.write_text("edited")

    with pytest.raises(UsageError, match=r"pass force=True to replace it, or choose another folder$"):
        export(result, tmp_path)
    with pytest.raises(UsageError, match=r"or pass force=True to replace it$"):
        ipchain.certify(result, right="nova", out=tmp_path)


@pytest.mark.slow
def test_an_unwritable_folder_names_no_flag(result, tmp_path):
    file = tmp_path / "file"
    file.touch()

    with pytest.raises(ComputerError, match=r"choose another folder\.$"):
        result.save(file)
    with pytest.raises(ComputerError, match=r"choose another folder\.$"):
        export(result, file)


def test_a_large_scenario_needs_the_parameter_allow_large():
    with pytest.raises(ScenarioError, match=r"pass allow_large=True to ipchain\.load") as raised:
        ipchain.run({**STORY, "duration": "31 days"})
    assert "allow_large=True" in raised.value.problems[0].note

    with pytest.raises(ScenarioError, match="allow_large=True"):
        ipchain.load(STORY).set("duration", "31 days")


def test_a_plugin_file_needs_the_parameter_allow_code(tmp_path):
    (tmp_path / "own.py").touch()
    scenario = tmp_path / "story.ipchain.yaml"
    scenario.write_text("ipchain: 1\ntitle: Own\noffices: 4\nconsensus: own.py:Own\n")

    with pytest.raises(ScenarioError, match="pass allow_code=True"):
        ipchain.load(scenario)


@pytest.mark.slow
def test_every_reworded_phrase_is_still_in_the_source():
    paths = set(Path(ipchain.__file__).parent.rglob("*.py")) - {Path(flag_advice.__file__)}
    source = "".join(path.read_text(encoding="utf-8") for path in paths)

    assert [phrase for phrase in flag_advice.PYTHON_ADVICE if phrase not in source] == []
