"""V5: the number of message delays until a decision (each protocol's paper; Abraham et al., arXiv 2102.07240).

Every message takes exactly the same time, and processing and disk writes take none. A decision therefore comes after a
whole number of delays, to the microsecond.

Not measured: clients outside the consortium. An office is its own client, and has its response when it commits.
"""

from collections.abc import Iterator, Mapping
from typing import Final, Literal

from ipchain.foundation.names import MILLISECOND
from ipchain.tools.validation.decisions import Decided, decisions, is_here
from ipchain.tools.validation.rows import Extent, PublishedMeasurement, ValidationRow, compare_equal
from ipchain.tools.validation.seats import Lines

Observer = Literal["leader", "everybody"]

PUBLISHED: Final[Mapping[tuple[str, Observer], int]] = {
    ("raft", "leader"): 2,
    ("raft", "everybody"): 3,
    ("pbft", "leader"): 3,
    ("pbft", "everybody"): 3,
    ("tendermint", "leader"): 3,
    ("tendermint", "everybody"): 3,
    ("hotstuff", "leader"): 6,
    ("hotstuff", "everybody"): 7,
    ("hotstuff, two chains", "everybody"): 5,
}
"""Delays until the leader, or the last replica, commits. Raft's followers commit on the commit notice."""

_LINKS: Final = Lines(40 * MILLISECOND)


def rerun(extent: Extent) -> Iterator[ValidationRow]:
    """Count the delays in a small and a larger cluster. Their number must not depend on the size."""
    sizes = (4,) if extent == "quick" else (4, 16)
    for (name, observer), published in PUBLISHED.items():
        if not is_here(name):
            continue
        for members in sizes:
            decision = decisions(name, members, _LINKS, 1)[0]
            delays = _count_delays(decision, observer, members)
            yield compare_equal(f"{name}, {members} offices: {observer}", published, delays, "delays")


def _count_delays(decision: Decided, observer: Observer, members: int) -> float:
    """Count the delays until the commit at the leader, which commits first, or at the last replica."""
    assert observer == "leader" or len(decision.after_us) == members, decision
    latencies_us = tuple(decision.after_us.values())
    latency_us = latencies_us[0] if observer == "leader" else max(latencies_us)
    return latency_us / _LINKS.mean_us


MESSAGE_DELAYS: Final = PublishedMeasurement(
    "V5",
    "Message delays until a decision",
    "each protocol's paper; Abraham et al., Good-case Latency of Byzantine Broadcast, 2021",
    "every message takes 40 ms, nothing else takes time",
    rerun,
)
