"""Whether a smaller scenario still breaks the same promise, in the same way.

The same way means: the same check says the same kind of sentence. It also has to be fair. A scenario in which more
offices lie than the protocol bears, or in which too few are left to decide in time, breaks promises without any bug;
to stop there would show nothing.

Not here: what is made smaller (`search`).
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
    """What a smaller scenario must still show. `text` is the scenario that it comes from, without its source.

    `is_fair`: the first one was, so all must be. `is_timed`: something had to come about in time; then nobody may be
    given less time or slower lines.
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
    """Which sentence it is, with those inside it, whatever its moments, offices and figures are."""
    if not isinstance(observed, Sentence):
        return ()
    return (observed.key, *(key for fact in observed.facts.values() for key in kind_of(fact)))


def read(goal: Goal, text: str) -> Scenario | None:
    """The scenario of a text; None where it is none."""
    try:
        return load_text(replace(goal.text, source=text.encode()))
    except ScenarioError:
        return None


def breaks(goal: Goal, text: str, wall_time_us: Micros | None = None) -> Broken | None:
    """Play the text; None where it is no scenario, not a fair one, or breaks nothing or something else."""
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
    """True when the check asks for something to come about, and not for something never to happen."""
    asked = expectation(scenario, check)
    return asked is not None and (asked.within_us is not None or asked.kind in {"eventually", "limit", "settles"})


def is_fair(scenario: Scenario, check: str) -> bool:
    """True when the protocol promises this: not too many lie, and those who are asked for something are enough."""
    asked = expectation(scenario, check)
    if asked is not None and isinstance(asked.check, Eventually) and asked.check.offices:
        members = scenario.consensus.members
        away = len(set(members) - set(asked.check.offices))
        if away > MODELS[scenario.consensus.model].tolerated(len(members)):
            return False
    return promises(scenario)
