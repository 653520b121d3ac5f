"""Every case of `--junit` has a time, from which GitLab takes its durations."""

from pathlib import Path
from xml.etree import ElementTree as ET

import pytest

from ipchain.cli.app import main


@pytest.mark.slow
@pytest.mark.parametrize(
    "more",
    [
        pytest.param("unknown: key", id="error"),
        pytest.param("", id="run"),
        pytest.param("sweep: {consensus: [raft, pbft]}\ncompare: {seeds: 1}", id="comparison"),
    ],
)
def test_the_times_of_the_cases_add_up_to_that_of_their_suite(more, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("a.ipchain.yaml").write_text(f"ipchain: 1\ntitle: Idle\noffices: 4\nduration: 3 s\n{more}\n")
    main(["run", "a.ipchain.yaml", "-q", "--jobs", "1", "--junit", "times.xml"])

    suites = list(ET.parse("times.xml").getroot())
    assert len(suites) == (2 if "sweep" in more else 1)
    for suite in suites:
        total_s = sum(float(case.get("time")) for case in suite.iter("testcase"))
        assert total_s == pytest.approx(float(suite.get("time")), abs=0.001)
    assert not any(b" time=" in path.read_bytes() for path in tmp_path.rglob("junit.xml"))
