"""Keeps the messages of a view change within the frame limits (docs/reference/wire.md).

Only VIEW-CHANGE and NEW-VIEW grow with both members and window. A large NEW-VIEW is abbreviated, and a large consortium
gets a smaller window so that every VIEW-CHANGE fits.

Not here: reassembly (`large_new_view`).
"""

from typing import Final

from ipchain.consensus.pbft.messages import NewView, NewViewDigests, ViewChange
from ipchain.consensus.quorum import byzantine_quorum
from ipchain.foundation.encoding import digest_of

MOST_SIGNATURES: Final = 1_900
"""The most signatures in an unabbreviated NEW-VIEW. This many always fit a frame."""

MOST_VALUES: Final = 8_000
MOST_BYTES: Final = 240_000
"""The size limit for the certificates of one VIEW-CHANGE on the wire."""


def largest_checkpoint_interval(members: int) -> int:
    """Return the largest checkpoint interval K for which a full window fits one VIEW-CHANGE; at least 1.

    A certificate has a name and a signature (70 bytes) per member of a quorum, plus eight values (100 bytes).
    """
    quorum = byzantine_quorum(members)
    certificates = min(MOST_VALUES // (2 * quorum + 8), MOST_BYTES // (70 * quorum + 100))
    return max(1, certificates // 2)


def abbreviate_if_large(message: ViewChange | NewView) -> ViewChange | NewView | NewViewDigests:
    """Return the message, abbreviated if it is a NEW-VIEW that exceeds a frame."""
    if isinstance(message, ViewChange) or signatures_in(message) <= MOST_SIGNATURES:
        return message
    digests = tuple(digest_of(view_change) for view_change in message.view_changes)
    return NewViewDigests(message.view, digests, message.carried, message.signature)


def signatures_in(message: NewView) -> int:
    """Count the signatures in a NEW-VIEW, which make up nearly all of its size."""
    primary_signatures = len(message.carried) + 1
    return primary_signatures + sum(
        1 + len(view_change.stable.signers) + sum(1 + len(proof.signers) for proof in view_change.prepared)
        for view_change in message.view_changes
    )
