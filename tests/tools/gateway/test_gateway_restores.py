"""Subscribers and readers of a gateway learn of a restore of the network, and get every block since."""

import asyncio
import json
import shutil

import pytest

from ipchain.identity.key_changes import RotateKey, SignedKeyChange, sign_key_change
from ipchain.identity.purposes import KeyRole
from ipchain.node.control_client import connect
from ipchain.node.keys import write_consortium
from ipchain.node.keys.key_file import derive_public_key
from ipchain.node.keys.key_store import create_next_key, open_key
from ipchain.node.restoring import read_backup, recover_consortium, seed_store
from ipchain.tools.gateway.positions import POSITIONS_PER_RESTORE, Restore, locate_block
from tests.campaigns.recoveries import simulate
from tests.support.node.gateway_harness import gateway_of, list_logged_errors, mark_named
from tests.support.node.node_network import NETWORK, open_network

ONCE, TWICE = POSITIONS_PER_RESTORE, 2 * POSITIONS_PER_RESTORE


@pytest.mark.parametrize(
    ("position", "restored_heights", "height", "restore"),
    [
        (8, (), 8, None),
        (3, (2,), 3, None),
        (4, (2,), 4, Restore(2)),
        (ONCE + 8, (2,), 8, None),
        (ONCE, (2,), 1, None),
        (5, (2, 6), 5, Restore(2)),
        (ONCE + 7, (2, 6), 7, None),
        (ONCE + 8, (2, 6), 8, Restore(6)),
        (8, (6, 2), 8, Restore(2)),
        (TWICE + 8, (2,), ONCE + 8, None),
    ],
)
def test_a_position_has_lost_the_blocks_above_the_deepest_later_restore(position, restored_heights, height, restore):
    assert locate_block(position, restored_heights) == (height, restore)


def back_up(network, name):
    async def copy():
        async with network.client("EM") as client:
            await client.copy(network.folder / name)

    asyncio.run(copy())
    return read_backup(network.folder / name, network.consortium)


def restore_network(network, gateway, backup):
    network.kill("EM")
    shutil.rmtree(network.data("EM"))
    keys = network.folder / "keys" / "EM"
    recovery_key = open_key(keys, NETWORK, "EM", KeyRole.RECOVERY, None, test_keys=True)
    new_key = create_next_key(keys, NETWORK, "EM", KeyRole.CONSENSUS, None)
    old_key = network.consortium.get_public_key("EM", KeyRole.CONSENSUS)
    change = RotateKey("EM", KeyRole.CONSENSUS, old_key, derive_public_key(new_key))
    by_new, by_recovery = (sign_key_change(change, NETWORK, "EM", key) for key in (new_key, recovery_key))
    signed = SignedKeyChange(change, by_new=by_new, by_recovery=by_recovery)
    network.consortium = recover_consortium(network.consortium, [signed], backup)
    write_consortium(network.folder / "consortium.yaml", network.consortium)
    seed_store(backup, network.consortium, "EM", keys, network.data("EM"))
    network.start("EM")
    gateway.until_healthy()


def file_marks(gateway, prefix, count):
    """File marks in one block each, and return the height of the last."""
    return max(
        gateway.file(f"{prefix}-{n}", "register", mark_named(f"{prefix}-{n}")).json["block"] for n in range(count)
    )


class Subscriber:
    """Keeps a copy of the blocks, as the manual describes."""

    def __init__(self):
        self.blocks, self.restores, self.last_id = [], [], 0

    def read(self, stream, last_right):
        fields = {}
        for line in stream:
            name, _, value = line.decode().strip().partition(": ")
            fields[name] = value
            if name == "id":
                self.last_id = int(value)
            elif name == "data" and fields["event"] == "restore":
                self.restores.append(json.loads(value)["height"])
                del self.blocks[self.restores[-1] :]
            elif name == "data":
                self.blocks.append(json.loads(value))
                if any(entry["right"] == last_right for entry in self.blocks[-1]["entries"]):
                    return self
        raise AssertionError("the stream ended")

    def resume(self, gateway, last_right):
        with gateway.stream(headers={"Last-Event-ID": str(self.last_id)}) as stream:
            return self.read(stream, last_right)


def follow(gateway, page):
    return gateway.ask("GET", page["next"]).json


def check_pages(gateway, kept_height, old_height):
    """Check the readers that stopped at `old_height` before the first restore."""
    ledger = gateway.get("/blocks?from=1").json
    response = gateway.get(f"/blocks?from={old_height + 1}")
    assert response.json["items"] == ledger["items"][old_height:]
    assert response.json["restore"] == {"height": kept_height}
    assert response.headers["Ipchain-Restored-To"] == str(kept_height)

    repeated = follow(gateway, response.json)
    assert repeated["items"] == ledger["items"][kept_height:]
    unaffected = (ledger, repeated, follow(gateway, repeated), gateway.get(f"/blocks?from={kept_height + 1}").json)
    assert not any("restore" in page for page in (*unaffected, follow(gateway, gateway.get("/blocks").json)))


def check_rights(gateway, old_page, kept_height):
    page = follow(gateway, old_page)
    assert page["restore"] == {"height": kept_height}
    rights = []
    while page["next"]:
        page = follow(gateway, page)
        assert "restore" not in page
        rights += page["items"]
    assert rights == gateway.get("/rights").json["items"]


@pytest.mark.slow
def test_every_client_ends_with_the_ledger_of_a_network_that_was_restored_twice(tmp_path):
    with open_network(tmp_path, ("EM",), "{model: raft, block_interval: 10 ms}") as network:
        network.start("EM")
        with gateway_of(network, "EM") as gateway, gateway.stream("?from=1") as open_stream:
            file_marks(gateway, "kept", 1)
            first = back_up(network, "first.db")
            early = Subscriber().resume(gateway, "kept-0")
            old_height = file_marks(gateway, "lost", 4)
            connected = Subscriber().read(open_stream, "lost-3")
            ahead, overtaken, absent = (Subscriber().resume(gateway, "lost-3") for _ in range(3))
            old_rights = gateway.get("/rights?limit=3").json
            assert ahead.last_id == old_height

            restore_network(network, gateway, first)
            assert file_marks(gateway, "short", 1) < old_height
            check_pages(gateway, first.height, old_height)
            ahead.resume(gateway, "short-0")
            late = Subscriber().resume(gateway, "short-0")

            assert file_marks(gateway, "long", 6) > old_height
            check_pages(gateway, first.height, old_height)
            check_rights(gateway, old_rights, first.height)
            ledger = gateway.get("/blocks?from=1").json["items"]
            assert connected.read(open_stream, "long-5").blocks == ledger
            for subscriber in (early, ahead, overtaken, late):
                assert subscriber.resume(gateway, "long-5").blocks == ledger

            second = back_up(network, "second.db")
            file_marks(gateway, "lost-again", 1)
            late.resume(gateway, "lost-again-0")
            connected.read(open_stream, "lost-again-0")
            restore_network(network, gateway, second)
            file_marks(gateway, "last", 2)
            ledger = gateway.get("/blocks?from=1").json["items"]
            assert connected.read(open_stream, "last-1").blocks == ledger
            for subscriber in (early, ahead, overtaken, absent, late):
                assert subscriber.resume(gateway, "last-1").blocks == ledger

            assert early.restores == []
            assert ahead.restores == overtaken.restores == absent.restores == [first.height]
            assert late.restores == [second.height]
            assert connected.restores == [first.height, second.height]
            assert not list_logged_errors(gateway)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(("model", "office", "is_restore"), [("raft", "AU", 0), ("hub", "EM", 0), ("hub", "AU", 1)])
def test_the_new_store_of_one_office_counts_as_a_restore_only_if_it_decides_alone(model, office, is_restore):
    async def incidents(schedule):
        await schedule.lose_disk(office)
        height = schedule.consortium.find_store_height(office)
        for home in schedule.offices:
            async with connect(schedule.data(home)) as client:
                assert (await client.read_blocks(0, 0)).restored_heights == ((height,) if is_restore else ())

    simulate(0, incidents, model)
