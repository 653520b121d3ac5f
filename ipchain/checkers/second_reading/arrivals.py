"""Reads from the entries of one ledger what other ledgers published to it, and notes that in a right's record."""

from msgspec import Struct

from ipchain.checkers.second_reading import licences, periods
from ipchain.checkers.second_reading.record import Abroad, EntryContext
from ipchain.checkers.second_reading.shares import Owners
from ipchain.encoding import decode
from ipchain.errors import EncodingError
from ipchain.interop.packets import Item, Open, Packet, Settle, SharingPacket, Take, decode_border_act, news_in
from ipchain.interop.proofs import Proof
from ipchain.ledger.transaction import transaction_of
from ipchain.rights import clauses
from ipchain.rights.crossing import Tokens
from ipchain.rights.record_items import RecordItem, decode_items
from ipchain.trace import EntryExecuted


class Arrival(Struct, frozen=True):
    """Items of a right. `again`: they came after a link was reopened, and may have lower versions than before."""

    right: str = ""
    items: tuple[RecordItem, ...] = ()
    again: bool = False


class Arrivals:
    """Call `follow` once for each entry, in ledger order."""

    __slots__ = ("_pieces",)

    def __init__(self) -> None:
        self._pieces: dict[tuple[str, str], dict[int, bytes]] = {}

    def follow(self, event: EntryExecuted) -> Arrival | None:
        """What this entry brings, if it is a packet or reply with the last piece of some items."""
        found = _handed_in(event.body) if event.verb in {"take", "settle"} and event.outcome == "final" else None
        if found is None or (news := news_in(found[1])) is None:
            return None
        pieces = self._pieces.setdefault((found[0], news.right), {})
        pieces[news.piece] = news.items
        if news.piece + 1 < news.pieces:
            return None
        del self._pieces[found[0], news.right]
        try:
            return Arrival(news.right, decode_items(b"".join(pieces[one] for one in sorted(pieces))), news.again)
        except EncodingError:
            return None


def note(case: EntryContext, arrival: Arrival) -> None:
    """Note what a packet or reply brings."""
    record, event, packet = case.record, case.event, packet_in(case.event.body)
    if packet and packet.dossier and (packet.kind == "title" or not isinstance(packet, SharingPacket)):
        case.titles.append(_owners(packet.dossier.tokens))
    for item in arrival.items:
        _note_item(case, item, arrival)
    if record.abroad and any(item.sort == "part" for item in arrival.items):
        record.abroad.unheard |= case.family.designated
    if packet is None:
        return
    if event.status_before != event.status_after:
        case.opens_part = packet.kind in {"extension", "title"} and case.book.has(clauses.SHARED_RECORDS)
        if case.opens_part and packet.kind == "title" and event.kind in {"trade-mark", "design"}:
            case.family.designated |= {case.office}
        record.parts.pop(case.office, None)  # the periods of this part ran on another ledger
    elif (
        record.has_parts and event.outcome == "final" and not event.reason and packet.dossier and packet.dossier.licence
    ):
        licences.recognised(record.licences, packet.dossier.licence, packet.to_office, case.day)


def _note_item(case: EntryContext, item: RecordItem, arrival: Arrival) -> None:
    record, family, content = case.book.record(arrival.right), case.family, item.content
    abroad = record.abroad = record.abroad or Abroad()
    family.has_duties |= item.sort == "duties"
    family.is_renewed |= item.sort == "international" and item.version > 1
    match item.sort:
        case _ if content is None:
            abroad.withdrawn.update(filter(None, (abroad.asked.get(item.key),)))
        case "title" if arrival.again or item.version > abroad.title_version:
            abroad.title_version = item.version
            case.titles.append(_owners(content.tokens))
        case "designation":
            abroad.asked[item.key] = content.designation.office
            family.has_stated_days |= bool(content.designation.awaits)
            if content.designation.route in {"madrid", "hague"}:
                family.designated |= {content.designation.office}
        case "filing":
            record.parent = content.divided_from or record.parent
        case "licences" if record.has_parts:
            licences.published(record.licences, content.licence, content.parent)
        case "international" if record.international or record.dates(content.basis):
            international = periods.registration(case, content.basis, content.route)
            while international.term.expires < content.expires_on.toordinal():
                international.renew()
        case _:
            pass


def _owners(tokens: Tokens) -> Owners:
    return tuple((owner, share, whole) for _, _, owner, share, whole in tokens)


def packet_in(body: bytes) -> Packet | None:
    """The packet that a `take` or an `open` hands in; None when its bytes have none."""
    found = _handed_in(body)
    return found[1] if found is not None and isinstance(found[1], Packet) else None


def _handed_in(body: bytes) -> tuple[str, Item] | None:
    """The link, and the item of its list."""
    try:
        content = transaction_of(body)
        act = decode_border_act(content.kind, content.payload)
        if isinstance(act, Take | Settle):
            return act.link, decode(act.proof, Proof).item
    except EncodingError:
        return None
    return (act.link, act.packet) if isinstance(act, Open) else None
