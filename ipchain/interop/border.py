"""Execute the entries that cross a ledger's links: `send`, `take`, `settle`, and those for hash locks.

Each link has an outbox, a Merkle log of what this ledger sends to its peer; only what took effect is appended to it.
A packet with a valid proof always gets a reply, even if it is late or the law refuses it. An invalid proof gets none,
so a forger cannot use up a packet. Expiry is measured in the receiver's ledger time. Any office may submit a proof;
the law and the register that apply are those of the office named in the packet.

The state of the `Border` follows from the entries alone, so a restart rebuilds it. It changes the state root only
when it is used.

Not here: the effect of packets on the registers (`exchange`), updates of shared records (`sharing`), governance
decisions (`following`), identities (`registry`), and relaying proofs (`ipchain.simulator.linked_ledgers`).
"""

from collections.abc import Sequence
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.errors import EncodingError, invariant
from ipchain.foundation.encoding import decode, size_bytes
from ipchain.foundation.names import Height, Micros, OfficeId, RightId
from ipchain.foundation.trace import (
    BorderEvent,
    HolderNamed,
    MembersBelieved,
    MembersListed,
    PacketHeld,
    PacketSettled,
    PacketTaken,
    ProofRefused,
)
from ipchain.governance.constitution import Constitution
from ipchain.governance.council import Council
from ipchain.governance.link_changes import parse_link_change
from ipchain.identity.holders import HolderAct, HolderRecord
from ipchain.identity.key_changes import KeyChange
from ipchain.interop.exchange import CARGO_BY_PACKET_KIND, CopyResult, RecordExchange
from ipchain.interop.following import DecisionFollower
from ipchain.interop.hash_lock import HashLocks
from ipchain.interop.inbox import Inbox
from ipchain.interop.link import Link, format_release_version, parse_signers_version
from ipchain.interop.link_end import MAX_ITEMS_PER_VIEW, LinkEnd, Stamp, get_packet_event_fields, strip_entry_from_stamp
from ipchain.interop.outbox import Outbox
from ipchain.interop.packets import (
    AUTOMATIC_PACKET_KINDS,
    NO_OFFICE,
    NO_RIGHT,
    BorderAct,
    Decision,
    Handover,
    HolderNotice,
    KeyNotice,
    LockTitle,
    News,
    OpenLock,
    Packet,
    PacketKind,
    ReleasePacket,
    Reply,
    SendPacket,
    SettlePacket,
    SharingPacket,
    Signers,
    TakePacket,
    decode_border_act,
    get_record_update,
    get_request_reference,
)
from ipchain.interop.proofs import Proof
from ipchain.interop.publishing import PIECE_BYTES
from ipchain.interop.registry import IdentityReplica, split_into_notices
from ipchain.interop.sharing import RecordSharing
from ipchain.ledger.key_registry import KeyChangeApplied, KeyRegistry
from ipchain.ledger.transaction import SignedTransaction
from ipchain.rights.linked_ledgers.record_items import encode_items
from ipchain.rights.linked_ledgers.requests import OutgoingRequest, RequestDecision
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.reasons import REASONS
from ipchain.rights.records.receipt import Receipt
from ipchain.rights.records.ruling import Refused, Ruling
from ipchain.rights.register import Registers
from ipchain.rights.view import EntryAt

__all__ = [
    "MAX_ITEMS_PER_VIEW",
    "MAX_PACKET_BYTES",
    "Border",
    "ExecutionEvent",
    "ExecutionResult",
    "LinkEnd",
    "is_packet_expired",
]

MAX_PACKET_BYTES: Final = 16 * 1024
"""Half the size limit of an entry. The other half has room for the Merkle path and 200 signatures."""

ExecutionEvent = BorderEvent | KeyChangeApplied

ExecutionResult = tuple[Receipt, tuple[ExecutionEvent, ...]]
"""The receipt of an entry and its events. The office that records an event fills in its own code."""


class _Entry(Struct, frozen=True):
    """An entry being executed: its position on the ledger, its link, and its block's ledger time."""

    signed: SignedTransaction
    position: EntryAt
    link: str
    ledger_time: Micros

    @property
    def stamp(self) -> Stamp:
        """The leading fields of every trace event about this entry."""
        return (
            NO_OFFICE,
            self.position.height,
            self.link,
            self.ledger_time,
            self.signed.name,
            self.signed.content.reference,
        )


def is_packet_expired(packet: Packet, at: Micros) -> bool:
    """Return whether the packet has expired at this ledger time of its receiver."""
    return at >= packet.expires_at


class Border:
    """One office's replica of all links of its ledger."""

    __slots__ = (
        "_adopted_versions",
        "_current_and_former_members",
        "_ends",
        "_exchange",
        "_keys",
        "_registers",
        "_reviews",
        "_sharing",
        "decision_follower",
        "has_links",
        "identities",
    )

    def __init__(self, links: Sequence[Link], registers: Registers, keys: KeyRegistry, council: Council) -> None:
        validators = council.constitution.validators
        self.decision_follower: Final = DecisionFollower(council)
        self.identities: Final = IdentityReplica(links, keys)
        self._registers = registers
        self._keys = keys
        self._current_and_former_members = set(council.constitution.members)
        """The offices that are or were members."""
        self._exchange = RecordExchange(registers)
        self._reviews: list[OpenLock] = []
        """The entries that will end the reviews begun since the last `drain_review_entries`."""
        self._adopted_versions: set[str] = set()
        """The version strings that `upgrade` motions have adopted."""
        self._ends: dict[str, LinkEnd] = {}
        for link in links:
            initial_signers = Signers(0, tuple(sorted(link.notaries or validators)))
            self._ends[link.id] = LinkEnd(link, Outbox(link, initial_signers), Inbox(link), HashLocks(link))
        invariant(len(self._ends) == len(links), "border.links-distinct", links=[link.id for link in links])
        self._sharing = RecordSharing(self._ends, registers, self._exchange)
        self.has_links: Final = bool(links)

    def get_link_end(self, link: str) -> LinkEnd | None:
        """Return the state of the named link, which must not be modified, or None if there is no such link."""
        return self._ends.get(link)

    def execute(self, height: Height, index: int, at: Micros, signed: SignedTransaction) -> ExecutionResult:
        """Execute an entry that has one of the border's verbs, in a block with the ledger time `at`."""
        refusal = self._registers.open_entry(signed)
        if refusal == "repeated":
            return self._registers.build_repeat_receipt(signed), ()

        act = _decode_act(signed)
        position = EntryAt(height, index, signed.digest, signed.content.office)
        link_id = "" if act is None or isinstance(act, HolderAct) else act.link
        entry = _Entry(signed, position, link_id, at)
        if refusal or act is None:
            return self._close(entry, Refused(refusal or "unreadable")), ()
        if isinstance(act, HolderAct):
            return self._enter_holder(entry, act)

        end = self._ends.get(act.link)
        if isinstance(act, TakePacket | SettlePacket):
            if end is None:
                return self._refuse_proof(entry, "unknown-link")
            return self._receive(entry, end, act)
        if end is None:
            right_id = act.right if isinstance(act, SendPacket) else NO_RIGHT
            return self._close(entry, Refused("unknown-link"), right_id), ()
        match act:
            case SendPacket():
                return self._send(entry, end, act)
            case LockTitle():
                return self._lock(entry, end, act.packet), ()
            case OpenLock() if not act.packet.hashlock and act.packet.number in end.in_review:
                return self._end_review(entry, end, act)
            case OpenLock():
                return self._open(entry, end, act.packet, act.secret)
            case ReleasePacket():
                return self._release(entry, end, act.number)

    def announce_signers(self, height: Height, at: Micros, constitution: Constitution) -> list[BorderEvent]:
        """Append a `Handover` to the outbox of each link whose signers, or their event keys, have changed."""
        members = constitution.members
        self._current_and_former_members.update(members)
        expelled = (
            self._current_and_former_members.difference(members) if self._registers.has(clauses.SHARED_RECORDS) else ()
        )

        events: list[BorderEvent] = []
        for end in self._ends.values():
            candidates = set(end.outbox.notaries or constitution.validators)
            offices = tuple(sorted(candidates.difference(expelled)))
            keys = self._list_rotated_keys(offices)
            current_signers = end.outbox.signers
            if offices == current_signers.offices and keys == current_signers.keys:
                continue

            number = len(end.outbox.items)
            epoch = current_signers.epoch + 1
            end.outbox.append(Handover(number, Signers(epoch, offices, keys)), height, at)
            events.append(MembersListed(NO_OFFICE, height, end.link.id, at, number, epoch, offices))
        return events

    def _list_rotated_keys(self, offices: tuple[OfficeId, ...]) -> tuple[tuple[OfficeId, bytes], ...]:
        keys = []
        for office in offices:
            key = self._keys.get_rotated_event_key(office)
            if key is not None:
                keys.append((office, key))
        return tuple(keys)

    def apply_upgrade(self, height: Height, at: Micros, version: str) -> list[BorderEvent]:
        """Apply an adopted `upgrade` motion. If its version string names the signers of a link, reopen that link."""
        self._adopted_versions.add(version)
        if self._registers.has(clauses.SHARED_RECORDS):
            self._apply_link_change(version)
        if announcements := self._sharing.announce_edition(height, at):
            return announcements

        link_id, signers = parse_signers_version(version) or ("", None)
        if signers is None or link_id not in self._ends:
            return []
        end = self._ends[link_id]
        end.inbox.reopen(signers, at)
        events: list[BorderEvent] = [
            MembersBelieved(NO_OFFICE, height, link_id, at, signers.epoch, signers.offices, ())
        ]
        if link_id in self._registers.neighbours.shared_groups_by_link:
            # Ask the peer to resend its record items, and resend ours.
            stamp = (NO_OFFICE, height, link_id, at, "", "")
            events.append(end.send_packet(self._registers, stamp, end.build_next_packet("again")))
            events += self._sharing.resend_all(end, stamp)
        return events

    def _apply_link_change(self, version: str) -> None:
        """Change a link's notaries or its required signatures, if the version string asks for that."""
        change = parse_link_change(version)
        if change is None or change.link not in self._ends:
            return
        end = self._ends[change.link]
        if change.notaries and end.link.notaries:
            end.outbox.notaries = change.notaries
        if change.signatures:
            end.inbox.require_signatures(change.signatures)

    def announce_key(
        self, height: Height, index: int, at: Micros, signed: SignedTransaction, change: KeyChange
    ) -> list[BorderEvent]:
        """If this ledger is the identity registry, notify the other ledgers of the key change that this entry made."""
        notice = self.identities.build_key_notice(change)
        entry = _Entry(signed, EntryAt(height, index, signed.digest, signed.content.office), "", at)
        return [] if notice is None else self._announce(entry, "key", notice)

    def publish(self, height: Height, at: Micros) -> list[BorderEvent]:
        """After a block, send the other ledgers the requests and record updates that result from it."""
        return self._sharing.publish(height, at)

    # ---- send, take and settle -------------------------------------------------------------------

    def _send(self, entry: _Entry, end: LinkEnd, act: SendPacket) -> ExecutionResult:
        link = end.link
        if reason := end.inbox.find_refusal(entry.ledger_time):
            return self._close(entry, Refused(reason), act.right), ()
        needs_hashlock = link.hash_lock and act.kind == "title"
        if bool(act.hashlock) != needs_hashlock:
            return self._close(entry, Refused("other-mechanism"), act.right), ()

        request: OutgoingRequest | None = None
        notice: Decision | None = None
        if act.kind == "decision":
            decision = self.decision_follower.build_notice(act.entry)
            if isinstance(decision, str):
                return self._close(entry, Refused(decision)), ()
            notice = decision
        elif act.kind in CARGO_BY_PACKET_KIND:
            result = self._exchange.judge_outgoing(act, CARGO_BY_PACKET_KIND[act.kind], entry.position)
            if isinstance(result, Refused):
                return self._close(entry, result, act.right), ()
            request = result
        elif act.kind != "heartbeat":
            return self._close(entry, Refused("unreadable")), ()  # only the border itself sends the other kinds

        packet = Packet(
            number=len(end.outbox.items),
            link=link.id,
            sender=link.local_ledger,
            kind=act.kind,
            from_office=entry.position.office,
            to_office=act.to_office,
            expires_at=entry.ledger_time + link.expires_us,
            dossier=request.dossier if request else None,
            hashlock=act.hashlock,
            notice=notice,
        )
        if request is not None:
            is_title_or_licence = act.kind == "title" or request.licence is not None
            if is_title_or_licence and link.id in self._registers.neighbours.shared_groups_by_link:
                return self._send_with_items(entry, end, packet, request)
        if size_bytes(packet) > MAX_PACKET_BYTES:
            return self._close(entry, Refused("packet-too-long"), act.right), ()

        event = end.send_packet(self._registers, entry.stamp, packet)
        self._sharing.note_dossier(packet)
        return self._close(entry, request.ruling if request else None, packet.right), (event,)

    def _send_with_items(
        self, entry: _Entry, end: LinkEnd, packet: Packet, request: OutgoingRequest
    ) -> ExecutionResult:
        """Send a request together with the record items that the peer lacks.

        Items need a signed proof and a hash-locked title has none, so its items go in a separate packet.
        """
        right_id = packet.right
        reference = entry.signed.content.reference.partition("/to/")[0]
        if size_bytes((packet, reference, request.licence)) > MAX_PACKET_BYTES - PIECE_BYTES:
            return self._close(entry, Refused("packet-too-long"), right_id), ()

        receipt = self._exchange.close_entry(
            entry.position, entry.signed, right_id, NO_OFFICE, RequestDecision(request.ruling), None, reference
        )
        if packet.hashlock:
            packet_event = end.send_packet(self._registers, entry.stamp, packet)
            item_events = self._sharing.send_updates(end, strip_entry_from_stamp(entry.stamp), right_id)
            return receipt, (packet_event, *item_events)
        return receipt, tuple(
            self._sharing.send_request(end, entry.stamp, right_id, packet, reference, request.licence)
        )

    def _receive(self, entry: _Entry, end: LinkEnd, act: TakePacket | SettlePacket) -> ExecutionResult:
        """Verify a submitted proof, and process the packet, reply or handover that it proves."""
        try:
            proof = decode(act.proof, Proof)
        except EncodingError:
            return self._refuse_proof(entry, "proof-unreadable")
        item = proof.item
        if isinstance(item, Reply) != isinstance(act, SettlePacket):
            return self._refuse_proof(entry, "proof-unreadable")
        if self._sharing.is_too_early(end.link.id, get_record_update(item)):
            return self._refuse_proof(entry, "out-of-order")
        if reason := end.inbox.admit(proof, entry.ledger_time):
            return self._refuse_proof(entry, reason)

        match item:
            case Packet():
                return self._take(entry, end, item, proof)
            case Reply():
                return self._settle(entry, end, item, proof)
            case Handover(_, signers):
                receipt = self._close(entry, None)
                if not end.inbox.accept_handover(signers):
                    return receipt, ()
                return receipt, (MembersBelieved(*entry.stamp[:4], signers.epoch, signers.offices, proof.signers),)

    def _take(self, entry: _Entry, end: LinkEnd, packet: Packet, proof: Proof) -> ExecutionResult:
        """Copy the packet's record items, then answer the packet or hold it for a clerk's review."""
        copied, copy_events = self._sharing.store_update(entry.stamp, entry.position, packet)
        needs_review = packet.kind == "extension" and packet.to_office in end.link.reviewers
        has_valid_items = copied is not None and not copied.reason
        if needs_review and has_valid_items and not is_packet_expired(packet, entry.ledger_time):
            end.in_review[packet.number] = packet
            self._reviews.append(_build_review_entry(packet))
            receipt = self._exchange.close_entry(entry.position, entry.signed, packet.right, NO_OFFICE, None, copied)
            event = PacketHeld(
                *entry.stamp, *get_packet_event_fields(packet), packet.to_office, proof.head.epoch, proof.signers
            )
            return receipt, (*copy_events, event)

        receipt, events = self._answer(entry, end, packet, copied, proof)
        return receipt, (*copy_events, *events)

    def drain_review_entries(self) -> list[OpenLock]:
        """Return, for each extension held since the last call, the entry that its office submits after the review."""
        reviews = self._reviews
        self._reviews = []
        return reviews

    def _end_review(self, entry: _Entry, end: LinkEnd, act: OpenLock) -> ExecutionResult:
        packet = end.in_review[act.packet.number]
        if act != _build_review_entry(packet):
            return self._close(entry, Refused("unknown-packet")), ()
        if entry.position.office != packet.to_office:
            return self._close(entry, Refused("not-designated"), packet.right), ()
        return self._answer(entry, end, end.in_review.pop(packet.number), CopyResult(), None)

    def _answer(
        self, entry: _Entry, end: LinkEnd, packet: Packet, copied: CopyResult | None, proof: Proof | None
    ) -> ExecutionResult:
        """Decide on a packet and append the reply. `proof` is None after a review, when expiry no longer counts."""
        further_events: Sequence[ExecutionEvent] = ()
        decision: RequestDecision | None
        if proof is None:
            decision = self._exchange.judge_incoming(packet, entry.position)
        elif packet.notice is not None:
            refusal, further_events = self._take_notice(entry, end.link, packet)
            decision = RequestDecision(refusal) if refusal else None
        elif packet.hashlock or (end.link.hash_lock and packet.kind == "title"):
            decision = RequestDecision(Refused("other-mechanism"))
        else:
            decision = self._judge(entry, packet, copied)
        reason = decision.ruling.reason if decision else ""
        right_id = packet.right
        self._registers.note_known_elsewhere(right_id)

        # A plain reply is appended before the entry is recorded. One that may carry record items is appended after.
        reply = Reply(len(end.outbox.items), packet.number, packet.digest, reason)
        border_stamp = strip_entry_from_stamp(entry.stamp)
        is_plain_reply = copied is None or bool(copied.reason) or right_id not in self._registers.shared_records
        if is_plain_reply:
            end.append_item(self._registers, entry.stamp, reply)
        receipt = self._exchange.close_entry(
            entry.position, entry.signed, right_id, packet.to_office, decision, copied, get_request_reference(packet)
        )
        if not is_plain_reply:
            reply, further_events = self._sharing.send_reply(end, border_stamp, right_id, reply)

        if packet.kind == "edition" and not reason:
            self._sharing.note_edition(end.link.id)
        elif packet.kind == "again" and not reason:
            further_events = self._sharing.resend_all(end, border_stamp)

        epoch, signers = (proof.head.epoch, proof.signers) if proof else (0, ())
        event = PacketTaken(
            *entry.stamp, *get_packet_event_fields(packet), packet.to_office, packet.expires_at, reason, reply.number,
            epoch, signers,
        )  # fmt: skip
        return receipt, (event, *further_events)

    def _judge(self, entry: _Entry, packet: Packet, copied: CopyResult | None = None) -> RequestDecision | None:
        """Decide on the packet's request. Return None for a valid packet that carries no request."""
        if is_packet_expired(packet, entry.ledger_time):
            return RequestDecision(Refused("too-late"))
        if copied is not None and copied.reason:
            return RequestDecision(Refused(copied.reason))
        if packet.kind in {"items", "again"} and packet.link not in self._registers.neighbours.shared_groups_by_link:
            return RequestDecision(Refused("other-mechanism"))
        if packet.kind in {"heartbeat", *AUTOMATIC_PACKET_KINDS}:
            return None if packet.dossier is None else RequestDecision(Refused("unreadable"))

        decision = self._exchange.judge_incoming(packet, entry.position)
        if not isinstance(decision.ruling, Refused):
            self._sharing.note_dossier(packet)
        return decision

    def _settle(self, entry: _Entry, end: LinkEnd, reply: Reply, proof: Proof) -> ExecutionResult:
        """Process the reply to a packet of this ledger. Its record items count even if the packet was released."""
        packet = end.unsettled.get(reply.answers)
        copied, copy_events = self._sharing.store_update(entry.stamp, entry.position, reply)
        if packet is None or packet.digest != reply.packet:
            right_id = RightId(copy_events[0].right) if copy_events else NO_RIGHT
            decision = RequestDecision(Refused("unknown-packet"))
            receipt = self._exchange.close_entry(entry.position, entry.signed, right_id, NO_OFFICE, decision, copied)
            return receipt, (*copy_events, ProofRefused(*entry.stamp, "unknown-packet"))

        del end.unsettled[reply.answers]
        reason = reply.reason
        if reason and reason not in REASONS:
            reason = "reason-unknown"
        receipt, events = self._record_answer(entry, packet, reason, proof.head.epoch, proof.signers, copied)
        return receipt, (*copy_events, *events)

    def _release(self, entry: _Entry, end: LinkEnd, number: int) -> ExecutionResult:
        """Stop waiting for the reply to a packet, if a motion has allowed that."""
        if number not in end.unsettled:
            return self._close(entry, Refused("unknown-packet")), ()
        packet = end.unsettled[number]
        if format_release_version(end.link.id, number) not in self._adopted_versions:
            return self._close(entry, Refused("not-released"), packet.right), ()
        if self._registers.has(clauses.SHARED_RECORDS) and not is_packet_expired(packet, entry.ledger_time):
            return self._close(entry, Refused("not-expired"), packet.right), ()

        del end.unsettled[number]
        return self._record_answer(entry, packet, "released")

    def _record_answer(
        self,
        entry: _Entry,
        packet: Packet,
        reason: str,
        epoch: int = 0,
        signers: tuple[OfficeId, ...] = (),
        copied: CopyResult | None = None,
    ) -> ExecutionResult:
        """Record the outcome of a packet that this ledger sent. `reason` is empty if the peer accepted it."""
        decision = self._exchange.judge_reply(packet, packet.right, reason, entry.position)
        event = PacketSettled(*entry.stamp, *get_packet_event_fields(packet), packet.to_office, reason, epoch, signers)
        receipt = self._exchange.close_entry(
            entry.position,
            entry.signed,
            packet.right,
            packet.from_office,
            decision,
            copied,
            get_request_reference(packet),
        )
        return receipt, (event,)

    # ---- decisions and identities ----------------------------------------------------------------

    def _take_notice(
        self, entry: _Entry, link: Link, packet: Packet
    ) -> tuple[Refused | None, Sequence[ExecutionEvent]]:
        """Apply the peer's notice of a decision, a key or a holder. Return the refusal, if any, and the events."""
        if is_packet_expired(packet, entry.ledger_time):
            return Refused("too-late"), ()
        match packet.notice:
            case Decision() as decision if packet.kind == "decision":
                if reason := self.decision_follower.follow(link, decision, entry.position.height):
                    return Refused(reason), ()
                return None, ()
            case KeyNotice() | HolderNotice() if link.registry != link.peer_ledger:
                return Refused("not-the-registry"), ()
            case KeyNotice() as notice if packet.kind == "key":
                return None, self.identities.apply_key_notice(notice, entry.position.height)
            case HolderNotice() as notice if packet.kind == "holder":
                return None, [
                    _build_holder_event(entry, record) for record in self.identities.apply_holder_notice(notice)
                ]
            case _:
                return Refused("unreadable"), ()

    def _enter_holder(self, entry: _Entry, act: HolderAct) -> ExecutionResult:
        """Enrol, merge or split holders on the identity registry, and notify the other ledgers."""
        if not self.identities.is_registry:
            return self._close(entry, Refused("not-the-registry")), ()
        result = self.identities.holders.execute(entry.position.office, act)
        if isinstance(result, str):
            return self._close(entry, Refused(result)), ()
        if not result:
            return replace(self._close(entry, None), outcome="pending"), ()

        packet_events: list[BorderEvent] = []
        for notice in split_into_notices(result):
            packet_events += self._announce(entry, "holder", notice)
        holder_events = [_build_holder_event(entry, record) for record in result]
        return self._close(entry, None), (*holder_events, *packet_events)

    def _announce(self, entry: _Entry, kind: PacketKind, notice: KeyNotice | HolderNotice) -> list[BorderEvent]:
        """Append a notice to the outbox of every link. On a link that is asleep or stopped, it waits there."""
        events: list[BorderEvent] = []
        for end in self._ends.values():
            if isinstance(notice, KeyNotice) and notice.office not in end.link.common_members:
                continue
            packet = replace(end.build_next_packet(kind), from_office=entry.position.office, notice=notice)
            events.append(end.send_packet(self._registers, replace(entry, link=end.link.id).stamp, packet))
        return events

    # ---- hash locks ------------------------------------------------------------------------------

    def _lock(self, entry: _Entry, end: LinkEnd, packet: Packet) -> Receipt:
        """Lock an incoming title. The law is checked now, so that the owner need not reveal the secret in vain."""
        reason = end.locks.check_lock(packet)
        if not reason and entry.position.office != packet.to_office:
            reason = "not-designated"
        if not reason:
            decision = self._judge(entry, packet)
            reason = decision.ruling.reason if decision else ""
        if reason == "unknown-right":
            reason = "out-of-order"  # the record has not arrived yet
        if reason:
            return self._close(entry, Refused(reason), packet.right)

        end.locks.lock(packet)
        return self._close(entry, None, packet.right)

    def _open(self, entry: _Entry, end: LinkEnd, packet: Packet, secret: bytes) -> ExecutionResult:
        """Open a hash lock. The sender then settles the packet; the receiver takes it."""
        if reason := end.locks.open(packet, secret, entry.ledger_time):
            return self._close(entry, Refused(reason), packet.right), ()
        if packet.sender == end.link.local_ledger:
            return self._record_answer(entry, packet, "" if secret else "too-late")

        decision = self._judge(entry, packet)
        reason = decision.ruling.reason if decision else ""
        # A hash lock has no reply and no proof, hence no reply number, epoch or signers.
        event = PacketTaken(
            *entry.stamp, *get_packet_event_fields(packet), packet.to_office, packet.expires_at, reason, -1, 0, ()
        )
        return self._exchange.close_entry(entry.position, entry.signed, packet.right, packet.to_office, decision), (
            event,
        )

    # ---- results ---------------------------------------------------------------------------------

    def _refuse_proof(self, entry: _Entry, reason: str) -> ExecutionResult:
        return self._close(entry, Refused(reason)), (ProofRefused(*entry.stamp, reason),)

    def _close(self, entry: _Entry, ruling: Ruling | None, right: RightId = NO_RIGHT) -> Receipt:
        """Record the entry's result in the registers and return its receipt."""
        return self._registers.close_entry(entry.position, entry.signed, right, entry.position.office, ruling)


def _build_review_entry(packet: Packet) -> OpenLock:
    """Build the entry that ends a packet's review. It omits the record items, which were copied on arrival."""
    assert isinstance(packet, SharingPacket), packet
    return OpenLock(packet.link, replace(packet, news=News(packet.right, -1, 0, 1, encode_items([]))))


def _decode_act(signed: SignedTransaction) -> BorderAct | None:
    try:
        return decode_border_act(signed.content.kind, signed.content.payload)
    except EncodingError:
        return None


def _build_holder_event(entry: _Entry, record: HolderRecord) -> HolderNamed:
    return HolderNamed(*entry.stamp, record.record, record.office, record.party, record.holder, record.version)
