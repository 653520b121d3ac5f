"""The leader's volatile state, including the progress of each follower.

Source: Raft paper, figure 2; dissertation 10.2.2 (pipelining): the next index advances when a message is sent, and
moves back when the message was lost.
"""

from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass

from ipchain.identity.roster import Membership
from ipchain.names import Micros, OfficeId


class Progress:
    """The leader's view of one follower. Its match index is in `Leadership.matches`, at position `seat`.

    While `replicating`, the leader pipelines messages. Otherwise it probes for the index where the logs match, one
    message at a time; `waiting` is True while that message is in flight.
    `sent` is the last index sent, and `due` its value at the last heartbeat. `resent_at` is the beat of the last
    retransmission, so that one loss causes only one.
    """

    __slots__ = ("bit", "due", "next", "office", "replicating", "resent_at", "seat", "sent", "waiting")

    def __init__(self, office: OfficeId, seat: int, next_index: int) -> None:
        self.office = office
        self.seat = seat
        self.bit = 1 << seat
        self.next = next_index
        self.sent = 0
        self.due = 0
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

    - `matches`: the match index of each office by seat number, including the leader's.
    - `first`: the index of this leader's first entry. `ends`: the last log index at recent heartbeats, oldest first.
    - `proposed_at`: the time of the last proposal with entries. `batch_timer`: True while that timer runs.
    - `beat`, `checked_beat`, `old_beat`: the newest heartbeat now, at the last quorum check, and at the one before.
    - `active`: one bit per office that replied since the last check; `prompt`: to a heartbeat after `old_beat`.
    - `queued_reads` wait for the next heartbeat, `rounds` for its replies (`read_index`).
    - `transferee`, `transferee_notified`, `next_transfer_at`: see `leadership_transfer`.
    - `settled`: the membership that is known to equal the voters.
    """

    __slots__ = (
        "active",
        "batch_timer",
        "beat",
        "checked_beat",
        "ends",
        "first",
        "matches",
        "my_seat",
        "next_transfer_at",
        "old_beat",
        "progress",
        "prompt",
        "proposed_at",
        "queued_reads",
        "rounds",
        "settled",
        "transferee",
        "transferee_notified",
    )

    def __init__(
        self,
        peers: Sequence[OfficeId],
        seat_of: dict[OfficeId, int],
        my_seat: int,
        last_index: int,
        remembered_beats: int,
    ) -> None:
        self.my_seat = my_seat
        self.progress: dict[OfficeId, Progress] = {
            office: Progress(office, seat_of[office], last_index + 1) for office in peers
        }
        self.matches: list[int] = [0] * (len(peers) + 1)
        self.matches[my_seat] = last_index
        self.active = self.prompt = 1 << my_seat
        self.beat = self.checked_beat = self.old_beat = 0
        self.proposed_at: Micros | None = None
        self.batch_timer = False
        self.ends: deque[int] = deque((last_index,), remembered_beats)
        self.settled: Membership | None = None
        self.first = last_index + 1
        self.queued_reads: list[tuple[OfficeId, int]] = []
        self.rounds: list[Round] = []
        self.transferee: OfficeId | None = None
        self.transferee_notified = False
        self.next_transfer_at: Micros = 0

    def reset_quorum_check(self) -> None:
        """Reset the count of replies for the next quorum check."""
        self.active = self.prompt = 1 << self.my_seat
        self.old_beat, self.checked_beat = self.checked_beat, self.beat

    def is_caught_up(self, follower: Progress) -> bool:
        """True if the follower lags by at most one election timeout (dissertation 4.2.1)."""
        return follower.replicating and self.matches[follower.seat] >= self.ends[0]
