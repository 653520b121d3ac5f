"""Replays a ledger's border entries from the trace: those that exchange packets with other ledgers.

An entry's events show whether its proof was accepted, so no key is needed. The legal rules judge each packet again.
"""

from collections.abc import Mapping, Sequence
from typing import cast

from ipchain.foundation.encoding import decode
from ipchain.foundation.names import RightId
from ipchain.foundation.trace import EntryExecuted, PacketHeld, PacketSent, PacketSettled, PacketTaken, ProofRefused
from ipchain.interop.exchange import CARGO_BY_PACKET_KIND, FORMAL_REFUSALS, RecordExchange
from ipchain.interop.packets import (
    NO_OFFICE,
    BorderAct,
    Item,
    OpenLock,
    Packet,
    PacketKind,
    SendPacket,
    SettlePacket,
    TakePacket,
    decode_border_act,
    get_record_update,
    get_request_reference,
)
from ipchain.interop.proofs import Proof
from ipchain.ledger.transaction import SignedTransaction
from ipchain.rights.linked_ledgers.crossing import Dossier
from ipchain.rights.linked_ledgers.requests import RequestDecision
from ipchain.rights.records.receipt import Receipt
from ipchain.rights.records.ruling import Refused
from ipchain.rights.register import Registers
from ipchain.rights.view import EntryAt

BorderEvent = PacketSent | PacketHeld | PacketTaken | PacketSettled | ProofRefused


class ReplayedBorder:
    """Applies border entries to the registers. `events` are this ledger's border events, from any office."""

    def __init__(self, registers: Registers, events: Sequence[BorderEvent]) -> None:
        self._registers = registers
        self._exchange = RecordExchange(registers)
        self._event_by_entry: Mapping[str, BorderEvent] = {event.entry: event for event in reversed(events)}
        self._sent = {event.packet: event for event in events if isinstance(event, PacketSent)}
        self._dossiers: dict[str, Dossier] = {}

    def execute(self, entry: EntryExecuted, signed: SignedTransaction) -> Receipt | None:
        """Execute one border entry. Return a receipt only if it receives a request about a right."""
        exchange = self._exchange
        event = self._event_by_entry.get(entry.entry)
        if self._registers.open_entry(signed) or event is None:
            return None
        if isinstance(event, ProofRefused) and event.reason != "unknown-packet":
            return None

        act = decode_border_act(signed.content.kind, signed.content.payload)
        position = EntryAt(entry.height, entry.index, signed.digest, entry.signer)
        item = extract_border_item(act)
        update = get_record_update(item) if item is not None else None
        copied = exchange.store_update(event.link, update, position) if update is not None else None

        if isinstance(event, PacketTaken) and isinstance(item, Packet) and item.kind in CARGO_BY_PACKET_KIND:
            self._registers.note_known_elsewhere(item.right)
            is_judged = event.reason not in FORMAL_REFUSALS
            decision = exchange.judge_incoming(item, position) if is_judged else RequestDecision(Refused(event.reason))
            return exchange.close_entry(
                position, signed, item.right, item.to_office, decision, copied, get_request_reference(item)
            )
        if isinstance(event, PacketSent) and isinstance(act, SendPacket) and act.kind in CARGO_BY_PACKET_KIND:
            sent = exchange.judge_outgoing(act, CARGO_BY_PACKET_KIND[act.kind], position)
            if not isinstance(sent, Refused):
                self._dossiers[event.packet] = sent.dossier
                exchange.close_entry(position, signed, act.right, NO_OFFICE, RequestDecision(sent.ruling))
        elif isinstance(event, PacketSettled) and (sent_event := self._sent.get(event.packet)):
            self._settle(sent_event, event.reason, position, signed)
        return None

    def _settle(self, sent: PacketSent, reason: str, position: EntryAt, signed: SignedTransaction) -> None:
        right_id = RightId(sent.right)
        dossier = self._dossiers.get(sent.packet)
        kind = cast("PacketKind", sent.kind)
        if dossier is not None or not sent.entry:
            packet = Packet(sent.number, sent.link, "", kind, sent.from_office, sent.to_office, 0, dossier)
            if decision := self._exchange.judge_reply(packet, right_id, reason, position):
                self._exchange.close_entry(position, signed, right_id, sent.from_office, decision)


def extract_border_item(act: BorderAct) -> Item | None:
    """Extract the item that an accepted border entry delivers; None if it delivers none."""
    if isinstance(act, TakePacket | SettlePacket):
        return decode(act.proof, Proof).item
    return act.packet if isinstance(act, OpenLock) else None
