"""Turns membership decisions on the ledger into epochs of the consensus roster.

The constitution's members are the consensus members. A change cannot apply at once: other blocks may be in progress,
and a quorum must not change while it forms. The protocol defines when the next epoch begins (`NextEpoch`). A changed or
revoked consensus key also begins an epoch, so each vote belongs to one epoch and one key.

A core therefore never caches the members. The block at `height` is decided by `seat.roster.at(height - 1)`, which is
fixed once all blocks that could change it are executed. When a block brings a new epoch, the office calls the core's
`request` even if the mempool is empty.

Not here: the handover between epochs (`ipchain.consensus`), and admission (`ipchain.governance.amendment`).
"""

from collections.abc import Mapping, Sequence
from types import MappingProxyType
from typing import Final

from ipchain.errors import invariant
from ipchain.identity.key_changes import RotateKey
from ipchain.identity.key_history import Renewal
from ipchain.identity.roster import Membership, Roster
from ipchain.ledger.key_registry import NextEpoch
from ipchain.names import Height, OfficeId


class Epochs:
    """One office's roster, kept in step with its ledger. Without `next_epoch` the members never change."""

    __slots__ = ("_next_epoch", "roster")

    def __init__(self, first: Membership, next_epoch: NextEpoch | None, renewals: Sequence[Renewal] = ()) -> None:
        changes = [(one.after, one.signed.change) for one in renewals if one.begins_epoch]
        self.roster: Final = Roster(
            first, [(after, one.office, one.new if isinstance(one, RotateKey) else b"") for after, one in changes]
        )
        self._next_epoch = next_epoch

    def follow(
        self, height: Height, members: tuple[OfficeId, ...], keys: Mapping[OfficeId, bytes] = MappingProxyType({})
    ) -> bool:
        """Record the members and changed consensus keys after the block at `height`. True if a new epoch results."""
        if self._next_epoch is None:
            return False
        begins = self._next_epoch(height)
        invariant(begins > height, "seating.epochs-begin-later", height=height, begins=begins)
        newest = self.roster.newest
        after = newest if set(members) == set(newest.offices) else newest.seating(members)
        for office, key in keys.items():
            if office in after:
                after = after.with_key(office, key)
        if after is newest:
            return False
        self.roster.change(begins - 1, after)
        return True
