"""A reader shows a confidential text, and every other office finds out whether it is the one that was entered."""

import pytest
from msgspec.structs import replace

from ipchain.office.disclosure import check_disclosure, read_confidential
from ipchain.scenario.loader import load
from ipchain.simulator.virtual.world import SimulatedWorld


@pytest.fixture(scope="module")
def world():
    played = SimulatedWorld(load("confidential-licence"), keep_messages=False)
    played.run()
    return played


def asked(world, office, act, *words):
    return act(world.hosts[office].office, world.ciphers[office], *words)


def test_every_office_confirms_the_text_and_no_other(world):
    shown = asked(world, "GB", read_confidential, "EM", "licence")
    assert shown.opening.text.startswith("Royalty: 4 %")
    assert "Royalty" not in repr(shown)

    other = replace(shown, opening=replace(shown.opening, text=shown.opening.text.replace("4 %", "2 %")))
    for office in world.hosts:
        assert asked(world, office, check_disclosure, shown) == ""
        assert asked(world, office, check_disclosure, other) == "another-text"


def test_an_entry_that_is_not_on_the_ledger_proves_nothing(world):
    shown = asked(world, "GB", read_confidential, "EM", "licence")
    forged = replace(shown, entry=replace(shown.entry, body=shown.entry.body.replace(b"nordlys", b"another")))
    plain = next(
        entry
        for height in range(1, 9)
        for entry in world.hosts["GB"].office.decisions.decision(height)[0].entries
        if entry.content.reference == "file-mark"
    )

    assert asked(world, "DE", check_disclosure, forged) == "no-contents"
    assert asked(world, "DE", check_disclosure, replace(shown, entry=plain)) == "no-contents"


def test_who_may_not_read_has_nothing_to_show(world):
    assert asked(world, "DE", read_confidential, "EM", "licence") == "not-named"
    assert asked(world, "GB", read_confidential, "EM", "file-mark") == "no-contents"
    assert asked(world, "GB", read_confidential, "GB", "licence") == "no-contents"
