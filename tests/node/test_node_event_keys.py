"""Real offices change an event key while they run; a kill at any moment loses neither the key nor the entry."""

import asyncio
import json
from contextlib import contextmanager
from datetime import UTC, datetime

import pytest

from ipchain.identity.key_changes import RotateKey, SignedKeyChange, sign_key_change, to_key_act
from ipchain.identity.key_history import REASONS
from ipchain.identity.purposes import KeyRole
from ipchain.node.control_client import connect
from ipchain.node.keys.changes import format_change_file, read_change
from ipchain.node.keys.event_keys import create_event_key
from ipchain.node.keys.key_file import derive_public_key
from ipchain.node.keys.key_store import open_key
from ipchain.node.status_page import _KEYLESS, describe_health_problem
from ipchain.office.confidential_request import confidential_request
from ipchain.office.queries import ContentsQuery
from tests.support.node.key_commands import files, rotate, typed
from tests.support.node.node_network import NETWORK, PATIENCE_S, mark, open_network, until
from tests.support.wording.sentences import mentions

pytestmark = pytest.mark.slow

EVENT = KeyRole.EVENT
OFFICES = ("AU", "EM", "RU")
TEST = "--test-keys"


@contextmanager
def start_offices(folder, offices):
    with open_network(folder, offices, "{protocol: raft, block_interval: 100 ms}") as network:
        for office in offices:
            network.start(office, "--record", folder / "lives")
        yield network


@pytest.fixture
def alone(tmp_path):
    with start_offices(tmp_path, ("EM",)) as network:
        yield network


@pytest.fixture
def pair(tmp_path):
    with start_offices(tmp_path, ("AU", "EM")) as network:
        yield network


@pytest.fixture
def trio(tmp_path):
    with start_offices(tmp_path, OFFICES) as network:
        yield network


def test_a_running_office_takes_its_new_key_into_use_by_itself_also_after_a_kill(pair):
    first = json.loads((pair.folder / "keys/EM/event.key.json").read_bytes())["public_key"]
    files(pair, 1)
    said = rotate(pair)
    assert said.returncode == 0, said.stderr
    assert f"{first[:12]}… of EM counts" in said.stdout
    (later,) = (pair.folder / "keys/EM").glob("event.since-*.json")
    new = json.loads(later.read_bytes())["public_key"]
    files(pair, 2)

    pair.kill("EM")
    pair.start("EM")
    files(pair, 3)
    for office in pair.offices:
        asyncio.run(until(lambda office=office: is_key(pair, office, new)))

    said = rotate(pair)
    assert said.returncode == 0, said.stderr
    files(pair, 4)

    for office in pair.offices:
        pair.kill(office)
    assert typed(pair, "replay", "lives").returncode == 0

    # The network stands still: the consortium file takes in what the ledger has, and the office goes on.
    for change in sorted(pair.folder.glob("EM-event-after-*.yaml"), key=lambda path: int(path.stem.split("-")[-1])):
        said = typed(pair, "consortium", "renew", "consortium.yaml", change, "--after", change.stem.split("-")[-1])
        assert said.returncode == 0, said.stderr
    for office in pair.offices:
        pair.start(office)
    files(pair, 5)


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


def test_the_recovery_key_ends_a_stolen_key_at_any_running_office(trio):
    """The office itself is down; it finds its new key when it starts again."""
    files(trio, 1)
    trio.kill("EM")
    said = rotate(trio, "EM", "AU", "--recovery", trio.folder / "keys/EM")
    assert said.returncode == 0, said.stderr
    assert "next start" in said.stdout
    trio.start("EM")
    files(trio, 2)


def test_what_cannot_be_changed_there_is_told(alone):
    files(alone, 1)
    said = rotate(alone, role="consensus")
    assert said.returncode == 2
    assert mentions(said.stderr, "raft", "consensus keys")
    assert rotate(alone, "EM", "nowhere").returncode == 4


def test_two_thirds_of_the_others_end_a_key_whose_office_has_lost_everything(trio):
    files(trio, 1)
    trio.kill("EM")
    consortium = ("--consortium", trio.folder / "consortium.yaml")
    said = typed(trio, "node", "revoke", "EM", "event", *consortium, "--at-window", trio.data("AU"))
    assert "ipchain node enter EM-event-change.yaml --at-window" in said.stdout, said.stderr
    early = typed(trio, "node", "enter", "EM-event-change.yaml", "--at-window", trio.data("AU"))
    assert (early.returncode, REASONS["not-authorised"] in early.stderr) == (2, True)

    path = trio.folder / "EM-event-change.yaml"
    network, signed = read_change(path)
    others = {
        one: sign_key_change(
            signed.change, NETWORK, one, open_key(trio.folder / "keys" / one, NETWORK, one, EVENT, None, test_keys=True)
        )
        for one in ("AU", "RU")
    }
    path.write_text(format_change_file(network, SignedKeyChange(signed.change, by_others=others)))
    said = typed(trio, "node", "enter", path, "--at-window", trio.data("RU"))
    assert "of EM counts" in said.stdout, said.stderr


def test_an_office_without_an_event_key_says_that_it_is_not_well(alone):
    files(alone, 1)
    consortium, medium = ("--consortium", alone.folder / "consortium.yaml"), ("--recovery", alone.folder / "keys/EM")
    said = typed(alone, "node", "revoke", "EM", "event", *consortium, *medium, "--at-window", alone.data("EM"), TEST)
    assert "of EM counts" in said.stdout, said.stderr

    async def ails():
        async with connect(alone.data("EM"), patience_s=PATIENCE_S) as office:
            return describe_health_problem(await office.standing())

    assert _KEYLESS[EVENT.value] in asyncio.run(ails())
    said = rotate(alone, "EM", "EM", *medium)
    assert mentions(said.stdout, "EM", "ended", "new", "after block"), said.stderr
    files(alone, 2)
    assert "key" not in asyncio.run(ails())


def test_a_new_recovery_key_ends_what_the_old_one_cannot(alone):
    files(alone, 1)
    medium = alone.folder / "keys/EM"
    said = rotate(alone, "EM", "EM", role="recovery")
    assert "new recovery key" in said.stdout, said.stderr
    files(alone, 2)
    said = rotate(alone, "EM", "EM", "--recovery", medium)
    assert said.returncode == 0, said.stderr
    for former in medium.glob("recovery.since-*.json"):
        former.unlink()
    assert "is not here" in rotate(alone, "EM", "EM", "--recovery", medium).stderr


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
