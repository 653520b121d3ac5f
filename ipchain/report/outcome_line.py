"""Summarises a run's cross-office transactions in one line: where they took effect, how soon, and the requests."""

from typing import Final

from ipchain.analysis.metrics.outcome_metrics import describe_effective_targets, measure_outcome
from ipchain.analysis.metrics.outcomes import Outcomes
from ipchain.scenario.sections.metric_words import OUTCOME_VERBS
from ipchain.sentences.clauses import join_clauses
from ipchain.sentences.sentence import Count, Section, Sentence

say: Final = Section("measures")


def describe_outcomes(outcomes: Outcomes) -> Sentence:
    """Give the effective targets of each verb, the longest time to effect if it is a day or more, and the requests."""
    request_count, _ = measure_outcome(outcomes, "holder_requests", "total")
    if request_count is None:
        return say("no-transaction")
    if outcomes.is_all_refused(None):
        return join_clauses([say("rightly-refused"), say("requests", count=Count(int(request_count)))])

    targets_by_verb = {verb: outcomes.list_targets(verb, None) for verb in OUTCOME_VERBS}
    shares = tuple(
        say(f"effective-{verb}", targets=describe_effective_targets(targets))
        for verb, targets in targets_by_verb.items()
        if targets
    )
    clauses = [say("effective", shares=shares)]

    longest_days, _ = measure_outcome(outcomes, "days_to_effect", "max")
    if longest_days:
        clauses.append(say("slowest", count=Count(int(longest_days))))
    clauses.append(say("requests", count=Count(int(request_count))))
    return join_clauses(clauses)
