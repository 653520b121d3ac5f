"""Copies and rollbacks that peers cannot see in time, with whole nodes in virtual time."""

import asyncio
import shutil

import pytest

from ipchain.cli.offices.filing import parse_action
from ipchain.node import peer_checks
from ipchain.node.control_client import connect
from ipchain.office.queries import RightQuery
from tests.campaigns import recoveries
from tests.campaigns.recoveries import DAY, simulate

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _short_timeout(monkeypatch):
    monkeypatch.setattr(recoveries, "TIMEOUT_S", 40)


async def register(schedule, home, reference, right):
    async with connect(schedule.data(home), patience_s=10) as client:
        mark = parse_action("register", (f"right={right}", "kind=trade-mark", "owner=ann"))
        return await client.hand_in(DAY, reference, mark)


async def exists(schedule, home, right):
    async with connect(schedule.data(home)) as client:
        return not (await client.ask(RightQuery(right, DAY))).reason


async def file_at_both(schedule):
    """A client files at an office that is cut off, and repeats the reference at its copy."""
    schedule.copy("EM", "EM-copy")
    with schedule.processes["EM"].suspended():
        assert (await register(schedule, "EM", "order-7", "first")).is_in
        schedule.start("EM-copy")
        assert (await register(schedule, "EM-copy", "order-7", "second")).is_in
        await asyncio.sleep(5)
    await schedule.one_ends("EM", "EM-copy")
    await schedule.kill("EM", "EM-copy")
    schedule.start("EM")  # it passes on its filing
    await asyncio.sleep(10)
    await schedule.settle()
    assert [await exists(schedule, "AU", right) for right in ("first", "second")] == [False, True], "two effects"
    await schedule.kill("EM")
    schedule.start("EM-copy")
    await schedule.settle()


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("model", ["raft", "pbft", "hub"])
def test_a_reference_filed_at_an_office_and_at_its_copy_takes_effect_once(model):
    with pytest.raises(AssertionError, match="entered twice"):  # the refused entry stays on the ledger
        simulate(0, file_at_both, model)


async def fork_the_hub(schedule):
    """The hub is cut off and decides alone, while its copy decides another block at that height."""
    await asyncio.sleep(3)
    height = (await schedule.status("AU")).height + 1
    schedule.copy("AU", "AU-copy")
    with schedule.processes["AU"].suspended():
        await register(schedule, "AU", "order-7", "first")
        schedule.start("AU-copy")
        await register(schedule, "AU-copy", "order-8", "second")
        await asyncio.sleep(3)
    await schedule.one_ends("AU", "AU-copy")
    assert f"blocks from {height} to {height}, which the others may lack" in schedule.log("AU")[-1]["why"]

    await schedule.kill("AU", "AU-copy")
    schedule.start("AU")
    await asyncio.sleep(10)
    assert "a copy or an old snapshot of the hub" in schedule.log("AU")[-1]["why"]
    assert [schedule.processes[office].runs for office in schedule.offices] == [False, True, True]
    assert not await exists(schedule, "EM", "first")

    await schedule.lose_disk("AU")
    assert not (await register(schedule, "AU", "order-7", "first")).was_in
    assert (await register(schedule, "AU", "order-8", "second")).was_in
    await schedule.settle()
    assert await exists(schedule, "EM", "first")


def test_a_hub_that_forked_from_its_copy_stops_with_the_cause_and_the_advice_works():
    simulate(0, fork_the_hub, "hub")


async def roll_back_hub_and_member(schedule, files_at, *, third_is_down=False):
    """Both return to a snapshot from before the last filing."""
    await asyncio.sleep(3)
    for office in ("AU", "EM"):
        schedule.copy(office, f"{office}-snapshot")
    await register(schedule, files_at, "order-7", "first")
    await asyncio.sleep(0.5)
    await schedule.kill("AU", "EM", *["JP"] * third_is_down)
    for office in ("AU", "EM"):
        shutil.rmtree(schedule.data(office))
        schedule.data(f"{office}-snapshot").rename(schedule.data(office))
        schedule.start(office)


@pytest.mark.parametrize(("files_at", "quarantined"), [("EM", ["AU", "EM"]), ("AU", ["AU"])])
def test_a_third_office_notices_that_hub_and_member_were_rolled_back(files_at, quarantined):
    """A member that lost only the hub's blocks has promised nothing, and fetches them again."""

    async def incidents(schedule):
        await roll_back_hub_and_member(schedule, files_at)
        await asyncio.sleep(5)
        statuses = await schedule.settle()
        assert [office for office in schedule.offices if not statuses[office].may_vote] == quarantined
        assert await exists(schedule, "EM", "first")

    simulate(0, incidents, "hub")


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("later_filings", [0, 1, 3])
def test_a_third_office_that_was_down_finds_the_rollback_of_hub_and_member_when_it_returns(later_filings):
    async def incidents(schedule):
        await roll_back_hub_and_member(schedule, "EM", third_is_down=True)
        for number in range(later_filings):
            await register(schedule, "EM", f"later-{number}", f"later-{number}")
            await asyncio.sleep(1)
        await asyncio.sleep(5)
        schedule.start("JP")
        await asyncio.sleep(15)
        if later_filings:
            assert peer_checks._FORKED_HUB in schedule.log("JP")[-1]["why"]
        else:
            assert [(await schedule.status(office)).may_vote for office in schedule.offices] == [False, False, True]
            assert await exists(schedule, "EM", "first")
        raise Finished

    with pytest.raises(Finished):
        simulate(0, incidents, "hub")


class Finished(Exception):
    """Ends a schedule after which no office need vote."""
