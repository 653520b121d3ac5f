"""Keys of offices, with their rotations and revocations."""

from ipchain.identity.key_changes import RevokeKey, RotateKey, SignedKeyChange, sign_key_change
from ipchain.identity.key_history import apply_key_change, build_initial_key_history
from ipchain.identity.keys import Ed25519Signer
from ipchain.identity.office_signer import PublicKeys
from ipchain.identity.purposes import KeyRole
from ipchain.identity.secret import Secret

NETWORK = "pacific"
OFFICES = ("AU", "EM", "RU", "US")
CONSENSUS, EVENT, RECOVERY, READING = KeyRole


def secret(office, role, number=0):
    return Secret(f"{office}/{role.value}/{number}".encode().ljust(32, b"."))


def public(office, role, number=0):
    return Ed25519Signer(office, NETWORK, secret(office, role, number).expose()).public_key


FIRST = build_initial_key_history(
    NETWORK, {office: PublicKeys(*(public(office, role) for role in KeyRole)) for office in OFFICES}
)


def said(change, office="EM", role=EVENT, number=0, network=NETWORK):
    return sign_key_change(change, network, office, secret(office, role, number))


def rotation(old=0, new=1, role=EVENT, by=("old", "new")):
    change = RotateKey("EM", role, public("EM", role, old), public("EM", role, new))
    ways = {
        "old": ("by_old", said(change, role=role, number=old)),
        "new": ("by_new", said(change, role=role, number=new)),
        "recovery": ("by_recovery", said(change, role=RECOVERY)),
    }
    return SignedKeyChange(change, **dict(ways[one] for one in by))


def revocation(old=0, role=EVENT, contested_after=None, others=()):
    change = RevokeKey("EM", role, public("EM", role, old), contested_after)
    if others:
        return SignedKeyChange(change, by_others={office: said(change, office) for office in others})
    return SignedKeyChange(change, by_recovery=said(change, role=RECOVERY))


def after(*changes, history=FIRST, next_epoch=20):
    """The history after changes in the blocks 10, 11, ...; every one must be taken."""
    for height, change in enumerate(changes, 10):
        history, reason = apply_key_change(history, change, height, next_epoch)
        assert reason == ""
    return history
