"""Deployed offices gather the endorsements that their ledger's settings require."""

import asyncio
from contextlib import AsyncExitStack
from datetime import date

import pytest

from ipchain.foundation.names import DAY
from ipchain.governance.motions import Ballot, Motion, Upgrade
from ipchain.ledger.transaction import get_endorsements
from ipchain.node import endorsing
from ipchain.node.control_client import RequestRefused
from ipchain.node.host import Submitted
from ipchain.node.keys import open_signer
from ipchain.node.keys.event_keys import load_event_keys
from ipchain.office.confidential_request import confidential_request
from ipchain.office.state import as_endorsed
from tests.support.node.key_commands import rotate
from tests.support.node.node_network import mark, open_network, until

pytestmark = pytest.mark.slow

OFFICES = ("AU", "EM", "RU")
TODAY = date(2026, 3, 2)


def load_keys(network, office):
    folder = network.folder / "keys" / office
    signer = open_signer(folder, network.consortium, office, None, test_keys=True)
    return load_event_keys(folder, network.consortium, office, signer, None, test_keys=True)


async def signatures(network, client, reference, request, office="EM"):
    """Enter the request, and count the offices that signed its entry."""
    there = network.running[office].office

    async def is_final():
        return there.find_refusal_reason(reference) is not None

    assert (await client.hand_in(TODAY, reference, request)).is_in
    await until(is_final)
    assert there.find_refusal_reason(reference) == ""
    blocks = (there.decisions.decision(height)[0] for height in range(1, there.height + 1))
    (entry,) = (one.content for batch in blocks for one in batch.entries if one.content.reference == reference)
    return 1 + len(get_endorsements(entry))


@pytest.mark.asyncio
async def test_an_office_gathers_as_many_signatures_as_the_next_block_needs(tmp_path, monkeypatch):
    with open_network(tmp_path, OFFICES, more="governance: {endorse: {register: 2}}") as network:
        async with AsyncExitStack() as running:
            for office in ("AU", "EM"):
                await running.enter_async_context(network.run_in_process(office))
            au, em = [await running.enter_async_context(network.client(office)) for office in ("AU", "EM")]
            assert await signatures(network, em, "plain", mark(1)) == 2

            await signatures(network, em, "motion", Motion("three", Upgrade("endorse register 3"), DAY))
            await signatures(network, au, "au", Ballot("three", "yes"), "AU")
            await signatures(network, em, "em", Ballot("three", "yes"))
            secret = confidential_request(mark(2), ("AU",), "terms")
            monkeypatch.setattr(endorsing, "TIMEOUT_TICKS", 2)
            with pytest.raises(RequestRefused, match=r"no answer from.* RU"):
                await em.hand_in(TODAY, "secret", secret)
            monkeypatch.undo()

            await running.enter_async_context(network.run_in_process("RU"))
            assert await signatures(network, em, "secret", secret) == 3


@pytest.mark.asyncio
async def test_an_office_replaces_an_endorsement_that_a_rotation_has_outdated(tmp_path):
    with open_network(tmp_path, OFFICES, more="governance: {endorse: {register: 2}}") as network:
        async with AsyncExitStack() as running:
            for office in ("AU", "EM"):
                keys = load_keys(network, office)
                await running.enter_async_context(network.run_in_process(office, keys=keys))
            em = network.running["EM"]
            await signatures(network, await running.enter_async_context(network.client("EM")), "first", mark(1))
            request = as_endorsed(mark(2))
            signature = network.running["AU"].office.certifier.endorse("EM", "late", request.verb, request.payload)

            async def knows_rotation():
                return em.office.state.keys.get_rotated_event_key("AU")

            async def is_executed():
                return em.office.knows_reference("late") and em.office.find_refusal_reason("late") is not None

            assert (await asyncio.to_thread(rotate, network, "AU", "AU")).returncode == 0
            await until(knows_rotation)
            em.host.submit(
                Submitted(TODAY.toordinal(), "late", request.with_signature("AU", signature)), lambda _: None
            )
            await until(is_executed)

            assert em.office.find_refusal_reason("late") == ""
            assert em.office.state.outdated_sequences
