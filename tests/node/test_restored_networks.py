"""Networks that lose a quorum of stores, or change keys over pending entries, with whole nodes in virtual time."""

import asyncio
import shutil
from dataclasses import replace
from unittest.mock import patch

import pytest

from ipchain.cli.offices.consortium import recover
from ipchain.consensus.catalogue import MODELS
from ipchain.errors import UsageError
from ipchain.governance.motions import Ballot, ExpelOffice, Motion
from ipchain.identity.key_changes import RevokeKey, RotateKey, SignedKeyChange, sign_key_change, to_key_act
from ipchain.identity.purposes import KeyRole
from ipchain.node.control_client import connect
from ipchain.node.keys import read_consortium, renew_consortium, write_consortium
from ipchain.node.keys.changes import format_change_file
from ipchain.node.keys.event_keys import create_event_key, open_event_key
from ipchain.node.keys.key_file import derive_public_key
from ipchain.node.keys.key_store import create_next_key
from ipchain.node.restoring import add_ledger_changes, choose_longest, read_backup, recover_consortium, seed_store
from ipchain.node.status_page import describe_health_problem
from ipchain.node.storage.opening import restore_store
from ipchain.scenario.loader import parse
from tests.campaigns import recoveries
from tests.campaigns.recoveries import NETWORK, simulate

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _short_timeout(monkeypatch):
    monkeypatch.setattr(recoveries, "TIMEOUT_S", 40)


def open_current_key(schedule, office, role):
    public_key = schedule.consortium.get_public_key(office, role)
    keys = schedule.folder / office / "keys"
    return open_event_key(keys, NETWORK, office, public_key, None, test_keys=True, role=role)


def sign_rotation(schedule, office, role, new_key):
    recovery_key = open_current_key(schedule, office, KeyRole.RECOVERY)
    old_key = schedule.consortium.key_history.tenures[office, role][-1].key
    change = RotateKey(office, role, old_key, derive_public_key(new_key))
    by_new, by_recovery = (sign_key_change(change, NETWORK, office, key) for key in (new_key, recovery_key))
    return SignedKeyChange(change, by_new=by_new, by_recovery=by_recovery)


def replace_key(schedule, office, role=KeyRole.CONSENSUS):
    new_key = create_next_key(schedule.folder / office / "keys", NETWORK, office, role, None)
    return sign_rotation(schedule, office, role, new_key)


def adopt(schedule, consortium):
    schedule.consortium = consortium
    write_consortium(schedule.folder / "consortium.yaml", consortium)


async def back_up(schedule, office):
    path = schedule.folder / f"{office}-{len(list(schedule.folder.glob('*.db')))}.db"
    async with connect(schedule.data(office)) as client:
        await client.copy(path)
    return path


async def lose_stores(schedule, *offices):
    await schedule.kill(*schedule.offices)
    for office in offices:
        shutil.rmtree(schedule.data(office))


def restore_network(schedule, paths):
    backups = {office: read_backup(path, schedule.consortium) for office, path in paths.items()}
    longest = choose_longest(list(backups.values()))
    changes = [replace_key(schedule, office) for office in schedule.offices]
    adopt(schedule, recover_consortium(schedule.consortium, changes, longest))
    for office, backup in backups.items():
        seed_store(backup, schedule.consortium, office, schedule.folder / office / "keys", schedule.data(office))
    return longest


async def file_everywhere(schedule):
    for office in schedule.offices:
        schedule.file(office)
    return await schedule.settle()


async def lose_and_restore_network(schedule):
    """The first office, which is the hub, has an older backup. The last has the longest, and the others have none."""
    first, *_, last = schedule.offices
    paths = {first: await back_up(schedule, first)}
    await file_everywhere(schedule)
    paths[last] = await back_up(schedule, last)
    kept_filings = dict(schedule.acknowledged)
    await file_everywhere(schedule)
    await lose_stores(schedule, *schedule.offices)

    longest = restore_network(schedule, paths)
    schedule.acknowledged = kept_filings
    await schedule.start_all()
    statuses = await file_everywhere(schedule)

    assert all(status.may_vote and status.height > longest.height for status in statuses.values())
    for process in schedule.processes.values():
        block = process._node.office.decisions.chain.get_block(longest.height)
        assert block.header.digest == longest.block_hashes[-1]
    return longest.height


@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize("model", MODELS)
def test_a_network_is_restored_twice_and_then_replaces_a_lost_disk(model):
    async def incidents(schedule):
        heights = (await lose_and_restore_network(schedule), await lose_and_restore_network(schedule))
        async with connect(schedule.data(schedule.offices[1])) as client:
            assert (await client.read_blocks(0, 0)).restored_heights == heights
        await schedule.lose_disk(schedule.offices[1])

    simulate(0, incidents, model)


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", ["raft", "pbft"])
def test_a_filing_that_was_uncommitted_at_the_backup_is_entered(model):
    async def incidents(schedule):
        await schedule.kill(*(office for office in schedule.offices if office != "EM"))
        await schedule.submit("EM", "pending")
        path = await back_up(schedule, "EM")
        await lose_stores(schedule, *schedule.offices)
        restore_network(schedule, {"EM": path})
        await schedule.start_all()
        assert "pending" in schedule.acknowledged

    simulate(0, incidents, model)


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("is_change_lost", [False, True])
def test_a_network_is_restored_with_a_recovery_key_from_the_last_block_or_a_lost_one(is_change_lost):
    async def incidents(schedule):
        earlier_path = await back_up(schedule, "EM")
        await file_everywhere(schedule)
        kept_filings = {} if is_change_lost else schedule.acknowledged
        new_key = create_event_key(schedule.folder / "EM/keys", NETWORK, "EM", None, role=KeyRole.RECOVERY)
        async with connect(schedule.data("EM")) as client:
            change = sign_rotation(schedule, "EM", KeyRole.RECOVERY, new_key)
            await client.hand_in(recoveries.DAY, "key", to_key_act(change))
        await asyncio.sleep(2)
        path = await back_up(schedule, "EM")
        await lose_stores(schedule, *schedule.offices)

        adopt(schedule, add_ledger_changes(schedule.consortium, read_backup(path, schedule.consortium)))
        assert schedule.consortium.get_public_key("EM", KeyRole.RECOVERY) == derive_public_key(new_key)
        restore_network(schedule, {"EM": earlier_path if is_change_lost else path})
        schedule.acknowledged = kept_filings
        await schedule.start_all()
        await file_everywhere(schedule)

    simulate(0, incidents, "raft")


def test_a_network_is_restored_to_a_block_before_a_theft():
    async def incidents(schedule):
        path = await back_up(schedule, "EM")
        await lose_stores(schedule, *schedule.offices)
        change = RevokeKey("JP", KeyRole.EVENT, schedule.consortium.get_public_key("JP", KeyRole.EVENT), 50)
        signature = sign_key_change(change, NETWORK, "JP", open_current_key(schedule, "JP", KeyRole.RECOVERY))
        revocation = SignedKeyChange(change, by_recovery=signature)
        with pytest.raises(UsageError, match="entries that nobody has made yet"):
            renew_consortium(schedule.consortium, [revocation], 49)
        adopt(schedule, renew_consortium(schedule.consortium, [revocation], 60))
        adopt(schedule, renew_consortium(schedule.consortium, [replace_key(schedule, "JP", KeyRole.EVENT)], 70))

        restore_network(schedule, {"EM": path})
        await schedule.start_all()
        await file_everywhere(schedule)

    simulate(0, incidents, "raft")


def test_a_recovery_is_not_repeated_once_the_network_has_continued():
    async def incidents(schedule):
        file = schedule.folder / "consortium.yaml"
        short_path = await back_up(schedule, "EM")
        kept_filings = dict(schedule.acknowledged)
        await file_everywhere(schedule)
        long_path = await back_up(schedule, "JP")
        await lose_stores(schedule, *schedule.offices)
        change_files = [schedule.folder / f"{office}.yaml" for office in schedule.offices]
        for office, change_file in zip(schedule.offices, change_files, strict=True):
            change_file.write_text(format_change_file(NETWORK, replace_key(schedule, office)))

        recover(file, [short_path, *change_files])
        schedule.consortium = read_consortium(file)
        backup = read_backup(short_path, schedule.consortium)
        seed_store(backup, schedule.consortium, "EM", schedule.folder / "EM/keys", schedule.data("EM"))
        repeated_file = schedule.folder / "repeated.yaml"
        recover(file, [long_path, *change_files], out=repeated_file)

        schedule.acknowledged = kept_filings
        await schedule.start_all()
        for _ in range(2):
            await file_everywhere(schedule)
        await schedule.kill(*schedule.offices)
        with pytest.raises(UsageError, match="under its new key"):
            recover(file, [long_path, *change_files])

        # On another computer, the command cannot see the stores.
        used_consortium, schedule.consortium = schedule.consortium, read_consortium(repeated_file)
        schedule.start("EM")
        await asyncio.sleep(2)
        assert "restores the network to another block" in schedule.log("EM")[-1].get("why", "")
        await schedule.kill("EM")
        schedule.consortium = used_consortium
        await schedule.start_all()

    simulate(0, incidents, "raft")


def test_the_members_of_the_backup_revoke_the_key_of_an_absent_office(monkeypatch):
    text = "ipchain: 1\ntitle: R\noffices: [AU, EM, GB, JP, RU]\nconsensus: raft\n"
    monkeypatch.setattr(recoveries, "scenario_of", lambda _: parse(text, "r")[0])

    async def incidents(schedule):
        async with connect(schedule.data("EM")) as client:
            await client.hand_in(recoveries.DAY, "motion", Motion("expulsion", ExpelOffice("GB")))
        for office in schedule.offices:
            await asyncio.sleep(1)
            async with connect(schedule.data(office)) as client:
                await client.hand_in(recoveries.DAY, "ballot", Ballot("expulsion", "yes"))
        await asyncio.sleep(3)
        path = await back_up(schedule, "EM")
        await lose_stores(schedule, *schedule.offices)

        change = RevokeKey("RU", KeyRole.CONSENSUS, schedule.consortium.get_public_key("RU", KeyRole.CONSENSUS))
        signatures = {
            office: sign_key_change(change, NETWORK, office, open_current_key(schedule, office, KeyRole.EVENT))
            for office in ("AU", "EM")
        }
        schedule.offices.remove("RU")
        changes = [SignedKeyChange(change, by_others=signatures)]
        changes += [replace_key(schedule, office) for office in schedule.offices]
        backup = read_backup(path, schedule.consortium)
        adopt(schedule, recover_consortium(schedule.consortium, changes, backup))
        seed_store(backup, schedule.consortium, "EM", schedule.folder / "EM/keys", schedule.data("EM"))
        await schedule.start_all()
        await asyncio.sleep(10)
        schedule.file("AU")
        assert (await schedule.settle())["AU"].height > backup.height

    simulate(0, incidents, "raft")


def test_pbft_continues_above_many_checkpoints(monkeypatch):
    text = "ipchain: 1\ntitle: R\noffices: [AU, EM, JP, RU]\nconsensus: {protocol: pbft, checkpoint_interval: 1}\n"
    monkeypatch.setattr(recoveries, "scenario_of", lambda _: parse(text, "r")[0])

    async def incidents(schedule):
        for _ in range(4):
            await file_everywhere(schedule)
        await lose_and_restore_network(schedule)

    simulate(0, incidents, "pbft")


async def start_two_empty_offices(schedule):
    """JP has the ledger, but cannot vote at first."""
    height = (await schedule.status("JP")).height
    path = await back_up(schedule, "JP")
    await lose_stores(schedule, "AU", "EM")
    for office in ("AU", "EM"):
        adopt(schedule, renew_consortium(schedule.consortium, [replace_key(schedule, office)], height))
    schedule.data("JP").rename(schedule.folder / "intact")
    restore_store(path, schedule.data("JP"), schedule.consortium.build_store_identity("JP"))
    await schedule.start_all()
    await asyncio.sleep(30)
    assert [(await schedule.status(office)).height for office in ("AU", "EM")] == [0, 0], "a second ledger"

    await schedule.kill("JP")
    shutil.rmtree(schedule.data("JP"))
    (schedule.folder / "intact").rename(schedule.data("JP"))
    schedule.start("JP")
    await file_everywhere(schedule)


def test_empty_offices_elect_only_an_office_that_has_the_ledger():
    simulate(0, start_two_empty_offices, "raft")

    without_rule = {"raft": replace(MODELS["raft"], read_candidate_height=None)}
    with patch("ipchain.node.config.MODELS", without_rule), pytest.raises(AssertionError, match="a second ledger"):
        simulate(0, start_two_empty_offices, "raft")


def test_one_renewal_does_not_replace_a_quorum_of_stores():
    async def incidents(schedule):
        changes = [replace_key(schedule, office) for office in ("AU", "EM")]
        with pytest.raises(UsageError, match="consortium recover"):
            renew_consortium(schedule.consortium, changes, 2)

        first_renewal = renew_consortium(schedule.consortium, changes[:1], 0)
        for consortium, remaining in ((schedule.consortium, changes), (first_renewal, changes[1:])):
            with pytest.raises(UsageError, match="a new first block"):
                renew_consortium(consortium, remaining, 0)

    simulate(0, incidents, "raft")


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", ["tendermint", "pbft"])
def test_a_disk_is_replaced_twice_after_one_block(model):
    async def incidents(schedule):
        for _ in range(2):
            await schedule.kill("EM")
            shutil.rmtree(schedule.data("EM"))
            await schedule.renew_key("EM")
            await schedule.all_heard()
            await schedule.settle()
        assert len({change.after_height for change in schedule.consortium.changes}) == 1
        await schedule.kill("AU")
        schedule.file("EM")

    simulate(0, incidents, model)


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(("model", "lost_office"), [("tendermint", "EM"), ("pbft", "EM"), ("pbft", "JP")])
def test_a_disk_is_replaced_while_a_key_on_the_ledger_awaits_its_epoch(model, lost_office):
    async def incidents(schedule):
        new_key = create_event_key(schedule.folder / "EM/keys", NETWORK, "EM", None, role=KeyRole.CONSENSUS)
        change = sign_rotation(schedule, "EM", KeyRole.CONSENSUS, new_key)
        # As under version 0.5.0, PBFT does not fill the rest of the epoch.
        with patch("ipchain.consensus.pbft.normal_case.NormalCase._may_end_before", return_value=False):
            async with connect(schedule.data("EM")) as client:
                await client.take_key(new_key, KeyRole.CONSENSUS)
                await client.hand_in(recoveries.DAY, "key", to_key_act(change))
            await asyncio.sleep(1.5)
            height = (await schedule.settle())["AU"].height
            (ledger_change,) = schedule.processes["AU"]._node.office.state.keys.ledger_changes
            await lose_stores(schedule, lost_office)
        assert ledger_change.after_height > height

        adopt(schedule, renew_consortium(schedule.consortium, [change], ledger_change.after_height))
        adopt(schedule, renew_consortium(schedule.consortium, [replace_key(schedule, lost_office)], height))
        await schedule.start_all()
        await schedule.settle()
        await schedule.kill("RU")
        schedule.file(lost_office)
        await schedule.settle()

    with patch("tests.campaigns.recoveries.scenario_of", lambda name: parse(SHORT_EPOCHS[name], "r")[0]):
        simulate(0, incidents, model)


SHORT_EPOCHS = {
    "pbft": "ipchain: 1\ntitle: R\noffices: [AU, EM, JP, RU]\nconsensus: {protocol: pbft, checkpoint_interval: 8}\n",
    "tendermint": "ipchain: 1\ntitle: R\noffices: [AU, EM, JP, RU]\nconsensus: tendermint\n",
}


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", ["raft", "tendermint"])
def test_a_pending_filing_is_signed_again_after_the_file_has_replaced_the_event_key(model):
    async def incidents(schedule):
        height = (await schedule.status("EM")).height
        await schedule.kill(*(office for office in schedule.offices if office != "EM"))
        await schedule.submit("EM", "pending")
        await schedule.kill("EM")
        adopt(schedule, renew_consortium(schedule.consortium, [replace_key(schedule, "EM", KeyRole.EVENT)], height))
        await schedule.start_all()
        assert "pending" in schedule.acknowledged

    simulate(0, incidents, model)


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("role", [KeyRole.EVENT, KeyRole.CONSENSUS])
def test_an_office_that_does_not_hold_its_valid_key_is_unhealthy(role):
    async def incidents(schedule):
        new_key = create_event_key(schedule.folder / "EM/keys", NETWORK, "EM", None, role=role)
        async with connect(schedule.data("AU")) as client:
            await client.hand_in(recoveries.DAY, "key", to_key_act(sign_rotation(schedule, "EM", role, new_key)))
        for _ in range(2):
            await asyncio.sleep(2)
            schedule.file("AU")
        await asyncio.sleep(2)
        assert f"its {role.value} key" in describe_health_problem(await schedule.status("EM"))

        await schedule.kill("EM")
        schedule.start("EM")
        schedule.file("EM")
        assert not describe_health_problem((await schedule.settle())["EM"])

    simulate(0, incidents, "tendermint")
