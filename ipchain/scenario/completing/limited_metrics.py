"""Adds to a comparison the metrics that only its `limit` expectations name, so that its tables show them."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from msgspec import structs

from ipchain.scenario.completing.questions import list_questions
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.parsed import ParsedMapping
from ipchain.scenario.sections.comparison import Compared
from ipchain.scenario.sections.expectations import Limit
from ipchain.scenario.sections.metric_grammar import is_message_kind
from ipchain.scenario.sections.metric_words import ALL_METRICS


def add_limited_metrics(scenario: Scenario, cells: Sequence[Scenario], top: ParsedMapping) -> Scenario:
    """Also compare the metrics that the cells limit. A listed or asked metric keeps the chosen statistic."""
    plan = scenario.compare
    compare = top.get_mapping("compare")
    if plan is None or compare is None or plan.needs:
        return scenario

    chosen_metrics = {question.name for question in list_questions(scenario) if question.kind == "metric"}
    if "metrics" in compare.fields:
        chosen_metrics.update(compared.metric for compared in plan.figures)
    additions = [compared for compared in _list_limited_metrics(cells) if compared.metric not in chosen_metrics]
    figures = tuple(dict.fromkeys((*plan.figures, *additions)))
    return replace(scenario, compare=structs.replace(plan, figures=figures))


def _list_limited_metrics(cells: Sequence[Scenario]) -> Iterator[Compared]:
    """Yield the statistic of each limit with its filters, over the whole run."""
    limits = (expectation.check for cell in cells for expectation in cell.expect)
    for limit in limits:
        if not isinstance(limit, Limit) or limit.metric not in ALL_METRICS:
            continue
        metric = ALL_METRICS[limit.metric]
        stat = limit.stat if limit.stat in metric.accepted_stats or is_message_kind(limit.stat) else metric.default_stat
        yield Compared(limit.metric, stat, limit.except_hit_by, limit.of or "", limit.at_office or "")
