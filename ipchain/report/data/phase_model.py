"""The stored form of the message diagrams: the messages of one request or election, grouped into phases."""

from typing import Literal

from msgspec import Struct

from ipchain.consensus.model import RoundWord
from ipchain.foundation.names import Height, Micros, OfficeId

Subject = Literal["step", "election", "slowest"]
Outcome = Literal["committed", "rolled-back", "refused", "pending", "unsent", "elected"]
Outage = Literal["", "down", "paused"]


class Arrow(Struct, frozen=True, array_like=True):
    """The messages of one phase from one lane to another. Lanes are given by their index.

    `lost` counts those of the `sent` messages that never arrived. `is_altered` marks what a Byzantine sender changed.
    """

    sender: int
    receiver: int
    sent: int
    lost: int
    is_altered: bool


class Phase(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """One column: messages of one kind, sent from `first_us` to `last_us`. `is_nil` marks votes for no block.

    `wait_us` is the length of a noticeable gap before it, in which a partition ended if `follows_healing`.
    The lanes `down_in_wait` were stopped in the middle of that gap, and `down_lanes` throughout the phase. A partition
    runs directly below each lane in `cuts`.
    """

    kind: str
    first_us: Micros
    last_us: Micros
    arrows: tuple[Arrow, ...]
    is_nil: bool = False
    wait_us: Micros = 0
    follows_healing: bool = False
    down_in_wait: tuple[int, ...] = ()
    down_lanes: tuple[int, ...] = ()
    is_partitioned: bool = False
    cuts: tuple[int, ...] = ()

    @property
    def sent(self) -> int:
        """The number of messages, counted once per receiver."""
        return sum(arrow.sent for arrow in self.arrows)

    @property
    def lost(self) -> int:
        """The number of messages that never arrived."""
        return sum(arrow.lost for arrow in self.arrows)


class Lane(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """One office, or the `size` offices without a lane of their own, for which `office` is empty.

    `reached` of them committed the block or entered the round, the last at `reached_us`. An office that was out of
    service at the end of the period, and had not got there, has an `outage` instead. One that
    `has_other_block` committed a different block at the same height.
    """

    office: OfficeId
    size: int = 1
    reached: int = 0
    reached_us: Micros | None = None
    outage: Outage = ""
    is_byzantine: bool = False
    has_other_block: bool = False


class PhaseDiagram(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The messages of a step, of an election or view change, or of the slowest request.

    - `step` is the id of the step. Of a step with several requests (`request_count`), the slowest is shown.
    - `office` received the request, or became the leader of `round`.
    - `at_us` is when the request was due, or when the leader began to lead, as in `LeaderPeriod.since_us`.
    - Times in the drawing count from `origin_us`. `took_us` runs from there to the outcome, or to the end of the run.
      Like `Phase.wait_us`, it includes the time that a dated run omits.
    - `height` is that of the block with the request; 0 if there is none.
    - `period_messages` were sent from `since_us` to `until_us`. If `is_excerpt`, that is only a part of the wait.
    - `is_exact` means that the trace ties each vote to the block. Otherwise the messages were selected by time.
    """

    subject: Subject
    outcome: Outcome
    round_word: RoundWord
    office: OfficeId
    step: str = ""
    round: int = 0
    at_us: Micros = 0
    origin_us: Micros = 0
    took_us: Micros = 0
    height: Height = 0
    request_count: int = 1
    since_us: Micros = 0
    until_us: Micros = 0
    period_messages: int = 0
    is_excerpt: bool = False
    is_exact: bool = False
    spans_election: bool = False
    spans_partition: bool = False
    lanes: tuple[Lane, ...] = ()
    phases: tuple[Phase, ...] = ()


class PhaseData(Struct, frozen=True, kw_only=True):
    """The diagrams of a run, the most relevant first. There are none if its messages were not `recorded`."""

    recorded: bool
    diagrams: tuple[PhaseDiagram, ...] = ()
