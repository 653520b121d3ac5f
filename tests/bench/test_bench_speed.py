"""The benchmark of `make bench` still runs on today's code."""

import pytest

from tests.bench import bench_speed, short_workloads


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [name if name == "tiny" else pytest.param(name, marks=pytest.mark.broad) for name in short_workloads.WORKLOADS],
)
def test_a_short_workload_runs(name, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    _, prepare = short_workloads.WORKLOADS[name]

    prepare()()


def test_a_ratio_above_one_means_that_this_tree_is_faster():
    assert bench_speed.format_instructions(2_000_000, 3_000_000) == "2.0 | 3.0 | 1.500"
    assert bench_speed.format_seconds([1, 2, 2], [2, 3, 8]) == "2.000 | 3.000 | 2.00 (1.50 to 4.00)"
