"""The hash time lock moves a title in four entries, and has the holes that theory names."""

import pytest
from msgspec.structs import replace

from ipchain.foundation.encoding import digest
from ipchain.foundation.trace import PacketSettled, PacketTaken
from ipchain.interop.packets import LockTitle, OpenLock
from ipchain.rights.actions import Freeze
from tests.support.interop.linked_ledgers import (
    E1,
    E2,
    EXPIRES_US,
    W1,
    W2,
    broken,
    carry,
    cross,
    extension,
    filing,
    move,
    pair,
    sale,
)

SECRET = b"known to the owner alone"
LOCKED_MOVE = replace(move(), hashlock=digest(SECRET))


def locked():
    west, east = pair(hash_lock=True)
    assert west.do(W1, LOCKED_MOVE) == "committed"
    packet = west.view().items[0]
    assert east.do(E1, LockTitle("bridge", packet)) == "committed"
    return west, east, packet


def titles(*ledgers):
    return tuple(right and right.title for right in (ledger.right() for ledger in ledgers))


def test_lock_and_open_on_both_ledgers_move_the_title():
    west, east, packet = locked()
    assert titles(west, east) == ("moving", None)

    assert (
        east.do(E2, OpenLock("bridge", packet, SECRET))
        == west.do(W2, OpenLock("bridge", packet, SECRET))
        == "committed"
    )
    assert titles(west, east) == ("elsewhere", "here")
    assert east.last(PacketTaken).packet == west.last(PacketSettled).packet
    assert east.do(E1, OpenLock("bridge", packet, SECRET)) == east.do(E1, LockTitle("bridge", packet)) == "taken-before"
    assert broken(west) == broken(east) == []


def test_only_the_secret_opens_a_lock_in_time():
    west, east, packet = locked()

    for ledger, office in ((west, W1), (east, E1)):
        assert ledger.do(office, OpenLock("bridge", packet, b"guess")) == "lock-holds"
        assert ledger.do(office, OpenLock("bridge", packet)) == "lock-holds"
        assert ledger.do(office, OpenLock("bridge", replace(packet, expires_at=0))) == "unknown-packet"


def test_when_the_receiver_stands_still_the_title_goes_back_by_the_clock():
    west, east, packet = locked()
    west.now = east.now = packet.expires_at

    assert (east.do(E1, OpenLock("bridge", packet, SECRET)), east.do(E1, OpenLock("bridge", packet))) == (
        "too-late",
        "lock-holds",
    )
    assert west.do(W1, OpenLock("bridge", packet)) == "lock-holds"
    west.now += EXPIRES_US
    assert west.start().do(W1, OpenLock("bridge", packet)) == "committed"
    assert titles(west, east) == ("here", None)


def test_when_the_sender_stands_still_past_its_lock_there_are_two_titles():
    west, east, packet = locked()
    east.do(E1, OpenLock("bridge", packet, SECRET))
    west.now = packet.expires_at + EXPIRES_US

    assert (west.do(W1, OpenLock("bridge", packet, SECRET)), west.do(W1, OpenLock("bridge", packet))) == (
        "too-late",
        "committed",
    )
    assert west.do(W1, sale(assignee="bert")) == east.do(E1, sale(assignee="carl")) == "committed"


def test_an_order_between_lock_and_open_leaves_no_title_at_all():
    west, east = pair(hash_lock=True)
    cross(west, east, W1, extension())
    west.do(W1, LOCKED_MOVE)
    packet = west.view().items[-1]
    east.do(E1, LockTitle("bridge", packet))
    east.do(E1, Freeze("mark", "", "disputed"))

    assert [one.do(one.codes[0], OpenLock("bridge", packet, SECRET)) for one in (east, west)] == ["frozen", "committed"]
    assert titles(west, east) == ("elsewhere", "elsewhere")


def test_only_the_addressed_office_locks_and_only_what_its_law_would_take():
    west, east = pair(hash_lock=True)
    west.do(W1, LOCKED_MOVE)
    packet = west.view().items[0]
    east.do(E2, filing(owner="olga"))

    assert east.do(E2, LockTitle("bridge", packet)) == "not-designated"
    assert east.do(E1, LockTitle("bridge", packet)) == "right-exists"
    assert west.do(W1, LockTitle("bridge", packet)) == "other-link"


@pytest.mark.parametrize("hash_lock", [False, True])
def test_a_link_moves_titles_in_one_way_only(hash_lock):
    west, east = pair(hash_lock=hash_lock)
    own, other = (LOCKED_MOVE, move()) if hash_lock else (move(), LOCKED_MOVE)

    assert [west.do(W1, other), west.do(W1, own)] == ["other-mechanism", "committed"]
    if hash_lock:
        assert (carry(west, east), carry(east, west)) == ("other-mechanism", "unknown-packet")
    else:
        assert east.do(E1, LockTitle("bridge", replace(west.view().items[0], hashlock=b"x"))) == "other-mechanism"
    assert titles(west, east) == ("moving", None)
