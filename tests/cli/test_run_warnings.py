"""`ipchain run` prints the warnings of `ipchain check` that bear on the result, once, and keeps its exit code."""

import json

import pytest

from ipchain.cli.app import main
from ipchain.scenario.checking.warning_codes import BEARS_ON_RESULT
from ipchain.scenario.describing.error_pages import load_error_pages
from ipchain.simulator.plan import RunSelection, plan_runs
from tests.support.paths import ROOT

SCENARIOS = ROOT / "scenarios"

HEALTHY = """
ipchain: 1
title: Warnings
offices: [EM, GB, JP]
duration: 4 s
consensus: {model: hub}
load: [{register: {kind: trade-mark}, rate: 1 / s, until: 2 s}]
"""
REFUSED = HEALTHY.replace("trade-mark", "patent")
FULL_BLOCKS = HEALTHY.replace("model: hub", "model: hub, block_size: 1")
COMPARE = """
variants: {network: {near: {profile: lan}, far: {}}}
compare: {axes: {network: [near, far]}, seeds: 1}
"""


def write_scenario(text, tmp_path):
    file = tmp_path / "warnings.ipchain.yaml"
    file.write_text(text)
    return str(file)


def list_printed_codes(name, **selection):
    warnings = []
    plan_runs([name], RunSelection(**selection), on_corrections=warnings.extend)
    return [warning.code for warning in warnings]


def test_every_warning_code_is_classified():
    assert BEARS_ON_RESULT.keys() == {code for code in load_error_pages() if code.startswith("W")}


@pytest.mark.parametrize(
    ("text", "codes"), [(HEALTHY, []), (REFUSED, ["W632"]), (FULL_BLOCKS, ["W614"]), (FULL_BLOCKS + COMPARE, ["W614"])]
)
def test_a_warning_that_bears_on_the_result_is_passed_on_once(text, codes, tmp_path):
    assert list_printed_codes(write_scenario(text, tmp_path), seeds=(1, 2)) == codes


def test_a_scenario_that_is_not_selected_gives_no_warning(tmp_path):
    write_scenario(REFUSED, tmp_path)
    (tmp_path / "tagged.ipchain.yaml").write_text(HEALTHY + "tags: [chosen]")
    assert list_printed_codes(str(tmp_path), tags=("chosen",)) == []


@pytest.mark.slow
@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("subject", sorted({file.parent.name for file in SCENARIOS.glob("*/*.ipchain.yaml")}))
def test_shipped_scenarios_print_no_warning(subject):
    assert list_printed_codes(str(SCENARIOS / subject), allow_large=True) == []


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(("more", "flags"), [("", []), ("", ["--seeds", "1-2"]), (COMPARE, [])])
def test_a_warning_changes_neither_the_json_nor_the_exit_code(more, flags, tmp_path, capsys):
    file = write_scenario(REFUSED + more, tmp_path)
    exit_code = main(["run", file, "--json", "--jobs", "1", "--runs", str(tmp_path / "runs"), *flags])
    output = capsys.readouterr()

    assert exit_code == 0
    assert json.loads(output.out)
    assert output.err.count("W632") == 1


@pytest.mark.slow
@pytest.mark.parametrize("command", [["check"], ["run", "--dry-run"]])
def test_refused_load_passes_under_strict(command, tmp_path):
    assert main([*command, write_scenario(REFUSED, tmp_path), "--strict"]) == 0


@pytest.mark.slow
@pytest.mark.parametrize(("more", "is_unused"), [("", True), (COMPARE, False)])
def test_a_scheduler_that_will_not_be_used_is_reported(more, is_unused, tmp_path, capsys):
    file = write_scenario(HEALTHY + more, tmp_path)
    assert main(["run", file, "--dry-run", "--scheduler", "tcp://127.0.0.1:9"]) == 0
    assert ("--scheduler" in capsys.readouterr().err) == is_unused
