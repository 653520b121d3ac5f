"""Where a run has settled: MSER-5, which leaves out the start that disturbs the mean most.

The observations of one run are averaged in fives. For each number of fives left out at the start, the spread of the
rest is divided by the square of how many remain; the best cut is where this is least. A best cut in the second half
of the run means that no steady part was seen: then nothing is cut, and the answer says so.

All comparisons are between exact fractions. Sources: White 1997, "An Effective Truncation Heuristic for Bias
Reduction in Simulation Output", Simulation 69; White, Cobb and Spratt 2000 (fives, and the half).
Not here: which observations, such as the throughput of each second; the caller makes the row, evenly spaced.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from fractions import Fraction
from typing import Final

from ipchain.metrics.entries import Entries, count_per_second
from ipchain.metrics.statistics import Number, scaled
from ipchain.names import SECOND, Micros
from ipchain.scenario.model import Scenario
from ipchain.trace import FaultBegan, Trace

BATCH: Final = 5

FEWEST_BATCHES: Final = 10
"""Fives below which a run is too short to tell its start from the rest."""

KEPT_BATCHES: Final = 5
"""Fives that every cut keeps: of fewer, the spread is small by accident."""


@dataclass(frozen=True, slots=True)
class Settled:
    """Leave out the first `cut` of `observations`; a multiple of five, at most half of them."""

    cut: int
    observations: int


@dataclass(frozen=True, slots=True)
class NotSettled:
    """Steady state not reached. `too_short`: the row is too short to say anything, rather than unsteady."""

    observations: int
    too_short: bool


def warm_up(observations: Sequence[Number]) -> Settled | NotSettled:
    """How much of the start of one run to leave out, by MSER-5; of equally good cuts the earliest.

    Observations beyond the last full five are not looked at. Needs 50 observations.
    """
    whole, _ = scaled(observations) if len(observations) else ((), 1)
    return _best_cut(dict(enumerate(whole)), len(observations))


def _best_cut(values: Mapping[int, int], observations: int) -> Settled | NotSettled:
    """MSER-5 over observations by position; a missing position is a zero."""
    batches = observations // BATCH
    if batches < FEWEST_BATCHES:
        return NotSettled(observations, too_short=True)
    sums: Counter[int] = Counter()
    for position, value in values.items():
        sums[position // BATCH] += value
    errors = standard_errors(sums, batches)
    _, best = min((error, cut) for cut, error in errors.items() if cut <= batches - KEPT_BATCHES)
    if 2 * best > batches:
        return NotSettled(observations, too_short=False)
    return Settled(best * BATCH, observations)


def standard_errors(sums: Mapping[int, int], batches: int) -> dict[int, Fraction]:
    """By cut: the sum of squared deviations of the remaining batches, divided by the square of their count.

    Along a stretch of empty batches the error has no inner minimum, so only the cuts at its ends are computed.
    """
    cuts = {0, batches - KEPT_BATCHES, *sums, *(batch + 1 for batch in sums)}
    errors = {}
    total = squares = 0
    for cut in sorted((cut for cut in cuts if 0 <= cut < batches), reverse=True):
        value, count = sums.get(cut, 0), batches - cut
        total += value
        squares += value * value
        errors[cut] = Fraction(count * squares - total * total, count**3)
    return errors


# How much of the start of a run to leave out, found from the run itself (MSER-5).
#
# What is looked at are the entries that became final in each second, from the first second to the first fault, and no
# longer than the background load lasts: a fault is not a start, and what it does to the figures is what one came to
# see. A run without background load has no steady state to reach; its steps are counted from the first.
#
# Not here: the rule that finds the cut (`ipchain.metrics.warm_up`).


@dataclass(frozen=True, slots=True)
class Settling:
    """Leave out what comes before `warm_up_us`.

    `settled`: True where the run settled there, False where no steady state was seen, and then nothing is left out;
    None where there was nothing to settle.
    """

    warm_up_us: Micros
    settled: bool | None


NOTHING_TO_SETTLE: Final = Settling(0, None)


def settling_of(scenario: Scenario, trace: Trace) -> Settling:
    """Where this run settled. Cost: one pass over its events."""
    if not scenario.load:
        return NOTHING_TO_SETTLE
    entries = Entries()
    until = min(scenario.duration_us, max(load.until_us for load in scenario.load))
    for now, event in trace.compact:
        if type(event) is FaultBegan:
            until = min(until, now)
        elif type(event) in entries.watches:
            entries.observe(now, event)
    found = _best_cut(count_per_second(entries.moments(None), (0, until)), until // SECOND)
    return Settling(found.cut * SECOND, settled=True) if isinstance(found, Settled) else Settling(0, settled=False)
