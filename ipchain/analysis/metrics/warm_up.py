"""Chooses the warm-up of a comparison, and tests with MSER-5 whether a run reached a steady state.

The warm-up follows from the scenario alone, so that all options and seeds are measured over the same window.

MSER-5 groups evenly spaced observations in batches of five. The best cut minimises the squared deviations of the
remaining batches, divided by the square of their count. If it lies in the second half, the run reached no steady state.
All comparisons are exact.

Sources: White 1997, "An Effective Truncation Heuristic for Bias Reduction in Simulation Output", Simulation 69; White,
Cobb and Spratt 2000 (batches of five, and the half).
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from fractions import Fraction
from typing import Final

from msgspec import Struct

from ipchain.analysis.metrics.entries import FinalEntries, count_per_second
from ipchain.analysis.metrics.metric import Folds, Window
from ipchain.foundation.names import SECOND, Micros
from ipchain.foundation.trace import Trace
from ipchain.scenario.model import Scenario

BATCH_SIZE: Final = 5

MIN_BATCHES: Final = 10
"""A run with fewer batches is too short to find a warm-up."""

MIN_LOAD_SECONDS: Final = MIN_BATCHES * BATCH_SIZE
"""The undisturbed load that a run needs for a warm-up and for the test. Each second is one observation."""

_WARM_UP_SHARE: Final = Fraction(1, 10)

MIN_REMAINING_BATCHES: Final = 5
"""Every cut keeps this many batches, because fewer can have a small variance by accident."""


class SteadyState(Struct, frozen=True):
    """A steady state was reached after `discarded_count` observations: a multiple of five, and at most half of all."""

    discarded_count: int
    observation_count: int


class NoSteadyState(Struct, frozen=True):
    """No steady state was found. `is_too_short` means that the series is too short to tell, rather than unsteady."""

    observation_count: int
    is_too_short: bool


def _find_best_cut(values: Mapping[int, int], observations: int) -> SteadyState | NoSteadyState:
    """Find by MSER-5 how many initial observations to discard. Of equally good cuts, choose the earliest.

    `values` are indexed by position; a missing position is a zero. An incomplete last batch is ignored.
    """
    batches = observations // BATCH_SIZE
    if batches < MIN_BATCHES:
        return NoSteadyState(observations, is_too_short=True)
    sums: Counter[int] = Counter()
    for position, value in values.items():
        sums[position // BATCH_SIZE] += value
    errors = compute_standard_errors(sums, batches)
    _, best_cut = min((error, cut) for cut, error in errors.items() if cut <= batches - MIN_REMAINING_BATCHES)
    if 2 * best_cut > batches:
        return NoSteadyState(observations, is_too_short=False)
    return SteadyState(best_cut * BATCH_SIZE, observations)


def compute_standard_errors(sums: Mapping[int, int], batches: int) -> dict[int, Fraction]:
    """Compute for each cut the squared deviations of the remaining batches, divided by the square of their count.

    Along a stretch of empty batches the error has no inner minimum, so only the cuts at its ends are computed.
    """
    cuts = {0, batches - MIN_REMAINING_BATCHES, *sums, *(batch + 1 for batch in sums)}
    errors = {}
    total = squares = 0
    for cut in sorted((cut for cut in cuts if 0 <= cut < batches), reverse=True):
        value = sums.get(cut, 0)
        count = batches - cut
        total += value
        squares += value * value
        errors[cut] = Fraction(count * squares - total * total, count**3)
    return errors


def choose_warm_up(cells: Iterable[Scenario]) -> Micros:
    """Choose the warm-up that all cells of a comparison share: the shortest that any of them allows."""
    return min(map(_choose_own_warm_up, cells), default=0)


def _choose_own_warm_up(scenario: Scenario) -> Micros:
    """Exclude the first tenth of the undisturbed load, in whole seconds, if that load lasts long enough."""
    since, until = find_undisturbed_load(scenario)
    if until - since < MIN_LOAD_SECONDS * SECOND:
        return 0
    return (since + int(_WARM_UP_SHARE * (until - since))) // SECOND * SECOND


def find_undisturbed_load(scenario: Scenario) -> Window:
    """Find the time from the start of the load until the first step, import, motion, fault or change of the load."""
    if not scenario.load:
        return 0, 0
    since = min(load.from_us for load in scenario.load)
    return since, max(since, min(scenario.duration_us, *_iter_disturbances(scenario, since)))


def _iter_disturbances(scenario: Scenario, load_start_us: Micros) -> Iterator[Micros]:
    """Yield when each thing begins that a warm-up must not cover. What follows a step comes later than that step."""
    yield from (step.at_us or 0 for step in scenario.steps if step.after is None)
    yield from (holdings.at_us or 0 for holdings in scenario.holdings if holdings.after is None)
    yield from (fault.from_us or 0 for fault in scenario.faults if fault.after is None)
    yield from (chaos.from_us for chaos in scenario.chaos)
    if scenario.voting is not None:
        yield scenario.voting.motions.from_us

    for load in scenario.load:
        (_, first_period_end_us), *_ = load.periods
        yield first_period_end_us
        start_us, end_us, start_rate, end_rate = next(load.phases())
        yield end_us if start_rate == end_rate else start_us
        if load.from_us > load_start_us or load.acts:  # a replayed table has no steady rate
            yield load.from_us


def find_steady_state(scenario: Scenario, trace: Trace, folds: Folds | None = None) -> SteadyState | NoSteadyState:
    """Test the entries that became final in each second of the undisturbed load. `folds` may have read the run."""
    since, until = find_undisturbed_load(scenario)
    entries = (folds or Folds()).get_filled(FinalEntries, trace.compact)
    return _find_best_cut(count_per_second(entries.get_final_times(None), (since, until)), (until - since) // SECOND)
