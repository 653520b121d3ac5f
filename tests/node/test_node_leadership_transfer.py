"""A leader whose process has ended is followed at once: the broker says that it is gone, and the next office stands."""

import pytest

from ipchain.consensus.core import CoreStatus
from ipchain.consensus.raft.messages import TimeoutNow
from ipchain.node.node import build_leadership_transfer

pytestmark = pytest.mark.slow

OFFICES = ("AU", "EM", "RU")


@pytest.mark.parametrize(
    ("gone", "leader", "me", "protocol", "wish"),
    [
        ("AU", "AU", "EM", "raft", TimeoutNow(7)),
        ("RU", "RU", "AU", "raft", TimeoutNow(7)),
        ("AU", "AU", "RU", "raft", None),
        ("RU", "AU", "EM", "raft", None),
        ("AU", None, "EM", "raft", None),
        ("JP", "JP", "AU", "raft", None),
        ("AU", "AU", "EM", "pbft", None),
    ],
)
def test_the_next_office_stands_when_the_one_that_led_is_gone_and_nobody_else_ever(gone, leader, me, protocol, wish):
    assert build_leadership_transfer(gone, me, OFFICES, protocol, CoreStatus("follower", 7, leader, 3)) == wish
