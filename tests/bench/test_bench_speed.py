"""The benchmark of `make bench` still runs on today's code."""

import subprocess
import sys

import pytest

from tests.bench import bench_outcomes, bench_speed, short_workloads


@pytest.mark.slow
def test_every_short_workload_runs(tmp_path):
    command = [sys.executable, "-m", short_workloads.__name__, *short_workloads.WORKLOADS]
    process = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, timeout=240, check=False)
    assert process.returncode == 0, process.stderr
    assert len(process.stdout.splitlines()) == len(short_workloads.WORKLOADS)


@pytest.mark.slow
def test_the_benchmark_of_the_outcome_metrics_reaches_each_part():
    _, seconds_by_part = bench_outcomes.measure(bench_outcomes.CASES["tour"]())
    assert set(seconds_by_part) == set(bench_outcomes.PARTS)


def test_a_ratio_above_one_means_that_this_tree_is_faster():
    assert bench_speed.format_instructions(2_000_000, 3_000_000) == "2.0 | 3.0 | 1.500"
    assert bench_speed.format_seconds([1, 2, 2], [2, 3, 8]) == "2.000 | 3.000 | 2.00 (1.50 to 4.00)"
