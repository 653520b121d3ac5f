"""`ipchain run` reuses the finished runs that an edit does not change, and writes what a cold run would write."""

import pytest

from ipchain.cli.app import main
from ipchain.simulator.comparisons import workers

pytestmark = pytest.mark.slow

STUDY = """\
ipchain: 1
title: Two protocols under light load
offices: 4
duration: 8 s
load: {rate: 2/s, share: equal, until: 4 s}
measure: {warm_up: 1 s}
sweep:
  consensus.protocol: [raft, pbft]
compare:
  seeds: 1-2
  metrics: [commit_latency.median]
expect:
  - {limit: {metric: commit_latency, stat: median, below: 5 s}, why: Filings must be quick}
"""


@pytest.fixture
def run(tmp_path, monkeypatch):
    """Return a function that writes the study, runs it, and returns the cells that it simulated."""
    monkeypatch.chdir(tmp_path)
    simulated = []
    run_task = workers.run_task

    def note_and_run(task):
        simulated.append(task.cell)
        return run_task(task)

    def write_and_run(text, *options):
        simulated.clear()
        (tmp_path / "study.ipchain.yaml").write_text(text, encoding="utf-8")
        assert main(["run", "study.ipchain.yaml", "--jobs", "1", "-q", *options]) == 0
        return simulated.copy()

    monkeypatch.setattr(workers, "run_task", note_and_run)
    return write_and_run


def read_files(folder):
    return {path.name: path.read_bytes() for path in folder.iterdir() if path.is_file()}


def test_only_a_new_option_is_simulated_and_the_results_are_those_of_a_cold_run(run, tmp_path):
    assert run(STUDY) == ["raft", "pbft"] * 2
    (cache_file,) = (tmp_path / "runs/.finished").iterdir()
    written_at = cache_file.stat().st_mtime_ns
    reworded = "# note\n" + STUDY.replace("light load", "little load").replace("be quick", "be fast")

    assert run(reworded) == []
    assert cache_file.stat().st_mtime_ns == written_at

    extended = reworded.replace("[raft, pbft]", "[raft, hotstuff, pbft]")
    (tmp_path / "warm").mkdir()
    cache_file.parent.rename(tmp_path / "warm/.finished")
    assert run(extended, "--runs", "warm") == ["hotstuff"] * 2

    run(extended, "--runs", "cold")
    warm, cold = (read_files(tmp_path / runs / "study") for runs in ("warm", "cold"))
    assert {name for name in cold if warm[name] != cold[name]} <= {"provenance.json"}
    assert b"Filings must be fast" in warm["report.html"]
