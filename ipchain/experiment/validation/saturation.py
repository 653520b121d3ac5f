"""V10: throughput of an overloaded Tendermint network (CometBFT's quality reports).

The reports give the transactions that 200 nodes processed in 89 s, by offered rate: linear at first, then constant. The
knee depends on the machines, so the proposer's uplink is set to match it. The measurement tests the shape on both
sides.

Not here: latencies, and concurrent clients, which reduced the measured throughput again.
"""

from collections.abc import Iterator
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.experiment.validation.rows import Extent, Measurement, Row, between, near
from ipchain.experiment.validation.running import Running, usual
from ipchain.experiment.validation.seats import Lines
from ipchain.names import MILLISECOND, SECOND

PUBLISHED: Final = {200: 17_800, 400: 31_200, 800: 51_146, 1_600: 50_889}
"""Transactions processed, by how many came each second from one client."""

WINDOW_S: Final = 89
MEMBERS: Final = 8
FULL: Final = 575
"""The measured capacity in transactions of 1,024 bytes per second: the published 51,146 in 89 s."""

_ENTRY_BYTES: Final = 1_024
_LINES: Final = Lines(50 * MILLISECOND, 10 * MILLISECOND, uplink_bps=FULL * (_ENTRY_BYTES + 70) * 8 * (MEMBERS - 1))


def processed(rate: int) -> int:
    """How many entries the first office has after the window, when so many come each second."""
    # The proposer must be able to send a full block before the timeout.
    settings = usual("tendermint", block_interval_us=1 * SECOND, block_size=1_000)
    running = Running(settings, MEMBERS, _LINES, entry_bytes=_ENTRY_BYTES)
    for second in range(WINDOW_S):
        running.file_many(second * SECOND, range(second * rate + 1, (second + 1) * rate + 1))
    running.run(WINDOW_S * SECOND)
    first = running.places[0]
    return sum(len(one.entries) for one in running.decisions if one.place == first)


def rerun(extent: Extent) -> Iterator[Row]:
    """Every rate. The one of 800 says how wide the line is, and so tests nothing; the others do."""
    for rate, published in PUBLISHED.items() if "tendermint" in MODELS else ():
        came = rate * WINDOW_S
        if extent == "quick" and rate != min(PUBLISHED):
            continue
        ours, what = processed(rate), f"{rate:,} a second"
        if published < came < FULL * WINDOW_S:
            # The measured network lost some of what came just below its limit.
            yield between(what, published, ours, "", (0.9 * published, came), f"-10 %, up to {came:,}")
        else:
            yield near(what, published, ours, "", 10)


SATURATION: Final = Measurement(
    "V10",
    "Tendermint: throughput under overload",
    "CometBFT v1 quality report, saturation of 200 nodes with one client",
    "transactions of 1,024 bytes, processed in 89 s; 8 offices whose lines are full at 575 a second",
    rerun,
)
