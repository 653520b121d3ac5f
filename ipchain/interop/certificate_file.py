"""A certificate as a text file, with the issuer's extract from its register.

    -----BEGIN IPCHAIN CERTIFICATE-----
    Version: 1
    ls0B1q...
    -----END IPCHAIN CERTIFICATE-----

The form follows RFC 7468: base64 between two lines. Line ends, spaces, quotation marks of e-mail and any text around
the two lines carry no meaning. The file has no public key that a verifier would use.

The issuer signs all of it but the vouchers, so that the holder can collect those afterwards.

Not here: whether it is genuine (`consortium_keys`).
"""

import base64
import re
from datetime import date
from functools import lru_cache
from typing import Annotated, Any, Final

from msgspec import Meta, Struct, defstruct
from msgspec.structs import astuple, replace

from ipchain.consensus.catalogue import MODELS
from ipchain.encoding import decode, encode
from ipchain.errors import EncodingError, IpchainError
from ipchain.identity.keys import Signer
from ipchain.interop.certificate import Certificate
from ipchain.names import Height, OfficeId
from ipchain.rights.view import Owners, RightView
from ipchain.text_files import text_in

SUFFIX: Final = ".certificate.txt"
PURPOSE: Final = "extract"
MOST_BYTES: Final = 1024 * 1024
"""Of a certificate file or a keys file."""

NO_CERTIFICATE: Final = "no-certificate"
SEVERAL: Final = "several-certificates"
TOO_LARGE: Final = "too-large"
OTHER_VERSION: Final = "other-version"
CUT_SHORT: Final = "cut-short"
DAMAGED: Final = "damaged"

_BEGIN: Final = "-----BEGIN IPCHAIN CERTIFICATE-----"
_END: Final = "-----END IPCHAIN CERTIFICATE-----"
_VERSION: Final = "Version: 1"
_LINE_LENGTH: Final = 64
_LINE_END: Final = re.compile(r"[\r\n]+")
_MARGIN: Final = "> \t\xa0"


class NotRead(IpchainError):
    """The bytes are no certificate. `reason` is the code."""

    def __init__(self, reason: str) -> None:
        super().__init__(reason)
        self.reason = reason


class Extract(Struct, frozen=True, array_like=True, tag=470, forbid_unknown_fields=True):
    """What the issuer's copy of the ledger, up to `height`, showed of a right on the legal date `day` (an ordinal).

    `interests` are pledges, seizures and insolvencies: kind and holder.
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


class CertificateFile(Struct, frozen=True):
    """What the file holds. `signature` is the issuer's, over `statement`."""

    network: str
    certificate: Certificate
    extract: Extract
    signature: bytes

    @property
    def statement(self) -> bytes:
        """The certificate without its vouchers, and the extract."""
        return encode((replace(self.certificate, vouchers=()), self.extract))

    def with_voucher(self, office: OfficeId, signature: bytes) -> "CertificateFile":
        """The file with this office's voucher."""
        return replace(self, certificate=self.certificate.with_voucher(office, signature))


class _Written(Struct, frozen=True, array_like=True, tag=471, forbid_unknown_fields=True):
    """`proof` names the model whose proof the certificate carries; empty if it carries none."""

    network: str
    proof: str
    certificate: bytes
    extract: Extract
    signature: bytes


_PROOFS: Final = {"": type(None)} | {
    name: model.certificate.struct for name, model in MODELS.items() if model.certificate
}


def with_extract(
    network: str, certificate: Certificate, view: RightView, height: Height, on: date, signer: Signer
) -> CertificateFile:
    """The certificate with an extract from this view, signed by its issuer."""
    interests = tuple((one.sort, one.holder) for one, _ in view.interests)
    extract = Extract(
        height, on.toordinal(), view.right, view.kind.value, view.words, view.owners, view.statuses, view.licensees,
        tuple(dict.fromkeys(interests)), view.frozen_at, view.title == "here",
    )  # fmt: skip
    unsigned = CertificateFile(network, certificate, extract, b"")
    return replace(unsigned, signature=signer.sign(PURPOSE, unsigned.statement))


def certificate_text(file: CertificateFile) -> bytes:
    """The bytes of the file: ASCII in short lines."""
    proof = next(name for name, kind in _PROOFS.items() if type(file.certificate.proof) is kind)
    written = _Written(file.network, proof, encode(file.certificate), file.extract, file.signature)
    text = base64.b64encode(encode(written)).decode()
    lines = (text[at : at + _LINE_LENGTH] for at in range(0, len(text), _LINE_LENGTH))
    return "\n".join((_BEGIN, _VERSION, *lines, _END, "")).encode()


def read_certificate(raw: bytes) -> CertificateFile:
    """The one certificate in these bytes. Raises NotRead."""
    if len(raw) > MOST_BYTES:
        raise NotRead(TOO_LARGE)
    lines = [line for line in (one.strip(_MARGIN) for one in _LINE_END.split(text_in(raw))) if line]
    if lines.count(_BEGIN) != 1:
        raise NotRead(SEVERAL if _BEGIN in lines else NO_CERTIFICATE)
    lines = lines[lines.index(_BEGIN) + 1 :]
    if _END not in lines:
        raise NotRead(CUT_SHORT)
    if lines[0] != _VERSION:
        raise NotRead(OTHER_VERSION if re.fullmatch(r"Version: [0-9]+", lines[0]) else DAMAGED)
    text = "".join("".join(lines[1 : lines.index(_END)]).split(" "))
    try:
        body = base64.b64decode(text, validate=True)
        written = decode(body, _Written)
        certificate = Certificate(*astuple(decode(written.certificate, _certificate_with(written.proof))))
    except (ValueError, KeyError, EncodingError, MemoryError) as error:  # an array may claim any length
        raise NotRead(DAMAGED) from error
    if base64.b64encode(body).decode() != text or certificate.header.height < 1:
        raise NotRead(DAMAGED)
    return CertificateFile(written.network, certificate, written.extract, written.signature)


@lru_cache
def _certificate_with(proof: str) -> Any:
    """A decoder needs the type of the proof."""
    return defstruct(
        "Certificate", [("proof", _PROOFS[proof])], bases=(Certificate,), tag=Certificate.__struct_config__.tag
    )
