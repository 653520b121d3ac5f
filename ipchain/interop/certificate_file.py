"""A certificate as a text file, with the issuer's extract from its register.

    -----BEGIN IPCHAIN CERTIFICATE-----
    Version: 1
    ls0B1q...
    -----END IPCHAIN CERTIFICATE-----

The format follows RFC 7468: base64 between a BEGIN and an END line. Line endings, spaces, e-mail quoting (`>`) and
any text outside those lines are ignored. The file contains no public key that a verifier would use.

The issuer signs everything except the vouchers, so that the holder can collect those afterwards.

`consortium_keys` checks whether a certificate is genuine.
"""

import base64
import re
from datetime import date
from functools import lru_cache
from typing import Annotated, Any, Final

from msgspec import Meta, Struct, defstruct
from msgspec.structs import asdict, astuple, replace

from ipchain.consensus.catalogue import MODELS
from ipchain.errors import EncodingError, IpchainError
from ipchain.foundation.encoding import decode, encode
from ipchain.foundation.names import Height, OfficeId
from ipchain.foundation.text_files import decode_text
from ipchain.identity.keys import Signer
from ipchain.interop.certificate import Certificate
from ipchain.rights.view import Owners, RightView

SUFFIX: Final = ".certificate.txt"
PURPOSE: Final = "extract"
MAX_FILE_BYTES: Final = 1024 * 1024
"""The size limit of a certificate file or a keys file."""

NO_CERTIFICATE: Final = "no-certificate"
SEVERAL_CERTIFICATES: Final = "several-certificates"
TOO_LARGE: Final = "too-large"
OTHER_VERSION: Final = "other-version"
FILE_TRUNCATED: Final = "cut-short"
DAMAGED: Final = "damaged"

_BEGIN: Final = "-----BEGIN IPCHAIN CERTIFICATE-----"
_END: Final = "-----END IPCHAIN CERTIFICATE-----"
_VERSION: Final = "Version: 1"
_LINE_LENGTH: Final = 64
_LINE_END: Final = re.compile(r"[\r\n]+")
_MARGIN_CHARACTERS: Final = "> \t\xa0"


class UnreadableCertificate(IpchainError):
    """The bytes cannot be read as a certificate. `reason` is the reason code."""

    def __init__(self, reason: str) -> None:
        super().__init__(reason)
        self.reason = reason


class CertificateExtract(Struct, frozen=True, array_like=True, tag=470, forbid_unknown_fields=True):
    """A register extract: the state of a right in the issuer's ledger at `height`, on the legal date `day`.

    `day` is a date's ordinal. `interests` are pledges, seizures and insolvencies, each as kind and holder.
    """

    height: Height
    day: Annotated[int, Meta(ge=1, le=date.max.toordinal())]
    right: str
    kind: str
    words: str
    owners: Owners
    statuses: tuple[tuple[OfficeId, str], ...]
    licensees: tuple[str, ...]
    interests: tuple[tuple[str, str], ...]
    frozen_at: tuple[OfficeId, ...]
    is_title_here: bool


class ExtractWithNames(CertificateExtract, frozen=True, tag=469):
    """The extract of a right whose owner stands under a new name somewhere, as (register, owner, name)."""

    changed_names: tuple[tuple[OfficeId, str, str], ...]


class ExtractAcrossDivisions(ExtractWithNames, frozen=True, tag=468):
    """The extract of a right that its entry reached through `other_division`, a right of the same family.

    `rights.evidence.certificates.find_other_division` says when. `changed_names` may be empty.
    """

    other_division: str


class CertificateFile(Struct, frozen=True):
    """The contents of a certificate file. `signature` is the issuer's, over `statement`."""

    network: str
    certificate: Certificate
    extract: CertificateExtract
    signature: bytes

    @property
    def statement(self) -> bytes:
        """The bytes that the issuer signs: the certificate without its vouchers, and the extract."""
        return encode((replace(self.certificate, vouchers=()), self.extract))

    def with_voucher(self, office: OfficeId, signature: bytes) -> CertificateFile:
        """Return the file with this office's voucher added."""
        return replace(self, certificate=self.certificate.with_voucher(office, signature))


class _FileBody(Struct, frozen=True, array_like=True, tag=471, forbid_unknown_fields=True):
    """The encoded body of the file. `proof` names the consensus model of the certificate's proof, or is empty."""

    network: str
    proof: str
    certificate: bytes
    extract: CertificateExtract | ExtractWithNames | ExtractAcrossDivisions
    signature: bytes


_PROOF_TYPES: Final = {"": type(None)} | {
    name: model.certificate.struct for name, model in MODELS.items() if model.certificate
}


def build_extract(
    view: RightView, issuer: OfficeId, height: Height, on: date, other_division: str = ""
) -> CertificateExtract:
    """Build the issuer's extract from this view of the right, in the oldest form that can hold it."""
    interests = tuple((interest.sort, interest.holder) for interest, _ in view.interests)
    owners = dict(view.owners_by_register).get(issuer, view.owners)
    extract = CertificateExtract(
        height=height,
        day=on.toordinal(),
        right=view.right,
        kind=view.kind.value,
        words=view.words,
        owners=owners,
        statuses=view.statuses,
        licensees=view.licensees,
        interests=tuple(dict.fromkeys(interests)),
        frozen_at=view.frozen_at,
        is_title_here=view.title == "here",
    )
    parties = {party for party, _, _ in owners}
    changed_names = tuple((office, party, name) for office, party, name in view.changed_names if party in parties)
    if other_division:
        return ExtractAcrossDivisions(**asdict(extract), changed_names=changed_names, other_division=other_division)
    return ExtractWithNames(**asdict(extract), changed_names=changed_names) if changed_names else extract


def attach_extract(
    network: str,
    certificate: Certificate,
    view: RightView,
    height: Height,
    on: date,
    signer: Signer,
    other_division: str = "",
) -> CertificateFile:
    """Combine the certificate with an extract from this view of the right, and sign both as the issuer."""
    extract = build_extract(view, certificate.issuer, height, on, other_division)
    unsigned = CertificateFile(network, certificate, extract, b"")
    return replace(unsigned, signature=signer.sign(PURPOSE, unsigned.statement))


def format_certificate(file: CertificateFile) -> bytes:
    """Return the bytes of the file: ASCII in short lines."""
    model = next(name for name, proof_type in _PROOF_TYPES.items() if type(file.certificate.proof) is proof_type)
    body = _FileBody(file.network, model, encode(file.certificate), file.extract, file.signature)
    text = base64.b64encode(encode(body)).decode()
    lines = (text[start : start + _LINE_LENGTH] for start in range(0, len(text), _LINE_LENGTH))
    return "\n".join((_BEGIN, _VERSION, *lines, _END, "")).encode()


def read_certificate(raw: bytes) -> CertificateFile:
    """Parse the single certificate in these bytes. Raises UnreadableCertificate."""
    if len(raw) > MAX_FILE_BYTES:
        raise UnreadableCertificate(TOO_LARGE)
    text = _extract_base64(decode_text(raw))

    try:
        body_bytes = base64.b64decode(text, validate=True)
        body = decode(body_bytes, _FileBody)
        typed_certificate = decode(body.certificate, _define_certificate_type(body.proof))
        certificate = Certificate(*astuple(typed_certificate))
    except (ValueError, KeyError, EncodingError, MemoryError) as error:  # an array may claim any length
        raise UnreadableCertificate(DAMAGED) from error
    is_canonical = base64.b64encode(body_bytes).decode() == text
    if not is_canonical or certificate.header.height < 1:
        raise UnreadableCertificate(DAMAGED)
    return CertificateFile(body.network, certificate, body.extract, body.signature)


def _extract_base64(text: str) -> str:
    """Return the base64 text between the version line and the END line, without spaces. Raises NotRead."""
    stripped_lines = (line.strip(_MARGIN_CHARACTERS) for line in _LINE_END.split(text))
    lines = [line for line in stripped_lines if line]
    if lines.count(_BEGIN) != 1:
        raise UnreadableCertificate(SEVERAL_CERTIFICATES if _BEGIN in lines else NO_CERTIFICATE)

    lines = lines[lines.index(_BEGIN) + 1 :]
    if _END not in lines:
        raise UnreadableCertificate(FILE_TRUNCATED)
    if lines[0] != _VERSION:
        raise UnreadableCertificate(OTHER_VERSION if re.fullmatch(r"Version: [0-9]+", lines[0]) else DAMAGED)
    return "".join(lines[1 : lines.index(_END)]).replace(" ", "")


@lru_cache
def _define_certificate_type(model: str) -> Any:
    """Define a subclass of `Certificate` whose `proof` has this model's type, which the decoder needs to know."""
    return defstruct(
        "Certificate", [("proof", _PROOF_TYPES[model])], bases=(Certificate,), tag=Certificate.__struct_config__.tag
    )
