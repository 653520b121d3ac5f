"""Apply verified packets and replies to a ledger's registers: the record items they carry, and their requests.

A link works in one of two modes. If it shares records, the items of a right's record are replicated and a request
refers to them. Otherwise each request carries a dossier of the right.

This needs neither keys nor outboxes, so a report can replay it from a trace.

Not here: proofs, expiry and outboxes (`border`), and the law (`ipchain.rights.linked_ledgers.requests`,
`ipchain.rights.linked_ledgers.crossing`).
"""

from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.errors import EncodingError
from ipchain.foundation.names import OfficeId, RightId
from ipchain.interop.packets import NO_OFFICE, News, Packet, PacketKind, SendPacket, SharingPacket
from ipchain.interop.publishing import PieceAssembler
from ipchain.ledger.transaction import SignedTransaction
from ipchain.rights.linked_ledgers import crossing, requests
from ipchain.rights.linked_ledgers.crossing import Cargo
from ipchain.rights.linked_ledgers.record_items import FILING, Key, RecordItem, decode_items
from ipchain.rights.linked_ledgers.requests import OutgoingRequest, RequestDecision
from ipchain.rights.records.receipt import Receipt
from ipchain.rights.records.ruling import Entered, Refused
from ipchain.rights.register import Registers
from ipchain.rights.view import EntryAt

FORMAL_REFUSALS: Final = {
    "too-late",
    "unreadable",
    "unknown-office",
    "office-suspended",
    "other-mechanism",
    "right-exists",
}
"""The reasons for refusing a packet before any law is applied to it."""

CARGO_BY_PACKET_KIND: Final[dict[PacketKind, Cargo]] = {
    "extension": "extension",
    "licence": "licence",
    "title": "title",
}


_DOSSIER_FALLBACK_REFUSALS: Final = (Refused("other-mechanism"), Refused("entry-unknown"))
"""After these refusals, a ledger that began under an earlier edition of the law sends the request as a dossier.

It still accepts the `send` of an extension, and of a licence that was entered under that edition.
"""


class CopyResult(Struct, frozen=True):
    """The record `items` received and the `newer_items` that were stored, or the `reason` for storing none."""

    items: tuple[RecordItem, ...] = ()
    newer_items: tuple[RecordItem, ...] = ()
    reason: str = ""


class RecordExchange:
    """Applies the traffic of all links to one office's replica of the registers."""

    __slots__ = ("_pieces", "_registers", "_source_links")

    def __init__(self, registers: Registers) -> None:
        self._registers = registers
        self._pieces = PieceAssembler()
        self._source_links: dict[tuple[RightId, Key], str] = {}
        """The link over which each stored item arrived."""

    def judge_outgoing(self, act: SendPacket, cargo: Cargo, at: EntryAt) -> OutgoingRequest | Refused:
        """Decide whether an outgoing request may be sent."""
        registers = self._registers
        case = registers.build_rule_context(at.office, at)
        shares = registers.neighbours.shared_groups_by_link.get(act.link)
        if shares is not None:
            request = requests.judge_send(cargo, act.right, act.to_office, act.entry, case, registers, shares)
            if registers.neighbours.after_upgrade is None or request not in _DOSSIER_FALLBACK_REFUSALS:
                return request

        result = crossing.send(cargo, act.right, act.to_office, act.entry, case)
        return result if isinstance(result, Refused) else OutgoingRequest(*result)

    def store_update(self, link: str, update: News, at: EntryAt) -> CopyResult | None:
        """Store the items of a record update that are newer than ours. Return None while pieces of it are missing."""
        registers = self._registers
        right_id = update.right
        encoded_items = self._pieces.add(link, update)
        if encoded_items is None:
            return None
        try:
            items = decode_items(encoded_items)
        except EncodingError:
            return CopyResult(reason="unreadable")
        if link not in registers.neighbours.shared_groups_by_link:
            return CopyResult(reason="other-mechanism")
        if reason := registers.check_items(right_id, items):
            return CopyResult(reason=reason)

        record = registers.shared_records.get(right_id)
        right = registers.right(right_id)

        def is_newer(item: RecordItem) -> bool:
            if record is None or record.should_accept(item, right):
                return True
            # What arrived over a link before it was reopened may have been forged, so a resent item replaces it.
            is_suspect = update.again and self._source_links.get((right_id, item.key)) == link and item.key != FILING
            return is_suspect and not record.may_write(item.key, right) and item != record.items[item.key]

        newer_items = tuple(filter(is_newer, items))
        self._source_links.update(((right_id, item.key), link) for item in newer_items)
        if newer_items:
            registers.merge_foreign_items(right_id, newer_items, replace(at, office=NO_OFFICE))
        return CopyResult(items, newer_items)

    def judge_incoming(self, packet: Packet, at: EntryAt) -> RequestDecision:
        """Decide on an incoming request that has not expired. This changes no state."""
        registers = self._registers
        cargo = CARGO_BY_PACKET_KIND.get(packet.kind)
        dossier = packet.dossier
        uses_shared_record = packet.link in registers.neighbours.shared_groups_by_link
        if (
            uses_shared_record
            and registers.neighbours.after_upgrade is not None
            and not isinstance(packet, SharingPacket)
        ):
            uses_shared_record = bool(packet.hashlock) and packet.right in registers.shared_records
        if cargo is None or (dossier is None and not uses_shared_record):
            return RequestDecision(Refused("unreadable"))
        if reason := registers.check_office(packet.to_office):
            return RequestDecision(Refused(reason))

        case = registers.build_rule_context(packet.to_office, at)
        if uses_shared_record:
            right = registers.right(packet.right)
            if right is None:
                return RequestDecision(Refused("unknown-right"))
            if right.id not in registers.shared_records:
                return RequestDecision(Refused("right-exists"))
            licence = packet.licence if isinstance(packet, SharingPacket) else None
            return requests.judge_request(cargo, right, dossier, licence, case, registers)

        assert dossier is not None, packet
        ruling = crossing.judge_dossier(cargo, dossier, case)
        if dossier.licence is None or ruling.reason in FORMAL_REFUSALS:
            return RequestDecision(ruling)
        return RequestDecision(ruling, crossing.build_licence_request(packet.right, dossier.licence, case))

    def judge_reply(self, packet: Packet, right_id: RightId, reason: str, at: EntryAt) -> RequestDecision | None:
        """Decide what the sender records of the reply to its packet. Return None if there is nothing to record.

        `reason` is the peer's reason for refusing, and empty if it accepted.
        """
        registers = self._registers
        cargo = CARGO_BY_PACKET_KIND.get(packet.kind)
        if cargo is None:
            return None

        case = registers.build_rule_context(packet.from_office, at)
        shares = registers.neighbours.shared_groups_by_link.get(packet.link)
        if shares is None or cargo == "title" or (cargo == "extension" and packet.dossier is not None):
            assert packet.dossier is not None, packet
            if shares is not None:
                case = replace(case, at=replace(at, office=NO_OFFICE))
            return RequestDecision(crossing.settle(cargo, packet.dossier, packet.to_office, case, taken=not reason))

        right = registers.right(right_id)
        reply_carries_part = "parts" in shares and reason not in {*FORMAL_REFUSALS, "released", "unknown-right"}
        if cargo != "extension" or reply_carries_part or right is None:
            return None
        return RequestDecision(requests.withdraw_designation(right, packet.to_office, case, taken=not reason))

    def close_entry(
        self,
        at: EntryAt,
        signed: SignedTransaction,
        right_id: RightId,
        office: OfficeId,
        decision: RequestDecision | None,
        copied: CopyResult | None = None,
        reference: str = "",
    ) -> Receipt:
        """Record the result of an entry about a packet, and return its receipt.

        An entry that stored newer record items takes effect even if its request was refused. `reference` identifies
        the request at its sender.
        """
        registers = self._registers
        ruling = decision.ruling if decision else None
        right_before = registers.right(right_id)
        reference = reference or signed.content.reference
        newer_items = copied.newer_items if copied else ()
        if isinstance(ruling, Refused) and newer_items and right_before is not None:
            ruling = Entered(right_before, reason=ruling.reason, grounds=ruling.grounds)

        receipt = registers.close_entry(at, signed, right_id, office or at.office, ruling, reference)
        if decision is not None and decision.act is not None:
            refusal = decision.ruling.reason if isinstance(decision.ruling, Refused) else ""
            registers.index_request(reference, office, at.entry, decision.act, refusal, right_before)
        if any(map(_is_inherited_designation, newer_items)):
            return replace(
                receipt, divided_right=right_id
            )  # the offices on this ledger must now answer the designation
        return receipt


def _is_inherited_designation(item: RecordItem) -> bool:
    if item.item_type != "designation":
        return False
    content = item.content
    return bool(content and content.designation.inherits)
