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
WRONG_PARENT: Final = "wrong-parent"
"""The node does not follow the one its certificate names, or not at the next height."""
VIEW_NOT_PROVEN: Final = "view-not-proven"
"""No certificate proves that the previous view is over."""
WRONG_PROPOSER: Final = "wrong-proposer"
"""The batch names another proposer than the leader of the view."""
WRONG_TIME: Final = "wrong-time"
"""The batch was made in the future, or before the run began."""
WRONG_DIGEST: Final = "wrong-digest"
"""The digest is not that of the body."""
WRONG_SIZE: Final = "wrong-size"
"""The batch has more entries than the limit."""
UNACCEPTABLE: Final = "unacceptable"
"""An entry does not decode or is not signed by its office."""
BAD_SIGNATURE: Final = "bad-signature"
"""The signature is not the right office's over this statement."""
BAD_CERTIFICATE: Final = "bad-certificate"
"""A certificate lacks members, names one twice, holds a bad signature, or does not prove what it should."""
SECOND_PROPOSAL: Final = "second-proposal"
"""Another node of the same view is already stored, and no certificate refers to this one."""
NOT_COLLECTED: Final = "not-collected"
"""A vote for a node this office did not propose in its view."""
NOT_WANTED: Final = "not-wanted"
"""A decision this replica did not ask for."""

ALL: Final = frozenset(
    {
        UNKNOWN_KIND,
        STRANGER,
        MALFORMED,
        OTHER_EPOCH,
        WRONG_PARENT,
        VIEW_NOT_PROVEN,
        WRONG_PROPOSER,
        WRONG_TIME,
        WRONG_DIGEST,
        WRONG_SIZE,
        UNACCEPTABLE,
        BAD_SIGNATURE,
        BAD_CERTIFICATE,
        SECOND_PROPOSAL,
        NOT_COLLECTED,
        NOT_WANTED,
    }
)
