"""Queries that one office answers from its own copy of the ledger. They are values, so they can cross processes."""

from dataclasses import dataclass
from datetime import date

from msgspec import Struct

from ipchain.foundation.names import Digest, Height, OfficeId, RightId
from ipchain.identity.confidential import TextCipher
from ipchain.interop.certificate import Certificate
from ipchain.interop.link import LinkView
from ipchain.interop.proofs import Proof
from ipchain.office.disclosure import Disclosure, check_disclosure, read_confidential
from ipchain.office.endorsements import NOT_ENDORSED, Endorsed
from ipchain.office.office import Office
from ipchain.office.state import find_endorsable_act
from ipchain.rights.records.items import Deposited

UNKNOWN_RIGHT = "unknown-right"


@dataclass(frozen=True, slots=True)
class CertificateQuery:
    """Asks for a certificate of the newest entry on a right, or on a batch of its `goods`, as of the date `on`."""

    right: RightId
    on: date
    goods: str = ""


@dataclass(frozen=True, slots=True)
class CertificateCheck:
    """Asks whether a certificate is genuine and, with a legal date, whether it is still true.

    `right` names the right that it was issued for, if its entry concerns several rights, as a division does.
    """

    certificate: Certificate
    on: date | None = None
    right: str = ""


@dataclass(frozen=True, slots=True)
class RightQuery:
    """Asks for the state of a right on a legal date.

    Args:
        right: The right's name.
        on: The legal date for which statuses are given.
    """

    right: RightId
    on: date


@dataclass(frozen=True, slots=True)
class ContentsQuery:
    """Asks for the confidential contents of the entry that an office made under this reference.

    `code` is the access code that a third party presents for a deposit; the depositing office needs none.
    """

    entered_by: OfficeId
    reference: str
    code: str | None = None


@dataclass(frozen=True, slots=True)
class ContentsCheck:
    """Asks whether the disclosed contents in `shown` match the ledger.

    With `keep`, an office that may read the deposit also stores them.
    """

    shown: Disclosure
    keep: bool = False
    code: str = ""
    """The access code, for a depositing office that has lost it."""


class LinkQuery(Struct, frozen=True, array_like=True, tag=14):
    """Asks for the state of a link to another ledger, with the items sent over it from the number `start` on."""

    link: str
    start: int = 0


class ProofQuery(Struct, frozen=True, array_like=True, tag=15):
    """Asks a member of this epoch to sign that the item with this number was sent over a link."""

    link: str
    number: int
    epoch: int


class VoucherQuery(Struct, frozen=True, array_like=True, tag=16):
    """Asks a member to sign that the entry at `index` of the block with this height and hash took effect."""

    height: Height
    block: Digest
    index: int


class EndorsementQuery(Struct, frozen=True, array_like=True, tag=445):
    """Asks a member to endorse the request that `office` will enter under this reference."""

    office: OfficeId
    reference: str
    request: Endorsed


class EndorsementCheck(EndorsementQuery, frozen=True, array_like=True, tag=446):
    """Asks whether the request should wait for more endorsements; the answer is then `NOT_ENDORSED`."""


OutsiderQuery = LinkQuery | ProofQuery | VoucherQuery | EndorsementQuery | EndorsementCheck
"""The queries of clients that gather proofs. They can be sent between processes without conversion."""

Question = CertificateQuery | CertificateCheck | RightQuery | ContentsQuery | ContentsCheck | OutsiderQuery
"""Any query. None of them changes the ledger."""


@dataclass(frozen=True, slots=True)
class Answer:
    """The response to a query. `reason` is the code of a refusal, and empty on success.

    - `certificate`: the certificate, if one was issued.
    - `newest_entry`: the hexadecimal digest of the last entry that took effect on the queried right.
    - `disclosed`: the confidential contents, if they could be read. `deposit`: the deposit that they belong to.
    - `link`, `proof`, `voucher`: the responses to the queries of those names. An endorsement is a `voucher` too.
    """

    reason: str = ""
    certificate: Certificate | None = None
    newest_entry: str = ""
    disclosed: Disclosure | None = None
    link: LinkView | None = None
    proof: Proof | None = None
    voucher: bytes = b""
    deposit: Deposited | None = None


def answer(office: Office, cipher: TextCipher, question: Question) -> Answer:
    """Answer a query from the office's own copy, with the office's own cipher."""
    match question:
        case CertificateQuery(right, on, goods):
            certificate = office.certifier.certify(right, on, goods)
            return Answer("" if certificate is not None else UNKNOWN_RIGHT, certificate)
        case CertificateCheck(certificate, day, certified_right):
            reason = office.certifier.verify(certificate)
            if reason or day is None:
                return Answer(reason)
            return Answer(
                office.registers.find_outdated_reason(certificate.entry, certificate.issuer, day, certified_right)
            )
        case RightQuery(right, on):
            view = office.view(right, on)
            if view is None:
                return Answer(UNKNOWN_RIGHT)
            return Answer(newest_entry=view.newest_entry.entry.hex())
        case ContentsQuery(entered_by, reference, code):
            contents_or_reason = read_confidential(office, cipher, entered_by, reference, code)
            deposit = office.registers.deposits.get((entered_by, reference))
            if isinstance(contents_or_reason, Disclosure):
                return Answer(disclosed=contents_or_reason, deposit=deposit)
            return Answer(contents_or_reason, deposit=deposit)
        case ContentsCheck(disclosure, keep, code):
            return Answer(check_disclosure(office, cipher, disclosure, keep=keep, code=code))
        case VoucherQuery(height, block, index):
            voucher = office.certifier.vouch(height, block, index)
            return Answer(voucher=voucher) if isinstance(voucher, bytes) else Answer(voucher)
        case EndorsementCheck(submitter, reference, request):
            return Answer(NOT_ENDORSED if office.state.awaits_endorsements(submitter, reference, request) else "")
        case EndorsementQuery(submitter, reference, request):
            if not find_endorsable_act(request.verb, request.payload):
                return Answer(NOT_ENDORSED)
            signature = office.certifier.endorse(submitter, reference, request.verb, request.payload)
            return Answer(NOT_ENDORSED) if signature is None else Answer(voucher=signature)
        case LinkQuery(link, start):
            link_end = office.state.border.get_link_end(link)
            if link_end is None:
                return Answer("unknown-link")
            block_time = office.decisions.chain.get_block(office.height).header.time if office.height else 0
            ledger_time = office.state.clock.to_ledger_time(block_time)
            read_only = tuple(office.state.council.suspended_offices)
            return Answer(link=link_end.build_view(start, ledger_time, office.height, read_only))
        case ProofQuery(link, number, epoch):
            proof = office.certifier.prove(link, number, epoch)
            return Answer(proof=proof) if isinstance(proof, Proof) else Answer(proof)
