"""The legal date during a run."""

from datetime import date

from ipchain.names import DAY, Micros
from ipchain.rights.calendar import add_term
from ipchain.rights.legal_profile import Term


class RunCalendar:
    """The start date, plus the jumps so far, plus one day for every day of the run."""

    def __init__(self, start: date) -> None:
        self._start = start

    def legal_date(self, now: Micros) -> date:
        """Return the date at all offices at this moment."""
        return self._start if now < DAY else add_term(self._start, Term(days=now // DAY))

    def jump(self, by: Term) -> None:
        """Move the date forward. The clock of the run does not move."""
        self._start = add_term(self._start, by)
