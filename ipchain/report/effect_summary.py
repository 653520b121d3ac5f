"""Where the cross-office filings, assignments and licences took effect: the entries in `summary.json`, and words."""

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import chain
from typing import Annotated, Final

from msgspec import Meta, Struct

from ipchain.analysis.metrics.outcome_metrics import list_target_offices, measure_outcome
from ipchain.analysis.metrics.outcomes import Transaction
from ipchain.report.answers.figures import get_outcomes
from ipchain.scenario.sections.metric_words import OUTCOME_VERBS
from ipchain.sentences.clauses import make_literal_clause
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Count, Section, Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_say: Final = Section("run-measures")

_MAX_NAMED_OFFICES: Final = 6


class TransactionEffects(Struct, frozen=True, kw_only=True):
    """The cross-office transactions with one verb, except those that were rightly refused. Offices are ST.3 codes."""

    verb: str
    transactions: int
    act: Annotated[LocalizedText | None, Meta(description="names the only one, if other steps have the same verb")]
    effective_in: Annotated[tuple[str, ...], Meta(description="where at least one is effective")]
    ineffective_in: Annotated[tuple[str, ...], Meta(description="where at least one is not")]
    unknown_in: Annotated[tuple[str, ...], Meta(description="where the effect of at least one is not known")]
    max_days: Annotated[int | None, Meta(description="the longest time to effect")]
    undelivered: Annotated[int, Meta(description="generated filings that never reached an office")] = 0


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
            undelivered=sum(not target.office for target in targets),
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


def name_transactions(effects: TransactionEffects) -> tuple[Sentence, Sentence]:
    """Name the transactions: on their own (`3 licences`), and as the opening of their places (`3 licences: `)."""
    number = "one" if effects.transactions == 1 else "several"
    subject = _say(f"{effects.verb}-{number}", count=Count(effects.transactions))
    if effects.act:
        subject = make_literal_clause(effects.act)
    return subject, _say(f"opening-{number}", subject=subject)


def describe_places(effects: TransactionEffects) -> dict[str, Sentence]:
    """Say where the transactions are effective, in a clause for each result: `effective in EM`, `not GB`."""
    clauses: dict[str, Sentence] = {}
    for key, offices in _group_offices(effects).items():
        is_negated = key == "not-in"
        names = _name_offices(offices, is_negated=is_negated)
        clauses[key] = _say("not" if is_negated and clauses else key, offices=names)
    if effects.undelivered:
        clauses["undelivered"] = _say("undelivered", count=Count(effects.undelivered))
    return clauses


def _group_offices(effects: TransactionEffects) -> dict[str, list[str]]:
    """Group the offices by the key of their result. Where the results are mixed, each holds only for some."""
    offices_by_result = {
        "effective-in": effects.effective_in,
        "not-in": effects.ineffective_in,
        "unknown-in": effects.unknown_in,
    }
    result_counts = Counter(chain.from_iterable(offices_by_result.values()))
    groups = {}
    for key, offices in offices_by_result.items():
        groups[key] = [office for office in offices if result_counts[office] == 1]
    groups["only-some-in"] = [office for office in effects.effective_in if office in effects.ineffective_in]
    for key, offices in offices_by_result.items():
        described = () if key == "unknown-in" else groups["only-some-in"]
        groups[f"some-{key}"] = [office for office in offices if result_counts[office] > 1 and office not in described]
    return {key: offices for key, offices in groups.items() if offices}


def _name_offices(offices: Sequence[str], *, is_negated: bool) -> Sentence:
    if len(offices) > _MAX_NAMED_OFFICES:
        return _say("jurisdictions", count=len(offices))
    *others, last = offices
    if not others:
        return make_literal_clause(last)
    return _say("any-office" if is_negated else "all-offices", offices=tuple(others), last=last)
