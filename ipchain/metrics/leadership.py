"""Which office led when, how often the leader changed, and how long there was none.

An office leads from its election until it steps down, stops, pauses or halts, or another is chosen for a later round.
So a leader that is cut off still counts until it notices. A paused leader leads again when it resumes, unless it was
replaced. A regular rotation leaves no gap, because the next leader is already known.
"""

from collections.abc import Mapping
from fractions import Fraction
from typing import Final

from msgspec import Struct

from ipchain.metrics.entries import count_inside
from ipchain.metrics.metric import MakeRule, SampleFilter, ValueAndCount, Window, bind_to_fold, overlap, statistic
from ipchain.names import Micros, OfficeId
from ipchain.trace import (
    TURN_OVER,
    Event,
    LeaderChosen,
    OfficeHalted,
    OfficePaused,
    OfficeResumed,
    OfficeStopped,
    Refounded,
    RoundEntered,
    SteppedDown,
)
from ipchain.trace.events import ROUNDS_RESTART


class Reign(Struct):
    """One office led one round from `since` to `until`, which is None while it still leads.

    `is_over`: the turn ended regularly. `follows`: it began after a regular end.
    """

    office: OfficeId
    round: int
    since: Micros
    until: Micros | None = None
    is_over: bool = False
    follows: bool = False


class Leadership:
    """The periods of leadership so far, in order. `elected_at` is when one began other than by routine rotation."""

    __slots__ = ("_highest_round", "_paused", "_refoundings", "_rounds_restart", "_turns", "elected_at", "reigns")
    watches: Final[tuple[type[Event], ...]] = (
        LeaderChosen,
        OfficeHalted,
        OfficePaused,
        OfficeResumed,
        OfficeStopped,
        Refounded,
        RoundEntered,
        SteppedDown,
    )

    def __init__(self) -> None:
        self.reigns: list[Reign] = []
        self.elected_at: list[Micros] = []
        self._highest_round: int | None = None
        self._refoundings: set[str] = set()
        self._paused: Reign | None = None
        self._rounds_restart = False
        self._turns: dict[OfficeId, int] = {}
        """The round that each office entered last because its turn had come."""

    def observe(self, now: Micros, event: Event) -> None:
        """Note that an office begins or ceases to lead."""
        last = self.reigns[-1] if self.reigns else None
        if isinstance(event, LeaderChosen):
            self._begin(now, event)
        elif isinstance(event, Refounded) and event.step not in self._refoundings:
            # A refounded ledger counts its rounds from the start.
            self._refoundings.add(event.step)
            self._highest_round = None
        elif isinstance(event, RoundEntered):
            self._rounds_restart |= event.why == ROUNDS_RESTART
            if event.why == TURN_OVER:
                self._turns[event.office] = event.round
        elif isinstance(event, OfficeResumed):
            if self._paused is not None and self._paused.office == event.office:
                self.reigns.append(Reign(event.office, self._paused.round, now))
                self._paused = None
        elif isinstance(event, SteppedDown | OfficePaused | OfficeStopped | OfficeHalted):
            if last is None or last.office != event.office:
                return
            if isinstance(event, OfficePaused):
                self._paused = last if last.until is None else None
            else:
                self._paused = None
            last.is_over = isinstance(event, SteppedDown) and event.why == TURN_OVER
            self._end(now)

    def vacancies(self, end: Micros) -> tuple[Window, ...]:
        """The periods without a leader until `end`, including the time before the first election."""
        gaps: list[Window] = []
        free_since: Micros | None = 0
        for reign in self.reigns:
            if free_since is not None and free_since < reign.since and not reign.follows:
                gaps.append((free_since, reign.since))
            free_since = reign.until
        return (*gaps, *(() if free_since is None else ((free_since, end),)))

    def _begin(self, now: Micros, event: LeaderChosen) -> None:
        # A primary that restarts from its disk announces the view that the others have left.
        is_obsolete = self._highest_round is not None and event.round < self._highest_round
        if is_obsolete and not self._rounds_restart:
            return
        self._end(now)
        self._paused = None
        self._highest_round = event.round

        is_routine = self._turns.get(event.office) == event.round
        follows = is_routine and bool(self.reigns) and self.reigns[-1].is_over
        self.reigns.append(Reign(event.office, event.round, now, follows=follows))
        if not is_routine:
            self.elected_at.append(now)

    def _end(self, now: Micros) -> None:
        if self.reigns and self.reigns[-1].until is None:
            self.reigns[-1].until = now


def leader_changes(leadership: Leadership, _stat: str, cut: SampleFilter) -> ValueAndCount:
    """The number of leader changes inside the windows, without the first election and regular rotation.

    None if the run never had a leader. The samples are the windows.
    """
    if not leadership.elected_at:
        return None, 0
    return Fraction(sum(count_inside(leadership.elected_at[1:], cut.windows))), len(cut.windows)


def time_without_leader(leadership: Leadership, stat: str, cut: SampleFilter) -> ValueAndCount:
    """Microseconds without a leader inside the windows."""
    spans = cut.spans
    if not spans:
        return None, 0
    inside = [time for first, last in leadership.vacancies(cut.end) if (time := overlap(first, last, spans))]
    if not inside:
        return Fraction(0), 1
    return statistic(stat, [(time, 1) for time in inside]), len(inside)


RULES: Final[Mapping[str, MakeRule]] = {
    "leader_changes": bind_to_fold(Leadership, leader_changes),
    "time_without_leader": bind_to_fold(Leadership, time_without_leader),
}
