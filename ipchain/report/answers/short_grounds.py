"""States in a few words why an answer holds at one office, with a citation and caveats, for a row of a table.

A caveat says that the law behind the row is assumed, inferred, unverified, or outside the simulator's scope.
"""

from collections.abc import Sequence
from functools import reduce
from typing import Final, NamedTuple

from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import EffectShown
from ipchain.report.answers import effects
from ipchain.report.answers.effect_sources import cite_effect, find_treaty_article
from ipchain.report.answers.grounds import add_unverified_rules, cite_sources, describe_dates, state_rule
from ipchain.report.answers.missing_law import name_point_of_law
from ipchain.report.answers.model import Caveat
from ipchain.report.answers.scope import describe_limit
from ipchain.report.answers.tags import Tag, get_tags
from ipchain.report.answers.unverified import effect_is_unverified
from ipchain.rights.legal_effects.legal_effect import is_effective_though_unrecordable
from ipchain.rights.legal_effects.scope import SCOPE_REASONS, ScopeLimit
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.legal_profile import Confidence, Effect
from ipchain.sentences.citation import cite_facts, is_inferred
from ipchain.sentences.clauses import as_clause, join_clauses
from ipchain.sentences.sentence import Section, Sentence
from ipchain.simulator.facts.run_facts import RunFacts

case_clause: Final = Section("case-note")
"""The words of a case note: headings, values and short grounds."""

_ROW_TEXTS: Final = Section("legal")

_REASONS_OF_THE_RULE_ALONE: Final = frozenset(
    {
        "made-by-entry",
        "against-others-from-entry",
        "by-contract",
        "not-made-without-entry",
        "not-against-others-without-entry",
    }
)
"""For these reasons, the ground states only the office's rule on recordal. The row shows if the act is recorded."""

_REASONS_OF_RANK: Final = frozenset({"ranks-first", "outranked"})
_RULES_OF_RANK: Final = frozenset(
    effect.value for effect in (Effect.CONSTITUTIVE, Effect.THIRD_PARTY, Effect.RACE_NOTICE, Effect.DECLARATORY)
)


class ShortGround(NamedTuple):
    """A ground in brief. Without a `text`, the answer's other grounds explain the value."""

    text: Sentence | None = None
    citation: Sentence | None = None
    caveats: tuple[Caveat, ...] = ()


def explain_ruling(run: RunFacts, effect: EffectShown) -> ShortGround:
    """Give the ground on which an act has or lacks effect at one office."""
    citations = [*cite_facts((), find_treaty_article(run, effect)), cite_effect(run, effect)]
    is_decided_by_missing_fact = effect.missing_facts and effect.reason != "national-law-decides"
    citation = join_clauses(citations) if any(citations) and not is_decided_by_missing_fact else None

    caveats: list[Caveat] = []
    if any(confidence == Confidence.ASSUMED.value for *_, confidence, _ in effect.grounds):
        caveats.append("assumed")
    if citation and is_inferred(citation):
        caveats.append("inferred")
    if effect_is_unverified(effect):
        caveats.append("unverified")
    if effect.reason in SCOPE_REASONS:
        caveats.append("unmodelled")
    return ShortGround(_state_reason(run, effect), citation, tuple(caveats))


def _state_reason(run: RunFacts, effect: EffectShown) -> Sentence:
    if is_effective_though_unrecordable(effect.reason, (path for path, *_ in effect.grounds)):
        return case_clause("ground-unrecordable")
    is_ranked = effect.reason in _REASONS_OF_RANK and effect.effect in _RULES_OF_RANK
    if is_ranked and effect.effect == Effect.DECLARATORY.value:
        return case_clause("ground-earlier-contract")
    if is_ranked or (effect.effect and effect.reason in _REASONS_OF_THE_RULE_ALONE):
        return _ROW_TEXTS(effect.effect.replace("_", "-"))

    arguments = {name: effects.format_traced_fact(run, name, text) for name, text in effect.facts}
    if f"ground-{effect.reason}" in case_clause:
        return case_clause(f"ground-{effect.reason}", **arguments)
    return as_clause(_ROW_TEXTS(effect.reason, **arguments))


def explain_rule(grounds: Grounds, *, is_of_act: bool, other_grounds: Sequence[Grounds] = ()) -> ShortGround:
    """Give a rule as the ground. If the rule sets a time limit for an act (`is_of_act`), add its dates.

    Of `other_grounds`, only the unverified rules are named.
    """
    dates = describe_dates(grounds, is_time_limit_of_act=True) if is_of_act else []
    text = reduce(add_unverified_rules, other_grounds, join_clauses((state_rule(grounds), *dates)))
    citation = cite_sources(grounds)
    confidences = {fact.confidence for used in (grounds, *other_grounds) for fact in used.stated_facts}

    caveats: list[Caveat] = []
    if Confidence.ASSUMED in confidences:
        caveats.append("assumed")
    elif Tag.WITHOUT_SOURCE in get_tags(citation):
        caveats.append("unsourced")
    if is_inferred(citation):
        caveats.append("inferred")
    if Confidence.UNVERIFIED in confidences:
        caveats.append("unverified")
    return ShortGround(text, citation, tuple(caveats))


def explain_limit(run: RunFacts, limit: ScopeLimit) -> ShortGround:
    """Give as the ground that the point is outside the simulator's scope."""
    return ShortGround(describe_limit(run, limit), caveats=("unmodelled",))


def explain_unknown_law(run: RunFacts, office: str, missing_facts: Sequence[tuple[str, str]]) -> ShortGround:
    """Name the missing facts that leave an answer open at an office. Without any, the ground is empty."""
    profile = run.all_profiles.get(OfficeId(office))
    if profile is None or not profile.legal.is_known:
        return ShortGround(as_clause(_ROW_TEXTS("law-unknown")))
    points = dict.fromkeys(name_point_of_law(path) for _, path in missing_facts)
    return ShortGround(case_clause("ground-missing", points=tuple(points))) if points else ShortGround()
