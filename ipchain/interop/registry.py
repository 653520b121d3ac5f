"""The registry of identities at a border: what it tells the other ledgers, and what they keep of it.

The registry is a ledger like any other. Each change of an event key or of a holder there leaves over all its links,
without anybody asking. Such a packet never expires, and says the state after the change with a version. So packets
may come late and in any order, and an old one never brings a key back.

Source: the identity network of Hyperledger Weaver (`rfcs/models/identity/iin.md`), a ledger apart from those it serves.
Not here: who may change a key (`ipchain.identity.key_history`), and who is one holder (`ipchain.identity.holders`).
"""

from collections.abc import Iterator, Sequence
from typing import Final

from ipchain.identity.holders import HolderRecord, Holders
from ipchain.identity.key_changes import KeyChange, RevokeKey
from ipchain.identity.purposes import KeyRole
from ipchain.interop.link import Link
from ipchain.interop.packets import HolderNotice, KeyNotice
from ipchain.ledger.key_registry import KeyChangeApplied, KeyRegistry
from ipchain.names import Height, OfficeId

RECORDS_IN_A_PACKET: Final = 8
"""So many of the longest records fit."""


class Identities:
    """One office's replica. On the registry it has the `holders`; elsewhere `copied` has what was heard of them."""

    __slots__ = ("_kept_elsewhere", "_keys", "_versions", "copied", "holders", "is_registry")

    def __init__(self, links: Sequence[Link], keys: KeyRegistry) -> None:
        self.is_registry: Final = any(link.registry == link.here for link in links)
        self.holders: Final = Holders()
        self.copied: Final[dict[str, HolderRecord]] = {}
        self._keys = keys
        self._kept_elsewhere = {one for link in links if link.registry == link.peer for one in link.registered}
        self._versions: dict[OfficeId, int] = {}
        """How many changes of each office's event key the registry has made, as far as this ledger knows."""

    def is_kept_elsewhere(self, change: KeyChange) -> bool:
        """True if only the registry may make this change. Else a thief could replace the stolen key here."""
        return change.role is KeyRole.EVENT and change.office in self._kept_elsewhere

    def notice_of(self, change: KeyChange) -> KeyNotice | None:
        """What the other ledgers must hear of a change that this one has just made."""
        if not self.is_registry or change.role is not KeyRole.EVENT:
            return None
        version = self._versions[change.office] = self._versions.get(change.office, 0) + 1
        valid = self._keys.rotated_event_key(change.office) or b""
        return KeyNotice(change.office, version, valid, change.old if isinstance(change, RevokeKey) else b"")

    def take_key(self, notice: KeyNotice, height: Height) -> list[KeyChangeApplied]:
        """Apply a notice from the next block on. An old one can still revoke, but makes no key valid."""
        if notice.office not in self._kept_elsewhere:
            return []
        is_newest = notice.version > self._versions.get(notice.office, 0)
        if is_newest:
            self._versions[notice.office] = notice.version
        return self._keys.follow(notice.office, notice.valid if is_newest else None, notice.revoked, height)

    def take_holders(self, notice: HolderNotice) -> Iterator[HolderRecord]:
        """Keep the records that are newer than the copy, and yield them."""
        for one in notice.records:
            if one.record not in self.copied or self.copied[one.record].version < one.version:
                self.copied[one.record] = one
                yield one


def notices_of(records: Sequence[HolderRecord]) -> Iterator[HolderNotice]:
    """Changed records, in as few packets as fit."""
    for start in range(0, len(records), RECORDS_IN_A_PACKET):
        yield HolderNotice(tuple(records[start : start + RECORDS_IN_A_PACKET]))
