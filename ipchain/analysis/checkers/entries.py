"""Decodes executed ledger entries for the checkers: their position, whether they took effect, and their action."""

from typing import Final

from ipchain.errors import EncodingError
from ipchain.foundation.trace import EntryExecuted
from ipchain.identity.confidential import DepositFingerprint
from ipchain.ledger.transaction import Transaction, decode_transaction
from ipchain.rights.actions import IMPORT, Action, Deposit, Holding, Import, Use, decode_action
from ipchain.rights.records.confidential_action import decode_confidential_action

EFFECTIVE_OUTCOMES: Final = frozenset(("committed", "pending"))
"""Outcomes of an entry that changed the register. A refused or repeated entry changed nothing."""

POSITION_SHIFT: Final = 24
"""Packs a ledger position into one number: `(height << POSITION_SHIFT) + index`. A block has far fewer entries."""


def list_imported_holdings(event: EntryExecuted) -> tuple[Holding, ...]:
    """List the existing rights that the entry imported. The result is empty for any other or a refused entry."""
    if event.verb != IMPORT or event.outcome not in EFFECTIVE_OUTCOMES:
        return ()
    action = try_decode_action(event.body)
    return action.holdings if isinstance(action, Import) else ()


def try_decode_action(body: bytes) -> Action | None:
    """Decode the action in an entry's body. Return None if the bytes are malformed."""
    try:
        return read_action(decode_transaction(body))
    except EncodingError:
        return None


def read_action(transaction: Transaction) -> Action:
    """Decode a transaction's action, treating a deposited proof of use as a `Use`. Raise EncodingError if malformed."""
    action = decode_action(transaction.kind, transaction.payload)
    if type(action) is Deposit and action.kind == "proof-of-use":
        return Use(action.right, action.by)
    return action


def find_fingerprint(body: bytes) -> DepositFingerprint | None:
    """Find the fingerprint of the confidential deposit in a well-formed entry. Return None if it has none."""
    action = decode_confidential_action(decode_transaction(body).payload)
    if action and isinstance(action.contents, DepositFingerprint):
        return action.contents
    return None
