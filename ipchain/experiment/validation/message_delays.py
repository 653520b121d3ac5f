"""V5: after how many message delays a decision is known (each protocol's paper; Abraham et al., arXiv 2102.07240).

Every message takes exactly the same time, computers and disks take none, so a decision comes after a whole number of
delays, to the microsecond.

Not here: clients outside the consortium. An office asks for itself, and has its answer when it has the decision.
"""

from collections.abc import Iterator, Mapping
from typing import Final, Literal

from ipchain.experiment.validation.decisions import Decided, decisions, is_here
from ipchain.experiment.validation.rows import Extent, Measurement, Row, equal
from ipchain.experiment.validation.seats import Lines
from ipchain.names import MILLISECOND

Who = Literal["leader", "everybody"]

PUBLISHED: Final[Mapping[tuple[str, Who], int]] = {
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
"""Delays until the leader, or the last replica, has the decision. Raft's followers have it with the commit notice."""

_DELAY: Final = Lines(40 * MILLISECOND)


def rerun(extent: Extent) -> Iterator[Row]:
    """With a small and a larger consortium: the number of delays does not depend on the size."""
    for (name, who), published in PUBLISHED.items():
        for members in (4,) if extent == "quick" else (4, 16):
            if is_here(name):
                took = _delays(decisions(name, members, _DELAY, 1)[0], who, members)
                yield equal(f"{name}, {members} offices: {who}", published, took, "delays")


def _delays(decided: Decided, who: Who, members: int) -> float:
    """Of the leader, who has the decision first, or of the last of all."""
    assert who == "leader" or len(decided.after_us) == members, decided
    after_us = tuple(decided.after_us.values())
    return (after_us[0] if who == "leader" else max(after_us)) / _DELAY.mean_us


MESSAGE_DELAYS: Final = Measurement(
    "V5",
    "Message delays until a decision",
    "each protocol's paper; Abraham et al., Good-case Latency of Byzantine Broadcast, 2021",
    "every message takes 40 ms, nothing else takes time",
    rerun,
)
