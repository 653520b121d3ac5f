"""A deposit at real offices: where its text lies, and that no file has it after the erasure."""

import asyncio
import base64
import errno
import json
import shutil
from datetime import UTC, datetime, timedelta

import pytest

from ipchain.cli.app import main
from ipchain.cli.exit_codes import Exit
from ipchain.foundation.names import MINUTE
from ipchain.identity.confidential import DepositContents, Opening
from ipchain.node.clock import RunClock
from ipchain.node.node import Node
from ipchain.node.storage import tables
from ipchain.node.storage.disk import FolderOnDisk
from ipchain.node.storage.opening import create_store, open_store, restore_store
from ipchain.node.storage.vault import FolderVault
from ipchain.office.confidential_request import deposit_request
from ipchain.office.queries import ContentsQuery
from ipchain.office.recovery.diagnosis import StoreRefused
from ipchain.office.recovery.record_kinds import StoredRecord
from ipchain.rights.actions import Deposit
from ipchain.rights.office_law.legal_profile import Term
from tests.support.node.node_network import PATIENCE_S, mark, open_network, until
from tests.support.node.searching import having
from tests.support.node.storage_cases import IDENTITY, LIMITS

TEXT = "Fire the glaze twice, at 1,240 degrees. " * 40
CODE = "code-7A3F-canary"
OFFICES = ("AU", "EM", "RU")


@pytest.mark.slow
@pytest.mark.asyncio
async def test_an_erased_text_is_in_no_file_of_any_office_also_after_a_restore(tmp_path, capsys):
    sites, desk = tmp_path / "sites", tmp_path / "desk"
    sites.mkdir()
    desk.mkdir()
    (desk / "recipe.txt").write_text(TEXT)
    with open_network(sites, OFFICES) as network:

        async def command(office, *words):
            code = await asyncio.to_thread(main, [*map(str, words), "--data", str(network.data(office))])
            return code, "".join(capsys.readouterr())

        async def done(office, *words):
            code, said = await command(office, *words)
            assert code == Exit.SUCCESS, said
            return said

        async def until_it_says(office, reason):
            async with network.client(office) as caller:

                async def says():
                    reply = await caller.ask(ContentsQuery("EM", "recipe"))
                    assert reason != "erased" or reply.disclosed is None, f"{office} handed out an erased text"
                    return reply.reason == reason

                await until(says)

        def start(office):
            network.start(office, "--record", sites / "recordings")

        for office in OFFICES:
            start(office)
        for office in OFFICES:
            await until_it_says(office, "no-contents")
        deposit = ("contents", "deposit", "EM", "recipe", desk / "recipe.txt", "--by", "ann", "--code", CODE)
        await done("EM", *deposit, "--out", desk / "ann.json")
        hand_out = ("contents", "hand-out", "EM", "recipe", "--to", "AU,RU", "--out", desk / "copy.json", "--code")
        assert (await command("EM", *hand_out, "7A3E"))[0] == Exit.FAILURE
        assert not (desk / "copy.json").exists()
        await done("EM", *hand_out, CODE)
        for office in ("AU", "RU"):
            await until_it_says(office, "not-held")
            await done(office, "contents", "verify", desk / "copy.json", "--office", office, "--keep")
        await done("AU", "node", "backup", "AU", desk / "before.db")

        salt = base64.b64decode(json.loads((desk / "ann.json").read_text())["salt"])
        needles = (TEXT[:40].encode(), salt, CODE.encode())
        assert sorted(name.partition(".")[0] for name in having(sites, *needles)) == [
            f"data/{office}/contents" for office in OFFICES
        ]
        assert "before.db" in having(desk, salt)

        network.kill("RU")
        assert "EM, AU, RU" in await done("EM", "contents", "erase", "EM", "recipe")
        await until_it_says("AU", "erased")
        assert {name.split("/")[1] for name in having(sites, *needles)} == {"RU"}
        start("RU")
        await until_it_says("RU", "erased")
        assert having(sites, *needles) == set()

        # Nothing brings it back: the same deposit again, a copy, or a request with the right code.
        (desk / "copy.json").rename(desk / "old-copy.json")
        for office, words in (
            ("EM", deposit),
            ("EM", (*hand_out, CODE)),
            ("AU", ("contents", "verify", desk / "old-copy.json", "--office", "AU", "--keep")),
        ):
            code, said = await command(office, *words)
            assert (code, "erased" in said) == (Exit.FAILURE, True), said
        code, said = await command("EM", "contents", "erase", "EM", "nothing")
        assert (code, "no deposit 'nothing'" in said) == (Exit.USAGE_ERROR, True), said

        network.kill("AU")
        shutil.rmtree(network.data("AU"))
        await done("AU", "node", "restore", "AU", desk / "before.db", "--consortium", sites / "consortium.yaml")
        assert having(sites, salt) == {"data/AU/ledger.db"}
        start("AU")
        await until_it_says("AU", "erased")
        for office in OFFICES:
            await done(office, "node", "backup", office, sites / f"{office}-after.db")
        assert having(sites, *needles) == set()

        # A start verifies every record and replays the chain; the depositor's copy still fits its fingerprint.
        network.processes["EM"].terminate()
        assert await asyncio.to_thread(network.processes["EM"].wait, PATIENCE_S) == 0
        # A crash between storing a text and signing its entry leaves such a file.
        FolderVault(FolderOnDisk(network.data("EM")))["EM", "never-signed"] = DepositContents(Opening(TEXT, bytes(32)))
        start("EM")
        async with network.client("EM") as caller:
            await caller.hand_in(datetime.now(UTC).date(), "afterwards", mark(1))
            assert (await caller.standing()).found == "normal"

        async def agree():
            heads = set()
            for office in OFFICES:
                async with network.client(office) as caller:
                    told = await caller.read("mark-1", datetime.now(UTC).date())
                    heads.add((told.view is not None, (await caller.standing()).head))
            return len(heads) == 1 and heads.pop()[0]

        await until(agree)
        await done("RU", "contents", "verify", desk / "ann.json", "--office", "RU")
        assert having(sites, *needles) == set()


@pytest.mark.slow
@pytest.mark.asyncio
async def test_an_idle_office_erases_by_its_own_clock_once_a_peer_has_confirmed_it(tmp_path):
    needle, long_ago = TEXT[:40].encode(), datetime.now(UTC).date() - timedelta(days=10)
    with open_network(tmp_path, ("AU", "EM")) as network:

        async def deposit(caller, reference, days):
            request = deposit_request(Deposit("", "ann", "document"), (), TEXT, erase_after=Term(0, 0, days))
            await caller.hand_in(long_ago, reference, request)

        async def says(caller, reference, reason):
            return (await caller.ask(ContentsQuery("EM", reference))).reason == reason

        async with network.run_in_process("AU"), network.run_in_process("EM") as node, network.client("EM") as caller:
            await deposit(caller, "due", 2)
            await deposit(caller, "not-due", 20)
            await until(lambda: says(caller, "due", "erased"))
            await until(lambda: says(caller, "not-due", ""))
            assert (node.office.registers.today, len(having(tmp_path, needle))) == (long_ago, 1)

        # Alone, the office cannot know that its clock is a year ahead.
        ahead = RunClock.since_1970
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(Node, "now", lambda _: ahead().now() + 365 * 24 * 60 * MINUTE)
            patch.setattr(Node, "_was_clock_set", lambda _: False)
            async with network.run_in_process("EM") as node:
                node._erase()
                assert len(having(tmp_path, needle)) == 1


def backed_up(tmp_path):
    """The file of a backup that carries a text."""
    create_store(tmp_path / "data", IDENTITY, limits=LIMITS)
    FolderVault(FolderOnDisk(tmp_path / "data"))["EM", "recipe"] = DepositContents(Opening(TEXT, bytes(32)))
    store = open_store(tmp_path / "data", IDENTITY, limits=LIMITS).store
    store.append([StoredRecord("safety", b"a record that rots")])
    store.backup(tmp_path / "copy.db")
    store.close()
    return tmp_path / "copy.db"


@pytest.mark.slow
def test_a_restore_that_fails_leaves_no_text_behind(tmp_path):
    backup = backed_up(tmp_path)
    backup.write_bytes(backup.read_bytes().replace(b"that rots", b"is rotten"))

    with pytest.raises(StoreRefused, match="damaged"):
        restore_store(backup, tmp_path / "again", IDENTITY, limits=LIMITS)
    assert having(tmp_path / "again", TEXT[:40].encode()) == set()


def test_a_full_disk_at_the_first_start_of_a_restored_store_leaves_no_text_as_evidence(tmp_path, monkeypatch):
    def without_room(database, prefix):
        tables.put_named_values(database, [(prefix, b"")])
        raise OSError(errno.ENOSPC, "No space left on device")

    restore_store(backed_up(tmp_path), tmp_path / "again", IDENTITY, limits=LIMITS)
    monkeypatch.setattr(tables, "purge_named_values", without_room)
    with pytest.raises(StoreRefused):
        open_store(tmp_path / "again", IDENTITY, limits=LIMITS)
    monkeypatch.undo()
    open_store(tmp_path / "again", IDENTITY, limits=LIMITS).store.close()
    del FolderVault(FolderOnDisk(tmp_path / "again"))["EM", "recipe"]

    assert having(tmp_path / "again", TEXT[:40].encode()) == set()


@pytest.mark.slow
def test_a_file_is_overwritten_before_it_is_removed_and_a_damaged_one_is_erased_too(tmp_path):
    (tmp_path / "data").mkdir()
    vault = FolderVault(FolderOnDisk(tmp_path / "data"))
    vault["EM", "recipe"] = DepositContents(Opening(TEXT, bytes(32)))
    (file,) = (tmp_path / "data").iterdir()
    (tmp_path / "same-blocks").hardlink_to(file)
    with file.open("r+b") as damaged:
        damaged.write(b"\xc1")

    assert (vault.get(("EM", "recipe")), ("EM", "recipe") in vault) == (None, True)
    del vault["EM", "recipe"]
    assert not file.exists()
    assert set((tmp_path / "same-blocks").read_bytes()) == {0}


def test_a_file_that_a_crash_left_half_made_is_removed_at_the_next_start(tmp_path):
    (tmp_path / "contents.making").write_text(TEXT)
    assert list(FolderVault(FolderOnDisk(tmp_path))) == list(tmp_path.iterdir()) == []
