"""The key of each office at each height, with rotation and revocation as pure functions.

    history, reason = changed(history, signed_change, height, next_epoch)       # reason is empty on success

Time is measured in heights, because all offices agree on them and a thief can backdate anything else. A change at
height h applies to event and recovery keys from h + 1, and to consensus keys from the next epoch, because a quorum must
not change while it forms. Earlier signatures stay valid.

Not here: how a change reaches the ledger or a file, and admitting or expelling offices (`governance`).
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from types import MappingProxyType
from typing import Final, Literal, assert_never

from msgspec import Struct

from ipchain.errors import invariant
from ipchain.identity.key_changes import KeyChange, RevokeKey, RotateKey, SignedChange
from ipchain.identity.keys import signed_with
from ipchain.identity.office_signer import MembersVerifier, PublicKeys
from ipchain.identity.purposes import KeyRole
from ipchain.names import Height, OfficeId
from ipchain.structs import replaceable


@replaceable
class KeyPeriod(Struct, frozen=True):
    """A range of heights in which no key changed."""

    from_height: Height
    verifier: MembersVerifier


class HistoricalVerifier:
    """A `keys.Verifier` that accepts the keys of the newest `reach` periods, which come first.

    New messages must use the current keys. The proof of an old block may have been signed at any time since, for a peer
    that catches up. So it may use the keys of its own and of all later periods.
    """

    __slots__ = ("_counted", "_periods")

    def __init__(self, periods: Sequence[KeyPeriod], reach: int = 1) -> None:
        invariant(1 <= reach <= len(periods), "keys.eras-counted", reach=reach, periods=len(periods))
        self._periods: Final = tuple(periods)
        self._counted: Final = tuple(period.verifier for period in periods[:reach])

    def verify(self, office: OfficeId, purpose: str, statement: bytes, signature: bytes) -> bool:
        """True if one of the accepted keys made this signature."""
        return any(verifier.verify(office, purpose, statement, signature) for verifier in self._counted)

    def forged(
        self, purpose: str, statement: bytes, offices: Sequence[OfficeId], signatures: Sequence[bytes]
    ) -> tuple[int, ...]:
        """Return the indices of the signatures that no accepted key made."""
        newest, *older = self._counted
        return tuple(
            place
            for place in newest.forged(purpose, statement, offices, signatures)
            if not any(one.verify(offices[place], purpose, statement, signatures[place]) for one in older)
        )

    def about(self, height: Height) -> "HistoricalVerifier":
        """Return a verifier that accepts all periods from this height on."""
        reach = 1 + sum(period.from_height > height for period in self._periods[:-1])
        return self if reach == len(self._counted) else HistoricalVerifier(self._periods, reach)


Reason = Literal[
    "", "no-such-key", "key-replaced-before", "key-revoked-before", "key-known-before", "new-key-did-not-sign",
    "not-authorised", "contested-in-future",
]  # fmt: skip
"""Why a change is refused; empty if it is accepted."""

REASONS: Final[Mapping[Reason, str]] = MappingProxyType(
    {
        "no-such-key": "the office never had the key that it ends",
        "key-replaced-before": "another key has taken the place of the one that it replaces",
        "key-revoked-before": "the key is revoked already",
        "key-known-before": "the new key was in use before",
        "new-key-did-not-sign": "the new key did not sign it",
        "not-authorised": "nobody signed it who may end this key",
        "contested-in-future": "it contests entries that nobody has made yet",
    }
)
"""Each reason in words."""


@replaceable
class Tenure(Struct, frozen=True):
    """A key's validity in one role, from `from_height` up to but excluding `until_height` (None: open).

    `succeeds`: the previous key signed the rotation, so the office keeps its store.
    """

    key: bytes
    from_height: Height
    until_height: Height | None = None
    succeeds: bool = False
    revoked: bool = False
    contested_after: Height | None = None

    def holds_at(self, height: Height) -> bool:
        """True if the key is valid at this height."""
        return self.from_height <= height and (self.until_height is None or height < self.until_height)


@replaceable
class KeyHistory(Struct, frozen=True):
    """Every key that any office ever had, by office and role, in the order of time."""

    network: str
    tenures: Mapping[tuple[OfficeId, KeyRole], tuple[Tenure, ...]]

    def key_at(self, office: OfficeId, role: KeyRole, height: Height) -> bytes | None:
        """Return the office's key at this height; None for an unknown office or a revoked key."""
        tenures = self.tenures.get((office, role), ())
        return next((tenure.key for tenure in tenures if tenure.holds_at(height)), None)

    def keys_at(self, role: KeyRole, height: Height) -> Mapping[OfficeId, bytes]:
        """The keys of all offices that have one with this role at this height."""
        keys = {office: self.key_at(office, role, height) for office, one in self.tenures if one is role}
        return {office: key for office, key in keys.items() if key is not None}

    def is_without(self, office: OfficeId, role: KeyRole) -> bool:
        """True if the office's newest key is revoked."""
        tenures = self.tenures.get((office, role), ())
        return bool(tenures) and tenures[-1].revoked

    def verifier_at(self, height: Height) -> HistoricalVerifier:
        """Return the verifier for this height. Its `about` verifies proofs of earlier blocks."""
        ends = {one.until_height or 0 for tenures in self.tenures.values() for one in tenures}
        starts = sorted({0, *(end for end in ends if end <= height)}, reverse=True)
        return HistoricalVerifier(tuple(KeyPeriod(start, self._members_at(start)) for start in starts))

    def _members_at(self, height: Height) -> MembersVerifier:
        return MembersVerifier(
            self.network, self.keys_at(KeyRole.CONSENSUS, height), self.keys_at(KeyRole.EVENT, height)
        )

    def contested_at(self, office: OfficeId, height: Height) -> bool:
        """True where an entry of this office may be a thief's: it stays, and can be contested."""
        signed = [one for one in self.tenures.get((office, KeyRole.EVENT), ()) if one.holds_at(height)]
        return any(one.contested_after is not None and height > one.contested_after for one in signed)


@replaceable
class Renewal(Struct, frozen=True):
    """A key change from a consortium file, and the last block before it applies.

    With `begins_epoch`, the protocol drops what was signed above that block (`Model.renewal_begins_epoch`).
    """

    after: Height
    signed: SignedChange
    begins_epoch: bool = False


def first_keys(network: str, members: Mapping[OfficeId, PublicKeys]) -> KeyHistory:
    """The history of a network that has just begun."""
    return KeyHistory(
        network, {(office, role): (Tenure(keys.of(role), 0),) for office, keys in members.items() for role in KeyRole}
    )


def changed(history: KeyHistory, signed: SignedChange, height: Height, next_epoch: Height) -> tuple[KeyHistory, Reason]:
    """The history after a change in the block at `height`; the next epoch begins at `next_epoch`, above it."""
    invariant(next_epoch > height, "keys.epochs-begin-later", height=height, next_epoch=next_epoch)
    change = signed.change
    reason = _fault_of(history, signed, height)
    if reason:
        return history, reason
    place = (change.office, change.role)
    since = next_epoch if change.role is KeyRole.CONSENSUS else height + 1
    tenures = tuple(_ended(one, change, since) if one.key == change.old else one for one in history.tenures[place])
    if isinstance(change, RotateKey):
        tenures = (*tenures, Tenure(change.new, since, succeeds=_by_old(history, signed)))
    return replace(history, tenures={**history.tenures, place: tenures}), ""


def followed(
    history: KeyHistory, office: OfficeId, valid: bytes | None, revoked: bytes, since: Height
) -> tuple[KeyHistory, list[KeyChange]]:
    """The history after a registry's word on an event key, and the changes that it made. No signature is checked.

    From `since` on only the key `valid` signs: none if it is empty, and as before if it is None. `revoked` never does.
    """
    place = (office, KeyRole.EVENT)
    tenures, changes = list(history.tenures[place]), list[KeyChange]()
    if revoked:
        changes.append(RevokeKey(*place, revoked))
        if all(one.key != revoked for one in tenures):  # the word that made it valid is still on its way
            tenures.insert(0, Tenure(revoked, since))
        tenures = [_ended(one, changes[0], since) if one.key == revoked else one for one in tenures]
    last = tenures[-1]
    if valid is not None and last.key != valid and (valid or last.until_height is None):
        changes.append(RotateKey(*place, last.key, valid))
        tenures[-1:] = _ended(last, changes[-1], since), *([Tenure(valid, since)] if valid else [])
    return replace(history, tenures={**history.tenures, place: tuple(tenures)}), changes


def _ended(tenure: Tenure, change: KeyChange, since: Height) -> Tenure:
    """End a tenure. One that has already ended is never extended."""
    until = since if tenure.until_height is None else min(since, tenure.until_height)
    # A key that is replaced before it becomes valid gets an empty tenure.
    ended = replace(tenure, until_height=max(until, tenure.from_height))
    if isinstance(change, RevokeKey):
        return replace(ended, revoked=True, contested_after=change.contested_after)
    return ended


def _fault_of(history: KeyHistory, signed: SignedChange, height: Height) -> Reason:
    change = signed.change
    tenures = history.tenures.get((change.office, change.role), ())
    named = next((one for one in tenures if one.key == change.old), None)
    if named is None:
        return "no-such-key"
    match change:
        case RotateKey():
            # Only the newest key can be rotated, even if it is revoked.
            if named is not tenures[-1]:
                return "key-replaced-before"
            if any(one.key == change.new for others in history.tenures.values() for one in others):
                return "key-known-before"
            if not _signed(history, signed, change.office, change.new, signed.by_new):
                return "new-key-did-not-sign"
            return "" if _by_old(history, signed) or _by_recovery(history, signed, height) else "not-authorised"
        case RevokeKey():
            if named.revoked:
                return "key-revoked-before"
            if change.contested_after is not None and change.contested_after > height:
                return "contested-in-future"
            allowed = _by_recovery(history, signed, height) or _by_others(history, signed, height)
            return "" if allowed else "not-authorised"
        case _:
            assert_never(change)


def _by_old(history: KeyHistory, signed: SignedChange) -> bool:
    """True if the old key signed the change and is not revoked."""
    change = signed.change
    revoked = any(one.revoked for one in history.tenures[change.office, change.role] if one.key == change.old)
    return not revoked and _signed(history, signed, change.office, change.old, signed.by_old)


def _by_recovery(history: KeyHistory, signed: SignedChange, height: Height) -> bool:
    key = history.key_at(signed.change.office, KeyRole.RECOVERY, height)
    return key is not None and _signed(history, signed, signed.change.office, key, signed.by_recovery)


def _by_others(history: KeyHistory, signed: SignedChange, height: Height) -> bool:
    """Two thirds of all other offices; one without a key counts as one that does not agree."""
    others = {office for office, _ in history.tenures} - {signed.change.office}
    keys = history.keys_at(KeyRole.EVENT, height)
    agreed = sum(
        office in others and office in keys and _signed(history, signed, office, keys[office], signature)
        for office, signature in signed.by_others.items()
    )
    return bool(others) and 3 * agreed >= 2 * len(others)


def _signed(history: KeyHistory, signed: SignedChange, office: OfficeId, key: bytes, signature: bytes) -> bool:
    return signed_with(key, history.network, office, signed.change.purpose, signed.change.statement(), signature)
