"""V1: how long a Raft cluster in one room is without a leader after a crash (Raft paper, figure 16).

The leader of five sends a heartbeat to all at once and crashes at some moment before the next. The logs of the others
have four different lengths, so that only two of them can win. What counts is the time from the crash until another
office hears the new leader.

Published of the computers is one number, a broadcast time of about 15 ms. What else our clock needs to know:
- a line takes 0.25 ms, as one in a room does;
- the measured program, LogCabin, drew its timeouts in whole milliseconds;
- it wrote a newer term to disk and then a vote in it; ours writes both at once, so such a record takes two writes here;
- a write takes 3.25 ms. This is read off the row 150-155 ms, which depends on it more than any other; the seven other
  rows have no share in it, and are what this measurement tests (docs/validation.md).

Not here: the rows 150-150 and 150-151 ms, which depend on the split of single milliseconds in the measured computers.
"""

from collections.abc import Iterator
from functools import partial
from typing import Final

from ipchain.consensus.core import Record
from ipchain.consensus.raft.messages import HardState
from ipchain.experiment.validation.elections import Elections
from ipchain.experiment.validation.rows import Extent, Measurement, Row, over_processors, times
from ipchain.experiment.validation.seats import Lines
from ipchain.names import MILLISECOND, Micros, OfficeId
from ipchain.random_streams import RandomStream

PUBLISHED: Final = {
    (150, 155): (287, 345),
    (150, 175): (141, 164),
    (150, 200): (146, 156),
    (150, 300): (171, 181),
    (12, 24): (30, 35),
    (25, 50): (43, 48),
    (50, 100): (67, 71),
    (100, 200): (120, 125),
}
"""Median and mean in milliseconds, by the range of election timeouts in milliseconds; 1,000 crashes each."""

LINE: Final = Lines(250, 50)
WRITE_US: Final[Micros] = 3_250
"""On average; a single write takes half to one and a half of it."""

_QUICK: Final = ((150, 300), (50, 100))


class WholeMilliseconds(RandomStream):
    """A random stream that draws timeouts in whole milliseconds."""

    __slots__ = ()

    def between(self, lowest: int, highest: int) -> int:
        """One whole number of milliseconds, in microseconds; both ends are such numbers."""
        return MILLISECOND * super().between(lowest // MILLISECOND, highest // MILLISECOND)


def crashes(timeout_ms: tuple[int, int], count: int) -> list[Micros]:
    """For each of so many crashes, how long no office heard a leader."""
    chance, disk = RandomStream(1, "crash"), RandomStream(1, "disk")

    def write_us(office: OfficeId, record: Record) -> Micros:
        is_two = isinstance(record, HardState) and record.voted_for not in {None, office}
        return sum(disk.between(WRITE_US // 2, WRITE_US * 3 // 2) for _ in range(2 if is_two else 1))

    lowest, highest = timeout_ms
    timeout_us = (lowest * MILLISECOND, highest * MILLISECOND)
    elections = Elections(5, timeout_us, LINE, 1, write_us, WholeMilliseconds)
    found: list[Micros] = []
    for _ in range(count):
        logs = dict(zip(elections.seats.offices[1:], chance.sample(range(1, 5), 4), strict=True))
        # Clocks start when the last heartbeat arrives, one line after it was sent.
        heard_at = LINE.mean_us + elections.hold(logs, "heard").heard_at
        found.append(heard_at - chance.below(lowest * MILLISECOND // 2))
    return found


def rerun(extent: Extent) -> Iterator[Row]:
    """Median and mean for each range of timeouts."""
    quick = extent == "quick"
    work = partial(crashes, count=300 if quick else 1000)
    for timeout_ms, found in over_processors(work, tuple(_QUICK if quick else PUBLISHED), extent):
        room = (10, 15) if timeout_ms == (150, 155) else (10, 10)
        yield from times(f"timeouts {timeout_ms[0]}-{timeout_ms[1]} ms", PUBLISHED[timeout_ms], found, room)


RAFT_LAN: Final = Measurement(
    "V1",
    "Raft: time without a leader after a crash",
    "Ongaro and Ousterhout 2014, extended version, figure 16; read off the drawing, four figures stand in the text",
    "5 servers in one room, the leader crashes between two heartbeats, two of the others can win; 1,000 crashes a row",
    rerun,
)
