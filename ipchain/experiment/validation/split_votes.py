"""V3: the probability of a split vote (Ongaro's dissertation, section 9.3).

A vote is split when so many servers time out before the first candidate's request arrives that it cannot get a
majority. With uniform timeouts and a fixed delay the probability is a binomial sum, so a wrong election timer or a
double vote shows. The tests recompute the sum.
"""

from collections.abc import Iterator, Mapping
from functools import partial
from math import sqrt
from typing import Final

from ipchain.experiment.validation.elections import Elections
from ipchain.experiment.validation.rows import Extent, Measurement, Row, between, over_processors
from ipchain.experiment.validation.seats import Lines
from ipchain.names import SECOND, Micros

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
"""Split votes in per cent, by members, how many of them are down, and a line's length in per cent of the range."""

SURE: Final[Mapping[Extent, float]] = {"whole": 2.576, "quick": 3.891}
"""Standard deviations for a 99 % interval.

The quick slice uses 99.99 %, so that unrelated changes to the random draws do not fail it once in a hundred times.
"""

_RANGE_US: Final[Micros] = 1 * SECOND
_QUICK: Final = ((5, 1, 20),)


def split(case: tuple[int, int, int], count: int) -> int:
    """How many of so many elections had no winner in their first term; by servers, those down, and length of line."""
    members, down, line = case
    among = Elections(members, (_RANGE_US, 2 * _RANGE_US), Lines(_RANGE_US * line // 100), 3)
    logs = dict.fromkeys(among.seats.offices[down:], 0)
    return sum(among.hold(logs, "chosen").term > 1 for _ in range(count))


def rerun(extent: Extent) -> Iterator[Row]:
    """The share of split votes for each size of cluster and length of line."""
    count = 1_500 if extent == "quick" else 20_000
    cases = tuple(_QUICK if extent == "quick" else PUBLISHED)
    for (members, down, line), splits in over_processors(partial(split, count=count), cases, extent):
        expected = PUBLISHED[members, down, line]
        share = expected / 100
        # Half a vote more on each side, because counts are whole numbers.
        room = 100 * (SURE[extent] * sqrt(count * share * (1 - share)) + 0.5) / count
        ours = 100 * splits / count
        what = f"{members} servers, {down} down, line {line} % of the range"
        yield between(what, expected, ours, "%", (expected - room, expected + room), f"+-{room:.2f} points")


SPLIT_VOTES: Final = Measurement(
    "V3",
    "Raft: split votes",
    "Ongaro 2014, Consensus: Bridging Theory and Practice, section 9.3, and its closed form for other sizes",
    "timeouts spread over one range above its own length, lines of a fixed share of it; 20,000 elections a row",
    rerun,
)
