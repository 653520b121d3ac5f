"""Proof of the latest frame received from a peer, which shows that peer whether its store was rolled back.

Every frame states the size of its sender's store, and the receiver keeps the frame with the highest size. A starting
process asks for it (`Recall`) and gets its own signature back (`Recalled`), so a peer cannot exaggerate.

A proof is the header, the digest of the payload and the signature: 147 bytes.

Not here: what follows from the answers (`ipchain.office.recovery.restart`).
"""

from typing import Final, NamedTuple

from msgspec import Struct

from ipchain.foundation.encoding import digest
from ipchain.foundation.names import OfficeId
from ipchain.identity.keys import SIGNATURE_BYTES
from ipchain.node.wire.frame import HEADER_BYTES, PURPOSE, build_statement_from_digest, unpack
from ipchain.node.wire.members import Consortium

DIGEST_BYTES: Final = 32
FRAME_PROOF_BYTES: Final = HEADER_BYTES + DIGEST_BYTES + SIGNATURE_BYTES


class Recall(Struct, frozen=True, array_like=True, tag=241):
    """Asks for the latest frame that the receiver has from the sender's office."""


class Recalled(Struct, frozen=True, array_like=True, tag=242):
    """The reply to a `Recall` of the process with the instance number `life`. `shown` is the frame proof, or empty."""

    life: int
    shown: bytes


class SignedHeader(NamedTuple):
    """The instance number and the `records` field of a frame that the office provably signed."""

    instance: int
    records: int


def encode_record_count(record_count: int) -> int:
    """Return the `records` field for a store of this size: one more, because 0 means that the sender is not voting.

    Such a frame depends on no record and must not replace one that does.
    """
    return record_count + 1


def build_frame_proof(frame: bytes) -> bytes:
    """Build the proof that this frame was signed."""
    return frame[:HEADER_BYTES] + digest(frame[HEADER_BYTES:-SIGNATURE_BYTES]) + frame[-SIGNATURE_BYTES:]


def verify_frame_proof(proof: bytes, consortium: Consortium, me: OfficeId) -> SignedHeader | None:
    """Verify a proof and return its header; None unless `me` signed it in the current epoch."""
    if len(proof) != FRAME_PROOF_BYTES:
        return None
    packed = proof[:HEADER_BYTES]
    payload_digest = proof[HEADER_BYTES:-SIGNATURE_BYTES]
    signature = proof[-SIGNATURE_BYTES:]
    header = unpack(packed)
    if header.epoch != consortium.epoch:
        return None
    signed_bytes = build_statement_from_digest(consortium.protocol, header, packed, payload_digest)
    if not consortium.current_members.verifier.verify(me, PURPOSE, signed_bytes, signature):
        return None
    return SignedHeader(header.instance, header.records)
