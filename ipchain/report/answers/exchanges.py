"""Gives the basis of two interoperability metrics, which the percentage alone does not show.

For a pass rate, that is the number of exchanges between offices and the weakest layer. For the round-trip loss, it is
the number of fields that do not survive a conversion into another format and back.
"""

from collections.abc import Iterator
from typing import Final

from ipchain.analysis.metrics.interop_metrics import PASS_RATE_METRICS, find_basis_counts
from ipchain.analysis.metrics.interoperability import Interoperability
from ipchain.interop.layers import compute_interoperability_score
from ipchain.interop.round_trip import sum_round_trips
from ipchain.report.answers.figures import read_metric
from ipchain.scenario.sections.expectations import Expectation, Limit
from ipchain.sentences.clauses import question_clause
from ipchain.sentences.sentence import Count, Section, Sentence
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.named_metrics import measure_interoperability

_LAYER_NAMES: Final = Section("interop")


def describe_basis(run: RunFacts, limit: Expectation) -> Iterator[Sentence]:
    """Describe the basis of a pass rate or of the round-trip loss. Yield nothing for any other metric."""
    check = limit.check
    assert isinstance(check, Limit), check
    if check.metric not in {"round_trip_loss", *PASS_RATE_METRICS}:
        return

    measures = measure_interoperability(_find_worst_ledger(run, limit, check).result)
    if check.metric == "round_trip_loss":
        yield _describe_loss(measures, check)
    else:
        yield from _describe_pass_rate(measures, check)


def _find_worst_ledger(run: RunFacts, limit: Expectation, check: Limit) -> RunFacts:
    """Find the ledger whose value the run reports; the run itself if it has only one."""
    for name, ledger in run.ledgers.items():
        is_selected = limit.ledger in {"", name} and check.at_office in {None, *ledger.profiles}
        if is_selected and read_metric(ledger, limit).value == read_metric(run, limit).value:
            return ledger
    return run


def _describe_loss(measures: Interoperability, check: Limit) -> Sentence:
    trip = sum_round_trips(trip for home, trip in measures.losses_by_home.items() if check.at_office in {None, home})
    return question_clause(
        "hypothetical-loss",
        lost=Count(trip.lost_count),
        unknown=Count(trip.unknown_count),
        count=Count(trip.field_count),
    )


def _describe_pass_rate(measures: Interoperability, check: Limit) -> Iterator[Sentence]:
    rates = measures.layers.by_office[check.at_office] if check.at_office else measures.layers.rates
    score = compute_interoperability_score(rates)
    layer = PASS_RATE_METRICS[check.metric]
    if layer is None and score.weakest_layer is not None and score.lowest_rate != 1:
        yield question_clause("weakest-layer", layer=_LAYER_NAMES(score.weakest_layer.value))

    counts = find_basis_counts(measures, check.metric, check.at_office)
    if counts.is_domestic:
        yield question_clause("only-domestic")
    else:
        yield question_clause("exchanges", count=Count(counts.reached))
