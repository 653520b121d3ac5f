"""The row in which a partition begins says which links it cuts, and in which direction."""

import pytest

import ipchain
from ipchain.scenario.sections.faults import Partition, TargetRole
from ipchain.simulator.partition_text import describe_partition

OFFICES = ("QM", "QN", "QO", "QP", "QQ")
LEADER = TargetRole("leader")
DEAF_OFFICE = """\
ipchain: 1
title: One office receives nothing
offices: 3
consensus: {model: raft, first_leader: QM}
duration: 6 s
load: [{register: {kind: trade-mark}, at_offices: [QM], rate: 2 / s, model: evenly-spaced}]
faults: [{id: cut, at: 2 s, partition: {from: [QM, QN], to: [QO]}}]
expect: [{eventually: {converged: all}, after: cut starts, within: 2 s}]
"""


def test_a_diagram_gives_the_direction_of_a_one_way_partition_and_the_office_that_receives_nothing():
    (row,) = [row for row in ipchain.explain(ipchain.run(DEAF_OFFICE)).rows if "cut" in row.text.en]

    assert "messages from QM QN to QO are lost, so QO receives nothing" in row.text.en
    assert "QO 收不到任何消息" in row.text.in_language("zh")


@pytest.mark.parametrize(
    ("partition", "targets", "ending"),
    [
        (Partition(unheard=("QP", "QQ"), deaf=("QM",)), ("QP", "QQ"), "from QP QQ to QM are lost"),
        (Partition(unheard=LEADER), ("QN",), "from QN to QM QO QP QQ are lost"),
        (
            Partition(unheard=TargetRole("all"), deaf=("QM",)),
            OFFICES,
            "from QN QO QP QQ to QM are lost, so QM receives nothing",
        ),
        (Partition(unheard=LEADER, deaf=("QM",)), ("QM",), "cuts no link"),
        (Partition(groups=(OFFICES[:2], OFFICES[2:])), OFFICES, "(QM QN | QO QP QQ)"),
        (Partition(isolate=("QM", "QN")), ("QM", "QN"), "(QM | QN | QO QP QQ)"),
        (Partition(bridge=LEADER), ("QO",), "(QM QN | QP QQ); only QO can reach both sides"),
        (Partition(is_ring=True), OFFICES, "only its two neighbours"),
        (
            Partition(isolate=LEADER, every_us=2_000_000),
            ("QM",),
            "(QM | QN QO QP QQ); it heals and returns in turns of 2 s",
        ),
    ],
)
def test_every_shape_of_partition_is_described(partition, targets, ending):
    assert describe_partition(partition, targets, OFFICES).endswith(ending)
