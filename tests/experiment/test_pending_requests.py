"""A comparison shows pending requests beside the latency, so that a variant that stalls does not just look fastest."""

import pytest
from wording import pattern, wording

import ipchain
from ipchain.cli.app import main

pytestmark = pytest.mark.slow

OUTAGE = "[{id: outage, at: 5 s, crash: [QN, QO]}]"
COMMON_KEYS = """\
ipchain: 1
title: A fast ledger stalls
offices: 3
duration: 12 s
load: [{register: {kind: patent}, rate: 1 / s, until: 9 s}]
consensus: {model: raft, first_leader: QM}
measure: {warm_up: 0 s}
"""
SCENARIO = f"""{COMMON_KEYS}
variants:
  faults:
    healthy: []
    stalls: {OUTAGE}
compare:
  axes: {{faults: [healthy, stalls]}}
  seeds: 1
  metrics: [time_to_final]
"""


@pytest.fixture
def file(tmp_path):
    path = tmp_path / "stall.ipchain.yaml"
    path.write_text(SCENARIO, encoding="utf-8")
    return path


def count_undecided(offices=("QM", "QN", "QO")):
    """Count the requests without a commit in a single run of the variant that stalls."""
    result = ipchain.run(ipchain.load_text(f"{COMMON_KEYS}faults: {OUTAGE}"), seed=1)
    return sum(row["final_us"] is None and row["at_office"] in offices for row in result.requests)


def test_the_terminal_and_the_page_show_the_pending_requests_of_a_stalled_variant(file, tmp_path, capsys, monkeypatch):
    file.write_text(SCENARIO + "ask: {metric: time_to_final}", encoding="utf-8")
    monkeypatch.chdir(tmp_path)
    assert main(["run", str(file), "--jobs", "1"]) == 0
    terminal = capsys.readouterr().out
    page = next(tmp_path.glob("runs/*/report.html")).read_text(encoding="utf-8")

    for output in (terminal, page):
        assert wording("compared.with-pending", value="", count=count_undecided()).strip() in output
        assert pattern("compared.pending").search(" ".join(output.split()))
    assert terminal.count(" pending)") == 1


def test_a_latency_that_excludes_offices_excludes_their_pending_requests(file):
    file.write_text(SCENARIO.replace("[time_to_final]", "[time_to_final except_hit_by outage]"), encoding="utf-8")
    _, stalled_row = ipchain.compare(file, jobs=1).answer.table.rows

    assert f"({count_undecided(['QM'])} pending)" in stalled_row.fields[0].text.en


def test_pending_requests_are_not_mentioned_if_no_latency_is_compared(file):
    file.write_text(SCENARIO.replace("[time_to_final]", "[throughput]"), encoding="utf-8")

    assert ipchain.compare(file, jobs=1).answer.table.note is None


def test_pending_requests_are_not_blamed_on_the_latency_of_one_office(file):
    question = "ask: {metric: {name: time_to_final, at_office: QM}}"
    file.write_text(SCENARIO.replace("[time_to_final]", "[throughput]") + question, encoding="utf-8")

    assert ipchain.compare(file, jobs=1).answer.table.note is None
