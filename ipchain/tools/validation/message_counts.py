"""V4: messages per decision, compared with the count that follows from each protocol's definition.

There are no faults and no batching. A message counts once per receiver other than its sender. Every office already has
the entry, so there are no client messages.

Not counted: heartbeats, checkpoints and retransmissions, which belong to no single decision.
"""

from collections.abc import Iterator, Mapping
from typing import Final

from ipchain.foundation.names import MILLISECOND
from ipchain.tools.validation.decisions import decisions, is_here
from ipchain.tools.validation.failing_leader import count_failover_messages
from ipchain.tools.validation.rows import Extent, PublishedMeasurement, ValidationRow, compare_equal
from ipchain.tools.validation.seats import Lines

PUBLISHED: Final[Mapping[str, Mapping[int, int]]] = {
    "raft, no commit notice": {4: 6, 7: 12, 10: 18, 13: 24, 16: 30, 31: 60},
    "raft": {4: 9, 7: 18, 10: 27, 13: 36, 16: 45, 31: 90},  # the paper's count plus one notice per follower
    "pbft": {4: 24, 7: 84, 10: 180, 13: 312, 16: 480, 31: 1860},
    "tendermint": {4: 27, 7: 90, 10: 189, 13: 324, 16: 495, 31: 1890},
    "hotstuff": {4: 21, 7: 42, 10: 63, 13: 84, 16: 105, 31: 210},
    "hotstuff, busy": {4: 6, 7: 12, 10: 18, 13: 24, 16: 30, 31: 60},
}
"""Messages per decision, by protocol and number of members.

An isolated HotStuff decision needs three voting rounds and a final message. Under load decisions share rounds, and each
adds one round.
"""

VIEW_CHANGE: Final = {4: 12, 7: 42, 10: 90, 13: 156, 16: 240, 31: 930}
"""Messages of a PBFT view change, by number of members.

After the primary has crashed, every other replica broadcasts once, and the next primary answers them all.
"""

_QUICK_SIZES: Final = (4, 7)


def rerun(extent: Extent) -> Iterator[ValidationRow]:
    """Count the messages for each protocol and cluster size."""
    for name, by_members in PUBLISHED.items():
        for members, published in by_members.items():
            if is_here(name) and (extent == "whole" or members in _QUICK_SIZES):
                yield compare_equal(
                    f"{name}, {members} offices", published, _measure_marginal_messages(name, members), "messages"
                )
    for members, published in VIEW_CHANGE.items():
        if extent == "whole" or members in _QUICK_SIZES:
            yield compare_equal(
                f"pbft, view change, {members} offices", published, count_failover_messages("pbft", members), "messages"
            )


def _measure_marginal_messages(name: str, members: int) -> int:
    """Measure the messages that one more decision costs: the second of two, or the tenth of ten under load."""
    links = Lines(40 * MILLISECOND)
    if name.endswith("busy"):
        for_nine, for_ten = (decisions(name, members, links, 1, at_once=count)[0].said.total() for count in (9, 10))
        return for_ten - for_nine
    return decisions(name, members, links, 2)[1].said.total()


MESSAGE_COUNTS: Final = PublishedMeasurement(
    "V4",
    "Messages for one decision",
    "each protocol's paper, counted out; PBFT with 4 also as logged by Winter et al., OOPSLA 2023",
    "one entry in a quiet network without faults; busy: one more among many",
    rerun,
)
