"""A live run finds what the simulated one finds, and says so when its computer was too late to find anything."""

import time
from fractions import Fraction

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.foundation.names import MILLISECOND, SECOND
from ipchain.foundation.trace import lateness
from ipchain.report.data.run import collect_run_data
from ipchain.report.page.render import render_run_page
from ipchain.scenario.loader import load
from ipchain.simulator.generated_scenarios import (
    build_filing_load,
    build_uniform_network,
    generate_office_codes,
    generate_scenario,
)
from ipchain.simulator.runner import run
from tests.support.simulator.conformance import both, committed, differences

pytestmark = pytest.mark.slow


@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize(
    ("name", "model"),
    [
        ("licence-conflict", "raft"),
        ("licence-conflict", "pbft"),
        ("licence-conflict", "tendermint"),
        ("licence-conflict", "authority"),
        ("opposition-mix", "raft"),
        ("ailing-computers", "pbft"),
    ],
)
def test_a_scenario_has_the_same_verdicts_and_transactions_simulated_and_live(name, model):
    simulated, live = both(load(name, overrides=(f"consensus.protocol={model}",)))

    assert simulated.finding is Finding.HOLDS
    assert differences(simulated, live) == []


def test_a_run_that_is_late_beyond_repair_says_so_and_ends_early(monkeypatch):
    """The bound is a twenty-fifth of the real one, so that the test need not be busy for so long."""
    monkeypatch.setattr(lateness, "ABORT_LATENESS_US", lateness.ABORT_LATENESS_US // 25)
    told = []

    def work_for_half_a_second(progress):
        told.append(progress.late_us)
        until = time.thread_time() + (0.5 if len(told) == 20 else 0)
        while time.thread_time() < until:
            pass

    live = run("licence-conflict", transport="memory", speed="max", progress=work_for_half_a_second)

    assert live.ended == "late"
    assert live.ended_at_us < live.scenario.duration_us // 2
    assert live.finding is Finding.NOT_TESTED
    assert told[-1] > lateness.ABORT_LATENESS_US
    assert b"could not keep up" in render_run_page(collect_run_data(live), "en")


def test_a_live_run_promises_no_digest():
    live = run(load("licence-conflict", overrides=("consensus.protocol=pbft",)), transport="memory", speed="max")

    assert live.digest == ""
    assert live.live.transport == "memory"


def test_a_run_that_waits_for_its_time_finds_the_same_as_one_that_does_not():
    """Ten times as fast as real: two seconds and a half."""
    offices = generate_office_codes(3)
    scenario = generate_scenario(
        RaftSettings(),
        offices,
        build_uniform_network(150 * MILLISECOND, disk_us=2_000),
        seed=1,
        duration_us=25 * SECOND,
        load=(build_filing_load(Fraction(1), offices, 0, 10 * SECOND),),
    )
    waited = run(scenario, transport="memory", speed=Fraction(10))

    moments = [now for now, _ in waited.trace]

    assert moments == sorted(moments), "events of different offices stand in one order"
    assert waited.is_complete
    assert waited.ended_at_us >= 25 * SECOND
    assert Finding.DOES_NOT_HOLD not in {one.finding for one in waited.verdicts}
    assert waited.live.lateness.exceeds_allowance or committed(waited.trace) == committed(run(scenario).trace)
