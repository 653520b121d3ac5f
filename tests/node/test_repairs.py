"""A repair that would not work is refused, by its command or at the next start, with the step that mends it."""

import asyncio
from contextlib import AsyncExitStack, chdir
from datetime import UTC, datetime

import pytest

from ipchain.cli.app import main
from ipchain.cli.exit_codes import Exit
from ipchain.cli.offices import key_changes
from ipchain.errors import ComputerError
from ipchain.identity.key_changes import RotateKey, SignedKeyChange, sign_key_change
from ipchain.identity.purposes import KeyRole
from ipchain.node.keys import open_signer, read_consortium, renew_consortium, write_consortium
from ipchain.node.keys.event_keys import load_event_keys
from ipchain.node.keys.key_file import derive_public_key
from ipchain.node.keys.key_store import create_next_key, open_key
from tests.support.node.node_network import NETWORK, mark, open_network, until
from tests.support.node.printed_advice import advised

pytestmark = pytest.mark.slow

DAY = datetime.now(UTC).date()


async def started(stack, network, *offices):
    for office in offices:
        folder = network.folder / "keys" / office
        signer = open_signer(folder, network.consortium, office, None, test_keys=True)
        keys = load_event_keys(folder, network.consortium, office, signer, None, test_keys=True)
        await stack.enter_async_context(network.run_in_process(office, keys=keys))


async def files(network, *numbers):
    """EM enters one block for each number. Returns its height."""

    async def is_final():
        return network.running["EM"].office.find_refusal_reason(f"request-{number}") == ""

    async with network.client("EM") as em:
        for number in numbers:
            await em.hand_in(DAY, f"request-{number}", mark(number))
            await until(is_final)
    return network.running["EM"].office.height


def change_of(network, office, role):
    folder = network.folder / "keys" / office
    old = open_key(folder, NETWORK, office, role, None, test_keys=True)
    new = create_next_key(folder, NETWORK, office, role, None)
    change = RotateKey(office, role, derive_public_key(old), derive_public_key(new))
    return SignedKeyChange(change, *(sign_key_change(change, NETWORK, office, key) for key in (old, new)))


def rotate_on_ledger(network):
    folder = network.folder / "keys" / "EM"
    return key_changes.rotate_on_ledger(network.data("EM"), NETWORK, "EM", KeyRole.EVENT, folder, None, None, None)


@pytest.mark.sampled_in_ci(2)
@pytest.mark.asyncio
@pytest.mark.parametrize(("role", "named"), [(KeyRole.CONSENSUS, "3"), (KeyRole.EVENT, "LAST-BLOCK")])
async def test_a_renewal_before_a_block_of_the_old_key_is_named_and_can_be_moved(tmp_path, role, named):
    """AU is the hub, and endorses every entry."""
    with open_network(tmp_path, ["AU", "EM"], "hub", more="governance: {endorse: {register: 2}}") as network:
        async with AsyncExitStack() as stack:
            await started(stack, network, "AU", "EM")
            assert await files(network, 1, 2, 3) == 3
        network.consortium = renew_consortium(network.consortium, [change_of(network, "AU", role)], after=1)
        with pytest.raises(ComputerError, match=f"renew FILE --after {named}") as refused:
            await started(AsyncExitStack(), network, "EM")

        write_consortium(file := tmp_path / "consortium.yaml", network.consortium)
        assert main(advised(str(refused.value), "consortium renew", FILE=file, LAST_BLOCK=3)) == 0
        network.consortium = read_consortium(file)
        async with AsyncExitStack() as stack:
            await started(stack, network, "AU", "EM")
            assert await files(network, 4) == 4
        async with AsyncExitStack() as stack:
            await started(stack, network, "EM")


@pytest.mark.asyncio
async def test_a_change_of_a_key_that_the_ledger_has_replaced_is_not_ignored(tmp_path):
    with open_network(tmp_path, ["EM"], "hub") as network, chdir(tmp_path):
        async with AsyncExitStack() as stack:
            await started(stack, network, "EM")
            assert await asyncio.to_thread(rotate_on_ledger, network) is Exit.SUCCESS
        before, (_, entered) = network.consortium, key_changes.read_change(tmp_path / "EM-event-after-1.yaml")
        network.consortium = renew_consortium(before, [change_of(network, "EM", KeyRole.EVENT)], after=1)
        with pytest.raises(ComputerError, match="the consortium file lacks that change"):
            await started(AsyncExitStack(), network, "EM")

        network.consortium = renew_consortium(before, [entered], after=1)
        async with AsyncExitStack() as stack:
            await started(stack, network, "EM")
            assert await files(network, 1) == 2


@pytest.mark.asyncio
async def test_a_change_that_is_not_final_is_no_success_and_can_be_asked_about(tmp_path, monkeypatch):
    def enter():
        return asyncio.to_thread(key_changes.enter, tmp_path / "EM-event-pending.yaml", at_window=network.data("EM"))

    with open_network(tmp_path, ["AU", "EM"]) as network, chdir(tmp_path):
        async with AsyncExitStack() as stack:
            await started(stack, network, "EM")
            async with AsyncExitStack() as for_a_while:
                await started(for_a_while, network, "AU")
                await files(network, 1)
            monkeypatch.setattr(key_changes, "TIMEOUT_S", 0.1)
            assert await asyncio.to_thread(rotate_on_ledger, network) is Exit.NOT_TESTED
            monkeypatch.undo()

            await started(stack, network, "AU")
            assert await enter() is Exit.SUCCESS
            (change,) = tmp_path.glob("EM-event-after-*.yaml")
            change.unlink()
            assert (await enter(), change.exists()) == (Exit.SUCCESS, True)
