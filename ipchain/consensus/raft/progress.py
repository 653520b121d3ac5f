"""The leader's volatile state, including the progress of each follower.

Source: Raft paper, figure 2; dissertation 10.2.2 (pipelining): the next index advances when a message is sent, and
moves back when the message was lost.
"""

from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass

from ipchain.foundation.names import Micros, OfficeId
from ipchain.identity.roster import Membership


class Progress:
    """The leader's view of one follower. Its match index is in `Leadership.matches`, at position `office_index`.

    While `replicating`, the leader pipelines messages. Otherwise it probes for the index where the logs match, one
    message at a time; `waiting` is True while that message is in flight.
    `sent` is the last index sent, and `sent_at_last_heartbeat` its value at the last heartbeat. `resent_at` is the beat
    of the last retransmission, so that one loss causes only one.
    """

    __slots__ = (
        "bit",
        "next",
        "office",
        "office_index",
        "replicating",
        "resent_at",
        "sent",
        "sent_at_last_heartbeat",
        "waiting",
    )

    def __init__(self, office: OfficeId, office_index: int, next_index: int) -> None:
        self.office = office
        self.office_index = office_index
        self.bit = 1 << office_index
        self.next = next_index
        self.sent = 0
        self.sent_at_last_heartbeat = 0
        self.resent_at = 0
        self.replicating = False
        self.waiting = False


@dataclass(slots=True)
class Round:
    """Reads that get the read index `index` once a majority has answered heartbeat `beat` or a later one.

    `readers` are pairs of office and read number. `heard` has one bit per office that replied.
    """

    beat: int
    index: int
    readers: tuple[tuple[OfficeId, int], ...]
    heard: int


class Leadership:
    """The state of a leader during one term. All other offices, including observers, are its followers.

    - `matches`: the match index of each office by office index, including the leader's.
    - `first_index_of_term`: the index of this leader's first entry. `recent_last_indexes`: the last log index at recent
      heartbeats, oldest first.
    - `proposed_at`: the time of the last proposal with entries. `batch_timer`: True while that timer runs.
    - `beat`, `checked_beat`, `previous_checked_beat`: the newest heartbeat now, at the last quorum check, and at the
      one before.
    - `active`: one bit per office that replied since the last check; `replied_in_time`: to a heartbeat after
      `previous_checked_beat`.
    - `queued_reads` wait for the next heartbeat, `rounds` for its replies (`read_index`).
    - `transferee`, `transferee_notified`, `next_transfer_at`: see `leadership_transfer`.
    - `settled`: the membership that is known to equal the voters.
    """

    __slots__ = (
        "active",
        "batch_timer",
        "beat",
        "checked_beat",
        "first_index_of_term",
        "matches",
        "my_index",
        "next_transfer_at",
        "previous_checked_beat",
        "progress",
        "proposed_at",
        "queued_reads",
        "recent_last_indexes",
        "replied_in_time",
        "rounds",
        "settled",
        "transferee",
        "transferee_notified",
    )

    def __init__(
        self,
        peers: Sequence[OfficeId],
        index_of: dict[OfficeId, int],
        my_index: int,
        last_index: int,
        remembered_beats: int,
    ) -> None:
        self.my_index = my_index
        self.progress: dict[OfficeId, Progress] = {
            office: Progress(office, index_of[office], last_index + 1) for office in peers
        }
        self.matches: list[int] = [0] * (len(peers) + 1)
        self.matches[my_index] = last_index
        self.active = self.replied_in_time = 1 << my_index
        self.beat = self.checked_beat = self.previous_checked_beat = 0
        self.proposed_at: Micros | None = None
        self.batch_timer = False
        self.recent_last_indexes: deque[int] = deque((last_index,), remembered_beats)
        self.settled: Membership | None = None
        self.first_index_of_term = last_index + 1
        self.queued_reads: list[tuple[OfficeId, int]] = []
        self.rounds: list[Round] = []
        self.transferee: OfficeId | None = None
        self.transferee_notified = False
        self.next_transfer_at: Micros = 0

    def reset_quorum_check(self) -> None:
        """Reset the count of replies for the next quorum check."""
        self.active = self.replied_in_time = 1 << self.my_index
        self.previous_checked_beat, self.checked_beat = self.checked_beat, self.beat

    def is_caught_up(self, follower: Progress) -> bool:
        """True if the follower lags by at most one election timeout (dissertation 4.2.1)."""
        return follower.replicating and self.matches[follower.office_index] >= self.recent_last_indexes[0]
