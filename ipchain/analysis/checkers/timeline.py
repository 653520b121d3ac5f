"""Trackers that checkers share: ledger heights, quarantine, the times of faults and steps, and the end of the run.

A step lasts from its due time to its decision. Windows are half-open: they include the start and exclude the end.
"""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterator
from typing import ClassVar, Final, Literal

from msgspec import Struct

from ipchain.analysis.checkers.verdict import CheckResult, build_untested_result, observation_sentence
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import (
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
)


class HeightTracker:
    """Tracks each office's ledger height over time. Pass it the event types in `watches`.

    A restart resets an office's height to the height on its disk.
    """

    __slots__ = ("_first_commit_times", "_history")
    watches: Final[tuple[type[Event], ...]] = (BlockCommitted, OfficeStarted)

    def __init__(self) -> None:
        self._first_commit_times: list[Micros] = []  # index 0 is for height 1
        self._history: defaultdict[OfficeId, tuple[list[Micros], list[Height]]] = defaultdict(lambda: ([], []))

    def observe(self, now: Micros, event: BlockCommitted | OfficeStarted) -> None:
        """Record the height that an office committed or started with."""
        times, heights = self._history[event.office]
        times.append(now)
        heights.append(event.height)
        while len(self._first_commit_times) < event.height and type(event) is BlockCommitted:
            self._first_commit_times.append(now)

    def find_max_height(self, time_us: Micros) -> Height:
        """Return the greatest height committed anywhere up to and including this time, or 0 if there is none."""
        return bisect_right(self._first_commit_times, time_us)

    def find_first_commit_time(self, height: Height) -> Micros:
        """Return when any office first committed this height, which one of them must have."""
        return self._first_commit_times[height - 1]

    def find_office_height(self, office: OfficeId, time_us: Micros) -> Height:
        """Return the office's height at this time, or 0 if it had never been up."""
        times, heights = self._history.get(office, ((), ()))
        index = bisect_right(times, time_us)
        return heights[index - 1] if index else 0

    def find_time_reached(self, office: OfficeId, height: Height, since: Micros = 0) -> Micros | None:
        """Return when the office reached this height (>= 1), or None if it never did.

        Reaching the height does not count if the office had lost it again by the time `since`.
        """
        times, heights = self._history.get(office, ((), ()))
        index = bisect_right(times, since)
        while index and heights[index - 1] >= height:
            index -= 1
        return next((times[position] for position in range(index, len(times)) if heights[position] >= height), None)

    def find_last_change(self, office: OfficeId) -> Micros:
        """Return when the office last committed a block or started, or 0 if it never did."""
        times, _ = self._history.get(office, ((), ()))
        return times[-1] if times else 0

    def iter_lags(
        self, office: OfficeId, since: Micros, until: Micros, min_us: Micros
    ) -> Iterator[tuple[Micros, Micros | None]]:
        """Yield the periods of at least `min_us` in which the office lacked a committed block and gained none.

        Only those that begin between `since` and `until` count. The end is None if the office never gained one.
        """
        times, heights = self._history.get(office, ((), ()))
        for index in range(max(0, bisect_right(times, since) - 1), bisect_left(times, until)):
            next_at = times[index + 1] if index + 1 < len(times) else None
            if heights[index] >= len(self._first_commit_times):
                continue
            behind_since = max(since, times[index], self._first_commit_times[heights[index]])
            if next_at is None or next_at - behind_since >= min_us:
                yield behind_since, next_at


Window = tuple[Micros, Micros]
"""A period as (start, end). It includes the start and excludes the end."""


class CheckTiming(Struct, frozen=True):
    """The modifiers of an expectation that say when it is checked. `during` and `after` name a fault or a step."""

    during: str | None = None
    after: str | None = None
    after_edge: Literal["starts", "ends"] = "ends"
    within_us: Micros | None = None
    outside_faults: bool = False

    @property
    def is_always(self) -> bool:
        """Whether the expectation applies to the whole run."""
        return self.during is None and self.after is None and not self.outside_faults


class Timeline:
    """Tracks when each fault and step began and ended. Pass it the event types in `watches`."""

    __slots__ = ("_end_times", "_fault_start_times", "_start_times", "end_reason", "is_run_completed")
    watches: ClassVar[tuple[type[Event], ...]] = (
        CalendarJumped,
        FaultBegan,
        FaultEnded,
        Requested,
        RunEnded,
        StepDecided,
    )

    def __init__(self) -> None:
        self._start_times: dict[str, Micros] = {}
        self._end_times: dict[str, Micros] = {}
        self._fault_start_times: dict[str, Micros] = {}
        self.is_run_completed = False
        """True once the run has reached its planned end."""
        self.end_reason = ""

    def observe(self, now: Micros, event: Event) -> None:
        """Record the start or end of a step or fault, or the end of the run."""
        if type(event) is Requested:
            if event.step:
                self._start_times.setdefault(event.request, event.due)
        elif type(event) is StepDecided:
            self._start_times.setdefault(event.step, now)
            self._end_times.setdefault(event.step, now)
        elif type(event) is FaultBegan:
            self._start_times.setdefault(event.fault, now)
            self._fault_start_times[event.fault] = now
        elif type(event) is FaultEnded:
            self._end_times.setdefault(event.fault, now)
        elif type(event) is RunEnded:
            self.is_run_completed = event.why == "completed"
            self.end_reason = event.why

    def get_start_time(self, name: str) -> Micros | None:
        """Return when the fault began or the step was due, or None if that has not happened."""
        return self._start_times.get(name)

    def get_end_time(self, name: str) -> Micros | None:
        """Return when the fault ended or the step was decided, or None if that has not happened."""
        return self._end_times.get(name)

    def find_last_fault_end(self) -> Micros | None:
        """Return the latest time at which a fault ended, or None if none has ended."""
        return max((self._end_times[name] for name in self._fault_start_times if name in self._end_times), default=None)

    def find_last_permanent_fault(self) -> Micros | None:
        """Return when the last of the faults began that have not ended, or None if all have."""
        start_times = (start for name, start in self._fault_start_times.items() if name not in self._end_times)
        return max(start_times, default=None)

    def find_anchor_time(self, when: CheckTiming) -> Micros | None:
        """Return the time that `when.after` refers to, or None if it is not set or has not happened."""
        if when.after is None:
            return None
        return self.get_start_time(when.after) if when.after_edge == "starts" else self.get_end_time(when.after)

    def find_missing_reference(self, when: CheckTiming) -> str:
        """Return the name of a fault or step that `when` refers to but that never happened. Empty if there is none."""
        if when.during is not None and self.get_start_time(when.during) is None:
            return when.during
        if when.after is not None and self.find_anchor_time(when) is None:
            return when.after
        return ""

    def explain_missing_window(self, when: CheckTiming) -> str:
        """Say why the window never opened. Empty if it did."""
        name = self.find_missing_reference(when)
        if not name:
            return ""
        key = "never-happened" if self.get_start_time(name) is None else "never-ended"
        return observation_sentence(key, name=name)

    def is_check_active(self, when: CheckTiming, now: Micros) -> bool:
        """Return whether the check applies at the current time."""
        if when.during is not None and (
            self.get_start_time(when.during) is None or self.get_end_time(when.during) is not None
        ):
            return False
        if when.after is not None:
            anchor_time = self.find_anchor_time(when)
            if anchor_time is None or (when.within_us is not None and now >= anchor_time + when.within_us):
                return False
        return not (when.outside_faults and len(self._fault_start_times) > self._count_ended_faults())

    def list_fault_periods(self, end: Micros) -> tuple[Window, ...]:
        """Return the periods with at least one active fault, sorted and disjoint."""
        spans = sorted((start, self._end_times.get(name, end + 1)) for name, start in self._fault_start_times.items())
        merged: list[Window] = []
        for span_start, span_end in spans:
            if merged and span_start <= merged[-1][1]:
                previous_start, previous_end = merged[-1]
                merged[-1] = (previous_start, max(previous_end, span_end))
            else:
                merged.append((span_start, span_end))
        return tuple(merged)

    def list_check_periods(self, when: CheckTiming, end: Micros) -> tuple[Window, ...]:
        """List the periods in which the check applies, up to `end`. Empty if its fault or step never happened."""
        if self.find_missing_reference(when):
            return ()

        window_start: Micros = 0
        window_end = end + 1
        if when.during is not None:
            window_start = max(window_start, self._start_times[when.during])
            window_end = min(window_end, self._end_times.get(when.during, window_end))
        anchor_time = self.find_anchor_time(when)
        if anchor_time is not None:
            window_start = max(window_start, anchor_time)
            if when.within_us is not None:
                window_end = min(window_end, anchor_time + when.within_us)

        if window_start >= window_end:
            return ()
        if not when.outside_faults:
            return ((window_start, window_end),)
        return _subtract_windows(window_start, window_end, self.list_fault_periods(end))

    def _count_ended_faults(self) -> int:
        return sum(1 for name in self._fault_start_times if name in self._end_times)


def _subtract_windows(start: Micros, end: Micros, holes: tuple[Window, ...]) -> tuple[Window, ...]:
    """Subtract sorted, disjoint holes from a window."""
    remaining: list[Window] = []
    for hole_start, hole_end in holes:
        if start < min(hole_start, end):
            remaining.append((start, min(hole_start, end)))
        start = max(start, hole_end)
    if start < end:
        remaining.append((start, end))
    return tuple(remaining)


class RunEnding:
    """How a run ended, and which offices were stopped then. For checks that query every office at the end."""

    __slots__ = ("_timeline", "stopped_offices")
    watches: Final[tuple[type[Event], ...]] = (LedgerShown, RunEnded)

    def __init__(self) -> None:
        self._timeline = Timeline()
        self.stopped_offices: dict[OfficeId, None] = {}
        """Offices that cannot answer at the end."""

    def observe(self, now: Micros, event: Event) -> None:
        """Record an office that is stopped at the end, or the end of the run."""
        if type(event) is not LedgerShown:
            self._timeline.observe(now, event)
        elif not event.up:
            self.stopped_offices[event.office] = None

    def check_completed(self, end: Micros) -> CheckResult | None:
        """Return a not-tested result if the run was cut short, or None if it reached its planned end."""
        if self._timeline.is_run_completed:
            return None
        return build_untested_result(
            observation_sentence("run.cut-short", why=self._timeline.end_reason or "interrupted", end=end)
        )
