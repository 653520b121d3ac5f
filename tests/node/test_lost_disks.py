"""A lost disk loses no final block, whatever height the operator names; with whole nodes in virtual time."""

import asyncio
import shutil
from functools import partial

import pytest

from ipchain.consensus.catalogue import MODELS
from ipchain.node.control_client import connect
from ipchain.node.restoring import read_backup, recover_consortium, seed_store
from tests.campaigns.wrong_heights import (
    ELECTION_S,
    REPLACED,
    check_blocks_survive,
    commit_unannounced,
    dropping_frames,
    get_core_status,
    list_office_counts,
    lose_disk_and_mistype,
    run_without_the_others,
    simulate,
)

pytestmark = pytest.mark.slow

SEEDS = range(3)
NETWORKS = [(model, office_count) for model in MODELS for office_count in list_office_counts(model)]


def count_new_stores_in_full(monkeypatch):
    monkeypatch.setattr("ipchain.consensus.raft.rules.meets_every_quorum", lambda *_: True)


def await_no_validator(monkeypatch):
    monkeypatch.setattr("ipchain.node.validator_wait.ValidatorWait._list_witnesses", lambda *_: [])


def list_leaders(schedule):
    return [
        office
        for office, process in schedule.processes.items()
        if process._node is not None and get_core_status(process).role == "leader"
    ]


async def commit_filings(schedule, office, block_count):
    for _ in range(block_count):
        schedule.file(office)
        await schedule.settle()


@pytest.mark.sampled_in_ci(3, "tendermint-4-2")
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize(("model", "office_count"), NETWORKS)
def test_too_low_a_height_replaces_no_final_block(model, office_count, seed):
    simulate(seed, lose_disk_and_mistype, model, office_count)


@pytest.mark.sampled_in_ci(3, "await_no_validator-hub-3-0")
@pytest.mark.parametrize(
    ("plant", "model", "office_count", "seed"),
    [
        (count_new_stores_in_full, "raft", 3, 0),
        (count_new_stores_in_full, "raft", 5, 0),
        (await_no_validator, "hub", 3, 0),
        (await_no_validator, "hotstuff", 4, 2),
        (await_no_validator, "authority", 3, 2),
    ],
)
def test_the_campaign_fails_without_either_rule(plant, model, office_count, seed, monkeypatch):
    plant(monkeypatch)
    with pytest.raises(AssertionError, match=REPLACED):
        simulate(seed, lose_disk_and_mistype, model, office_count)


async def lose_the_only_office_that_knows_a_commit(schedule):
    (leader,) = list_leaders(schedule)
    holder, lagging = (office for office in schedule.offices if office != leader)
    await schedule.kill(lagging)
    await commit_unannounced(schedule, leader)
    final_hashes = schedule.read_block_hashes(leader)
    right_height = len(schedule.read_block_hashes(holder))
    assert len(final_hashes) - 1 == right_height == len(schedule.read_block_hashes(lagging))

    shutil.rmtree(schedule.data(leader))
    schedule.replace_key(leader, right_height)
    await run_without_the_others(schedule, [leader, lagging], lagging)
    await check_blocks_survive(schedule, final_hashes)


async def kill_a_new_store_while_it_catches_up(schedule):
    holder, lost, lagging = schedule.offices
    await commit_filings(schedule, holder, 3)
    await schedule.kill(lagging)
    await commit_filings(schedule, holder, 2)
    await schedule.kill(*schedule.offices)
    final_hashes = schedule.read_block_hashes(holder)
    lagging_height = len(schedule.read_block_hashes(lagging))
    shutil.rmtree(schedule.data(lost))
    schedule.replace_key(lost, 1)

    def has_first_block():
        node = schedule.processes[lost]._node
        return node is not None and node.office.status.committed > 0

    def is_dropped(office):
        """The lagging office takes part in the election only."""
        return bool(list_leaders(schedule)) and (office == lagging or has_first_block())

    with dropping_frames(is_dropped):
        for office in schedule.offices:
            schedule.start(office)
        await asyncio.sleep(3 * ELECTION_S)
        await schedule.kill(*schedule.offices)
    assert 0 < len(schedule.read_block_hashes(lost)) <= lagging_height < len(final_hashes)

    await run_without_the_others(schedule, [lost, lagging], lagging)
    await check_blocks_survive(schedule, final_hashes)


RAFT_CASES = pytest.mark.parametrize(
    "run_case",
    [
        partial(simulate, incidents=lose_the_only_office_that_knows_a_commit),
        partial(simulate, incidents=kill_a_new_store_while_it_catches_up, settings="append_size: 1 B"),
    ],
    ids=["only-the-lost-leader-knew", "killed-while-catching-up"],
)


@pytest.mark.sampled_in_ci(3)
@RAFT_CASES
@pytest.mark.parametrize("seed", SEEDS)
def test_a_new_store_elects_no_lagging_office(run_case, seed):
    run_case(seed, model="raft", office_count=3)


@RAFT_CASES
def test_a_new_store_that_counts_in_full_elects_the_lagging_office(run_case, monkeypatch):
    count_new_stores_in_full(monkeypatch)
    with pytest.raises(AssertionError, match=REPLACED):
        run_case(0, model="raft", office_count=3)


@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("office_count", [2, 3])
def test_new_stores_at_all_other_offices_elect_the_survivor(office_count, seed):
    async def incidents(schedule):
        survivor, *lost_offices = schedule.offices
        await commit_filings(schedule, survivor, 2)
        await schedule.kill(*schedule.offices)
        final_hashes = schedule.read_block_hashes(survivor)
        for office in lost_offices:
            shutil.rmtree(schedule.data(office))
            schedule.replace_key(office, 1)

        await run_without_the_others(schedule, lost_offices, lost_offices[0])
        await check_blocks_survive(schedule, final_hashes)
        assert list_leaders(schedule) == [survivor]

    simulate(seed, incidents, "raft", office_count)


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("seed", SEEDS)
def test_a_restored_network_needs_only_a_majority_although_a_store_was_replaced_before(seed):
    async def incidents(schedule):
        survivor, replaced, absent = schedule.offices
        await schedule.lose_disk(replaced)
        backup_path = schedule.folder / "backup.db"
        async with connect(schedule.data(survivor)) as client:
            await client.copy(backup_path)
        await schedule.kill(*schedule.offices)
        final_hashes = schedule.read_block_hashes(survivor)
        for office in schedule.offices:
            shutil.rmtree(schedule.data(office))

        backup = read_backup(backup_path, schedule.consortium)
        changes = [schedule.sign_new_key(office) for office in schedule.offices]
        schedule.consortium = recover_consortium(schedule.consortium, changes, backup)
        keys = schedule.folder / survivor / "keys"
        seed_store(backup, schedule.consortium, survivor, keys, schedule.data(survivor))
        schedule.start(survivor)
        schedule.start(replaced)
        await commit_filings(schedule, replaced, 1)

        assert not schedule.data(absent).exists()
        hashes = schedule.read_block_hashes(replaced)
        assert len(hashes) > len(final_hashes)
        assert hashes[: len(final_hashes)] == final_hashes

    simulate(seed, incidents, "raft", 3)
