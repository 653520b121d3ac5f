"""Reconstructs the legal calendar of a run from its trace: the legal date at each moment of the run.

The calendar advances by one day for each day of the run, and by the jumps that the trace records.
"""

from bisect import bisect_right
from collections.abc import Iterable, Mapping
from datetime import date, timedelta
from operator import itemgetter
from typing import Final

from msgspec import Struct

from ipchain.foundation.names import DAY, Height, Micros, OfficeId
from ipchain.foundation.trace import BlockCommitted, CalendarJumped, EntryExecuted, Event
from ipchain.rights.office_law.calendar import LAST_DAY, compute_latest_legal_date, is_ordinal
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.records.entry_reader import ParsedEntry, find_effective_date

_GET_MOMENT: Final = itemgetter(0)


class EntryDates:
    """The effective date of each entry: its own, but no later than its block allows.

    `start` is `OfficeConfig.start`. `laws` say which offices count an entry from its receipt.
    """

    def __init__(self, start: date | None, laws: Mapping[OfficeId, OfficeLaw] | None = None) -> None:
        self._start = start
        self._laws = laws or {}
        self._today_by_replica: dict[OfficeId, date] = {}
        self._latest: dict[Height, int] = {}

    def observe(self, event: Event) -> None:
        """Note a block. The trace has it before its entries."""
        if type(event) is BlockCommitted and self._start is not None:
            self._latest.setdefault(event.height, compute_latest_legal_date(self._start, event.ledger_time))

    def get_latest_day(self, height: Height) -> int:
        """Return the latest date that an entry at this height can have, as an ordinal."""
        return self._latest.get(height, LAST_DAY.toordinal())

    def get_effective_date(self, height: Height, legal_date: int) -> date | None:
        """Return the effective date of an entry; None if its date is invalid."""
        if not is_ordinal(legal_date):
            return None
        return date.fromordinal(min(legal_date, self.get_latest_day(height)))

    def date_entry(self, event: EntryExecuted, parsed: ParsedEntry) -> date | None:
        """Advance the ledger's date, and return the day from which the entry counts; None if its date is invalid."""
        entry_date = self.get_effective_date(event.height, parsed.legal_date)
        if entry_date is None:
            return None
        today = max(self._today_by_replica.get(event.office, date.min), entry_date)
        self._today_by_replica[event.office] = today

        law = self._laws.get(event.signer)
        day_or_reason = find_effective_date(parsed, law, today) if law else today
        return day_or_reason if isinstance(day_or_reason, date) else today


class LegalCalendar(Struct, frozen=True):
    """The legal dates of a run. `anchors` has the moment and the date of its start and of each jump, in order."""

    anchors: tuple[tuple[Micros, date], ...]

    def date_at(self, moment: Micros) -> date:
        """Return the legal date at this moment of the run, but no later than `LAST_DAY`."""
        index = bisect_right(self.anchors, moment, key=_GET_MOMENT) - 1
        since, day = self.anchors[index]
        elapsed_days = moment // DAY - since // DAY
        if not elapsed_days:
            return day
        if elapsed_days > (LAST_DAY - day).days:
            return LAST_DAY
        return day + timedelta(days=elapsed_days)


def build_legal_calendar(start: date, records: Iterable[tuple[Micros, Event]]) -> LegalCalendar:
    """Build the calendar of a run that began on this date."""
    jumps = ((now, date.fromisoformat(event.to)) for now, event in records if type(event) is CalendarJumped)
    return LegalCalendar(((0, start), *jumps))
