"""V3: the probability of a split vote (Ongaro's dissertation, section 9.3).

A vote is split when so many servers time out before the first candidate's request arrives that it cannot get a
majority. With uniform timeouts and a fixed delay the probability is a binomial sum, so a wrong election timer or a
double vote is detected. The tests recompute the sum.
"""

from collections.abc import Iterator, Mapping
from functools import partial
from math import sqrt
from typing import Final

from ipchain.foundation.names import SECOND, Micros
from ipchain.tools.validation.elections import Elections
from ipchain.tools.validation.rows import (
    Extent,
    PublishedMeasurement,
    ValidationRow,
    compare_between,
    map_in_parallel,
)
from ipchain.tools.validation.seats import Lines

PUBLISHED: Final = {
    (3, 1, 10): 19.0,
    (5, 0, 20): 5.79,
    (5, 1, 1): 0.06,
    (5, 1, 10): 5.23,
    (5, 1, 20): 18.08,
    (5, 2, 10): 27.1,
    (7, 2, 10): 8.15,
    (9, 3, 10): 11.43,
}
"""The percentage of split votes, by cluster size, servers down, and link delay in per cent of the timeout range."""

Z_SCORES: Final[Mapping[Extent, float]] = {"whole": 2.576, "quick": 3.891}
"""The half-width of a 99 % confidence interval, in standard deviations.

A quick run uses 99.99 %, so that unrelated changes to the random draws do not fail it once in a hundred times.
"""

_RANGE_US: Final[Micros] = 1 * SECOND
_QUICK_CASES: Final = ((5, 1, 20),)


def count_split_votes(case: tuple[int, int, int], count: int) -> int:
    """Hold `count` elections, and count those without a winner in the first term. `case` is a key of `PUBLISHED`."""
    members, down, delay_percent = case
    elections = Elections(members, (_RANGE_US, 2 * _RANGE_US), Lines(_RANGE_US * delay_percent // 100), 3)
    logs = dict.fromkeys(elections.seats.offices[down:], 0)
    return sum(elections.hold(logs, "chosen").term > 1 for _ in range(count))


def rerun(extent: Extent) -> Iterator[ValidationRow]:
    """Compare the share of split votes for each cluster size and link delay."""
    count = 1_500 if extent == "quick" else 20_000
    cases = tuple(_QUICK_CASES if extent == "quick" else PUBLISHED)
    for (members, down, delay_percent), splits in map_in_parallel(
        partial(count_split_votes, count=count), cases, extent
    ):
        expected = PUBLISHED[members, down, delay_percent]
        share = expected / 100
        # Add half an election on each side, as a continuity correction.
        tolerance = 100 * (Z_SCORES[extent] * sqrt(count * share * (1 - share)) + 0.5) / count
        measured = 100 * splits / count
        label = f"{members} servers, {down} down, latency {delay_percent} % of the range"
        yield compare_between(
            label, expected, measured, "%", (expected - tolerance, expected + tolerance), f"+-{tolerance:.2f} points"
        )


SPLIT_VOTES: Final = PublishedMeasurement(
    "V3",
    "Raft: split votes",
    "Ongaro 2014, Consensus: Bridging Theory and Practice, section 9.3, and its closed form for other sizes",
    "timeouts spread over one range above its own length, latency a fixed share of it; 20,000 elections a row",
    rerun,
)
