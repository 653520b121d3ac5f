"""Hashed time locks: a baseline mechanism that moves a title between ledgers without proofs, and has a known flaw.

The owner locks the title on the sending ledger under the hash of a secret, and the addressed office locks it on the
receiving ledger. The secret opens the receiver's lock until the packet expires, and using it makes it public. It
opens the sender's lock for twice as long. After that the sender takes the title back by its own clock. So if the
sending ledger stalls until its lock has lapsed, both ledgers end up with the title.

`border` executes the entries.
"""

from ipchain.foundation.encoding import digest
from ipchain.foundation.names import Digest, Micros
from ipchain.interop.link import Link
from ipchain.interop.packets import Packet


class HashLocks:
    """The locks of one link on one ledger, as sender and as receiver."""

    __slots__ = ("_link", "_locked", "_opened")

    def __init__(self, link: Link) -> None:
        self._link = link
        self._locked: set[Digest] = set()
        self._opened: set[Digest] = set()

    def check_lock(self, packet: Packet) -> str:
        """Return why the receiver cannot lock this packet, or an empty string if it can."""
        link = self._link
        if not (link.hash_lock and packet.kind == "title" and packet.hashlock):
            return "other-mechanism"
        if (packet.link, packet.sender) != (link.id, link.peer_ledger):
            return "other-link"
        return "taken-before" if packet.digest in self._locked else ""

    def lock(self, packet: Packet) -> None:
        """Lock a title."""
        self._locked.add(packet.digest)

    def open(self, packet: Packet, secret: bytes, at: Micros) -> str:
        """Open a lock with its secret or, at the sender, because it has lapsed.

        Return the reason for refusing, or an empty string on success. `at` is the ledger time.
        """
        if packet.digest not in self._locked:
            return "unknown-packet"
        if packet.digest in self._opened:
            return "taken-before"

        is_sender = packet.sender == self._link.local_ledger
        extra_time_us = self._link.expires_us if is_sender else 0
        has_lapsed = at >= packet.expires_at + extra_time_us
        if secret:
            if has_lapsed:
                return "too-late"
            if digest(secret) != packet.hashlock:
                return "lock-holds"
        elif not (is_sender and has_lapsed):
            return "lock-holds"
        self._opened.add(packet.digest)
        return ""
