"""V11: throughput when the leader's uplink is the bottleneck (Berger et al., TOMPECS 2024).

If one office sends every block to all others, throughput falls like 1/(n - 1), whatever else the protocol does. With
128 offices and 25 Mbit/s, the leader can send at most 769 entries of 32 bytes per second; the paper reports 494 and 707
for two variants of HotStuff. Our entries each carry a signature, so they stay further below the bound.

Not measured: protocols that disseminate blocks over a tree.
"""

from collections.abc import Iterator
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.foundation.names import MILLISECOND, SECOND
from ipchain.simulator.generated_scenarios import generate_office_codes
from ipchain.tools.validation.authenticators import fit_exponent
from ipchain.tools.validation.decisions import quiet
from ipchain.tools.validation.rows import Extent, PublishedMeasurement, ValidationRow, compare_between
from ipchain.tools.validation.running import Running
from ipchain.tools.validation.seats import Lines

STAR_PROTOCOLS: Final = ("raft", "hotstuff")
"""Protocols in which the leader sends most of the data."""

UPLINK_BPS: Final = 25_000_000
MAX_ENTRIES_PER_SECOND: Final = UPLINK_BPS / 8 / 127 / 32
"""The upper bound on entries of 32 bytes that the leader of 128 offices can send per second."""

_SIZES: Final = {"whole": (4, 8, 16, 32, 64, 128), "quick": (4, 8, 16)}
_BLOCKS: Final = 12


def measure_throughput(model: str, members: int, entry_bytes: int, block_size: int) -> float:
    """Measure the entries decided per second under a saturated leader, ignoring the first few blocks."""
    leader = generate_office_codes(1)[0]
    links = Lines(1 * MILLISECOND, uplink_bps=UPLINK_BPS)
    cluster = Running(quiet(model, leader, block_size=block_size), members, links, entry_bytes=entry_bytes)
    for number in range(1, _BLOCKS * block_size + 1):
        cluster.file(1 * SECOND, number, [leader])
    cluster.run(10_000 * SECOND)

    # Only full blocks count: the first entry is proposed alone, before the others arrive.
    full_blocks = [block for block in cluster.decisions if block.place == leader and len(block.entries) == block_size]
    first, last = full_blocks[2], full_blocks[-1]
    return (last.height - first.height) * block_size * SECOND / (last.at - first.at)


def rerun(extent: Extent) -> Iterator[ValidationRow]:
    """Check how throughput falls with the cluster size, and then that it stays below the bound."""
    sizes = _SIZES[extent]
    for model in STAR_PROTOCOLS:
        if model in MODELS:
            throughputs = [measure_throughput(model, members, 1000, 100) for members in sizes]
            exponent = fit_exponent([members - 1 for members in sizes], throughputs)
            yield compare_between(f"{model}, as power of n - 1", -1, exponent, "", (-1.05, -0.95), "+-0.05")
    if extent == "whole":
        throughput = measure_throughput("hotstuff", 128, 32, 500)
        yield compare_between(
            "hotstuff, 128 offices, 32 bytes",
            MAX_ENTRIES_PER_SECOND,
            throughput,
            "/ s",
            (0, MAX_ENTRIES_PER_SECOND),
            "at most",
        )


NARROW_UPLINK: Final = PublishedMeasurement(
    "V11",
    "Throughput when the leader's uplink is the bottleneck",
    "Berger et al., Exploring Scalability of BFT Blockchain Protocols through Network Simulations, 2024",
    "25 Mbit/s for all that an office sends, links of 1 ms, the leader always has more entries; 4 to 128 offices",
    rerun,
)
