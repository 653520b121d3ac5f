"""The border of a ledger: executes `send`, `take` and `settle` for each of its links, and hash locks.

Only what took effect is listed. A packet with a believed proof always gets a reply, also when it is late or the law
refuses it. A proof that is not believed gets none, so a forger cannot spend a packet. Expiry counts by the ledger time
of the receiver. Any office may hand a proof in; the law and the register are those of the office in the packet.

The border follows from the entries alone, so a restart rebuilds it. It changes the root only when it is used.

Not here: what packets do to the registers (`exchange`), the news of shared records (`sharing`), decisions
(`following`), identities (`registry`), and carrying proofs (`ipchain.ecosystem`).
"""

from collections.abc import Sequence
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.encoding import decode, size_bytes
from ipchain.errors import EncodingError, invariant
from ipchain.governance.constitution import Constitution
from ipchain.governance.council import Council
from ipchain.governance.link_changes import change_in
from ipchain.identity.holders import HolderAct, HolderRecord
from ipchain.identity.key_changes import KeyChange
from ipchain.interop.exchange import ABOUT_RIGHTS, Copied, Exchange
from ipchain.interop.following import Following
from ipchain.interop.hash_lock import Locks
from ipchain.interop.inbox import Inbox
from ipchain.interop.link import Link, named_in, releasing
from ipchain.interop.link_end import ITEMS_SHOWN, LinkEnd, Stamp, about_packet, unsigned
from ipchain.interop.outbox import Outbox
from ipchain.interop.packets import (
    NO_OFFICE,
    NO_RIGHT,
    OF_THE_BORDER,
    BorderAct,
    Decision,
    Handover,
    HolderNotice,
    KeyNotice,
    Lock,
    News,
    Open,
    Packet,
    PacketKind,
    Release,
    Reply,
    Send,
    Settle,
    SharingPacket,
    Signers,
    Take,
    decode_border_act,
    news_in,
    reference_of,
)
from ipchain.interop.proofs import Proof
from ipchain.interop.publishing import PIECE_BYTES
from ipchain.interop.registry import Identities, notices_of
from ipchain.interop.sharing import Sharing
from ipchain.ledger.key_registry import KeyChangeApplied, KeyRegistry
from ipchain.ledger.transaction import SignedTransaction
from ipchain.names import Height, Micros, OfficeId, RightId
from ipchain.rights import clauses
from ipchain.rights.reasons import REASONS
from ipchain.rights.receipt import Receipt
from ipchain.rights.record_items import encode_items
from ipchain.rights.register import Registers
from ipchain.rights.requests import RequestDecision, Sent
from ipchain.rights.ruling import Refused, Ruling
from ipchain.rights.view import EntryAt
from ipchain.trace import (
    BorderEvent,
    HolderNamed,
    MembersBelieved,
    MembersListed,
    PacketHeld,
    PacketSettled,
    PacketTaken,
    ProofRefused,
)

__all__ = ["ITEMS_SHOWN", "MOST_PACKET_BYTES", "Border", "Executed", "Happened", "LinkEnd", "is_late"]

MOST_PACKET_BYTES: Final = 16 * 1024
"""Half an entry. The other half has room for the path and 200 signatures."""

Happened = BorderEvent | KeyChangeApplied

Executed = tuple[Receipt, tuple[Happened, ...]]
"""The receipt of an entry and its events. The office that records an event puts its own code in."""


class _Entry(Struct, frozen=True):
    """An entry in execution, with the ledger time of its block."""

    signed: SignedTransaction
    place: EntryAt
    link: str
    at: Micros

    @property
    def stamp(self) -> Stamp:
        """The first fields of its events."""
        return NO_OFFICE, self.place.height, self.link, self.at, self.signed.name, self.signed.content.reference


def is_late(packet: Packet, at: Micros) -> bool:
    """True if the packet has expired at this ledger time of its receiver."""
    return at >= packet.expires_at


class Border:
    """One office's replica of all links of its ledger."""

    __slots__ = (
        "_adopted",
        "_ends",
        "_exchange",
        "_keys",
        "_registers",
        "_reviews",
        "_seated",
        "_sharing",
        "following",
        "has_links",
        "identities",
    )

    def __init__(self, links: Sequence[Link], registers: Registers, keys: KeyRegistry, council: Council) -> None:
        validators = council.constitution.validators
        self.following: Final = Following(council)
        self.identities: Final = Identities(links, keys)
        self._registers = registers
        self._keys = keys
        self._seated = set(council.constitution.members)
        """The offices that are or were members."""
        self._exchange = Exchange(registers)
        self._reviews: list[Open] = []
        self._adopted: set[str] = set()
        """The versions that motions have adopted."""
        self._ends = {
            link.id: LinkEnd(
                link, Outbox(link, Signers(0, tuple(sorted(link.notaries or validators)))), Inbox(link), Locks(link)
            )
            for link in links
        }
        invariant(len(self._ends) == len(links), "border.links-distinct", links=[link.id for link in links])
        self._sharing = Sharing(self._ends, registers, self._exchange)
        self.has_links: Final = bool(links)

    def end(self, link: str) -> LinkEnd | None:
        """The state of the link with this name. Read-only."""
        return self._ends.get(link)

    def execute(self, height: Height, index: int, at: Micros, signed: SignedTransaction) -> Executed:
        """Execute a readable entry with a verb of the border, in a block with the ledger time `at`."""
        refusal = self._registers.open_entry(signed)
        if refusal == "repeated":
            return self._registers.repeated(signed), ()
        act = _act_of(signed)
        place = EntryAt(height, index, signed.digest, signed.content.office)
        entry = _Entry(signed, place, "" if act is None or isinstance(act, HolderAct) else act.link, at)
        if refusal or act is None:
            return self._close(entry, Refused(refusal or "unreadable")), ()
        if isinstance(act, HolderAct):
            return self._enter_holder(entry, act)
        end = self._ends.get(act.link)
        if isinstance(act, Take | Settle):
            return self._refuse_proof(entry, "unknown-link") if end is None else self._receive(entry, end, act)
        if end is None:
            return self._close(entry, Refused("unknown-link"), act.right if isinstance(act, Send) else NO_RIGHT), ()
        match act:
            case Send():
                return self._send(entry, end, act)
            case Lock():
                return self._lock(entry, end, act.packet), ()
            case Open() if not act.packet.hashlock and act.packet.number in end.in_review:
                return self._end_review(entry, end, act)
            case Open():
                return self._open(entry, end, act.packet, act.secret)
            case Release():
                return self._release(entry, end, act.number)

    def list_members(self, height: Height, at: Micros, constitution: Constitution) -> list[BorderEvent]:
        """List a handover on each link whose signers, or their event keys, have changed."""
        events: list[BorderEvent] = []
        members = constitution.members
        self._seated.update(members)
        expelled = self._seated.difference(members) if self._registers.has(clauses.SHARED_RECORDS) else ()
        for end in self._ends.values():
            before, offices = (
                end.outbox.signers,
                tuple(sorted({*(end.outbox.notaries or constitution.validators)}.difference(expelled))),
            )
            keys = tuple((one, key) for one in offices if (key := self._keys.rotated_event_key(one)) is not None)
            if (offices, keys) != (before.offices, before.keys):
                number, epoch = len(end.outbox.items), before.epoch + 1
                end.outbox.append(Handover(number, Signers(epoch, offices, keys)), height, at)
                events.append(MembersListed(NO_OFFICE, height, end.link.id, at, number, epoch, offices))
        return events

    def adopt(self, height: Height, at: Micros, version: str) -> list[BorderEvent]:
        """Follow a motion that adopted this version. If it names the signers of a link, that opens again."""
        self._adopted.add(version)
        change = change_in(version) if self._registers.has(clauses.SHARED_RECORDS) else None
        if change and (end := self._ends.get(change.link)):
            if change.notaries and end.link.notaries:
                end.outbox.notaries = change.notaries
            if change.signatures:
                end.inbox.need(change.signatures)
        if announced := self._sharing.announce_edition(height, at):
            return announced
        link, signers = named_in(version) or ("", None)
        if signers is None or link not in self._ends:
            return []
        end, stamp = self._ends[link], (NO_OFFICE, height, link, at, "", "")
        end.inbox.reopen(signers, at)
        events: list[BorderEvent] = [MembersBelieved(*stamp[:4], signers.epoch, signers.offices, ())]
        if link in self._registers.neighbours.shares:
            events += (
                end.post(self._registers, stamp, end.next_packet("again")),
                *self._sharing.list_again(end, stamp),
            )
        return events

    def announce_key(
        self, height: Height, index: int, at: Micros, signed: SignedTransaction, change: KeyChange
    ) -> list[BorderEvent]:
        """On a registry, tell all other ledgers of the key change that this entry made."""
        notice = self.identities.notice_of(change)
        entry = _Entry(signed, EntryAt(height, index, signed.digest, signed.content.office), "", at)
        return [] if notice is None else self._announce(entry, "key", notice)

    def publish(self, height: Height, at: Micros) -> list[BorderEvent]:
        """After a block: list what other ledgers must hear of it."""
        return self._sharing.publish(height, at)

    # ---- the three entries -----------------------------------------------------------------------

    def _send(self, entry: _Entry, end: LinkEnd, act: Send) -> Executed:
        link, office = end.link, entry.place.office
        if reason := end.inbox.refusal(entry.at):
            return self._close(entry, Refused(reason), act.right), ()
        if bool(act.hashlock) != (link.hash_lock and act.kind == "title"):
            return self._close(entry, Refused("other-mechanism"), act.right), ()
        sent, notice = None, None
        if act.kind == "decision":
            decision = self.following.decision(act.entry)
            if isinstance(decision, str):
                return self._close(entry, Refused(decision)), ()
            notice = decision
        elif act.kind in ABOUT_RIGHTS:
            judged = self._exchange.send(act, ABOUT_RIGHTS[act.kind], entry.place)
            if isinstance(judged, Refused):
                return self._close(entry, judged, act.right), ()
            sent = judged
        elif act.kind != "heartbeat":
            return self._close(entry, Refused("unreadable")), ()  # the other kinds leave by themselves
        dossier = sent.dossier if sent else None
        number, expires_at = len(end.outbox.items), entry.at + link.expires_us
        packet = Packet(
            number, link.id, link.here, act.kind, office, act.to_office, expires_at, dossier, act.hashlock, notice
        )
        is_request = sent is not None and (act.kind == "title" or sent.licence is not None)
        if sent is not None and is_request and link.id in self._registers.neighbours.shares:
            return self._send_with_items(entry, end, packet, sent)
        if size_bytes(packet) > MOST_PACKET_BYTES:
            return self._close(entry, Refused("packet-too-long"), act.right), ()
        event = end.post(self._registers, entry.stamp, packet)
        self._sharing.note_dossier(packet)
        return self._close(entry, sent.ruling if sent else None, packet.right), (event,)

    def _send_with_items(self, entry: _Entry, end: LinkEnd, packet: Packet, sent: Sent) -> Executed:
        """Items need signatures, so those of a title under a hash lock go in a packet of their own."""
        name, reference = packet.right, entry.signed.content.reference.partition("/to/")[0]
        if size_bytes((packet, reference, sent.licence)) > MOST_PACKET_BYTES - PIECE_BYTES:
            return self._close(entry, Refused("packet-too-long"), name), ()
        receipt = self._exchange.close(
            entry.place, entry.signed, name, NO_OFFICE, RequestDecision(sent.ruling), None, reference
        )
        if packet.hashlock:
            return receipt, (
                end.post(self._registers, entry.stamp, packet),
                *self._sharing.list_news(end, unsigned(entry.stamp), name),
            )
        return receipt, tuple(self._sharing.request(end, entry.stamp, name, packet, reference, sent.licence))

    def _receive(self, entry: _Entry, end: LinkEnd, act: Take | Settle) -> Executed:
        try:
            proof = decode(act.proof, Proof)
        except EncodingError:
            return self._refuse_proof(entry, "proof-unreadable")
        item = proof.item
        if isinstance(item, Reply) != isinstance(act, Settle):
            return self._refuse_proof(entry, "proof-unreadable")
        if self._sharing.is_too_early(end.link.id, news_in(item)):
            return self._refuse_proof(entry, "out-of-order")
        if reason := end.inbox.admit(proof, entry.at):
            return self._refuse_proof(entry, reason)
        match item:
            case Packet():
                return self._take(entry, end, item, proof)
            case Reply():
                return self._settle(entry, end, item, proof)
            case Handover(_, signers):
                event = MembersBelieved(*entry.stamp[:4], signers.epoch, signers.offices, proof.signers)
                return self._close(entry, None), (event,) if end.inbox.follow(signers) else ()

    def _take(self, entry: _Entry, end: LinkEnd, packet: Packet, proof: Proof) -> Executed:
        copied, arrived = self._sharing.copy(entry.stamp, entry.place, packet)
        is_reviewed = packet.kind == "extension" and packet.to_office in end.link.reviewers
        if is_reviewed and copied is not None and not copied.reason and not is_late(packet, entry.at):
            end.in_review[packet.number] = packet
            self._reviews.append(_review_of(packet))
            receipt = self._exchange.close(entry.place, entry.signed, packet.right, NO_OFFICE, None, copied)
            held = PacketHeld(*entry.stamp, *about_packet(packet), packet.to_office, proof.head.epoch, proof.signers)
            return receipt, (*arrived, held)
        receipt, events = self._answer(entry, end, packet, copied, proof)
        return receipt, (*arrived, *events)

    def take_reviews(self) -> list[Open]:
        """For each extension that has come since the last call: what its office enters when the clerk is through."""
        reviews, self._reviews = self._reviews, []
        return reviews

    def _end_review(self, entry: _Entry, end: LinkEnd, act: Open) -> Executed:
        packet = end.in_review[act.packet.number]
        if act != _review_of(packet):
            return self._close(entry, Refused("unknown-packet")), ()
        if entry.place.office != packet.to_office:
            return self._close(entry, Refused("not-designated"), packet.right), ()
        return self._answer(entry, end, end.in_review.pop(packet.number), Copied(), None)

    def _answer(
        self, entry: _Entry, end: LinkEnd, packet: Packet, copied: Copied | None, proof: Proof | None
    ) -> Executed:
        """Judge a packet and list the reply. Without a `proof` it comes from its review, and was in time."""
        is_locked = packet.hashlock or (end.link.hash_lock and packet.kind == "title")
        happened: Sequence[Happened] = ()
        judged: RequestDecision | None
        if proof is None:
            judged = self._exchange.judge(packet, entry.place)
        elif packet.notice is None:
            judged = RequestDecision(Refused("other-mechanism")) if is_locked else self._judge(entry, packet, copied)
        else:
            refused, happened = self._take_notice(entry, end.link, packet)
            judged = RequestDecision(refused) if refused else None
        reason, name, office = judged.ruling.reason if judged else "", packet.right, packet.to_office
        self._registers.shown_by_others.add(name)
        about = (entry.place, entry.signed, name, office, judged, copied, reference_of(packet))
        reply, stamp = Reply(len(end.outbox.items), packet.number, packet.digest, reason), unsigned(entry.stamp)
        if copied is None or copied.reason or name not in self._registers.records:
            end.put(self._registers, entry.stamp, reply)
            receipt = self._exchange.close(*about)
        else:
            receipt = self._exchange.close(*about)
            reply, happened = self._sharing.reply(end, stamp, name, reply)
        if packet.kind == "edition" and not reason:
            self._sharing.note_edition(end.link.id)
        elif packet.kind == "again" and not reason:
            happened = self._sharing.list_again(end, stamp)
        signed = (proof.head.epoch, proof.signers) if proof else (0, ())
        event = PacketTaken(
            *entry.stamp, *about_packet(packet), office, packet.expires_at, reason, reply.number, *signed
        )
        return receipt, (event, *happened)

    def _judge(self, entry: _Entry, packet: Packet, copied: Copied | None = None) -> RequestDecision | None:
        if is_late(packet, entry.at):
            return RequestDecision(Refused("too-late"))
        if copied is not None and copied.reason:
            return RequestDecision(Refused(copied.reason))
        if packet.kind in {"items", "again"} and packet.link not in self._registers.neighbours.shares:
            return RequestDecision(Refused("other-mechanism"))
        if packet.kind in {"heartbeat", *OF_THE_BORDER}:
            return None if packet.dossier is None else RequestDecision(Refused("unreadable"))
        judged = self._exchange.judge(packet, entry.place)
        if not isinstance(judged.ruling, Refused):
            self._sharing.note_dossier(packet)
        return judged

    def _settle(self, entry: _Entry, end: LinkEnd, reply: Reply, proof: Proof) -> Executed:
        """The items of a reply count also if its packet was given up."""
        packet = end.unsettled.get(reply.answers)
        copied, arrived = self._sharing.copy(entry.stamp, entry.place, reply)
        if packet is None or packet.digest != reply.packet:
            name, refused = arrived[0].right if arrived else NO_RIGHT, RequestDecision(Refused("unknown-packet"))
            receipt = self._exchange.close(entry.place, entry.signed, RightId(name), NO_OFFICE, refused, copied)
            return receipt, (*arrived, ProofRefused(*entry.stamp, "unknown-packet"))
        del end.unsettled[reply.answers]
        reason = reply.reason if not reply.reason or reply.reason in REASONS else "reason-unknown"
        receipt, events = self._note_answer(entry, packet, reason, proof.head.epoch, proof.signers, copied)
        return receipt, (*arrived, *events)

    def _release(self, entry: _Entry, end: LinkEnd, number: int) -> Executed:
        if number not in end.unsettled:
            return self._close(entry, Refused("unknown-packet")), ()
        if releasing(end.link.id, number) not in self._adopted:
            return self._close(entry, Refused("not-released"), end.unsettled[number].right), ()
        if self._registers.has(clauses.SHARED_RECORDS) and not is_late(end.unsettled[number], entry.at):
            return self._close(entry, Refused("not-expired"), end.unsettled[number].right), ()
        return self._note_answer(entry, end.unsettled.pop(number), "released")

    def _note_answer(
        self,
        entry: _Entry,
        packet: Packet,
        reason: str,
        epoch: int = 0,
        signers: tuple[OfficeId, ...] = (),
        copied: Copied | None = None,
    ) -> Executed:
        judged = self._exchange.answered(packet, packet.right, reason, entry.place)
        about = (packet.right, packet.from_office, judged, copied, reference_of(packet))
        event = PacketSettled(*entry.stamp, *about_packet(packet), packet.to_office, reason, epoch, signers)
        return self._exchange.close(entry.place, entry.signed, *about), (event,)

    # ---- decisions and identities ----------------------------------------------------------------

    def _take_notice(self, entry: _Entry, link: Link, packet: Packet) -> tuple[Refused | None, Sequence[Happened]]:
        if is_late(packet, entry.at):
            return Refused("too-late"), ()
        match packet.notice:
            case Decision() as decision if packet.kind == "decision":
                reason = self.following.follow(link, decision, entry.place.height)
                return Refused(reason) if reason else None, ()
            case KeyNotice() | HolderNotice() if link.registry != link.peer:
                return Refused("not-the-registry"), ()
            case KeyNotice() as notice if packet.kind == "key":
                return None, self.identities.take_key(notice, entry.place.height)
            case HolderNotice() as notice if packet.kind == "holder":
                return None, [_named(entry, one) for one in self.identities.take_holders(notice)]
            case _:
                return Refused("unreadable"), ()

    def _enter_holder(self, entry: _Entry, act: HolderAct) -> Executed:
        identities = self.identities
        changed = identities.holders.enter(entry.place.office, act) if identities.is_registry else "not-the-registry"
        if isinstance(changed, str):
            return self._close(entry, Refused(changed)), ()
        if not changed:
            return replace(self._close(entry, None), outcome="pending"), ()
        sent = [event for notice in notices_of(changed) for event in self._announce(entry, "holder", notice)]
        return self._close(entry, None), (*(_named(entry, one) for one in changed), *sent)

    def _announce(self, entry: _Entry, kind: PacketKind, notice: KeyNotice | HolderNotice) -> list[BorderEvent]:
        """List a notice on every link, also on one that sleeps or is stopped: it waits there."""
        events: list[BorderEvent] = []
        for end in self._ends.values():
            if isinstance(notice, KeyNotice) and notice.office not in end.link.registered:
                continue
            packet = replace(end.next_packet(kind), from_office=entry.place.office, notice=notice)
            events.append(end.post(self._registers, replace(entry, link=end.link.id).stamp, packet))
        return events

    # ---- the hash lock ---------------------------------------------------------------------------

    def _lock(self, entry: _Entry, end: LinkEnd, packet: Packet) -> Receipt:
        """The law is asked already now, so that the owner keeps the secret if it would refuse."""
        reason = end.locks.refusal_to_lock(packet) or (
            "" if entry.place.office == packet.to_office else "not-designated"
        )
        judged = None if reason else self._judge(entry, packet)
        reason = judged.ruling.reason if judged else reason
        if reason == "unknown-right":
            reason = "out-of-order"  # the record is still on its way
        if reason:
            return self._close(entry, Refused(reason), packet.right)
        end.locks.lock(packet)
        return self._close(entry, None, packet.right)

    def _open(self, entry: _Entry, end: LinkEnd, packet: Packet, secret: bytes) -> Executed:
        if reason := end.locks.open(packet, secret, entry.at):
            return self._close(entry, Refused(reason), packet.right), ()
        if packet.sender == end.link.here:
            return self._note_answer(entry, packet, "" if secret else "too-late")
        judged = self._judge(entry, packet)
        reason = judged.ruling.reason if judged else ""
        event = PacketTaken(*entry.stamp, *about_packet(packet), packet.to_office, packet.expires_at, reason, -1, 0, ())
        return self._exchange.close(entry.place, entry.signed, packet.right, packet.to_office, judged), (event,)

    # ---- results ---------------------------------------------------------------------------------

    def _refuse_proof(self, entry: _Entry, reason: str) -> Executed:
        return self._close(entry, Refused(reason)), (ProofRefused(*entry.stamp, reason),)

    def _close(self, entry: _Entry, ruling: Ruling | None, right: RightId = NO_RIGHT) -> Receipt:
        return self._registers.close_entry(entry.place, entry.signed, right, entry.place.office, ruling)


def _review_of(packet: Packet) -> Open:
    """The entry that ends the review of a packet. Its items came before, so it has none."""
    assert isinstance(packet, SharingPacket), packet
    return Open(packet.link, replace(packet, news=News(packet.right, -1, 0, 1, encode_items([]))))


def _act_of(signed: SignedTransaction) -> BorderAct | None:
    try:
        return decode_border_act(signed.content.kind, signed.content.payload)
    except EncodingError:
        return None


def _named(entry: _Entry, one: HolderRecord) -> HolderNamed:
    return HolderNamed(*entry.stamp, one.record, one.office, one.party, one.holder, one.version)
