"""A disk that fails under a running office: it falls silent at once and leaves with the right code."""

import asyncio
from datetime import UTC, datetime

import pytest

from ipchain.cli.offices import node_run as command
from ipchain.node.control_client import OfficeGone, RequestRefused
from ipchain.node.storage.errors import StorageFull, StorageStopped
from ipchain.node.storage.store import Store
from tests.support.node.node_network import mark, open_network, until

DAY = datetime.now(UTC).date()


@pytest.mark.slow
@pytest.mark.parametrize(("failure", "code"), [(StorageStopped("sync: EIO"), 74), (StorageFull("disk full"), 4)])
def test_a_failed_sync_ends_the_office_before_it_answers(failure, code, tmp_path, monkeypatch):
    def fail(_store, _records):
        raise failure

    async def play(network):
        async with network.run_in_process("EM"), network.client("EM") as em:
            await em.hand_in(DAY, "before", mark(1))
            monkeypatch.setattr(Store, "append", fail)
            with pytest.raises(OfficeGone):
                await em.hand_in(DAY, "lost", mark(2))
            await em.gone.wait()

    with open_network(tmp_path, ("EM",)) as network, pytest.raises(StorageStopped) as ended:
        asyncio.run(play(network))
    assert ended.value.exit_code == code


def test_the_command_leaves_at_once_with_the_code_of_the_store(tmp_path, monkeypatch, capfd):
    async def live(*_, **__):
        raise StorageStopped("sync: EIO")

    monkeypatch.setattr(command, "run_node", live)
    monkeypatch.setattr(command.resource, "setrlimit", lambda *_: None)

    def leave(code):
        raise SystemExit(code)

    monkeypatch.setattr(command.os, "_exit", leave)
    with open_network(tmp_path, ("EM",)) as network, pytest.raises(SystemExit) as left:
        command.run(
            "EM",
            consortium=tmp_path / "consortium.yaml",
            broker=str(network.broker.address),
            keys=tmp_path / "keys" / "EM",
            test_keys=True,
        )
    assert left.value.code == 74
    assert "the store of EM failed: sync: EIO" in capfd.readouterr().err


@pytest.mark.slow
def test_an_office_with_little_room_finishes_and_takes_in_nothing_new(tmp_path, monkeypatch):
    async def play(network):
        async with network.run_in_process("EM"), network.client("EM") as em:
            await em.hand_in(DAY, "before", mark(1))
            monkeypatch.setattr(Store, "has_disk_space", property(lambda _: False))
            await until(lambda: noticed(network))
            with pytest.raises(RequestRefused, match="make room"):
                await em.hand_in(DAY, "after", mark(2))
            await until(lambda: none_waits(em))

    async def noticed(network):
        return any("little-room" in line for line in network.lines["EM"])

    async def none_waits(client):
        return (await client.standing()).waiting == 0

    with open_network(tmp_path, ("EM",)) as network:
        asyncio.run(play(network))
