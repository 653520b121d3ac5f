"""Finds the warm-up period of a run with MSER-5.

Evenly spaced observations are grouped in batches of five. The best cut minimises the squared deviations of the
remaining batches, divided by the square of their count. If it lies in the second half, the run reached no steady state
and nothing is cut. All comparisons are exact.

Sources: White 1997, "An Effective Truncation Heuristic for Bias Reduction in Simulation Output", Simulation 69; White,
Cobb and Spratt 2000 (batches of five, and the half).
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Final

from msgspec import Struct

from ipchain.metrics.entries import FinalEntries, count_per_second
from ipchain.metrics.metric import Folds
from ipchain.metrics.statistics import Number, scale_to_integers
from ipchain.names import SECOND, Micros
from ipchain.scenario.model import Scenario
from ipchain.trace import FaultBegan, Trace

BATCH_SIZE: Final = 5

MIN_BATCHES: Final = 10
"""A run with fewer batches is too short to find a warm-up."""

MIN_LOAD_SECONDS: Final = MIN_BATCHES * BATCH_SIZE
"""The time under load, before the first fault, that a run needs for the test. Each second is one observation."""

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


def find_warm_up(observations: Sequence[Number]) -> SteadyState | NoSteadyState:
    """Find by MSER-5 how many initial observations to discard. Of equally good cuts, choose the earliest.

    An incomplete last batch is ignored. At least 50 observations are needed.
    """
    integers, _ = scale_to_integers(observations) if len(observations) else ((), 1)
    return _find_best_cut(dict(enumerate(integers)), len(observations))


def _find_best_cut(values: Mapping[int, int], observations: int) -> SteadyState | NoSteadyState:
    """Apply MSER-5 to observations indexed by position. A missing position is a zero."""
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


class WarmUpPeriod(Struct, frozen=True):
    """The warm-up of a run: metrics exclude everything before `warm_up_us`.

    `is_steady` is True if the run reached a steady state there. It is False if none was found, and then nothing is
    excluded. It is None for a run without load. `is_too_short` means that the run was too short for the test.
    """

    warm_up_us: Micros
    is_steady: bool | None
    is_too_short: bool = False


NO_WARM_UP: Final = WarmUpPeriod(0, None)


def find_warm_up_period(scenario: Scenario, trace: Trace, folds: Folds | None = None) -> WarmUpPeriod:
    """Find the warm-up from the entries that became final in each second.

    Only the time under load and before the first fault counts, because the effect of a fault must not be cut away. A
    run without load has no steady state and no warm-up. `folds` may have read the run already.
    """
    if not scenario.load:
        return NO_WARM_UP
    entries = (folds or Folds()).get_filled(FinalEntries, trace.compact)
    first_fault_us = next((now for now, event in trace.compact if type(event) is FaultBegan), scenario.duration_us)
    until = min(scenario.duration_us, first_fault_us, max(load.until_us for load in scenario.load))
    result = _find_best_cut(count_per_second(entries.get_final_times(None), (0, until)), until // SECOND)
    if isinstance(result, SteadyState):
        return WarmUpPeriod(result.discarded_count * SECOND, is_steady=True)
    return WarmUpPeriod(0, is_steady=False, is_too_short=result.is_too_short)
