"""Frames keep the key of the consortium file unless it may be stolen; votes do not."""

import pytest

from ipchain.identity.key_changes import RevokeKey, RotateKey, SignedKeyChange, sign_key_change
from ipchain.identity.key_history import build_initial_key_history
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.keys import Ed25519Signer, derive_simulated_seed
from ipchain.identity.office_signer import MembersVerifier, OfficeSigner, PublicKeys
from ipchain.identity.purposes import KeyRole
from ipchain.identity.secret import Secret
from ipchain.ledger.consensus_signer import UNSIGNED, ConsensusSigner, ConsensusVerifier, KeyRecordingVerifier
from ipchain.ledger.key_registry import KeyRegistry
from ipchain.node.wire.frame_keys import FrameSigner, FrameVerifier

NETWORK, EM = "room", "EM"
CONSENSUS, RECOVERY = KeyRole.CONSENSUS, KeyRole.RECOVERY


def secret(role=CONSENSUS, number=0):
    return Secret(derive_simulated_seed(number, f"{EM}/{role.value}"))


def key(role=CONSENSUS, number=0):
    return Ed25519Signer(EM, NETWORK, secret(role, number).expose()).public_key


class Place:
    """EM's signers and a peer's verifiers, over one ledger."""

    def __init__(self, *, holds_new=True, entered=b""):
        began = build_initial_key_history(NETWORK, {EM: PublicKeys(*(key(role) for role in KeyRole))})
        self.book = KeyRegistry(began, next_epoch=lambda height: height + 2)
        hand = OfficeSigner(EM, NETWORK, secret(), secret(KeyRole.EVENT))
        ring = KeyRing(hand)
        if holds_new:
            ring.add_key(key(number=1), Ed25519Signer(EM, NETWORK, secret(number=1).expose()))
        self.members = members = MembersVerifier(NETWORK, {EM: key()}, {EM: key(KeyRole.EVENT)})
        self.votes, self.counts = ConsensusSigner(EM, ring, self.book), ConsensusVerifier(members, self.book)
        self.speaks, self.believes = FrameSigner(EM, ring, self.book, entered), FrameVerifier(members, self.book)

    def enter(self, change, height, *by):
        signed = SignedKeyChange(
            change, **{f"by_{name}": sign_key_change(change, NETWORK, EM, one) for name, one in by}
        )
        history, reason = self.book.judge_change(signed, height)
        assert not reason
        self.book.apply_change(history, signed, height)
        self.book.height = height

    def rotate(self, height, by="old"):
        agreeing = secret() if by == "old" else secret(RECOVERY)
        self.enter(RotateKey(EM, CONSENSUS, key(), key(number=1)), height, (by, agreeing), ("new", secret(number=1)))

    def revoke(self, height):
        self.enter(RevokeKey(EM, CONSENSUS, key()), height, ("recovery", secret(RECOVERY)))


def under(number, purpose):
    return Ed25519Signer(EM, NETWORK, secret(number=number).expose()).sign(purpose, b"said")


def test_a_replaced_key_votes_up_to_the_end_of_its_epoch_and_sends_frames_after_it():
    place = Place()
    place.rotate(3)
    assert place.votes.sign("pbft", b"said") == under(0, "pbft")
    place.book.height = 4
    assert place.votes.sign("pbft", b"said") == under(1, "pbft")
    assert [place.counts.verify(EM, "pbft", b"said", under(one, "pbft")) for one in (0, 1)] == [False, True]
    assert [place.counts.about(4).verify(EM, "pbft", b"said", under(one, "pbft")) for one in (0, 1)] == [True, False]
    assert place.speaks.sign("frame", b"said") == under(0, "frame")
    assert all(place.believes.verify(EM, "frame", b"said", under(one, "frame")) for one in (0, 1))


@pytest.mark.parametrize("is_behind", [False, True], ids=["up to date", "has not read of its new key"])
def test_a_revoked_key_sends_no_frames_and_the_office_speaks_with_the_next_one(is_behind):
    place = Place()
    place.revoke(3)
    if not is_behind:
        place.rotate(4, by="recovery")
    place.book.height = 6
    assert place.speaks.sign("frame", b"said") == under(1, "frame")
    assert not place.believes.verify(EM, "frame", b"said", under(0, "frame"))
    assert place.believes.verify(EM, "frame", b"said", under(1, "frame")) != is_behind


def test_a_key_that_the_recovery_key_replaced_sends_no_frames_either():
    """Until its epoch ends it still votes, so its frames count too."""
    place = Place()
    place.rotate(3, by="recovery")
    assert [place.believes.verify(EM, "frame", b"said", under(one, "frame")) for one in (0, 1)] == [True, True]
    place.book.height = 4
    assert place.speaks.sign("frame", b"said") == under(1, "frame")
    assert [place.believes.verify(EM, "frame", b"said", under(one, "frame")) for one in (0, 1)] == [False, True]


def test_an_office_that_was_away_speaks_under_the_key_that_it_was_told_of():
    behind, others = Place(entered=key(number=1)), Place()
    others.rotate(3, by="recovery")
    others.book.height = 4
    said = behind.speaks.sign("frame", b"said")
    assert others.believes.verify(EM, "frame", b"said", said)
    half_way = Place(entered=key(number=1))
    half_way.rotate(3, by="recovery")
    assert half_way.speaks.sign("frame", b"said") == said, "on its own ledger the old key still votes"
    assert not KeyRecordingVerifier(behind.members, behind.book).verify(EM, "frame", b"said", said)
    assert KeyRecordingVerifier(behind.members, behind.book, key(number=1)).verify(EM, "frame", b"said", said)


def test_an_office_without_any_key_signs_nothing():
    place = Place(holds_new=False)
    place.revoke(3)
    place.book.height = 6
    assert place.votes.sign("pbft", b"said") == place.speaks.sign("frame", b"said") == UNSIGNED
    assert not place.counts.verify(EM, "pbft", b"said", UNSIGNED)
