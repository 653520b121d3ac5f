"""V12: a write costs as much with five Raft servers as with two (Ongaro's dissertation, section 10.3).

The leader waits for a majority, and all disks write in parallel. Where the disk dominates the latency, more servers
therefore hardly increase it. The dissertation gives 1.0 ms for two to five servers, with 0.25 ms for a disk write.

Not modelled: processing time and the client, which make up the rest of that millisecond.
"""

from collections.abc import Iterator
from typing import Final

from ipchain.analysis.metrics.statistics import mean
from ipchain.consensus.core import Record
from ipchain.foundation.names import MILLISECOND, Micros, OfficeId
from ipchain.foundation.random_streams import RandomStream
from ipchain.tools.validation.decisions import decisions
from ipchain.tools.validation.rows import Extent, PublishedMeasurement, ValidationRow, compare_near
from ipchain.tools.validation.seats import Lines

WRITE_US: Final = (225, 275)
"""The shortest and the longest disk write."""

_LINKS: Final = Lines(50, 10)


def measure_latency_ms(servers: int, count: int) -> float:
    """Measure the mean time until the leader commits an entry, over `count` entries."""
    disk_rng = RandomStream(12, "disk")

    def write_us(_office: OfficeId, _record: Record) -> Micros:
        return disk_rng.between(*WRITE_US)

    results = decisions("raft", servers, _LINKS, count, write_us=write_us)
    average = mean([min(decision.after_us.values()) for decision in results])
    assert average is not None
    return float(average / MILLISECOND)


def rerun(extent: Extent) -> Iterator[ValidationRow]:
    """Compare the latency with three, four and five servers to that with two."""
    count = 200 if extent == "quick" else 2_000
    baseline_ms = measure_latency_ms(2, count)
    for servers in (3, 4, 5):
        yield compare_near(
            f"{servers} servers, as many times as long as 2", 1, measure_latency_ms(servers, count) / baseline_ms, "", 5
        )


RAFT_DISK: Final = PublishedMeasurement(
    "V12",
    "Raft: more servers do not make a write slower",
    "Ongaro 2014, Consensus: Bridging Theory and Practice, section 10.3",
    "a write to disk takes 0.25 ms, a link 0.05 ms; 2,000 entries one after the other",
    rerun,
)
