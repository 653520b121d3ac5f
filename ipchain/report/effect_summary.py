"""The entries in `summary.json` on where the cross-office filings, assignments and licences took effect."""

from collections.abc import Iterator, Sequence
from typing import Annotated

from msgspec import Meta, Struct

from ipchain.analysis.metrics.outcome_metrics import list_target_offices, measure_outcome
from ipchain.analysis.metrics.outcomes import Transaction
from ipchain.report.answers.figures import get_outcomes
from ipchain.scenario.sections.metric_words import OUTCOME_VERBS
from ipchain.sentences.localized import LocalizedText
from ipchain.simulator.facts.run_facts import RunFacts


class TransactionEffects(Struct, frozen=True, kw_only=True):
    """The cross-office transactions with one verb, except those that were rightly refused. Offices are ST.3 codes."""

    verb: str
    transactions: int
    act: Annotated[LocalizedText | None, Meta(description="names the only one, if other steps have the same verb")]
    effective_in: Annotated[tuple[str, ...], Meta(description="where at least one is effective")]
    ineffective_in: Annotated[tuple[str, ...], Meta(description="where at least one is not")]
    unknown_in: Annotated[tuple[str, ...], Meta(description="where the effect of at least one is not known")]
    max_days: Annotated[int | None, Meta(description="the longest time to effect")]


def summarise_effects(run: RunFacts) -> Iterator[TransactionEffects]:
    """Yield an entry for each verb that has a transaction with a target."""
    outcomes = get_outcomes(run.result)
    for verb in OUTCOME_VERBS:
        targets = outcomes.list_targets(verb, None)
        if not targets:
            continue
        transactions = [
            transaction for transaction in outcomes.transactions if transaction.verb == verb and transaction.targets
        ]
        offices_by_result = {
            result: tuple(list_target_offices(target for target in targets if target.result == result))
            for result in ("effective", "ineffective", "unknown")
        }
        max_days, _ = measure_outcome(outcomes, "days_to_effect", "max", verb=verb)
        yield TransactionEffects(
            verb=verb,
            transactions=len(transactions),
            act=_name_ambiguous_act(run, transactions),
            effective_in=offices_by_result["effective"],
            ineffective_in=offices_by_result["ineffective"],
            unknown_in=offices_by_result["unknown"],
            max_days=None if max_days is None else int(max_days),
        )


def _name_ambiguous_act(run: RunFacts, transactions: Sequence[Transaction]) -> LocalizedText | None:
    """Name the only assignment or licence that counts, if a reader could take it for another step."""
    act_ids = [act_id for transaction in transactions for act_id in transaction.act_ids]
    step = run.steps.get(act_ids[0]) if len(act_ids) == 1 else None
    if step is None or step.verb not in ("assign", "license"):
        return None
    has_namesake = any(
        other.verb == step.verb and other is not step and not run.law.is_further_request(other.id)
        for other in run.steps.values()
    )
    return run.names.act(step).localize() if has_namesake else None
