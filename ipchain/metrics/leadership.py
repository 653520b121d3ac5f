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
from ipchain.metrics.metric import Cut, Figure, MakeRule, Window, over, overlap, statistic
from ipchain.names import Micros, OfficeId
from ipchain.trace import (
    TURN_OVER,
    Event,
    LeaderChosen,
    OfficeHalted,
    OfficePaused,
    OfficeResumed,
    OfficeStopped,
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
    """The periods of leadership so far, in order."""

    __slots__ = ("_paused", "_rounds_restart", "_turns", "reigns")
    watches: Final[tuple[type[Event], ...]] = (
        LeaderChosen,
        OfficeHalted,
        OfficePaused,
        OfficeResumed,
        OfficeStopped,
        RoundEntered,
        SteppedDown,
    )

    def __init__(self) -> None:
        self.reigns: list[Reign] = []
        self._paused: Reign | None = None
        self._rounds_restart = False
        self._turns: dict[OfficeId, int] = {}
        """The round that each office entered last because its turn had come."""

    def observe(self, now: Micros, event: Event) -> None:
        """Note that an office begins or ceases to lead."""
        last = self.reigns[-1] if self.reigns else None
        if isinstance(event, LeaderChosen):
            if last is None or event.round >= last.round or self._rounds_restart:
                self._end(now)
                self._paused = None
                follows = last is not None and last.is_over and self._turns.get(event.office) == event.round
                self.reigns.append(Reign(event.office, event.round, now, follows=follows))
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

    def _end(self, now: Micros) -> None:
        if self.reigns and self.reigns[-1].until is None:
            self.reigns[-1].until = now


class Choices:
    """When offices began to lead, other than because their turn had come.

    A replaced leader that restarts in its old round leads nobody, and does not count.
    """

    __slots__ = ("_latest_round", "_rounds_restart", "_turns", "at")
    watches: Final[tuple[type[Event], ...]] = (RoundEntered, LeaderChosen)

    def __init__(self) -> None:
        self.at: list[Micros] = []
        self._latest_round = 0
        self._rounds_restart = False
        self._turns: dict[OfficeId, int] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """An office enters a round, and says why; then it may begin to lead it."""
        if isinstance(event, RoundEntered):
            self._rounds_restart |= event.why == ROUNDS_RESTART
            if event.why == TURN_OVER:
                self._turns[event.office] = event.round
        elif isinstance(event, LeaderChosen) and (event.round >= self._latest_round or self._rounds_restart):
            self._latest_round = event.round
            if self._turns.get(event.office) != event.round:
                self.at.append(now)


def leader_changes(choices: Choices, _stat: str, cut: Cut) -> Figure:
    """The number of leader changes inside the windows, without the first election and regular rotation.

    None if the run never had a leader. The samples are the windows.
    """
    if not choices.at:
        return None, 0
    return Fraction(sum(count_inside(choices.at[1:], cut.windows))), len(cut.windows)


def time_without_leader(leadership: Leadership, stat: str, cut: Cut) -> Figure:
    """Microseconds without a leader inside the windows."""
    spans = cut.spans
    if not spans:
        return None, 0
    inside = [time for first, last in leadership.vacancies(cut.end) if (time := overlap(first, last, spans))]
    if not inside:
        return Fraction(0), 1
    return statistic(stat, [(time, 1) for time in inside]), len(inside)


RULES: Final[Mapping[str, MakeRule]] = {
    "leader_changes": over(Choices, leader_changes),
    "time_without_leader": over(Leadership, time_without_leader),
}
