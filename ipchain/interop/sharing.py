"""Keep the records of rights the same on linked ledgers, as the edition 2027-01 of the law provides.

After each block, the border sends the record items that other ledgers lack, as updates (`News`). Requests and replies
carry such items too. A ledger that adopts the edition announces that on each link, and publishes on the link once the
peer has announced the same. Until then, rights cross as dossiers. To send an item is to append it to the outbox.

Not here: which items a peer lacks (`publishing`), and their effect on the registers (`exchange`).
"""

from collections.abc import Mapping

from msgspec.structs import asdict, replace

from ipchain.foundation.names import Height, Micros, RightId
from ipchain.foundation.trace import (
    BorderEvent,
    ItemsCopied,
    ItemsKept,
    ItemsListed,
    SharingBegan,
)
from ipchain.interop.exchange import CopyResult, RecordExchange
from ipchain.interop.link_end import LinkEnd, Stamp, strip_entry_from_stamp
from ipchain.interop.packets import (
    NO_OFFICE,
    Item,
    News,
    Packet,
    Reply,
    SharingPacket,
    SharingReply,
    get_record_update,
)
from ipchain.interop.publishing import Publisher
from ipchain.rights.actions import License
from ipchain.rights.linked_ledgers.record_items import RecordItem, encode_items
from ipchain.rights.office_law import clauses
from ipchain.rights.register import Registers
from ipchain.rights.view import EntryAt


class RecordSharing:
    """One office's replica of the state of record sharing, for all links of its ledger."""

    __slots__ = (
        "_changed",
        "_dossier_rights",
        "_ends",
        "_exchange",
        "_has_announced",
        "_publisher",
        "_registers",
        "_upgraded_links",
    )

    def __init__(self, ends: Mapping[str, LinkEnd], registers: Registers, exchange: RecordExchange) -> None:
        self._ends = ends
        self._registers = registers
        self._exchange = exchange
        self._publisher = Publisher(registers)
        self._changed: dict[RightId, None] = {}
        """An ordered set of the rights whose record items were written or received in this block."""
        self._has_announced = False
        self._upgraded_links: set[str] = set()
        """The links whose peer has adopted the edition 2027-01."""
        self._dossier_rights: dict[str, dict[RightId, None]] = {link: {} for link in ends}
        """By link: the rights that crossed it as dossiers, and are not published on it yet."""

    def announce_edition(self, height: Height, at: Micros) -> list[BorderEvent]:
        """Announce on each link that this ledger has adopted the edition 2027-01, if it has just done so."""
        if self._has_announced or not self._registers.neighbours.after_upgrade:
            return []
        if not self._registers.has(clauses.SHARED_RECORDS):
            return []

        self._has_announced = True
        events: list[BorderEvent] = []
        for link, end in self._ends.items():
            stamp = (NO_OFFICE, height, link, at, "", "")
            events.append(end.send_packet(self._registers, stamp, end.build_next_packet("edition")))
        return events

    def note_edition(self, link: str) -> None:
        """Record that the peer on this link has adopted the edition 2027-01."""
        self._upgraded_links.add(link)

    def publish(self, height: Height, at: Micros) -> list[BorderEvent]:
        """After a block, send requests to the foreign offices that it designated, and the items that peers lack."""
        events = self._begin_sharing(height, at) if self._has_announced else []

        for change in self._registers.take_written_items():
            encoded_items = encode_items(change.items)
            events.append(ItemsKept(NO_OFFICE, height, "", at, change.right, change.reference, encoded_items))
            self._changed[change.right] = None
            for link, office in self._publisher.list_foreign_designations(change):
                end = self._ends[link]
                stamp = (NO_OFFICE, height, link, at, "", f"{change.reference}/to/{office}")
                packet = replace(
                    end.build_next_packet("extension"),
                    from_office=change.at.office,
                    to_office=office,
                    expires_at=at + end.link.expires_us,
                )
                events += self.send_request(end, stamp, change.right, packet, change.reference)

        changed_rights = self._changed
        self._changed = {}
        for right_id in changed_rights:
            for link in self._publisher.iter_links(right_id):
                events += self.send_updates(self._ends[link], (NO_OFFICE, height, link, at, "", ""), right_id)
        return events

    def note_dossier(self, packet: Packet) -> None:
        """Remember a right that crosses as a dossier, so that it is published once its link shares records."""
        if (
            packet.dossier is not None
            and self._registers.neighbours.after_upgrade
            and packet.link in self._dossier_rights
        ):
            self._dossier_rights[packet.link][packet.right] = None

    def is_too_early(self, link: str, update: News | None) -> bool:
        """Return whether an update arrives before the link shares records, or before a dossier has become a record."""
        if update is None or not self._has_announced:
            return False
        is_dossier = update.right in self._dossier_rights[link] and self._registers.right(update.right) is not None
        if link not in self._registers.neighbours.shared_groups_by_link:
            return True
        return is_dossier and update.right not in self._registers.shared_records

    def _begin_sharing(self, height: Height, at: Micros) -> list[BorderEvent]:
        """On each link with both ends under the edition 2027-01, publish the rights that crossed as dossiers."""
        registers = self._registers
        events: list[BorderEvent] = []
        for link in sorted(self._upgraded_links):
            dossier_rights = self._dossier_rights[link]
            right_ids = tuple(filter(self._is_also_abroad, dossier_rights))
            is_new_link = link not in registers.neighbours.shared_groups_by_link
            if right_ids or is_new_link:
                registers.begin_sharing(link, right_ids)
                events.append(SharingBegan(NO_OFFICE, height, link, at, right_ids))

            for right_id in right_ids:
                del dossier_rights[right_id]
                relatives = self._publisher.start_publishing(link, right_id)
                self._changed.update(dict.fromkeys((right_id, *relatives)))
            if is_new_link:
                for deposit in registers.deposits.values():
                    if deposit.record in registers.shared_records:
                        self._changed[deposit.record] = None
        return events

    def _is_also_abroad(self, right_id: RightId) -> bool:
        right = self._registers.right(right_id)
        return right is not None and bool(right.cross_ledger)

    def store_update(self, stamp: Stamp, at: EntryAt, item: Item) -> tuple[CopyResult | None, list[ItemsCopied]]:
        """Store the record items that a packet or reply carries. The newer ones are forwarded after the block.

        The result is None if it carries no update, or pieces of the update are still missing.
        """
        update = get_record_update(item)
        if update is None:
            return None, []
        _, _, link, _, _, _ = stamp
        copied = self._exchange.store_update(link, update, at)
        if copied is None:
            return None, []

        if not copied.reason:
            self._publisher.mark_known_to_peer(link, update.right, copied.items)
            self._changed[update.right] = None
        new_versions = tuple((record_item.key, record_item.version) for record_item in copied.newer_items)
        return copied, [ItemsCopied(*stamp[:4], update.right, item.number, new_versions)]

    def send_updates(self, end: LinkEnd, stamp: Stamp, right_id: RightId, *, again: bool = False) -> list[BorderEvent]:
        """Send the items of a right and its related rights that the peer lacks."""
        events = self._send_relatives(end, stamp, right_id)
        if items := self._publisher.list_missing_items(end.link.id, right_id):
            last_piece = self._send_all_but_last(end, stamp, right_id, items, events, again=again)
            events.append(end.send_packet(self._registers, stamp, self._build_items_packet(end, last_piece)))
            events.append(_build_listed_event(end, stamp, right_id))
        return events

    def _send_relatives(self, end: LinkEnd, stamp: Stamp, right_id: RightId) -> list[BorderEvent]:
        relatives = self._publisher.start_publishing(end.link.id, right_id)
        return [event for relative in relatives for event in self.send_updates(end, stamp, relative)]

    def resend_all(self, end: LinkEnd, stamp: Stamp) -> list[BorderEvent]:
        """Resend every record item of the link, after it was reopened."""
        right_ids = self._publisher.reset_peer_state(end.link.id)
        return [event for right_id in right_ids for event in self.send_updates(end, stamp, right_id, again=True)]

    def send_request(
        self,
        end: LinkEnd,
        stamp: Stamp,
        right_id: RightId,
        packet: Packet,
        reference: str,
        licence: License | None = None,
    ) -> list[BorderEvent]:
        """Send the items that the peer lacks and then a request, which carries the last piece of them."""
        events = self._send_relatives(end, strip_entry_from_stamp(stamp), right_id)
        items = self._publisher.list_missing_items(end.link.id, right_id, packet.to_office)
        last_piece = self._send_all_but_last(end, strip_entry_from_stamp(stamp), right_id, items, events)

        fields = asdict(replace(packet, number=len(end.outbox.items)))
        request = SharingPacket(**fields, news=last_piece, reference=reference, licence=licence)
        events.append(end.send_packet(self._registers, stamp, request))
        events.append(_build_listed_event(end, stamp, right_id))
        return events

    def send_reply(
        self, end: LinkEnd, stamp: Stamp, right_id: RightId, reply: Reply
    ) -> tuple[Reply, list[BorderEvent]]:
        """Send the items that the peer lacks and then a reply with their last piece. Return the reply as sent."""
        events: list[BorderEvent] = []
        items = self._publisher.list_missing_items(end.link.id, right_id)
        if not items:
            end.append_item(self._registers, stamp, reply)
            return reply, events

        last_piece = self._send_all_but_last(end, stamp, right_id, items, events)
        reply = SharingReply(len(end.outbox.items), reply.answers, reply.packet, reply.reason, last_piece)
        end.append_item(self._registers, stamp, reply)
        events.append(_build_listed_event(end, stamp, right_id))
        return reply, events

    def _send_all_but_last(
        self,
        end: LinkEnd,
        stamp: Stamp,
        right_id: RightId,
        items: list[RecordItem],
        events: list[BorderEvent],
        *,
        again: bool = False,
    ) -> News:
        """Send all pieces of an update but the last, and add to `events`. The caller must send the last one next."""
        *pieces, last_piece = self._publisher.split_into_updates(
            end.link.id, right_id, items, len(end.outbox.items), again=again
        )
        events.extend(end.send_packet(self._registers, stamp, self._build_items_packet(end, piece)) for piece in pieces)
        return last_piece

    def _build_items_packet(self, end: LinkEnd, update: News) -> Packet:
        return SharingPacket(**asdict(end.build_next_packet("items")), news=update)


def _build_listed_event(end: LinkEnd, stamp: Stamp, right_id: RightId) -> ItemsListed:
    """Build the trace event for the update that was appended to the outbox last."""
    return ItemsListed(*stamp[:4], right_id, len(end.outbox.items) - 1)
