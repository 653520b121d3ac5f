"""What a forging relayer makes of a true proof. It has no member's key, so no ledger should believe any of it."""

from collections.abc import Callable, Mapping
from typing import Final

from msgspec.structs import replace

from ipchain.interop.packets import Handover, Packet
from ipchain.interop.proofs import Proof
from ipchain.random_streams import RandomStream


def _changed_item(proof: Proof, stream: RandomStream) -> Proof:
    """A packet that lasts longer, the opposite answer, or one member fewer."""
    item = proof.item
    if isinstance(item, Packet):
        return replace(proof, item=replace(item, expires_at=item.expires_at + 1 + stream.below(1 << 30)))
    if isinstance(item, Handover):
        return replace(proof, item=replace(item, signers=replace(item.signers, offices=item.signers.offices[1:])))
    return replace(proof, item=replace(item, reason="" if item.reason else "too-late"))


def _changed_signature(proof: Proof, stream: RandomStream) -> Proof:
    signatures = list(proof.signatures)
    place = stream.below(len(signatures))
    office, signature = signatures[place]
    changed = bytearray(signature)
    changed[stream.below(len(changed))] ^= 1 << stream.below(8)
    signatures[place] = (office, bytes(changed))
    return replace(proof, signatures=tuple(signatures))


def _one_too_few(proof: Proof, _stream: RandomStream) -> Proof:
    return replace(proof, signatures=proof.signatures[1:])


FORGERIES: Final[Mapping[str, Callable[[Proof, RandomStream], Proof]]] = {
    "changed-item": _changed_item,
    "changed-signature": _changed_signature,
    "one-too-few": _one_too_few,
}
"""Each takes a proof with exactly as many signatures as are needed."""
