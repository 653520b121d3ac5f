"""Trackers that checkers share: ledger heights, quarantine, the times of faults and steps, and the end of the run.

A step lasts from its due time to its decision. Windows are half-open: they include the start and exclude the end.
"""

from bisect import bisect_right
from collections import defaultdict
from typing import ClassVar, Final, Literal

from msgspec import Struct

from ipchain.checkers.verdict import CheckResult, observation_sentence, untested
from ipchain.names import Height, Micros, OfficeId
from ipchain.recovery.diagnosis import RECOVERY, Action
from ipchain.trace import (
    BlockCommitted,
    CalendarJumped,
    Event,
    FaultBegan,
    FaultEnded,
    LedgerShown,
    OfficeStarted,
    Requested,
    RunEnded,
    StepDecided,
    StoreOpened,
)

ACTIONS: Final = {rule.case.value: rule.action for rule in RECOVERY}
"""What an office does in each state that `StoreOpened` can report from its disk."""


class Heights:
    """Ledger heights over time, fed with its `watches`. A restart resets the height to that on the disk."""

    __slots__ = ("_first", "_reached")
    watches: Final[tuple[type[Event], ...]] = (BlockCommitted, OfficeStarted)

    def __init__(self) -> None:
        self._first: list[Micros] = []
        self._reached: defaultdict[OfficeId, tuple[list[Micros], list[Height]]] = defaultdict(lambda: ([], []))

    def observe(self, now: Micros, event: BlockCommitted | OfficeStarted) -> None:
        """An office committed, or started with what it had."""
        times, heights = self._reached[event.office]
        times.append(now)
        heights.append(event.height)
        while len(self._first) < event.height and type(event) is BlockCommitted:
            self._first.append(now)

    @property
    def offices(self) -> tuple[OfficeId, ...]:
        """Every office that was ever up, in the order of codes."""
        return tuple(sorted(self._reached))

    def greatest_at(self, at: Micros) -> Height:
        """The greatest height committed anywhere up to and including this time; 0 if none."""
        return bisect_right(self._first, at)

    def of_office(self, office: OfficeId, at: Micros) -> Height:
        """How far the office was at this moment; 0 for one that was never up."""
        times, heights = self._reached.get(office, ((), ()))
        place = bisect_right(times, at)
        return heights[place - 1] if place else 0

    def reached_at(self, office: OfficeId, height: Height, since: Micros = 0) -> Micros | None:
        """When the office got this height (>= 1), unless it lost it again by `since`; None if it never did."""
        times, heights = self._reached.get(office, ((), ()))
        place = bisect_right(times, since)
        while place and heights[place - 1] >= height:
            place -= 1
        return next((times[later] for later in range(place, len(times)) if heights[later] >= height), None)


class Quarantine:
    """The offices that reported lost data when they started (see `ipchain.recovery.diagnosis`).

    Such an office may restart with fewer blocks and accepts no requests. An office that reports no loss must still have
    all its blocks.
    """

    __slots__ = ("_forgetful", "_told")
    watches: Final[tuple[type[Event], ...]] = (OfficeStarted, StoreOpened)

    def __init__(self) -> None:
        self._forgetful: set[OfficeId] = set()
        self._told: set[OfficeId] = set()

    def observe(self, event: OfficeStarted | StoreOpened) -> None:
        """Record the state of the store that an office reports at its start."""
        office = event.office
        if type(event) is StoreOpened and not event.may_vote:
            self._forgetful.add(office)
            if ACTIONS.get(event.row) not in {Action.HALT, Action.REFUSE}:
                self._told.add(office)  # the next `OfficeStarted` belongs to this start
        elif type(event) is StoreOpened:
            self._told.discard(office)
            self._forgetful.discard(office)
        elif office in self._told:
            self._told.discard(office)
        else:
            self._forgetful.discard(office)

    def __contains__(self, office: OfficeId) -> bool:
        return office in self._forgetful

    @property
    def offices(self) -> tuple[OfficeId, ...]:
        """All of them, sorted by code."""
        return tuple(sorted(self._forgetful))


Window = tuple[Micros, Micros]
"""Half-open: from, until."""


class When(Struct, frozen=True):
    """The modifiers of an expectation that say when it is judged. `during` and `after` name a fault or a step."""

    during: str | None = None
    after: str | None = None
    after_edge: Literal["starts", "ends"] = "ends"
    within_us: Micros | None = None
    outside_faults: bool = False

    @property
    def is_always(self) -> bool:
        """True when the whole run is meant."""
        return self.during is None and self.after is None and not self.outside_faults


class Timeline:
    """Beginnings and ends so far. Feed it with its `watches`."""

    __slots__ = ("_began", "_ended", "_faults", "completed", "ended_why")
    watches: ClassVar[tuple[type[Event], ...]] = (
        CalendarJumped,
        FaultBegan,
        FaultEnded,
        Requested,
        RunEnded,
        StepDecided,
    )

    def __init__(self) -> None:
        self._began: dict[str, Micros] = {}
        self._ended: dict[str, Micros] = {}
        self._faults: dict[str, Micros] = {}
        self.completed = False
        """True once the run has reached its planned end."""
        self.ended_why = ""

    def observe(self, now: Micros, event: Event) -> None:
        """Note what begins and ends."""
        if type(event) is Requested:
            if event.step:
                self._began.setdefault(event.request, event.due)
        elif type(event) is StepDecided:
            self._began.setdefault(event.step, now)
            self._ended.setdefault(event.step, now)
        elif type(event) is FaultBegan:
            self._began.setdefault(event.fault, now)
            self._faults[event.fault] = now
        elif type(event) is FaultEnded:
            self._ended.setdefault(event.fault, now)
        elif type(event) is RunEnded:
            self.completed = event.why == "completed"
            self.ended_why = event.why

    def began(self, name: str) -> Micros | None:
        """When the fault began or the step was due; None when that never came."""
        return self._began.get(name)

    def ended(self, name: str) -> Micros | None:
        """When the fault ended or the step was decided; None when that never came."""
        return self._ended.get(name)

    def last_fault_end(self) -> Micros | None:
        """When the last fault so far ended; None when none has."""
        return max((self._ended[name] for name in self._faults if name in self._ended), default=None)

    def anchor(self, when: When) -> Micros | None:
        """The moment that `after` means; None without `after`, or when it never came."""
        if when.after is None:
            return None
        return self.began(when.after) if when.after_edge == "starts" else self.ended(when.after)

    def missing(self, when: When) -> str:
        """The fault or step that the check refers to and that never came; empty when all came."""
        if when.during is not None and self.began(when.during) is None:
            return when.during
        if when.after is not None and self.anchor(when) is None:
            return when.after
        return ""

    def is_open(self, when: When, now: Micros) -> bool:
        """True if the present moment is inside the check's window."""
        if when.during is not None and (self.began(when.during) is None or self.ended(when.during) is not None):
            return False
        if when.after is not None:
            since = self.anchor(when)
            if since is None or (when.within_us is not None and now >= since + when.within_us):
                return False
        return not (when.outside_faults and len(self._faults) > self._over())

    def faults(self, end: Micros) -> tuple[Window, ...]:
        """The periods with at least one active fault, sorted and disjoint."""
        spans = sorted((began, self._ended.get(name, end + 1)) for name, began in self._faults.items())
        merged: list[Window] = []
        for began, ended in spans:
            if merged and began <= merged[-1][1]:
                merged[-1] = (merged[-1][0], max(merged[-1][1], ended))
            else:
                merged.append((began, ended))
        return tuple(merged)

    def windows(self, when: When, end: Micros) -> tuple[Window, ...]:
        """The check's windows in a run that ended at `end`. Empty if a fault or step is `missing`."""
        if self.missing(when):
            return ()
        first: Micros = 0
        last = end + 1
        if when.during is not None:
            first = max(first, self._began[when.during])
            last = min(last, self._ended.get(when.during, last))
        since = self.anchor(when)
        if since is not None:
            first = max(first, since)
            last = last if when.within_us is None else min(last, since + when.within_us)
        if first >= last:
            return ()
        if not when.outside_faults:
            return ((first, last),)
        return _without(first, last, self.faults(end))

    def _over(self) -> int:
        return sum(1 for name in self._faults if name in self._ended)


def _without(first: Micros, last: Micros, holes: tuple[Window, ...]) -> tuple[Window, ...]:
    """Subtract sorted, disjoint holes from a window."""
    left: list[Window] = []
    for began, ended in holes:
        if first < min(began, last):
            left.append((first, min(began, last)))
        first = max(first, ended)
    if first < last:
        left.append((first, last))
    return tuple(left)


class Ending:
    """How a run ended, and which offices were stopped then. For checks that query every office at the end."""

    __slots__ = ("_timeline", "stopped")
    watches: Final[tuple[type[Event], ...]] = (LedgerShown, RunEnded)

    def __init__(self) -> None:
        self._timeline = Timeline()
        self.stopped: dict[OfficeId, None] = {}
        """Offices that cannot answer at the end."""

    def observe(self, now: Micros, event: Event) -> None:
        """Note who is stopped, and the end."""
        if type(event) is not LedgerShown:
            self._timeline.observe(now, event)
        elif not event.up:
            self.stopped[event.office] = None

    def cut_short(self, end: Micros) -> CheckResult | None:
        """Why the check is not tested; None if the run reached its end."""
        if self._timeline.completed:
            return None
        return untested(observation_sentence("run.cut-short", why=self._timeline.ended_why or "interrupted", end=end))
