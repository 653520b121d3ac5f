"""Summarises where the filings abroad, assignments and licences of a run took legal effect.

`summary.json` has one `TransactionEffects` for each of these kinds of step ("verbs"). The summary's lines, the tiles
and the terminal word it alike, as in `assignment effective in EM, not GB`; only the tiles have names for the codes.
A "target" is an office at which a transaction is meant to take effect.
"""

from collections.abc import Iterator, Sequence
from itertools import chain
from typing import Annotated, Final, NamedTuple

from msgspec import Meta, Struct

from ipchain.analysis.metrics.outcome_metrics import list_target_offices, measure_outcome
from ipchain.analysis.metrics.outcomes import Transaction
from ipchain.report.answers.figures import get_outcomes
from ipchain.scenario.completing.run_names import RunNames
from ipchain.scenario.sections.metric_words import OUTCOME_VERBS
from ipchain.scenario.sections.steps import Extend
from ipchain.sentences.clauses import answer_clause, make_literal_clause
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Count, Section, Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_say: Final = Section("run-measures")

_MAX_NAMED_OFFICES: Final = 6

_KEY_BY_RESULTS: Final = {
    ("effective",): "effective-in",
    ("ineffective",): "not-in",
    ("unknown",): "unknown-in",
    ("effective", "ineffective"): "only-some-in",
    ("effective", "ineffective", "unknown"): "only-some-known-in",
    ("effective", "unknown"): "some-effective-in",
    ("ineffective", "unknown"): "some-not-in",
}
"""The clause for the offices at which the transactions had these results, in the order of the clauses."""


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


class EffectClause(NamedTuple):
    """A clause such as `effective in EM`. Every clause but that on full effect reports a shortfall."""

    text: Sentence
    is_shortfall: bool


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
    """Name the assignment or licence, where the bare word "assignment" or "licence" would be ambiguous.

    That is so if `transactions` consist of one step, and the scenario has another step with the same verb. A further
    request to record the same contract does not count as another step. A validation is named too,
    because it is no filing. Otherwise return None.
    """
    act_ids = [act_id for transaction in transactions for act_id in transaction.act_ids]
    step = run.steps.get(act_ids[0]) if len(act_ids) == 1 else None
    if step and isinstance(step.act, Extend) and run.names.is_validation(step.act):
        return _say("validation").localize()
    if step is None or step.verb not in ("assign", "license"):
        return None
    has_similar_step = any(
        other.verb == step.verb and other is not step and not run.law.is_further_request(other.id)
        for other in run.steps.values()
    )
    return run.names.act(step).localize() if has_similar_step else None


def name_transactions(effects: TransactionEffects) -> tuple[Sentence, Sentence]:
    """Name the transactions twice: on their own (`3 licences`), and to open a list of effects (`3 licences: `)."""
    number = "one" if effects.transactions == 1 else "several"
    subject = _say(f"{effects.verb}-{number}", count=Count(effects.transactions))
    if effects.act:
        subject = make_literal_clause(effects.act)
    return subject, _say(f"opening-{number}", subject=subject)


def describe_effects(effects: TransactionEffects, names: RunNames | None = None) -> list[EffectClause]:
    """Say where the transactions are effective, in a clause for each group of offices: `effective in EM`, `not GB`.

    With `names`, a territory replaces each code: `effective in the EU`.
    """
    offices_by_results = _group_offices(effects)
    clauses: list[EffectClause] = []
    for results, key in _KEY_BY_RESULTS.items():
        if offices := offices_by_results.get(results):
            is_negated = key == "not-in"
            places = _name_offices(offices, names, is_negated=is_negated)
            text = _say("not" if is_negated and clauses else key, offices=places)  # "effective in" is said only once
            clauses.append(EffectClause(text, is_shortfall=key != "effective-in"))
    if effects.undelivered:
        clauses.append(EffectClause(_say("undelivered", count=Count(effects.undelivered)), is_shortfall=True))
    return clauses


def _group_offices(effects: TransactionEffects) -> dict[tuple[str, ...], list[str]]:
    """Group the offices by the results that the transactions had there. Each office is in one group."""
    offices_by_result = {
        "effective": effects.effective_in,
        "ineffective": effects.ineffective_in,
        "unknown": effects.unknown_in,
    }
    groups: dict[tuple[str, ...], list[str]] = {}
    for office in dict.fromkeys(chain.from_iterable(offices_by_result.values())):
        results = tuple(result for result, offices in offices_by_result.items() if office in offices)
        groups.setdefault(results, []).append(office)
    return groups


def _name_offices(offices: Sequence[str], names: RunNames | None, *, is_negated: bool) -> Sentence:
    if len(offices) > _MAX_NAMED_OFFICES:
        return _say("jurisdictions", count=len(offices))
    *others, last = (
        answer_clause("territories", offices=names.office(code)) if names else make_literal_clause(code)
        for code in offices
    )
    if not others:
        return last
    return _say("any-office" if is_negated else "all-offices", offices=tuple(others), last=last)
