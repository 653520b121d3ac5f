"""An entry of a block, read as far as its bytes allow. Reading never raises: what is no action says so."""

from msgspec import Struct

from ipchain.errors import EncodingError
from ipchain.ledger.transaction import SignedTransaction
from ipchain.names import Digest, OfficeId, RightId
from ipchain.rights.actions import Action, decode_action
from ipchain.rights.confidential_action import CONFIDENTIAL_PREFIX


class ParsedEntry(Struct, frozen=True):
    """What an entry says. `action` None: the bytes are no action. `legal_date` is an ordinal, judged later.

    `is_confidential`: confidential contents came with it.

    `number` 0 and an empty `signer` mean that not even the envelope could be read.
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


def read(entry: SignedTransaction) -> ParsedEntry:
    """The entry's envelope and action."""
    try:
        content = entry.content
    except EncodingError:
        return ParsedEntry(entry.digest, OfficeId(""), 0, 0, "", "", RightId(""), None)
    action: Action | None
    try:
        action = decode_action(content.kind, content.payload)
        right = action.right
    except EncodingError:
        action, right = None, RightId("")
    return ParsedEntry(
        entry.digest,
        content.office,
        content.number,
        content.legal_date,
        content.reference,
        content.kind,
        right,
        action,
        action is not None and content.payload.startswith(CONFIDENTIAL_PREFIX),
    )
