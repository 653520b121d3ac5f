"""The account of a run's requests: offered = committed + refused + lost + pending.

Every output takes its counts from here. They cover the whole run, including a warm-up, and the same requests as the
latencies: steps, load and ballots, but no reads.
"""

from collections import Counter
from collections.abc import Collection, Iterable
from typing import Annotated

from msgspec import Meta, Struct
from msgspec.structs import astuple

from ipchain.analysis.metrics.requests import RequestTracker
from ipchain.foundation.structs import replaceable


@replaceable
class RequestCounts(Struct, frozen=True):
    """What became of the requests of a run. `offered` is the sum of the others."""

    offered: Annotated[int, Meta(description="requests for a ledger entry that were due")] = 0
    """The requests for a ledger entry that were due."""
    committed: Annotated[int, Meta(description="executed with effect by their own office")] = 0
    """Those that their own office executed with effect."""
    refused: Annotated[int, Meta(description="decided without effect")] = 0
    """Those that were decided without effect."""
    pending: Annotated[int, Meta(description="not decided at their own office when the run ended")] = 0
    """Those that their own office had not decided when the run ended."""
    lost: Annotated[int, Meta(description="committed, and then rolled back or dropped by a refounding")] = 0
    """Those that were committed, and then rolled back or dropped by a refounding."""


def count_requests(requests: RequestTracker, lost_entries: Collection[str] = ()) -> RequestCounts:
    """Count the requests of one ledger. `lost_entries` are the digests of the entries that it no longer has."""
    counts: Counter[str] = Counter()
    for request in requests:
        is_lost = request.fate == "committed" and request.entry in lost_entries
        counts["lost" if is_lost else request.fate] += 1
    return RequestCounts(offered=counts.total(), **counts)


def sum_request_counts(counts: Iterable[RequestCounts]) -> RequestCounts:
    """Add up the counts of several ledgers or runs."""
    return RequestCounts(*map(sum, zip(*map(astuple, counts), strict=True)))
