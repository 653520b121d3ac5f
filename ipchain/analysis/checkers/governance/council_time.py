"""Follows the ledger time by which motions are judged, and computes when a period ends.

The periods are computed independently of `governance.periods`, which gives only the dates of ledger time.
Source of the rules: docs/reference/scenario-files.md.
"""

from datetime import date, timedelta
from typing import Final

from ipchain.foundation.names import DAY, Micros
from ipchain.foundation.run_clock import RunClock
from ipchain.foundation.trace import BlockCommitted, EntryExecuted
from ipchain.foundation.voting_days import VotingDays
from ipchain.governance.motions import VERBS
from ipchain.governance.periods import MEAN_MONTH_US, LedgerCalendar
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.ledger.transaction import decode_transaction
from ipchain.rights.office_law.calendar import add_term, is_ordinal
from ipchain.rights.office_law.legal_profile import Term

ENVELOPE_REASONS: Final = frozenset(("unknown-office", "number-used", "reference-used", *KEY_FAULTS))
"""Reasons for refusal that do not depend on the entry's content."""


class CouncilTime:
    """The time of the newest block, plus the voting time that jumps have used. Feed it blocks and entries in order."""

    __slots__ = ("_block_time", "_clock", "_jumped_us", "_voting_days", "calendar")

    def __init__(self, clock: RunClock, voting_days: VotingDays) -> None:
        self.calendar: Final = LedgerCalendar.of(clock, voting_days)
        self._clock = clock
        self._voting_days = voting_days
        self._block_time: Micros = 0
        self._jumped_us: Micros = 0

    @property
    def now(self) -> Micros:
        """The ledger time of the newest entry, or of the end of its block."""
        return self._block_time + self._jumped_us

    def note_block(self, block: BlockCommitted) -> None:
        """Move to the time of a new block."""
        self._block_time = self._clock.to_ledger_time(block.ledger_time)

    def note_entry(self, entry: EntryExecuted) -> None:
        """Add the voting time that jumps have used until the date of an entry, if the council got to see it."""
        if entry.verb not in VERBS or entry.outcome == "repeated" or entry.reason in ENVELOPE_REASONS:
            return
        if self._voting_days.jumps and is_ordinal(day := decode_transaction(entry.body).legal_date):
            self._jumped_us = max(self._jumped_us, self._voting_days.measure_until(date.fromordinal(day)))


def find_period_end(calendar: LedgerCalendar, start_us: Micros, period_us: Micros) -> Micros:
    """Find the first moment after a period. With dates, one of days or months includes its last day."""
    is_in_months = period_us % MEAN_MONTH_US == 0
    is_in_days = period_us % DAY == 0
    if not period_us or not calendar.has_dates(start_us) or not (is_in_months or is_in_days):
        return start_us + period_us

    length = timedelta(microseconds=period_us)
    if is_in_months:
        first_day = calendar.find_day(start_us)
        length = add_term(first_day, Term(months=period_us // MEAN_MONTH_US)) - first_day
    midnight_before = start_us - start_us % DAY
    return midnight_before + (length.days + 1) * DAY
