"""What colleagues remember of an office, and when an office that has started may speak."""

import asyncio

import pytest
from nodes_room import until
from wire_harness import INSTANCE, ME, PEER, THIRD, WireHarness
from wire_samples import SAMPLES

from ipchain.consensus.catalogue import MODELS
from ipchain.node import peer_recovery as recollection
from ipchain.node.peer_recovery import Restart, StoreRolledBack
from ipchain.node.wire.last_heard import Recall, Recalled, SignedHeader, counted, header_in

LIFE = INSTANCE + 5


def heard(wire, records, life=INSTANCE, by=PEER):
    """What ME remembers after it has heard a word of a peer that had so many records; None: in quarantine."""
    said = 0 if records is None else counted(records)
    wire.open(wire.frame(SAMPLES["prepare"], by=by, records=said, instance=life), by)
    return wire.opener.latest_of(by)


class Asking:
    """The peer's next life, with a store of so many records."""

    def __init__(self, wire, held, *, has_witness=True):
        self.asked = []
        self.told = []
        self.one = Restart(
            wire.consortium, PEER, LIFE, held, ask=self.asked.append, sure=lambda: self.told.append("sure"),
            unwitnessed=None if has_witness else self.told.append,
        )  # fmt: skip


def test_the_word_with_the_most_records_is_remembered_and_proves_itself():
    wire = WireHarness()
    assert wire.opener.latest_of(PEER) == b""
    for records in (3, 7, 5):
        shown = heard(wire, records)
    assert header_in(shown, wire.consortium, PEER) == SignedHeader(INSTANCE, counted(7))


def test_a_frame_that_was_refused_is_not_remembered():
    wire = WireHarness()
    forged = wire.frame(SAMPLES["prepare"], signer=wire.keys[THIRD], records=9)
    assert wire.reason(forged) is not None
    assert wire.opener.latest_of(PEER) == b""


@pytest.mark.parametrize("place", [0, 42, 60, -1])
def test_nobody_can_make_up_a_word_of_another(place):
    wire = WireHarness()
    shown = bytearray(heard(wire, 7))
    shown[place] ^= 1
    assert header_in(bytes(shown), wire.consortium, PEER) is None
    assert header_in(heard(wire, 7, by=THIRD), wire.consortium, PEER) is None


def test_a_word_that_rests_on_more_than_the_store_has_proves_that_it_was_set_back():
    wire = WireHarness()
    with pytest.raises(StoreRolledBack, match="7 records, and 6 are left"):
        Asking(wire, held=6).one.take(ME, Recalled(LIFE, heard(wire, 7)))
    Asking(wire, held=7).one.take(ME, Recalled(LIFE, heard(wire, 7)))


def test_what_this_life_has_said_itself_is_no_proof():
    wire = WireHarness()
    Asking(wire, held=6).one.take(ME, Recalled(LIFE, heard(wire, 7, life=LIFE)))


def test_an_office_speaks_at_once_when_everybody_has_answered():
    asking = Asking(WireHarness(), held=6)
    for peer in ("EM", "QM"):
        asking.one.take(peer, Recalled(LIFE, b""))
        assert not asking.told
    asking.one.take("US", Recalled(LIFE - 1, b""))
    asking.one.take("US", Recalled(LIFE, b"made up"))
    assert not asking.one.is_sure
    asking.one.take("US", Recalled(LIFE, b""))
    assert asking.told == ["sure"]


def test_an_answer_that_comes_late_still_counts():
    wire = WireHarness()
    asking = Asking(wire, held=6)
    asking.one._be_sure()
    with pytest.raises(StoreRolledBack):
        asking.one.take(ME, Recalled(LIFE, heard(wire, 7)))


def test_enough_answers_are_enough_after_a_while_and_fewer_never(monkeypatch):
    monkeypatch.setattr(recollection, "PATIENCE_S", 0.001)

    async def play(asking):
        async def is_asked_again():
            return asking.asked.count("US") > before + 3

        async def is_sure():
            return asking.one.is_sure

        running = asyncio.ensure_future(asking.one.run())
        for peer in ("EM", "QM"):
            before = asking.asked.count("US")
            await until(is_asked_again)
            assert not asking.told
            asking.one.take(peer, Recalled(LIFE, b""))
        await until(is_sure)
        asking.one.take("US", Recalled(LIFE, b""))
        await running
        assert asking.told == ["sure"]

    asyncio.run(play(Asking(WireHarness(), held=6)))


def test_without_a_witness_only_those_count_who_remember_an_earlier_life(monkeypatch):
    """Of four members of PBFT one may lie, so two of the other three have to confirm."""
    monkeypatch.setattr(recollection, "PATIENCE_S", 0.001)
    monkeypatch.setattr(recollection, "ASKS_AGAIN_AFTER_S", 0.001)

    async def play(asking, answers):
        async def is_asked_again():
            return asking.asked.count(THIRD) > before + 3

        running = asyncio.ensure_future(asking.one.run())
        for peer, shown in answers:
            asking.one.take(peer, Recalled(LIFE, shown))
            before = asking.asked.count(THIRD)
            await until(is_asked_again)
        running.cancel()
        return asking.told

    wire = WireHarness()
    of_before, of_now, in_quarantine = (
        heard(WireHarness(), 7),
        heard(WireHarness(), 7, life=LIFE),
        heard(WireHarness(), None),
    )
    assert asyncio.run(play(Asking(wire, 7, has_witness=False), [(ME, of_before), ("QM", of_before)])) == ["sure"]
    for useless in (b"", of_now, in_quarantine):
        answers = [(ME, of_before), ("QM", useless), ("QM", useless)]
        assert asyncio.run(play(Asking(wire, 7, has_witness=False), answers)) == ["QM"]
    with pytest.raises(StoreRolledBack):
        Asking(wire, 6, has_witness=False).one.take(ME, Recalled(LIFE, of_before))


def test_who_has_just_started_is_asked_at_once():
    asking = Asking(WireHarness(), held=6)
    asking.one.take("EM", Recall())
    asking.one.take("EM", Recalled(LIFE, b""))
    asking.one.take("EM", Recall())
    assert asking.asked == ["EM"]


@pytest.mark.parametrize(
    ("protocol", "members", "answers"),
    [("raft", 1, 0), ("raft", 2, 1), ("raft", 3, 1), ("raft", 5, 2), ("pbft", 1, 0), ("pbft", 4, 2), ("pbft", 7, 3)],
)
def test_how_many_answers_are_enough(protocol, members, answers):
    assert MODELS[protocol].restart_quorum(members) == answers
