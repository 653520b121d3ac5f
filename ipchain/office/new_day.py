"""Date notes: entries that advance the ledger's date when another entry has waited past the day that it bears.

The ledger's date is the latest date of any entry. Without notes, whether a delayed act meets its deadline would depend
on who else has filed meanwhile, and so would the day of a recordal. So the office that proposes a block with a delayed
entry begins it with a note of its own date, which is then the day of the entry. A note has no entry number, because it
is not persisted before it is sent.

The block's own time cannot give the day, because one wrong clock can move block times for good. A Byzantine proposer
can omit the note.

Not here: the day from which an entry counts (`rights.records.entry_reader`), and the bound on dates
(`rights.office_law.calendar`).
"""

from datetime import date
from typing import Final

from msgspec import Struct

from ipchain.interop.packets import VERBS as BORDER_VERBS
from ipchain.ledger.transaction import Transaction
from ipchain.rights.actions import ALL_VERBS, IMPORT, RECEIVED_PREFIX, VERB_OF, Answer, Assign, License, Pledge, Record
from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.legal_profile import DEFAULT_RECEIPT_LIMIT, DatedBy

NEW_DAY: Final = "new-day"
"""The verb of a note, and of the request that tells an office the date."""

_VERBS_DATED_BY_LEDGER: Final = frozenset({VERB_OF[Answer], IMPORT, *BORDER_VERBS})
_RECORDAL_VERBS: Final = frozenset(VERB_OF[action] for action in (Assign, License, Pledge, Record))


class NewDay(Struct, frozen=True, array_like=True, tag=18):
    """A request that tells an office today's date. It creates no entry by itself."""


def needs_day_of_entry(content: Transaction, today: date) -> bool:
    """Return whether the entry is a delayed recordal. The law of some offices counts it from the day of its block."""
    return content.kind in _RECORDAL_VERBS and 1 <= content.legal_date < today.toordinal()


def needs_date_note(content: Transaction, dated_by: DatedBy, today: date) -> bool:
    """Return whether the entry bears an earlier date than today, and the ledger's date may decide when it counts."""
    if not 1 <= content.legal_date < today.toordinal():
        return False
    if content.kind in _VERBS_DATED_BY_LEDGER:
        return True
    if content.kind not in ALL_VERBS:
        return False
    if dated_by.model == "order" or content.payload.startswith(RECEIVED_PREFIX):
        return True

    max_delay = dated_by.at_most or DEFAULT_RECEIPT_LIMIT
    return add_term(date.fromordinal(content.legal_date), max_delay) < today
