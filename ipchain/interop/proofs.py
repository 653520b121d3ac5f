"""The proof that a ledger has sent an item: its Merkle path, under an outbox head that enough members have signed.

Consensus votes cover the order of a block's entries, not their results. So members sign the head of the outbox on
request, after execution. That works under every consensus model and changes no consensus message.

Each `find_*_fault` function returns a reason code, or an empty string if its check passes. `trusted` are the signers
of the sending ledger that the receiver currently trusts.

Not here: the outbox (`outbox`), and whether an item was received before (`inbox`).
"""

from msgspec import Struct
from msgspec.structs import replace

from ipchain.errors import EncodingError
from ipchain.foundation.encoding import decode, encode
from ipchain.foundation.names import Digest, Height, Micros, OfficeId
from ipchain.identity.keys import is_signed_with_key
from ipchain.interop.link import Link
from ipchain.interop.packets import Item, Notice, Packet, Reply, SettlePacket, Signers, TakePacket
from ipchain.ledger.merkle import verify_audit_path

PURPOSE = "border"


class Head(Struct, frozen=True, array_like=True, tag=276):
    """What members sign: the Merkle root of the first `size` items. The last was sent at `height` and `time`."""

    link: str
    sender: str
    receiver: str
    epoch: int
    size: int
    root: Digest
    height: Height
    time: Micros


class Proof(Struct, frozen=True, array_like=True, tag=277):
    """An item with its Merkle path under a signed head. `signatures` are sorted by office code."""

    head: Head
    item: Item
    path: tuple[Digest, ...]
    signatures: tuple[tuple[OfficeId, bytes], ...]

    @property
    def signers(self) -> tuple[OfficeId, ...]:
        """The offices whose signatures the proof claims to carry."""
        return tuple(office for office, _ in self.signatures)


def build_submission(proof: Proof) -> TakePacket | SettlePacket:
    """Build the entry that submits a proof to the receiving ledger."""
    if isinstance(proof.item, Reply):
        return SettlePacket(proof.head.link, encode(proof))
    return TakePacket(proof.head.link, encode(proof))


def extract_notice(payload: bytes) -> Notice | None:
    """Return the notice that a `take` with this payload submits, if any. The proof is not verified."""
    try:
        item = decode(decode(payload, TakePacket).proof, Proof).item
    except EncodingError:
        return None
    return item.notice if isinstance(item, Packet) else None


def find_proof_fault(proof: Proof, link: Link, trusted: Signers) -> str:
    """Return why the receiving end of a link rejects a proof, or an empty string if it is valid."""
    return (
        find_link_fault(proof.head, link)
        or find_epoch_fault(proof.head, trusted)
        or find_signer_count_fault(proof, link, trusted)
        or find_signature_fault(proof, link, trusted)
        or find_merkle_path_fault(proof)
    )


def find_link_fault(head: Head, link: Link) -> str:
    """Check that the head was made for this link and this direction."""
    return (
        ""
        if (head.link, head.sender, head.receiver) == (link.id, link.peer_ledger, link.local_ledger)
        else "other-link"
    )


def find_epoch_fault(head: Head, trusted: Signers) -> str:
    """Check that the head is of the trusted epoch. Only the newest known signers count, even for old items."""
    if head.epoch == trusted.epoch:
        return ""
    return "old-members" if head.epoch < trusted.epoch else "members-unknown"


def find_signer_count_fault(proof: Proof, link: Link, trusted: Signers) -> str:
    """Check that the proof names enough distinct offices."""
    return "" if len(set(proof.signers)) >= link.count_required_signatures(trusted) else "too-few-signatures"


def find_signature_fault(proof: Proof, link: Link, trusted: Signers) -> str:
    """Check that every signature is a trusted signer's, including those beyond the required number."""
    signers = proof.signers
    if not set(signers) <= set(trusted.offices):
        return "members-unknown"
    if list(signers) != sorted(set(signers)):
        return "signature-wrong"

    statement = encode(proof.head)
    rotated_keys = dict(trusted.keys)
    for office, signature in proof.signatures:
        if office in rotated_keys:
            is_valid = is_signed_with_key(rotated_keys[office], link.network, office, PURPOSE, statement, signature)
        else:
            is_valid = link.verifier.verify(office, PURPOSE, statement, signature)
        if not is_valid:
            return "signature-wrong"
    return ""


def find_merkle_path_fault(proof: Proof) -> str:
    """Check that the Merkle path puts the item at its number under the signed root."""
    is_included = verify_audit_path(encode(proof.item), proof.item.number, proof.head.size, proof.path, proof.head.root)
    return "" if is_included else "not-on-the-list"


class SignatureCollector:
    """Collects the signatures of individual members on one item. `link` and `trusted` are the receiver's."""

    __slots__ = ("_link", "_signatures", "_trusted")

    def __init__(self, link: Link, trusted: Signers) -> None:
        self._link = link
        self._trusted = trusted
        self._signatures: dict[Head, dict[OfficeId, bytes]] = {}

    def add(self, proof: Proof) -> Proof | None:
        """Add a member's proof, ignoring an invalid one. Return the combined proof once enough have signed a head."""
        if (
            find_link_fault(proof.head, self._link)
            or find_epoch_fault(proof.head, self._trusted)
            or find_signature_fault(proof, self._link, self._trusted)
            or find_merkle_path_fault(proof)
        ):
            return None

        signatures = self._signatures.setdefault(proof.head, {})
        signatures.update(proof.signatures)
        combined_proof = replace(proof, signatures=tuple(sorted(signatures.items())))
        return None if find_signer_count_fault(combined_proof, self._link, self._trusted) else combined_proof
