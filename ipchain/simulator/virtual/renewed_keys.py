"""Replaces an office's consensus key through the consortium file, while the simulated offices are stopped."""

from collections.abc import Sequence

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import Height, OfficeId
from ipchain.identity.key_changes import RotateKey
from ipchain.identity.key_history import KeyRenewal
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.keys import Verifier, forged_one_by_one, is_signed_with_key
from ipchain.identity.purposes import KeyRole, get_key_role
from ipchain.office.config import OfficeConfig


def with_renewal(config: OfficeConfig, renewal: KeyRenewal) -> OfficeConfig:
    """Return an office's configuration under the new consortium file. The key's owner keeps only the new key."""
    change, ring = renewal.signed_change.change, config.get_ring(KeyRole.CONSENSUS)
    assert isinstance(change, RotateKey)
    assert config.keys is not None
    signer = ring.get_signer(change.new)
    if signer is not None:
        ring = KeyRing(signer)
        ring.add_key(change.new, signer)
    verifier = _RenewedVerifier(config.verifier, config.keys.network, change, renewal.after_height)
    return replace(config, verifier=verifier, consensus_ring=ring, renewals=(*config.renewals, renewal))


class _RenewedVerifier(Struct, frozen=True):
    """Like `HistoricalVerifier`, but over ideal signatures too: the old key counts only up to `last_old_height`."""

    previous_verifier: Verifier
    network: str
    change: RotateKey
    last_old_height: Height
    accepts_old_key: bool = False

    def verify(self, office: OfficeId, purpose: str, statement: bytes, signature: bytes) -> bool:
        if office == self.change.office and get_key_role(purpose) is KeyRole.CONSENSUS:
            if is_signed_with_key(self.change.new, self.network, office, purpose, statement, signature):
                return True
            if not self.accepts_old_key:
                return False
        return self.previous_verifier.verify(office, purpose, statement, signature)

    def forged(
        self, purpose: str, statement: bytes, offices: Sequence[OfficeId], signatures: Sequence[bytes]
    ) -> tuple[int, ...]:
        return forged_one_by_one(self, purpose, statement, offices, signatures)

    def about(self, height: Height) -> Verifier:
        return (
            self
            if height > self.last_old_height
            else replace(self, previous_verifier=self.previous_verifier.about(height), accepts_old_key=True)
        )
