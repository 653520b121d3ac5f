"""An idle Tendermint ledger makes the one empty block that a new epoch waits for, and no other."""

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import TURN_OVER, BlockCommitted, Rejected, RoundEntered
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run_without_metrics

pytestmark = pytest.mark.slow

MEMBERS = ("EM", "GB", "JP", "US", "CN")


def adopt(decision, office, at="1 s"):
    motion = f"{{id: {decision}, at: {at}, propose: {{at_office: EM, decision: {decision}, office: {office}}}}}"
    return f"{motion}, {{vote: {{proposal: {decision}, ballots: {{EM: yes, GB: yes, JP: yes, CN: yes}}}}}}"


def run(steps, faults="", block_interval="1 s"):
    text = f"""
ipchain: 1
title: Idle
offices: [{", ".join(MEMBERS)}, KR]
consensus: {{protocol: tendermint, validators: [{", ".join(MEMBERS)}], block_interval: {block_interval}}}
duration: 30 s
steps: [{steps}]
faults: [{faults}]
"""
    scenario, problems = parse(text, "idle.ipchain.yaml")
    assert scenario is not None, problems
    result = run_without_metrics(scenario, signatures="ideal")
    assert [verdict.id for verdict in result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD] == []
    return result


def list_blocks(result, office="KR"):
    return [block for _, block in result.trace.only(BlockCommitted) if block.office == office]


@pytest.mark.parametrize(
    ("steps", "epoch_count"),
    [
        (adopt("expel-office", "US"), 1),
        (adopt("admit-office", "KR"), 1),
        ("{rotate-key: {at_office: GB, role: consensus}}", 1),
        (f"{adopt('expel-office', 'US')}, {adopt('admit-office', 'US', at='10 s')}", 2),
        (adopt("suspend-office", "US"), 0),
    ],
    ids=["expulsion", "admission", "key", "second change", "no change"],
)
@pytest.mark.parametrize("block_interval", ["1 s", pytest.param("0 s", marks=pytest.mark.broad)])
def test_each_new_epoch_gets_one_empty_block_in_the_first_round(steps, epoch_count, block_interval):
    result = run(steps, block_interval=block_interval)

    assert sum(not block.entries for block in list_blocks(result)) == epoch_count
    assert list(result.trace.only(Rejected)) == []
    assert {event.why for _, event in result.trace.only(RoundEntered)} == {TURN_OVER}


def test_the_epoch_begins_although_the_proposer_of_its_empty_block_is_down():
    expulsion = adopt("expel-office", "US")
    empty_block = list_blocks(run(expulsion))[-1]

    crash = f"{{at: {empty_block.ledger_time // 1000 - 100} ms, crash: {empty_block.proposer}}}"
    last_block = list_blocks(run(expulsion, crash))[-1]

    assert (last_block.height, last_block.entries) == (empty_block.height, ())
    assert last_block.proposer != empty_block.proposer
