"""Key rotations and revocations: their signatures, and their form as ledger entries.

A rotation is signed by the new key, as proof of possession, and by the old key or the recovery key. A revocation is
signed by the recovery key or by two thirds of the other offices. Both name the key they end, so a replay has no effect.
These signatures authorise the change, no matter which office submits it.

Not here: checking them (`key_history`), and applying the change (`ipchain.ledger.key_registry`).
"""

from collections.abc import Mapping
from typing import Final

from msgspec import Struct

from ipchain.errors import EncodingError
from ipchain.foundation.encoding import decode_by_verb, encode
from ipchain.foundation.names import Height, OfficeId
from ipchain.foundation.structs import replaceable
from ipchain.identity.keys import Ed25519Signer
from ipchain.identity.purposes import REVOKE_PURPOSE, ROTATE_PURPOSE, KeyRole
from ipchain.identity.secret import Secret


@replaceable
class RotateKey(Struct, frozen=True):
    """Replaces the office's key `old` with `new`."""

    office: OfficeId
    role: KeyRole
    old: bytes
    new: bytes

    purpose = ROTATE_PURPOSE

    def encode_statement(self) -> bytes:
        """Return the bytes to sign."""
        return encode((self.office, self.role.value, self.old, self.new))


@replaceable
class RevokeKey(Struct, frozen=True):
    """Revokes the key `old`. Its signatures after the block `contested_after` can be contested."""

    office: OfficeId
    role: KeyRole
    old: bytes
    contested_after: Height | None = None

    purpose = REVOKE_PURPOSE

    def encode_statement(self) -> bytes:
        """Return the bytes to sign."""
        return encode((self.office, self.role.value, self.old, self.contested_after))


KeyChange = RotateKey | RevokeKey


@replaceable
class SignedKeyChange(Struct, frozen=True):
    """A change with signatures by the office's own keys, and by other offices with their event keys.

    A file knows no ledger, so it states the `members` among whom `by_others` are counted; empty means all offices.
    Nobody signs that list, and a ledger uses its own.
    """

    change: KeyChange
    by_old: bytes = b""
    by_new: bytes = b""
    by_recovery: bytes = b""
    by_others: Mapping[OfficeId, bytes] = {}
    members: tuple[OfficeId, ...] = ()


def sign_key_change(change: KeyChange, network: str, signer: OfficeId, secret: Secret) -> bytes:
    """Sign a change with a key of the office `signer`."""
    return Ed25519Signer(signer, network, secret.expose()).sign(change.purpose, change.encode_statement())


class KeyRotation(Struct, frozen=True, array_like=True, tag=258):
    """`RotateKey` as a ledger entry. A missing signature is empty; `role` is a value of `KeyRole`."""

    office: OfficeId
    role: str
    old: bytes
    new: bytes
    by_old: bytes
    by_new: bytes
    by_recovery: bytes


class KeyRevocation(Struct, frozen=True, array_like=True, tag=259):
    """`RevokeKey` as a ledger entry. `by_others` is sorted by office."""

    office: OfficeId
    role: str
    old: bytes
    contested_after: Height | None
    by_recovery: bytes
    by_others: tuple[tuple[OfficeId, bytes], ...]


KeyAct = KeyRotation | KeyRevocation

VERBS: Final[dict[str, type[KeyAct]]] = {ROTATE_PURPOSE: KeyRotation, REVOKE_PURPOSE: KeyRevocation}
"""The type of change for each verb."""

VERB_OF: Final[dict[type[KeyAct], str]] = {act: verb for verb, act in VERBS.items()}
"""The inverse of `VERBS`."""

_ROLES: Final = frozenset(role.value for role in KeyRole)


def encode_key_act(act: KeyAct) -> tuple[str, bytes]:
    """Return the verb and the canonical payload."""
    return VERB_OF[type(act)], encode(act)


def decode_key_act(kind: str, payload: bytes) -> KeyAct:
    """Decode a key change. Raises EncodingError."""
    act = decode_by_verb(kind, payload, VERBS)
    if act.role not in _ROLES:
        raise EncodingError(f"no such key: {act.role}")
    if isinstance(act, KeyRevocation) and list(act.by_others) != sorted(dict(act.by_others).items()):
        raise EncodingError("each office signs once, in the order of the codes")
    return act


def to_key_act(signed: SignedKeyChange) -> KeyAct:
    """Convert a signed change to its ledger form."""
    change = signed.change
    if isinstance(change, RotateKey):
        return KeyRotation(
            change.office, change.role.value, change.old, change.new, signed.by_old, signed.by_new, signed.by_recovery
        )
    signatures_by_others = tuple(sorted(signed.by_others.items()))
    return KeyRevocation(
        change.office, change.role.value, change.old, change.contested_after, signed.by_recovery, signatures_by_others
    )


def to_signed_change(act: KeyAct) -> SignedKeyChange:
    """Convert a ledger entry back to a signed change."""
    role = KeyRole(act.role)
    if isinstance(act, KeyRotation):
        rotation = RotateKey(act.office, role, act.old, act.new)
        return SignedKeyChange(rotation, act.by_old, act.by_new, act.by_recovery)
    revocation = RevokeKey(act.office, role, act.old, act.contested_after)
    return SignedKeyChange(revocation, by_recovery=act.by_recovery, by_others=dict(act.by_others))
