"""The days of the jumps that voting periods count, in a run in continuous time.

The council's ledger time is the block's time, plus those of these days that lie before the latest date of any
governance entry. Every office has the same table, so the replicated state stays deterministic.

Not here: a scenario with dates, whose ledger time follows from its windows (`run_clock`).
"""

from datetime import date, timedelta
from typing import Final

from msgspec import Struct

from ipchain.foundation.names import DAY, Micros


class VotingDays(Struct, frozen=True):
    """The start and the target of each jump that uses voting time."""

    jumps: tuple[tuple[date, date], ...] = ()

    def measure_until(self, day: date) -> Micros:
        """Measure the voting time that the jumps use until the legal calendar reaches this day."""
        return sum((min(day, target) - start).days for start, target in self.jumps if start < day) * DAY

    def find_day(self, ledger_us: Micros, now: Micros, today: date) -> date:
        """Find the legal date of a ledger time that has passed at this moment of the run."""
        days_ago = (now + self.measure_until(today)) // DAY - ledger_us // DAY
        return today - timedelta(days=max(0, days_ago))


NO_VOTING_DAYS: Final = VotingDays()
