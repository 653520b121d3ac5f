"""A real office refuses a request that is dated in the future."""

import asyncio
from datetime import UTC, datetime, timedelta

import pytest

from ipchain.node.control_client import RequestRefused
from tests.support.node.node_network import mark, open_network

pytestmark = pytest.mark.slow

OFFICES = ("AU", "EM", "RU")


def test_a_real_office_enters_nothing_from_the_future(tmp_path):
    """The registers' date never goes back: one wrong year would end every term at every office."""

    async def play(network):
        async with network.client("EM") as em:
            today = datetime.now(UTC).date()
            assert (await em.hand_in(today, "today", mark(1))).is_in
            with pytest.raises(RequestRefused, match="has not begun yet"):
                await em.hand_in(today + timedelta(days=2), "later", mark(2))

    with open_network(tmp_path, OFFICES) as network:
        for office in OFFICES:
            network.start(office)
        asyncio.run(play(network))
