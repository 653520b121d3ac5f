"""Real offices continue on the stores, keys and backups that a release wrote."""

import asyncio
import json
import multiprocessing
import shutil
from contextlib import contextmanager
from pathlib import Path

import pytest

from ipchain.cli.app import main
from ipchain.node.broker.server import running_broker
from ipchain.node.control_client import connect
from ipchain.scenario.data.law_editions import NEWEST_EDITION
from tests.support.released.releases import LAWS, NEWEST
from tests.support.released.samples import (
    MODELS,
    NETWORKS,
    OFFICES,
    SINCE_0_2,
    SINCE_0_6,
    VERSIONS,
    of,
)


@contextmanager
def network(model, offices=OFFICES):
    """Run offices on their stored folders. They are forked, which saves their imports."""
    import ipchain.cli.node  # noqa: F401

    async def started():
        for office in offices:
            async with connect(Path(model, "offices", office, "data"), patience_s=60) as client:
                await client.standing()

    with running_broker(Path("broker"), model, OFFICES) as broker:
        flags = f"--consortium {model}/consortium.yaml --broker {broker.address} --test-keys --folder {model}/offices"
        fork = multiprocessing.get_context("fork")
        nodes = [fork.Process(target=main, args=[f"node {office} {flags}/{office}".split()]) for office in offices]
        for node in nodes:
            node.start()
        try:
            asyncio.run(started())
            yield
        finally:
            for node in nodes:
                node.kill()
                node.join()


def restore(command):
    shutil.rmtree("pbft/offices/JP/data")
    command("node restore JP pbft/backup.db --consortium pbft/consortium.yaml --folder pbft/offices/JP")


@pytest.mark.sampled_in_ci(6)
@of("e59e4f6")
@pytest.mark.parametrize("model", MODELS)
def test_offices_continue_on_their_stores_keys_and_consortium_file(command, model):
    home = f"--folder {model}/offices/JP"
    with network(model):
        assert "committed in block" in command(f"node file JP register right=lamp kind=design owner=ann {home}")
        for right, owner in (("chair", "ann"), ("mark", "bob"), ("same-mark", "cat")):
            assert f"owned by {owner}" in command(f"node show JP {right} {home}")


@of("e59e4f6")
def test_a_backup_is_restored(command):
    restore(command)
    with network("pbft", ["JP"]):
        assert "owned by bob" in command("node show JP mark --folder pbft/offices/JP")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("release", "model"),
    [pytest.param(release, model, marks=() if release == NEWEST else pytest.mark.broad) for release, model in NETWORKS],
)
def test_a_network_is_restored_from_one_backup(command, model):
    consortium = f"{model}/consortium.yaml"
    for office in OFFICES:
        home = f"{model}/offices/{office}"
        shutil.rmtree(f"{home}/data")
        keys = f"--keys {home}/keys --recovery {home}/keys --test-keys"
        command(f"node rotate {office} consensus {keys} --consortium {consortium}")
    changes = " ".join(f"{office}-consensus-change.yaml" for office in OFFICES)
    command(f"consortium recover {consortium} {model}/backup.db {changes}")
    for office in OFFICES:
        command(f"node restore {office} {model}/backup.db --consortium {consortium} --folder {model}/offices/{office}")

    home = f"--folder {model}/offices/US"
    with network(model):
        assert "committed in block" in command(f"node file US register right=lamp kind=design owner=ann {home}")
        assert "owned by bob" in command(f"node show US mark {home}")


@pytest.mark.slow
@of(*SINCE_0_6)
def test_a_recovered_network_continues_and_knows_its_contracts(command, monkeypatch):
    monkeypatch.chdir("recovered")
    home = "--folder pbft/offices/JP"
    sale = "assign right=mark assignor=ann assignee=bob contract=sale-17"

    with network("pbft"):
        assert "committed in block" in command(f"node file JP register right=lamp kind=design owner=ann {home}")
        assert "owned by bob" in command(f"node show JP stool {home}")
        assert "already-recorded" in command(f"node file JP {sale} {home}")


@pytest.mark.slow
@pytest.mark.sampled_in_ci(6)
@of(*VERSIONS)
def test_offices_continue_under_their_law_and_vote_the_newest_in_and_a_right_is_as_before(command, release):
    def at(office, verb, words=""):
        return command(f"node {verb} {office} {words} --folder pbft/offices/{office}")

    def shown():
        days = ("", "--on 2031-06-01", "--on 2060-01-01")
        new = {"classes": "new", "owners_in_law": "new"} if LAWS[release] < "2027-01" else {}
        return [json.loads(at("US", "show", f"mark --json {day}"))["right"] | new for day in days]

    restore(command)
    with network("pbft"):
        assert "owned by bob" in at("JP", "show", "mark")
        assert "committed in block" in at("US", "file", "register right=lamp kind=design owner=ann")
        law, before = at("JP", "law"), shown()
        assert law.splitlines()[0].endswith(f"law {LAWS[release]}")
        for office in ("EM", "PL", "US") if LAWS[release] != NEWEST_EDITION else ():  # a restored office signs nothing
            at(office, "file", f"register right=lamp-{office} kind=design owner=ann")  # now it has caught up
            law = at(office, "law", "--propose" if office == "EM" else "--vote yes")
        assert law.splitlines()[0].endswith(f"law {NEWEST_EDITION}")
        assert "committed in block" in at("US", "file", "register right=table kind=design owner=ann")
        assert shown() == before


@pytest.mark.slow
@pytest.mark.sampled_in_ci(5)
@of(*SINCE_0_2)
def test_a_deposit_in_a_store_is_handed_out_with_its_code_and_can_be_erased(command):
    home = "--folder pbft/offices/JP"
    with network("pbft"):
        command(f"node file JP register right=lamp kind=design owner=ann {home}")  # now it has heard its peers
        command(f"contents verify for-ann.json --office JP {home}")
        command(f"contents hand-out JP recipe --to EM --code 7A3E --out copy.json {home}", exit_code=1)
        command(f"contents hand-out JP recipe --to EM --code 7A3F --out copy.json {home}")
        assert Path("recipe.txt").read_text(encoding="utf-8").strip() in Path("copy.json").read_text(encoding="utf-8")
        command(f"contents erase JP recipe {home}")
        assert not list(Path("pbft/offices/JP/data").glob("contents.*"))


@pytest.mark.slow
@of("e59e4f6")
def test_a_ledger_with_a_polish_design_keeps_its_law_until_its_members_adopt_the_new_one(command):
    def at(office, verb, words="", exit_code=0):
        return command(f"node {verb} {office} {words} --folder raft/offices/{office}", exit_code)

    command("network up raft.ipchain.yaml --folder raft --no-start")
    with network("raft"):
        assert "opposition-not-offered" in at("PL", "file", "oppose right=chair by=bob", 1)
        assert "PL registers.design.opposition.mode: none -> post" in at("PL", "law")
        for office in ("PL", "EM", "JP"):
            at(office, "file", f"register right=lamp-{office} kind=design owner=ann")
            shown = at(office, "law", "--propose" if office == "PL" else "--vote yes")
        assert shown.splitlines()[0].endswith(f"law {NEWEST_EDITION}")
        at("PL", "file", "register right=table kind=design owner=ann")
    with network("raft"):
        assert "challenged" in at("PL", "file", "oppose right=table by=bob")
        assert "window-closed" in at("PL", "file", "oppose right=chair by=bob", 1)
        words = "register right=third kind=trade-mark owner=dan words=Aurora nice_classes=29"
        assert "earlier-mark" in at("JP", "file", words, 1)
