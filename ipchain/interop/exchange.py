"""What believed packets and replies do to the registers of a ledger: the items that they bring, and their requests.

It needs no key and no list, so a report can do it again from a trace.

Not here: proofs, expiry and the lists (`border`), and the law (`ipchain.rights.requests`, `ipchain.rights.crossing`).
"""

from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.errors import EncodingError
from ipchain.interop.packets import NO_OFFICE, News, Packet, PacketKind, Send, SharingPacket
from ipchain.interop.publishing import Pieces
from ipchain.ledger.transaction import SignedTransaction
from ipchain.names import OfficeId, RightId
from ipchain.rights import crossing, requests
from ipchain.rights.crossing import Cargo
from ipchain.rights.receipt import Receipt
from ipchain.rights.record_items import FILING, Key, RecordItem, decode_items
from ipchain.rights.register import Registers
from ipchain.rights.requests import RequestDecision, Sent
from ipchain.rights.ruling import Entered, Refused, Ruling
from ipchain.rights.view import EntryAt

NOT_JUDGED: Final = {"too-late", "unreadable", "unknown-office", "office-suspended", "other-mechanism", "right-exists"}
"""Answers that a packet gets before any law has seen it."""

ABOUT_RIGHTS: Final[dict[PacketKind, Cargo]] = {"extension": "extension", "licence": "licence", "title": "title"}


_GO_AS_DOSSIERS: Final = (Refused("other-mechanism"), Refused("entry-unknown"))
"""A ledger that began under an earlier edition still takes the `send` of an extension, and of a licence from then."""


class Copied(Struct, frozen=True):
    """The `items` that news brought, and the `newer` ones of them that were kept; or the `reason` to keep none."""

    items: tuple[RecordItem, ...] = ()
    newer: tuple[RecordItem, ...] = ()
    reason: str = ""


class Exchange:
    """One office's replica, for all links of its ledger."""

    __slots__ = ("_came_by", "_pieces", "_registers")

    def __init__(self, registers: Registers) -> None:
        self._registers = registers
        self._pieces = Pieces()
        self._came_by: dict[tuple[RightId, Key], str] = {}
        """The link that brought each item of this copy."""

    def send(self, act: Send, cargo: Cargo, at: EntryAt) -> Sent | Refused:
        """Judge a request that is to leave."""
        registers, case = self._registers, self._registers.case(at.office, at)
        if (shares := registers.neighbours.shares.get(act.link)) is not None:
            asked = requests.send(cargo, act.right, act.to_office, act.entry, case, registers, shares)
            if registers.neighbours.later is None or asked not in _GO_AS_DOSSIERS:
                return asked
        sent = crossing.send(cargo, act.right, act.to_office, act.entry, case)
        return sent if isinstance(sent, Refused) else Sent(*sent)

    def copy(self, link: str, news: News, at: EntryAt) -> Copied | None:
        """Keep the newer items of some news. None while pieces of it are missing."""
        registers, name = self._registers, news.right
        if (raw := self._pieces.add(link, news)) is None:
            return None
        try:
            items = decode_items(raw)
        except EncodingError:
            return Copied(reason="unreadable")
        if link not in registers.neighbours.shares:
            return Copied(reason="other-mechanism")
        if reason := registers.refusal_of_items(name, items):
            return Copied(reason=reason)
        record, right = registers.records.get(name), registers.right(name)

        def is_newer(item: RecordItem) -> bool:
            if record is None or record.is_news(item, right):
                return True
            # What a link brought before it was reopened may have been a lie.
            is_doubted = news.again and self._came_by.get((name, item.key)) == link and item.key != FILING
            return is_doubted and not record.keeps(item.key, right) and item != record.items[item.key]

        newer = tuple(filter(is_newer, items))
        self._came_by.update(((name, item.key), link) for item in newer)
        if newer:
            registers.copy_in(name, newer, replace(at, office=NO_OFFICE))
        return Copied(items, newer)

    def judge(self, packet: Packet, at: EntryAt) -> RequestDecision:
        """Judge a request that is in time. It changes nothing."""
        registers, cargo, dossier = self._registers, ABOUT_RIGHTS.get(packet.kind), packet.dossier
        is_whole = packet.link in registers.neighbours.shares
        if registers.neighbours.later is not None and not isinstance(packet, SharingPacket):
            is_whole = is_whole and bool(packet.hashlock) and packet.right in registers.records
        if cargo is None or (dossier is None and not is_whole):
            return RequestDecision(Refused("unreadable"))
        if reason := registers.refusal_of_office(packet.to_office):
            return RequestDecision(Refused(reason))
        case = registers.case(packet.to_office, at)
        if is_whole:
            right = registers.right(packet.right)
            if right is None or right.id not in registers.records:
                return RequestDecision(Refused("unknown-right" if right is None else "right-exists"))
            licence = packet.licence if isinstance(packet, SharingPacket) else None
            return requests.take(cargo, right, dossier, licence, case, registers)
        assert dossier is not None, packet
        ruling = crossing.take(cargo, dossier, case)
        if dossier.licence is None or ruling.reason in NOT_JUDGED:
            return RequestDecision(ruling)
        return RequestDecision(ruling, crossing.licence_asked(packet.right, dossier.licence, case.office, case.today))

    def answered(self, packet: Packet, name: RightId, reason: str, at: EntryAt) -> RequestDecision | None:
        """What the sender notes of the answer to its packet about this right."""
        registers, cargo = self._registers, ABOUT_RIGHTS.get(packet.kind)
        if cargo is None:
            return None
        case, shares = registers.case(packet.from_office, at), registers.neighbours.shares.get(packet.link)
        if shares is None or cargo == "title" or (cargo == "extension" and packet.dossier is not None):
            assert packet.dossier is not None, packet
            case = case if shares is None else replace(case, at=replace(at, office=NO_OFFICE))
            return RequestDecision(crossing.settle(cargo, packet.dossier, packet.to_office, case, taken=not reason))
        right = registers.right(name)
        brings_part = "parts" in shares and reason not in {*NOT_JUDGED, "released", "unknown-right"}
        if cargo != "extension" or brings_part or right is None:
            return None
        return RequestDecision(requests.withdraw(right, packet.to_office, case, taken=not reason))

    def close(
        self,
        at: EntryAt,
        signed: SignedTransaction,
        name: RightId,
        office: OfficeId,
        judged: RequestDecision | None,
        copied: Copied | None = None,
        reference: str = "",
    ) -> Receipt:
        """Write what came of an entry about a packet. One that brought items is final, whatever came of its request.

        `reference` is the name of the request at its sender.
        """
        registers, ruling = self._registers, judged.ruling if judged else None
        before, reference = registers.right(name), reference or signed.content.reference
        if isinstance(ruling, Refused) and copied is not None and copied.newer and before is not None:
            ruling = Entered(before, reason=ruling.reason)
        receipt = registers.close_entry(at, signed, name, office or at.office, ruling, reference)
        if judged is not None and judged.act is not None:
            registers.index_request(reference, office, at.entry, judged.act, _refusal(judged.ruling), before)
        asked = (item.content for item in (copied.newer if copied else ()) if item.sort == "designation")
        if any(one and one.designation.inherits for one in asked):
            return replace(receipt, divided=name)  # the offices here owe their answers
        return receipt


def _refusal(ruling: Ruling) -> str:
    return ruling.reason if isinstance(ruling, Refused) else ""
