"""Which keys count for frames while the ledger changes the keys of votes.

Frames reach offices whose ledgers end at different blocks, so they keep the key of the consortium file: everybody knows
it. Votes inside them are signed by themselves, and counted under the key of their block
(`ipchain.ledger.consensus_signer`). A key that somebody else may have ends for frames too: one that was revoked, or
that the recovery key replaced. From then on its office speaks under the newer one, which the same ledger names, and
whoever has not read that far learns it from the others.

Not here: protocols whose votes have no signature of their own. Between processes their keys stay those of the file.
"""

from collections.abc import Callable, Sequence
from dataclasses import replace

from ipchain.identity.key_ring import KeyRing
from ipchain.identity.keys import Signer, Verifier, forged_one_by_one, signed_with
from ipchain.identity.purposes import KeyRole
from ipchain.ledger.consensus_signer import UNSIGNED, ConsensusSigner, KeysUsed
from ipchain.ledger.key_registry import KeyRegistry
from ipchain.names import Height, OfficeId, Signature
from ipchain.node.wire.members import Consortium, EpochMembers


class FrameSigner:
    """A `keys.Signer`: the key of the file until it is distrusted, then the newest that the ledger has.

    An office that was away may not have read yet which one that is. The others have, so it speaks under the key that
    waits in its folder. `entered` is one that came by the recovery key before this process began: the others
    have it, and perhaps no ear for the old one any more.
    """

    __slots__ = ("_entered", "_first", "_keys", "_ring", "_seat", "office")

    def __init__(self, first: Signer, ring: KeyRing, keys: KeyRegistry, entered: bytes = b"") -> None:
        self.office = first.office
        self._first = first
        self._seat = ConsensusSigner(first.office, ring, keys)
        self._keys = keys
        self._ring = ring
        self._entered = entered

    def sign(self, purpose: str, statement: bytes) -> Signature:
        """The office's signature under a frame."""
        awaited = self._ring.signer_for(self._entered)
        if awaited is not None:
            signature = awaited.sign(purpose, statement)
            if not _is_distrusted(self._keys, self.office, purpose, statement, signature):
                return signature
        signature = self._first.sign(purpose, statement)
        if not _is_distrusted(self._keys, self.office, purpose, statement, signature):
            return signature
        newest = self._seat.newest()
        return UNSIGNED if newest is None else newest.sign(purpose, statement)

    def about(self, height: Height) -> "FrameSigner":
        """Itself: frames are about no block."""
        return self


class FrameVerifier:
    """A `keys.Verifier`: believes the key of the file and those that the ledger has brought, unless distrusted."""

    __slots__ = ("_first", "_keys")

    def __init__(self, first: Verifier, keys: KeyRegistry) -> None:
        self._first = first
        self._keys = keys

    def verify(self, office: OfficeId, purpose: str, statement: bytes, signature: bytes) -> bool:
        """True when a key that counts for frames made this signature."""
        keys = self._keys
        since = keys.consensus_key_changed_at.get(office)
        if since is None:
            return self._first.verify(office, purpose, statement, signature)
        if _is_distrusted(keys, office, purpose, statement, signature):
            return False
        return self._first.verify(office, purpose, statement, signature) or any(
            one.from_height >= since
            and signed_with(one.key, keys.history.network, office, purpose, statement, signature)
            for one in keys.history.tenures[office, KeyRole.CONSENSUS]
        )

    def forged(
        self, purpose: str, statement: bytes, offices: Sequence[OfficeId], signatures: Sequence[bytes]
    ) -> tuple[int, ...]:
        """One by one: every frame has one signature."""
        return forged_one_by_one(self, purpose, statement, offices, signatures)

    def about(self, height: Height) -> "FrameVerifier":
        """Itself: frames are about no block."""
        return self


def heeding(consortium: Consortium, keys: KeyRegistry) -> Consortium:
    """The same consortium, whose frames count by this ledger."""
    return _seen_by(consortium, lambda first: FrameVerifier(first, keys))


def remembering(consortium: Consortium, keys: KeyRegistry, entered: bytes = b"") -> Consortium:
    """The same consortium for old frames, which prove what was said under whatever key the office had then.

    `entered` is the one under which it may speak before its own ledger has it.
    """
    return _seen_by(consortium, lambda first: KeysUsed(first, keys, entered))


def _seen_by(consortium: Consortium, eye: Callable[[Verifier], Verifier]) -> Consortium:
    epochs = {number: EpochMembers(one.membership, eye(one.verifier)) for number, one in consortium.epochs.items()}
    return replace(consortium, epochs=epochs)


def _is_distrusted(keys: KeyRegistry, office: OfficeId, purpose: str, statement: bytes, signature: bytes) -> bool:
    """True when a key made this signature that is revoked, or after which one came without its predecessor's word."""
    if office not in keys.consensus_key_changed_at:
        return False
    tenures = keys.history.tenures[office, KeyRole.CONSENSUS]
    broke = max((index for index, one in enumerate(tenures) if index and not one.succeeds), default=0)
    return any(
        (one.revoked or index < broke)
        and not one.holds_at(keys.height + 1)
        and signed_with(one.key, keys.history.network, office, purpose, statement, signature)
        for index, one in enumerate(tenures)
    )
