"""Presents a run's main measures as tiles: a value with a label, for the HTML report and the workbench."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Annotated, Final

from msgspec import Meta, Struct

from ipchain.analysis.checkers.verdict import Finding
from ipchain.analysis.metrics.targets import UNKNOWN_DESTINATION
from ipchain.report.effect_summary import TransactionEffects, summarise_effects
from ipchain.report.measures import (
    Headline,
    Topic,
    word_consensus,
    word_copies,
    word_effects,
    word_governance,
    word_links,
    word_missing_effects,
)
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.expectations import Limit
from ipchain.scenario.sections.metric_words import OUTCOME_VERBS
from ipchain.sentences.localized import LocalizedText
from ipchain.simulator.facts.run_facts import RunFacts

EFFECT_KEYS: Final = {verb: f"effect_{verb}" for verb in OUTCOME_VERBS}
"""The key of the tile that says where the transactions with a verb are effective."""

_CONSENSUS_ORDER: Final = ("time_to_final", "downtime", "leader_changes", "requests", "committed_load", "warm_up")
_GOVERNANCE_ORDER: Final = ("motions", "rule", "blockers")


class MeasureTile(Struct, frozen=True, kw_only=True):
    """One measure of a run. `ledger` and `key` identify it, also between runs."""

    topic: Topic
    key: Annotated[str, Meta(description="the id of the metric, if it is one")]
    ledger: Annotated[str, Meta(description="empty with one ledger, and for a measure of the whole run")]
    value: LocalizedText
    label: LocalizedText
    has_value: Annotated[bool, Meta(description="false if 'value' says that there was nothing to measure")]
    failed_limit: Annotated[str, Meta(description="the id of the first failed limit on this metric; else empty")]


def build_measure_tiles(run: RunFacts) -> tuple[MeasureTile, ...]:
    """Build the tiles of a run, by topic and then by ledger."""
    ledgers = run.ledgers or {"": run}
    tiles: list[MeasureTile] = []
    for name, ledger in ledgers.items():
        tiles += _build_tiles(ledger, "consensus", name, word_consensus(ledger), _CONSENSUS_ORDER)

    if effects := tuple(summarise_effects(run)):
        tiles += build_effect_tiles(effects, run.scenario, _list_failed_ids(run))
    else:
        headline = word_missing_effects(run)
        key = "refused_transactions" if headline.has_value else "effective_share"
        tiles.append(_build_tile("interoperability", key, "", headline, failed_limit=""))
    if run.ledgers:
        tiles += _build_tiles(run, "interoperability", "", word_links(run))
    for name, ledger in ledgers.items():
        tiles += _build_tiles(ledger, "interoperability", name, word_copies(ledger))

    for name, ledger in ledgers.items():
        tiles += _build_tiles(ledger, "governance", name, word_governance(ledger), _GOVERNANCE_ORDER)
    return tuple(tiles)


def build_effect_tiles(
    all_effects: Iterable[TransactionEffects], scenario: Scenario, failed_ids: Sequence[str]
) -> Iterator[MeasureTile]:
    """Build a tile for each verb. `failed_ids` are the checks that failed."""
    limits = _find_failed_limits(scenario, failed_ids)
    for effects in all_effects:
        headline = word_effects(effects)
        if scenario.ledger:
            headline = headline.qualify("on-all-ledgers")
        limit_id = next((name for name, limit in limits.items() if _shows_shortfall(effects, limit)), "")
        yield _build_tile("interoperability", EFFECT_KEYS[effects.verb], "", headline, limit_id)


def _shows_shortfall(effects: TransactionEffects, limit: Limit) -> bool:
    """Return whether these transactions count against a limit. One on all verbs spares those without a shortfall."""
    nowhere = (UNKNOWN_DESTINATION,) if effects.undelivered else ()
    offices_by_metric = {
        "effective_share": (*effects.ineffective_in, *effects.unknown_in, *nowhere),
        "unknown_effect_share": effects.unknown_in,
        "days_to_effect": effects.effective_in if effects.max_days else (),
    }
    offices = offices_by_metric.get(limit.metric, ())
    return limit.of in (None, effects.verb) and any(limit.at_office in (None, office) for office in offices)


def _build_tiles(
    run: RunFacts, topic: Topic, ledger: str, headlines: Mapping[str, Headline], order: Sequence[str] = ()
) -> Iterator[MeasureTile]:
    limits = _find_failed_limits(run.scenario, _list_failed_ids(run))
    for key in sorted(headlines, key=order.index) if order else headlines:
        limit_id = next((name for name, limit in limits.items() if limit.metric == key), "")
        yield _build_tile(topic, key, ledger, headlines[key], limit_id)


def _build_tile(topic: Topic, key: str, ledger: str, headline: Headline, failed_limit: str) -> MeasureTile:
    return MeasureTile(
        topic=topic,
        key=key,
        ledger=ledger,
        value=headline.value.localize(),
        label=headline.label.localize(),
        has_value=headline.has_value,
        failed_limit=failed_limit,
    )


def _list_failed_ids(run: RunFacts) -> list[str]:
    return [verdict.id for verdict in run.result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD]


def _find_failed_limits(scenario: Scenario, failed_ids: Sequence[str]) -> dict[str, Limit]:
    return {
        expectation.id: expectation.check
        for expectation in scenario.expect
        if isinstance(expectation.check, Limit) and expectation.id in failed_ids
    }
