"""Real offices change an event key while they run; a kill at any moment loses neither the key nor the entry."""

import asyncio
import json
from contextlib import contextmanager
from datetime import UTC, datetime

import pytest

from ipchain.identity.key_changes import RotateKey, SignedKeyChange, sign_key_change, to_key_act
from ipchain.identity.purposes import KeyRole
from ipchain.node.control_client import connect
from ipchain.node.keys.event_keys import create_event_key
from ipchain.node.keys.key_file import derive_public_key
from ipchain.node.keys.key_store import open_key
from ipchain.office.confidential_request import confidential_request
from ipchain.office.queries import ContentsQuery
from tests.support.node.key_commands import files, rotate
from tests.support.node.node_network import NETWORK, PATIENCE_S, mark, open_network, until

pytestmark = pytest.mark.slow

EVENT = KeyRole.EVENT
OFFICES = ("AU", "EM", "RU")


@contextmanager
def start_offices(folder, offices):
    with open_network(folder, offices, "{protocol: raft, block_interval: 100 ms}") as network:
        for office in offices:
            network.start(office)
        yield network


@pytest.fixture
def pair(tmp_path):
    with start_offices(tmp_path, ("AU", "EM")) as network:
        yield network


@pytest.fixture
def trio(tmp_path):
    with start_offices(tmp_path, OFFICES) as network:
        yield network


def test_a_change_that_was_taken_in_survives_the_death_of_its_office(trio):
    """No peer has received the change, and the new key has signed nothing yet."""
    files(trio, 1)
    for office in ("AU", "RU"):
        trio.kill(office)
    folder = trio.folder / "keys" / "EM"
    old = open_key(folder, NETWORK, "EM", KeyRole.EVENT, None, test_keys=True)
    new = create_event_key(folder, NETWORK, "EM", None)
    change = RotateKey("EM", KeyRole.EVENT, derive_public_key(old), derive_public_key(new))
    signed = SignedKeyChange(change, *(sign_key_change(change, NETWORK, "EM", key) for key in (old, new)))

    async def take_in():
        async with connect(trio.data("EM"), patience_s=PATIENCE_S) as office:
            await office.take_key(new)
            assert (await office.hand_in(datetime.now(UTC).date(), "change", to_key_act(signed))).is_in

    asyncio.run(take_in())
    trio.kill("EM")
    for office in OFFICES:
        trio.start(office)
    asyncio.run(until(lambda: is_key(trio, "AU", derive_public_key(new).hex())))
    files(trio, 2)


async def is_key(network, at, wanted, role=KeyRole.EVENT):
    async with connect(network.data(at), patience_s=PATIENCE_S) as office:
        return (await office.key_of("EM", role)).key.hex() == wanted


def test_texts_go_to_the_new_reading_key_and_older_ones_stay_readable(pair):
    def entered(number):
        """AU seals a text for EM, and EM reads it."""

        async def play():
            async with connect(pair.data("AU"), patience_s=PATIENCE_S) as office:
                text = confidential_request(mark(number), ("EM",), f"text {number}")
                assert (await office.hand_in(datetime.now(UTC).date(), f"request-{number}", text)).is_in

        asyncio.run(play())

    async def read(number):
        async with connect(pair.data("EM"), patience_s=PATIENCE_S) as office:
            said = await office.ask(ContentsQuery("AU", f"request-{number}"))
            return said.disclosed is not None and said.disclosed.opening.text == f"text {number}"

    entered(1)
    asyncio.run(until(lambda: read(1)))
    said = rotate(pair, role="reading")
    assert said.returncode == 0, said.stderr
    (later,) = (pair.folder / "keys/EM").glob("reading.since-*.json")
    new = json.loads(later.read_bytes())["public_key"]
    asyncio.run(until(lambda: is_key(pair, "AU", new, KeyRole.READING)))
    entered(2)
    asyncio.run(until(lambda: read(2)))
    pair.kill("EM")
    pair.start("EM")
    for number in (1, 2):
        asyncio.run(until(lambda number=number: read(number)))
