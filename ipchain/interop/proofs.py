"""The proof that an item has left a ledger: its Merkle path, under a head that enough members have signed.

Votes cover the order of a block, not what came of its entries. So members sign the head of the list on request, after
execution. That works under every model, and changes no consensus message.

Not here: the list (`outbox`), and whether an item was entered before (`inbox`).
"""

from msgspec import Struct
from msgspec.structs import replace

from ipchain.encoding import decode, encode
from ipchain.errors import EncodingError
from ipchain.identity.keys import signed_with
from ipchain.interop.link import Link
from ipchain.interop.packets import Item, Notice, Packet, Reply, Settle, Signers, Take
from ipchain.ledger.merkle import is_member
from ipchain.names import Digest, Height, Micros, OfficeId

PURPOSE = "border"


class Head(Struct, frozen=True, array_like=True, tag=276):
    """What members sign: the root of the first `size` items. The last of them left at this height and ledger time."""

    link: str
    sender: str
    receiver: str
    epoch: int
    size: int
    root: Digest
    height: Height
    time: Micros


class Proof(Struct, frozen=True, array_like=True, tag=277):
    """An item under a head. `signatures` are in the order of the offices' codes."""

    head: Head
    item: Item
    path: tuple[Digest, ...]
    signatures: tuple[tuple[OfficeId, bytes], ...]

    @property
    def signers(self) -> tuple[OfficeId, ...]:
        """The offices that are said to have signed."""
        return tuple(office for office, _ in self.signatures)


def request_for(proof: Proof) -> Take | Settle:
    """The entry that hands a proof in at its receiver."""
    return (Settle if isinstance(proof.item, Reply) else Take)(proof.head.link, encode(proof))


def notice_in(payload: bytes) -> Notice | None:
    """The notice that a `take` with this payload hands in, if any. It checks nothing."""
    try:
        item = decode(decode(payload, Take).proof, Proof).item
    except EncodingError:
        return None
    return item.notice if isinstance(item, Packet) else None


def fault_of(proof: Proof, link: Link, believed: Signers) -> str:
    """Why the receiving end of a link does not believe a proof; empty if it does."""
    return (
        fault_of_link(proof.head, link)
        or fault_of_epoch(proof.head, believed)
        or fault_of_count(proof, link, believed)
        or fault_of_signatures(proof, link, believed)
        or fault_of_path(proof)
    )


def fault_of_link(head: Head, link: Link) -> str:
    """The head must be made for this link and this direction."""
    return "" if (head.link, head.sender, head.receiver) == (link.id, link.peer, link.here) else "other-link"


def fault_of_epoch(head: Head, believed: Signers) -> str:
    """Only the newest known members are believed, also about old items."""
    if head.epoch == believed.epoch:
        return ""
    return "old-members" if head.epoch < believed.epoch else "members-unknown"


def fault_of_count(proof: Proof, link: Link, believed: Signers) -> str:
    """Enough different offices must be named."""
    return "" if len(set(proof.signers)) >= link.needed_of(believed) else "too-few-signatures"


def fault_of_signatures(proof: Proof, link: Link, believed: Signers) -> str:
    """Every signature must be a member's, also one that is not needed."""
    signers = proof.signers
    if not set(signers) <= set(believed.offices):
        return "members-unknown"
    if list(signers) != sorted(set(signers)):
        return "signature-wrong"
    statement, keys = encode(proof.head), dict(believed.keys)
    for office, signature in proof.signatures:
        if not (
            signed_with(keys[office], link.network, office, PURPOSE, statement, signature)
            if office in keys
            else link.verifier.verify(office, PURPOSE, statement, signature)
        ):
            return "signature-wrong"
    return ""


def fault_of_path(proof: Proof) -> str:
    """The item must stand at its number under the signed root."""
    listed = is_member(encode(proof.item), proof.item.number, proof.head.size, proof.path, proof.head.root)
    return "" if listed else "not-on-the-list"


class Collector:
    """Gathers the signatures of single members on one item. `link` and `believed` are the receiver's."""

    __slots__ = ("_believed", "_link", "_signatures")

    def __init__(self, link: Link, believed: Signers) -> None:
        self._link = link
        self._believed = believed
        self._signatures: dict[Head, dict[OfficeId, bytes]] = {}

    def add(self, proof: Proof) -> Proof | None:
        """Return the whole proof once enough members have signed one head. A false answer is left out."""
        link, believed = self._link, self._believed
        if (
            fault_of_link(proof.head, link)
            or fault_of_epoch(proof.head, believed)
            or fault_of_signatures(proof, link, believed)
            or fault_of_path(proof)
        ):
            return None
        gathered = self._signatures.setdefault(proof.head, {})
        gathered.update(proof.signatures)
        whole = replace(proof, signatures=tuple(sorted(gathered.items())))
        return None if fault_of_count(whole, link, believed) else whole
