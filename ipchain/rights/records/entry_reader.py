"""Parse a ledger entry as far as its bytes allow, without raising, and find the date from which it takes effect."""

from datetime import date

from msgspec import Struct
from msgspec.structs import replace

from ipchain.errors import EncodingError
from ipchain.foundation.encoding import decode
from ipchain.foundation.names import Digest, OfficeId, RightId
from ipchain.identity.confidential import DepositFingerprint
from ipchain.ledger.interned import interned
from ipchain.ledger.transaction import SignedTransaction
from ipchain.rights.actions import (
    CONTRACT_VERBS,
    RECEIVED_PREFIX,
    Action,
    Answer,
    Assign,
    ContractIdentity,
    Import,
    License,
    Received,
    Record,
    decode_action,
    find_identity,
    find_request_day,
)
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.office_law.legal_profile import DEFAULT_RECEIPT_LIMIT
from ipchain.rights.records.confidential_action import decode_confidential_action


class ParsedEntry(Struct, frozen=True):
    """The fields of an entry. `legal_date` is an ordinal that is not validated yet.

    `action` is None if the payload is unreadable. `number` is 0 and `signer` empty if the transaction is unreadable.
    `received_on` is the earlier day of receipt that the office states, if it states one. `processed_since` is the day
    of the request, if the office states that it has taken time to process it.
    """

    entry: Digest
    signer: OfficeId
    number: int
    legal_date: int
    reference: str
    verb: str
    right: RightId
    action: Action | None
    is_confidential: bool = False
    received_on: int | None = None
    fingerprint: DepositFingerprint | None = None
    processed_since: int | None = None
    identity: ContractIdentity | None = None

    def with_right(self, name: RightId) -> ParsedEntry:
        """Return the entry as if its action had named this right, such as the division on which it is judged."""
        if name == self.right or self.action is None or isinstance(self.action, Import):
            return self
        return replace(self, right=name, action=replace(self.action, right=name))


def parse_entry(entry: SignedTransaction) -> ParsedEntry:
    """Parse the entry's transaction and action."""
    try:
        content = entry.content
    except EncodingError:
        return ParsedEntry(entry.digest, OfficeId(""), 0, 0, "", "", RightId(""), None)

    action: Action | None
    try:
        action = decode_action(content.kind, content.payload)
        right = interned(action.right)
    except EncodingError:
        action = None
        right = RightId("")

    envelope = decode_confidential_action(content.payload) if action else None
    received_on = None
    if action and content.payload.startswith(RECEIVED_PREFIX):
        received_on = decode(content.payload, Received).day
    fingerprint = None
    if envelope and isinstance(envelope.contents, DepositFingerprint):
        fingerprint = envelope.contents

    is_confidential = envelope is not None
    return ParsedEntry(
        entry.digest,
        content.office,
        content.number,
        content.legal_date,
        content.reference,
        content.kind,
        right,
        action,
        is_confidential,
        received_on,
        fingerprint,
        find_request_day(content.payload) if action else None,
        find_identity(content.payload) if action else None,
    )


def check_identity(parsed: ParsedEntry, law: OfficeLaw) -> str:
    """Return the reason code if an entry that states the identity of a contract cannot have one, else ""."""
    is_recordal = isinstance(parsed.action, Record) and not parsed.action.is_change_of_name
    has_contract = is_recordal or parsed.verb in CONTRACT_VERBS
    return "" if has_contract and law.has(clauses.CONTRACT_ONCE) else "unreadable"


def check_request_day(parsed: ParsedEntry, law: OfficeLaw) -> str:
    """Return the reason code if an entry states a day of request that it cannot have, else "".

    There is no limit on the age of a request, because the ledger judges the entry as of its own day.
    """
    if parsed.processed_since is None:
        return ""
    is_recordal = isinstance(parsed.action, Assign | License | Record)
    if not is_recordal or parsed.received_on is not None or not law.has(clauses.RECORDAL_DAY):
        return "unreadable"
    return "" if 1 <= parsed.processed_since <= parsed.legal_date else "date-impossible"


def find_effective_date(parsed: ParsedEntry, law: OfficeLaw, today: date) -> date | str:
    """Return the effective date of an entry with a valid legal date, or the code of the reason to refuse it.

    `today` is the ledger's date. Depending on the office's law, an entry counts from then or from its date of receipt.
    """
    stated_receipt = parsed.received_on
    signed_on = min(parsed.legal_date, today.toordinal())
    if stated_receipt is not None and not law.has(clauses.RECEIPT):
        return "unreadable"
    if stated_receipt is not None and not 1 <= stated_receipt <= signed_on:
        return "date-impossible"
    # An office's own answers and imports are not received from anybody, so they have no date of receipt.
    if law.dated_by.model == "order" or isinstance(parsed.action, Answer | Import):
        return today

    received_on = date.fromordinal(stated_receipt or signed_on)
    if add_term(received_on, law.dated_by.at_most or DEFAULT_RECEIPT_LIMIT) >= today:
        return received_on
    return "receipt-too-old" if stated_receipt or law.dated_by.at_most else today
