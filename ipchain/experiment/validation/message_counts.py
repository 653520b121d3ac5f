"""V4: messages per decision, counted from each protocol's definition.

There are no faults and no batching. A message counts once per receiver other than its sender. Every office already has
the entry, so there are no client messages.

Not here: heartbeats, checkpoints and retransmissions, which belong to no single decision.
"""

from collections.abc import Iterator, Mapping
from typing import Final

from ipchain.experiment.validation.decisions import decisions, is_here
from ipchain.experiment.validation.failing_leader import at_a_failure
from ipchain.experiment.validation.rows import Extent, Measurement, Row, equal
from ipchain.experiment.validation.seats import Lines
from ipchain.names import MILLISECOND

PUBLISHED: Final[Mapping[str, Mapping[int, int]]] = {
    "raft, no commit notice": {4: 6, 7: 12, 10: 18, 13: 24, 16: 30, 31: 60},
    "raft": {4: 9, 7: 18, 10: 27, 13: 36, 16: 45, 31: 90},  # the paper's count plus one notice per follower
    "pbft": {4: 24, 7: 84, 10: 180, 13: 312, 16: 480, 31: 1860},
    "tendermint": {4: 27, 7: 90, 10: 189, 13: 324, 16: 495, 31: 1890},
    "hotstuff": {4: 21, 7: 42, 10: 63, 13: 84, 16: 105, 31: 210},
    "hotstuff, busy": {4: 6, 7: 12, 10: 18, 13: 24, 16: 30, 31: 60},
}
"""By protocol and members.

An isolated HotStuff decision needs three voting rounds and a final message. Under load decisions share rounds, and each
costs one more.
"""

VIEW_CHANGE: Final = {4: 12, 7: 42, 10: 90, 13: 156, 16: 240, 31: 930}
"""PBFT after its primary has crashed: every other replica tells the others, and the next primary answers them all."""

_QUICK: Final = (4, 7)


def rerun(extent: Extent) -> Iterator[Row]:
    """For each protocol and size."""
    for name, by_members in PUBLISHED.items():
        for members, published in by_members.items():
            if is_here(name) and (extent == "whole" or members in _QUICK):
                yield equal(f"{name}, {members} offices", published, _one_more(name, members), "messages")
    for members, published in VIEW_CHANGE.items():
        if extent == "whole" or members in _QUICK:
            yield equal(f"pbft, view change, {members} offices", published, at_a_failure("pbft", members), "messages")


def _one_more(name: str, members: int) -> int:
    """The marginal cost of a decision: the second of two, or one more among many."""
    line = Lines(40 * MILLISECOND)
    if name.endswith("busy"):
        some, more = (decisions(name, members, line, 1, at_once=count)[0].said.total() for count in (9, 10))
        return more - some
    return decisions(name, members, line, 2)[1].said.total()


MESSAGE_COUNTS: Final = Measurement(
    "V4",
    "Messages for one decision",
    "each protocol's paper, counted out; PBFT with 4 also as logged by Winter et al., OOPSLA 2023",
    "one entry in a quiet network without faults; busy: one more among many",
    rerun,
)
