"""A sample of the sweep of healthy networks, and the bugs that it must catch."""

import pytest

from ipchain.consensus.pbft.view_timer import ViewTimer
from ipchain.scenario.checking import consensus_advice
from ipchain.scenario.driver import office_setup
from tests.campaigns import healthy_sweep
from tests.campaigns.healthy_sweep import Case

pytestmark = pytest.mark.slow

SLOW_PBFT = Case("pbft", {"network.delay": "600 ms", "consensus.resend_timeout": "30000 ms"})


def list_flags(case):
    flags, _ = healthy_sweep.judge(case)
    return [flag.partition(":")[0] for flag in flags]


@pytest.mark.sampled_in_ci(57, "20", "21", "84", "280", "392", "420", "329", "427", "518")
@pytest.mark.parametrize("number", range(len(healthy_sweep.list_cases())))
def test_a_healthy_network_is_quiet(number):
    judgement = healthy_sweep.judge(healthy_sweep.list_cases()[number])
    assert judgement is None or judgement[0] == []


def test_the_sweep_notices_a_timer_that_ignores_the_block_interval(monkeypatch):
    monkeypatch.setattr(ViewTimer, "_waiting_since", lambda timer: timer._replica.context.pending.oldest_since())
    assert "LEADER" in list_flags(Case("pbft", {"consensus.block_interval": "5000 ms"}))


def test_the_sweep_notices_a_retransmission_of_messages_in_flight(monkeypatch):
    assert "Prepare" not in healthy_sweep.observe(SLOW_PBFT).resends
    monkeypatch.setattr(office_setup, "estimate_healthy_wait", lambda _scenario: 0)
    flags, _ = healthy_sweep.judge(SLOW_PBFT)
    assert any(flag.startswith("RESEND:Prepare") for flag in flags)


def test_the_sweep_notices_a_primary_that_never_proposes(monkeypatch):
    monkeypatch.setattr("ipchain.consensus.pbft.normal_case.NormalCase.propose", lambda *_: False)
    assert "STALL" in list_flags(Case("pbft", {}))


def test_the_sweep_notices_a_warning_about_an_ample_timeout(monkeypatch):
    monkeypatch.setattr(consensus_advice, "estimate_healthy_wait", lambda _scenario: 5_000_000)
    assert list_flags(Case("pbft", {})) == ["AMPLE"]


def test_the_sweep_notices_a_suggestion_that_is_too_short(monkeypatch):
    monkeypatch.setattr(consensus_advice, "_round_up", lambda _duration_us: 400_000)
    assert "ADVICE" in list_flags(SLOW_PBFT.change("consensus.view_change_timeout", "1000 ms"))
