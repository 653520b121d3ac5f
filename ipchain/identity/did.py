"""Decentralized identifiers of offices, `did:ipchain:<network>:<office>`, and their DID documents.

The form follows W3C Decentralized Identifiers 1.0, with JSON Web Keys (RFC 8037); the method is our own. A DID is
resolved from the consortium's key history, never over a network. `versionId` is the height, so an old signature is
checked against the document of its time.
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
"""Network names also appear in topics and certificates.

A simulated network has a slash in its name, so its signatures are invalid on any real network.
"""

_DID: Final = re.compile(rf"did:ipchain:({NETWORK_NAME.pattern}):([A-Z]{{2}})", re.ASCII)


def did_of(network: str, office: OfficeId) -> str:
    """Return the DID of an office of this network."""
    did = f"did:ipchain:{network}:{office}"
    invariant(_DID.fullmatch(did) is not None, "did.well-formed", did=did)
    return did


def parts_of(did: str) -> tuple[str, OfficeId] | None:
    """Network and office, or None for anything else, names of other methods included."""
    found = _DID.fullmatch(did)
    return (found[1], OfficeId(found[2])) if found else None


_RELATIONSHIPS: Final = {
    KeyRole.CONSENSUS: "authentication",
    KeyRole.EVENT: "assertionMethod",
    KeyRole.RECOVERY: "capabilityInvocation",
    KeyRole.READING: "keyAgreement",
}
"""The W3C verification relationship of each key role."""


class DidResolution(TypedDict):
    """A resolution result, with the standard's field names."""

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
    """Return the JSON Web Key. A reading key is given in its X25519 form, which senders encrypt for."""
    curve, x = ("X25519", crypto_sign_ed25519_pk_to_curve25519(key)) if role is KeyRole.READING else ("Ed25519", key)
    return {"kty": "OKP", "crv": curve, "x": urlsafe_b64encode(x).rstrip(b"=").decode()}
