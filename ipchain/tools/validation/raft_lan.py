"""V1: how long a Raft cluster on a LAN is without a leader after a crash (Raft paper, figure 16).

The leader of five broadcasts a heartbeat and crashes at a random moment before the next. The logs of the others have
four different lengths, so that only two of them can win. The downtime runs from the crash until another office hears
from the new leader.

The paper gives only one number for its hardware, a broadcast time of about 15 ms. The simulation also assumes:
- A link has a delay of 0.25 ms, as on a LAN.
- Timeouts are drawn in whole milliseconds, as in LogCabin, the measured implementation.
- LogCabin wrote a newer term to disk and then its vote. Ours writes both at once, so that record takes two writes here.
- A write takes 3.25 ms. This is fitted to the row 150-155 ms, which is the most sensitive to it. The seven other rows
  play no part in the fit, and are what this measurement tests (docs/evidence/validation.md).

Not measured: the rows 150-150 and 150-151 ms, which depend on sub-millisecond details of the paper's hardware.
"""

from collections.abc import Iterator
from functools import partial
from typing import Final

from ipchain.consensus.core import Record
from ipchain.consensus.raft.messages import HardState
from ipchain.foundation.names import MILLISECOND, Micros, OfficeId
from ipchain.foundation.random_streams import RandomStream
from ipchain.tools.validation.elections import Elections
from ipchain.tools.validation.rows import (
    Extent,
    PublishedMeasurement,
    ValidationRow,
    compare_times,
    map_in_parallel,
)
from ipchain.tools.validation.seats import Lines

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

LAN_LINKS: Final = Lines(250, 50)
WRITE_US: Final[Micros] = 3_250
"""The mean time of a disk write. A single write takes between half and one and a half times this."""

_QUICK_TIMEOUTS: Final = ((150, 300), (50, 100))


class WholeMilliseconds(RandomStream):
    """A random stream that draws timeouts in whole milliseconds."""

    __slots__ = ()

    def between(self, lowest: int, highest: int) -> int:
        """Draw a whole number of milliseconds. The bounds and the result are in microseconds."""
        return MILLISECOND * super().between(lowest // MILLISECOND, highest // MILLISECOND)


def measure_downtimes(timeout_ms: tuple[int, int], count: int) -> list[Micros]:
    """Simulate `count` leader crashes, and return for each how long no office heard from a leader."""
    crash_rng = RandomStream(1, "crash")
    disk_rng = RandomStream(1, "disk")

    def write_us(office: OfficeId, record: Record) -> Micros:
        is_vote_for_peer = isinstance(record, HardState) and record.voted_for not in {None, office}
        writes = 2 if is_vote_for_peer else 1
        return sum(disk_rng.between(WRITE_US // 2, WRITE_US * 3 // 2) for _ in range(writes))

    lowest, highest = timeout_ms
    timeout_us = (lowest * MILLISECOND, highest * MILLISECOND)
    elections = Elections(5, timeout_us, LAN_LINKS, 1, write_us, WholeMilliseconds)
    downtimes: list[Micros] = []
    for _ in range(count):
        logs = dict(zip(elections.seats.offices[1:], crash_rng.sample(range(1, 5), 4), strict=True))
        # Clocks start when the last heartbeat arrives, one link delay after it was sent.
        heard_at = LAN_LINKS.mean_us + elections.hold(logs, "heard").heard_at
        crashed_at = crash_rng.below(lowest * MILLISECOND // 2)
        downtimes.append(heard_at - crashed_at)
    return downtimes


def rerun(extent: Extent) -> Iterator[ValidationRow]:
    """Compare the median and the mean downtime for each range of timeouts."""
    is_quick = extent == "quick"
    work = partial(measure_downtimes, count=300 if is_quick else 1000)
    cases = tuple(_QUICK_TIMEOUTS if is_quick else PUBLISHED)
    for timeout_ms, downtimes in map_in_parallel(work, cases, extent):
        tolerances = (10, 15) if timeout_ms == (150, 155) else (10, 10)
        yield from compare_times(
            f"timeouts {timeout_ms[0]}-{timeout_ms[1]} ms", PUBLISHED[timeout_ms], downtimes, tolerances
        )


RAFT_LAN: Final = PublishedMeasurement(
    "V1",
    "Raft: time without a leader after a crash",
    "Ongaro and Ousterhout 2014, extended version, figure 16; read off the plot, four values are in the text",
    "5 servers on a LAN, the leader crashes between two heartbeats, two of the others can win; 1,000 crashes a row",
    rerun,
)
