"""Anti-entropy: an office that missed decisions fetches them from a peer, page by page.

Every office broadcasts its status periodically, also in an idle network. An office that sees that it is behind asks one
peer for the decisions from a given height.
Source: A. Demers and others, "Epidemic Algorithms for Replicated Database Maintenance", PODC 1987.

Not here: the content of a STATUS and the choice of the peer; each protocol defines them. `fetch_window` decides how
many pages are requested at once.
"""

from collections.abc import Iterator
from typing import Final

from ipchain.consensus.core import History, Proof, SetTimer
from ipchain.foundation.names import Height, Micros
from ipchain.foundation.random_streams import RandomStream
from ipchain.ledger.block import Batch

STATUS: Final = "status"
"""Name of the timer for the periodic status message."""

PAGE: Final = 32
"""The maximum number of decisions in one response. It is part of the wire protocol: earlier releases refuse more."""


def next_status(interval_us: Micros, stream: RandomStream) -> SetTimer:
    """Set the status timer to 75 to 125 % of the interval, so that offices do not all send at once."""
    return SetTimer(STATUS, interval_us - interval_us // 4 + stream.below(interval_us // 2 + 1))


def page(history: History, first: Height, max_decisions: int = PAGE) -> Iterator[tuple[Height, Batch, Proof | None]]:
    """Yield one page of decisions from height `first`; nothing if the ledger is shorter."""
    for height in range(max(1, first), min(history.height, first + max_decisions - 1) + 1):
        yield height, *history.decision(height)
