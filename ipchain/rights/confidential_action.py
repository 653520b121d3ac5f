"""An action with confidential contents enclosed: how an entry carries them, and to what they are bound.

The verb of the entry stays that of the action, so whoever reads the registers need not know that there is more. The
contents change nothing on a register: they are evidence of what was agreed, for those who may read it.

Not here: what contents are, and how they are read (`ipchain.identity.confidential`).
"""

from typing import Final

from msgspec import Struct

from ipchain.encoding import decode, encode
from ipchain.errors import EncodingError
from ipchain.identity.confidential import Contents
from ipchain.ledger.transaction import SignedTransaction
from ipchain.names import OfficeId


class ConfidentialAction(Struct, frozen=True, array_like=True, tag=82):
    """The canonical bytes of an action under its verb, and the contents that came with it."""

    verb: str
    action: bytes
    contents: Contents


CONFIDENTIAL_PREFIX: Final = encode(ConfidentialAction("", b"", Contents(b"", (), b"")))[:2]
"""How the canonical bytes of such a payload begin, and no action's do."""


class BoundContents(Struct, frozen=True):
    """Contents of an entry, and what they are bound to."""

    about: bytes
    contents: Contents


def about(office: OfficeId, reference: str, verb: str, action: bytes) -> bytes:
    """To what contents are bound. An office uses a reference once."""
    return encode((office, reference, verb, action))


def confidential_action_in(payload: bytes) -> ConfidentialAction | None:
    """The action and its contents; None where an action came alone. Raises EncodingError."""
    return decode(payload, ConfidentialAction) if payload.startswith(CONFIDENTIAL_PREFIX) else None


def confidential_contents_of(entry: SignedTransaction) -> BoundContents | None:
    """The contents that an entry carries; None where it has none, or says nothing."""
    try:
        content = entry.content
        enclosing = confidential_action_in(content.payload)
    except EncodingError:
        return None
    if enclosing is None:
        return None
    return BoundContents(about(content.office, content.reference, content.kind, enclosing.action), enclosing.contents)
