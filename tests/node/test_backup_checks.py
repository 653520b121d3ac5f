"""`node backup` checks its copy as a restore would, and copies only the named office's store."""

import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from ipchain.cli.app import main
from ipchain.node.storage.offline_reader import read_stored_records
from ipchain.node.storage.opening import create_store
from ipchain.office.messages import BlockRecord
from ipchain.office.recovery.record_chain import StoreIdentity
from tests.support.released.releases import RELEASED, unpack

pytestmark = pytest.mark.slow

RELEASES = sorted(archive.parent.name for archive in RELEASED.glob("*/samples.tar.xz"))
JP = Path("pbft/offices/JP")


@pytest.fixture
def command(tmp_path, monkeypatch, capsys):
    """Runs a command in an empty folder, and returns its exit code, output and error output."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("ipchain.cli.offices.running_office._GRACE_S", 0)
    return lambda words: (main(words.split()), *capsys.readouterr())


@pytest.fixture
def store(tmp_path):
    """The database of a stopped office, JP."""
    unpack(RELEASED / "7d862bf3" / "samples.tar.xz", tmp_path)
    return tmp_path / JP / "data/ledger.db"


def list_copies():
    return list(Path().glob("copy.db*"))


def describe_last_block(data):
    header = [record for record in read_stored_records(data) if isinstance(record, BlockRecord)][-1].header
    return f"height: {header.height}\nblock hash: {header.digest.hex()}\n"


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("release", RELEASES)
def test_a_released_store_is_backed_up_only_under_its_own_name_and_restores(command, tmp_path, release):
    unpack(RELEASED / release / "samples.tar.xz", tmp_path)

    for place in (f"--folder {JP}", f"--data {JP}/data", f"--folder pbft/offices/EM --data {JP}/data"):
        code, _, error = command(f"node backup EM copy.db {place}")
        assert (code, "JP" in error, list_copies()) == (2, True, [])

    code, output, error = command(f"node backup JP copy.db --folder {JP}")
    assert (code, "later blocks" in error) == (0, True)
    assert output.endswith(describe_last_block(JP / "data"))
    assert command("node restore JP copy.db --consortium pbft/consortium.yaml --data new")[0] == 0


def test_a_released_store_is_recognised_after_a_key_change_and_in_another_offices_folder(command, store):
    (JP / "keys/consensus.key.json").unlink()
    (JP / f"keys/had-a-store.{'0' * 32}").touch()
    shutil.rmtree("pbft/offices/EM/data")
    shutil.copytree(store.parent, "pbft/offices/EM/data")

    assert command("node backup EM copy.db --folder pbft/offices/EM")[0] == 2
    assert command(f"node backup EM copy.db --folder {JP}")[0] == 2
    assert command(f"node backup JP copy.db --folder {JP}")[0] == 0


def test_a_released_store_without_keys_is_backed_up_with_a_warning(command, store):
    shutil.move(store.parent, "moved")
    code, _, error = command("node backup JP copy.db --data moved")

    assert (code, "--folder" in error) == (0, True)


def test_a_new_store_names_its_office(command):
    create_store(Path("data"), StoreIdentity("pilot", "EM", bytes(32)))

    assert (command("node backup GB copy.db --data data")[0], list_copies()) == (2, [])
    code, output, _ = command("node backup EM copy.db --data data")
    assert (code, output.endswith("height: 0\n")) == (0, True)


@pytest.mark.parametrize("name", ["copy.db", "link"])
def test_an_empty_file_takes_a_backup_which_is_then_never_replaced(command, store, name):
    Path("copy.db").touch(0o644)
    Path("link").symlink_to("copy.db")
    assert command(f"node backup EM {name} --folder {JP}")[0] == 2
    assert Path("copy.db").read_bytes() == b""

    assert command(f"node backup JP {name} --folder {JP}")[0] == 0
    assert (list(Path().glob("*copy.db*")), Path("copy.db").stat().st_mode & 0o777) == ([Path("copy.db")], 0o600)
    assert command(f"node backup JP {name} --folder {JP}")[0] == 2
    assert command("node restore JP copy.db --consortium pbft/consortium.yaml --data new")[0] == 0


def change_genesis(content):
    (marker,) = JP.glob("keys/had-a-store.*")
    return content.replace(b"genesis" + bytes.fromhex(marker.suffix[1:]), b"genesis" + bytes(16))


DAMAGES = {
    "record": lambda content: content.replace(b"bob", b"bop"),
    "genesis": change_genesis,
    "table": lambda content: content.replace(b"CREATE TABLE seals", b"CREATE TABLE seal\xff"),
    "schema": lambda content: content.replace(b"CREATE TABLE seals", b"CREATE T\xffBLE seals"),
    "column": lambda content: content.replace(b"value BLOB", b"valve BLOB"),
    "header": lambda content: b"x" + content[1:],
    "truncated": lambda content: content[: len(content) // 2],
    "empty": lambda _: b"",
}


@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("damage", DAMAGES)
def test_a_damaged_store_gives_no_backup(command, store, damage):
    store.write_bytes(DAMAGES[damage](store.read_bytes()))
    code, output, _ = command(f"node backup JP copy.db --folder {JP}")

    assert (code, "older backups" in output, list_copies()) == (1, True, [])


def test_the_backup_of_a_store_that_lost_its_last_records_is_called_incomplete(command, store):
    with closing(sqlite3.connect(store)) as database:
        database.executescript("DELETE FROM records WHERE place > 3; DELETE FROM seals WHERE place > 3")
    code, output, _ = command(f"node backup JP copy.db --folder {JP}")

    assert (code, "NOT complete" in output, "older backups" in output) == (1, True, True)
