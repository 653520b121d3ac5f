"""V6: decision latency under random delays (order statistics of each protocol's quorums).

With independent delays and no other costs, each step waits for the k-th of some messages. The expected time follows
from the protocol's definition, so a quorum that is off by one shows. The figures come from an independent script
(`tests/experiment/latency_oracle.py`) and agree with BFT-Simulator's for its default delay, N(250, 50) ms.

HotStuff is chained: a proposal that overtakes its parent must wait, which costs up to 3 % under long-tailed delays.

The client is outside the consortium, on a link like all others.
"""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Final, Literal

from ipchain.experiment.validation.decisions import Decided, decisions
from ipchain.experiment.validation.rows import Extent, Measurement, Row, near, over_processors
from ipchain.experiment.validation.seats import Lines, Seats
from ipchain.metrics.statistics import mean
from ipchain.names import MILLISECOND, Micros

Who = Literal["first", "quorum", "client"]
Line = Literal["N(250, 50)", "N(1000, 300)", "U(30, 40)", "5 + Exp(45)"]

LINES: Final[dict[Line, Lines]] = {
    "N(250, 50)": Lines(250 * MILLISECOND, 50 * MILLISECOND, "normal"),
    "N(1000, 300)": Lines(1000 * MILLISECOND, 300 * MILLISECOND, "normal"),
    "U(30, 40)": Lines(35 * MILLISECOND, 5 * MILLISECOND),
    "5 + Exp(45)": Lines(5 * MILLISECOND, 45 * MILLISECOND, "exponential"),
}
"""Delays in milliseconds."""

COLUMNS: Final[tuple[tuple[str, Who], ...]] = (
    ("pbft", "first"),
    ("pbft", "quorum"),
    ("pbft", "client"),
    ("hotstuff", "quorum"),
    ("raft", "first"),
)
"""Whose time counts: the first replica's, that of the (n - f)-th, or a client's who needs f + 1 equal answers."""

PUBLISHED: Final[dict[tuple[Line, int, int], tuple[float, ...]]] = {
    ("N(250, 50)", 4, 0): (678.1, 733.4, 1201.4, 1750.6, 500.1),
    ("N(250, 50)", 4, 1): (762.3, 854.1, 1310.1, 1897.8, 539.9),
    ("N(250, 50)", 16, 0): (757.9, 793.8, 1266.1, 1838.8, 500.0),
    ("N(250, 50)", 16, 5): (902.3, 1009.8, 1449.6, 2152.1, 546.4),
    ("N(1000, 300)", 4, 0): (2580.4, 2903.9, 4716.1, 7003.3, 2000.6),
    ("N(1000, 300)", 16, 0): (3047.5, 3263.1, 5096.7, 7532.5, 2000.0),
    ("N(1000, 300)", 16, 5): (3913.7, 4558.9, 6197.5, 9412.5, 2278.2),
    ("U(30, 40)", 4, 0): (100.7, 104.1, 172.1, 245.0, 70.0),
    ("U(30, 40)", 16, 0): (105.3, 107.9, 176.0, 250.6, 70.0),
    ("U(30, 40)", 16, 5): (113.7, 117.8, 186.0, 267.6, 72.8),
    ("5 + Exp(45)", 4, 0): (107.1, 137.9, 212.1, 325.6, 92.1),
    ("5 + Exp(45)", 7, 0): (125.9, 157.6, 229.1, 359.1, 78.0),
    ("5 + Exp(45)", 16, 0): (141.2, 169.6, 241.1, 382.9, 87.0),
    ("5 + Exp(45)", 16, 5): (332.6, 492.2, 479.2, 790.5, 132.7),
}
"""Mean times in milliseconds, by the line, the number of offices and how many of them are down (with Raft never more
than it bears); one for each column."""

_QUICK: Final[tuple[Line, int, int]] = ("N(250, 50)", 4, 1)
_ROOM: Final = 1
_TOGETHER: Final = 100


def rerun(extent: Extent) -> Iterator[Row]:
    """Every column of every row."""
    cases = (_QUICK,) if extent == "quick" else tuple(PUBLISHED)
    for case, means_ms in over_processors(partial(_means_ms, extent=extent), cases, extent):
        line, members, down = case
        where = f"{line} ms, {members} offices" + (f", {down} down" if down else "")
        for (model, who), expected, ours in zip(COLUMNS, PUBLISHED[case], means_ms, strict=True):
            yield near(f"{where}: {model}, {who}", expected, ours, "ms", _ROOM)


def _means_ms(case: tuple[Line, int, int], extent: Extent) -> tuple[float, ...]:
    """One for each column."""
    line, members, down = case
    # A long tail needs more decisions for the same certainty.
    count = 1_000 if extent == "quick" else 16_000 if line == "5 + Exp(45)" and members < 10 else 4_000
    found = {
        model: _decided(model, members, LINES[line], count, stopped)
        for model, stopped in (("raft", min(down, (members - 1) // 2)), ("pbft", down), ("hotstuff", down))
    }
    return tuple(_mean_ms(found[model], who, LINES[line], members) for model, who in COLUMNS)


def _decided(model: str, members: int, line: Lines, count: int, down: int) -> list[Decided]:
    """So many decisions, of fresh replicas every hundred: none falls behind for good because it missed a message."""
    return [
        one
        for seed in range(1, count // _TOGETHER + 1)
        for one in decisions(model, members, line, _TOGETHER, down=down, seed=seed)
    ]


def _mean_ms(found: Sequence[Decided], who: Who, line: Lines, members: int) -> float:
    faulty = (members - 1) // 3
    if who == "client":
        times = _answered(found, line, members, faulty + 1)
    else:
        place = 0 if who == "first" else members - faulty - 1
        times = [tuple(one.after_us.values())[place] for one in found]
    average = mean(times)
    assert average is not None
    return float(average / MILLISECOND)


def _answered(found: Sequence[Decided], line: Lines, members: int, needed: int) -> list[Micros]:
    """When a client has so many answers, counted from its request to the leader."""
    seats = Seats(members + 1, 6)
    network, *replicas, client = seats.network(line), *seats.offices
    times: list[Micros] = []
    for one in found:
        request_us, *answers_us = network.copies(0, client, (replicas[0], *replicas[: len(one.after_us)]), 0)[1]
        answers = sorted(after + answer for after, answer in zip(one.after_us.values(), answers_us, strict=True))
        times.append(request_us + answers[needed - 1])
    return times


RANDOM_LINES: Final = Measurement(
    "V6",
    "Time to a decision on lines with random delays",
    "order statistics of the quorums in each protocol's paper; N(250, 50) is the default of Wang et al., DSN 2022",
    "one decision at a time, delays drawn for every message, nothing else takes time; 4,000 decisions and more a row",
    rerun,
)
