"""Which key speaks for whom in the protocol, block by block, as it follows from the ledger.

An office begins with one consensus key. A change of it is an entry; it holds from the next epoch on, because a quorum
must not change while it forms. So every vote is about a block of one epoch, and one key counts for it. What was signed
under the old key about older blocks stays proof; under the old key nobody can say anything about a later one.

    hand = SeatHand(first, ring, keys)              # signs with the key that counts for the block
    verifier = SeatVerifier(first, keys)            # believes that key alone

`first` stands for the keys with which the offices began, for as long as the ledger has changed none.

Not here: what allows a change (`ipchain.identity.key_history`), when an epoch begins (`ipchain.office.epochs`).
"""

from collections.abc import Sequence
from typing import Final

from ipchain.identity.key_ring import KeyRing
from ipchain.identity.keys import SIGNATURE_BYTES, Signer, Verifier, forged_one_by_one, signed_with
from ipchain.identity.purposes import KeyRole, role_of
from ipchain.ledger.key_registry import KeyRegistry
from ipchain.names import Height, OfficeId, Signature

UNSIGNED: Final = Signature(bytes(SIGNATURE_BYTES))
"""What stands under the words of an office that has no key. Nobody believes it, and nobody hears it."""


class ConsensusSigner:
    """A `keys.Signer` for one office. Without `height` it signs for the block that comes next on its ledger."""

    __slots__ = ("_height", "_keys", "_ring", "office")

    def __init__(self, office: OfficeId, ring: KeyRing, keys: KeyRegistry, height: Height | None = None) -> None:
        self.office = office
        self._ring = ring
        self._keys = keys
        self._height = height

    @property
    def has_key(self) -> bool:
        """True when the office holds the key that counts."""
        return self._signer() is not None

    def sign(self, purpose: str, statement: bytes) -> Signature:
        """The signature; an empty one where the office has no key."""
        signer = self._signer()
        return UNSIGNED if signer is None else signer.sign(purpose, statement)

    def about(self, height: Height) -> "ConsensusSigner":
        """The hand that signs for the block at this height."""
        return ConsensusSigner(self.office, self._ring, self._keys, height)

    def newest(self) -> Signer | None:
        """Who signs with the newest key that the office holds and nobody has ended, also when it does not vote yet.

        It may be one that waits for the ledger to have it. None: nobody has a reason to believe the office.
        """
        ever = self._keys.history.tenures.get((self.office, KeyRole.CONSENSUS), ())
        known = ever[-1] if ever and not ever[-1].revoked else None
        held = self._ring.signer_for(known.key) if known is not None else None
        return held or self._ring.unknown_to({one.key for one in ever})

    def _signer(self) -> Signer | None:
        height = self._keys.height + 1 if self._height is None else self._height
        return self._ring.signer_for(self._keys.consensus_key(self.office, height))


class ConsensusVerifier:
    """A `keys.Verifier`, of what members say and of all else.

    Without `height` it is about the block that comes next on the ledger.
    """

    __slots__ = ("_first", "_height", "_keys")

    def __init__(self, first: Verifier, keys: KeyRegistry, height: Height | None = None) -> None:
        self._first = first
        self._keys = keys
        self._height = height

    def verify(self, office: OfficeId, purpose: str, statement: bytes, signature: bytes) -> bool:
        """True when the key that counts made this signature."""
        keys = self._keys
        if office not in keys.consensus_key_changed_at or role_of(purpose) is not KeyRole.CONSENSUS:
            return self._first.verify(office, purpose, statement, signature)
        height = keys.height + 1 if self._height is None else self._height
        return _is_signed(self._first, keys, keys.consensus_key(office, height), office, purpose, statement, signature)

    def forged(
        self, purpose: str, statement: bytes, offices: Sequence[OfficeId], signatures: Sequence[bytes]
    ) -> tuple[int, ...]:
        """All at once while no key of theirs has changed."""
        if self._keys.consensus_key_changed_at.keys().isdisjoint(offices):
            return self._first.forged(purpose, statement, offices, signatures)
        return forged_one_by_one(self, purpose, statement, offices, signatures)

    def about(self, height: Height) -> Verifier:
        """Who checks what is said about the block at this height."""
        first = self._first.about(height)
        if first is self._first and not self._keys.consensus_key_changed_at:
            return self
        return ConsensusVerifier(first, self._keys, height)


class KeysUsed:
    """A `keys.Verifier` that believes every key an office ever had, and remembers which one it was.

    For those who watch: what counts is decided by `SeatVerifier`. `awaited` is a key that the ledger will have.
    """

    __slots__ = ("_awaited", "_first", "_keys", "seen")

    def __init__(self, first: Verifier, keys: KeyRegistry, awaited: bytes = b"") -> None:
        self._awaited = (awaited,) if awaited else ()
        self._first = first
        self._keys = keys
        self.seen: dict[OfficeId, bytes] = {}

    def verify(self, office: OfficeId, purpose: str, statement: bytes, signature: bytes) -> bool:
        """True when any of them made this signature."""
        ever = self._keys.all_consensus_keys(office)
        for key in (*self._awaited, *reversed(ever[1:]), None):
            if _is_signed(self._first, self._keys, key, office, purpose, statement, signature):
                self.seen[office] = key or ever[0] if ever else b""
                return True
        return False

    def forged(
        self, purpose: str, statement: bytes, offices: Sequence[OfficeId], signatures: Sequence[bytes]
    ) -> tuple[int, ...]:
        """One by one, to see each key."""
        return forged_one_by_one(self, purpose, statement, offices, signatures)

    def about(self, height: Height) -> "KeysUsed":
        """Itself."""
        return self


def _is_signed(
    first: Verifier,
    keys: KeyRegistry,
    key: bytes | None,
    office: OfficeId,
    purpose: str,
    statement: bytes,
    signature: bytes,
) -> bool:
    if key is None:
        return first.verify(office, purpose, statement, signature)
    return signed_with(key, keys.history.network, office, purpose, statement, signature)
