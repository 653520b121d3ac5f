"""Samples of the campaigns on downtime and liveness, and a wrong account that the probes must expose."""

from itertools import product

import pytest

from ipchain.analysis.metrics.service import Service
from tests.campaigns import downtime_probes, permanent_faults
from tests.campaigns.downtime_probes import FAULTS, LOADS, PROTOCOLS, Case

pytestmark = pytest.mark.slow

CASES = [Case(*choice) for choice in product(PROTOCOLS, FAULTS, LOADS)]

KNOWN_DISAGREEMENTS = {
    ("pbft", "leader cut", "idle"): 1,
    ("hotstuff", "leader cut", "idle"): 1,
    ("authority", "follower cut", "idle"): 4,
    ("authority", "hub down", "1/s"): 1,
    ("hub", "hub down", "6/min"): 2,
    ("hub", "hub down", "1/s"): 2,
}
"""Probes that wait 2 to 5 s longer than the account shows, at offices at which no other request waits."""


def judge(case):
    return downtime_probes.judge_probes(case, downtime_probes.send_probes(case))


@pytest.mark.sampled_in_ci(90)
@pytest.mark.parametrize("case", CASES, ids=lambda case: "-".join(case[:3]))
def test_probes_agree_with_the_account_of_their_office(case):
    verdicts = judge(case)
    assert sum(verdict.endswith("downtime") for verdict in verdicts) == KNOWN_DISAGREEMENTS.get(case[:3], 0)


def test_the_probes_expose_an_account_without_failovers(monkeypatch):
    monkeypatch.setattr(Service, "_iter_failovers", lambda *_: ())
    monkeypatch.setattr(Service, "_leaderless", [])
    assert "missed downtime" in judge(Case("pbft", "leader crash", "6/min"))


@pytest.mark.sampled_in_ci(11)
@pytest.mark.parametrize("seed", range(1, 11))
def test_tolerated_permanent_faults_raise_no_false_alarm(seed):
    assert permanent_faults.judge_liveness(permanent_faults.draw_scenario(seed)).finding.name == "HOLDS"
