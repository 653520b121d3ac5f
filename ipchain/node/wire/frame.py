"""The frame: a fixed header, a payload and a signature. One publish may hold several frames.

Numbers are unsigned and big-endian. The signature covers product, purpose, network, protocol, epoch, kind, header and
the digest of the payload. The encoding includes lengths, so these cannot be confused.

The recipient is signed because some Raft replies do not name their request: a broker must not win an election by
delivering a vote to another candidate.

Not here: payloads (`kinds`), validation (`checks`).
"""

from collections.abc import Iterator
from struct import Struct as Layout
from typing import Final, NamedTuple

from ipchain.foundation.encoding import digest, digest_of, encode
from ipchain.identity.keys import SIGNATURE_BYTES
from ipchain.node.wire.limits import MAX_FRAME_BYTES
from ipchain.office.footprint import FRAME_BYTES, FRAME_HEADER

MAGIC: Final = b"ipch"
VERSION: Final = 1
PURPOSE: Final = "frame"
"""The signature's purpose: never that of a vote or a transaction."""

EVERYONE: Final = 0xFFFF
"""The recipient of a broadcast; no member has this index."""

_PAYLOAD_BYTES: Final = Layout(">I")
HEADER_BYTES: Final = FRAME_HEADER.size
MIN_FRAME_BYTES: Final = FRAME_BYTES + 1
MAX_PAYLOAD_BYTES: Final = MAX_FRAME_BYTES - FRAME_BYTES


class Header(NamedTuple):
    """The fields before the payload, in order. `sender` and `recipient` are indexes into the membership of `epoch`.

    `instance` grows with every start of the sender, `sequence` with every frame. `records` is the size of the sender's
    store (`last_heard.encode_record_count`); the message depends on no later record.
    """

    magic: bytes
    version: int
    kind: int
    kind_version: int
    network_tag: bytes
    epoch: int
    sender: int
    recipient: int
    instance: int
    sequence: int
    records: int
    payload_bytes: int


def pack(header: Header) -> bytes:
    """Encode a header. Raises struct.error for a number that does not fit its field."""
    return FRAME_HEADER.pack(*header)


def unpack(data: bytes) -> Header:
    """Decode the header at the front of at least HEADER_BYTES bytes. It never fails, and validates nothing."""
    return Header._make(FRAME_HEADER.unpack_from(data))


def network_tag(network: str) -> bytes:
    """Return 8 bytes that tell networks apart cheaply. Only the signature's domain binds a frame to its network."""
    return digest_of(("ipchain", "network tag", network))[:8]


def build_frame_statement(protocol: str, header: Header, packed: bytes, payload: bytes) -> bytes:
    """Build the bytes that the sender signs for `PURPOSE`; the signer puts product, purpose and network in front.

    `packed` are the header's own bytes. Epoch and kind stand in them already; they are named again so that the
    domain reads the same for every signature, whatever a later header looks like.
    """
    return build_statement_from_digest(protocol, header, packed, digest(payload))


def build_statement_from_digest(protocol: str, header: Header, packed: bytes, payload_digest: bytes) -> bytes:
    """Build the signed bytes from the payload's digest, where the payload itself is not available."""
    return encode((protocol, header.epoch, header.kind, packed, payload_digest))


def split_frames(publish: bytes) -> Iterator[bytes]:
    """Split a publish into frames.

    An invalid remainder is returned as the last piece, for the opener to reject. A publish above MOST_FRAME_BYTES is
    one piece.
    """
    start, end = 0, len(publish)
    if end > MAX_FRAME_BYTES:
        yield publish
        return
    while end - start >= MIN_FRAME_BYTES and publish.startswith(MAGIC, start):
        (payload_bytes,) = _PAYLOAD_BYTES.unpack_from(publish, start + HEADER_BYTES - _PAYLOAD_BYTES.size)
        frame_end = start + HEADER_BYTES + payload_bytes + SIGNATURE_BYTES
        if payload_bytes == 0 or frame_end > end:
            break
        yield publish[start:frame_end]
        start = frame_end
    if start < end or end == 0:
        yield publish[start:]
