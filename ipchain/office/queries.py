"""Queries that one office answers from its own copy of the ledger. They are values, so they can cross processes."""

from dataclasses import dataclass
from datetime import date

from ipchain.identity.confidential import TextCipher
from ipchain.interop.certificate import Certificate
from ipchain.names import OfficeId, RightId
from ipchain.office.disclosure import Disclosure, check_disclosure, read_confidential
from ipchain.office.office import Office

UNKNOWN_RIGHT = "unknown-right"


@dataclass(frozen=True, slots=True)
class CertificateQuery:
    """A certificate of the newest entry on a right, please; the legal date is `on`."""

    right: RightId
    on: date


@dataclass(frozen=True, slots=True)
class CertificateCheck:
    """Whether this certificate stands, please."""

    certificate: Certificate


@dataclass(frozen=True, slots=True)
class RightQuery:
    """What the office knows of a right on a legal date, please."""

    right: RightId
    on: date


@dataclass(frozen=True, slots=True)
class ContentsQuery:
    """What the confidential contents say that came with an office's entry of this reference, please."""

    entered_by: OfficeId
    reference: str


@dataclass(frozen=True, slots=True)
class ContentsCheck:
    """Whether this is what the office entered, please."""

    shown: Disclosure


Question = CertificateQuery | CertificateCheck | RightQuery | ContentsQuery | ContentsCheck
"""What one office answers by itself, from its own copy. It enters nothing."""


@dataclass(frozen=True, slots=True)
class Answer:
    """`reason` is the code of a refusal, empty for a good answer.

    `certificate` is there when one was issued, `disclosed` when confidential contents were asked for and could be read.
    `newest_entry` is what took effect last on a right that was asked about: its digest in hexadecimal.
    """

    reason: str = ""
    certificate: Certificate | None = None
    newest_entry: str = ""
    disclosed: Disclosure | None = None


def answer(office: Office, cipher: TextCipher, question: Question) -> Answer:
    """What the office says, from its own copy alone; `cipher` is its own."""
    match question:
        case CertificateQuery(right, on):
            certificate = office.certify(right, on)
            return Answer("" if certificate is not None else UNKNOWN_RIGHT, certificate)
        case CertificateCheck(certificate):
            return Answer(office.verify(certificate))
        case RightQuery(right, on):
            seen = office.view(right, on)
            return Answer(UNKNOWN_RIGHT) if seen is None else Answer(newest_entry=seen.newest_entry.entry.hex())
        case ContentsQuery(entered_by, reference):
            said = read_confidential(office, cipher, entered_by, reference)
            return Answer(disclosed=said) if isinstance(said, Disclosure) else Answer(said)
        case ContentsCheck(shown):
            return Answer(check_disclosure(office, cipher, shown))
