"""Keeps the messages of a view change within the frame limits (docs/wire.md).

Only VIEW-CHANGE and NEW-VIEW grow with both members and window. A large NEW-VIEW is abbreviated, and a large consortium
gets a smaller window so that every VIEW-CHANGE fits.

Not here: reassembly (`large_new_view`).
"""

from typing import Final

from ipchain.consensus.pbft.messages import NewView, NewViewInBrief, ViewChange
from ipchain.consensus.quorum import byzantine_quorum
from ipchain.encoding import digest_of

MOST_SIGNATURES: Final = 1_900
"""The most signatures in an unabbreviated NEW-VIEW. This many always fit a frame."""

MOST_VALUES: Final = 8_000
MOST_BYTES: Final = 240_000
"""The size limit for the certificates of one VIEW-CHANGE on the wire."""


def largest_checkpoint_interval(members: int) -> int:
    """The largest K with which everything between the watermarks fits one VIEW-CHANGE; 1 or more.

    A certificate is a name and a signature (70 bytes) for each member of a quorum, and eight values (100 bytes) more.
    """
    quorum = byzantine_quorum(members)
    certificates = min(MOST_VALUES // (2 * quorum + 8), MOST_BYTES // (70 * quorum + 100))
    return max(1, certificates // 2)


def abbreviate_if_large(message: ViewChange | NewView) -> ViewChange | NewView | NewViewInBrief:
    """Return the message, abbreviated if it is a NEW-VIEW that exceeds a frame."""
    if isinstance(message, ViewChange) or signatures_in(message) <= MOST_SIGNATURES:
        return message
    names = tuple(digest_of(view_change) for view_change in message.view_changes)
    return NewViewInBrief(message.view, names, message.carried, message.signature)


def signatures_in(message: NewView) -> int:
    """How many signatures a NEW-VIEW carries: nearly all of its size."""
    proposed = len(message.carried) + 1
    return proposed + sum(
        1 + len(one.stable.signers) + sum(1 + len(proof.signers) for proof in one.prepared)
        for one in message.view_changes
    )
