"""A live run encrypts texts: only named offices read them, and recordings replay without containing them."""

from functools import partial

import pytest

from ipchain.foundation.trace import ContentsTried, StepDecided
from ipchain.identity.confidential import SealedContents
from ipchain.node.recording import SUFFIX
from ipchain.node.replay import replay
from ipchain.rights.records.confidential_action import find_confidential_contents
from ipchain.scenario.loader import load
from ipchain.simulator.live.in_process.event_loop import RunTimeLoop
from ipchain.simulator.live.in_process.world import InProcessWorld

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def played(tmp_path_factory):
    folder = tmp_path_factory.mktemp("lives")
    world = InProcessWorld(
        load("confidential-licence"), new_loop=partial(RunTimeLoop, skipping=True), recordings=folder
    )
    world.run()
    return world, folder


def test_only_the_named_offices_read_and_the_others_confirm(played):
    world, _ = played
    tried = [event for _, event in world.trace if isinstance(event, ContentsTried)]
    decided = {event.step: event.outcome for _, event in world.trace if isinstance(event, StepDecided)}

    assert len(tried) == 2 * 4
    assert {event.came_of_it == "read" for event in tried if event.office in event.readers} == {True}
    assert {event.came_of_it for event in tried if event.office not in event.readers} == {"not-named"}
    assert (decided["the-court-sees-the-terms"], decided["an-outsider-is-asked"]) == ("valid", "refused")


def test_the_ledger_has_a_sealed_key_for_each_reader(played):
    world, _ = played
    entries = [entry for block in world.get_ledgers()["DE"] for entry in block.batch.entries]
    contents = [letter.contents for entry in entries if (letter := find_confidential_contents(entry))]

    assert [type(one) for one in contents] == [SealedContents, SealedContents]
    assert [len(key) for one in contents for _, key in one.keys] == [80, 80, 80]


def test_recordings_hold_no_text_and_are_lived_again(played):
    _, folder = played
    lives = sorted(folder.glob(f"*{SUFFIX}"))
    raw = b"".join(path.read_bytes() for path in lives)

    assert b"Royalty" not in raw
    assert b"Lamp that follows the sun" in raw
    assert [replay(path).difference for path in lives] == [None] * 4
