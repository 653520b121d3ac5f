"""Reason codes for rejected messages and values. Late and duplicate messages are ignored without an event."""

from typing import Final

UNKNOWN_KIND: Final = "unknown-kind"
"""Not a message of this protocol."""
STRANGER: Final = "stranger"
"""The sender is not a member."""
MALFORMED: Final = "malformed"
"""A number is out of its range, or a digest not 32 bytes long."""
NOT_PROPOSER: Final = "not-proposer"
"""Only the proposer of the round may send this."""
HEIGHT_AHEAD: Final = "height-ahead"
"""The height has not started here, and the message cannot be buffered."""
ROUND_AHEAD: Final = "round-ahead"
"""The round is so far ahead that only its number is stored."""
BAD_SIGNATURE: Final = "bad-signature"
"""The signature is not the sender's over this statement."""
BAD_CERTIFICATE: Final = "bad-certificate"
"""A certificate has too little power, a duplicate signer or an invalid signature, or does not match its message."""
WRONG_DIGEST: Final = "wrong-digest"
"""The digest is not that of the body."""
WRONG_PROPOSER: Final = "wrong-proposer"
"""A fresh value names another proposer than the one that sends it."""
WRONG_TIME: Final = "wrong-time"
"""The value's timestamp is too old, in the future, or not after the previous block's."""
WRONG_SIZE: Final = "wrong-size"
"""The value has no entries, or more than the limit."""
UNACCEPTABLE: Final = "unacceptable"
"""An entry does not decode or is not signed by its office."""
NOT_WANTED: Final = "not-wanted"
"""A body or a decision that this validator does not need now."""

ALL: Final[frozenset[str]] = frozenset(
    {
        UNKNOWN_KIND,
        STRANGER,
        MALFORMED,
        NOT_PROPOSER,
        HEIGHT_AHEAD,
        ROUND_AHEAD,
        BAD_SIGNATURE,
        BAD_CERTIFICATE,
        WRONG_DIGEST,
        WRONG_PROPOSER,
        WRONG_TIME,
        WRONG_SIZE,
        UNACCEPTABLE,
        NOT_WANTED,
    }
)
