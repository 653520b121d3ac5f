"""Counts the requests that were still pending when a run ended.

A latency omits such a request, or counts only its wait so far (see `ipchain.metrics.requests`). A variant that stalls
can therefore have the lowest latency: survivorship bias. A comparison shows these counts beside its latencies.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from typing import Final

from ipchain.experiment.runner import Result
from ipchain.metrics.requests import EFFECTIVE_OUTCOMES, RequestTimeline, RequestTracker
from ipchain.scenario.sections.comparison import Compared


def _awaits_commit(request: RequestTimeline) -> bool:
    return request.decided_at is None


def _awaits_commit_everywhere(request: RequestTimeline) -> bool:
    is_refused = bool(request.outcome) and request.outcome not in EFFECTIVE_OUTCOMES
    return request.last_executed_at is None and not is_refused


def _awaits_reply(request: RequestTimeline) -> bool:
    return request.replied_at is None and not request.is_step


_IS_PENDING_BY_LATENCY: Final[Mapping[str, Callable[[RequestTimeline], bool]]] = {
    "time_to_final": _awaits_commit,
    "time_to_everywhere": _awaits_commit_everywhere,
    "time_to_reply": _awaits_reply,
}


def format_pending_key(metric: str, except_hit_by: str = "") -> str:
    """Format the key of a latency's count. All statistics of a latency share one count."""
    return f"{metric} except_hit_by {except_hit_by}" if except_hit_by else metric


def count_pending_requests(result: Result, compared: Iterable[Compared]) -> dict[str, int]:
    """Count the pending requests that each latency covers, over all ledgers. A latency without any is omitted."""
    latencies = {(metric, "") for metric in _IS_PENDING_BY_LATENCY}
    latencies |= {(entry.metric, entry.except_hit_by) for entry in compared if entry.metric in _IS_PENDING_BY_LATENCY}

    counts: Counter[str] = Counter()
    for ledger in result.parts.values() or (result,):
        for metric, except_hit_by in latencies:
            counts[format_pending_key(metric, except_hit_by)] += _count_on_ledger(ledger, metric, except_hit_by)
    return {key: count for key, count in sorted(counts.items()) if count}


def _count_on_ledger(ledger: Result, metric: str, except_hit_by: str) -> int:
    if metric == "time_to_reply" and ledger.scenario.clients is None:
        return 0

    requests = ledger.folds.get_filled(RequestTracker, ledger.trace.compact)
    excluded_offices = requests.fault_targets.get(except_hit_by, ())
    return sum(
        ledger.scenario.warm_up_us <= request.due_at <= ledger.ended_at_us and request.office not in excluded_offices
        for request in filter(_IS_PENDING_BY_LATENCY[metric], requests)
    )
