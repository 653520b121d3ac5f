"""Completes a comparison of constitutions: the voting power at the end, and no more seeds than can differ."""

from collections.abc import Sequence
from dataclasses import replace

from msgspec import structs

from ipchain.scenario.completing.fixed_ballots import follows_from_fixed_ballots
from ipchain.scenario.completing.questions import list_questions
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.comparison import FEW_SEEDS, Compared
from ipchain.scenario.sections.metric_words import ALL_METRICS, AMENDED_POWER
from ipchain.scenario.sections.steps import Propose, Refound, Withdraw


def complete_voting_comparison(scenario: Scenario, cells: Sequence[Scenario], *, has_seeds: bool) -> Scenario:
    """Add the power at the end if a step can change the constitution, and choose the default seeds."""
    plan = scenario.compare
    if plan is None:
        return scenario

    if any(isinstance(step.act, Propose | Withdraw | Refound) for cell in cells for step in cell.steps):
        asked = [
            Compared(
                question.name, question.stat or ALL_METRICS[question.name].default_stat, at_office=question.at_office
            )
            for question in list_questions(scenario)
            if question.kind == "metric" and question.name in AMENDED_POWER
        ]
        metrics = []
        for metric in (*plan.figures, *asked):
            metrics.append(metric)
            if metric.metric in AMENDED_POWER:
                metrics.append(structs.replace(metric, metric=AMENDED_POWER[metric.metric]))
        plan = structs.replace(plan, figures=tuple(dict.fromkeys(metrics)))

    if not has_seeds and follows_from_fixed_ballots(scenario, cells):
        plan = structs.replace(plan, seeds=FEW_SEEDS)
    return replace(scenario, compare=plan)
