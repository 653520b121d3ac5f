"""The default number of workers follows the CPU affinity and the cgroup quota."""

import os

import pytest

from ipchain.simulator.comparisons.workers import WorkerPool
from ipchain.simulator.cpu_count import count_usable_cpus


@pytest.mark.skipif(not hasattr(os, "sched_setaffinity"), reason="needs the CPU affinity of Linux")
def test_one_allowed_cpu_gives_one_worker_unless_more_are_requested():
    allowed_cpus = os.sched_getaffinity(0)
    os.sched_setaffinity(0, {min(allowed_cpus)})
    try:
        assert (WorkerPool().process_count, WorkerPool(3).process_count) == (1, 3)
    finally:
        os.sched_setaffinity(0, allowed_cpus)


@pytest.mark.parametrize(
    ("membership", "files", "expected"),
    [
        (None, {}, 64),
        ("0::/", {"cpu.max": "max 100000"}, 64),
        ("0::/", {"cpu.max": "250000 100000"}, 3),
        ("0::/", {"cpu.max": "10000 100000"}, 1),
        ("0::/job/step", {"job/cpu.max": "200000 100000", "job/step/cpu.max": "800000 100000"}, 2),
        ("2:cpu,cpuacct:/docker/a", {"cpu/cpu.cfs_quota_us": "400000", "cpu/cpu.cfs_period_us": "100000"}, 4),
        ("1:cpu:/\n0::/", {"cpu/cpu.cfs_quota_us": "-1", "cpu/cpu.cfs_period_us": "100000"}, 64),
    ],
)
def test_the_lowest_quota_limits_a_large_computer(membership, files, expected, tmp_path, monkeypatch):
    monkeypatch.setattr(os, "cpu_count", lambda: 64)
    monkeypatch.delattr(os, "sched_getaffinity", raising=False)
    contents = {tmp_path / "sys/fs/cgroup" / name: text for name, text in files.items()}
    if membership:
        contents[tmp_path / "proc/self/cgroup"] = membership
    for path, text in contents.items():
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f"{text}\n")

    assert count_usable_cpus(tmp_path) == expected
