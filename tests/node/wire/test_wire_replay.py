"""Replay across every dimension that a frame names, for every kind of message.

What was said once, by one process, to somebody, in one place of one network, must not count anywhere else.
Each dimension is tried twice: with the bytes as they were, and with the header or payload altered to fit.
"""

import msgpack
import msgspec
import pytest

from ipchain.consensus.catalogue import MODELS
from ipchain.identity.keys import Ed25519Verifier
from ipchain.node.wire.frame import HEADER_BYTES, PURPOSE, Header, build_frame_statement, network_tag, pack, unpack
from ipchain.node.wire.inbox import Envelope
from ipchain.node.wire.kinds import KINDS
from ipchain.node.wire.members import Consortium, EpochMembers
from ipchain.node.wire.opener import FrameOpener
from ipchain.node.wire.reasons import Reason
from tests.support.node.wire_harness import (
    EPOCH,
    INSTANCE,
    KIND_OF,
    LIAR,
    ME,
    NETWORK,
    OFFICES,
    PEER,
    PROTOCOL_OF,
    THIRD,
    WireHarness,
    epoch_members,
    signers,
)
from tests.support.node.wire_samples import SAMPLES, plain

BY_KIND = {kind.name: next(m for m in SAMPLES.values() if type(m) is kind.message) for kind in KINDS}
EVERY_KIND = pytest.mark.parametrize("name", BY_KIND)


def altered(frame, **header):
    """The same payload and signature under a header that says something else."""
    return pack(unpack(frame)._replace(**header)) + frame[HEADER_BYTES:]


@pytest.fixture
def heard(name):
    """A harness for the kind's protocol, the message, and a frame that was accepted once."""
    message = BY_KIND[name]
    wire = WireHarness(PROTOCOL_OF[type(message)])
    frame = wire.frame(message)
    assert isinstance(wire.open(frame), Envelope)
    return wire, message, frame


@pytest.mark.sampled(8)
@pytest.mark.sampled_in_ci(7)
@EVERY_KIND
def test_across_networks(heard):
    """The same offices with the same keys run two networks."""
    wire, _, frame = heard
    other = WireHarness(wire.protocol, network="lagoon")

    assert other.reason(frame) is Reason.NETWORK
    assert other.reason(altered(frame, network_tag=network_tag("lagoon"))) is Reason.SIGNATURE


@pytest.mark.sampled(21)
@pytest.mark.sampled_in_ci(7)
@EVERY_KIND
def test_across_protocols(heard):
    """A consortium that once ran one protocol and now runs another, under the same name and keys."""
    wire, message, frame = heard
    for protocol in MODELS:
        if protocol != wire.protocol:
            other = WireHarness(protocol)
            expected = Reason.SIGNATURE if KIND_OF[type(message)].protocol is None else Reason.KIND
            assert other.reason(frame) is expected


@pytest.mark.sampled(21)
@pytest.mark.sampled_in_ci(7)
@EVERY_KIND
def test_across_epochs(heard):
    wire, _, frame = heard
    past = wire.epoch_members
    wire.opener.switch_epoch(
        Consortium(NETWORK, wire.protocol, EPOCH + 1, {EPOCH: past, EPOCH + 1: epoch_members(wire.keys)})
    )
    fresh = FrameOpener(wire.opener._receiver.consortium, ME, INSTANCE)

    assert wire.reason(frame) is Reason.DUPLICATE
    assert fresh.open(PEER, frame, 0).reason is Reason.EPOCH
    assert fresh.open(PEER, altered(frame, epoch=EPOCH + 1, sequence=99), 0).reason is Reason.SIGNATURE


@pytest.mark.sampled(16)
@pytest.mark.sampled_in_ci(5)
@EVERY_KIND
@pytest.mark.parametrize("change", ["view", "height"])
def test_across_views_and_heights(heard, change):
    """No number of a message can be altered under its signature, and the message itself counts once.

    Kinds without a view or height are altered in whatever they hold.
    """
    wire, message, frame = heard
    names = ("view", "term") if change == "view" else ("sequence", "last_index", "match", "commit", "hint_index", "low")
    later = next((place for place, name in enumerate(message.__struct_fields__, 1) if name in names), None)
    fields = plain(message)
    if later is not None:
        fields[later] += 1
        payload = msgpack.packb(fields)
    else:
        payload = frame[HEADER_BYTES:-65] + bytes([frame[-65] ^ 1])
    moved = altered(frame, sequence=99, payload_bytes=len(payload))[:HEADER_BYTES] + payload + frame[-64:]

    assert wire.reason(frame) is Reason.DUPLICATE
    assert wire.reason(moved) is Reason.SIGNATURE


@pytest.mark.sampled(12)
@pytest.mark.sampled_in_ci(5)
@EVERY_KIND
def test_across_directions(heard):
    """A frame for one office is rejected by another, by its sender, and under another topic.

    Raft votes do not name the candidate: delivered to two, one vote would elect two leaders.
    """
    wire, message, _ = heard
    answer = wire.frame(message, recipient=OFFICES.index(THIRD))
    seats = {office: seat for seat, office in enumerate(OFFICES)}
    third = FrameOpener(wire.consortium, THIRD, INSTANCE)
    back = FrameOpener(wire.consortium, PEER, INSTANCE)

    assert isinstance(third.open(PEER, answer, 0), Envelope)
    assert wire.reason(answer) is Reason.RECIPIENT
    assert wire.reason(altered(answer, recipient=seats[ME])) is Reason.SIGNATURE
    assert wire.reason(altered(answer, recipient=0xFFFF)) is Reason.SIGNATURE
    assert back.open(PEER, wire.frame(message), 0).reason is Reason.OWN_FRAME
    assert wire.reason(altered(answer, recipient=0xFFFF, sender=seats[LIAR]), LIAR) is Reason.SIGNATURE
    assert wire.reason(wire.frame(message), LIAR) is Reason.TOPIC


@pytest.mark.sampled(8)
@pytest.mark.sampled_in_ci(5)
@EVERY_KIND
def test_across_sessions(heard):
    """After the peer restarts, frames of its earlier instance are rejected, even those never seen."""
    wire, message, frame = heard
    unheard = wire.frame(message)
    assert isinstance(wire.open(wire.frame(message, instance=INSTANCE + 1, sequence=1)), Envelope)

    assert wire.reason(frame) is Reason.OLD_SESSION
    assert wire.reason(unheard) is Reason.OLD_SESSION
    assert wire.reason(altered(unheard, instance=INSTANCE + 1, sequence=2)) is Reason.SIGNATURE
    assert wire.reason(altered(unheard, instance=INSTANCE + 2)) is Reason.SIGNATURE
    assert isinstance(wire.open(wire.frame(message, instance=INSTANCE + 1)), Envelope)


@pytest.mark.sampled(21)
@pytest.mark.sampled_in_ci(7)
@EVERY_KIND
def test_of_a_revoked_key(heard):
    """From the epoch on in which an office has another key, the old one says nothing new and nothing old."""
    wire, message, frame = heard
    renewed = signers(seed=2)
    now = {office: (renewed if office == PEER else wire.keys)[office] for office in OFFICES}
    later = Consortium(NETWORK, wire.protocol, EPOCH + 1, {EPOCH: wire.epoch_members, EPOCH + 1: epoch_members(now)})
    opener = FrameOpener(later, ME, INSTANCE)
    stolen = wire.frame(message, epoch=EPOCH + 1)

    assert opener.open(PEER, stolen, 0).reason is Reason.SIGNATURE
    assert opener.open(PEER, frame, 0).reason is Reason.EPOCH
    fresh = wire.frame(message, epoch=EPOCH + 1, signer=renewed[PEER])
    assert isinstance(opener.open(PEER, fresh, 0), Envelope)


@pytest.mark.sampled(73)
@pytest.mark.sampled_in_ci(5)
@EVERY_KIND
def test_across_kinds(heard):
    """A payload says its kind itself, and the header's kind is signed: neither can stand for another."""
    wire, message, frame = heard
    mine = KIND_OF[type(message)]
    for kind in KINDS:
        if kind.code == mine.code or kind.protocol not in {None, wire.protocol}:
            continue
        assert wire.reason(altered(frame, kind=kind.code, sequence=9_000 + kind.code)) is Reason.SIGNATURE
        assert wire.reason(wire.frame(message, kind=kind)) is Reason.SHAPE, "not even its own signer can"


@pytest.mark.sampled(8)
@pytest.mark.sampled_in_ci(7)
@EVERY_KIND
def test_across_purposes(heard):
    """A frame's signature is none of a vote or a transaction over the same bytes."""
    wire, _, frame = heard
    said = build_frame_statement(wire.protocol, unpack(frame), frame[:HEADER_BYTES], frame[HEADER_BYTES:-64])
    verifier = wire.epoch_members.verifier

    assert verifier.verify(PEER, PURPOSE, said, frame[-64:])
    for purpose in ("pbft", "transaction", "certificate", ""):
        assert not verifier.verify(PEER, purpose, said, frame[-64:])


def test_the_table_is_as_large_as_it_should_be():
    """Nine dimensions and more for each kind; views and heights apart."""
    assert len(BY_KIND) == len(KINDS) >= 20
    assert 8 * len(BY_KIND) >= 160


def test_a_header_field_that_the_signature_did_not_cover_would_show_here():
    """Planted: leave any one field of the header out of what is signed, and altering it goes unnoticed."""
    wire = WireHarness()
    frame = wire.frame(SAMPLES["prepare"])
    header = unpack(frame)
    others = {
        "magic": b"ipcx", "version": 2, "kind": 42, "kind_version": 2, "network_tag": bytes(8), "epoch": 0,
        "sender": 1, "recipient": 3, "instance": 1, "sequence": 2, "records": 1, "payload_bytes": 1,
    }  # fmt: skip
    assert tuple(others) == Header._fields
    for field, value in others.items():
        assert value != getattr(header, field)
        changed = header._replace(**{field: value})
        said = build_frame_statement("pbft", changed, pack(changed), frame[HEADER_BYTES:-64])
        assert not wire.epoch_members.verifier.verify(PEER, PURPOSE, said, frame[-64:]), field


def test_an_altered_signature_of_the_same_strength_is_refused():
    """RFC 8032: S below the order of the group, no points of small order; libsodium refuses the rest."""
    wire = WireHarness()
    frame = wire.frame(SAMPLES["prepare"])
    order = 2**252 + 27742317777372353535851937790883648493
    stretched = int.from_bytes(frame[-32:], "little") + order
    malleable = frame[:-32] + stretched.to_bytes(32, "little")
    assert wire.reason(malleable) is Reason.SIGNATURE

    small = (bytes(32), b"\x01" + bytes(31), b"\xec" + b"\xff" * 30 + b"\x7f")
    for point in small:
        keys = {office: signer.public_key for office, signer in wire.keys.items()} | {PEER: point}
        weak = EpochMembers(wire.epoch_members.membership, Ed25519Verifier(NETWORK, keys))
        for forged in (bytes(64), point + bytes(32), b"\x01" + bytes(63)):
            opener = FrameOpener(Consortium(NETWORK, "pbft", EPOCH, {EPOCH: weak}), ME, INSTANCE)
            assert opener.open(PEER, frame[:-64] + forged, 0).reason is Reason.SIGNATURE


def test_a_message_altered_by_replacing_a_field_is_another_message():
    """The alterations above are real: the payload differs."""
    vote = SAMPLES["prepare"]

    assert msgpack.packb(plain(msgspec.structs.replace(vote, view=vote.view + 1))) != msgpack.packb(plain(vote))
