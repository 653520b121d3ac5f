"""Statistics over waits and outcomes of which some were not over when the run ended (right-censored samples).

An *unfinished* wait counts with its length so far, which is a lower bound. A wait that is merely *in flight* at the end
of a healthy run is left out, because every run under load ends with some. A reading has the range in which its
statistic could still fall, so that a limit is judged only if the whole range agrees.
"""

from collections.abc import Sequence
from fractions import Fraction
from functools import cached_property
from typing import Final, NamedTuple

from ipchain.analysis.metrics.metric import (
    Reading,
    Sample,
    SampleFilter,
    Window,
    compute_sample_statistic,
    get_clock,
    measure_overlap,
    select_sample_values,
)
from ipchain.analysis.metrics.ordinary_latency import (
    LONG_WAIT_US,
    MIN_ORDINARY_LATENCY_US,
    estimate_ordinary_latency,
    estimate_short_wait,
)
from ipchain.foundation.names import Micros
from ipchain.foundation.run_clock import RunClock
from ipchain.foundation.trace import Event, FaultBegan, FaultEnded
from ipchain.scenario.model import Scenario

ENDLESS_US: Final = 10**30
"""Stands for a wait that never ends. Even its share of a mean exceeds every limit."""

_MIN_OBSERVED_WAITS: Final = 10
"""Fewer waits say too little about what is ordinary."""

_OBSERVED_MARGIN: Final = 3
"""A wait is ordinary up to this multiple of the first decile. Unlike the median, a growing backlog hardly moves it."""


class Waits(NamedTuple):
    """The samples of a metric. The value of a wait that is not `finished` is its length so far."""

    finished: Sequence[Sample]
    unfinished: Sequence[Sample] = ()
    in_flight: Sequence[Sample] = ()


class WaitClassifier:
    """Tells the waits that are stuck at the end of a run from those in flight. As a fold, it follows the faults."""

    watches: Final[tuple[type[Event], ...]] = (FaultBegan, FaultEnded)

    def __init__(self, scenario: Scenario | None = None) -> None:
        self.scenario = scenario
        self.first_fault_at: Micros | None = None
        self.last_fault_change_at: Micros | None = None
        """When a fault last began or ended."""
        self._active_faults: set[str] = set()

    def observe(self, now: Micros, event: Event) -> None:
        """Note the start or the end of a fault."""
        self.last_fault_change_at = now
        if type(event) is FaultBegan:
            self._active_faults.add(event.fault)
            if self.first_fault_at is None:
                self.first_fault_at = now
        elif type(event) is FaultEnded:
            self._active_faults.discard(event.fault)

    @property
    def clock(self) -> RunClock:
        """The clock that measures a wait."""
        return get_clock(self.scenario)

    @cached_property
    def estimated_latency_us(self) -> Micros:
        """The ordinary latency that follows from the settings alone."""
        return MIN_ORDINARY_LATENCY_US if self.scenario is None else estimate_ordinary_latency(self.scenario)

    def find_ordinary_latency(self, finished: Sequence[Sample]) -> Micros:
        """Return the estimate from the settings, or more if even the quick waits before the first fault took longer."""
        first_fault_at = self.first_fault_at
        if first_fault_at is not None:
            finished = [wait for wait in finished if wait.until <= first_fault_at]
        if len(finished) < _MIN_OBSERVED_WAITS:
            return self.estimated_latency_us
        first_decile_us = sorted([wait.value for wait in finished])[len(finished) // 10]
        return max(self.estimated_latency_us, _OBSERVED_MARGIN * first_decile_us)

    def _find_longest_flight(self, finished: Sequence[Sample]) -> Micros:
        """Return how long a wait can be in flight. The generous estimate must not hide the longest wait of a run."""
        short_wait_us = LONG_WAIT_US if self.scenario is None else estimate_short_wait(self.scenario)
        ordinary_us = self.find_ordinary_latency(finished)
        if ordinary_us <= short_wait_us:
            return ordinary_us
        longest_finished_us = max((wait.value for wait in finished), default=0)
        return min(ordinary_us, max(short_wait_us, longest_finished_us))

    def classify(self, finished: Sequence[Sample], open_waits: Sequence[Sample]) -> Waits:
        """Divide the open waits into those that are unfinished and those in flight.

        An office is stuck if one of its waits exceeds ordinary latency, or if a fault may have delayed one and none has
        begun and finished since the faults last changed. All open waits of such an office are unfinished.
        """
        if not open_waits:
            return Waits(finished)

        ordinary_us = self._find_longest_flight(finished)
        stuck_offices = {wait.office for wait in open_waits if wait.until - wait.since > ordinary_us}
        if (changed_at := self.last_fault_change_at) is not None:
            exposed_offices = {
                wait.office for wait in open_waits if self._active_faults or wait.since <= changed_at + ordinary_us
            }
            working_offices = {wait.office for wait in finished if wait.since >= changed_at}
            stuck_offices |= exposed_offices - working_offices
        return Waits(
            finished,
            unfinished=[wait for wait in open_waits if wait.office in stuck_offices],
            in_flight=[wait for wait in open_waits if wait.office not in stuck_offices],
        )


def select_waits(waits: Waits, sample_filter: SampleFilter) -> tuple[list[int], list[int]]:
    """Return the finished waits that pass the filter, and the lower bounds that count with them.

    Waits in flight count only if there is nothing else, because they are then all that was observed.
    """
    finished = select_sample_values(waits.finished, sample_filter)
    lower_bounds = select_sample_values(waits.unfinished, sample_filter) if waits.unfinished else []
    if not finished and not lower_bounds and waits.in_flight:
        lower_bounds = select_sample_values(waits.in_flight, sample_filter)
    return finished, lower_bounds


def read_waits(stat: str, waits: Waits, sample_filter: SampleFilter) -> Reading:
    """Compute a statistic of the waits that pass the filter."""
    return read_durations(stat, *select_waits(waits, sample_filter))


def read_durations(
    stat: str, finished: Sequence[int], lower_bounds: Sequence[int], *, has_unseen_wait: bool = False
) -> Reading:
    """Compute a statistic of durations. Its range reaches up to the value that it has if the open ones never end.

    An unseen wait is one that may have begun, but has left no sample. It widens the range and leaves the value alone.
    """
    open_count = len(lower_bounds) + has_unseen_wait
    if not open_count:
        return Reading(*compute_sample_statistic(stat, finished))

    value, count = compute_sample_statistic(stat, [*finished, *lower_bounds])
    highest, _ = compute_sample_statistic(stat, [*finished, *[ENDLESS_US] * open_count])
    if value is None or highest is None:
        return Reading(None, count, len(lower_bounds))
    return Reading(value, count, open_count, (value, highest))


def read_shares(stat: str, decided: Sequence[int], undecided_count: int, denominator: int = 1) -> Reading:
    """Compute a statistic of the decided outcomes, which are shares of `denominator`.

    Its range allows each undecided outcome to turn out as anything from 0 to 1.
    """

    def compute(assumed: Sequence[int]) -> Fraction:
        value, _ = compute_sample_statistic(stat, [*decided, *assumed])
        return (value or Fraction(0)) / denominator

    value, count = compute_sample_statistic(stat, decided)
    if value is None:
        return Reading(None, count, undecided_count)
    if not undecided_count:
        return Reading(value / denominator, count)
    possible_range = compute([0] * undecided_count), compute([denominator] * undecided_count)
    return Reading(value / denominator, count, undecided_count, possible_range)


def read_periods(stat: str, periods: Sequence[Window], sample_filter: SampleFilter) -> Reading:
    """Compute a statistic of the parts of these periods inside the windows."""
    return read_durations(stat, *select_periods(periods, sample_filter))


def select_periods(periods: Sequence[Window], sample_filter: SampleFilter) -> tuple[list[Micros], list[Micros]]:
    """Return the lengths inside the windows of the finished periods, and of one that the end of the run cut off."""
    spans = sample_filter.clipped_windows
    finished: list[Micros] = []
    lower_bounds: list[Micros] = []
    for since, until in periods:
        if duration_us := measure_overlap(since, until, spans, sample_filter.clock):
            is_cut_off = until == sample_filter.end and sample_filter.covers(until - 1)
            (lower_bounds if is_cut_off else finished).append(duration_us)
    return finished, lower_bounds
