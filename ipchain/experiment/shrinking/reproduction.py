"""Decide whether a smaller scenario reproduces a failure.

The same check must fail with the same kind of sentence. The scenario must also stay within the protocol's fault bound
("fair"): with too many liars or too few healthy offices, checks fail without any bug.
"""

from dataclasses import dataclass, replace

from ipchain.checkers.verdict import Finding, Verdict
from ipchain.consensus.catalogue import MODELS
from ipchain.errors import InvariantViolation
from ipchain.experiment.runner import Result, Signatures, run_through
from ipchain.names import Micros
from ipchain.scenario.expectations import Eventually, Expectation
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.guarantees import promises
from ipchain.scenario.loader import load_text
from ipchain.scenario.model import Scenario
from ipchain.scenario.yaml.problems import ScenarioError
from ipchain.sentences.sentence import Sentence


@dataclass(frozen=True, slots=True)
class Goal:
    """The failure to reproduce. `text` supplies the name and neighbouring files of the original.

    `is_fair`: the original is within the fault bound, so candidates must be too. `is_timed`: the check has a deadline,
    so candidates may not get less time or slower links.
    """

    check: str
    kind: tuple[str, ...]
    text: ScenarioText
    signatures: Signatures
    is_fair: bool
    is_timed: bool


@dataclass(frozen=True, slots=True)
class Broken:
    """It breaks again: at which moment first, and after how many messages."""

    at_us: Micros | None
    digest: str


def kind_of(observed: object) -> tuple[str, ...]:
    """The keys of a sentence and of its nested sentences, without times, offices and figures."""
    if not isinstance(observed, Sentence):
        return ()
    return (observed.key, *(key for fact in observed.facts.values() for key in kind_of(fact)))


def read(goal: Goal, text: str) -> Scenario | None:
    """Parse a candidate; None if it is invalid."""
    try:
        return load_text(replace(goal.text, source=text.encode()))
    except ScenarioError:
        return None


def breaks(goal: Goal, text: str, wall_time_us: Micros | None = None) -> Broken | None:
    """Run a candidate. None if it is invalid, unfair, or does not fail in the same way."""
    scenario = read(goal, text)
    if scenario is None or (goal.is_fair and not is_fair(scenario, goal.check)):
        return None
    try:
        result = run_through(scenario, signatures=goal.signatures, wall_time_us=wall_time_us)
    except InvariantViolation:
        return None  # a crash is another finding
    found = verdict_of(result, goal.check)
    if result.ended == "budget" or found is None or kind_of(found.observed) != goal.kind:
        return None
    return Broken(found.first_bad_at, result.digest)


def verdict_of(result: Result, check: str) -> Verdict | None:
    """The verdict of this check if it does not hold."""
    return next((one for one in result.verdicts if one.id == check and one.finding is Finding.DOES_NOT_HOLD), None)


def expectation(scenario: Scenario, check: str) -> Expectation | None:
    """The expectation of that name; None for a built-in guarantee."""
    return next((one for one in scenario.expect if one.id == check), None)


def is_timed(scenario: Scenario, check: str) -> bool:
    """True for a liveness check or a limit, False for a safety check."""
    asked = expectation(scenario, check)
    return asked is not None and (asked.within_us is not None or asked.kind in {"eventually", "limit", "settles"})


def is_fair(scenario: Scenario, check: str) -> bool:
    """True when the liars and the unavailable offices are within the protocol's bound."""
    asked = expectation(scenario, check)
    if asked is not None and isinstance(asked.check, Eventually) and asked.check.offices:
        members = scenario.consensus.members
        away = len(set(members) - set(asked.check.offices))
        if away > MODELS[scenario.consensus.model].tolerated(len(members)):
            return False
    return promises(scenario)
