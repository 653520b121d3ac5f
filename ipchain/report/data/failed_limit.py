"""Describes a failed `limit` for the headline of a run's page: the value against its bound, and what delayed it.

A `limit` is an expectation that bounds a metric, such as a 95th percentile of commit latency below 10 s.
"""

from collections import Counter, deque
from collections.abc import Sequence
from typing import Final

from msgspec import Struct

from ipchain.analysis.checkers.guarantees import build_window
from ipchain.analysis.checkers.verdict import Finding, Verdict
from ipchain.analysis.metrics.metric import Sample
from ipchain.report.check_values import find_slow_requests
from ipchain.report.data.localized import localize_sentence
from ipchain.scenario.completing.change_names import name_fault
from ipchain.scenario.completing.requirements import describe_limited_metric, format_bound
from ipchain.scenario.sections.expectations import Expectation, Limit
from ipchain.sentences.clauses import as_sentence
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Count, Section, Sentence
from ipchain.simulator.facts.records import FaultSpan
from ipchain.simulator.facts.run_facts import RunFacts

say: Final = Section("failed-limit")

_MAX_NAMED_FAULTS: Final = 3


class FailedLimit(Struct, frozen=True):
    """A failed limit in words. `explanation` is None if the headline says all that was observed."""

    headline: LocalizedText
    explanation: LocalizedText | None


def describe_failed_limit(run: RunFacts, expectation: Expectation, verdict: Verdict) -> FailedLimit | None:
    """Describe a limit that failed over the whole run. Return None for any other check: its requirement says more."""
    if verdict.finding is not Finding.DOES_NOT_HOLD:
        return None
    limit = expectation.check
    if not isinstance(limit, Limit) or expectation.ledger or not build_window(expectation).is_always:
        return None
    observed = verdict.observed
    if not isinstance(observed, Sentence) or not {"value", "bound"} <= observed.arguments.keys():
        return None

    # A verdict has no field for the measured value or for how it is qualified, only the checker's sentence.
    is_lower_bound = observed.key == "limit.lower-bound"
    is_unqualified = observed.key == "observed:limit"

    facts = {"value": observed.arguments["value"], "bound": observed.arguments["bound"]}
    key = "was-at-least" if is_lower_bound else "was"
    headline = run.names.build_localized_text(
        lambda names: say(key, metric=describe_limited_metric(limit, names), **facts).text(names.language)
    )

    if slow_requests := _describe_slow_requests(run, limit):
        return FailedLimit(headline, as_sentence(slow_requests))
    if is_unqualified:
        return FailedLimit(headline, None)
    return FailedLimit(headline, localize_sentence(say("observed", observed=observed)))


def _describe_slow_requests(run: RunFacts, limit: Limit) -> Sentence | None:
    """Count the requests over a bound on the latency of all requests, and the faults during which they waited."""
    slow_samples, total = find_slow_requests(run, limit)
    if not slow_samples or limit.high is None:
        return None

    clause = say("slow", count=Count(len(slow_samples)), total=Count(total), bound=format_bound(limit.high, "time"))
    counts = _count_by_fault(run, slow_samples).most_common(_MAX_NAMED_FAULTS)
    if not counts:
        return clause
    faults = tuple(say("during", count=Count(count), fault=fault) for fault, count in counts)
    return say("slow-during", slow=clause, faults=faults)


def _count_by_fault(run: RunFacts, samples: Sequence[Sample]) -> Counter[Sentence]:
    """Count the waits by fault. A wait counts for the fault that overlaps it longest, or not at all if none does."""
    spans = sorted(run.faults.spans, key=lambda span: span.from_us)
    names = {span.fault.id: name_fault(span.fault, run.names) for span in spans}
    counts = Counter[Sentence]()
    upcoming_spans = deque(spans)
    begun_spans: list[FaultSpan] = []
    for sample in sorted(samples, key=lambda sample: sample.since):
        while upcoming_spans and upcoming_spans[0].from_us < sample.until:
            begun_spans.append(upcoming_spans.popleft())
        begun_spans = [span for span in begun_spans if span.until_us > sample.since]
        overlaps = {span.fault.id: _measure_overlap(span, sample) for span in begun_spans}
        fault_id = max(overlaps, key=overlaps.__getitem__, default=None)
        if fault_id is not None and overlaps[fault_id] > 0:
            counts[names[fault_id]] += 1
    return counts


def _measure_overlap(span: FaultSpan, sample: Sample) -> int:
    return min(span.until_us, sample.until) - max(span.from_us, sample.since)
