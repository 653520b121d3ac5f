"""A grid compares each option with its counterpart in the same row, unless the file names one option as baseline."""

import csv
import json
from fractions import Fraction
from itertools import product

import pytest

import ipchain
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.sections.comparison import Compared
from tests.support.cli import commands
from tests.support.released.releases import RELEASED, unpack
from tests.support.report.comparison_story import summarize_planted
from tests.support.wording.sentences import wording

LATENCY = "commit_latency.median"
GRID = """\
ipchain: 1
title: Is Raft faster than PBFT, whatever we assume?
offices: 4
duration: 8 s
consensus: {block_interval: 10 ms}
network: {delay: 50 ms}
measure: {warm_up: 2 s}
load: {rate: 2/s, share: equal, until: 7 s}
sweep: {consensus.protocol: [raft, pbft], network.delay: [10 ms, 100 ms], network.disk: [1 ms, 20 ms]}
compare: {seeds: 1-9, metrics: [commit_latency.median]}
ask: {metric: commit_latency.median}
"""
SMALL = "ipchain: 1\noffices: 3\nduration: 2 s\nsweep: {network.delay: [1 ms, 2 ms, 3 ms], consensus: [hub, raft]}\n"


def list_pairs(summary):
    return [(difference["cell"], difference["baseline"]) for difference in summary["figures"][0]["differences"]]


def flip_signs(differences):
    """Count by brute force the share of sign patterns whose sum is at least as far from zero."""
    patterns = product((1, -1), repeat=len(differences))
    sums = [sum(sign * value for sign, value in zip(signs, differences, strict=True)) for signs in patterns]
    return sum(abs(total) >= abs(sum(differences)) for total in sums) / len(sums)


def adjust_by_holm(p_values):
    ranked = sorted(p_values)
    scaled = [min(1, (len(ranked) - rank) * p) for rank, p in enumerate(ranked)]
    return [max(scaled[: ranked.index(p) + 1]) for p in p_values]


@pytest.fixture(scope="module")
def grid(tmp_path_factory):
    folder = tmp_path_factory.mktemp("grid")
    (folder / "grid.ipchain.yaml").write_text(GRID)
    output = commands.ipchain("run", "grid.ipchain.yaml", "--jobs", "1", cwd=folder, COLUMNS="200")
    assert output.code == 0, output.all
    return folder, output.out


@pytest.mark.slow
def test_the_p_values_of_a_grid_are_those_of_an_independent_test_within_each_row(grid):
    folder, terminal = grid
    with (folder / "runs/grid/data/runs.csv").open(encoding="utf-8-sig") as file:
        values = {(row["cell"], int(row["seed"])): Fraction(row[LATENCY]) for row in csv.DictReader(file)}
    rows = ("10ms-1ms", "10ms-20ms", "100ms-1ms", "100ms-20ms")
    pairs = [(f"pbft+{row}", f"raft+{row}") for row in rows]
    expected = adjust_by_holm(
        [flip_signs([values[cell, seed] - values[base, seed] for seed in range(1, 10)]) for cell, base in pairs]
    )

    summary = json.loads((folder / "runs/grid/summary.json").read_bytes())
    assert list_pairs(summary) == pairs
    assert [difference["adjusted_p"] for difference in summary["figures"][0]["differences"]] == expected
    assert list(ipchain.compare(folder / "runs/grid").difference(LATENCY)["adjusted_p"]) == expected

    marks = ["~" in line for line in terminal.splitlines() if line.startswith("  network.delay")]
    assert marks == [p > 0.05 for p in expected] == [False, False, True, False]
    assert wording("compared.in-settings", what="", count=3, total=4) in summary["answer"]["sentences"][-1]["en"]


@pytest.mark.slow
def test_a_swept_path_as_baseline_gives_the_columns_and_has_no_mark(grid):
    terminal = commands.ipchain(
        "compare", "runs/grid", "--baseline", "network.disk=20ms", cwd=grid[0], COLUMNS="200"
    ).out
    rows = [line for line in terminal.splitlines() if line.startswith(("  Raft ", "  PBFT "))][:2]

    assert [row.count(" s") for row in rows] == [4, 4]
    assert wording("comparison-view.untested") not in terminal


@pytest.mark.slow
def test_an_axis_without_effect_is_significant_in_no_row():
    def find_value(_metric, cell, seed):
        return (3000 if "far" in cell else 1000) + (-1) ** seed * ("pbft" in cell)

    (metric,) = summarize_planted([Compared("messages_per_entry", "mean")], find_value, seeds=10).metrics

    assert [(difference.cell, difference.baseline, difference.significance) for difference in metric.differences] == [
        ("qqpbft+near", "qqraft+near", "not-significant"),
        ("qqpbft+far", "qqraft+far", "not-significant"),
    ]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("baseline", "variants"),
    [
        ("", {"consensus": "hub"}),
        ("compare: {baseline: {consensus: raft}}", {"consensus": "raft"}),
        ("compare: {baseline: {network.delay: 2 ms}}", {"network": "2ms"}),
        ("compare: {baseline: {network.delay: 2 ms, consensus: raft}}", {}),
    ],
)
def test_a_baseline_may_leave_axes_open_and_stays_so_in_the_resolved_file(baseline, variants):
    scenario = ipchain.load_text(SMALL + baseline).value
    resolved = ipchain.load_text(dump_resolved_yaml(scenario)).value

    assert dict(scenario.compare.baseline_variants) == variants
    assert resolved.compare.baseline_variants == scenario.compare.baseline_variants


def test_of_equally_long_axes_the_first_is_compared():
    plan = ipchain.load_text(SMALL.replace("1 ms, 2 ms, 3 ms", "1 ms, 2 ms")).value.compare
    assert dict(plan.baseline_variants) == {"network": "1ms"}


@pytest.mark.slow
def test_an_option_without_a_counterpart_is_marked_as_not_tested(tmp_path):
    gap = "compare: {seeds: 1-2, metrics: [messages_per_entry], exclude: [{network: 3ms, consensus: hub}]}\n"
    (tmp_path / "gap.ipchain.yaml").write_text(SMALL.replace("2 s", "6 s") + gap + "load: {rate: 2/s}")
    terminal = commands.ipchain("run", "gap.ipchain.yaml", "--jobs", "1", cwd=tmp_path).out

    assert "n/t" in next(line for line in terminal.splitlines() if line.startswith("  network.delay = 3 ms"))
    assert wording("comparison-view.untested") in terminal


@pytest.mark.slow
def test_a_selection_of_one_column_is_compared_with_its_first_option(tmp_path):
    (tmp_path / "small.ipchain.yaml").write_text(SMALL)
    command = ("run", "small.ipchain.yaml", "--jobs", "1", "--seeds", "1", "--where", "consensus=raft", "--json")
    summary = json.loads(commands.ipchain(*command, cwd=tmp_path).out)

    assert list_pairs(summary) == [("2ms+raft", "1ms+raft"), ("3ms+raft", "1ms+raft")]
    assert summary["baseline_variants"] == {}


@pytest.mark.slow
def test_a_selection_of_one_row_has_one_baseline_also_when_it_is_opened(tmp_path):
    (tmp_path / "small.ipchain.yaml").write_text(SMALL + "compare: {seeds: 1, baseline: {consensus: raft}}")
    run = ("run", "small.ipchain.yaml", "--jobs", "1", "--where", "network=2ms")
    for command in (run, ("compare", "latest")):
        summary = json.loads(commands.ipchain(*command, "--json", cwd=tmp_path).out)
        assert (list_pairs(summary), summary["baseline_variants"]) == ([("2ms+hub", "2ms+raft")], {})


@pytest.mark.slow
def test_a_grid_that_0_8_0_stored_keeps_its_baseline_and_labels(tmp_path):
    unpack(RELEASED / "733657130" / "grid.tar.xz", tmp_path)
    stored = json.loads((tmp_path / "runs/grid/summary.json").read_bytes())
    opened = json.loads(commands.ipchain("compare", "runs/grid", "--json", cwd=tmp_path).out)

    assert {baseline for _, baseline in list_pairs(opened)} == {"10ms+hub"}
    assert opened["axes"] == stored["axes"]
    for old, new in zip(stored["figures"][0]["differences"], opened["figures"][0]["differences"], strict=True):
        assert old.items() <= new.items()
