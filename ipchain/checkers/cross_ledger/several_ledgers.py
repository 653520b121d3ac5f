"""Selects the checkers over several ledgers, and joins their verdicts with those of each ledger."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Literal

from ipchain.checkers.cross_ledger.following import FitsChecker
from ipchain.checkers.cross_ledger.identities import RegistryLimit
from ipchain.checkers.cross_ledger.links import OVER_LEDGERS
from ipchain.checkers.expectations.law_expectations import ConfidentialChecker
from ipchain.checkers.expectations.limit import LimitChecker
from ipchain.checkers.expectations.outcome import OutcomeChecker
from ipchain.checkers.guarantees import GuaranteeChecker, when_of
from ipchain.checkers.verdict import Checker, Finding, Verdict, observation_sentence
from ipchain.metrics.packets import gauge_of
from ipchain.scenario.completing.guarantees import is_within_fault_bound, links_promise
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import is_judged_on, ledgers_of, link_guarantees
from ipchain.scenario.sections.expectations import Always, Expectation, Limit
from ipchain.scenario.sections.following import Fits
from ipchain.scenario.sections.law_expectations import ReadBy
from ipchain.scenario.sections.metric_words import REGISTRY_METRICS


def checkers_over_ledgers(scenario: Scenario) -> tuple[Checker, ...]:
    """A checker for each expectation that no single ledger judges, then the remaining built-in guarantees."""
    names = [ledger.name for ledger in scenario.ledgers]
    written = [one for one in scenario.expect if not any(is_judged_on(one, name) for name in names)]
    named = {one.check.guarantee for one in written if isinstance(one.check, Always) and when_of(one).is_always}
    # A link is as good as the ledgers at its ends, and as its signers.
    is_promised = all(map(is_within_fault_bound, ledgers_of(scenario))) and links_promise(scenario)
    severity: Literal["must", "should"] = "must" if is_promised else "should"
    built_in = [OVER_LEDGERS[name] for name in link_guarantees(scenario) if scenario.built_in and name not in named]
    return (
        *(checker_over_ledgers(one, scenario) for one in written),
        *(GuaranteeChecker(make(scenario), severity=severity) for make in built_in),
    )


def checker_over_ledgers(expectation: Expectation, scenario: Scenario) -> Checker:
    """The checker of an expectation that no single ledger judges."""
    check = expectation.check
    if isinstance(check, Always):
        return GuaranteeChecker(OVER_LEDGERS[check.guarantee](scenario), expectation)
    if isinstance(check, ReadBy):
        return ConfidentialChecker(expectation)
    if isinstance(check, Fits):
        return FitsChecker(expectation, scenario)
    if isinstance(check, Limit) and check.metric in REGISTRY_METRICS:
        return RegistryLimit(expectation, scenario)
    if isinstance(check, Limit):
        return LimitChecker(expectation, gauge_of(check.metric, scenario))
    return OutcomeChecker(expectation)


def joined_verdicts(
    scenario: Scenario, own: Sequence[Verdict], of_ledgers: Mapping[str, Sequence[Verdict]]
) -> tuple[Verdict, ...]:
    """One verdict for each check: expectations in file order, then guarantees.

    A check that several ledgers judge gets the worst of their verdicts.
    """
    found: dict[tuple[bool, str], list[tuple[str, Verdict]]] = {(one.built_in, one.id): [("", one)] for one in own}
    for ledger, verdicts in of_ledgers.items():
        for one in verdicts:
            found.setdefault((one.built_in, one.id), []).append((ledger, one))
    places = {(False, one.id): place for place, one in enumerate(scenario.expect)}
    return tuple(_worst(found[key]) for key in sorted(found, key=lambda key: places.get(key, len(places))))


def _worst(verdicts: Sequence[tuple[str, Verdict]]) -> Verdict:
    ledger, worst = min(verdicts, key=lambda one: _rank(one[1]))
    if not ledger:
        return worst
    if worst.finding is Finding.HOLDS and len(verdicts) > 1:
        checks = sum(one.checks for _, one in verdicts)
        return replace(worst, checks=checks, observed=observation_sentence("held", checks=checks))
    return replace(worst, observed=observation_sentence("on-ledger", ledger=ledger, what=worst.observed))


def _rank(verdict: Verdict) -> tuple[bool, bool, bool, bool, bool]:
    """The lowest decides. A built-in guarantee that had nothing to check comes last, unless it left a right."""
    is_idle = verdict.built_in and verdict.finding is Finding.NOT_TESTED and not verdict.checks
    has_left = getattr(verdict.observed, "key", "").startswith("left")
    holds, is_untested = verdict.finding is Finding.HOLDS, verdict.finding is Finding.NOT_TESTED
    return is_idle and not has_left, holds, verdict.severity != "must", is_untested, is_idle
