"""The items that a ledger sends over a link, and the three entries of a crossing: `send`, `take` and `settle`.

A packet is sent on one ledger and taken on the other. Taking it always produces a reply, which the sender settles.
So no proof of absence is ever needed, and a title returns to the sender only on a reply.

Not here: proofs (`proofs`), and executing the entries (`border`).
"""

from typing import Final, Literal

from msgspec import Struct

from ipchain.foundation.encoding import decode_by_verb, digest_of, encode
from ipchain.foundation.names import Digest, Micros, OfficeId, RightId
from ipchain.governance.motions import Content
from ipchain.identity.holders import EnrolHolder, HolderAct, HolderRecord, MergeHolders, SplitHolder
from ipchain.rights.actions import License
from ipchain.rights.linked_ledgers.crossing import Dossier

PacketKind = Literal[
    "extension", "licence", "title", "heartbeat", "decision", "key", "holder", "items", "again", "edition"
]
"""What a packet carries.

A `heartbeat` carries nothing; it and its reply keep a link awake. `again` asks the peer to resend all its record
items. `edition` announces that the sender has adopted the edition 2027-01.
"""

AUTOMATIC_PACKET_KINDS: Final = frozenset({"items", "again", "edition"})
"""The kinds of packet that a border sends of its own accord."""

NEVER_EXPIRES: Final[Micros] = 2**62
"""The expiry of record items and of the identity registry's packets: a revocation is never too late."""

NO_OFFICE: Final = OfficeId("")
NO_RIGHT: Final = RightId("")


class Signers(Struct, frozen=True, array_like=True):
    """The offices that sign for a ledger. `epoch` counts their changes from 0.

    `keys` has the event key of each office that no longer uses its first one; it is empty for a revoked key.
    """

    epoch: int
    offices: tuple[OfficeId, ...]
    keys: tuple[tuple[OfficeId, bytes], ...] = ()


class Decision(Struct, frozen=True, array_like=True, tag=287):
    """A motion that took effect on the sending ledger.

    `place` is its position among the motions that took effect there, and `members` the number of members when it was
    proposed.
    """

    motion: str
    content: Content
    place: int
    members: int
    yes: tuple[OfficeId, ...]
    no: tuple[OfficeId, ...]


class KeyNotice(Struct, frozen=True, array_like=True, tag=288):
    """The identity registry's change number `version` to an office's event key.

    `valid` is the key in force after the change and `revoked` the key that it revoked. Either may be empty.
    """

    office: OfficeId
    version: int
    valid: bytes
    revoked: bytes


class HolderNotice(Struct, frozen=True, array_like=True, tag=289):
    """Records of the registry that are new, or have a new identifier."""

    records: tuple[HolderRecord, ...]


Notice = Decision | KeyNotice | HolderNotice
"""The payload of a packet that does not concern a right."""


class Packet(Struct, frozen=True, array_like=True, tag=270):
    """A request from one office to an office of the other ledger. It expires at the ledger time `expires_at`.

    A title with a `hashlock` crosses by hashed time locks, without proofs (`hash_lock`).
    """

    number: int
    link: str
    sender: str
    kind: PacketKind
    from_office: OfficeId
    to_office: OfficeId
    expires_at: Micros
    dossier: Dossier | None
    hashlock: bytes = b""
    notice: Notice | None = None

    @property
    def digest(self) -> Digest:
        """The digest, which identifies the packet on both ledgers."""
        return digest_of(self)

    @property
    def right(self) -> RightId:
        """The right that the packet concerns; empty for a heartbeat or a notice."""
        return NO_RIGHT if self.dossier is None else self.dossier.right

    @property
    def subject(self) -> str:
        """The name of what the packet concerns: the right, the motion, the office whose key changed, or a record."""
        match self.notice:
            case Decision(motion):
                return motion
            case KeyNotice(office):
                return office
            case HolderNotice(records):
                return records[0].record if records else ""
            case None:
                return self.right


class Reply(Struct, frozen=True, array_like=True, tag=271):
    """The reply to the other ledger's packet with the number `answers` and the digest `packet`.

    `reason` is the reason for refusing it, and empty if it took effect.
    """

    number: int
    answers: int
    packet: Digest
    reason: str


class News(Struct, frozen=True, array_like=True):
    """A record update: the encoded items of a right's record, or piece number `piece` of `pieces` of them.

    It is accepted only after the outbox item with the number `after`; -1 means no dependency. `again` is True if it is
    resent because the link was reopened.
    """

    right: RightId = NO_RIGHT
    after: int = -1
    piece: int = 0
    pieces: int = 1
    items: bytes = b""
    again: bool = False


class SharingPacket(Packet, frozen=True, array_like=True, tag=281):
    """A packet with a record update, since the edition 2027-01. `reference` identifies its request at the sender.

    A request to recognise a licence carries the `licence` as it was first entered.
    """

    news: News = News()
    reference: str = ""
    licence: License | None = None

    @property
    def right(self) -> RightId:
        """The right that the packet concerns."""
        return self.news.right


class SharingReply(Reply, frozen=True, array_like=True, tag=282):
    """A reply with the record items that the sender of the packet lacks."""

    news: News = News()


class Handover(Struct, frozen=True, array_like=True, tag=272):
    """The signers of the next epoch. It is the last item that the outgoing signers sign."""

    number: int
    signers: Signers


Item = Packet | SharingPacket | Reply | SharingReply | Handover
"""An item in the outbox of a link. Its `number` is its index there, from 0."""


def get_request_reference(packet: Packet) -> str:
    """Return the reference of a packet's request at its sender; empty before the edition 2027-01."""
    return packet.reference if isinstance(packet, SharingPacket) else ""


def get_record_update(item: Item) -> News | None:
    """Return the record update that an outbox item carries, if any."""
    return item.news if isinstance(item, SharingPacket | SharingReply) else None


class SendPacket(Struct, frozen=True, array_like=True, tag=273):
    """Append a packet to the outbox.

    For a licence, `entry` is the hexadecimal digest of the licence's entry. For a decision, it is the motion's name.
    """

    link: str
    kind: PacketKind
    right: RightId = NO_RIGHT
    to_office: OfficeId = NO_OFFICE
    entry: str = ""
    hashlock: bytes = b""


class TakePacket(Struct, frozen=True, array_like=True, tag=274):
    """Submit the encoded proof of a packet or a handover."""

    link: str
    proof: bytes


class SettlePacket(Struct, frozen=True, array_like=True, tag=275):
    """Submit the encoded proof of a reply."""

    link: str
    proof: bytes


class LockTitle(Struct, frozen=True, array_like=True, tag=278):
    """The addressed office states that the other ledger has locked this title."""

    link: str
    packet: Packet


class OpenLock(Struct, frozen=True, array_like=True, tag=279):
    """Open the lock on a title with its secret. Without a secret, the sender takes back a title whose lock has lapsed.

    The addressed office also submits this entry to end the review of an extension and have it decided.
    """

    link: str
    packet: Packet | SharingPacket
    secret: bytes = b""


class ReleasePacket(Struct, frozen=True, array_like=True, tag=280):
    """Stop waiting for the reply to a packet, as a motion has allowed. The other ledger may still have taken it."""

    link: str
    number: int


BorderAct = SendPacket | TakePacket | SettlePacket | LockTitle | OpenLock | ReleasePacket | HolderAct

VERBS: Final[dict[str, type[BorderAct]]] = {
    "send": SendPacket,
    "take": TakePacket,
    "settle": SettlePacket,
    "lock": LockTitle,
    "open": OpenLock,
    "release": ReleasePacket,
    "enrol": EnrolHolder,
    "merge": MergeHolders,
    "split": SplitHolder,
}
"""The act of each verb (`Transaction.kind`)."""

_VERB_OF: Final = {act: verb for verb, act in VERBS.items()}


def encode_border_act(act: BorderAct) -> tuple[str, bytes]:
    """Return the verb and the canonical payload."""
    return _VERB_OF[type(act)], encode(act)


def decode_border_act(verb: str, payload: bytes) -> BorderAct:
    """Decode the payload of a transaction with this verb. Raises EncodingError."""
    return decode_by_verb(verb, payload, VERBS)
