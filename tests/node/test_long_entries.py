"""Entries that fill a message, one by one and together: none may hold up the others."""

import asyncio
from datetime import UTC, datetime, timedelta

import pytest

from ipchain.foundation.trace import EntryExecuted
from ipchain.node.control_client import RequestRefused
from ipchain.node.control_messages import Happened, unpacked
from tests.support.node.node_network import mark, open_network, until

pytestmark = pytest.mark.slow

OFFICES = {"raft": ("AU", "EM", "RU"), "pbft": ("AU", "EM", "JP", "RU")}
DAY = datetime.now(UTC).date()


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", OFFICES)
def test_a_megabyte_that_comes_at_once_is_final_soon(model, tmp_path):
    done = set()

    def told(word):
        event = unpacked(word.event) if isinstance(word, Happened) else None
        if isinstance(event, EntryExecuted):
            done.add(event.reference)

    async def all_are_final():
        return len(done) == 40

    async def play(network):
        async with network.client("EM", told) as em:
            await em.follow()
            long = [em.hand_in(DAY, f"long-{number}", mark(number, "x" * 30_000)) for number in range(40)]
            taken = await asyncio.gather(em.hand_in(DAY, "endless", mark(99, "x" * 200_000)), *long)
            await until(all_are_final)
            again = await em.hand_in(DAY, "long-0", mark(0))
        return taken, again

    with open_network(tmp_path, OFFICES[model], model) as network:
        for office in OFFICES[model]:
            network.start(office)
        taken, again = asyncio.run(play(network))

    assert [one.is_in for one in taken] == [False, *[True] * 40]
    assert done == {f"long-{number}" for number in range(40)}
    assert (again.is_in, again.was_in) == (True, True)


def test_a_real_office_enters_nothing_from_the_future(tmp_path):
    """The registers' date never goes back: one wrong year would end every term at every office."""

    async def play(network):
        async with network.client("EM") as em:
            today = datetime.now(UTC).date()
            assert (await em.hand_in(today, "today", mark(1))).is_in
            with pytest.raises(RequestRefused, match="has not begun yet"):
                await em.hand_in(today + timedelta(days=2), "later", mark(2))

    with open_network(tmp_path, OFFICES["raft"]) as network:
        for office in OFFICES["raft"]:
            network.start(office)
        asyncio.run(play(network))
