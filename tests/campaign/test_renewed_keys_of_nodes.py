"""A consensus key that is renewed while the network is stopped, with whole nodes in virtual time."""

import asyncio
import shutil
from dataclasses import replace
from functools import partial

import pytest
import recoveries
from recoveries import simulate

from ipchain.consensus.catalogue import MODELS
from ipchain.node.keys import read_consortium
from ipchain.node.keys.event_keys import EventKeys, packed, unpacked


@pytest.fixture(autouse=True)
def _short_timeout(monkeypatch):
    monkeypatch.setattr(recoveries, "TIMEOUT_S", 40)


async def destroy(schedule, office):
    await schedule.kill(office)
    shutil.rmtree(schedule.data(office))


async def replace_store(schedule, office):
    """The lost office's last votes are the newest. Then another office stops, so that every quorum needs it."""
    await destroy(schedule, office)
    await schedule.renew_key(office)
    await schedule.all_heard()
    await schedule.kill(next(other for other in reversed(schedule.offices) if other != office))
    schedule.file(office)
    await schedule.settle()


@pytest.mark.parametrize(("model", "office"), [*((model, "AU") for model in MODELS), ("authority", "EM")])
def test_a_new_store_repeats_no_vote_and_completes_a_quorum(model, office):
    simulate(0, partial(replace_store, office=office), model)


def test_without_a_new_epoch_a_turn_is_signed_twice(monkeypatch):
    as_released = {"authority": replace(MODELS["authority"], renewal_begins_epoch=False)}
    monkeypatch.setattr("ipchain.node.keys.consortium.MODELS", as_released)
    with pytest.raises(AssertionError, match="conflicting votes"):
        simulate(0, partial(replace_store, office="AU"), "authority")


@pytest.mark.parametrize("office", ["AU", "EM", "JP"])
def test_a_filing_in_a_dropped_block_is_entered_although_its_office_lost_it(office):
    async def incidents(schedule):
        for _ in range(3):
            leader = (await schedule.status(office)).leader
            if leader != office:
                break
            schedule.file(office)
            await schedule.settle()
        # The leader signs a block with the filing, and no further signer hears of it.
        await schedule.kill(*(other for other in schedule.offices if other not in {office, leader}))
        with schedule.processes[office].deaf():
            await schedule.submit(office, "orphan")
            await asyncio.sleep(1.2)  # a block interval
            await destroy(schedule, office)
        assert "orphan" in schedule.acknowledged
        assert (await schedule.status(leader)).waiting == 1
        await schedule.renew_key(office)

    simulate(0, incidents, "authority")


def test_an_office_that_was_behind_at_the_renewal_joins_the_new_epoch():
    async def incidents(schedule):
        await schedule.kill("JP")
        for _ in range(2):
            schedule.file("AU")
            await schedule.settle()
        await destroy(schedule, "EM")
        await schedule.renew_key("EM")
        await schedule.settle()
        await schedule.kill("AU")
        schedule.file("JP")

    simulate(0, incidents, "authority")


def test_an_office_with_a_block_above_the_renewal_does_not_start_and_names_the_right_height():
    async def incidents(schedule):
        before, height = schedule.consortium, (await schedule.status("AU")).height
        await destroy(schedule, "EM")
        await schedule.renew_key("EM", early=1)
        await asyncio.sleep(2)
        for office in ("AU", "JP"):
            assert not schedule.processes[office].runs
            assert f"'--after {height}'" in schedule.log(office)[-1]["why"]
        await destroy(schedule, "EM")
        schedule.consortium = before
        shutil.rmtree(schedule.folder / "EM/keys")
        shutil.copytree(schedule.folder / "before/keys", schedule.folder / "EM/keys")
        await schedule.renew_key("EM")
        schedule.file("EM")

    async def with_old_keys(schedule):
        schedule.copy("EM", "before")
        await incidents(schedule)

    simulate(0, with_old_keys, "authority")


def test_the_new_epoch_stands_in_the_file_its_fingerprint_and_a_recording():
    async def incidents(schedule):
        await destroy(schedule, "EM")
        await schedule.renew_key("EM")
        path = schedule.folder / "consortium.yaml"
        file = read_consortium(path)
        assert [one.begins_epoch for one in file.changes] == [True]
        assert unpacked(packed(EventKeys(file.began, file.changes, None, None)), None).renewals == file.changes
        path.write_text(path.read_text().replace("    new-turns: yes\n", ""))
        released = read_consortium(path)
        assert [one.begins_epoch for one in released.changes] == [False]
        assert released.fingerprint != file.fingerprint

    simulate(0, incidents, "authority")
