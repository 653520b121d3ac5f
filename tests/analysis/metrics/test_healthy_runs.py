"""A slice of the campaign of healthy runs, and the bug that it must catch."""

import pytest

from ipchain.analysis.metrics.service import Service
from ipchain.analysis.metrics.waits import WaitClassifier
from tests.campaigns import healthy_runs

pytestmark = pytest.mark.slow


@pytest.mark.sampled_in_ci(28)
@pytest.mark.parametrize("seed", range(60))
def test_a_healthy_run_has_no_downtime_and_nothing_stuck(seed):
    failures, _ = healthy_runs.judge(seed)
    assert failures == []


def test_the_campaign_notices_if_no_wait_counts_as_ordinary(monkeypatch):
    monkeypatch.setattr(WaitClassifier, "find_ordinary_latency", lambda _self, _finished: 0)
    monkeypatch.setattr(WaitClassifier, "estimated_latency_us", 0)
    monkeypatch.setattr(Service, "_iter_failovers", lambda _self, gaps, _broken: gaps)
    failures = " ".join(failure for seed in range(6) for failure in healthy_runs.judge(seed)[0])
    assert "downtime" in failures
    assert "unfinished" in failures
