"""Turns membership decisions on the ledger into epochs of the consensus roster.

The constitution's validators are the consensus members. A change cannot apply at once: other blocks may be in progress,
and a quorum must not change while it forms. The protocol defines when the next epoch begins (`NextEpoch`). A changed or
revoked consensus key also begins an epoch, so each vote belongs to one epoch and one key.

A core therefore never caches the members. The block at `height` is decided by `context.roster.at(height - 1)`, which is
fixed once all blocks that could change it are executed. When a block brings a new epoch, the office calls the core's
`request` even if the mempool is empty.

With a list of validators apart from the constitution, a node could count the votes of an expelled office.

Not here: the handover between epochs (`ipchain.consensus`), and admission (`ipchain.governance.amendment`).
"""

from collections.abc import Mapping, Sequence
from types import MappingProxyType
from typing import Final

from ipchain.errors import invariant
from ipchain.foundation.names import Height, OfficeId
from ipchain.identity.key_changes import RotateKey
from ipchain.identity.key_history import KeyRenewal
from ipchain.identity.roster import Membership, Roster
from ipchain.ledger.key_registry import NextEpoch


class Epochs:
    """One office's roster, kept in step with its ledger. Without `next_epoch` the members never change."""

    __slots__ = ("_base_heights", "_next_epoch", "core_roster", "roster")

    def __init__(self, first: Membership, next_epoch: NextEpoch | None, renewals: Sequence[KeyRenewal] = ()) -> None:
        key_changes = []
        for renewal in renewals:
            if renewal.begins_epoch:
                change = renewal.signed_change.change
                new_key = change.new if isinstance(change, RotateKey) else b""
                key_changes.append((renewal.after_height, change.office, new_key))
        self.roster: Final = Roster(first, key_changes)
        self.core_roster = self.roster
        """The roster as the consensus core sees it, with heights counted from the last refounding. Read-only."""
        self._next_epoch = next_epoch
        self._base_heights: list[Height] = [0]

    @property
    def refounding_heights(self) -> tuple[Height, ...]:
        """The height of each refounding: a block that replaced the members under the emergency clause."""
        return tuple(self._base_heights[1:])

    def find_base_height(self, height: Height) -> Height:
        """Return the height of the last refounding below `height`; 0 if there is none."""
        return max((base for base in self._base_heights if base < height), default=0)

    def find_epoch_start(self, height: Height) -> Height:
        """Return the first height of the epoch that a change in the block at `height` starts. Requires `next_epoch`."""
        assert self._next_epoch is not None
        base = self.find_base_height(height)
        return base + self._next_epoch(height - base)

    def refound(self, height: Height, members: tuple[OfficeId, ...]) -> None:
        """Let these members decide the blocks after `height`, and discard any changes that were under way."""
        membership = self.roster.newest.with_members(members)
        self.roster.drop_changes_from(height)
        self.roster.change_membership(height, membership)
        self.core_roster = Roster(membership)
        self._base_heights.append(height)

    def record_membership(
        self,
        height: Height,
        members: tuple[OfficeId, ...],
        keys: Mapping[OfficeId, bytes] = MappingProxyType({}),
        others: Sequence[OfficeId] = (),
    ) -> bool:
        """Record the members and changed consensus keys after the block at `height`. Return whether an epoch results.

        The `others` are not validators, but their new keys also take effect only with a new epoch.
        """
        if self._next_epoch is None:
            return False
        first_height = self.find_epoch_start(height)
        invariant(first_height > height, "seating.epochs-begin-later", height=height, begins=first_height)

        old_membership = self.roster.newest
        membership = (
            old_membership if set(members) == set(old_membership.offices) else old_membership.with_members(members)
        )
        for office, key in keys.items():
            if office in membership or office in others:
                membership = membership.with_key(office, key)
        if membership is old_membership:
            return False

        self.roster.change_membership(first_height - 1, membership)
        if self.core_roster is not self.roster:
            self.core_roster.change_membership(first_height - 1 - self._base_heights[-1], membership)
        return True
