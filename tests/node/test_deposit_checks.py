"""Deposits are guarded like the ledger: checked at start, while running and at backup, and whole again after repair."""

import shlex
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from ipchain.cli.exit_codes import Exit
from ipchain.foundation.encoding import encode
from ipchain.identity.confidential import DepositContents, Opening
from ipchain.node import deposit_checks
from ipchain.node.deposit_checks import DepositChecks
from ipchain.node.node import Node
from ipchain.node.presence import format_data_option
from ipchain.node.storage import vault
from ipchain.node.storage.disk import FolderOnDisk
from ipchain.node.storage.opening import create_store, open_store, restore_store
from ipchain.node.storage.sqlite import SqliteDatabase
from ipchain.node.storage.vault import FolderVault
from ipchain.office.queries import ContentsQuery
from ipchain.office.recovery.diagnosis import StoreRefused, StoreState
from ipchain.office.recovery.record_kinds import StoredRecord
from tests.support.node.deposit_desk import CODE, TEXT
from tests.support.node.node_network import until
from tests.support.node.searching import having
from tests.support.node.storage_cases import IDENTITY, LIMITS


def replacing(old, new):
    return lambda file: file.write_bytes(file.read_bytes().replace(old, new))


DAMAGE = {
    "text": replacing(b"AAAA", b"CAAA"),
    "code": replacing(b"7A3F", b"7A3G"),
    "name": replacing(b"recipe", b"recipf"),
    "length": lambda file: file.write_bytes(b"\xdd\xff\xff\xff\xff" + file.read_bytes()[5:]),
    "cut": lambda file: file.write_bytes(file.read_bytes()[:20]),
    "empty": lambda file: file.write_bytes(b""),
    "gone": lambda file: file.unlink(),
}


@pytest.fixture
def secured():
    return False


@pytest.mark.slow
@pytest.mark.asyncio
async def test_every_damage_is_found_at_a_backup_and_each_advised_command_repairs_it(desk, monkeypatch):
    monkeypatch.setattr(DepositChecks, "tick", lambda _: None)
    async with desk.network.run_in_process("EM"):
        await desk.deposit()
        await desk.at("EM", "node backup EM good.db")
        file = desk.file("EM")
        whole = file.read_bytes()
        for name, damage in DAMAGE.items():
            for verb, source in (("verify", "ann.json"), ("restore", "good.db")):
                damage(file)
                assert "'recipe'" in await desk.at("EM", f"node backup EM {name}-{verb}.db", Exit.FAILURE)
                advice = await desk.health("EM")
                code, said = await desk.follow(advice, verb, source)
                if verb == "verify" and name != "text":
                    assert (code, "--code" in said, bool(await desk.health("EM"))) == (Exit.FAILURE, True, True)
                    code, said = await desk.follow(advice, verb, f"{source} --code {CODE}")
                assert (code, await desk.health("EM"), file.read_bytes()) == (Exit.SUCCESS, "", whole), (name, said)

        DAMAGE["text"](file)
        assert "--keep" in await desk.at("EM", "contents read EM recipe", Exit.FAILURE)
        await desk.at("EM", "contents restore EM text-verify.db", Exit.FAILURE)
        for no_backup in ("ann.json", "absent.db"):
            await desk.at("EM", f"contents restore EM {no_backup}", Exit.USAGE_ERROR)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.asyncio
@pytest.mark.parametrize("damage", ["text", "name", "gone"])
async def test_damage_to_a_stopped_office_is_found_at_its_backup_and_start_and_ends_with_the_erasure(desk, damage):
    async with desk.network.run_in_process("EM"):
        await desk.deposit()
    await desk.at("EM", "node backup EM good.db")
    DAMAGE[damage](desk.file("EM"))
    await desk.at("EM", "node backup EM bad.db", Exit.FAILURE)
    for checksum in desk.network.data("EM").glob("checksum.*" if damage == "text" else "none"):
        checksum.unlink()  # as under an older release: only the fingerprint can tell
    async with desk.network.run_in_process("EM") as node:
        assert ("missing" if damage == "gone" else "damaged") in node.build_status(0).deposits
        await desk.health("EM")
        for _ in range(2):
            await desk.at("EM", "contents erase EM recipe")
        await desk.at("EM", "contents restore EM good.db")
        assert await desk.health("EM") == ""
    assert having(desk.network.data("EM"), b"Glasur") == set()
    await desk.at("EM", "node backup EM after.db")


@pytest.mark.slow
@pytest.mark.asyncio
@pytest.mark.parametrize("desk", [("AU", "EM")], indirect=True)
async def test_a_reader_needs_no_copy_but_notices_by_itself_that_it_lost_one(desk):
    async with desk.network.run_in_process("AU") as au, desk.network.run_in_process("EM"):
        await desk.deposit("--to AU")
        async with desk.network.client("AU") as client:

            async def knows():
                return (await client.ask(ContentsQuery("EM", "recipe"))).deposit

            await until(knows)
        await desk.at("AU", "node backup AU none.db")
        await desk.at("AU", "contents verify ann.json --office AU --keep")
        desk.file("AU").unlink()
        await until(lambda: desk.health("AU"))
        assert "ipchain_deposits_whole 0" in au.format_metrics()
        assert (await desk.follow(await desk.health("AU"), "verify", "ann.json"))[0] == Exit.SUCCESS
        assert TEXT in await desk.at("AU", "contents read AU recipe --entered-by EM")


@pytest.mark.slow
@pytest.mark.asyncio
async def test_a_backup_does_not_pass_a_damaged_access_code_off_as_whole(desk):
    async with desk.network.run_in_process("EM"):
        await desk.deposit()
        DAMAGE["code"](desk.file("EM"))
        await desk.at("EM", "node backup EM bad.db", Exit.FAILURE)
        desk.file("EM").unlink()
        assert "access code" in await desk.at("EM", "contents restore EM bad.db", Exit.FAILURE)
        assert TEXT in await desk.at("EM", "contents read EM recipe")


@pytest.mark.slow
@pytest.mark.asyncio
async def test_an_office_that_catches_up_refuses_a_backup_and_then_checks_all_new_deposits(desk, monkeypatch):
    monkeypatch.setattr(deposit_checks, "CHECKS_PER_TICK", 0)
    async with desk.network.run_in_process("EM") as node:
        await desk.deposit()
        await desk.at("EM", "node backup EM good.db")
        desk.file("EM").unlink()
        with monkeypatch.context() as patch:
            patch.setattr(Node, "is_catching_up", True)
            code, said = await desk.run("contents", "restore", "EM", "good.db", "--data", desk.network.data("EM"))
            assert (code != Exit.SUCCESS, "catching up" in said) == (True, True)
            node.deposit_checks._check_queue.clear()  # as if the deposit had come with the fetched blocks
        await until(lambda: desk.health("EM"))
        await desk.at("EM", "contents restore EM good.db")


def test_advice_names_the_folder_of_a_default_network_that_lies_elsewhere(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    inside = Path("network/offices/EM/data")

    assert format_data_option("EM", inside) == format_data_option("EM", tmp_path / inside) == ""
    assert shlex.split(format_data_option("EM", "my pilot" / inside)) == ["--data", str(tmp_path / "my pilot" / inside)]


def restored(folder, deposits, ledger_bytes=0):
    """A restored folder, not yet opened. Its backup has stale copies of texts in its free pages."""
    create_store(folder / "data", IDENTITY, limits=LIMITS)
    store = open_store(folder / "data", IDENTITY, limits=LIMITS).store
    store.append([StoredRecord("safety", bytes(4096))] * (ledger_bytes // 4096))
    store.backup(folder / "copy.db")
    store.close()
    with closing(sqlite3.connect(folder / "copy.db")) as backup, backup:
        backup.execute("PRAGMA secure_delete=OFF")
        for number in range(2 * deposits):
            key, held = ("EM", f"d{number}"), DepositContents(Opening("canary " * (1 + number * 37 % 280), bytes(32)))
            backup.execute("INSERT INTO facts VALUES (?, ?)", (vault._derive_file_name(key), encode((key, held))))
        for number in range(deposits, 2 * deposits):
            backup.execute("DELETE FROM facts WHERE name = ?", (vault._derive_file_name(("EM", f"d{number}")),))
    restore_store(folder / "copy.db", folder / "again", IDENTITY, limits=LIMITS)
    return folder / "again"


@pytest.mark.slow
def test_the_first_start_after_a_restore_leaves_texts_in_their_files_only_and_does_not_rewrite_the_ledger(
    tmp_path, monkeypatch
):
    again, run, pages = restored(tmp_path, 150, ledger_bytes=4 << 20), SqliteDatabase.run, []

    def noting(database, sql, values=()):
        if "wal_checkpoint" in sql:
            pages.append((again / "ledger.db-wal").stat().st_size)
        return run(database, sql, values)

    monkeypatch.setattr(SqliteDatabase, "run", noting)
    opened = open_store(again, IDENTITY, limits=LIMITS, with_records=False)
    texts = {name for name in having(again, b"canary") if not name.startswith("contents.")}
    opened.store.close()

    assert (opened.diagnosis.state, texts, len(FolderVault(FolderOnDisk(again)))) == (StoreState.RESTORED, set(), 150)
    assert 0 < max(pages) < 150 * vault.UNPACKING_BYTES


def test_without_room_for_the_deposits_the_start_says_how_much_they_need(tmp_path, monkeypatch):
    again = restored(tmp_path, 10)
    monkeypatch.setattr(FolderOnDisk, "measure_free_bytes", lambda _: 10 * vault.UNPACKING_BYTES - 1)
    with pytest.raises(StoreRefused, match="160 KiB"):
        open_store(again, IDENTITY, limits=LIMITS)
