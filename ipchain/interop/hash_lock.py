"""The hash time lock: a baseline that moves a title without proofs, and has a known hole.

The owner locks the title at the sender under the hash of a secret, and the addressed office locks it at the receiver.
The secret opens the receiver's lock until the packet expires, and is then public. It opens the sender's lock for as
long again. After that the sender takes the title back by its clock. So a sender that stands still past its lock has
the title, and the receiver has it too.

Not here: the entries (`border`).
"""

from ipchain.encoding import digest
from ipchain.interop.link import Link
from ipchain.interop.packets import Packet
from ipchain.names import Digest, Micros


class Locks:
    """The locks of one link on one ledger, as sender and as receiver."""

    __slots__ = ("_link", "_locked", "_opened")

    def __init__(self, link: Link) -> None:
        self._link = link
        self._locked: set[Digest] = set()
        self._opened: set[Digest] = set()

    def refusal_to_lock(self, packet: Packet) -> str:
        """Why the receiver does not lock this packet; empty if it may."""
        link = self._link
        if not (link.hash_lock and packet.kind == "title" and packet.hashlock):
            return "other-mechanism"
        if (packet.link, packet.sender) != (link.id, link.peer):
            return "other-link"
        return "taken-before" if packet.digest in self._locked else ""

    def lock(self, packet: Packet) -> None:
        """Lock a title."""
        self._locked.add(packet.digest)

    def open(self, packet: Packet, secret: bytes, at: Micros) -> str:
        """Open a lock at this ledger time, with its secret or because it has lapsed; or return why it stays."""
        if packet.digest not in self._locked:
            return "unknown-packet"
        if packet.digest in self._opened:
            return "taken-before"
        is_own = packet.sender == self._link.here
        has_lapsed = at >= packet.expires_at + (self._link.expires_us if is_own else 0)
        if secret and has_lapsed:
            return "too-late"
        if not (digest(secret) == packet.hashlock if secret else is_own and has_lapsed):
            return "lock-holds"
        self._opened.add(packet.digest)
        return ""
