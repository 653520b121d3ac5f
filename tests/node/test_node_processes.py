"""Offices as real processes over a real broker."""

import asyncio
from datetime import UTC, datetime

from ipchain.office.queries import RightQuery
from tests.support.node.node_network import PATIENCE_S, mark, open_network, until

DAY = datetime.now(UTC).date()
MARKS = range(1, 12)


def test_a_killed_office_comes_back_with_everything_it_was_told(tmp_path):
    """What it had taken in is decided with the others, whether or not they had heard of it before."""

    async def play(network):
        async with network.client("AU") as au:
            taken = await asyncio.gather(*(au.hand_in(DAY, f"{number}", mark(number)) for number in MARKS))
            assert all(one.is_in for one in taken)
            network.kill("AU")
            await au.gone.wait()
        network.start("AU")
        async with network.client("AU") as au, network.client("EM") as em:
            assert (await au.hand_in(DAY, "2", mark(2))).is_in, "taken in once, however often it is asked"
            await until(lambda: all_have_everything(au, em))
            await au.stop()
            await au.gone.wait()
        network.processes["EM"].terminate()
        assert [network.processes[office].wait(PATIENCE_S) for office in ("AU", "EM")] == [0, 0]

    async def all_have_everything(*windows):
        standings = [await client.standing() for client in windows]
        if any(one.waiting for one in standings) or len({one.head for one in standings}) > 1:
            return False
        return not any(
            [(await client.ask(RightQuery(f"mark-{number}", DAY))).reason for client in windows for number in MARKS]
        )

    with open_network(tmp_path, ("AU", "EM", "RU")) as network:
        for office in network.offices:
            network.start(office)
        asyncio.run(play(network))
