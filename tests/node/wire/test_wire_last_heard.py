"""The proofs of what a peer last heard from an office."""

import pytest

from ipchain.node.wire.last_heard import SignedHeader, encode_record_count, verify_frame_proof
from tests.support.node.wire_harness import INSTANCE, PEER, THIRD, WireHarness
from tests.support.node.wire_samples import SAMPLES


def heard(wire, records, life=INSTANCE, by=PEER):
    """The proof that ME holds after a frame from a peer with this many records; None: it is not voting."""
    said = 0 if records is None else encode_record_count(records)
    wire.open(wire.frame(SAMPLES["prepare"], by=by, records=said, instance=life), by)
    return wire.opener.get_latest_proof(by)


def test_the_frame_with_the_most_records_is_kept_as_proof():
    wire = WireHarness()
    assert wire.opener.get_latest_proof(PEER) == b""
    for records in (3, 7, 5):
        shown = heard(wire, records)
    assert verify_frame_proof(shown, wire.consortium, PEER) == SignedHeader(INSTANCE, encode_record_count(7))


def test_a_frame_that_was_refused_is_not_remembered():
    wire = WireHarness()
    forged = wire.frame(SAMPLES["prepare"], signer=wire.keys[THIRD], records=9)
    assert wire.reason(forged) is not None
    assert wire.opener.get_latest_proof(PEER) == b""


@pytest.mark.parametrize("place", [0, 42, 60, -1])
def test_a_proof_cannot_be_forged(place):
    wire = WireHarness()
    shown = bytearray(heard(wire, 7))
    shown[place] ^= 1
    assert verify_frame_proof(bytes(shown), wire.consortium, PEER) is None
    assert verify_frame_proof(heard(wire, 7, by=THIRD), wire.consortium, PEER) is None
