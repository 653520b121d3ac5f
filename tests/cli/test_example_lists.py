"""`ipchain list examples`, `cases` and `needs`, which read a few keys of each file."""

import json
import subprocess
import sys

import pytest

from ipchain.cli.tool_inputs import NEEDS_FILES
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.scenario.loader import load
from tests.support.cli.commands import environment, ipchain


def read_list(what, folder):
    return json.loads(ipchain("list", what, "--json", cwd=folder).out)


@pytest.mark.sampled(2)
@pytest.mark.parametrize("width", [45, 80])
def test_examples_are_grouped_by_subject_within_the_width(width, tmp_path):
    text = ipchain("list", "examples", cwd=tmp_path, COLUMNS=str(width), LINES="50").out
    assert max(map(len, text.splitlines())) <= width

    groups = {block.splitlines()[0]: " ".join(block.split()) for block in text.split("\n\n")}
    examples = read_list("examples", tmp_path)
    assert {example["name"] for example in examples} == {name for name, _ in list_shipped_scenarios(with_large=True)}
    for example in examples:
        assert f"{example['name']} {example['meaning']}" in groups[example["subject"].replace("-", " ").capitalize()]
    assert "rights/cable-cut Who owns" in groups["Start here"]


@pytest.mark.slow
def test_listing_examples_does_not_import_the_loader(tmp_path):
    program = "import sys; from ipchain.cli.app import main; main(['list', 'examples']); print(*sys.modules)"
    words = subprocess.check_output([sys.executable, "-c", program], cwd=tmp_path, env=environment(), text=True).split()
    assert "ipchain.cli.authoring.example_lists" in words
    assert "ipchain.scenario.loader" not in words


@pytest.mark.slow
@pytest.mark.sampled_in_ci(11)
@pytest.mark.parametrize("offset", range(11))
def test_the_lists_agree_with_the_loaded_files(offset, tmp_path):
    for example in read_list("examples", tmp_path)[offset::11]:
        assert example["meaning"] == load(example["name"], allow_large=True).title
    for needs in read_list("needs", tmp_path)[offset::11]:
        assert needs["meaning"] == NEEDS_FILES.load().examine(needs["name"])[0].title
    for case in read_list("cases", tmp_path)[offset::11]:
        scenario = load(case["name"])
        assert (case["question"], case["office"]) == (scenario.title, scenario.offices[0].code)
        assert f"{case['answer']} Source: {case['source']}".split() == scenario.description.split()
