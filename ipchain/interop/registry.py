"""The identity registry at a ledger's border: what it announces to the other ledgers, and what they store of that.

The registry is a ledger like any other. Each change of an event key or of a holder there is sent automatically over
all its links. Such a packet never expires, and carries the state after the change with a version number. So packets
may arrive late and in any order, and an old one never restores a key.

The ledgers trust the registry: enough of its members can replace any office's event key.

Source: the identity network of Hyperledger Weaver (`rfcs/models/identity/iin.md`), a ledger apart from those it serves.
Not here: who may change a key (`ipchain.identity.key_history`), and matching holders (`ipchain.identity.holders`).
"""

from collections.abc import Iterator, Sequence
from typing import Final

from ipchain.foundation.names import Height, OfficeId
from ipchain.identity.holders import HolderRecord, HolderRegistry
from ipchain.identity.key_changes import KeyChange, RevokeKey
from ipchain.identity.purposes import KeyRole
from ipchain.interop.link import Link
from ipchain.interop.packets import HolderNotice, KeyNotice
from ipchain.ledger.key_registry import KeyChangeApplied, KeyRegistry

MAX_RECORDS_PER_PACKET: Final = 8
"""This many records of the maximum length fit into one packet."""


class IdentityReplica:
    """One office's replica of the identities.

    On the registry, `holders` has the right holders. On other ledgers, `copied_records` has the records received from
    it.
    """

    __slots__ = ("_keys", "_managed_by_registry", "_versions", "copied_records", "holders", "is_registry")

    def __init__(self, links: Sequence[Link], keys: KeyRegistry) -> None:
        self.is_registry: Final = any(link.registry == link.local_ledger for link in links)
        self.holders: Final = HolderRegistry()
        self.copied_records: Final[dict[str, HolderRecord]] = {}
        self._keys = keys
        self._managed_by_registry = {
            office for link in links if link.registry == link.peer_ledger for office in link.common_members
        }
        """The offices whose event keys are managed by a registry on another ledger."""
        self._versions: dict[OfficeId, int] = {}
        """How many changes of each office's event key the registry has made, as far as this ledger knows."""

    def is_reserved_to_registry(self, change: KeyChange) -> bool:
        """Return whether only the registry may make this change. Otherwise a thief could rotate a stolen key here."""
        return change.role is KeyRole.EVENT and change.office in self._managed_by_registry

    def build_key_notice(self, change: KeyChange) -> KeyNotice | None:
        """Build the notice of a key change that this ledger has just made. Return None if none is to be sent."""
        if not self.is_registry or change.role is not KeyRole.EVENT:
            return None
        version = self._versions.get(change.office, 0) + 1
        self._versions[change.office] = version
        valid_key = self._keys.get_rotated_event_key(change.office) or b""
        revoked_key = change.old if isinstance(change, RevokeKey) else b""
        return KeyNotice(change.office, version, valid_key, revoked_key)

    def apply_key_notice(self, notice: KeyNotice, height: Height) -> list[KeyChangeApplied]:
        """Apply a notice from the next block on. An outdated one can still revoke a key, but never makes one valid."""
        if notice.office not in self._managed_by_registry:
            return []
        is_newest = notice.version > self._versions.get(notice.office, 0)
        if is_newest:
            self._versions[notice.office] = notice.version
        return self._keys.apply_notice(notice.office, notice.valid if is_newest else None, notice.revoked, height)

    def apply_holder_notice(self, notice: HolderNotice) -> Iterator[HolderRecord]:
        """Store the records that are newer than our copies, and yield them."""
        for holder_record in notice.records:
            if (
                holder_record.record not in self.copied_records
                or self.copied_records[holder_record.record].version < holder_record.version
            ):
                self.copied_records[holder_record.record] = holder_record
                yield holder_record


def split_into_notices(records: Sequence[HolderRecord]) -> Iterator[HolderNotice]:
    """Split changed records into as few notices as the packet size allows."""
    for start in range(0, len(records), MAX_RECORDS_PER_PACKET):
        yield HolderNotice(tuple(records[start : start + MAX_RECORDS_PER_PACKET]))
