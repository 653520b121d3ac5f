"""Checks that every fault had an effect: a fault that hit nothing was not tested.

A fault that can miss reports its number of hits when it ends. A fault also misses if no office has its target role,
such as the minority of two offices, or if it affects only messages to an office that is down throughout.
Faults that always hit, such as the crash of a named office, are not counted.
"""

from typing import Final

from ipchain.checkers.verdict import CheckCount, observation_sentence
from ipchain.names import Micros, OfficeId
from ipchain.trace import Event, FaultBegan, FaultHit, FaultRecounted, OfficeStarted, OfficeStopped

_ABOUT_MESSAGES: Final = frozenset({"busy", "clog", "garble"})
"""Kinds that count messages; a disk can be struck while its office is down."""


class FaultsStrike:
    """Every fault that could miss has struck at least once."""

    __slots__ = ("_down", "_liars", "_missed", "_targets_down", "tally")
    name: Final = "faults-strike"
    watches: Final[tuple[type[Event], ...]] = (FaultBegan, FaultHit, FaultRecounted, OfficeStarted, OfficeStopped)

    def __init__(self) -> None:
        self.tally = CheckCount()
        self._missed: dict[str, None] = {}
        self._liars: dict[str, OfficeId] = {}
        """The dishonest offices, by fault."""
        self._down: set[OfficeId] = set()
        self._targets_down: dict[str, frozenset[OfficeId]] = {}
        """Faults whose targets have all been down since the fault began."""

    def observe(self, _now: Micros, event: Event) -> None:
        """A fault begins, or is over; an office stops, or starts again."""
        if isinstance(event, OfficeStopped):
            self._down.add(event.office)
            return
        if isinstance(event, OfficeStarted):
            self._down.discard(event.office)
            self._targets_down = {
                fault: meant for fault, meant in self._targets_down.items() if event.office not in meant
            }
            return
        if isinstance(event, FaultBegan):
            if event.kind == "byzantine":
                self._liars[event.fault] = event.targets[0]
            if not event.targets:
                self.tally.checks += 1
                self._missed[event.fault] = None
            elif event.kind in _ABOUT_MESSAGES and self._down.issuperset(event.targets):
                self._targets_down[event.fault] = frozenset(event.targets)
            return
        assert isinstance(event, FaultHit | FaultRecounted)
        self.tally.checks += isinstance(event, FaultHit)
        if not event.times or event.fault in self._targets_down:
            self._missed[event.fault] = None
        elif isinstance(event, FaultRecounted):
            self._missed.pop(event.fault, None)

    def close(self, _end: Micros) -> None:
        """Report faults that missed as not tested, never as a violation."""
        if self._missed and all(fault in self._liars for fault in self._missed):
            liars = tuple(dict.fromkeys(self._liars[fault] for fault in self._missed))
            self.tally.missed = observation_sentence("strikes.never-lied", faults=tuple(self._missed), offices=liars)
        elif self._missed:
            self.tally.missed = observation_sentence("strikes.missed", faults=tuple(self._missed))
