"""V6: decision latency under random delays (order statistics of each protocol's quorums).

With independent delays and no other costs, each step waits for the k-th of several messages. The expected time follows
from the protocol's definition, so a quorum that is off by one is detected. The expected values come from an independent
script (`tests/support/simulator/latency_oracle.py`) and agree with BFT-Simulator's for its default delay, N(250, 50)
ms.

HotStuff is chained: a proposal that overtakes its parent must wait, which costs up to 3 % under long-tailed delays.

The client is outside the consortium, on a link like all others.
"""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Final, Literal

from ipchain.analysis.metrics.statistics import mean
from ipchain.foundation.names import MILLISECOND, Micros
from ipchain.tools.validation.decisions import Decided, decisions
from ipchain.tools.validation.rows import (
    Extent,
    PublishedMeasurement,
    ValidationRow,
    compare_near,
    map_in_parallel,
)
from ipchain.tools.validation.seats import Lines, Seats

Observer = Literal["first", "quorum", "client"]
DelayDistribution = Literal["N(250, 50)", "N(1000, 300)", "U(30, 40)", "5 + Exp(45)"]

LINKS: Final[dict[DelayDistribution, Lines]] = {
    "N(250, 50)": Lines(250 * MILLISECOND, 50 * MILLISECOND, "normal"),
    "N(1000, 300)": Lines(1000 * MILLISECOND, 300 * MILLISECOND, "normal"),
    "U(30, 40)": Lines(35 * MILLISECOND, 5 * MILLISECOND),
    "5 + Exp(45)": Lines(5 * MILLISECOND, 45 * MILLISECOND, "exponential"),
}
"""The delay distributions, named in milliseconds."""

COLUMNS: Final[tuple[tuple[str, Observer], ...]] = (
    ("pbft", "first"),
    ("pbft", "quorum"),
    ("pbft", "client"),
    ("hotstuff", "quorum"),
    ("raft", "first"),
)
"""The protocol, and whose latency counts.

That is the first replica to commit, the (n - f)-th, or a client that needs f + 1 matching replies.
"""

PUBLISHED: Final[dict[tuple[DelayDistribution, int, int], tuple[float, ...]]] = {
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
"""Mean latencies in milliseconds, one per column, by delay distribution, cluster size and number of offices down.

Under Raft, no more offices are down than it tolerates.
"""

_QUICK_CASE: Final[tuple[DelayDistribution, int, int]] = ("N(250, 50)", 4, 1)
_TOLERANCE_PERCENT: Final = 1
_DECISIONS_PER_CLUSTER: Final = 100


def rerun(extent: Extent) -> Iterator[ValidationRow]:
    """Compare the mean latency of every column in every case."""
    cases = (_QUICK_CASE,) if extent == "quick" else tuple(PUBLISHED)
    for case, means_ms in map_in_parallel(partial(_measure_means_ms, extent=extent), cases, extent):
        distribution, members, down = case
        label = f"{distribution} ms, {members} offices" + (f", {down} down" if down else "")
        for (model, observer), expected_ms, measured_ms in zip(COLUMNS, PUBLISHED[case], means_ms, strict=True):
            yield compare_near(f"{label}: {model}, {observer}", expected_ms, measured_ms, "ms", _TOLERANCE_PERCENT)


def _measure_means_ms(case: tuple[DelayDistribution, int, int], extent: Extent) -> tuple[float, ...]:
    """Measure the mean latency of each column."""
    distribution, members, down = case
    links = LINKS[distribution]
    if extent == "quick":
        count = 1_000
    elif distribution == "5 + Exp(45)" and members < 10:
        count = 16_000  # a long tail needs more decisions for the same confidence
    else:
        count = 4_000

    down_by_model = {"raft": min(down, (members - 1) // 2), "pbft": down, "hotstuff": down}
    results = {model: _run_decisions(model, members, links, count, stopped) for model, stopped in down_by_model.items()}
    return tuple(_compute_mean_ms(results[model], observer, links, members) for model, observer in COLUMNS)


def _run_decisions(model: str, members: int, links: Lines, count: int, down: int) -> list[Decided]:
    """Run `count` decisions, with fresh replicas for every hundred, so that none stays behind for good."""
    return [
        decision
        for seed in range(1, count // _DECISIONS_PER_CLUSTER + 1)
        for decision in decisions(model, members, links, _DECISIONS_PER_CLUSTER, down=down, seed=seed)
    ]


def _compute_mean_ms(results: Sequence[Decided], observer: Observer, links: Lines, members: int) -> float:
    max_faulty = (members - 1) // 3
    if observer == "client":
        latencies_us = _simulate_client_latencies(results, links, members, max_faulty + 1)
    else:
        rank = 0 if observer == "first" else members - max_faulty - 1
        latencies_us = [tuple(decision.after_us.values())[rank] for decision in results]

    average = mean(latencies_us)
    assert average is not None
    return float(average / MILLISECOND)


def _simulate_client_latencies(
    results: Sequence[Decided], links: Lines, members: int, replies_needed: int
) -> list[Micros]:
    """Add a client's request and reply delays to each decision, and return the times until it has enough replies."""
    seats = Seats(members + 1, 6)
    network = seats.network(links)
    *replicas, client = seats.offices

    latencies_us: list[Micros] = []
    for decision in results:
        # Draw one delay for the request to the leader, and one for the reply of each replica that committed.
        commits_us = decision.after_us.values()
        _, delays_us = network.draw_deliveries(0, client, (replicas[0], *replicas[: len(commits_us)]), 0)
        request_us, *replies_us = delays_us
        arrivals_us = sorted(commit_us + reply_us for commit_us, reply_us in zip(commits_us, replies_us, strict=True))
        latencies_us.append(request_us + arrivals_us[replies_needed - 1])
    return latencies_us


RANDOM_DELAYS: Final = PublishedMeasurement(
    "V6",
    "Commit latency on links with random delays",
    "order statistics of the quorums in each protocol's paper; N(250, 50) is the default of Wang et al., DSN 2022",
    "one decision at a time, a random delay for every message, nothing else takes time; 4,000 decisions and more a row",
    rerun,
)
