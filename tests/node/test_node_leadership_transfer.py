"""A leader whose process has ended is followed at once: the broker says that it is gone, and the next office stands."""

import asyncio
import signal

import pytest

from ipchain.consensus.core import CoreStatus
from ipchain.consensus.raft.messages import TimeoutNow
from ipchain.node.node import build_leadership_transfer
from tests.support.node.node_network import open_network, until

pytestmark = pytest.mark.slow

OFFICES = ("AU", "EM", "RU")
LONGER_THAN_THIS_TEST = "{model: raft, first_leader: AU, heartbeat: 1 s, election_timeout: [20 min, 40 min]}"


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


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("ending", [signal.SIGKILL, signal.SIGTERM])
def test_a_leader_that_ends_is_followed_long_before_anybody_misses_it(ending, tmp_path):
    async def play(network):
        async with network.client("EM") as em, network.client("RU") as ru:

            async def both_speak():
                return all([(await one.standing()).role == "follower" for one in (em, ru)])

            # The first leader asks for votes once, when it starts; somebody must be there to hear it.
            await until(both_speak)
            network.start("AU")

            async def both_follow(leader):
                return [(await one.standing()).leader for one in (em, ru)] == [leader] * 2

            await until(lambda: both_follow("AU"))
            network.processes["AU"].send_signal(ending)
            await until(lambda: both_follow("EM"))

    with open_network(tmp_path, OFFICES, LONGER_THAN_THIS_TEST) as network:
        for office in ("EM", "RU"):
            network.start(office)
        asyncio.run(play(network))
