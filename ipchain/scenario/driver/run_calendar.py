"""The legal date during a run."""

from collections.abc import Callable
from datetime import date

from msgspec import Struct

from ipchain.foundation.names import DAY, Micros, OfficeId
from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.legal_profile import Term


class ScriptedVotes(Struct):
    """The motions and upgrades on which jumps depend (`voting_jumps`). Deadlines are in ledger time."""

    deadlines_us: dict[str, Micros] = {}
    decided_motions: set[str] = set()
    motions_by_waiting_step: dict[str, str] = {}
    """The `vote` steps that have cast their ballots, and wait for the result or the deadline."""
    upgrades_by_waiting_step: dict[str, dict[OfficeId, int]] = {}
    """The steps that cannot end before an upgrade, each with the stopped offices and the schemas that they lack."""
    listeners: list[Callable[[Micros], None]] = []

    def announce_change(self, now: Micros) -> None:
        """Tell the jumps of all ledgers to look again."""
        for listener in self.listeners:
            listener(now)


class RunCalendar:
    """The start date, plus the jumps so far, plus one day for every day of the run."""

    def __init__(self, start: date) -> None:
        self._start = start
        self.votes = ScriptedVotes()

    def legal_date(self, now: Micros) -> date:
        """Return the date at all offices at this moment."""
        return self._start if now < DAY else add_term(self._start, Term(days=now // DAY))

    def jump(self, by: Term) -> None:
        """Move the date forward. The clock of the run does not move."""
        self._start = add_term(self._start, by)
