"""Live runs that are held up on purpose: what they observed holds, and the user can set the allowance."""

import time

import pytest

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.names import MINUTE, SECOND
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.simulator.runner import run

FILING = """
ipchain: 1
title: One filing, then nothing
offices: [EM, GB, JP]
duration: 8 s
parties: {ann: {name: Ann Works, home: EM}}
steps:
  - {id: filing, at: 1 s, register: {right: nova, kind: trade-mark, at_office: EM, owner: ann}}
expect:
  - {outcome: {step: filing, is: committed}}
"""
STEADY = f"{FILING}  - limit: {{metric: leader_changes, at_most: 100}}\n"


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("budget", "finding"), [("", Finding.NOT_TESTED), ("budget: {lateness: 1 min}", Finding.HOLDS)]
)
def test_the_scenario_can_set_the_allowance(budget, finding):
    stalls = []

    def work_once(progress):
        if progress.now_us > 6 * SECOND and not stalls:
            stalls.append(time.thread_time() + 0.3)
            while time.thread_time() < stalls[0]:
                pass

    result = run(ipchain.load(STEADY + budget).value, transport="memory", speed="max", progress=work_once)

    assert result.finding is finding
    assert result.verdicts[0].finding is Finding.HOLDS


def test_every_cell_of_a_comparison_has_the_allowance():
    text = f"{FILING}budget: {{lateness: 1 min}}\nsweep: {{consensus.protocol: [raft, hub]}}"
    cells = load_all_cells(ipchain.load(text).value)

    assert [cell.budget.lateness_us for cell in cells] == [MINUTE, MINUTE]
