"""What the entries of a ledger's border did to its registers, done again from the trace.

The events of an entry say that its proof was believed, so no key is needed. The law judges each packet again.
"""

from collections.abc import Mapping, Sequence
from typing import cast

from ipchain.encoding import decode
from ipchain.interop.exchange import ABOUT_RIGHTS, NOT_JUDGED, Exchange
from ipchain.interop.packets import (
    NO_OFFICE,
    BorderAct,
    Item,
    Open,
    Packet,
    PacketKind,
    Send,
    Settle,
    Take,
    decode_border_act,
    news_in,
    reference_of,
)
from ipchain.interop.proofs import Proof
from ipchain.ledger.transaction import SignedTransaction
from ipchain.names import RightId
from ipchain.rights.crossing import Dossier
from ipchain.rights.receipt import Receipt
from ipchain.rights.register import Registers
from ipchain.rights.requests import RequestDecision
from ipchain.rights.ruling import Refused
from ipchain.rights.view import EntryAt
from ipchain.trace import EntryExecuted, PacketHeld, PacketSent, PacketSettled, PacketTaken, ProofRefused

Crossed = PacketSent | PacketHeld | PacketTaken | PacketSettled | ProofRefused


class ReplayedBorder:
    """`events` are those of this ledger's border, of any office."""

    def __init__(self, registers: Registers, events: Sequence[Crossed]) -> None:
        self._registers, self._exchange = registers, Exchange(registers)
        self._of_entry: Mapping[str, Crossed] = {event.entry: event for event in reversed(events)}
        self._sent = {event.packet: event for event in events if isinstance(event, PacketSent)}
        self._dossiers: dict[str, Dossier] = {}

    def execute(self, entry: EntryExecuted, signed: SignedTransaction) -> Receipt | None:
        """Execute one entry of the border. One that takes a request about a right has a receipt."""
        exchange, event = self._exchange, self._of_entry.get(entry.entry)
        if self._registers.open_entry(signed) or event is None:
            return None
        if isinstance(event, ProofRefused) and event.reason != "unknown-packet":
            return None
        act = decode_border_act(signed.content.kind, signed.content.payload)
        at, item = EntryAt(entry.height, entry.index, signed.digest, entry.signer), item_in(act)
        news = news_in(item) if item is not None else None
        copied = exchange.copy(event.link, news, at) if news is not None else None
        if isinstance(event, PacketTaken) and isinstance(item, Packet) and item.kind in ABOUT_RIGHTS:
            self._registers.shown_by_others.add(item.right)
            is_judged = event.reason not in NOT_JUDGED
            judged = exchange.judge(item, at) if is_judged else RequestDecision(Refused(event.reason))
            return exchange.close(at, signed, item.right, item.to_office, judged, copied, reference_of(item))
        if isinstance(event, PacketSent) and isinstance(act, Send) and act.kind in ABOUT_RIGHTS:
            sent = exchange.send(act, ABOUT_RIGHTS[act.kind], at)
            if not isinstance(sent, Refused):
                self._dossiers[event.packet] = sent.dossier
                exchange.close(at, signed, act.right, NO_OFFICE, RequestDecision(sent.ruling))
        elif isinstance(event, PacketSettled) and (first := self._sent.get(event.packet)):
            self._settle(first, event.reason, at, signed)
        return None

    def _settle(self, sent: PacketSent, reason: str, at: EntryAt, signed: SignedTransaction) -> None:
        name, dossier, kind = RightId(sent.right), self._dossiers.get(sent.packet), cast("PacketKind", sent.kind)
        if dossier is not None or not sent.entry:
            packet = Packet(sent.number, sent.link, "", kind, sent.from_office, sent.to_office, 0, dossier)
            if judged := self._exchange.answered(packet, name, reason, at):
                self._exchange.close(at, signed, name, sent.from_office, judged)


def item_in(act: BorderAct) -> Item | None:
    """What a believed entry of the border hands in."""
    if isinstance(act, Take | Settle):
        return decode(act.proof, Proof).item
    return act.packet if isinstance(act, Open) else None
