"""V11: how many entries a second a leader can spread when its own line is the limit (Berger et al., TOMPECS 2024).

Where one office sends every block to all others, throughput falls like 1/(n - 1), whatever the protocol does besides.
With 128 offices and 25 Mbit/s no more than 769 entries of 32 bytes can leave the leader in a second; published are 494
and 707 for two kinds of HotStuff. Ours carry a signature each, so they stay further below.

Not here: protocols that spread blocks over a tree.
"""

from collections.abc import Iterator
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.experiment.generated_scenarios import office_codes
from ipchain.experiment.validation.authenticators import power
from ipchain.experiment.validation.decisions import quiet
from ipchain.experiment.validation.rows import Extent, Measurement, Row, between
from ipchain.experiment.validation.running import Running
from ipchain.experiment.validation.seats import Lines
from ipchain.names import MILLISECOND, SECOND

STARS: Final = ("raft", "hotstuff")
"""Protocols in which the leader sends most of the data."""

UPLINK_BPS: Final = 25_000_000
MOST: Final = UPLINK_BPS / 8 / 127 / 32
"""Entries of 32 bytes that leave a leader of 128 offices in a second."""

_SIZES: Final = {"whole": (4, 8, 16, 32, 64, 128), "quick": (4, 8, 16)}
_BLOCKS: Final = 12


def per_second(model: str, members: int, entry_bytes: int, block_size: int) -> float:
    """Entries that are decided in a second while the leader always has more, after the first few blocks."""
    leader = office_codes(1)[0]
    lines = Lines(1 * MILLISECOND, uplink_bps=UPLINK_BPS)
    running = Running(quiet(model, leader, block_size=block_size), members, lines, entry_bytes=entry_bytes)
    for number in range(1, _BLOCKS * block_size + 1):
        running.file(1 * SECOND, number, [leader])
    running.run(10_000 * SECOND)
    # The first entry came alone, before the others.
    full = [one for one in running.decisions if one.place == leader and len(one.entries) == block_size]
    first, last = full[2], full[-1]
    return (last.height - first.height) * block_size * SECOND / (last.at - first.at)


def rerun(extent: Extent) -> Iterator[Row]:
    """How throughput falls, then the bound."""
    sizes = _SIZES[extent]
    for model in STARS:
        if model in MODELS:
            found = [per_second(model, members, 1000, 100) for members in sizes]
            ours = power([members - 1 for members in sizes], found)
            yield between(f"{model}, as power of n - 1", -1, ours, "", (-1.05, -0.95), "+-0.05")
    if extent == "whole":
        ours = per_second("hotstuff", 128, 32, 500)
        yield between("hotstuff, 128 offices, 32 bytes", MOST, ours, "/ s", (0, MOST), "at most")


NARROW_UPLINK: Final = Measurement(
    "V11",
    "Throughput when the leader's line is the limit",
    "Berger et al., Exploring Scalability of BFT Blockchain Protocols through Network Simulations, 2024",
    "25 Mbit/s for all that an office sends, lines of 1 ms, the leader always has more entries; 4 to 128 offices",
    rerun,
)
