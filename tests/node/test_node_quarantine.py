"""A quarantined office follows the others and promises nothing."""

import asyncio
import json
from contextlib import AsyncExitStack
from datetime import UTC, datetime

import pytest

from ipchain.node.clock import RunClock
from ipchain.node.control_client import RequestRefused
from ipchain.node.control_messages import Spoke
from ipchain.node.quarantine import NON_BINDING_MESSAGES
from ipchain.node.storage.witness import SLOT_BYTES, SLOTS
from ipchain.office.messages import RELAY_MESSAGES
from tests.support.node.node_network import mark, open_network, until
from tests.support.wording.sentences import mentions

pytestmark = pytest.mark.slow

DAY = datetime.now(UTC).date()


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", ["raft", "pbft"])
def test_an_office_that_lost_its_witness_follows_the_others_and_never_votes(model, tmp_path):
    said = []

    async def play(network):
        async with AsyncExitStack() as tasks:
            for office in network.offices[:-1]:
                await tasks.enter_async_context(network.run_in_process(office))
            em = await tasks.enter_async_context(network.client("EM"))
            async with network.run_in_process("RU"):
                await em.hand_in(DAY, "before", mark(1))
                await until(lambda: all_stand_alike(network, *network.offices))
            (network.data("RU") / "safety.w").unlink()
            await em.hand_in(DAY, "while it was away", mark(2))
            async with (
                network.run_in_process("RU", waits_for_begin=True) as office,
                network.client("RU", said.append) as ru,
            ):
                await ru.follow(messages=True)
                assert office.begin(RunClock.since_1970())
                assert not (await ru.standing()).may_vote
                await em.hand_in(DAY, "since it is back", mark(3))
                await until(lambda: all_stand_alike(network, *network.offices))
                with pytest.raises(RequestRefused, match="witness file missing"):
                    await ru.hand_in(DAY, "here", mark(4))

    async def all_stand_alike(network, *offices):
        heads = set()
        for office in offices:
            async with network.client(office) as client:
                standing = await client.standing()
                heads.add((standing.head, standing.waiting))
        return len(heads) == 1 and heads.pop()[1] == 0

    offices = ("AU", "EM", "JP", "RU") if model == "pbft" else ("AU", "EM", "RU")
    with open_network(tmp_path, offices, model) as network:
        asyncio.run(play(network))

    assert any("quarantine" in line for line in network.lines["RU"])
    kinds = {word.kind for word in said if isinstance(word, Spoke)}
    assert kinds
    assert kinds <= {kind.__name__ for kind in (*NON_BINDING_MESSAGES, *RELAY_MESSAGES)}


def test_an_office_with_a_damaged_witness_votes_again_when_all_others_remember_what_it_said(tmp_path):
    async def play(network):
        async with AsyncExitStack() as tasks:
            for office in ("AU", "EM"):
                await tasks.enter_async_context(network.run_in_process(office))
            em = await tasks.enter_async_context(network.client("EM"))
            async with network.run_in_process("RU"):
                await em.hand_in(DAY, "before", mark(1))
                await until(votes)
            damage_the_witness(network.data("RU"))
            async with network.run_in_process("RU"):
                await until(votes)

    async def votes():
        standing = network.running["RU"].build_status(0)
        return standing.may_vote and standing.height > 0

    with open_network(tmp_path, ("AU", "EM", "RU")) as network:
        asyncio.run(play(network))
        assert found_by(network, "RU") == ["normal", "witness-damaged", "normal"]


def test_an_office_with_a_damaged_witness_stays_out_where_a_colleague_has_forgotten(tmp_path):
    """EM was away when RU spoke last, and remembers only what RU says since its witness is damaged."""

    async def play(network):
        async with network.run_in_process("AU"):
            async with network.run_in_process("RU"):
                await until(lambda: knows_a_leader("RU"))
            damage_the_witness(network.data("RU"))
            async with network.run_in_process("EM"):
                for _ in range(2):
                    async with network.run_in_process("RU") as office:
                        await until(lambda: is_unconfirmed(network))
                        assert office.find_refusal()[0] == "quarantine"
                        assert mentions(office.find_refusal()[1], "restarted", "cannot")
                    network.lines["RU"] = [line for line in network.lines["RU"] if "unconfirmed" not in line]

    async def knows_a_leader(office):
        return network.running[office].build_status(0).leader is not None

    async def is_unconfirmed(network):
        said = [json.loads(line) for line in network.lines["RU"]]
        return [line["peer"] for line in said if line["reason"] == "unconfirmed"] == ["EM"]

    with open_network(tmp_path, ("AU", "EM", "RU")) as network:
        asyncio.run(play(network))
        assert found_by(network, "RU") == ["normal", "witness-damaged", "witness-damaged"]


def damage_the_witness(folder):
    """Change one byte in each slot."""
    written = bytearray((folder / "safety.w").read_bytes())
    for slot in range(SLOTS):
        written[slot * SLOT_BYTES + 20] ^= 1
    (folder / "safety.w").write_bytes(written)


def found_by(network, office):
    lines = [json.loads(line) for line in network.lines[office]]
    return [line["found"] for line in lines if line["reason"] == "store-opened"]
