"""A record that was damaged on one disk comes back from the others, and the office votes again."""

import asyncio
import json
import sqlite3
from contextlib import AsyncExitStack, closing
from datetime import UTC, datetime

import pytest

from ipchain.node.control_client import OfficeGone
from ipchain.office import history as catchup
from ipchain.office.queries import CertificateQuery, RightQuery
from ipchain.office.recovery.record_chain import KIND_CODES
from tests.support.node.node_network import mark, open_network, until

pytestmark = pytest.mark.slow

DAY = datetime.now(UTC).date()


def test_a_damaged_block_comes_back_by_its_hash_and_the_office_votes_again(tmp_path):
    async def play(network):
        async with AsyncExitStack() as tasks:
            for office in ("AU", "EM"):
                await tasks.enter_async_context(network.run_in_process(office))
            em = await tasks.enter_async_context(network.client("EM"))
            async with network.run_in_process("RU"), network.client("RU") as ru:
                for number in (1, 2):
                    await em.hand_in(DAY, f"before-{number}", mark(number))
                    await until(lambda number=number: has_mark(ru, number))
            damage_a_block(network.data("RU"))
            async with network.run_in_process("RU"):
                await until(votes_again)
                async with network.client("RU") as ru:
                    await ru.hand_in(DAY, "after", mark(3))
                    await until(lambda: has_mark(em, 3))

    async def has_mark(client, number):
        return not (await client.ask(RightQuery(f"mark-{number}", DAY))).reason

    async def votes_again():
        return network.running["RU"].build_status(0).may_vote and network.running["RU"].host is not None

    with open_network(tmp_path, ("AU", "EM", "RU")) as network:
        asyncio.run(play(network))
        found = [json.loads(line) for line in network.lines["RU"]]

    assert [line["found"] for line in found if line["reason"] == "store-opened"] == [
        "normal", "record-damaged", "normal",
    ]  # fmt: skip
    assert "mended" in [line["reason"] for line in found]


def test_a_block_that_rots_while_its_office_runs_is_served_to_nobody_and_comes_back(tmp_path, monkeypatch):
    """The block is no longer in memory, so a request for it reads the disk."""
    monkeypatch.setattr(catchup, "MIN_ENTRIES_IN_MEMORY", 1)
    monkeypatch.setattr(catchup, "MIN_BLOCKS_IN_MEMORY", 1)

    async def play(network):
        async with AsyncExitStack() as tasks:
            for office in ("AU", "EM", "RU"):
                await tasks.enter_async_context(network.run_in_process(office))
            async with network.client("RU") as ru:
                for number in range(1, 6):
                    await ru.hand_in(DAY, f"before-{number}", mark(number))
                    await until(lambda number=number: has_mark(ru, number))
                first = network.running["RU"]
                await asyncio.get_running_loop().run_in_executor(first._thread, rot, first._store._components.database)
                with pytest.raises(OfficeGone):
                    await ru.ask(CertificateQuery("mark-1", DAY))
            await until(lambda: votes_again(first))
            async with network.client("RU") as ru:
                assert not (await ru.ask(CertificateQuery("mark-1", DAY))).reason

    async def has_mark(client, number):
        return not (await client.ask(RightQuery(f"mark-{number}", DAY))).reason

    async def votes_again(first):
        running = network.running["RU"]
        return running is not first and running.build_status(0).may_vote and running.host is not None

    with open_network(tmp_path, ("AU", "EM", "RU")) as network:
        asyncio.run(play(network))
        lines = [json.loads(line) for line in network.lines["RU"]]

    assert [line["found"] for line in lines if line["reason"] == "store-opened"] == [
        "normal", "record-damaged", "normal",
    ]  # fmt: skip
    assert [line["reason"] for line in lines if line["reason"] in {"record-damaged", "mended"}] == [
        "record-damaged", "mended",
    ]  # fmt: skip


def rot(database):
    """Flip one bit in each of the first blocks."""
    for place, body in database.run("SELECT place, body FROM records WHERE kind = ?", (KIND_CODES["log"],))[:3]:
        database.run("UPDATE records SET body = ? WHERE place = ?", (body[:-1] + bytes([body[-1] ^ 1]), place))


def damage_a_block(folder):
    """Change one byte of the first block; valid records follow it."""
    with closing(sqlite3.connect(folder / "ledger.db", isolation_level=None)) as database:
        place, body = database.execute(
            "SELECT place, body FROM records WHERE kind = ? ORDER BY place LIMIT 1", (KIND_CODES["log"],)
        ).fetchone()
        assert place < database.execute("SELECT max(place) FROM records").fetchone()[0]
        database.execute("UPDATE records SET body = ? WHERE place = ?", (body[:-1] + bytes([body[-1] ^ 1]), place))
