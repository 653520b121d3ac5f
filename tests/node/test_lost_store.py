"""Offices whose store is deleted, moved or replaced while they run, with whole nodes in virtual time."""

import asyncio
import os
import shutil
from unittest.mock import patch

import pytest

from ipchain.consensus.catalogue import MODELS
from ipchain.node.control_client import OfficeGone, RequestRefused, connect
from ipchain.node.node import Node
from ipchain.node.restoring import read_backup, seed_store
from ipchain.node.status_page import describe_health_problem
from ipchain.node.storage.store import Store
from tests.campaigns import recoveries
from tests.campaigns.recoveries import DAY, simulate
from tests.support.node.node_network import mark

pytestmark = pytest.mark.slow

NOTICED_WITHIN_S = 4


@pytest.fixture(autouse=True)
def _short_timeout(monkeypatch):
    monkeypatch.setattr(recoveries, "TIMEOUT_S", 60)


def get_node(schedule, office):
    return schedule.processes[office]._node


def read_gauge(schedule, office, name):
    lines = get_node(schedule, office).format_metrics().splitlines()
    return next(int(line.split()[1]) for line in lines if line.startswith(f"ipchain_{name} "))


def choose_victim(schedule, role):
    leader = get_node(schedule, schedule.offices[0]).office.status.leader
    return leader if role == "leader" else next(office for office in schedule.offices if office != leader)


async def file(schedule, office, number, wait_s):
    """File a mark, and return whether it is in a block after this time."""
    async with connect(schedule.data(office)) as client:
        assert (await client.hand_in(DAY, f"mark-{number}", mark(number))).is_in
        return (await client.read_filing(f"mark-{number}", wait_s)).height > 0


def delete_log(data):
    (data / "ledger.db-wal").unlink()


def replace_database(data):
    (data / "copy").write_bytes(b"another file")
    (data / "copy").replace(data / "ledger.db")


def overwrite_database(data):
    """What `cp` does with a larger file: the inode stays."""
    (data / "ledger.db").write_bytes((data / "ledger.db").read_bytes() + bytes(4096))


def replace_folder(data):
    shutil.copytree(data.rename(data.with_name("moved")), data, ignore=shutil.ignore_patterns("window"))
    (data / "window").touch()


LOSSES = {
    "database deleted": lambda data: (data / "ledger.db").unlink(),
    "log deleted": delete_log,
    "witness deleted": lambda data: (data / "safety.w").unlink(),
    "database moved": lambda data: (data / "ledger.db").rename(data.parent / "moved"),
    "database replaced": replace_database,
    "database overwritten": overwrite_database,
    "witness emptied": lambda data: (data / "safety.w").write_bytes(b""),
    "folder deleted": shutil.rmtree,
    "folder replaced": replace_folder,
}


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("role", ["leader", "follower"])
@pytest.mark.parametrize("model", MODELS)
def test_an_office_without_its_store_completes_no_quorum_until_the_store_returns(model, role):
    async def incidents(schedule):
        victim = choose_victim(schedule, role)
        *_, stopped, peer = (office for office in schedule.offices if office != victim)
        is_hub_intact = model == "hub" and role == "follower"
        if is_hub_intact:
            stopped, peer = peer, stopped
        data = schedule.data(victim)
        height = (await schedule.status(victim)).height

        await schedule.kill(stopped)
        moved = data.rename(data.with_name("moved"))
        # At once: no periodic check has run yet.
        assert await file(schedule, peer, 100, 15) == is_hub_intact

        status = get_node(schedule, victim).build_status(0)
        assert (status.height, status.may_vote, status.leader, status.role) == (height, False, None, "paused")
        assert status.freshness.state == "stale"
        assert "ledger.db" in describe_health_problem(status)
        assert [read_gauge(schedule, victim, name) for name in ("is_leader", "may_vote", "current")] == [0, 0, 0]
        assert read_gauge(schedule, peer, "spare_voters") == (0 if is_hub_intact else -1)

        assert not data.exists(), "a new folder would be in the way of the old one"
        moved.rename(data)
        assert await file(schedule, peer, 100, 60)
        assert await file(schedule, victim, 101, 60)
        schedule.start(stopped)

    simulate(0, incidents, model)


@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("loss", LOSSES)
def test_the_others_replace_a_leader_without_its_store_and_it_can_be_backed_up(loss):
    async def incidents(schedule):
        victim = choose_victim(schedule, "leader")
        peer = choose_victim(schedule, "follower")
        before = await schedule.status(victim)
        assert read_gauge(schedule, peer, "spare_voters") == 1

        LOSSES[loss](schedule.data(victim))
        await asyncio.sleep(NOTICED_WITHIN_S)
        assert read_gauge(schedule, peer, "spare_voters") == 0
        assert await file(schedule, peer, 100, 30)

        async with connect(schedule.data(victim)) as client:
            assert (await client.standing()).head == before.head
            await client.copy(schedule.folder / "rescued.db")
        assert read_backup(schedule.folder / "rescued.db", schedule.consortium).block_hashes[-1].hex() == before.head
        await schedule.kill(victim)

    simulate(0, incidents, "raft")


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", ["hub", "pbft"])
def test_the_backup_of_a_deleted_store_restores_its_office(model):
    async def incidents(schedule):
        victim = choose_victim(schedule, "leader")
        data = schedule.data(victim)
        shutil.rmtree(data)
        await asyncio.sleep(NOTICED_WITHIN_S)
        async with connect(data) as client:
            await client.copy(schedule.folder / "rescued.db")
        await schedule.kill(victim)
        shutil.rmtree(data)

        with patch.object(schedule, "start_all"):
            await schedule.renew_key(victim)
        backup = read_backup(schedule.folder / "rescued.db", schedule.consortium)
        seed_store(backup, schedule.consortium, victim, data.with_name("keys"), data)
        await schedule.start_all()
        await schedule.all_heard()
        assert await file(schedule, victim, 100, 60)
        assert (await schedule.settle())[victim].may_vote

    simulate(0, incidents, model)


def test_a_block_is_not_final_if_the_store_is_lost_while_it_is_written():
    async def incidents(schedule):
        hub, peer, _ = schedule.offices
        store, append = get_node(schedule, hub)._store, Store.append
        log = schedule.data(hub) / "ledger.db-wal"
        height = (await schedule.status(hub)).height

        def lose_log_and_append(self, records):
            if self is store and get_node(schedule, hub).office.height > height and log.exists():
                log.rename(schedule.folder / "moved")
            append(self, records)

        with patch.object(Store, "append", lose_log_and_append):
            async with connect(schedule.data(hub)) as client:
                await client.hand_in(DAY, "mark-100", mark(100))
                await asyncio.sleep(10)
                assert not log.exists()
                assert (await client.read_blocks(0, 0)).height == (await schedule.status(peer)).height == height
                for read in (client.read_filing("mark-100"), client.read("mark-100", DAY)):
                    with pytest.raises(RequestRefused) as refusal:
                        await read
                    assert refusal.value.reason == "store-missing"

        (schedule.folder / "moved").rename(log)
        assert await file(schedule, peer, 101, 30)

    simulate(0, incidents, "hub")


def test_a_jump_of_the_clock_does_not_close_a_deleted_store():
    async def incidents(schedule):
        delete_log(schedule.data("AU"))
        node = get_node(schedule, "AU")
        with patch.object(Node, "_was_clock_set", lambda self: self is node):
            await asyncio.sleep(NOTICED_WITHIN_S)
        assert get_node(schedule, "AU") is node
        assert schedule.processes["AU"].runs
        await schedule.kill("AU")

    simulate(0, incidents, "raft")


def test_a_touched_store_still_votes():
    async def incidents(schedule):
        for path in schedule.data("AU").iterdir():
            os.utime(path, (0, 0))
        assert await file(schedule, "AU", 100, 30)

    simulate(0, incidents, "raft")


def test_an_office_does_not_listen_in_a_new_folder_of_the_same_name():
    async def incidents(schedule):
        home = schedule.folder / "AU"
        shutil.rmtree(home)
        (home / "data").mkdir(parents=True)
        await asyncio.sleep(NOTICED_WITHIN_S)
        with pytest.raises(OfficeGone):
            async with connect(home / "data"):
                pass
        await schedule.kill("AU")

    simulate(0, incidents, "raft")
