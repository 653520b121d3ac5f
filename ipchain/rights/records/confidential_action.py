"""The envelope for an action with confidential contents, and the binding of those contents to their entry.

The entry keeps the action's verb. Encrypted contents change no register; a fingerprint creates a deposit (`deposits`).
Encryption and commitments are in `ipchain.identity.confidential`.
"""

from typing import Final

from msgspec import Struct

from ipchain.errors import EncodingError
from ipchain.foundation.encoding import decode, encode
from ipchain.foundation.names import OfficeId
from ipchain.identity.confidential import DepositFingerprint, SealedContents
from ipchain.ledger.transaction import SignedTransaction


class ConfidentialAction(Struct, frozen=True, array_like=True, tag=82):
    """The canonical bytes of an action under its verb, and the contents that came with it."""

    verb: str
    action: bytes
    contents: SealedContents | DepositFingerprint


CONFIDENTIAL_PREFIX: Final = encode(ConfidentialAction("", b"", SealedContents(b"", (), b"")))[:2]
"""The first bytes of a `ConfidentialAction` payload. No plain action starts with them."""


class BoundContents(Struct, frozen=True):
    """The confidential contents of an entry, with the bytes that bind them to that entry."""

    binding: bytes
    contents: SealedContents | DepositFingerprint


def encode_binding(office: OfficeId, reference: str, verb: str, action: bytes) -> bytes:
    """Return the bytes that bind contents to their entry. An office uses each reference once."""
    return encode((office, reference, verb, action))


def decode_confidential_action(payload: bytes) -> ConfidentialAction | None:
    """Decode an action with contents; None for a plain action. Raises EncodingError."""
    return decode(payload, ConfidentialAction) if payload.startswith(CONFIDENTIAL_PREFIX) else None


def find_confidential_contents(entry: SignedTransaction) -> BoundContents | None:
    """Return the contents of an entry; None if it has none or is unreadable."""
    try:
        content = entry.content
        envelope = decode_confidential_action(content.payload)
    except EncodingError:
        return None
    if envelope is None:
        return None
    binding = encode_binding(content.office, content.reference, content.kind, envelope.action)
    return BoundContents(binding, envelope.contents)
