"""V10: throughput of an overloaded Tendermint network (CometBFT's quality reports).

The reports give the transactions that 200 nodes processed in 89 s, by offered rate: linear at first, then constant. The
knee depends on the machines, so the proposer's uplink is set to match it. The measurement tests the shape of the curve
on both sides of the knee.

Not measured: latencies, and concurrent clients, which reduced the published throughput further.
"""

from collections.abc import Iterator
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.foundation.names import MILLISECOND, SECOND
from ipchain.tools.validation.rows import (
    Extent,
    PublishedMeasurement,
    ValidationRow,
    compare_between,
    compare_near,
)
from ipchain.tools.validation.running import Running, usual
from ipchain.tools.validation.seats import Lines

PUBLISHED: Final = {200: 17_800, 400: 31_200, 800: 51_146, 1_600: 50_889}
"""Transactions processed, by the rate per second at which one client offered them."""

WINDOW_S: Final = 89
MEMBERS: Final = 8
CAPACITY_PER_SECOND: Final = 575
"""The measured capacity in transactions of 1,024 bytes per second: the published 51,146 in 89 s."""

_ENTRY_BYTES: Final = 1_024
_LINKS: Final = Lines(
    50 * MILLISECOND, 10 * MILLISECOND, uplink_bps=CAPACITY_PER_SECOND * (_ENTRY_BYTES + 70) * 8 * (MEMBERS - 1)
)


def count_processed(rate: int) -> int:
    """Count the entries that the first office has committed after the window, at an offered `rate` per second."""
    # The proposer must be able to send a full block before the timeout.
    settings = usual("tendermint", block_interval_us=1 * SECOND, block_size=1_000)
    cluster = Running(settings, MEMBERS, _LINKS, entry_bytes=_ENTRY_BYTES)
    for second in range(WINDOW_S):
        cluster.file_many(second * SECOND, range(second * rate + 1, (second + 1) * rate + 1))
    cluster.run(WINDOW_S * SECOND)

    first_office = cluster.places[0]
    return sum(len(block.entries) for block in cluster.decisions if block.place == first_office)


def rerun(extent: Extent) -> Iterator[ValidationRow]:
    """Compare the throughput at every rate. The rate of 800 calibrates the uplink, so only the others are a test."""
    if "tendermint" not in MODELS:
        return

    for rate, published in PUBLISHED.items():
        if extent == "quick" and rate != min(PUBLISHED):
            continue
        offered = rate * WINDOW_S
        measured = count_processed(rate)
        label = f"{rate:,} a second"
        if published < offered < CAPACITY_PER_SECOND * WINDOW_S:
            # The published network lost some transactions just below its capacity.
            yield compare_between(
                label, published, measured, "", (0.9 * published, offered), f"-10 %, up to {offered:,}"
            )
        else:
            yield compare_near(label, published, measured, "", 10)


SATURATION: Final = PublishedMeasurement(
    "V10",
    "Tendermint: throughput under overload",
    "CometBFT v1 quality report, saturation of 200 nodes with one client",
    "transactions of 1,024 bytes, processed in 89 s; 8 offices whose links saturate at 575 a second",
    rerun,
)
