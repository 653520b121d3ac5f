"""V2: how long a Raft cluster takes to elect a leader over a WAN (Ongaro's dissertation, chapter 9).

This repeats the author's own simulation: all five clocks start at once, messages take 30 to 40 ms, and processing and
disk writes take no time. "Different logs" are five logs of five lengths, reassigned at random for each election, also
to servers that are down. An election is over when a leader has its majority and keeps it until its first heartbeat.

Not measured: different initial terms, asymmetric links and heavy loss. The dissertation raises them without results.
"""

from collections.abc import Iterator
from functools import partial
from typing import Final, Literal

from ipchain.foundation.names import MILLISECOND, Micros
from ipchain.foundation.random_streams import RandomStream
from ipchain.tools.validation.elections import Elections
from ipchain.tools.validation.rows import (
    Extent,
    PublishedMeasurement,
    ValidationRow,
    compare_times,
    map_in_parallel,
)
from ipchain.tools.validation.seats import Lines

Logs = Literal["equal", "different"]

PUBLISHED: Final[dict[tuple[int, Logs], tuple[float, float]]] = {
    (0, "equal"): (409, 430),
    (1, "equal"): (423, 469),
    (2, "equal"): (469, 626),
    (0, "different"): (471, 493),
    (1, "different"): (502, 550),
    (2, "different"): (599, 706),
}
"""Median and mean in milliseconds, by how many servers are down and what logs they have; 10,000 elections each."""

WAN_LINKS: Final = Lines(35 * MILLISECOND, 5 * MILLISECOND)
TIMEOUT_US: Final = (300 * MILLISECOND, 600 * MILLISECOND)

_TOLERANCE_PERCENT: Final[dict[Logs, float]] = {"equal": 3, "different": 5}
_QUICK_CASES: Final[tuple[tuple[int, Logs], ...]] = ((0, "equal"), (0, "different"))


def measure_election_times(case: tuple[int, Logs], count: int) -> list[Micros]:
    """Measure the duration of `count` elections. `case` is the number of servers down and the kind of logs."""
    down, logs = case
    rng = RandomStream(2, "logs")
    cluster = Elections(5, TIMEOUT_US, WAN_LINKS, 2)
    durations: list[Micros] = []
    for _ in range(count):
        lengths = rng.sample(range(5), 5) if logs == "different" else (0,) * 5
        live_logs = tuple(zip(cluster.seats.offices, lengths, strict=True))[down:]
        durations.append(cluster.hold(dict(live_logs)).chosen_at)
    return durations


def rerun(extent: Extent) -> Iterator[ValidationRow]:
    """Compare the median and the mean election time for each number of servers down and each kind of logs."""
    is_quick = extent == "quick"
    work = partial(measure_election_times, count=600 if is_quick else 10_000)
    for (down, logs), durations in map_in_parallel(work, tuple(_QUICK_CASES if is_quick else PUBLISHED), extent):
        tolerance = _TOLERANCE_PERCENT[logs]
        yield from compare_times(
            f"{down} of 5 down, {logs} logs", PUBLISHED[down, logs], durations, (tolerance, tolerance)
        )


RAFT_WAN: Final = PublishedMeasurement(
    "V2",
    "Raft: time to elect a leader over wide-area links",
    "Ongaro 2014, Consensus: Bridging Theory and Practice, chapter 9, simulation; read off the plot",
    "5 servers, links of 30 to 40 ms, timeouts 300 to 600 ms, all clocks start at once; 10,000 elections a row",
    rerun,
)
