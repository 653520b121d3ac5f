"""Golden frames pin the bytes of every kind, and show that independent code can read them."""

import hashlib
import struct
from itertools import combinations

import msgpack
import pytest
from hypothesis import given, settings
from nacl.signing import VerifyKey

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.raft.messages import MESSAGE_KINDS
from ipchain.foundation.encoding import encode
from ipchain.node.wire import prescan
from ipchain.node.wire.fields import FIELDS
from ipchain.node.wire.inbox import Envelope
from ipchain.node.wire.kinds import KINDS, list_message_kinds
from ipchain.node.wire.node_messages import NODE_MESSAGES
from tests.support.consensus.message_unions import (
    AuthorityMessage,
    HotStuffMessage,
    HubMessage,
    PbftMessage,
    TendermintMessage,
)
from tests.support.node.wire_harness import (
    EPOCH,
    INSTANCE,
    KIND_OF,
    ME,
    NETWORK,
    OFFICES,
    PEER,
    PROTOCOL_OF,
    WireHarness,
    signers,
)
from tests.support.node.wire_samples import GOLDEN, RECORDS, SAMPLES, TO_ONE, golden_frame, golden_text, plain
from tests.support.node.wire_strategies import ANY_MESSAGE

HEADER = struct.Struct(">4s B B B 8s I H H Q Q Q I")


def test_every_kind_has_a_golden_frame_and_every_golden_file_a_sample():
    assert {type(message) for message in SAMPLES.values()} == {kind.message for kind in KINDS} == set(FIELDS)
    assert {path.stem for path in GOLDEN.glob("*.txt")} == set(SAMPLES)


@pytest.mark.sampled(21)
@pytest.mark.parametrize("name", SAMPLES)
def test_sealing_a_sample_gives_the_golden_bytes(name):
    assert golden_text(name) == (GOLDEN / f"{name}.txt").read_text(encoding="ascii")


@pytest.mark.sampled(16)
@pytest.mark.parametrize("name", SAMPLES)
def test_opening_a_golden_frame_gives_the_sample(name):
    message = SAMPLES[name]
    kind = KIND_OF[type(message)]
    frame = golden_frame(name)
    wire = WireHarness(PROTOCOL_OF[type(message)])

    assert wire.open(frame) == Envelope(
        PEER, name not in TO_ONE, kind.name, kind.traffic, message, INSTANCE, 1, len(frame)
    )


@pytest.mark.sampled(16)
@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("name", SAMPLES)
def test_a_golden_frame_is_read_without_a_line_of_ours(name):
    """struct, the msgpack package, SHA-256 and libsodium are enough: docs/reference/wire.md describes the frame."""
    message = SAMPLES[name]
    frame = golden_frame(name)
    front, (records, length) = HEADER.unpack_from(frame)[:10], HEADER.unpack_from(frame)[10:]
    magic, version, kind, kind_version, tag, epoch, sender, to, instance, sequence = front
    payload = frame[HEADER.size : HEADER.size + length]

    assert (magic, version, kind_version, epoch, instance, sequence) == (b"ipch", 1, 1, EPOCH, INSTANCE, 1)
    assert records == RECORDS
    assert tag == hashlib.sha256(msgpack.packb(["ipchain", "network tag", NETWORK])).digest()[:8]
    assert OFFICES[sender] == PEER
    assert to == (0xFFFF if name not in TO_ONE else OFFICES.index(ME))
    assert msgpack.unpackb(payload) == plain(message)
    assert kind == plain(message)[0] % 256
    domain = msgpack.packb(["ipchain", 1, "frame", NETWORK])
    digest = hashlib.sha256(payload).digest()
    said = msgpack.packb([PROTOCOL_OF[type(message)], epoch, kind, frame[: HEADER.size], digest])
    VerifyKey(signers()[PEER].public_key).verify(domain + said, frame[HEADER.size + length :])


def test_a_changed_field_order_would_not_go_unnoticed():
    """Planted: a struct whose fields stand in another order has other bytes than its golden file."""
    message = SAMPLES["heartbeat"]
    swapped = type(message)(message.term, message.commit, message.beat, message.expected)
    wire = WireHarness("raft")

    def payload(frame):
        return frame[HEADER.size : -64]

    assert payload(wire.sealer().seal(message)) == payload(golden_frame("heartbeat"))
    assert payload(wire.sealer().seal(swapped)) != payload(golden_frame("heartbeat"))


@pytest.mark.slow
@settings(max_examples=50, deadline=None)
@given(ANY_MESSAGE)
def test_any_message_is_plain_messagepack_and_comes_back_equal(message):
    payload = encode(message)
    wire = WireHarness(PROTOCOL_OF[type(message)])
    wire.opener.current_view = 2**53
    answer = wire.open(wire.sealer().seal(message))

    assert msgpack.unpackb(payload) == plain(message)
    assert msgpack.packb(plain(message)) == payload
    assert isinstance(answer, Envelope), answer
    assert answer.message == message
    assert prescan.count_payload_values(payload) == count(plain(message))


def count(value):
    return 1 + sum(map(count, value)) if isinstance(value, list) else 1


def test_no_two_rows_share_a_number_and_a_version():
    assert len({(kind.code, kind.version) for kind in KINDS}) == len({kind.name for kind in KINDS}) == len(KINDS)


def test_a_protocol_speaks_its_own_kinds_and_those_of_every_office():
    spoken = [{kind.name for kind in list_message_kinds(protocol)} for protocol in MODELS]
    every = {"relay", "recall", "recalled", "record-wanted", "record-given", "gone", "start-hints", "peer-report"}
    every |= {"endorsement-wanted", "endorsement-given", "version-report", "notes", "evidence"}
    every |= {"relay-probe", "relay-wanted"}

    assert all(one & other == every for one, other in combinations(spoken, 2))
    assert set().union(*spoken) == {kind.name for kind in KINDS}


HANDLED = {
    "raft": MESSAGE_KINDS,
    "pbft": PbftMessage.__args__,
    "hub": HubMessage.__args__,
    "hotstuff": HotStuffMessage.__args__,
    "tendermint": TendermintMessage.__args__,
    "authority": AuthorityMessage.__args__,
}


@pytest.mark.parametrize("protocol", MODELS)
def test_every_message_a_core_handles_is_a_kind(protocol):
    """The protocol's own list of messages and ours are the same list."""
    messages = {kind.message for kind in KINDS if kind.protocol == protocol}
    assert messages.difference(NODE_MESSAGES) == set(HANDLED[protocol])
