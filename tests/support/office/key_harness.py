"""An office harness in which keys are rotated and revoked."""

from collections.abc import Sequence

from ipchain.consensus.core import Observe
from ipchain.foundation.trace import EntryExecuted
from ipchain.identity.key_changes import RevokeKey, RotateKey, SignedKeyChange, sign_key_change, to_key_act
from ipchain.identity.key_history import build_initial_key_history
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.keys import Ed25519Signer, IdealSignatures, derive_simulated_seed
from ipchain.identity.office_signer import PublicKeys
from ipchain.identity.purposes import KeyRole
from ipchain.identity.secret import Secret
from ipchain.ledger.transaction import KeyedTransaction, sign
from ipchain.office.state import encode_request
from tests.support.office.office_harness import DAY, A, B, C, OfficeHarness, batch, of_kind

NETWORK = "room"
EVENT, RECOVERY = KeyRole.EVENT, KeyRole.RECOVERY


def secret(office, role=EVENT, number=0):
    return Secret(derive_simulated_seed(number, f"{office}/{role.value}"))


def signer(office, number, role=EVENT):
    return Ed25519Signer(office, NETWORK, secret(office, role, number).expose())


def key(office, number=0, role=EVENT):
    return signer(office, number, role).public_key


KEYS = build_initial_key_history(
    NETWORK, {one: PublicKeys(*(key(one, role=role) for role in KeyRole)) for one in (A, B, C)}
)


def rotation(office=A, old=0, new=1, by="old"):
    change = RotateKey(office, EVENT, key(office, old), key(office, new))
    by_new = sign_key_change(change, NETWORK, office, secret(office, number=new))
    if by == "old":
        agreed = sign_key_change(change, NETWORK, office, secret(office, number=old))
        return to_key_act(SignedKeyChange(change, by_old=agreed, by_new=by_new))
    agreed = sign_key_change(change, NETWORK, office, secret(office, RECOVERY))
    return to_key_act(SignedKeyChange(change, by_new=by_new, by_recovery=agreed))


def revocation(office=A, old=0, contested_after=None, others: Sequence = ()):
    change = RevokeKey(office, EVENT, key(office, old), contested_after)
    if others:
        agreed = {one: sign_key_change(change, NETWORK, one, secret(one)) for one in others}
        return to_key_act(SignedKeyChange(change, by_others=agreed))
    return to_key_act(
        SignedKeyChange(change, by_recovery=sign_key_change(change, NETWORK, office, secret(office, RECOVERY)))
    )


class KeyHarness(OfficeHarness):
    """A harness whose office may hold later event keys."""

    def __init__(self, me=A, holds=(1,), ideal=None, records=(), **more):
        ideal = ideal or IdealSignatures(NETWORK)
        self.ring = KeyRing(ideal.create_signer(me))
        for number in holds:
            self.ring.add_key(key(me, number), signer(me, number))
        super().__init__(me, records, ideal, keys=KEYS, ring=self.ring, **more)

    def keyed(self, office, number, action, key_number=1, network=NETWORK):
        kind, payload = encode_request(action)
        named = key(office, key_number)
        content = KeyedTransaction(office, number, DAY.toordinal(), f"{office}/{number}", kind, payload, network, named)
        return sign(content, signer(office, key_number))

    def enter(self, *entries):
        """Commit a block. Returns the outcomes with their reasons, and all effects."""
        effects = self.decide(batch(*entries))
        executed = [one.event for one in of_kind(effects, Observe) if type(one.event) is EntryExecuted]
        return [one.reason or one.outcome for one in executed], effects


def observed(effects, kind):
    return [one.event for one in of_kind(effects, Observe) if type(one.event) is kind]
