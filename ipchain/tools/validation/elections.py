"""Measures Raft elections with given timeouts and logs.

Each election has new cores, a new clock and only the given logs; the random streams continue. By default the heartbeat
interval is half the lowest timeout, and pre-vote and check-quorum are off, as in the published measurements.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from typing import Final, Literal

from ipchain.consensus.core import Broadcast, Observe, Record, Send
from ipchain.consensus.raft.messages import AppendEntries, Entry, HardState, Heartbeat, LogRecord
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.errors import invariant
from ipchain.foundation.names import SECOND, Micros, OfficeId
from ipchain.foundation.random_streams import RandomStream
from ipchain.foundation.trace import LeaderChosen
from ipchain.ledger.block import Batch
from ipchain.simulator.virtual.scheduler import StopScheduler
from ipchain.tools.validation.core_simulation import CoreWorld, ExternalEffect, WriteTime
from ipchain.tools.validation.seats import Lines, Seats

TERM: Final = 1
"""The term of all offices when the clock starts, and of all entries in their logs."""


ElectionEnd = Literal["chosen", "heard", "stays"]
"""The point at which an election counts as over.

- `chosen`: a candidate has its majority.
- `heard`: another office receives the new leader's first message.
- `stays`: the leader still leads when its first heartbeat is due. With different logs, an office that may not vote for
  it can unseat it before then.
"""

_MAX_ELECTION_US: Final = 600 * SECOND


@dataclass(frozen=True, slots=True)
class Election:
    """The result of one election. Times are in microseconds since the clocks started.

    `chosen_at` is when the leader had its majority, and `heard_at` when the first office heard from it.
    `term` is the number of terms that it took: 1 if the first attempt succeeded.
    """

    chosen_at: Micros
    heard_at: Micros
    term: int


class Elections:
    """A series of elections among the same members, under the same conditions."""

    def __init__(
        self,
        members: int,
        timeout_us: tuple[Micros, Micros],
        lines: Lines,
        seed: int,
        write_us: WriteTime | None = None,
        dice: type[RandomStream] = RandomStream,
        settings: RaftSettings | None = None,
    ) -> None:
        self.seats: Final = Seats(members, seed, dice)
        self._network = self.seats.network(lines)
        self._write_us = write_us
        self._processing_us = lines.processing_us
        self._settings = settings or RaftSettings(
            heartbeat_interval_us=timeout_us[0] // 2,
            election_timeout_us=timeout_us,
            pre_vote=False,
            check_quorum=False,
            block_interval_us=0,
        )

    def hold(self, logs: Mapping[OfficeId, int], until: ElectionEnd = "stays") -> Election:
        """Hold one election. `logs` gives the log length of each live office; the others are down."""
        cores = {
            office: self.seats.core(office, self._settings, _build_disk_records(length))
            for office, length in logs.items()
        }
        observer = _ElectionObserver(until)
        CoreWorld(
            self.seats.offices, cores, self._network, observer, self._write_us, processing_us=self._processing_us
        ).run(_MAX_ELECTION_US)

        invariant(observer.is_over, "validation.a-leader-is-chosen", logs=dict(logs))
        return Election(observer.elected_at, observer.first_heard_at, observer.term - TERM)


class _ElectionObserver:
    """Observes leaders and stops the simulation when the election is over."""

    __slots__ = ("_until", "elected_at", "first_heard_at", "is_over", "leader", "term")

    def __init__(self, until: ElectionEnd) -> None:
        self._until = until
        self.is_over = False
        self.leader: OfficeId | None = None
        self.elected_at: Micros = 0
        self.first_heard_at: Micros = 0
        self.term = 0

    def __call__(self, now: Micros, office: OfficeId, effect: ExternalEffect, arrivals: Sequence[Micros]) -> None:
        if type(effect) is Observe:
            if type(effect.event) is LeaderChosen:
                self.leader = office
                self.elected_at = now
                self.first_heard_at = 0
                self.term = effect.event.round
                self._stop_if_over("chosen")
        elif office == self.leader and isinstance(effect, Broadcast | Send):
            message = effect.message
            if type(message) is AppendEntries and not self.first_heard_at:
                self.first_heard_at = min(arrivals)
                self._stop_if_over("heard")
            elif type(message) is Heartbeat:
                self._stop_if_over("stays")

    def _stop_if_over(self, reached: ElectionEnd) -> None:
        if reached == self._until:
            self.is_over = True
            raise StopScheduler


@cache
def _build_disk_records(length: int) -> tuple[Record, ...]:
    """Build the durable records of an office in the first term whose log has `length` entries."""
    entries = tuple(Entry(TERM, Batch(OfficeId("X00"), index, ())) for index in range(length))
    return (HardState(TERM, None), LogRecord(0, entries)) if length else (HardState(TERM, None),)
