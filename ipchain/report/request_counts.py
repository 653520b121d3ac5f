"""Presents how many requests were committed, refused, lost or still pending: as a clause, and as table columns."""

from typing import Final

from ipchain.analysis.metrics.request_counts import RequestCounts
from ipchain.report.tables import Column
from ipchain.sentences.sentence import Count, Section, Sentence

_say: Final = Section("measures")

REQUEST_COLUMNS: Final = (
    Column("requests_offered", "whole", "requests for a ledger entry: the sum of the next four columns"),
    Column("requests_committed", "whole", "executed with effect by their own office"),
    Column("requests_refused", "whole", "decided without effect"),
    Column("requests_pending", "whole", "not decided at their own office when the run ended"),
    Column("requests_lost", "whole", "committed, and then rolled back or dropped by a refounding"),
)

LOWER_BOUNDS_COLUMN: Final = Column(
    "lower_bounds", "text", "the metric columns that unfinished waits could still raise"
)


def list_request_values(counts: RequestCounts | None) -> tuple[int | None, ...]:
    """List the values of `REQUEST_COLUMNS`. A stored run may lack them."""
    if counts is None:
        return (None,) * len(REQUEST_COLUMNS)
    return counts.offered, counts.committed, counts.refused, counts.pending, counts.lost


def describe_request_counts(counts: RequestCounts) -> Sentence:
    """Say how the requests ended, as in `589 of 590 committed, 1 refused`."""
    if not counts.offered:
        return _say("no-requests")
    clause = _say("requests-committed", count=Count(counts.committed), offered=Count(counts.offered))
    for outcome, count in count_uncommitted_requests(counts).items():
        clause = _say(f"requests-{outcome}", before=clause, count=count)
    return clause


def count_uncommitted_requests(counts: RequestCounts) -> dict[str, Count]:
    """Count the requests that were refused, lost or are pending. An outcome that no request had is left out."""
    by_outcome = {"refused": counts.refused, "lost": counts.lost, "pending": counts.pending}
    return {outcome: Count(count) for outcome, count in by_outcome.items() if count}
