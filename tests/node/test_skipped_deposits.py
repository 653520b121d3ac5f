"""A skipped deposit cannot be disclosed until it is executed, and stays pending in a backup."""

import shutil
from datetime import date

import pytest

from ipchain.cli.exit_codes import Exit
from ipchain.cli.offices.running_office import wait_until_set_or_gone
from tests.support.node.deposit_desk import Desk
from tests.support.node.node_network import PATIENCE_S, mark, open_network, until

TODAY = date(2026, 3, 2)

pytestmark = [pytest.mark.slow, pytest.mark.asyncio]


def give_up_soon(client, event, _timeout_s):
    return wait_until_set_or_gone(client, event, 0.1)


async def test_a_deposit_is_proven_only_once_it_is_executed(tmp_path, capsys, monkeypatch, censored):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "recipe.txt").write_text("glaze")
    deposit = "contents deposit EM recipe recipe.txt --by ann --out ann.json"
    with open_network(tmp_path, ("EM",)) as network:
        desk = Desk(network, capsys)
        async with network.run_in_process("EM"), network.client("EM") as client:

            async def has_skipped():
                return (await client.standing()).skipped

            await client.hand_in(TODAY, "first", mark(1))
            with monkeypatch.context() as patch:
                patch.setattr("ipchain.cli.offices.filing.wait_until_set_or_gone", give_up_soon)
                await desk.at("EM", deposit, Exit.NOT_TESTED)
            await until(has_skipped)
            await desk.at("EM", "contents read EM recipe --out ann.json", Exit.FAILURE)
            assert not (tmp_path / "ann.json").exists()
            await desk.at("EM", "node backup EM skipped.db")

        censored.clear()
        async with network.run_in_process("EM"), network.client("EM") as client:
            assert (await client.read_filing("recipe", PATIENCE_S)).outcome == "final"
            await desk.at("EM", deposit)
            await desk.at("EM", "contents verify ann.json --office EM")

        shutil.rmtree(network.data("EM"))
        await desk.at("EM", "node restore EM skipped.db --consortium consortium.yaml")
        async with network.run_in_process("EM"), network.client("EM") as client:
            assert (await client.read_filing("recipe")).outcome == "pending"
            await desk.at("EM", "contents verify ann.json --office EM", Exit.FAILURE)
