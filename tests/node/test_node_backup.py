"""Backups of a running or stopped office, and restoring them without the vote."""

import asyncio
import shutil

import pytest

from ipchain.node.control_client import connect
from tests.support.node.key_commands import files, typed
from tests.support.node.node_network import PATIENCE_S, open_network, until
from tests.support.wording.sentences import mentions

pytestmark = pytest.mark.slow

OFFICES = ("AU", "EM", "RU")


@pytest.fixture
def trio(tmp_path):
    with open_network(tmp_path, OFFICES) as network:
        for office in OFFICES:
            network.start(office)
        yield network


async def standing(network, office):
    async with connect(network.data(office), patience_s=PATIENCE_S) as caller:
        return await caller.standing()


def backup(network, to, office="EM"):
    return typed(network, "node", "backup", office, to, "--data", network.data(office))


def test_a_lost_store_comes_back_from_a_copy_and_does_not_vote(trio):
    async def has_a_block():
        return (await standing(trio, "EM")).height > 0

    files(trio, 1)
    asyncio.run(until(has_a_block))
    held = asyncio.run(standing(trio, "EM")).height
    misplaced = backup(trio, "nowhere/copy.db")
    assert (misplaced.returncode, mentions(misplaced.stderr, "folder", "nowhere")) == (2, True)
    said = backup(trio, "running.db")
    assert said.returncode == 0, said.stderr
    files(trio, 2)

    taken = backup(trio, "running.db")
    assert (taken.returncode, mentions(taken.stderr, "running.db", "already")) == (2, True)
    other = typed(trio, "node", "backup", "RU", "other.db", "--data", trio.data("EM"))
    assert (other.returncode, mentions(other.stderr, "runs EM", "RU")) == (2, True)

    trio.kill("EM")
    assert backup(trio, "stopped.db").returncode == 0
    consortium = ("--consortium", trio.folder / "consortium.yaml")

    def restore(copy, office="EM"):
        return typed(trio, "node", "restore", office, copy, *consortium, "--data", trio.data(office))

    there = restore("running.db")
    assert (there.returncode, mentions(there.stderr, "store", str(trio.data("EM")), "move")) == (2, True)
    shutil.rmtree(trio.data("EM"))
    absent = backup(trio, "copy.db")
    assert (absent.returncode, (trio.folder / "copy.db").exists()) == (4, False), absent
    foreign = typed(trio, "node", "restore", "RU", "running.db", *consortium, "--data", trio.data("EM"))
    assert foreign.returncode == 4, foreign
    shutil.rmtree(trio.data("EM"), ignore_errors=True)
    back = restore("running.db")
    assert back.returncode == 0, back.stderr
    assert "not vote" in back.stdout
    assert "Lost disk" in back.stdout, "the new key is only one of the steps"
    assert "Stop every" not in back.stdout, "Raft and PBFT have a rolling restart"
    assert f"--consortium {trio.folder / 'consortium.yaml'}" in back.stdout, "what it says to type can be typed"

    trio.start("EM")
    now = asyncio.run(standing(trio, "EM"))
    assert (now.may_vote, now.found) == (False, "restored")
    assert now.height >= held > 0, "what was copied is there at once"

    async def has_caught_up():
        return (await standing(trio, "EM")).height == (await standing(trio, "AU")).height

    asyncio.run(until(has_caught_up))
