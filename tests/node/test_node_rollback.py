"""A data folder that was rolled back as a whole looks valid; only peers can detect it."""

import asyncio
import json
import shutil
from contextlib import AsyncExitStack, suppress
from datetime import UTC, datetime

import pytest

from ipchain.node import instances
from ipchain.node.control_client import OfficeGone
from ipchain.node.wire.sealing import next_instance
from ipchain.office.queries import RightQuery
from ipchain.office.recovery import restart
from tests.support.node.node_network import PATIENCE_S, mark, open_network, until

pytestmark = pytest.mark.slow

DAY = datetime.now(UTC).date()


@pytest.fixture(autouse=True)
def wait_for_all_peers(monkeypatch):
    """On a slow machine a peer may take long to answer."""
    monkeypatch.setattr(restart, "GRACE_TICKS", PATIENCE_S)


def reasons(network, office):
    return [json.loads(line)["reason"] for line in network.lines[office]]


async def asked(network, office, question):
    """An office that finds itself set back opens its store again, and ends its connections meanwhile."""
    with suppress(OfficeGone):
        async with network.client(office) as client:
            return await question(client)
    async with network.client(office) as client:
        return await question(client)


async def has(network, number, *offices):
    for office in offices:
        if (await asked(network, office, lambda client: client.ask(RightQuery(f"mark-{number}", DAY)))).reason:
            return False
    return True


async def enter(network, number, office):
    async with network.client(office) as client:
        await client.hand_in(DAY, f"request-{number}", mark(number))


async def standing(network, office):
    return await asked(network, office, lambda client: client.standing())


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("is_remembered", [True, False], ids=["asked", "planted: not asked"])
def test_an_office_that_was_set_back_does_not_help_to_forget_what_it_had_acknowledged(is_remembered, tmp_path):
    """Mark 2 rests on EM and RU. RU is set back, EM stands still: AU and RU are a majority that knows nothing of it."""

    async def play(network):
        async with AsyncExitStack() as tasks:
            em = await tasks.enter_async_context(network.run_in_process("EM"))
            async with network.run_in_process("AU"):
                async with network.run_in_process("RU"):
                    await enter(network, 1, "EM")
                    await until(lambda: has(network, 1, "AU", "EM", "RU"))
                shutil.copytree(network.data("RU"), tmp_path / "backup")
            async with network.run_in_process("RU", is_remembered=False):
                await enter(network, 2, "EM")
                await until(lambda: has(network, 2, "EM", "RU"))
                em.host.pause()
            shutil.rmtree(network.data("RU"))
            shutil.copytree(tmp_path / "backup", network.data("RU"))

            await tasks.enter_async_context(network.run_in_process("AU", is_remembered=False))
            await tasks.enter_async_context(network.run_in_process("RU", is_remembered=is_remembered))
            if not is_remembered:
                await enter(network, 3, "AU")
                await until(lambda: has(network, 3, "AU", "RU"))
                return await has(network, 2, "AU")
            await until(lambda: is_quarantined(network))
            em.host.resume()
            await enter(network, 3, "AU")
            await until(lambda: has(network, 3, "AU", "EM"))
            return await has(network, 2, "AU", "EM")

    async def is_quarantined(network):
        return "quarantine" in reasons(network, "RU") and not (await standing(network, "RU")).may_vote

    with open_network(tmp_path, ("AU", "EM", "RU")) as network:
        assert asyncio.run(play(network)) is is_remembered
        assert ("set-back" in reasons(network, "RU")) is is_remembered
        assert (network.data("RU") / "quarantine.set-back").exists() is is_remembered


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("lost", "restored", "is_found"),
    [(5, 10**9, True), (10**9, 5, True), (7, 7, False)],
    ids=["a later number", "an earlier number", "planted: the same number"],
)
def test_a_clock_that_was_ahead_once_hides_no_folder_that_was_set_back(lost, restored, is_found, tmp_path, monkeypatch):
    """Instance numbers then continue from the stored one, in the folder and in its copy alike."""
    steps = clock_ahead(monkeypatch, lost, restored)
    if not is_found:
        monkeypatch.setattr(restart, "GRACE_TICKS", 1)

    async def play(network):
        async with AsyncExitStack() as tasks:
            async with network.run_in_process("AU"):
                await tasks.enter_async_context(network.run_in_process("RU"))
                steps.ahead_us = DAY_US
                async with network.run_in_process("EM"):
                    await enter(network, 1, "EM")
                    await until(lambda: has(network, 1, "AU", "EM", "RU"))
                steps.ahead_us = 0
                shutil.copytree(network.data("EM"), tmp_path / "backup")
            async with network.run_in_process("EM", is_remembered=False):
                await enter(network, 2, "RU")
                await until(lambda: has(network, 2, "EM", "RU"))
            shutil.rmtree(network.data("EM"))
            shutil.copytree(tmp_path / "backup", network.data("EM"))
            await tasks.enter_async_context(network.run_in_process("EM"))
            await until(lambda: is_settled(network))
            return (await standing(network, "EM")).may_vote

    async def is_settled(network):
        said = await standing(network, "EM")
        return said.role != restart.RestartState.ASKING

    with open_network(tmp_path, ("AU", "EM", "RU")) as network:
        assert asyncio.run(play(network)) is not is_found
        assert ("set-back" in reasons(network, "EM")) is is_found


def test_an_office_whose_number_is_too_low_begins_again_above_it(tmp_path, monkeypatch):
    """A clock was once ahead and the stored numbers are lost, so peers would reject the office for ever."""
    steps = clock_ahead(monkeypatch)

    async def play(network):
        async with network.run_in_process("AU"), network.run_in_process("RU"):
            steps.ahead_us = DAY_US
            async with network.run_in_process("EM"):
                await enter(network, 1, "EM")
                await until(lambda: has(network, 1, "AU", "EM", "RU"))
            steps.ahead_us = 0
            (network.data("EM") / "life").unlink()
            (network.data("EM") / "instances").unlink()
            async with network.run_in_process("EM"):
                await until(lambda: speaks(network))
                await enter(network, 2, "EM")
                await until(lambda: has(network, 2, "AU", "EM", "RU"))

    async def speaks(network):
        said = await standing(network, "EM")
        return said.may_vote and said.role != restart.RestartState.ASKING

    with open_network(tmp_path, ("AU", "EM", "RU")) as network:
        asyncio.run(play(network))
        assert reasons(network, "EM").count("surpassed") == 1


DAY_US = 86_400_000_000


class Steps:
    """Scripted steps of the instance number, and an offset of the clock."""

    def __init__(self, *steps):
        self.steps = list(steps)
        self.ahead_us = 0

    def __call__(self, last, clock_us, step):
        if last > clock_us and self.steps:
            step = self.steps.pop(0)
        return next_instance(last, clock_us + self.ahead_us, step)


def clock_ahead(monkeypatch, *steps):
    counting = Steps(*steps)
    monkeypatch.setattr(instances, "next_instance", counting)
    return counting


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", ["raft", "pbft"])
def test_a_whole_network_starts_and_starts_again_and_everybody_votes(model, tmp_path):
    async def play(network):
        for number in (1, 2):
            async with AsyncExitStack() as tasks:
                first, *others = network.offices
                await tasks.enter_async_context(network.run_in_process(first))
                await until(lambda first=first: is_asking(network, first))
                for office in others:
                    await tasks.enter_async_context(network.run_in_process(office))
                await enter(network, number, first)
                await until(lambda number=number: has(network, number, *network.offices))
                for office in network.offices:
                    assert (await standing(network, office)).may_vote
                    assert (await standing(network, office)).role != restart.RestartState.ASKING

    async def is_asking(network, office):
        return (await standing(network, office)).role == restart.RestartState.ASKING

    offices = ("AU", "EM", "JP", "RU") if model == "pbft" else ("AU", "EM", "RU")
    with open_network(tmp_path, offices, model) as network:
        asyncio.run(play(network))
