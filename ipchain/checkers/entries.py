"""Decodes executed ledger entries for the checkers: their position, whether they took effect, and their action."""

from typing import Final

from ipchain.errors import EncodingError
from ipchain.identity.confidential import Fingerprint
from ipchain.ledger.transaction import Transaction, transaction_of
from ipchain.rights.actions import IMPORT, Action, Deposit, Holding, Import, Use, decode_action
from ipchain.rights.confidential_action import confidential_action_in
from ipchain.trace import EntryExecuted

TAKES_EFFECT: Final = frozenset(("final", "pending"))
"""Outcomes of an entry that changed the register. A refused or repeated entry changed nothing."""

POSITION_SHIFT: Final = 24
"""Packs a ledger position into one number: `(height << POSITION_SHIFT) + index`. A block has far fewer entries."""


def imported_by(event: EntryExecuted) -> tuple[Holding, ...]:
    """List the existing rights that the entry imported. The result is empty for any other or a refused entry."""
    if event.verb != IMPORT or event.outcome not in TAKES_EFFECT:
        return ()
    action = asked_for(event.body)
    return action.holdings if isinstance(action, Import) else ()


def asked_for(body: bytes) -> Action | None:
    """Decode the action in an entry's body. Return None if the bytes are malformed."""
    try:
        return action_in(transaction_of(body))
    except EncodingError:
        return None


def action_in(transaction: Transaction) -> Action:
    """Decode a transaction's action, treating a deposited proof of use as a `Use`. Raise EncodingError if malformed."""
    action = decode_action(transaction.kind, transaction.payload)
    if type(action) is Deposit and action.kind == "proof-of-use":
        return Use(action.right, action.by)
    return action


def fingerprint_in(body: bytes) -> Fingerprint | None:
    """Find the fingerprint of the confidential deposit in a well-formed entry. Return None if it has none."""
    action = confidential_action_in(transaction_of(body).payload)
    if action and isinstance(action.contents, Fingerprint):
        return action.contents
    return None
