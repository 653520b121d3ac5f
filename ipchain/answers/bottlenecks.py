"""Names the saturated links and processors of a run, and decides whether they belong in the first lines of its answer.

The sentence states what was measured. It claims no cause, because a stall can have several.
"""

from collections.abc import Sequence
from typing import Final

from ipchain.answers.model import TopicStatement
from ipchain.checkers.verdict import Finding
from ipchain.experiment.facts.bottlenecks import Bottleneck
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.experiment.facts.stalls import list_undecided_requests
from ipchain.sentences.clauses import answer_clause, join_clauses, join_with_and, make_literal_clause, round_duration
from ipchain.sentences.sentence import Sentence

_MAX_NAMED_OTHERS: Final = 3
_TIMED_CHECK_KINDS: Final = frozenset({"limit", "eventually", "outcome"})


def describe_bottlenecks(bottlenecks: Sequence[Bottleneck]) -> Sentence:
    """Say when the first of these resources was saturated, and name the others."""
    worst, *others = bottlenecks
    clause = answer_clause(
        "saturated" if worst.periods == 1 else "saturated-repeatedly",
        resource=worst.name,
        length=round_duration(worst.saturated_us),
        since=round_duration(worst.since_us),
        until=round_duration(worst.until_us),
        count=worst.periods,
    )
    if not others:
        return clause

    names = [make_literal_clause(other.name) for other in others[:_MAX_NAMED_OTHERS]]
    unnamed_count = len(others) - len(names)
    resources = join_with_and(names)
    if unnamed_count:
        resources = answer_clause("list-and-more", items=tuple(names), count=unnamed_count)
    longest_us = round_duration(others[0].saturated_us)
    return join_clauses(
        (clause, answer_clause("saturated-too", resources=resources, count=len(others), length=longest_us))
    )


def is_about_delay(failure: TopicStatement) -> bool:
    """Return whether a failure is a stall, an overload, or late agreement after a fault."""
    return failure.topic in {"stall", "overload"} or answer_clause("broke-agreement") in failure.main_clause


def coincides_with_waiting(run: RunFacts, bottlenecks: Sequence[Bottleneck]) -> bool:
    """Return whether a resource was saturated for at least a tenth of the longest wait of an undecided request."""
    for ledger in run.ledgers.values() or (run,):
        waiting = list_undecided_requests(ledger)
        if not waiting:
            continue
        oldest = waiting[0]
        for bottleneck in bottlenecks:
            overlap_us = min(bottleneck.saturated_us, bottleneck.until_us - oldest.due_us)
            if bottleneck.ledger == ledger.scenario.ledger and 10 * overlap_us >= ledger.measure_wait(oldest):
                return True
    return False


def has_failed_timed_check(run: RunFacts) -> bool:
    """Return whether an expectation failed that a slow link or processor can make fail."""
    return any(
        verdict.kind in _TIMED_CHECK_KINDS and verdict.finding is Finding.DOES_NOT_HOLD
        for verdict in run.result.verdicts
    )
