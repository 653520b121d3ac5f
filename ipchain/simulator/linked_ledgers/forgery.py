"""The ways in which a forging relayer tampers with a valid proof.

The relayer has no member's key, so every ledger should reject the result.
"""

from collections.abc import Callable, Mapping
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.random_streams import RandomStream
from ipchain.interop.packets import Handover, Packet
from ipchain.interop.proofs import Proof


def _alter_item(proof: Proof, stream: RandomStream) -> Proof:
    """Extend a packet's expiry, remove a signer from a handover, or invert a reply."""
    item = proof.item
    if isinstance(item, Packet):
        return replace(proof, item=replace(item, expires_at=item.expires_at + 1 + stream.below(1 << 30)))
    if isinstance(item, Handover):
        return replace(proof, item=replace(item, signers=replace(item.signers, offices=item.signers.offices[1:])))
    return replace(proof, item=replace(item, reason="" if item.reason else "too-late"))


def _flip_signature_bit(proof: Proof, stream: RandomStream) -> Proof:
    signatures = list(proof.signatures)
    index = stream.below(len(signatures))
    office, signature = signatures[index]
    corrupted = bytearray(signature)
    corrupted[stream.below(len(corrupted))] ^= 1 << stream.below(8)
    signatures[index] = (office, bytes(corrupted))
    return replace(proof, signatures=tuple(signatures))


def _drop_signature(proof: Proof, _stream: RandomStream) -> Proof:
    return replace(proof, signatures=proof.signatures[1:])


FORGERIES: Final[Mapping[str, Callable[[Proof, RandomStream], Proof]]] = {
    "changed-item": _alter_item,
    "changed-signature": _flip_signature_bit,
    "one-too-few": _drop_signature,
}
"""The forgeries by name. Each takes a proof that has exactly the required number of signatures."""
