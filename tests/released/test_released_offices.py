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
from ipchain.node.keys import make_keys
from ipchain.node.keys.cards import CARD_FILE
from ipchain.node.storage.offline_reader import read_stored_records
from ipchain.node.storage.quarantine_marks import DATABASE_FILE
from ipchain.office.messages import BlockRecord
from ipchain.rights.office_law.clauses import NEW_OFFICES
from ipchain.scenario.data.law_editions import NEWEST_EDITION
from tests.support.released.releases import LAWS, NEWEST
from tests.support.released.samples import (
    MODELS,
    NETWORKS,
    OFFICES,
    SINCE_0_2,
    SINCE_0_6,
    SINCE_0_8,
    VERSIONS,
    of,
)

# The other thread is that of pytest's worker, and holds no lock that an office uses.
pytestmark = pytest.mark.filterwarnings("ignore:This process .* is multi-threaded:DeprecationWarning")

NEWCOMER = "MT"
NETWORKS_BY_TIER = [
    pytest.param(release, model, marks=() if release == NEWEST else pytest.mark.broad) for release, model in NETWORKS
]


@contextmanager
def network(model, offices=OFFICES):
    """Run offices on their stored folders, or on new ones. They are forked, which saves their imports."""
    import ipchain.cli.offices.node  # noqa: F401

    async def started():
        for office in offices:
            async with connect(Path(model, "offices", office, "data"), patience_s=60) as client:
                await client.standing()

    def list_arguments(office):
        home = Path(model, "offices", office)
        keys = "--test-keys" if office in OFFICES else "--passphrase-file passphrase"
        new = "" if (home / "data").exists() else "--new"
        flags = f"--consortium {model}/consortium.yaml --broker {broker.address} --folder {home}"
        return f"node {office} {flags} {keys} {new}".split()

    with running_broker(Path("broker"), model, (*OFFICES, NEWCOMER)) as broker:
        fork = multiprocessing.get_context("fork")
        nodes = [fork.Process(target=main, args=[list_arguments(office)]) for office in offices]
        for node in nodes:
            node.start()
        try:
            asyncio.run(started())
            yield
        finally:
            for node in nodes:
                node.kill()
                node.join()


def read_stored_blocks(data):
    """Read the header and the signed entries of each block from the files of a stopped office."""
    blocks = (record for record in read_stored_records(data) if isinstance(record, BlockRecord))
    return [(block.header, [entry.body for entry in block.batch.entries]) for block in blocks]


def fetch_blocks(model, office, height=None):
    """Fetch the same from a running office, up to this height or its own."""

    async def fetch():
        async with connect(Path(model, "offices", office, "data")) as client:
            last = (await client.standing()).height if height is None else height
            replies = [await client.read_blocks(number, 1, wait_s=60) for number in range(1, last + 1)]
        return [(block.header, [entry.body for entry in block.entries]) for reply in replies for block in reply.blocks]

    return asyncio.run(fetch())


def restore(command):
    shutil.rmtree("pbft/offices/JP/data")
    command("node restore JP pbft/backup.db --consortium pbft/consortium.yaml --folder pbft/offices/JP")


@pytest.mark.slow
@pytest.mark.parametrize(("release", "model"), NETWORKS_BY_TIER)
def test_the_stores_and_the_backup_open_with_every_entry(command, model):
    stored = {office: read_stored_blocks(Path(model, "offices", office, "data")) for office in OFFICES}
    Path("backup").mkdir()
    shutil.copy(f"{model}/backup.db", Path("backup", DATABASE_FILE))
    backed_up = read_stored_blocks(Path("backup"))
    assert all(any(entries for _, entries in blocks) for blocks in (backed_up, *stored.values()))

    def check_alone(office, blocks):
        with network(model, [office]):  # so that no peer makes up for a loss
            assert fetch_blocks(model, office)[: len(blocks)] == blocks

    for office in OFFICES:
        check_alone(office, stored[office])
    shutil.rmtree(f"{model}/offices/JP/data")
    command(f"node restore JP {model}/backup.db --consortium {model}/consortium.yaml --folder {model}/offices/JP")
    check_alone("JP", backed_up)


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
@pytest.mark.parametrize(("release", "model"), NETWORKS_BY_TIER)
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
@pytest.mark.sampled_in_ci(3)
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
@pytest.mark.sampled_in_ci(2)
@of(*SINCE_0_8)
def test_a_network_continues_with_the_office_that_it_has_added(command, monkeypatch):
    monkeypatch.chdir("joined")
    with network("pbft", (*OFFICES, NEWCOMER)):
        assert "owned by bob" in command("node show EM sign --folder pbft/offices/EM")
        filing = "register right=badge kind=trade-mark owner=ann"
        assert "committed in block" in command(f"node file MT {filing} --folder pbft/offices/MT")


@pytest.mark.slow
@pytest.mark.sampled_in_ci(6, NEWEST)
@of(*LAWS)
def test_a_network_votes_for_the_newest_law_and_keeps_its_rights_certificates_and_blocks(command, release):
    def at(office, verb, words="", exit_code=0):
        return command(f"node {verb} {office} {words} --folder pbft/offices/{office}", exit_code)

    def file(office, right):
        assert "committed in block" in at(office, "file", f"register right={right} kind=design owner=ann")

    def read_edition(office):
        return at(office, "law").splitlines()[0].rpartition("law ")[2]

    def show_mark(office):
        days = ("", "--on 2031-06-01", "--on 2060-01-01")
        new = {"classes": "new", "owners_in_law": "new"} if LAWS[release] < "2027-01" else {}
        return [json.loads(at(office, "show", f"mark --json {day}"))["right"] | new for day in days]

    with network("pbft"):
        file("US", "lamp")
        assert read_edition("US") == LAWS[release]
        mark = show_mark("US")
        command("certify pbft/offices/US --right lamp --out before-the-vote")
        if not NEW_OFFICES.is_in_version(LAWS[release]):
            make_keys(Path("newcomer"), "pbft", NEWCOMER, None)
            assert "needs law 2027-07" in at("US", "propose", f"admit MT --card newcomer/{CARD_FILE}", 1)

        for office in ("EM", "PL", "US"):
            file(office, f"lamp-{office}")  # now it has caught up
            at(office, "law", "--propose" if office == "EM" else "--vote yes")
        assert read_edition("US") == NEWEST_EDITION
        file("US", "table")
        assert show_mark("US") == mark
        blocks = fetch_blocks("pbft", "US")
        assert all(fetch_blocks("pbft", office, len(blocks)) == blocks for office in OFFICES)

    shutil.rmtree("pbft/offices/JP/data")
    keys = "--keys pbft/offices/JP/keys --recovery pbft/offices/JP/keys --test-keys"
    command(f"node rotate JP consensus {keys} --consortium pbft/consortium.yaml")
    height = max(len(read_stored_blocks(Path("pbft/offices", office, "data"))) for office in ("EM", "PL", "US"))
    command(f"consortium renew pbft/consortium.yaml JP-consensus-change.yaml --after {height}")

    with network("pbft"):
        file("US", "shelf")
        assert fetch_blocks("pbft", "JP", len(blocks)) == blocks
        file("JP", "bench")
        for office in ("JP", "US"):
            assert (read_edition(office), show_mark(office)) == (NEWEST_EDITION, mark)

    certificates = [*Path("before-the-vote").glob("*.certificate.txt"), *Path("certificates").glob("*.certificate.txt")]
    assert len(certificates) == (2 if release in SINCE_0_2 else 1)
    for certificate in certificates:
        assert json.loads(command(f"verify {certificate} --keys pbft/consortium.yaml --json"))["verdict"] == "genuine"


@pytest.mark.slow
@pytest.mark.sampled_in_ci(6)
@of(*VERSIONS)
def test_a_restored_office_follows_its_peers(command):
    restore(command)
    with network("pbft"):
        command("node file US register right=lamp kind=design owner=ann --folder pbft/offices/US")
        blocks = fetch_blocks("pbft", "US")
        assert fetch_blocks("pbft", "JP", len(blocks)) == blocks
        assert "owned by bob" in command("node show JP mark --folder pbft/offices/JP")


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
