"""Reason codes for rejected messages. Late and duplicate messages are ignored without an event."""

from typing import Final

UNKNOWN_KIND: Final = "unknown-kind"
"""Not a message of this protocol."""
STRANGER: Final = "stranger"
"""The sender is not a member."""
MALFORMED: Final = "malformed"
"""A number is out of range, or a digest has the wrong length."""
OTHER_EPOCH: Final = "other-epoch"
"""The message belongs to another epoch."""
WRONG_DIGEST: Final = "wrong-digest"
"""The header's digest is not that of the batch, or the batch's proposer is not the signer."""
WRONG_SIZE: Final = "wrong-size"
"""The batch has more entries than the limit."""
WRONG_TIME: Final = "wrong-time"
"""The block is dated too far ahead of this office's clock."""
BAD_SIGNATURE: Final = "bad-signature"
"""The header is not signed by the office it names."""
UNACCEPTABLE: Final = "unacceptable"
"""An entry does not decode or is not signed by its office."""
OUT_OF_TURN: Final = "out-of-turn"
"""The block does not follow its parent, or another office should have signed it."""
SECOND_BLOCK: Final = "second-block"
"""Another block of the same turn is already stored."""
BAD_PROOF: Final = "bad-proof"
"""The headers do not prove the decision."""
NOT_WANTED: Final = "not-wanted"
"""A decision this office did not ask for."""

ALL: Final = frozenset(
    {
        UNKNOWN_KIND,
        STRANGER,
        MALFORMED,
        OTHER_EPOCH,
        WRONG_DIGEST,
        WRONG_SIZE,
        WRONG_TIME,
        BAD_SIGNATURE,
        UNACCEPTABLE,
        OUT_OF_TURN,
        SECOND_BLOCK,
        BAD_PROOF,
        NOT_WANTED,
    }
)
