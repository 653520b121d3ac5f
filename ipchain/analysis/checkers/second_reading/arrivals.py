"""Reads what linked ledgers have published to this ledger, and applies it to the checkers' record of the right.

Another ledger publishes the items of a right's record in packets and replies, which an office here submits as entries.
"""

from msgspec import Struct

from ipchain.analysis.checkers.second_reading import contract_history, licences, periods
from ipchain.analysis.checkers.second_reading.record import EntryContext, ForeignRecord
from ipchain.analysis.checkers.second_reading.shares import Owners
from ipchain.errors import EncodingError
from ipchain.foundation.encoding import decode
from ipchain.foundation.trace import EntryExecuted
from ipchain.interop.packets import (
    Item,
    OpenLock,
    Packet,
    SettlePacket,
    SharingPacket,
    TakePacket,
    decode_border_act,
    get_record_update,
)
from ipchain.interop.proofs import Proof
from ipchain.ledger.transaction import decode_transaction
from ipchain.rights.linked_ledgers.crossing import FlatTitle
from ipchain.rights.linked_ledgers.record_items import RecordItem, decode_items


class PublishedItems(Struct, frozen=True):
    """The published items of a right. Items that are resent after a link reopened may have lower versions."""

    right: str = ""
    items: tuple[RecordItem, ...] = ()
    is_resent: bool = False


class ItemAssembler:
    """Reassembles items that arrive in several pieces. Call `add_entry` once for each entry, in ledger order."""

    __slots__ = ("_pieces",)

    def __init__(self) -> None:
        self._pieces: dict[tuple[str, str], dict[int, bytes]] = {}
        """For each link and right, the pieces received so far by their index."""

    def add_entry(self, event: EntryExecuted) -> PublishedItems | None:
        """Return the items if this entry is a packet or reply with their last piece, else None."""
        if event.verb not in {"take", "settle"} or event.outcome != "committed":
            return None
        submission = _decode_submission(event.body)
        if submission is None:
            return None
        link, item = submission
        update = get_record_update(item)
        if update is None:
            return None

        pieces = self._pieces.setdefault((link, update.right), {})
        pieces[update.piece] = update.items
        if update.piece + 1 < update.pieces:
            return None

        del self._pieces[link, update.right]
        encoded_items = b"".join(pieces[index] for index in sorted(pieces))
        try:
            return PublishedItems(update.right, decode_items(encoded_items), update.again)
        except EncodingError:
            return None


def apply_arrival(case: EntryContext, arrival: PublishedItems) -> None:
    """Apply a packet or reply to the right's record, and list the titles that it names in `case.published_owners`."""
    record = case.record
    event = case.event
    packet = find_packet(event.body)
    if packet and packet.dossier and (packet.kind == "title" or not isinstance(packet, SharingPacket)):
        case.published_owners.append(_list_owners(packet.dossier.tokens))
    for item in arrival.items:
        _apply_item(case, item, arrival)
    if record.foreign_record and any(item.item_type == "part" for item in arrival.items):
        record.foreign_record.offices_without_entry |= case.original_record.designated_offices
    if packet is None:
        return

    if event.status_before != event.status_after:
        case.opens_part = packet.kind in {"extension", "title"}
        if case.opens_part and packet.kind == "title" and event.kind in {"trade-mark", "design"}:
            case.original_record.designated_offices |= {case.office}
        record.parts.pop(case.office, None)  # its periods began on another ledger, so they are unknown here
    elif record.is_tracked_in_detail and event.outcome == "committed" and not event.reason:
        licence = packet.dossier.licence if packet.dossier else None
        if licence:
            named_codes = packet.licence.territory if isinstance(packet, SharingPacket) and packet.licence else ()
            licences.note_recognised_licence(
                record.licences,
                licence,
                case.book.profiles[packet.to_office],
                case.day,
                named_codes,
                case.book.member_states,
            )


def _apply_item(case: EntryContext, item: RecordItem, arrival: PublishedItems) -> None:
    """Apply one published item. An item without content has been withdrawn."""
    record = case.book.get_or_create_record(arrival.right)
    family = case.original_record
    content = item.content
    abroad = record.foreign_record = record.foreign_record or ForeignRecord()
    family.has_duties |= item.item_type == "duties"
    family.is_renewed |= item.item_type == "international" and item.version > 1

    if content is None:
        if designated_office := abroad.designated_offices.get(item.key):
            abroad.withdrawn_designations.add(designated_office)
        return

    contract_history.note_published_item(item, record, case)
    match item.item_type:
        case "title" if arrival.is_resent or item.version > abroad.title_version:
            abroad.title_version = item.version
            case.published_owners.append(_list_owners(content.tokens))
        case "designation":
            abroad.designated_offices[item.key] = content.designation.office
            family.has_awaited_entries |= bool(content.designation.awaits)
            if content.designation.route in {"madrid", "hague"}:
                family.designated_offices |= {content.designation.office}
        case "part" if content.part and content.part.struck_classes:
            family.offices_with_losses |= {content.part.office}
        case "filing":
            record.parent_name = content.divided_from or record.parent_name
        case "licences" if record.is_tracked_in_detail:
            surviving_offices = case.offices_where_sublicences_survive
            licences.note_published_licence(
                record.licences, content.licence, content.parent, case.book.member_states, surviving_offices
            )
        case "former_parts" if record.is_tracked_in_detail:
            record.refilings.append((content.office, None, content.refiled_on.toordinal()))
            entries = {entry.hex() for entry in content.licence_entries}
            for index, licence in enumerate(record.licences):
                if licence.entry in entries or licence.start_day < content.signed_before.toordinal():
                    record.licences[index] = licences.lose_office(licence, content.office, None)
        case "international" if record.international_registration or record.get_dates(content.basic_mark_office):
            international = periods.ensure_international_registration(case, content.basic_mark_office, content.route)
            while international.term_dates.expiry_day < content.expires_on.toordinal():
                international.renew()
        case _:
            pass


def _list_owners(tokens: FlatTitle) -> Owners:
    return tuple((owner, numerator, denominator) for _, _, owner, numerator, denominator in tokens)


def find_packet(body: bytes) -> Packet | None:
    """Return the packet that a `take` or `open` entry submits, or None if its body contains none."""
    submission = _decode_submission(body)
    if submission is None:
        return None
    _link, item = submission
    return item if isinstance(item, Packet) else None


def _decode_submission(body: bytes) -> tuple[str, Item] | None:
    """Decode the link that an entry names, and the packet or reply that it submits. None for any other body."""
    try:
        transaction = decode_transaction(body)
        act = decode_border_act(transaction.kind, transaction.payload)
        if isinstance(act, TakePacket | SettlePacket):
            return act.link, decode(act.proof, Proof).item
    except EncodingError:
        return None
    return (act.link, act.packet) if isinstance(act, OpenLock) else None
