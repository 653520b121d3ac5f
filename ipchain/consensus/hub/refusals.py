"""Reason codes for rejected messages. Duplicate decisions are ignored without an event."""

from typing import Final

from ipchain.consensus.core import Effect, Message, Observe
from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import Rejected

UNKNOWN_KIND: Final = "unknown-kind"
"""Not a message for this office under this protocol."""
STRANGER: Final = "stranger"
"""The sender is not a member."""
MALFORMED: Final = "malformed"
"""A number is out of its range."""
NOT_THE_HUB: Final = "not-the-hub"
"""Only the hub may send or seal this message."""
BEYOND_LEDGER: Final = "beyond-ledger"
"""A member acknowledges a height that the hub has not decided."""
WRONG_DIGEST: Final = "wrong-digest"
"""The seal's digest is not that of the batch."""
BAD_SIGNATURE: Final = "bad-signature"
"""The seal is not signed by the hub."""
UNACCEPTABLE: Final = "unacceptable"
"""An entry does not decode or is not signed by its office."""
NOT_WANTED: Final = "not-wanted"
"""A decision too far ahead to be buffered; it will be requested later."""

ALL: Final = frozenset(
    {
        UNKNOWN_KIND,
        STRANGER,
        MALFORMED,
        NOT_THE_HUB,
        BEYOND_LEDGER,
        WRONG_DIGEST,
        BAD_SIGNATURE,
        UNACCEPTABLE,
        NOT_WANTED,
    }
)


def refused(me: OfficeId, sender: OfficeId, message: Message, reason: str) -> tuple[Effect]:
    """Record a rejected message in the trace."""
    return (Observe(Rejected(me, sender, type(message).__name__, reason)),)
