"""One ledger's end of a link: what it has sent, what it has received, and what awaits a reply.

Not here: the entries that change it (`border`), and the record updates that it sends automatically (`sharing`).
"""

from typing import Final

from msgspec import Struct

from ipchain.foundation.encoding import digest_of
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import (
    PacketSent,
)
from ipchain.interop.hash_lock import HashLocks
from ipchain.interop.inbox import Inbox
from ipchain.interop.link import Link, LinkView
from ipchain.interop.outbox import Outbox
from ipchain.interop.packets import (
    NEVER_EXPIRES,
    NO_OFFICE,
    Item,
    Packet,
    PacketKind,
)
from ipchain.rights.register import Registers

MAX_ITEMS_PER_VIEW: Final = 2048
"""So many of the largest packets fit one reply of an office. A relayer asks for the next page at once."""

Stamp = tuple[OfficeId, Height, str, Micros, str, str]
"""The leading fields of a trace event: `NO_OFFICE`, height, link, ledger time, entry digest and reference.

The last two are empty for an event that no entry caused.
"""


class LinkEnd(Struct, frozen=True):
    """The state of one link on this ledger.

    `unsettled` are this ledger's packets that await a reply, and `in_review` the peer's packets that await a clerk's
    review here. Both are keyed by packet number.
    """

    link: Link
    outbox: Outbox
    inbox: Inbox
    locks: HashLocks
    unsettled: dict[int, Packet] = {}
    in_review: dict[int, Packet] = {}

    def build_view(self, start: int, at: Micros, height: Height, read_only: tuple[OfficeId, ...]) -> LinkView:
        """Build the public view at the ledger time `at`, with a page of outbox items from the number `start`."""
        items = self.outbox.items
        inbox = self.inbox
        start = max(0, start)
        return LinkView(
            size=len(items),
            items=tuple(items[start : start + MAX_ITEMS_PER_VIEW]),
            believed=inbox.trusted_signers,
            needed=inbox.required_signatures,
            state=inbox.get_state(at),
            missing=inbox.first_missing_number,
            entered=tuple(sorted(inbox.later_received_numbers)),
            latest=inbox.latest_items,
            height=height,
            read_only=read_only,
        )

    def build_next_packet(self, kind: PacketKind) -> Packet:
        """Build a packet with the next outbox number, no sending or receiving office, and no expiry."""
        link = self.link
        return Packet(
            len(self.outbox.items), link.id, link.local_ledger, kind, NO_OFFICE, NO_OFFICE, NEVER_EXPIRES, None
        )

    def send_packet(self, registers: Registers, stamp: Stamp, packet: Packet) -> PacketSent:
        """Append a packet to the outbox. It then awaits its reply or, under a hash lock, its secret."""
        if packet.hashlock:
            self.locks.lock(packet)
        else:
            self.unsettled[packet.number] = packet
        self.append_item(registers, stamp, packet)
        return PacketSent(
            *stamp, *get_packet_event_fields(packet), packet.from_office, packet.to_office, packet.expires_at
        )

    def append_item(self, registers: Registers, stamp: Stamp, item: Item) -> None:
        """Append an item to the outbox, and mix the outbox's new root into the state root of the registers."""
        _, height, _, ledger_time, _, _ = stamp
        root = self.outbox.append(item, height, ledger_time)
        registers.mix_into_root(digest_of((self.link.id, root)))


def strip_entry_from_stamp(stamp: Stamp) -> Stamp:
    """Return the stamp without its entry and reference, for items that the border sends of its own accord."""
    return *stamp[:4], "", ""


def get_packet_event_fields(packet: Packet) -> tuple[int, str, str, str]:
    """Return the fields by which a trace event identifies a packet."""
    return packet.number, packet.digest.hex(), packet.kind, packet.subject
