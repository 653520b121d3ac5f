"""Names for offices that mean the same everywhere: `did:ipchain:<network>:<office>`.

Whence: W3C, Decentralized Identifiers 1.0, for the form; the method is our own. Such a name is resolved from the
consortium's own state, never by asking a network.

Not here: the keys behind a name (`signer`, `history`).
"""

import re
from base64 import urlsafe_b64encode
from typing import Final, TypedDict

from nacl.bindings import crypto_sign_ed25519_pk_to_curve25519

from ipchain.errors import invariant
from ipchain.identity.key_history import KeyHistory
from ipchain.identity.purposes import KeyRole
from ipchain.names import Height, OfficeId

NETWORK_NAME: Final = re.compile(r"[a-z0-9](?:[a-z0-9-]{0,38}[a-z0-9])?", re.ASCII)
"""Names of networks also stand in topics and certificates. A simulated network has a slash in its name, so that no
simulated signature counts on a real one."""

_DID: Final = re.compile(rf"did:ipchain:({NETWORK_NAME.pattern}):([A-Z]{{2}})", re.ASCII)


def did_of(network: str, office: OfficeId) -> str:
    """The name of an office of this network."""
    did = f"did:ipchain:{network}:{office}"
    invariant(_DID.fullmatch(did) is not None, "did.well-formed", did=did)
    return did


def parts_of(did: str) -> tuple[str, OfficeId] | None:
    """Network and office, or None for anything else, names of other methods included."""
    found = _DID.fullmatch(did)
    return (found[1], OfficeId(found[2])) if found else None


# What stands behind an office's name at a height of the ledger: a DID document, made from the history of keys.
#
# Whence: W3C, Decentralized Identifiers 1.0, and its keys as JSON Web Keys (RFC 8037). `versionId` is the height, so
# that an old signature is checked against the document of its time. Nothing is fetched: a name of another network or
# method has no document here.
#
# Not here: the form of the names (`did`).


_RELATIONSHIPS: Final = {
    KeyRole.CONSENSUS: "authentication",
    KeyRole.EVENT: "assertionMethod",
    KeyRole.RECOVERY: "capabilityInvocation",
    KeyRole.READING: "keyAgreement",
}
"""What the W3C calls the work of each key: to speak as the office, to state something for it, to change its keys, to
write to it in confidence."""


class DidResolution(TypedDict):
    """The answer to a name, in the words of the standard."""

    didDocument: dict[str, object]
    didDocumentMetadata: dict[str, object]


def resolve(history: KeyHistory, office: OfficeId, height: Height) -> DidResolution | None:
    """The document of an office at a height, with its metadata; None for an office that never had a key here."""
    if (office, KeyRole.EVENT) not in history.tenures:
        return None
    did = did_of(history.network, office)
    keys = {role: key for role in KeyRole if (key := history.key_at(office, role, height)) is not None}
    methods = [
        {
            "id": f"{did}#{role.value}",
            "type": "JsonWebKey2020",
            "controller": did,
            "publicKeyJwk": _jwk(role, key),
        }
        for role, key in keys.items()
    ]
    document: dict[str, object] = {
        "@context": ["https://www.w3.org/ns/did/v1", "https://w3id.org/security/suites/jws-2020/v1"],
        "id": did,
        "verificationMethod": methods,
        **{_RELATIONSHIPS[role]: [f"{did}#{role.value}"] for role in keys},
    }
    return {"didDocument": document, "didDocumentMetadata": {"versionId": str(height), "deactivated": not keys}}


def _jwk(role: KeyRole, key: bytes) -> dict[str, str]:
    """The key as others use it: what is written to a reading key is encrypted for its X25519 form."""
    curve, x = ("X25519", crypto_sign_ed25519_pk_to_curve25519(key)) if role is KeyRole.READING else ("Ed25519", key)
    return {"kty": "OKP", "crv": curve, "x": urlsafe_b64encode(x).rstrip(b"=").decode()}
