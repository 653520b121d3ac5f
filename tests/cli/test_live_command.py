"""`ipchain run --transport memory`: what a live run prints and leaves."""

import json

import pytest

from tests.support.cli.commands import HEALTHY, ipchain, write
from tests.support.wording.sentences import mentions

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
def test_several_live_runs_begin_with_their_total_time(tmp_path):
    write(tmp_path, healthy=HEALTHY)
    said = ipchain(*LIVE, "--speed", "20", "--seeds", "1-2", cwd=tmp_path)

    assert "about 2 s" in said.err.splitlines()[0]
    assert mentions(said.out, "HOLDS", "healthy", "1")
    assert mentions(said.out, "live", "memory, speed 20")
