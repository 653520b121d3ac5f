"""Mistakes in the order of an office's entries. `tests/office/test_office_order.py` has a run that shows each."""

from ipchain.ledger.entry_order import EntryOrder
from ipchain.office.ordered_mempool import OrderedMempool
from tests.support.mutants.mutant import Mutant, edited, put

NEVER_SKIPS = Mutant(
    "O01",
    "an entry is executed although its predecessor is missing",
    "own",
    ("office-order",),
    edited(EntryOrder.advance, "if self.is_enforced:", "if False:"),
)
NEVER_HOLDS = Mutant(
    "O02",
    "a new sequence does not wait for the previous one",
    "own",
    ("office-order",),
    put(OrderedMempool, "_awaits_earlier_sequence", lambda *_: False),
)
MUTANTS = (NEVER_SKIPS, NEVER_HOLDS)
