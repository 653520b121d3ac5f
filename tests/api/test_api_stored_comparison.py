"""`ipchain.compare` opens the folder of a stored comparison."""

import shutil

import pytest

import ipchain
from ipchain.cli.app import main
from ipchain.errors import UsageError
from ipchain.report.result_folder import DamagedRun
from ipchain.simulator.comparisons import comparison as experiment

STUDY = """\
ipchain: 1
title: Two sizes
duration: 2 s
consensus: {model: hub, block_interval: 10 ms}
load: [{register: {kind: patent}, rate: 4 / s, until: 1 s}]
variants: {offices: {three: 3, four: 4}}
compare: {axes: {offices: [three, four]}, seeds: 1-20}
"""

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    root = tmp_path_factory.mktemp("stored")
    (root / "study.ipchain.yaml").write_text(STUDY)
    assert main(f"run {root}/study.ipchain.yaml --seeds 1-3 --jobs 1 --runs {root}/runs -q".split()) == 0
    return root / "runs" / "study"


def test_a_folder_opens_without_a_run_and_equals_the_comparison_run_again(folder, monkeypatch):
    with monkeypatch.context() as patch:
        patch.delattr(experiment, "run_tasks")
        stored = ipchain.compare(folder)
        assert ipchain.compare(str(folder.with_name("latest")), jobs=2).cells == stored.cells
    repeated = ipchain.compare(stored.scenario, jobs=1)

    assert (stored.made, repeated.made) == (0, 6)
    assert list(stored.runs) == list(repeated.runs)
    assert list(stored.summary()) == list(repeated.summary())
    assert list(stored.plot(x="offices").axes[0].lines[0].get_xdata()) == [3, 4]


def test_the_other_readers_take_the_folder_or_name_the_function_that_does(folder):
    assert ipchain.load_runs(folder)["run"][0] == "study/three/1"
    with pytest.raises(UsageError, match=r"ipchain\.compare\("):
        ipchain.load(folder)


def test_an_option_that_needs_new_runs_is_refused(folder):
    with pytest.raises(UsageError, match="'signatures' cannot apply"):
        ipchain.compare(folder, signatures="ed25519")


def test_a_damaged_folder_is_refused(folder, tmp_path):
    copy = shutil.copytree(folder, tmp_path / "copy")
    (copy / "data/records.jsonl").write_text("{}\n")
    with pytest.raises(DamagedRun, match=r"records\.jsonl"):
        ipchain.compare(copy)


def test_a_scenario_of_the_same_name_is_still_run(folder, tmp_path):
    shutil.copytree(folder, tmp_path / "study")
    (tmp_path / "study.ipchain.yaml").write_text(STUDY.replace("1-20", "1"))

    assert ipchain.compare(tmp_path / "study", jobs=1).made == 2
