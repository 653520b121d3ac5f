"""`ipchain run --transport memory`: what a live run prints and leaves, and that an interrupt ends it well."""

import json
import signal
import subprocess
import sys

import pytest

from tests.support.cli.commands import HEALTHY, environment, ipchain, write
from tests.support.wording.sentences import mentions, pattern, wording

LIVE = ("run", "healthy.ipchain.yaml", "--transport", "memory")


def test_a_live_run_says_so_wherever_it_is_told_and_is_never_replaced(tmp_path):
    write(tmp_path, healthy=HEALTHY)
    said = ipchain(*LIVE, "--speed", "max", cwd=tmp_path)
    folder = tmp_path / "runs/healthy-5"
    summary = json.loads((folder / "summary.json").read_text())
    provenance = json.loads((folder / "provenance.json").read_text())

    assert said.code == 0, said
    assert mentions(said.out, "3 live", "memory", "speed max")
    assert "not reproducible bit by bit" in said.out
    assert "--transport memory --speed max" in said.out.splitlines()[-1]
    assert (summary["trace_sha256"], summary["made_from"]["transport"]) == ("", "memory")
    assert summary["live"]["late_us"] <= summary["live"]["late_allowed_us"]
    assert provenance["reproducible"] is False
    assert "not reproducible bit by bit" in (folder / "report.html").read_text()

    again = ipchain(*LIVE, "--speed", "max", "--lang", "zh", cwd=tmp_path)
    beside = tmp_path / "runs/healthy-5-2"
    assert again.code == 0, again
    assert json.loads((beside / "summary.json").read_text())["differs"]["what"] == ["live"]
    assert "无法逐位重现" in (beside / "report.html").read_text()
    assert folder.exists()


@pytest.mark.slow
def test_130_an_interrupted_live_run_keeps_what_it_has(tmp_path):
    write(tmp_path, healthy=HEALTHY.replace("duration: 20 s", "duration: 1 h"))
    with subprocess.Popen(
        [sys.executable, "-m", "ipchain", *LIVE],
        cwd=tmp_path,
        env=environment(),
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),  # noqa: PLW1509 - no threads run here
    ) as running:
        try:
            first = running.stderr.readline()
            # The first line of progress: it lives.
            next(line for line in running.stderr if "of 1:00:00 live" in line)
            running.send_signal(signal.SIGINT)
            rest = running.stdout.read()
        finally:
            running.kill()
    summary = json.loads((tmp_path / "runs/healthy-5/summary.json").read_text())

    assert wording("run-view.run-interrupted") in rest
    assert ("about 1 h" in first, "--speed max" in first) == (True, True)
    assert "exit 130" in rest
    assert rest.startswith(f"NOT TESTED: {summary['title']}")
    assert summary["ended"] == "interrupted"
    assert 0 < summary["ended_at_us"] < summary["duration_us"]


@pytest.mark.slow
def test_several_live_runs_begin_with_their_total_time(tmp_path):
    write(tmp_path, healthy=HEALTHY)
    said = ipchain(*LIVE, "--speed", "20", "--seeds", "1-2", cwd=tmp_path)

    assert "about 2 s" in said.err.splitlines()[0]
    assert mentions(said.out, "HOLDS", "healthy", "1")
    assert mentions(said.out, "live", "memory, speed 20")


@pytest.mark.slow
def test_a_run_without_duration_says_that_it_ended_because_it_had_settled(tmp_path):
    write(tmp_path, short="ipchain: 1\noffices: [EM, GB, JP]\nconsensus: raft\nload: {rate: 1/s, until: 3 s}\n")
    said = ipchain("run", "short.ipchain.yaml", "--transport", "memory", "--speed", "max", cwd=tmp_path)
    (folder,) = tmp_path.glob("runs/short-*")
    summary = json.loads((folder / "summary.json").read_text())

    assert said.code == 0, said
    assert pattern("run-view.settled").search(" ".join(said.out.split()))
    assert pattern("page.settled-length").search((folder / "report.html").read_text())
    assert summary["ended"] == "completed"
    assert summary["live"]["settled_at_us"] == summary["ended_at_us"] < summary["duration_us"]
